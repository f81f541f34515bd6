//! Linear codes: every RAID level and Reed–Solomon, represented as a generator matrix.
//!
//! A *stripe* consists of some data blocks and the redundancy computed from them, with one *chunk* on each disk. Each
//! chunk is a weighted sum of the data blocks, so a scheme is a matrix with one row of factors per chunk. The row of a
//! chunk that is a plain copy of a block has a single 1. The row of RAID-5's parity chunk has only 1s. Decoding finds
//! an *equation*: a weighted sum of the available rows that equals the row of the lost chunk.

use super::field::{div, mul, power};

/// The part of a stripe that one disk stores.
pub type Chunk = [u8; 2];

/// A generator matrix, with one row of factors per chunk. The rows of the data blocks come first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Code {
    rows: Vec<Vec<u8>>,
}

/// A list of (chunk index, factor) pairs. Multiplying each listed chunk by its factor and adding the results gives the
/// wanted chunk.
pub type Equation = Vec<(usize, u8)>;

impl Code {
    /// Returns the code without redundancy (RAID-0).
    pub fn striped(data: usize) -> Code {
        let row = |block| (0..data).map(|column| u8::from(column == block)).collect();
        Code { rows: (0..data).map(row).collect() }
    }

    /// Returns the code that stores each block `copies` times (RAID-1, RAID-10).
    pub fn mirrored(data: usize, copies: usize) -> Code {
        let Code { rows } = Code::striped(data);
        Code { rows: rows.iter().cycle().take(data * copies).cloned().collect() }
    }

    /// Returns the code with one parity chunk, the sum of all blocks (RAID-5).
    pub fn parity(data: usize) -> Code {
        let Code { mut rows } = Code::striped(data);
        rows.push(vec![1; data]);
        Code { rows }
    }

    /// Returns the code with two parity chunks: the plain sum, and the sum weighted by 1, 2, 4, 8 … (RAID-6).
    pub fn double_parity(data: usize) -> Code {
        let Code { mut rows } = Code::parity(data);
        rows.push((0..data).map(|column| power(2, column)).collect());
        Code { rows }
    }

    /// Returns a Reed–Solomon code, which has `data + coded` chunks per stripe. Any set of `data` chunks is enough to
    /// recover the stripe. The matrix is a Vandermonde matrix multiplied by the inverse of the square matrix formed by
    /// its first `data` rows, so that the data blocks are stored unchanged.
    pub fn reed_solomon(data: usize, coded: usize) -> Code {
        let vandermonde = |row: usize| (0..data).map(|column| power(row as u8, column)).collect();
        let table = Code { rows: (0..data + coded).map(vandermonde).collect() };
        let upper: Vec<usize> = (0..data).collect();
        let row = |chunk: usize| {
            let factors = table.recovery_equation(chunk, &upper).expect("its rows are independent");
            let factor = |column| factors.iter().find(|(at, _)| *at == column).map_or(0, |it| it.1);
            (0..data).map(factor).collect()
        };
        Code { rows: (0..data + coded).map(row).collect() }
    }

    /// Returns the number of data blocks per stripe.
    pub fn data_block_count(&self) -> usize {
        self.rows[0].len()
    }

    /// Returns the factor of each block in a chunk.
    pub fn factors(&self, chunk: usize) -> &[u8] {
        &self.rows[chunk]
    }

    /// Returns the number of chunks per stripe.
    pub fn chunk_count(&self) -> usize {
        self.rows.len()
    }

    /// Returns whether `block` contributes to `chunk`.
    pub fn depends_on(&self, chunk: usize, block: usize) -> bool {
        self.rows[chunk][block] != 0
    }

    /// Returns whether `chunk` is parity or coded, rather than a plain copy of a block.
    pub fn is_parity(&self, chunk: usize) -> bool {
        self.rows[chunk].iter().map(|factor| usize::from(*factor)).sum::<usize>() != 1
    }

    /// Returns whether all data blocks can be recovered from the `available` chunks.
    pub fn can_recover_all_blocks(&self, available: &[usize]) -> bool {
        (0..self.data_block_count()).all(|block| self.recovery_equation(block, available).is_some())
    }

    /// Encodes one chunk of the stripe that holds `data`.
    pub fn encode_chunk(&self, chunk: usize, data: &[Chunk]) -> Chunk {
        let terms = self.rows[chunk].iter().zip(data);
        weighted_sum(terms.map(|(&factor, &block)| (factor, block)))
    }

    /// Expresses chunk `wanted` as a weighted sum of the `available` chunks, by Gaussian elimination. Returns `None` if
    /// the available chunks are not enough.
    pub fn recovery_equation(&self, wanted: usize, available: &[usize]) -> Option<Equation> {
        // The augmented matrix has one row per data block. Each row holds the block's factor in each available chunk,
        // followed by the block's factor in the wanted chunk.
        let line = |block: usize| {
            let chunks = available.iter().chain([&wanted]);
            chunks.map(|&chunk| self.rows[chunk][block]).collect::<Vec<u8>>()
        };
        let mut lines: Vec<Vec<u8>> = (0..self.data_block_count()).map(line).collect();

        let mut pivots = Vec::new();
        for column in 0..available.len() {
            let done = pivots.len();
            let Some(pivot) = (done..lines.len()).find(|&line| lines[line][column] != 0) else {
                continue;
            };

            lines.swap(done, pivot);
            let factor = lines[done][column];
            lines[done].iter_mut().for_each(|cell| *cell = div(*cell, factor));

            let first = lines[done].clone();
            for (_, line) in lines.iter_mut().enumerate().filter(|(index, _)| *index != done) {
                let factor = line[column];
                line.iter_mut().zip(&first).for_each(|(cell, &own)| *cell ^= mul(factor, own));
            }
            pivots.push(column);
        }

        let rest = |line: &Vec<u8>| line[available.len()];
        if lines[pivots.len()..].iter().any(|line| rest(line) != 0) {
            return None;
        }

        let factors =
            pivots.iter().zip(&lines).map(|(&column, line)| (available[column], rest(line)));
        Some(factors.filter(|(_, factor)| *factor != 0).collect())
    }

