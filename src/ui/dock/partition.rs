//! The partition editor, which takes the dock's place.

use yew::prelude::{Html, MouseEvent, html};

use faultline_sim::{Condition, Look, tr};

use crate::state::{Edit, Msg, PartitionDraft, PartitionEdit, PartitionPreset};
use crate::widgets::Icon;

use super::DockProps;

pub fn partition_editor(props: &DockProps, groups: &PartitionDraft) -> Html {
    let edit = |edit: PartitionEdit| {
        props.dispatch.reform(move |_: MouseEvent| Msg::from(Edit::Partition(edit)))
    };
    let presets = [
        (tr!("Leader alone"), PartitionPreset::IsolateLeader),
        (tr!("Leader in a minority"), PartitionPreset::LeaderInMinority),
        (tr!("Halves"), PartitionPreset::Halves),
        (tr!("Bridge"), PartitionPreset::Bridge),
        (tr!("Leader cannot receive"), PartitionPreset::LeaderCannotReceive),
    ];

    let has_leader = props
        .scene
        .nodes
        .iter()
        .any(|it| it.view.look == Look::Leader && it.condition != Condition::Down);

    let presets = presets.into_iter().filter(|it| {
        has_leader || matches!(it.1, PartitionPreset::Halves | PartitionPreset::Bridge)
    });
    html! {
        <>
            <button
                type="button"
                class="button break"
                disabled={groups.to_inputs().is_empty()}
                onclick={edit(PartitionEdit::Apply)}
            >
                { Icon::Bolt.html() }{ tr!("Apply partition") }
            </button>
            <div class="presets">
                for (word, preset) in presets {
                    <button type="button" class="button small" onclick={edit(PartitionEdit::ApplyPreset(preset))}>
                        { word }
                    </button>
                }
                <button
                    type="button"
                    class="button small"
                    aria-pressed={groups.one_way.to_string()}
                    onclick={edit(PartitionEdit::ToggleOneWay)}
                >
                    { tr!("One way: nothing reaches A") }
                </button>
            </div>
            <button type="button" class="button quiet done" onclick={edit(PartitionEdit::ToggleEditor)}>
                { Icon::Cross.html() }<span class="word">{ tr!("Cancel") }</span>
            </button>
        </>
    }
}
