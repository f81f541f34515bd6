//! The effects of inputs on nodes, links and messages.

use faultline_kit::{Run, Running};
use faultline_sim::network::LinkSettings;
use faultline_sim::*;

use super::ping::{Ping, PingSpec};
use super::{N1, N2, TEN_MS_LINK, run_until_ms, two_node_run};

/// Asserts that the input is refused with a reason that contains `reason`, and that nothing changes.
fn assert_refused(run: &mut Running<Ping, PingSpec>, input: Input, reason: &str) {
    let before = (run.scene(), run.digest(), run.next_at());
    let error = run.apply(&input).expect_err(reason);
    assert!(error.0.contains(reason), "{error}");
    assert_eq!((run.scene(), run.digest(), run.next_at()), before);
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
    let fast = pings(&steps, N1);
    let right = pings(&steps, N2);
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

    let before = arrivals(&slow);
    let after = arrivals(&run_until_ms(&mut run, 3_150));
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
