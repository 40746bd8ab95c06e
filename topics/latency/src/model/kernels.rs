//! Microbenchmarks that run on the user's machine; the caller times them. Each `run` repeats one
//! operation `times` times. It returns a number that depends on all of its work, so that the
//! compiler cannot optimise the work away.

use sim::random::{Stream, stream};
use std::hint::black_box;

/// A cache line, in bytes, on nearly all machines (128 on some).
pub const LINE: usize = 64;

/// Pointer chasing: each cache line holds the index of the next one, which defeats prefetching.
pub struct Chase {
    /// The first word of each cache line is the index of the line that comes next.
    lines: Vec<[u32; LINE / 4]>,
    at: u32,
}

impl Chase {
    /// A single cycle through all cache lines of a buffer, in random order (Sattolo 1986).
    pub fn new(bytes: usize) -> Chase {
        let n = (bytes / LINE).max(2) as u32;
        let mut order: Vec<u32> = (0..n).collect();
        let mut random = stream(1, "pointer chase");
        for i in (1..n).rev() {
            order.swap(i as usize, random.below(i) as usize);
        }
        let mut lines = vec![[0; LINE / 4]; n as usize];
        for (line, next) in lines.iter_mut().zip(&order) {
            line[0] = *next;
        }
        Chase { lines, at: 0 }
    }

    /// Walks `times` steps, and returns the index of the cache line where the walk ends.
    pub fn run(&mut self, times: u32) -> u32 {
        let mut at = self.at;
        for _ in 0..times {
            at = self.lines.get(at as usize).map_or(0, |line| line[0]);
        }
        self.at = at;
        at
    }
}

/// Reads a buffer that is larger than most caches, one mebibyte at a time.
pub struct Sweep {
    words: Vec<u64>,
    /// The mebibyte that is read next.
    part: usize,
}

impl Sweep {
    /// The number of words in a mebibyte.
    const PART: usize = (1 << 20) / 8;

    pub fn new() -> Sweep {
        Sweep { words: (0..64 * Sweep::PART as u64).collect(), part: 0 }
    }

    pub fn run(&mut self, times: u32) -> u32 {
        let mut sum = 0u64;
        for _ in 0..times {
            let words = self.words.chunks(Sweep::PART).nth(self.part).unwrap_or_default();
            sum = words.iter().fold(sum, |sum, word| sum.wrapping_add(*word));
            self.part = (self.part + 1) % 64;
        }
        (sum ^ (sum >> 32)) as u32
    }
}

impl Default for Sweep {
    fn default() -> Self {
        Sweep::new()
    }
}

/// Takes one of two branches for each byte, depending on the byte's value. Each branch gets about
/// half of the bytes. The bytes are in random order, which a processor cannot predict, or sorted.
pub struct Branches {
    pub bytes: Vec<u8>,
    at: usize,
}

impl Branches {
    /// The buffer size. With one branch per byte, the pattern is too long for a branch predictor to
    /// learn.
    pub const BYTES: usize = 1 << 16;

    pub fn new(shuffled: bool) -> Branches {
        let mut random = stream(2, "branches");
        let mut bytes: Vec<u8> = (0..Branches::BYTES).map(|_| random.below(256) as u8).collect();
        if !shuffled {
            bytes = (0..=255u8)
                .flat_map(|b| vec![b; bytes.iter().filter(|other| **other == b).count()])
                .collect();
        }
        Branches { bytes, at: 0 }
    }

    pub fn run(&mut self, times: u32) -> u32 {
        let mut low = 1u32;
        let mut high = 1u32;
        for _ in 0..times {
            let byte = self.bytes.get(self.at).copied().unwrap_or(0);
            self.at = (self.at + 1) & (Branches::BYTES - 1);
            // The compiler cannot compute the result of `black_box`. So it has to keep this branch,
            // and cannot replace it by a calculation.
            if byte < 128 {
                low = black_box(low.wrapping_add(u32::from(byte)));
            } else {
                high = black_box(high.wrapping_add(u32::from(byte)));
            }
        }
        low ^ high.rotate_left(16)
    }
}

/// Hashes a buffer with xxHash64, with another seed each time.
pub struct Hashing {
    bytes: Vec<u8>,
    sum: u64,
}

impl Hashing {
    pub fn new(bytes: usize) -> Hashing {
        Hashing { bytes: text(bytes), sum: 0 }
    }

