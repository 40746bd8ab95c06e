//! Finds values in an estimate that look wrong by a factor of ten or a hundred, and says why.

use super::compile::value_of;
use super::dim::{Base, Dim, plural, singular};
use super::line::without_remark;
use super::parse::{Expr, Kind};
use super::sheet::Sheet;
use super::show::count;
use super::units::{is_counted, unit};
use sim::spelling::Lowercase;

/// A plausibility limit for one kind of quantity. Larger values get a warning.
struct Rule {
    /// The nouns in the numerator of a unit, such as `requests` in `requests/server`.
    of: &'static [&'static str],
    /// The nouns in the denominator of a unit, such as `server` in `requests/server`.
    per: &'static [&'static str],
    is_data: bool,
    is_per_second: bool,
    above: f64,
    /// The fact that makes a value above the limit unlikely.
    why: &'static str,
}

const WORK: &[&str] =
    &["request", "query", "read", "write", "post", "message", "event", "operation"];
const MACHINES: &[&str] = &["server", "machine", "node", "instance", "host", "broker"];
const TEXTS: &[&str] =
    &["post", "message", "tweet", "comment", "record", "row", "event", "url", "link"];

const RULES: &[Rule] = &[
    Rule {
        of: WORK,
        per: MACHINES,
        is_data: false,
        is_per_second: true,
        above: 1e6,
        why: "one server usually answers 1,000 to 500,000 requests a second, and a cache in \
              memory about a million",
    },
    Rule {
        of: &[],
        per: TEXTS,
        is_data: true,
        is_per_second: false,
        above: 100e6,
        why: "a text has a few hundred bytes, a picture about 1 MB, a minute of video about 10 MB",
    },
    Rule {
        of: &[],
        per: &["user", "customer", "person", "people"],
        is_data: true,
        is_per_second: false,
        above: 1e12,
        why: "that is a whole disk for each user",
    },
    Rule {
        of: WORK,
        per: &["user", "customer"],
        is_data: false,
        is_per_second: true,
        above: 10.0,
        why: "few people do something ten times a second all day: did you mean per day?",
    },
    Rule {
        of: &["user", "customer", "person", "people"],
        per: &[],
        is_data: false,
        is_per_second: false,
        above: 8.3e9,
        why: "there are about 8 billion people",
    },
    Rule {
        of: &[],
        per: MACHINES,
        is_data: true,
        is_per_second: true,
        above: 100e9 / 8.0 * 4.0,
        why: "a fast network card carries 100 Gbit/s, which is 12.5 GB/s",
    },
    Rule {
        of: MACHINES,
        per: &[],
        is_data: false,
        is_per_second: false,
        above: 1e6,
        why: "the largest companies have some million servers in all",
    },
];

/// The kinds of warning that callers treat differently.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum WarningKind {
    /// A unit such as `Gb` may have been meant as bytes.
    ReadAsBits,
    UnusuallyHigh,
    Other,
}

/// The lines of a sheet whose value is hard to believe, each with the reason.
pub fn plausibility_warnings(sheet: &Sheet) -> Vec<(usize, String)> {
    classified_warnings(sheet).into_iter().map(|(line, _, why)| (line, why)).collect()
}

