//! Rewrites a loosely typed, pasted or autocorrected line into canonical script syntax.
//!
//! A line is normalized only if it fails to parse as written, so canonical lines always keep their meaning. Ambiguous
//! input is left unchanged, and the parser then reports the error.

use faultline_kit::Lab;
use faultline_sim::{Latency, LinkSettings, Span};

use super::action::Word;
use super::{suggest, values, verdict};

/// The words of a normalized line, each with its original column.
pub(super) struct NormalizedLine(Vec<Token>);

#[derive(Clone, Debug)]
struct Token {
    column: usize,
    text: String,
}

impl NormalizedLine {
    pub fn words(&self) -> Vec<Word<'_>> {
        self.0.iter().map(|token| Word::new(token.column, &token.text)).collect()
    }
}

/// Normalizes a trigger and an action.
pub(super) fn normalize_line(words: &[Word<'_>], lab: &Lab) -> NormalizedLine {
    let mut tokens = strip_list_marker(tokenize(words));
    if let [first, _, ..] = &tokens[..]
        && first.is_word("at")
    {
        tokens.remove(0);
    }

    // Move a trailing time to the front, as in `crash n3 at 1s`.
    if tokens.first().is_some_and(|first| suggest::action_verbs().any(|verb| first.is_word(verb)))
        && let Some(at) = tokens.iter().rposition(|token| token.is_word("at"))
        && values::time(&join_tokens(&tokens[at + 1..]), "").is_ok()
    {
        tokens.remove(at);
        tokens.rotate_left(at);
    }

    let Some(first) = tokens.first() else { return NormalizedLine(tokens) };
    let (mut normalized, from) = if first.is_word("when") || first.is_word("every") {
        let colon = tokens.iter().position(|token| token.text.contains(':'));
        let end = colon.map_or(tokens.len(), |colon| colon + 1);
        (normalize_condition_tokens(&tokens[..end]), end)
    } else {
        merge_time(&tokens)
    };
    normalized.extend(normalize_action_tokens(&tokens[from..], lab));
    NormalizedLine(normalized)
}

/// Normalizes an action without a trigger, as entered in a form.
pub(super) fn normalize_action(words: &[Word<'_>], lab: &Lab) -> NormalizedLine {
    NormalizedLine(normalize_action_tokens(&strip_list_marker(tokenize(words)), lab))
}

/// Normalizes a standalone condition.
pub(super) fn normalize_condition(words: &[Word<'_>]) -> NormalizedLine {
    NormalizedLine(normalize_condition_tokens(&tokenize(words)))
}

/// Normalizes the setup line. `names` maps each lab's id and title to its id.
pub(super) fn normalize_setup(
    words: &[Word<'_>],
    names: &[(&str, &'static str)],
) -> NormalizedLine {
    let mut normalized: Vec<Token> = Vec::new();
    for token in strip_list_marker(tokenize(words)) {
        let text = token.text.trim_end_matches([',', ';']).to_lowercase().replace(':', "=");
        match normalized.last_mut() {
            Some(last) if continues_setting(&last.text, &text) => last.text.push_str(&text),
            _ => normalized.push(Token { column: token.column, text }),
        }
    }

    if let Some(name) = normalized.first().and_then(|first| first.text.strip_prefix("lab=")) {
        let name = Token { column: normalized[0].column + 4, text: name.to_string() };
        normalized[0].text = "lab".into();
        normalized.insert(1, name);
    }

    // A title may have several words, so take the longest match.
    for count in (1..normalized.len().min(6)).rev() {
        let typed: String = normalized[1..=count].iter().map(|token| token.text.as_str()).collect();
        if let Some((_, id)) = names.iter().find(|(name, _)| suggest::is_same_name(name, &typed)) {
            normalized[1].text = id.to_string();
            normalized.drain(2..=count);
            break;
        }
    }

    NormalizedLine(normalized)
}

/// Returns whether a word continues the previous one, as in `nodes = 5` and `heartbeat_ms=50 ms`.
fn continues_setting(before: &str, text: &str) -> bool {
    let number = before.contains('=') && before.ends_with(|c: char| c.is_ascii_digit());
    text.starts_with('=')
        || before.ends_with('=')
        || number && values::canonical_unit(text).is_some()
}

// ---- single characters ----

/// Returns whether `c` is a straight or curly quotation mark, or a backtick.
pub(super) fn is_quote(c: char) -> bool {
    "\"'`´“”„‟‘’‚‛«»‹›".contains(c)
}

/// Maps the variants of the dash and the micro sign to their canonical forms.
pub(super) fn canonical_char(c: char) -> char {
    match c {
        '\u{2010}'..='\u{2015}' | '\u{2212}' => '-',
        'μ' => 'µ',
        _ => c,
    }
}

// ---- words ----

impl Token {
    fn is_word(&self, word: &str) -> bool {
        self.text.eq_ignore_ascii_case(word)
    }

    /// Returns whether this is a word that precedes a node's number, as in `Node 3`.
    fn is_node_prefix(&self) -> bool {
        ["node", "client"].iter().any(|word| self.is_word(word))
    }
}

/// Converts words to tokens, dropping quotation marks, any comment attached to a word, and final punctuation.
fn tokenize(words: &[Word<'_>]) -> Vec<Token> {
    let mut tokens = Vec::new();
    for word in words {
        let mut text: String = word.text.chars().map(canonical_char).collect();
        for (entity, sign) in
            [("&#124;", "|"), ("&gt;", ">"), ("&lt;", "<"), ("&nbsp;", ""), ("&amp;", "&")]
        {
            text = text.replace(entity, sign);
        }

        let comment = text.find('#');
        text.truncate(comment.unwrap_or(text.len()));
        let begin = text.chars().take_while(|c| is_quote(*c)).count();
        let text = text.trim_matches(is_quote);
        if !text.is_empty() {
            tokens.push(Token { column: word.column + begin, text: text.to_string() });
        }

        if comment.is_some() {
            break;
        }
    }

    if let Some(last) = tokens.last_mut() {
        let end = |c: char| matches!(c, '.' | ';' | ',') || is_quote(c);
        last.text.truncate(last.text.trim_end_matches(end).len());
    }
    tokens.retain(|token| !token.text.is_empty());
    tokens
}

/// Strips a leading bullet, list number or `>` quote marker.
fn strip_list_marker(mut tokens: Vec<Token>) -> Vec<Token> {
    const BULLETS: [char; 12] = ['•', '◦', '▪', '‣', '·', '●', '○', '■', '►', '➢', '\u{f0b7}', '>'];
    let Some([first, second, ..]) = tokens.get_mut(..) else { return tokens };

    let number = first.text.trim_start_matches('(');
    let number = number.strip_suffix(['.', ')']).unwrap_or_default();
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());

    // `1. 250s` may be a time with a stray space rather than a list item.
    let broken = first.text.ends_with('.') && digits(second.text.get(..3).unwrap_or_default());
    if ["-", "*"].contains(&first.text.as_str()) || digits(number) && !broken {
        tokens.remove(0);
    } else {
        let bare = first.text.trim_start_matches(BULLETS);
        first.column += first.text.chars().count() - bare.chars().count();
        first.text = bare.to_string();
        if first.text.is_empty() {
            tokens.remove(0);
        }
    }
    tokens
}

/// Merges a leading time into one token. Also returns the number of tokens consumed: three for `+ 500 ms`.
fn merge_time(tokens: &[Token]) -> (Vec<Token>, usize) {
    for count in 1..=tokens.len().min(3) {
        let text = join_tokens(&tokens[..count]);
        let (sign, text) = match text.strip_prefix('+') {
            Some(text) => ("+", text),
            None => ("", text.as_str()),
        };
        if let Ok(time) = values::time(text, "") {
            let text = format!("{sign}{}", Span(time.0).to_script());
            return (vec![Token { column: tokens[0].column, text }], count);
        }
    }

    let first = Token { text: tokens[0].text.to_lowercase(), ..tokens[0].clone() };
    (vec![first], 1)
}

/// Normalizes a condition up to its colon. Everything is lowercased except a message kind.
fn normalize_condition_tokens(tokens: &[Token]) -> Vec<Token> {
    if let Some(verdict) = normalize_verdict(tokens) {
        return verdict;
    }

    let sent = tokens.iter().position(|token| token.is_word("sent"));
    let kind = sent.map_or(tokens.len(), |sent| sent + 1);
    let mut normalized = normalize_nodes(&tokens[..kind]);
    if let [kind, rest @ ..] = &tokens[kind..] {
        let described = [vec![kind.clone()], normalize_nodes(rest)].concat();
        normalized.extend(normalize_message_pattern(&described));
    }
    normalized
}

/// Normalizes a verdict condition such as `no failure`, `2 faults` or `false alarm`. Its numbers are counts, not nodes.
fn normalize_verdict(tokens: &[Token]) -> Option<Vec<Token>> {
    let text = join_tokens(tokens).to_lowercase().replace("false alarm", "false-alarm");
    let (text, colon) = text.strip_suffix(':').map_or((text.as_str(), ""), |text| (text, ":"));
    let mut words: Vec<&str> = text.split_whitespace().collect();
    let start = words.iter().position(|word| !["when", "every", "not", "no"].contains(word))?;
    match words[start.saturating_sub(1)..] {
        ["no", "fault" | "faults"] => words[start - 1..].copy_from_slice(&["faults", "0"]),
        ["no", ..] => words[start - 1] = "not",
        _ => {}
    }

    if let [count, "fault" | "faults"] = words[start..] {
        words[start..].copy_from_slice(&["faults", count]);
    }

    let is_verdict = |word: &&str| verdict::verdict_keywords().any(|first| first == *word);
    words.iter().take(start + 1).any(is_verdict).then_some(())?;
    let token =
        |(word, typed): (&&str, &Token)| Token { column: typed.column, text: word.to_string() };
    let mut normalized: Vec<Token> = words.iter().zip(tokens).map(token).collect();
    normalized.last_mut()?.text.push_str(colon);
    Some(normalized)
}

/// Lowercases the tokens and normalizes node names: `node 3` becomes `n3`.
fn normalize_nodes(tokens: &[Token]) -> Vec<Token> {
    let node = |text: &str| {
        let (name, colon) = text.strip_suffix(':').map_or((text, ""), |name| (name, ":"));
        Some(format!("{}{colon}", values::node(name).ok()?))
    };
    let mut normalized = Vec::new();

    let mut index = 0;
    while let Some(token) = tokens.get(index) {
        let called = token.is_node_prefix();
        let two = if called { tokens.get(index + 1) } else { None };
        let two = two.and_then(|next| node(&format!("{} {}", token.text, next.text)));
        index += if two.is_some() { 2 } else { 1 };
        let text = two.or_else(|| node(&token.text)).unwrap_or_else(|| token.text.to_lowercase());
        if text != "the" {
            normalized.push(Token { column: token.column, text });
        }
    }
    normalized
}

/// Normalizes a pair of nodes, dropping an arrow, a dash or `to` between them.
fn normalize_node_pair(tokens: &[Token]) -> Vec<Token> {
    const SIGNS: [&str; 5] = ["->", "→", "=>", "-", "to"];
    let mut separated = Vec::new();
    for token in tokens.iter().filter(|token| !SIGNS.iter().any(|sign| token.is_word(sign))) {
        let are_nodes =
            |(from, to): &(&str, &str)| values::node(from).and(values::node(to)).is_ok();
        match SIGNS.iter().filter_map(|sign| token.text.split_once(sign)).find(are_nodes) {
            Some((from, to)) => {
                separated.extend(
                    [from, to].map(|text| Token { column: token.column, text: text.into() }),
                );
            }
            None => separated.push(token.clone()),
        }
    }

    normalize_nodes(&separated)
}

// ---- actions ----

fn normalize_action_tokens(tokens: &[Token], lab: &Lab) -> Vec<Token> {
    let Some((first, rest)) = tokens.split_first() else { return Vec::new() };
    let verb = match first.text.to_lowercase().as_str() {
        // Accept `kill` as an alias of `crash`, because the user interface labels this action "Kill".
        "kill" => "crash".to_string(),
        verb => verb.to_string(),
    };

    let rest = match verb.as_str() {
        "command" | "fault" => normalize_command_or_fault(rest),
        "set" => normalize_set(rest, lab),
        "partition" => normalize_partition(rest),
        "link" => normalize_link(rest),
        "expect" => normalize_condition_tokens(rest),
        "deliver" | "hurry" | "drop" | "duplicate" | "corrupt" if rest.len() >= 3 => {
            normalize_message_pattern(rest)
        }
        "delay" if rest.len() >= 4 => {
            let mut described = normalize_message_pattern(rest);
            let has_unit =
                described.last().is_some_and(|it| values::canonical_unit(&it.text).is_some());
            let last =
                described.split_off(described.len().saturating_sub(2 + usize::from(has_unit)));
            [described, merge_trailing_value(last, &verb)].concat()
        }
        "cut" | "heal" => normalize_node_pair(rest),
        _ => merge_trailing_value(normalize_nodes(rest), &verb),
    };

    let mut normalized = vec![Token { column: first.column, text: verb }];
    normalized.extend(rest);
    normalized
}

/// Normalizes the nodes in `ACCEPT from P1 to A3 round 1`. The kind and the content are left unchanged.
fn normalize_message_pattern(tokens: &[Token]) -> Vec<Token> {
    let is_filler = |token: &Token| ["from", "to", "->", "→"].iter().any(|it| token.is_word(it));
    let count = usize::from(tokens[0].is_word("all") || tokens[0].is_word("oldest"));
    let mut rest = tokens[count..].iter().cloned();
    let kind: Vec<_> = rest.next().into_iter().collect();
    let ends: Vec<Token> = rest.by_ref().filter(|it| !is_filler(it)).take(2).collect();
    [normalize_nodes(&tokens[..count]), kind, normalize_nodes(&ends), rest.collect()].concat()
}

/// Merges the trailing words into one value, for actions that end with one: `slow n1 50 ms`.
fn merge_trailing_value(mut tokens: Vec<Token>, verb: &str) -> Vec<Token> {
    let from = 1.min(tokens.len());
    let text = join_tokens(&tokens[from..]);
    let value = match verb {
        _ if !text.contains(' ') && text.parse::<Span>().is_ok() => None,
        "slow" | "slow-disk" | "delay" => values::span(&text, "").ok().map(Span::to_script),
        "skew" => values::skew(&text, "").ok().map(|ppm| format!("{ppm:+}ppm")),
        _ => None,
    };

    if let (Some(text), Some(first)) = (value, tokens.get(from)) {
        let column = first.column;
        tokens.truncate(from);
        tokens.push(Token { column, text });
    }
    tokens
}

/// Normalizes the node and the first word of a command or fault. The rest is lab-specific and is left unchanged.
fn normalize_command_or_fault(tokens: &[Token]) -> Vec<Token> {
    let named = if tokens.first().is_some_and(Token::is_node_prefix) { 2 } else { 1 };
    let (node, own) = tokens.split_at(named.min(tokens.len()));
    let mut normalized = normalize_nodes(node);
    let verb = normalized.len();
    normalized.extend_from_slice(own);
    if let Some(verb) = normalized.get_mut(verb) {
        verb.text = verb.text.to_lowercase();
    }
    normalized
}

/// Normalizes `heartbeat_ms=100` or `heartbeat_ms 100 ms` to a name and a number.
fn normalize_set(tokens: &[Token], lab: &Lab) -> Vec<Token> {
    let Some(first) = tokens.first() else { return Vec::new() };
    let text = join_tokens(tokens);
    let (name, value) = text.split_once(['=', ' ']).unwrap_or((&text, ""));
    let name = name.to_lowercase();
    let value = value.trim_start_matches(['=', ' ']);
    let read = lab.param(&name).and_then(|param| values::param(param, value).ok());
    let value = read.map_or_else(|| value.to_string(), |value| value.to_string());
    let column =
        tokens.get(1).map_or(first.column + name.chars().count() + 1, |token| token.column);

    let mut normalized = vec![Token { column: first.column, text: name }];
    if !value.is_empty() {
        normalized.push(Token { column, text: value });
    }
    normalized
}

/// Normalizes groups of nodes. Commas may separate nodes, and groups may be bracketed or separated by `|` or `/`.
fn normalize_partition(tokens: &[Token]) -> Vec<Token> {
    const GROUP_ENDS: [char; 5] = ['|', '/', '}', ']', ')'];
    let is_sign = |c: char| GROUP_ENDS.contains(&c) || ['{', '[', '(', ','].contains(&c);
    let mut separated: Vec<Token> = Vec::new();
    let mut after_bracket = false;
    for token in tokens {
        let mut column = token.column;
        for part in token.text.split_inclusive(is_sign) {
            let name = part.trim_end_matches(is_sign);
            if !name.is_empty() {
                separated.push(Token { column, text: name.to_string() });
                after_bracket = false;
            }

            column += part.chars().count();
            if part.ends_with(GROUP_ENDS) && !after_bracket {
                separated.push(Token { column: column - 1, text: "|".into() });
                after_bracket = !part.ends_with(['|', '/']);
            }
        }
    }

    if after_bracket {
        separated.pop();
    }
    normalize_nodes(&separated)
}

/// Normalizes two nodes and the settings of the link between them. Merges each setting into one word, even if it was
/// typed with spaces: `loss=20 %`, `latency = 5 – 15 ms`.
fn normalize_link(tokens: &[Token]) -> Vec<Token> {
    let equals = tokens.iter().position(|token| token.text.contains('='));
    let first = equals.map_or(tokens.len(), |at| {
        if tokens[at].text.starts_with('=') { at.saturating_sub(1) } else { at }
    });
    let mut normalized = normalize_node_pair(&tokens[..first]);

    let mut settings: Vec<Token> = Vec::new();
    for (index, token) in tokens.iter().enumerate().skip(first) {
        let next = tokens.get(index + 1);
        let names = token.text.find('=').is_some_and(|at| at > 0)
            || next.is_some_and(|next| next.text.starts_with('=')) && !token.text.starts_with('=');
        match settings.last_mut() {
            Some(last) if !names => last.text.push_str(&token.text),
            _ => settings.push(token.clone()),
        }
    }

    for setting in &mut settings {
        setting.text = normalize_link_setting(&setting.text);
    }
    normalized.extend(settings);
    normalized
}

/// Normalizes one link setting, such as `loss=20 %`.
pub(super) fn normalize_link_setting(typed: &str) -> String {
    let text = typed.trim_end_matches(',').to_lowercase();
    if LinkSettings::reliable(Latency::Constant(Span(1))).set(&text).is_ok() {
        return text;
    }
    let Some((name, typed)) = text.split_once('=') else { return typed.to_string() };
    let value =
        if name == "latency" { normalize_latency(typed) } else { normalize_percentage(typed) };
    format!("{name}={}", value.as_deref().unwrap_or(typed))
}

/// Normalizes a percentage. A bare `20` can only mean 20 %, but a bare `0.2` is ambiguous and is rejected.
fn normalize_percentage(text: &str) -> Option<String> {
    let is_whole_number = text.bytes().all(|byte| byte.is_ascii_digit());
    values::share(text, if is_whole_number { "%" } else { "" }).ok().map(|share| share.to_string())
}

/// Normalizes a duration, or a range with any common separator. In a range, the unit of the first value may be omitted.
fn normalize_latency(text: &str) -> Option<String> {
    let between = ["...", "..", "…", "-"].into_iter().find_map(|sign| text.split_once(sign));
    let Some((least, most)) = between else {
        return Some(values::span(text, "").ok()?.to_script());
    };
    let unit = most.trim_start_matches(|c: char| !c.is_alphabetic() && c != 'µ');
    let least = values::span(least, unit).ok()?;
    let most = values::span(most, "").ok()?;
    Some(format!("{}..{}", least.to_script(), most.to_script()))
}

fn join_tokens(tokens: &[Token]) -> String {
    tokens.iter().map(|token| token.text.as_str()).collect::<Vec<_>>().join(" ")
}
