//! The leader's job in the picture: its clients, its storage, and the damage that was done.

use faultline_kit::jobs::{Job, JobClient, JobMonitor, Storage, find_storage};
use faultline_picture::boxes::{self, Place};
use faultline_picture::{
    Key, Paint, Rect, Sheet, Sign, Tone, bezier_points, point_along, s_curve, stroke, xywh,
};
use faultline_sim::{Condition, NodeId, RequestLog, UserState, Value, World, tr, trn};

use super::Layout;
use crate::spec::ElectionParticipant;

#[derive(PartialEq)]
pub struct JobFacts {
    job: Job,
    /// The number of wrong results. It is unknown for writes and tasks while there is no leader to compare with.
    pub damage: Option<u64>,
    /// The number of writes that are lost if the highest of several leaders prevails.
    at_risk: u64,
    pub users: Vec<User>,
}

/// A client or the storage.
#[derive(PartialEq)]
pub struct User {
    id: NodeId,
    /// The member to which a running client sends its requests.
    asks: Option<NodeId>,
    note: String,
    pub sign: Option<Sign>,
    /// Whether a client has lost writes or cannot use the storage. The leader may still serve it.
    pub has_setback: bool,
    is_waiting: bool,
}

impl JobFacts {
    pub fn new<P: ElectionParticipant>(
        monitor: &JobMonitor,
        world: &World<P>,
        requests: &RequestLog,
    ) -> Option<JobFacts> {
        let job = world.config().jobs.job?;
        let leader = world.living().filter_map(|(_, it)| it.in_charge()).last();
        let damage = match job {
            Job::Primary => monitor.most_lost_writes,
            Job::Lock => find_storage(world).map_or(0, |it| it.late),
            Job::Tasks => monitor.duplicated_or_lost_tasks(world),
            Job::Config => monitor.non_monotonic_reads,
        };
        let at_risk = monitor.writes_at_risk(world);
        let states = world.user_states(requests);
        let waiting = world.waiting_clients(requests);
        let user = |&id: &NodeId| {
            let node =
                if world.condition(id) == Some(Condition::Up) { world.node(id) } else { None };
            let client = node.and_then(P::outsider);
            let has_lost_writes = |it: &JobClient| {
                let mut accepted = (1..=it.newest).rev().take(it.done as usize);
                job == Job::Primary
                    && damage + at_risk > 0
                    && leader
                        .is_some_and(|(_, state)| accepted.any(|number| !state.has_row(id, number)))
            };

            let lacks_storage = world
                .roster()
                .all('s')
                .iter()
                .any(|it| !world.reaches(id, *it) || !world.reaches(*it, id));

            let setback = client.and_then(|it| {
                if has_lost_writes(it) {
                    Some(if at_risk > 0 { tr!("writes at risk") } else { tr!("lost writes") })
                } else {
                    lacks_storage.then_some(tr!("no storage"))
                }
            });

            let (note, sign) = match (client, node.and_then(P::storage)) {
                (Some(client), _) => {
                    let (note, sign) =
                        describe_client(job, client, states[usize::from(id.number()) - 1]);
                    (
                        setback.map_or(note, String::from),
                        sign.filter(|it| setback.is_none() || *it == Sign::Wrong),
                    )
                }
                (_, Some(storage)) => describe_storage(job, storage),
                _ if world.condition(id) == Some(Condition::Paused) => {
                    (tr!("is paused").into(), None)
                }
                _ => (tr!("is down").into(), None),
            };

            User {
                id,
                asks: client.map(JobClient::leader),
                note,
                sign,
                has_setback: setback.is_some(),
                is_waiting: waiting.contains(&id),
            }
        };

        let users = world.roster().ids().iter().filter(|id| !id.is_member()).map(user).collect();
        let is_known = leader.is_some() || matches!(job, Job::Lock | Job::Config);
        Some(JobFacts { job, damage: is_known.then_some(damage), at_risk, users })
    }

    pub fn table(&self) -> impl Iterator<Item = (String, String)> {
        self.users.iter().map(|it| (it.name(), it.note.clone()))
    }

    pub fn draw(&self, sheet: &mut Sheet, layout: &Layout) {
        let area = sheet.pick(
            xywh(8.0, 424.0, 1_360.0, 76.0),
            xywh(6.0, 246.0, 628.0, 46.0),
            xywh(238.0, 68.0, 98.0, 370.0),
        );

        let count = self.users.len();
        let card = |index: usize| {
            if sheet.is_upright() {
                Rect::from_centre_size(
                    area.cell(count - 1 - index, (1, count), 0.0).centre(),
                    area.width(),
                    68.0,
                )
            } else {
                let cell = area.cell(index, (count, 1), 4.0);
                Rect::from_centre_size(
                    cell.centre(),
                    cell.width().min(area.height() * 3.3),
                    area.height(),
                )
            }
        };

        let cards: Vec<(Rect, &User)> = (0..count).map(card).zip(&self.users).collect();
        let storage = cards.iter().find(|(_, it)| it.is_storage());
        for (card, client) in cards.iter().filter(|(_, it)| !it.is_storage()) {
            client.draw_links(sheet, layout, *card);
            if let Some((target, storage)) = storage {
                let [start, end] = [card, target]
                    .map(|it| if sheet.is_upright() { it.at(1.0, 0.5) } else { it.at(0.5, 1.0) });
                let bulge = sheet.pick(22.0, 16.0, 9.0);
                let path = bezier_points(
                    [start, layout.across(start, bulge), layout.across(end, bulge), end],
                    20,
                );
                sheet.link((client.id, storage.id), &path, stroke(Paint::Line, 1.4));
            }
        }

        for (card, user) in cards {
            sheet.node(user.id, card, |sheet| user.draw(sheet, card));
        }
    }

