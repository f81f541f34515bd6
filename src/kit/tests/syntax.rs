//! The parsers of derived commands, and of the reasons in `rules.txt`.

use faultline_sim::{NodeId, Ppm, Span};
use proptest::prelude::{ProptestConfig, any, proptest};
use proptest::test_runner::RngSeed;

#[derive(Debug, PartialEq, faultline_kit::Syntax)]
#[syntax(check = is_server)]
enum Fault {
    /// Has no arguments.
    LoseWrite,
    /// Has one of each kind.
    #[syntax("delay NODE SPAN by SHARE VALUE")]
    Delay(NodeId, Span, Ppm, u8),
}

fn is_server(fault: &Fault) -> Result<(), String> {
    match fault {
        Fault::Delay(node, ..) if !node.is_member() => Err(node.to_string()),
        _ => Ok(()),
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_printed_fault_parses_with_any_spacing(
        us in any::<u32>(), ppm in 0..=1_000_000_u32, value in any::<u8>(), space in "[ \t\u{a0}]{1,3}"
    ) {
        let fault = |node| Fault::Delay(node, Span(us.into()), Ppm(ppm), value);
        let reread = |node| format!(" {} ", fault(node)).replace(' ', &space).parse::<Fault>();
        assert_eq!(reread(NodeId::server(2)), Ok(fault(NodeId::server(2))));
        assert_eq!(reread(NodeId::client(2)), Err("c2".into()));
    }

    #[test]
    fn a_surplus_word_is_refused(word in "[!-~é字]{1,8}") {
        for valid in ["lose-write", "delay n1 2s by 5% 7"] {
            assert!(format!("{valid} {word}").parse::<Fault>().is_err());
        }
    }

    #[test]
    fn a_reason_has_exactly_the_arguments_in_single_braces(
        name in "[a-z]{1,5}(_[a-z]{1,5})?", text in "([a-zé :,]|\\{\\{|\\}\\}){0,12}"
    ) {
        let file = format!("[rule]\nbecause: {text} {{{name}}} {text}");
        assert_eq!(faultline_rulebook::reasons::parse(&file).unwrap()[0].arguments, [name]);
    }
}
