//! On call: the page of an outage, from the alert to the debrief.
//!
//! Until the debrief, the views show only measurements and the texts that an operator may read. The player, which
//! shows the cause, is not even created.

mod actions;
mod board;
mod cause;
mod charts;
mod console;
mod debrief;
mod dialogs;
mod focus;
mod map;
mod page_me;
mod replay;
mod review;
mod timeline;
mod view;

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::{Interval, Timeout};
use yew::prelude::{Callback, Component, Context, Html, html};

use faultline_course::lesson::submission::Work;
use faultline_course::lesson::{self, Lesson, ShiftRecord};
use faultline_course::outage::{
    Briefing, Dashboard, Debrief, OnCallShift, Outage, ShiftEnd, ShiftLink, SystemMap,
};
use faultline_kit::Lab;
use faultline_play::analysis::tracing::Recorder;
use faultline_play::share::link::pairs;
use faultline_sim::tr;

use super::report::ScoreReport;
use super::submission::WorkStore;
use super::{LessonProps, custom, task_page};
use crate::chunk::chunk;
use crate::route::is_framed;
use crate::settings::Settings;
use crate::{browser, progress};
use focus::{Focus, FocusMsg};
use review::Review;

chunk! {
    /// The chunk with the on-call page and the generator of incidents.
    pub SHIFT: ShiftChunk = ShiftChunk {
        outage: |(key, props)| html! { <OnCallPage {key} ..props /> },
        page_me: |lab,
        settings,
        set_settings| html! { <page_me::PageMe key={browser::hash()} {lab} {settings} {set_settings} /> },
    }, in shift
}

