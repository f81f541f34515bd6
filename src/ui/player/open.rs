//! Creates a player from a URL, for a lab or a comparison.

use faultline_play_core::script::condition_errors;
use yew::prelude::*;

use faultline_kit::Lab;
use faultline_play_core::analysis::compare::{self, Comparison};
use faultline_play_core::explain::labels::with_quotation_marks;
use faultline_play_core::explain::narrate::capital;
use faultline_play_core::explain::story::{NextMove, Story};
use faultline_play_core::explain::words::SceneExt;
use faultline_play_core::script::comments;
use faultline_play_core::share::link::{CUT, other_version};
use faultline_play_core::{Script, Session};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{Latency, Span, Time, tr, trn};

use crate::browser;
use crate::chunk::chunk;
use crate::host::HostRef;
use crate::program;
use crate::route::{LabRequest, Query, StoryRequest};
use crate::settings::{Settings, Theme};
use crate::state::{ComparisonMsg, Msg, POSITION_AHEAD_MESSAGE, Tab, Toast};
use crate::timeline::TimelineState;

use super::comparison::{self, ComparisonState};
use super::editing::EditState;
use super::notifier::Notifier;
use super::panels::Panels;
use super::playback::{DIGEST_MISMATCH_MESSAGE, Playback};
use super::render::{Redraw, RenderThrottle};
use super::screen::WindowState;
use super::selection::SelectionState;
use super::story::StoryState;
use super::url_sync::UrlState;
use super::view::RunView;
use super::{Player, PlayerProps};

chunk! {
    /// The chunk with the code that only comparisons need.
    pub COMPARE: CompareChunk = CompareChunk {
        open: render_comparison,
        create_player: open_comparison,
        render_page: Player::comparison_page,
        handle_msg: Player::apply_comparison_msg,
        update_results: ComparisonState::update_results,
        route: Player::comparison_route,
        retranslate: Player::retranslate_comparison,
    }, in compare
}

/// Renders a comparison, given its URL, the settings, the callback that changes the settings, and the host. Fails with
/// a message for the user.
type OpenComparisonFn =
    fn(PlayerUrl, Settings, Callback<Settings>, Option<HostRef>) -> Result<Html, String>;

/// Entry points of the comparison chunk.
#[derive(Clone, Copy)]
pub struct CompareChunk {
    /// Opens a comparison, or returns why it cannot start.
    pub open: OpenComparisonFn,
    /// Creates the player for a comparison.
    pub create_player: fn(&Context<Player>, &compare::Request) -> Player,
    /// Renders the comparison page.
    pub render_page: fn(&Player, &Context<Player>) -> Html,
    /// Handles a message about a comparison.
    pub handle_msg: fn(&mut Player, ComparisonMsg),
    /// Updates the comparison's metrics and differences from its runs.
    pub update_results: fn(&mut ComparisonState, &Comparison),
    /// Returns the route that reproduces the comparison.
    pub route: fn(&Player) -> String,
    /// Puts the comparison, and any lab beneath it, into the current language.
    pub retranslate: fn(&mut Player, &OpenRequest),
}

/// A player's parsed URL, with its labs loaded.
pub struct PlayerUrl {
    /// Id of the lab or pair, such as `raft` or `bully-raft`.
    pub id: String,
    pub query: Vec<(String, String)>,
    /// The labs that the URL names.
    pub labs: Vec<&'static Lab>,
    /// One message for each part of the URL that could not be parsed.
    pub notices: Vec<String>,
}

/// The lab or comparison that a player opens.
#[derive(Clone, PartialEq)]
pub enum OpenRequest {
    Lab(Box<LabRequest>),
    Comparison(Box<compare::Request>),
}

/// Renders the player. A different `key` creates a new player and discards the old state.
pub fn render_player(
    key: String,
    asked: OpenRequest,
    settings: Settings,
    set_settings: Callback<Settings>,
    host: Option<HostRef>,
) -> Html {
    html! { <Player {key} request={asked} {settings} {set_settings} {host} /> }
}

pub fn render_lab(
    at: PlayerUrl,
    settings: Settings,
    set_settings: Callback<Settings>,
    host: Option<HostRef>,
) -> Html {
    let lab = at.labs[0];
    let query = at.query;
    let mut request = LabRequest::read(lab, &query);
    request.notices.extend(at.notices);
    if host.is_some() {
        request.story = StoryRequest::None;
    }
    let (settings, request) = apply_display_options(settings, request, &query);
    let mut key = lab.id.to_string();
    let run = query.iter().filter(|(name, _)| name != "theme");
    for part in run.flat_map(|(name, value)| [name, value]) {
        key.push('\0');
        key.push_str(part);
    }
    render_player(key, OpenRequest::Lab(Box::new(request)), settings, set_settings, host)
}

