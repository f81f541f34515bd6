//! The lab page: lays out the views and builds their properties.

use faultline_controller::Shared;
use yew::prelude::{Context, Html, MouseEvent, NodeRef, Properties, classes, component, html};

use faultline_kit::Lab;
use faultline_play::explain::announce::Level;
use faultline_play::explain::headline::leader;
use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::translate;
use faultline_sim::{Scene, tr};

use crate::diagram::DiagramView;
use crate::pictures::CustomStage;
use crate::stage::RingStage;
use crate::state::{Layout, Msg, PanelMsg};
use crate::widgets::{Toasts, render_prose};
use crate::{highlight, program};

use super::Player;

impl Player {
    pub fn lab_page(&self, ctx: &Context<Player>) -> Html {
        let (onpointerover, onfocusin) = highlight::hover_listeners(&self.dispatch(0));
        let opening = self.story_opening();
        let is_printed = self.saved_screen_layout.is_some();

        html! {
            <div
                key={ctx.props().settings.language_changes}
                class={classes!(
                    "lab",
                    (self.window_state.layout == Layout::Phone).then_some("is-phone"),
                    self.controller.followed_story().map(|_| "in-story")
                )}
                data-side="0"
                {onpointerover}
                {onfocusin}
                data-layout={self.window_state.layout.id()}
                data-playing={self.controller.playback().is_moving().to_string()}
            >
                { self.render_top_bar(ctx, self.lab_bar_content()) }
                { self.render_workbench() }
                <main class="work">
                    <h1 class="unseen" aria-describedby={opening.is_some().then_some("story-opening")}>
                        { translate(self.session(0).lab().title) }
                    </h1>
                    if let Some(opening) = opening { <p id="story-opening" hidden=true>{ opening }</p> }
                    { self.print_header() }
                    { self.stage_region() }
                    if is_printed {
                        { self.with_lazy_views(|inside| (inside.diagram)(self)) }
                    } else if self.is_side_panel_visible() {
                        { self.side_panel() }
                    } else if let Some(panel) = self.design_panel() {
                        { panel }
                    }
                    { self.print_footer() }
                    if self.panels.dialog.is_none() {
                        { self.render_toasts() }
                    }
                </main>
                { self.render_console() }
                { self.render_dialog(ctx) }
            </div>
        }
    }

    /// Renders the editor and the console, if the nodes run Python that the learner may change.
    fn render_workbench(&self) -> Option<Html> {
        if !self.offers_editor() {
            return None;
        }
        let session = self.session(0);
        let state = session.program()?;
        Some(program::workbench(session.setup_now(), state, self.dispatch(0)))
    }

    /// Renders the toast area, either on the page or inside the open dialog.
    pub fn render_toasts(&self) -> Html {
        html! { <Toasts toast={self.controller.toast().cloned()} dispatch={self.dispatch(0)} /> }
    }

    fn stage_region(&self) -> Html {
        let stage = |side: usize| {
            html! {
                <><p class="unseen">{ self.views[side].panel_data.summary.as_str() }</p>{ self.render_stage(side) }</>
            }
        };
        if let Some(stages) = self
            .host
            .as_ref()
            .and_then(|it| it.0.render_stages(&stage, self.controller.runs().clock()))
        {
            return html! {
                <section class="stage-region" id="region-stage" tabindex="-1" aria-label={tr!("Stage and actions")}>
                    { stages }<div class="unseen">{ self.render_live_region() }</div>
                </section>
            };
        }

        html! {
            <section class="stage-region" id="region-stage" tabindex="-1" aria-label={tr!("Stage and actions")}>
                <StageDescription
                    is_playing={self.controller.playback().is_moving()}
                    summary={self.views[0].panel_data.summary.clone()}
                    lab={self.session(0).lab()}
                    scene={self.views[0].panel_data.scene.clone()}
                />
                { self.render_headline() }
                { self.render_subtitle() }
                { self.render_stage(0) }
                <>{ for self.design_findings() }</>
            </section>
        }
    }

    pub fn diagram_region(&self) -> Html {
        let view = &self.views[0];
        html! {
            <section class="diagram-region" id="region-diagram" tabindex="-1" aria-label={tr!("Messages to scale")}>
                { self.render_diagram(0, view.measured.1, view.node_refs.1.clone()) }
            </section>
        }
    }

    /// Renders the button that switches between a lab's own picture and the ring of nodes.
    pub fn render_nodes_button(&self) -> Html {
        let nodes = self.panels.shows_ring;
        let onclick = self
            .dispatch(0)
            .reform(move |_: MouseEvent| Msg::Panel(PanelMsg::ShowNodeRing(!nodes)));
        html! {
            if self.views.iter().any(|view| view.picture.is_some()) {
                <button type="button" class="button small quiet" {onclick} aria-pressed={nodes.to_string()}
                    title={tr!("Show each node, link and message")}>{ tr!("Nodes") }</button>
            }
        }
    }

    /// Renders the latest announcement as a live region for screen readers.
    pub fn render_live_region(&self) -> Html {
        let (number, text) = &self.announcement;
        let live = if self.announcement_level == Level::Off { "off" } else { "polite" };
        html! {
            <p class="caption" role="status" aria-live={live}><span key={*number}>{ render_prose(text) }</span></p>
        }
    }

