//! Worksheets: a printable lesson with its answer key. A user-written lesson is validated before its worksheet is
//! rendered.

use yew::prelude::{AttrValue, Component, Context, Html, MouseEvent, Properties, html};

use faultline_course::lesson::{Listed, check, paper, read, text_of};
use faultline_diagrams::worksheet::{Edition, worksheet};

use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use crate::route::learn_hash;
use crate::store::StoredTextArea;
use crate::{browser, labs};

use super::render_navigation;

pub fn render_page(exercise: Option<&'static Listed>) -> Html {
    html! { <Worksheet {exercise} /> }
}

#[derive(Properties, PartialEq)]
struct WorksheetProps {
    /// The built-in lesson. If this is `None`, the page shows a field in which the user can enter a lesson's text.
    exercise: Option<&'static Listed>,
}

struct Worksheet {
    /// The text of the lesson.
    text: String,
    /// The rendered worksheet, or all errors in the lesson.
    result: Result<Html, Vec<String>>,
}

enum WorksheetMsg {
    SetText(String),
    Generate(Edition),
    /// The lesson's lab could not be downloaded.
    LabLoadFailed,
}

impl Component for Worksheet {
    type Message = WorksheetMsg;
    type Properties = WorksheetProps;

    fn create(ctx: &Context<Worksheet>) -> Worksheet {
        let text = ctx.props().exercise.and_then(|exercise| text_of(exercise.id));
        let mut sheet =
            Worksheet { text: text.unwrap_or_default().into(), result: Err(Vec::new()) };
        if ctx.props().exercise.is_some() {
            sheet.result = sheet.build_worksheet(ctx.props(), Edition::Sheet);
        }
        sheet
    }

    fn update(&mut self, ctx: &Context<Worksheet>, msg: WorksheetMsg) -> bool {
        match msg {
            WorksheetMsg::SetText(text) => {
                self.text = text;
                return false;
            }
            WorksheetMsg::Generate(edition) => {
                match labs::of_lesson(&self.text).into_iter().find(|lab| !lab.is_loaded()) {
                    Some(lab) => ctx.link().send_future(async move {
                        if lab.fetch().await {
                            WorksheetMsg::Generate(edition)
                        } else {
                            WorksheetMsg::LabLoadFailed
                        }
                    }),
                    None => self.result = self.build_worksheet(ctx.props(), edition),
                }
            }
            WorksheetMsg::LabLoadFailed => self.result = Err(vec![LOAD_ERROR_MESSAGE.into()]),
        }
        true
    }

    fn view(&self, ctx: &Context<Worksheet>) -> Html {
        let make =
            |edition| ctx.link().callback(move |_: MouseEvent| WorksheetMsg::Generate(edition));
        let is_own = ctx.props().exercise.is_none();
        html! {
            <main class="page teach">
                <div class="stack on-screen">
                    <h1>{ "Worksheet" }</h1>
                    { render_navigation(vec![("#/teach".into(), "For teachers")]) }
                    if is_own {
                        <StoredTextArea
                            label="The text of your lesson"
                            rows=14
                            on_change={ctx.link().callback(WorksheetMsg::SetText)}
                        />
                    }
                    <div class="row">
                        <button type="button" class="button" onclick={make(Edition::Sheet)}>{ "Worksheet" }</button>
                        <button type="button" class="button" onclick={make(Edition::Key)}>{ "Answer key" }</button>
                    </div>
                    if let Err(errors) = &self.result {
                        <div class="stack" role="status">
                            { for errors.iter().map(|why| html! { <p class="notice">{ why }</p> }) }
                        </div>
                    }
                </div>
                if let Ok(sheet) = &self.result { { sheet.clone() } }
            </main>
        }
    }
}

impl Worksheet {
    fn build_worksheet(
        &self,
        props: &WorksheetProps,
        edition: Edition,
    ) -> Result<Html, Vec<String>> {
        let labs = labs::loaded_labs();
        if props.exercise.is_none() {
            let errors = check(&self.text, &labs);
            if !errors.is_empty() {
                return Err(errors.iter().map(|error| error.to_string()).collect());
            }
        }

        let lesson = read(&self.text, &labs).map_err(|error| vec![error.to_string()])?;
        let route = match props.exercise {
            Some(exercise) => learn_hash(exercise.id),
            None => paper::link_of(&lesson).share_route(),
        };
        let url = browser::public_url(&format!("#{route}")).ok();
        let sheet = worksheet(&lesson, url.as_deref(), edition)
            .map_err(|(line, why)| vec![format!("line {line}: {why}")])?;
        Ok(Html::from_html_unchecked(AttrValue::from(sheet)))
    }
}
