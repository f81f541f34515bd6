//! State and message handling for the side panels and the dialogs.

use gloo_timers::callback::Timeout;
use web_sys::Element;

use faultline_controller::Shared;
use faultline_kit::VariantKind;
use faultline_play::explain::names::words::format_clock;
use faultline_play::listing::{self, SourceFile};
use faultline_play::{LogFilter, Session, WhySubject};
use faultline_sim::{StepIndex, tr};

use crate::browser;
use crate::chunk::LOAD_ERROR_MESSAGE;
use crate::keyboard_nav::{describe_selection, selection_selector};
use crate::state::{
    Dialog, MarkerMsg, Msg, NoticeMsg, NotifyMsg, PanelMsg, PlaybackMsg, RulesFormat, Selection,
    SelectionMsg, Tab,
};

use super::{Player, Redraw};

/// Storage key of the value that records whether the "Look inside" side panel is open.
const SIDE_PANEL_OPEN_KEY: &str = "inside";
const SIDE_PANEL_TAB_KEY: &str = "inside-tab";

pub struct Panels {
    pub tab: Tab,
    /// Whether "Look inside" is open.
    pub is_side_panel_open: bool,
    pub dialog: Option<Dialog>,
    /// Whether to show the ring of nodes even though the lab has its own stage.
    pub shows_ring: bool,
    /// Whether the message diagram is drawn to scale rather than as a sequence.
    pub is_to_scale: bool,
    pub folds_routine_rounds: bool,
    pub unfolded_step: Option<StepIndex>,
    /// Whether playback resumes when the dialog closes.
    resume_on_close: bool,
    /// The element that had the focus before the dialog opened.
    previously_focused: Option<Element>,
    /// Whether a dialog has closed and the focus still has to be restored.
    needs_focus_restore: bool,
    /// Whether the tables dialog was opened only for printing.
    pub is_dialog_open_for_print: bool,
    pub log_filter: LogFilter,
    /// Timer that continues the log search once the results so far have been rendered.
    pub log_search_timer: Option<Timeout>,
    /// The step that the "Why?" panel explains. Cleared by the next action.
    pub explained_step: Option<StepIndex>,
    pub rules_form: RulesFormat,
    /// The rules' Rust source; empty until it has been requested and downloaded.
    pub rule_sources: Shared<Vec<SourceFile>>,
}

impl Panels {
    pub fn new(session: &Session) -> Panels {
        Panels {
            tab: Tab::Diagram,
            is_side_panel_open: false,
            dialog: None,
            shows_ring: false,
            is_to_scale: false,
            folds_routine_rounds: true,
            unfolded_step: None,
            resume_on_close: false,
            previously_focused: None,
            needs_focus_restore: false,
            is_dialog_open_for_print: false,
            log_filter: LogFilter::default(),
            log_search_timer: None,
            explained_step: None,
            rules_form: match session.setup().variant().kind {
                VariantKind::AsPrinted => RulesFormat::Printed,
                VariantKind::Corrected | VariantKind::Mutation => RulesFormat::Corrected,
            },
            rule_sources: Shared::new(Vec::new()),
        }
    }
}

impl Player {
    pub fn handle_panel_msg(&mut self, side: usize, msg: PanelMsg) {
        self.redraw = Redraw::All;
        match msg {
            PanelMsg::SelectTab(tab) => self.show_tab(tab),
            PanelMsg::ToggleSidePanel => self.set_side_panel_open(!self.panels.is_side_panel_open),
            PanelMsg::ShowCausalChain(about) => self.show_causal_chain(side, about),
            PanelMsg::SeekInChain(first, step) => {
                self.panels.explained_step = Some(first);
                self.send(side, PlaybackMsg::ToStep(step + 1));
            }
            PanelMsg::SetDialog(Some(dialog)) => {
                // These are about the run whose panel sent the message.
                if matches!(dialog, Dialog::Share | Dialog::Slides | Dialog::Causes(_)) {
                    self.send(side, SelectionMsg::SelectRun);
                }
                self.open_dialog(dialog);
            }
            PanelMsg::SetDialog(None) => {
                let resumes = self.panels.resume_on_close && self.panels.dialog.is_some();
                self.close_dialog();
                if resumes {
                    self.send(side, PlaybackMsg::SetPlaying(true));
                }
            }
            PanelMsg::ShowNodeRing(nodes) => self.panels.shows_ring = nodes,
            PanelMsg::FoldRounds(folds) => {
                self.panels.folds_routine_rounds = folds;
                self.panels.unfolded_step = None;
            }
            PanelMsg::UnfoldRow(step) => self.panels.unfolded_step = Some(step),
            PanelMsg::DrawToScale(is_to_scale) => self.panels.is_to_scale = is_to_scale,
            PanelMsg::SetLogFilter(filter) => self.panels.log_filter = filter,
            PanelMsg::ContinueSearch => self.panels.log_search_timer = None,
            PanelMsg::SetRulesForm(form) => self.show_rules(side, form),
            PanelMsg::SourceLoaded(text) => {
                self.panels.rule_sources = Shared::new(listing::parse(&text))
            }
            PanelMsg::GoToFiring { file, line } => self.go_to_firing(side, file, line),
        }
    }

