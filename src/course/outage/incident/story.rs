//! The kinds of cause that a player can name.

use faultline_sim::{NodeId, msg};

use super::Level;
use super::wording::{self, english};
use crate::outage::{DesignPartKind, MapPart};

/// A kind of cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Story {
    BadRelease,
    SickHost,
    StuckProcess,
    Surge,
    LossyLink,
    MisledCheck,
    EmptiedCache,
    SlowBackup,
    BadSetting,
    Overload,
}

use Story::*;

impl Story {
    /// Every story, in the order of the answers.
    pub const ALL: [Story; 10] = [
        BadRelease,
        SickHost,
        StuckProcess,
        Surge,
        LossyLink,
        MisledCheck,
        EmptiedCache,
        SlowBackup,
        BadSetting,
        Overload,
    ];

    /// Returns whether the story can start an incident of this level.
    pub fn starts(self, level: Level) -> bool {
        match self {
            Overload => false,
            EmptiedCache | SlowBackup => level == Level::Lasting,
            _ => true,
        }
    }

    /// Returns whether the story can happen at a part.
    pub fn fits(self, part: &MapPart) -> bool {
        match self {
            Surge => part.is_users(),
            LossyLink => !part.is_users(),
            MisledCheck => part.kind == DesignPartKind::Balancer,
            EmptiedCache => part.kind == DesignPartKind::Cache,
            BadSetting => has_policies(part) && !part.is_users(),
            BadRelease | SickHost | StuckProcess | SlowBackup | Overload => part.is_server(),
        }
    }

    /// Returns the answer that blames a part with this story.
    pub fn choice(self, part: NodeId) -> String {
        let text = match self {
            BadRelease => msg!("A bad release made it slow or made it fail"),
            SickHost => msg!("A faulty host slowed down one of its servers"),
            StuckProcess => msg!("A stuck process stopped finishing its work"),
            Surge => msg!("A surge sent more requests than usual"),
            LossyLink => msg!("The network lost calls to it or from it"),
            MisledCheck => msg!("Its health checks took working servers out of rotation"),
            EmptiedCache => msg!("It lost its cached entries"),
            SlowBackup => msg!("A backup slowed it down for a while"),
            BadSetting => msg!("One of its calls got a bad timeout or retry setting"),
            Overload => msg!("It stayed overloaded after the cause had gone"),
        };

        english(wording::CHOICE, &[&part, &text])
    }

    /// Returns the reply to a player who wrongly blames a part with this story.
    pub(crate) fn rebuttal(self, part: NodeId) -> Option<String> {
        let template = match self {
            BadRelease => wording::NO_RELEASE,
            SickHost => wording::NO_SICK_HOST,
            StuckProcess => wording::NO_STUCK_PROCESS,
            Surge => wording::NO_SURGE,
            LossyLink => wording::NO_LOSSY_LINK,
            SlowBackup => wording::NO_SLOW_BACKUP,
            // A player's own actions can cause these.
            MisledCheck | EmptiedCache | BadSetting | Overload => return None,
        };

        Some(english(template, &[&part]))
    }
}

/// Returns whether a part makes calls that have timeouts.
pub(super) fn has_policies(part: &MapPart) -> bool {
    !part.callees.is_empty() && part.kind != DesignPartKind::Queue
}
