//! Parses measured percentiles: tables printed by wrk, hey, ab and similar tools, or a line such as
//! `p50 10 ms, p99 60 ms`.

use super::attempts::Attempts;
use super::path::normal;
use super::show::{MS, time, two};
use estimate::notepad::{is_among, words};
use estimate::number::{magnitude, ten};
use quantity::{Notation, Number, Separators, Unit};
use std::ops::Range;

/// A distribution through measured percentiles, with log-normal interpolation and extrapolation.
#[derive(Clone, Debug, PartialEq)]
pub struct Percentiles {
    /// The measured percentiles in ascending order, as (fraction of requests, latency in ns).
    points: Vec<(f64, f64)>,
    /// `points` converted for interpolation, as (z-score, logarithm of the latency).
    curve: Vec<(f64, f64)>,
    /// For a step with a timeout, these give every percentile, and there are no points.
    pub(super) attempts: Option<Attempts>,
}

impl Percentiles {
    /// Makes a distribution from measured points. `None` if there are fewer than two, or if they do
    /// not rise.
    pub fn new(mut points: Vec<(f64, f64)>) -> Option<Percentiles> {
        // Drops the points that a log-normal curve cannot pass through: the minimum (0%), the
        // maximum (100%), and times that were rounded down to 0.
        points.retain(|(share, ns)| *share > 0.0 && *share < 1.0 && *ns > 0.0);
        points.dedup_by(|later, first| later.0 == first.0);
        let rises = points.windows(2).all(|pair| pair[0].0 < pair[1].0 && pair[0].1 <= pair[1].1);
        let curve = points.iter().map(|(share, ns)| (normal(*share), libm::log(*ns))).collect();
        (points.len() > 1 && rises).then_some(Percentiles { points, curve, attempts: None })
    }

    pub(super) fn scaled(&self, factor: f64) -> Percentiles {
        let points = self.points.iter().map(|(share, ns)| (*share, ns * factor)).collect();
        let curve = self
            .curve
            .iter()
            .map(|(deviations, ln)| (*deviations, ln + libm::log(factor)))
            .collect();
        Percentiles {
            points,
            curve,
            attempts: self.attempts.as_ref().map(|attempts| attempts.scaled(factor)),
        }
    }

    pub(super) fn of_attempts(attempts: Attempts) -> Percentiles {
        Percentiles { points: Vec::new(), curve: Vec::new(), attempts: Some(attempts) }
    }

    /// The logarithm of the time (ns) at a number of standard deviations from the median.
    pub fn ln_at(&self, deviations: f64) -> f64 {
        if let Some(attempts) = &self.attempts {
            return libm::log(
                attempts.at(libm::erfc(-deviations / std::f64::consts::SQRT_2) / 2.0),
            );
        }
        // Interpolate along the segment that contains the point. Beyond the ends, extend the first
        // or the last segment.
        let above =
            self.curve.iter().position(|(known, _)| *known > deviations).unwrap_or(usize::MAX);
        let from = above.clamp(1, self.curve.len().saturating_sub(1).max(1)) - 1;
        let (Some((z0, ln0)), Some((z1, ln1))) = (self.curve.get(from), self.curve.get(from + 1))
        else {
            return 0.0;
        };
        ln0 + (ln1 - ln0) * (deviations - z0) / (z1 - z0)
    }

    /// The latency in ns at the quantile `share` (0 to 1).
    pub fn at(&self, share: f64) -> f64 {
        if let Some(attempts) = &self.attempts {
            return attempts.at(share);
        }
        match self.points.iter().find(|(known, _)| *known == share) {
            Some((_, ns)) => *ns,
            None => libm::exp(self.ln_at(normal(share)).clamp(-50.0, 50.0)),
        }
    }

