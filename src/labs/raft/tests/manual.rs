//! Raft with a manual network: scripts, deadlines, navigation and edits.

use faultline_play::analysis::search::{Plan, Search};
use faultline_play::{ChipEdit, Halt, REPLAY_MAX, Script, Session};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{NodeId, Span};

const TWO_CAMPAIGNS: &str = "lab raft seed=1 nodes=3 clients=0 network=manual\n+10ms fire n1 election\n+10ms fire n1 election\n";

fn played(script: &str) -> Session {
    let mut session = Session::play_script(&script.parse().unwrap()).unwrap();
    session.follow_script(REPLAY_MAX);
    session.finish_move();
    assert_eq!(session.problems().next(), None);
    session
}

fn make_move(session: &mut Session, action: &str) {
    session.begin_move();
    session.act_from_text(action).unwrap();
    session.finish_move();
}

fn waiting(session: &Session) -> Vec<u64> {
    session.scene().waiting_messages().map(|message| message.id.0).collect()
}

#[test]
fn a_description_names_the_oldest_matching_message() {
    let session = played(TWO_CAMPAIGNS);
    for (action, expected) in [
        ("deliver oldest", Some(1)),
        ("deliver m3", Some(3)),
        ("drop RequestVote n1 n3", Some(2)),
        ("duplicate * * n3 term 2", Some(4)),
        ("Deliver requestvote from N1 to N2 Term 2", Some(3)),
        ("deliver RequestVote n1 n2 term 22", None),
        ("deliver RequestVote n2 n1", None),
        ("deliver RequestVote n1", None),
    ] {
        let found = session.input_of(action).ok().and_then(|input| input.message());
        assert_eq!(found.map(|id| id.0), expected, "{action}");
    }
}

#[test]
fn any_description_is_rejected_or_survives_printing() {
    let words = ["*", "n1", "leader", "oldest", "it", "m0", "m2", "to", "RequestVote", "é", "2"];
    let mut accepted = 0;
    for seed in 0..1_000 {
        let mut rng = Rng::new(seed, Purpose::Outside(0), 0);
        let chosen: Vec<_> = (0..seed % 6).map(|_| words[rng.below(11) as usize]).collect();
        if let Ok(script) = format!("lab raft\n1s deliver {}", chosen.join(" ")).parse::<Script>() {
            assert_eq!(script.to_string().parse::<Script>().unwrap().lines, script.lines);
            accepted += 1;
        }
    }

    assert!((50..950).contains(&accepted), "{accepted}");
}

#[test]
fn only_drops_and_duplicates_are_faults() {
    let mut session = played(TWO_CAMPAIGNS);
    make_move(&mut session, "deliver m3");
    make_move(&mut session, "deliver * n2 n1");
    assert_eq!(session.find("leader"), Some(NodeId::server(1)));
    assert!(session.scene().faults.is_empty());
    make_move(&mut session, "drop m1");
    make_move(&mut session, "duplicate m2");
    assert_eq!((waiting(&session), session.scene().faults.len()), (vec![2, 4, 6, 7, 8], 2));
}

#[test]
fn messages_timers_and_deadlines_keep_their_remaining_time() {
    let start = "lab raft seed=1 load=0\n2s command c1 put x 1\n+1ms ";
    let mut plain = played(&format!("{start}stop"));
    let mut held = played(&format!("{start}set network manual\n+600s set network automatic"));
    let [plain, held] = [&mut plain, &mut held].map(|session| {
        let from = session.position();
        let now = session.clock();
        let to = session.play_for(Span::from_secs(1), REPLAY_MAX).to.0;
        let steps: Vec<_> =
            session.steps(from..to).iter().map(|it| (it.time.since(now), it.node)).collect();
        (steps, session.scene().requests.totals())
    });
    assert_eq!(held, plain);
    assert_eq!((held.1.served(), held.1.harmed()), (1, 0));
}

#[test]
fn back_step_undo_and_edits_work_by_move() {
    let mut session = played(TWO_CAMPAIGNS);
    make_move(&mut session, "deliver m3");
    let before = session.digest();
    make_move(&mut session, "deliver m5");

    let after = session.digest();
    session.step_move_back();
    assert_eq!(session.digest(), before);

    make_move(&mut session, "drop m5");
    session.undo().unwrap();
    assert_eq!(session.digest(), before);
    assert_eq!([session.step_move(), session.step_move()], [Halt::There, Halt::Quiet]);

    session.undo().unwrap();
    assert_eq!(session.digest(), before);
    session.redo().unwrap();
    assert_eq!(session.digest(), after);

    // Without the request, there is no vote to deliver.
    assert_eq!(session.edit_chip(2, &ChipEdit::Delete).unwrap().refused.len(), 1);
    assert_eq!(waiting(&session), [1, 2, 3, 4]);
}

#[test]
fn a_search_uses_the_automatic_network() {
    let search = Search::new(Plan::new(played(TWO_CAMPAIGNS).setup().clone())).unwrap();
    assert_eq!(search.plan().setup.param("network"), 0);
}
