//! Builds the properties of the timeline.

use yew::prelude::{Html, classes, html};

use faultline_controller::SOLVED_HEADLINE;
use faultline_diagrams::timeline::TimeScale;
use faultline_play::Rhythm;
use faultline_play::explain::faults::lanes::Lane;
use faultline_sim::{Time, tr};

use crate::state::Layout;
use crate::timeline::{Markers, RunLanes, SpeedMenu, Track, Transport, render_lamps, undo_button};

use super::Player;
use super::comparison::ComparisonRoom;

impl Player {
    pub fn render_timeline(&self) -> Html {
        let is_phone = self.window_state.layout == Layout::Phone;
        let is_compact =
            self.views.len() > 1 && self.window_state.comparison_room != ComparisonRoom::Full;
        let has_own_faults =
            self.controller.comparison().is_some_and(|it| it.have_different_faults);
        let sides = self.controller.runs().sides().iter().zip(&self.views).enumerate();
        let runs: Vec<_> = sides
            .map(|(side, (run, view))| RunLanes {
                name: run.name.clone().into(),
                lab: run.session().lab(),
                scene: view.scene.clone(),
                faults: view.panel_data.faults.clone(),
                count: view.count,
                is_compact,
                has_own_faults,
                dispatch: self.dispatch(side),
            })
            .collect();

        // A phone has room for Undo only while there is something to undo.
        let has_undo = self.story_bar().is_none() && (self.clock.can_undo || !is_phone);
        let undo = has_undo.then(|| undo_button(self.clock.can_undo, &self.dispatch(0)));

        let ids = |lanes: &[Lane]| lanes.iter().map(|it| it.id()).collect::<Vec<_>>().join(" ");
        let hidden = self.controller.followed_story().map(|it| ids(&it.hidden_lanes()));
        let stop =
            self.controller.story_caption().filter(|_| !self.controller.playback().is_moving());
        let is_solved = self.views.len() == 1
            && self.controller.display(0).headline.get().id == SOLVED_HEADLINE;
        html! {
            <footer class={classes!("timeline", is_solved.then_some("solved"), is_compact.then_some("compact"))}
                data-hidden={hidden} data-spotlight={stop.map(|it| ids(&it.lanes))}>
                <section class="playback" id="region-transport" tabindex="-1" aria-label={tr!("Timeline")}>
                    <Transport
                        is_playing={self.controller.playback().offers_pause()}
                        is_over={
                            self.controller.options()
                                .excerpt.is_some_and(|[.., end]| self.controller.runs().clock() >= end)
                        }
                        is_preparing={self.controller.is_preparing()}
                        is_at_start={self.clock.position_and_step_count.is_some_and(|(position, _)| position == 0)}
                        dispatch={self.dispatch(0)}
                    />
                    { undo }
                    <div class="band">
                        { render_lamps(&runs) }
                        if self.controller.plays_by_move() {
                            { self.with_lazy_views(|views| (views.move_track)(self)) }
                        } else {
                            <Track
                                scale={self.timeline_scale()}
                                clock={self.clock.clone()}
                                {runs}
                                moments={self.controller.ticks().map(|it| it.1.clone()).unwrap_or_default()}
                                markers={self.timeline_markers()}
                                dispatch={self.dispatch(0)}
                            />
                        }
                    </div>
                    if self.controller.plays_by_move() {
                        <p class="pace move-pace">{ tr!("One move per step") }</p>
                    } else if let Some(button) = self.render_story_button() {
                        { button }
                    } else {
                        <SpeedMenu
                            speed={self.controller.playback().pace.speed}
                            pace={self.controller.pace()}
                            is_automatic={self.controller.has_automatic_speed()}
                            zooms_to_playhead={self.controller.playback().zooms_to_playhead}
                            dispatch={self.dispatch(0)}
                        />
                    }
                </section>
            </footer>
        }
    }

    /// Returns the time range that the timeline shows.
    pub fn timeline_scale(&self) -> TimeScale {
        let now = self.clock.time;
        let span = self.controller.playback().pace.diagram_span();
        if self.controller.playback().zooms_to_playhead {
            // Advance a full page at a time: a continuously scrolling scale would be unreadable.
            let from = Time(now.0 / span.us() * span.us());
            return TimeScale { from, to: from + span };
        }

        let is_prepared = self.controller.comparison().is_some()
            && (!self.controller.runs().is_replay()
                || self.controller.runs().compares_edit()
                || self.host.is_some());
        let excerpt_end = self.controller.options().excerpt.map(|[.., end]| end);
        let compared = is_prepared.then_some(self.clock.simulated_until).or(excerpt_end);

        let whole = TimeScale::for_run(
            self.clock.simulated_until,
            compared.or(self.controller.playback().pace.scenario_rhythm.as_ref().map(Rhythm::end)),
        );
        self.controller.ticks().map_or(whole, |(moment, others)| whole.separating(*moment, others))
    }

    pub fn timeline_markers(&self) -> Markers {
        let session = self.session(0);
        // Hide the scenario's upcoming actions once the user has performed an action, because the run may then deviate
        // from the scenario.
        let planned = self
            .controller
            .playback()
            .pace
            .scenario_rhythm
            .iter()
            .filter(|_| session.is_untouched())
            .flat_map(Rhythm::actions);

        let upcoming =
            planned.skip(session.inputs().len()).map(|(time, words)| (*time, words.clone()));

        // A host's marks replace the actions, which would crowd them out.
        let marks: Vec<_> = self.host.iter().flat_map(|it| it.0.marks()).collect();
        Markers {
            lab: session.lab(),
            scene: self.views[0].panel_data.scene.clone(),
            chips: if marks.is_empty() {
                self.views[0].panel_data.markers.clone()
            } else {
                faultline_controller::Shared::new(Vec::new())
            },
            presses: self.views[0].panel_data.presses.clone(),
            faults: self.views[0].panel_data.faults.clone(),
            upcoming: if marks.is_empty() { upcoming.collect() } else { marks },
            focused_index: self.controller.markers().focused,
            is_focus_chosen: self.controller.markers().is_focus_chosen,
            drag: self.controller.markers().drag,
            can_drag: self.controller.can_edit_past(),
            dispatch: self.dispatch(0),
        }
    }
}
