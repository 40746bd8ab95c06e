//! ChaCha20-Poly1305 (RFC 8439), one of the ciphers of TLS, without associated data. It is for
//! showing, not for secrets.

pub const TAG_BYTES: usize = 16;
const LIMB_BITS: usize = 26;
const LIMB_MASK: u64 = (1 << LIMB_BITS) - 1;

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

    fn scramble(&self, bytes: &[u8]) -> Vec<u8> {
        bytes
            .iter()
            .zip((1..).flat_map(|counter| self.block(counter)))
            .map(|(byte, mask)| byte ^ mask)
            .collect()
    }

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
                for (sum, added, rotated, bits) in
                    [(a, b, d, 16), (c, d, b, 12), (a, b, d, 8), (c, d, b, 7)]
                {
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

    /// Evaluates a polynomial modulo 2^130 − 5, in five limbs. What overflows comes back times 5.
    fn tag(&self, encrypted: &[u8]) -> [u8; TAG_BYTES] {
        let limb = |value: u128, index: usize| (value >> (LIMB_BITS * index)) as u64 & LIMB_MASK;
        let wrap = |index: usize| if index < 5 { 1 } else { 5 };
        let secret = self.block(0);
        let factor = little_endian(&secret[..16]) & 0x0fff_fffc_0fff_fffc_0fff_fffc_0fff_ffff;
        let mut sum = [0_u64; 5];
        for chunk in
            encrypted.chunks(16).map(little_endian).chain([(encrypted.len() as u128) << 64])
        {
            sum[4] += 1 << (128 - 4 * LIMB_BITS);
            for (i, earlier) in std::mem::take(&mut sum).into_iter().enumerate() {
                for j in 0..5 {
                    sum[(i + j) % 5] += (earlier + limb(chunk, i)) * limb(factor, j) * wrap(i + j);
                }
            }
            while let Some(i) = sum.iter().position(|limb| *limb > LIMB_MASK) {
                sum[(i + 1) % 5] += (sum[i] >> LIMB_BITS) * wrap(i + 1);
                sum[i] &= LIMB_MASK;
            }
        }

        let reaches_modulus = sum[1..] == [LIMB_MASK; 4] && sum[0] + 5 > LIMB_MASK;
        let value =
            sum.iter().rev().fold(0, |value: u128, limb| value << LIMB_BITS | u128::from(*limb));
        value
            .wrapping_add(5 * u128::from(reaches_modulus))
            .wrapping_add(little_endian(&secret[16..32]))
            .to_le_bytes()
    }
}

fn little_endian(bytes: &[u8]) -> u128 {
    bytes.iter().rev().fold(0, |value, byte| value << 8 | u128::from(*byte))
}
