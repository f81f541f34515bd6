//! Lists the texts for translators that no macro marks: those in a lab's declarations and files, and in shared tables.

use std::collections::BTreeSet;

use faultline_kit::headline::{Entry, HeadlineFile};
use faultline_kit::{Lab, LabelKey, Run, Setup};
use faultline_rulebook::reasons;
use faultline_sim::language::{Message, in_english};
use faultline_sim::reading::COMMON;
use faultline_sim::{Reading, ReadingKind};

use crate::explain::headline::{GENERAL_HEADLINES, audience_messages};
use crate::explain::names::words::TIMER_CONTEXT;
use crate::explain::walk::{USER_SENTENCES, sentence_lines};
use crate::script::{Action, comments, read_with};
use crate::story::Story;

/// Units that are the same in every language.
const SYMBOLS: [&str; 6] = ["ms", "µs", "s", "/s", "ppm", "kB"];

/// The names of the labs' timers, without ids.
const TIMER_NAMES: &str = "\
    again alarm answer arrival ask back backoff beat check collect coordinator deadline decide \
    disk-write election fail fixed give-up grace greet guess heartbeat heartbeat-call indirect \
    look message-to-itself next ok order overdue own packing page patience pause pay period ping \
    poll primary publish ray read read-again ready rebuild recovered reply restart retry save \
    scrub send ship ship-again shop silence silent sleep spread start step suspect sweep sync talk \
    think tick timeout transfer up visibility visit vote-call wait wake work write write-again";

/// Returns the texts of a lab that the page shows, except its lessons, challenges, outages and rules.
pub fn of_lab(lab: &'static Lab) -> Vec<Message> {
    let mut list = List::default();
    list.add(lab.title, "title of the lab");
    list.add(lab.section, "section of the course");
    list.add(lab.tagline, "tagline on the lab's tile");
    list.add(lab.summary, "summary of the lab");
    list.add_labels(lab);

    for line in sentence_lines(lab) {
        let Some([one, several]) = line.forms else { continue };
        let note = format!("headline for rule {rule}", rule = line.rule);
        let message = Message::new(one, &note);
        list.0.push(if one == several { message } else { message.with_plural(several) });
    }

    in_english(|| {
        list.add_story(&Story::of(lab));
        list.0.extend(headlines(lab.headlines, lab.readings));
        if let Ok(run) = Setup::new(lab, 1).start() {
            list.add_run(run.as_ref());
        }
        list.add_scenarios(lab);
    });

    list.add_settings(lab);
    list.add_definitions(lab);
    list.add_metrics(lab.readings);
    list.finish()
}

/// Returns the explanations in a lab's `rules.txt`.
pub fn of_rules(lab: &Lab) -> Vec<Message> {
    let mut list = List::default();
    let reasons = reasons::parse(lab.rules).unwrap_or_default();
    for rule in lab.rulebook().rules {
        let name = &rule.name;
        list.add(&rule.say, &format!("rule {name}: what the node does, without a subject"));
        list.add(&rule.why, &format!("rule {name}: its purpose"));
        for reason in
            reasons.iter().filter(|it| it.rule == name && it.plain_placeholders().is_some())
        {
            list.add(reason.template, &format!("rule {name}: why it fired"));
        }
    }
    list.finish()
}

/// Returns the texts that belong to no lab: the general headlines, the nouns for users and the timers.
pub fn shared() -> Vec<Message> {
    let (mut about_users, others): (Vec<_>, Vec<_>) = headlines(GENERAL_HEADLINES, &[])
        .into_iter()
        .partition(|it| it.english.contains("{audience}"));
    about_users.extend(USER_SENTENCES.map(|it| Message::new(it, "headline of a moment")));

    let mut list = List([others, audience_messages(&about_users)].concat());
    list.add_metrics(COMMON);
    for name in TIMER_NAMES.split(' ') {
        list.0.push(Message::new(name, "as in “the {timer} timer”").in_context(TIMER_CONTEXT));
    }
    list.finish()
}

fn headlines(file: &'static str, readings: &'static [Reading]) -> Vec<Message> {
    HeadlineFile::cached(file, readings).entries.iter().flat_map(Entry::messages).collect()
}

#[derive(Default)]
struct List(Vec<Message>);

impl List {
    fn add(&mut self, english: &str, note: &str) {
        if english.contains(char::is_alphabetic) && !SYMBOLS.contains(&english) {
            self.0.push(Message::new(english, note));
        }
    }

    fn add_keyword(&mut self, keyword: &str, note: &str) {
        self.add(&keyword.replace('-', " "), note);
    }

