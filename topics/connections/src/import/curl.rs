//! Parses the timings that `curl -w` prints, and splits each request into its phases.
//!
//! ```text
//! time_namelookup: 0.012
//! time_connect: 0.094
//! TTFB: 0.305
//! ```
//!
//! The user chooses the format of `-w`, so three layouts are read: labelled values as above, a
//! table with a header, and bare numbers whose order the pasted command gives. Each of curl's times
//! counts from the start of the request, so a phase is the difference of two of them.
//!
//! `Text::mark` records which part of the paste was read as which field, for highlighting.

use super::rules::explanation;
use super::{FIELDS, HOUR_MS, Request, Requests, ms, slowest};
use explainer::own_data::{Finding, Meaning, Span, Text};
use parsers::duration::{self, MILLISECOND};
use parsers::http::status_line;
use quantity::{Number, Separators};
use std::collections::BTreeMap;

const MAX_BYTES: usize = 1 << 20;
/// No server answers this soon.
const INSTANT_MS: f64 = 0.02;
/// Older versions of curl give a reused connection a few microseconds.
const REUSED_MS: f64 = 0.1;
/// curl waits a second for “100 Continue”, and then sends the body anyway.
const CONTINUE_MS: std::ops::Range<f64> = 1_000.0..1_050.0;
const UPLOAD_OPTIONS: [&str; 7] = ["POST", "-XPOST", "PUT", "-d", "-F", "-T", "--json"];
const ALL_TIMES: &str =
    "`curl -so /dev/null -w '%{json}' URL` prints all times of one request (from curl 7.70).";
const ADVICE: &str = "Paste what curl -so /dev/null -w '%{json}' URL prints, or a HAR file.";

/// The values of one request by curl's field names, each with its place in the paste. Times are in
/// ms.
#[derive(Default)]
struct Row(BTreeMap<&'static str, (f64, Span)>);

impl Row {
    fn get(&self, field: &str) -> Option<f64> {
        self.0.get(field).map(|(value, _)| *value)
    }

    fn at(&self, field: &str) -> Span {
        self.0.get(field).map(|(_, at)| *at).unwrap_or_default()
    }

    fn times(&self) -> impl Iterator<Item = (f64, Span)> {
        self.0.iter().filter(|(field, _)| is_time(field)).map(|(_, cell)| *cell)
    }

    /// The time from sending the request to the first byte of the answer.
    fn wait(&self) -> Option<f64> {
        let wait = self.get("time_starttransfer")? - self.get("time_pretransfer")?;
        (wait >= 0.0).then_some(wait)
    }

    fn set(&mut self, field: &'static str, (number, unit): (f64, &str), at: Span) {
        // A time without a unit is in seconds.
        let factor = duration::unit(unit).map_or(1_000.0, |micros| micros / MILLISECOND);
        self.0.insert(field, (if is_time(field) { number * factor } else { number }, at));
    }
}

fn is_time(field: &str) -> bool {
    field.starts_with("time_")
}

/// Recognises which of curl's fields a label such as "TTFB" means.
struct Labels {
    /// `(ending of a label, curl's field)`, from `fields.tsv`. The first match counts.
    endings: Vec<(&'static str, &'static str)>,
    /// The fields that the text calls by curl's own name. No other label counts for these.
    exact: Vec<&'static str>,
}

impl Labels {
    fn of(lines: &[&str]) -> Labels {
        let fields = || Meaning::all_in(FIELDS).filter(|field| field.name().contains('_'));
        let endings = fields().flat_map(|field| {
            field.names().filter_map(move |alias| Some((alias.strip_prefix('*')?, field.name())))
        });
        let exact = fields()
            .map(|field| field.name())
            .filter(|name| lines.iter().any(|line| line.contains(name)));
        Labels { endings: endings.collect(), exact: exact.collect() }
    }

    fn field(&self, label: &str) -> Option<&'static str> {
        let letters = label
            .to_ascii_lowercase()
            .replace(|c: char| !c.is_ascii_alphabetic(), "")
            .replace("time", "");
        let (_, name) = self.endings.iter().find(|(ending, _)| letters.ends_with(ending))?;
        (label.contains(name) || !self.exact.contains(name)).then_some(name)
    }
}

fn is_size_of_body(label: &str) -> bool {
    let is_other = |what: &str| what.ends_with("header") || what.ends_with("request");
    label.to_ascii_lowercase().strip_suffix("size").is_some_and(|what| !is_other(what))
}

/// The number in a word, and the letters after it.
fn number(word: &str) -> Option<(f64, &str)> {
    let digits = word.trim_end_matches(char::is_alphabetic);
    Some((Number::parse(digits, Separators::Ungrouped).ok()?.value, &word[digits.len()..]))
}