fn render_comparison(
    at: PlayerUrl,
    settings: Settings,
    set_settings: Callback<Settings>,
    host: Option<HostRef>,
) -> Result<Html, String> {
    let mut request = compare::Request::read(&at.id, &at.query, &at.labs)?;
    // Check now that the runs can start. If they cannot, an error page is shown instead of the player.
    Comparison::new(request.kind, &request.parts)?;
    request.notices.extend(at.notices.into_iter().chain(other_version(&at.query)));
    let key = format!("{:?}", request.address);
    Ok(render_player(key, OpenRequest::Comparison(Box::new(request)), settings, set_settings, host))
}

/// Applies the URL's theme, for this visit only, and adds notices for an unknown theme or panel.
fn apply_display_options(
    mut settings: Settings,
    mut request: LabRequest,
    query: &Query,
) -> (Settings, LabRequest) {
    let asked = query.iter().find(|(name, _)| name == "theme");
    if let Some((_, id)) = asked {
        match Theme::from_id(id) {
            Some(theme) => {
                settings.theme = theme;
                settings.apply();
                request.display_options.theme = Some(theme.id().to_string());
            }
            None => {
                let all: Vec<_> = Theme::ALL.iter().map(|theme| theme.id()).collect();
                request.notices.push(tr!(
                    "There is no theme “{id}”; there are {themes}",
                    themes = all.join(", ")
                ));
            }
        }
    }
    if let Some(view) = &request.display_options.view
        && !Tab::ALL.iter().any(|tab| tab.id() == view)
    {
        let all: Vec<_> = Tab::ALL.iter().map(|tab| tab.id()).collect();
        let notices_shown =
            tr!("There is no panel “{view}”; there are {panels}", panels = all.join(", "));
        request.notices.push(notices_shown);
    }
    (settings, request)
}

impl Player {
    pub fn open(ctx: &Context<Player>) -> Player {
        let mut player = match &ctx.props().request {
            OpenRequest::Lab(request) => open_lab(ctx, request),
            OpenRequest::Comparison(request) => (COMPARE.get().create_player)(ctx, request),
        };
        player.update_view_data(Redraw::All);
        if let OpenRequest::Lab(request) = &ctx.props().request {
            player.announce_suggestion();
            // Autoplay only if the link names no position and there is no notice to read first.
            if request.position.is_none()
                && player.host.is_none()
                && player.notifier.toast.is_none()
                && !browser::prefers_reduced_motion()
            {
                player.toggle_play();
            }
        }
        player
    }

    /// Announces a suggested first action.
    fn announce_suggestion(&mut self) {
        let view = &self.views[0];
        // Suggest killing the leader only if the lab has no suggested actions of its own.
        let leader = view.leader().filter(|_| view.scene.stage.acts.is_empty());
        let invitation = match (self.session(0).waits_for(), leader) {
            (Some(_), _) => tr!("A scenario is ready. Press Play, or step through it.").to_string(),
            (None, Some(node)) => {
                let role = view.scene.node(node).map_or("", |node| translate(node.view.role));
                tr!("Kill the {role}, {node}, and see what happens.")
            }
            (None, None) => {
                let first = match self.story_bar().map(|bar| bar.next) {
                    Some(NextMove::Press(button)) => Some(button),
                    _ => self.offered_actions(0).0.into_iter().next(),
                };
                match first {
                    Some(act) => {
                        tr!(
                            "Press Play. Then try this: \u{201c}{action}\u{201d}.",
                            action = act.label
                        )
                    }
                    None => tr!("Press Play. Then kill a node and see what happens.").to_string(),
                }
            }
        };
        self.notifier.announce(&invitation);
    }
}

