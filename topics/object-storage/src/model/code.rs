//! Reed–Solomon over GF(256). The bytes at one position of all shards are values of one polynomial,
//! so any `data` of them determine the others. The field and the points are the same as in zfec.

/// x⁸ + x⁴ + x³ + x² + 1.
const FIELD_POLYNOMIAL: u16 = 0x11d;
const NONZERO_BYTES: usize = 255;

/// Every nonzero byte is a power of 2 in the field, so multiplying is adding logarithms. Adding and
/// subtracting are both XOR.
struct Tables {
    powers: [u8; NONZERO_BYTES],
    logarithms: [u8; 256],
}

static FIELD: Tables = {
    let mut tables = Tables { powers: [0; NONZERO_BYTES], logarithms: [0; 256] };
    let mut exponent = 0;
    let mut power = 1_u16;
    while exponent < NONZERO_BYTES {
        tables.powers[exponent] = power as u8;
        tables.logarithms[power as usize] = exponent as u8;
        power = if power < 0x80 { power << 1 } else { (power << 1) ^ FIELD_POLYNOMIAL };
        exponent += 1;
    }
    tables
};

fn power(exponent: usize) -> u8 {
    FIELD.powers[exponent % NONZERO_BYTES]
}

fn logarithm(byte: u8) -> usize {
    FIELD.logarithms[usize::from(byte)].into()
}

/// Where the polynomial is evaluated for a shard: 0, 1, 2, 4, 8 and so on.
fn point(shard: u32) -> u8 {
    shard.checked_sub(1).map_or(0, |exponent| power(exponent as usize))
}

/// Computes any shard from others, given with their numbers, by Lagrange interpolation.
pub fn compute_shard(wanted: u32, known: &[(u32, &[u8])]) -> Vec<u8> {
    if let Some((_, bytes)) = known.iter().find(|(shard, _)| *shard == wanted) {
        return bytes.to_vec();
    }
    let mut result = vec![0; known.first().map_or(0, |(_, bytes)| bytes.len())];
    for (shard, bytes) in known {
        // This shard's weight is the product of (wanted − other) / (shard − other) over the others.
        let others =
            known.iter().filter(|(other, _)| other != shard).map(|(other, _)| point(*other));
        let log_factor = |other: u8| {
            logarithm(point(wanted) ^ other) + NONZERO_BYTES - logarithm(point(*shard) ^ other)
        };
        let log_weight: usize = others.map(log_factor).sum();
        for (sum, byte) in result.iter_mut().zip(*bytes).filter(|(_, byte)| **byte != 0) {
            *sum ^= power(log_weight + logarithm(*byte));
        }
    }
    result
}

/// How many shards hold data and parity: at most 256 in all. With one data shard, every shard is a
/// copy.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Code {
    pub data: u32,
    pub parity: u32,
}

impl Code {
    pub fn total(self) -> u32 {
        self.data + self.parity
    }

    /// All shards of a file, which is padded with zeros.
    pub fn encode(self, file: &[u8]) -> Vec<Vec<u8>> {
        let length = file.len().div_ceil(self.data as usize);
        let mut padded = file.to_vec();
        padded.resize(length * self.data as usize, 0);
        let known: Vec<_> = (0..).zip(padded.chunks(length.max(1))).collect();
        (0..self.total()).map(|shard| compute_shard(shard, &known)).collect()
    }

    /// The padded file, if there are enough shards. A damaged shard gives a wrong file, and no
    /// error.
    pub fn decode(self, known: &[(u32, &[u8])]) -> Option<Vec<u8>> {
        let known = known.get(..self.data as usize)?;
        Some((0..self.data).flat_map(|shard| compute_shard(shard, known)).collect())
    }
}
