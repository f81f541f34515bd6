//! The stage: for the newest number, what each replica has heard from each other, in both rounds of votes. A liar is a
//! column that does not fit the others.

use faultline_kit::words::listed;
use faultline_sim::stage::{
    Act, Cell, Column, Grid, GridRow, Key, Part as Shown, Saying, Sign, Size, Stage, Tone, Touch,
    Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, World};

use super::lies::Lie;
use super::message::Digest;
use super::node::Part;
use super::replica::Replica;
use super::spec::{PbftSpec, is_sound, replicas};

pub fn stage(spec: &PbftSpec, world: &World<Part>) -> Stage {
    let number = shown(spec, world);
    let view = View { spec, world, all: world.roster().all('n'), number };
    let rounds = view.rounds().iter().map(|round| view.round(*round)).collect();
    Stage {
        parts: vec![Shown::row(Key("rounds", 0), rounds)],
        acts: view.acts(),
        sayings: view.sayings(),
    }
}

/// The number on which honest replicas differ, while they remember it, or else the newest that one has heard of.
fn shown(spec: &PbftSpec, world: &World<Part>) -> u64 {
    let honest = || replicas(world).filter(|(node, _)| is_sound(world, *node));
    if let Some((number, ..)) = spec.split
        && honest().all(|(_, replica)| replica.memory.slots.contains_key(&number))
    {
        return number;
    }
    let last = |replica: &Replica| {
        let slots = replica.memory.slots.last_key_value();
        slots.map_or(replica.memory.executed, |(number, _)| *number)
    };
    honest().map(|(_, replica)| last(replica)).max().unwrap_or_default()
}

struct View<'a> {
    spec: &'a PbftSpec,
    world: &'a World<Part>,
    all: &'a [NodeId],
    /// The number that is shown.
    number: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Round {
    Prepare,
    Commit,
}

