//! Reads the rows of `chronyc sources`, and diagnoses a machine's choice of time servers.
//!
//! ```text
//! MS Name/IP address    Stratum Poll Reach LastRx Last sample
//! ^* 192.0.2.5                2    6   377     23   -92us[ -97us] +/-   43ms
//! ```

use super::tracking::LONG_INTERVAL_SECONDS;
use crate::import::answer::span;
use crate::import::{micros, seconds};
use explainer::own_data::{Finding, Line, Rank, Rule, Text};
use parsers::named_rows::Row;

pub const RULES: &[Rule<Vec<Source>>] =
    &[|list| outvoted_source(list), |list| selection(list), |list| unusable(list)];

pub const HEADER: &str = "ms name/ip address";
const COLUMNS: [&str; 9] = [
    "MS",
    "Name/IP address",
    "Stratum",
    "Poll",
    "Reach",
    "LastRx",
    "Last sample",
    "Last sample",
    "+/-",
];
/// This many sources can outvote a wrong one, however many others are silent.
const ENOUGH_SOURCES: usize = 3;
/// The default of `maxdistance`, in microseconds.
const MOST_DISTANCE: f64 = 3e6;
const LARGE_ERROR: f64 = 0.5e6;

pub struct Source {
    /// The second character of the row: `*` selected, `+` and `-` usable, `x` contradicts the
    /// majority, `~` too variable.
    state: u8,
    answers: bool,
    is_usable: bool,
    row: Row,
}

fn source(line: Line) -> Option<Source> {
    let words = line.text.split(|sign: char| sign.is_whitespace() || "[]".contains(sign));
    let values: Vec<_> = words.filter(|word| !["", "+/-"].contains(word)).collect();
    let [marks, _, _, poll, reach, age, _, ..] = values[..] else { return None };
    let &[b'^' | b'=' | b'#', state] = marks.as_bytes() else { return None };
    let answers = u8::from_str_radix(reach, 8).ok()? > 0;
    // Replies that fail chrony's tests count in Reach, but give no sample. Poll is a power of two.
    let interval =
        poll.parse().ok().and_then(|power| 1u32.checked_shl(power)).map_or(0.0, f64::from);
    let is_stale = seconds(age).is_some_and(|age| age > interval + LONG_INTERVAL_SECONDS);
    let is_usable = answers && !is_stale && b"*+-".contains(&state);
    Some(Source { state, answers, is_usable, row: Row::marked(line, &COLUMNS, &values) })
}

/// The sources of each machine. A header line begins the next machine.
pub fn lists(text: &Text) -> Vec<Vec<Source>> {
    let mut all = Vec::new();
    let mut list = Vec::new();
    for line in text.lines() {
        if line.text.to_ascii_lowercase().contains(HEADER) {
            COLUMNS.iter().for_each(|column| _ = text.mark_heading(line.span(column), column));
            all.push(std::mem::take(&mut list));
        }
        list.extend(source(line));
    }
    all.into_iter().chain([list]).filter(|list| !list.is_empty()).collect()
}

fn selected_source(sources: &[Source]) -> Option<&Row> {
    sources.iter().find(|source| source.state == b'*' && source.is_usable).map(|source| &source.row)
}

/// Says which source chrony follows, or why it follows none.
fn selection(sources: &[Source]) -> Option<Finding> {
    if let Some(row) = selected_source(sources) {
        let name = row.cell("Name/IP address").brief();
        let offset = row.read("Last sample", micros)?;
        let error = row.read("+/-", micros)?;
        let rank =
            if offset.value.abs() + error.value >= LARGE_ERROR { Rank::Risk } else { Rank::Note };
        let [off, margin] = [offset.value, error.value].map(span);
        let head = format!("chrony follows {name}, and was last {off} off, give or take {margin}.");
        return Some(Finding::new(rank, head).on([offset.at, error.at]));
    }

    let any_answering =
        |holds: fn(&Source) -> bool| sources.iter().any(|source| source.answers && holds(source));
    let cause = if !sources.iter().any(|source| source.answers) {
        "None of its sources answers. UDP port 123 may be blocked, or the servers are not \
         synchronised or deny this client."
    } else if any_answering(|source| source.state == b'x') {
        "Its sources disagree, and none has a majority. It takes three or more to outvote a wrong \
         one."
    } else if any_answering(|source| micros(&source.row.cell("+/-").text) > Some(MOST_DISTANCE)) {
        "A server admits an error above 3 s, as Windows servers often do. By default, chrony \
         rejects it (maxdistance)."
    } else if any_answering(|source| source.state == b'~') {
        "The measurements scatter too much. A hypervisor or another program may be setting the \
         clock."
    } else {
        "A source answers, but has given too few good samples. That is normal only just after a \
         start."
    };

    let cells =
        sources.iter().flat_map(|source| [source.row.cell("MS").at, source.row.cell("Reach").at]);
    let check = "`chronyc ntpdata`, as root, shows each server’s replies (Total RX) and failed \
                 tests (0 in NTP tests).";
    Some(
        Finding::fault("No source sets this clock now.")
            .because(cause)
            .check(check)
            .lesson("clocks/ntp.1")
            .on(cells),
    )
}

/// Warns if most sources contradict the selected one in the same direction. Two sources contradict
/// each other if their intervals of error do not overlap.
fn outvoted_source(sources: &[Source]) -> Option<Finding> {
    let sample = |row: &Row| row.read("Last sample", micros).zip(row.read("+/-", micros));
    let (selected_offset, selected_error) = sample(selected_source(sources)?)?;
    let answering = sources.iter().filter(|source| source.answers);
    let samples: Vec<_> = answering.filter_map(|source| sample(&source.row)).collect();

    [1.0, -1.0].into_iter().find_map(|direction| {
        let mut gaps = Vec::new();
        for (offset, error) in &samples {
            let gap = direction * (offset.value - selected_offset.value);
            if error.value > 0.0 && gap > error.value + selected_error.value {
                gaps.push(gap);
            }
        }

        let is_majority = 2 * gaps.len() > samples.len();
        if !is_majority {
            return None;
        }

        let least = gaps.iter().copied().reduce(f64::min)?;
        let head = format!(
            "{} reachable sources agree that the selected one is off by {} or more.",
            gaps.len(),
            span(least)
        );
        let check =
            "chrony.conf shows whether trust, prefer or noselect decides, and a refclock’s offset.";
        Some(Finding::risk(head).check(check).on_field("Last sample"))
    })
}

/// Counts the sources that chrony cannot use. That is a risk only if too few others remain.
fn unusable(sources: &[Source]) -> Option<Finding> {
    let bad: Vec<_> = sources
        .iter()
        .filter(|source| !source.is_usable)
        .map(|source| source.row.cell("MS").at)
        .collect();
    let rank = if sources.len() - bad.len() >= bad.len().min(ENOUGH_SOURCES) {
        Rank::Note
    } else {
        Rank::Risk
    };
    let silent = sources.iter().filter(|source| !source.answers).count();
    let head = format!(
        "Of {} sources, chrony cannot use {}: {silent} unreachable, {} not trusted.",
        sources.len(),
        bad.len(),
        bad.len() - silent
    );
    (!bad.is_empty() && selected_source(sources).is_some())
        .then(|| Finding::new(rank, head).on(bad))
}
