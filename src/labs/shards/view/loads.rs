//! A tank per server, with its own load below the inherited load, and the router that fills them.

use faultline_kit::scene::SceneExt;
use faultline_kit::words::format_list;
use faultline_picture::{
    Brush, Key, Paint, Rect, Sheet, Tone, bezier_points, bold, fill, stroke, xy,
};
use faultline_sim::{Condition, tr, trn};

use super::{Cluster, selected_server};
use crate::LAB;
use crate::protocol::node::{ROUTER, server_id};
use crate::protocol::placement::{Routes, SERVERS, Scheme, includes, members};
use crate::protocol::server::{FATAL_OVERLOADS, State};

/// The geometry of the tanks.
struct Tanks {
    area: Rect,
    gap: f64,
    /// The number of requests at the top of the area.
    scale: u32,
}

impl Tanks {
    /// Returns the part of a server's tank between two numbers of requests.
    fn slice(&self, server: usize, from: u32, to: u32) -> Rect {
        let level =
            |requests: u32| self.area.at(0.0, 1.0 - f64::from(requests) / f64::from(self.scale)).y;
        Rect {
            top: level(to),
            bottom: level(from),
            ..self.area.cell(server, (SERVERS, 1), self.gap)
        }
    }
}

impl Cluster {
    pub(super) fn draw_loads(&self, sheet: &mut Sheet, area: Rect) {
        let (above, below, gap) =
            sheet.pick((88.0, 120.0, 22.0), (64.0, 70.0, 8.0), (22.0, 62.0, 10.0));
        let inherited = self.inheritance(sheet);
        let highest = (0..SERVERS).map(|it| self.loads[it].total + inherited[it]).fold(0, u32::max);
        let headroom = if inherited == [0; SERVERS] { 0 } else { highest / 4 };
        let tanks = Tanks {
            area: Rect {
                top: area.top + above,
                bottom: area.bottom - below,
                ..area.inset(gap / 2.0)
            },
            gap,
            scale: (highest + headroom).max(self.capacity * sheet.pick(11, 12, 13) / 10),
        };

        self.draw_load_notes(sheet, area);
        for (server, more) in inherited.into_iter().enumerate() {
            self.draw_tank(sheet, &tanks, server);
            self.draw_tank_label(sheet, &tanks, server);
            if more > 0 {
                let total = self.loads[server].total;
                let slice = tanks.slice(server, total, total + more);
                sheet.rect(slice, 2.0, fill(Paint::PaleBlue).edge(Paint::Blue, 1.4).dashed());
                sheet.text_if_free(
                    tanks
                        .slice(server, 0, self.capacity.max(total + more))
                        .at(0.5, 0.0)
                        .moved(0.0, -6.0),
                    &format!("+{more}"),
                    sheet.note_style(Tone::Special).centred(),
                );
            }
        }

        self.draw_capacity(sheet, &tanks, inherited);
        self.draw_router(
            sheet,
            &tanks,
            Rect { top: area.bottom - sheet.pick(34.0, 26.0, 24.0), ..area },
        );
    }

    /// Returns how many more customers each server would get without the selected server.
    fn inheritance(&self, sheet: &Sheet) -> [u32; SERVERS] {
        let Some(selected) = selected_server(sheet).filter(|_| sheet.is_revealed()) else {
            return [0; SERVERS];
        };

        let without = Routes::new(
            self.routes.scheme,
            self.routes.first,
            self.routes.live & !(1 << selected),
            self.flaw,
        );

        std::array::from_fn(|it| {
            without.customers_of(it, 0).len().saturating_sub(self.routes.customers_of(it, 0).len())
        })
    }

    fn loading_note(&self) -> Option<String> {
        let count: u32 = self.loads.iter().map(|it| it.unloaded).sum();
        let is_complete = members(self.delayed).all(|it| self.loads[it].state != State::Loading);
        (count > 0 && is_complete).then(|| {
            trn!(
                count,
                "{count} customer's data is not loaded yet",
                "{count} customers' data is not loaded yet"
            )
        })
    }

