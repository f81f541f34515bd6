//! Follows a change of language. The runs, the undo history, the selection and the panels stay as they are.

use faultline_play_core::analysis::compare::{Kind, Request};

use super::{COMPARE, OpenRequest, Player, Redraw, RunView};

impl Player {
    /// `opened` is the page's request, read in the new language.
    pub fn retranslate(&mut self, opened: &OpenRequest) {
        match self.runs.single_session() {
            Some(session) => session.retranslate(),
            None => (COMPARE.get().retranslate)(self, opened),
        }
        self.views = self.runs.sides().iter().map(|side| RunView::new(side.session())).collect();
        self.notifier.toast = None;
        self.notifier.last_announcement.1 = "".into();
        self.update_view_data(Redraw::All);
        self.notify_host();
    }

    pub fn retranslate_comparison(&mut self, opened: &OpenRequest) {
        let Some(state) = &self.comparison_state else { return };
        let request = match (&mut self.suspended_lab, opened) {
            (Some(lab), _) => {
                let session = lab.runs.session(0);
                session.retranslate();
                lab.views = vec![RunView::new(session)];
                if let Some(host) = &self.host {
                    host.0.on_update(session, false);
                }
                let parts = &state.request.parts;
                let setups: Vec<_> = parts.iter().map(|part| part.script.setup.clone()).collect();
                match self.runs.kind {
                    Kind::Runs => Request::of_runs(session),
                    Kind::Setups | Kind::Labs(_) => {
                        Some(Request::of_setups(&parts[0].script, &setups))
                    }
                }
            }
            (None, OpenRequest::Comparison(request)) => Some((**request).clone()),
            (None, OpenRequest::Lab(_)) => None,
        };
        self.runs.retranslate(&request.map(|it| it.parts).unwrap_or_default());
    }
}
