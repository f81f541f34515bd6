//! Tests of the world, using a minimal protocol.

use std::borrow::Cow;
use std::fmt;

use faultline_kit::{Run, Running};
use faultline_sim::faults::FaultStage;
use faultline_sim::network::{Latency, LinkSettings};
use faultline_sim::*;

/// Every node periodically pings all others, and answers each ping. A node that does not answer in time is suspected.
#[derive(Clone, Debug)]
struct Ping {
    received: u64,
    restarts: u64,
}

#[derive(Clone, Debug, PartialEq, Hash)]
enum Msg {
    Ping(u64),
    Pong(u64),
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Msg::Ping(n) => write!(f, "Ping {n}"),
            Msg::Pong(n) => write!(f, "Pong {n}"),
        }
    }
}

impl Message for Msg {
    fn kind(&self) -> &'static str {
        match self {
            Msg::Ping(_) => "Ping",
            Msg::Pong(_) => "Pong",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Timer {
    Ping,
    Silence,
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Ping => "ping",
            Timer::Silence => "silence",
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Hash)]
enum Rule {
    Answer,
}

impl From<Rule> for &'static str {
    fn from(_: Rule) -> &'static str {
        "answer"
    }
}

/// The command type of a protocol without commands.
#[derive(Debug)]
enum NoCommand {}

impl std::str::FromStr for NoCommand {
    type Err = String;
    fn from_str(_: &str) -> Result<NoCommand, String> {
        Err("there are no commands here".into())
    }
}

/// A fault that resets the node's count of received messages.
#[derive(Debug)]
struct ForgetFault;

impl std::str::FromStr for ForgetFault {
    type Err = String;
    fn from_str(text: &str) -> Result<ForgetFault, String> {
        if text == "forget" {
            Ok(ForgetFault)
        } else {
            Err("the only fault here is `forget`".into())
        }
    }
}

const PING_INTERVAL: Span = Span::from_ms(100);
const SUSPECT_AFTER: Span = Span::from_ms(250);

impl Protocol for Ping {
    type Config = u64;
    type Msg = Msg;
    type Timer = Timer;
    type Command = NoCommand;
    type Fault = ForgetFault;
    type Durable = u64;
    type Rule = Rule;

    fn start(durable: u64, cx: &mut Cx<'_, Ping>) -> Ping {
        cx.save(durable + 1);
        cx.set_timer(Timer::Ping, PING_INTERVAL..Span(PING_INTERVAL.0 + 10_000));
        cx.set_timer(Timer::Silence, exactly(SUSPECT_AFTER));
        Ping { received: 0, restarts: durable }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, Ping>) {
        self.received += 1;
        cx.trust(from);
        cx.set_timer(Timer::Silence, exactly(SUSPECT_AFTER));
        if let Msg::Ping(n) = msg {
            cx.fire(Rule::Answer, || format!("{from} asked"));
            cx.send(from, Msg::Pong(n));
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Ping>) {
        match timer {
            Timer::Ping => {
                let n = cx.pick(100);
                cx.broadcast(Msg::Ping(n));
                cx.set_timer(Timer::Ping, exactly(PING_INTERVAL));
            }
            Timer::Silence => {
                if let Some(&other) = cx.peers().first() {
                    cx.suspect(other);
                }
                cx.set_timer(Timer::Silence, exactly(SUSPECT_AFTER));
            }
        }
    }

    fn on_command(&mut self, command: NoCommand, _: &mut Cx<'_, Ping>) {
        match command {}
    }

    fn on_fault(&mut self, _: ForgetFault, _: &mut Cx<'_, Ping>) {
        self.received = 0;
    }

    fn view(&self) -> NodeView {
        NodeView {
            role: "node",
            look: Look::Follower,
            badge: "heard",
            fields: vec![Field::new("heard", self.received), Field::new("restarts", self.restarts)],
        }
    }

    fn set_param(config: &mut u64, name: &str, value: u64) -> Result<(), String> {
        if name != "n" {
            return Err(format!("no `{name}`"));
        }
        *config = value;
        Ok(())
    }
}

/// A spec that reports an error and a failure while any node is down.
#[derive(Clone)]
struct PingSpec;

impl Spec<Ping> for PingSpec {
    fn new(_: &World<Ping>) -> PingSpec {
        PingSpec
    }
    fn observe(&mut self, _: &World<Ping>) -> Result<(), Broken> {
        Ok(())
    }
    fn error(&self, world: &World<Ping>) -> Option<Cow<'static, str>> {
        let down = |id: &&NodeId| world.condition(**id) == Some(Condition::Down);
        world.roster().ids().iter().any(|id| down(&id)).then_some(Cow::Borrowed("a node is down"))
    }
    fn service(&self, world: &World<Ping>) -> Service {
        let failing = world.roster().ids().len() as u32 - world.living().count() as u32;
        Service { users: "nodes", failing, total: 2, failed: failing > 0 }
    }
    fn settle(&self, _: &World<Ping>) -> Span {
        Span::from_ms(500)
    }
    fn holds(&self, _: &str, _: &World<Ping>) -> Option<bool> {
        None
    }
    fn find(&self, _: &str, _: &World<Ping>) -> Option<NodeId> {
        None
    }
    fn beliefs(&self, _: &World<Ping>, _: NodeId) -> Vec<Belief> {
        Vec::new()
    }
    fn metrics(&self, _: &World<Ping>) -> Vec<Metric> {
        Vec::new()
    }
}

