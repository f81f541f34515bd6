//! Creates a controller for a lab's URL.

use std::ops::RangeInclusive;
use std::rc::Rc;

use faultline_kit::words::capitalized;
use faultline_play::analysis::compare::Runs;
use faultline_play::explain::headline::leader;
use faultline_play::explain::names::labels::with_quotation_marks;
use faultline_play::explain::names::words::SceneExt;
use faultline_play::explain::walk::Moment;
use faultline_play::script::{comments, condition_errors};
use faultline_play::share::link::{CUT, Playhead};
use faultline_play::story::Story;
use faultline_play::{Origin, RunId, Script, Session};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{Latency, Span, Time, msg, tr, trn};

use crate::arrival::Arrival;
use crate::playback::{DIGEST_MISMATCH_MESSAGE, Driver};
use crate::story::StoryState;
use crate::{
    Controller, Effect, Environment, Host, HostOptions, LabRequest, Pace, Playback, Preferences,
    RunDisplay, SavedRun, Toast,
};

/// Notice shown when a link points to a position beyond the part of the run that is simulated when the lab opens.
pub(crate) const POSITION_AHEAD_MESSAGE: &str =
    msg!("The link points to a later moment: press Play.");

impl Controller {
    /// Opens a lab. It plays by itself unless it has a host, a speaker, a position in its link, or a notice to read first.
    pub fn open_lab(
        request: &LabRequest,
        host: Option<Rc<dyn Host>>,
        preferences: Preferences,
        environment: Environment,
    ) -> (Controller, Vec<Effect>) {
        // A host expects its run to be ready at once.
        let arrival = Arrival::of(request).filter(|_| host.is_none());
        let at_start = arrival.as_ref().map(|_| LabRequest {
            position: Some(Playhead::from(1)),
            own_actions: Vec::new(),
            ..request.clone()
        });
        let request = at_start.as_ref().unwrap_or(request);

        let is_mismatch = request.script.as_deref().is_some_and(has_digest_mismatch);
        let has_opening = request.story.is_bare() && host.is_none();
        let mut session = start_session(request, has_opening, is_mismatch, host.is_none());
        let story = StoryState::new(request, &mut session, host.as_deref(), preferences);
        session.restore_runs(request.saved_runs.iter().filter_map(start_saved_run).collect());
        let notices = notices_for(request, &session, is_mismatch);
        let scenario = request.scenario.and_then(|id| session.lab().scenario(id));

        // Reset takes back the learner's actions, so it returns to no later than the first.
        let here = (session.position(), session.clock());
        let own = session.inputs().find(|it| !it.is_scripted() && !request.own_actions.is_empty());
        let start = own.map_or(here, |it| here.min((it.step, it.time)));

        let mut playback = Playback::new(initial_pace(request, &session), start);
        playback.has_warned_of_mismatch = is_mismatch;

        let mut controller = Controller::new(Runs::of_one(session), playback, host, environment);
        controller.story = story;
        controller.scenario_id = request.scenario;
        controller.captions = scenario.map_or_else(Vec::new, |scenario| comments(scenario.script));
        controller.show_notices(&notices);
        if environment.is_presenting {
            let session = controller.runs.sides()[0].session();
            controller.displays[0].show_moment(session, Moment::caption(session));
        }
        controller.refresh(true);
        let is_at_stop = controller.is_at_story_stop();
        if is_at_stop {
            controller.show_story_stop();
        } else if !controller.options().is_exercise && controller.story_bar().is_none() {
            // A lesson and a story introduce themselves.
            controller.announce_suggestion();
        }

        if let Some(arrival) = arrival {
            controller.start(Driver::Arrival(arrival));
        } else if let Some(at) = &request.position {
            controller.show_linked_sentence(0, at);
        }

        if request.position.is_none()
            && !is_at_stop
            && controller.host.is_none()
            && notices.is_empty()
            && !environment.reduces_motion
            && !environment.is_presenting
        {
            controller.toggle_play();
        }
        let effects = controller.take_effects();
        (controller, effects)
    }

    /// Creates a paused controller without a story.
    pub(crate) fn new(
        runs: Runs,
        playback: Playback,
        host: Option<Rc<dyn Host>>,
        environment: Environment,
    ) -> Controller {
        let mut controller = Controller {
            displays: RunDisplay::of_each(&runs),
            runs,
            playback,
            selection: Default::default(),
            markers: Default::default(),
            draft_partition: None,
            story: Default::default(),
            design_baseline: Default::default(),
            comparison: None,
            suspended_lab: None,
            notifier: Default::default(),
            options: HostOptions::of(host.as_deref()),
            host,
            scenario_id: None,
            captions: Vec::new(),
            environment,
            effects: Vec::new(),
            has_requested_frame: false,
        };

        controller.set_environment(environment);
        controller
    }

    /// Shows the problems of the URL in a toast.
    pub(crate) fn show_notices(&mut self, notices: &[String]) {
        if !notices.is_empty() {
            let text = with_quotation_marks(&join_sentences(notices));
            self.notifier.toast =
                Some(Toast { text, is_error: true, is_brief: false, return_to_run: None });
        }
    }

