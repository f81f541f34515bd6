//! The replicas with what they have, who has confirmed the last write, and who has answered the last read.

use faultline_kit::words::listed;
use faultline_sim::stage::{
    Act, Bracket, Cell, Cells, Column, Grid, GridRow, Key, Machine, Part as Shown, Saying, Size,
    Stage, Tone, Touch, Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, Span, World};

use super::config::Config;
use super::log::Version;
use super::message::MANAGER;
use super::node::Part;
use super::spec::{LastRead, Missed, ReplicationSpec, leading, replica};

/// How long a read that missed a write is shown.
const TOLD_FOR: Span = Span::from_secs(3);

/// How many replicas have room beside each other on every screen.
const SIDE_BY_SIDE: usize = 5;

pub fn stage(spec: &ReplicationSpec, world: &World<Part>) -> Stage {
    let view = View { spec, world, config: world.config(), replicas: world.roster().all('n') };
    let parts = match world.config().primary {
        true => vec![Shown::new(Key("replicas", 0), What::Grid(view.grid())), view.style()],
        false if view.replicas.len() > SIDE_BY_SIDE => {
            vec![Shown::new(Key("replicas", 0), What::Grid(view.grid())), view.clients()]
        }
        false => vec![Shown::row(Key("all", 0), vec![view.clients(), view.groups()])],
    };
    Stage { parts, acts: view.acts(), sayings: view.sayings() }
}

struct View<'a> {
    spec: &'a ReplicationSpec,
    world: &'a World<Part>,
    config: &'a Config,
    replicas: &'a [NodeId],
}