    /// Returns whether to show the ring of nodes instead of the lab-specific stage.
    pub fn shows_nodes(&self, side: usize) -> bool {
        self.views[side].picture.is_none() || self.panels.shows_ring
    }

    pub fn render_stage(&self, side: usize) -> Html {
        html! { <>{ self.render_picture(side) }<>{ self.render_verb_row(side) }</></> }
    }

    fn render_picture(&self, side: usize) -> Html {
        let view = &self.views[side];
        let of_story = self.story_spotlight();
        let moment = self.controller.display(side).moment().filter(|_| of_story.is_none());
        let named = moment.map(|it| it.headline.nodes().to_vec()).unwrap_or_default();
        let of_host = || self.host.as_ref().map(|host| host.0.spotlight(self.session(side)));
        let spotlight = of_story.or_else(of_host).unwrap_or_default();

        if let Some(picture) = view.picture.as_ref()
            && !self.shows_nodes(side)
        {
            return html! {
                <CustomStage
                    lab={self.session(side).lab()}
                    run_name={self.controller.runs().sides()[side].name.clone()}
                    scene={view.scene.clone()}
                    picture={picture.clone()}
                    marks={view.marks.root.clone()}
                    {spotlight}
                    {named}
                    selection={self.controller.selection().selection_in(side)}
                    groups={self.controller.draft_partition().cloned()}
                    hands={self.hands(side)}
                    node_ref={view.node_refs.0.clone()}
                    dispatch={self.dispatch(side)}
                />
            };
        }

        let hovered_step = self.controller.selection().hovered_step_in(side);
        html! {
            <RingStage
                lab={self.session(side).lab()}
                run_name={self.controller.runs().sides()[side].name.clone()}
                scene={view.scene.clone()}
                recent={view.traced_steps.clone()}
                streams={view.flows.clone()}
                ring={view.ring.clone()}
                selection={self.controller.selection().selection_in(side)}
                groups={self.controller.draft_partition().cloned()}
                highlighted_node={view.highlighted_node(self.session(side), hovered_step)}
                is_step_hovered={hovered_step.is_some()}
                is_playing={self.controller.playback().is_moving()}
                {named}
                {spotlight}
                is_demo={false}
                hands={self.hands(side)}
                painter={view.painter.clone()}
                is_measured={view.measured.0}
                node_ref={view.node_refs.0.clone()}
                dispatch={self.dispatch(side)}
            />
        }
    }

    /// Renders a run's space–time diagram, which stays empty until `is_measured` is true. `node_ref` receives
    /// the diagram's DOM element, which the per-frame animation needs.
    pub fn render_diagram(&self, side: usize, is_measured: bool, node_ref: NodeRef) -> Html {
        let view = &self.views[side];
        let run = &self.controller.runs().sides()[side];
        let differs = run.differs().map(|difference| difference.step);
        let drag = if side == 0 {
            self.controller.markers().drag.map(|(index, time)| {
                let chip = view.panel_data.markers.get(index);
                let words = chip.map_or("", |chip| chip.words.as_str());
                (format!("{words} @ {}", format_clock(time)), time)
            })
        } else {
            None
        };

        let description = match run.name.as_str() {
            "" => self.cursor_description(side),
            name => tr!("Messages of {name}, to scale"),
        };
        html! {
            <DiagramView
                diagram={view.diagram.clone()}
                size={view.diagram_size}
                {is_measured}
                zoom={self.controller.playback().pace.zoom}
                selection={self.controller.selection().selection_in(side)}
                highlighted_step={self.controller.selection().hovered_step_in(side).or(differs)}
                chain={view.panel_data.causal_chain.clone()}
                cursor={self.controller.selection().cursor_in(side)}
                {drag}
                {description}
                {node_ref}
                dispatch={self.dispatch(side)}
            />
        }
    }
}

/// Properties of [`StageDescription`].
#[derive(Properties)]
struct StageDescriptionProps {
    is_playing: bool,
    summary: Shared<String>,
    lab: &'static Lab,
    scene: Shared<Scene>,
}

/// During playback, the description stays as it is, because its changes would flood a screen reader.
impl PartialEq for StageDescriptionProps {
    fn eq(&self, other: &StageDescriptionProps) -> bool {
        self.is_playing && other.is_playing
            || (&self.summary, self.lab, &self.scene) == (&other.summary, other.lab, &other.scene)
    }
}

/// The stage's description for screen readers: the lab, the possible actions, the state of the nodes and
/// of each part of the picture, and a hint.
#[component]
fn StageDescription(props: &StageDescriptionProps) -> Html {
    let hint = match leader(&props.scene) {
        Some(node) => {
            tr!("Try this: kill the leader, {node}, and step to the next change.")
        }
        None => tr!("Try this: press Play and listen.").to_string(),
    };

    html! {
        <div class="unseen" id="stage-about">
            <p>{ translate(props.lab.summary) }</p>
            <p>
                { tr!("You can kill, pause and cut off nodes, cut links, and drop messages, at any time. Press the question mark key to list the shortcuts.") }
            </p>
            <p>{ props.summary.as_str() }</p>
            for (part, state) in props.scene.table() {
                <p>
                    { props.lab.with_node_names(
                        &if part.is_empty() { tr!("{clause}.", clause = state) } else { tr!("{part}: {state}.") }
                    ) }
                </p>
            }
            <p>{ props.lab.with_node_names(&hint) }</p>
        </div>
    }
}
