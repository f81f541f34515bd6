//! The worker, which completes one piece of work after another and regularly saves its progress to disk.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, Span, Time, exactly, phrase};

use super::disk::{Disk, FileName};
use super::message::{Command, Fault, Msg, Timer};
use super::mutations;
use super::node::{Durable, Node};
use super::rules::reasons;
use super::variants::Flaw;
use super::writer::{
    LoadedCheckpoint, PendingCheckpoint, ProgramVersion, WriteStep, newest_checkpoint,
    parse_complete_checkpoint,
};

/// The node that receives the worker's results.
pub const CUSTOMER: NodeId = NodeId::new('c', 1);

/// The machine's state, which outlives the process.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Machine {
    pub disk: Disk,
    /// Number of the last piece in the log.
    pub last_logged_piece: u64,
    /// Total offset by which the wall clock has been set back.
    clock_offset: Span,
    /// Whether the program's state contains a set, which the course's code cannot serialize as JSON.
    state_contains_set: bool,
    /// The version of the program that the next start runs.
    version: ProgramVersion,
}

#[derive(Clone, Debug)]
pub struct Worker {
    pub machine: Machine,
    /// `None` while the process is not running.
    pub process: Option<Process>,
    /// The event of the worker's latest step.
    pub last_event: WorkerEvent,
    /// Position in the random stream of failure times.
    failure_draws: u64,
}

/// State that is lost when the process fails.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Process {
    /// Number of completed pieces of work.
    pub pieces_done: u64,
    pub pending_checkpoint: Option<PendingCheckpoint>,
    /// Time at which the current piece of work will be complete.
    pub piece_due_at: Time,
    pub piece_time_left: Span,
    pub version: ProgramVersion,
}

/// The event of a worker's step, reported to the observer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkerEvent {
    Other,
    Saved {
        number: u64,
        pieces_done: u64,
    },
    /// The worker resumed after `pieces_done` pieces. `has_mixed_blocks` is true if the checkpoint's blocks came from
    /// different states.
    Restored {
        pieces_done: u64,
        has_mixed_blocks: bool,
    },
}

/// The result of loading a checkpoint.
pub enum LoadResult {
    Loaded(LoadedCheckpoint, bool),
    NoCheckpoint,
    /// Only in the course's code: the newest file cannot be parsed, and the exception ends the program.
    ParseError(FileName),
}

impl NodeRole<Node> for Worker {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        panic!("unexpected message {msg} at {}", cx.me())
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match timer {
            Timer::Work => self.complete_piece(cx),
            Timer::Save => self.begin_checkpoint(cx),
            Timer::Step => self.write_next_step(cx),
            Timer::Fail => self.on_failure_timer(cx),
            Timer::Restart => self.on_restart_timer(cx),
            _ => panic!("unexpected timer {timer} at {}", cx.me()),
        }
    }

    fn on_command(&mut self, command: Command, cx: &mut Cx<'_, Node>) {
        match command {
            Command::Save => self.begin_checkpoint(cx),
            Command::UseSet => self.add_set_to_state(cx),
            Command::Upgrade => self.upgrade(cx),
        }
    }

    fn on_fault(&mut self, fault: Fault, cx: &mut Cx<'_, Node>) {
        self.last_event = WorkerEvent::Other;
        match fault {
            Fault::Die => self.kill_process(cx),
            Fault::ClockBack(span) => {
                self.machine.clock_offset =
                    Span(self.machine.clock_offset.0.saturating_add(span.0));
                self.persist_machine(cx);
                fire!(cx, ClockIsSetBack, span);
            }
        }
    }

    fn has_active_fault(&self) -> bool {
        self.process.is_none()
    }
}

impl Worker {
    /// Starts the machine. A machine with saved state has just lost power, so a random subset of its unsynced writes is
    /// discarded.
    pub fn start(saved: Option<Machine>, cx: &mut Cx<'_, Node>) -> Worker {
        let machine = match saved {
            None => Machine::default(),
            Some(machine) => {
                let outcome = cx.pick(machine.disk.power_failure_outcome_count());
                let disk = machine.disk.after_power_failure(outcome);
                fire!(
                    cx,
                    LoseCache,
                    outcome = outcome + 1,
                    outcomes = machine.disk.power_failure_outcome_count()
                );
                Machine { disk, ..machine }
            }
        };

        let mut worker =
            Worker { machine, process: None, last_event: WorkerEvent::Other, failure_draws: 0 };
        worker.persist_machine(cx);
        worker.restart(cx);
        worker
    }

    fn persist_machine(&self, cx: &mut Cx<'_, Node>) {
        cx.save(Durable::Machine(self.machine.clone()));
    }

