//! `faultline slides`: writes images of the stage for slides into one file.

use std::fs;
use std::io::{self, Write};
use std::path::Path;

use faultline_diagrams::slides::{
    Moments, PICTURES_MAX, Picture, Slide, caption_series, captions, moment_series, pictures,
    series, story_series,
};
use faultline_kit::Lab;
use faultline_play::share::export::zip;
use faultline_play::{Script, Session};
use faultline_sim::{Span, Time};

use super::address::BuiltIn;
use super::{ExitStatus, SlidesArgs, load_script};

pub(super) fn write_slides(args: &SlidesArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    match write_file(args) {
        Ok(summary) => {
            writeln!(out, "{summary}")?;
            Ok(ExitStatus::Success)
        }
        Err(error) => {
            eprintln!("{error}");
            Ok(ExitStatus::InvalidInput)
        }
    }
}

/// Writes the file and returns a summary of its contents.
fn write_file(args: &SlidesArgs) -> Result<String, String> {
    let built_in = BuiltIn::at(&args.script)?;
    let default = built_in.as_ref().map(|_| format!("{}.zip", args.script.replace('/', "-")));
    let file = args.file.clone().or(default);
    let file = &file.ok_or("name the file to write, such as pictures.zip")?;

    let ending = Path::new(file).extension().map(|ending| ending.to_ascii_lowercase());
    let is_single_svg = match ending.as_deref().and_then(|ending| ending.to_str()) {
        Some("zip") => false,
        Some("svg") if args.at.len() == 1 => true,
        Some("svg") => {
            return Err(format!(
                "{file} can hold only one picture: choose it with --at, or write a .zip"
            ));
        }
        _ => return Err(format!("the output file must be a .zip or an .svg, not {file}")),
    };

    let (lab, (slides, all)) = if let Some(BuiltIn::Story(lab)) = built_in {
        (lab, story_slides(lab, args)?)
    } else {
        let script = load_script(&args.script)?;
        (script.setup.lab(), script_slides(&script, args)?)
    };

    let pictures = pictures(lab.id, &slides);
    let bytes = match &pictures[..] {
        [only] if is_single_svg => only.svg.clone().into_bytes(),
        _ => zip_pictures(&pictures),
    };
    fs::write(file, bytes).map_err(|error| format!("cannot write {file}: {error}"))?;

    let count = pictures.len();
    Ok(match (count, all > count) {
        (1, _) => format!("{file}: 1 picture"),
        (_, false) => format!("{file}: {count} pictures"),
        (_, true) => {
            let is_selective = args.sentences || args.captions || args.moments;
            let fewer = if is_selective { "" } else { "--sentences gives fewer, and " };
            format!(
                "{file}: the first {count} of {all} pictures; {fewer}--at selects specific ones"
            )
        }
    })
}

/// Returns one slide for each stop of a story, and their number.
fn story_slides(lab: &'static Lab, args: &SlidesArgs) -> Result<(Vec<Slide>, usize), String> {
    if !args.at.is_empty() || args.sentences {
        return Err(
            "a story has one picture for each stop: omit --at and --sentences, and write a .zip"
                .into(),
        );
    }

    let slides = story_series(lab)?;
    let count = slides.len();
    Ok((slides, count))
}

/// Returns the first slides that the options select, and the number of all.
fn script_slides(script: &Script, args: &SlidesArgs) -> Result<(Vec<Slide>, usize), String> {
    Ok(if !args.at.is_empty() {
        let slides = slides_at(script, &args.at)?;
        let count = slides.len();
        (slides, count)
    } else if args.moments {
        match moment_series(script).map_err(|error| error.to_string())? {
            (_, 0) => return Err("the run has no moments: add an action to the script".into()),
            found => found,
        }
    } else if args.captions {
        match caption_series(script).map_err(|error| error.to_string())? {
            (_, 0) => {
                return Err("the script reaches no `say` line: add one, or omit --captions".into());
            }
            found => found,
        }
    } else {
        let moments = if args.sentences { Moments::Sentences } else { Moments::Changes };
        series(script, moments).map_err(|error| error.to_string())?
    })
}

/// Returns the slides for the given times, in chronological order.
fn slides_at(script: &Script, times: &[String]) -> Result<Vec<Slide>, String> {
    let mut times: Vec<Span> = times.iter().map(|time| time.parse()).collect::<Result<_, _>>()?;
    times.sort_unstable();
    if times.len() > PICTURES_MAX {
        return Err(format!("one file has at most {PICTURES_MAX} pictures"));
    }

    let mut session = Session::play_script(script).map_err(|error| error.to_string())?;
    let slide = |time: Span| {
        session.seek_time_fully(Time::ZERO + time)?;
        Ok(Slide::now(&mut session))
    };
    times.into_iter().map(slide).collect()
}

fn zip_pictures(pictures: &[Picture]) -> Vec<u8> {
    let files = pictures.iter().map(|it| (format!("{}.svg", it.name), it.svg.clone()));
    let files: Vec<(String, String)> =
        files.chain([("captions.txt".to_string(), captions(pictures))]).collect();
    zip(files.iter().map(|(name, text)| (name.as_str(), text.as_bytes())))
}
