//! What lies over the page: the dialogs, of a lab or of all runs that are compared.

use yew::prelude::{Context, Html, NodeRef, html};

use faultline::labs::Scenario;
use faultline::play::link::{Link, Look};
use faultline::play::program::places;
use faultline::play::script::read_with;

use crate::ui::breaking::BREAKING;
use crate::ui::chunk::{drawn, later};
use crate::ui::number::decimal;
use crate::ui::parts::{
    Ask, ChipForm, CompareSheet, DIALOGS, FaultList, Help, More, SetupSheet, TableSheet, dialog,
};
use crate::ui::piece::piece;
use crate::ui::program::PROGRAM;
use crate::ui::seeds::SEEDS;
use crate::ui::settings::Theme;
use crate::ui::share::{SHARE, Share};
use crate::ui::state::{SPEEDS, Sheet, Tab};

use super::Player;
use super::tabs::Tabs;

impl Player {
    pub fn sheet(&self, ctx: &Context<Player>) -> Html {
        let Some(sheet) = self.panels.sheet else { return html! {} };
        let (side, alone) = (self.choice.side, self.runs.is_alone());
        let (dispatch, lab) = (self.dispatch(side), self.session(side).lab());
        let scene = self.views[side].scene.clone();
        let (title, body) = match sheet {
            Sheet::Help => {
                let props = ctx.props();
                let (settings, set_settings) = (props.settings.clone(), props.set_settings.clone());
                (
                    "Keys",
                    drawn(
                        &DIALOGS,
                        |dialogs| dialogs.help,
                        Help { settings, set_settings, several: !alone },
                    ),
                )
            }
            Sheet::Share => ("Share", drawn(&SHARE, |share| share.draw, self.shared(ctx, side))),
            Sheet::Setup => {
                let setup = self.session(side).setup().clone();
                (
                    "Settings",
                    drawn(&DIALOGS, |dialogs| dialogs.setup, SetupSheet { setup, dispatch }),
                )
            }
            Sheet::Table => {
                ("Everything as tables", self.of_each(|player, side| player.tables_of(side)))
            }
            Sheet::Panels => (
                match self.panels.tab {
                    Tab::Why => "Why did this happen?",
                    tab => tab.word(),
                },
                html! { <>
                    { piece(Tabs { chosen: self.panels.tab, beside: false, dispatch }) }
                    <div role="tabpanel" id="panel" aria-labelledby={format!("tab-{}", self.panels.tab.id())}>
                        { self.of_each(|player, side| player.panel(side)) }
                    </div>
                </> },
            ),
            Sheet::Ask(node) => (
                if alone { "Send a request" } else { "Send a request, in all runs" },
                drawn(&DIALOGS, |dialogs| dialogs.ask, Ask { lab, node, dispatch }),
            ),
            Sheet::Compare => {
                let setup = self.session(side).setup().clone();
                (
                    "Compare with",
                    drawn(&DIALOGS, |dialogs| dialogs.compare, CompareSheet { setup, dispatch }),
                )
            }
            Sheet::Seeds => {
                let story = self.session(side).story().to_string();
                let draw = move || SEEDS.get()(story.clone(), lab, dispatch.clone());
                ("Many seeds", later(vec![&SEEDS], draw))
            }
            Sheet::Break => {
                let session = self.session(side);
                let (setup, run) = (session.setup_now(), session.run_id().name());
                let draw = move || BREAKING.get()(setup.clone(), run.clone(), dispatch.clone());
                ("Break it for me", later(vec![&BREAKING], draw))
            }
            Sheet::Program => {
                let (setup, places) = (self.session(side).setup().clone(), places(&scene));
                let draw = move || PROGRAM.get()(setup.clone(), places.clone(), dispatch.clone());
                ("Program", later(vec![&PROGRAM], draw))
            }
            Sheet::Faults => (
                "Faults of this run",
                drawn(&DIALOGS, |dialogs| dialogs.faults, FaultList { scene, dispatch }),
            ),
            Sheet::More => {
                let selection = self.choice.selection;
                (
                    if alone { "More acts" } else { "More acts, in all runs" },
                    drawn(
                        &DIALOGS,
                        |dialogs| dialogs.more,
                        More { scene, selection, lab, dispatch },
                    ),
                )
            }
            Sheet::Chip(place) => {
                let nodes = scene.nodes.iter().map(|node| node.id.to_string()).collect();
                let chips = &self.views[side].reading.chips;
                let chip = place.and_then(|place| Some((place, chips.get(place)?.clone())));
                let title = if chip.is_some() { "Change an act" } else { "Add an act" };
                let now = self.runs.clock();
                (
                    title,
                    drawn(
                        &DIALOGS,
                        |dialogs| dialogs.chip,
                        ChipForm { chip, nodes, now, lab, dispatch },
                    ),
                )
            }
        };
        dialog(title, &self.dispatch(0), html! { <>{ body }{ self.toasts() }</> })
    }

    /// The same of each run, beside each other where there is room.
    fn of_each(&self, draw: fn(&Player, usize) -> Html) -> Html {
        if self.runs.is_alone() {
            return draw(self, 0);
        }
        html! {
            <div class="compare-each">
                { for self.runs.sides().iter().enumerate().map(|(side, run)| html! {
                    <section class="stack" aria-label={run.name.clone()}>
                        <h2>{ &run.name }</h2>
                        { draw(self, side) }
                    </section>
                }) }
            </div>
        }
    }

    fn tables_of(&self, side: usize) -> Html {
        let view = &self.views[side];
        let (scene, log) = (view.scene.clone(), view.reading.timeline.clone());
        let tables = drawn(
            &DIALOGS,
            |dialogs| dialogs.tables,
            TableSheet { scene, log, dispatch: self.dispatch(side) },
        );
        let (width, height) = view.diagram_size;
        let size = format!("width:{}px;height:{}px", decimal(width, 0), decimal(height, 0));
        html! { <>
            { tables }
            <div class="on-paper" ~style={size}>{ self.diagram(side, true, NodeRef::default()) }</div>
        </> }
    }

    /// What can be shared of a run.
    fn shared(&self, ctx: &Context<Player>, side: usize) -> Share {
        let session = self.session(side);
        let lab = session.lab();
        let scenario = self.scenario.and_then(|id| lab.scenario(id));
        // With another set-up than its own it is no longer the scenario alone.
        let is_own = |scenario: &&Scenario| {
            let own = read_with(scenario.script, &[lab]);
            own.is_ok_and(|own| own.setup == *session.setup())
        };
        let begun = match (scenario.filter(is_own), session.followed()) {
            (Some(scenario), _) => Link::of_scenario(lab, scenario),
            (None, Some(script)) => Link::of_script(script, None),
            (None, None) => Link::new(session.setup().clone()),
        };
        let theme = ctx.props().settings.theme;
        let window = self.playback.window;
        Share {
            whole: Link::of_script(&session.shared(), None),
            look: Look {
                theme: (theme != Theme::Auto).then(|| theme.id().to_string()),
                speed: (!self.keeps_rhythm()).then(|| SPEEDS[self.playback.speed]),
                view: self.sees_side().then(|| self.panels.tab.id().to_string()),
            },
            position: session.position(),
            window: (window, window + self.playback.span()),
            begun,
            title: match scenario {
                Some(scenario) => format!("{}: {}", lab.title, scenario.title),
                None => lab.title.to_string(),
            },
            dispatch: self.dispatch(side),
        }
    }
}
