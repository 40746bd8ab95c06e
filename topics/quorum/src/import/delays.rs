//! Parses lists of delays: one delay per line (`12.5`, `264us`), several in a line, or the output
//! of `ping`, `curl` or `time`.
//!
//! [`Delays`] gets the paste line by line. `mark` labels a piece of it for the user, `skip` says
//! why a line is ignored, and an `Err` rejects the line. Tables and logs are read by `tabular.rs`.

use super::measured::Measured;
use super::tabular::evident_delay;
use super::{grouped_ms, ping};
use explainer::own_data::{Fit, Imported, Line, Reading, Rows, Span, Text};
use explainer::words::quantity;
use link::shorten;
use parsers::duration::{self, MILLISECOND};
use parsers::records::{Format, Sample, find, is_comment, is_margin, names};

/// Words that identify the output of tools that print percentiles, and the name of each tool.
const TOOLS: [(&str, &str); 13] = [
    ("Thread Stats", "wrk"),
    ("Latency Distribution", "wrk"),
    ("Response time histogram", "hey"),
    ("Latency distribution:", "hey"),
    ("Percentage of the requests served", "ab"),
    ("This is ApacheBench", "ab"),
    ("http_req_duration", "k6"),
    ("[min, mean, 50", "vegeta"),
    ("latency summary (msec)", "redis-benchmark"),
    ("latency average =", "pgbench"),
    ("Loss%", "mtr"),
    ("1/(1-Percentile)", "HdrHistogram"),
    ("_bucket{", "Prometheus"),
];

/// Prefixes of lines to skip because they give only one phase of a request (curl) or CPU time
/// (`time`), not the total duration.
const PARTIAL_TIMES: [&str; 8] = [
    "time_namelookup",
    "time_connect",
    "time_appconnect",
    "time_pretransfer",
    "time_redirect",
    "time_starttransfer",
    "user\t",
    "sys\t",
];

pub const SUMMARY: &str =
    "These are percentiles or averages; paste a list of single delays, one a line.";
const NO_REPLY: &str = "No ping got a reply (100% loss), so there are no delays. The host is down \
                        or has no route, or a firewall drops pings.";
/// Only this many delays are highlighted in the pasted text.
const MARKED_DELAYS: usize = 200;

pub struct Delays {
    measured: Measured,
    /// The unit of bare numbers.
    unit_us: f64,
    /// Whether a line other than a comment has been read.
    has_begun: bool,
    has_summaries: bool,
    ping_mean_us: Option<u32>,
    last_sequence_number: Option<u64>,
}

impl Delays {
    /// Starts to read a paste whose first lines are `lines`, unless it is only a tool's summary.
    pub fn open(lines: &[&str], mut measured: Measured) -> Result<Reading, String> {
        let data = || lines.iter().filter(|line| !is_comment(line));
        if let Some((_, tool)) =
            data().find_map(|line| TOOLS.iter().find(|(words, _)| line.contains(words)))
        {
            return Err(format!("This is a summary as {tool} prints it. {SUMMARY}"));
        }
        measured.has_line_numbers = has_line_numbers(lines);
        Ok(Reading::Rows(Box::new(Delays {
            measured,
            unit_us: MILLISECOND,
            has_begun: false,
            has_summaries: false,
            ping_mean_us: None,
            last_sequence_number: None,
        })))
    }

    /// How sure it is that a paste has delays. `sample` is its first `lines`, split into fields.
    pub fn fit(sample: &Sample, lines: &[&str]) -> Fit {
        if are_pings(lines) {
            // With `ping -D`, each line begins with a time, so the topics about traffic can read
            // it, too.
            let has_times = lines.iter().any(|line| line.starts_with('[') && line.contains("seq="));
            return if has_times { Fit::Likely } else { Fit::Certain };
        }

        let is_log = sample.layout.format == Format::Log;
        let is_report = |line: &&str| TOOLS.iter().any(|(words, _)| line.contains(words));
        if is_log && lines.iter().any(is_report) {
            return Fit::No;
        }

        let guess = evident_delay(sample, lines);
        if let Some(field) = guess.value
            && sample.len() > 1
        {
            // A value such as “12 ms” is not numeric, and so has its own unit.
            let has_unit = !field.is_numeric();
            let has_delay_name = names::DELAY.fits(&field.name);
            let is_mostly_present = field.share(|_| true) > 0.5;
            let is_named = !field.is_positional() && is_mostly_present;
            if guess.question.is_none() && is_named && (has_unit || has_delay_name) {
                return Fit::Likely;
            }

            let is_among_words =
                is_log && lines.iter().any(|line| line.contains(char::is_alphabetic));
            let is_plain = (field.is_positional() && !is_among_words) || sample.fields.len() == 1;
            if is_plain || has_unit || has_delay_name || names::unit(&field.name).is_some() {
                return Fit::Possible;
            }
        }
        Fit::Possible.only_if(!sample.layout.format.is_json() && Delays::is_list(lines))
    }

