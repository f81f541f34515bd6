//! The words in the picture.

use faultline_picture::Tone;
use faultline_sim::{Condition, Outcome, Time, tr, trn};

use super::Facts;
use crate::LAB;
use crate::protocol::config::{Data, Policy};
use crate::protocol::node::CLIENTS;
use crate::protocol::shop::{Command, Item};
use crate::protocol::state::{Counts, State};
use crate::spec::replicas::Snapshot;

impl Facts {
    /// Names a client's failed request, or else its past change that matters most for the merge.
    pub(super) fn client_label(&self, side: usize) -> String {
        let name = LAB.node_name(CLIENTS[side]);
        let wrong = self.common.as_ref().and_then(Snapshot::main_wrong_item);
        let changed = self.branch(side).value.cart.difference(self.fork.base.value.cart);
        let rank =
            |it: &&Command| (it.item() != wrong, !it.item().is_some_and(|item| changed.has(item)));

        match (
            self.failures[side],
            self.fork.commands[side].iter().min_by_key(rank),
            self.fork.counts[side],
        ) {
            _ if self.clients[side] == Some(Condition::Down) => tr!("{name} has crashed"),
            _ if self.clients[side] == Some(Condition::Paused) => tr!("{name} is paused"),
            (Some(Outcome::Refused), ..) if self.are_connected => tr!("{name}'s call failed"),
            (Some(Outcome::Refused), ..) => tr!("{name}'s calls fail"),
            (Some(Outcome::Unanswered), ..) => tr!("{name} timed out earlier"),
            _ if self.is_request_lost[side] => tr!("{name}: request lost"),
            _ if self.is_change_refused[side] => tr!("{name}'s call failed"),
            (_, Some(Command::Add(item)), _) => tr!("{name} added {item}", item = item.label()),
            (_, Some(Command::Remove(item)), _) => {
                tr!("{name} removed {item}", item = item.label())
            }
            // Translators: the count is a number of tickets.
            (_, Some(_), count) => tr!("{name} bought {count}"),
            (_, None, _) => name,
        }
    }

    /// Describes the part of a replica's state that decides a merge. `has_names` labels the entries of a vector.
    pub fn replica_note(&self, side: usize, has_names: bool) -> String {
        let entries = |counts| entries(counts, has_names);
        match &*self.branch(side).state {
            _ if self.policy == Policy::Refuse && !self.are_running[side] => {
                tr!("handles no requests").into()
            }
            _ if self.policy == Policy::Refuse => {
                [tr!("executes requests"), tr!("forwards requests")][side].into()
            }
            State::Stamped((Time(us), _), _) if self.tie_winner() == Some(side) => {
                tr!("{seconds:.3} s, wins ties", seconds = *us as f64 / 1e6)
            }
            State::Stamped((Time(us), _), _) => {
                tr!("timestamp {seconds:.3} s", seconds = *us as f64 / 1e6)
            }
            State::Siblings(versions) => match &versions[..] {
                [(version, _)] => tr!("changes [{entries}]", entries = entries(version)),
                _ => trn!(
                    versions.len(),
                    "{count} siblings",
                    "{count} siblings",
                    count = versions.len()
                ),
            },
            State::Crdt(crdt) if self.data == Data::Tickets => {
                tr!("sales [{entries}]", entries = entries(&crdt.sales))
            }
            State::Crdt(crdt) => {
                let count = crdt.tags.values().flatten().count();
                trn!(count, "1 tombstone", "{count} tombstones")
            }
        }
    }

    /// Returns the result of the merge in a few words. `has_damage` says whether the run has ever lost anything.
    pub(super) fn result_label(&self, has_damage: bool) -> (String, Tone) {
        let sales = self.sales;
        let stock = self.stock;
        let wrong = self
            .common
            .as_ref()
            .and_then(|it| it.main_wrong_item().map(|item| (item, it.value.cart.has(item))));

        let problem = match (&self.common, wrong) {
            _ if sales > stock => tr!("Oversold by {count}", count = sales - stock),
            (None, _) if self.is_half_merged => {
                return (tr!("Merged on one side only").into(), Tone::Quiet);
            }
            (None, _) => return (tr!("Not merged yet").into(), Tone::Quiet),
            (_, Some((Item::Eggs, true))) => tr!("The eggs are back").into(),
            (_, Some((Item::Eggs, false))) => tr!("The eggs are lost").into(),
            (_, Some((Item::Milk, true))) => tr!("The milk is back").into(),
            (_, Some((Item::Milk, false))) => tr!("The milk is lost").into(),
            (_, Some((Item::Tea, true))) => tr!("The tea is back").into(),
            (_, Some((Item::Tea, false))) => tr!("The tea is lost").into(),
            (_, Some((Item::Jam, true))) => tr!("The jam is back").into(),
            (_, Some((Item::Jam, false))) => tr!("The jam is lost").into(),
            (Some(it), None) if it.is_damaged() => {
                tr!("{sales} sold, {counted} counted", counted = it.value.sold)
            }
            _ if self.fork.merged.is_none() => return (tr!("Not merged yet").into(), Tone::Quiet),
            _ if has_damage => tr!("A change was lost earlier").into(),
            _ => return (tr!("No saved change is lost").into(), Tone::Good),
        };
        (problem, Tone::Bad)
    }

    /// Returns the title of the merged value, and the rule by which the policy merges.
    pub(super) fn merge_caption(&self) -> (&'static str, &'static str) {
        let has_moved_on = self
            .fork
            .merged
            .as_ref()
            .is_some_and(|(_, merged)| Some(merged) != self.common.as_ref());

        let title = match self.data {
            _ if has_moved_on => tr!("Merged, with later changes"),
            _ if self.fork.merged.is_none() && self.common.is_some() => {
                return (tr!("Last shared value"), "");
            }
            _ if self.common.is_some() && !self.are_connected => tr!("Merged earlier"),
            Data::Cart => tr!("Merged cart"),
            Data::Tickets => tr!("Merged count"),
        };

        let rule = match (self.policy, self.data) {
            (Policy::Refuse, _) => tr!("Only replica 1 makes changes, and replica 2 copies them"),
            _ if self.tie_winner().is_some() => {
                tr!("With equal timestamps, the higher replica number wins")
            }
            (Policy::LastWrite, _) => tr!("The whole value with the larger timestamp wins"),
            (Policy::Siblings, Data::Cart) => {
                tr!("If neither version is newer, the items of both are kept")
            }
            (Policy::Siblings, Data::Tickets) => {
                tr!("If neither version is newer, the larger count is kept")
            }
            (Policy::Crdt, Data::Cart) => {
                tr!("A removal cancels only the additions that it has seen")
            }
            (Policy::Crdt, Data::Tickets) => {
                tr!("Each replica counts its own sales, and a read adds them up")
            }
        };
        (title, rule)
    }
}

/// Lists the counters of both replicas. A replica that has lost its disk has several, of which the last two are shown.
fn entries(counts: &Counts, has_names: bool) -> String {
    let of_replica = |number| {
        let own: Vec<u32> =
            counts.0.iter().filter(|(id, _)| id.0 == number).map(|(_, count)| *count).collect();
        match own[..] {
            [] => "0".into(),
            [count] => count.to_string(),
            [old, new] => format!("{old}+{new}"),
            [.., old, new] => format!("…{old}+{new}"),
        }
    };

    let [first, second] = [1, 2].map(of_replica);
    let [anna, ben] = CLIENTS.map(|id| LAB.node_name(id));
    if has_names { format!("{anna} {first}, {ben} {second}") } else { format!("{first}, {second}") }
}
