//! The frame's side of the host protocol: handles requests and sends notifications.

use faultline_controller::{HostMessage, Message};
use faultline_play::analysis::compare::Move;
use faultline_play::share::embed::messages::{
    FrameRequest, Grade, HostRequest, Notice, RequestError, Verb, statement,
};
use faultline_play::share::link::{Link, Playhead};
use faultline_play::{ExpectationResult, Session};
use faultline_sim::Time;
use faultline_sim::faults::StageChange;
use faultline_translation::find_language;

use crate::browser;
use crate::language;
use crate::link_language;
use crate::route::lab_hash;
use crate::settings::Theme;
use crate::state::{BrowserEvent, Edit, Msg, PlaybackMsg};

use super::channel::{Channel, HELLO_FIRST, reply};
use super::{Frame, navigate, unscripted_actions};

/// Maximum number of steps reported at once.
const MAX_REPORTED_STEPS: u64 = 500;

/// Notifies the host that a run has started.
pub fn on_start(frame: &Frame) {
    frame.send_statement(Verb::Initialized, None);
}

/// Notifies the host of everything that has changed since the last call.
pub fn report_changes(frame: &Frame, session: &mut Session) {
    frame.report_steps(session);
    frame.report_actions(session);
    frame.report_checks(session);
    frame.report_completion(session);
    frame.channel.report_values(session);
}

/// Notifies the host of a forwarded key.
pub fn report_key(frame: &Frame, key: &str) {
    frame.channel.notify(&match key {
        "Escape" => Notice::FocusExit,
        key => Notice::Key { key: key.to_string() },
    });
}

impl Channel {
    /// Sends a notification, if the host has sent `hello` and subscribed to its topic.
    fn notify(&self, notice: &Notice) {
        let wanted = notice.topic().is_none_or(|topic| self.topics.borrow().contains(&topic));
        if wanted {
            self.send_to_host(&notice.write(self.frame_id()));
        }
    }
}

/// Returns a link to the run's current state, in the form that `setState` accepts.
fn state_link(session: &Session) -> String {
    Link { at: Some(Playhead::of(session)), ..Link::of_script(&session.resumable(), None) }
        .short_hash()
}

impl Frame {
    /// Sends an xAPI statement about the lab.
    fn send_statement(&self, verb: Verb, grade: Option<Grade>) {
        self.send_statement_about(&lab_hash(self.content.id), verb, grade);
    }

    /// Sends an xAPI statement whose object is the given route.
    fn send_statement_about(&self, route: &str, verb: Verb, grade: Option<Grade>) {
        let id = browser::page_url(&format!("#{route}"));
        let id = id.unwrap_or_else(|_| format!("urn:faultline:page#{route}"));
        let statement = statement(verb, &id, &self.content.title, grade);
        self.channel.notify(&Notice::Xapi { statement });
    }

    /// Reports an interaction if the learner has changed the run. Inputs injected by the host do not count.
    fn report_actions(&self, session: &Session) {
        let count = unscripted_actions(session).count();
        if self.action_count.replace(count) == count {
            return;
        }
        let last = unscripted_actions(session).last().map(|made| made.input.clone());
        if last.is_none() || last != self.last_injected_input.take() {
            self.send_statement(Verb::Interacted, None);
        }
    }

    fn report_steps(&self, session: &mut Session) {
        let position = session.position();
        let first_unreported = self.first_unreported_step.replace(position);
        if !self.channel.wants_steps() || first_unreported >= position {
            return;
        }

        // After a long seek, report only the last steps.
        for step in session
            .steps(first_unreported.max(position.saturating_sub(MAX_REPORTED_STEPS))..position)
        {
            let text = session.sentence_with_ids(&step);
            self.channel.notify(&Notice::Event { index: step.index, time: step.time, text });
            for change in &step.faults {
                self.channel.notify(&stage_notice(change, step.time));
            }
        }
    }

