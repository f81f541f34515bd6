//! Parses the criterion of a choice or a goal.

use faultline_kit::Lab;
use faultline_play::script::action::{ParseError, ParseResult, Word};
use faultline_play::script::parse::{
    end_column, error_at_column, join_words, parse_condition_leniently, parse_node_id,
};
use faultline_play::script::{Condition, Predicate, suggest, values};
use faultline_sim::{NodeId, Span};

use crate::lesson::{Criterion, DesignGoal};

/// Parses a line of the form `KEYWORD CRITERION: TEXT`.
pub(crate) fn parse_criterion_and_text(
    words: &[Word<'_>],
    lab: &'static Lab,
) -> ParseResult<(Criterion, String)> {
    let Some(last) = words.iter().position(|word| word.text.contains(':')) else {
        return error_at_column(
            end_column(words),
            "expected a `:` between the condition and the text",
        );
    };

    let (before, _) = words[last].text.split_once(':').expect("the word contains a colon");
    let (_, after) = words[last].prose.split_once([':', '：']).unwrap_or_default();
    let mut condition = words[1..last.max(1)].to_vec();
    if !before.is_empty() && last > 0 {
        condition.push(Word::new(words[last].column, before));
    }

    let mut text = after.to_string();
    for word in &words[last + 1..] {
        text.push_str(if text.is_empty() { "" } else { " " });
        text.push_str(word.prose);
    }

    if text.is_empty() {
        return error_at_column(end_column(words), "expected a text after the condition");
    }
    Ok((parse_criterion(&condition, end_column(&words[..1]), lab)?, text))
}

fn parse_criterion(words: &[Word<'_>], column: usize, lab: &'static Lab) -> ParseResult<Criterion> {
    let is = |word: Option<&Word<'_>>, known: &str| {
        word.is_some_and(|word| word.text.eq_ignore_ascii_case(known))
    };
    let not = usize::from(is(words.first(), "not"));
    if is(words.get(not), "fired") {
        let (rule, node) = parse_rule_and_node(&words[not + 1..], column, lab)?;
        return Ok(Criterion::Fired(rule, node, not == 0));
    }
    if is(words.first(), "design") && lab.designer.is_some() {
        let goal = DesignGoal::parse(join_words(&words[1..]).to_lowercase(), lab);
        return goal.map(Criterion::Design).map_err(|message| ParseError { column, message });
    }

    if is(words.first(), "took") {
        return parse_time_range(&words[1..], column);
    }

    let time = |words: &[Word<'_>]| {
        let text: String = words.iter().map(|word| word.text).collect();
        values::time(&text, "").map_err(|message| ParseError { column, message })
    };
    if is(words.first(), "no") && (is(words.get(1), "violation") || is(words.get(1), "violations"))
    {
        return if is(words.get(2), "until") {
            Ok(Criterion::Unviolated(time(&words[3..])?))
        } else {
            error_at_column(column, "expected an end time, such as `no violation until 20s`")
        };
    }

    let invariant = |word: &Word<'_>| {
        let mut names = lab.invariants.iter().map(|invariant| invariant.name);
        names.find(|name| name.eq_ignore_ascii_case(word.text.trim_end_matches(',')))
    };

    let invariants: Vec<&'static str> = words.iter().map_while(invariant).collect();
    if !invariants.is_empty() && is(words.get(invariants.len()), "until") {
        let end = time(&words[invariants.len() + 1..])?;
        return Ok(Criterion::Upheld(invariants, end));
    }

    let last = |known: &str| words.iter().rposition(|word| is(Some(word), known));
    if let (Some(from), Some(to)) = (last("from"), last("to"))
        && from < to
    {
        let begin = time(&words[from + 1..to])?;
        let end = time(&words[to + 1..])?;
        if end < begin {
            return error_at_column(words[to].column, "the second time is before the first");
        }

        return Ok(Criterion::During(
            parse_state_condition(&words[..from], column, lab)?,
            begin,
            end,
        ));
    }

    // The word may also be part of a field's name, as in `voted for n2`.
    let is_before_number = |index: &usize| {
        words
            .get(index + 1)
            .is_some_and(|it| it.text.starts_with(|c: char| c.is_ascii_digit() || c == '.'))
    };

    let (condition, span) = match last("for").filter(is_before_number) {
        Some(for_index) => {
            let span: String = words[for_index + 1..].iter().map(|word| word.text).collect();
            let span = values::span(&span, "")
                .map_err(|message| ParseError { column: words[for_index].column, message })?;
            (&words[..for_index], span)
        }
        None => (words, Span::ZERO),
    };

    Ok(Criterion::Holds(parse_state_condition(condition, column, lab)?, span))
}

/// Parses the words after `fired`.
fn parse_rule_and_node(
    words: &[Word<'_>],
    column: usize,
    lab: &Lab,
) -> ParseResult<(String, NodeId)> {
    let [rule, node] = words else {
        return error_at_column(column, "expected `fired`, a rule and a node: `fired commit n1`");
    };

    let book = lab.rulebook();
    if book.get(rule.text).is_none() {
        let near =
            suggest::nearest_match(rule.text, book.rules.iter().map(|rule| rule.name.as_str()));
        let near = near.map_or(String::new(), |near| format!("; did you mean `{near}`?"));
        return error_at_column(
            rule.column,
            format!("{} has no rule `{}`{near}", lab.title, rule.text),
        );
    }

    let node = parse_node_id(lab, node.text)
        .or_else(|_| values::node(node.text))
        .map_err(|message| ParseError { column: node.column, message })?;
    Ok((rule.text.to_string(), node))
}

/// Parses the words after `took`.
fn parse_time_range(words: &[Word<'_>], column: usize) -> ParseResult<Criterion> {
    let text: String = words.iter().map(|word| word.text).collect();
    let span = text.split_once("..").and_then(|(least, most)| {
        Some((values::span(least, "").ok()?, values::span(most, "").ok()?))
    });
    let expected = "expected a time range, such as `took 1s..5s`";
    span.map_or_else(
        || error_at_column(column, expected),
        |(least, most)| Ok(Criterion::Took(least, most)),
    )
}

/// Parses a condition on the state, rejecting instantaneous events such as sending a message.
fn parse_state_condition(
    words: &[Word<'_>],
    column: usize,
    lab: &'static Lab,
) -> ParseResult<Condition> {
    match parse_condition_leniently(words, column, lab)? {
        Condition::Sent(_) => error_at_column(
            column,
            "sending a message has no duration; use `fired` and the rule that sends it",
        ),
        condition => Ok(condition),
    }
}

impl Criterion {
    /// Returns the criterion's condition, if it has one.
    pub(crate) fn predicate(&self, lab: &'static Lab) -> Option<Predicate> {
        let (Criterion::Holds(condition, _) | Criterion::During(condition, ..)) = self else {
            return None;
        };
        Some(Predicate::new(condition, lab))
    }
}