    /// Returns whether a tab is available. An embedding page may disable some tabs.
    pub fn has_tab(&self, tab: Tab) -> bool {
        self.controller.options().has_tab(tab)
    }

    /// Shows a panel next to the stage or, in a comparison, in a dialog with one panel per run.
    pub fn show_tab(&mut self, tab: Tab) {
        if !self.has_tab(tab) {
            return self.show_error(tr!("this frame does not have that panel"));
        }
        self.panels.tab = tab;
        if self.controller.runs().has_single_side() {
            self.set_side_panel_open(true)
        } else {
            self.open_dialog(Dialog::ComparisonPanels)
        }
    }

    /// Opens or closes "Look inside". A standalone lab stores this state and the current tab.
    pub fn set_side_panel_open(&mut self, is_open: bool) {
        self.panels.is_side_panel_open = is_open;
        if self.host.is_none() && self.controller.comparison().is_none() {
            browser::storage_set(SIDE_PANEL_OPEN_KEY, if is_open { "open" } else { "closed" });
            browser::storage_set(SIDE_PANEL_TAB_KEY, self.panels.tab.id());
        }
    }

    /// Sets the tab and the open state of the "Look inside" panel, from the link, the host or the state stored on the
    /// last visit. `view` is the tab that the link requests.
    pub fn restore_side_panel(&mut self, view: Option<&str>) {
        let stored = |name| if self.host.is_none() { browser::storage_get(name) } else { None };
        let tab = |id: &str| Tab::ALL.into_iter().find(|tab| tab.id() == id && self.has_tab(*tab));
        let asked = view.and_then(tab);

        // An embedded page has no option that selects the "Why?" tab, so never use it as the default tab.
        let first = Tab::ALL.into_iter().find(|tab| *tab != Tab::Why && self.has_tab(*tab));
        let is_open = match &self.host {
            Some(host) => host.0.opens_side_panel(),
            None => stored(SIDE_PANEL_OPEN_KEY).is_some_and(|it| it == "open"),
        };
        self.panels.tab =
            asked.or_else(|| tab(&stored(SIDE_PANEL_TAB_KEY)?)).or(first).unwrap_or(Tab::Diagram);
        self.panels.is_side_panel_open = is_open || asked.is_some();
    }

    /// Returns whether "Look inside" is visible.
    pub fn is_side_panel_visible(&self) -> bool {
        self.panels.is_side_panel_open && self.has_tab(self.panels.tab)
    }

    /// Shows the state of a newly selected node, unless the open panel is one that the user keeps in view.
    pub fn follow_selection(&mut self, selection: Selection) {
        let is_passing = matches!(self.panels.tab, Tab::Why | Tab::Script);
        if selection.node().is_some() && is_passing && self.has_tab(Tab::Inspector) {
            self.panels.tab = Tab::Inspector;
        }
        // The causal chain belongs to the previous selection.
        if self.panels.tab != Tab::Why {
            self.clear_causal_chains();
        }
    }

    pub fn clear_causal_chains(&mut self) {
        self.panels.explained_step = None;
        for view in &mut self.views {
            view.panel_data.clear_causal_chain();
        }
    }

    /// Shows the causal chain of `about`, or of the current event if `about` is `None`.
    pub fn show_causal_chain(&mut self, side: usize, about: Option<WhySubject>) {
        self.panels.explained_step = match about {
            Some(about) => match self.controller.session_for_reading(side).origin_of(about) {
                Some(step) => Some(step),
                None => {
                    return self
                        .show_error(tr!("the cause is too far back in the run to be shown"));
                }
            },
            None => None,
        };

        self.send(side, SelectionMsg::SelectRun);
        for view in &mut self.views {
            view.panel_data.clear_causal_chain();
        }
        self.show_tab(Tab::Why);
    }

