//! `faultline run` for a round of *Be the node*: prints its questions with their answers.

use std::io::{self, Write};

use faultline_course::lesson::Lesson;
use faultline_course::practice::Round;
use faultline_kit::catalogue;
use serde_json::json;

use super::{ExitStatus, RunArgs, format_located_error};

pub(super) fn print_round(
    text: &str,
    args: &RunArgs,
    out: &mut impl Write,
) -> io::Result<ExitStatus> {
    let round = match Round::read(text, &catalogue::labs(), args.seed) {
        Ok(round) => round,
        Err(error) => {
            eprintln!("{}", format_located_error(&args.script, &error));
            return Ok(ExitStatus::InvalidInput);
        }
    };

    let cards = Lesson::from_round(&round).cards;
    for index in round.asking_order() {
        let question = &round.questions[index];
        let wording = question.wording();
        if args.json {
            let line = json!({
                "mistake": question.mistake.id, "facts": question.facts, "choices": wording.choices, "answer": question.answer,
                "tempting": question.trap.map(|it| it.choice), "script": question.script.to_string(), "step": question.step,
                "number": index + 1,
            });
            writeln!(out, "{line}")?;
        } else {
            writeln!(
                out,
                "{}\n→ {}: {}.\n",
                cards[index].texts.join("\n"),
                wording.choices[question.answer],
                wording.because
            )?;
        }
    }
    Ok(ExitStatus::Success)
}
