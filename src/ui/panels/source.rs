//! The Rust source of a lab's mechanism, in which the lines that decided in the current step are marked.

use std::panic::Location;

use web_sys::HtmlElement;
use yew::prelude::{
    Callback, Component, Context, Event, Html, MouseEvent, NodeRef, Properties, html,
};

use faultline_controller::Shared;
use faultline_play_core::listing::{SourceFile, SourceLine};
use faultline_sim::tr;

use crate::state::{Msg, PanelMsg};
use crate::widgets::Icon;

/// A rule that fired in the current step.
#[derive(PartialEq)]
pub struct Decision {
    pub step: u64,
    pub rule: &'static str,
    /// A clause that starts with "because", or nothing.
    pub reason: String,
    pub line: &'static Location<'static>,
}

/// Properties of [`SourceView`].
#[derive(PartialEq, Properties)]
pub struct SourceProps {
    /// The files. There is at least one.
    pub files: Shared<Vec<SourceFile>>,
    /// Empty during playback, so that the code stands still.
    pub decisions: Shared<Vec<Decision>>,
    /// Whether the run uses the course's code, whose file is then shown first.
    pub runs_as_printed: bool,
    pub dispatch: Callback<Msg>,
}

/// The index of a file, and a line number in it.
type Place = (usize, u32);

pub enum SourceMsg {
    Show(Place),
    /// Goes to the next firing of the rule in this line of the current file.
    GoToFiring(String, u32),
}

/// Shows one file at a time, and follows the decisions as the user steps.
#[derive(Default)]
pub struct SourceView {
    place: Place,
    needs_scroll: bool,
    /// Whether the marked line takes the focus, because the button that led to it may be gone.
    needs_focus: bool,
    /// The rule whose next firing the user has asked for.
    awaited_rule: Option<String>,
    list: NodeRef,
}

impl SourceProps {
    /// Returns the decisions with their places. A line that fired several times is listed once.
    fn marks(&self) -> Vec<(Place, &Decision)> {
        let mut marks: Vec<(Place, &Decision)> = Vec::new();
        for decision in self.decisions.iter() {
            let file = self.files.iter().position(|file| file.is_at(decision.line.file()));
            let place = file.map(|file| (file, decision.line.line()));
            let place = place.filter(|place| marks.iter().all(|(known, _)| known != place));
            marks.extend(place.map(|place| (place, decision)));
        }
        marks
    }
}

impl SourceView {
    /// Moves to the awaited rule, or else to the step's last decision. The request path's rules, which fire around
    /// those of every mechanism, are shown only if there is no other.
    fn follow(&mut self, props: &SourceProps) {
        let awaited = self.awaited_rule.take();
        let rank = |((file, _), decision): &(Place, &Decision)| {
            let is_routine = props.files[*file].path.starts_with("src/kit/path/");
            (awaited.as_deref() == Some(decision.rule), !is_routine)
        };
        if let Some((place, decision)) = props.marks().into_iter().max_by_key(rank) {
            self.needs_focus = awaited.as_deref() == Some(decision.rule);
            (self.place, self.needs_scroll) = (place, true);
        }
    }
}

impl Component for SourceView {
    type Message = SourceMsg;
    type Properties = SourceProps;

    fn create(cx: &Context<Self>) -> SourceView {
        let SourceProps { files, runs_as_printed, .. } = cx.props();
        let first = files.iter().position(|file| file.path.contains("printed") == *runs_as_printed);
        let mut view = SourceView { place: (first.unwrap_or(0), 1), ..SourceView::default() };
        view.follow(cx.props());
        view
    }

    fn changed(&mut self, cx: &Context<Self>, old: &SourceProps) -> bool {
        let has_changed = cx.props().decisions != old.decisions;
        if has_changed {
            self.follow(cx.props());
        }
        has_changed
    }

