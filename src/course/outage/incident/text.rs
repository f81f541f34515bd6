//! Writes an incident as an outage file.

use faultline_kit::Setup;
use faultline_sim::{NodeId, msg};

use super::actions::{Operation, operations};
use super::cause::Cause;
use super::changes::Event;
use super::explanation::explain_relief;
use super::fairness::Proof;
use super::story::Story;
use super::wording::{self, CHECKS_LOG, ERRORS_LOG, QUESTION, QUEUE_LOG, RUNBOOK, english};
use super::{DESIGNS, LAB_ID, Level, built_in_design};
use crate::outage::read::LOG_RULES_MAX;
use crate::outage::shift::MILLION;
use crate::outage::{Outage, PlanStep, SystemMap, format_time_of_day, read};

/// The lines that complete a file for the trials, which determine the real budget and need no question.
const TRIAL_ENDING: &str = "budget 120s\nask Why?\nright Yes\nwrong No\nanswer Yes";

/// An incident that is not yet known to be fair.
pub(super) struct Draft {
    pub design: Setup,
    pub map: SystemMap,
    pub level: Level,
    /// The actions, in the order of the file.
    pub operations: Vec<Operation>,
    pub start_minute: u64,
    pub goal_percent: u64,
    pub events: Vec<Event>,
    title: String,
}

impl Draft {
    pub fn new(design: Setup, map: SystemMap, level: Level, number: u32) -> Draft {
        let is_it = |id| {
            built_in_design(design.lab(), id).is_some_and(|it| it.program() == design.program())
        };
        let name =
            DESIGNS.iter().find(|(id, _)| is_it(id)).map_or(msg!("Your design"), |(_, name)| name);
        let title = english(wording::TITLE, &[&name, &(level as u8), &number]);
        Draft {
            operations: operations(&map),
            design,
            map,
            level,
            start_minute: 0,
            goal_percent: 98,
            events: Vec::new(),
            title,
        }
    }

    /// Returns the outage that the trials play.
    pub(crate) fn trial_outage(&self) -> Result<Outage, String> {
        let text = self.write(vec![TRIAL_ENDING.into()]);
        Ok(read(&text, &[self.design.lab()]).map_err(|error| error.message)?.outage.unmonitored())
    }

    /// Returns the complete file. `retrying` has the parts whose retries keep an overload going.
    pub fn finish(&self, cause: &Cause, proof: &Proof, retrying: &[NodeId]) -> String {
        let step = |step: &PlanStep| match *step {
            PlanStep::Wait(seconds) => format!("wait {seconds}s"),
            PlanStep::Action(action) => self.operations[action].label(),
        };
        let steps: Vec<String> = proof.solution.steps.iter().map(step).collect();

        // Draining is free, so counting it here leaves room for the repair of the drained server.
        let actions = cause
            .cure
            .iter()
            .chain(&proof.relief)
            .filter(|it| !matches!(it, Operation::Admit(_)))
            .count()
            .max(1);

        let onset = format_time_of_day(self.start_minute, cause.onset);
        let mut lines = vec![
            format!("hint {}", english(wording::HINT, &[&cause.parts[0], &onset])),
            format!("solution {}", steps.join(" > ")),
            format!("budget {}s", proof.budget_seconds),
            format!(
                "par {}s, {} action{}",
                proof.cost.div_ceil(MILLION),
                actions,
                if actions == 1 { "" } else { "s" }
            ),
            format!("\nask {QUESTION}"),
        ];

        let reply = |story: Story, part: NodeId| match story {
            Story::BadSetting if retrying.contains(&part) => {
                Some(english(wording::ONLY_RETRIES, &[&part]))
            }
            Story::Overload if proof.bottleneck == Some(part) => {
                Some(english(wording::ONLY_OVERLOAD, &[&part]))
            }
            _ => story.rebuttal(part),
        };
        for story in Story::ALL {
            for part in self.map.parts.iter().filter(|it| story.fits(it)).map(|it| it.id) {
                if story == cause.story && cause.parts.contains(&part) {
                    lines.push(format!("right {}", story.choice(part)));
                } else {
                    lines.push(format!("wrong {}", story.choice(part)));
                    lines.extend(reply(story, part).map(|text| format!("but {text}")));
                }
            }
        }

        lines.push(format!(
            "answer {} {}",
            english(wording::ONSET, &[&onset]),
            cause.explanation.join(" ")
        ));

        lines.extend(explain_relief(self, proof, retrying).map(|text| format!("answer {text}")));
        self.write(lines)
    }

    /// Returns the file with these lines between the fault and the actions.
    fn write(&self, verdict: Vec<String>) -> String {
        let mut lines = vec![format!(
            "outage {}\nminutes 8\nlab {LAB_ID} seed={}",
            self.title, self.design.seed
        )];
        lines.extend(
            self.design.program().unwrap_or_default().lines().map(|line| format!("| {line}")),
        );

        lines.push(format!(
            "clock {}\ngoal {}%\n",
            format_time_of_day(self.start_minute, 0),
            self.goal_percent
        ));

        lines.push(RUNBOOK.into());
        let parts = || self.map.parts.iter().filter(|part| !part.is_users());
        let errors =
            parts().map(|part| format!("log {0} errors above 3: {0}: {ERRORS_LOG}", part.id));
        let queues = parts()
            .filter(|part| part.is_server())
            .map(|part| format!("log {0} waiting above 15: {0}: {QUEUE_LOG}", part.id));
        let checks = parts().filter(|it| Story::MisledCheck.fits(it)).filter_map(|part| {
            let servers = self.map.part(*part.callees.first()?)?.replicas.len();
            Some(format!("log {0} in rotation below {servers}: {0}: {CHECKS_LOG}", part.id))
        });

        lines.extend(checks.chain(errors).chain(queues).take(LOG_RULES_MAX));
        lines.push(String::new());
        lines.extend(self.events.iter().map(|(at, action)| format!("{at}s {action}")));
        lines.push(String::new());
        lines.extend(verdict);
        lines.extend(self.operations.iter().flat_map(|it| it.lines(&self.map)));
        lines.join("\n") + "\n"
    }
}
