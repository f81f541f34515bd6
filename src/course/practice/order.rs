//! The order in which a round asks its questions.

/// Takes the mistake of each question. Returns the indexes of the questions in an order in which no mistake's two
/// questions are neighbours, unless the round has only one mistake. An order that is already so stays as it is.
pub fn asking_order<T: PartialEq>(mistakes: &[T]) -> Vec<usize> {
    let mut waiting: Vec<usize> = (0..mistakes.len()).collect();
    let mut order: Vec<usize> = Vec::new();

    while !waiting.is_empty() {
        let fits = |next: &usize| {
            let repeats = order.last().is_some_and(|last| mistakes[*last] == mistakes[*next]);
            let rest: Vec<_> = waiting.iter().filter(|it| *it != next).collect();
            let leaves_pair =
                matches!(rest[..], [one, other] if mistakes[*one] == mistakes[*other]);
            !repeats && !leaves_pair
        };

        let position = waiting.iter().position(fits).unwrap_or(0);
        order.push(waiting.remove(position));
    }
    order
}
