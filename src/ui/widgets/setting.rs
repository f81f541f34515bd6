//! The control for one setting: a label, an editable value with its unit, and a slider.

use yew::prelude::*;

use faultline_controller::join_phrases;
use faultline_kit::words::capitalized;
use faultline_kit::{Lab, Param};
use faultline_play::explain::names::labels;
use faultline_play::script::values;
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::browser;

/// A parameter and its current value.
pub type ParamSetting = (&'static Param, u64);

#[derive(Properties, PartialEq)]
pub struct SettingProps {
    /// The lab, which provides the labels of the parameter's choices.
    pub lab: &'static Lab,
    /// One parameter, or the two ends of a range.
    pub params: Vec<ParamSetting>,
    /// Whether a number can be typed too.
    #[prop_or(true)]
    pub has_field: bool,
    /// Receives the new value, or an error if the typed text is invalid.
    pub onchange: Callback<Result<ParamSetting, String>>,
}

/// Groups parameters by control: `NAME_min` and a following `NAME_max` share one range slider.
pub fn group_params(params: &[ParamSetting]) -> Vec<Vec<ParamSetting>> {
    let is_range = |low: &ParamSetting, high: &ParamSetting| {
        low.0
            .name
            .strip_suffix("_min")
            .is_some_and(|stem| high.0.name.strip_suffix("_max") == Some(stem))
    };
    params.chunk_by(is_range).map(<[ParamSetting]>::to_vec).collect()
}

/// Renders the choices of a parameter as the options of a drop-down list, with `value` selected.
pub fn render_choice_options(lab: &Lab, param: &Param, value: u64) -> Html {
    let chosen = param.text(value);
    let option = |word: &&'static str| {
        html! { <option value={*word} selected={*word == chosen}>{ labels::choice_label(lab, param, word) }</option> }
    };
    html! { <>{ for param.choices.iter().map(option) }</> }
}

#[component]
pub fn Setting(props: &SettingProps) -> Html {
    // Index and current value of the thumb being dragged.
    let dragged = use_state_eq(|| None::<(usize, u64)>);
    let (param, value) = props.params[0];
    let read = |param: &'static Param| {
        let dragged = dragged.clone();
        props.onchange.reform(move |event: Event| {
            dragged.set(None);
            values::param(param, &browser::target_value(&event)).map(|value| (param, value))
        })
    };

    if !param.choices.is_empty() {
        return render_choice_setting(props.lab, param, value, read(param));
    }

    let steps = slider_stops(&props.params);
    let shown = |index: usize| {
        dragged.filter(|(own, _)| *own == index).map_or(props.params[index].1, |it| it.1)
    };

    let step_of = |index: usize| steps.partition_point(|step| *step < shown(index));
    let slider = |(index, &(param, _)): (usize, &ParamSetting)| {
        let value_at = {
            let steps = steps.clone();
            move |event: &Event| {
                steps[browser::target_value(event)
                    .parse::<usize>()
                    .unwrap_or_default()
                    .min(steps.len() - 1)]
            }
        };

        let oninput = {
            let dragged = dragged.clone();
            let value_at = value_at.clone();
            move |event: InputEvent| dragged.set(Some((index, value_at(&event))))
        };

        let dragged = dragged.clone();
        let onchange = props.onchange.reform(move |event: Event| {
            dragged.set(None);
            Ok((param, value_at(&event)))
        });
        html! {
            <input type="range" min="0" max={(steps.len() - 1).to_string()} value={step_of(index).to_string()}
                aria-label={translate(param.label)} aria-valuetext={labels::setting_label(param, shown(index))}
                {oninput}
                {onchange} />
        }
    };

    let share = |index: usize| step_of(index) as f64 / (steps.len() - 1).max(1) as f64;
    let (name, filled, output) = match props.params[..] {
        [_, (high, _)] => {
            let name = range_label(param);
            (
                name,
                (share(0), share(1)),
                html! { <span class="value">{ format!("{}–{} {}", shown(0), shown(1), translate(high.unit)) }</span> },
            )
        }
        _ => {
            let output = if props.has_field {
                render_number_field(param, shown(0), read(param))
            } else {
                html! { <span class="value">{ labels::setting_label(param, shown(0)) }</span> }
            };
            (translate(param.label).to_string(), (0.0, share(0)), output)
        }
    };

    html! {
        <div class="setting act-load" role="group" aria-label={name.clone()}>
            <span aria-hidden="true" title={name.clone()}>{ name }</span>
            { output }
            <div class="slider" ~style={format!("--from:{:.3};--to:{:.3}", filled.0, filled.1)}>
                { for props.params.iter().enumerate().map(slider) }
            </div>
        </div>
    }
}

