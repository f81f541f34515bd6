//! A lab-specific stage, with its elements laid out by [`faultline_diagrams::stage`].
//!
//! As on the ring, the SVG is hidden from screen readers. Labelled buttons overlay everything clickable.

use std::collections::BTreeMap;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::{
    AttrValue, Callback, Html, MouseEvent, NodeRef, Properties, classes, component, html,
};

use faultline_controller::Shared;
use faultline_controller::hands::Board;
use faultline_course::lesson::Spotlight;
use faultline_diagrams::{Point, Rect};
use faultline_kit::Lab;
use faultline_picture::{DrawnLink, Picture, Target, point_along};
use faultline_play::explain::names::words::{SceneExt, describe_link, describe_node};
use faultline_sim::language::translate;
use faultline_sim::stage::{ClickAction, Key};
use faultline_sim::{Input, Scene, tr};

use crate::browser;
use crate::link_targets::render_link_targets;
use crate::number::decimal;
use crate::pictures::{Gestures, Hands, touch_class};
use crate::state::{
    Edit, Msg, PartitionDraft, PartitionEdit, Selection, SelectionMsg, name_with_group,
    select_on_click, select_on_right_click, with_run_name,
};
use crate::text::DELIVERY_TIP;

/// Properties of [`CustomStage`].
#[derive(PartialEq, Properties)]
pub struct CustomStageProps {
    /// The run's name in a comparison, as in [`RingStage`](crate::stage::RingStage).
    pub run_name: AttrValue,
    pub lab: &'static Lab,
    pub scene: Shared<Scene>,
    pub picture: Shared<Picture>,
    /// The root of the [`MarkLayer`](super::MarkLayer) that shows the picture.
    pub marks: Element,
    pub spotlight: Spotlight,
    /// The nodes that the sentence of a moment names.
    #[prop_or_default]
    pub named: Vec<faultline_sim::NodeId>,
    pub selection: Selection,
    /// The draft partition. While there is one, only nodes take clicks, and a click changes the node's group.
    #[prop_or_default]
    pub groups: Option<Shared<PartitionDraft>>,
    /// What a drag may do, if anything.
    #[prop_or_default]
    pub hands: Option<Hands>,
    /// The stage's element, used to measure its size.
    pub node_ref: NodeRef,
    pub dispatch: Callback<Msg>,
}

/// A lab-specific stage.
#[component]
pub fn CustomStage(props: &CustomStageProps) -> Html {
    let Picture { width, height, touches, zoom, needed_height, .. } = &*props.picture;
    let unit = browser::drawing_scale();
    let scale = unit * zoom;
    let sheet = format!(
        "--width:{}px;--height:{}px;--scale:{}",
        decimal(*width, 0),
        decimal(*height, 0),
        decimal(scale, 3)
    );

    // On a phone, the stage is at least as tall as its contents at the smallest scale, and the page scrolls.
    let high = format!("--high:{}px", decimal((needed_height * unit).ceil() + 2.0, 0));
    let is_whole = height * zoom <= props.picture.room.1 + 1.0;
    let size = (decimal(*width, 0), decimal(*height, 0));
    let dispatch = props.dispatch.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        if !browser::is_on_button(&event) {
            dispatch.emit(Msg::from(SelectionMsg::Select(Selection::Nothing)));
        }
    });

    let board = Board::of(&props.picture);
    let targets = touches
        .iter()
        .enumerate()
        .filter(|(_, it)| props.groups.is_none() || matches!(it.action, ClickAction::Node(_)));

    html! {
        <div
            class={classes!(
                "stage",
                "parts-stage",
                touch_class(props.hands.as_ref(), &board),
                is_whole.then_some("is-whole")
            )}
            data-stage=""
            ref={props.node_ref.clone()}
            role="group"
            aria-label={with_run_name(&props.run_name, tr!("Stage"))}
            ~style={high}
            {onclick}
        >
            <div class="parts-frame" ~style={sheet}><div class="parts-sheet">
            <svg class="parts-picture" width={size.0.clone()} height={size.1.clone()}
                viewBox={format!("0 0 {} {}", size.0, size.1)} aria-hidden="true">
                { Html::VRef(props.marks.clone().into()) }
            </svg>
            <div class="controls" role="toolbar" aria-label={with_run_name(&props.run_name, tr!("Nodes and links"))}>
                    for (_, area) in props.picture.areas.iter()
                        .filter(|(key, _)| props.named.iter().any(|it| Key::node(*it) == *key)) {
                        <i class="named" ~style={position_style(&area.inset(-2.0))} />
                    }
                    for area in props.picture.spotlights(&|key| props.spotlight.is_highlighted(key)) {
                        <i class="spotlight" ~style={position_style(&area)} />
                    }
                <>{ for targets.map(|(number, target)| props.target_button(number, target)) }</>
                if props.groups.is_none() {
                    <>{ for props.link_buttons() }</>
                    <svg class="link-layer" aria-hidden="true">
                        { render_link_targets(&props.picture, props.selection, &props.dispatch) }
                    </svg>
                    <>{ for touches.iter().filter_map(|target| props.request_marker(target)) }</>
                }
            </div>
            if let Some(hands) = props.hands.clone() {
                <Gestures lab={props.lab} scene={props.scene.clone()} {board} {hands}
                    dispatch={props.dispatch.clone()} />
            }
            </div></div>
        </div>
    }
}

