//! The script parser.

use faultline_kit::{Definition, Lab, Setup, check_live_param};
use faultline_sim::{Input, Latency, LinkSettings, MsgId, NodeId, Span, StepIndex, Time};

use super::action::{Names, ParseError, ParseResult, Template, Word, locate_error_at_word, words};
use super::setup::parse_first_line;
use super::{
    Action, Condition, LINES_MAX, Line, Party, Script, ScriptError, TEXT_MAX, TEXT_MAX_LABEL,
    TIME_MAX, Trigger, VERDICTS, VerdictCondition, clean, design, normalize, suggest, values,
};

pub(super) fn parse_script(text: &str, labs: &[&'static Lab]) -> Result<Script, ScriptError> {
    let too_long = || {
        let message =
            format!("the script is too long: at most {LINES_MAX} lines and {TEXT_MAX_LABEL}");
        ScriptError { line: 1, column: 1, message }
    };
    if text.len() > TEXT_MAX {
        return Err(too_long());
    }
    let design_lab =
        labs.iter().find(|lab| lab.id == design::LAB_ID && design::lacks_lab_line(text));
    let mut script =
        design_lab.map(|lab| Script { setup: Setup::new(lab, 1), lines: Vec::new(), digest: None });
    // The first invalid action in a script with a design. It is reported after the design has been checked, because a
    // mistake in the design may be its cause.
    let mut action_error: Option<ScriptError> = None;
    let mut program: Vec<String> = Vec::new();
    // For each line of the program: its line number in the script, and the number of characters that precede the
    // program text on that line.
    let mut origins: Vec<(usize, usize)> = Vec::new();
    for line in clean::lines(text) {
        if line.number > LINES_MAX {
            return Err(too_long());
        }
        let has_program = |script: &Script| script.setup.lab().program.is_some();
        if script.as_ref().is_some_and(has_program)
            && let Some(source) = line.program_line()
        {
            origins.push((line.number, line.original().chars().count() - source.chars().count()));
            program.push(source);
            continue;
        }
        let has_design = script.as_ref().is_some_and(|it| it.setup.lab().designer.is_some());
        let mut add_to_design = || {
            origins.push((line.number, 0));
            program.push(line.text.to_string());
        };
        if has_design && design::is_statement(&line) {
            add_to_design();
            continue;
        }
        let (number, words) = (line.number, line.words());
        let Some(first) = without_slash_comment(&words).first() else { continue };
        let on = |parse_error: ParseError| parse_error.on_line(number);
        match &mut script {
            None => {
                let setup = parse_first_line(without_slash_comment(&words), labs).map_err(on)?;
                script = Some(Script { setup, lines: Vec::new(), digest: None });
            }
            Some(Script { digest: Some(_), .. }) => {
                let message = "nothing may follow the digest".to_string();
                return Err(ScriptError { line: number, column: first.column, message });
            }
            Some(script) => {
                // Look for `digest` in the first two words, because a list marker such as `-` may precede it.
                if let Some(index) =
                    without_slash_comment(&words).iter().take(2).position(is_digest_keyword)
                {
                    script.digest =
                        Some(parse_digest(&without_slash_comment(&words)[index..]).map_err(on)?);
                    continue;
                }
                let lab = script.setup.lab();
                match parse_line_leniently(&words, lab) {
                    Ok((trigger, act)) => script.lines.push(Line { number, trigger, act }),
                    Err(error) if !has_design => return Err(on(error)),
                    Err(_) if design::may_begin_statement(first.text, lab) => add_to_design(),
                    Err(error) => action_error = action_error.or(Some(on(error))),
                }
            }
        }
    }
    if let Some(script) = script.as_mut().filter(|_| !program.is_empty()) {
        let program = program.join("\n");
        if let Some(designer) = script.setup.lab().designer
            && let Err(error) = (designer.check)(&program)
        {
            let (line, indent) = origins[error.line.clamp(1, origins.len()) - 1];
            return Err(ScriptError {
                line,
                column: indent + error.column,
                message: error.message,
            });
        }
        let set = script.setup.set_program(&program);
        set.map_err(|message| ScriptError { line: 1, column: 1, message })?;
    }
    if let (Some(error), Some(script)) = (action_error, &script) {
        let message = design::fill_in_part(&error.message, &script.setup).unwrap_or(error.message);
        return Err(ScriptError { message, ..error });
    }
    let message = "expected a first line such as `lab raft seed=42`".to_string();
    script.ok_or(ScriptError { line: 1, column: 1, message })
}

pub(super) fn parse_single_action(text: &str, lab: &'static Lab) -> Result<Action, String> {
    let line = clean::clean_line(text);
    let words = without_slash_comment(&line.words()).to_vec();
    if words.is_empty() {
        return Err("expected an action such as `crash n1`".into());
    }
    let read = parse_action(&words, lab, false).or_else(|_| {
        let normalized = normalize::normalize_action(&words, lab);
        let words = normalized.words();
        require_words(&words, "expected an action such as `crash n1`")?;
        parse_action(&words, lab, false).map_err(|parse_error| {
            suggest::diagnose_action(&words, lab)
                .map_or(parse_error, |it| verify_suggestion(it, lab))
        })
    });
    read.map_err(|parse_error| parse_error.message)
}

pub(super) fn parse_representative_input(text: &str, lab: &'static Lab) -> Result<Input, String> {
    let names = StaticNames { lab, has_trigger_message: true };
    let input = |words: &[Word<'_>]| {
        let template = Template::read(words, &names).map_err(|parse_error| parse_error.message)?;
        template.input(&names)
    };
    let words = words(text, 1);
    input(&words).or_else(|_| input(&normalize::normalize_action(&words, lab).words()))
}

pub(super) fn parse_single_line(text: &str, lab: &'static Lab) -> Result<Line, String> {
    let line = clean::clean_line(text);
    let words = line.words();
    if words.is_empty() {
        return Err("expected a line such as `1s crash n1`".into());
    }
    let (trigger, act) =
        parse_line_leniently(&words, lab).map_err(|parse_error| parse_error.message)?;
    Ok(Line { number: 1, trigger, act })
}

pub(super) fn parse_single_condition(text: &str, lab: &'static Lab) -> Result<Condition, String> {
    let line = clean::clean_line(text);
    let words = line.words();
    parse_condition_leniently(&words, 1, lab).map_err(|parse_error| parse_error.message)
}

/// Parses a line as written, or else in its normalized form.
pub(crate) fn parse_line_leniently(
    words: &[Word<'_>],
    lab: &'static Lab,
) -> ParseResult<(Trigger, Action)> {
    if let Some((trigger, verb_index)) = match_text_statement(words, &["say"], lab) {
        return Ok((trigger, Action::Say(join_prose(&words[verb_index + 1..]))));
    }
    let words = without_slash_comment(words);
    require_words(words, "expected a line such as `1s crash n1`")?;
    parse_line(words, lab).or_else(|_| {
        let normalized = normalize::normalize_line(words, lab);
        let words = normalized.words();
        require_words(&words, "expected a line such as `1s crash n1`")?;
        parse_line(&words, lab).map_err(|parse_error| {
            suggest::diagnose_line(&words, lab).map_or(parse_error, |it| verify_suggestion(it, lab))
        })
    })
}

/// Returns the words before a `//` comment. Such comments are not stripped earlier, when the line is cleaned, because
/// `//` is ordinary text in a `say` caption.
pub(super) fn without_slash_comment<'a, 'b>(words: &'a [Word<'b>]) -> &'a [Word<'b>] {
    words.split(|word| word.text.starts_with("//")).next().unwrap_or_default()
}

