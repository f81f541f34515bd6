//! Collects a node's local knowledge for the decisions of `practice.txt`.

use faultline_kit::breaker::State;
use faultline_kit::path::{Msg, PathNode};
use faultline_sim::language::translate;
use faultline_sim::practice::{Facts, Viewpoint, ago, ms};
use faultline_sim::tr;

use super::guard::{BreakerGuard, BreakerImpl};

pub fn facts(view: &Viewpoint<PathNode<BreakerGuard>>) -> Option<Facts> {
    let Viewpoint { node, now, .. } = view;
    let (_, message) = view.message?;
    let BreakerImpl::Corrected(breaker) = &node.mech.breaker else { return None };

    let state = match breaker.state {
        State::Closed => tr!("Closed"),
        State::Open { .. } => tr!("state of a breaker" => "Open"),
        State::HalfOpen(_) => tr!("Half-open"),
    };

    let begin = |decision| view.facts(decision).memory(tr!("Breaker"), state);
    Some(match (message, breaker.state) {
        (Msg::Request(request), State::HalfOpen(probes)) => {
            let answered = (0..probes.completed)
                .map(|_| [tr!("call" => "finished").into(), String::new(), String::new()]);
            let open =
                node.calls.values().filter(|it| it.ticket.ticket.generation == breaker.generation);
            let open = open
                .map(|it| [tr!("no answer yet").into(), ago(now.since(it.sent_at)), String::new()]);

            begin("admit")
                .event(tr!("Time left"), ms(request.left?))
                .memory(tr!("Probes allowed"), probes.permits)
                .panel(tr!("Your calls since the breaker became half-open"), answered.chain(open))
        }
        (Msg::Request(_), _) => return None,
        (Msg::Reply(reply), state) => {
            let sent_at = node.calls.get(reply.call)?.sent_at;
            let facts = begin(if state == State::Closed { "result" } else { "late-result" })
                .event(tr!("Result"), translate(reply.outcome.word()))
                .event(tr!("You sent the call"), ago(now.since(sent_at)))
                .memory(tr!("That state began"), ago(now.since(node.mech.last_change.0)));
            facts.memory(tr!("Failures in a row that open it"), view.config.size)
        }
    })
}