    /// Reports the death of the process, which it could not notice itself, and starts a new one.
    fn on_restart_timer(&mut self, cx: &mut Cx<'_, Node>) {
        let note = phrase!("{worker} restarts its dead process", worker = cx.me());
        // A process that dies by itself has no injected fault.
        if cx.config().failures != Span::ZERO || cx.config().is_printed() {
            cx.report_detection(note.clone());
        }
        cx.detect_fault(None, note);
        self.restart(cx);
    }

    /// Starts the process from the newest usable checkpoint and the log.
    pub fn restart(&mut self, cx: &mut Cx<'_, Node>) {
        let (found, mixed) = match self.load_checkpoint(cx) {
            LoadResult::Loaded(found, mixed) => (found, mixed),
            LoadResult::NoCheckpoint => (LoadedCheckpoint { number: 0, pieces_done: 0 }, false),
            LoadResult::ParseError(name) => {
                fire!(cx, CannotLoad, name);
                cx.set_timer(Timer::Restart, exactly(cx.config().restart));
                return;
            }
        };

        let LoadedCheckpoint { number, pieces_done: mut done } = found;
        match number {
            0 => fire!(cx, BeginAnew),
            _ => fire!(cx, Restore, number, done),
        }

        if cx.config().has_log() && self.machine.last_logged_piece > done {
            let logged = self.machine.last_logged_piece;
            fire!(cx, ReplayLog, last = logged, first = done + 1);
            done = logged;
        }

        self.last_event = WorkerEvent::Restored { pieces_done: done, has_mixed_blocks: mixed };
        self.process = Some(Process {
            pieces_done: done,
            version: self.machine.version,
            ..Process::default()
        });

        self.resume_work(cx.config().piece, cx);
        cx.set_timer(Timer::Save, exactly(cx.config().interval));
        self.schedule_failure(cx);
    }

    fn load_checkpoint(&self, cx: &Cx<'_, Node>) -> LoadResult {
        if cx.config().is_printed() {
            return mutations::load_unchecked(&self.machine.disk, self.machine.version);
        }
        newest_checkpoint(&self.machine.disk)
            .map_or(LoadResult::NoCheckpoint, |it| LoadResult::Loaded(it, false))
    }

    /// Schedules the next random failure. The delay is exponentially distributed.
    fn schedule_failure(&mut self, cx: &mut Cx<'_, Node>) {
        let mean = cx.config().failures.0;
        if mean == 0 {
            // Random failures are disabled. Check again in a second, because the user may enable them.
            return cx.set_timer(Timer::Fail, exactly(Span::from_secs(1)));
        }
        const PARTS: u64 = 1 << 32;
        let part = (cx.pick_for_users(&mut self.failure_draws, PARTS) + 1) as f64 / PARTS as f64;
        let wait = Span((-libm::log(part) * mean as f64) as u64 + 1);
        cx.set_timer(Timer::Fail, exactly(wait));
    }

    /// Handles the failure timer: ends the process, or polls again if random failures are off.
    fn on_failure_timer(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = WorkerEvent::Other;
        match cx.config().failures {
            Span::ZERO => self.schedule_failure(cx),
            _ => self.kill_process(cx),
        }
    }

    fn kill_process(&mut self, cx: &mut Cx<'_, Node>) {
        let Some(process) = self.process.take() else {
            return fire!(cx, NotRunning::Restarting);
        };
        for timer in [Timer::Work, Timer::Save, Timer::Step, Timer::Fail] {
            cx.cancel_timer(timer);
        }
        fire!(cx, Die, pieces_done = process.pieces_done);
        cx.set_timer(Timer::Restart, exactly(cx.config().restart));
    }

    /// Continues the current piece of work, which needs `left` more time.
    fn resume_work(&mut self, left: Span, cx: &mut Cx<'_, Node>) {
        let process = self.process.as_mut().expect("the process is running");
        process.piece_due_at = cx.now() + left;
        cx.set_timer(Timer::Work, exactly(left));
    }

    /// Completes the current piece of work, logs it if the log is on, and sends its result.
    fn complete_piece(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = WorkerEvent::Other;
        let process = self.process.as_mut().expect("the timer is set only while the process runs");
        process.pieces_done += 1;

        let done = process.pieces_done;
        self.resume_work(cx.config().piece, cx);
        if cx.config().has_log() {
            self.machine.last_logged_piece = done;
            self.persist_machine(cx);
            fire!(cx, LogWork, piece = done);
        } else {
            fire!(cx, Work, piece = done);
        }

        cx.send(CUSTOMER, Msg::Result(done));
    }

