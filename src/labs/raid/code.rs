//! How blocks are spread over disks: one table of factors for every RAID level and for Reed–Solomon codes.
//!
//! A *stripe* is some blocks of data and what is computed from them, one *chunk* on each disk. Each chunk is a
//! sum of data blocks with factors, so a scheme is a table with a row of factors for each chunk. A copy has one
//! factor 1; RAID-5's parity has 1 everywhere. A lost chunk is the sum of other chunks with factors, if there
//! are any that give its row: that *equation* is all there is to decoding.

use super::field::{over, power, times};

/// What one disk holds of one stripe.
pub type Chunk = [u8; 2];

/// The factors of each chunk, the data blocks' own chunks first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Code {
    rows: Vec<Vec<u8>>,
}

/// Chunks by their places, each with its factor: their sum is the one that is wanted.
pub type Equation = Vec<(usize, u8)>;

impl Code {
    /// The data alone (RAID-0).
    pub fn stripes(data: usize) -> Code {
        let row = |block| (0..data).map(|column| u8::from(column == block)).collect();
        Code { rows: (0..data).map(row).collect() }
    }

    /// Each block `copies` times (RAID-1, RAID-10).
    pub fn copies(data: usize, copies: usize) -> Code {
        let Code { rows } = Code::stripes(data);
        Code { rows: rows.iter().cycle().take(data * copies).cloned().collect() }
    }

    /// One parity chunk: the sum of all data (RAID-5).
    pub fn parity(data: usize) -> Code {
        let Code { mut rows } = Code::stripes(data);
        rows.push(vec![1; data]);
        Code { rows }
    }

    /// Two: the sum, and the sum with the factors 1, 2, 4, 8 … (RAID-6).
    pub fn double_parity(data: usize) -> Code {
        let Code { mut rows } = Code::parity(data);
        rows.push((0..data).map(|column| power(2, column)).collect());
        Code { rows }
    }

    /// Reed–Solomon: any `data` of the `data + coded` chunks give everything. The table is the Vandermonde matrix,
    /// multiplied by the inverse of its upper part, so that the data stand there as they are.
    pub fn reed_solomon(data: usize, coded: usize) -> Code {
        let vandermonde = |row: usize| (0..data).map(|column| power(row as u8, column)).collect();
        let table = Code { rows: (0..data + coded).map(vandermonde).collect() };
        let upper: Vec<usize> = (0..data).collect();
        let row = |chunk: usize| {
            let factors = table.equation(chunk, &upper).expect("its rows are independent");
            let factor = |column| factors.iter().find(|(at, _)| *at == column).map_or(0, |it| it.1);
            (0..data).map(factor).collect()
        };
        Code { rows: (0..data + coded).map(row).collect() }
    }

    /// How many blocks of data a stripe has.
    pub fn data(&self) -> usize {
        self.rows[0].len()
    }

    /// Returns the factor of each block in a chunk.
    pub fn factors(&self, chunk: usize) -> &[u8] {
        &self.rows[chunk]
    }

    /// How many chunks a stripe has.
    pub fn chunks(&self) -> usize {
        self.rows.len()
    }

    /// Whether a chunk depends on a block.
    pub fn depends(&self, chunk: usize, block: usize) -> bool {
        self.rows[chunk][block] != 0
    }

    /// Whether a chunk is no block of data as it is.
    pub fn is_computed(&self, chunk: usize) -> bool {
        self.rows[chunk].iter().map(|factor| usize::from(*factor)).sum::<usize>() != 1
    }

    /// Whether all data follow from these chunks.
    pub fn is_readable(&self, there: &[usize]) -> bool {
        (0..self.data()).all(|block| self.equation(block, there).is_some())
    }

    /// A chunk of a stripe with these data.
    pub fn chunk(&self, chunk: usize, data: &[Chunk]) -> Chunk {
        let terms = self.rows[chunk].iter().zip(data);
        sum(terms.map(|(&factor, &block)| (factor, block)))
    }

