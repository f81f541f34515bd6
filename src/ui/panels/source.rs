//! The Rust source of a lab's mechanism, in which the lines that decided in the current step are marked. The seeded
//! bugs of other variants are folded away.

use std::panic::Location;

use web_sys::HtmlElement;
use yew::prelude::{
    Callback, Component, Context, Event, Html, MouseEvent, NodeRef, Properties, classes, html,
};

use faultline_controller::Shared;
use faultline_play::listing::{SourceFile, SourceLine};
use faultline_sim::tr;

use crate::state::{Msg, PanelMsg};
use crate::widgets::Icon;

/// A rule that fired in the current step.
#[derive(PartialEq)]
pub struct ShownRule {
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
    pub decisions: Shared<Vec<ShownRule>>,
    /// Whether the run uses the course's code, whose file is then shown first.
    pub runs_as_printed: bool,
    /// The name of the run's variant.
    pub variant: &'static str,
    pub dispatch: Callback<Msg>,
}

/// The index of a file, and a line number in it.
type Place = (usize, u32);

pub enum SourceMsg {
    Show(Place),
    ShowAllBugs(bool),
    /// Goes to the next firing of the rule in this line of the current file.
    GoToFiring(String, u32),
}

/// Shows one file at a time, and follows the decisions as the user steps.
#[derive(Default)]
pub struct SourceView {
    place: Place,
    shows_all_bugs: bool,
    needs_scroll: bool,
    /// Whether the marked line takes the focus, because the button that led to it may be gone.
    needs_focus: bool,
    /// The rule whose next firing the user has asked for.
    awaited_rule: Option<String>,
    list: NodeRef,
}

impl SourceProps {
    /// Returns the decisions with their places. A line that fired several times is listed once.
    fn marks(&self) -> Vec<(Place, &ShownRule)> {
        let mut marks: Vec<(Place, &ShownRule)> = Vec::new();
        for decision in self.decisions.iter() {
            let file = self.files.iter().position(|file| file.is_at(decision.line.file()));
            let Some(file) = file else { continue };

            let place = (file, decision.line.line());
            if marks.iter().all(|(known, _)| *known != place) {
                marks.push((place, decision));
            }
        }
        marks
    }

    /// Returns the first line of each seeded bug of the run's variant. The course's code has a file of its own instead.
    fn bug_places(&self) -> Vec<Place> {
        let mut places = Vec::new();
        if self.runs_as_printed {
            return places;
        }

        for (index, file) in self.files.iter().enumerate() {
            let mut was_in_bug = false;
            for (number, line) in (1..).zip(&file.lines) {
                let is_in_bug = line.bug.as_deref() == Some(self.variant);
                if is_in_bug && !was_in_bug {
                    places.push((index, number));
                }
                was_in_bug = is_in_bug;
            }
        }
        places
    }
}

impl SourceView {
    /// Moves to the awaited rule, or else to the step's last decision. The request path's rules, which fire around
    /// those of every mechanism, are shown only if there is no other.
    fn follow(&mut self, props: &SourceProps) {
        let awaited = self.awaited_rule.take();
        let rank = |((file, _), decision): &(Place, &ShownRule)| {
            let is_routine = props.files[*file].path.starts_with("src/kit/path/");
            (awaited.as_deref() == Some(decision.rule), !is_routine)
        };
        if let Some((place, decision)) = props.marks().into_iter().max_by_key(rank) {
            self.needs_focus = awaited.as_deref() == Some(decision.rule);
            self.show(place);
        }
    }

    fn show(&mut self, place: Place) {
        self.place = place;
        self.needs_scroll = true;
    }

    /// Renders the button that leads to the variant's seeded bug, or to its next statement if it has several.
    fn render_bug_button(&self, cx: &Context<Self>) -> Option<Html> {
        let places = cx.props().bug_places();
        let next = *places.iter().find(|place| **place > self.place).or(places.first())?;
        let onclick = cx.link().callback(move |_: MouseEvent| SourceMsg::Show(next));
        Some(
            html! { <button type="button" class="button small" {onclick}>{ tr!("Show the bug") }</button> },
        )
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
        has_changed || cx.props().variant != old.variant
    }

