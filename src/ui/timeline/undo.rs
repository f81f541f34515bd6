//! *Undo*, and the menu of the runs that earlier edits have left.

use yew::prelude::{AttrValue, Callback, Html, MouseEvent, Properties, component, html};

use faultline_controller::Shared;
use faultline_play::RunTab;
use faultline_sim::tr;

use crate::state::{ComparisonMsg, Edit, Msg};
use crate::widgets::menu::MenuItem;
use crate::widgets::{Icon, Menu};

/// Properties of [`Undo`].
#[derive(PartialEq, Properties)]
pub struct UndoProps {
    pub can_undo: bool,
    /// The session's saved runs, if the learner may switch between them.
    pub runs: Option<Shared<Vec<RunTab>>>,
    pub dispatch: Callback<Msg>,
}

/// The *Undo* button. Once there are several runs, a menu beside it lists them.
#[component]
pub fn Undo(UndoProps { can_undo, runs, dispatch }: &UndoProps) -> Html {
    let undo = dispatch.reform(|_: MouseEvent| Msg::from(Edit::Undo));
    let compare = dispatch.reform(|_: MouseEvent| Msg::Comparison(ComparisonMsg::CompareSavedRuns));
    let item = |run: &RunTab| {
        let id = run.id;
        let origin = run.origin.as_ref().map(|origin| {
            tr!("from “{run}” at {time}", run = origin.from.name(), time = origin.time)
        });
        MenuItem::new(Icon::Play, run.name.clone())
            .with_note(origin.unwrap_or_default())
            .with_current(run.current)
            .into_button(dispatch.reform(move |_| Msg::from(Edit::SwitchRun(id))))
    };

    html! {
        <div class="undo">
            <button type="button" class="button quiet" disabled={!can_undo} onclick={undo}>
                { Icon::Undo.html() }{ tr!("Undo") }
            </button>
            if let Some(runs) = runs.as_ref().filter(|it| it.len() > 1) {
                <Menu class="up" name={AttrValue::from(tr!("Your runs"))} label={Icon::Down.html()}>
                    <p class="eyebrow">{ tr!("Your runs") }</p>
                    <div class="runs">{ for runs.iter().map(item) }</div>
                    { MenuItem::new(Icon::Columns, tr!("Show my runs side by side")).into_button(compare) }
                </Menu>
            }
        </div>
    }
}