/// Splits a line into labels and numbers, without punctuation.
fn words(line: &str) -> Vec<&str> {
    let words = line.split(|c: char| c.is_whitespace() || ":=|;\"'{}".contains(c));
    // A comma between digits is a decimal sign, unless the word also has points or names.
    let parts = words.flat_map(|word| {
        let is_number = number(word.trim_matches(',')).is_some();
        word.trim_matches(',').split(move |c| c == ',' && !is_number)
    });
    parts.filter(|word| !word.is_empty()).collect()
}

/// Whether a line may come from `-w`, and is not the command, curl's log or a body.
fn is_output(line: &str) -> bool {
    let is_json_body =
        line.starts_with(['{', '[']) && !line.contains("connect") && !line.contains("time_");
    !is_json_body && !line.contains("%{") && !line.starts_with("* ") && !line.starts_with("< ")
}

/// Reads a row for each request, in whichever of the three layouts the text has.
fn rows(text: &Text) -> Vec<Row> {
    let lines: Vec<_> = text.as_str().lines().filter(|line| is_output(line)).collect();
    let labels = Labels::of(&lines);
    let mut rows = Vec::new();
    let mut header = Vec::new();
    for words in lines.into_iter().map(words) {
        let may_be_header = words.iter().all(|word| number(word).is_none());
        if may_be_header {
            let fields: Vec<_> = words.iter().map(|word| labels.field(word)).collect();
            if fields.contains(&Some("time_connect")) && fields.contains(&Some("time_total")) {
                for (word, field) in words.iter().zip(&fields) {
                    text.mark_heading(text.span(word), field.unwrap_or_default());
                }
                header = fields;
            }
        } else if header.is_empty() {
            read_labelled(&words, &labels, &mut rows, text);
        } else {
            rows.push(table_row(&header, &words, text));
        }
    }

    // Labelled values at the end, such as a second size, are no request unless they have a time.
    rows.pop_if(|last| header.is_empty() && last.times().next().is_none());
    if rows.is_empty() { rows_by_format(&labels, text) } else { rows }
}

/// The pasted commands, and then every line, since a command may have been copied without a prompt.
fn commands(text: &Text) -> impl Iterator<Item = &str> {
    text.commands.iter().map(|(_, command)| command.as_str()).chain(text.as_str().lines())
}

/// Reads bare numbers, by the order of the `%{…}` variables in the pasted command.
fn rows_by_format(labels: &Labels, text: &Text) -> Vec<Row> {
    let Some(format) = commands(text).find(|line| line.contains("%{time_")) else {
        return Vec::new();
    };
    let header: Vec<_> =
        format.split("%{").skip(1).map(|rest| labels.field(rest.split('}').next()?)).collect();
    let numbers =
        |line| words(line).into_iter().filter(|word| number(word).is_some()).collect::<Vec<_>>();
    let lines = text.as_str().lines().filter(|line| is_output(line)).map(numbers);
    lines
        .filter(|cells| cells.len() == header.len())
        .map(|cells| table_row(&header, &cells, text))
        .collect()
}

/// Adds a line's pairs of label and number to `rows`. A field that repeats begins a new row.
fn read_labelled(words: &[&str], labels: &Labels, rows: &mut Vec<Row>, text: &Text) {
    let mut label_start = 0;
    for (index, word) in words.iter().enumerate() {
        let Some((number, attached_unit)) = number(word) else { continue };

        // The label is all the words since the previous number.
        let label_words = &words[label_start..index];
        label_start = index + 1;
        let Some(last) = label_words.last() else { continue };
        let label = label_words.concat();
        let is_plain_size = last.eq_ignore_ascii_case("size") && is_size_of_body(&label);
        let field = match labels.field(&label) {
            Some(field) => field,
            None if is_plain_size => "size_download",
            None => continue,
        };
        let unit = match words.get(index + 1) {
            Some(next_word) if attached_unit.is_empty() => next_word,
            _ => attached_unit,
        };

        let mut row = rows.pop_if(|row| row.get(field).is_none()).unwrap_or_default();
        text.mark(last, field);
        row.set(field, (number, unit), text.mark(word, field));
        rows.push(row);
    }
}