/// Like `plausibility_warnings`, with the kind of each warning.
pub fn classified_warnings(sheet: &Sheet) -> Vec<(usize, WarningKind, String)> {
    use WarningKind::{Other, ReadAsBits, UnusuallyHigh};
    let mut all: Vec<_> =
        misspelt(sheet).into_iter().map(|(line, why)| (line, Other, why)).collect();
    for (i, line) in sheet.lines.iter().enumerate() {
        let Some(outcome) = sheet.outcome(i) else { continue };
        all.extend(super::ambiguity::warning(sheet, i).map(|why| (i, Other, why)));
        if let Some(word) = bits_for_bytes(without_remark(&line.text)) {
            let prefix = &word[..1];
            all.push((
                i,
                ReadAsBits,
                format!(
                    "“{word}” is read as bits: write {prefix}bit for bits, {prefix}B for bytes"
                ),
            ));
        }
        all.extend(unknown_unit(sheet, i).map(|why| (i, Other, why)));
        all.extend(bytes_or_billions(sheet, i).map(|why| (i, Other, why)));
        if let Some(of) = line.parsed.as_ref().and_then(|parsed| divided_rate(sheet, &parsed.expr))
        {
            let unit = count(2.0, &of).replacen('2', "", 1);
            let unit = unit.trim();
            all.push((
                i,
                Other,
                format!(
                    "the value that is divided here is already a rate: write “in {unit}” instead"
                ),
            ));
        }
        if let Some(word) = ambiguous(sheet, i) {
            let why = format!(
                "“/{word}” is read as per {word}: to divide by the line “{word}”, write “/ \
                 {word}” with a space"
            );
            all.push((i, Other, why));
        }
        let shown_in = line.parsed.as_ref().and_then(|parsed| parsed.shown_in.as_ref());
        if outcome.downtime.is_some()
            && shown_in.is_some_and(|unit| unit.words.iter().any(|(_, n)| *n < 0))
        {
            all.push((i, Other, "this is the time up: write downtime(…) for the time down".into()));
        }
        let time = outcome.dim.exponent(&Base::Time);
        if time.abs() > 1 {
            all.push((
                i,
                Other,
                "this has a time twice: leave one out, such as the hours in 30 days × 24 hours"
                    .into(),
            ));
        } else if time == 1 && outcome.dim.exponent(&Base::Data) != 0 {
            all.push((
                i,
                Other,
                "an amount of data is multiplied by a time: only a rate such as MB/day makes \
                 sense there"
                    .into(),
            ));
        }
        if outcome.value < 0.0 {
            all.push((i, Other, format!("{} is negative", count(outcome.value, &outcome.dim))));
        }
        let found =
            RULES.iter().find(|rule| rule.is_about(&outcome.dim) && outcome.value > rule.above);
        all.extend(found.map(|rule| {
            (
                i,
                UnusuallyHigh,
                format!("{} is unusually high: {}", count(outcome.value, &outcome.dim), rule.why),
            )
        }));
    }
    all
}

/// Warns of a counted noun that looks like a unit, as in `10g`.
fn unknown_unit(sheet: &Sheet, i: usize) -> Option<String> {
    const LIKE_UNITS: [&str; 7] = ["mill", "bil", "fortnight", "ZB", "quarter", "decade", "nine"];
    let literals = sheet.literals.iter().filter(|(line, _)| *line == i);
    let mut words =
        literals.flat_map(|(_, literal)| &literal.unit.words).map(|(word, _)| word.as_str());
    let word =
        words.find(|word| (word.len() == 1 || LIKE_UNITS.contains(word)) && is_counted(word))?;
    Some(format!(
        "“{word}” is not a known unit, so it is counted like a noun: write a unit such as GB, \
         days or %"
    ))
}

/// Warns if the `B` in an amount such as `1B` could plausibly mean either bytes or billions. The
/// warning states which meaning was used.
fn bytes_or_billions(sheet: &Sheet, i: usize) -> Option<String> {
    let line = sheet.lines.get(i)?;
    let parsed = line.parsed.as_ref()?;
    let text = line.calculation();
    let at = text.match_indices('B').find(|(at, _)| {
        let alone = !text[at + 1..].starts_with(char::is_alphanumeric);
        alone && text[..*at].trim_end().ends_with(|letter: char| letter.is_ascii_digit())
    });
    let (end, _) = at?;
    let digits = text[..end].trim_end();
    let from = digits
        .rfind(|letter: char| !letter.is_ascii_digit() && !".,".contains(letter))
        .map_or(0, |at| at + 1);
    let number = digits.get(from..)?;
    let written = text.get(from..=end)?;
    let noun = line
        .name
        .as_deref()
        .map(|name| plural(&singular(name)))
        .unwrap_or_default()
        .replace('_', " ");
    let outcome = sheet.outcome(i)?;
    let is_literal = matches!(parsed.expr.kind, Kind::Literal(_));
    let as_bytes = || {
        let noun = if is_literal { format!(" {noun}") } else { String::new() };
        Some(format!("“{written}” is read as bytes: for billions, write {number} billion{noun}"))
    };
    if outcome.dim.exponent(&Base::Data) == 0 {
        // An amount such as `100B` was read as 100 billion, but may well be meant as a size,
        // because a message has about a hundred bytes.
        let large = number.replace(',', "").len() > 1 && is_literal && !number.contains('.');
        let said = format!(
            "“{written}” is read as {number} billion {noun}: for a size, write {number} bytes"
        );
        return (large
            && line.name.is_some()
            && outcome.dim.is_plain()
            && !comes_in_billions(&noun))
        .then_some(said);
    }
    // If B is read as bytes and the result is only a few bytes a day, billions were probably meant,
    // because nobody calculates with so little data.
    let rate = outcome.dim == Dim::of(Base::Data).over(&Dim::of(Base::Time))
        && outcome.value * 86_400.0 < 1_000.0;
    let per_unit =
        text[end + 1..].strip_prefix('/').is_some_and(|rest| rest.starts_with(char::is_alphabetic));
    if rate && parsed.shown_in.is_none() && !per_unit {
        return as_bytes();
    }
    let name = line
        .name
        .as_deref()
        .filter(|_| is_literal && parsed.shown_in.is_none() && text.ends_with('B'))?;
    let squared = |user: usize| {
        sheet.outcome(user).is_some_and(|outcome| outcome.dim.exponent(&Base::Data) > 1)
    };
    let mut users = (0..sheet.lines.len()).filter(|user| sheet.lines[*user].uses.contains(&i));
    let several = singular(name) != name && unit(name).is_none();
    (several || users.any(squared)).then(as_bytes).flatten()
}