const N1: NodeId = NodeId::server(1);
const N2: NodeId = NodeId::server(2);
const TEN_MS_LINK: LinkSettings = LinkSettings::reliable(Latency::Constant(Span::from_ms(10)));

fn two_node_run(seed: u64) -> Running<Ping, PingSpec> {
    Running::new(World::new(seed, Roster::new(&[('n', 2)]), 0, TEN_MS_LINK))
}

/// Runs until `ms` milliseconds and returns the steps.
fn run_until_ms(run: &mut Running<Ping, PingSpec>, ms: u64) -> Vec<Step> {
    let until = Time::ZERO + Span::from_ms(ms);
    let mut steps = Vec::new();
    while run.next_at().is_some_and(|next| next <= until) {
        steps.push(*run.step().expect("an event is due"));
    }
    run.wait_until(until);
    steps
}

fn fault_stages(run: &Running<Ping, PingSpec>) -> Vec<Vec<FaultStage>> {
    let history = |fault: &faults::FaultRecord| fault.history.iter().map(|r| r.stage).collect();
    run.faults().iter().map(history).collect()
}

/// Asserts that the input is refused with a reason that contains `reason`, and that nothing changes.
fn assert_refused(run: &mut Running<Ping, PingSpec>, input: Input, reason: &str) {
    let before = (run.scene(), run.digest(), run.next_at());
    let error = run.apply(&input).expect_err(reason);
    assert!(error.0.contains(reason), "{error}");
    assert_eq!((run.scene(), run.digest(), run.next_at()), before);
}

#[test]
fn the_same_seed_and_inputs_give_the_same_steps_and_digest() {
    let play = |seed| {
        let mut run = two_node_run(seed);
        let mut steps = run_until_ms(&mut run, 300);
        steps.push(*run.apply(&Input::Crash(N2)).unwrap());
        steps.extend(run_until_ms(&mut run, 900));
        (steps, run.digest())
    };
    assert_eq!(play(1), play(1));
    assert_ne!(play(1).1, play(2).1);
}

#[test]
fn run_reaches_the_same_state_with_or_without_step_recording() {
    let mut stepped = two_node_run(3);
    run_until_ms(&mut stepped, 2_000);
    let mut skipped = two_node_run(3);
    while skipped.next_at().is_some_and(|next| next <= stepped.now()) {
        assert!(skipped.skip());
    }
    skipped.wait_until(stepped.now());
    assert_eq!(skipped.digest(), stepped.digest());
    assert_eq!(skipped.scene(), stepped.scene());
}

#[test]
fn run_resumed_from_a_snapshot_matches_the_original() {
    let mut run = two_node_run(3);
    run_until_ms(&mut run, 500);
    let mut copy = run.snapshot();
    let there = run_until_ms(&mut run, 1_000).len();
    let mut steps = 0;
    while copy.next_at().is_some_and(|next| next <= run.now()) {
        copy.step();
        steps += 1;
    }
    assert_eq!(steps, there);
    assert_eq!(copy.digest(), run.digest());
}

#[test]
fn parent_of_a_delivery_step_is_the_sending_step() {
    let mut run = two_node_run(1);
    let steps = run_until_ms(&mut run, 400);
    let delivery = steps.iter().find(|s| matches!(s.cause, Cause::Deliver(_))).unwrap();
    let Cause::Deliver(message) = &delivery.cause else { unreachable!() };
    let parent = &steps[delivery.parent.unwrap() as usize];
    assert!(parent.sent.iter().any(|sent| sent.message.id == message.id));
    assert_eq!(message.arrives_at.since(message.sent_at), Span::from_ms(10));
    assert_eq!(delivery.fired[0].rule, "answer");
    assert_eq!(delivery.changes[0].field, "heard");
}

