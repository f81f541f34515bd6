//! Merges two copies of a task's [saved work](crate::lesson::submission::saved_work).
//!
//! It works on their lines, because work also arrives for lessons that the page does not have.

/// The lines about one question or task.
#[derive(Clone)]
struct Card<'a> {
    /// `question 2` or `task 1`.
    id: &'a str,
    lines: Vec<&'a str>,
}

impl<'a> Card<'a> {
    /// Returns what the learner did. Merely watching a run changes only its end.
    fn deeds(&self) -> Vec<&'a str> {
        self.lines.iter().copied().filter(|it| !it.starts_with("[until ")).collect()
    }

    /// A first answer stands. A success stands too, unless it had the solution's help and the later one had not.
    fn stands_against(&self, later: &Card) -> bool {
        let is_reached = |card: &Card| card.lines[0].contains("reached");
        let is_shown = |card: &Card| card.lines[0].contains("shown how");
        let is_bettered = is_shown(self) && is_reached(later) && !is_shown(later);
        self.id.starts_with("question") || is_reached(self) && !is_bettered
    }
}

/// Returns the header's lines and the cards.
fn split(text: &str) -> (Vec<&str>, Vec<Card<'_>>) {
    let mut header = Vec::new();
    let mut cards: Vec<Card> = Vec::new();
    for line in text.lines().filter(|it| it.starts_with('[') && !it.starts_with("[digest")) {
        if line.starts_with("[question ") || line.starts_with("[task ") {
            let id = line[1..].split([':', ',', ']']).next().unwrap_or_default();
            cards.push(Card { id, lines: Vec::new() });
        }
        cards.last_mut().map_or(&mut header, |it| &mut it.lines).push(line);
    }
    (header, cards)
}

/// Returns whether both copies have the same answers and actions.
pub(super) fn are_same(one: Option<&str>, other: Option<&str>) -> bool {
    let (_, one) = split(one.unwrap_or_default());
    let (_, other) = split(other.unwrap_or_default());
    one.len() == other.len() && one.iter().all(|card| has(&other, card))
}

fn has(cards: &[Card], card: &Card) -> bool {
    cards.iter().any(|it| it.deeds() == card.deeds())
}

/// Adds to `stored` what a tab has done since its copy was `base`. Its copy is now `own`.
pub(super) fn merge(base: Option<&str>, stored: &str, own: &str) -> String {
    let (_, base) = split(base.unwrap_or_default());
    let (stored_header, mut cards) = split(stored);
    let (header, own) = split(own);

    for card in own {
        match cards.iter_mut().find(|it| it.id == card.id) {
            Some(first) if has(&base, &card) || first.stands_against(&card) => {}
            Some(first) => *first = card,
            None => cards.push(card),
        }
    }

    let mut lines = if header.is_empty() { stored_header } else { header };
    lines.extend(cards.into_iter().flat_map(|it| it.lines));
    lines.push("[digest]\n");
    lines.join("\n")
}

/// Returns the learner's name in a copy.
pub(super) fn name(text: &str) -> Option<&str> {
    text.lines().find_map(|line| line.strip_prefix("[name: ")?.strip_suffix(']'))
}