    /// Reports changes to the script's expectations: first each result that a rewind has undone, then each new result.
    /// Every report includes the resulting grade.
    fn report_checks(&self, session: &Session) {
        let tried = session.tried_here();
        let before = self.reported_checks.replace(tried.clone());
        let same = before.iter().zip(&tried).take_while(|(before, now)| before == now).count();
        let of = current_grade(session).of;

        let met =
            |tried: &[ExpectationResult]| tried.iter().filter(|tried| tried.met).count() as u64;
        for index in (same..before.len()).rev() {
            let grade = Grade { met: met(&before[..index]), of };
            self.channel.notify(&Notice::Uncheck { line: before[index].line as u64, grade });
        }

        for index in same..tried.len() {
            let ExpectationResult { line, met: pass } = tried[index];
            let grade = Grade { met: met(&tried[..=index]), of };
            self.channel.notify(&Notice::Check { line: line as u64, pass, grade });
        }
    }

    fn report_completion(&self, session: &Session) {
        let over = session.followed().is_some() && session.waits_for().is_none();
        let grade = current_grade(session);
        // Report again if the learner rewinds and finishes with a different grade.
        if !over || self.reported_grade.replace(Some(grade)) == Some(grade) {
            return;
        }

        self.channel.notify(&Notice::Completed(grade));
        self.send_statement(Verb::Completed, None);
        if grade.of > 0 {
            let verb = if grade.met == grade.of { Verb::Passed } else { Verb::Failed };
            self.send_statement_about(&state_link(session), verb, Some(grade));
        }
    }
}

/// Returns how many of the script's expectations were met.
fn current_grade(session: &Session) -> Grade {
    let (met, of) = session.expectations();
    Grade { met, of }
}

fn stage_notice(change: &StageChange, time: Time) -> Notice {
    Notice::Stage {
        fault: change.fault.map_or_else(String::new, |fault| fault.to_string()),
        stage: change.stage.word().to_string(),
        time,
    }
}

/// Handles a host request: applies it to the session, replies, and returns the messages for the player.
pub fn handle_host_message(
    frame: &Frame,
    message: &HostMessage,
    session: &mut Session,
) -> Vec<Message> {
    if frame.channel.answer_prose(message) {
        return Vec::new();
    }

    let (id, result) = match HostRequest::read(&message.text) {
        Ok(HostRequest { id, request }) => {
            (id, answer_request(frame, request, &message.origin, session))
        }
        Err(RequestError::NotOurs) => return Vec::new(),
        Err(RequestError::Malformed { id, why }) => (id, Err(why)),
    };

    let (answer, msgs) = result.unwrap_or_else(|why| (Notice::Error { why }, Vec::new()));
    // Reply only to the origin that sent the request.
    reply(&answer.write(&id), &message.origin);
    msgs
}

/// On success, the reply to a request and the messages for the player. On failure, the reason why the request was
/// rejected.
type RequestOutcome = Result<(Notice, Vec<Message>), String>;

/// Handles a request. Rejects all requests until the host has sent `hello`.
fn answer_request(
    frame: &Frame,
    request: FrameRequest,
    origin: &str,
    session: &mut Session,
) -> RequestOutcome {
    if request == FrameRequest::Hello {
        frame.channel.set_host_origin(origin);
    }
    if !frame.channel.has_host() {
        return Err(HELLO_FIRST.into());
    }
    handle_request(frame, request, session)
}