#[test]
fn saved_state_survives_a_crash_but_not_a_wipe() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 50);
    let restarts = |run: &Running<Ping, PingSpec>| run.world().node(N1).map(|node| node.restarts);
    run.apply(&Input::Crash(N1)).unwrap();
    assert_eq!(restarts(&run), None);
    run.apply(&Input::Restart(N1)).unwrap();
    assert_eq!(restarts(&run), Some(1));
    run.apply(&Input::Crash(N1)).unwrap();
    run.apply(&Input::Wipe(N1)).unwrap();
    run.apply(&Input::Restart(N1)).unwrap();
    assert_eq!(restarts(&run), Some(0));
}

#[test]
fn a_crashed_node_does_nothing_and_receives_no_messages() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 50);
    run.apply(&Input::Crash(N1)).unwrap();
    let steps = run_until_ms(&mut run, 500);
    assert!(steps.iter().all(|step| step.node != Some(N1) || step.sent.is_empty()));
    let down = |step: &&Step| matches!(step.cause, Cause::Undelivered { why: Loss::Down, .. });
    assert!(steps.iter().filter(down).count() >= 4);
}

#[test]
fn paused_node_queues_events_in_order_without_loss() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 150);
    run.apply(&Input::Pause(N1)).unwrap();
    let steps = run_until_ms(&mut run, 450);
    let held = steps.iter().filter(|step| matches!(step.cause, Cause::Held(_))).count();
    assert!(held >= 4, "{held}");
    assert_eq!(run.scene().nodes[0].waiting, held as u64);
    let heard = run.world().node(N1).unwrap().received;
    run.apply(&Input::Resume(N1)).unwrap();
    let at_once = run_until_ms(&mut run, 450);
    // The silence timer was waiting to be handled too, but a message that was ahead of it in the queue has reset the
    // timer.
    let message = |step: &&Step| matches!(step.cause, Cause::Held(Held::Message(_)));
    let delivery = |step: &&Step| matches!(step.cause, Cause::Deliver(_));
    let messages = steps.iter().filter(message).count();
    assert_eq!(at_once.iter().filter(delivery).count(), messages);
    assert!(at_once.iter().all(|step| step.node == Some(N1)));
    assert!(run.world().node(N1).unwrap().received > heard);
    assert_eq!(run.scene().nodes[0].waiting, 0);
}

#[test]
fn crashing_a_paused_node_drops_queued_messages() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 150);
    run.apply(&Input::Pause(N1)).unwrap();
    run_until_ms(&mut run, 450);
    run.apply(&Input::Crash(N1)).unwrap();
    let steps = run_until_ms(&mut run, 450);
    assert!(!steps.is_empty());
    let down = |step: &Step| matches!(step.cause, Cause::Undelivered { why: Loss::Down, .. });
    assert!(steps.iter().all(down), "{steps:#?}");
}

#[test]
fn a_cut_link_blocks_only_one_direction() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 50);
    run.apply(&Input::Cut(N1, N2)).unwrap();
    run_until_ms(&mut run, 1_000);
    assert_eq!(run.world().node(N2).unwrap().received, 0);
    assert!(run.world().node(N1).unwrap().received > 5);
    run.apply(&Input::Heal(N1, N2)).unwrap();
    run_until_ms(&mut run, 1_200);
    assert!(run.world().node(N2).unwrap().received > 0);
}

#[test]
fn partition_cuts_inter_group_links_and_heals_intra_group_links() {
    let mut run: Running<Ping, PingSpec> =
        Running::new(World::new(1, Roster::new(&[('n', 4)]), 0, TEN_MS_LINK));
    let nodes: Vec<NodeId> = (1..=4).map(NodeId::server).collect();
    let cuts = |run: &Running<Ping, PingSpec>| {
        run.scene().links.iter().filter(|link| link.cut).map(|l| (l.from, l.to)).collect::<Vec<_>>()
    };
    let groups = |a: &[usize], b: &[usize]| {
        Input::Partition([a, b].map(|g| g.iter().map(|&i| nodes[i]).collect()).to_vec())
    };
    run.apply(&groups(&[0, 1], &[2, 3])).unwrap();
    assert_eq!(cuts(&run).len(), 8);
    run.apply(&groups(&[0, 2], &[1])).unwrap();
    let now = cuts(&run);
    assert!(!now.contains(&(nodes[0], nodes[2])));
    assert!(now.contains(&(nodes[0], nodes[1])) && now.contains(&(nodes[1], nodes[2])));
    assert!(now.contains(&(nodes[0], nodes[3])), "a node in no group keeps its links");
    run.apply(&Input::HealAll).unwrap();
    assert!(cuts(&run).is_empty());
}