    fn draw_load_notes(&self, sheet: &mut Sheet, area: Rect) {
        let culprit = match (self.poisonous.iter().next(), self.hot.iter().next()) {
            (Some(customer), _) => Some(tr!("Customer {customer} sends poisonous requests")),
            (_, Some(customer)) => Some(tr!("Customer {customer} sends 100 times as much")),
            _ => None,
        };

        let worst = members(self.prompt)
            .max_by_key(|it| (self.loads[*it].overloads, self.loads[*it].total));
        let heirs = members(!self.down)
            .map(|it| self.loads[it])
            .filter(|it| it.total > it.own + it.hot + 1)
            .count();

        let overloaded = members(!self.down).filter(|it| self.loads[*it].total > self.capacity);
        let strain = worst.filter(|_| overloaded.count() <= 1).and_then(|index| {
            let server = server_id(index);
            let load = self.loads[index];

            match (FATAL_OVERLOADS - load.overloads, load.total - load.own - load.hot) {
                // A server that does not keep up has a share, too.
                (FATAL_OVERLOADS, _) if self.routes.live & !self.prompt != 0 => None,
                (FATAL_OVERLOADS, _) if heirs > 1 => Some(trn!(
                    heirs,
                    "{heirs} servers share the inherited load",
                    "{heirs} servers share the inherited load"
                )),
                (FATAL_OVERLOADS, 0 | 1) => None,
                (FATAL_OVERLOADS, count) => Some(trn!(
                    count,
                    "{server} has inherited {count} requests per round",
                    "{server} has inherited {count} requests per round"
                )),
                // Poison may crash it sooner.
                _ if !sheet.is_revealed() || !self.poisonous.is_empty() => {
                    Some(tr!("{server} is overloaded"))
                }
                (1, _) => Some(tr!("{server} is overloaded and about to crash")),
                (rounds, _) => Some(trn!(
                    rounds,
                    "{server} is overloaded: {rounds} rounds until it crashes",
                    "{server} is overloaded: {rounds} rounds until it crashes"
                )),
            }
        });

        let mut notes =
            [(culprit, Tone::Bad), (strain, Tone::Doubt), (self.loading_note(), Tone::Doubt)];
        // Only two notes fit, and it is not the overload that keeps a returned server's customers waiting.
        if notes[0].0.is_some()
            && self.loads.iter().any(|it| it.unloaded > it.total - it.own - it.hot)
        {
            notes.swap(1, 2);
        }

        let mut lines: Vec<_> =
            notes.into_iter().filter_map(|(text, tone)| Some((text?, tone))).collect();
        lines.insert(
            if sheet.is_upright() { lines.len() } else { 0 },
            (
                sheet
                    .pick(
                        tr!("Load on each server"),
                        tr!("Load per server (line: capacity)"),
                        tr!("Load per server (line: capacity)"),
                    )
                    .into(),
                Tone::Plain,
            ),
        );

        for (row, (text, tone)) in lines.iter().take(sheet.pick(3, 3, 1)).enumerate() {
            let at = area.offset(
                0.0,
                sheet.pick(20.0, 14.0, 14.0) + row as f64 * sheet.pick(27.0, 19.0, 19.0),
            );
            sheet.text(at, text, sheet.title_style(*tone).fit(area.width()));
        }
    }

    fn draw_tank(&self, sheet: &mut Sheet, tanks: &Tanks, server: usize) {
        let load = self.loads[server];
        let radius = sheet.pick(9.0, 4.0, 4.0);
        let whole = tanks.slice(server, 0, load.total);
        if includes(self.down, server) {
            let size = whole.width() * 0.3;
            sheet.rect(whole, radius, Brush::RESERVED);
            sheet.cracked_disc(whole.at(0.5, 1.0).moved(0.0, -1.3 * size), size);
            return self.draw_handover(sheet, tanks, server);
        }

        sheet.rect(tanks.slice(server, 0, self.capacity), radius, fill(Paint::Sunken));
        let ordinary = load.total - load.hot;
        for (from, to, paint) in [
            (0, load.own, Paint::Blue),
            (load.own, ordinary, Paint::Doubt),
            (ordinary, load.total, Paint::Bad),
        ] {
            let slice = tanks.slice(server, from, to);
            if to > from {
                sheet.rect(slice, radius.min(slice.height() / 2.0), fill(paint));
            }

            // The label stays below the capacity line.
            let label = tanks.slice(server, from, to.min(self.capacity));
            if sheet.is_wide() && paint != Paint::Blue && label.height() > 24.0 && to - from < 1_000
            {
                let ink = if paint == Paint::Doubt { Paint::OnBright } else { Paint::OnBlue };
                sheet.text_in(label, &format!("+{}", to - from), bold(16.0, ink));
            }
        }
    }

    /// Draws an arrow from a dead server to the neighbour that has inherited all of its load.
    fn draw_handover(&self, sheet: &mut Sheet, tanks: &Tanks, server: usize) {
        let Some(heir) = self.loads.get(server + 1).filter(|it| it.total > it.own + it.hot) else {
            return;
        };

        let from = tanks.slice(server, 0, self.loads[server].total).at(0.5, 0.0).moved(0.0, -4.0);
        let to = tanks.slice(server + 1, 0, heir.total).offset(-4.0, 8.0);
        if self.routes.scheme == (Scheme::Ring { points: 1 }) && to.y + 10.0 < from.y {
            let corner = xy(from.x, to.y);
            sheet.arrow(
                &bezier_points([from, corner, corner, to], 12),
                stroke(Paint::DoubtLine, sheet.pick(2.5, 1.5, 1.5)),
            );
        }
    }

