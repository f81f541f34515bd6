//! The network parameters of the failure-detection labs: a latency range and a loss rate.

use crate::config::ParamValue;
use crate::{Param, Setup};
use faultline_sim::{Latency, LinkSettings, Ppm, Span};

/// The default settings of every link.
#[derive(Clone, Copy, Debug)]
pub struct Network {
    /// Fraction of messages that are lost.
    pub loss: Ppm,
    /// The minimum and the maximum latency.
    pub latency: (Span, Span),
}

impl Network {
    /// The `loss_percent` parameter, which can change during a run.
    pub const LOSS: Param = Param::number(
        "loss_percent",
        "Loss",
        "%",
        (0, 90),
        0,
        true,
        "The share of messages that the network loses.",
    )
    .group(Param::LINKS);

    /// The `latency_ms_min` parameter.
    pub const LATENCY_MIN: Param = Param::number(
        "latency_ms_min",
        "Minimum latency",
        "ms",
        (0, 10_000),
        1,
        false,
        "The shortest time that a message takes to arrive.",
    )
    .group(Param::LINKS);

    /// The `latency_ms_max` parameter.
    pub const LATENCY_MAX: Param = Param::number(
        "latency_ms_max",
        "Maximum latency",
        "ms",
        (0, 10_000),
        3,
        false,
        "The longest time that a message takes to arrive.",
    )
    .group(Param::LINKS);

    /// Reads the three network parameters from a setup.
    pub fn new(setup: &Setup) -> Network {
        let ms = |param: Param| Span::from_ms(setup.param(param.name));
        Network {
            loss: Ppm::percent(setup.param(Network::LOSS.name) as u32),
            latency: (ms(Network::LATENCY_MIN), ms(Network::LATENCY_MAX)),
        }
    }

    /// Sets the loss rate, in percent.
    pub fn lose(&mut self, percent: u64) {
        self.loss = Ppm::percent(percent as u32);
    }

    /// Returns the link settings. A maximum latency below the minimum is raised to the minimum.
    pub fn link(self) -> LinkSettings {
        let (min, max) = self.latency;
        let latency = Latency::Uniform { min, max: max.max(min) };
        LinkSettings { loss: self.loss, ..LinkSettings::reliable(latency) }
    }
}

impl ParamValue for Network {
    fn chosen(setup: &Setup, _: &[&str]) -> Network {
        Network::new(setup)
    }
}