#[test]
fn messages_can_be_dropped_duplicated_delayed_expedited_and_corrupted() {
    let mut run = two_node_run(1);
    let steps = run_until_ms(&mut run, 111);
    let sent: Vec<MsgId> = steps.iter().flat_map(|s| &s.sent).map(|s| s.message.id).collect();
    assert_eq!(sent.len(), 2, "both have pinged");
    let [a, b] = sent[..] else { unreachable!() };
    run.apply(&Input::Drop(a)).unwrap();
    let copied = run.apply(&Input::Duplicate(b)).unwrap();
    assert_eq!(copied.sent[0].copy_of, Some(b));
    let copy = copied.sent[0].message.id;
    run.apply(&Input::Delay(b, Span::from_ms(30))).unwrap();
    run.apply(&Input::Corrupt(b)).unwrap();
    run.apply(&Input::Hurry(copy)).unwrap();
    let steps = run_until_ms(&mut run, 180);
    let end = |id: MsgId| {
        steps.iter().find_map(|step| match &step.cause {
            Cause::Deliver(m) if m.id == id => Some((None, step.time)),
            Cause::Undelivered { message: m, why } if m.id == id => Some((Some(*why), step.time)),
            _ => None,
        })
    };
    assert_eq!(end(a).unwrap().0, Some(Loss::Dropped));
    assert_eq!(end(copy), Some((None, Time(111_000))));
    let (why, time) = end(b).unwrap();
    assert_eq!(why, Some(Loss::Corrupted));
    assert!(time > Time(131_000));
}

#[test]
fn a_lossy_link_loses_the_configured_fraction() {
    let mut lossy = TEN_MS_LINK;
    lossy.set("loss=50%").unwrap();
    lossy.set("latency=5ms..15ms").unwrap();
    let play = |settings: Option<LinkSettings>| {
        let mut run = two_node_run(9);
        if let Some(settings) = settings {
            run.apply(&Input::Link(N1, N2, settings)).unwrap();
        }
        let steps = run_until_ms(&mut run, 20_000);
        let lost = |s: &&Step| matches!(s.cause, Cause::Undelivered { why: Loss::Lost, .. });
        (steps.iter().filter(lost).count(), steps)
    };
    assert_eq!(play(None).0, 0);
    let (lost, steps) = play(Some(lossy));
    let sent = steps.iter().flat_map(|s| &s.sent).filter(|s| s.message.from == N1).count();
    assert!((sent * 4 / 10..sent * 6 / 10).contains(&lost), "{lost} of {sent}");
}

#[test]
fn a_fast_clock_makes_timers_fire_early() {
    let mut run = two_node_run(1);
    run.apply(&Input::Skew(N1, 500_000)).unwrap();
    let pings = |steps: &[Step], node| {
        let ping =
            |s: &&Step| s.node == Some(node) && matches!(&s.cause, Cause::Timer(t) if t == "ping");
        steps.iter().filter(ping).count()
    };
    let steps = run_until_ms(&mut run, 10_000);
    let (fast, right) = (pings(&steps, N1), pings(&steps, N2));
    assert!((145..=151).contains(&fast) && (98..=100).contains(&right), "{fast} {right}");
}

#[test]
fn slow_node_delays_replies_and_queues_events() {
    let mut run = two_node_run(1);
    run.apply(&Input::Slow(N1, Span::from_ms(40))).unwrap();
    let steps = run_until_ms(&mut run, 5_000);
    let times: Vec<Time> = steps
        .iter()
        .filter(|s| s.node == Some(N1) && !matches!(s.cause, Cause::Input { .. }))
        .map(|s| s.time)
        .collect();
    assert!(times.windows(2).skip(1).all(|pair| pair[1].since(pair[0]) >= Span::from_ms(40)));
    let answer = steps.iter().find(|s| s.node == Some(N1) && !s.fired.is_empty()).unwrap();
    assert_eq!(answer.sent[0].message.sent_at.since(answer.time), Span::from_ms(40));
}