    fn update(&mut self, cx: &Context<Self>, msg: SourceMsg) -> bool {
        match msg {
            SourceMsg::Show(place) => (self.place, self.needs_scroll) = (place, true),
            SourceMsg::GoToFiring(rule, line) => {
                self.awaited_rule = Some(rule);
                let go = PanelMsg::GoToFiring { file: self.place.0, line };
                cx.props().dispatch.emit(Msg::Panel(go));
            }
        }
        self.needs_scroll
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let (files, marks, shown) = (&cx.props().files, cx.props().marks(), self.place.0);
        let choices = files.clone();
        let onchange = cx.link().batch_callback(move |event: Event| {
            let path = crate::browser::target_value(&event);
            Some(SourceMsg::Show((choices.iter().position(|file| file.path == path)?, 1)))
        });
        let options = files.iter().enumerate().map(|(index, file)| {
            html! { <option lang="en" key={2 * index + usize::from(index == shown)} selected={index == shown}>{ &file.path }</option> }
        });
        let chips = marks.iter().map(|&(place, decision)| {
            let onclick = cx.link().callback(move |_: MouseEvent| SourceMsg::Show(place));
            let is_shown = (place == self.place).to_string();
            html! { <button type="button" class="button small" aria-pressed={is_shown} lang="en" {onclick}>{ decision.rule.replace('_', " ") }</button> }
        });
        let lines = files[shown].lines.iter().zip(1..).map(|(line, number)| {
            let mark = marks.iter().find(|(place, _)| *place == (shown, number));
            render_line(cx, line, number, mark.map(|(_, decision)| *decision))
        });
        html! {
            <div class="source">
                <div class="row">
                    <select aria-label={tr!("Source file")} {onchange}>{ for options }</select>
                    { for chips }
                </div>
                <ol ref={&self.list} class="source-lines" tabindex="0" aria-label={files[shown].path.clone()}>{ for lines }</ol>
                <p class="soft small">{ tr!("Select a line with an arrow to go to the next time that it fires.") }</p>
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let selector = format!("li:nth-child({})", self.place.1);
        if std::mem::take(&mut self.needs_scroll)
            && let Some(list) = self.list.cast::<HtmlElement>()
            && let Ok(Some(line)) = list.query_selector(&selector)
        {
            if std::mem::take(&mut self.needs_focus)
                && let Ok(Some(button)) = line.query_selector("button")
            {
                crate::browser::try_focus(&button);
            }
            // The condition precedes the marked line, so most of the room goes to the code above it.
            let (own, area) = (line.get_bounding_client_rect(), list.get_bounding_client_rect());
            list.scroll_by_with_x_and_y(0.0, own.bottom() - area.top() - 0.7 * area.height());
            crate::browser::scroll_into_panel_view(&line);
        }
    }
}

fn render_line(
    cx: &Context<SourceView>,
    line: &SourceLine,
    number: u32,
    decision: Option<&Decision>,
) -> Html {
    let text = line.html.trim_start();
    // The indentation is halved to save room, and has its own column so that a wrapped line keeps it.
    let indent = " ".repeat((line.html.len() - text.len()) / 2);
    // The build has escaped the code, which comes from the repository.
    let code = html! { <code lang="en"><span>{ indent }</span><span>{ Html::from_html_unchecked(text.to_string().into()) }</span></code> };
    let rule = line.rule.clone().or_else(|| decision.map(|decision| decision.rule.into()));
    let Some(rule) = rule else { return html! { <li>{ code }</li> } };
    let label =
        tr!("Go to the next firing of {rule}, line {number}", rule = rule.replace('_', " "));
    let onclick =
        cx.link().callback(move |_: MouseEvent| SourceMsg::GoToFiring(rule.clone(), number));
    html! {
        <li class="fires" aria-current={decision.map(|_| "step")} {onclick}>
            <button type="button" aria-label={label}>{ Icon::Play.html() }</button>
            { code }
            if let Some(Decision { reason, .. }) = decision.filter(|it| !it.reason.is_empty()) {
                <p lang="en">{ reason.clone() }</p>
            }
        </li>
    }
}
