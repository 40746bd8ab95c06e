//! Turns keys of any kind into numbers in the same order.

use super::rules::{RULES, Workload, Writes};
use super::{KEY_LIMIT, MOST_OPERATIONS};
use crate::workload::{Operation, OwnOperations};
use explainer::own_data::{Imported, judge};
use explainer::words::count;
use parsers::records::Operation as Kind;

const LONGEST_KEY: usize = 1_024;
/// If at least this share of all keys is a number, the others are taken for mistakes, such as a
/// header.
const MOSTLY: f64 = 0.8;

#[derive(Default)]
pub struct Collected {
    operations: Vec<(Kind, Box<str>)>,
    /// Whether an operation came after the limit.
    pub has_more: bool,
    /// The first line of a list, if it was taken for the name of the keys.
    pub header: Option<String>,
}

/// How the keys are compared.
#[derive(Clone, Copy, PartialEq)]
pub enum Keys {
    /// Whole numbers below `KEY_LIMIT`, which are kept.
    Small,
    Numbers,
    Text,
}

/// A decimal number, as something that sorts as the number does, however many digits it has.
fn number(text: &str) -> Option<(i128, u64)> {
    const FRACTION_DIGITS: u32 = 18;
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let scale = 10u64.pow(FRACTION_DIGITS.checked_sub(fraction.len() as u32)?);
    let whole = whole.parse::<i128>().ok()?;
    let fraction = fraction.parse::<u64>().ok()? * scale;
    match text.starts_with('-') && fraction > 0 {
        true => Some((whole.checked_sub(1)?, 10u64.pow(FRACTION_DIGITS) - fraction)),
        false => Some((whole, fraction)),
    }
}

/// Whether a spreadsheet has rounded a long number: `1.77348E+18`.
fn is_rounded(key: &str) -> bool {
    let is_digits =
        |text: &str| text.bytes().all(|byte| byte.is_ascii_digit() || b".,".contains(&byte));
    key.split_once("E+")
        .is_some_and(|(digits, power)| !digits.is_empty() && is_digits(digits) && is_digits(power))
}

impl Collected {
    pub fn add(&mut self, kind: Kind, key: &str) -> Result<(), String> {
        if key.is_empty() || key.len() > LONGEST_KEY {
            return Err("a key of 1 to 1,024 bytes was expected".into());
        } else if is_rounded(key) {
            return Err("a spreadsheet has rounded this key; format the column as text, and \
                        export it again"
                .into());
        }
        match self.operations.len() < MOST_OPERATIONS {
            true => self.operations.push((kind, key.into())),
            false => self.has_more = true,
        }
        Ok(())
    }

    pub fn finish(mut self) -> Result<Imported, String> {
        if self.operations.is_empty() {
            return Err("No keys were found.".into());
        }
        let dropped = self.drop_words_among_numbers();
        let keys = self.kind_of_keys();
        let (ranks, distinct) = self.ranks(keys);
        let ranked: Vec<_> = self
            .operations
            .iter()
            .zip(ranks)
            .map(|((kind, _), rank)| match kind {
                Kind::Write => Operation::Put(rank),
                Kind::Read => Operation::Get(rank),
                Kind::Delete => Operation::Delete(rank),
            })
            .collect();
        let writes = Writes::of(&ranked, distinct);
        let summary = contents(&ranked, distinct);
        let list = if keys == Keys::Small {
            let own_key = |(operation, (_, key)): (&Operation, &(Kind, Box<str>))| {
                operation.with_key(number(key).map_or(0, |(whole, _)| whole as u64))
            };
            ranked.iter().zip(&self.operations).map(own_key).collect()
        } else {
            ranked
        };
        let workload =
            Workload { writes, keys, dropped, header: self.header, has_more: self.has_more };
        Ok(Imported::new("Your keys", summary, judge(&workload, RULES))
            .playing(OwnOperations::new(list), Vec::new()))
    }

    /// Leaves out the few words among numbers, which would make all keys sort as text. Returns one,
    /// and their count.
    fn drop_words_among_numbers(&mut self) -> Option<(String, usize)> {
        let mut words = self.operations.iter().filter(|(_, key)| number(key).is_none());
        let example = link::shorten(&words.next()?.1);
        let dropped = 1 + words.count();
        if (dropped as f64) > (1.0 - MOSTLY) * self.operations.len() as f64 {
            return None;
        }
        self.operations.retain(|(_, key)| number(key).is_some());
        Some((example, dropped))
    }

    fn kind_of_keys(&self) -> Keys {
        let numbers = || self.operations.iter().map(|(_, key)| number(key));
        let is_small =
            |(whole, fraction)| fraction == 0 && (0..i128::from(KEY_LIMIT)).contains(&whole);
        if numbers().all(|number| number.is_some_and(is_small)) {
            Keys::Small
        } else if numbers().all(|number| number.is_some()) {
            Keys::Numbers
        } else {
            Keys::Text
        }
    }

    /// The rank of each operation's key, from 1, and the number of different keys.
    fn ranks(&self, keys: Keys) -> (Vec<u64>, usize) {
        let sortable = |key| if keys == Keys::Text { (None, key) } else { (number(key), "") };
        let mut sorted: Vec<_> =
            self.operations.iter().map(|(_, key)| sortable(key)).zip(0..).collect();
        sorted.sort_unstable();
        let mut ranks = vec![0; sorted.len()];
        let mut distinct = 0;
        for equal in sorted.chunk_by(|one, other| one.0 == other.0) {
            distinct += 1;
            equal.iter().for_each(|(_, place): &(_, usize)| ranks[*place] = distinct as u64);
        }
        (ranks, distinct)
    }
}

fn contents(ranked: &[Operation], distinct: usize) -> String {
    let kinds = [
        (Operation::Put(0), "write"),
        (Operation::Get(0), "read"),
        (Operation::Delete(0), "delete"),
    ];
    let counts =
        kinds.map(|(kind, name)| (ranked.iter().filter(|it| it.with_key(0) == kind).count(), name));
    let named: Vec<_> =
        counts.iter().filter(|(n, _)| *n > 0).map(|(n, name)| count(*n, name)).collect();
    format!("{} of {}", named.join(", "), count(distinct, "key"))
}