    /// Starts writing a checkpoint. Both the timer and the `save` command call this method.
    fn begin_checkpoint(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = WorkerEvent::Other;
        let number = self.next_checkpoint_number(cx);
        let Some(process) =
            self.process.as_mut().filter(|process| process.pending_checkpoint.is_none())
        else {
            return fire!(cx, NotRunning::Busy);
        };

        let mut writing = PendingCheckpoint::new(number, process.pieces_done, process.version);
        if cx.config().has(Flaw::InPlace) {
            writing.name = FileName::Checkpoint(0);
        }
        process.pending_checkpoint = Some(writing);
        process.piece_time_left = process.piece_due_at.since(cx.now());

        let done = process.pieces_done;
        cx.cancel_timer(Timer::Save);
        if !cx.config().is_printed() {
            cx.cancel_timer(Timer::Work);
        }

        fire!(cx, BeginCheckpoint, number, done);
        cx.set_timer(Timer::Step, exactly(cx.config().step_duration()));
    }

    /// Returns the next checkpoint's number: one more than the highest checkpoint number on disk. The course's code
    /// uses the wall-clock time in seconds instead.
    fn next_checkpoint_number(&self, cx: &Cx<'_, Node>) -> u64 {
        if cx.config().is_printed() {
            return mutations::wall_clock_seconds(cx.now(), self.machine.clock_offset);
        }
        let number = |blocks: &[Option<super::disk::Block>]| {
            blocks.iter().flatten().map(|block| block.checkpoint_number).max()
        };
        let files = self.machine.disk.files();
        files.iter().filter_map(|(_, blocks)| number(blocks)).max().unwrap_or(0) + 1
    }

    /// Performs the next step of writing the checkpoint.
    fn write_next_step(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = WorkerEvent::Other;
        let steps = cx.config().write_steps();
        let keep = cx.config().keep;
        let printed = cx.config().is_printed();
        let process = self.process.as_mut().expect("the timer is set only while the process runs");
        let writing = process
            .pending_checkpoint
            .as_mut()
            .expect("the timer is set only while a checkpoint is written");

        if printed {
            // The course's code does not copy the state first, so the state keeps changing while the checkpoint is
            // written.
            writing.pieces_done = process.pieces_done;
        }

        if printed && self.machine.state_contains_set && writing.steps_done == 2 {
            let PendingCheckpoint { name, .. } = *writing;
            fire!(cx, CannotDump, name);
            return self.kill_process(cx);
        }

        let step = writing.perform_next_step(steps, keep, &mut self.machine.disk);
        let PendingCheckpoint { number, pieces_done: done, steps_done: taken, .. } = *writing;
        let total = steps.len();
        match step {
            WriteStep::Create => fire!(cx, WriteStep::Create, taken, total, number),
            WriteStep::Write => fire!(cx, WriteStep::Write, taken, total, number),
            WriteStep::SyncFile => fire!(cx, WriteStep::SyncFile, taken, total, number),
            WriteStep::Rename => fire!(cx, WriteStep::Rename, taken, total, number),
            WriteStep::SyncDirectory => fire!(cx, WriteStep::SyncDirectory, taken, total, number),
            WriteStep::DeleteOldCheckpoints => {
                fire!(cx, WriteStep::DeleteOldCheckpoints, taken, total, number)
            }
        }

        if taken == total {
            process.pending_checkpoint = None;
            let left = process.piece_time_left;
            self.last_event = WorkerEvent::Saved { number, pieces_done: done };

            let files = self.machine.disk.files();
            let usable = files
                .iter()
                .filter(|(_, blocks)| parse_complete_checkpoint(blocks).is_some())
                .count();
            fire!(cx, EndCheckpoint, usable);
            cx.set_timer(Timer::Save, exactly(cx.config().interval));

            if !printed {
                self.resume_work(left, cx);
            }
        } else {
            cx.set_timer(Timer::Step, exactly(cx.config().step_duration()));
        }

        self.persist_machine(cx);
    }

    /// Adds a set to the program's state, which the course's code cannot save as JSON.
    fn add_set_to_state(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = WorkerEvent::Other;
        self.machine.state_contains_set = true;
        self.persist_machine(cx);
        fire!(cx, UseSet);
    }

    /// Installs a new version of the program, which runs from the next start.
    fn upgrade(&mut self, cx: &mut Cx<'_, Node>) {
        self.last_event = WorkerEvent::Other;
        self.machine.version = ProgramVersion::Tenths;
        self.persist_machine(cx);
        fire!(cx, Upgrade);
    }
}
