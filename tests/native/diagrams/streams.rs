//! Message rates on busy links.

use faultline_diagrams::*;
use faultline_play::Session;
use faultline_sim::{NodeId, Time};

#[test]
fn a_stream_shows_arrival_and_loss_rates_instead_of_single_messages() {
    let text = "lab breaker seed=1 rate=1000 threads=100\n1s link c1 g1 loss=20%\n3s stop\n";
    let mut session = Session::play_script(&text.parse().unwrap()).unwrap();
    session.seek_time(Time(2_900_000));
    let now = session.scene();
    let steps = session.steps(session.position() - 4_000..session.position());
    let streams = streams(&steps, steps[0].time, now.time);
    let client = NodeId::client(1);
    let gateway = NodeId::new('g', 1);
    let service = NodeId::new('s', 1);
    let rate = |from, to| {
        let flow = streams.iter().find(|flow| (flow.from, flow.to) == (from, to)).unwrap();
        let Amount::Rate { arrived, lost } = flow.amount else { panic!("{flow:?}") };
        assert!(flow.kind == "Request", "{flow:?}");
        (arrived, lost)
    };
    let (arrived, lost) = rate(gateway, service);
    assert!((700..=900).contains(&arrived) && lost == 0, "{arrived} {lost}");
    let (arrived, lost) = rate(client, gateway);
    let share = lost * 100 / (arrived + lost);
    assert!((14..=26).contains(&share), "{share} % of the messages on a link that loses 20 %");

    let ring = Ring::new(&now.nodes, 720.0, 430.0, 1.0);
    let shown = traffic(&now, &ring, None, true, Some(&streams), &[]);
    assert_eq!((shown.flows, shown.singles), (streams, Vec::new()));
}

#[test]
fn an_idle_link_is_not_a_stream() {
    let text = "lab breaker seed=1 rate=1000 threads=100\n2s pause s1\n4s stop\n";
    let mut session = Session::play_script(&text.parse().unwrap()).unwrap();
    session.seek_time(Time(3_900_000));

    let since = Time(2_900_000);
    let now = session.clock();
    let steps = session.marks().between(since, now);
    let steps = session.steps(steps);
    let service = NodeId::new('s', 1);
    let flows = streams(&steps, since, now);
    assert!(!flows.is_empty());
    assert!(flows.iter().all(|flow| flow.from != service), "{flows:?}");
}

#[test]
fn links_with_occasional_messages_are_not_streams() {
    let script = "lab swim seed=1 members=50\n2s stop\n".parse().unwrap();
    let mut session = Session::play_script(&script).unwrap();
    session.seek_time(Time(2_000_000));
    let steps = session.steps(session.position() - 800..session.position());
    assert_eq!(streams(&steps, steps[0].time, session.clock()), []);
}
