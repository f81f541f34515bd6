//! Errors in the page's forms, and the clipboard.

use wasm_bindgen_futures::spawn_local;

use faultline_sim::tr;

use crate::browser::{self, NoPublicUrl};
use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use crate::share::SHARE;
use crate::state::{Copied, Msg, NoticeMsg, NotifyMsg, Tab};

use super::{COMPARE, Player};

impl Player {
    pub fn handle_notify(&mut self, msg: NotifyMsg) {
        match msg {
            NotifyMsg::ShowError(why) => self.show_input_error(why),
            NotifyMsg::Copy(text, what) => self.copy_to_clipboard(&text, what),
            NotifyMsg::CopyLink => self.copy_link(),
            NotifyMsg::CopyComparisonLink => {
                let url = browser::page_url(&format!("#{}", (COMPARE.get().route)(self)));
                self.copy_if_public(url, Copied::Link);
            }
            NotifyMsg::RequestLink(_) if self.session(0).is_untouched() => {}
            NotifyMsg::RequestLink(reply) => reply.emit(self.controller.link(0)),
            NotifyMsg::CopyComparisonFrame => (COMPARE.get().copy_frame)(self),
        }
    }

    /// Shows why a request was rejected.
    pub fn show_error(&mut self, why: &str) {
        self.send(0, NoticeMsg::Error(why.into()));
    }

    /// Shows why a typed value was rejected. Settings have their labels, except beside the script, which uses their ids.
    fn show_input_error(&mut self, why: String) {
        let shows_script = self.is_side_panel_visible() && self.panels.tab == Tab::Script;
        let keeps_ids = shows_script && self.panels.dialog.is_none();
        self.send(0, if keeps_ids { NoticeMsg::Error(why) } else { NoticeMsg::InputError(why) });
    }

    /// Copies a link to the current position, downloading the share chunk first if necessary.
    fn copy_link(&self) {
        if SHARE.is_loaded() {
            let url = (SHARE.get().share_url)(&self.controller.link(0));
            return self.copy_if_public(url, Copied::Link);
        }

        let dispatch = self.dispatch(0);
        spawn_local(async move {
            dispatch.emit(Msg::Notify(if SHARE.fetch().await {
                NotifyMsg::CopyLink
            } else {
                NotifyMsg::ShowError(LOAD_ERROR_MESSAGE.into())
            }));
        });
    }

    /// Copies a text that contains the page's address, or says why there is none.
    pub fn copy_if_public(&self, text: Result<String, NoPublicUrl>, what: Copied) {
        match text {
            Ok(text) => self.copy_to_clipboard(&text, what),
            Err(why) => self.dispatch(0).emit(NoticeMsg::Error(why.advice().into()).into()),
        }
    }

    fn copy_to_clipboard(&self, text: &str, what: Copied) {
        let dispatch = self.dispatch(0);
        let copied = match what {
            Copied::Link => tr!("Link copied."),
            Copied::Script => tr!("Script copied."),
            Copied::Frame => tr!("Frame copied."),
            Copied::Code => tr!("Code copied."),
            Copied::Text => tr!("Text copied."),
        };

        browser::copy_to_clipboard(text, move |done| {
            dispatch.emit(Msg::from(if done {
                NoticeMsg::Confirm(copied.into())
            } else {
                NoticeMsg::Error(
                    tr!("the browser blocked copying: select the text and copy it manually").into(),
                )
            }));
        });
    }
}
