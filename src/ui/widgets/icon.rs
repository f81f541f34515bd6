//! Icons from the Lucide set. Each concept uses the same icon everywhere.

use yew::prelude::{Html, html};

use faultline_sim::Look;
use faultline_sim::faults::FaultStage;

use crate::number::px;

/// The icons used by the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    Bolt,
    Spark,
    Warning,
    Eye,
    Check,
    Shield,
    Moon,
    EyeOff,
    Crown,
    Hand,
    Follower,
    Person,
    Cross,
    Restart,
    Play,
    Pause,
    Step,
    Back,
    Flag,
    Undo,
    Redo,
    Broom,
    Reset,
    Link,
    Split,
    Question,
    Clock,
    Snail,
    Sliders,
    Table,
    BarChart,
    Copy,
    Plus,
    Minus,
    Columns,
    ExternalLink,
    Share,
    Server,
    Disk,
    Relay,
    Book,
    Flask,
    Menu,
    Panel,
    Down,
    Right,
    Arrow,
    Search,
    Bulb,
    Presentation,
    Keyboard,
    Code,
    Send,
    Pager,
    Mail,
}

impl Icon {
    /// Returns the icon's SVG elements, for a 24 by 24 view box.
    fn svg_markup(self) -> &'static str {
        let icon = match self {
            Icon::Bolt => icondata_lu::LuZap,
            Icon::Spark => icondata_lu::LuSparkle,
            Icon::Warning => icondata_lu::LuTriangleAlert,
            Icon::Eye => icondata_lu::LuEye,
            Icon::Check => icondata_lu::LuCheck,
            Icon::Shield => icondata_lu::LuShieldCheck,
            Icon::Moon => icondata_lu::LuMoon,
            Icon::EyeOff => icondata_lu::LuEyeOff,
            Icon::Crown => icondata_lu::LuCrown,
            Icon::Hand => icondata_lu::LuHand,
            Icon::Follower => icondata_lu::LuArrowDownToLine,
            Icon::Person => icondata_lu::LuUser,
            Icon::Cross => icondata_lu::LuX,
            Icon::Restart => icondata_lu::LuRotateCw,
            Icon::Play => icondata_lu::LuPlay,
            Icon::Pause => icondata_lu::LuPause,
            Icon::Step => icondata_lu::LuSkipForward,
            Icon::Back => icondata_lu::LuSkipBack,
            Icon::Flag => icondata_lu::LuFlag,
            Icon::Undo => icondata_lu::LuUndo2,
            Icon::Redo => icondata_lu::LuRedo2,
            Icon::Broom => icondata_lu::LuEraser,
            Icon::Reset => icondata_lu::LuRotateCcw,
            Icon::Link => icondata_lu::LuLink,
            Icon::Split => icondata_lu::LuUnplug,
            Icon::Question => icondata_lu::LuCircleHelp,
            Icon::Clock => icondata_lu::LuClock,
            Icon::Snail => icondata_lu::LuSnail,
            Icon::Sliders => icondata_lu::LuSettings2,
            Icon::Table => icondata_lu::LuTable,
            Icon::BarChart => icondata_lu::LuChartColumn,
            Icon::Copy => icondata_lu::LuCopy,
            Icon::Plus => icondata_lu::LuPlus,
            Icon::Minus => icondata_lu::LuMinus,
            Icon::Mail => icondata_lu::LuMail,
            Icon::Columns => icondata_lu::LuColumns2,
            Icon::ExternalLink => icondata_lu::LuExternalLink,
            Icon::Share => icondata_lu::LuShare,
            Icon::Server => icondata_lu::LuServer,
            Icon::Disk => icondata_lu::LuDatabase,
            Icon::Relay => icondata_lu::LuSplit,
            Icon::Book => icondata_lu::LuBookOpen,
            Icon::Flask => icondata_lu::LuFlaskConical,
            Icon::Menu => icondata_lu::LuMenu,
            Icon::Panel => icondata_lu::LuPanelRight,
            Icon::Down => icondata_lu::LuChevronDown,
            Icon::Right => icondata_lu::LuChevronRight,
            Icon::Arrow => icondata_lu::LuArrowRight,
            Icon::Search => icondata_lu::LuSearch,
            Icon::Bulb => icondata_lu::LuLightbulb,
            Icon::Presentation => icondata_lu::LuPresentation,
            Icon::Keyboard => icondata_lu::LuKeyboard,
            Icon::Code => icondata_lu::LuCode,
            Icon::Send => icondata_lu::LuSend,
            Icon::Pager => icondata_lu::LuBell,
        };
        icon.data
    }

    fn css_class(self) -> &'static str {
        match self {
            Icon::Bolt | Icon::Crown | Icon::Play | Icon::Pause => "icon solid",
            _ => "icon",
        }
    }

    /// Returns the icon of a fault stage.
    pub fn for_fault_stage(stage: FaultStage) -> Icon {
        match stage {
            FaultStage::Introduced => Icon::Bolt,
            FaultStage::Activated => Icon::Spark,
            FaultStage::Error => Icon::Warning,
            FaultStage::Failure => Icon::Cross,
            FaultStage::Detected => Icon::Eye,
            FaultStage::Recovered => Icon::Check,
            FaultStage::Latent => Icon::Moon,
            FaultStage::Masked => Icon::Shield,
            FaultStage::FalseAlarm => Icon::EyeOff,
        }
    }

    /// Returns the icon of a node's role.
    pub fn for_role(look: Look) -> Icon {
        match look {
            Look::Leader => Icon::Crown,
            Look::Candidate => Icon::Hand,
            Look::Follower => Icon::Follower,
            Look::Client => Icon::Person,
            Look::Server => Icon::Server,
            Look::Store => Icon::Disk,
            Look::Relay => Icon::Relay,
        }
    }

    /// Renders the icon inline with text. Screen readers skip the icon, so the caller must put a label next to it.
    pub fn html(self) -> Html {
        if !crate::browser::IS_BROWSER {
            let markup = Html::from_html_unchecked(self.svg_markup().into());
            return html! { <svg class={self.css_class()} viewBox="0 0 24 24" aria-hidden="true">{ markup }</svg> };
        }
        html! { <svg class={self.css_class()} viewBox="0 0 24 24" aria-hidden="true" ~innerHTML={self.svg_markup()} /> }
    }

    /// Renders the icon inside an SVG drawing, centred on a point.
    pub fn svg_at(self, x: f64, y: f64, size: f64) -> Html {
        let place = format!(
            "translate({} {}) scale({:.3})",
            px(x - size / 2.0),
            px(y - size / 2.0),
            size / 24.0
        );
        html! { <g class={self.css_class()} transform={place} ~innerHTML={self.svg_markup()} /> }
    }
}
