//! Parses an outage file. Its script lines go to the script parser first, and then its keyword lines are parsed.

mod layout;
mod script;

use faultline_kit::{Lab, Setup, catalogue};
use faultline_play::script::{Line, ScriptError, change_setup, lab_named, suggest, values};
use faultline_sim::{Ppm, Scene, Time};

use super::plan::{is_same_label, parse_whole_seconds};
use super::{
    ActionNote, Briefing, Counterfactual, IncidentReport, LogRule, OperatorAction, Outage,
    OutageChart, OutageMetric, Par, Plan,
};
use crate::hint::Hint;
use script::{KeywordLine, split_outage_lines};

/// The keywords that begin an outage line, as opposed to a script line.
const KEYWORDS: [&str; 39] = [
    "outage",
    "minutes",
    "seed",
    "seeds",
    "homework",
    "released",
    "clock",
    "goal",
    "budget",
    "hold",
    "alert",
    "runbook",
    "chart",
    "mark",
    "log",
    "action",
    "takes",
    "do",
    "solution",
    "attempt",
    "hint",
    "look",
    "ask",
    "right",
    "wrong",
    "but",
    "answer",
    "otherwise",
    "change",
    "replace",
    "source",
    "fact",
    "model",
    "learn",
    "par",
    "show",
    "dashboard",
    "on",
    "about",
];

/// Maximum number of charts on all dashboards together.
const CHARTS_MAX: usize = 36;
pub(super) const ACTIONS_MAX: usize = 200;
pub(super) const LOG_RULES_MAX: usize = 48;
const SEEDS_MAX: u64 = 20;

/// Maximum number of `solution` and `attempt` lines combined. Checking an outage plays the plan of each such line.
const PLANS_MAX: usize = 20;

/// The default error budget: 99.9 % availability allows 43 minutes of outage a month. One simulated second is displayed
/// as one minute.
const DEFAULT_BUDGET_SECONDS: u64 = 43;