    /// The percentiles in the syntax of a line.
    pub(super) fn written(&self, time: fn(f64) -> String) -> String {
        if self.attempts.is_some() {
            return [time(self.at(0.5)), time(self.at(0.99))].join(" p99 ");
        }
        let format_point = |(share, ns): &(f64, f64)| {
            format!("p{} {}", sim::decimal::trimmed(share * 100.0, 6), time(*ns))
        };
        self.points.iter().map(format_point).collect::<Vec<_>>().join(" ")
    }

    /// A description for the user, such as “measured: 50% 10 ms, 99% 60 ms”.
    pub fn words(&self) -> String {
        if let Some(attempts) = &self.attempts {
            return attempts.words();
        }
        let format_point =
            |(share, ns): &(f64, f64)| format!("{}% {}", two_or_more(share * 100.0), time(*ns));
        format!("measured: {}", self.points.iter().map(format_point).collect::<Vec<_>>().join(", "))
    }
}

/// Formats a percentage with two significant digits, or more above 99, so that 99.9 does not round
/// to 100.
fn two_or_more(percent: f64) -> String {
    if percent > 99.0 { estimate::digits(percent) } else { two(percent) }
}

/// The role of a line in a text that has tables of percentiles.
#[derive(Clone, Debug, PartialEq)]
pub enum Role {
    /// The first row of a percentile table, which carries the data of the whole table.
    Table(Percentiles),
    /// A table row after the first.
    LaterRow,
    /// Any other line in a text with a load generator's output.
    Skipped,
    /// A load generator's summary without percentiles.
    Summary,
}

/// Titles that load generators print above their percentiles.
const TITLES: [&str; 5] = [
    "latency distribution",
    "certain time",
    "percentile distribution",
    "response time percentiles",
    "latency percentiles",
];

/// The role of each line, if the text has tables of percentiles. Empty if it has none.
pub fn roles(lines: &[&str]) -> Vec<Option<Role>> {
    let text = lines.join("\n").to_ascii_lowercase();
    let has = |words: &str| text.contains(words);
    let is_report = TITLES.iter().any(|title| has(title));
    // The load generator ab names the unit above its table, and not in each row.
    let default_unit = has("certain time (ms)").then_some(MS);

    let mut roles: Vec<Option<Role>> = vec![None; lines.len()];
    let mut found = false;
    let mut from = 0;
    while from < lines.len() {
        let rows = table_rows(lines, from, default_unit);
        if let Some(table) = Percentiles::new(rows.iter().map(|(_, point)| *point).collect()) {
            for (line, _) in &rows {
                roles[*line] = Some(Role::LaterRow);
            }
            let (first_line, _) = rows[0];
            roles[first_line] = Some(Role::Table(table));
            found = true;

            // A mean or a maximum beside the table describes the same requests.
            let (last_line, _) = rows[rows.len() - 1];
            let is_beside = |line: &usize| is_other_statistic(lines[*line]);
            let above = (0..first_line).rev().take_while(is_beside);
            for line in above.chain((last_line + 1..lines.len()).take_while(is_beside)) {
                roles[line] = Some(Role::Skipped);
            }
        }
        from = rows.last().map_or(from, |(line, _)| *line) + 1;
    }

    if found && is_report {
        // The rest of a load generator's report describes no steps.
        for role in &mut roles {
            role.get_or_insert(Role::Skipped);
        }
    } else if !found && has("thread stats") {
        // This is the report of wrk without `--latency`.
        let summary = |line: &str| {
            if line.trim().starts_with("Latency") { Role::Summary } else { Role::Skipped }
        };
        roles = lines.iter().map(|line| Some(summary(line))).collect();
    } else if !found {
        roles.clear();
    }
    roles
}

fn is_other_statistic(line: &str) -> bool {
    const STATISTICS: &str =
        "avg average mean min minimum max maximum stddev stdev std count samples";
    words(line).next().is_some_and(|first| is_among(first, STATISTICS))
}

