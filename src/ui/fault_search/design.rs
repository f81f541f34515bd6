//! Runs the fault search on a system design, and shows its progress.

use yew::prelude::{Callback, Component, Context, Html, Properties, html};

use faultline_kit::Setup;
use faultline_kit::design::{Advice, DesignError, DesignSearch, SearchReport};
use faultline_play::analysis::search::{DesignJob, DesignTrial};
use faultline_sim::tr;

use crate::jobs::{JobRunner, TaskKind};

/// The report and the advice of a search, or the reason why it cannot start.
pub type DesignSearchResult = Result<(SearchReport, Option<Advice>), String>;

#[derive(Properties, PartialEq)]
pub struct DesignProgressProps {
    /// The setup to search. Changes after the component is created are ignored.
    pub setup: Setup,
    /// Receives the report when the search ends or is stopped, or the reason why it cannot start.
    pub on_end: Callback<DesignSearchResult>,
}

pub struct DesignSearchProgress {
    setup: Setup,
    search: Result<Box<dyn DesignSearch>, DesignError>,
    runner: JobRunner<DesignTrial>,
}

pub enum DesignProgressMsg {
    Advance,
    Stop,
}

impl Component for DesignSearchProgress {
    type Message = DesignProgressMsg;
    type Properties = DesignProgressProps;

    fn create(ctx: &Context<DesignSearchProgress>) -> DesignSearchProgress {
        let setup = ctx.props().setup.clone();
        let wake = ctx.link().callback(|()| DesignProgressMsg::Advance);
        let designer = setup.lab().designer.expect("only labs with designs show this");
        wake.emit(());
        DesignSearchProgress {
            search: (designer.search)(&setup),
            setup,
            runner: JobRunner::new(TaskKind::DesignSearch, wake),
        }
    }

    fn update(&mut self, ctx: &Context<DesignSearchProgress>, msg: DesignProgressMsg) -> bool {
        if let (DesignProgressMsg::Advance, Ok(search)) = (msg, &mut self.search)
            && self.runner.drive(&mut DesignJob { setup: &self.setup, search: search.as_mut() })
        {
            return true;
        }

        self.runner.cancel();
        ctx.props().on_end.emit(
            self.search
                .as_ref()
                .map(|search| (search.report(), search.advice()))
                .map_err(DesignError::to_string),
        );
        false
    }

    fn view(&self, ctx: &Context<DesignSearchProgress>) -> Html {
        let runs = self.search.as_ref().map_or(0, |search| search.runs());
        html! {
            <>
                <p class="eyebrow">{ tr!("Break it for me") }</p>
                <h2>{ tr!("Trying faults: run {number}", number = runs + 1) }</h2>
                <div class="row">
                    <button
                        type="button"
                        class="button small"
                        onclick={ctx.link().callback(|_| DesignProgressMsg::Stop)}
                    >
                        { tr!("Stop") }
                    </button>
                    <progress aria-label={tr!("Searching")} />
                </div>
            </>
        }
    }
}
