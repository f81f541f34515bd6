//! A server, which runs one version.

use faultline_kit::{NodeRole, fire};
use faultline_sim::{Cx, NodeId};

use super::change::Build;
use super::gate::RequestCounts;
use super::message::Msg;
use super::node::{Durable, Node, RELEASE_SERVICE, ROUTER};
use super::rules::reasons;

#[derive(Clone, Copy, Debug)]
pub struct Server {
    pub build: Build,
    /// Number of requests in the latest group that failed only because the version is bad.
    pub excess_failures: u64,
}

impl NodeRole<Node> for Server {
    fn on_message(&mut self, _: NodeId, msg: Msg, cx: &mut Cx<'_, Node>) {
        match msg {
            Msg::Requests { group, count, .. } => self.on_requests(group, count, cx),
            Msg::Install(build) => self.install(build, cx),
            _ => panic!("unexpected message {msg} at {}", cx.me()),
        }
    }

    /// A server with a bad build counts as impaired, so suspecting it is not a false alarm.
    fn overloaded(&self) -> bool {
        self.build.has_enabled_fault()
    }
}

impl Server {
    fn install(&mut self, build: Build, cx: &mut Cx<'_, Node>) {
        self.build = build;
        cx.save(Durable::Build(build));
        fire!(cx, Install, version = build.version, flag = build.flag.label());
        cx.send(RELEASE_SERVICE, Msg::Installed(build));
    }

    /// Answers a group of requests, which covers 250 ms of traffic.
    fn on_requests(&mut self, group: u64, count: u64, cx: &mut Cx<'_, Node>) {
        let config = cx.config();
        let share = config.noise + self.build.failure_percent(config, 4 * count);
        let noise = config.noise;
        let mut bad = 0;
        self.excess_failures = 0;

        for _ in 0..count {
            let drawn = cx.pick(100);
            bad += u64::from(drawn < share);
            self.excess_failures += u64::from((noise..share).contains(&drawn));
        }

        fire!(cx, Answer, failed = bad, total = count);
        let answers = Msg::Answers {
            group,
            server: cx.me(),
            count: RequestCounts { total: count, failed: bad },
        };
        cx.send(ROUTER, answers);
    }
}
