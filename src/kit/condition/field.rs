//! A test of a node's field: `term > 1`.

use faultline_sim::{Condition, NodeId, Scene, Value};

use super::Operator;

/// The name of a field, and the values that pass.
#[derive(Clone, Debug, PartialEq)]
pub struct FieldTest {
    /// The field's name.
    pub name: String,
    /// Without an operator and a value, anything but an empty value or zero passes.
    pub wanted: Option<(Operator, Value)>,
}

impl FieldTest {
    /// Returns the field's value at the running nodes among `owners`. Of several replicas, one that fails the test
    /// decides.
    pub fn deciding_value<'a>(&self, owners: &[NodeId], scene: &'a Scene) -> Option<&'a Value> {
        let nodes = scene.nodes.iter().filter(|node| owners.iter().any(|it| it.covers(node.id)));
        // The view of a crashed node is its last state before the crash, which is gone from its memory.
        let running = nodes.filter(|it| it.condition != Condition::Down);
        let fields = running.flat_map(|it| &it.view.fields).filter(|it| it.name == self.name);
        fields.map(|it| &it.value).min_by_key(|it| self.accepts(it))
    }

    pub(super) fn accepts(&self, actual: &Value) -> bool {
        let actual = canonical(actual);
        let Some((operator, wanted)) = &self.wanted else {
            return !matches!(actual, Value::None | Value::Flag(false) | Value::Number(0));
        };

        if let (Value::Number(actual), Value::Number(wanted)) = (&actual, wanted) {
            // A field may hold a hash, which is too large for a fact.
            let order = actual.cmp(wanted) as i64;
            return operator.apply(order.into(), 0_i64.into()) == Ok(true.into());
        }

        let is_equal = canonical(wanted)
            .to_string()
            .eq_ignore_ascii_case(actual.to_string().trim_end_matches('.'));
        *operator == if is_equal { Operator::Equal } else { Operator::Unequal }
    }
}

/// Gives each set of nodes one form.
fn canonical(value: &Value) -> Value {
    let Value::Nodes(nodes) = value else { return value.clone() };
    let mut nodes = nodes.clone();
    nodes.sort();
    if nodes.is_empty() { Value::None } else { Value::Nodes(nodes) }
}
