//! On call: the page of an outage, from the alert to the debrief.
//!
//! Until the debrief, the views get only a [`Dashboard`] and the texts that an operator may read. The player, which
//! shows the cause, is not even created.

mod charts;
mod console;
mod debrief;
mod dialogs;
mod record;
mod timeline;
mod view;

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::{Interval, Timeout};
use yew::prelude::{Component, Context, Html};

use faultline_play::lesson::submission::LessonRef;
use faultline_play::lesson::{self, Lesson};
use faultline_play::link::pairs;
use faultline_play::outage::{Dashboard, Debrief, Outage, Shift, ShiftEnd, ShiftLink};

use super::report::ScoreReport;
use super::submission::WorkStore;
use super::{LessonProps, custom, name_prompt};
use crate::browser;
use record::ShiftRecord;

/// The playback speeds: real milliseconds per displayed minute, and a label.
const SPEEDS: [(u32, &str); 3] = [(4_000, "Slow"), (2_000, "Normal"), (700, "Fast")];

/// The number of minutes that the Skip button advances.
const SKIP_MINUTES: u64 = 5;

/// The longest time for which catching up may block the page, in milliseconds.
const SLICE_MS: f64 = 30.0;

/// The page of an outage.
pub struct OnCall {
    lesson: Lesson,
    outage: Rc<Outage>,
    shift: Shift,
    /// `None` while the shift is catching up to the moment at which it opens.
    dashboard: Option<Dashboard>,
    record: ShiftRecord,
    /// The minute that the shift is catching up to, and the timer for its next slice.
    catching_up: Option<(u64, Timeout)>,
    /// Advances the shift while it plays.
    ticker: Option<Interval>,
    ms_per_minute: u32,
    is_acknowledged: bool,
    dialog: Option<Dialog>,
    shows_logs: bool,
    /// Number of hints revealed so far. The last one is the solution.
    hints_revealed: usize,
    debrief: Option<Rc<Debrief>>,
    /// Feedback on the user's last request, such as "link copied".
    notice: Option<String>,
    /// CSS selector of the element to focus after the next render.
    pending_focus: Option<&'static str>,
    report: Option<Rc<RefCell<ScoreReport>>>,
    _visibility: EventListener,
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
    /// Continues to catch up.
    CatchUp,
    /// Advances by this many minutes.
    Advance(u64),
    Play(bool),
    Pace(u32),
    Order(usize),
    Open(Option<Dialog>),
    ShowLogs(bool),
    Hint,
    /// Submits the learner's choice of cause, as its index in the lesson file, and ends the shift.
    Answer(usize),
    /// Starts the shift again.
    Again,
    CopyLink,
    Notice(Option<String>),
    /// Deletes the work that another learner saved in this browser.
    Forget,
}

impl Component for OnCall {
    type Message = Msg;
    type Properties = LessonProps;

    fn create(ctx: &Context<OnCall>) -> OnCall {
        let LessonProps { listed, lab, learner, .. } = ctx.props();
        let text = custom::text_of(listed);
        let lesson = lesson::read(text, &[lab]);
        let mut lesson = lesson.unwrap_or_else(|why| panic!("{}: {why}", listed.id));
        let mut about = LessonRef::new((!custom::is_custom(listed)).then_some(listed.id), text);
        about.seed = learner.as_ref().and_then(|it| it.seed);

        let query = pairs(browser::hash().split_once('?').unwrap_or_default().1);
        let link = ShiftLink::read(&query).filter(|_| learner.is_none()).transpose();
        let notice = link.clone().err().map(|why| format!("The shift starts over: {why}."));
        let link = link.unwrap_or_default();
        if let Some(seed) = link.as_ref().map(|link| link.seed).or(about.seed) {
            lesson = lesson.with_seed(seed);
        }
        if name_prompt::is_homework(listed) {
            lesson = lesson.without_solutions();
        }
        let outage = Rc::new(*lesson.outage.clone().expect("the text is an outage"));
        // A shift opened from a shared link is only practice: it must not replace the learner's own work.
        let store = link
            .is_none()
            .then(|| WorkStore::new(listed.id, about, lesson.clone(), learner.as_ref()));
        let (record, saved) = ShiftRecord::open(listed.id, store);
        let (orders, until) = link.map(|link| (link.orders, link.now)).unwrap_or(saved);
        let shift =
            Shift::replay(outage.clone(), &orders).expect("reading the outage has started it");
        let link = ctx.link().clone();
        OnCall {
            lesson,
            outage,
            shift,
            dashboard: None,
            record,
            catching_up: Some((until, schedule_slice(ctx))),
            ticker: None,
            ms_per_minute: SPEEDS[1].0,
            is_acknowledged: !orders.is_empty(),
            dialog: None,
            shows_logs: false,
            hints_revealed: 0,
            debrief: None,
            notice,
            pending_focus: None,
            report: None,
            _visibility: browser::on_visibility(move |_| link.send_message(Msg::Play(false))),
        }
    }