fn comes_in_billions(noun: &str) -> bool {
    ["users", "customers", "people", "persons", "daus", "maus", "params", "parameters"]
        .iter()
        .any(|known| noun.lowercase().ends_with(known))
}

/// Finds a rate that is divided by the seconds of a day or an hour, although it is per second
/// already. Returns its dimension.
fn divided_rate(sheet: &Sheet, expr: &Expr) -> Option<Dim> {
    expr.nodes().into_iter().find_map(|node| {
        let Kind::Div(rate, divisor) = &node.kind else { return None };
        plain(divisor).filter(|by| *by == 86_400.0 || *by == 3_600.0)?;
        Some(value_of(rate, sheet).ok()?.1).filter(|of| of.exponent(&Base::Time) == -1)
    })
}

/// The value of a number without a unit, or of a product of such numbers.
fn plain(expr: &Expr) -> Option<f64> {
    match &expr.kind {
        Kind::Literal(literal) if literal.unit.words.is_empty() && !literal.is_range() => {
            Some(literal.low)
        }
        Kind::Mul(a, b) => Some(plain(a)? * plain(b)?),
        _ => None,
    }
}

/// Finds a noun in a denominator that is also the name of another line, such as `chunk` in
/// `5 MB/chunk`. It could mean the noun or the value of that line. If the other line is itself
/// `chunk = 5 MB/chunk`, the meaning is clear.
fn ambiguous(sheet: &Sheet, i: usize) -> Option<&str> {
    let literals = sheet.literals.iter().filter(|(line, _)| *line == i).map(|(_, literal)| literal);
    let per = literals.flat_map(|literal| {
        literal.unit.words.iter().filter(|(word, n)| *n < 0 && is_counted(word))
    });
    let other = |word: &&str| {
        let line = sheet.find(word).filter(|line| *line != i && plural(word) != **word);
        line.is_some_and(|line| !sheet.lines[line].text.contains(&format!("/{word}")))
    };
    per.map(|(word, _)| word.as_str()).find(other)
}

/// Finds `Kb` in texts such as `5 Kb`. It means kilobits, but many people write it for kilobytes.
/// In `Kb/s`, everybody reads it as bits.
fn bits_for_bytes(text: &str) -> Option<&str> {
    let word = |c: char| c.is_alphanumeric() || c == '_';
    let mut from = 0;
    while let Some(at) = text.get(from..)?.find(['k', 'K', 'M', 'G', 'T', 'P']).map(|at| from + at)
    {
        let before = text.get(..at)?;
        let found = text.get(at..at + 2);
        let after = text.get(at + 2..).unwrap_or("");
        let alone =
            !before.ends_with(|c: char| word(c) && !c.is_ascii_digit()) && !after.starts_with(word);
        let number = before.trim_end().ends_with(|c: char| c.is_ascii_digit());
        if found.is_some_and(|found| found.ends_with('b'))
            && alone
            && number
            && !after.starts_with("/s")
        {
            return found;
        }
        from = at + 1;
    }
    None
}

/// Common words that resemble other common words and must never be flagged as typos.
const PLAIN: &[&str] = &[
    "page", "note", "code", "core", "cell", "call", "file", "tile", "item", "image", "like",
    "line", "cache",
];

