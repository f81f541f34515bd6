//! `faultline stage`: writes a lab's stage at a given time as SVG, for previewing it without building the page.

use std::hint::black_box;
use std::io::{self, Write};
use std::time::Instant;

use faultline_diagrams::slides::stage_elements;
use faultline_picture::{picture, svg};
use faultline_play::Session;
use faultline_play::explain::headline::{CheckedHeadline, suggested_actions};
use faultline_sim::{Span, Time};

use super::{ExitStatus, StageArgs, load_script};

pub(super) fn write_stage_svg(args: &StageArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    match render(args) {
        Ok(text) => {
            out.write_all(text.as_bytes())?;
            Ok(ExitStatus::Success)
        }
        Err(message) => {
            eprintln!("{message}");
            Ok(ExitStatus::InvalidInput)
        }
    }
}

fn render(args: &StageArgs) -> Result<String, String> {
    let script = load_script(&args.script)?;
    let time: Span = args.at.parse()?;
    let size = args.size.split_once('x').and_then(|(width, height)| {
        let number =
            |text: &str| text.parse::<f64>().ok().filter(|it| (100.0..=4_000.0).contains(it));
        Some((number(width)?, number(height)?))
    });

    let (width, height) =
        size.ok_or_else(|| format!("expected a size such as 960x326, not `{}`", args.size))?;
    let mut session = Session::play_script(&script).map_err(|error| format!("{error}"))?;
    session.seek_time_fully(Time::ZERO + time)?;
    if args.time {
        return Ok(measure_frame_cost(&session, width, height));
    }

    let lab = script.setup.lab();
    let scene = session.scene();
    let heading = CheckedHeadline::of(lab, session.run(), &scene);
    let acts = suggested_actions(lab, &scene);
    let acts: Vec<&str> = acts.iter().map(|act| act.label.as_str()).collect();

    let sentence = (heading.sentence.text.as_str(), heading.more.as_str());
    Ok(if scene.has_picture() {
        svg::document(&picture(lab, &scene, width, height), sentence, &acts)
    } else {
        svg::wrap_in_document(
            &stage_elements(&scene, width, height),
            (width, height),
            sentence,
            &acts,
        )
    })
}

/// Measures the mean time to compute a scene and its picture.
fn measure_frame_cost(session: &Session, width: f64, height: f64) -> String {
    const REPETITIONS: u32 = 500;
    let scene = session.scene();
    let start = Instant::now();
    (0..REPETITIONS).for_each(|_| drop(black_box(session.scene())));
    let scenes = start.elapsed() / REPETITIONS;
    let start = Instant::now();
    (0..REPETITIONS)
        .for_each(|_| drop(black_box(picture(&faultline_kit::Lab::EMPTY, &scene, width, height))));
    let marks = picture(&faultline_kit::Lab::EMPTY, &scene, width, height).marks.len();
    format!("scene {scenes:?}, picture {:?} with {marks} marks\n", start.elapsed() / REPETITIONS)
}