impl CustomStageProps {
    fn target_button(&self, number: usize, target: &Target) -> Html {
        let Target { area, action, words, key, .. } = target;
        let style = position_style(area);
        let selected = self.is_selected(action);
        let (node, hit) = match action {
            ClickAction::Node(node) => (Some(node.to_string()), None),
            ClickAction::Message(message) => (None, Some(message.to_string())),
            _ => (None, None),
        };

        let waits = matches!(action, ClickAction::Message(id) if self.scene.is_waiting(*id));
        // A node has the same accessible name as on the ring.
        let name = match action {
            ClickAction::Node(id) if *key == Key::node(*id) => {
                self.scene.node(*id).map(|node| describe_node(self.lab, &self.scene, node))
            }
            _ => waits.then(|| tr!("Deliver: {words}")),
        };
        let link = match action {
            ClickAction::Link(a, b) => Some(format!("{a}-{b}")),
            _ => None,
        };
        let title = if node.is_some() { name.as_ref().unwrap_or(words) } else { words }.clone();

        let letter = match action {
            ClickAction::Node(id) => self.groups.as_ref().and_then(|it| it.group_letter(*id)),
            _ => None,
        };
        let name = name_with_group(name.as_ref().unwrap_or(words), letter);

        // A message in flight would vanish under Tab, so only its key leads there.
        let tabindex = (hit.is_some() && !waits).then_some("-1");

        let is_editing_partition = self.groups.is_some();
        let is_card = target.is_card();
        let picture = self.picture.clone();
        let dispatch = self.dispatch.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            let target = &picture.touches[number];
            let by_key = event.detail() == 0;
            let at = Point { x: event.offset_x().into(), y: event.offset_y().into() };
            match if by_key { &target.action } else { target.at(at) } {
                ClickAction::Node(id) if is_editing_partition => {
                    dispatch.emit(Edit::Partition(PartitionEdit::MoveToNextGroup(*id)).into())
                }
                ClickAction::Message(id) if waits => {
                    click(&ClickAction::Do(Input::Hurry(*id)), &event, &dispatch)
                }
                action => click(action, &event, &dispatch),
            }
        });

        html! {
            <button
                type="button"
                class={classes!("part-spot", is_card.then_some("is-card"))}
                key={format!("{}-{}", key.0, key.1)}
                ~style={style}
                {tabindex}
                {onclick}
                data-node={node}
                data-link={link}
                data-hit={hit}
                data-crack={(*action == ClickAction::Crack).then_some("")}
                oncontextmenu={select_on_right_click(Selection::of_click(action), &self.dispatch)}
                data-tip={waits.then_some(translate(DELIVERY_TIP))}
                aria-label={with_run_name(&self.run_name, &name)}
                aria-pressed={selected.to_string()}
                {title}
            >
                if let Some(letter) = letter {
                    <b
                        class={classes!("group-letter", format!("group-{letter}"))}
                        aria-hidden="true"
                        data-letter={letter.to_string()}
                    />
                }
            </button>
        }
    }

    /// Renders one button for each link that has no control yet, for keyboards and screen readers.
    fn link_buttons(&self) -> Vec<Html> {
        // The selected link keeps its button, and so the focus, even when the picture stops drawing it.
        let selected = self.selected_link();
        let links = selected.iter().chain(&self.picture.links).filter(|((a, b), _)| {
            let is_link = |it: &Target| {
                [ClickAction::Link(*a, *b), ClickAction::Link(*b, *a)].contains(&it.action)
            };
            !self.picture.touches.iter().any(is_link)
        });
        let paths: BTreeMap<_, _> =
            links.map(|link @ ((a, b), _)| ((a.min(b), a.max(b)), link)).collect();

        let button = |(pair, &((a, b), ref path)): (_, &DrawnLink)| {
            let name = describe_link(self.lab, &self.scene, a, b);
            let middle = point_along(path, 0.5).0;
            let style = format!("left:{}px;top:{}px", decimal(middle.x, 0), decimal(middle.y, 0));
            let dispatch = self.dispatch.clone();
            html! {
                <button
                    type="button"
                    class="part-spot part-link"
                    key={format!("{pair:?}")}
                    ~style={style}
                    data-link={format!("{a}-{b}")}
                    aria-label={with_run_name(&self.run_name, &name)}
                    aria-pressed={self.selection.is_link(a, b).to_string()}
                    onclick={move |event| click(&ClickAction::Link(a, b), &event, &dispatch)}
                />
            }
        };

        paths.into_iter().map(button).collect()
    }

    /// Returns the selected link, as a straight line between its nodes.
    fn selected_link(&self) -> Option<DrawnLink> {
        let Selection::Link(a, b) = self.selection else { return None };
        let centre = |node| {
            let target =
                self.picture.touches.iter().find(|it| it.action == ClickAction::Node(node));
            Some(target?.area.centre())
        };
        Some(((a, b), vec![centre(a)?, centre(b)?]))
    }

    /// Renders a focusable ring around the selected request, if `target` contains that request.
    fn request_marker(&self, target: &Target) -> Option<Html> {
        let Selection::Request(request) = self.selection else { return None };
        let (within, _) =
            target.within.iter().find(|(_, action)| *action == ClickAction::Request(request))?;
        let left = target.area.left;

        let top = target.area.top;
        let area = Rect {
            left: left + within.left,
            top: top + within.top,
            right: left + within.right,
            bottom: top + within.bottom,
        };

        let name = tr!(
            "Request {number} at {node}",
            number = request.number,
            node = self.lab.node_in_sentence(request.node)
        );

        Some(html! {
            <button type="button" class="part-spot part-request" ~style={position_style(&area)} data-request=""
                aria-label={with_run_name(&self.run_name, &name)} aria-pressed="true"></button>
        })
    }

    fn is_selected(&self, action: &ClickAction) -> bool {
        // A request has a marker of its own.
        !matches!(action, ClickAction::Request(_))
            && self.selection.click().as_ref() == Some(action)
    }
}

/// Returns the CSS that positions a control over an area.
fn position_style(area: &Rect) -> String {
    format!(
        "left:{}px;top:{}px;width:{}px;height:{}px",
        decimal(area.left, 0),
        decimal(area.top, 0),
        decimal(area.right - area.left, 0),
        decimal(area.bottom - area.top, 0)
    )
}

/// Handles a click on an element.
fn click(action: &ClickAction, event: &MouseEvent, dispatch: &Callback<Msg>) {
    match action {
        ClickAction::Do(input) => dispatch.emit(Edit::ApplyInputs(vec![input.clone()]).into()),
        ClickAction::Replay(name, value) => dispatch.emit(Edit::ReplayWith(name, *value).into()),
        _ => select_on_click(Selection::of_click(action), event, dispatch),
    }
}

/// Moves the buttons of a picture's messages between two renders of its stage.
pub fn move_message_buttons(stage: &Element, picture: &Picture) {
    for target in &picture.touches {
        if let ClickAction::Message(id) = target.action
            && let Ok(Some(button)) = stage.query_selector(&format!("[data-hit='{id}']"))
        {
            button
                .unchecked_ref::<HtmlElement>()
                .style()
                .set_css_text(&position_style(&target.area));
        }
    }
}
