//! A figure's side of the host protocol.

use faultline_controller::HostMessage;
use faultline_play::share::embed::messages::{FrameRequest, HostRequest, Notice, RequestError};

use super::FigurePage;
use crate::browser;
use crate::embed::channel::{HELLO_FIRST, reply};
use crate::embed::protocol::time_from_ms;
use crate::settings::Theme;

impl FigurePage {
    pub(super) fn handle_host_message(&mut self, message: &HostMessage) {
        if !self.channel.accepts_origin(&message.origin) || self.channel.answer_prose(message) {
            return;
        }

        let (id, result) = match HostRequest::read(&message.text) {
            Ok(HostRequest { id, request }) => (id, self.handle_request(request, &message.origin)),
            Err(RequestError::NotOurs) => return,
            Err(RequestError::Malformed { id, why }) => (id, Err(why)),
        };

        let answer = result.map_or_else(|why| Notice::Error { why }, |()| Notice::Done);
        reply(&answer.write(&id), &message.origin);
    }

    fn handle_request(&mut self, request: FrameRequest, origin: &str) -> Result<(), String> {
        match request {
            FrameRequest::Hello => self.channel.set_host_origin(origin),
            _ if !self.channel.has_host() => return Err(HELLO_FIRST.into()),
            FrameRequest::Play => self.set_playing(true),
            FrameRequest::Pause => self.set_playing(false),
            FrameRequest::Reset => self.reset(),
            FrameRequest::Inject { act } => self.act(&act)?,
            FrameRequest::Seek { t, .. } => {
                let time = t.and_then(time_from_ms);
                self.figure.seek(time.ok_or("in a figure, `seek` takes `t` in milliseconds")?);
                self.is_playing &= self.figure.is_looping || !self.figure.has_ended();
            }
            FrameRequest::SetTheme { theme } => Theme::from_id(&theme)
                .ok_or_else(|| format!("there is no theme `{theme}`"))?
                .apply(),
            FrameRequest::Focus => _ = browser::focus(".figure-play"),
            _ => return Err("a small figure does not support this request: use `ui=min`".into()),
        }
        Ok(())
    }
}
