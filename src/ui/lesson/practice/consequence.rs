//! Plays what follows from a decision: the correct run, alone or beside the run with the mistake.

use std::rc::Rc;

use yew::prelude::*;

use faultline_controller::{Environment, Host, HostOptions, Sender};
use faultline_course::lesson::{Listed, Spotlight};
use faultline_course::practice::{BugEffect, PracticeQuestion, VisibleHarm};
use faultline_kit::words::capitalized;
use faultline_play::Session;
use faultline_play::analysis::compare::{ComparisonKind, ComparisonRequest};
use faultline_sim::language::translate;
use faultline_sim::{Time, tr};

use crate::allowed::AllowedActions;
use crate::chunk::lazy_view;
use crate::host::{HostRef, PageHost};
use crate::lesson::LessonProps;
use crate::player::{self, COMPARE, OpenRequest, PlayerUrl};
use crate::state::PlaybackMsg;
use crate::widgets::Icon;

#[derive(Clone, Properties, PartialEq)]
pub struct ConsequenceProps {
    pub page: LessonProps,
    pub question: PracticeQuestion,
    pub end: Time,
    /// Whether the run with the mistake plays too.
    pub shows_mistake: bool,
    /// Whether the learner has made that mistake.
    pub is_own: bool,
    pub menu: Html,
}

/// The host of the runs.
struct Replay {
    props: ConsequenceProps,
    /// The mistake's harm, if its run plays too.
    harm: Option<VisibleHarm>,
}

#[component]
pub fn Consequence(props: &ConsequenceProps) -> Html {
    let replay = use_memo((), |()| Replay {
        props: props.clone(),
        harm: if props.shows_mistake { props.question.visible_harm() } else { None },
    });

    let host = Some(HostRef(replay.clone()));
    let LessonProps { lab, settings, set_settings, .. } = props.page.clone();
    let PracticeQuestion { script, mistake, step, time, .. } = &props.question;
    if replay.harm.is_none() {
        let query = vec![("script".into(), script.to_string()), ("at".into(), step.to_string())];
        return player::render_lab(
            PlayerUrl { id: lab.id.into(), query, labs: vec![lab], notices: Vec::new() },
            settings,
            set_settings,
            host,
        );
    }

    let setups = [mistake.seeded_into(script).setup, script.setup.clone()];
    let mut request = ComparisonRequest {
        kind: ComparisonKind::Runs,
        at: Some(*time),
        ..ComparisonRequest::of_setups(script, &setups)
    };
    request.parts.iter_mut().zip(props.names()).for_each(|(part, name)| part.name = name.into());

    let request = OpenRequest::Comparison(Box::new(request));
    lazy_view(vec![&COMPARE], move || {
        player::render_player(
            String::new(),
            request.clone(),
            settings.clone(),
            set_settings.clone(),
            host.clone(),
        )
    })
}

impl ConsequenceProps {
    fn names(&self) -> [&'static str; 2] {
        [
            if self.is_own { tr!("Deciding like you") } else { tr!("With the mistake") },
            tr!("Deciding correctly"),
        ]
    }
}

impl Replay {
    /// Returns when the runs stop: at the harm, of which a later picture may show nothing.
    fn stop_time(&self) -> Time {
        self.harm.map_or(self.props.end, |it| it.time.min(self.props.end))
    }
}

impl Host for Replay {
    fn options(&self) -> HostOptions {
        let start = self.props.question.time;
        let end = self.stop_time();
        let soon = Time((3 * start.0 + end.0) / 4);
        HostOptions { excerpt: Some([start, soon, end]), ..HostOptions::for_replay() }
    }

    fn on_start(&self, send: Sender, _: &mut Session, _: Environment) {
        send(PlaybackMsg::SetPlaying(true).into());
    }
}

impl PageHost for Replay {
    fn behaviour(self: Rc<Self>) -> Rc<dyn Host> {
        self
    }

    fn allowed_actions(&self) -> AllowedActions {
        AllowedActions::NONE
    }

    fn spotlight(&self, _: &Session) -> Spotlight {
        Spotlight { nodes: vec![self.props.question.facts.me], ..Spotlight::default() }
    }

    fn lesson(&self) -> Option<(&'static Listed, Html)> {
        Some((self.props.page.exercise, self.props.menu.clone()))
    }

    fn marks(&self) -> Vec<(Time, String)> {
        let harm = self.harm.map(|_| (self.stop_time(), tr!("The harm").into()));
        [(self.props.question.time, tr!("Your decision").into())].into_iter().chain(harm).collect()
    }

    fn render_stages(&self, stage: &dyn Fn(usize) -> Html, now: Time) -> Option<Html> {
        let mistake = self.props.question.mistake;
        let node = self.props.page.lab.node_in_sentence(self.props.question.facts.me);
        let Some(visible) = self.harm else {
            return Some(html! {
                <>
                    <p class="say">{ tr!("This is how the run goes on if {node} decides correctly.") }</p>
                    { stage(0) }
                </>
            });
        };

        let (condition, harm) = translate(mistake.harm).trim_end_matches('*').split_once('*')?;
        let verdicts = match visible.harm {
            BugEffect::Worse { with, without } => [with, without].map(|value| {
                tr!("{label}: {value}", label = capitalized(translate(mistake.measure)))
            }),
            _ => [capitalized(harm), translate(mistake.otherwise).into()],
        };

        let sides = self
            .props
            .names()
            .into_iter()
            .zip(verdicts)
            .zip([Icon::Cross, Icon::Check])
            .enumerate();
        let sides = sides.map(|(side, ((name, verdict), icon))| {
            (
                name,
                html! {
                    <>
                        <p class={classes!("fate", (now < self.stop_time()).then_some("pending"))}>
                            { icon.html() }{ verdict }
                        </p>
                        { stage(side) }
                    </>
                },
            )
        });

        Some(html! {
            <>
                <p class="say">{ condition }<span class="is-fault">{ harm }</span></p>
                <p class="subtitle">{ tr!("The two runs differ only in how {node} decides.") }</p>
                <BothRuns sides={sides.into_iter().collect::<Vec<_>>()} />
            </>
        })
    }
}

#[derive(Properties, PartialEq)]
struct BothRunsProps {
    sides: Vec<(&'static str, Html)>,
}

/// Shows two runs beside each other or, on a narrow screen, one at a time.
#[component]
fn BothRuns(BothRunsProps { sides }: &BothRunsProps) -> Html {
    let chosen = use_state(|| 0);
    let switch = sides.iter().enumerate().map(|(side, (name, _))| {
        let choose = chosen.setter();
        html! {
            <button type="button" aria-pressed={(side == *chosen).to_string()} onclick={move |_| choose.set(side)}>
                { *name }
            </button>
        }
    });

    html! {
        <div class="both-runs">
            <div class="segments">{ for switch }</div>
            for (side, (name, body)) in sides.iter().enumerate() {
                <section
                    class={classes!((side == *chosen).then_some("shown"))}
                    data-side={side.to_string()}
                    aria-label={*name}
                >
                    <h2>{ *name }</h2>{ body.clone() }
                </section>
            }
        </div>
    }
}