    fn add_labels(&mut self, lab: &Lab) {
        for (key, label) in lab.keyed_labels() {
            let note = match key {
                LabelKey::Node(_) => {
                    "name of a node, as `Label | form within a sentence`; {0} is its number".into()
                }
                LabelKey::Done(_) => {
                    "clause that tells an action; {0} is the node, and the others are values".into()
                }
                LabelKey::Metric(_) => "name of a metric".into(),
                LabelKey::Choice(setting, _) => format!("choice of the setting {setting}"),
                _ => "label of an action; {0} is the node, and {1} and {2} are values".into(),
            };
            self.add(label, &note);
        }
    }

    fn add_story(&mut self, story: &Story) {
        self.add(story.figure.title, "name of the story's figure");
        self.add(story.problem, "opening of the story: the problem");
        self.add(story.mechanism, "opening of the story: the mechanism");
        if let Some([one, several]) = story.figure.noun {
            self.0.push(Message::new(one, "follows the story's figure").with_plural(several));
        }

        for side in story.questions.iter().flat_map(|it| &it.sides) {
            self.add(side.phrase, "name of a compared run; it also follows a number in a sentence");
        }

        for part in &story.parts {
            self.add(part.result.unwrap_or_default(), "short label of a press's result");
            self.add(part.label, "main button");
            self.add(&part.waiting_label().unwrap_or_default(), "main button");
            for caption in &part.captions {
                self.add(&caption.text, "stop of the story; use the words of the lab's picture");
            }
        }
    }

    fn add_run(&mut self, run: &dyn Run) {
        for metric in run.metrics() {
            if !SYMBOLS.contains(&metric.unit) && !metric.name.contains(metric.unit) {
                self.add(metric.unit.trim_end_matches('s'), "unit after the number 1");
            }
        }

        for kind in run.kinds() {
            self.add(
                &crate::explain::names::labels::message_kind_label(kind).text,
                "short label of a kind of message",
            );
        }
    }

    fn add_scenarios(&mut self, lab: &'static Lab) {
        for scenario in lab.scenarios {
            self.add(scenario.group, "heading of a group of scenarios");
            self.add(scenario.title, "title of a scenario");
            self.add(scenario.shows, "what the scenario shows");
            let mut captions = comments(scenario.script);
            for line in read_with(scenario.script, &[lab]).into_iter().flat_map(|it| it.lines) {
                if let Action::Say(text) = line.act {
                    captions.push((line.number, text));
                }
            }

            captions.sort();
            captions.iter().for_each(|(_, text)| self.add(text, "caption in the scenario"));
        }

        lab.studies.iter().for_each(|it| self.add(it.title, "title of an experiment"));
        lab.formulas.iter().for_each(|it| self.add(it.name, "label of a theoretical curve"));
    }

    fn add_settings(&mut self, lab: &Lab) {
        for param in lab.params {
            self.add(param.label, "label of a setting");
            self.add(param.unit, "unit after a number");
            if let Some(unit) = crate::explain::names::labels::singular_unit(param) {
                self.add(unit, "unit after the number 1");
            }
            self.add(param.meaning, "help for the setting");
            for choice in param.choices {
                self.add_keyword(choice, &format!("choice of the setting “{}”", param.label));
            }
        }

        for variant in lab.variants {
            self.add_keyword(variant.name, "name of a variant of the protocol");
            self.add(variant.what, "how the variant differs");
            for witness in variant.witnesses {
                self.add_keyword(witness.flaw, "name of a flaw in the variant");
                self.add(witness.shows, "what goes wrong in the variant");
            }
        }
    }

    fn add_metrics(&mut self, readings: &[Reading]) {
        for metric in readings.iter().filter(|it| it.kind == ReadingKind::Metric) {
            self.add(metric.name, "name of a metric");
            self.add(metric.unit.symbol(), "unit after a number");
        }
    }

    fn add_definitions(&mut self, lab: &Lab) {
        for property in lab.invariants.iter().copied().chain(lab.goals().map(Into::into)) {
            self.add_keyword(property.name, "name of a property that is checked");
            self.add(property.means, "the property");
        }
        for selector in lab.all_selectors() {
            self.add_keyword(selector.name, "word that selects a node");
            self.add(selector.means, "the node that it selects");
        }

        for action in lab.commands.iter().chain(lab.faults) {
            if lab.label(LabelKey::Action(action.keyword())).is_none() {
                self.add_keyword(action.keyword(), "name of a command or a fault");
            }
            self.add(action.means, "help for a command or a fault; keep the words in capitals");
        }

        for promise in lab.promises {
            self.add(promise.challenge, "what the fault search tries to do");
            self.add(promise.failure_description, "clause: the failure that it found");
        }
    }

    /// Returns the messages without repetitions.
    fn finish(mut self) -> Vec<Message> {
        let mut seen = BTreeSet::new();
        self.0.retain(|message| seen.insert(message.fingerprint()));
        self.0
    }
}