fn handle_request(frame: &Frame, request: FrameRequest, session: &mut Session) -> RequestOutcome {
    let done = |msgs: Vec<Message>| Ok((Notice::Done, msgs));
    match request {
        FrameRequest::Hello => done(Vec::new()),
        FrameRequest::Play => done(vec![PlaybackMsg::SetPlaying(true).into()]),
        FrameRequest::Pause => done(vec![PlaybackMsg::SetPlaying(false).into()]),
        FrameRequest::Step => done(vec![PlaybackMsg::Navigate(Move::Step).into()]),
        FrameRequest::Back => done(vec![PlaybackMsg::Navigate(Move::Back).into()]),
        FrameRequest::Reset => done(vec![PlaybackMsg::Reset.into()]),
        FrameRequest::Seek { step: Some(step), .. } => {
            done(vec![frame.host.seek_step(session, step)])
        }
        FrameRequest::Seek { t: Some(t), .. } => match time_from_ms(t) {
            Some(time) => done(vec![frame.host.seek_time(session, time)]),
            None => Err("`t` must be a number of simulated milliseconds".into()),
        },
        FrameRequest::Seek { .. } => Err("`seek` takes `t` in milliseconds, or `step`".into()),
        FrameRequest::Inject { act } => {
            let act = session.input_of(&act).map_err(|refused| refused.to_string())?;
            // Skip this check in a comparison, where another run may accept the action.
            if !frame.content.is_comparison {
                session.check_input(&act).map_err(|refused| refused.to_string())?;
            }
            *frame.last_injected_input.borrow_mut() = Some(act.clone());
            done(vec![Edit::ApplyInputs(vec![act]).into()])
        }
        FrameRequest::GetState | FrameRequest::SetState { .. } | FrameRequest::GetGrade
            if frame.content.is_comparison =>
        {
            Err("this frame shows several runs; it has no state and no grade".into())
        }
        FrameRequest::GetState => Ok((Notice::State { state: state_link(session) }, Vec::new())),
        FrameRequest::SetState { state } => load_state(frame, state).and(done(Vec::new())),
        FrameRequest::GetGrade => Ok((Notice::Grade(current_grade(session)), Vec::new())),
        FrameRequest::Subscribe { to } => {
            // On the first subscription, report the run's results so far.
            if frame.channel.topics.replace(to).is_empty() {
                frame.reported_checks.take();
                frame.reported_grade.set(None);
                on_start(frame);
            }
            done(Vec::new())
        }
        FrameRequest::SetTheme { theme } => match Theme::from_id(&theme) {
            Some(theme) => {
                theme.apply();
                frame.theme.set(theme);
                // The new theme may have a different font size.
                frame.send_to_player(Msg::Browser(BrowserEvent::Resized));
                done(Vec::new())
            }
            None => Err(format!("there is no theme `{theme}`")),
        },
        FrameRequest::SetLang { lang } => set_language(frame, session, &lang).and(done(Vec::new())),
        FrameRequest::Focus => {
            // The stage's shortcuts work only while the focus is inside the stage.
            let _ = browser::focus("[data-node][tabindex='0']") || browser::focus("#region-stage");
            done(Vec::new())
        }
    }
}

/// Reloads the frame with a state that `getState` returned.
fn load_state(frame: &Frame, mut state: String) -> Result<(), String> {
    let path = format!("{}?", lab_hash(frame.content.id));
    if !state.starts_with(&path) {
        return Err(format!(
            "`state` must be a result of getState in this frame; it begins with {path}"
        ));
    }

    // The run reloads only if the URL changes. Toggling the version parameter makes the URL change even if the
    // state is the same.
    if !browser::hash().contains("&v=") {
        state.push_str(concat!("&v=", env!("CARGO_PKG_VERSION")));
    }
    navigate(&frame.options, &state);
    Ok(())
}

/// Opens the frame's run again in another language.
fn set_language(frame: &Frame, session: &mut Session, name: &str) -> Result<(), String> {
    let tag = find_language(name).ok_or_else(|| {
        let tags: Vec<_> = language::offered().map(|(tag, _)| tag).collect();
        format!("the language `{name}` is not available; use one of {}", tags.join(", "))
    })?;
    if tag != language::chosen_tag() {
        let route = if frame.content.is_comparison {
            browser::hash()
        } else {
            frame.options.around(&state_link(session))
        };
        browser::navigate(&link_language::with_language(&route, tag));
    }
    Ok(())
}

/// Converts the host's time in milliseconds. Returns `None` if it is out of range.
pub fn time_from_ms(ms: f64) -> Option<Time> {
    let fits = ms.is_finite() && (0.0..=1e11).contains(&ms);
    fits.then_some(Time((ms * 1_000.0) as u64))
}
