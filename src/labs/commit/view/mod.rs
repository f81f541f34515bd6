//! The facts of the picture: the transfer service and its disk, the two banks, and their customers.

mod actions;
mod banks;
pub mod headlines;
mod people;
mod service;

use faultline_picture::{Point, Rect, Sheet, Subject, Tone, xy, xywh};
use faultline_sim::language::translate;
use faultline_sim::{RequestLog, UserState, World, tr};

pub use actions::suggested_actions;

use crate::LAB;
use crate::protocol::bank::{Account, payer};
use crate::protocol::coordinator::Phase;
use crate::protocol::message::{BANKS, COORDINATOR, Decision, Kind};
use crate::protocol::node::Node;
use crate::spec::customers::WAITING_MAX;
use crate::spec::history::{Part, Transfer};
use crate::spec::state::{accounts, bank, coordinator, disk};
use crate::spec::{CommitSpec, is_stopped};

#[derive(PartialEq)]
pub struct Facts {
    transfer: Transfer,
    /// The coordinator's phase, unless it is down.
    phase: Option<Phase>,
    will_crash: bool,
    record: Option<Kind>,
    branches: [Branch; 2],
    can_banks_talk: bool,
    surplus: i64,
}

/// A bank and its customer.
#[derive(PartialEq)]
struct Branch {
    index: usize,
    account: Account,
    /// The bank's part in the transfer that has locked its account, or else in the latest one.
    part: Part,
    /// Whether a later transfer has begun since then.
    is_behind: bool,
    is_decided: bool,
    /// Whether the votes are hidden, because a present fault would be mistaken for their reason.
    is_idle: bool,
    is_wrong: bool,
    refuses: bool,
    is_closed: bool,
    waiting_reads: usize,
    experience: Experience,
}

#[derive(Clone, Copy, PartialEq)]
enum Experience {
    New,
    Served,
    Waiting,
    LockedOut,
    Refused,
    Unanswered,
    Unpaid,
    Wronged,
}

impl Facts {
    pub fn new(spec: &CommitSpec, world: &World<Node>, requests: &RequestLog) -> Facts {
        let transfer = spec.history.latest();
        let service = coordinator(world);
        let mut branches = [0, 1].map(|index| Branch::new(index, spec, world, requests));
        let spoiled = spec.history.last_split.unwrap_or(transfer);
        let payee = 1 - payer(spoiled.number);

        let is_fine = |index: usize| branches[index].tone() != Tone::Bad;
        if requests.service().failed
            && is_fine(payee)
            && (is_fine(1 - payee) || spec.history.surplus != 0)
        {
            let is_unpaid = spoiled.parts[payee].outcome == Some(Decision::Abort);
            branches[payee].experience =
                if is_unpaid { Experience::Unpaid } else { Experience::Wronged };
        }

        Facts {
            transfer,
            phase: service.map(|it| it.phase),
            will_crash: service.is_some_and(|it| it.crashes_after_votes),
            record: disk(world, COORDINATOR).journal().record,
            branches,
            can_banks_talk: world.reaches(BANKS[0], BANKS[1]) && world.reaches(BANKS[1], BANKS[0]),
            surplus: spec.history.surplus,
        }
    }
}

impl Branch {
    fn new(index: usize, spec: &CommitSpec, world: &World<Node>, requests: &RequestLog) -> Branch {
        let account = accounts(world)[index];
        let customers = &spec.customers;
        let transfer = if account.is_locked() {
            spec.history.get(account.transfer)
        } else {
            spec.history.latest()
        };

        let is_closed = account.is_locked() || is_stopped(world, BANKS[index]);
        let waiting_reads = customers.waiting[index].len().min(WAITING_MAX);
        let is_overdue = customers.waiting[index].len() > WAITING_MAX;
        let is_failing = requests.service().failed && !requests.serves_client(index);

        let is_locked_out = is_overdue && account.is_locked() && !is_stopped(world, BANKS[index]);
        let experience = if is_failing && is_locked_out {
            Experience::LockedOut
        } else if is_failing && is_overdue {
            Experience::Unanswered
        } else if (is_failing && customers.was_refused[index]) || spec.cannot_pay[index] {
            Experience::Refused
        } else if world.user_states(requests)[index] == UserState::Waiting {
            Experience::Waiting
        } else if requests.serves_client(index) && !is_closed {
            Experience::Served
        } else {
            Experience::New
        };

        let part = transfer.parts[index];
        let is_outdated = transfer.decision == Some(Decision::Abort)
            && !transfer.is_contradictory()
            && !transfer.is_vetoed
            && accounts(world).iter().all(|it| !it.is_locked())
            && spec.is_abort_outdated(world);

        Branch {
            index,
            account,
            part,
            is_behind: transfer.number < spec.history.latest().number,
            is_decided: transfer.decision.is_some(),
            is_idle: is_outdated || transfer.number == 0 && is_stopped(world, COORDINATOR),
            is_wrong: transfer.is_contradictory() && part.outcome != transfer.decision,
            refuses: bank(world, index).is_some_and(|it| it.refuses),
            is_closed,
            waiting_reads,
            experience,
        }
    }

