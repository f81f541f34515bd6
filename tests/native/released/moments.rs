//! Links to a moment, as a release wrote them.

use faultline_play::explain::names::words::format_clock;

use crate::controller::player::{Player, STILL};

#[test]
fn a_released_link_opens_at_the_time_and_with_the_sentence_that_its_release_gave() {
    let tables = [
        include_str!("../../released/f50af13d7/moments.tsv"),
        include_str!("../../released/df819db2c/moments.tsv"),
    ];
    for row in tables.iter().flat_map(|it| it.lines().skip(1)) {
        let [_, route, time, sentence] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{row}")
        };
        let player = Player::open(route, STILL);
        assert_eq!(format_clock(player.clock()), time, "{route}");

        // The page shows no sentence above compared runs.
        if !route.starts_with("/compare/") {
            assert_eq!(player.controller.display(0).headline.get().claim(), sentence, "{route}");
        }

        let notice = player.controller.toast().map(|it| &it.text);
        let names_version =
            |text: &String| text.starts_with("This link was made with Faultline 0.");
        assert!(notice.is_none_or(names_version), "{route}: {notice:?}");
    }
}