/// The median of the log-normal distribution with this mean, and with `ns` at the quantile `share`.
/// Of two such distributions, it is the narrower one.
pub(super) fn median_of_log_normal(mean: f64, share: f64, ns: f64) -> Option<f64> {
    // ln(ns / mean) = z σ − σ² / 2
    let z = normal(share);
    let sigma = z - libm::sqrt(z * z - 2.0 * libm::log(ns / mean));
    (sigma >= 0.0).then(|| mean / libm::exp(sigma * sigma / 2.0))
}

/// Rewrites `db: 5 / 50 ms (p50/p99)` as `db: p50 5 ms p99 50 ms`. If the line names no
/// percentiles, its `heading` may. `None` without such a list, and as many times.
pub(super) fn in_pairs(text: &str, heading: &str) -> Option<String> {
    let length_of_name = |rest: &str| {
        let word = rest.split(|c: char| !c.is_alphanumeric() && c != '.').next()?;
        (percentile(word).is_some() || is_among(word, "avg mean")).then_some(word.len())
    };
    let names_in = |text: &str| slashed_list(text, &length_of_name);
    let mut text = text.to_string();
    let names = match names_in(&text) {
        Some((span, names)) => {
            text.replace_range(span, "");
            names
        }
        None => names_in(heading)?.1,
    };

    let length_of_time = |rest: &str| {
        let (_, after) = Number::at_start(rest, Separators::Printed).ok()?;
        let unit = after.trim_start().split(|c: char| !c.is_alphabetic()).next()?;
        let after =
            if Unit::named(unit).is_some() { &after.trim_start()[unit.len()..] } else { after };
        Some(rest.len() - after.len())
    };
    let (span, times) = slashed_list(&text, &length_of_time)?;
    let unit = times.last()?.trim_start_matches(|c: char| c.is_ascii_digit() || " .,".contains(c));
    if times.len() != names.len() {
        return None;
    }
    let pair = |(name, time): (&String, &String)| {
        let unit = if time.ends_with(char::is_numeric) { unit } else { "" };
        format!("{name} {time}{unit}")
    };
    let pairs: Vec<_> = names.iter().zip(&times).map(pair).collect();
    text.replace_range(span, &pairs.join(" "));
    Some(text.replace("()", "").trim_matches([' ', ':']).into())
}

/// Finds several items with slashes between them. `length_of` gives the length of the item with
/// which a text begins.
fn slashed_list(
    text: &str,
    length_of: &dyn Fn(&str) -> Option<usize>,
) -> Option<(Range<usize>, Vec<String>)> {
    let begins_word =
        |at: &usize| !text[..*at].ends_with(|c: char| c.is_alphanumeric() || c == '.');
    text.match_indices(char::is_alphanumeric).map(|(at, _)| at).filter(begins_word).find_map(
        |start| {
            let mut items = Vec::new();
            let mut end = start;
            let mut next = Some(&text[start..]);
            while let Some(rest) = next
                && let Some(length) = length_of(rest)
            {
                items.push(rest[..length].trim().to_string());
                end = text.len() - rest.len() + length;
                next = text[end..].trim_start().strip_prefix('/').map(str::trim_start);
            }
            (items.len() > 1).then_some((start..end, items))
        },
    )
}

/// The rows with rising percentiles that begin at the line `from`, as (line, (share, ns)). Empty
/// lines between them are skipped.
fn table_rows(lines: &[&str], from: usize, default_unit: Option<f64>) -> Vec<(usize, (f64, f64))> {
    let mut rows: Vec<(usize, (f64, f64))> = Vec::new();
    for (index, line) in lines.iter().enumerate().skip(from) {
        match row(line, default_unit) {
            Some((share, ns)) if rows.last().is_none_or(|(_, (earlier, _))| *earlier < share) => {
                rows.push((index, (share, ns)))
            }
            None if line.trim().is_empty() && !rows.is_empty() => {}
            _ => break,
        }
    }
    rows
}

