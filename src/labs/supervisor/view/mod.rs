//! The facts of the picture: the supervisor, its processes, the restarts of the failing one, and the people affected.

pub mod actions;
pub mod headlines;
pub mod panels;
mod people;
mod process;
mod restarts;
mod supervisor;

use faultline_picture::{Paint, Rect, Sheet, Sign, Subject, fill, xy, xywh};
use faultline_sim::{Condition, NodeId, RequestLog, Span, Time, UserState, World, tr};

use crate::LAB;
use crate::protocol::node::{Node, OPERATOR, SUPERVISOR};
use crate::protocol::supervision::SupervisorActivity;
use crate::spec::obstacle::Obstacle;
use crate::spec::outage::{Outage, Status};
use crate::spec::{self, SupervisorSpec, active_host, host_unless_crashed};

#[derive(PartialEq)]
pub struct Facts {
    pub processes: Vec<Process>,
    /// The index of the process whose card is widened, and its outage.
    pub focus: Option<(usize, Outage)>,
    /// Whether the operator has been paged, and the supervisor still waits for a reset.
    pub is_page_open: bool,
    can_page: bool,
    backoff_end: Option<Time>,
    condition: Condition,
    has_given_up: bool,
    /// The fault that made the supervisor give up.
    obstacle: Option<Obstacle>,
    attempts_in_window: u64,
    restarts_max: u64,
    window: Span,
    request_rate: u64,
}

#[derive(PartialEq)]
pub struct Process {
    node: NodeId,
    pub status: Status,
    /// Whether the link to the supervisor is cut in either direction.
    pub is_cut_off: bool,
    /// What the client gets from this process, unless that is undecided.
    pub service: Option<Sign>,
    is_slow: bool,
    is_suspected: bool,
    has_bad_config: bool,
    /// Memory in use, in percent, if the program leaks.
    leak: Option<u64>,
    partner: Option<NodeId>,
    has_lost_session: bool,
}

impl Process {
    fn new(world: &World<Node>, requests: &RequestLog, index: usize) -> Process {
        let workers = world.roster().all('w');
        let node = workers[index];
        let host = host_unless_crashed(world, node);
        let status = Status::of(world, node);
        let running = host.and_then(|it| it.process);
        let partner =
            world.config().ties.session_partner_of(index, workers.len()).map(|it| workers[it]);
        let current = partner.and_then(|it| active_host(world, it)?.ready_incarnation());

        let service = match world.user_states(requests)[index] {
            UserState::Served => Some(Sign::Right),
            UserState::Failed => Some(Sign::Wrong),
            _ => None,
        };

        Process {
            node,
            status,
            is_cut_off: world.is_cut(node, SUPERVISOR) || world.is_cut(SUPERVISOR, node),
            service,
            is_suspected: spec::is_wrongly_suspected(world, node),
            is_slow: !world.is_prompt(node),
            has_bad_config: host.is_some_and(|it| it.has_bad_config),
            leak: host
                .filter(|it| it.leaks_memory)
                .map(|_| running.map_or(0, |it| it.memory_percent)),
            partner,
            has_lost_session: running.is_some_and(|it| current > Some(it.partner_incarnation)),
        }
    }
}

impl Facts {
    pub fn new(spec: &SupervisorSpec, world: &World<Node>, requests: &RequestLog) -> Facts {
        let config = world.config();
        let condition = world.condition(SUPERVISOR).unwrap_or(Condition::Up);
        let outages =
            spec.outages.iter().enumerate().filter_map(|(index, it)| Some((index, it.as_ref()?)));
        let decisive = spec.obstacles.decisive;

        let workers = world.roster().all('w');
        // Show the outage that made the supervisor give up, or else prefer the ongoing one that it has worked on last.
        let focus = outages
            .filter(|(index, _)| decisive.is_none_or(|it| it.0 == workers[*index]))
            .filter(|(_, it)| it.ended_at.is_none_or(|end| world.now().since(end) < config.window))
            .filter(|(_, it)| !spec.has_given_up || it.attempt_count > 0)
            .max_by_key(|(_, it)| {
                (it.ended_at.is_none(), it.is_backing_off, it.attempt_count > 0, it.waiting_since)
            });

        let backoff_end = match spec::supervisor(world).map(|it| it.activity) {
            Some(SupervisorActivity::BackingOff { until, .. }) if condition == Condition::Up => {
                // A slow supervisor waits for longer than it planned.
                Some(until.max(world.now()))
            }
            _ => None,
        };

        let attempts_in_window = spec.attempts_in_window(world);
        let mut focus = focus.map(|(index, outage)| (index, outage.clone()));
        if let Some((_, outage)) = &mut focus {
            let limit = config.restarts_max;
            outage.renumber(if spec.has_given_up { limit } else { attempts_in_window });
        }

        let process = |index| {
            let mut process = Process::new(world, requests, index);
            // Resuming its machine would not bring back a process that the supervisor has stopped.
            if spec.has_given_up
                && focus.as_ref().is_none_or(|it| it.0 != index)
                && host_unless_crashed(world, process.node)
                    .is_some_and(|it| !it.should_run && !it.has_failed && it.newest_incarnation > 0)
            {
                process.status = Status::Stopped;
            }
            process
        };

        Facts {
            processes: (0..spec.outages.len()).map(process).collect(),
            focus,
            is_page_open: spec.is_page_open,
            can_page: world.reaches(SUPERVISOR, OPERATOR),
            backoff_end,
            condition,
            has_given_up: spec.has_given_up,
            obstacle: decisive.map(|it| it.1),
            attempts_in_window,
            restarts_max: config.restarts_max,
            window: config.window,
            request_rate: 1_000_000_u64.div_ceil(config.request.us()),
        }
    }

