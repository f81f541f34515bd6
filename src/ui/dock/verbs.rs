//! The verbs of the selection: in a row beside it, or on a phone in the dock.

use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use faultline_controller::hands::{Verb, VerbKind, place_row, verbs};
use faultline_controller::join_phrases;
use faultline_kit::Lab;
use faultline_kit::words::capitalized;
use faultline_picture::{Rect, xywh};
use faultline_play::explain::names::words::{SceneExt, kind_name};
use faultline_play::{Session, WhySubject, script};
use faultline_sim::language::translate;
use faultline_sim::{Condition, Input, NodeId, Scene, tr};

use crate::allowed::AllowedActions;
use crate::browser;
use crate::keyboard_nav::selection_selector;
use crate::number::px;
use crate::state::{Dialog, Edit, Msg, PanelMsg, Selection, SelectionMsg};
use crate::widgets::{Icon, apply_on_click, request_button};

/// Selector of what the row avoids: the nodes, the links, and the logs that a write will change.
const KEPT_CLEAR: &str = "[data-node], [data-link], [data-part=logs], [data-part$=entries]";

/// The buttons for a selection.
#[derive(Clone, PartialEq)]
pub struct Verbs {
    lab: &'static Lab,
    selection: Selection,
    title: String,
    verbs: Vec<Verb>,
    /// Whether the form for a node's commands has a button, because no verb gives one.
    offers_request: bool,
    has_more: bool,
    dispatch: Callback<Msg>,
}

impl Verbs {
    /// Collects what the learner may do with a selection.
    pub fn new(
        session: &Session,
        scene: &Scene,
        selection: Selection,
        allowed: &AllowedActions,
        dispatch: Callback<Msg>,
    ) -> Verbs {
        let lab = session.lab();
        let mut verbs = verbs(session, scene, selection);
        verbs.retain(|verb| {
            verb.inputs.iter().all(|input| allowed.includes(input) && session.permits(input))
        });

        let has_command =
            verbs.iter().flat_map(|it| &it.inputs).any(|it| matches!(it, Input::Command(..)));
        let is_up = |id: &NodeId| scene.node(*id).is_some_and(|it| it.condition == Condition::Up);
        let offers_request = !has_command
            && selection.node().filter(is_up).is_some_and(|id| allowed.has_commands_for(lab, id));
        let has_more = match selection {
            Selection::Node(id) => allowed.has_more_for(lab, id),
            Selection::Link(..) => allowed.includes_verb(script::Verb::Link),
            Selection::Message(id) => {
                allowed.includes_verb(script::Verb::Delay)
                    || [Input::Corrupt(id), Input::Hurry(id)].iter().any(|it| allowed.includes(it))
            }
            _ => false,
        };

        let title = title(lab, scene, selection);
        Verbs { lab, selection, title, verbs, offers_request, has_more, dispatch }
    }

    /// Renders the verbs, and after them the `buttons` of a task.
    pub(super) fn render(&self, buttons: Html) -> Html {
        let send = |msg: fn() -> Msg| self.dispatch.reform(move |_: MouseEvent| msg());
        let why = match self.selection {
            Selection::Request(it) => Some(self.dispatch.reform(move |_: MouseEvent| {
                Msg::Panel(PanelMsg::ShowCausalChain(Some(WhySubject::Arrival(it.node, it.came))))
            })),
            _ => None,
        };

        // The picture outlines these, so only a screen reader needs their title.
        let is_evident =
            matches!(self.selection, Selection::Node(_) | Selection::Link(..) | Selection::Crack);
        html! { <>
            <p class={classes!("dock-title", is_evident.then_some("unseen"))}>{ &self.title }</p>
            <div class="verb-list">
                <>{ for self.verbs.iter().enumerate().map(|(index, verb)| self.render_verb(index, verb)) }</>
                if let Some(node) = self.selection.node().filter(|_| self.offers_request) {
                    { request_button(self.lab, node, &self.dispatch) }
                }
                if let Some(onclick) = why {
                    <button type="button" class="button" {onclick}>{ tr!("Why is it here?") }</button>
                }
                if self.has_more {
                    <button type="button" class="button quiet"
                        onclick={send(|| Msg::Panel(PanelMsg::SetDialog(Some(Dialog::MoreActions))))}>
                        { tr!("More…") }
                    </button>
                }
                { buttons }
            </div>
            <button type="button" class="button quiet done" aria-label={tr!("Deselect")}
                onclick={send(|| SelectionMsg::Select(Selection::Nothing).into())}>
                { Icon::Cross.html() }
            </button>
        </> }
    }

