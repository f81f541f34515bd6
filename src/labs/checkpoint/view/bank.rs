//! The bank's picture: the branches with their money, and below each its part of the last snapshot.

use faultline_picture::{
    Brush, Paint, Rect, Sheet, Sign, Subject, Tone, bezier_points, bold, fill, palette, stroke, xy,
    xywh,
};
use faultline_sim::{Condition, NodeId, World, tr};

use super::disk::draw_paper;
use crate::LAB;
use crate::protocol::bank::{INITIATOR, SnapshotId};
use crate::protocol::node::{Durable, Node};
use crate::spec::audit;

/// Value of one drawn coin, in dollars.
const COIN_VALUE: u64 = 10;

#[derive(PartialEq)]
pub struct BankFacts {
    pub branches: Vec<Branch>,
    snapshot: SnapshotId,
    expected_total: u64,
    /// The money that is in no branch now. It is unknown while a balance is lost or a rollback is incomplete.
    pub outside_branches: Option<u64>,
}

#[derive(PartialEq)]
pub struct Branch {
    node: NodeId,
    balance: Option<u64>,
    status: (&'static str, Tone),
    /// Whether the branch has yet to join the latest rollback.
    pub is_behind: bool,
    /// The balance and the money in transit that the branch saved for the last complete snapshot.
    saved: Option<(u64, u64)>,
}

impl Branch {
    fn new(world: &World<Node>, node: NodeId, snapshot: SnapshotId) -> Branch {
        let live = audit::live_branch(world, node).and_then(|it| it.volatile.as_ref());
        let is_recording = live.is_some_and(|it| it.recording.is_some());
        let epoch = |id| match world.durable(id) {
            Some(Durable::Branch(disk)) => Some(disk.epoch),
            _ => None,
        };

        let is_behind = epoch(node).is_some() && epoch(node) < epoch(INITIATOR);
        let status = match world.condition(node) {
            Some(Condition::Down) => (tr!("Crashed"), Tone::Bad),
            Some(Condition::Paused) => (tr!("Paused"), Tone::Bad),
            _ if live.is_none() => (tr!("state of a bank branch" => "Closed"), Tone::Bad),
            _ if is_behind => (tr!("Stale"), Tone::Doubt),
            _ if is_recording => (tr!("Saving"), Tone::Doubt),
            _ => (tr!("state of a bank branch" => "Open"), Tone::Quiet),
        };

        let share = match world.durable(node) {
            Some(Durable::Branch(disk)) if snapshot > 0 => {
                disk.snapshots.iter().find(|it| it.id == snapshot)
            }
            _ => None,
        };

        let saved = share.map(|it| (it.balance, it.total() - it.balance));
        Branch { node, balance: live.map(|it| it.balance), status, is_behind, saved }
    }

    fn draw(&self, sheet: &mut Sheet, card: Rect, slots: usize) {
        sheet.card(card, self.status.1);
        let at = card.at(0.5, 1.0).moved(0.0, sheet.pick(-40.0, -27.0, -27.0));
        let status = match self.status.1 {
            Tone::Doubt if card.width() > 150.0 && self.is_behind => {
                (tr!("Not rolled back yet"), Tone::Doubt)
            }
            Tone::Doubt if card.width() > 150.0 => (tr!("Waits for markers"), Tone::Doubt),
            _ => self.status,
        };

        let style = sheet.title_style(Tone::Plain).centred().fit(card.width() - 4.0);
        sheet.caption(at, &LAB.node_name(self.node), style, status);
        let (size, top) = sheet.pick((44.0, 16.0), (22.0, 8.0), (22.0, 10.0));
        let amount = at.moved(0.0, sheet.pick(-30.0, -20.0, -20.0));
        let tray = Rect { bottom: amount.y - size, ..card.inset(top) };
        let Some(balance) = self.balance else {
            sheet.sign(tray.centre(), size * 1.2, Sign::Wrong);
            let text = if card.width() > 150.0 { tr!("Balance lost") } else { tr!("Lost") };
            sheet.text(amount, text, bold(size * 0.7, Paint::BadInk).centred());
            return;
        };

        sheet.text(amount, &format!("${balance}"), bold(size, Paint::Ink).centred());
        let count = (balance / COIN_VALUE) as usize;
        let grid = tray.grid_for(slots);
        let cells = (0..slots).map(|index| tray.cell(index, grid, 2.0));
        let coins: Vec<Rect> =
            cells.map(|it| Rect::around(it.centre(), it.width().min(it.height()) / 2.0)).collect();
        sheet.rects(&coins[..count], 40.0, fill(Paint::PaleBlue).edge(Paint::Blue, 1.6));
        sheet.rects(&coins[count..], 40.0, fill(Paint::Sunken));
    }