    /// Whether some lines are for this parser, and not a table or a log: most are one delay each,
    /// or a tool that measures delays has printed them.
    pub fn is_list(lines: &[&str]) -> bool {
        let data = || {
            lines
                .iter()
                .take(200)
                .map(|line| line.split('#').next().unwrap_or_default().trim())
                .filter(|part| !part.is_empty())
        };
        let is_of_tool = |line: &str| {
            TOOLS.iter().any(|(words, _)| line.contains(words))
                || PARTIAL_TIMES.iter().chain(&["time_total:"]).any(|part| line.starts_with(part))
                || (ping::is_reply(&line.to_lowercase()) && !duration::within(line).is_empty())
        };
        let is_delay =
            |line: &&str| duration::read(line.trim_end_matches(','), MILLISECOND).is_some();
        let delay_lines = || data().filter(|line| is_delay(line) || is_summary(line)).count();
        data().any(is_of_tool) || delay_lines() * 2 >= data().count()
    }

    /// A specific explanation, in case the paste turns out to have no delays.
    fn why_no_delays(&self) -> Option<String> {
        let lost = self.measured.lost_percent;
        let mean = self.ping_mean_us.map(|mean| format!("a mean of {} ms", grouped_ms(mean)));
        let loss = (lost > 0.0).then(|| format!("{}% loss", quantity(lost)));
        if mean.is_some() || (lost > 0.0 && lost < 100.0) {
            let figures = mean.into_iter().chain(loss).collect::<Vec<_>>().join(" and ");
            return Some(format!(
                "This is only the summary of ping, with {figures}. Paste the single replies, \
                 which ping prints unless it has -q."
            ));
        }
        if self.measured.loss.is_some() {
            Some(NO_REPLY.into())
        } else if self.has_summaries {
            Some(SUMMARY.into())
        } else {
            None
        }
    }

    fn add(&mut self, line: Line, cell: &str, delay_us: f64) -> Result<(), String> {
        if self.measured.all.len() == MARKED_DELAYS {
            line.paste.end_marks(Span::whole_line(line.number));
        }
        let at = line.mark(cell, "Delay");
        self.measured.add(delay_us, cell, || at)
    }

    /// Reads “64 bytes from 10.0.0.1: icmp_seq=2 ttl=64 time=0.84 ms”.
    fn ping_reply(&mut self, line: Line, delay_us: f64) -> Result<(), String> {
        self.measured.is_ping = true;
        for (name, value) in line.text.split_whitespace().filter_map(|word| word.split_once('=')) {
            let at = line.mark(value, name);
            if name.ends_with("seq")
                && let Ok(number) = value.parse::<u64>()
            {
                let last = self.last_sequence_number.replace(number);
                if last.is_some_and(|last| number.saturating_sub(last) > 1) {
                    self.measured.gap = Some(at);
                }
            }
        }
        let time = line.text.find("time").map_or(line.text, |at| &line.text[at..]);
        self.add(line, time.split(" TTL").next().unwrap_or(time), delay_us)
    }

    /// Reads a line that is not just one delay.
    fn words(&mut self, line: Line, text: &str, is_first: bool) -> Result<(), String> {
        let lower = text.to_lowercase();
        let durations = duration::within(text);
        if let [delay] = durations[..]
            && ping::is_reply(&lower)
        {
            return self.ping_reply(line, delay);
        }

        let is_ping = self.measured.is_ping || ping::is_remark(&lower);
        if is_ping {
            self.ping_mean_us = ping::mean_us(&lower).or(self.ping_mean_us);
            self.measured.lost_percent =
                self.measured.lost_percent.max(ping::lost_percent(&lower).unwrap_or(0.0));
        }

        if is_ping && ping::is_loss(&lower) {
            self.measured.loss = Some(line.mark(text, "Lost ping"));
        } else if is_ping || is_margin(text) || text.chars().all(|c| "|-: +".contains(c)) {
            line.skip("no single delay");
        } else if is_summary(text) {
            self.has_summaries = true;
            line.skip("a percentile or an average");
        } else if is_configured(text) && !durations.is_empty() {
            return Err("this is a timeout or an interval, not a measured delay".into());
        } else if let [delay] = durations[..] {
            self.add(line, text, delay)?;
        } else if let Some(cells) = numbers(text, self.unit_us) {
            cells.into_iter().try_for_each(|(cell, delay)| self.add(line, cell, delay))?;
        } else if self.measured.all.is_empty() && is_header(text) {
            self.unit_us = names::unit(text).or(find::unit_of_tool(text)).unwrap_or(self.unit_us);
            line.mark(text, "Heading");
        } else if is_first && !text.contains(|c: char| c.is_ascii_digit()) {
            line.skip("a title");
        } else {
            return Err(format!(
                "“{}” is not a delay: write milliseconds, such as 12.5",
                shorten(text)
            ));
        }
        Ok(())
    }
}