#[derive(Clone, Copy)]
pub struct ShiftChunk {
    /// Renders an outage, given the key of its page.
    pub outage: fn((String, LessonProps)) -> Html,
    /// Renders the incident that the URL names, or the form that chooses one.
    pub page_me: fn(&'static Lab, Settings, Callback<Settings>) -> Html,
}

/// Returns the playback speeds: real milliseconds per displayed minute, and a label.
fn speeds() -> [(u32, &'static str); 3] {
    [(4_000, tr!("pace" => "Slow")), (2_000, tr!("pace" => "Normal")), (700, tr!("pace" => "Fast"))]
}

/// The number of minutes that the Skip button advances.
const SKIP_MINUTES: u64 = 5;

/// Maximum time for which one slice of a replay or of the generator may block the page, in milliseconds.
const SLICE_MS: f64 = 30.0;

/// The page of an outage.
pub struct OnCallPage {
    lesson: Lesson,
    outage: Rc<Outage>,
    briefing: Briefing,
    /// The map and the measurements of its parts, if the outage shows them.
    system: Option<(SystemMap, Recorder)>,
    shift: OnCallShift,
    /// The dashboard, or `None` while the shift is still being replayed up to the minute at which it opens.
    dashboard: Option<Dashboard>,
    record: ShiftRecord,
    /// Storage for the learner's work, or `None` for a shift opened from a shared link, which is not saved.
    store: Option<Rc<WorkStore>>,
    /// While a saved shift is being replayed: the minute at which the replay stops, and the timer for the replay's next
    /// time slice.
    catching_up: Option<(u64, Timeout)>,
    /// Timer that advances the shift during playback. `None` while paused.
    ticker: Option<Interval>,
    ms_per_minute: u32,
    is_acknowledged: bool,
    dialog: Option<Dialog>,
    focus: Focus,
    debrief: Option<Rc<Debrief>>,
    review: Option<Review>,
    /// Feedback on the user's last request, such as "link copied".
    notice: Option<String>,
    /// CSS selector of the element to focus after the next render.
    pending_focus: Option<&'static str>,
    score_report: Option<Rc<RefCell<ScoreReport>>>,
    _visibility_listener: EventListener,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Dialog {
    Runbook,
    Hints,
    Cause,
    Table,
    Submit,
}

#[derive(Clone)]
pub enum Msg {
    /// Continues replaying the shift up to the minute at which it opens.
    CatchUp,
    /// Advances by this many minutes.
    Advance(u64),
    /// Advances by this many minutes, and shows the latest one.
    Skip(u64),
    SetPlaying(bool),
    SetSpeed(u32),
    StartAction(usize),
    SetDialog(Option<Dialog>),
    CancelAction,
    Focus(FocusMsg),
    /// Scrolls to the element with this selector, and focuses it.
    JumpTo(&'static str),
    /// Ends the shift, and shows the possible causes.
    Commit,
    /// Continues measuring the effects of the actions.
    Review,
    CopyPostMortem,
    RevealHint,
    /// Submits the learner's choice of cause, as its index in the lesson file, and ends the shift.
    SubmitCause(usize),
    /// Starts the shift again.
    RestartShift,
    CopyLink,
    /// Copies the link to the outage, without the learner's actions.
    CopyOutageLink,
    SetNotice(Option<String>),
    /// Deletes stored work that has no name.
    ClearStoredWork,
}

impl Component for OnCallPage {
    type Message = Msg;
    type Properties = LessonProps;

    fn create(ctx: &Context<OnCallPage>) -> OnCallPage {
        let LessonProps { exercise, lab, learner, .. } = ctx.props();
        let text = custom::lesson_text(exercise);
        let lesson = lesson::read(text, &[lab]);
        let mut lesson = lesson.unwrap_or_else(|why| panic!("{}: {why}", exercise.id));
        let about = task_page::lesson_ref(ctx.props());

        let query = pairs(browser::hash().split_once('?').unwrap_or_default().1);
        let change = page_me::link_change();
        let is_outdated = change == Some(page_me::LinkChange::Incident);
        let link =
            ShiftLink::read(&query).filter(|_| learner.is_none() && !is_outdated).transpose();
        let notice = link.clone().err().map(|why| tr!("The shift starts over: {why}."));
        let notice = notice.or(change.map(|it| it.notice().into()));
        let link = link.unwrap_or_default();
        if let Some(seed) = link.as_ref().map(|link| link.seed).or(about.seed) {
            lesson = lesson.with_seed(seed);
        }
        if task_page::is_homework(exercise) {
            lesson = lesson.without_solutions();
        }
        let outage = Rc::new(*lesson.outage.clone().expect("the text is an outage"));
        // A shift opened from a shared link is only practice: it must not replace the learner's own work.
        let store = link.is_none().then(|| WorkStore::new(ctx.props(), about, lesson.clone()));
        let (work, screen) = store.as_ref().map(WorkStore::load).unwrap_or_default();
        let record = ShiftRecord::resume(work, screen);
        let (orders, until) =
            link.map_or_else(|| record.current_shift(), |link| (link.issued_actions, link.now));
        let is_acknowledged = !orders.is_empty() || store.is_some() && until > 0;
        let shift = OnCallShift::replay(outage.clone(), &orders)
            .expect("reading the outage has started it");
        let link = ctx.link().clone();
        let briefing = Briefing::read(text, &[lab]).unwrap_or_default();
        OnCallPage {
            system: start_recording(&outage, &briefing),
            briefing,
            review: None,
            lesson,
            outage,
            shift,
            dashboard: None,
            record,
            store: store.map(Rc::new),
            catching_up: Some((until, schedule_slice(ctx))),
            ticker: None,
            ms_per_minute: speeds()[1].0,
            is_acknowledged,
            dialog: None,
            focus: Focus::default(),
            debrief: None,
            notice,
            pending_focus: None,
            score_report: None,
            _visibility_listener: browser::on_visibility_change(move |_| {
                link.send_message(Msg::SetPlaying(false))
            }),
        }
    }

    fn update(&mut self, ctx: &Context<OnCallPage>, msg: Msg) -> bool {
        match msg {
            Msg::Advance(_) | Msg::StartAction(_) | Msg::CancelAction if self.is_over() => {}
            Msg::CatchUp => self.catch_up(ctx),
            Msg::Advance(minutes) => {
                self.is_acknowledged = true;
                (0..minutes).for_each(|_| self.shift.advance());
                self.on_shift_changed();
            }
            Msg::Skip(minutes) => {
                self.focus.show_latest();
                ctx.link().send_message(Msg::Advance(minutes));
            }
            Msg::SetPlaying(is_playing) => self.set_playing(ctx, is_playing),
            Msg::SetSpeed(pace) => {
                self.ms_per_minute = pace;
                self.set_playing(ctx, self.ticker.is_some());
            }
            Msg::StartAction(action) => self.start_action(action),
            Msg::CancelAction => {
                self.shift.cancel_action();
                self.pending_focus = Some("#actions-title");
                self.on_shift_changed();
                self.send_progress();
            }
            Msg::SetDialog(dialog) => {
                self.set_playing(ctx, false);
                self.dialog = dialog;
                if dialog == Some(Dialog::Cause) && self.shift.end() == Some(ShiftEnd::Restored) {
                    ctx.link().send_message(Msg::Commit);
                }
            }
            Msg::Focus(msg) => {
                return self.focus.update(msg, (!self.is_over()).then(|| self.shift.now()));
            }
            Msg::JumpTo(selector) => {
                browser::focus(selector);
                browser::query_selector(selector).inspect(|it| it.scroll_into_view());
            }
            Msg::Commit => {
                self.record.commit(&self.shift);
                self.save();
                self.pending_focus = Some("dialog input");
                self.send_progress();
            }
            Msg::Review => return self.review.as_mut().is_some_and(|it| it.advance(ctx.link())),
            Msg::CopyPostMortem => review::copy_post_mortem(self, ctx.link()),
            Msg::RevealHint => self.reveal_hint(),
            Msg::SubmitCause(choice) => self.name_cause(ctx, choice),
            Msg::RestartShift => self.restart_shift(ctx),
            Msg::CopyLink => self.copy_link(ctx),
            Msg::CopyOutageLink => copy_route(ctx, &outage_route(ctx.props())),
            Msg::SetNotice(notice) => self.notice = notice,
            Msg::ClearStoredWork => {
                self.store.iter().for_each(|store| store.start_over());
                browser::reload();
            }
        }
        true
    }

    fn changed(&mut self, ctx: &Context<OnCallPage>, old: &LessonProps) -> bool {
        if ctx.props().settings.language_changes != old.settings.language_changes {
            self.dashboard = self.dashboard.is_some().then(|| self.shift.dashboard());
            self.notice = None;
        }
        true
    }

    fn view(&self, ctx: &Context<OnCallPage>) -> Html {
        view::render_page(self, ctx)
    }

    fn rendered(&mut self, _ctx: &Context<OnCallPage>, _first: bool) {
        if let Some(dialog) = browser::query_selector(".shift > dialog") {
            browser::open_dialog(&dialog);
        }
        if let Some(selector) = self.pending_focus.take() {
            crate::focus::give(selector);
        }
    }
}

impl OnCallPage {
    fn save(&self) {
        if let Some(store) = &self.store {
            store.save(self.record.work(), self.record.screen());
        }
    }

    /// Returns the work to submit, and its store.
    fn submission(&self) -> Option<(&Rc<WorkStore>, Work)> {
        Some((self.store.as_ref()?, self.record.work().clone()))
    }

    /// Returns the number of hints revealed so far. The final hint is the solution.
    fn hints_revealed(&self) -> usize {
        self.record.screen().hints
    }

    fn name_cause(&mut self, ctx: &Context<OnCallPage>, choice: usize) {
        self.record.name_cause(choice);
        self.save();

        let is_solved = self.shift.end() == Some(ShiftEnd::Restored) && self.record.is_solved();
        if is_solved && self.store.is_some() && !is_framed() {
            progress::mark_done(ctx.props().exercise.id);
        }
        self.open_debrief(ctx);
    }

    /// Returns whether the shift has ended, or the learner has ended it to name the cause.
    fn is_over(&self) -> bool {
        self.shift.end().is_some() || self.record.is_committed()
    }

    fn start_action(&mut self, action: usize) {
        if self.shift.issue_action(action).is_ok() {
            self.is_acknowledged = true;
            self.focus.action = None;
            self.pending_focus = Some(".operation.running");
            self.on_shift_changed();
            self.send_progress();
            self.focus.show_latest();
        }
    }

    fn update_recorder(&mut self) {
        if let Some((_, recorder)) = &mut self.system {
            self.shift.update_recorder(recorder);
        }
    }

    fn catch_up(&mut self, ctx: &Context<OnCallPage>) {
        let Some((until, _)) = self.catching_up.take() else { return };
        let deadline = browser::now_ms() + SLICE_MS;
        loop {
            self.update_recorder();
            match self.shift.catch_up(until) {
                Ok(true) => break,
                Ok(false) if browser::now_ms() < deadline => {}
                Ok(false) => {
                    self.catching_up = Some((until, schedule_slice(ctx)));
                    return;
                }
                Err(why) => self.notice = Some(tr!("An action was skipped: {why}.")),
            }
        }

        self.dashboard = Some(self.shift.dashboard());
        if self.record.chosen_cause().is_some() {
            self.open_debrief(ctx)
        } else {
            self.send_progress()
        }
    }

    fn set_playing(&mut self, ctx: &Context<OnCallPage>, is_playing: bool) {
        let is_playing = is_playing && !self.is_over();
        self.is_acknowledged |= is_playing;
        if self.ticker.is_some() && !is_playing {
            self.send_progress();
        }
        let link = ctx.link().clone();
        let tick = move || link.send_message(Msg::Advance(1));
        self.ticker = is_playing.then(|| Interval::new(self.ms_per_minute, tick));
    }

    /// Saves the shift and updates the dashboard. Stops playback if the shift has ended.
    fn on_shift_changed(&mut self) {
        self.record.follow(&self.shift);
        self.save();
        self.update_recorder();
        self.dashboard = Some(self.shift.dashboard());
        if self.shift.end().is_some() {
            self.ticker = None;
            self.pending_focus = Some("#shift-title");
            self.send_progress();
        }
    }

    fn reveal_hint(&mut self) {
        let title =
            self.outage.hints.get(self.hints_revealed()).and_then(|hint| hint.spotlight.first());
        if let Some(chart) = self.outage.charts.iter().position(|it| Some(&it.title) == title) {
            self.focus.dashboard = self.briefing.dashboard_of(chart);
        }

        self.record.reveal_hint(self.outage.hints.len(), &self.shift);
        self.save();
        self.send_progress();
        self.pending_focus = Some("dialog .hints > .revealed:nth-last-child(1 of .revealed)");
    }

    fn open_debrief(&mut self, ctx: &Context<OnCallPage>) {
        self.review = Some(Review::start(self, ctx.link()));
        self.ticker = None;
        self.dialog = None;
        match Debrief::new(&self.shift) {
            Ok(debrief) => self.debrief = Some(Rc::new(debrief)),
            Err(why) => self.notice = Some(tr!("The debrief cannot be played: {why}.")),
        }
        self.pending_focus = Some("#lesson-heading");
        self.send_progress();
    }

    fn restart_shift(&mut self, ctx: &Context<OnCallPage>) {
        self.shift = OnCallShift::new(self.outage.clone()).expect("this outage has started before");
        self.record.restart(&self.shift);
        self.save();
        self.dashboard = None;
        self.debrief = None;
        self.ticker = None;
        self.dialog = None;
        self.is_acknowledged = false;
        self.review = None;
        self.focus = Focus::default();
        self.system = start_recording(&self.outage, &self.briefing);
        self.catching_up = Some((0, schedule_slice(ctx)));
    }

    fn copy_link(&self, ctx: &Context<OnCallPage>) {
        let seed = self.outage.setup.seed;
        let issued_actions = self.shift.issued_actions().to_vec();
        let query = ShiftLink { seed, issued_actions, now: self.shift.now() }.query();
        let hash = outage_route(ctx.props());
        copy_route(ctx, &format!("{hash}{}{query}", if hash.contains('?') { '&' } else { '?' }));
    }

    /// Reports the state and the score to the embedding page.
    fn send_progress(&mut self) {
        let has_missed = self.shift.end().is_some_and(|end| end != ShiftEnd::Restored);
        self.score_report = self.submission().and_then(|(store, work)| {
            ScoreReport::start(|| store.replay(work), self.debrief.is_some(), has_missed)
        });
    }
}

fn schedule_slice(ctx: &Context<OnCallPage>) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(0, move || link.send_message(Msg::CatchUp))
}

fn start_recording(outage: &Outage, briefing: &Briefing) -> Option<(SystemMap, Recorder)> {
    let setup = briefing.shows_map.then_some(&outage.setup)?;
    setup.lab().system_map(&*setup.start().ok()?).zip(Recorder::new(setup).ok())
}

fn outage_route(props: &LessonProps) -> String {
    page_me::incident_route(0).unwrap_or_else(|| custom::lesson_route(props.exercise))
}

fn copy_route(ctx: &Context<OnCallPage>, hash: &str) {
    let url = match browser::page_url(&format!("#{hash}")) {
        Ok(url) => url,
        Err(why) => return ctx.link().send_message(Msg::SetNotice(Some(why.advice().into()))),
    };
    let link = ctx.link().clone();
    let fallback = tr!("Copy this link: {url}");
    browser::copy_to_clipboard(&url, move |is_copied| {
        let notice = if is_copied { tr!("Link copied.").into() } else { fallback };
        link.send_message(Msg::SetNotice(Some(notice)));
    });
}