/// Parses an outage file that uses any of `labs`.
pub(crate) fn read(text: &str, labs: &[&'static Lab]) -> Result<OutageFile, ScriptError> {
    let parts = split_outage_lines(text, labs)?;
    let at_lab = |message| ScriptError::new(parts.lab_line, 1, message);
    let mut run = parts.setup.start().map_err(at_lab)?;
    while run.next_at() == Some(Time::ZERO) {
        run.skip();
    }

    let mut file = OutageFile::new(parts.setup, parts.hidden_lines, run.scene());
    for entry in &parts.keyword_lines {
        let located = |message| ScriptError::new(entry.line, entry.column, message);
        file.read_entry(entry).map_err(located)?;
    }

    // A plan may name an action that is defined below it.
    for entry in
        parts.keyword_lines.iter().filter(|it| matches!(it.keyword, "solution" | "attempt"))
    {
        let located = |message| ScriptError::new(entry.line, entry.column, message);
        file.read_plan(entry).map_err(located)?;
    }

    file.check_layout()?;
    file.finish().map_err(|message| ScriptError::new(1, 1, message))
}

/// The contents of an outage file: the outage, its metadata and the question about its cause.
pub(crate) struct OutageFile {
    pub outage: Outage,
    pub briefing: Briefing,
    pub par: Option<Par>,
    /// The labels of the actions that do not count against par.
    pub free_actions: Vec<String>,
    /// The initial scene, against which the names of metrics are validated.
    scene: Scene,
    pub title: String,
    pub minutes: u64,
    pub seed_from_name: bool,
    /// The question about the cause, with its line.
    pub question: Option<(usize, String)>,
    pub choices: Vec<CauseChoice>,
    pub answer: Vec<String>,
}

/// One possible answer to the question about the cause.
pub(crate) struct CauseChoice {
    pub line: usize,
    pub is_right: bool,
    pub text: String,
    pub feedback: Option<String>,
}

impl OutageFile {
    fn new(setup: Setup, hidden: Vec<Line>, scene: Scene) -> OutageFile {
        let outage = Outage {
            counterfactual: Counterfactual { line: 0, text: String::new(), setup: setup.clone() },
            setup,
            start_minute: 9 * 60,
            availability_goal: Ppm::percent(95),
            budget_seconds: DEFAULT_BUDGET_SECONDS,
            hold_seconds: 5,
            extra_seeds: 0,
            alert: String::new(),
            runbook: Vec::new(),
            charts: Vec::new(),
            log_rules: Vec::new(),
            hidden_lines: hidden,
            actions: Vec::new(),
            solutions: Vec::new(),
            failing_plans: Vec::new(),
            hints: Vec::new(),
            report: IncidentReport::default(),
        };

        OutageFile {
            outage,
            briefing: Briefing::default(),
            par: None,
            free_actions: Vec::new(),
            scene,
            title: String::new(),
            minutes: 0,
            seed_from_name: false,
            question: None,
            choices: Vec::new(),
            answer: Vec::new(),
        }
    }

    fn read_entry(&mut self, entry: &KeywordLine) -> Result<(), String> {
        let outage = &mut self.outage;
        let line = entry.line;
        let text = entry.text.clone();

        match entry.keyword {
            "outage" if self.title.is_empty() => self.title = text,
            "outage" => return Err("a file holds one outage".into()),
            "minutes" => self.minutes = values::whole(&text)?,
            "seed" if text.to_lowercase().contains("name") => self.seed_from_name = true,
            "seed" => {
                return Err("expected `seed from name`; a number belongs in the `lab` line".into());
            }
            "seeds" => match values::whole(&text)? {
                seeds @ 1..=SEEDS_MAX => outage.extra_seeds = seeds,
                _ => return Err(format!("expected 1 to {SEEDS_MAX} seeds")),
            },
            "clock" => outage.start_minute = parse_time_of_day(&text)?,
            "goal" => match values::share(&text, "%")? {
                goal if goal > Ppm::percent(50) => outage.availability_goal = goal,
                _ => return Err("expected a goal above 50%, such as `goal 95%`".into()),
            },
            "budget" => outage.budget_seconds = parse_whole_seconds(&text)?,
            "hold" => outage.hold_seconds = parse_whole_seconds(&text)?,
            "par" if is_same_label(&text, "free") => self.read_action_line(entry)?,
            "par" => self.par = Some(Par::read(&text)?),
            "show" | "dashboard" | "on" | "about" => self.read_layout_line(entry)?,
            "alert" => outage.alert = text,
            "runbook" => outage.runbook.push(text),
            "chart" | "mark" | "log" | "look" => self.read_monitoring_line(entry)?,
            "action" | "takes" | "do" => self.read_action_line(entry)?,
            "hint" => outage.hints.push(Hint { line, text, spotlight: Vec::new() }),
            "ask" if self.question.is_none() => self.question = Some((line, text)),
            "ask" => return Err("an outage has one question, about its cause".into()),
            "right" | "wrong" => {
                let is_right = entry.keyword == "right";
                self.choices.push(CauseChoice { line, is_right, text, feedback: None });
            }
            "but" => {
                self.choices
                    .last_mut()
                    .ok_or_else(|| missing_parent_error(entry, "wrong"))?
                    .feedback = Some(text)
            }
            "answer" => self.answer.push(text),
            "otherwise" => {
                outage.counterfactual.line = line;
                outage.counterfactual.text = text;
            }
            "change" => change_setup(&mut outage.counterfactual.setup, &text)?,
            "replace" => apply_replacement(&mut outage.counterfactual.setup, &text)?,
            "source" => outage.report.source = Some(parse_report_source(&text)?),
            "fact" => outage.report.facts.push(text),
            "model" => outage.report.model_differences.push(text),
            "learn" => outage.report.labs.extend(parse_lab_ids(&text)?),
            _ => {}
        }
        Ok(())
    }

    /// Reads a line about the charts or the logs.
    fn read_monitoring_line(&mut self, entry: &KeywordLine) -> Result<(), String> {
        let outage = &mut self.outage;
        let line = entry.line;

        match entry.keyword {
            "chart" => {
                let (title, metric) = split_at_colon(entry, "chart Failed requests: failed")?;
                let figure = OutageMetric::read(metric, &outage.setup, &self.scene)?;
                let chart = OutageChart { line, title: title.into(), figure, mark: None };
                push_within_limit(&mut outage.charts, chart, CHARTS_MAX, "charts")
            }
            "mark" => {
                let (value, label) = split_at_colon(entry, "mark 300: timeout")?;
                let chart =
                    outage.charts.last_mut().ok_or_else(|| missing_parent_error(entry, "chart"))?;
                chart.mark = Some((values::whole(value)?, label.into()));
                Ok(())
            }
            "log" => {
                let example = "log d1 in the queue above 20: db: {} calls are waiting";
                let (condition, text) = split_at_colon(entry, example)?;
                let condition = condition.to_lowercase();
                let above = condition.rsplit_once(" above ");
                let Some((metric, threshold)) = above.or(condition.rsplit_once(" below ")) else {
                    return Err(format!("expected `above` or `below`, as in `{example}`"));
                };

                let rule = LogRule {
                    line,
                    metric: OutageMetric::read(metric, &outage.setup, &self.scene)?,
                    is_above: above.is_some(),
                    threshold: values::whole(threshold.trim_end_matches(['%', ' ']))?,
                    text: text.into(),
                };
                push_within_limit(&mut outage.log_rules, rule, LOG_RULES_MAX, "log rules")
            }
            _ => {
                let (title, text) =
                    split_at_colon(entry, "look Failed requests: When did it begin?")?;
                let chart = outage.charts.iter().find(|chart| is_same_label(&chart.title, title));
                let Some(chart) = chart else {
                    return Err(format!("there is no `chart {title}` above this line"));
                };
                let spotlight = vec![chart.title.clone()];
                outage.hints.push(Hint { line, text: text.into(), spotlight });
                Ok(())
            }
        }
    }

    /// Reads a line of an operator's action.
    fn read_action_line(&mut self, entry: &KeywordLine) -> Result<(), String> {
        let actions = &mut self.outage.actions;
        if entry.keyword == "action" {
            if actions.iter().any(|action| is_same_label(&action.label, &entry.text)) {
                return Err(format!("there is already an action `{}`", entry.text));
            }
            let label = entry.text.trim_end_matches('.').to_string();
            let action =
                OperatorAction { line: entry.line, label, duration_seconds: 2, lines: Vec::new() };
            self.briefing.actions.push(ActionNote::default());
            return push_within_limit(actions, action, ACTIONS_MAX, "actions");
        }

        let action = actions.last_mut().ok_or_else(|| missing_parent_error(entry, "action"))?;
        match entry.keyword {
            "par" => self.free_actions.push(action.label.clone()),
            "takes" => action.duration_seconds = parse_whole_seconds(&entry.text)?,
            _ => action.lines.extend(entry.script_lines.iter().cloned()),
        }
        Ok(())
    }

    fn read_plan(&mut self, entry: &KeywordLine) -> Result<(), String> {
        let Outage { actions, solutions, failing_plans: attempts, .. } = &mut self.outage;
        if solutions.len() + attempts.len() == PLANS_MAX {
            return Err(format!("an outage has at most {PLANS_MAX} solutions and attempts"));
        }
        let plan = Plan { line: entry.line, ..Plan::read(&entry.text, actions)? };
        if entry.keyword == "solution" { solutions } else { attempts }.push(plan);
        Ok(())
    }

    fn finish(self) -> Result<OutageFile, &'static str> {
        let outage = &self.outage;
        let right = self.choices.iter().filter(|choice| choice.is_right).count();
        let missing = [
            (
                outage.alert.is_empty(),
                "the outage needs an `alert` with the text of the pager message",
            ),
            (outage.charts.is_empty(), "the outage needs a chart: `chart Failed requests: failed`"),
            (outage.actions.len() < 2, "the outage needs at least two `action` lines"),
            (self.question.is_none(), "the outage needs a question: `ask What caused the outage?`"),
            (right == 0, "the question needs a `right` choice"),
            (right == self.choices.len(), "the question needs at least one `wrong` choice"),
            (self.answer.is_empty(), "the question needs an `answer`, which explains the cause"),
            (
                outage.has_counterfactual() == (outage.counterfactual.setup == outage.setup),
                "a better design needs `otherwise`, followed by a `change` or a `replace` that prevents the outage",
            ),
        ];

        match missing.into_iter().find(|(is_missing, _)| *is_missing) {
            Some((_, message)) => Err(message),
            None => Ok(self),
        }
    }
}

