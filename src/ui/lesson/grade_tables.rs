//! The result tables of the grading page.

use yew::prelude::{Html, html};

use faultline_course::lesson::submission::Fraction;
use faultline_grading::{Row, questions, time_of_row};

use crate::widgets::Icon;

pub fn grades_table(rows: &[Row], times: &[Option<i64>]) -> Html {
    html! {
        <div class="scroll" tabindex="0" role="region" aria-label="Grades">
            <table class="table">
                <thead><tr>
                    <th>{ "Name" }</th><th>{ "Points" }</th><th>{ "Note" }</th><th>{ "Task" }</th>
                    <th>{ "Right answers" }</th><th>{ "Goals" }</th><th>{ "Seeds" }</th><th>{ "Digest" }</th>
                    <th>{ "Same actions as" }</th><th>{ "ID" }</th><th>{ "Time" }</th><th>{ "File" }</th>
                </tr></thead>
                <tbody>
                    { for rows.iter().enumerate().map(|(index, row)| render_row(row, time_of_row(times, index))) }
                </tbody>
            </table>
        </div>
    }
}

fn render_row(row: &Row, time: Option<String>) -> Html {
    let share = |share: fn(&Row) -> Option<Fraction>| {
        share(row).filter(|share| share.of > 0).map(|Fraction { got, of }| format!("{got} of {of}"))
    };
    let icon = match row.digest_status() {
        "right" => Some(Icon::Check.html()),
        "wrong" => Some(Icon::Cross.html()),
        _ => None,
    };

    let mut same = row.equal_to.clone();
    same.extend(row.nearly_equal_to.iter().map(|name| format!("{name} (nearly)")));
    let note =
        if row.name.is_empty() { format!("{}: {}", row.file, row.note) } else { row.note.clone() };

    let shown = (row.shown_how > 0).then(|| format!(" ({} with solution shown)", row.shown_how));
    html! {
        <tr>
            <td>{ &row.name }</td>
            <td class="number">{ share(|row| row.points) }</td>
            <td>{ note }</td>
            <td>{ &row.task }</td>
            <td class="number">{ share(|row| Some(row.score.as_ref()?.answers)) }</td>
            <td class="number">{ share(|row| Some(row.score.as_ref()?.goals)) }{ shown }</td>
            <td class="number">{ share(|row| Some(row.score.as_ref()?.seeds)) }</td>
            <td>{ icon }{ row.digest_status() }</td>
            <td>{ same.join(", ") }</td>
            <td>{ &row.id }</td>
            <td>{ time }</td>
            <td>{ &row.file }</td>
        </tr>
    }
}

/// Renders the questions that were answered incorrectly, the hardest first.
pub fn missed_questions(rows: &[Row]) -> Html {
    let mut missed = questions(rows);
    missed.retain(|it| it.wrong > 0);

    html! {
        if !missed.is_empty() {
            <h3>{ "What the class got wrong" }</h3>
            <div class="scroll" tabindex="0" role="region" aria-label="Questions">
                <table class="table">
                    <thead>
                        <tr>
                            <th>{ "Task" }</th>
                            <th>{ "Question" }</th>
                            <th>{ "Wrong" }</th>
                            <th>{ "Most common mistake" }</th>
                        </tr>
                    </thead>
                    <tbody>
                        for it in missed {
                            <tr>
                                <td>{ it.task }</td><td>{ it.question }</td>
                                <td class="number">{ format!("{} of {}", it.wrong, it.answered) }</td>
                                <td>{ it.most_common_wrong_answer }</td>
                            </tr>
                        }
                    </tbody>
                </table>
            </div>
        }
    }
}
