//! End-to-end tests of what a client reads under each code and fault.

mod picture;

use faultline_kit::{Run, Running, Setup};
use faultline_sim::{Input, NodeId, Time};

use crate::protocol::node::{Node, SERVER};
use crate::spec::EccSpec;
use crate::{LAB, build_run};

faultline_testkit::lab_tests!(crate::LAB);

const CLIENT: NodeId = NodeId::client(1);

/// Starts a run with these parameters, in which records are read and written only on command.
fn start_idle_run(params: &[(&str, &str)]) -> Running<Node, EccSpec> {
    let mut setup = Setup::new(&LAB, 1);
    for (name, word) in
        [&[("read_ms", "60000"), ("write_ms", "600000"), ("scrub_ms", "0")], params].concat()
    {
        let value = LAB.param(name).unwrap().read(word).unwrap();
        setup.set_param(name, value).unwrap();
    }

    let mut run = build_run(&setup);
    run_for(&mut run, 1);
    run
}

fn run_for(run: &mut Running<Node, EccSpec>, ms: u64) {
    let end = Time(run.now().0 + ms * 1_000);
    while run.next_at().is_some_and(|next| next <= end) {
        run.skip();
    }
    run.wait_until(end);
}

/// Writes 6 to record 1, injects `faults`, and returns the value that the client then reads.
fn read_after_faults(params: &[(&str, &str)], faults: &[&str]) -> Option<u64> {
    let mut run = start_idle_run(params);
    run.apply(&Input::Command(CLIENT, "write 1 6".into())).unwrap();
    run_for(&mut run, 100);
    for fault in faults {
        run.apply(&Input::Fault(SERVER, (*fault).into())).unwrap();
    }

    run.apply(&Input::Command(CLIENT, "read 1".into())).unwrap();
    run_for(&mut run, 100);
    assert_eq!(run.violations(), []);
    let Some(Node::Client(client)) = run.world().node(CLIENT) else { panic!("c1 is a client") };
    client.last_read_result().expect("the read was answered").1
}

#[test]
fn secded_corrects_single_detects_double_and_miscorrects_triple_bit_errors() {
    assert_eq!(read_after_faults(&[], &["flip 1 5"]), Some(6));
    assert_eq!(read_after_faults(&[], &["flip 1 5", "flip 1 3"]), None);
    assert_eq!(read_after_faults(&[], &["flip 1 1", "flip 1 3", "flip 1 5"]), Some(13));
}

#[test]
fn only_hmac_detects_deliberate_tampering() {
    for code in ["none", "parity", "internet", "crc32", "md5", "secded"] {
        assert_eq!(read_after_faults(&[("code", code)], &["tamper 1 13"]), Some(13), "{code}");
    }
    assert_eq!(read_after_faults(&[("code", "keyed")], &["tamper 1 13"]), None);
}

#[test]
fn flipped_checksum_bit_is_reported_as_corruption() {
    assert_eq!(read_after_faults(&[("code", "crc32")], &["flip 1 20"]), None);
}

#[test]
fn secded_encodes_64_data_bits_as_72_bits() {
    let run = start_idle_run(&[("data_bits", "64")]);
    let Some(Node::Server(server)) = run.world().node(SERVER) else { panic!("s1 is a server") };
    assert_eq!(server.records[0].bits.len(), 72);
}
