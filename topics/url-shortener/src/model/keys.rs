//! Keys, and three ways to make them: from a counter, from a hash of the address, or from a stock
//! of random keys that were drawn in advance. Each yields a number, which is written in base 62.

use super::base62::{Alphabet, keys_of_length};
use super::{Design, Table};
use sim::random::{Stream, stream};
use unique_ids::AutoIncrement;

const MAX_KEY_LENGTH: usize = 12;
/// How many keys are made in advance.
const STOCK: usize = 12;

/// The part of a short link after the slash. Unused bytes are zero.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key([u8; MAX_KEY_LENGTH]);

impl Key {
    pub fn read(text: &str) -> Result<Key, String> {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_';
        if !text.bytes().all(is_allowed) {
            return Err("a key may have only the letters a to z and A to Z, digits, - and _".into());
        }
        if !(1..=MAX_KEY_LENGTH).contains(&text.len()) {
            return Err(format!(
                "a key must have 1 to {MAX_KEY_LENGTH} characters, not {}",
                text.len()
            ));
        }
        let mut key = Key::default();
        for (place, byte) in key.0.iter_mut().zip(text.bytes()) {
            *place = byte;
        }
        Ok(key)
    }

    pub fn text(&self) -> &str {
        std::str::from_utf8(&self.0).unwrap_or_default().trim_end_matches('\0')
    }
}

explainer::choice! {
    pub enum Scheme {
        Counter = ("counter", "A counter in base 62"),
        Hash = ("hash", "A hash of the URL"),
        Stock = ("stock", "Random keys, made in advance"),
    }
}

/// A key, and the number that it spells.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Candidate {
    pub key: Key,
    pub number: u64,
}

/// The MD5 of an address, as one number. After a collision, the number of the retry is appended to
/// the address.
pub fn digest(address: &str, retry: u32) -> u128 {
    let suffix = if retry == 0 { String::new() } else { format!("#{retry}") };
    let words = hashes::functions::md5(format!("{address}{suffix}").as_bytes());
    // MD5's four words are little-endian. Swapping gives the number that its usual hex form spells.
    words.iter().fold(0, |number, word| number << 32 | u128::from(word.swap_bytes()))
}

#[derive(Clone, Debug, Hash)]
pub struct KeyMaker {
    scheme: Scheme,
    alphabet: Alphabet,
    length: u32,
    counter: AutoIncrement,
    random: Stream,
    stock: Vec<Candidate>,
}

impl KeyMaker {
    pub fn new(design: &Design, seed: u64) -> KeyMaker {
        let mut counter = AutoIncrement::new(1, 1);
        counter.insert(design.first_number.saturating_sub(1));
        let Design { scheme, alphabet, length, .. } = *design;
        let length = length.clamp(2, 10);
        let random = stream(seed, "keys");
        let mut maker = KeyMaker { scheme, alphabet, length, counter, random, stock: Vec::new() };
        maker.restock(&Table::default());
        maker
    }

    /// A counter's keys grow with their number. All other keys have a fixed length.
    pub fn spell(&self, number: u64) -> Candidate {
        let width = if self.scheme == Scheme::Counter { 1 } else { self.length as usize };
        Candidate {
            key: Key::read(&self.alphabet.encode(number.into(), width)).unwrap_or_default(),
            number,
        }
    }

    /// The next key to try for an address. `None` if the counter or the stock is used up.
    pub fn next(&mut self, address: &str, retry: u32) -> Option<Candidate> {
        match self.scheme {
            Scheme::Counter => self.counter.generate().map(|number| self.spell(number)),
            Scheme::Hash => {
                let key_count = u128::from(keys_of_length(self.length));
                let number = digest(address, retry) % key_count;
                Some(self.spell(number as u64))
            }
            Scheme::Stock if self.stock.is_empty() => None,
            Scheme::Stock => Some(self.stock.remove(0)),
        }
    }

    /// The keys that wait to be used, the next one first.
    pub fn stock(&self) -> &[Candidate] {
        &self.stock
    }

    /// Draws random keys that nobody has, until the stock is full. The table is too small to use up
    /// all keys.
    pub(super) fn restock(&mut self, table: &Table) {
        while self.scheme == Scheme::Stock && self.stock.len() < STOCK {
            let number = self.random.next_u64() % keys_of_length(self.length);
            let drawn = self.spell(number);
            if table.get(drawn.key).is_none() && !self.stock.contains(&drawn) {
                self.stock.push(drawn);
            }
        }
    }
}
