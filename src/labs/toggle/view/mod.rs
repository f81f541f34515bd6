//! The picture: each feature leads from its switch in the gateway, through its service, to its block of the page.

mod actions;
mod gateway;
pub mod headlines;
mod page;

pub use actions::suggested_actions;

use faultline_kit::path::{PathNode, carries_answers, carries_calls};
use faultline_kit::words::capitalized;
use faultline_picture::requests::{CLIENT, Passage, Pool, Server, Traffic, Trouble, Users};
use faultline_picture::{
    Brush, Look, Paint, Rect, Sheet, StagedRequest, Subject, Tone, stroke, xy, xywh,
};
use faultline_sim::language::{grouped, translate};
use faultline_sim::panel::{Block, Form};
use faultline_sim::requests::WINDOW;
use faultline_sim::{NodeId, RequestLog, Time, World, tr, trn};

use crate::LAB;
use crate::protocol::feature::{ALL_FEATURES, FEATURE_COUNT, Feature, PAGE_FEATURES};
use crate::protocol::fields;
use crate::protocol::shop::{BANK, GATEWAY, Gateway, Shop};

type ToggleWorld = World<PathNode<Shop>>;

/// Maximum number of dots in the gateway's queue.
const DOTS_MAX: u64 = 20;

#[derive(PartialEq)]
pub struct Facts {
    pub users: Users,
    /// The traffic between the users and the gateway.
    door: Passage,
    gateway: Server,
    pub pool: Pool,
    /// The threads that the last second's requests need: with the features that are on, and with all of them. `None`
    /// while a fault changes the time that a request takes.
    pub demand: Option<(f64, f64)>,
    pub rows: [Row; FEATURE_COUNT],
    bank: Server,
    /// Whether users get pages that are worth less than full ones.
    has_simpler_pages: bool,
    double_charges: u64,
}

/// The state of one feature.
#[derive(PartialEq)]
pub struct Row {
    feature: Feature,
    is_on: bool,
    is_allowed: bool,
    pub status: String,
    service: Server,
    is_deliverable: bool,
    /// Pages do not need this link, but the arrow to the block would seem to be it.
    is_cut_from_users: bool,
    /// `None` while no pages reach the users, and for a card form with which nobody can pay.
    pub block: Option<Block>,
}

impl Facts {
    /// Collects the facts. `worth` holds the value served in the last second, and the value requested.
    pub fn of(
        world: &ToggleWorld,
        requests: &RequestLog,
        traffic: &Traffic,
        worth: (u64, u64),
        double_charges: u64,
    ) -> Facts {
        let config = world.config();
        let node = world.node(GATEWAY);
        let shop = node.map(|gateway| &gateway.mech.gateway);
        let mut users = Users::of(world, requests, answers(world, CLIENT, GATEWAY));
        users.get_answers &= users.served > 0 || users.failed + users.waiting == 0;

        let takes_cards =
            answers(world, GATEWAY, BANK) && (world.is_prompt(BANK) || users.failed == 0);
        let rows = ALL_FEATURES.map(|feature| Row {
            feature,
            is_on: shop.is_some_and(|shop| shop.is_on(feature)),
            is_allowed: shop.is_some_and(|shop| shop.enabled_by_operator[feature.index()]),
            status: match shop {
                None => tr!("Not running").into(),
                // An old failure is not the reason for a feature that could be served again.
                Some(shop)
                    if shop.toggles[feature.index()].dimmed
                        && !shop.is_off_for_threads(feature)
                        && delivers(world, shop, feature) =>
                {
                    tr!("state of a feature" => "Off").into()
                }
                Some(shop) => capitalized(&shop.status_text(feature)),
            },
            service: Server::of(world, &LAB, feature.service()),
            is_deliverable: shop.is_some_and(|shop| delivers(world, shop, feature)),
            is_cut_from_users: world.is_cut(feature.service(), CLIENT),
            block: if users.get_answers {
                shop.map(|shop| fields::page_block(shop, feature, delivers(world, shop, feature)))
                    .filter(|it| {
                        feature != Feature::Wallet || it.form != Form::Simple || takes_cards
                    })
            } else {
                None
            },
        });

        let gateway = Server::of(world, &LAB, GATEWAY);
        let bank = Server::of(world, &LAB, BANK);
        let door = traffic.passage(world, &[CLIENT, GATEWAY]);
        let client_faults = world.ledger().faults_from(|it| it.nodes().contains(&CLIENT));
        let sends_since = client_faults.filter_map(|it| it.ended).max().unwrap_or(Time::ZERO);
        let is_predictable = world.is_sound()
            && (door.flow() > 0 || users.get_answers)
            && world.now() >= sends_since + WINDOW
            && matches!(gateway.trouble, None | Some(Trouble::Shrunk))
            && bank.trouble.is_none()
            && rows.iter().all(|row| !row.is_on || row.service.trouble.is_none());

        let need = |is_on: &dyn Fn(&Feature) -> bool| {
            (door.flow() * config.mean_request_time(is_on).us()) as f64 / 1e6
        };
        let mut blocks = rows[..PAGE_FEATURES.len()].iter().flat_map(|row| &row.block);
        let is_reduced = blocks.any(|block| block.form != Form::Full);
        let pool = Pool::of(world, GATEWAY, 0, DOTS_MAX);

        // The estimate knows nothing of bursts, or of threads that an earlier fault has blocked.
        let is_short =
            door.rejections > 0 || shop.is_some_and(|shop| shop.toggles.iter().any(|it| it.dimmed));
        let is_refuted = is_short && need(&|_| true) <= pool.threads as f64;
        Facts {
            demand: (is_predictable && !is_refuted)
                .then(|| (need(&|feature| rows[feature.index()].is_on), need(&|_| true))),
            // Beneath any other trouble of the users, simpler pages would read as its effect.
            has_simpler_pages: worth.0 < worth.1 && is_reduced && users.label().1 == Tone::Good,
            pool,
            users,
            door,
            gateway,
            rows,
            bank,
            double_charges,
        }
    }

