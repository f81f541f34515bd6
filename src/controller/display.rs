//! The scene and the headline of each run, as they were last rendered.

use faultline_play::analysis::compare::{ComparisonRequest, Runs};
use faultline_play::explain::headline::{CheckedHeadline, HeadlinePacer, suggested_actions};
use faultline_play::explain::names::words::format_clock;
use faultline_play::explain::press::Presses;
use faultline_play::explain::walk::{Moment, Moments, SentenceKey, Source};
use faultline_play::{RunId, Session};
use faultline_sim::{Condition, Scene, StepIndex, tr};

use crate::buttons::arrange;
use crate::playback::Driver;
use crate::{Controller, DockButton, Selection, Shared, window_start};

/// The id of the headline of a solved assignment.
pub const SOLVED_HEADLINE: &str = "solved";

/// The sentence above a picture. During playback, it stays long enough to be read.
pub struct PacedHeadline {
    shown: Shared<CheckedHeadline>,
    /// The progress of a long search, which covers the headline meanwhile.
    progress: Option<Shared<CheckedHeadline>>,
    pacer: HeadlinePacer,
}

impl PacedHeadline {
    /// Returns the headline of a session's present scene.
    pub fn new(session: &Session, scene: &Scene) -> PacedHeadline {
        PacedHeadline {
            shown: Shared::new(CheckedHeadline::of(session.lab(), session.run(), scene)),
            progress: None,
            pacer: HeadlinePacer::default(),
        }
    }

    /// Returns the headline to show.
    pub fn get(&self) -> &Shared<CheckedHeadline> {
        self.progress.as_ref().unwrap_or(&self.shown)
    }

    /// Chooses a headline that is true in the session's present scene.
    pub fn follow(&mut self, session: &Session, scene: &Scene, is_playing: bool, now_ms: f64) {
        self.shown.update(self.pacer.follow(session, scene, is_playing, now_ms));
    }

    /// Lets the next headline appear immediately, in response to an action.
    pub fn allow_next(&mut self) {
        self.pacer.reset();
    }
}

/// The displayed state of one run, as of the last [`Message::Refresh`](crate::Message::Refresh).
pub struct RunDisplay {
    /// The scene, with the selection, and without what would answer a lesson's open question.
    pub scene: Shared<Scene>,
    /// The sentence above the stage.
    pub headline: PacedHeadline,
    /// The run's inputs, grouped by the press of a button that applied them.
    pub presses: Shared<Presses>,
    pub(crate) buttons: Vec<DockButton>,
    pub(crate) moments: Moments,
    /// The moment at which the latest move has stopped, with its run and position.
    moment: Option<(RunId, StepIndex, Moment)>,
    /// The first step that no moment has told yet. It is never beyond the playhead.
    first_untold: StepIndex,
}

impl RunDisplay {
    pub(crate) fn of_each(runs: &Runs) -> Vec<RunDisplay> {
        runs.sides().iter().map(|side| RunDisplay::new(side.session())).collect()
    }

    fn new(session: &Session) -> RunDisplay {
        let scene = session.scene();
        RunDisplay {
            headline: PacedHeadline::new(session, &scene),
            buttons: arrange(&[], suggested_actions(session.lab(), &scene), None),
            scene: Shared::new(scene),
            presses: Shared::new(Presses::default()),
            moments: Moments::default(),
            moment: None,
            first_untold: 0,
        }
    }

    /// Makes a moment's sentence the headline for as long as the session stays where it is.
    pub(crate) fn show_moment(&mut self, session: &Session, moment: Option<Moment>) {
        self.first_untold = session.position();
        self.moment = moment.map(|it| (session.run_id(), session.position(), it));
    }

    /// Replaces the sentence of a story's stop with the run's own headline.
    pub(crate) fn put_story_aside(&mut self) {
        self.moment.take_if(|(.., it)| matches!(it.key, SentenceKey::Stop(_)));
    }

    /// Returns the moment whose sentence is the headline, if a move has stopped at one.
    pub fn moment(&self) -> Option<&Moment> {
        self.moment.as_ref().map(|(.., moment)| moment)
    }

    /// Returns the moment for a first *Step*, which neither passes over a decision nor repeats the headline.
    pub(crate) fn first_moment(&mut self, session: &Session) -> Moment {
        // A node may have reacted in the very instant of the learner's action. The rest of that instant has been told, as
        // "n3 votes for n5" at a stop and "The link between n1 and n2 is cut" after it.
        // Case: `a_step_after_actions_at_a_stop_tells_only_the_new_reaction`.
        let now = session.clock();
        let has_acted =
            session.inputs().last().is_some_and(|it| it.time == now && !it.is_scripted());
        if has_acted
            && let Some(moment) = self.moments.up_to(session, now).last()
            && moment.time == now
            && let Some(reaction) = moment.decisions_from(self.first_untold)
        {
            return reaction;
        }

        let next = self.moments.next(session);
        let is_repeated = matches!(next.source, Source::Claim | Source::Outcome)
            && next.headline.claim() == self.headline.shown.claim();
        if is_repeated { self.moments.after(session, next.time) } else { next }
    }

