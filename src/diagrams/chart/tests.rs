use super::super::panel_summary::describe_panel;
use super::*;
use faultline_sim::panel::{Curve, Waiting};

fn series_panel(lines: Vec<Line>, marks: Vec<Mark>) -> Panel {
    Panel::Series { title: "load", scale: Scale::whole("requests/s"), lines, marks }
}

fn line_through(name: &'static str, points: &[(u64, u64)]) -> Line {
    let points = points.iter().map(|&(second, value)| (Time(second * 1_000_000), value)).collect();
    Line { name, points, every: None }
}

fn label_texts(words: &[ChartLabel]) -> Vec<&str> {
    words.iter().map(|words| words.text.as_str()).collect()
}

#[test]
fn series_plots_time_rightward_and_values_upward() {
    let limit = Mark { name: "limit", at: 10 };
    let panel = series_panel(vec![line_through("offered", &[(0, 0), (1, 8), (2, 4)])], vec![limit]);
    let chart = chart(&panel).unwrap();
    let points = &chart.lines[0].pieces[0];
    assert!(points.is_sorted_by_key(|point| point.0));
    assert!(points[1].1 < points[2].1 && points[2].1 < points[0].1);
    assert!(chart.limits[0].at < points[1].1, "the limit is above all measured values");
    assert_eq!(chart.limits[0].name, "limit 10 requests/s");
    assert_eq!(describe_panel(&panel), "load, over time; last: offered 4 requests/s");
}

#[test]
fn axis_titles_give_the_quantity_and_the_unit() {
    let of = |panel: &Panel| -> Vec<String> {
        let chart = chart(panel).unwrap();
        label_texts(&chart.words).into_iter().map(str::to_string).collect()
    };
    let over_time = series_panel(vec![line_through("", &[(0, 1), (9, 3)])], vec![]);
    assert_eq!(of(&over_time), ["requests/s", "time in the run (s)"]);

    let curve = Panel::Curve {
        title: "goodput",
        across: ("offered", Scale::whole("requests/s")),
        up: ("share", Scale::whole("")),
        curves: vec![Curve { name: "with", points: vec![(0, 0), (90, 7)] }],
        marks: vec![],
    };
    assert_eq!(of(&curve), ["share", "offered (requests/s)"]);
}

#[test]
fn outlier_is_clipped_and_labelled_with_the_actual_value() {
    let mut points: Vec<(u64, u64)> = (0..60).map(|second| (second, 60)).collect();
    points[30].1 = 15_000;
    let chart = chart(&series_panel(vec![line_through("calls", &points)], vec![])).unwrap();
    assert_eq!(label_texts(&chart.words), ["requests/s", "↑ 15,000", "time in the run (s)"]);
    let height = |place: usize| chart.foot - chart.lines[0].pieces[0][place].1;
    assert!(height(0) > PLOT_HEIGHT / 2.0, "the usual load is {} high", height(0));
    assert_eq!(height(30), PLOT_HEIGHT);
}

#[test]
fn line_has_a_gap_where_samples_are_missing() {
    let measured = line_through("p99", &[(1, 20), (2, 30), (7, 20)]);
    let every = Some(Span::from_secs(1));
    let chart = chart(&series_panel(vec![Line { every, ..measured }], vec![])).unwrap();
    let sizes: Vec<usize> = chart.lines[0].pieces.iter().map(Vec::len).collect();
    assert_eq!(sizes, [2, 2], "a single point is drawn as a short line");
    assert_eq!(chart.lines[0].name, "p99 20");
}

#[test]
fn an_empty_series_has_no_horizontal_ticks() {
    let chart =
        chart(&series_panel(vec![line_through("a", &[]), line_through("b", &[])], vec![])).unwrap();
    assert_eq!(chart.across, []);
    assert!(chart.lines[0].name_at != chart.lines[1].name_at);
}

#[test]
fn queued_items_are_coloured_by_age_and_hollow_when_expired() {
    let item = |ms| Waiting { age: Span::from_ms(ms), class: "order" };
    let panel = Panel::Queue {
        title: "queue",
        total: 4,
        each: 1,
        capacity: Some(5),
        deadline: Some(Span::from_ms(90)),
        items: vec![item(95), item(70), item(40), item(5)],
    };

    let inks: Vec<BarFill> = chart(&panel).unwrap().bars.iter().map(|bar| bar.ink).collect();
    assert_eq!(
        inks,
        [BarFill::Hollow, BarFill::Old, BarFill::Middling, BarFill::Fresh, BarFill::Free]
    );
    assert_eq!(describe_panel(&panel), "queue: 4 waiting of at most 5, 1 expired");

    let note = chart(&panel).unwrap().note;
    assert!(
        note.starts_with(
            "4 requests are waiting, and the limit is 5. The oldest has waited for 95 ms."
        ),
        "{note}"
    );
}