    pub fn draw_damage(&self, sheet: &mut Sheet) {
        let Some(count) = self.damage else { return };
        let text = match self.job {
            Job::Primary if self.at_risk > 0 => {
                tr!("Accepted writes at risk: {count}", count = self.at_risk)
            }
            Job::Primary => tr!("Accepted writes lost: {count}"),
            Job::Lock => tr!("Stale writes accepted: {count}"),
            Job::Tasks => tr!("Tasks done twice or never: {count}"),
            Job::Config => tr!("Reads that went back: {count}"),
        };

        let tone = match (self.at_risk, count) {
            (1.., _) => Tone::Doubt,
            (0, 1..) => Tone::Bad,
            (0, 0) => Tone::Quiet,
        };
        let text = boxes::heading(text, tone);
        let head = sheet.area().inset(8.0);
        let width = (sheet.width_of(&text) + sheet.gap()).min(head.width());
        let line = Rect { bottom: head.top + sheet.pick(36.0, 22.0, 22.0), ..head };
        let (area, place) = if sheet.is_upright() {
            (line.column_at(head.left, width).moved(0.0, 30.0), Place::TopLeft)
        } else {
            (line.column_at(head.right, width), Place::TopRight)
        };

        sheet.part(&["damage"], area.inset(-4.0), |sheet| {
            sheet.write(area, place, &[text]);
        });
    }
}

fn describe_client(job: Job, client: &JobClient, state: UserState) -> (String, Option<Sign>) {
    let view = client.view();
    let newest = client.newest;
    let is_waiting = view.role == "asks";
    let held =
        view.fields.iter().find(|it| matches!(it.name, "token" | "task")).map(|it| &it.value);
    let note = match (job, held) {
        _ if state == UserState::Waiting => tr!("waits for {peer}", peer = client.leader()),
        _ if is_waiting => tr!("asks {server}", server = client.leader()),
        (Job::Lock, Some(Value::Number(token))) => tr!("token {token}"),
        (Job::Tasks, Some(Value::Number(task))) => tr!("has task {task}"),
        (Job::Primary, _) if newest > 0 => tr!("wrote #{newest}"),
        (Job::Config, _) => tr!("version {newest}"),
        _ => tr!("is idle").into(),
    };

    let sign = match state {
        UserState::Served => Some(Sign::Right),
        UserState::Failed => Some(Sign::Wrong),
        _ => None,
    };
    (note, sign)
}

fn describe_storage(job: Job, storage: &Storage) -> (String, Option<Sign>) {
    match storage.last {
        _ if job == Job::Tasks => (
            // Translators: counts tasks.
            trn!(
                storage.effects.len(),
                "{count} done",
                "{count} done",
                count = storage.effects.len()
            ),
            (storage.duplicated_tasks() > 0).then_some(Sign::Wrong),
        ),
        Some(_) if storage.holds_late() => (tr!("stale write").into(), Some(Sign::Wrong)),
        // Translators: the storage has refused this many writes.
        Some(_) if storage.fenced > 0 => (tr!("refused {count}", count = storage.fenced), None),
        Some((token, _)) => (tr!("token {token}"), None),
        None => (tr!("is empty").into(), None),
    }
}

impl User {
    fn is_storage(&self) -> bool {
        self.id.letter() == 's'
    }

    fn name(&self) -> String {
        if self.is_storage() {
            tr!("Storage {id}", id = self.id)
        } else {
            tr!("Client {id}", id = self.id)
        }
    }

    fn draw_links(&self, sheet: &mut Sheet, layout: &Layout, card: Rect) {
        let start = if sheet.is_upright() { card.at(0.0, 0.5) } else { card.at(0.5, 0.0) };
        for member in (1..=layout.count as u8).map(NodeId::server) {
            let ends = [(self.id, member), (member, self.id)];
            let has_message = sheet
                .scene()
                .messages
                .iter()
                .any(|it| ends.contains(&(it.message.from, it.message.to)));

            if has_message || self.asks == Some(member) {
                let path = s_curve(start, layout.port(member), !sheet.is_upright(), 24);
                let brush = stroke(Paint::Line, 2.0);
                sheet.link(ends[0], &path, brush);

                if self.asks == Some(member) {
                    let (tip, direction) = point_along(&path, 1.0);
                    let key = Key("clients-of", member.number().into());
                    sheet.keyed(key, |sheet| sheet.chevron(tip, direction, brush));
                }
            }
        }
    }

    fn draw(&self, sheet: &mut Sheet, card: Rect) {
        let is_bad = self.sign == Some(Sign::Wrong) || sheet.condition(self.id) != Condition::Up;
        let tone = if is_bad {
            Tone::Bad
        } else if self.has_setback || self.is_waiting {
            Tone::Doubt
        } else {
            Tone::Quiet
        };

        let side = sheet.pick(50.0, 26.0, 22.0);
        sheet.card(card, tone);
        let ([icon, words], place) = if sheet.is_upright() {
            (card.inset(3.0).rows([2, 3], 0.0), Place::Centre)
        } else {
            (card.inset(3.0).columns([2, 5], 0.0), Place::Left)
        };

        let icon = icon.centre();
        if self.is_storage() {
            sheet.drum(Rect::around(icon, side / 2.0), tone)
        } else {
            sheet.person(icon, side, Paint::Ink, self.sign)
        }

        sheet.write(
            words,
            place,
            &[boxes::label(self.name(), Tone::Plain), boxes::note(&self.note, tone)],
        );
    }
}