/// A row with more or fewer cells than the header stays empty, because its values may have shifted.
fn table_row(header: &[Option<&'static str>], cells: &[&str], text: &Text) -> Row {
    let mut row = Row::default();
    if header.len() != cells.len() {
        return row;
    }
    for (field, cell) in header.iter().zip(cells) {
        if let Some((field, number)) = field.zip(number(cell)) {
            row.set(field, number, text.mark(cell, field));
        }
    }
    row
}

/// Whether the text has two of curl's times that belong together.
pub fn has_times(text: &str) -> bool {
    rows(&Text::new(text, "")).iter().any(|row| {
        let has = |field| row.get(field).is_some();
        let has_neighbour = has("time_starttransfer") || has("time_namelookup");
        (has("time_connect") && has_neighbour) || row.wait().is_some()
    })
}

/// Whether a line has only rising numbers with as many decimals as curl prints. The command may
/// name them.
pub fn has_bare_times(line: &str) -> bool {
    let time = |word: &str| {
        let (value, _) = number(word)?;
        let (_, decimals) = word.split_once(['.', ','])?;
        matches!(decimals.len(), 3 | 6).then_some(value)
    };
    let times: Option<Vec<_>> = words(line)
        .into_iter()
        .filter(|word| word.contains(char::is_alphanumeric))
        .map(time)
        .collect();
    times.is_some_and(|times| times.len() > 2 && times.is_sorted())
}

/// The finding for a row from which only the wait for the first byte can be computed.
fn wait_alone(row: &Row, awaits_continue: bool) -> Option<Finding> {
    let (reason, advice) = explanation(if awaits_continue { "continue" } else { "wait alone" })?;
    let head = format!(
        "The wait for the first byte took {}; the other phases are not judged.",
        ms(row.wait()?)
    );
    Some(Finding::risk(head).because(reason).advice_in(advice))
}

/// A request without an answer has stopped in the first phase whose time is still 0.
fn failure(row: &Row) -> Option<Finding> {
    let is_zero = |field| row.get(field) == Some(0.0);
    if !is_zero("time_starttransfer") && !is_zero("http_code") {
        return None;
    }

    let cause = if is_zero("time_connect") && is_zero("time_namelookup") {
        "no address"
    } else if is_zero("time_connect") {
        "no connection"
    } else if is_zero("time_appconnect") && is_zero("time_pretransfer") {
        "no TLS"
    } else {
        "no answer"
    };
    let (head, advice) = explanation(cause)?;
    let end = row
        .get("time_total")
        .map_or(String::new(), |total| format!("It ended after {}.", ms(total)));
    Some(Finding::fault(head).because(end).advice_in(advice).quoting(row.at("time_total")))
}

fn sends_body(command: &str) -> bool {
    command
        .split([' ', '='])
        .any(|word| UPLOAD_OPTIONS.contains(&word) || word.starts_with("--data"))
}

/// With redirects, curl adds up the times of several requests, so the phases cannot be computed.
fn redirects(row: &Row, connect: f64, total: f64) -> Option<Finding> {
    let time = row.get("time_redirect").filter(|time| *time > 0.0)?;
    let finding = Finding::risk(format!("Redirects took {} of {}.", ms(time), ms(total)))
        .quoting(row.at("time_redirect"));
    let reason = format!(
        "The other times add up several requests, such as {} until they were connected.",
        ms(connect)
    );
    Some(finding.because(reason).check("Measure the final address, without -L."))
}

/// Without `time_appconnect`, the handshake ends when curl is ready to send. A gap before that
/// moment is a handshake only if there is time for most of a round trip in it.
fn field_that_ends_tls(row: &Row) -> &'static str {
    let time = |field| row.get(field).unwrap_or(0.0);
    let round_trip = time("time_connect") - time("time_namelookup");
    let gap = time("time_pretransfer") - time("time_connect");
    let is_handshake = round_trip > 0.0 && gap > round_trip / 2.0;
    if row.get("time_appconnect").is_none() && is_handshake {
        "time_pretransfer"
    } else {
        "time_appconnect"
    }
}

