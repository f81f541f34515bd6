//! `faultline labs`: lists the labs, or describes one of them.

use std::io::{self, Write};

use faultline_sim::{Reading, ReadingKind};
use serde::Serialize;

use faultline_kit::catalogue;
use faultline_kit::{Definition, Lab, VariantKind};
use faultline_play::script::{ACTS, VERDICTS, lab_named};

use super::vocabulary::Vocabulary;
use super::{ExitStatus, LabsArgs};

pub(super) fn list_labs(args: &LabsArgs, out: &mut impl Write) -> io::Result<ExitStatus> {
    let shown: Vec<&Lab> = match &args.lab {
        None => catalogue::labs(),
        Some(name) => match lab_named(name) {
            Ok(lab) => catalogue::find(lab.id).into_iter().collect(),
            Err(error) => {
                eprintln!("{error}");
                return Ok(ExitStatus::InvalidInput);
            }
        },
    };

    if args.json {
        let labs = shown
            .into_iter()
            .map(|lab| LabEntry::new(lab, args.lab.is_some().then(|| Vocabulary::of(lab))))
            .collect();
        serde_json::to_writer_pretty(
            &mut *out,
            &Catalogue { labs, inputs: definition_entries(ACTS) },
        )?;
        writeln!(out)?;
    } else if args.lab.is_some() {
        shown.into_iter().try_for_each(|lab| print_lab(lab, out))?;
    } else {
        for lab in shown {
            writeln!(out, "{:<12} {}: {}", lab.id, lab.title, lab.summary)?;
        }
        print_definitions(out, "Actions, the same in every lab", ACTS)?;
        print_definitions(
            out,
            "Verdicts, for `expect`, `when` and `every` in every lab",
            VERDICTS,
        )?;
        writeln!(out, "\n`faultline labs LAB` shows the details of one lab.")?;
    }
    Ok(ExitStatus::Success)
}

fn print_lab(lab: &'static Lab, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "{}: {}", lab.title, lab.summary)?;
    writeln!(out, "\nParameters (`lab {} NAME=VALUE …`):", lab.id)?;
    for param in lab.params {
        let (least, greatest) = param.range;
        let live = if param.live { "; `set` may change it" } else { "" };
        let name = param.name;
        let default = param.default;
        let default = param.text(default);
        match param.choices {
            [] => writeln!(out, "  {name:<24} {least} to {greatest}, default {default}{live}")?,
            words => {
                writeln!(out, "  {name:<24} {}; default {default}{live}", words.join(" | "))?;
            }
        }

        writeln!(out, "  {:24} {}", "", param.meaning)?;
    }

    writeln!(out, "\nVariants:")?;
    for variant in lab.variants {
        writeln!(out, "  {:<24} {}", variant.name, variant.what)?;
    }
    Vocabulary::of(lab).print(out)?;
    print_definitions(out, "Invariants", lab.invariants)?;
    print_definitions(out, "Goals", lab.goals())?;
    print_definitions(out, "Node selectors", lab.all_selectors())?;
    print_readings(
        out,
        "Metrics (`expect METRIC > NUMBER`, `--measure METRIC`)",
        lab,
        ReadingKind::Metric,
    )?;
    print_readings(
        out,
        "Facts, which work like metrics but are not charted",
        lab,
        ReadingKind::Fact,
    )?;
    print_definitions(out, "Commands", lab.commands)?;
    print_definitions(out, "Lab-specific faults", lab.faults)?;
    writeln!(out, "\nRules:")?;

    for rule in &lab.rulebook().rules {
        writeln!(out, "  {:<24} {}", rule.name, rule.cite)?;
    }
    writeln!(out, "\nScenarios:")?;
    for scenario in lab.scenarios {
        writeln!(out, "  {:<24} {}", scenario.id, scenario.title)?;
    }
    Ok(())
}

