//! Creates a player from a URL, for a lab or a comparison.

use std::rc::Rc;

use yew::prelude::*;

use faultline_controller::{
    Controller, Effect, Environment, Host, LabRequest, Message, Preferences, SavedRun, StoryRequest,
};
use faultline_kit::Lab;
use faultline_play::analysis::compare::{self, Runs};
use faultline_play::share::link::other_version;
use faultline_sim::tr;

use crate::browser;
use crate::chunk::chunk;
use crate::host::HostRef;
use crate::program;
use crate::route::Query;
use crate::settings::{Settings, Theme};
use crate::state::{ComparisonMsg, Msg, Tab};
use crate::timeline::TimelineState;

use super::effects::{environment, stored_preferences};
use super::panels::Panels;
use super::render::{Redraw, RenderThrottle};
use super::screen::WindowState;
use super::url_sync::UrlState;
use super::view::RunView;
use super::{Player, PlayerProps, saved_runs};

chunk! {
    /// The chunk with the code that only comparisons need.
    pub COMPARE: CompareChunk = CompareChunk {
        open: render_comparison,
        open_controller: Controller::open_comparison,
        render_page: Player::comparison_page,
        message: Message::from,
        route: Player::comparison_route,
        copy_frame: Player::copy_embed_snippet,
    }, in compare
}

/// Renders a comparison, given its URL, the settings, the callback that changes the settings, and the host. Fails with
/// a message for the user.
type OpenComparisonFn =
    fn(PlayerUrl, Settings, Callback<Settings>, Option<HostRef>) -> Result<Html, String>;

type OpenControllerFn = fn(
    &compare::ComparisonRequest,
    Vec<SavedRun>,
    Option<Rc<dyn Host>>,
    Preferences,
    Environment,
) -> Result<(Controller, Vec<Effect>), String>;

/// Entry points of the comparison chunk.
#[derive(Clone, Copy)]
pub struct CompareChunk {
    /// Opens a comparison, or returns why it cannot start.
    pub open: OpenComparisonFn,
    pub open_controller: OpenControllerFn,
    /// Renders the comparison page.
    pub render_page: fn(&Player, &Context<Player>) -> Html,
    /// Converts a message for the controller.
    pub message: fn(ComparisonMsg) -> Message,
    /// Returns the route that reproduces the comparison.
    pub route: fn(&Player) -> String,
    /// Copies the HTML that embeds the comparison.
    pub copy_frame: fn(&Player),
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
    Comparison(Box<compare::ComparisonRequest>),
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
    let mut request = compare::ComparisonRequest::read(&at.id, &at.query, &at.labs)?;
    // Check now that the runs can start. If they cannot, an error page is shown instead of the player.
    Runs::open(&request)?;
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
        let PlayerProps { request, settings, host, .. } = ctx.props();
        let host = host.as_ref().map(HostRef::behaviour);
        let environment = environment(browser::now_ms(), settings.announcement_level);
        let (controller, effects) = match request {
            OpenRequest::Lab(request) => {
                let mut request = LabRequest::clone(request);
                if host.is_none() {
                    request.saved_runs = saved_runs::load(request.setup.lab());
                }
                let request = without_hanging_program(request);
                Controller::open_lab(&request, host, stored_preferences(), environment)
            }
            OpenRequest::Comparison(request) => {
                let own = request.own.as_ref().filter(|_| host.is_none());
                let saved_runs = own.map(|it| saved_runs::load(it.lab)).unwrap_or_default();
                (COMPARE.get().open_controller)(
                    request,
                    saved_runs,
                    host,
                    stored_preferences(),
                    environment,
                )
                .unwrap_or_else(|why| panic!("these runs were checked before: {why}"))
            }
        };

        let mut player = Player::new(ctx, controller);
        if let OpenRequest::Lab(request) = request {
            player.panic_at_step = request.panic_at;
            player.url_state.initial_hash = request.notices.is_empty().then(browser::hash);
            player.url_state.display_options = request.display_options.clone();
            player.restore_side_panel(request.display_options.view.as_deref());
        }
        for effect in effects {
            player.perform(effect, environment.now_ms);
        }
        let is_bare = matches!(request, OpenRequest::Lab(it) if it.story == StoryRequest::Begin);
        if is_bare && player.host.is_none() {
            player.reopen_last_text();
        }
        player.update_view_data(Redraw::All);
        player
    }

    fn new(ctx: &Context<Player>, controller: Controller) -> Player {
        let PlayerProps { settings, host, .. } = ctx.props();
        let dispatch = [0, 1, 2, 3].map(|side| ctx.link().callback(move |msg: Msg| (side, msg)));

        Player {
            views: RunView::of_each(&controller),
            panels: Panels::new(controller.session(0)),
            url_state: UrlState::new(&controller),
            controller,
            suspended_lab: None,
            design_searches: 0,
            announcement: Default::default(),
            announcement_level: settings.announcement_level,
            animation_frame: None,
            slice_timer: None,
            luck_timer: None,
            is_rendering: true,
            redraw: Redraw::Nothing,
            window_state: WindowState::new(settings, &dispatch[0]),
            saved_screen_layout: None,
            clock: TimelineState::default(),
            throttle: RenderThrottle::default(),
            host: host.clone(),
            is_host_connected: false,
            shows_protocol_names: settings.shows_protocol_names,
            panic_at_step: None,
            pending_focus: None,
            offered_focus: None,
            acted_from_dock: false,
            dispatch,
        }
    }
}

/// Returns the request, or the lab's own program instead of one that hung the page on the last visit.
fn without_hanging_program(request: LabRequest) -> LabRequest {
    if request.setup.lab().id == program::LAB
        && let Some(text) = request.setup.written_program()
        && !program::watchdog::try_start_program(text)
    {
        let setup = request.setup.corrected();
        return LabRequest {
            setup,
            scenario: None,
            script: None,
            position: None,
            saved_runs: Vec::new(),
            ..request
        };
    }
    request
}
