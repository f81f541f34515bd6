//! A printable lesson: a worksheet and its answer key. Both are HTML, for the page and for standalone files.
//!
//! The worksheet shows the run up to each question, and leaves the rest of the diagram blank. The next question's
//! diagram reveals the previous answer, so that diagram is placed on the next page.

use faultline_course::lesson::Lesson;
use faultline_course::lesson::paper::{
    PaperCard, PaperChoice, PaperPrompt, PaperQuestion, PaperTask, paper_cards,
};
use faultline_play::Session;
use faultline_play::script::{ActionWords, Verb};
use faultline_sim::language::markup::{AuthorText, escape_html};
use faultline_sim::{Look, Scene, Span, Time};

use super::svg::on_paper;
use super::{ArrowEnd, Diagram, DiagramReader, LaneState, qr};

/// The edition of a printed lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edition {
    /// The worksheet that learners fill in.
    Sheet,
    /// The answer key for teachers.
    Key,
}

/// The minimum period that a diagram covers.
const MIN_DIAGRAM_DURATION: Span = Span::from_ms(100);

/// How much of the run before a question the diagram shows, if no simulated time passes between the question and its
/// answer.
const DIAGRAM_LOOKBACK: Span = Span::from_secs(2);

/// Returns a worksheet or its key as an HTML fragment. `link` is the URL of the lesson or its run, printed as a QR
/// code. An error consists of a line number in the lesson and a message.
pub fn worksheet(
    lesson: &Lesson,
    link: Option<&str>,
    edition: Edition,
) -> Result<String, (usize, String)> {
    let mut html = format!("<article class=\"worksheet\">{}", header_html(lesson, link, edition));
    let cards = paper_cards(lesson)?;
    let last = cards.len().saturating_sub(1);

    // In a round of *Be the node*, a picture of the run or the name of the mistake would give the answer away.
    let has_figures = !lesson.is_round();
    for (index, mut paper_card) in cards.into_iter().enumerate() {
        if !has_figures {
            paper_card.heading = Some(format!("Question {}", index + 1));
        }

        let turns = has_figures
            && edition == Edition::Sheet
            && index < last
            && matches!(paper_card.prompt, PaperPrompt::Question(_));
        html.push_str(&card_html(paper_card, edition, has_figures));

        if turns {
            html.push_str("<p class=\"turn\">Cover what follows until you have answered.</p>");
        }
    }

    Ok(html + "</article>\n")
}

/// Wraps a worksheet in a standalone HTML document.
pub fn document(lesson: &Lesson, worksheet: &str) -> String {
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" \
         content=\"width=device-width, initial-scale=1\">\n<title>{}</title>\n<style>\n{}</style>\n{worksheet}</html>\n",
        escape_html(&lesson.title),
        include_str!("worksheet.css"),
    )
}

fn header_html(lesson: &Lesson, link: Option<&str>, edition: Edition) -> String {
    let lab = lesson.cards[0].script.setup.lab().title;
    let name = match edition {
        Edition::Sheet => "<p class=\"name\"><span>Name</span><span>Date</span></p>",
        Edition::Key => "<p class=\"name\">Key</p>",
    };

    let code = link.and_then(qr::code).map_or(String::new(), |(size, path)| {
        format!(
            "<figure class=\"code\"><svg viewBox=\"-1 -1 {0} {0}\" role=\"img\" aria-label=\"QR code of the \
             link\"><path d=\"{path}\"/></svg><figcaption>Watch the run afterwards</figcaption></figure>",
            size + 2
        )
    });

    let title = escape_html(if lesson.is_round() {
        faultline_course::practice::TITLE
    } else {
        &lesson.title
    });

    let minutes = lesson.minutes;
    let minutes = if minutes > 0 { format!(", {minutes} minutes") } else { String::new() };
    format!("<header><div><h1>{title}</h1><p>{lab}{minutes}</p>{name}</div>{code}</header>")
}

fn card_html(paper_card: PaperCard, edition: Edition, has_figure: bool) -> String {
    let mut html = String::from("<section>");
    if let Some(heading) = &paper_card.heading {
        html.push_str(&format!("<h2>{}</h2>", escape_html(heading)));
    }
    html.push_str(&paragraphs_html(&paper_card.texts));

    html.push_str(&match paper_card.prompt {
        PaperPrompt::Nothing => String::new(),
        PaperPrompt::Question(question) => question_html(*question, edition, has_figure),
        PaperPrompt::Task(task) => task_html(&task, edition),
    });
    html + "</section>"
}

fn paragraphs_html(texts: &[String]) -> String {
    texts.iter().map(|text| format!("<p>{}</p>", AuthorText::new(text).to_html())).collect()
}

/// Returns this many blank lines to write on.
fn blank_lines(lines: usize) -> String {
    "<p class=\"write\"></p>".repeat(lines)
}

// ---- questions ----

fn question_html(mut question: PaperQuestion, edition: Edition, has_figure: bool) -> String {
    let picture = if has_figure {
        question_figure(&mut question.run, question.asked, edition)
    } else {
        String::new()
    };

    let choices: String =
        question.choices.iter().map(|choice| choice_html(choice, edition)).collect();
    let rest = match edition {
        Edition::Sheet => format!("<p>Why do you think so?</p>{}", blank_lines(2)),
        Edition::Key => {
            format!("<div class=\"answer\">{}</div>", paragraphs_html(&question.answer))
        }
    };

    let text = AuthorText::new(&question.text).to_html();
    format!("<div class=\"ask\">{picture}<h3>{text}</h3><ol>{choices}</ol>{rest}</div>")
}

