//! Builds the console: one row of controls or the story's bar, and the lanes.

use yew::prelude::{Html, classes, html};

use faultline_controller::SOLVED_HEADLINE;
use faultline_diagrams::timeline::TimeScale;
use faultline_play::Rhythm;
use faultline_play::explain::faults::lanes::Lane;
use faultline_sim::{Time, tr};

use crate::timeline::{
    LaneRoom, Markers, RunLanes, SpeedMenu, Track, Transport, Undo, render_clock, render_lamps,
};

use super::Player;

impl Player {
    pub fn render_console(&self) -> Html {
        let heights = self.lane_heights(self.lane_room());
        let sides = self.controller.runs().sides().iter().zip(&self.views).enumerate();
        let runs: Vec<_> = sides
            .map(|(side, (run, view))| RunLanes {
                name: run.name.clone().into(),
                lab: run.session().lab(),
                scene: view.scene.clone(),
                faults: view.panel_data.faults.clone(),
                count: view.count,
                heights,
                dispatch: self.dispatch(side),
            })
            .collect();

        let ids = |lanes: &[Lane]| lanes.iter().map(|it| it.id()).collect::<Vec<_>>().join(" ");
        let hidden = self.controller.followed_story().map(|it| ids(&it.hidden_lanes()));
        let stop =
            self.controller.story_caption().filter(|_| !self.controller.playback().is_moving());
        let is_solved = self.views.len() == 1
            && self.controller.display(0).headline.get().id == SOLVED_HEADLINE;
        let class = classes!(
            "timeline",
            is_solved.then_some("solved"),
            heights.is_compact.then_some("compact")
        );
        html! {
            <footer {class} data-lanes={heights.room.id()} data-hidden={hidden}
                data-spotlight={stop.map(|it| ids(&it.lanes))}>
                <section class="playback" id="region-transport" tabindex="-1" aria-label={tr!("Timeline")}>
                    if let Some(bar) = self.story_bar() {
                        { bar.render() }
                    } else {
                        { self.render_controls(heights.room) }
                    }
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
                </section>
            </footer>
        }
    }

    /// Renders the row of controls. Lanes without an axis have their clock here.
    fn render_controls(&self, room: LaneRoom) -> Html {
        let playback = self.controller.playback();
        let excerpt = self.controller.options().excerpt;
        let is_lesson = self.host.as_ref().is_some_and(|host| host.0.lesson().is_some());
        let runs =
            (self.has_lab_page() && !is_lesson).then(|| self.views[0].panel_data.runs.clone());

        html! { <>
            { self.render_dock() }
            <Transport
                is_playing={playback.offers_pause()}
                is_over={excerpt.is_some_and(|[.., end]| self.controller.runs().clock() >= end)}
                is_preparing={self.controller.is_preparing()}
                is_at_start={self.clock.position_and_step_count.is_some_and(|(position, _)| position == 0)}
                dispatch={self.dispatch(0)}
            />
            <Undo can_undo={self.clock.can_undo} {runs} dispatch={self.dispatch(0)} />
            if self.controller.plays_by_move() {
                <p class="pace move-pace">{ tr!("One move per step") }</p>
            } else {
                if room < LaneRoom::Full { { render_clock(&self.clock, &self.dispatch(0)) } }
                <SpeedMenu
                    speed={playback.pace.speed}
                    pace={self.controller.pace()}
                    is_automatic={self.controller.has_automatic_speed()}
                    zooms_to_playhead={playback.zooms_to_playhead}
                    dispatch={self.dispatch(0)}
                />
            }
        </> }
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
            has_one_row: self.lane_heights(self.lane_room()).has_one_fault_row(),
            can_drag: self.controller.can_edit_past(),
            dispatch: self.dispatch(0),
        }
    }
}