    /// How a chunk follows from some that are there, if it does.
    pub fn equation(&self, wanted: usize, there: &[usize]) -> Option<Equation> {
        // One line for each block of data: the factors of the chunks that are there, and of the wanted one.
        let line = |block: usize| {
            let chunks = there.iter().chain([&wanted]);
            chunks.map(|&chunk| self.rows[chunk][block]).collect::<Vec<u8>>()
        };
        let mut lines: Vec<Vec<u8>> = (0..self.data()).map(line).collect();
        let mut leads = Vec::new();
        for column in 0..there.len() {
            let done = leads.len();
            let Some(lead) = (done..lines.len()).find(|&line| lines[line][column] != 0) else {
                continue;
            };
            lines.swap(done, lead);
            let factor = lines[done][column];
            lines[done].iter_mut().for_each(|cell| *cell = over(*cell, factor));
            let first = lines[done].clone();
            for (_, line) in lines.iter_mut().enumerate().filter(|(place, _)| *place != done) {
                let factor = line[column];
                line.iter_mut().zip(&first).for_each(|(cell, &own)| *cell ^= times(factor, own));
            }
            leads.push(column);
        }
        let rest = |line: &Vec<u8>| line[there.len()];
        if lines[leads.len()..].iter().any(|line| rest(line) != 0) {
            return None;
        }
        let factors = leads.iter().zip(&lines).map(|(&column, line)| (there[column], rest(line)));
        Some(factors.filter(|(_, factor)| *factor != 0).collect())
    }

    /// The chunk that an equation gives.
    pub fn solve(equation: &Equation, chunks: impl Fn(usize) -> Chunk) -> Chunk {
        sum(equation.iter().map(|&(chunk, factor)| (factor, chunks(chunk))))
    }
}

fn sum(terms: impl Iterator<Item = (u8, Chunk)>) -> Chunk {
    terms.fold([0; 2], |sum, (factor, chunk)| {
        std::array::from_fn(|byte| sum[byte] ^ times(factor, chunk[byte]))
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
    fn the_parity_of_dead_beef_is_22_and_of_de11_beef_9e() {
        assert_eq!(Code::parity(4).chunk(4, &DATA)[0], 0x22);
        let data = [[0xde, 0], [0x11, 0], [0xbe, 0], [0xef, 0]];
        assert_eq!(Code::parity(4).chunk(4, &data)[0], 0x9e);
    }

    #[test]
    fn two_and_two_code_ab_cd_as_the_well_known_libraries_do() {
        let code = Code::reed_solomon(2, 2);
        let data = [*b"AB", *b"CD"];
        let chunks: Vec<Chunk> = (0..4).map(|chunk| code.chunk(chunk, &data)).collect();
        assert_eq!(chunks, [*b"AB", *b"CD", [0x45, 0x4e], [0x47, 0x48]]);
    }

    #[test]
    fn reed_solomon_agrees_with_a_library() {
        for (data, coded) in [(2, 2), (3, 2), (6, 3), (8, 4)] {
            let library = reed_solomon_erasure::galois_8::ReedSolomon::new(data, coded).unwrap();
            let mut chunks: Vec<Vec<u8>> =
                DATA[..data].iter().map(|chunk| chunk.to_vec()).collect();
            chunks.resize(data + coded, vec![0; 2]);
            library.encode(&mut chunks).unwrap();
            let code = Code::reed_solomon(data, coded);
            let own: Vec<Vec<u8>> =
                (0..data + coded).map(|chunk| code.chunk(chunk, &DATA).to_vec()).collect();
            assert_eq!(own, chunks, "{data} + {coded}");
        }
    }

    /// Every choice of chunks that may be left, as their places.
    fn choices(chunks: usize) -> impl Iterator<Item = Vec<usize>> {
        (0..1_usize << chunks)
            .map(move |set| (0..chunks).filter(|chunk| set >> chunk & 1 == 1).collect())
    }

    /// Whether every chunk that can be computed from some others is right, and which sets give all of them.
    fn check(code: &Code) -> impl Fn(&[usize]) -> bool {
        move |there| {
            (0..code.chunks()).all(|wanted| {
                let Some(equation) = code.equation(wanted, there) else { return false };
                let found = Code::solve(&equation, |chunk| code.chunk(chunk, &DATA));
                assert_eq!(found, code.chunk(wanted, &DATA), "{wanted} from {there:?}");
                true
            })
        }
    }

    #[test]
    fn any_k_of_n_give_everything_and_fewer_do_not() {
        let reed_solomon =
            [(2, 2), (3, 2), (4, 2), (6, 3)].map(|(data, coded)| Code::reed_solomon(data, coded));
        let raid =
            [Code::parity(3), Code::double_parity(4), Code::double_parity(6), Code::stripes(3)];
        for code in reed_solomon.iter().chain(&raid) {
            for there in choices(code.chunks()) {
                assert_eq!(check(code)(&there), there.len() >= code.data(), "{there:?}");
            }
        }
    }

    #[test]
    fn two_copies_of_two_blocks_survive_four_of_six_pairs_and_two_plus_two_all() {
        let survived = |code: Code| {
            let pairs = choices(4).filter(|there| there.len() == 2);
            pairs.filter(|there| check(&code)(there)).count()
        };
        assert_eq!(survived(Code::copies(2, 2)), 4);
        assert_eq!(survived(Code::reed_solomon(2, 2)), 6);
    }
}
