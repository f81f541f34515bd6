//! The lab's parameters, and the encoding that results from them and from the variant.

use faultline_kit::config::ParamValue;
use faultline_kit::detection::network::Network;
use faultline_kit::params;
use faultline_kit::records::ClientSettings;
use faultline_kit::{Param, Setup};
use faultline_sim::{Span, tr};

use super::bits::Bits;
use super::code::{Code, DecodeResult, RecordLabel};
use super::hamming;
use super::node::SERVER;
use super::variants::Flaw;

/// Number of data bits in a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DataWidth(pub usize);

impl DataWidth {
    const WORDS: &'static [&'static str] = &["4", "8", "64"];
}

impl ParamValue for DataWidth {
    fn chosen(setup: &Setup, params: &[&str]) -> DataWidth {
        DataWidth([4, 8, 64][setup.param(params[0]) as usize])
    }
}

params! {
    /// Settings shared by both nodes of a run.
    pub struct Config {
        /// How many records the server stores.
        records: u8 = Param::of("records", "Records", "", (1, 8), 4);
        /// The protection of the data: nothing, a checksum, or an error-correcting code. The as-printed variant
        /// always uses md5.
        code: Code = Param::words("code", "Code", Code::WORDS, 6);
        /// How many bits of data a record has. Hamming's code adds 4, 5 or 8 bits to them.
        width: DataWidth = Param::words("data_bits", "Data bits", DataWidth::WORDS, 0);
        /// The time between the client's reads.
        read: Span = Param::of("read_ms", "Read interval", "ms", (10, 60_000), 200).live();
        /// The time between the client's writes. It writes the records in turn.
        write: Span = Param::of("write_ms", "Write interval", "ms", (100, 600_000), 5_000).live();
        /// The time after which the server checks and corrects the next record; 0 means never.
        scrub: Span = Param::of("scrub_ms", "Scrub interval", "ms", (0, 600_000), 1_000).live();
        /// How many random bits flip per minute, for example because of cosmic rays or worn-out cells.
        flips: u64 = Param::of("flips_a_minute", "Random flips", "per minute", (0, 600), 0).live();
        /// Loss and latency of the links.
        network: Network = Network::LOSS, Network::LATENCY_MIN, Network::LATENCY_MAX;
    }
}

impl Config {
    /// Returns the client's workload and timeout.
    pub fn client_settings(&self) -> ClientSettings {
        let (_, longest) = self.network.latency;
        ClientSettings {
            keeper: SERVER,
            records: self.records,
            greatest: u64::MAX >> (64 - self.width.0),
            read: self.read,
            write: self.write,
            patience: Span(2 * longest.0 + 50_000),
        }
    }

    /// Returns the record label to include in digests, or `None` in the `as-printed` and `forgets-label` variants,
    /// whose digests cover only the data.
    fn covered_label(&self, label: RecordLabel) -> Option<RecordLabel> {
        (!self.is_printed() && !self.has(Flaw::ForgetsLabel)).then_some(label)
    }

    fn effective_code(&self) -> Code {
        if self.is_printed() { Code::Md5 } else { self.code }
    }

    /// Returns the bits that store `value`, including the check bits.
    pub fn encode(&self, value: u64, label: RecordLabel) -> Bits {
        self.effective_code().encode(value, self.width.0, self.covered_label(label))
    }

    /// Decodes a record, and corrects it in place if possible.
    pub fn decode(&self, bits: &mut Bits, label: RecordLabel) -> DecodeResult {
        if self.has(Flaw::IgnoresParity) && self.effective_code() == Code::Secded {
            // This mutation ignores the overall parity bit, so it mistakes two flipped bits for one.
            let position = hamming::syndrome(bits);
            if position > 0 && position < bits.len() {
                bits.flip(position);
                return DecodeResult::Corrected(hamming::extract_data(bits), position);
            }
        }
        self.effective_code().decode(bits, self.width.0, self.covered_label(label))
    }

    /// Returns the data bits of a record without checking them.
    pub fn unchecked_value(&self, bits: &Bits) -> u64 {
        self.effective_code().unchecked_value(bits, self.width.0)
    }

    /// Encodes `value` as an attacker would. The forged checksum is valid unless computing it requires the secret key.
    pub fn forge_record(&self, value: u64, label: RecordLabel) -> Bits {
        match self.effective_code() {
            Code::Keyed => Code::Md5.encode(value, self.width.0, self.covered_label(label)),
            code => code.encode(value, self.width.0, self.covered_label(label)),
        }
    }

    /// Returns whether the bit at `position` is a check bit.
    pub fn is_check_bit(&self, position: usize) -> bool {
        match self.effective_code() {
            Code::Secded => hamming::is_check_bit(position),
            _ => position >= self.width.0,
        }
    }

    /// Describes the encoding, for example "4 bits of data and an error-correcting code".
    pub fn describe_code(&self) -> String {
        let data = self.width.0;
        match self.effective_code() {
            Code::Secded => tr!("{data} bits of data and an error-correcting code"),
            Code::None => tr!("{data} bits of data without any check"),
            Code::Parity => tr!("{data} bits of data and a parity bit"),
            Code::Internet => tr!("{data} bits of data and their Internet checksum"),
            Code::Crc32 => tr!("{data} bits of data and their CRC-32"),
            Code::Md5 => tr!("{data} bits of data and their MD5 digest"),
            Code::Keyed => tr!("{data} bits of data and a keyed digest"),
        }
    }

    /// Returns whether the code corrects one flipped bit and detects two.
    pub fn can_correct(&self) -> bool {
        self.effective_code() == Code::Secded
    }

    /// Returns whether the code detects practically every accidental change.
    pub fn is_digest(&self) -> bool {
        self.effective_code().is_digest()
    }

    /// Returns whether writing a valid record requires the key.
    pub fn is_keyed(&self) -> bool {
        self.effective_code() == Code::Keyed
    }
}