    pub fn run(&mut self, times: u32) -> u32 {
        for _ in 0..times {
            self.sum = xxhash_rust::xxh64::xxh64(&self.bytes, self.sum);
        }
        self.sum as u32
    }
}

/// Generates log-like text from numbers and a short list of words.
fn text(bytes: usize) -> Vec<u8> {
    const WORDS: [&str; 12] = [
        "GET",
        "/api/items/",
        "200",
        "user=",
        "cache",
        "hit",
        "miss",
        "in",
        "ms",
        "eu-west",
        "retry",
        "ok",
    ];
    let mut random: Stream = stream(3, "text");
    let mut out = Vec::with_capacity(bytes + 16);
    while out.len() < bytes {
        let word = WORDS.get(random.below(12) as usize).copied().unwrap_or("ok");
        out.extend(word.bytes());
        if word.ends_with(['/', '=']) {
            out.extend(random.below(10_000).to_string().bytes());
        }
        out.push(b' ');
    }
    out.truncate(bytes);
    out
}

/// A match has at least four bytes. Adding this to its length gives a tag byte of 128 or more.
const MATCH_TAG_OFFSET: usize = 124;
const MAX_MATCH_LENGTH: usize = u8::MAX as usize - MATCH_TAG_OFFSET;

/// A small compressor like Snappy and LZ4 (Lempel and Ziv 1977): repeated bytes become references.
pub struct Compress {
    pub bytes: Vec<u8>,
    /// Maps the hash of a four-byte sequence to its latest offset plus one; 0 means not seen yet.
    seen: [u16; 1 << 10],
    pub out: Vec<u8>,
}

impl Compress {
    pub fn new(bytes: usize) -> Compress {
        Compress { bytes: text(bytes), seen: [0; 1 << 10], out: Vec::new() }
    }

    pub fn run(&mut self, times: u32) -> u32 {
        let mut sum = 0u32;
        for time in 0..times {
            // Change the input, so that no run can reuse the result of the one before.
            if let Some(first) = self.bytes.first_mut() {
                *first = b'A' + (time % 26) as u8;
            }
            self.compress();
            sum = sum
                .wrapping_mul(31)
                .wrapping_add(self.out.len() as u32 + self.out.last().map_or(0, |b| u32::from(*b)));
        }
        sum
    }

    /// Compresses the buffer into literals and back-references. A tag byte below 128 is the length
    /// of the literal that follows. Any other tag is a match length plus 124, followed by a
    /// two-byte distance.
    fn compress(&mut self) {
        let bytes = &self.bytes;
        let out = &mut self.out;
        self.seen.fill(0);
        out.clear();
        let word_at =
            |at: usize| bytes.get(at..at + 4).map(|b| u32::from_le_bytes([b[0], b[1], b[2], b[3]]));

        let mut at = 0;
        let mut literal_start = 0;
        while let Some(word) = word_at(at) {
            // Fibonacci hashing: the top ten bits of the product index the table.
            let slot = (word.wrapping_mul(0x9e37_79b1) >> 22) as usize;
            let seen_at =
                self.seen.get_mut(slot).map_or(0, |seen| std::mem::replace(seen, at as u16 + 1));
            let match_start = usize::from(seen_at).wrapping_sub(1);
            if seen_at == 0 || word_at(match_start) != Some(word) {
                at += 1;
                continue;
            }

            let match_length = bytes
                .iter()
                .skip(match_start)
                .zip(bytes.iter().skip(at))
                .take(MAX_MATCH_LENGTH)
                .take_while(|(a, b)| a == b)
                .count();
            literal(out, bytes.get(literal_start..at).unwrap_or_default());
            out.push((match_length + MATCH_TAG_OFFSET) as u8);
            out.extend(((at - match_start) as u16).to_le_bytes());
            at += match_length;
            literal_start = at;
        }
        literal(out, bytes.get(literal_start..).unwrap_or_default());
    }
}

/// Appends bytes uncompressed, in pieces that each begin with their length.
fn literal(out: &mut Vec<u8>, bytes: &[u8]) {
    for piece in bytes.chunks(127) {
        out.push(piece.len() as u8);
        out.extend_from_slice(piece);
    }
}

/// Sorts a thousand numbers, different ones each time (quicksort, with insertion sort for short
/// parts).
pub struct Sort {
    pub numbers: Vec<u32>,
    next: u32,
}

impl Sort {
    pub fn new() -> Sort {
        Sort { numbers: vec![0; 1_000], next: 1 }
    }

