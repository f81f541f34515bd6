//! The lab's parameters, and the placement of records and chunks on the disks.

use faultline_kit::choices;
use faultline_kit::detection::network::Network;
use faultline_kit::params;
use faultline_kit::records::ClientSettings;
use faultline_kit::{Param, Setup};
use faultline_sim::{NodeId, Phrase, Span, phrase};

use super::code::{Chunk, Code};
use super::message::{ARRAY, Sector, Stripe};
use super::variants::Flaw;

choices! {
    /// The redundancy scheme.
    pub enum RedundancyScheme {
        /// No redundancy.
        Raid0,
        /// Two copies of each block. With one block per stripe this is RAID-1.
        Raid10,
        /// One parity chunk per stripe.
        Raid5,
        /// Two parity chunks per stripe.
        Raid6,
        /// A configurable number of coded chunks, each of which can replace any lost chunk.
        ReedSolomon,
    }
}

params! {
    /// Settings shared by all nodes of a run.
    pub struct Config {
        /// How blocks are stored: once, twice, with one or two parity chunks, or with Reed–Solomon coding.
        scheme: RedundancyScheme = Param::words("scheme", "Scheme", RedundancyScheme::WORDS, 4);
        /// The number of data blocks in a stripe.
        data: u8 = Param::of("data_blocks", "Data blocks per stripe", "", (1, 6), 2);
        /// The number of coded chunks that Reed–Solomon adds to each stripe.
        coded: u8 = Param::of("coded_chunks", "Coded chunks", "", (1, 3), 2);
        /// The number of stripes in the array.
        stripes: u8 = Param::of("stripes", "Stripes", "", (1, 8), 3);
        /// The number of racks that the disks are installed in. A power failure or a fire affects a whole rack.
        racks: u8 = Param::of("racks", "Racks", "", (1, 4), 2);
        /// How long a disk takes for one read or write.
        work: Span = Param::of("disk_ms", "Disk time per request", "ms", (1, 1_000), 2).live();
        /// A disk that does not answer within this time is marked as failed.
        disk_timeout: Span = Param::of("patience_ms", "Disk timeout", "ms", (20, 60_000), 200);
        /// The time between rebuilding one chunk and the next. A faster rebuild leaves less disk time for clients.
        rebuild: Span = Param::of("rebuild_ms", "Rebuild interval", "ms", (1, 600_000), 500).live();
        /// The time between the client's reads.
        read: Span = Param::of("read_ms", "Read interval", "ms", (5, 60_000), 50).live();
        /// The time between the client's writes. It writes the records in turn.
        write: Span = Param::of("write_ms", "Write interval", "ms", (10, 600_000), 400).live();
        /// Loss and latency of the links.
        network: Network = Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX;
        /// The generator matrix of the chosen scheme.
        code: Option<Code>;
    }
}

impl Config {
    /// Reads the configuration from `setup` and builds the generator matrix of its redundancy scheme. Fails if the
    /// minimum latency exceeds the maximum.
    pub fn try_from_setup(setup: &Setup) -> Result<Config, String> {
        setup.check_order("latency_ms_min", "latency_ms_max")?;
        let mut config = Config::new(setup);
        let data = usize::from(config.data);
        config.code = Some(match config.scheme {
            RedundancyScheme::Raid0 => Code::striped(data),
            RedundancyScheme::Raid10 => Code::mirrored(data, 2),
            RedundancyScheme::Raid5 => Code::parity(data),
            RedundancyScheme::Raid6 => Code::double_parity(data),
            RedundancyScheme::ReedSolomon => Code::reed_solomon(data, config.coded.into()),
        });
        Ok(config)
    }

    /// Returns a warning if the disk timeout is so short that a healthy disk may not answer in time.
    pub fn timeout_warning(&self) -> Option<Phrase> {
        let (_, latency) = self.network.latency;
        // If requests arrive faster than a disk serves them, the disk's queue can hold one request per stripe.
        // Otherwise the queue holds at most two requests.
        let is_busy = self.read.min(self.write) <= self.work;
        let requests = if is_busy { u64::from(self.stripes).max(2) } else { 2 };
        let longest = latency + Span(self.work.0 * requests) + latency;
        (self.disk_timeout <= longest).then(|| {
            let ms = self.disk_timeout.us() / 1_000;
            phrase!("the disk timeout is {ms} ms, but a healthy disk may take {longest} to answer")
        })
    }

    pub fn code(&self) -> &Code {
        self.code.as_ref().expect("a run begins with a checked configuration")
    }

    /// Returns the number of disks, one for each chunk of a stripe.
    pub fn disk_count(&self) -> u8 {
        self.code().chunk_count() as u8
    }

    /// Returns the disk that stores a chunk. The placement rotates by one disk per stripe, so that parity is spread
    /// over all disks.
    pub fn disk_for_chunk(&self, stripe: Stripe, chunk: usize) -> NodeId {
        NodeId::new('d', ((chunk + usize::from(stripe)) % self.code().chunk_count()) as u8 + 1)
    }

    /// Returns the number of the rack that holds `disk`, starting at 1.
    pub fn rack_of(&self, disk: NodeId) -> u8 {
        (disk.number() - 1) * self.racks / self.disk_count() + 1
    }

    /// Returns whether every record can be read without the `lost` disks, assuming no other faults.
    pub fn survives_loss_of(&self, code: &Code, lost: &[NodeId]) -> bool {
        (0..self.stripes).all(|stripe| {
            let available = (0..code.chunk_count())
                .filter(|it| !lost.contains(&self.disk_for_chunk(stripe, *it)));
            code.can_recover_all_blocks(&available.collect::<Vec<usize>>())
        })
    }

    /// Returns the index of the chunk of `stripe` that `disk` stores.
    pub fn chunk_index(&self, stripe: Stripe, disk: NodeId) -> usize {
        let chunks = self.code().chunk_count();
        (usize::from(disk.number()) - 1 + chunks - usize::from(stripe) % chunks) % chunks
    }

    /// Returns the stripe and the block index of a record.
    pub fn locate_record(&self, record: u8) -> (Stripe, usize) {
        ((record - 1) / self.data, usize::from((record - 1) % self.data))
    }

    /// Returns the record that is stored in this block of `stripe`.
    pub fn record_at(&self, stripe: Stripe, block: usize) -> u8 {
        stripe * self.data + block as u8 + 1
    }

    pub fn record_count(&self) -> u8 {
        self.stripes * self.data
    }

    /// Returns a chunk with its checksum. The checksum also covers the stripe and the disk, so it detects misplaced
    /// sectors.
    pub fn checksummed_sector(&self, stripe: Stripe, disk: NodeId, chunk: Chunk) -> Sector {
        let bytes = [chunk[0], chunk[1], stripe, disk.number()];
        // CRC-16 (CCITT).
        let checksum = bytes.iter().fold(u16::MAX, |rest, &byte| {
            (0..8).fold(rest ^ u16::from(byte) << 8, |rest, _| {
                rest << 1 ^ if rest & 0x8000 == 0 { 0 } else { 0x1021 }
            })
        });
        Sector { chunk, checksum }
    }

    /// Returns the client's workload and timeout.
    pub fn client_settings(&self) -> ClientSettings {
        let (_, longest) = self.network.latency;
        ClientSettings {
            keeper: ARRAY,
            records: self.record_count(),
            greatest: u16::MAX.into(),
            read: self.read,
            write: self.write,
            // A request may hit the disk timeout twice, once while reading and once while writing.
            patience: Span(2 * longest.0 + 3 * self.disk_timeout.0),
        }
    }
}
