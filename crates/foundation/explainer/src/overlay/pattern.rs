//! Names that count: a range such as `web-01..04`, and the names that come after a list.

const ALPHABET: u64 = 26;

#[derive(Clone, Copy)]
enum Counter {
    /// A number with at least this many digits.
    Number(usize),
    /// A letter. It holds the one that stands for 1: `a` or `A`.
    Letter(u8),
}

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

    /// Whether the counter is more than one letter of a word.
    fn stands_alone(&self) -> bool {
        let is_letter = |letter: char| letter.is_ascii_alphabetic() || !letter.is_ascii();
        matches!(self.counter, Counter::Number(_))
            || (!self.before.ends_with(is_letter) && !self.after.starts_with(is_letter))
    }

    fn count_in(&self, name: &str) -> Option<u64> {
        self.count(name.strip_prefix(self.before)?.strip_suffix(self.after)?)
    }

    fn count(&self, text: &str) -> Option<u64> {
        match (self.counter, text.as_bytes()) {
            (Counter::Letter(first), [letter]) => {
                Some(u64::from(letter.checked_sub(first)?) + 1).filter(|count| *count <= ALPHABET)
            }
            _ => text.parse::<u32>().ok().map(u64::from),
        }
    }

    /// After the last letter, numbers count on.
    fn name(&self, count: u64) -> String {
        let Pattern { before, counter, after } = *self;
        match counter {
            Counter::Number(digits) => {
                let number = count.to_string();
                [before, &"0".repeat(digits.saturating_sub(number.len())), &number, after].concat()
            }
            Counter::Letter(first) if (1..=ALPHABET).contains(&count) => {
                format!("{before}{}{after}", char::from(first + count as u8 - 1))
            }
            Counter::Letter(_) => format!("{before}{count}{after}"),
        }
    }
}

/// The first `most` names of a range, or the item itself if it has no `..`. `None` for a malformed
/// range.
pub(super) fn expand(item: &str, most: usize) -> Option<Vec<String>> {
    let Some((first, rest)) = item.split_once("..").or_else(|| item.split_once("…")) else {
        return Some(vec![item.into()]);
    };
    let first = first.trim_end();
    let start = Pattern::ending_at(first, first.len())?;
    let rest = rest.strip_prefix('.').unwrap_or(rest).trim_start();
    let rest = rest.strip_prefix(start.before).unwrap_or(rest);
    let (last, after) =
        rest.split_at_checked(rest.bytes().take_while(u8::is_ascii_digit).count().max(1))?;
    let pattern = Pattern { after, ..start };
    let counts = start.count_in(first)?..=start.count(last)?;
    let is_of_one_kind = first.ends_with(is_digit) == last.ends_with(is_digit);
    if counts.is_empty() || !is_of_one_kind || !pattern.stands_alone() || after.contains("..") {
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
    let candidates = || {
        let from_the_end = (1..=last.len()).rev().filter_map(|end| Pattern::ending_at(last, end));
        from_the_end.filter(|pattern| pattern.stands_alone() && pattern.count_in(last).is_some())
    };
    let is_shared =
        |pattern: &Pattern| others.iter().any(|other| pattern.count_in(other).is_some());
    let is_port = |pattern: &Pattern| pattern.before.ends_with(':') && pattern.before.contains('.');
    let with_hyphen = format!("{last}-");
    let appended = Pattern { before: &with_hyphen, counter: Counter::Number(1), after: "" };
    let pattern = candidates()
        .find(is_shared)
        .or_else(|| candidates().find(|it| !is_port(it)))
        .unwrap_or(appended);
    let highest = names.iter().filter_map(|name| pattern.count_in(name)).max().unwrap_or(1);
    Some(pattern.name(highest + 1 + (index - names.len()) as u64))
}