/// Names a range after its lower end, without the first word: "Shortest latency" gives "Latency".
fn range_label(low: &Param) -> String {
    match low.label.split_once(' ').map_or(low.label, |(_, rest)| rest) {
        "latency" => tr!("Latency").into(),
        "election timeout" => tr!("Election timeout").into(),
        "heartbeat timeout" => tr!("Heartbeat timeout").into(),
        other => capitalized(other),
    }
}

fn render_choice_setting(
    lab: &'static Lab,
    param: &'static Param,
    value: u64,
    onchange: Callback<Event>,
) -> Html {
    html! {
        <label class="setting act-load">
            <span>{ translate(param.label) }</span>
            <select {onchange}>
                { render_choice_options(lab, param, value) }
            </select>
        </label>
    }
}

fn render_number_field(param: &Param, value: u64, onchange: Callback<Event>) -> Html {
    let text = value.to_string();
    let unit = translate(param.unit);
    let name = if unit.is_empty() {
        tr!("{label}, number", label = translate(param.label))
    } else {
        join_phrases(&[translate(param.label), unit])
    };

    html! {
        <span class="value">
            <input type="text" inputmode="numeric" maxlength="40" ~style={format!("--digits:{}", text.len())}
                value={text.clone()} aria-label={name} {onchange} />
            { faultline_play::explain::names::labels::unit_label(param, value) }
        </span>
    }
}

/// Returns the values at which a slider can stop. A small range has a stop at every value, and a larger range has stops
/// at round values. The limits, the defaults and the current values are always included.
fn slider_stops(params: &[ParamSetting]) -> Vec<u64> {
    let least = params[0].0.range.0;
    let greatest = params[params.len() - 1].0.range.1;
    let mut steps: Vec<u64> = match greatest - least {
        0..=30 => (least..=greatest).collect(),
        _ if greatest == 100 => (0..=100).step_by(5).collect(),
        _ => {
            let decades = std::iter::successors(Some(1_u64), |decade| decade.checked_mul(10));
            decades
                .flat_map(|decade| {
                    [10, 15, 20, 30, 50, 70].map(|step| decade.saturating_mul(step) / 10)
                })
                .collect()
        }
    };

    // Limit a range slider to values near its defaults, so that its two thumbs do not overlap. Each end also has a
    // control of its own.
    let (least, greatest) = match params {
        [(low, from), (high, to)] => (
            least.max(low.default / 8).min(*from),
            greatest.min(high.default.saturating_mul(5)).max(*to),
        ),
        _ => (least, greatest),
    };

    steps.extend(
        params.iter().flat_map(|(param, value)| [*value, param.default]).chain([least, greatest]),
    );
    steps.retain(|step| (least..=greatest).contains(step));
    steps.sort_unstable();
    steps.dedup();
    steps
}

#[cfg(test)]
mod tests {
    use super::*;

    static WAIT_MIN_PARAM: Param = Param::of("wait_ms_min", "Shortest wait", "ms", (1, 400), 150);
    static WAIT_MAX_PARAM: Param = Param::of("wait_ms_max", "Longest wait", "ms", (2, 400), 300);

    #[test]
    fn min_and_max_parameters_are_grouped_into_one_setting() {
        let sizes =
            |params: &[ParamSetting]| group_params(params).iter().map(Vec::len).collect::<Vec<_>>();
        assert_eq!(sizes(&[(&WAIT_MIN_PARAM, 1), (&WAIT_MAX_PARAM, 2)]), [2]);
        assert_eq!(sizes(&[(&WAIT_MAX_PARAM, 2), (&WAIT_MIN_PARAM, 1)]), [1, 1]);
    }

    #[test]
    fn slider_positions_include_round_numbers_and_the_current_value() {
        assert_eq!(
            slider_stops(&[(&WAIT_MIN_PARAM, 123)])[10..],
            [70, 100, 123, 150, 200, 300, 400]
        );
    }
}
