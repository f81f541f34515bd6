//! A lab as a whole: where each view stands, and what each is given.

use yew::prelude::{AttrValue, Context, Html, MouseEvent, NodeRef, classes, html};

use faultline_draw::legend;
use faultline_kit::Lab;
use faultline_play::MarkKind;
use faultline_play::announce::Level;
use faultline_play::headline::{acts, leader};
use faultline_play::words::{clock_words, summary};
use faultline_sim::{Input, Scene, Span};

use crate::diagram::DiagramView;
use crate::light;
use crate::parts::Toasts;
use crate::pictures::PartsStage;
use crate::piece::{Piece, piece};
use crate::script_bar::ScriptBar;
use crate::shared::Shared;
use crate::stage::{Legend, Stage, Tray};
use crate::state::{Msg, SPEEDS, Selection, Show};
use crate::strip::Strip;
use crate::transport::Transport;

use super::Player;

impl Player {
    pub fn lab_page(&self, ctx: &Context<Player>) -> Html {
        let (onpointerover, onfocusin) = light::listeners(&self.dispatch(0));
        let side = if self.panels.side_open { "open" } else { "closed" };
        let playing = self.playback.is_playing().to_string();
        html! {
            <div key="lab" class="lab" {onpointerover} {onfocusin} data-layout={self.screen.layout.id()}
                data-tab={self.panels.tab.id()} data-side={side} data-playing={playing}>
                { self.lab_bar(ctx) }
                <main>
                    <h1 class="unseen">{ self.session(0).lab().title }</h1>
                    { self.paper_head() }
                    { piece(Strip::new(&self.views[0].scene, self.choice.fault, self.dispatch(0))) }
                    { self.stage_region() }
                    <section class="diagram-region" id="region-diagram" tabindex="-1" aria-label="Space–time diagram">
                        { self.diagram(0, self.views[0].measured.1, self.views[0].places.1.clone()) }
                    </section>
                    { self.script_bar() }
                    { self.paper_foot() }
                    { self.transport() }
                    if self.panels.sheet.is_none() { { self.toasts() } }
                </main>
                { self.side() }
                { self.sheet(ctx) }
            </div>
        }
    }

    /// Over the page, or in the dialog that lies over the page.
    pub fn toasts(&self) -> Html {
        piece(Toasts { toast: self.voice.toast.clone(), dispatch: self.dispatch(0) })
    }

    fn stage_region(&self) -> Html {
        let turnable = (!Tray::turned(self.session(0)).is_empty()).then_some("turnable");
        let about =
            About { lab: self.session(0).lab(), scene: self.views[0].reading.scene.clone() };
        html! {
            <section class={classes!("stage-region", turnable)} id="region-stage" tabindex="-1" aria-label="Stage and acts"
                aria-describedby="stage-about">
                { piece(about) }
                { self.headline(0) }
                <div class="beneath">
                    <span class="soft">{ self.views[0].headline.more.clone() }</span>
                    if let Some(next) = self.next_step() { <strong>{ next }</strong> }
                    { self.caption() }
                </div>
                { self.story_caption() }
                { self.stage(0) }
                if self.panels.legend && self.shows_nodes(0) { { piece(Legend(legend(&self.views[0].scene))) } }
                { self.tray() }
            </section>
        }
    }

    /// What matters most now, and the way between the lab's own stage and its nodes.
    pub fn headline(&self, side: usize) -> Html {
        let view = &self.views[side];
        let nodes = self.panels.nodes;
        let show = self.dispatch(side).reform(move |_: MouseEvent| Msg::Show(Show::Nodes(!nodes)));
        let explain = self.dispatch(side).reform(|_: MouseEvent| Msg::Show(Show::Legend));
        html! {
            <div class="headline">
                <p><strong>{ view.headline.text.clone() }</strong></p>
                if view.picture.is_some() {
                    <button type="button" class="button small quiet" onclick={show} aria-pressed={nodes.to_string()}
                        title="Show each node, link and message">{ "Nodes" }</button>
                }
                if self.shows_nodes(side) && self.runs.is_alone() {
                    <button type="button" class="button small quiet" onclick={explain} aria-pressed={self.panels.legend.to_string()}
                        title="What the marks on the stage mean">{ "Legend" }</button>
                }
            </div>
        }
    }