    pub(crate) fn update_presses(&mut self, session: &Session) {
        if let Some(presses) = self.presses.updated(session) {
            self.presses = Shared::new(presses);
        }
    }

    fn update_scene(&mut self, session: &Session, mut scene: Scene, selection: Selection) {
        match selection {
            Selection::Link(from, to) => {
                let labels =
                    session.lab().designer.map(|it| (it.edge_labels)(session.run(), from, to));
                faultline_picture::graph::add_edge_labels(
                    &mut scene,
                    from,
                    to,
                    labels.unwrap_or_default(),
                );
            }
            Selection::Node(node) => scene.select_in_drawing(node),
            _ => {}
        }

        let latest = session.inputs().take_while(|it| it.step < session.position()).last();
        let suggested = suggested_actions(session.lab(), &scene);
        self.buttons = arrange(&self.buttons, suggested, latest.map(|it| &it.input));
        self.scene.update(scene);
    }
}

impl Controller {
    /// Returns what the page shows of a run.
    pub fn display(&self, side: usize) -> &RunDisplay {
        &self.displays[side]
    }

    /// Returns whether every node is down, so that nothing can happen.
    pub fn are_all_nodes_down(&self) -> bool {
        let mut nodes = self.displays.iter().flat_map(|display| &display.scene.nodes);
        nodes.all(|node| node.condition == Condition::Down)
    }

    pub(crate) fn refresh(&mut self, is_whole_page: bool) {
        self.follow_story();
        let pace = &mut self.playback.pace;
        pace.window_start = window_start(self.runs.clock(), pace.window_start, pace.diagram_span());

        let hides_answer = self.guidance().is_some_and(|guidance| guidance.conceals_outcome);
        for side in 0..self.displays.len() {
            self.refresh_display(side, hides_answer);
        }
        self.clear_stale_selection();

        if is_whole_page {
            self.update_comparison_results();
            self.keep_marker_focus_in_range();
        }
    }

    fn refresh_display(&mut self, side: usize, hides_answer: bool) {
        // In a manual network, every move is a step.
        let is_silent =
            self.host.as_ref().is_some_and(|host| host.is_narrating()) && !self.plays_by_move();
        let is_between_captions =
            self.playback.story_travel().is_some() && self.story_caption().is_some();
        let solved = self.host.as_ref().and_then(|host| host.solved_headline());
        let session = self.runs.sides()[side].session();
        let mut scene = session.scene();
        scene.is_concealed = hides_answer;
        scene.hidden_parts = self.followed_story().map(|it| it.hidden()).unwrap_or_default();

        let display = &mut self.displays[side];
        display.update_scene(session, scene, self.selection.selection_in(side));
        display.update_presses(session);

        let here = (session.run_id(), session.position(), session.clock());
        display.moment.take_if(|(run, position, it)| (*run, *position, it.time) != here);
        display.first_untold = display.first_untold.min(session.position());

        display.headline.progress = match self.playback.driver {
            Driver::Search { reached, is_long: true, .. } => {
                let time = format_clock(reached);
                let text = tr!("Looking for a change. The search has reached {time}.");
                Some(Shared::new(CheckedHeadline::notice("search", &text)))
            }
            Driver::Arrival(_) => {
                Some(Shared::new(CheckedHeadline::notice("arrival", tr!("Replaying the actions…"))))
            }
            _ => None,
        };

        if hides_answer {
            let prompt = tr!("The run is paused, so make your prediction.");
            display.headline.shown.update(CheckedHeadline::notice("predict", prompt));
        } else if is_between_captions {
            // The previous stop's sentence would contradict the picture.
            display.headline.shown.update(CheckedHeadline::notice("story", ""));
        } else if self.playback.is_between_moments() {
            // The headline waits for the end of the move.
        } else if let Some((.., moment)) = &display.moment {
            display.headline.shown.update(moment.headline.clone());
        } else if let Some(text) = solved
            && !self.playback.is_playing()
        {
            let mut headline = CheckedHeadline::notice(SOLVED_HEADLINE, text);
            headline.sentence.emphasis = 0..text.len();
            display.headline.shown.update(headline);
        } else if is_silent {
            display.headline.shown.update(CheckedHeadline::notice("lesson", ""));
        } else {
            let is_playing = self.playback.is_playing();
            display.headline.follow(session, &display.scene, is_playing, self.environment.now_ms);
        }
    }

    /// Follows a change of language. The runs, the undo history and the selection stay as they are.
    pub(crate) fn retranslate(&mut self, opened: Option<&ComparisonRequest>) {
        match self.runs.single_session() {
            Some(session) => session.retranslate(),
            None => self.retranslate_comparison(opened),
        }
        self.displays = RunDisplay::of_each(&self.runs);
        self.notifier.toast = None;
        self.notifier.clear_announcement();
    }
}