/// Finds lines with a noun that is probably misspelt, such as `usres` beside `users`. If one were
/// divided by the other, they would not cancel.
fn misspelt(sheet: &Sheet) -> Vec<(usize, String)> {
    // Each noun of the sheet, with the lines that use it. A line is listed once for each use.
    let mut nouns: Vec<(&str, Vec<usize>)> = Vec::new();
    for (line, literal) in &sheet.literals {
        for (word, _) in literal.unit.words.iter().filter(|(word, _)| is_counted(word)) {
            match nouns.iter_mut().find(|(known, _)| known == word) {
                Some((_, lines)) => lines.push(*line),
                None => nouns.push((word, vec![*line])),
            }
        }
    }
    let common = || RULES.iter().flat_map(|rule| rule.of.iter().chain(rule.per)).chain(TEXTS);
    let known = |word: &str| common().chain(PLAIN).any(|known| *known == word);
    let named = |word: &str| {
        sheet
            .lines
            .iter()
            .any(|line| line.name.as_deref().is_some_and(|name| singular(name) == word))
    };
    // Rank the nouns to decide which of two similar ones is spelt correctly. Prefer a common word,
    // then a line's name, then the more frequent noun, then the earlier one.
    let trust: Vec<_> = nouns
        .iter()
        .zip(0..)
        .map(|((word, lines), n)| (known(word), named(word), lines.len(), -n))
        .collect();
    let times = ["second", "minute", "hour", "day", "week", "month", "year"];
    let mut all = Vec::new();
    for ((word, lines), trusted) in nouns.iter().zip(&trust).filter(|(_, trusted)| !trusted.0) {
        let better = nouns
            .iter()
            .zip(&trust)
            .filter(|(_, other)| *other > trusted)
            .map(|((other, _), _)| *other);
        let found = better.chain(times).find(|other| mistyped(word, other));
        let found = found.or_else(|| common().copied().find(|known| swapped(word, known)));
        if let Some(meant) = found {
            let mut lines = lines.clone();
            lines.dedup();
            all.extend(lines.into_iter().map(|line| {
                // The message repeats the misspelt noun as it was typed, in the singular or the
                // plural.
                let many = plural(word);
                let several = sheet.lines[line]
                    .text
                    .split(|c: char| !c.is_alphanumeric())
                    .any(|typed| typed == many);
                let (typed, meant) = if several {
                    (many, plural(meant))
                } else {
                    (word.to_string(), meant.to_string())
                };
                (
                    line,
                    format!(
                        "“{typed}” is counted as something of its own: did you mean “{meant}”?"
                    ),
                )
            }));
        }
    }
    all
}

/// Whether two words differ only by a transposition of adjacent letters.
fn swapped(a: &str, b: &str) -> bool {
    let a: Vec<char> = a.chars().collect();
    let b: Vec<char> = b.chars().collect();
    let at = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    let pair = |of: &[char]| of.get(at).copied().zip(of.get(at + 1).copied());
    let turned = pair(&a).is_some_and(|(x, y)| x != y && pair(&b) == Some((y, x)));
    turned && a.get(at + 2..) == b.get(at + 2..)
}

/// Whether `word` is probably a typo for `meant`. Transposed letters always count. Otherwise the
/// first letters must match, with at most one edit for words of four to seven letters, or two edits
/// for longer words.
fn mistyped(word: &str, meant: &str) -> bool {
    if word == meant || swapped(word, meant) {
        return word != meant;
    }
    // “writer” is not a typo for “write”, nor “tier1” for “tier2”.
    let doer = |a: &str, b: &str| a.strip_suffix('r') == Some(b);
    if doer(word, meant)
        || doer(meant, word)
        || [word, meant].concat().contains(|c: char| c.is_ascii_digit())
    {
        return false;
    }
    let a: Vec<char> = word.chars().collect();
    let b: Vec<char> = meant.chars().collect();
    let most = match a.len().min(b.len()) {
        0..=3 => 0,
        4..=7 => 1,
        _ => 2,
    };
    a.first() == b.first() && a.len().abs_diff(b.len()) <= most && edit_distance(&a, &b) <= most
}

/// The least number of letters to add, leave out or change (Levenshtein distance).
fn edit_distance(a: &[char], b: &[char]) -> usize {
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, x) in a.iter().enumerate() {
        let mut before = i;
        row[0] = i + 1;
        for (j, y) in b.iter().enumerate() {
            let here = if x == y { before } else { before.min(row[j]).min(row[j + 1]) + 1 };
            before = std::mem::replace(&mut row[j + 1], here);
        }
    }
    row[b.len()]
}

