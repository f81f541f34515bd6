//! Chooses the lab's headlines. Their words and conditions are in `headlines.txt`.

use faultline_sim::{Claim, RequestLog, Span, World, claim};

use super::slow_entrance;
use crate::protocol::message::PERSON_COUNT;
use crate::protocol::node::{Node, ORDER_SERVICE, PEOPLE, SPARE_SERVICE, WEBSITE};
use crate::protocol::website::THREAD_COUNT;
use crate::spec::history::ServiceHistory;
use crate::spec::{blocked_thread_count, people, service};

/// Returns the claim about the order service.
pub fn claim(
    world: &World<Node>,
    requests: &RequestLog,
    history: &ServiceHistory,
    served_in_a_row: u64,
) -> Option<Claim> {
    let is_connected = |node| world.reaches(WEBSITE, node) && world.reaches(node, WEBSITE);
    if !is_connected(PEOPLE) || !is_connected(ORDER_SERVICE) {
        return None;
    }

    let has_spare = world.config().spare
        && is_connected(SPARE_SERVICE)
        && service(world, SPARE_SERVICE).is_some_and(|it| it.most_damaging_defect().is_none());
    let service = service(world, ORDER_SERVICE)?;
    let hangs = service.hang_cause.is_some();

    let is_wrong = service.most_damaging_defect().is_some();
    if requests.service().failed {
        let is_masked = has_spare && requests.damage().is_none();
        let people = people(world)?;
        let newest = people.last_visit_number as usize % PERSON_COUNT;
        let latest =
            people.persons.iter().rev().cycle().skip(PERSON_COUNT - 1 - newest).take(PERSON_COUNT);
        let is_new = |(_, at)| world.now().since(at) < Span::from_ms(250);

        let due = latest.skip_while(|it| it.pending_visit.is_some_and(is_new));
        // Browsing and ordering alternate, so two visits cover both.
        let works_again = served_in_a_row >= 2
            && !is_wrong
            && requests.damage().is_none()
            && world.is_prompt(ORDER_SERVICE)
            && due.take(2).all(|it| it.was_served && it.pending_visit.is_none());

        return if hangs && blocked_thread_count(world) == THREAD_COUNT {
            if is_out_of_memory(world) && requests.service().failing == requests.service().total {
                Some(claim!(memory_full))
            } else {
                Some(claim!(failure_spreads))
            }
        } else if slow_entrance(world).is_some() {
            None
        } else if history.is_stalled(world) {
            Some(claim!(stalled_by_injections, service = ORDER_SERVICE))
        } else if works_again {
            Some(claim!(visits_succeed_again))
        } else {
            (is_wrong && history.has_failed_order && !is_masked).then(|| claim!(failure))
        };
    }

    // A hang holds up orders even while the second server answers them in time.
    let is_in_time =
        hangs && requests.waiting(world.now()) == 0 && requests.last_served_at().is_some();
    if !requests.serves_everybody(world.now()) && !is_in_time {
        return None;
    }

    let defects = || service.defects.iter();
    let is_unharmed = requests.history().totals().harmed() == 0;
    Some(match () {
        () if hangs && has_spare => claim!(failure_masked),
        () if hangs => claim!(hangs),
        () if is_wrong && is_unharmed => claim!(error_unnoticed),
        () if is_wrong => claim!(error_remains),
        () if requests.damage().is_some() => return None,
        () if defects().any(|it| it.is_active && !it.is_fixed) => claim!(fault_active),
        () if defects().any(|it| it.is_active) => return None,
        // A slowdown would be taken for the dormant fault.
        () if !world.is_prompt(ORDER_SERVICE) => return None,
        () if defects().filter(|it| !it.is_fixed).count() > 1 => claim!(faults_dormant),
        () if defects().any(|it| !it.is_fixed) => claim!(fault_dormant),
        () if world.ledger().faults().all(|fault| !fault.present) => claim!(no_fault),
        () => return None,
    })
}

/// Returns whether a memory leak has made the order service hang.
pub fn is_out_of_memory(world: &World<Node>) -> bool {
    let cause = service(world, ORDER_SERVICE).and_then(|it| it.hang_cause);
    cause.is_some_and(|fault| fault.kind().name == "memory-leak")
}