/// The phases of a row's request, or the finding that says why they cannot be computed.
fn request(row: &Row, has_body: bool) -> Result<Request, Box<Finding>> {
    if let Some(finding) = failure(row) {
        return Err(finding.into());
    }

    let dns = row.get("time_namelookup");
    let tls_field = field_that_ends_tls(row);
    let tls = row.get(tls_field);
    let first_byte = row.get("time_starttransfer");
    let total = row.get("time_total").or(first_byte);
    let has_body = has_body || row.get("size_upload").is_some_and(|bytes| bytes > 0.0);
    let awaits_continue = has_body && row.wait().is_some_and(|wait| CONTINUE_MS.contains(&wait));
    let (Some(connect), Some(total)) = (row.get("time_connect"), total) else {
        let missing = Finding::risk("A time is missing or is no number.").check(ALL_TIMES);
        return Err(wait_alone(row, awaits_continue).unwrap_or(missing).into());
    };
    if let Some(finding) = redirects(row, connect, total) {
        return Err(finding.into());
    }

    // The moments at which the phases end. `ready` is when the request can be sent.
    let is_quic = row.get("http_version") == Some(3.0);
    let resolved = dns.unwrap_or(0.0);
    let ready = connect.max(tls.unwrap_or(0.0)).max(resolved);
    let connected = if is_quic || connect == 0.0 { ready } else { connect };
    let secured = tls.filter(|time| *time > 0.0).unwrap_or(ready);
    let first = first_byte.unwrap_or(total);
    if ![resolved, connected, secured, first, total].is_sorted() {
        let head = "The times do not rise from DNS to the total, although curl counts each from \
                    the start.";
        return Err(Finding::risk(head).check(ALL_TIMES).into());
    }

    // With a body to send, many versions of curl take `time_starttransfer` when the upload begins,
    // or at “100 Continue”. Then the wait cannot be separated from the transfer.
    let is_instant = row.get("time_pretransfer").is_some_and(|asked| first - asked < INSTANT_MS);
    let has_upload = has_body || is_instant;
    let is_undivided = first_byte.is_none() || (has_upload && total - first > first - ready);
    let answered = if is_undivided { total } else { first };
    let is_reused =
        (connect == 0.0 && !is_quic) || (connected == resolved && connected < REUSED_MS);

    let field_of_each_phase = [
        "time_queue",
        "time_namelookup",
        "time_connect",
        tls_field,
        if is_undivided { "time_total" } else { "time_starttransfer" },
        "time_total",
    ];
    Ok(Request {
        cells: field_of_each_phase.map(|field| row.at(field)),
        dns,
        connect: connected - resolved,
        tls: tls.map(|_| ready - connected),
        wait: answered - ready,
        download: total - answered,
        bytes: row.get("size_download"),
        is_quic,
        is_undivided,
        awaits_continue,
        reused_rtt: is_reused.then_some(answered - ready),
        ..Request::default()
    })
}

pub fn read(text: &Text) -> Result<Requests, String> {
    if text.as_str().len() > MAX_BYTES {
        return Err(format!(
            "This is no HAR file, and curl’s times are read only up to 1 MB. {ADVICE}"
        ));
    }

    let mut rows = rows(text);
    let is_in_microseconds = is_in_microseconds(&rows, text);
    if is_in_microseconds {
        for (field, (value, _)) in rows.iter_mut().flat_map(|row| &mut row.0) {
            if is_time(field) {
                *value /= 1e6;
            }
        }
    }
    validate(&rows)?;

    let has_body = commands(text).any(|line| line.contains("curl") && sends_body(line));
    let mut requests = Requests { count: rows.len(), is_in_microseconds, ..Requests::default() };
    for (number, row) in (1..).zip(&rows) {
        match request(row, has_body) {
            Ok(request) => requests.answered.push(Request { number, ..request }),
            Err(why) => requests.unusable.push(why.on(row.times().map(|(_, at)| at))),
        }
        if let Some(status) = row.get("http_code").filter(|status| *status > 0.0) {
            requests.statuses.push((number, status as u32, row.at("http_code")));
        }
    }

    // A single request without `http_code` may have its status in the log of `curl -v`.
    let logged_status = text
        .lines()
        .filter_map(|line| Some((status_line(line.text.trim_start_matches("< "))?, line)))
        .last();
    let lacks_status = rows.len() == 1 && requests.statuses.is_empty();
    if lacks_status && let Some((status, line)) = logged_status {
        requests.statuses.push((1, status.into(), line.mark(line.text, "http_code")));
    }

    let error = text.lines().find(|line| {
        line.text.contains("curl: (") || line.text.replace(' ', "").contains("\"errormsg\":\"")
    });
    requests.curls_error = error.map(|line| line.mark(line.text, "errormsg"));
    let on_new_connections =
        requests.answered.iter().filter(|request| request.reused_rtt.is_none());
    requests.played = slowest(on_new_connections).copied();
    Ok(requests)
}

/// curl 7.74.0 prints microseconds: whole numbers that would be absurdly long as seconds.
fn is_in_microseconds(rows: &[Row], text: &Text) -> bool {
    let times = || rows.iter().flat_map(Row::times);
    let are_whole = times().all(|(_, at)| text.at(at).parse::<u32>().is_ok());
    are_whole && times().any(|(time, _)| time >= HOUR_MS)
}

/// Refuses a paste whose times are missing or implausible.
fn validate(rows: &[Row]) -> Result<(), String> {
    if rows.is_empty() {
        return Err(format!("No time with a name such as time_connect was found. {ADVICE}"));
    }
    let is_incomplete =
        |row: &Row| row.get("time_connect").or(row.wait()).is_none() || row.times().count() == 1;
    if rows.iter().any(is_incomplete) {
        return Err(format!(
            "A time such as time_connect or time_total is missing, or stands twice. {ADVICE}"
        ));
    }
    if rows.iter().flat_map(Row::times).any(|(time, _)| !(0.0..HOUR_MS).contains(&time)) {
        return Err("A time is negative or longer than an hour. Times must be in seconds.".into());
    }
    Ok(())
}
