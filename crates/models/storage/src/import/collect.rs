//! Collects the parsed operations, and turns their keys (numbers, UUIDs or any text) into integers
//! in the same order.

use super::rules::{RULES, Workload, Writes};
use super::{KEY_LIMIT, MOST_OPERATIONS};
use crate::workload::{Operation, OwnOperations};
use explainer::own_data::{Imported, judge};
use explainer::words::count;
use parsers::records::Operation as LoggedOperation;

const MAX_KEY_LENGTH: usize = 1_024;
/// If at least this share of all keys are numbers, the others are taken for mistakes, such as a
/// header.
const MIN_NUMERIC_SHARE: f64 = 0.8;

/// The operations that have been parsed so far, with their keys as text.
#[derive(Default)]
pub struct Collected {
    operations: Vec<(LoggedOperation, Box<str>)>,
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
    /// Other numbers, which are replaced by their ranks in numeric order.
    Numbers,
    /// Any text, which is replaced by its rank in byte order.
    Text,
}

/// Parses a decimal number into a pair that sorts as the number does, without a float's rounding:
/// its floor, and the rest in units of 10⁻¹⁸. So −1.25 is −2 and 0.75.
fn parse_number(text: &str) -> Option<(i128, u64)> {
    const FRACTION_DIGITS: u32 = 18;
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let scale = 10u64.pow(FRACTION_DIGITS.checked_sub(fraction.len() as u32)?);
    let whole = whole.parse::<i128>().ok()?;
    let fraction = fraction.parse::<u64>().ok()? * scale;
    if text.starts_with('-') && fraction > 0 {
        Some((whole.checked_sub(1)?, 10u64.pow(FRACTION_DIGITS) - fraction))
    } else {
        Some((whole, fraction))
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
    pub fn add(&mut self, kind: LoggedOperation, key: &str) -> Result<(), String> {
        if key.is_empty() || key.len() > MAX_KEY_LENGTH {
            return Err("a key of 1 to 1,024 bytes was expected".into());
        } else if is_rounded(key) {
            return Err("a spreadsheet has rounded this key; format the column as text, and \
                        export it again"
                .into());
        }

        if self.operations.len() < MOST_OPERATIONS {
            self.operations.push((kind, key.into()));
        } else {
            self.has_more = true;
        }
        Ok(())
    }

    /// Returns the operations with integer keys, and the findings about them.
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
                LoggedOperation::Write => Operation::Put(rank),
                LoggedOperation::Read => Operation::Get(rank),
                LoggedOperation::Delete => Operation::Delete(rank),
            })
            .collect();

        let writes = Writes::of(&ranked, distinct);
        let summary = summarise(&ranked, distinct);
        let list = if keys == Keys::Small {
            let with_original_key =
                |(operation, (_, key)): (&Operation, &(LoggedOperation, Box<str>))| {
                    operation.with_key(parse_number(key).map_or(0, |(whole, _)| whole as u64))
                };
            ranked.iter().zip(&self.operations).map(with_original_key).collect()
        } else {
            ranked
        };

        let workload =
            Workload { writes, keys, dropped, header: self.header, has_more: self.has_more };
        Ok(Imported::new("Your keys", summary, judge(&workload, RULES))
            .playing(OwnOperations::new(list), Vec::new()))
    }

    /// Removes the few words among numbers, which would make all keys sort as text. Returns the
    /// first of those words, and how many there were.
    fn drop_words_among_numbers(&mut self) -> Option<(String, usize)> {
        let mut words = self.operations.iter().filter(|(_, key)| parse_number(key).is_none());
        let example = link::shorten(&words.next()?.1);
        let dropped = 1 + words.count();
        if (dropped as f64) > (1.0 - MIN_NUMERIC_SHARE) * self.operations.len() as f64 {
            return None;
        }
        self.operations.retain(|(_, key)| parse_number(key).is_some());
        Some((example, dropped))
    }

    fn kind_of_keys(&self) -> Keys {
        let numbers = || self.operations.iter().map(|(_, key)| parse_number(key));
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
        // Each key is compared as a number or as text. The other half of the pair is constant.
        let sortable = |key| if keys == Keys::Text { (None, key) } else { (parse_number(key), "") };
        let mut sorted: Vec<(_, usize)> =
            self.operations.iter().map(|(_, key)| sortable(key)).zip(0..).collect();
        sorted.sort_unstable();

        let mut ranks = vec![0; sorted.len()];
        let mut distinct = 0;
        for same_key in sorted.chunk_by(|(key, _), (next_key, _)| key == next_key) {
            distinct += 1;
            for (_, index) in same_key {
                ranks[*index] = distinct as u64;
            }
        }
        (ranks, distinct)
    }
}

/// A summary such as “9 writes, 4 reads of 7 keys”.
fn summarise(ranked: &[Operation], distinct: usize) -> String {
    let kinds = [
        (Operation::Put(0), "write"),
        (Operation::Get(0), "read"),
        (Operation::Delete(0), "delete"),
    ];
    let mut counts = Vec::new();
    for (kind, name) in kinds {
        // With the same key, two operations are equal if they are of the same kind.
        let of_kind = ranked.iter().filter(|operation| operation.with_key(0) == kind).count();
        if of_kind > 0 {
            counts.push(count(of_kind, name));
        }
    }
    format!("{} of {}", counts.join(", "), count(distinct, "key"))
}