    /// Switches the rules panel between the printed rules, the corrected rules and the Rust source. Downloads the
    /// source on first use.
    fn show_rules(&mut self, side: usize, form: RulesFormat) {
        self.panels.rules_form = form;
        if form == RulesFormat::Rust && self.panels.rule_sources.is_empty() {
            let dispatch = self.dispatch(side);
            let file = browser::build_file_url(&format!("{}.rs.txt", self.session(side).lab().id));
            browser::fetch_text(&file, move |text| match text.filter(|it| it.starts_with('@')) {
                Some(text) => dispatch.emit(Msg::Panel(PanelMsg::SourceLoaded(text))),
                None => {
                    // Switch back, so that pressing the button again retries the download.
                    dispatch.emit(Msg::Panel(PanelMsg::SetRulesForm(RulesFormat::Corrected)));
                    dispatch
                        .emit(Msg::Notify(NotifyMsg::ShowError(LOAD_ERROR_MESSAGE.to_string())));
                }
            });
        }
    }

    /// Goes to the next step in which a line of the source fires its rule.
    fn go_to_firing(&mut self, side: usize, file: usize, line: u32) {
        let Some(file) = self.panels.rule_sources.get(file) else { return };
        let session = self.session(side);
        let found = session.next_firing(&|_, at| at.line() == line && file.is_at(at.file()));
        let now = format_clock(session.clock());
        match found {
            Ok((step, time)) => self.send(side, PlaybackMsg::PastStep(step, time)),
            Err(until) => {
                let until = format_clock(until);
                let text = tr!(
                    "Without a further action, line {line} does not fire between {now} and {until}."
                );
                self.send(side, NoticeMsg::Inform(text));
            }
        }
    }

    // ---- dialogs ----

    pub fn open_dialog(&mut self, dialog: Dialog) {
        if self.redirect_search_dialog(dialog) {
            return;
        }
        let was_playing = self.controller.playback().is_playing();
        self.send(0, PlaybackMsg::Interrupt);
        // Chromium would speak the last announcement again when the dialog closes.
        self.announcement.1 = Default::default();
        if self.panels.dialog.replace(dialog).is_none() {
            self.panels.resume_on_close = was_playing;
            self.panels.previously_focused = browser::focused_element();
        }
    }

    /// Closes the dialog, and arranges for the focus to be restored.
    pub fn close_dialog(&mut self) {
        match self.panels.dialog.take() {
            Some(Dialog::EditAction(_)) => self.focus_marker(0),
            Some(_) => self.panels.needs_focus_restore = true,
            None => {}
        }
    }

    /// Restores the focus once a closed dialog has been removed from the DOM.
    pub fn restore_focus(&mut self) {
        if !std::mem::take(&mut self.panels.needs_focus_restore) {
            return;
        }
        let opener = self.panels.previously_focused.take();
        let back = opener.is_some_and(|opener| browser::try_focus(&opener));
        if !back && let Some(spot) = self.selected_button_selector() {
            browser::focus(&spot);
        }
    }

    // ---- selectors and focus ----

    /// Keeps the form or the focus on an edited marker, whose index is `None` if it was deleted.
    pub fn follow_edited_marker(&mut self, index: Option<usize>) {
        match (self.panels.dialog, index) {
            (Some(Dialog::EditAction(_)), Some(_)) => {
                self.panels.dialog = Some(Dialog::EditAction(index))
            }
            (Some(Dialog::EditAction(_)), None) => self.close_dialog(),
            _ if browser::focus_is_in("#region-script") => self.focus_marker(0),
            _ => {}
        }
    }

    /// Focuses the marker that is `by` places from the current one after the next render, or else the empty track.
    pub fn focus_marker(&mut self, by: i8) {
        let index = self.controller.markers().focused.saturating_add_signed(by.into());
        self.send(0, MarkerMsg::Focus(index));

        self.pending_focus = Some(if self.session(0).chips().is_empty() {
            "#region-script".to_string()
        } else {
            format!("[data-chip=\"{}\"]", self.controller.markers().focused)
        });
    }

    /// Restricts a CSS selector to the view of one run.
    pub fn scoped_selector(&self, side: usize, selector: &str) -> String {
        format!("[data-side=\"{side}\"] {selector}")
    }

    /// Returns the CSS selector of the selection's button, within its run.
    pub fn selected_button_selector(&self) -> Option<String> {
        Some(self.scoped_selector(
            self.controller.selection().selected_run,
            &selection_selector(self.controller.selection().selection)?,
        ))
    }

    /// Selects an item in one of the runs and focuses it.
    pub fn select_and_focus(&mut self, side: usize, to: Selection) {
        self.send(side, SelectionMsg::Select(to));
        // A request gets its own button only after it is selected, so focus that button after the next render.
        if let Some(spot) = self.selected_button_selector().filter(|spot| !browser::focus(spot)) {
            self.pending_focus = Some(spot);

            // A lab's own picture does not draw every link.
            let description =
                describe_selection(self.session(side).lab(), &self.views[side].scene, to);
            self.send(side, NoticeMsg::Report(description));
        }
    }
}
