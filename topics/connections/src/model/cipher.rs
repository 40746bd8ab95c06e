//! ChaCha20-Poly1305 (RFC 8439), one of the ciphers of TLS, without associated data.
//!
//! ChaCha20 turns the key into a stream of bytes, which is XORed with the message. Poly1305 adds a
//! tag that reveals any change. This code is for demonstration, and must not guard real secrets.

pub const TAG_BYTES: usize = 16;
/// Poly1305 computes with 130-bit numbers, which are stored as five "limbs" of 26 bits.
const LIMB_BITS: usize = 26;
const LIMB_MASK: u64 = (1 << LIMB_BITS) - 1;

/// The bits of Poly1305's factor that RFC 8439 keeps ("clamping").
const FACTOR_MASK: u128 = 0x0fff_fffc_0fff_fffc_0fff_fffc_0fff_ffff;

pub struct Cipher {
    pub key: [u8; 32],
    pub nonce: [u8; 12],
}

impl Cipher {
    /// The encrypted message, followed by its tag.
    pub fn seal(&self, message: &[u8]) -> Vec<u8> {
        let mut record = self.scramble(message);
        record.extend(self.tag(&record));
        record
    }

    /// `None` if the tag does not fit.
    pub fn open(&self, record: &[u8]) -> Option<Vec<u8>> {
        let (encrypted, tag) = record.split_last_chunk::<TAG_BYTES>()?;
        (self.tag(encrypted) == *tag).then(|| self.scramble(encrypted))
    }

    /// XORs with the key stream, which both encrypts and decrypts. Block 0 is kept for the tag.
    fn scramble(&self, bytes: &[u8]) -> Vec<u8> {
        bytes
            .iter()
            .zip((1..).flat_map(|counter| self.block(counter)))
            .map(|(byte, mask)| byte ^ mask)
            .collect()
    }

    /// ChaCha20's block function: 64 bytes of key stream, from a 4 × 4 matrix of words.
    fn block(&self, counter: u32) -> Vec<u8> {
        let input =
            [&b"expand 32-byte k"[..], &self.key, &counter.to_le_bytes(), &self.nonce].concat();
        let start: Vec<_> = input.chunks(4).map(|word| little_endian(word) as u32).collect();
        let mut words = start.clone();
        for round in 0..20 {
            for column in 0..4 {
                // Even rounds mix columns, and odd ones diagonals.
                let [a, b, c, d] =
                    [0, 1, 2, 3].map(|row| 4 * row + (column + row * (round % 2)) % 4);
                let quarter_round = [(a, b, d, 16), (c, d, b, 12), (a, b, d, 8), (c, d, b, 7)];
                for (sum, added, rotated, bits) in quarter_round {
                    words[sum] = words[sum].wrapping_add(words[added]);
                    words[rotated] = (words[rotated] ^ words[sum]).rotate_left(bits);
                }
            }
        }

        words
            .iter()
            .zip(start)
            .flat_map(|(word, first)| word.wrapping_add(first).to_le_bytes())
            .collect()
    }

    /// Poly1305: evaluates the polynomial whose coefficients are the 16-byte chunks of the data, at
    /// a secret point and modulo 2^130 − 5, and adds a secret offset.
    fn tag(&self, encrypted: &[u8]) -> [u8; TAG_BYTES] {
        let secret = self.block(0);
        let factor = little_endian(&secret[..16]) & FACTOR_MASK;
        let offset = little_endian(&secret[16..32]);

        // The last chunk holds two lengths: 0 for the associated data, and the length of the
        // message.
        let lengths = (encrypted.len() as u128) << 64;
        let mut sum = [0_u64; 5];
        for chunk in encrypted.chunks(16).map(little_endian).chain([lengths]) {
            // Each chunk has a leading 1 as its bit 128.
            sum[4] += 1 << (128 - 4 * LIMB_BITS);
            sum = add_and_multiply(sum, chunk, factor);
        }

        // Subtracting the modulus is adding 5, since only the low 128 bits are kept.
        let reaches_modulus = sum[1..] == [LIMB_MASK; 4] && sum[0] + 5 > LIMB_MASK;
        let reduction = if reaches_modulus { 5 } else { 0 };
        let value =
            sum.iter().rev().fold(0, |value: u128, limb| value << LIMB_BITS | u128::from(*limb));
        value.wrapping_add(reduction).wrapping_add(offset).to_le_bytes()
    }
}

/// `(sum + chunk) * factor` modulo 2^130 − 5, by long multiplication of the limbs.
fn add_and_multiply(sum: [u64; 5], chunk: u128, factor: u128) -> [u64; 5] {
    let limb = |value: u128, index: usize| (value >> (LIMB_BITS * index)) as u64 & LIMB_MASK;
    // 2^130 is 5 modulo 2^130 − 5, so what overflows the top limb comes back times 5.
    let wrap = |index: usize| if index < 5 { 1 } else { 5 };

    let mut product = [0; 5];
    for (i, earlier) in sum.into_iter().enumerate() {
        for j in 0..5 {
            product[(i + j) % 5] += (earlier + limb(chunk, i)) * limb(factor, j) * wrap(i + j);
        }
    }

    // Carry until every limb fits.
    while let Some(i) = product.iter().position(|limb| *limb > LIMB_MASK) {
        product[(i + 1) % 5] += (product[i] >> LIMB_BITS) * wrap(i + 1);
        product[i] &= LIMB_MASK;
    }
    product
}

fn little_endian(bytes: &[u8]) -> u128 {
    bytes.iter().rev().fold(0, |value, byte| value << 8 | u128::from(*byte))
}