fn print_readings(
    out: &mut impl Write,
    title: &str,
    lab: &Lab,
    kind: ReadingKind,
) -> io::Result<()> {
    writeln!(out, "\n{title}:")?;
    for ReadingEntry { name, parameters, r#type, unit, means, .. } in
        lab.all_readings().filter(|it| it.kind == kind).map(ReadingEntry::new)
    {
        let syntax = if parameters.is_empty() {
            name.into()
        } else {
            format!("{name}({})", parameters.join(", ").to_uppercase())
        };
        let unit = if unit.is_empty() || r#type == "time" { r#type } else { unit };
        writeln!(out, "  {syntax:<32} {unit:<9} {means}")?;
    }
    Ok(())
}

fn print_definitions(
    out: &mut impl Write,
    title: &str,
    definitions: impl IntoIterator<Item = impl Into<Definition>>,
) -> io::Result<()> {
    let mut definitions = definitions.into_iter().map(Into::into).peekable();
    if definitions.peek().is_none() {
        return Ok(());
    }
    writeln!(out, "\n{title}:")?;
    for definition in definitions {
        writeln!(out, "  {:<24} {}", definition.name, definition.means)?;
    }
    Ok(())
}

#[derive(Serialize)]
struct Catalogue {
    labs: Vec<LabEntry>,
    /// The actions that every lab accepts.
    inputs: Vec<DefinitionEntry>,
}

#[derive(Serialize)]
struct LabEntry {
    id: &'static str,
    title: &'static str,
    section: &'static str,
    summary: &'static str,
    params: Vec<ParamEntry>,
    variants: Vec<VariantEntry>,
    rules: Vec<RuleEntry>,
    invariants: Vec<DefinitionEntry>,
    goals: Vec<DefinitionEntry>,
    selectors: Vec<DefinitionEntry>,
    readings: Vec<ReadingEntry>,
    commands: Vec<DefinitionEntry>,
    faults: Vec<DefinitionEntry>,
    scenarios: Vec<ScenarioEntry>,
    #[serde(flatten)]
    vocabulary: Option<Vocabulary>,
}

#[derive(Serialize)]
struct DefinitionEntry {
    name: &'static str,
    means: &'static str,
}

#[derive(Serialize)]
struct ParamEntry {
    name: &'static str,
    label: &'static str,
    unit: &'static str,
    /// Names of the values from `min` to `max`, if the parameter is a choice.
    choices: &'static [&'static str],
    min: u64,
    max: u64,
    default: u64,
    live: bool,
    meaning: &'static str,
}

#[derive(Serialize)]
struct VariantEntry {
    name: &'static str,
    kind: &'static str,
    what: &'static str,
    witnesses: Vec<WitnessEntry>,
}

#[derive(Serialize)]
struct WitnessEntry {
    flaw: &'static str,
    shows: &'static str,
    breaks: &'static str,
    script: &'static str,
}

#[derive(Serialize)]
struct ReadingEntry {
    name: &'static str,
    kind: &'static str,
    r#type: &'static str,
    unit: &'static str,
    parameters: Vec<&'static str>,
    means: &'static str,
}

impl ReadingEntry {
    fn new(reading: &Reading) -> ReadingEntry {
        let kind = match reading.kind {
            ReadingKind::Goal => "goal",
            ReadingKind::Selector => "selector",
            ReadingKind::Metric => "metric",
            ReadingKind::Fact => "fact",
        };

        let Reading { name, means, unit, parameters, .. } = *reading;
        let parameters = parameters.iter().map(|it| it.word()).collect();
        ReadingEntry { name, kind, r#type: unit.word(), unit: unit.symbol(), parameters, means }
    }
}

#[derive(Serialize)]
struct RuleEntry {
    name: String,
    cite: String,
    code: Vec<String>,
    why: String,
}

#[derive(Serialize)]
struct ScenarioEntry {
    id: &'static str,
    title: &'static str,
    shows: &'static str,
    script: &'static str,
}

fn definition_entries(
    definitions: impl IntoIterator<Item = impl Into<Definition>>,
) -> Vec<DefinitionEntry> {
    definitions
        .into_iter()
        .map(Into::into)
        .map(|Definition { name, means }| DefinitionEntry { name, means })
        .collect()
}

impl LabEntry {
    fn new(lab: &Lab, vocabulary: Option<Vocabulary>) -> LabEntry {
        let params = lab.params.iter().map(|param| ParamEntry {
            name: param.name,
            label: param.label,
            unit: param.unit,
            choices: param.choices,
            min: param.range.0,
            max: param.range.1,
            default: param.default,
            live: param.live,
            meaning: param.meaning,
        });

        let rules = lab.rulebook().rules.into_iter().map(|rule| RuleEntry {
            name: rule.name,
            cite: rule.cite,
            code: rule.code,
            why: rule.why,
        });

        let scenarios = lab.scenarios.iter().map(|scenario| ScenarioEntry {
            id: scenario.id,
            title: scenario.title,
            shows: scenario.shows,
            script: scenario.script,
        });

        LabEntry {
            id: lab.id,
            title: lab.title,
            section: lab.section,
            summary: lab.summary,
            params: params.collect(),
            variants: lab.variants.iter().map(VariantEntry::new).collect(),
            rules: rules.collect(),
            invariants: definition_entries(lab.invariants),
            goals: definition_entries(lab.goals()),
            selectors: definition_entries(lab.all_selectors()),
            readings: lab.all_readings().map(ReadingEntry::new).collect(),
            commands: definition_entries(lab.commands),
            faults: definition_entries(lab.faults),
            scenarios: scenarios.collect(),
            vocabulary,
        }
    }
}

impl VariantEntry {
    fn new(variant: &'static faultline_kit::Variant) -> VariantEntry {
        let kind = match variant.kind {
            VariantKind::Corrected => "corrected",
            VariantKind::AsPrinted => "as-printed",
            VariantKind::Mutation => "mutation",
        };

        let witnesses = variant.witnesses.iter().map(|witness| WitnessEntry {
            flaw: witness.flaw,
            shows: witness.shows,
            breaks: witness.breaks,
            script: witness.script,
        });

        let name = variant.name;
        let what = variant.what;
        VariantEntry { name, kind, what, witnesses: witnesses.collect() }
    }
}