    fn tone(&self) -> Tone {
        match self.experience {
            Experience::New | Experience::Served => Tone::Plain,
            Experience::Waiting => Tone::Doubt,
            _ => Tone::Bad,
        }
    }
}

/// The places of the objects. Those of Anna's side are mirrored for Ben's.
struct Areas {
    service: Rect,
    disk: Rect,
    bank: Rect,
    customer: Rect,
    queue: Rect,
    barrier: Rect,
    total: Point,
    /// The paths from Anna's bank to Ben's, and back.
    exchange: [&'static str; 2],
}

const WIDE: Areas = Areas {
    service: xywh(634.0, 9.0, 108.0, 108.0),
    disk: xywh(788.0, 8.0, 124.0, 108.0),
    bank: xywh(212.0, 182.0, 356.0, 344.0),
    customer: xywh(6.0, 337.0, 70.0, 70.0),
    queue: xywh(78.0, 349.0, 114.0, 48.0),
    barrier: xywh(194.0, 330.0, 12.0, 84.0),
    total: xy(688.0, 238.0),
    exchange: ["M578 346H798", "M798 410H578"],
};
const COMPACT: Areas = Areas {
    service: xywh(292.0, 8.0, 56.0, 56.0),
    disk: xywh(368.0, 5.0, 84.0, 58.0),
    bank: xywh(86.0, 114.0, 170.0, 198.0),
    customer: xywh(4.0, 196.0, 34.0, 40.0),
    queue: xywh(41.0, 206.0, 33.0, 22.0),
    barrier: xywh(77.0, 192.0, 6.0, 48.0),
    total: xy(320.0, 142.0),
    exchange: ["M259 214H381", "M381 256H259"],
};
const UPRIGHT: Areas = Areas {
    service: xywh(148.0, 8.0, 62.0, 62.0),
    disk: xywh(256.0, 5.0, 90.0, 58.0),
    bank: xywh(4.0, 122.0, 171.0, 198.0),
    customer: xywh(8.0, 394.0, 44.0, 44.0),
    queue: xywh(17.0, 335.0, 26.0, 58.0),
    barrier: xywh(6.0, 326.0, 48.0, 7.0),
    total: xy(179.0, 400.0),
    exchange: ["M102 326q0 20 20 20H236q20 0 20-20", "M280 326v24q0 30-30 30H108q-30 0-30-30v-24"],
};

/// Moves an area of Anna's side to the side of this bank.
fn on_side(sheet: &Sheet, area: Rect, bank: usize) -> Rect {
    let width = sheet.area().width();
    [area, Rect { left: width - area.right, right: width - area.left, ..area }][bank]
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(WIDE, COMPACT, UPRIGHT);
        service::draw(sheet, self, &areas);
        for branch in &self.branches {
            banks::draw(sheet, branch, on_side(sheet, areas.bank, branch.index));
            people::draw(sheet, branch, &areas);
        }
        banks::draw_exchange(sheet, self, &areas);
        banks::draw_total(sheet, self, areas.total);
    }

    fn table(&self) -> Vec<(String, String)> {
        let mut rows = vec![
            (
                LAB.node_name(COORDINATOR),
                self.phase.map_or(tr!("down"), |it| translate(it.word())).into(),
            ),
            (tr!("Its disk").into(), self.record.map_or(tr!("No record"), Kind::label).into()),
        ];

        for branch @ Branch { index, account, .. } in &self.branches {
            rows.push((
                LAB.node_name(BANKS[*index]),
                tr!(
                    "${balance}, {state}",
                    balance = account.balance,
                    state = translate(account.state.word())
                ),
            ));
            rows.push((people::NAMES[*index].into(), people::status(branch).into()));
        }
        rows
    }
}
