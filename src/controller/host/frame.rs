//! The effect of a frame's options on its player.

use std::rc::Rc;

use faultline_play::share::embed::options::{Control, Open, Part};
use faultline_play::share::embed::{Embed, Ui};
use faultline_play::{ActionFilter, Session};
use faultline_sim::{StepIndex, Time};

use crate::open::POSITION_AHEAD_MESSAGE;
use crate::pace::nearest_speed;
use crate::{Environment, Host, HostOptions, Message, NoticeMsg, PlaybackMsg, Sender, Tab};

/// The host of an embedded lab or comparison.
pub struct FrameHost {
    embed: Embed,
    is_comparison: bool,
}

impl FrameHost {
    /// Creates the host of a frame with these options.
    pub fn new(embed: Embed, is_comparison: bool) -> FrameHost {
        FrameHost { embed, is_comparison }
    }

    /// Simulates up to `time`, and returns the message that makes the player show that time. A comparison is not
    /// simulated here, because its player advances all runs itself.
    pub fn seek_time(&self, session: &mut Session, time: Time) -> Message {
        if !self.is_comparison {
            session.seek_time(time);
        }
        PlaybackMsg::ToTime(time).into()
    }

    /// Like [`seek_time`](FrameHost::seek_time), but for a step index.
    pub fn seek_step(&self, session: &mut Session, step: StepIndex) -> Message {
        if !self.is_comparison {
            session.seek_step(step);
        }
        PlaybackMsg::ToStep(step).into()
    }

    /// Seeks to the position in the URL. Returns whether the run has reached it.
    fn seek_opening(&self, session: &mut Session, send: &Sender) -> bool {
        match self.embed.open {
            Open::Beginning => {
                // A lab opens after a warm-up, which may already be past the time at which playback should stop.
                if self.embed.until.is_some_and(|until| session.clock() >= until) {
                    send(self.seek_time(session, Time::ZERO));
                }
                true
            }
            Open::Moment(time) => {
                send(self.seek_time(session, time));
                session.clock() >= time
            }
            Open::Position(step) => {
                send(self.seek_step(session, step));
                session.position() >= step
            }
        }
    }
}

impl Host for FrameHost {
    fn options(&self) -> HostOptions {
        let is_hidden = |tab: &Tab| !self.embed.panels.contains(&panel_of(*tab));
        HostOptions {
            offers_setup: self.embed.ui == Ui::Full && !self.embed.lock,
            hidden_tabs: Tab::ALL.into_iter().filter(is_hidden).collect(),
            stop_time: self.embed.until,
            ..HostOptions::default()
        }
    }

    fn action_filter(&self) -> ActionFilter {
        let embed = self.embed.clone();
        Rc::new(move |input| embed.forbids(input))
    }

    /// Applies the URL's initial speed, position and autoplay options.
    fn on_start(&self, send: Sender, session: &mut Session, environment: Environment) {
        if let Some(speed) = self.embed.speed {
            send(PlaybackMsg::SetSpeed(nearest_speed(speed)).into());
        }
        let controls = &self.embed.controls;
        if !controls.contains(&Control::Step) && controls.contains(&Control::Message) {
            send(PlaybackMsg::StepByMessage.into());
        }

        if !self.seek_opening(session, &send) && !self.is_comparison {
            send(NoticeMsg::Error(POSITION_AHEAD_MESSAGE.into()).into());
        }
        if self.embed.play && !environment.reduces_motion {
            send(PlaybackMsg::SetPlaying(true).into());
        }
    }
}

/// Returns the option that shows a tab.
fn panel_of(tab: Tab) -> Part {
    match tab {
        Tab::Diagram => Part::Space,
        Tab::Inspector => Part::State,
        Tab::Charts => Part::Metrics,
        Tab::Rules => Part::Rules,
        // The "Why" and "Script" tabs have no option of their own. Like the log, they list events.
        Tab::Log | Tab::Why | Tab::Script => Part::Log,
    }
}