impl View<'_> {
    fn condition(&self, node: NodeId) -> Condition {
        self.world.condition(node).unwrap_or(Condition::Down)
    }

    fn newest_of(&self, id: NodeId) -> Option<Version> {
        replica(self.world, id).map(|replica| replica.kept.log.newest())
    }

    fn primary(&self) -> Option<NodeId> {
        leading(self.world).find(|id| self.spec.epochs.leads(*id))
    }

    /// How many replicas have confirmed the last write, or will the next one if that is fewer.
    fn confirm(&self) -> usize {
        let (_, by) = &self.spec.written;
        let w = self.config.writes_to();
        if by.is_empty() { w } else { w.min(by.len()) }
    }

    /// R + W is more than N.
    fn must_meet(&self) -> bool {
        self.confirm() + self.config.reads_from() > self.replicas.len()
    }

    /// How a replica is, and how that is drawn.
    fn state(&self, id: NodeId) -> (&'static str, Tone) {
        let leads = replica(self.world, id).is_some_and(|replica| replica.leads.is_some());
        match self.condition(id) {
            Condition::Down => ("dead", Tone::Gone),
            Condition::Paused => ("paused", Tone::Gone),
            Condition::Up if leads && self.spec.epochs.leads(id) => ("primary", Tone::Special),
            Condition::Up if leads => ("old primary", Tone::Bad),
            Condition::Up => ("", Tone::Plain),
        }
    }

    /// What a click on a replica does.
    fn touch(&self, id: NodeId) -> (Touch, String) {
        let (input, does) = match self.condition(id) {
            Condition::Down => (Input::Restart(id), "Start"),
            Condition::Paused => (Input::Resume(id), "Resume"),
            Condition::Up => (Input::Crash(id), "Crash"),
        };
        (Touch::Do(input), format!("{does} replica {id}"))
    }

    // ---- without a primary: who has confirmed the last write, and who has answered the last read ----

    /// The last read that missed a write, with what had been written, as long as it is told.
    fn missed(&self) -> Option<&Missed> {
        let missed = self.spec.missed.as_ref();
        missed.filter(|missed| self.world.now().since(missed.at) < TOLD_FOR)
    }

    fn read(&self) -> Option<&LastRead> {
        self.missed().map(|missed| &missed.read).or(self.spec.last_read.as_ref())
    }

    fn written(&self) -> &(Version, Vec<NodeId>) {
        self.missed().map_or(&self.spec.written, |missed| &missed.written)
    }

    fn clients(&self) -> Shown {
        let user = |number, text: &str, note: String| {
            Shown::new(Key("client", number), What::Users { text: text.into(), note })
        };
        let (written, _) = self.written();
        let reads = match self.read() {
            Some(read) => format!("{} has read {}", read.client, read.result),
            None => "nobody has read yet".into(),
        };
        let writes = format!("c{} writes", written.by.max(1));
        let writer = user(1, &writes, format!("confirmed: {}", written.number));
        Shown::column(Key("clients", 0), vec![writer, user(2, "c1 and c2 read", reads)])
    }

    fn groups(&self) -> Shown {
        let machine = |id: &NodeId| {
            let (note, tone) = self.state(*id);
            let inside = Shown::new(Key("kept", id.number().into()), What::Cells(self.kept(*id)));
            let machine =
                Machine { title: id.to_string(), note: note.into(), tone, inside: vec![inside] };
            Shown::new(Key::node(*id), What::Machine(machine)).touch(self.touch(*id).0)
        };
        let parts = self.replicas.iter().map(machine).collect();
        let brackets = self.confirmation().into_iter().chain(self.answers()).collect();
        Shown::new(Key("groups", 0), What::Bracketed { parts, brackets })
    }

    fn kept(&self, id: NodeId) -> Cells {
        let newest = self.newest_of(id);
        let tone = match newest {
            None => Tone::Gone,
            Some(_) if self.spec.is_behind(id, self.world) => Tone::Plain,
            Some(_) => Tone::Special,
        };
        let value = newest.map_or_else(String::new, |version| version.to_string());
        let key = Key("version", id.number().into());
        let cell = Cell { key, value, computed: false, tone, sign: None, touch: None };
        Cells { cells: vec![cell], across: 1, text: String::new() }
    }

    fn bracket(&self, members: &[NodeId], text: String, tone: Tone, below: bool) -> Bracket {
        let over =
            (0..self.replicas.len()).filter(|place| members.contains(&self.replicas[*place]));
        Bracket { over: over.collect(), text, below, tone }
    }

    /// Some of the replicas in few words: "n1, n2 and n3", "all but n4".
    fn named(&self, some: &[NodeId]) -> String {
        let names = |is_in: bool| -> Vec<String> {
            let those = self.replicas.iter().filter(|id| some.contains(id) == is_in);
            those.map(NodeId::to_string).collect()
        };
        match (&names(true)[..], &names(false)[..]) {
            ([only], _) => only.clone(),
            (_, []) => "all".into(),
            (_, [missing]) if some.len() > 2 => format!("all but {missing}"),
            ([], _) => "nobody".into(),
            (those, _) => listed(those),
        }
    }

    fn confirmation(&self) -> Option<Bracket> {
        let (version, by) = self.written();
        let text = format!("{} confirmed write {}", self.named(by), version.number);
        (!by.is_empty()).then(|| self.bracket(by, text, Tone::Plain, false))
    }

    fn answers(&self) -> Option<Bracket> {
        let read = self.read()?;
        let asked: Vec<NodeId> = read.answers.iter().map(|(replica, _)| *replica).collect();
        let (found, tone) = match read.result.rank() < read.newest.rank() {
            true => ("outdated", Tone::Bad),
            false => ("newest", Tone::Plain),
        };
        let (client, number) = (read.client, read.result.number);
        let text = format!("{client} asked {}: {number}, {found}", self.named(&asked));
        Some(self.bracket(&asked, text, tone, true))
    }

    // ---- as a table: with a primary, or with many replicas ----

    fn grid(&self) -> Grid {
        let column = |id: &NodeId| {
            let (note, tone) = self.state(*id);
            let note = if note.is_empty() { "replica" } else { note };
            let (head, note) = (id.to_string(), note.to_string());
            Column {
                key: Key::node(*id),
                head,
                note,
                tone,
                framed: true,
                touch: Some(self.touch(*id)),
            }
        };
        Grid {
            columns: self.replicas.iter().map(column).collect(),
            rows: match self.config.primary {
                true => vec![self.versions(), self.losses()],
                false => vec![self.versions(), self.confirmed(), self.answered()],
            },
        }
    }

    fn row(
        &self,
        name: &'static str,
        text: &str,
        value: impl Fn(NodeId) -> Option<(u64, Tone)>,
    ) -> GridRow {
        let cell = |id: &NodeId| {
            let (value, tone) = match value(*id) {
                Some((value, tone)) => (value.to_string(), tone),
                None if self.condition(*id) == Condition::Down => (String::new(), Tone::Gone),
                None => (String::new(), Tone::Quiet),
            };
            let key = Key(name, id.number().into());
            Cell { key, value, computed: false, tone, sign: None, touch: None }
        };
        GridRow {
            text: text.into(),
            cells: self.replicas.iter().map(cell).collect(),
            does: String::new(),
            note: String::new(),
            sign: None,
            lit: false,
        }
    }

    fn versions(&self) -> GridRow {
        let value = |id| Some((self.newest_of(id)?.number, Tone::Plain));
        self.row("version", "has writes", value)
    }

    /// How many confirmed writes would be lost if that replica were the primary from now on.
    fn losses(&self) -> GridRow {
        self.row("losses", "missing", |id| {
            let lost = self.spec.epochs.would_lose(&replica(self.world, id)?.kept.log);
            Some((lost, if lost > 0 { Tone::Bad } else { Tone::Good }))
        })
    }

    /// Who has confirmed the last write.
    fn confirmed(&self) -> GridRow {
        let (version, by) = self.written();
        self.row("confirmed", "confirmed", |id| {
            by.contains(&id).then_some((version.number, Tone::Good))
        })
    }

    /// Who has answered the last read.
    fn answered(&self) -> GridRow {
        self.row("answered", "answered", |id| {
            let read = self.read()?;
            let (_, version) = read.answers.iter().find(|(replica, _)| *replica == id)?;
            let is_old = version.rank() < read.newest.rank();
            Some((version.number, if is_old { Tone::Bad } else { Tone::Good }))
        })
    }

    fn style(&self) -> Shown {
        let (w, n) = (self.config.writes_to(), self.replicas.len());
        let text = match w {
            1 => "Asynchronous: the primary confirms a write at once".into(),
            _ if w == n => format!("Synchronous: a write is confirmed when all {n} have it"),
            2 => "Semi-synchronous: a write is confirmed when one other replica has it".into(),
            _ => format!("A write is confirmed when {w} of {n} have it"),
        };
        Shown::text(Key("style", 0), text, Size::Normal, Tone::Quiet)
    }

    // ---- what to do ----

    fn acts(&self) -> Vec<Act> {
        let mut acts = Vec::new();
        let down = self.replicas.iter().copied().find(|id| self.condition(*id) == Condition::Down);
        let paused =
            self.replicas.iter().copied().find(|id| self.condition(*id) == Condition::Paused);
        if let Some(paused) = paused {
            acts.push(Act::new(format!("Resume {paused}"), vec![Input::Resume(paused)]));
        }
        if self.config.primary {
            if let Some(primary) = self.primary().filter(|id| self.condition(*id) == Condition::Up)
            {
                acts.push(Act::new("Crash the primary", vec![Input::Crash(primary)]));
            }
            acts.extend(
                down.map(|id| Act::new(format!("Start {id} again"), vec![Input::Restart(id)])),
            );
            acts.push(match self.config.writes_to() {
                1 => self.set("Let writes wait for another replica", "write_quorum", 2),
                _ => self.set("Let writes wait for nobody", "write_quorum", 1),
            });
            acts.extend(self.cut());
            return acts;
        }
        acts.extend(down.map(|id| Act::new(format!("Start {id} again"), vec![Input::Restart(id)])));
        let r = self.config.reads_from();
        let outdated = self.most_outdated(r).iter().map(|id| format!(" {id}")).collect::<String>();
        let read = Input::Command(NodeId::client(2), format!("read{outdated}"));
        match self.must_meet() {
            false => acts.push(self.set("Let reads ask one more", "read_quorum", r + 1)),
            true if r > 1 => acts.push(self.set("Let reads ask one less", "read_quorum", r - 1)),
            true => {}
        }
        let are_up = |clients: &[u8]| {
            clients.iter().all(|it| self.condition(NodeId::client(*it)) == Condition::Up)
        };
        if are_up(&[2]) {
            acts.push(Act::new("Read where the data are oldest", vec![read]));
        }
        if 2 * self.config.writes_to() <= self.replicas.len() && are_up(&[1, 2]) {
            let write = |client| Input::Command(NodeId::client(client), "write".into());
            acts.push(Act::new("Let both clients write at once", vec![write(1), write(2)]));
        }
        if down.is_none() {
            acts.push(Act::new("Crash n1", vec![Input::Crash(NodeId::server(1))]));
        }
        acts
    }

    /// Leaves the primary alone with its client, or mends that.
    fn cut(&self) -> Option<Act> {
        let apart = |id: &NodeId| self.world.is_cut(MANAGER, *id);
        if self.replicas.iter().any(apart) {
            return Some(Act::new("Mend the network", vec![Input::HealAll]));
        }
        let alone = vec![self.primary()?, NodeId::client(1)];
        let all = self.world.roster().ids().iter().copied();
        let others = all.filter(|id| !alone.contains(id)).collect();
        Some(Act::new("Cut the primary off", vec![Input::Partition(vec![alone, others])]))
    }

    fn set(&self, label: &str, param: &str, value: usize) -> Act {
        Act::new(label, vec![Input::Set(param.into(), value as u64)])
    }

    /// So many replicas, those with the oldest versions first.
    fn most_outdated(&self, count: usize) -> Vec<NodeId> {
        let mut up: Vec<NodeId> = self.replicas.to_vec();
        up.sort_by_key(|id| self.newest_of(*id).map_or((u64::MAX, 0), Version::rank));
        up.truncate(count);
        up
    }

    // ---- what to say ----

    fn sayings(&self) -> Vec<Saying> {
        let say = |weight, text: String, more: String| vec![Saying::new(weight, text, more)];
        let spec = self.spec;
        if let Some((one, _)) = spec.conflict {
            let (w, n) = (self.config.writes_to(), self.replicas.len());
            return say(
                Weight::Point,
                format!("Two different writes were both confirmed as number {}", one.number),
                format!(
                    "Each waited for {w} of {n} replicas, and they need not share one. Only one can stay."
                ),
            );
        }
        if self.config.primary {
            return self.with_primary();
        }
        if let Some(Missed { read, .. }) = self.missed() {
            let text = format!(
                "{} has read {}, and write {} was confirmed before",
                read.client, read.result, read.newest
            );
            return say(
                Weight::Point,
                text,
                "None of the replicas that it asked had the newest write.".into(),
            );
        }
        let (w, r, n) = (self.confirm(), self.config.reads_from(), self.replicas.len());
        match self.must_meet() {
            true => say(
                Weight::Notable,
                "Every read finds the newest write, whichever replicas it asks".into(),
                format!("{w} confirm it and {r} are asked. Of {n} replicas, they must share one."),
            ),
            false => say(
                Weight::Notable,
                "A read may miss the newest write".into(),
                format!(
                    "{w} confirm it and {r} are asked. Of {n} replicas, they need not share one."
                ),
            ),
        }
    }

    fn with_primary(&self) -> Vec<Saying> {
        let say = |weight, text: String, more: String| vec![Saying::new(weight, text, more)];
        let rival = leading(self.world).find(|id| !self.spec.epochs.leads(*id));
        if let (Some(primary), Some(rival)) = (self.primary(), rival) {
            return say(
                Weight::Point,
                format!("{rival} and {primary} both take writes"),
                format!("What {rival} confirms now is lost when it hears of {primary}."),
            );
        }
        if self.spec.has_just_lost(self.world.now()) {
            return say(
                Weight::Point,
                format!("After the failover, {}", self.spec.loss()),
                "The old primary had confirmed them before the new one had them.".into(),
            );
        }
        if let Some(primary) = self.primary()
            && self.spec.has_just_failed_over(self.world.now())
        {
            return say(
                Weight::Point,
                format!("{primary} has taken over, and nothing was lost with the old primary"),
                "It had them all before the old primary was gone.".into(),
            );
        }
        let losses = self.replicas.iter().filter_map(|id| replica(self.world, *id));
        let others = losses.filter(|replica| replica.leads.is_none());
        let least = others.map(|replica| self.spec.epochs.would_lose(&replica.kept.log)).min();
        match (self.primary(), least) {
            (Some(primary), Some(lost)) if lost > 0 => say(
                Weight::Notable,
                format!("If {primary} crashes now, confirmed writes are lost"),
                format!("No other replica has the last {lost} yet."),
            ),
            (Some(primary), Some(_)) => say(
                Weight::Notable,
                format!("If {primary} crashes now, no confirmed write is lost"),
                "Another replica has them all.".into(),
            ),
            (None, _) | (_, None) => Vec::new(),
        }
    }
}
