//! What may be chosen.

use faultline_kit::choices;
use faultline_kit::detection::network::Network;
use faultline_kit::params;
use faultline_kit::records::Pace;
use faultline_kit::{Param, Setup};
use faultline_sim::{NodeId, Span};

use super::code::{Chunk, Code};
use super::message::{ARRAY, Sector, Stripe};
use super::variants::Flaw;

choices! {
    /// How blocks are spread over the disks.
    pub enum Scheme {
        /// Each block once.
        Raid0,
        /// Each block twice. With one block a stripe this is RAID-1.
        Raid10,
        /// And a parity chunk.
        Raid5,
        /// And two.
        Raid6,
        /// And as many coded chunks as are wanted: any of them can stand for any lost one.
        ReedSolomon,
    }
}

params! {
    /// What all nodes of a run have in common.
    pub struct Config {
        /// How blocks are spread over the disks: once, twice, with one or two parity chunks, or with
        /// Reed–Solomon coding.
        scheme: Scheme = Param::words("scheme", "Scheme", Scheme::WORDS, 4);
        /// How many blocks of data a stripe has.
        data: u8 = Param::of("data_blocks", "Data blocks per stripe", "", (1, 6), 2);
        /// How many coded chunks Reed–Solomon adds to them.
        coded: u8 = Param::of("coded_chunks", "Coded chunks", "", (1, 3), 2);
        /// How many stripes there are.
        stripes: u8 = Param::of("stripes", "Stripes", "", (1, 8), 3);
        /// In how many racks the disks are installed. A power failure or a fire affects a whole rack.
        racks: u8 = Param::of("racks", "Racks", "", (1, 4), 2);
        /// How long a disk takes for one read or write.
        work: Span = Param::of("disk_ms", "Disk time per request", "ms", (1, 1_000), 2).live();
        /// A disk that does not answer within this time is marked as failed.
        patience: Span = Param::of("patience_ms", "Disk timeout", "ms", (20, 60_000), 200);
        /// The time between two chunks that are rebuilt. A faster rebuild leaves less disk time for clients.
        rebuild: Span = Param::of("rebuild_ms", "Rebuild interval", "ms", (1, 600_000), 500).live();
        /// The time between two reads of the client.
        read: Span = Param::of("read_ms", "Read interval", "ms", (5, 60_000), 50).live();
        /// The time between two writes of the client. It writes one record after the other.
        write: Span = Param::of("write_ms", "Write interval", "ms", (10, 600_000), 400).live();
        /// How the links are.
        network: Network = Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX;
        /// The factors of all chunks.
        code: Option<Code>;
    }
}

impl Config {
    /// Refused if what was chosen makes no sense together.
    pub fn checked(setup: &Setup) -> Result<Config, String> {
        setup.check_order("latency_ms_min", "latency_ms_max")?;
        let mut config = Config::new(setup);
        let data = usize::from(config.data);
        config.code = Some(match config.scheme {
            Scheme::Raid0 => Code::stripes(data),
            Scheme::Raid10 => Code::copies(data, 2),
            Scheme::Raid5 => Code::parity(data),
            Scheme::Raid6 => Code::double_parity(data),
            Scheme::ReedSolomon => Code::reed_solomon(data, config.coded.into()),
        });
        Ok(config)
    }

    /// What is wrong with the settings, if they cannot work.
    pub fn cannot_work(&self) -> Option<String> {
        let (_, latency) = self.network.latency;
        // With requests that come faster than it answers, a disk has one for each stripe to do first; else one other.
        let is_busy = self.read.min(self.write) <= self.work;
        let requests = if is_busy { u64::from(self.stripes).max(2) } else { 2 };
        let longest = latency + Span(self.work.0 * requests) + latency;
        (self.patience <= longest).then(|| {
            let ms = self.patience.us() / 1_000;
            format!("patience_ms is {ms}, but a healthy disk may take {longest} to answer")
        })
    }

    pub fn code(&self) -> &Code {
        self.code.as_ref().expect("a run begins with a checked configuration")
    }

    /// How many disks there are: one for each chunk of a stripe.
    pub fn disks(&self) -> u8 {
        self.code().chunks() as u8
    }

    /// Which disk has a chunk. They move on by one with each stripe, so that no disk has parity alone.
    pub fn disk(&self, stripe: Stripe, chunk: usize) -> NodeId {
        NodeId::new('d', ((chunk + usize::from(stripe)) % self.code().chunks()) as u8 + 1)
    }

    /// The number of the rack in which a disk stands, from 1.
    pub fn rack(&self, disk: NodeId) -> u8 {
        (disk.number() - 1) * self.racks / self.disks() + 1
    }

    /// Whether every record can be read without these disks, if nothing else is missing.
    pub fn survives(&self, code: &Code, lost: &[NodeId]) -> bool {
        (0..self.stripes).all(|stripe| {
            let there = (0..code.chunks()).filter(|it| !lost.contains(&self.disk(stripe, *it)));
            code.is_readable(&there.collect::<Vec<usize>>())
        })
    }

    /// Which chunk of a stripe a disk has.
    pub fn chunk(&self, stripe: Stripe, disk: NodeId) -> usize {
        let chunks = self.code().chunks();
        (usize::from(disk.number()) - 1 + chunks - usize::from(stripe) % chunks) % chunks
    }

    /// Where a record lies: its stripe, and its block in it.
    pub fn place(&self, record: u8) -> (Stripe, usize) {
        ((record - 1) / self.data, usize::from((record - 1) % self.data))
    }

    /// The record that lies there.
    pub fn record(&self, stripe: Stripe, block: usize) -> u8 {
        stripe * self.data + block as u8 + 1
    }

    pub fn records(&self) -> u8 {
        self.stripes * self.data
    }

    /// A chunk with its checksum, which covers where it belongs, too.
    pub fn sector(&self, stripe: Stripe, disk: NodeId, chunk: Chunk) -> Sector {
        let bytes = [chunk[0], chunk[1], stripe, disk.number()];
        // CRC-16 (CCITT).
        let sum = bytes.iter().fold(u16::MAX, |rest, &byte| {
            (0..8).fold(rest ^ u16::from(byte) << 8, |rest, _| {
                rest << 1 ^ if rest & 0x8000 == 0 { 0 } else { 0x1021 }
            })
        });
        Sector { chunk, sum }
    }

    /// How the client goes about its work.
    pub fn pace(&self) -> Pace {
        let (_, longest) = self.network.latency;
        Pace {
            keeper: ARRAY,
            records: self.records(),
            greatest: u16::MAX.into(),
            read: self.read,
            write: self.write,
            // A disk may have to be given up on twice, once to read and once to write.
            patience: Span(2 * longest.0 + 3 * self.patience.0),
        }
    }
}