impl Rule {
    fn is_about(&self, dim: &Dim) -> bool {
        let noun = |sign: i16, nouns: &[&str]| {
            let mut found = dim.parts().iter().filter_map(|(base, n)| match base {
                Base::Thing(noun) if n.signum() == sign => Some(&**noun),
                _ => None,
            });
            let first = found.next();
            let second = found.next();
            second.is_none()
                && first.is_none_or(|noun| nouns.contains(&noun))
                && first.is_some() != nouns.is_empty()
        };
        let data = dim.exponent(&Base::Data) == i16::from(self.is_data);
        let time = dim.exponent(&Base::Time) == -i16::from(self.is_per_second);
        let money = dim.exponent(&Base::Dollar) != 0 || dim.exponent(&Base::Euro) != 0;
        data && time && !money && noun(1, self.of) && noun(-1, self.per)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_hard_to_believe() {
        let says = |text: &str| {
            plausibility_warnings(&Sheet::read(text))
                .into_iter()
                .map(|(_, why)| why)
                .collect::<String>()
        };
        assert!(says("a = 10 M requests/s/server").contains("a million"));
        assert!(says("a = 1 GB/post").contains("a few hundred bytes"));
        assert!(says("site = series(99.9%; 99.9%)\nleft = site in min/month").contains("downtime"));
        assert_eq!(
            says("site = series(99.9%; 99.9%) in %\nleft = downtime(site) in min/month"),
            ""
        );
        assert!(says("a = 20 billion users").contains("8 billion people"));
        assert!(says("a = 9 / (30 days × 24 hours)").contains("has a time twice"));
        assert!(says("a = 5 MB × 9 days").contains("only a rate"));
        assert!(says("a = 5 MB − 8 MB").contains("is negative"));
        assert!(says("a = 5 Kb/post").contains("KB for bytes"));
        assert_eq!(says("a = 5 Mb/s"), "");
        assert_eq!(says("messages = 1B\na = messages × 100 bytes"), "");
        assert!(
            says("messages = 100B")
                .contains("is read as 100 billion messages: for a size, write 100 bytes")
        );
        assert!(says("traffic = 10B / 30 days").contains("is read as bytes"));
        assert!(says("people = 8 B\na = people × 100 bytes").contains("is read as bytes"));
        assert_eq!(says("size = 8 B\na = size × 100 posts"), "");
        assert_eq!(says("messages = 1B messages\nbytes = 7 B\naddress = 6 B"), "");
        assert!(says("chunk = 64 MB\na = 1 GB/chunk").contains("to divide by the line “chunk”"));
        assert_eq!(
            says("key = 50 B/key\na = 500 B/key\npage = 2 kB/page\nmonth = 5\nc = 5 users/month"),
            ""
        );
        assert!(says("a = 100 posts/user/s").contains("per day?"));
        for (text, meant) in [
            ("users = 5 M users\na = users × 3 posts/usres/day", "users"),
            ("users = 5 M users\na = users × 3 posts/usre/day", "user"),
            ("posts = 300 M psots/day", "posts"),
            ("a = 3 posts/dya", "day"),
            ("a = 3 posts/minut", "minute"),
            ("a = 5 transactions\nc = a / 20 transctions", "transactions"),
            ("a = 5 M cusotmers", "customers"),
        ] {
            assert!(
                says(text).contains(&format!("did you mean “{meant}”?")),
                "{text}: {}",
                says(text)
            );
        }
        for text in [
            "requests / 86400",
            "2 × requests / 3600",
            "requests / (24 × 3600)",
            "requests / 24 / 3600",
        ] {
            let text = format!("requests = 5 M requests/day\nqps = {text}");
            assert!(
                says(&text).contains("already a rate: write “in requests/s”"),
                "{text}: {}",
                says(&text)
            );
        }
        assert_eq!(says("requests = 5 M requests\nqps = requests / 86400"), "");
        assert!(says("a = 5 M requests/day / 86400 s").contains("has a time twice"));
        let two = "hosts = 5 hosts\nposts = 9 posts\npage = 3 pages\npaper = 2 papers\nnote = 1 note\na = 4 notes/node\n\
                   y1 = 3 writes/writer\nz = 4 tier1 / 3 tier2";
        assert_eq!(says(two), "");
        for plain in [
            "a = 10 M requests/s",
            "a = 5,000 requests/s/server",
            "a = 1 kB/post",
            "a = 1 GB",
            "a = 300 M users",
        ] {
            assert_eq!(says(plain), "", "{plain}");
        }
    }
}