    fn draw_tank_label(&self, sheet: &mut Sheet, tanks: &Tanks, server: usize) {
        let load = self.loads[server];
        let percent = format!("{}%", (load.total * 100 + self.capacity / 2) / self.capacity);
        let (note, tone) = match load.state {
            State::Poisoned => (tr!("state of a server, at most 8 letters" => "poison"), Tone::Bad),
            State::Exhausted => {
                (tr!("state of a server, at most 8 letters" => "overload"), Tone::Bad)
            }
            _ if includes(self.down, server) => {
                (tr!("state of a server, at most 8 letters" => "killed"), Tone::Bad)
            }
            _ if sheet.condition(server_id(server)) == Condition::Paused => {
                (tr!("state of a server, at most 8 letters" => "paused"), Tone::Bad)
            }
            _ if sheet.scene().is_cut(ROUTER, server_id(server)) => {
                (tr!("state of a server, at most 8 letters" => "cut off"), Tone::Bad)
            }
            _ if includes(self.delayed, server) => {
                (tr!("state of a server, at most 8 letters" => "slow"), Tone::Bad)
            }
            _ if includes(self.spare, server) => {
                (tr!("state of a server, at most 8 letters" => "spare"), Tone::Quiet)
            }
            State::Overloaded => (percent.as_str(), Tone::Doubt),
            State::Loading => {
                (tr!("state of a server, at most 8 letters" => "loading"), Tone::Doubt)
            }
            // A slow router's rounds are rare, but they have not stopped.
            State::Serving
                if load.total == 0
                    && self.prompt == 0
                    && sheet.condition(ROUTER) == Condition::Up =>
            {
                ("", Tone::Plain)
            }
            State::Serving => (percent.as_str(), Tone::Plain),
        };

        let at = tanks.slice(server, 0, 0).centre().moved(0.0, sheet.pick(23.0, 16.0, 15.0));
        sheet.caption(
            at,
            &server_id(server).to_string(),
            sheet.title_style(tone).centred(),
            (sheet.pick(note, "", ""), tone),
        );
    }

    fn draw_capacity(&self, sheet: &mut Sheet, tanks: &Tanks, inherited: [u32; SERVERS]) {
        let level = tanks.slice(0, 0, self.capacity).top;
        sheet.path(
            &[xy(tanks.area.left, level), xy(tanks.area.right, level)],
            stroke(Paint::Ink, 2.0),
        );

        let has_arrows = self.routes.scheme == Scheme::Ring { points: 1 };
        let is_clear = |it: usize| {
            self.loads[it].total + inherited[it] <= self.capacity
                && !(has_arrows && includes(self.down, it))
        };

        if let Some(server) = (0..SERVERS - 1).find(|it| is_clear(*it) && is_clear(it + 1)) {
            let at = xy(tanks.slice(server, 0, 0).left, level - 7.0);
            sheet.text_if_free(at, tr!("Capacity"), bold(sheet.pick(16.0, 12.0, 12.0), Paint::Ink));
        }
    }

    fn draw_router(&self, sheet: &mut Sheet, tanks: &Tanks, card: Rect) {
        for server in 0..SERVERS {
            let from = xy(tanks.slice(server, 0, 0).centre().x, card.top);
            let paint = if includes(self.suspected, server) { Paint::Wire } else { Paint::Special };
            let id = server_id(server);
            let path = [from, from.moved(0.0, -sheet.pick(30.0, 22.0, 18.0))];
            sheet.lane((ROUTER, id), &path, stroke(paint, 4.0));

            let is_open = [ROUTER, id].map(|it| sheet.condition(it)) == [Condition::Up; 2]
                && !sheet.scene().is_cut(ROUTER, id);
            if is_open && self.loads[server].total > 0 {
                let at = from.towards(path[1], 0.2 + 0.7 * (sheet.seconds() * 10.0).fract());
                sheet.keyed(Key("stream", server as u64), |sheet| {
                    sheet.circle(at, sheet.pick(4.5, 3.5, 3.5), fill(Paint::Blue))
                });
            }
        }

        let suspects: Vec<_> = members(self.suspected).map(server_id).collect();
        let (text, paint) = match suspects.len() {
            _ if sheet.condition(ROUTER) == Condition::Paused => {
                (tr!("The router is paused").into(), Paint::BadInk)
            }
            _ if sheet.condition(ROUTER) == Condition::Down => {
                (tr!("The router has crashed").into(), Paint::BadInk)
            }
            0 => (LAB.node_name(ROUTER), Paint::Ink),
            1..=3 => (
                tr!("The router merely probes {servers}", servers = format_list(&suspects)),
                Paint::Seen,
            ),
            count => (
                trn!(
                    count,
                    "The router merely probes {count} servers",
                    "The router merely probes {count} servers"
                ),
                Paint::Seen,
            ),
        };

        sheet.node(ROUTER, card, |sheet| {
            sheet.card(card, Tone::Plain);
            sheet.text_in(card, &text, bold(sheet.pick(17.0, 13.0, 13.0), paint));
        });
    }
}