    /// Draws the services between their switches and their blocks, and the bank below the wallet.
    fn draw_services(&self, sheet: &mut Sheet, areas: &Areas) {
        let from_gateway = |to: Rect| [xy(areas.gateway.right, to.centre().y), to.at(0.0, 0.5)];
        let (width, gap) = sheet.pick((2.5, 8.0), (1.6, 4.0), (1.6, 4.0));
        for (index, row) in self.rows.iter().enumerate() {
            let chip = areas.services.cell(index, (1, FEATURE_COUNT), gap);
            let brush =
                |is_used| if is_used { stroke(Paint::Blue, width) } else { Brush::RESERVED };
            sheet.lane((GATEWAY, row.service.id), &from_gateway(chip), brush(row.is_on));
            if !sheet.is_upright() && !row.is_cut_from_users {
                let is_full = row.block.as_ref().is_some_and(|block| block.form == Form::Full);
                sheet.arrow(
                    &[chip.at(1.0, 0.5), xy(areas.page.left - 3.0, chip.centre().y)],
                    brush(is_full),
                );
            }

            row.service.draw_chip(sheet, chip);
        }

        let wire = stroke(Paint::Wire, width);
        sheet.lane((GATEWAY, BANK), &from_gateway(areas.bank), wire);
        sheet.lane(
            (Feature::Wallet.service(), BANK),
            &[areas.services.at(0.8, 1.0), areas.bank.at(0.8, 0.0)],
            wire,
        );
        self.bank.draw_chip(sheet, areas.bank);
    }

    fn draw_requests(&self, sheet: &mut Sheet, areas: &Areas) {
        let (size, y) = sheet.pick((22.0, 84.0), (14.0, 56.0), (10.0, 0.0));
        let path = if sheet.is_upright() {
            [xy(areas.gateway.centre().x, areas.page.top), areas.gateway.at(0.5, 1.0)]
        } else {
            [xy(areas.page.left, y), xy(areas.gateway.right, y)]
        };

        sheet.stream_lane(
            (CLIENT, GATEWAY),
            &path,
            stroke(Paint::Sunken, size * 1.5),
            self.door.flow(),
        );

        sheet.stream(&path, self.door.flow(), size, Look::Waits);
        // The served count includes old requests that time out now and omits open ones, so it may seem to contradict the rate.
        let judged = self.users.served + self.users.failed;
        let gap = if judged > 0 { judged.abs_diff(self.door.first_tries) } else { 0 };
        if gap > self.door.first_tries / 4 + 8 || self.door.loses_calls {
            return;
        }

        let x = areas.services.centre().x;
        let width = areas.services.width();
        let label = trn!(
            self.door.first_tries,
            "1 request in 1 s",
            "{count} requests in 1 s",
            count = grouped(self.door.first_tries)
        );

        if self.users.failed == 0 || gap <= self.door.first_tries / 6 {
            sheet.text(
                xy(x, sheet.pick(54.0, 36.0, 30.0)),
                &label,
                sheet.note_style(Tone::Special).centred().wrap(width * sheet.pick(1.2, 1.2, 1.0)),
            );
        }

        if let count @ 1.. = self.door.rejections
            && count <= self.door.first_tries
            && self.door.returning.is_some_and(|it| it.0 == Look::Rejected)
        {
            sheet.text(
                xy(x, sheet.pick(128.0, 86.0, 70.0)),
                &trn!(count, "{count} turned away", "{count} turned away"),
                sheet.note_style(Tone::Bad).centred(),
            );
        }
    }
}