    /// The position is the key, so that the focus stays on a verb that becomes its repair while later verbs disappear.
    fn render_verb(&self, index: usize, verb: &Verb) -> Html {
        let is_main = self.verbs.first() == Some(verb)
            && verb.kind != VerbKind::Other
            && verb.inputs[0].is_fault();
        let onclick = apply_on_click(&self.dispatch, verb.inputs.clone(), Edit::ApplyInputs);
        html! {
            <button key={index} type="button" class={classes!("button", is_main.then_some("break"))} {onclick}
                aria-label={verb.name.clone()} title={verb.name.clone()}>{ &verb.label }</button>
        }
    }
}

fn title(lab: &Lab, scene: &Scene, selection: Selection) -> String {
    match selection {
        Selection::Nothing => String::new(),
        Selection::Node(id) => {
            let name = lab.node_name(id);
            let state = scene.node(id).map_or("", |node| match node.condition {
                Condition::Up => translate(node.view.role),
                Condition::Paused => tr!("paused"),
                Condition::Down => tr!("crashed"),
            });
            let repeats_role = format!(" {} ", name.to_lowercase())
                .contains(&format!(" {} ", state.to_lowercase()));
            if repeats_role { name } else { join_phrases(&[&name, state]) }
        }
        Selection::Link(a, b) => capitalized(&tr!(
            "link {first} to {second}",
            first = lab.node_name(a),
            second = lab.node_name(b)
        )),
        Selection::Message(id) => {
            let flight = scene.messages.iter().find(|flight| flight.message.id == id);
            tr!(
                "message {number}, {kind}",
                number = id.0,
                kind = kind_name(flight.map_or("", |it| it.message.kind))
            )
        }
        Selection::Request(request) => {
            let look = scene.drawn_requests().into_iter().find(|(other, _)| *other == request);
            tr!(
                "request {number} at {node}, {fate}",
                number = request.number,
                node = lab.node_in_sentence(request.node),
                fate = look.map_or("", |(_, look)| translate(look.word()))
            )
        }
        Selection::Crack => tr!("Network split").into(),
    }
}

/// Properties of [`VerbRow`].
#[derive(PartialEq, Properties)]
pub struct VerbRowProps {
    pub verbs: Verbs,
    /// The stage's element.
    pub stage: NodeRef,
    /// The stage's size and the areas of its nodes. The row is placed again when they change.
    pub layout: ((f64, f64), Vec<Rect>),
}

/// The row of verbs beside the selection.
#[component]
pub fn VerbRow(VerbRowProps { verbs, stage, layout }: &VerbRowProps) -> Html {
    let row = use_node_ref();
    // The row stays where it is while its verbs change, so that a repair appears under the pointer.
    let corner = use_mut_ref(|| None);
    use_effect_with((verbs.clone(), layout.clone()), {
        let row = row.clone();
        let stage = stage.clone();
        move |(verbs, layout)| {
            let reason = (verbs.selection, layout.clone());
            let kept = corner.take().filter(|(earlier, _)| *earlier == reason).map(|(_, at)| at);
            let at = row
                .cast()
                .zip(stage.cast())
                .map(|(row, stage)| place(&row, &stage, verbs.selection, kept));
            corner.replace(at.map(|at| (reason, at)));
        }
    });

    html! {
        <div class="verbs" ref={row} data-dock="" data-stage=""
            role="group" aria-label={tr!("Actions")}>
            { verbs.render(Html::default()) }
        </div>
    }
}

/// Moves the row beside the selection's button, unless it still fits at the `kept` place. Returns its top left corner,
/// relative to the stage.
fn place(
    row: &HtmlElement,
    stage: &Element,
    selection: Selection,
    kept: Option<(f64, f64)>,
) -> (f64, f64) {
    let area_of = |element: &Element| {
        let it = element.get_bounding_client_rect();
        xywh(it.left(), it.top(), it.width(), it.height())
    };
    let bounds = area_of(stage);
    row.style().set_css_text(&format!("max-width:{}px", px(bounds.width())));
    let own = area_of(row);

    let button = selection_selector(selection).and_then(|it| stage.query_selector(&it).ok()?);
    let thing = button.map_or(xywh(bounds.centre().x, bounds.bottom, 0.0, 0.0), |it| area_of(&it));
    let kept = kept.map(|(x, y)| xywh(bounds.left + x, bounds.top + y, own.width(), own.height()));
    let wanted = kept.filter(|it| {
        it.right <= bounds.right && it.bottom <= bounds.bottom + 1.0 && !it.overlaps(&thing)
    });
    let wanted = wanted.unwrap_or_else(|| {
        let others = browser::query_selector_all(stage, KEPT_CLEAR);
        place_row(
            (own.width(), own.height()),
            thing,
            &others.iter().map(area_of).collect::<Vec<_>>(),
            bounds,
        )
    });

    let shift = format!(
        "{}px {}px",
        px((wanted.left - own.left).round()),
        px((wanted.top - own.top).round())
    );
    let _ = row.style().set_property("translate", &shift);
    (wanted.left - bounds.left, wanted.top - bounds.top)
}
