//! The bars and marks on a run's lanes. Each opens a menu that reads it.

use yew::prelude::{AttrValue, Callback, Classes, Html, MouseEvent, classes, html};

use faultline_controller::Shared;
use faultline_diagrams::lanes::{Bar, Label, fault_rows, place, place_in_rows};
use faultline_diagrams::timeline::TimeScale;
use faultline_kit::Lab;
use faultline_play::analysis::causes::CauseQuestion;
use faultline_play::explain::faults::Fault;
use faultline_play::explain::faults::lanes::{Entry, Lane, Lanes, Subject};
use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::join_sentences;
use faultline_sim::{Scene, UserCount, tr};

use crate::state::{Dialog, Msg, PanelMsg, PlaybackMsg, with_run_name};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu, render_fault_number};

use super::heights::{LaneHeights, rem};

/// The data for one run's lanes and lamps.
#[derive(Clone, PartialEq)]
pub struct RunLanes {
    /// The name of the run, if there are several runs.
    pub name: AttrValue,
    pub lab: &'static Lab,
    pub scene: Shared<Scene>,
    pub faults: Shared<Vec<Fault>>,
    pub count: UserCount,
    pub heights: LaneHeights,
    pub dispatch: Callback<Msg>,
}

impl RunLanes {
    pub fn lanes(&self) -> Lanes<'_> {
        Lanes { lab: self.lab, scene: &self.scene, faults: &self.faults }
    }

    /// Places the bars on a scale that is `width` wide.
    pub fn bars(&self, scale: TimeScale, width: f64) -> Vec<Bar<'_>> {
        let lanes = self.lanes();
        if self.heights.has_one_fault_row() {
            place_in_rows(&lanes, scale, width, 1)
        } else {
            place(&lanes, scale, width)
        }
    }

    /// Renders the bars of the run with this index, as a list in the order of time.
    pub fn render_bars(&self, bars: &[Bar<'_>], run: usize) -> Html {
        let heights = self.heights;
        let rows = if heights.has_one_fault_row() { 1 } else { fault_rows(bars) };
        let row_height = heights.of(Lane::Fault) / rows as f64;
        let item = |bar: &Bar<'_>| {
            let entry = bar.summary();
            let lane = entry.subject.lane();
            let height = match lane {
                Lane::Fault => row_height,
                Lane::Error => heights.of(lane),
                Lane::Failure => heights.of(lane) - heights.requests(),
            };
            let top = heights.top(lane, run) + row_height * bar.row as f64;
            let style = format!(
                "left:{};top:{};width:{};height:{}",
                rem(bar.left),
                rem(top),
                rem(bar.right - bar.left),
                rem(height)
            );

            let lanes = self.lanes();
            let read = |it: &Entry<'_>| [lanes.description(it), lanes.period(it)];
            let readings: Vec<_> = bar.readings().iter().map(read).collect();
            let reading = join_sentences(readings.as_flattened());
            html! {
                <li
                    key={format!("{} {} {:?}", entry.subject.id(), entry.start.0, (entry.step, bar.row))}
                    class={classes!(entry.end.is_none().then_some("ongoing"))}
                    title={reading.clone()}
                    data-lane={lane.id()}
                    data-subject={entry.subject.id()}
                    data-step={entry.step.filter(|_| self.name.is_empty()).map(|it| it.to_string())}
                    ~style={style}
                >
                    { self.render_bar(bar, &entry, &readings, &reading) }
                </li>
            }
        };

        let is_drawn = |it: &&Bar<'_>| {
            run == 0 || heights.has_own_faults || it.subject().lane() != Lane::Fault
        };
        html! {
            <ol class="bars" aria-label={with_run_name(&self.name, tr!("From fault to recovery"))}>
                { for bars.iter().filter(is_drawn).map(item) }
            </ol>
        }
    }

    /// A bar may be too small to point at, so its lane's lamp offers the same, also to the keyboard.
    fn render_bar(
        &self,
        bar: &Bar<'_>,
        entry: &Entry<'_>,
        readings: &[[String; 2]],
        reading: &str,
    ) -> Html {
        let label = html! {
            <>
                if let Some(stage) = entry.subject.mark() {
                    <span class="sign">{ Icon::for_fault_stage(stage).html() }</span>
                }
                if let Subject::Fault(fault) = bar.subject() { { render_fault_number(fault) }{ " " } }
                for label in &bar.labels {
                    { render_label(label, bar) }
                }
            </>
        };

        let name = tr!("{label}: {value}", label = entry.subject.lane().title(), value = reading);

        // Voice control needs the visible words in the name.
        let number = match bar.subject() {
            Subject::Fault(fault) => fault.number.map(|it| it.to_string()),
            _ => None,
        };
        let visible = number.iter().chain(bar.labels.iter().map(|it| &it.text));
        let name = visible.fold(name, |name, words| format!("{name} {words}"));

        let go = MenuItem::new(Icon::Arrow, tr!("Go to {time}", time = format_clock(entry.start)));
        html! {
            <Menu class="up" button={Classes::new()} name={AttrValue::from(name)} is_tab_stop=false {label}>
                for [description, period] in readings {
                    <p><strong>{ description }</strong></p>
                    <p class="soft">{ period }</p>
                }
                { go.into_button(self.seek(entry)) }
                { self.render_question(entry) }
            </Menu>
        }
    }

    /// Returns the callback that goes to an entry's start.
    pub fn seek(&self, &Entry { start, step, .. }: &Entry<'_>) -> Callback<MouseEvent> {
        let step = step.filter(|_| self.name.is_empty());
        self.dispatch.reform(move |_| {
            Msg::from(step.map_or(PlaybackMsg::ToTime(start), |it| PlaybackMsg::ToStep(it + 1)))
        })
    }

    /// Renders "What caused this?" for a failure, or for damage that lasts.
    pub fn render_question(&self, entry: &Entry<'_>) -> Option<Html> {
        let question = match entry.subject {
            Subject::Failure(_) => CauseQuestion::Failure,
            Subject::Damage(_) if entry.end.is_none() => CauseQuestion::Damage,
            _ => return None,
        };

        // The question is about the latest failure, so an earlier one needs its own moment.
        let latest = self.scene.observations.failures.spans().last().map(|(start, _)| *start);
        let moment = entry.end.filter(|end| Some(*end) < latest);
        let dispatch = self.dispatch.clone();
        let ask = Callback::from(move |_: MouseEvent| {
            if let Some(time) = moment {
                dispatch.emit(PlaybackMsg::ToTime(time).into());
            }
            dispatch.emit(Msg::Panel(PanelMsg::SetDialog(Some(Dialog::Causes(question)))));
        });
        Some(MenuItem::new(Icon::Question, tr!("What caused this?")).into_button(ask))
    }
}

fn render_label(label: &Label, bar: &Bar<'_>) -> Html {
    let class = classes!("words", (label.right > bar.right).then_some("outside"));
    let mut style = format!("left:{}", rem(label.left - bar.left));
    if label.is_wrapped {
        style += &format!(";width:{};white-space:normal", rem(label.right - label.left));
    }
    html! { <span {class} ~style={style}>{ &label.text }</span> }
}