/// Parses a row such as `50% 264us`, `99% in 0.0432 secs` or `p99: 60 ms`. `default_unit` is the
/// default unit, in ns, for times without a unit.
pub fn row(line: &str, default_unit: Option<f64>) -> Option<(f64, f64)> {
    let (share, rest) = percentile(line.trim().trim_start_matches(['|', '-', '*', ' ']))?;
    let (ns, rest) = amount(rest, default_unit)?;
    let rest = rest.trim();
    (rest.is_empty() || rest.starts_with(['(', '|'])).then_some((share, ns))
}

/// Reads `50%`, `p50`, `p(50)`, `50th percentile` or `median` at the beginning of a text. Returns
/// the share, and the text after it.
pub(super) fn percentile(text: &str) -> Option<(f64, &str)> {
    for word in ["median", "med"] {
        let rest = text
            .get(..word.len())
            .filter(|head| head.eq_ignore_ascii_case(word))
            .and(text.get(word.len()..));
        if let Some(rest) = rest.filter(|rest| !rest.starts_with(char::is_alphanumeric)) {
            return Some((0.5, rest));
        }
    }

    let after_p = text.strip_prefix(['p', 'P']);
    let bracketed = after_p.and_then(|after_p| after_p.strip_prefix('('));
    let digits = bracketed.or(after_p).unwrap_or(text);
    if !digits.starts_with(char::is_numeric) {
        return None;
    }
    let (number, rest) = Number::at_start(digits, Separators::Printed).ok()?;
    let rest = if bracketed.is_some() { rest.strip_prefix(')')? } else { rest };
    // `p999` is the 99.9th percentile.
    let has_no_point = after_p.is_some() && digits.starts_with("99") && number.value > 100.0;
    let percent =
        if has_no_point { number.value / ten(magnitude(number.value) - 1) } else { number.value };
    let after_suffix = ["th percentile", "th %ile", "th", "%"]
        .into_iter()
        .find_map(|mark| rest.strip_prefix(mark));
    // Without a `p` before it, a number needs a suffix to be a percentile.
    let rest = if after_p.is_some() { after_suffix.unwrap_or(rest) } else { after_suffix? };
    (!rest.starts_with(char::is_alphanumeric) && percent <= 100.0)
        .then_some((percent / 100.0, rest))
}

/// Reads a time after `in`, `<=`, `:` and the like. Returns the time in ns, and the text after it.
fn amount(text: &str, default_unit: Option<f64>) -> Option<(f64, &str)> {
    let text =
        text.trim_start_matches(|letter: char| letter.is_whitespace() || "<=:~≤|".contains(letter));
    let text = text.strip_prefix("in ").unwrap_or(text).trim_start();
    let (time, rest) = Notation::printed(&[]).at_start(text).ok()?;
    let ns = match time.unit {
        Some(unit) => unit.convert(time.number.value, Unit::NANOSECOND)?,
        None => time.number.value * default_unit?,
    };
    if ns < 0.0 { None } else { Some((ns, rest)) }
}

/// Reads a name and its percentiles from a line such as `db p50 10 ms, p95 40 ms, p99 60 ms`.
/// `None` if the line has fewer than two percentiles, or anything else.
pub fn in_one_line(text: &str) -> Option<(&str, Percentiles)> {
    let starts =
        std::iter::once(0).chain(text.match_indices([' ', ',', '\t']).map(|(at, _)| at + 1));
    let begins = |at: &usize| text.get(*at..).is_some_and(|rest| percentile(rest).is_some());
    let from = starts.into_iter().find(begins)?;

    let mut rest = text.get(from..)?;
    let mut points = Vec::new();
    while !rest.is_empty() {
        let (share, after) = percentile(rest)?;
        let (ns, after) = amount(after, None)?;
        points.push((share, ns));
        rest = after.trim_start_matches([' ', ',', ';', '/', '|']);
    }
    Some((text.get(..from)?.trim_end_matches([' ', ',', ':', '=']), Percentiles::new(points)?))
}