    /// What the story says here, unless somebody else says it.
    fn story_caption(&self) -> Html {
        let is_told = self.host.as_ref().is_some_and(|host| host.0.tells_story());
        let session = self.session(0);
        let scenario = self.scenario.and_then(|id| session.lab().scenario(id));
        let about = || Some(format!("{}. {}", scenario?.title, scenario?.shows));
        let text = session.caption(&self.captions).map(str::to_string).or_else(about);
        html! {
            if let Some(text) = text.filter(|_| !is_told) {
                <p class="told" role="status">{ text }</p>
            }
        }
    }

    /// After an act, nothing moves until somebody lets it.
    fn next_step(&self) -> Option<&'static str> {
        let session = self.session(0);
        let last = session.marks().get(session.position().checked_sub(1)?)?;
        let stands = !self.playback.is_playing() && session.is_at_end() && !self.is_nobody_up();
        if last.kind != MarkKind::Input || !stands {
            return None;
        }
        Some(match session.inputs().last()?.input {
            Input::Crash(_) | Input::Pause(_) => "Press Play to see who notices.",
            _ => "Press Play to see what happens.",
        })
    }

    /// What happened last; the same words go to a screen reader.
    pub fn caption(&self) -> Html {
        let (number, said) = &self.voice.said;
        let live = if self.voice.level == Level::Off { "off" } else { "polite" };
        html! {
            <p class="caption" role="status" aria-live={live}><span key={*number}>{ said }</span></p>
        }
    }

    /// Whether the stage shows nodes and links rather than the lab's own picture. Links and groups are cut where they
    /// can be seen, and runs beside each other are compared node by node.
    fn shows_nodes(&self, side: usize) -> bool {
        self.views[side].picture.is_none()
            || self.panels.nodes
            || !self.runs.is_alone()
            || self.editing.groups.is_some()
            || matches!(self.choice.selection, Selection::Link(..))
    }

    pub fn stage(&self, side: usize) -> Html {
        let view = &self.views[side];
        if let Some(picture) = view.picture.as_ref().filter(|_| !self.shows_nodes(side)) {
            return piece(PartsStage {
                who: AttrValue::from(self.runs.sides()[side].name.clone()),
                picture: picture.clone(),
                room: view.stage_size.1,
                selection: self.choice.selection_in(side),
                place: view.places.0.clone(),
                dispatch: self.dispatch(side),
            });
        }
        let lit = self.choice.lit_in(side);
        piece(Stage {
            who: AttrValue::from(self.runs.sides()[side].name.clone()),
            scene: view.scene.clone(),
            recent: view.recent.clone(),
            streams: view.streams.clone(),
            ring: view.ring.clone(),
            selection: self.choice.selection_in(side),
            groups: self.editing.groups.clone(),
            lit: view.lit_node(self.session(side), lit),
            pointed: lit.is_some(),
            moving: self.playback.is_playing(),
            measured: view.measured.0,
            place: view.places.0.clone(),
            dispatch: self.dispatch(side),
        })
    }

    /// What can be done with what is selected. Of several runs, it is about the one in which that is.
    pub fn tray(&self) -> Html {
        let side = self.choice.side;
        let (view, session) = (&self.views[side], self.session(side));
        let alone = self.runs.is_alone();
        let untouched = self.editing.untouched && alone;
        let leader = view.leader().filter(|_| alone);
        let quiet = self.quiet();
        // In a ring there may be one thing that says more than all acts.
        let has_button = quiet.is_some() || self.is_nobody_up() || untouched && leader.is_some();
        let mut acts = match view.picture.is_none() && has_button {
            true => Vec::new(),
            false => acts(session.lab(), &view.scene),
        };
        acts.retain(|act| act.inputs.iter().all(|input| session.permits(input)));
        piece(Tray {
            scene: view.scene.clone(),
            selection: self.choice.selection,
            groups: self.editing.groups.clone(),
            commands: !session.lab().commands.is_empty(),
            leader,
            untouched,
            turned: Tray::turned(session),
            acts,
            quiet,
            dispatch: self.dispatch(side),
        })
    }

    /// How long nothing is to be seen, if only a timer can end it and one would notice.
    fn quiet(&self) -> Option<Span> {
        let still = self.runs.is_alone()
            && !self.playback.is_playing()
            && self.views[0].scene.messages.is_empty()
            && !self.is_nobody_up();
        let session = self.session(0);
        let next = session.next_at().filter(|_| still && session.is_at_end())?;
        let noticed = Span(SPEEDS[self.playback.speed].us() / 2);
        Some(next.since(session.clock())).filter(|span| *span >= noticed)
    }

    /// The space–time diagram of a run, once its size is `measured`; `place` is where the painter finds it.
    pub fn diagram(&self, side: usize, measured: bool, place: NodeRef) -> Html {
        let view = &self.views[side];
        let run = &self.runs.sides()[side];
        let differs = run.differs().map(|difference| difference.step);
        piece(DiagramView {
            diagram: view.diagram.clone(),
            size: view.diagram_size,
            measured,
            zoom: self.playback.zoom,
            selection: self.choice.selection_in(side),
            lit: self.choice.lit_in(side).or(differs),
            chain: view.reading.why.clone(),
            cursor: self.choice.cursor_in(side),
            drag: self.editing.drag.filter(|_| side == 0).map(|(place, time)| {
                let chip = view.reading.chips.get(place);
                let words = chip.map_or("", |chip| chip.words.as_str());
                (format!("{words} @ {}", clock_words(time)), time)
            }),
            about: match run.name.as_str() {
                "" => self.cursor_words(side),
                name => format!("Space–time diagram of {name}"),
            },
            place,
            dispatch: self.dispatch(side),
        })
    }

    fn script_bar(&self) -> Html {
        piece(ScriptBar {
            chips: self.views[0].reading.chips.clone(),
            chosen: self.editing.chip,
            drag: self.editing.drag,
            can_undo: self.clock.can_undo,
            can_redo: self.clock.can_redo,
            can_clear: self.clock.has_own_faults,
            dispatch: self.dispatch(0),
        })
    }

    pub fn transport(&self) -> Html {
        let position = self.clock.events.map(|(position, _)| position);
        let moved = position.is_some_and(|position| position != self.playback.begin.0);
        piece(Transport {
            playing: self.playback.is_playing(),
            preparing: self.is_preparing(),
            begun: moved || self.clock.can_undo || self.clock.has_own_faults,
            clock: self.clock.clone(),
            speed: self.playback.speed,
            rhythm: self.playback.rhythm.is_some().then(|| self.keeps_rhythm()),
            zoom: self.playback.zoom,
            dispatch: self.dispatch(0),
        })
    }
}

/// For those who do not see the stage: what it is, what can be done, how things are, and a hint.
#[derive(PartialEq)]
struct About {
    lab: &'static Lab,
    scene: Shared<Scene>,
}

impl Piece for About {
    fn html(&self) -> Html {
        let hint = match leader(&self.scene) {
            Some(node) => {
                format!("Try this: kill the leader, {node}, and go on to the next change.")
            }
            None => "Try this: press Play and listen.".to_string(),
        };
        html! {
            <div class="unseen" id="stage-about">
                <p>{ self.lab.summary }</p>
                <p>{ "You can kill, pause and cut off nodes, cut links, and drop messages, at any time of the run. Question mark lists the keys." }</p>
                <p>{ summary(&self.scene) }</p>
                <p>{ hint }</p>
            </div>
        }
    }
}