fn missing_parent_error(entry: &KeywordLine, parent: &str) -> String {
    format!("`{}` belongs to the `{parent}` above it, and there is none", entry.keyword)
}

fn push_within_limit<T>(
    list: &mut Vec<T>,
    item: T,
    max: usize,
    plural: &str,
) -> Result<(), String> {
    if list.len() == max {
        return Err(format!("an outage has at most {max} {plural}"));
    }
    list.push(item);
    Ok(())
}

/// Splits a line's text at its first colon.
fn split_at_colon<'a>(entry: &'a KeywordLine, example: &str) -> Result<(&'a str, &'a str), String> {
    let halves = entry.text.split_once(':').map(|(before, after)| (before.trim(), after.trim()));
    halves
        .filter(|(before, after)| !before.is_empty() && !after.is_empty())
        .ok_or_else(|| format!("expected two parts with a `:` between them, as in `{example}`"))
}

/// Parses `02:19` into minutes since midnight.
fn parse_time_of_day(text: &str) -> Result<u64, String> {
    let number = |part: &str, limit| part.trim().parse::<u64>().ok().filter(|it| *it < limit);
    let minutes = text
        .split_once([':', '.', 'h'])
        .and_then(|(hours, minutes)| Some(number(hours, 24)? * 60 + number(minutes, 60)?));
    minutes.ok_or_else(|| format!("expected a time of day such as `02:19`, not `{text}`"))
}

