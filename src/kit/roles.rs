//! Dispatch from a lab's node to the role that it plays, such as a client or a server.

use faultline_sim::{Cx, NodeId, Protocol};

/// One kind of node in the protocol `P`. Each method is the role's part of the [`Protocol`] method of the same name.
pub trait NodeRole<P: Protocol> {
    /// Handles a message.
    fn on_message(&mut self, from: NodeId, msg: P::Msg, cx: &mut Cx<'_, P>);

    /// Handles a timer. A role that sets timers must override this.
    fn on_timer(&mut self, timer: P::Timer, cx: &mut Cx<'_, P>) {
        panic!("{} does not handle its timer {timer}", cx.me())
    }

    /// Handles a command. The default ignores it.
    fn on_command(&mut self, _command: P::Command, _cx: &mut Cx<'_, P>) {}

    /// Handles a lab-specific fault. The default ignores it.
    fn on_fault(&mut self, _fault: P::Fault, _cx: &mut Cx<'_, P>) {}

    /// Returns whether a lab-specific fault still affects the node.
    fn has_active_fault(&self) -> bool {
        false
    }

    /// Returns whether the node is too overloaded to answer in time.
    fn overloaded(&self) -> bool {
        false
    }
}

/// Implements the handlers of [`Protocol`] for an enum of [roles](NodeRole). Write it inside the `impl`, with the
/// enum's variants: `roles!(Client, Server);`.
#[macro_export]
macro_rules! roles {
    ($($role:ident),+ $(,)?) => {
        $crate::roles!(@handler on_message(from: ::faultline_sim::NodeId, msg: Self::Msg) $($role)+);
        $crate::roles!(@handler on_timer(timer: Self::Timer) $($role)+);
        $crate::roles!(@handler on_command(command: Self::Command) $($role)+);
        $crate::roles!(@handler on_fault(fault: Self::Fault) $($role)+);

        fn has_active_fault(&self) -> bool {
            match self { $(Self::$role(it) => $crate::NodeRole::<Self>::has_active_fault(it)),+ }
        }

        fn overloaded(&self) -> bool {
            match self { $(Self::$role(it) => $crate::NodeRole::<Self>::overloaded(it)),+ }
        }
    };
    (@handler $method:ident($($name:ident: $type:ty),+) $($role:ident)+) => {
        fn $method(&mut self, $($name: $type,)+ cx: &mut ::faultline_sim::Cx<'_, Self>) {
            $crate::roles!(@call self $method ($($name,)+ cx) $($role)+)
        }
    };
    (@call $node:ident $method:ident $arguments:tt $($role:ident)+) => {
        match $node {
            $(Self::$role(it) => (it as &mut dyn $crate::NodeRole<Self>).$method $arguments),+
        }
    };
}
