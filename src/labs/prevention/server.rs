//! A server, which runs one version.

use faultline_sim::Cx;

use super::change::Build;
use super::gate::Count;
use super::message::Msg;
use super::node::{Durable, Part, RELEASE, ROUTER};
use super::rules::Rule;

#[derive(Clone, Copy, Debug)]
pub struct Server {
    pub build: Build,
}

impl Server {
    pub fn install(&mut self, build: Build, cx: &mut Cx<'_, Part>) {
        self.build = build;
        cx.save(Durable::Build(build));
        cx.fire(Rule::Install, || {
            format!(
                "the release service has sent version {}, with the flag {}",
                build.version,
                build.flag.word()
            )
        });
        cx.send(RELEASE, Msg::Installed(build));
    }

    /// Answers the requests of a quarter of a second.
    pub fn on_requests(&mut self, group: u64, count: u64, cx: &mut Cx<'_, Part>) {
        let config = cx.config();
        let share = config.noise + self.build.harm(config, 4 * count);
        let bad = (0..count).filter(|_| cx.pick(100) < share).count() as u64;
        cx.fire(Rule::Answer, || format!("{bad} of {count} requests fail"));
        let answers = Msg::Answers { group, server: cx.me(), count: Count { all: count, bad } };
        cx.send(ROUTER, answers);
    }
}
