//! The lab page: lays out the views and builds their properties.

use faultline_controller::{SOLVED_HEADLINE, Shared};
use faultline_sim::language::markup::AuthorText;
use yew::prelude::{Context, Html, MouseEvent, NodeRef, Properties, classes, component, html};

use faultline_course::lesson::Button;
use faultline_kit::{Lab, Param};
use faultline_picture::text_metrics;
use faultline_play::explain::announce::Level;
use faultline_play::explain::headline::{CheckedHeadline, leader};
use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::translate;
use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Input, Scene, tr};

use crate::diagram::DiagramView;
use crate::dock::{Dock, DockSettings, WhatIf, invitation};
use crate::fault_search::render_finding;
use crate::pictures::CustomStage;
use crate::route::is_framed;
use crate::stage::RingStage;
use crate::state::{Layout, Msg, PanelMsg};
use crate::widgets::{Toasts, emphasis_class, render_count, render_prose};
use crate::{browser, highlight, program};

use super::story::longest_caption;
use super::{Player, render_opening};

/// The headline's font size, and its share of the stage's width. A headline that does not fit gets two smaller lines.
const HEADLINE_SIZE: f64 = 28.0;
const HEADLINE_SHARE: f64 = 0.78;

/// The least width of the stage at which the story's bar has one row.
const STORY_ROW_WIDTH_MIN: f64 = 900.0;

/// Renders a text so that no line ends inside "88 %" or "service A".
fn render_unbroken(text: &str) -> Html {
    let mut parts = Vec::new();
    let mut rest = text;
    for word in text_metrics::unbreakable_words(text).filter(|word| word.contains(' ')) {
        let (before, after) = rest.split_once(word).unwrap_or_default();
        parts.push(html! { <>{ before }<span class="unbroken">{ word }</span></> });
        rest = after;
    }
    html! { <><>{ for parts }</>{ rest }</> }
}