    fn draw_file(&self, sheet: &mut Sheet, card: Rect, panel: Rect) {
        let (width, height) = sheet.pick((200.0_f64, 88.0), (112.0, 50.0), (112.0, 66.0));
        let width = width.min(card.width() - 6.0);
        let file = xywh(card.centre().x - width / 2.0, panel.top + 10.0, width, height);
        let path = [card.at(0.5, 1.0).moved(0.0, 6.0), file.at(0.5, 0.0).moved(0.0, -4.0)];
        sheet.path(&path, Brush::RESERVED);

        let Some((balance, transit)) = self.saved else {
            return draw_paper(sheet, file, Brush::RESERVED);
        };

        draw_paper(sheet, file, fill(Paint::Surface).edge(Paint::Blue, 1.8));
        let note = match transit {
            0 => String::new(),
            _ if width > 110.0 => tr!("+${transit} in transit"),
            _ => format!("+${transit}"),
        };

        if sheet.is_revealed() {
            let style = bold(sheet.pick(32.0, 18.0, 18.0), Paint::Blue).centred();
            let at = file.at(0.5, if transit == 0 { 0.62 } else { 0.47 });
            sheet.caption(at, &format!("${balance}"), style, (&note, Tone::Doubt));
        }
    }
}

impl BankFacts {
    pub fn new(world: &World<Node>) -> BankFacts {
        // The snapshot is on the branches' disks, so it survives their crashes.
        let snapshot = match world.durable(INITIATOR) {
            Some(Durable::Branch(durable)) => durable.last_complete_snapshot,
            _ => 0,
        };
        let branches = world.roster().all('b').iter().map(|id| Branch::new(world, *id, snapshot));
        let branches: Vec<Branch> = branches.collect();
        let held = branches.iter().filter_map(|it| it.balance).sum();

        let expected_total = audit::expected_bank_total(world);
        BankFacts {
            branches,
            outside_branches: if audit::is_operational(world) {
                expected_total.checked_sub(held)
            } else {
                None
            },
            snapshot,
            expected_total,
        }
    }

    /// Returns the sums of the snapshot's balances and of its money in transit, unless a part is missing.
    pub fn snapshot_sums(&self) -> Option<(u64, u64)> {
        self.branches
            .iter()
            .try_fold((0, 0), |sum, it| Some((sum.0 + it.saved?.0, sum.1 + it.saved?.1)))
    }

    fn draw_total(&self, sheet: &mut Sheet, panel: Rect) {
        let BankFacts { snapshot, expected_total, .. } = *self;
        let expected = tr!("The bank owns ${expected_total}");
        let (title, note, tone) = match self.snapshot_sums() {
            None if snapshot == 0 => (tr!("No snapshot yet").into(), expected, Tone::Quiet),
            None => (tr!("A part of snapshot {snapshot} is missing"), expected, Tone::Bad),
            Some(_) if !sheet.is_revealed() => (tr!("Snapshot {snapshot}"), expected, Tone::Plain),
            Some((balances, transit)) => (
                tr!(
                    "Snapshot {snapshot} holds ${total} of ${expected_total}",
                    total = balances + transit
                ),
                tr!("${balances} was in the branches and ${transit} in transit"),
                if balances + transit == expected_total { Tone::Good } else { Tone::Bad },
            ),
        };

        let at = panel.at(0.5, 1.0).moved(0.0, sheet.pick(-40.0, -28.0, -32.0));
        let style = bold(sheet.pick(32.0, 17.0, 18.0), palette(tone).text).centred();
        sheet.caption(at, &title, style, (&note, Tone::Quiet));
    }
}

impl Subject for BankFacts {
    fn draw(&self, sheet: &mut Sheet) {
        let (row, panel, gap) = sheet.pick(
            (xywh(4.0, 116.0, 1368.0, 206.0), xywh(4.0, 352.0, 1368.0, 180.0), 40.0),
            (xywh(4.0, 66.0, 632.0, 120.0), xywh(4.0, 204.0, 632.0, 112.0), 10.0),
            (xywh(4.0, 104.0, 350.0, 176.0), xywh(4.0, 304.0, 350.0, 138.0), 5.0),
        );

        let count = self.branches.len();
        let richest = self.branches.iter().filter_map(|it| it.balance).max().unwrap_or(0);
        let slots = (richest / COIN_VALUE).max(1).next_multiple_of(20) as usize;
        sheet.text(xy(6.0, 18.0), &tr!("${COIN_VALUE} per coin"), sheet.note_style(Tone::Quiet));
        if let Some(amount) = self.outside_branches {
            let at = xy(row.right - 2.0, 18.0);
            sheet.text(at, &tr!("${amount} in no branch"), sheet.note_style(Tone::Quiet).right());
        }

        let card = |index| row.cell(index, (count, 1), gap);
        sheet.part(&["snapshot"], panel, |sheet| {
            sheet.panel(panel, Tone::Plain);
            self.draw_total(sheet, panel);
            for (index, branch) in self.branches.iter().enumerate() {
                branch.draw_file(sheet, card(index), panel);
            }
        });

        for (index, branch) in self.branches.iter().enumerate() {
            sheet.node(branch.node, card(index), |sheet| branch.draw(sheet, card(index), slots));
            for (other, peer) in self.branches.iter().enumerate().skip(index + 1) {
                // Longer arcs are higher, and enclose the shorter ones.
                let reach = (other - index) as f64 / (count - 1) as f64;
                let from = card(index).at(0.8 - 0.3 * reach, 0.0);
                let to = card(other).at(0.2 + 0.3 * reach, 0.0);
                let y = row.top - (row.top - 20.0) * reach / 0.75;
                let path = bezier_points([from, xy(from.x, y), xy(to.x, y), to], 32);
                sheet.link((branch.node, peer.node), &path, stroke(Paint::Special, 2.6));
            }
        }
    }

    fn table(&self) -> Vec<(String, String)> {
        let state = |it: &Branch| {
            it.balance.map_or(tr!("Balance lost").into(), |balance| format!("${balance}"))
        };
        self.branches.iter().map(|it| (LAB.node_name(it.node), state(it))).collect()
    }

    fn shows_network(&self) -> bool {
        true
    }
}
