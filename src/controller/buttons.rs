//! The places of the dock's buttons. A button stays where it is, and that of a fault becomes its repair.

use faultline_sim::Input;
use faultline_sim::stage::SuggestedAction;

/// One place in the dock.
#[derive(Clone, Debug, PartialEq)]
pub struct DockButton {
    /// The action.
    pub action: SuggestedAction,
    /// Whether the lab suggests the action now. Otherwise the button is disabled, and only holds its place.
    pub is_offered: bool,
}

impl From<SuggestedAction> for DockButton {
    fn from(action: SuggestedAction) -> DockButton {
        DockButton { action, is_offered: true }
    }
}

/// Gives the lab's suggestions the places of the `shown` buttons. `latest` is the last input before the playhead.
pub(crate) fn arrange(
    shown: &[DockButton],
    suggested: Vec<SuggestedAction>,
    latest: Option<&Input>,
) -> Vec<DockButton> {
    let is_same = |one: &SuggestedAction, other: &SuggestedAction| one.inputs == other.inputs;
    let kept = |old: &DockButton| match suggested.iter().find(|it| is_same(it, &old.action)) {
        Some(action) => action.clone().into(),
        None => DockButton { is_offered: false, ..old.clone() },
    };
    let mut places: Vec<DockButton> = shown.iter().map(kept).collect();

    let is_pressed = |it: &DockButton| latest.is_some_and(|input| it.action.inputs.contains(input));
    for (rank, action) in suggested.iter().enumerate() {
        if places.iter().any(|it| is_same(&it.action, action)) {
            continue;
        }

        let free = places.iter_mut().filter(|it| !it.is_offered);
        match free.min_by_key(|it| !is_pressed(it)) {
            Some(place) => *place = action.clone().into(),
            // The repair of a fault that had no button must be in view.
            None if rank == 0 => return suggested.into_iter().map(DockButton::from).collect(),
            None => places.push(action.clone().into()),
        }
    }

    while places.pop_if(|it| !it.is_offered).is_some() {}
    places
}

#[cfg(test)]
mod tests {
    use faultline_sim::NodeId;

    use super::*;

    #[test]
    fn a_repair_takes_the_place_of_its_fault_and_gives_it_back() {
        let node = NodeId::server(1);
        let [pause, kill, restart] = [Input::Pause, Input::Crash, Input::Restart]
            .map(|input| SuggestedAction::new(input(node).to_string(), vec![input(node)]));

        let healthy = arrange(&[], vec![pause.clone(), kill.clone()], None);
        let down = arrange(&healthy, vec![restart.clone()], Some(&kill.inputs[0]));
        let held = DockButton { action: pause.clone(), is_offered: false };
        assert_eq!(down, [held, restart.clone().into()]);

        assert_eq!(arrange(&down, vec![pause, kill], Some(&restart.inputs[0])), healthy);
    }
}