#[test]
fn backlog_drains_in_order_when_a_slow_node_recovers() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 50);
    run.apply(&Input::Slow(N1, Span::from_ms(150))).unwrap();
    let slow = run_until_ms(&mut run, 3_000);
    run.apply(&Input::Slow(N1, Span::ZERO)).unwrap();
    let arrivals = |steps: &[Step]| -> Vec<(MsgId, Time)> {
        let arrival = |step: &Step| match &step.cause {
            Cause::Deliver(msg) if step.node == Some(N1) => Some((msg.id, step.time)),
            _ => None,
        };
        steps.iter().filter_map(arrival).collect()
    };
    let (before, after) = (arrivals(&slow), arrivals(&run_until_ms(&mut run, 3_150)));
    assert!(before.len() > 5, "{before:?}");
    assert!(before.windows(2).all(|two| two[1].1.since(two[0].1) >= Span::from_ms(150)));
    let at_once = after.iter().filter(|(_, time)| *time == after[0].1).count();
    assert!(at_once > 5, "{after:?}");
    assert!([before, after].concat().is_sorted_by_key(|(id, _)| *id));
}

#[test]
fn backlogged_messages_are_rescheduled_to_when_the_node_becomes_free() {
    // With a slowdown of 200 ms, the node becomes free exactly when other events are due, which tests the order of
    // simultaneous events.
    for slow_ms in [170, 200] {
        let mut run = two_node_run(1);
        run_until_ms(&mut run, 50);
        run.apply(&Input::Slow(N1, Span::from_ms(slow_ms))).unwrap();
        run_until_ms(&mut run, 5_055);
        let scene = run.scene();
        let waits = |message: &&view::Envelope| {
            message.to == N1 && message.sent_at + Span::from_ms(10) <= scene.time
        };
        let backlog: Vec<_> = scene.messages.iter().map(|it| &it.message).filter(waits).collect();
        let later = run_until_ms(&mut run.clone(), 6_000);
        let free = later.iter().find(|step| step.node == Some(N1)).unwrap().time;
        assert!(backlog.len() > 5, "{backlog:?}");
        assert!(backlog.iter().all(|message| message.arrives_at == free), "{backlog:?}");

        let first = backlog[0].id;
        run.apply(&Input::Delay(first, Span::from_ms(1))).unwrap();
        let delayed = run.scene().messages.into_iter().find(|it| it.message.id == first).unwrap();
        assert_eq!(delayed.message.arrives_at, free + Span::from_ms(1));
    }
}

#[test]
fn a_timer_can_be_fired_manually() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 20);
    let step = run.apply(&Input::FireTimer(N1, "ping".into())).unwrap();
    assert_eq!(step.sent.len(), 1);
    assert_eq!(step.picks.len(), 1);
    assert_refused(&mut run, Input::FireTimer(N1, "nap".into()), "it has");
}

#[test]
fn invalid_inputs_are_refused_and_change_nothing() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 200);
    let n9 = NodeId::server(9);
    let long = Span::from_secs(10_000);
    assert_refused(&mut run, Input::Crash(n9), "there are n1, n2");
    assert_refused(&mut run, Input::Restart(N1), "not down");
    assert_refused(&mut run, Input::Wipe(N1), "not down");
    assert_refused(&mut run, Input::Resume(N1), "not paused");
    assert_refused(&mut run, Input::Heal(N1, N2), "not cut");
    assert_refused(&mut run, Input::Cut(N1, N1), "to itself");
    assert_refused(&mut run, Input::HealAll, "no link");
    assert_refused(&mut run, Input::Partition(vec![vec![N1, N2]]), "at least two groups");
    assert_refused(&mut run, Input::Partition(vec![vec![N1], vec![N1]]), "twice");
    assert_refused(&mut run, Input::Drop(MsgId(1)), "no longer in flight");
    assert_refused(&mut run, Input::Drop(MsgId(9_999)), "not been sent");
    assert_refused(&mut run, Input::Slow(N1, Span::ZERO), "already");
    assert_refused(&mut run, Input::Slow(N1, long), "too long");
    assert_refused(&mut run, Input::Skew(N1, 600_000), "at most");
    assert_refused(&mut run, Input::Link(N1, N2, TEN_MS_LINK), "already has these settings");
    assert_refused(&mut run, Input::Set("m".into(), 1), "no `m`");
    run.apply(&Input::Crash(N1)).unwrap();
    assert_refused(&mut run, Input::Crash(N1), "already down");
    assert_refused(&mut run, Input::Pause(N1), "is down");
    assert_refused(&mut run, Input::Command(N1, "x".into()), "is down");
}

