//! The teachers' overview of the course: by week of the term, and by section.

use yew::prelude::{Component, Context, Event, Html, html};

use faultline_course::course::{
    Heading, TEXT, Week, allowed_week_counts, challenges_of, lessons_of, schedule, sections,
};
use faultline_kit::{Listing, catalogue};

use crate::browser::target_value;
use crate::route::teach_hash;

use super::{GUIDE_PATH, render_lesson_links, render_navigation, render_task_link};

/// Default number of weeks in a term.
const DEFAULT_TERM_WEEKS: usize = 12;

pub fn render_page((): ()) -> Html {
    let has_manual = crate::manual::is_available();
    let guide =
        if has_manual { "manual/lessons/".into() } else { format!("#{}", teach_hash(GUIDE_PATH)) };

    html! {
        <main class="page teach">
            <h1>{ "For teachers" }</h1>
            <p class="lead">
                {
                    "Each lab has a lesson, two challenges, and notes: a five-minute demo, what students get wrong, and what the model leaves out."
                }
            </p>
            if has_manual {
                <p class="row on-screen">
                    <a class="button main" href="manual/first_class/">{ "Your first class" }</a>
                    <a class="button" href="manual/">{ "Manual" }</a>
                </p>
            }
            { render_navigation(vec![
                ("#/course/all".into(), "All labs"),
                (guide, "How to write a lesson"),
                ("#/worksheet".into(), "Check and print your lesson"),
                ("#/grade".into(), "Assign and grade tasks"),
                ("#/about".into(), "About the models"),
            ]) }
            { html! { <TermPlan /> } }
            <h2>{ "The course" }</h2>
            <details>
                <summary>{ "From the course text to its labs" }</summary>
                <table class="headings">
                    <thead><tr><th scope="col">{ "In the text" }</th><th scope="col">{ "Labs" }</th></tr></thead>
                    <tbody>{ for TEXT.iter().map(render_heading_row) }</tbody>
                </table>
            </details>
            <>{ for sections().map(render_section) }</>
            <h2 class="on-screen">{ "Translations" }</h2>
            <p class="row on-screen">
                <button type="button" class="button" onclick={|_| crate::language::ask_for_files()}>
                    { "Preview translation files" }
                </button>
                { crate::manual::link("translating", "button quiet") }
            </p>
        </main>
    }
}

fn render_heading_row((title, labs): &'static Heading) -> Html {
    let labs = catalogue::listing().iter().filter(|lab| labs.contains(&lab.id));
    html! {
        <tr>
            <th scope="row">{ *title }</th>
            <td><ul class="plain">{ for labs.map(|lab| html! {
                <li><a href={format!("#{}", teach_hash(lab.id))}>{ lab.title }</a></li>
            }) }</ul></td>
        </tr>
    }
}

fn render_section(labs: &'static [Listing]) -> Html {
    html! {
        <section class="section">
            <h3>{ labs[0].section }</h3>
            <ul class="teach-labs">{ for labs.iter().map(|lab| html! { <li>{ render_lab_entry(lab) }</li> }) }</ul>
        </section>
    }
}

fn render_lab_entry(lab: &'static Listing) -> Html {
    html! {
        <>
            <h4><a href={format!("#{}", teach_hash(lab.id))}>{ lab.title }{ ": notes" }</a></h4>
            <p class="soft">{ lab.summary }</p>
            <ul class="plain">
                <>{ for lessons_of(lab.id).map(|it| html! { <li>{ "Lesson: " }{ render_lesson_links(it) }</li> }) }</>
                <>
                    { for challenges_of(lab.id).map(|it| html! { <li>{ "Challenge: " }{ render_task_link(it) }</li> }) }
                </>
            </ul>
        </>
    }
}

/// The term plan, for a selectable number of weeks.
struct TermPlan {
    weeks: usize,
}

impl Component for TermPlan {
    type Message = usize;
    type Properties = ();

    fn create(_ctx: &Context<TermPlan>) -> TermPlan {
        TermPlan { weeks: DEFAULT_TERM_WEEKS }
    }

    fn update(&mut self, _ctx: &Context<TermPlan>, weeks: usize) -> bool {
        self.weeks = weeks;
        true
    }

    fn view(&self, ctx: &Context<TermPlan>) -> Html {
        let onchange = ctx
            .link()
            .callback(|event: Event| target_value(&event).parse().unwrap_or(DEFAULT_TERM_WEEKS));
        html! {
            <section class="stack">
                <h2>{ "Term schedule" }</h2>
                <label class="menu on-screen"><span>{ "Weeks" }</span>
                    <select {onchange}>
                        { for allowed_week_counts(catalogue::listing().len()).map(|weeks| html! {
                            <option value={weeks.to_string()} selected={weeks == self.weeks}>
                                { weeks.to_string() }
                            </option>
                        }) }
                    </select>
                </label>
                <table class="term">
                    <thead>
                        <tr>
                            <th scope="col">{ "Week" }</th>
                            <th scope="col">{ "Section" }</th>
                            <th scope="col">{ "In class: a demo, then the lesson" }</th>
                            <th scope="col">{ "At home" }</th>
                        </tr>
                    </thead>
                    <tbody>{ for schedule(self.weeks).into_iter().enumerate().map(render_week_row) }</tbody>
                </table>
            </section>
        }
    }
}

fn render_week_row((index, week): (usize, Week)) -> Html {
    let sections = week.labs.chunk_by(|lab, next| lab.section == next.section);
    let sections: Vec<&str> = sections.map(|labs| labs[0].section).collect();
    let lab_of = |id: &str| catalogue::listing().iter().find(|lab| lab.id == id);
    let lessons = week.lessons.iter().filter_map(|it| Some((lab_of(it.lab)?, it)));
    html! {
        <tr>
            <th scope="row">{ (index + 1).to_string() }</th>
            <td>{ sections.join(", ") }</td>
            <td><ul class="plain">{ for lessons.map(|(lab, it)| html! {
                <li><a href={format!("#{}", teach_hash(lab.id))}>{ lab.title }</a>{ ": " }{ render_task_link(it) }</li>
            }) }</ul></td>
            <td>
                <ul class="plain">
                    { for week.homework.iter().map(|it| html! { <li>{ render_task_link(it) }</li> }) }
                </ul>
            </td>
        </tr>
    }
}