    /// Evaluates an equation. `chunks` returns the content of the chunk with a given index.
    pub fn evaluate_equation(equation: &Equation, chunks: impl Fn(usize) -> Chunk) -> Chunk {
        weighted_sum(equation.iter().map(|&(chunk, factor)| (factor, chunks(chunk))))
    }
}

fn weighted_sum(terms: impl Iterator<Item = (u8, Chunk)>) -> Chunk {
    terms.fold([0; 2], |sum, (factor, chunk)| {
        std::array::from_fn(|byte| sum[byte] ^ mul(factor, chunk[byte]))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const DATA: [Chunk; 8] = [
        [0xde, 1],
        [0xad, 2],
        [0xbe, 4],
        [0xef, 8],
        [0x10, 0xff],
        [0, 0x77],
        [0x42, 0x42],
        [0x99, 0],
    ];

    #[test]
    fn parity_matches_known_values() {
        assert_eq!(Code::parity(4).encode_chunk(4, &DATA)[0], 0x22);
        let data = [[0xde, 0], [0x11, 0], [0xbe, 0], [0xef, 0]];
        assert_eq!(Code::parity(4).encode_chunk(4, &data)[0], 0x9e);
    }

    #[test]
    fn reed_solomon_2_plus_2_encoding_matches_known_values() {
        let code = Code::reed_solomon(2, 2);
        let data = [*b"AB", *b"CD"];
        let chunks: Vec<Chunk> = (0..4).map(|chunk| code.encode_chunk(chunk, &data)).collect();
        assert_eq!(chunks, [*b"AB", *b"CD", [0x45, 0x4e], [0x47, 0x48]]);
    }

    #[test]
    fn reed_solomon_encoding_matches_the_reference_crate() {
        for (data, coded) in [(2, 2), (3, 2), (6, 3), (8, 4)] {
            let library = reed_solomon_erasure::galois_8::ReedSolomon::new(data, coded).unwrap();
            let mut chunks: Vec<Vec<u8>> =
                DATA[..data].iter().map(|chunk| chunk.to_vec()).collect();
            chunks.resize(data + coded, vec![0; 2]);
            library.encode(&mut chunks).unwrap();
            let code = Code::reed_solomon(data, coded);
            let own: Vec<Vec<u8>> =
                (0..data + coded).map(|chunk| code.encode_chunk(chunk, &DATA).to_vec()).collect();
            assert_eq!(own, chunks, "{data} + {coded}");
        }
    }

    /// Returns every subset of the chunk indices.
    fn subsets(chunks: usize) -> impl Iterator<Item = Vec<usize>> {
        (0..1_usize << chunks)
            .map(move |set| (0..chunks).filter(|chunk| set >> chunk & 1 == 1).collect())
    }

    /// Returns a predicate for whether a set of chunks recovers the whole stripe. The predicate also asserts that each
    /// recovered chunk is correct.
    fn recovery_checker(code: &Code) -> impl Fn(&[usize]) -> bool {
        move |available| {
            (0..code.chunk_count()).all(|wanted| {
                let Some(equation) = code.recovery_equation(wanted, available) else {
                    return false;
                };
                let found =
                    Code::evaluate_equation(&equation, |chunk| code.encode_chunk(chunk, &DATA));
                assert_eq!(found, code.encode_chunk(wanted, &DATA), "{wanted} from {available:?}");
                true
            })
        }
    }

    #[test]
    fn stripe_is_recoverable_exactly_when_at_least_k_chunks_remain() {
        let reed_solomon =
            [(2, 2), (3, 2), (4, 2), (6, 3)].map(|(data, coded)| Code::reed_solomon(data, coded));
        let raid =
            [Code::parity(3), Code::double_parity(4), Code::double_parity(6), Code::striped(3)];
        for code in reed_solomon.iter().chain(&raid) {
            for available in subsets(code.chunk_count()) {
                assert_eq!(
                    recovery_checker(code)(&available),
                    available.len() >= code.data_block_count(),
                    "{available:?}"
                );
            }
        }
    }

    #[test]
    fn reed_solomon_tolerates_more_double_failures_than_mirroring() {
        let survived = |code: Code| {
            let pairs = subsets(4).filter(|available| available.len() == 2);
            pairs.filter(|available| recovery_checker(&code)(available)).count()
        };
        assert_eq!(survived(Code::mirrored(2, 2)), 4);
        assert_eq!(survived(Code::reed_solomon(2, 2)), 6);
    }
}