    fn update(&mut self, ctx: &Context<OnCall>, msg: Msg) -> bool {
        match msg {
            Msg::CatchUp => self.catch_up(ctx),
            Msg::Advance(minutes) => {
                self.is_acknowledged = true;
                (0..minutes).for_each(|_| self.shift.advance());
                self.on_shift_changed();
            }
            Msg::Play(is_playing) => self.play(ctx, is_playing),
            Msg::Pace(pace) => {
                self.ms_per_minute = pace;
                self.play(ctx, self.ticker.is_some());
            }
            Msg::Order(action) => {
                if self.shift.order(action).is_ok() {
                    self.is_acknowledged = true;
                    self.on_shift_changed();
                    self.send_progress();
                    self.play(ctx, self.ticker.is_some() || !browser::prefers_reduced_motion());
                }
            }
            Msg::Open(dialog) => {
                self.play(ctx, false);
                self.dialog = dialog;
            }
            Msg::ShowLogs(shows_logs) => self.shows_logs = shows_logs,
            Msg::Hint => self.reveal_hint(),
            Msg::Answer(choice) => {
                self.record.answer(choice, &self.shift);
                self.open_debrief();
            }
            Msg::Again => self.start_again(ctx),
            Msg::CopyLink => self.copy_link(ctx),
            Msg::Notice(notice) => self.notice = notice,
            Msg::Forget => {
                self.record.delete();
                browser::reload();
            }
        }
        true
    }

    fn view(&self, ctx: &Context<OnCall>) -> Html {
        view::page(self, ctx)
    }

    fn rendered(&mut self, _ctx: &Context<OnCall>, _first: bool) {
        if let Some(dialog) = browser::find(".shift > dialog") {
            browser::open_dialog(&dialog);
        }
        if let Some(selector) = self.pending_focus.take() {
            browser::focus(selector);
        }
    }
}

impl OnCall {
    fn catch_up(&mut self, ctx: &Context<OnCall>) {
        let Some((until, _)) = self.catching_up.take() else { return };
        let deadline = browser::now_ms() + SLICE_MS;
        loop {
            match self.shift.catch_up(until) {
                Ok(true) => break,
                Ok(false) if browser::now_ms() < deadline => {}
                Ok(false) => {
                    self.catching_up = Some((until, schedule_slice(ctx)));
                    return;
                }
                Err(why) => self.notice = Some(format!("An action was skipped: {why}.")),
            }
        }
        self.dashboard = Some(self.shift.dashboard());
        match self.record.is_in_debrief() {
            true => self.open_debrief(),
            false => self.send_progress(),
        }
    }

    fn play(&mut self, ctx: &Context<OnCall>, is_playing: bool) {
        let is_playing = is_playing && self.shift.end().is_none();
        self.is_acknowledged |= is_playing;
        if self.ticker.is_some() && !is_playing {
            self.send_progress();
        }
        let link = ctx.link().clone();
        let tick = move || link.send_message(Msg::Advance(1));
        self.ticker = is_playing.then(|| Interval::new(self.ms_per_minute, tick));
    }

    /// Saves and shows the shift, and stops at its end.
    fn on_shift_changed(&mut self) {
        self.record.save(&self.shift);
        self.dashboard = Some(self.shift.dashboard());
        if self.shift.end().is_some() {
            self.ticker = None;
            self.pending_focus = Some("#shift-title");
            self.send_progress();
        }
    }

    fn reveal_hint(&mut self) {
        self.hints_revealed += 1;
        if self.hints_revealed > self.outage.hints.len()
            && self.shift.end() != Some(ShiftEnd::Restored)
        {
            self.record.show_solution(&self.shift);
        }
        self.pending_focus = Some("dialog .hints > .revealed:nth-last-child(1 of .revealed)");
    }

    fn open_debrief(&mut self) {
        (self.ticker, self.dialog) = (None, None);
        match Debrief::new(&self.shift) {
            Ok(debrief) => self.debrief = Some(Rc::new(debrief)),
            Err(why) => self.notice = Some(format!("The debrief cannot be played: {why}.")),
        }
        self.pending_focus = Some("#lesson-heading");
        self.send_progress();
    }

    fn start_again(&mut self, ctx: &Context<OnCall>) {
        self.shift = Shift::new(self.outage.clone()).expect("this outage has started before");
        self.record.start_again(&self.shift);
        (self.dashboard, self.debrief, self.ticker, self.dialog) = (None, None, None, None);
        self.is_acknowledged = false;
        self.catching_up = Some((0, schedule_slice(ctx)));
    }

    fn copy_link(&self, ctx: &Context<OnCall>) {
        let (seed, orders) = (self.outage.setup.seed, self.shift.orders().to_vec());
        let query = ShiftLink { seed, orders, now: self.shift.now() }.query();
        let hash = custom::hash_of(ctx.props().listed);
        let url = browser::absolute_url(&format!(
            "{hash}{}{query}",
            if hash.contains('?') { '&' } else { '?' }
        ));
        let (link, fallback) = (ctx.link().clone(), format!("Copy this link: {url}"));
        browser::copy_to_clipboard(&url, move |is_copied| {
            let notice = if is_copied { "Link copied.".into() } else { fallback };
            link.send_message(Msg::Notice(Some(notice)));
        });
    }

    /// Reports the state and the score to the embedding page.
    fn send_progress(&mut self) {
        let has_missed = self.shift.end().is_some_and(|end| end != ShiftEnd::Restored);
        self.report = self.record.report(self.debrief.is_some(), has_missed);
    }
}

fn schedule_slice(ctx: &Context<OnCall>) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(0, move || link.send_message(Msg::CatchUp))
}