impl View<'_> {
    fn replica(&self, node: NodeId) -> Option<&Replica> {
        match self.world.node(node)? {
            Part::Replica(replica) => Some(replica),
            Part::Client(_) => None,
        }
    }

    fn lies(&self, node: NodeId) -> bool {
        self.replica(node).is_some_and(|replica| replica.lies.is_liar())
    }

    fn liars(&self) -> Vec<NodeId> {
        self.all.iter().copied().filter(|node| self.lies(*node)).collect()
    }

    // ---- the picture ----

    /// The rounds that there is room for: of many replicas only the one that is under way.
    fn rounds(&self) -> &'static [Round] {
        let commits = || self.all.iter().any(|node| !self.heard(*node, Round::Commit).is_empty());
        match self.all.len() {
            ..=4 => &[Round::Prepare, Round::Commit],
            _ if commits() => &[Round::Commit],
            _ => &[Round::Prepare],
        }
    }

    fn round(&self, round: Round) -> Shown {
        let (name, title) = match round {
            Round::Prepare => ("PREPARE", format!("Number {}: PREPAREs (P: primary)", self.number)),
            Round::Commit => {
                ("COMMIT", format!("COMMITs: {} equal ones decide", self.world.config().quorum()))
            }
        };
        let columns = self.all.iter().map(|node| self.column(name, *node));
        let rows = self.all.iter().map(|node| self.row(name, *node, round));
        let grid = Grid { columns: columns.collect(), rows: rows.collect() };
        let head = Shown::text(Key("head", round as u64), title, Size::Small, Tone::Plain);
        let grid = Shown::new(Key(name, 0), What::Grid(grid));
        Shown::column(Key("round", round as u64), vec![head, grid])
    }

    fn column(&self, name: &'static str, node: NodeId) -> Column {
        let leads = self.replica(node).is_some_and(|replica| replica.leads);
        let (note, tone) = match self.world.condition(node) {
            Some(Condition::Down) => ("off", Tone::Gone),
            Some(Condition::Paused) => ("halt", Tone::Gone),
            _ if self.lies(node) => ("lies", Tone::Bad),
            _ if leads => ("P", Tone::Plain),
            _ => ("", Tone::Plain),
        };
        Column {
            key: Key(name, 1_000 + u64::from(node.number())),
            head: node.to_string(),
            note: note.into(),
            tone,
            framed: false,
            touch: Some((Touch::Node(node), format!("Select {node}"))),
        }
    }

    /// What one replica has heard of the number.
    fn heard(&self, node: NodeId, round: Round) -> Vec<(NodeId, Digest)> {
        let Some(replica) = self.replica(node) else { return Vec::new() };
        let memory = &replica.memory;
        let Some(slot) = memory.slots.get(&self.number) else { return Vec::new() };
        // Who wants another primary has heard the last of this in the view before.
        let view = slot.proposal.map_or(memory.view, |(view, _)| view);
        match round {
            Round::Commit => slot.commits.in_view(view).collect(),
            Round::Prepare => {
                let primary = self.world.config().primary(view);
                let proposal = slot.proposal.map(|(_, digest)| (primary, digest));
                let votes = slot.prepares.in_view(view).filter(|(voter, _)| *voter != primary);
                proposal.into_iter().chain(votes).collect()
            }
        }
    }

    fn row(&self, name: &'static str, node: NodeId, round: Round) -> GridRow {
        let heard = self.heard(node, round);
        let equal =
            heard.iter().map(|(_, it)| heard.iter().filter(|(_, other)| other == it).count());
        let equal = equal.max().unwrap_or_default();
        let is_done = self.replica(node).is_some_and(|replica| {
            replica.memory.stable.number >= self.number
                || round == Round::Commit && replica.memory.executed >= self.number
        });
        let sign = match is_done || equal >= self.world.config().quorum() {
            true => Sign::Right,
            false => Sign::Unknown,
        };
        GridRow {
            text: node.to_string(),
            cells: self.all.iter().map(|voter| self.cell(name, node, *voter, &heard)).collect(),
            does: format!("Change what {node} hears from"),
            note: match is_done && heard.is_empty() {
                true => "done".into(),
                false => format!("{equal} of {}", self.all.len()),
            },
            sign: self.replica(node).map(|_| sign),
            lit: false,
        }
    }

    /// What `node` has heard from `voter`. A click changes what it hears next.
    fn cell(
        &self,
        name: &'static str,
        node: NodeId,
        voter: NodeId,
        heard: &[(NodeId, Digest)],
    ) -> Cell {
        let said = heard.iter().find(|(other, _)| *other == voter).map(|(_, digest)| *digest);
        let most = |digest: &Digest| heard.iter().filter(|(_, other)| other == digest).count();
        let usual = heard.iter().map(|(_, digest)| most(digest)).max().unwrap_or_default();
        let is_odd = said.is_some_and(|said| most(&said) < usual);
        let (tone, sign) = match said {
            _ if self.replica(node).is_none() => (Tone::Gone, None),
            None => (Tone::Pending, None),
            Some(_) if is_odd => (Tone::Bad, self.lies(voter).then_some(Sign::Liar)),
            Some(_) => (Tone::Plain, None),
        };
        let value = match said {
            Some(Digest::Of(request)) => format!("+{}", request.amount),
            Some(Digest::Null) => "0".into(),
            Some(Digest::Forged) => "??".into(),
            None => String::new(),
        };
        let next = self.replica(voter).map(|replica| replica.lies.to(node).next_word());
        let input = next
            .filter(|_| node != voter)
            .map(|next| Touch::Do(Input::Fault(voter, format!("tell {node} {next}"))));
        let place = u64::from(node.number()) << 8 | u64::from(voter.number());
        Cell { key: Key(name, place << 8), value, computed: false, tone, sign, touch: input }
    }

    // ---- what to do ----

    fn acts(&self) -> Vec<Act> {
        let mut acts = Vec::new();
        let config = self.world.config();
        let liars = self.liars();
        let primary = config.primary(self.spec.view);
        let down = self.all.iter().find(|it| self.world.condition(**it) == Some(Condition::Down));
        if let Some(down) = down {
            acts.push(Act::new(format!("Start {down} again"), vec![Input::Restart(*down)]));
        }
        let is_next = |node: &&NodeId| is_sound(self.world, **node) && **node != primary;
        // Who joins a liar that agrees with everybody does the same, or they would contradict each other.
        let agrees = liars
            .first()
            .and_then(|liar| self.replica(*liar))
            .is_some_and(|liar| self.all.iter().any(|node| liar.lies.to(*node) == Lie::Agree));
        let mut others = self.all.iter();
        // The first ones hear the same story of a lying primary, so one of them has to help it.
        let next = if agrees { others.find(is_next) } else { others.rfind(is_next) };
        if let Some(&next) = next
            && liars.len() <= config.liars()
        {
            let too = if liars.is_empty() { "" } else { " too" };
            let lie = if agrees { "equivocate" } else { "wrong-digest" };
            let lie = vec![Input::Fault(next, lie.into())];
            acts.push(Act::new(format!("Make {next} lie{too}"), lie));
        }
        if !liars.is_empty() {
            let mend = liars.iter().map(|liar| Input::Command(*liar, "mend".into())).collect();
            acts.push(Act::new("Let all tell the truth again", mend));
        } else if is_sound(self.world, primary) {
            let lie = vec![Input::Fault(primary, "equivocate".into())];
            acts.push(Act::new(format!("Let the primary {primary} tell two stories"), lie));
        }
        if down.is_none() && self.world.condition(primary) == Some(Condition::Up) {
            let crash = vec![Input::Crash(primary)];
            acts.push(Act::new(format!("Kill the primary {primary}"), crash));
        }
        acts
    }

    // ---- what to say ----

    fn sayings(&self) -> Vec<Saying> {
        let config = self.world.config();
        let (liars, quorum) = (self.liars(), config.quorum());
        let (count, failed) = (self.all.len(), !self.spec.serves_all(self.world));
        let honest = self.all.iter().filter(|node| is_sound(self.world, **node)).count();
        let names = listed(&liars);
        let lie = if liars.len() == 1 { "lies" } else { "lie" };
        let mut sayings = Vec::new();
        if let Some((number, one, other)) = self.spec.split {
            let text = format!("{one} and {other} are honest, and have different histories");
            let more = format!("For number {number} they were told different requests.");
            sayings.push(Saying::new(Weight::Point, text, more));
        } else if liars.len() > config.liars() && failed {
            let text = format!("{names} {lie}, and nothing is decided any more");
            let more = format!("It takes {quorum} equal votes, and only {honest} tell the truth.");
            sayings.push(Saying::new(Weight::Point, text, more));
        } else if !liars.is_empty()
            && liars.len() <= config.liars()
            && !failed
            && self.spec.outvoted
        {
            let text = format!("{names} {lie}, and the others still agree");
            let more = format!("{quorum} equal votes of {count} are enough.");
            sayings.push(Saying::new(Weight::Point, text, more));
        } else if !liars.is_empty() && !failed {
            let text = format!("{names} {lie}. Will the others still agree?");
            sayings.push(Saying::new(Weight::Wrong, text, "The next request will show it."));
        }
        let wish = |(node, replica): &(NodeId, &Replica)| {
            replica.memory.changing && is_sound(self.world, *node)
        };
        let changing: Vec<NodeId> =
            replicas(self.world).filter(wish).map(|(node, _)| node).collect();
        if let [alone] = changing[..] {
            let text = format!("{alone} wants another primary, and cannot have it alone");
            sayings.push(Saying::new(Weight::Notable, text, "It could be a liar."));
        } else if !changing.is_empty() && liars.len() <= config.liars() {
            let text = "The replicas change the primary";
            let more = format!("It takes {quorum} of {count}, and each proves what it knows.");
            sayings.push(Saying::new(Weight::Failing, text, more));
        }
        sayings
    }
}