#[test]
fn a_crash_passes_through_all_fault_stages_in_order() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    run.apply(&Input::Crash(N2)).unwrap();
    run_until_ms(&mut run, 900);
    run.apply(&Input::Restart(N2)).unwrap();
    run_until_ms(&mut run, 1_500);
    use FaultStage::*;
    assert_eq!(fault_stages(&run), [[Introduced, Activated, Error, Failure, Detected, Recovered]]);
    let fault = &run.faults()[0];
    assert!(fault.history.is_sorted_by_key(|reached| reached.time));
    assert_eq!(fault.reached(Detected).unwrap().by, Some(N1));
    assert!(!fault.present);
}

#[test]
fn link_cut_is_latent_if_unnoticed_and_masked_if_tolerated() {
    let mut run: Running<Ping, PingSpec> =
        Running::new(World::new(1, Roster::new(&[('n', 2), ('c', 1)]), 0, TEN_MS_LINK));
    run_until_ms(&mut run, 50);
    run.apply(&Input::Cut(NodeId::client(1), N1)).unwrap();
    run_until_ms(&mut run, 2_000);
    assert_eq!(fault_stages(&run), [[FaultStage::Introduced, FaultStage::Latent]]);

    let mut run = two_node_run(1);
    run_until_ms(&mut run, 50);
    run.apply(&Input::Cut(N1, N2)).unwrap();
    run_until_ms(&mut run, 2_000);
    assert!(fault_stages(&run)[0].starts_with(&[FaultStage::Introduced, FaultStage::Activated]));
    assert!(fault_stages(&run)[0].contains(&FaultStage::Masked));
}

#[test]
fn error_is_not_attributed_to_a_masked_fault() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 50);
    run.apply(&Input::Cut(N1, N2)).unwrap();
    run_until_ms(&mut run, 2_000);
    assert!(fault_stages(&run)[0].contains(&FaultStage::Masked));
    run.apply(&Input::Crash(N1)).unwrap();
    run_until_ms(&mut run, 2_100);
    assert!(!fault_stages(&run)[0].contains(&FaultStage::Error), "{:?}", fault_stages(&run));
    assert!(fault_stages(&run)[1].contains(&FaultStage::Error), "{:?}", fault_stages(&run));
}

#[test]
fn suspecting_a_live_reachable_node_is_a_false_alarm() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 50);
    let mut slow = TEN_MS_LINK;
    slow.set("latency=600ms").unwrap();
    run.apply(&Input::Link(N1, N2, slow)).unwrap();
    run.apply(&Input::Link(N2, N1, slow)).unwrap();
    run_until_ms(&mut run, 1_000);
    let scene = run.scene();
    assert!(scene.false_alarms.iter().any(|alarm| alarm.by == N2 && alarm.of == N1));
    assert!(fault_stages(&run).iter().flatten().any(|&stage| stage == FaultStage::FalseAlarm));
    assert!(fault_stages(&run).iter().flatten().all(|&stage| stage != FaultStage::Detected));
}

#[test]
fn suspicion_of_a_crashed_node_is_attributed_to_the_crash() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    let crash = run.apply(&Input::Crash(N2)).unwrap();
    let steps = run_until_ms(&mut run, 900);
    let blamed = steps.iter().find_map(|step| step.blames);
    assert_eq!(blamed, Some(crash.index));
}

#[test]
fn receiver_detects_a_corrupted_message() {
    let mut run = two_node_run(1);
    let steps = run_until_ms(&mut run, 111);
    let id = steps.iter().flat_map(|s| &s.sent).next().unwrap().message.id;
    run.apply(&Input::Corrupt(id)).unwrap();
    run_until_ms(&mut run, 150);
    assert_eq!(
        fault_stages(&run),
        [[FaultStage::Introduced, FaultStage::Activated, FaultStage::Detected]]
    );
}

