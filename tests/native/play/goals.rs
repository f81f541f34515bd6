//! The goals of an embedded exercise, as sentences.

use faultline::labs;
use faultline_play::script;
use faultline_play::share::embed::goals;

#[test]
fn each_graded_expectation_has_a_readable_description() {
    let text = "lab bully seed=1\n1s crash n5\n3s expect not agreed\n+500ms expect leader n4\n\
                every agreed: expect led\nwhen leader: expect agreed\n9s stop";
    let script: script::Script = text.parse().expect("it is a script");
    let lab = labs::find("bully").expect("it is there");

    let agreed = "Every live node follows the highest live node, which believes it is leader.";
    let expected = [
        format!("At 3.000 s: This is false: {agreed}"),
        "500 ms later: n4 is the leader.".to_string(),
        format!("As soon as this is true: There is a leader. Then: {agreed}"),
    ];
    assert_eq!(goals(lab, &script.lines), expected);
}