fn apply_replacement(setup: &mut Setup, text: &str) -> Result<(), String> {
    let Some(program) = setup.program() else {
        return Err("this lab has no text to replace; use `change NAME=VALUE`".into());
    };
    let Some((old, new)) = text.split_once("=>").filter(|(old, _)| !old.trim().is_empty()) else {
        return Err("expected `replace OLD => NEW`".into());
    };
    if !program.contains(old.trim()) {
        return Err(format!("`{}` is not in the text of the system", old.trim()));
    }

    setup.set_program(&program.replace(old.trim(), new.trim()))?;
    setup.start().map(drop)
}

/// Parses a title and a URL. Only web URLs are accepted, because the debrief displays the URL as a link.
fn parse_report_source(text: &str) -> Result<(String, String), String> {
    let is_url = |word: &&str| word.starts_with("https://") || word.starts_with("http://");
    let Some(url) = text.split(' ').find(is_url) else {
        return Err("expected the report's title and its URL, which begins with `https://`".into());
    };
    let title = text.replace(url, "");
    let title = title.trim_matches([' ', ':', ',']);
    Ok((if title.is_empty() { url } else { title }.into(), url.into()))
}

fn parse_lab_ids(text: &str) -> Result<Vec<&'static str>, String> {
    let names = text.split(',').map(str::trim).filter(|name| !name.is_empty());
    // A page built for a single lab does not know the other labs, so it omits their links.
    let is_single_lab_page = catalogue::listing().len() == 1;
    let labs = names.map(|name| lab_named(name).map(|lab| lab.id));
    labs.filter(|lab| lab.is_ok() || !is_single_lab_page).collect()
}

/// Returns the message for a line that begins with an unknown word.
fn unknown_keyword_error(word: &str) -> String {
    if ["users", "balancer", "service", "cache", "queue", "database"].contains(&word) {
        return format!(
            "a line of a design begins with a bar: write `| {word} …` below `lab system`"
        );
    }

    match suggest::nearest_match(word, KEYWORDS.into_iter().chain(["lab"])) {
        Some(near) => format!("`{word}` is not an outage keyword; did you mean `{near}`?"),
        None if suggest::action_verbs().any(|verb| verb == word) => {
            format!(
                "write a time before `{word}` to make it a hidden fault, or `do` to make it part of an action"
            )
        }
        None => format!(
            "`{word}` is not an outage keyword; a line begins with a time, `lab`, or one of {}",
            KEYWORDS.join(", ")
        ),
    }
}
