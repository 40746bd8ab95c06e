//! Numbered names for the objects in a picture. [`expand`] turns a range such as `web-01..04` into
//! its names, and [`continued`] invents further names when a run has more objects than its author
//! named.
//!
//! Both work with a [`Pattern`]: a fixed text around a counter, which is a number or a letter.
//! Letters count from 1, so `node-c` has the count 3.

const ALPHABET: u64 = 26;

#[derive(Clone, Copy)]
enum Counter {
    /// A number with at least this many digits.
    Number(usize),
    /// A letter. The value is the first letter of its alphabet: `a` or `A`.
    Letter(u8),
}

/// The names `{before}{counter}{after}`, such as `web-01.fra`.
#[derive(Clone, Copy)]
struct Pattern<'a> {
    before: &'a str,
    counter: Counter,
    after: &'a str,
}

fn is_digit(letter: char) -> bool {
    letter.is_ascii_digit()
}

impl<'a> Pattern<'a> {
    /// The pattern whose counter is the number or the letter that ends at byte `end` of a name.
    fn ending_at(name: &'a str, end: usize) -> Option<Pattern<'a>> {
        let (head, after) = name.split_at_checked(end)?;
        let digits = head.bytes().rev().take_while(u8::is_ascii_digit).count();
        let (length, counter) = match head.bytes().last()? {
            b'0'..=b'9' if !after.starts_with(is_digit) => (digits, Counter::Number(digits)),
            b'a'..=b'z' => (1, Counter::Letter(b'a')),
            b'A'..=b'Z' => (1, Counter::Letter(b'A')),
            _ => return None,
        };
        Some(Pattern { before: head.get(..end - length)?, counter, after })
    }

    /// Whether the counter can really be one. A letter cannot if it is part of a word, like the `s`
    /// of `paris`.
    fn has_separate_counter(&self) -> bool {
        let is_letter = |letter: char| letter.is_ascii_alphabetic() || !letter.is_ascii();
        match self.counter {
            Counter::Number(_) => true,
            Counter::Letter(_) => {
                !self.before.ends_with(is_letter) && !self.after.starts_with(is_letter)
            }
        }
    }

    /// Whether the counter is the port of an address such as `10.0.0.7:80`.
    fn counts_ports(&self) -> bool {
        self.before.ends_with(':') && self.before.contains('.')
    }

    /// The count in a name, or `None` if the name does not follow this pattern.
    fn count_in(&self, name: &str) -> Option<u64> {
        self.parse_counter(name.strip_prefix(self.before)?.strip_suffix(self.after)?)
    }

    fn parse_counter(&self, text: &str) -> Option<u64> {
        if let Counter::Letter(first) = self.counter
            && let [letter] = text.as_bytes()
        {
            let count = u64::from(letter.checked_sub(first)?) + 1;
            return (count <= ALPHABET).then_some(count);
        }
        text.parse::<u32>().ok().map(u64::from)
    }

    /// The name with this count. After the letter `z` come the numbers 27, 28 and so on.
    fn name(&self, count: u64) -> String {
        let Pattern { before, counter, after } = *self;
        match counter {
            Counter::Number(digits) => {
                let number = count.to_string();
                let zeros = "0".repeat(digits.saturating_sub(number.len()));
                format!("{before}{zeros}{number}{after}")
            }
            Counter::Letter(first) if (1..=ALPHABET).contains(&count) => {
                let letter = char::from(first + count as u8 - 1);
                format!("{before}{letter}{after}")
            }
            Counter::Letter(_) => format!("{before}{count}{after}"),
        }
    }
}

/// The first `most` names of a range, or the item itself if it has no `..`. `None` for a malformed
/// range.
pub(super) fn expand(item: &str, most: usize) -> Option<Vec<String>> {
    let Some((first_name, rest)) = item.split_once("..").or_else(|| item.split_once("…")) else {
        return Some(vec![item.into()]);
    };
    let first_name = first_name.trim_end();
    let start = Pattern::ending_at(first_name, first_name.len())?;

    // The range may have a third dot, and may repeat the prefix: `web1 ... web3`.
    let rest = rest.strip_prefix('.').unwrap_or(rest).trim_start();
    let rest = rest.strip_prefix(start.before).unwrap_or(rest);

    // The last counter is a number or one letter. What follows it belongs to every name.
    let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
    let (last_counter, after) = rest.split_at_checked(digits.max(1))?;
    let pattern = Pattern { after, ..start };

    let counts = start.count_in(first_name)?..=start.parse_counter(last_counter)?;
    let mixes_number_and_letter =
        first_name.ends_with(is_digit) != last_counter.ends_with(is_digit);
    let has_second_range = after.contains("..");
    if counts.is_empty()
        || mixes_number_and_letter
        || has_second_range
        || !pattern.has_separate_counter()
    {
        return None;
    }
    Some(counts.take(most).map(|count| pattern.name(count)).collect())
}

/// The name with this index. After the end of the list, the last name's number or letter counts on:
/// `web-03` is followed by `web-04`, and `paris` by `paris-2`. `None` for an empty list.
pub fn continued(names: &[String], index: usize) -> Option<String> {
    if let Some(name) = names.get(index) {
        return Some(name.clone());
    }
    let (last, others) = names.split_last()?;

    // A name without a counter gets one appended, and counts as the first.
    let with_hyphen = format!("{last}-");
    let appended = Pattern { before: &with_hyphen, counter: Counter::Number(1), after: "" };
    let pattern = likeliest_pattern(last, others).unwrap_or(appended);
    let highest = names.iter().filter_map(|name| pattern.count_in(name)).max().unwrap_or(1);

    let places_past_end = (index - names.len()) as u64;
    Some(pattern.name(highest + 1 + places_past_end))
}

/// Chooses among the counters that a name may have: the rightmost one whose pattern one of the
/// `others` follows, too, or else the rightmost one that is not a port.
fn likeliest_pattern<'a>(name: &'a str, others: &[String]) -> Option<Pattern<'a>> {
    let candidates = || {
        let from_the_right = (1..=name.len()).rev().filter_map(|end| Pattern::ending_at(name, end));
        from_the_right
            .filter(|pattern| pattern.has_separate_counter() && pattern.count_in(name).is_some())
    };
    let is_shared =
        |pattern: &Pattern| others.iter().any(|other| pattern.count_in(other).is_some());
    candidates().find(is_shared).or_else(|| candidates().find(|pattern| !pattern.counts_ports()))
}