fn open_lab(ctx: &Context<Player>, request: &LabRequest) -> Player {
    let python = request.setup.written_program().filter(|_| request.setup.lab().id == program::LAB);
    if python.is_some_and(|text| !program::watchdog::try_start_program(text)) {
        let setup = request.setup.corrected();
        return open_lab(
            ctx,
            &LabRequest { setup, scenario: None, script: None, position: None, ..request.clone() },
        );
    }
    let is_mismatch = request.script.as_deref().is_some_and(has_digest_mismatch);
    let mut session = start_session(request, is_mismatch);
    let may_restart = ctx.props().host.as_ref().is_none_or(|host| host.0.offers_setup());
    let story = StoryState::new(&request.story, &mut session, may_restart);
    let mut notices_shown = Vec::new();
    if !request.notices.is_empty() {
        notices_shown.push(summarize_notices(&request.notices));
    }
    let mistakes = request.script.as_deref().map(condition_errors).unwrap_or_default();
    notices_shown.extend(
        mistakes.first().map(|it| tr!("A condition is invalid: {reason}.", reason = it.message)),
    );
    match &request.version_warning {
        _ if is_mismatch => notices_shown.push(translate(DIGEST_MISMATCH_MESSAGE).to_string()),
        Some(words) => notices_shown.push(words.clone()),
        None => {}
    }
    if request.position > Some(session.position()) {
        notices_shown.push(translate(POSITION_AHEAD_MESSAGE).to_string());
    }
    let latency = typical_delay(session.scene().default_link.latency);
    let rhythm = request.scenario.and_then(|_| session.rhythm());
    let tempo = session.tempo().unwrap_or(Span(latency.us() * 4));
    let tempo = rhythm.as_ref().map_or(tempo, |rhythm| tempo.min(rhythm.mean()));
    let begin = (session.position(), session.clock());
    let mut playback = Playback::new(request.display_options.speed.unwrap_or(tempo), begin);
    (playback.scenario_rhythm, playback.has_fixed_speed) =
        (rhythm, request.display_options.speed.is_some());
    playback.has_warned_of_mismatch = is_mismatch;
    let mut player = new_player(ctx, Comparison::of_one(session), playback, notices_shown);
    (player.scenario_id, player.story) = (request.scenario, story);
    let scenario = request.scenario.and_then(|id| player.session(0).lab().scenario(id));
    player.captions = scenario.map_or_else(Vec::new, |scenario| comments(scenario.script));
    player.panic_at_step = request.panic_at;
    player.url_state.initial_hash = request.notices.is_empty().then(browser::hash);
    player.url_state.display_options = request.display_options.clone();
    player.restore_side_panel(request.display_options.view.as_deref());
    player
}

fn open_comparison(ctx: &Context<Player>, request: &compare::Request) -> Player {
    let runs = Comparison::new(request.kind, &request.parts);
    let runs = runs.unwrap_or_else(|why| panic!("these runs were checked before: {why}"));
    let mut player = new_player(ctx, runs, comparison::initial_playback(), request.notices.clone());
    player.comparison_state = Some(ComparisonState::new(request.clone()));
    if let Some(host) = &player.host {
        player.runs.forbid(&host.0.action_filter());
    }
    player.run_slice();
    player
}

/// Creates a paused player. `notices_shown` holds the notices for its initial toast.
fn new_player(
    ctx: &Context<Player>,
    runs: Comparison,
    playback: Playback,
    notices_shown: Vec<String>,
) -> Player {
    let PlayerProps { settings, host, .. } = ctx.props();
    let link = ctx.link();
    let dispatch = [0, 1, 2, 3].map(|side| link.callback(move |msg: Msg| (side, msg)));
    let mut notifier = Notifier::new(settings.announcement_level);
    if !notices_shown.is_empty() {
        notifier.toast = Some(Toast {
            text: with_quotation_marks(&join_sentences(&notices_shown)),
            is_error: true,
            return_to_run: None,
        });
    }
    let session = runs.sides()[0].session();
    let address = UrlState::new(runs.sides());
    Player {
        views: runs.sides().iter().map(|side| RunView::new(side.session())).collect(),
        panels: Panels::new(session),
        runs,
        playback,
        selection_state: SelectionState::default(),
        editing: EditState::new(),
        story: StoryState::default(),
        comparison_state: None,
        suspended_lab: None,
        notifier,
        window_state: WindowState::new(settings, &dispatch[0]),
        url_state: address,
        saved_screen_layout: None,
        clock: TimelineState::default(),
        throttle: RenderThrottle::default(),
        host: host.clone(),
        is_host_connected: false,
        shows_protocol_names: settings.shows_protocol_names,
        scenario_id: None,
        captions: Vec::new(),
        panic_at_step: None,
        design_state: Default::default(),
        pending_focus: None,
        acted_from_dock: false,
        dispatch,
    }
}

/// Summarizes a URL's errors: shows the first two errors, and says how many more there are.
fn summarize_notices(notices: &[String]) -> String {
    let sentence = |notice: &String| tr!("{clause}.", clause = capital(translate(notice)));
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
fn start_session(request: &LabRequest, is_mismatch: bool) -> Session {
    if request.story == StoryRequest::Begin
        && let Ok(session) = Story::opening(request.setup.lab(), request.setup.seed)
    {
        return session;
    }
    let session = match request.script.as_deref() {
        Some(script) if is_mismatch => {
            let today = Script { digest: None, ..script.clone() };
            Session::play_script(&today).map_err(|why| why.message)
        }
        Some(script) => Session::play_script(script).map_err(|why| why.message),
        None => Session::new(request.setup.clone()),
    };
    let mut session = session.unwrap_or_else(|why| panic!("a validated URL does not start: {why}"));
    match request.position {
        Some(at) => session.seek_far(at),
        None if request.script.is_some() => drop(session.seek_time(Time::ZERO)),
        None => session.run_until_healthy(),
    }
    session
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