/// Renders a headline's sentence with its emphasis.
pub(super) fn render_claim(headline: &CheckedHeadline) -> Html {
    let text = headline.claim();
    let mut phrase = headline.sentence.emphasis.clone();
    let mark = text[phrase.end..].chars().next().filter(|it| ".,:。，：".contains(*it));
    phrase.end += mark.map_or(0, char::len_utf8);

    let tone = if headline.id == SOLVED_HEADLINE { "is-good" } else { emphasis_class(headline) };
    html! { <>
        { render_unbroken(&text[..phrase.start]) }
        <span class={tone}>{ render_unbroken(&text[phrase.clone()]) }</span>
        { render_unbroken(&text[phrase.end..]) }
    </> }
}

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
                    if self.panels.dialog.is_none() && !self.has_toasts_in_stage() {
                        { self.render_toasts() }
                    }
                </main>
                { self.render_timeline() }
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

    /// Returns whether a toast takes room of its own below the picture. A frame has none to spare.
    fn has_toasts_in_stage(&self) -> bool {
        self.window_state.layout != Layout::Phone && !is_framed()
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
                if self.panels.dialog.is_none() && self.has_toasts_in_stage() {
                    { self.render_toasts() }
                }
                { self.render_dock() }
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

    fn render_headline(&self) -> Html {
        let story = self.controller.followed_story();
        let opening =
            story.filter(|it| it.position() == 0).and_then(|it| render_opening(it.story()));
        if let Some(opening) = opening {
            return opening;
        }

        let view = &self.views[0];
        let headline = self.controller.display(0).headline.get();
        let text = headline.claim();
        let is_long = text_metrics::width(text, HEADLINE_SIZE * browser::drawing_scale(), true)
            > view.stage_size.0 * HEADLINE_SHARE;
        let longest = story.and_then(|it| longest_caption(it.story()));
        html! {
            <div class="headline" data-longest={longest.map(String::from)}>
                <p
                    class={classes!(
                        "say",
                        is_long.then_some("long"),
                        self.controller.playback().is_between_moments().then_some("passing")
                    )}
                    title={text.to_string()}
                >
                    { render_claim(headline) }
                    if let Some(share) = self.controller.arrival_progress() {
                        { " " }<progress value={crate::number::decimal(share, 2)} aria-label={text.to_string()} />
                    }
                </p>
                if self.controller.story_caption().is_none() {
                    { render_count(&view.count, &view.scene.service) }
                }
            </div>
        }
    }

    /// Renders the line below the headline: the steps that a search has found, or the scenario's caption.
    fn render_subtitle(&self) -> Html {
        if let Some(finding) = self.controller.shown_finding() {
            return html! {
                <div class="subtitle told">
                    { render_finding(finding, Some(self.controller.runs().clock())) }
                    <div class="unseen">{ self.render_live_region() }</div>
                </div>
            };
        }

        let host_shows_captions = self.controller.options().shows_captions;
        let session = self.session(0);
        let scenario = self.controller.scenario_id().and_then(|id| session.lab().scenario(id));
        let caption = if !host_shows_captions {
            self.controller.caption().or(scenario.map(|it| translate(it.shows)))
        } else {
            None
        };

        let network = self.manual_view(|views| views.network_line);
        let plain = AuthorText::new(caption.unwrap_or_default()).to_plain();
        let has_hint = self.controller.explores_with_hint() && browser::has_mouse();
        let detour = self.controller.detour_in_talk().map(|is_told| {
            if is_told {
                tr!("The next press returns to the story.")
            } else {
                tr!("The next presses show what follows, and then return to the story.")
            }
        });
        let is_told = caption.is_some() || network.is_some() || has_hint || detour.is_some();
        html! {
            <div class={classes!("subtitle", is_told.then_some("told"))}>
                if let Some(text) = caption.filter(
                    |_| !self.controller.display(0).headline.get().claim().ends_with(&plain)
                ) {
                    <p role="status" title={plain}>{ render_prose(text) }</p>
                }
                if has_hint { <p class="invitation">{ invitation() }</p> }
                if let Some(detour) = detour { <p class="detour">{ detour }</p> }
                { network }
                <div class="unseen">{ self.render_live_region() }</div>
            </div>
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

    /// Renders the dock. In a comparison, the dock acts on the run in which something was last selected.
    pub fn render_dock(&self) -> Html {
        let side = self.controller.selection().selected_run;
        let view = &self.views[side];
        let session = self.session(side);
        let layout = self.dock_layout();

        if let Some(bar) = self.story_bar() {
            let is_narrow = view.stage_size.0 / browser::drawing_scale() < STORY_ROW_WIDTH_MIN;
            return bar.render(
                if is_narrow { Layout::Phone } else { layout },
                self.window_state.layout != Layout::Phone,
            );
        }

        let (mut actions, is_story) = self.controller.offered_actions(side);
        if let Some(node) = view.scene.nodes.first()
            && actions.is_empty()
            && self.controller.are_all_nodes_down()
        {
            let label = tr!("Restart {name}", name = session.lab().node_in_sentence(node.id));
            actions.push(SuggestedAction::new(label, vec![Input::Restart(node.id)]).into());
        }

        let moves = self.manual_view(|views| views.move_controls);
        // In a lesson, replace the lab's suggestions, which could mislead or give away the solution.
        let guidance = self.controller.guidance();
        if let Some(guidance) = &guidance {
            let offered = |button: &Button| {
                let input = session.input_of(&button.action).ok()?;
                Some(SuggestedAction::new(translate(&button.label), vec![input]).into())
            };
            // The manual network has its own button for this action.
            let is_needed = |it: &&Button| moves.is_none() || it.action != "deliver oldest";
            actions = guidance.buttons.iter().filter(is_needed).filter_map(offered).collect();
        }

        actions.retain(|it| it.action.inputs.iter().all(|input| session.permits(input)));

        let may_ask = self.controller.options().offers_setup && guidance.is_none();
        let what_if = self.controller.own_session().filter(|_| may_ask);
        let what_if = what_if.map(|it| WhatIf::new(it, self.controller.runs().question()));
        let leaves_comparison = self.controller.has_suspended_lab()
            || self.controller.comparison().is_some() && self.host.is_none();
        html! {
            <Dock
                scene={view.scene.clone()}
                verbs={self.has_verbs_in_dock().then(|| self.verbs())}
                groups={self.controller.draft_partition().cloned()}
                tools={self.design_tools()}
                buttons={actions}
                {what_if}
                {leaves_comparison}
                {is_story}
                has_story_bar={self.controller.story_with_bar().is_some()}
                has_left_story={self.controller.has_left_story()}
                past_actions={self.controller.past_actions()}
                is_task={guidance.is_some()}
                allowed={self.allowed_actions()}
                is_playing={self.controller.playback().is_playing()}
                {moves}
                settings={self.dock_settings(side)}
                {layout}
                dispatch={self.dispatch(side)}
            />
        }
    }

    fn dock_settings(&self, side: usize) -> DockSettings {
        let session = self.session(side);
        let is_compared = self.controller.comparison().is_some();

        // A lesson shows the permitted settings on its card instead.
        let is_lesson = self.controller.options().is_exercise;
        let offers_setup = !is_compared && self.controller.options().offers_setup;
        let live = session
            .lab()
            .tunable_params()
            .filter(|param| {
                let set = Input::Set(param.name.into(), 0);
                let is_shared = !self.controller.runs().would_erase_difference(&set);
                !is_lesson
                    && is_shared
                    && !param.is_network_switch()
                    && (param.live || offers_setup)
            })
            .map(|param| (param, session.param(param.name)));

        let has_switch =
            !is_lesson && !is_compared && session.lab().params.iter().any(Param::is_network_switch);
        DockSettings {
            lab: session.lab(),
            live_params: live.collect(),
            replayable: match session
                .inputs()
                .skip(1)
                .last()
                .filter(|it| offers_setup && !it.joined && !it.is_scripted())
                .map(|it| &it.input)
            {
                Some(Input::Set(name, _)) => Some(name.clone()),
                _ => None,
            },
            is_network_manual: has_switch.then(|| session.is_network_manual()),
            setup: offers_setup.then(|| session.setup_now()),
            dispatch: self.dispatch(side),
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