/// The delays of a line that has nothing else.
fn numbers(text: &str, unit_us: f64) -> Option<Vec<(&str, f64)>> {
    let cells = text
        .trim_matches(['[', ']'])
        .split([',', ';', '\t', ' ', '|'])
        .filter(|cell| !cell.is_empty());
    let all: Vec<_> =
        cells.map(|cell| Some((cell, duration::read(cell, unit_us)?.0))).collect::<Option<_>>()?;
    (!all.is_empty()).then_some(all)
}

/// Whether lines such as `1,84` count up from 0 or 1. Otherwise they have a decimal comma.
fn has_line_numbers(lines: &[&str]) -> bool {
    let data = lines
        .iter()
        .map(|line| line.trim())
        .filter(|line| line.starts_with(|c: char| c.is_ascii_digit()));
    let number_before_comma = |line: &str| {
        let (before, after) = line.split_once(',')?;
        after.parse::<u32>().ok()?;
        before.parse::<usize>().ok()
    };
    let numbers: Vec<_> = data.map(number_before_comma).collect();
    let counts_from = |first| numbers.iter().zip(first..).all(|(number, nth)| *number == Some(nth));
    numbers.len() > 2 && (counts_from(0) || counts_from(1))
}

/// Whether a line names the delays below it, or their unit.
fn is_header(line: &str) -> bool {
    line.split_whitespace().count() < 4 && (names::DELAY.fits(line) || names::unit(line).is_some())
}

/// Whether a line has a percentile or an average.
pub fn is_summary(line: &str) -> bool {
    let is_share = |word: &str| {
        word.trim_end_matches([':', ','])
            .strip_suffix('%')
            .is_some_and(|word| duration::number(word).is_some())
    };
    line.split_whitespace().any(is_share)
        || names::has_word(line, "percentile quantile median average avg mean p50 p90 p95 p99")
}

/// Whether a name or a line is about a time that somebody has set, rather than measured.
pub fn is_configured(text: &str) -> bool {
    names::has_word(
        text,
        "timeout timed deadline interval backoff retrying ttl every within sleeping",
    ) && !names::has_word(text, "took elapsed latency duration")
}

pub fn are_pings(lines: &[&str]) -> bool {
    lines.iter().take(200).any(|line| ping::is_unmistakable(&line.to_lowercase()))
}

impl Rows for Delays {
    fn line(&mut self, line: Line) -> Result<(), String> {
        let comment_start = line.text.find('#').filter(|at| is_comment(&line.text[*at..]));
        let (text, comment) = line.text.split_at(comment_start.unwrap_or(line.text.len()));
        let text = text.trim();
        if text.is_empty() || text.starts_with("//") || ["[", "]", "],"].contains(&text) {
            // A comment such as “# µs” above the numbers names their unit.
            if self.measured.all.is_empty()
                && !comment.contains(|c: char| c.is_ascii_digit())
                && let Some(unit) =
                    comment.split(['#', ' ', ',', '(', ')', ':']).find_map(duration::unit)
            {
                self.unit_us = unit;
                line.mark(comment, "Heading");
            }
            return Ok(());
        }

        let is_first = !std::mem::replace(&mut self.has_begun, true);
        if PARTIAL_TIMES.iter().any(|part| text.starts_with(part)) {
            line.skip("only a part of the time");
            return Ok(());
        }
        if let Some((total, _)) =
            text.strip_prefix("time_total:").and_then(|total| duration::read(total, 1e6))
        {
            return self.add(line, text, total);
        }
        let cell = match text.split_once(',') {
            Some((_number, cell)) if self.measured.has_line_numbers => cell,
            _ => text,
        };
        let Some((delay, has_unit)) = duration::read(cell.trim_end_matches(','), self.unit_us)
        else {
            return self.words(line, text, is_first);
        };
        let decimals = cell.split_once('.').map_or(0, |(_, decimals)| decimals.len());
        if !has_unit && decimals == 6 && self.unit_us == MILLISECOND {
            self.measured.like_seconds += 1;
        }
        self.add(line, cell, delay)
    }

    fn has_stopped(&self) -> bool {
        self.measured.has_more
    }

    fn finish(self: Box<Self>, _: &Text) -> Result<Imported, String> {
        let cause = self.why_no_delays();
        self.measured.imported().map_err(|why| cause.unwrap_or(why))
    }
}