    /// Announces a suggested first action.
    fn announce_suggestion(&mut self) {
        let scene = &self.displays[0].scene;
        let invitation = if self.session(0).waits_for().is_some() {
            tr!("A scenario is ready. Press Play, or step through it.").to_string()
        } else if let Some(node) = leader(scene)
            && scene.stage.acts.is_empty()
        {
            let role = scene.node(node).map_or("", |node| translate(node.view.role));
            tr!("Kill the {role}, {node}, and see what happens.")
        } else {
            match self.offered_actions(0).0.first() {
                Some(first) => {
                    tr!("Press Play. Then try this: “{action}”.", action = first.action.label)
                }
                None => tr!("Press Play. Then kill a node and see what happens.").to_string(),
            }
        };

        self.notifier.announce(&invitation);
    }
}

/// Returns a sentence for each problem of a URL.
fn notices_for(request: &LabRequest, session: &Session, is_mismatch: bool) -> Vec<String> {
    let mut notices = Vec::new();
    if !request.notices.is_empty() {
        notices.push(summarize_notices(&request.notices));
    }
    if let Some(error) = request.script.as_deref().map(condition_errors).unwrap_or_default().first()
    {
        notices.push(tr!("A condition is invalid: {reason}.", reason = error.message));
    }

    if is_mismatch {
        notices.push(translate(DIGEST_MISMATCH_MESSAGE).to_string());
    } else {
        notices.extend(request.version_warning.clone());
    }

    if request.position.as_ref().is_some_and(|at| at.step > session.position()) {
        notices.push(translate(POSITION_AHEAD_MESSAGE).to_string());
    }
    notices
}

fn initial_pace(request: &LabRequest, session: &Session) -> Pace {
    let latency = typical_delay(session.run().outline().default_link.latency);
    let rhythm = request.scenario.and_then(|_| session.rhythm());
    let tempo = session.tempo().unwrap_or(Span(latency.us() * 4));
    let tempo = rhythm
        .as_ref()
        .map_or(tempo.max(session.slowest_tempo()), |rhythm| tempo.min(rhythm.mean()));

    let mut pace = Pace::new(request.display_options.speed.unwrap_or(tempo));
    pace.scenario_rhythm = rhythm;
    pace.is_fixed = request.display_options.speed.is_some();
    pace
}

/// Summarizes a URL's errors: shows the first two errors, and says how many more there are.
fn summarize_notices(notices: &[String]) -> String {
    let sentence = |notice: &String| tr!("{clause}.", clause = capitalized(translate(notice)));
    let mut sentences: Vec<String> = notices.iter().take(2).map(sentence).collect();
    let count = notices.len() - sentences.len();
    if count > 0 {
        sentences.push(trn!(
            count,
            "{count} more could not be read.",
            "{count} more could not be read."
        ));
    }

    if !notices.iter().any(|notice| notice == CUT) {
        sentences.push(tr!("The invalid parts are ignored.").into());
    }
    join_sentences(&sentences)
}

/// Creates the requested session and seeks to its initial position. If `is_mismatch` is true, the link's digest no
/// longer matches the run. The digest is then dropped, so that new links describe the current run.
fn start_session(
    request: &LabRequest,
    has_opening: bool,
    is_mismatch: bool,
    has_own_actions: bool,
) -> Session {
    if has_opening && let Ok(session) = Story::opening(request.setup.lab(), request.setup.seed) {
        return session;
    }

    let session = match request.script.as_deref() {
        Some(script) if is_mismatch => play(&Script { digest: None, ..script.clone() }, &[]),
        Some(script) if has_own_actions => play(script, &request.own_actions),
        Some(script) => play(script, &[]),
        None => Session::new(request.setup.clone()),
    };

    let mut session = session.unwrap_or_else(|why| panic!("a validated URL does not start: {why}"));
    match &request.position {
        Some(at) => at.seek(&mut session),
        None if request.script.is_some() => drop(session.seek_time(Time::ZERO)),
        None => session.run_until_healthy(),
    }
    session
}

/// Starts a script, with the learner's own actions as such if they can be repeated.
fn play(script: &Script, own: &[RangeInclusive<usize>]) -> Result<Session, String> {
    let resumed = if own.is_empty() { None } else { Session::with_own_actions(script, own) };
    resumed.map_or_else(|| Session::play_script(script).map_err(|why| why.message), Ok)
}

/// Returns an entry for [`Session::restore_runs`], unless its run does not start.
fn start_saved_run(run: &SavedRun) -> Option<(RunId, Option<Origin>, Option<Session>)> {
    let Some(link) = &run.link else { return Some((run.id, run.origin.clone(), None)) };
    let mut session = match link.script() {
        Some(script) => play(&script, &link.own_actions).ok()?,
        None => Session::new(link.setup.clone()).ok()?,
    };

    link.at.as_ref()?.seek(&mut session);
    Some((run.id, run.origin.clone(), Some(session)))
}

/// Maximum number of steps replayed to check a link's digest on opening. A longer run is checked when playback reaches
/// its end.
const DIGEST_CHECK_STEPS_MAX: u64 = 20_000;

/// Returns whether replaying a script gives a different digest from the digest recorded in the script. Returns `false`
/// if the script has no digest.
fn has_digest_mismatch(script: &Script) -> bool {
    let again = script.digest.as_ref().and_then(|_| Session::play_script(script).ok());
    again.is_some_and(|mut again| {
        again.follow_script(DIGEST_CHECK_STEPS_MAX);
        again.has_digest_mismatch()
    })
}

/// Returns a typical message delay for a latency distribution.
fn typical_delay(latency: Latency) -> Span {
    match latency {
        Latency::Constant(span) => span,
        Latency::Uniform { min, max } => Span((min.us() + max.us()) / 2),
        Latency::LogNormal { median, .. } => median,
        Latency::Pareto { min, .. } => min,
    }
}