    fn update(&mut self, cx: &Context<Self>, msg: SourceMsg) -> bool {
        match msg {
            SourceMsg::Show(place) => self.show(place),
            SourceMsg::ShowAllBugs(shows_all) => {
                self.shows_all_bugs = shows_all;
                return true;
            }
            SourceMsg::GoToFiring(rule, line) => {
                self.awaited_rule = Some(rule);
                let go = PanelMsg::GoToFiring { file: self.place.0, line };
                cx.props().dispatch.emit(Msg::Panel(go));
            }
        }
        self.needs_scroll
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let files = &cx.props().files;
        let marks = cx.props().marks();
        let shown = self.place.0;
        let choices = files.clone();
        let onchange = cx.link().batch_callback(move |event: Event| {
            let path = crate::browser::target_value(&event);
            Some(SourceMsg::Show((choices.iter().position(|file| file.path == path)?, 1)))
        });
        let options = files.iter().enumerate().map(|(index, file)| {
            html! {
                <option lang="en" key={2 * index + usize::from(index == shown)} selected={index == shown}>
                    { &file.path }
                </option>
            }
        });
        let chips = marks.iter().map(|&(place, decision)| {
            let onclick = cx.link().callback(move |_: MouseEvent| SourceMsg::Show(place));
            let is_shown = (place == self.place).to_string();
            html! {
                <button type="button" class="button small" aria-pressed={is_shown} lang="en" {onclick}>
                    { decision.rule.replace('_', " ") }
                </button>
            }
        });

        let variant = cx.props().variant;
        let lines = files[shown].fold(|bug| self.shows_all_bugs || bug == variant);
        let lines = lines.into_iter().map(|(number, line)| {
            let mark = marks.iter().find(|(place, _)| *place == (shown, number));
            render_line(cx, line, number, mark.map(|(_, decision)| *decision))
        });
        let mut bugs = files[shown].lines.iter().filter_map(|line| line.bug.as_deref());
        let has_other_bugs = bugs.any(|bug| bug != variant);
        let show_all_bugs = cx
            .link()
            .callback(|event: Event| SourceMsg::ShowAllBugs(crate::browser::is_checked(&event)));

        html! {
            <div class="source">
                <div class="row">
                    <select aria-label={tr!("Source file")} {onchange}>{ for options }</select>
                    { self.render_bug_button(cx) }
                    { for chips }
                </div>
                <ol ref={&self.list} class="source-lines" tabindex="0" aria-label={files[shown].path.clone()}>
                    { for lines }
                </ol>
                <div class="row small">
                    <p class="soft">
                        { tr!("fire! only reports a rule, and changes no node. Select a line with an arrow to go to the next time that it fires.") }
                    </p>
                    if has_other_bugs {
                        <label class="row">
                            <input type="checkbox" checked={self.shows_all_bugs} onchange={show_all_bugs} />
                            { tr!("Show the bugs of other variants") }
                        </label>
                    }
                </div>
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let selector = format!("li[data-line='{}']", self.place.1);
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
            let own = line.get_bounding_client_rect();
            let area = list.get_bounding_client_rect();
            list.scroll_by_with_x_and_y(0.0, own.bottom() - area.top() - 0.7 * area.height());
            crate::browser::scroll_into_panel_view(&line);
        }
    }
}

fn render_line(
    cx: &Context<SourceView>,
    line: &SourceLine,
    number: u32,
    decision: Option<&ShownRule>,
) -> Html {
    let text = line.html.trim_start();
    // The indentation is halved to save room, and has its own column so that a wrapped line keeps it.
    let indent = " ".repeat((line.html.len() - text.len()) / 2);
    // The build has escaped the code, which comes from the repository.
    let code = html! {
        <code lang="en">
            <span>{ indent }</span><span>{ Html::from_html_unchecked(text.to_string().into()) }</span>
        </code>
    };
    let rule = line.rule.clone().or_else(|| decision.map(|decision| decision.rule.into()));
    let bug = line.bug.as_ref().map(|_| "seeded-bug");
    let Some(rule) = rule else {
        return html! { <li class={bug} data-line={number.to_string()}>{ code }</li> };
    };

    let label =
        tr!("Go to the next firing of {rule}, line {number}", rule = rule.replace('_', " "));
    let onclick =
        cx.link().callback(move |_: MouseEvent| SourceMsg::GoToFiring(rule.clone(), number));
    html! {
        <li
            class={classes!("fires", bug)}
            data-line={number.to_string()}
            aria-current={decision.map(|_| "step")}
            {onclick}
        >
            <button type="button" aria-label={label}>{ Icon::Play.html() }</button>
            { code }
            if let Some(ShownRule { reason, .. }) = decision.filter(|it| !it.reason.is_empty()) {
                <p lang="en">{ reason.clone() }</p>
            }
        </li>
    }
}