#[test]
fn each_square_of_a_long_queue_represents_several_items() {
    let items = (0..50).rev().map(|ms| Waiting { age: Span::from_ms(ms), class: "order" });
    let panel = Panel::Queue {
        title: "queue",
        total: 500,
        each: 10,
        capacity: None,
        deadline: Some(Span::from_ms(40)),
        items: items.collect(),
    };

    let Chart { bars, note, .. } = chart(&panel).unwrap();
    assert!(
        note.starts_with("500 requests are waiting. ")
            && note.ends_with("One square: 10 requests."),
        "{note}"
    );

    assert!(bars.len() == 50 && bars.iter().all(|bar| bar.ink != BarFill::Free));
    assert_eq!(describe_panel(&panel), "queue: 500 waiting, about 100 expired");
}

/// Returns one panel of each chart type, with labels that are numerous, long or close together.
fn crowded_panels() -> Vec<Panel> {
    let curve = |name, top| Curve { name, points: (0..900).map(|x| (x, x * top)).collect() };
    let mark = |name, at| Mark { name, at };
    let wave: Vec<(u64, u64)> = (0..400).map(|second| (second, second % 7 * 900)).collect();

    vec![
        Panel::Gauge {
            title: "phi",
            scale: Scale { unit: "", decimals: 2 },
            value: 1_900,
            max: 800,
            marks: vec![mark("threshold", 800), mark("another threshold", 810)],
        },
        Panel::Histogram {
            title: "waits",
            scale: Scale::whole("ms"),
            across: "latency",
            up: "requests",
            first: 100,
            width: 50,
            counts: vec![3, 0, 12],
            open: true,
            marks: vec![mark("now", 140)],
        },
        Panel::Curve {
            title: "silence",
            across: ("silence", Scale::whole("ms")),
            up: ("share of the peak", Scale::whole("‰")),
            curves: vec![curve("with", 7), curve("without", 7), curve("flat", 0)],
            marks: vec![mark("now", 40), mark("suspected", 45), mark("fixed timeout", 880)],
        },
        series_panel(
            vec![
                line_through("served (goodput)", &wave),
                line_through("calls that reach the last server", &wave),
            ],
            vec![mark("limit", 5_000)],
        ),
    ]
}

#[test]
fn chart_elements_stay_within_the_chart_bounds() {
    for panel in crowded_panels() {
        let chart = chart(&panel).unwrap();
        let bars = chart
            .bars
            .iter()
            .flat_map(|bar| [bar.at, (bar.at.0 + bar.size.0, bar.at.1 + bar.size.1)]);

        let lines = chart.lines.iter().flat_map(|line| line.pieces.iter().flatten().copied());
        for (x, y) in bars.chain(lines) {
            assert!((0.0..=WIDTH).contains(&x) && (0.0..=chart.height).contains(&y), "{x} {y}");
        }

        let most = chart.lines.iter().flat_map(|line| &line.pieces).map(Vec::len).max();
        assert!(most.unwrap_or(0) <= POINTS_PER_LINE_MAX + 1);
    }
}

#[test]
fn no_label_overlaps_the_plot_or_another_label() {
    for panel in crowded_panels() {
        let chart = chart(&panel).unwrap();
        let top = match chart.bars.first() {
            Some(_) if chart.up.is_empty() => chart.bars[0].at.1,
            Some(_) | None => chart.foot - PLOT_HEIGHT,
        };
        let marks = chart.marks.iter().map(|mark| &mark.name);

        let mut boxes: Vec<(String, f64, f64, f64)> = Vec::new();
        for ChartLabel { text, at, before } in chart.words.iter().chain(marks) {
            let left = if *before { at.0 - text_width(text) } else { at.0 };
            boxes.push((text.clone(), left, left + text_width(text), at.1));
        }

        let lines = chart.lines.iter().map(|line| (&line.name, line.name_at));
        let limits = chart.limits.iter().map(|limit| (&limit.name, limit.name_at));
        for (name, (x, y)) in lines.chain(limits) {
            boxes.push((name.clone(), x, x + SAMPLE + 4.0 + text_width(name), y));
        }

        for (place, (text, left, right, y)) in boxes.iter().enumerate() {
            assert!(*left >= 0.0 && *right <= WIDTH && *y <= chart.height, "{text} is outside");
            assert!(
                *y < top || *y - 10.0 > chart.foot,
                "{text} is in the plot of {}",
                panel.title()
            );

            for (other, from, to, height) in &boxes[..place] {
                let apart = (height - y).abs() >= 11.0 || from >= right || left >= to;
                assert!(apart, "{text} overlaps {other}");
            }
            for mark in &chart.marks {
                let crosses = mark.name.at.1 < *y && *left < mark.at && mark.at < *right;
                assert!(!crosses || *y > chart.foot, "a line crosses {text}");
            }
        }
    }
}
