//! A worker, which packs one order at a time and saves nothing.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId, exactly};

use super::config::{Ack, REPLY_TIMEOUT};
use super::message::{Letter, Msg, QUEUE, Timer, WAREHOUSE};
use super::node::Node;
use super::rules::reasons;

#[derive(Clone, Debug)]
pub struct Worker {
    pub job: Option<Job>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Job {
    pub letter: Letter,
    pub phase: Phase,
    pub is_acknowledged: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Phase {
    Checking,
    Packing,
    Shipping,
}

impl Worker {
    pub fn start(cx: &mut Cx<'_, Node>) -> Worker {
        let mut worker = Worker { job: None };
        worker.ask_for_work(cx);
        worker
    }

    fn ask_for_work(&mut self, cx: &mut Cx<'_, Node>) {
        self.job = None;
        fire!(cx, AskForWork);
        cx.send(QUEUE, Msg::Ready);
        cx.cancel_timer(Timer::Timeout);
        cx.set_timer(Timer::Ready, exactly(REPLY_TIMEOUT));
    }

    fn begin(&mut self, job: Job, cx: &mut Cx<'_, Node>) {
        self.job = Some(job);
        let request = match job.phase {
            Phase::Checking => Msg::Check(job.letter),
            Phase::Shipping => Msg::Ship(job.letter),
            Phase::Packing => {
                fire!(cx, Pack, order = job.letter.order);
                cx.cancel_timer(Timer::Timeout);
                return cx.set_timer(Timer::Packing, exactly(cx.config().work));
            }
        };
        cx.send(WAREHOUSE, request);
        cx.set_timer(Timer::Timeout, exactly(REPLY_TIMEOUT));
    }
}

impl NodeRole<Node> for Worker {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match (msg, self.job) {
            (Msg::Deliver(_), Some(job)) => fire!(cx, Ignore::Busy, order = job.letter.order),
            (Msg::Deliver(letter), None) => {
                cx.cancel_timer(Timer::Ready);
                let is_acknowledged = cx.config().ack == Ack::Before;
                if is_acknowledged {
                    fire!(cx, Acknowledge::Received, order = letter.order);
                    cx.send(QUEUE, Msg::Ack(letter));
                }
                let phase =
                    if cx.config().checks_separately() { Phase::Checking } else { Phase::Packing };
                self.begin(Job { letter, phase, is_acknowledged }, cx);
            }
            (Msg::Unknown(letter), Some(job))
                if job.letter == letter && job.phase == Phase::Checking =>
            {
                self.begin(Job { phase: Phase::Packing, ..job }, cx);
            }
            (Msg::Shipped(letter), Some(job))
                if job.letter == letter && job.phase != Phase::Packing =>
            {
                if !job.is_acknowledged {
                    fire!(cx, Acknowledge::Shipped, order = letter.order);
                    cx.send(QUEUE, Msg::Ack(letter));
                }
                self.ask_for_work(cx);
            }
            (Msg::Unknown(letter) | Msg::Shipped(letter), _) => {
                fire!(cx, Ignore::Reply, order = letter.order)
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Node>) {
        match self.job {
            Some(job) if timer == Timer::Timeout => {
                fire!(cx, GiveUp::NoReply, order = job.letter.order);
                cx.time_out(WAREHOUSE, REPLY_TIMEOUT);
            }
            Some(job) if job.letter.is_poison => {
                fire!(cx, GiveUp::Poison, order = job.letter.order)
            }
            Some(job) => return self.begin(Job { phase: Phase::Shipping, ..job }, cx),
            None => {}
        }
        self.ask_for_work(cx);
    }
}