/// Removes the "did you mean" suggestion from an error, unless the suggested text parses as a line or as an action.
fn verify_suggestion(mut error: ParseError, lab: &'static Lab) -> ParseError {
    let Some((problem, rest)) = error.message.split_once("did you mean `") else { return error };
    let suggestion = words(rest.trim_end_matches("`?"), 1);
    let as_line = || parse_line(&normalize::normalize_line(&suggestion, lab).words(), lab).is_ok();
    let as_action =
        || parse_action(&normalize::normalize_action(&suggestion, lab).words(), lab, true).is_ok();
    if match_text_statement(&suggestion, &["say"], lab).is_none() && !as_line() && !as_action() {
        error.message = match problem.trim_end_matches([';', ' ']) {
            "" => "expected an action such as `crash n1`".into(),
            problem => problem.into(),
        };
    }
    error
}

/// Matches a line of the form `TRIGGER VERB TEXT` for one of `verbs`, and returns the trigger and the verb's index. The
/// text is never normalized.
pub(crate) fn match_text_statement(
    words: &[Word<'_>],
    verbs: &[&str],
    lab: &'static Lab,
) -> Option<(Trigger, usize)> {
    let is_verb = |word: &Word<'_>| verbs.iter().any(|verb| word.text.eq_ignore_ascii_case(verb));
    let verb_index = words.iter().position(is_verb)?;
    if verb_index == 0 || verb_index + 1 == words.len() {
        return None;
    }
    // Parse the trigger by substituting `stop`, an action without arguments, for the rest of the line.
    let stop = Word::new(words[verb_index].column, "stop");
    let bare: Vec<Word<'_>> = words[..verb_index].iter().copied().chain([stop]).collect();
    match parse_line_leniently(&bare, lab) {
        Ok((trigger, Action::Stop)) => Some((trigger, verb_index)),
        Ok(_) | Err(_) => None,
    }
}

/// Parses a condition as written, or else in its normalized form. If `words` is empty, the error is reported at
/// `column`.
pub(crate) fn parse_condition_leniently(
    words: &[Word<'_>],
    column: usize,
    lab: &'static Lab,
) -> ParseResult<Condition> {
    parse_condition(words, column, lab)
        .or_else(|_| parse_condition(&normalize::normalize_condition(words).words(), column, lab))
}

/// Joins words with single spaces.
pub(crate) fn join_words(words: &[Word<'_>]) -> String {
    words.iter().map(|word| word.text).collect::<Vec<_>>().join(" ")
}

/// Joins words into a text for readers, which keeps the punctuation and joiners of its language.
pub(crate) fn join_prose(words: &[Word<'_>]) -> String {
    words.iter().map(|word| word.prose).collect::<Vec<_>>().join(" ")
}

pub(super) fn require_words(words: &[Word<'_>], expected: &str) -> ParseResult<()> {
    if words.is_empty() { error_at_column(1, expected) } else { Ok(()) }
}

impl ParseError {
    pub(crate) fn on_line(self, line: usize) -> ScriptError {
        ScriptError { line, column: self.column, message: self.message }
    }
}

pub(crate) fn error_at_column<T>(column: usize, message: impl Into<String>) -> ParseResult<T> {
    Err(ParseError { column, message: message.into() })
}

/// Returns the column after the last word.
pub(crate) fn end_column(words: &[Word<'_>]) -> usize {
    words.last().map_or(1, |word| word.column + word.text.chars().count() + 1)
}

fn is_digest_keyword(word: &Word<'_>) -> bool {
    word.text.trim_matches(normalize::is_quote).eq_ignore_ascii_case("digest")
}

fn parse_digest(words: &[Word<'_>]) -> ParseResult<String> {
    let expected = "expected 16 hexadecimal digits";
    let Some(hex) = words.get(1) else { return error_at_column(end_column(words), expected) };
    let digits = hex.text.trim_matches(|c: char| c == '.' || normalize::is_quote(c));
    if digits.len() != 16 || !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return error_at_column(hex.column, expected);
    }
    reject_extra_words(words, 2)?;
    Ok(digits.to_ascii_lowercase())
}

pub(super) fn reject_extra_words(words: &[Word<'_>], count: usize) -> ParseResult<()> {
    match words.get(count) {
        None => Ok(()),
        Some(word) => error_at_column(word.column, format!("unexpected `{}`", word.text)),
    }
}

fn parse_line(words: &[Word<'_>], lab: &'static Lab) -> ParseResult<(Trigger, Action)> {
    let first = words[0];
    let (trigger, rest) = match first.text {
        "when" => {
            let (condition, rest) = parse_condition_and_rest(words, lab)?;
            (Trigger::When(condition), rest)
        }
        "every" => {
            let (condition, rest) = parse_condition_and_rest(words, lab)?;
            (Trigger::Every(condition), rest)
        }
        _ => (locate_error_at_word(first, parse_timed_trigger(first.text))?, words[1..].to_vec()),
    };
    if rest.is_empty() {
        return error_at_column(
            end_column(words),
            "expected an action such as `crash n1` on the same line",
        );
    }
    let (Trigger::When(condition) | Trigger::Every(condition)) = &trigger else {
        return Ok((trigger, parse_action(&rest, lab, false)?));
    };
    let message = matches!(condition, Condition::Sent { .. });
    let act = parse_action(&rest, lab, message)?;
    Ok((trigger, act))
}

pub(super) fn parse_timed_trigger(word: &str) -> Result<Trigger, String> {
    if let Some(step) = word.strip_prefix('@') {
        let digits = step.bytes().all(|byte| byte.is_ascii_digit());
        let step = step.parse::<StepIndex>().ok().filter(|_| digits);
        return step
            .map(Trigger::Before)
            .ok_or_else(|| format!("`{word}` is not a position such as @54"));
    }
    if let Some(wait) = word.strip_prefix('+') {
        return parse_canonical_time(wait).map(Trigger::After);
    }
    if word.starts_with(|c: char| c.is_ascii_digit()) {
        return parse_canonical_time(word).map(|span| Trigger::At(Time(span.0)));
    }
    Err(values::time_suggestion(word).unwrap_or_else(|| {
        format!(
            "`{word}` is not a trigger; expected a time such as 1.250s, +200ms or @54, or `when …:` or \
             `every …:`"
        )
    }))
}

/// Parses a time in canonical syntax. The error suggests a correction where possible.
fn parse_canonical_time(word: &str) -> Result<Span, String> {
    match word.parse::<Span>() {
        Ok(span) if Time(span.0) <= TIME_MAX => Ok(span),
        Ok(_) => Err(format!("`{word}` is too late; the limit is one day")),
        Err(why) => {
            Err(values::time_suggestion(word).or(values::time(word, "").err()).unwrap_or(why))
        }
    }
}

/// Parses the condition between the first word and the colon. Also returns the words after the colon.
fn parse_condition_and_rest<'a>(
    words: &[Word<'a>],
    lab: &'static Lab,
) -> ParseResult<(Condition, Vec<Word<'a>>)> {
    let Some(last) = words.iter().position(|word| word.text.contains(':')) else {
        return error_at_column(end_column(words), "expected a `:` after the condition");
    };
    let colon = words[last];
    let (before, after) = colon.text.split_once(':').expect("the word contains a colon");
    let mut inside = words[1..last.max(1)].to_vec();
    if last > 0 && !before.is_empty() {
        inside.push(Word::new(colon.column, before));
    }
    let mut rest = Vec::new();
    if !after.is_empty() {
        let column = colon.column + before.chars().count() + 1;
        let (_, prose) = colon.prose.split_once([':', '：']).unwrap_or_default();
        rest.push(Word { column, text: after, prose });
    }
    rest.extend_from_slice(&words[last + 1..]);
    let column = words[0].column + words[0].text.chars().count() + 1;
    Ok((parse_condition(&inside, column, lab)?, rest))
}

/// Parses all of `words` as one condition. If `words` is empty, the error is reported at `column`.
fn parse_condition(words: &[Word<'_>], column: usize, lab: &'static Lab) -> ParseResult<Condition> {
    let Some(&first) = words.first() else {
        return error_at_column(column, format!("expected a condition: {}", list_conditions(lab)));
    };
    match first.text {
        "not" => match parse_condition(&words[1..], end_column(&words[..1]), lab)? {
            Condition::Sent { .. } | Condition::Not(_) => {
                error_at_column(words[1].column, "expected a goal or a selector after `not`")
            }
            inner @ (Condition::Means(..)
            | Condition::MeansSome(_)
            | Condition::Goal(_)
            | Condition::Verdict(_)
            | Condition::Shows(..)) => Ok(Condition::Not(Box::new(inner))),
        },
        "sent" => {
            let Some(kind) = words.get(1) else {
                return error_at_column(
                    end_column(words),
                    "expected a kind of message, a sender and a receiver",
                );
            };
            let from = parse_endpoint(words, 2, "a sender", lab)?;
            let to = parse_endpoint(words, 3, "a receiver", lab)?;
            reject_extra_words(words, 4)?;
            Ok(Condition::Sent { kind: kind.text.to_string(), from, to })
        }
        name => {
            if let Some(selector) = find_definition(lab.all_selectors(), name) {
                reject_extra_words(words, 2)?;
                return match words.get(1) {
                    None => Ok(Condition::MeansSome(selector)),
                    Some(&node) => Ok(Condition::Means(
                        selector,
                        locate_error_at_word(node, parse_node_id(lab, node.text))?,
                    )),
                };
            }
            // In a design, any word could be a component's name, so goals and verdicts take precedence.
            let is_keyword = || {
                find_definition(lab.goals.iter(), name).is_some()
                    || words.len() < 2
                    || !matches!(VerdictCondition::read(words), Ok(None))
            };
            if let Ok(node) = parse_node_id(lab, name)
                && !(node.is_named() && is_keyword())
            {
                require_words(&words[1..], "").map_err(|_| ParseError {
                    column: end_column(words),
                    message: format!("expected what {node} shows, such as `{node} term 2`"),
                })?;
                // A final full stop is punctuation, not part of the field's value.
                let what = join_words(&words[1..]).trim_end_matches(['.', ' ']).to_string();
                return Ok(Condition::Shows(node, what));
            }
            let Some(goal) = find_definition(lab.goals.iter(), name) else {
                return match VerdictCondition::read(words)? {
                    Some(verdict) => Ok(Condition::Verdict(verdict)),
                    None => error_at_column(first.column, unknown_condition_error(words, lab)),
                };
            };
            reject_extra_words(words, 1)?;
            Ok(Condition::Goal(goal))
        }
    }
}

/// Returns the error for an unknown condition, with a suggestion if there is a close match.
fn unknown_condition_error(words: &[Word<'_>], lab: &Lab) -> String {
    let verdicts = || VERDICTS.iter().filter(|definition| !definition.name.contains(' '));
    let definitions = || {
        lab.goals
            .iter()
            .chain(lab.all_selectors())
            .chain(verdicts())
            .map(|definition| definition.name)
    };
    let typed = join_words(words);
    let (not, rest) = match typed.strip_prefix('!').or_else(|| typed.strip_prefix("no ")) {
        Some(rest) => ("not ", rest.trim_start()),
        None => ("", typed.as_str()),
    };
    let first = words.first().map_or("", |word| word.text);
    match suggest::nearest_match(rest, definitions())
        .or_else(|| suggest::nearest_match(first, definitions()))
    {
        Some(suggestion) => {
            format!("`{typed}` is not a condition; did you mean `{not}{suggestion}`?")
        }
        None => format!("`{first}` is not a condition; expected {}", list_conditions(lab)),
    }
}

/// Lists the conditions that this lab's scripts accept, for an error message.
fn list_conditions(lab: &Lab) -> String {
    let mut names = vec!["`sent KIND FROM TO`".to_string()];
    names.extend(lab.all_selectors().map(|definition| format!("`{}`", definition.name)));
    names.extend(lab.goals.iter().map(|definition| format!("`{}`", definition.name)));
    format!("{}, or a verdict such as `failure`", names.join(", "))
}

fn find_definition(
    mut definitions: impl Iterator<Item = &'static Definition>,
    name: &str,
) -> Option<&'static str> {
    definitions.find(|known| known.name == name).map(|definition| definition.name)
}

fn parse_endpoint(
    words: &[Word<'_>],
    index: usize,
    expected: &str,
    lab: &'static Lab,
) -> ParseResult<Party> {
    let Some(&word) = words.get(index) else {
        return error_at_column(
            end_column(words),
            format!("expected {expected}: a node, a selector or *"),
        );
    };
    if word.text == "*" {
        return Ok(Party::Anybody);
    }
    match find_definition(lab.all_selectors(), word.text) {
        Some(selector) => Ok(Party::Selector(selector)),
        None => Ok(Party::Node(locate_error_at_word(
            word,
            parse_node_with_suggestions(lab, word.text),
        )?)),
    }
}

/// Parses a node in canonical syntax: a name if the lab's program declares the nodes, or else an id such as `n1`.
pub(crate) fn parse_node_id(lab: &Lab, word: &str) -> Result<NodeId, String> {
    match lab.designer {
        Some(_) => NodeId::named(word).ok_or_else(|| {
            format!(
                "`{word}` is not a part; write its name, such as db, or a replica, such as web2"
            )
        }),
        None => word.parse(),
    }
}

fn parse_node_with_suggestions(lab: &Lab, word: &str) -> Result<NodeId, String> {
    if lab.designer.is_some() {
        return parse_node_id(lab, word);
    }
    word.parse().map_err(|parse_error: String| {
        let names = || lab.all_selectors().map(|definition| definition.name);
        let suggestion = suggest::did_you_mean(word, names());
        if !suggestion.is_empty() {
            return format!("`{word}` is not a node{suggestion}");
        }
        let parse_error = values::node(word).err().unwrap_or(parse_error);
        if matches!(values::node_or_correction(word), Err(Some(_))) {
            return parse_error;
        }
        let names: Vec<&str> = names().collect();
        format!("{parse_error}; or by role: {}", names.join(", "))
    })
}

fn parse_action(words: &[Word<'_>], lab: &'static Lab, message: bool) -> ParseResult<Action> {
    match words[0].text {
        "stop" => {
            reject_extra_words(words, 1)?;
            Ok(Action::Stop)
        }
        "say" => error_at_column(end_column(words), "expected a text after `say`"),
        "expect" => {
            let condition = parse_condition(&words[1..], end_column(&words[..1]), lab)?;
            if let Condition::Sent { .. } = condition {
                return error_at_column(
                    words[1].column,
                    "expected a goal or a selector after `expect`",
                );
            }
            Ok(Action::Expect(condition))
        }
        _ => Template::read(words, &StaticNames { lab, has_trigger_message: message })
            .map(Action::Input),
    }
}

/// Validates names at parse time, when there is no run to resolve them against.
struct StaticNames {
    lab: &'static Lab,
    /// Whether the line has a `sent` trigger, so that the word `it` can refer to the triggering message.
    has_trigger_message: bool,
}

impl Names for StaticNames {
    fn node(&self, word: &str) -> Result<NodeId, String> {
        match find_definition(self.lab.all_selectors(), word) {
            Some(_) => Ok(NodeId::new('z', u8::MAX)),
            None => parse_node_with_suggestions(self.lab, word),
        }
    }

    fn message(&self, word: &str) -> Result<MsgId, String> {
        match (word, self.has_trigger_message) {
            ("it", true) => Ok(MsgId(0)),
            ("it", false) => Err("`it` means a message only after `sent …:`".into()),
            _ => word.parse(),
        }
    }

    fn link(&self) -> LinkSettings {
        LinkSettings::reliable(Latency::Constant(Span::from_ms(1)))
    }

    fn request(&self, text: &str, fault: bool) -> Result<(), String> {
        let (forms, what) =
            if fault { (self.lab.faults, "fault") } else { (self.lab.commands, "command") };
        let verb = |text: &str| text.split_whitespace().next().map(str::to_string);
        if forms.iter().any(|form| verb(form.name) == verb(text)) {
            return Ok(());
        }
        let id = self.lab.id;
        Err(match forms {
            [] => format!("{id} has no {what}s of its own"),
            _ => {
                let names: Vec<String> =
                    forms.iter().map(|form| format!("`{}`", form.name)).collect();
                match suggest::suggest_command_or_fault(forms, text) {
                    Some(suggestion) => {
                        format!("{id} has no {what} `{text}`; did you mean `{suggestion}`?")
                    }
                    None => format!("{id} has no {what} `{text}`; it has {}", names.join(", ")),
                }
            }
        })
    }

    fn set(&self, param: &str, value: u64) -> Result<(), String> {
        check_live_param(self.lab.id, self.lab.params, param, value)
    }
}

#[cfg(test)]
mod tests {
    use crate::testing;
    use faultline_sim::rng::{Purpose, Rng};

    /// A script with every form of line, in canonical syntax.
    const SCRIPT_WITH_ALL_LINE_FORMS: &str = "\
lab ring seed=7 greet_ms=50 variant=double
1.250s crash n1
+200ms restart n1
@54 cut n2 n3
when first n3: wipe n3
when first: crash first
when not first: command n2 add 4
when not first n1: pause n1
every warm: resume n1
every not warm: expect not warm
when sent Hello n1 *: drop it
every sent Hi first n2: delay it 20ms
every sent Hi * *: duplicate it
0.000s slow n1 50ms
0.000001s slow-disk n1 0s
1.000s skew n1 +500ppm
1.000s heal n1 n2
1.000s heal all
1.000s partition n1 n2 | n3
1.000s partition first | n2 n3
1.000s link n1 n2 latency=5ms..15ms loss=20%
1.000s link n1 n2 loss=20%
1.000s hurry m17
1.000s corrupt m17
1.000s fire n1 greet
1.000s fault n1 forget
1.000s set greet_ms 50
1.000s expect first n2
1.000s expect first
1.000s expect failure
when not false-alarm: expect faults 2
every fault 2 latent: expect not damage
when unserved: expect requests wrong
1.000s expect requests late 0
1.000s say Two nodes, one of them: “first”.
when n1 answers 2: say It has two.
when not n2 answers: stop
8.000s stop
digest 0123456789abcdef
";

    #[test]
    fn all_script_syntax_round_trips_through_parse_and_format() {
        let script = testing::parse_ring_script(SCRIPT_WITH_ALL_LINE_FORMS).unwrap();
        assert_eq!(script.to_string(), SCRIPT_WITH_ALL_LINE_FORMS);
        assert_eq!(testing::parse_ring_script(&script.to_string()), Ok(script));
    }

    #[test]
    fn parser_ignores_comments_and_extra_whitespace() {
        let text = "# A story.\n\n  lab  ring # three nodes\n 1s   partition n1|n2  n3 #so\n";
        let script = testing::parse_ring_script(text).unwrap();
        assert_eq!(
            script.to_string(),
            "lab ring seed=1 variant=corrected\n1.000s partition n1 | n2 n3\n"
        );
        assert_eq!(script.lines[0].number, 4);
    }

    #[test]
    fn parse_error_reports_the_location_and_expected_syntax() {
        let lines = [
            ("crash n1", 1, "trigger"),
            ("1s", 4, "expected an action"),
            ("1s crash", 10, "expected a node"),
            ("1s crash n0", 10, "nodes are written like n3"),
            ("1s crash n0", 10, "first"),
            ("1s crash n1 n2", 13, "one node per action"),
            ("1s explode n1", 4, "`explode` is not an action"),
            ("1s slow n1 soon", 12, "50ms"),
            ("1s skew n1 500", 12, "+500ppm"),
            ("1s partition n1 n2", 20, "groups"),
            ("1s link n1 n2 loss=200%", 15, "100%"),
            ("1s drop it", 9, "sent"),
            ("1s command n1 fly", 15, "`add NUMBER`"),
            ("1s set nodes 4", 8, "at the start"),
            ("1s set greet_ms 0", 8, "from 1 to 10000"),
            ("@x crash n1", 1, "@54"),
            ("2d crash n1", 1, "1.25s"),
            ("90000s crash n1", 1, "one day"),
            ("when hot: crash n1", 6, "`warm`"),
            ("when n1: crash n1", 9, "n1 shows"),
            ("when warm crash n1", 20, "`:`"),
            ("when : crash n1", 6, "expected a condition"),
            ("when sent Hello n1: crash n1", 20, "a receiver"),
            ("when not sent Hello * *: crash n1", 10, "after `not`"),
            ("1s expect sent Hello * *", 11, "after `expect`"),
            ("1s expect faults", 18, "a number"),
            ("1s expect fault 0 error", 17, "from 1 upward"),
            ("1s expect fault 1 broken", 19, "detected"),
            ("1s expect requests bad", 20, "unanswered"),
            ("1s expect failur", 11, "did you mean `failure`"),
            ("digest 123", 8, "16 hexadecimal"),
        ];
        for (line, column, expected) in lines {
            let error = testing::parse_ring_script(&format!("lab ring\n{line}\n")).unwrap_err();
            assert_eq!((error.line, error.column), (2, column), "{line}: {error}");
            assert!(error.message.contains(expected), "{line}: {error}");
        }
    }

    #[test]
    fn parse_error_in_the_lab_header_suggests_valid_values() {
        let texts = [
            ("", 1, "lab raft"),
            ("1s crash n1", 1, "lab raft"),
            ("lab", 5, "ring"),
            ("lab rong", 5, "ring"),
            ("lab ring seed", 10, "name=value"),
            ("lab ring seed=x", 10, "whole number"),
            ("lab ring seed=1 seed=2", 17, "twice"),
            ("lab ring nodes=99", 10, "from 2 to 9"),
            ("lab ring speed=1", 10, "did you mean `seed`"),
            ("lab ring colour=1", 10, "greet_ms"),
            ("lab ring variant=none", 10, "corrected, double"),
        ];
        for (text, column, expected) in texts {
            let error = testing::parse_ring_script(text).unwrap_err();
            assert_eq!((error.line, error.column), (1, column), "{text}: {error}");
            assert!(error.message.contains(expected), "{text}: {error}");
        }
    }

    #[test]
    fn unambiguous_alternative_spellings_are_accepted() {
        let spellings = [
            ("lab: ring", "lab ring"),
            ("Lab:ring nodes:5 seed: 3 // five", "lab ring nodes=5 seed=3"),
            ("lab ring\n1s cut n1-n2", "lab ring\n1s cut n1 n2"),
            ("lab ring\n1s heal N1->N2", "lab ring\n1s heal n1 n2"),
            ("lab ring\n1s link n1–n2 loss=5%", "lab ring\n1s link n1 n2 loss=5%"),
            ("lab ring\n1s partition {n1 n2} {n3}", "lab ring\n1s partition n1 n2 | n3"),
            ("lab ring\n1s partition [n1, n2], [n3]", "lab ring\n1s partition n1 n2 | n3"),
            ("lab ring\n1s partition ( n1 ) | (n2 n3)", "lab ring\n1s partition n1 | n2 n3"),
            ("// why\nlab ring\n1s command n1 add 4 // now", "lab ring\n1s command n1 add 4"),
            ("lab ring\ncrash n3 at 1.250s", "lab ring\n1.250s crash n3"),
            ("lab ring\nslow n3 50 ms at 2 s", "lab ring\n2s slow n3 50ms"),
            ("lab ring\n1s expect no failure", "lab ring\n1s expect not failure"),
            ("lab ring\n1s expect 2 Faults", "lab ring\n1s expect faults 2"),
            ("lab ring\nwhen False alarm: stop", "lab ring\nwhen false-alarm: stop"),
        ];
        for (typed, suggestion) in spellings {
            let read = |text| testing::parse_ring_script(text).map(|script| script.to_string());
            assert_eq!(read(typed), Ok(read(suggestion).unwrap()), "{typed}");
        }
        let caption = testing::parse_ring_script("lab ring\n1s say this // stays").unwrap();
        assert_eq!(caption.lines[0].act, super::Action::Say("this // stays".into()));
    }

    #[test]
    fn every_suggested_correction_parses() {
        let pieces = [
            "crash", "slow", "disk", "stop", "add", "if", "when", "warm", "then", "n1", "n2", "at",
            "1s", "4", "x",
        ];
        let mut suggested = 0;
        for round in 0..3_000 {
            let mut rng = Rng::new(2, Purpose::Outside(0), round);
            let count = 1 + rng.below(5);
            let line: Vec<_> =
                (0..count).map(|_| pieces[rng.below(pieces.len() as u64) as usize]).collect();
            let Err(error) = testing::parse_ring_script(&format!("lab ring\n{}", line.join(" ")))
            else {
                continue;
            };
            let Some((_, suggestion)) = error.message.split_once("did you mean `") else {
                continue;
            };
            // Skip one-word suggestions, which replace only one word of the line.
            let Some(suggestion) =
                suggestion.strip_suffix("`?").filter(|suggestion| suggestion.contains(' '))
            else {
                continue;
            };
            let is_read = |start| {
                testing::parse_ring_script(&format!("lab ring\n{start}{suggestion}")).is_ok()
            };
            assert!(is_read("") || is_read("1s "), "{line:?}: {error}");
            suggested += 1;
        }
        assert!(suggested > 50, "only {suggested} suggestions");
    }

    #[test]
    fn lines_after_a_digest_are_rejected() {
        let text = "lab ring\ndigest 0123456789abcdef\n1s stop\n";
        assert_eq!(testing::parse_ring_script(text).unwrap_err().line, 3);
    }

    #[test]
    fn parser_never_panics_on_randomly_mutated_input() {
        let lines: Vec<&str> = SCRIPT_WITH_ALL_LINE_FORMS.lines().collect();
        let pieces: Vec<char> = " :#@+|=.,*mn190sxé%\u{1F4A5}\t".chars().collect();
        for round in 0..20_000 {
            let mut rng = Rng::new(1, Purpose::Outside(0), round);
            let mut line: Vec<char> =
                lines[rng.below(lines.len() as u64) as usize].chars().collect();
            for _ in 0..=rng.below(4) {
                let index = rng.below(line.len() as u64 + 1) as usize;
                let piece = pieces[rng.below(pieces.len() as u64) as usize];
                match rng.below(3) {
                    0 => line.insert(index, piece),
                    1 if index < line.len() => line[index] = piece,
                    _ => line.truncate(index),
                }
            }
            let line: String = line.into_iter().collect();
            let text = format!("lab ring\n{line}\n");
            if let Ok(script) = testing::parse_ring_script(&text) {
                let again = testing::parse_ring_script(&script.to_string());
                assert_eq!(again.as_ref(), Ok(&script), "{text}");
            }
            let _ = testing::parse_ring_script(&line);
        }
    }
}