    /// Divides a row among the processes' cards.
    fn cards(&self, sheet: &Sheet, row: Rect) -> Vec<Rect> {
        let count = self.processes.len();
        let (narrow, gap) = match count {
            ..=3 => sheet.pick((186.0, 20.0), (76.0, 8.0), (30.0, 4.0)),
            _ => sheet.pick((96.0, 8.0), (34.0, 5.0), (25.0, 3.0)),
        };

        let card = |index: usize| {
            let Some((focus, _)) = self.focus else { return row.cell(index, (count, 1), gap) };
            let left = row.left + index as f64 * (narrow + gap);
            let right = row.right - (count - 1 - index) as f64 * (narrow + gap);
            Rect {
                left: if index > focus { right - narrow } else { left },
                right: if index < focus { left + narrow } else { right },
                ..row
            }
        };

        (0..count).map(card).collect()
    }
}

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let (head, row) = sheet.pick(
            (xywh(1.0, 4.0, 1139.0, 112.0), xywh(1.0, 166.0, 1139.0, 318.0)),
            (xywh(4.0, 4.0, 536.0, 68.0), xywh(4.0, 96.0, 536.0, 190.0)),
            (xywh(4.0, 74.0, 350.0, 68.0), xywh(4.0, 166.0, 350.0, 204.0)),
        );

        let cards = self.cards(sheet, row);
        let focus = self.focus.as_ref().map(|(index, outage)| {
            restarts::Sequence::new(sheet, self, outage, (&self.processes[*index], cards[*index]))
        });

        let outage_area = focus.as_ref().map_or(head, |it| head.union(&it.card));
        sheet.part(&["outage"], outage_area, |sheet| {
            sheet.node(SUPERVISOR, head, |sheet| {
                supervisor::draw(sheet, self, head, focus.as_ref())
            });
        });

        sheet.part(&["processes"], row, |sheet| {
            for (process, card) in self.processes.iter().zip(&cards) {
                let sequence = focus.as_ref().filter(|it| it.card == *card);
                sheet.node(process.node, *card, |sheet| match sequence {
                    Some(sequence) => sequence.draw(sheet),
                    None => process::draw(sheet, process, *card),
                });

                // The arrow of the latest restart already shows the link, but a cut may be newer than that restart.
                if let Some(slot) =
                    sequence.and_then(|it| it.slots.iter().rfind(|it| it.result.is_some()))
                    && !process.is_cut_off
                {
                    let path = [head.bottom, row.top].map(|y| xy(slot.centre.x, y));
                    sheet.link((SUPERVISOR, process.node), &path, fill(Paint::None));
                    continue;
                }

                let x = sequence.map_or(card.centre().x, |it| it.first_disc.x);
                let is_stopped =
                    sequence.is_none() && self.has_given_up && process.status == Status::Stopped;
                supervisor::draw_link(
                    sheet,
                    process.node,
                    [xy(x, head.bottom + 5.0), xy(x, row.top - sheet.pick(8.0, 4.0, 4.0))],
                    is_stopped && !process.is_cut_off,
                );
            }
        });

        people::draw_operator(sheet, self);
        people::draw_client(sheet, self, &cards);
    }

    fn table(&self) -> Vec<(String, String)> {
        let mut rows = vec![(LAB.node_name(SUPERVISOR), supervisor::status(self).0)];
        rows.extend(self.processes.iter().map(|it| (LAB.node_name(it.node), it.label().0.into())));
        rows.push((
            LAB.node_name(OPERATOR),
            if self.is_page_open { tr!("Paged") } else { tr!("On call") }.into(),
        ));
        rows
    }
}