fn choice_html(choice: &PaperChoice, edition: Edition) -> String {
    let code = if choice.code.is_empty() {
        String::new()
    } else {
        format!("<pre>{}</pre>", escape_html(&choice.code.join("\n")))
    };

    let text = AuthorText::new(&choice.text).to_html();
    match (edition, choice.is_right, &choice.feedback) {
        (Edition::Key, true, _) => {
            format!("<li class=\"right\"><strong>✔ {text}</strong>{code}</li>")
        }
        (Edition::Key, false, Some(but)) => {
            format!("<li>{text}{code} <em>{}</em></li>", AuthorText::new(but).to_html())
        }
        (Edition::Key, false, None) | (Edition::Sheet, ..) => format!("<li>{text}{code}</li>"),
    }
}

/// Returns an HTML figure of the stage. The worksheet shows the stage at the time of the question, and the answer key
/// shows it at the time of the answer. Labs that show a ring of nodes get a space–time diagram instead.
fn question_figure(run: &mut Session, (position, asked): (u64, Time), edition: Edition) -> String {
    let answered = run.clock();
    let after = answered.since(asked);
    let before = if after == Span::ZERO { DIAGRAM_LOOKBACK } else { Span(after.us() * 2 / 3) }
        .max(MIN_DIAGRAM_DURATION);
    let from = Time(asked.0.saturating_sub(before.us()));
    let to = answered.max(from + MIN_DIAGRAM_DURATION);
    let (end, until) = match edition {
        Edition::Sheet => (position, asked),
        Edition::Key => (run.position(), to),
    };
    let start = run.marks().between(from, until).start.min(end);

    run.seek_step(end);
    let mut scene = run.scene();
    if scene.has_picture() {
        if edition == Edition::Sheet {
            scene.is_concealed = true;
        }
        return stage_figure(&scene);
    }

    let diagram = DiagramReader::default().read_for_paper(run, &scene, (from, to), start..end);
    let svg = on_paper(&diagram, until);
    format!(
        "<figure>{svg}<figcaption>{}</figcaption></figure>",
        legend_entries(&diagram).join(" · ")
    )
}

fn stage_figure(scene: &Scene) -> String {
    let (width, height) = (940.0, 366.0);
    let elements = crate::slides::stage_elements(scene, width, height);
    format!(
        "<figure><svg viewBox=\"0 0 {width} {height}\" role=\"img\" aria-label=\"The system at {}\">{elements}</svg></figure>",
        scene.time
    )
}

/// Returns the legend entries for the line styles that occur in a diagram.
fn legend_entries(diagram: &Diagram) -> Vec<&'static str> {
    let mut states = diagram.lanes.iter().flat_map(|lane| &lane.states);
    let has = |wanted: fn(LaneState) -> bool| states.clone().any(|(.., state)| wanted(*state));
    let has_leader = has(|state| state == LaneState::Role(Look::Leader));
    let has_candidate = has(|state| state == LaneState::Role(Look::Candidate));
    let has_stopped_node =
        states.any(|(.., state)| matches!(state, LaneState::Down | LaneState::Paused));

    let lost = diagram.slants.iter().any(|slant| matches!(slant.end, ArrowEnd::Lost(_)));
    let words = [
        (true, "Time runs left to right"),
        (!diagram.slants.is_empty(), "Diagonal line: a message"),
        (lost, "✕ at its end: it is lost"),
        (diagram.density.is_some(), "Grey: how many messages arrive; black: how many do not"),
        (has_leader, "Double line: leader"),
        (has_candidate, "Dashes: candidate"),
        (has_stopped_node, "Dots: crashed or paused"),
    ];

    words.into_iter().filter(|(there, _)| *there).map(|(_, words)| words).collect()
}

// ---- tasks ----

/// Returns an allowed action with the verb that the page uses.
fn allowed_action(text: &str) -> String {
    match ActionWords::parse(text).filter(|it| it.verb == Verb::Hurry) {
        Some(action) => format!("deliver {}", action.arguments_from(0)).trim_end().into(),
        None => text.into(),
    }
}

fn task_html(task: &PaperTask, edition: Edition) -> String {
    let list = |texts: &[String]| -> String {
        texts.iter().map(|text| format!("<li>{}</li>", AuthorText::new(text).to_html())).collect()
    };
    let (mut allowed, solution) = match &task.program {
        Some(program) => {
            ("changing the program".into(), format!("<pre>{}</pre>", escape_html(program)))
        }
        None => (
            task.allowed.iter().map(|it| allowed_action(it)).collect::<Vec<_>>().join(", "),
            format!("<ol>{}</ol>", list(&task.solution)),
        ),
    };

    if let Some(acts) = task.acts {
        allowed.push_str(&format!(
            "; at most {acts} {}",
            if acts == 1 { "action" } else { "actions" }
        ));
    }

    if let Some(time) = task.time {
        allowed.push_str(&format!("; within {time}"));
    }

    let rest = match edition {
        Edition::Sheet => format!("<p>What do you do, and why does it work?</p>{}", blank_lines(4)),
        Edition::Key => format!(
            "<div class=\"answer\"><p>One solution:</p>{solution}{}</div>",
            paragraphs_html(&task.done)
        ),
    };

    let text = AuthorText::new(&task.text).to_html();
    let goals = list(&task.goals);
    let allowed = escape_html(&allowed);
    format!(
        "<div class=\"ask\"><h3>{text}</h3><ul>{goals}</ul><p>Allowed: {allowed}.</p>{rest}</div>"
    )
}
