//! Builds the properties of the timeline.

use yew::prelude::{Html, html};

use faultline_draw::timeline::TimeScale;
use faultline_play::Rhythm;

use crate::timeline::{Band, Chain, ChainProps, Markers, SpeedMenu, Track, Transport, undo_button};

use super::Player;

impl Player {
    pub fn timeline(&self) -> Html {
        let runs = || self.runs.sides().iter().zip(&self.views).enumerate();
        let chains = runs().map(|(side, (run, view))| {
            let chosen = self.selection_state.fault.filter(|_| side == self.selection_state.side);
            let (lab, scene) = (run.session().lab(), &view.panel_data.scene);
            let props = ChainProps::new(&run.name, lab, scene, chosen, self.dispatch(side));
            html! { <Chain ..props /> }
        });
        let bands = runs().map(|(_, (run, view))| Band {
            name: run.name.clone().into(),
            scene: view.panel_data.scene.clone(),
        });
        html! {
            <footer class="timeline">
                <section class="stories" id="region-strip" tabindex="-1" aria-label="From fault to recovery">
                    <div>{ for chains }</div>
                    { undo_button(self.clock.can_undo, &self.dispatch(0)) }
                </section>
                <section class="playback" id="region-transport" tabindex="-1" aria-label="Timeline">
                    <Transport
                        is_playing={self.playback.is_playing()}
                        is_preparing={self.is_preparing()}
                        is_at_start={self.clock.events.is_some_and(|(position, _)| position == 0)}
                        stride={self.playback.stride}
                        dispatch={self.dispatch(0)}
                    />
                    <Track scale={self.scale()} clock={self.clock.clone()} bands={bands.collect::<Vec<_>>()}
                        markers={self.markers()} dispatch={self.dispatch(0)} />
                    <SpeedMenu
                        speed={self.playback.speed}
                        rhythm={self.playback.rhythm.is_some().then(|| self.follows_rhythm())}
                        stride={self.playback.stride}
                        is_around={self.playback.zooms_to_playhead}
                        dispatch={self.dispatch(0)}
                    />
                </section>
            </footer>
        }
    }

    /// Returns the time range that the timeline shows.
    pub fn scale(&self) -> TimeScale {
        let (now, span) = (self.clock.time, self.playback.span());
        if self.playback.zooms_to_playhead {
            // Advance a full page at a time: a continuously scrolling scale would be unreadable.
            let from = faultline_sim::Time(now.0 / span.us() * span.us());
            return TimeScale { from, to: from + span };
        }
        let compared = self.comparison_state.as_ref().map(|_| self.clock.until);
        TimeScale::for_run(
            self.clock.until,
            compared.or(self.playback.rhythm.as_ref().map(Rhythm::end)),
        )
    }

    fn markers(&self) -> Markers {
        let session = self.session(0);
        // Hide the upcoming actions once the user has acted, since the scenario may then differ.
        let planned = self
            .playback
            .rhythm
            .iter()
            .filter(|_| session.is_untouched())
            .flat_map(Rhythm::actions);
        let upcoming =
            planned.skip(session.inputs().len()).map(|(time, words)| (*time, words.clone()));
        Markers {
            lab: session.lab(),
            chips: self.views[0].panel_data.chips.clone(),
            upcoming: upcoming.collect(),
            chosen: self.editing.chip,
            drag: self.editing.drag,
            can_drag: self.can_edit_past(),
            dispatch: self.dispatch(0),
        }
    }
}