/// Returns whether new calls from `caller` to `callee` get an answer.
fn answers(world: &ToggleWorld, caller: NodeId, callee: NodeId) -> bool {
    carries_calls(world, &[caller, callee]) && carries_answers(world, &[caller, callee])
}

/// Returns whether a call to the feature's service can be expected to succeed.
fn delivers(world: &ToggleWorld, shop: &Gateway, feature: Feature) -> bool {
    let works = |caller, callee| {
        answers(world, caller, callee)
            && (world.is_prompt(callee) || shop.failure_counts[feature.index()] == 0)
    };
    let service = feature.service();
    works(GATEWAY, service) && (feature != Feature::Wallet || works(service, BANK))
}

struct Areas {
    gateway: Rect,
    threads: Rect,
    demand: Rect,
    switches: Rect,
    queue: Rect,
    services: Rect,
    bank: Rect,
    page: Rect,
    product: Option<Rect>,
    blocks: Rect,
    users: Rect,
}

const WIDE: Areas = Areas {
    gateway: xywh(4.0, 4.0, 560.0, 526.0),
    threads: xywh(206.0, 18.0, 334.0, 56.0),
    demand: xywh(28.0, 84.0, 512.0, 80.0),
    switches: xywh(16.0, 176.0, 536.0, 284.0),
    queue: xywh(170.0, 474.0, 376.0, 44.0),
    services: xywh(606.0, 176.0, 180.0, 284.0),
    bank: xywh(606.0, 474.0, 180.0, 56.0),
    page: xywh(832.0, 4.0, 540.0, 526.0),
    product: Some(xywh(852.0, 62.0, 500.0, 104.0)),
    blocks: xywh(852.0, 176.0, 500.0, 284.0),
    users: xywh(856.0, 468.0, 496.0, 56.0),
};
const COMPACT: Areas = Areas {
    gateway: xywh(4.0, 4.0, 250.0, 310.0),
    threads: xywh(134.0, 10.0, 106.0, 40.0),
    demand: xywh(21.0, 52.0, 222.0, 48.0),
    switches: xywh(9.0, 106.0, 240.0, 168.0),
    queue: xywh(120.0, 280.0, 126.0, 28.0),
    services: xywh(270.0, 106.0, 130.0, 168.0),
    bank: xywh(270.0, 286.0, 130.0, 28.0),
    page: xywh(420.0, 4.0, 216.0, 310.0),
    product: Some(xywh(428.0, 40.0, 200.0, 60.0)),
    blocks: xywh(428.0, 106.0, 200.0, 168.0),
    users: xywh(432.0, 276.0, 198.0, 36.0),
};
const UPRIGHT: Areas = Areas {
    gateway: xywh(4.0, 4.0, 214.0, 292.0),
    threads: xywh(128.0, 10.0, 80.0, 40.0),
    demand: xywh(21.0, 50.0, 190.0, 48.0),
    switches: xywh(7.0, 102.0, 208.0, 160.0),
    queue: xywh(116.0, 265.0, 94.0, 26.0),
    services: xywh(228.0, 102.0, 126.0, 160.0),
    bank: xywh(228.0, 271.0, 126.0, 25.0),
    page: xywh(4.0, 310.0, 350.0, 131.0),
    product: None,
    blocks: xywh(12.0, 342.0, 334.0, 60.0),
    users: xywh(21.0, 403.0, 324.0, 36.0),
};

impl Subject for Facts {
    fn draw(&self, sheet: &mut Sheet) {
        let areas = sheet.pick(WIDE, COMPACT, UPRIGHT);
        self.draw_requests(sheet, &areas);
        self.gateway.draw_card(sheet, areas.gateway, &|sheet| self.draw_gateway(sheet, &areas));
        self.draw_services(sheet, &areas);
        sheet.node(CLIENT, areas.page, |sheet| self.draw_page(sheet, &areas));
    }

    fn table(&self) -> Vec<(String, String)> {
        let mut rows = vec![
            (tr!("Users").into(), self.users.label().0),
            self.gateway.row(),
            (tr!("Threads").into(), self.pool.threads_label().0),
        ];

        for row in &self.rows {
            rows.extend([
                (capitalized(translate(row.feature.name())), row.status.clone()),
                row.service.row(),
            ]);
        }

        rows.push(self.bank.row());
        rows
    }

    fn requests(&self) -> Vec<(StagedRequest, Look)> {
        self.pool.requests()
    }
}