#[test]
fn a_lost_or_held_message_is_attributed_to_the_responsible_fault() {
    let blamed = |input: Input| {
        let mut run = two_node_run(1);
        run_until_ms(&mut run, 300);
        let fault = run.apply(&input).unwrap().index;
        let steps = run_until_ms(&mut run, 900);
        let ended = |step: &&Step| {
            matches!(step.cause, Cause::Undelivered { .. } | Cause::Held(Held::Message(_)))
        };
        let step = steps.iter().find(ended).expect("a message is lost or held");
        assert_eq!(step.blames, Some(fault), "{input}");
    };
    blamed(Input::Cut(N1, N2));
    blamed(Input::Crash(N2));
    blamed(Input::Pause(N2));
    let mut lossy = TEN_MS_LINK;
    lossy.set("loss=100%").unwrap();
    blamed(Input::Link(N1, N2, lossy));
}

/// The link duplicates every message and is also cut. Both copies are lost because of the cut, not because of the
/// duplication.
#[test]
fn lost_duplicate_message_is_attributed_to_the_link_cut() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    let mut doubling = TEN_MS_LINK;
    doubling.set("duplication=100%").unwrap();
    run.apply(&Input::Cut(N1, N2)).unwrap();
    let cut = run.apply(&Input::Link(N1, N2, doubling)).unwrap().index - 1;
    let steps = run_until_ms(&mut run, 900);
    let ended: Vec<&Step> =
        steps.iter().filter(|step| matches!(step.cause, Cause::Undelivered { .. })).collect();
    assert!(ended.len() >= 2, "both copies are lost");
    assert!(ended.iter().all(|step| step.blames == Some(cut)), "{ended:?}");
}

#[test]
fn dropped_message_cannot_be_tampered_with() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 20);
    let step = run.apply(&Input::FireTimer(N1, "ping".into())).unwrap();
    let id = step.sent[0].message.id;
    run.apply(&Input::Drop(id)).unwrap();
    assert_refused(&mut run, Input::Corrupt(id), "will not arrive");
    assert_refused(&mut run, Input::Duplicate(id), "will not arrive");
    assert_refused(&mut run, Input::Delay(id, Span::from_ms(5)), "will not arrive");
    assert_refused(&mut run, Input::Hurry(id), "will not arrive");
    assert_refused(&mut run, Input::Drop(id), "already been dropped");
}

#[test]
fn a_crash_discards_the_unsent_messages_of_a_slow_node() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 20);
    run.apply(&Input::Slow(N1, Span::from_ms(500))).unwrap();
    let step = run.apply(&Input::FireTimer(N1, "ping".into())).unwrap();
    let message = &step.sent[0].message;
    assert!(message.sent_at > run.now());
    run.apply(&Input::Crash(N1)).unwrap();
    assert_refused(&mut run, Input::Drop(message.id), "no longer in flight");
    let steps = run_until_ms(&mut run, 2_000);
    let arrives = |step: &&Step| matches!(&step.cause, Cause::Deliver(m) if m.id == message.id);
    assert_eq!(steps.iter().find(arrives), None);
}

#[test]
fn expedited_message_is_not_lost_when_the_slow_sender_crashes() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 20);
    run.apply(&Input::Slow(N1, Span::from_ms(500))).unwrap();
    run.apply(&Input::Pause(N2)).unwrap();
    let message = run.apply(&Input::FireTimer(N1, "ping".into())).unwrap().sent[0].message.id;
    run.apply(&Input::Hurry(message)).unwrap();
    run_until_ms(&mut run, 30);
    run.apply(&Input::Crash(N1)).unwrap();
    run.apply(&Input::Resume(N2)).unwrap();
    let steps = run_until_ms(&mut run, 40);
    let arrives = |step: &&Step| matches!(&step.cause, Cause::Deliver(m) if m.id == message);
    assert!(steps.iter().any(|step| arrives(&step)), "{steps:#?}");
}

#[test]
fn busy_node_finishes_current_work_before_handling_an_input() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 20);
    run.apply(&Input::Slow(N1, Span::from_ms(500))).unwrap();
    let first = run.apply(&Input::FireTimer(N1, "ping".into())).unwrap();
    run.apply(&Input::Slow(N1, Span::from_ms(10))).unwrap();
    let second = run.apply(&Input::FireTimer(N1, "ping".into())).unwrap();
    let left = |step: &Step| step.sent[0].message.sent_at;
    assert_eq!(left(&second).since(left(&first)), Span::from_ms(10));
}