    pub fn run(&mut self, times: u32) -> u32 {
        let mut sum = 0u32;
        for _ in 0..times {
            for number in &mut self.numbers {
                // Makes numbers with a linear congruential generator (Numerical Recipes). It is
                // fast, and random enough for numbers that are only sorted.
                self.next = self.next.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
                *number = self.next;
            }
            sort(&mut self.numbers);
            sum = sum.wrapping_add(self.numbers.get(500).copied().unwrap_or(0));
        }
        sum
    }
}

impl Default for Sort {
    fn default() -> Self {
        Sort::new()
    }
}

/// Quicksort with Hoare's partition scheme, and insertion sort for short slices.
pub fn sort(mut numbers: &mut [u32]) {
    while numbers.len() > 16 {
        let mut i = 0;
        let mut j = numbers.len() - 1;
        let pivot = numbers[j / 2];
        loop {
            while numbers[i] < pivot {
                i += 1;
            }
            while numbers[j] > pivot {
                j -= 1;
            }
            if i >= j {
                break;
            }
            numbers.swap(i, j);
            i += 1;
            j -= 1;
        }
        let (low, high) = numbers.split_at_mut(j + 1);
        // The smaller part is sorted by recursion and the larger one by this loop, so the stack
        // stays small.
        let (smaller, larger) = if low.len() < high.len() { (low, high) } else { (high, low) };
        sort(smaller);
        numbers = larger;
    }

    for i in 1..numbers.len() {
        let mut j = i;
        while j > 0 && numbers[j - 1] > numbers[j] {
            numbers.swap(j - 1, j);
            j -= 1;
        }
    }
}

/// Parses a kilobyte of JSON and serialises it again.
pub struct Json {
    text: String,
    /// The objects in the text, as (id, name, on).
    pub values: Vec<(u32, String, bool)>,
}

impl Json {
    pub fn new() -> Json {
        let mut json = Json { text: String::new(), values: Vec::new() };
        json.values =
            (0..24u32).map(|i| (i * 7_919, format!("item-{}", i * 31), i % 3 == 0)).collect();
        json.write();
        json
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn run(&mut self, times: u32) -> u32 {
        let mut sum = 0u32;
        for _ in 0..times {
            self.read();
            if let Some(first) = self.values.first_mut() {
                first.0 = (first.0 + 1) % 10;
            }
            self.write();
            sum = sum.wrapping_add(self.text.len() as u32 + self.values.len() as u32);
        }
        sum
    }

    fn write(&mut self) {
        use std::fmt::Write;
        self.text.clear();
        self.text.push('[');
        for (i, (id, name, on)) in self.values.iter().enumerate() {
            let comma = if i > 0 { "," } else { "" };
            let _ = write!(self.text, "{comma}{{\"id\":{id},\"name\":\"{name}\",\"on\":{on}}}");
        }
        self.text.push(']');
    }

    /// Parses the JSON subset that the benchmark needs: an array of objects with numbers, booleans
    /// and strings without escapes.
    pub fn read(&mut self) {
        self.values.clear();
        let bytes = self.text.as_bytes();
        let mut at = 0;
        let mut key = "";
        let mut id = 0;
        let mut name = "";
        let mut on = false;
        while let Some(byte) = bytes.get(at) {
            match byte {
                b'"' => {
                    let end = bytes
                        .iter()
                        .skip(at + 1)
                        .position(|b| *b == b'"')
                        .map_or(bytes.len(), |n| at + 1 + n);
                    let word = self.text.get(at + 1..end).unwrap_or_default();
                    let is_key = bytes.get(end + 1) == Some(&b':');
                    if is_key {
                        key = word;
                    } else if key == "name" {
                        name = word;
                    }
                    at = end;
                }
                b'0'..=b'9' => {
                    let end = bytes
                        .iter()
                        .skip(at)
                        .position(|b| !b.is_ascii_digit())
                        .map_or(bytes.len(), |n| at + n);
                    id = bytes[at..end]
                        .iter()
                        .fold(0u32, |n, b| n.wrapping_mul(10).wrapping_add(u32::from(b - b'0')));
                    at = end - 1;
                }
                b't' | b'f' => {
                    on = *byte == b't';

                    // Skip to the last letter of `true` or `false`.
                    at += if on { 3 } else { 4 };
                }
                b'}' => self.values.push((id, name.to_string(), on)),
                _ => {}
            }
            at += 1;
        }
    }
}

impl Default for Json {
    fn default() -> Self {
        Json::new()
    }
}