#[test]
fn clock_skew_on_a_paused_node_does_not_duplicate_pending_timers() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 20);
    run.apply(&Input::Pause(N1)).unwrap();
    run_until_ms(&mut run, 1_000);
    let waiting = |run: &Running<Ping, PingSpec>| run.scene().nodes[0].waiting;
    let before = waiting(&run);
    run.apply(&Input::Skew(N1, 1_000)).unwrap();
    run.apply(&Input::Skew(N1, -1_000)).unwrap();
    let held = |step: &&Step| matches!(step.cause, Cause::Held(Held::Timer(_)));
    assert_eq!(run_until_ms(&mut run, 1_001).iter().find(held), None);
    assert_eq!(waiting(&run), before);
    run.apply(&Input::Resume(N1)).unwrap();
    let fires = |step: &&Step| step.node == Some(N1) && matches!(step.cause, Cause::Timer(_));
    assert_eq!(run_until_ms(&mut run, 1_001).iter().filter(fires).count(), 1);
}

#[test]
fn restoring_the_default_link_settings_is_not_a_fault() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    let mut lossy = TEN_MS_LINK;
    lossy.set("loss=100%").unwrap();
    run.apply(&Input::Link(N1, N2, lossy)).unwrap();
    run.apply(&Input::Link(N1, N2, TEN_MS_LINK)).unwrap();
    assert_eq!(run.faults().len(), 1);
    assert!(!run.faults()[0].present);
}

#[test]
fn second_crash_after_recovery_creates_a_separate_fault_record() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    run.apply(&Input::Crash(N2)).unwrap();
    run_until_ms(&mut run, 900);
    run.apply(&Input::Restart(N2)).unwrap();
    assert!(!fault_stages(&run)[0].contains(&FaultStage::Recovered), "the failure may still recur");
    run_until_ms(&mut run, 2_000);
    assert!(fault_stages(&run)[0].contains(&FaultStage::Recovered));
    run.apply(&Input::Crash(N2)).unwrap();
    run.apply(&Input::Restart(N2)).unwrap();
    run_until_ms(&mut run, 4_000);
    assert_eq!(run.faults().len(), 2);
    for (fault, restart) in run.faults().iter().zip([900_000, 2_000_000]) {
        let recovered = fault.reached(FaultStage::Recovered).expect("it has recovered");
        assert_eq!(recovered.time, Time(restart));
        let times = fault.history.iter().filter(|r| r.stage == FaultStage::Recovered).count();
        assert_eq!(times, 1);
    }
}

#[test]
fn truncated_fault_history_keeps_the_first_and_latest_stages() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 300);
    // A link that loses almost everything causes one false alarm after another.
    let mut deaf = TEN_MS_LINK;
    deaf.set("loss=90%").unwrap();
    run.apply(&Input::Link(N1, N2, deaf)).unwrap();
    run_until_ms(&mut run, 250_000);
    assert!(run.scene().false_alarms.len() > faults::HISTORY_MAX);
    let fault = &run.faults()[0];
    assert!(fault.history.len() <= faults::HISTORY_MAX, "{}", fault.history.len());
    assert_eq!(fault.history[0].stage, FaultStage::Introduced);
    let last = fault.history.last().unwrap();
    assert!(last.time > Time(200_000_000), "the newest stage is kept: {last:?}");
}

#[test]
fn delay_fault_persists_until_the_message_arrives() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 20);
    let step = run.apply(&Input::FireTimer(N1, "ping".into())).unwrap();
    let id = step.sent[0].message.id;
    run.apply(&Input::Delay(id, Span::from_ms(2_000))).unwrap();
    run_until_ms(&mut run, 1_500);
    assert!(run.faults()[0].present);
    // The message is overdue, so the fault is active, but no node depends on the message.
    assert_eq!(
        fault_stages(&run),
        [[FaultStage::Introduced, FaultStage::Activated, FaultStage::Masked]]
    );
    run_until_ms(&mut run, 2_100);
    assert!(!run.faults()[0].present);
}

#[test]
fn dropping_a_delayed_message_ends_the_delay_fault() {
    let mut run = two_node_run(1);
    run_until_ms(&mut run, 20);
    let step = run.apply(&Input::FireTimer(N1, "ping".into())).unwrap();
    let id = step.sent[0].message.id;
    run.apply(&Input::Delay(id, Span::from_ms(200))).unwrap();
    run.apply(&Input::Drop(id)).unwrap();
    let present: Vec<bool> = run.faults().iter().map(|fault| fault.present).collect();
    assert_eq!(present, [false, true]);
    run_until_ms(&mut run, 500);
    assert!(run.faults().iter().all(|fault| !fault.present));
}
