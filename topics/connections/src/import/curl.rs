//! The times of `curl -w`, under curl's names or the usual labels. Each counts from the start of
//! the request.

use super::rules::explanation;
use super::{FIELDS, HOUR_MS, Request, Requests, ms, slowest};
use explainer::own_data::{Finding, Meaning, Span, Text};
use parsers::duration::{self, MILLISECOND};
use parsers::http::status_line;
use quantity::{Number, Separators};
use std::collections::BTreeMap;

const MOST_BYTES: usize = 1 << 20;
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

/// Times are in ms.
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

    fn wait(&self) -> Option<f64> {
        Some(self.get("time_starttransfer")? - self.get("time_pretransfer")?)
            .filter(|wait| *wait >= 0.0)
    }

    fn set(&mut self, field: &'static str, (number, unit): (f64, &str), at: Span) {
        let factor = duration::unit(unit).map_or(1_000.0, |micros| micros / MILLISECOND);
        self.0.insert(field, (if is_time(field) { number * factor } else { number }, at));
    }
}

fn is_time(field: &str) -> bool {
    field.starts_with("time_")
}

/// curl's fields, which `fields.tsv` has with the endings of other labels. The first match counts.
struct Labels {
    endings: Vec<(&'static str, &'static str)>,
    /// Those of curl's names that the text has. For their fields, no other label counts.
    exact: Vec<&'static str>,
}

impl Labels {
    fn of(lines: &[&str]) -> Labels {
        let fields = || Meaning::all_in(FIELDS).filter(|field| field.name().contains('_'));
        let endings = fields().flat_map(|field| {
            field.names().filter_map(move |it| Some((it.strip_prefix('*')?, field.name())))
        });
        let exact = fields()
            .map(|field| field.name())
            .filter(|name| lines.iter().any(|line| line.contains(name)));
        Labels { endings: endings.collect(), exact: exact.collect() }
    }

    fn field(&self, label: &str) -> Option<&'static str> {
        let letters = label
            .to_ascii_lowercase()
            .replace(|it: char| !it.is_ascii_alphabetic(), "")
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

fn words(line: &str) -> Vec<&str> {
    let words = line.split(|it: char| it.is_whitespace() || ":=|;\"'{}".contains(it));
    // A comma between digits is a decimal sign, unless the word also has points or names.
    let parts = words.flat_map(|word| {
        let is_number = number(word.trim_matches(',')).is_some();
        word.trim_matches(',').split(move |it| it == ',' && !is_number)
    });
    parts.filter(|word| !word.is_empty()).collect()
}

/// Whether a line may come from `-w`, and is not the command, curl's log or a body.
fn is_output(line: &str) -> bool {
    let is_json_body =
        line.starts_with(['{', '[']) && !line.contains("connect") && !line.contains("time_");
    !is_json_body && !line.contains("%{") && !line.starts_with("* ") && !line.starts_with("< ")
}

fn rows(text: &Text) -> Vec<Row> {
    let lines: Vec<_> = text.as_str().lines().filter(|line| is_output(line)).collect();
    let labels = Labels::of(&lines);
    let mut rows = Vec::new();
    let mut header = Vec::new();
    for words in lines.into_iter().map(words) {
        if words.iter().all(|word| number(word).is_none()) {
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
    rows.pop_if(|last| header.is_empty() && last.times().next().is_none());
    if rows.is_empty() { rows_by_format(&labels, text) } else { rows }
}

/// Any line may be a command without its prompt.
fn commands(text: &Text) -> impl Iterator<Item = &str> {
    text.commands.iter().map(|(_, command)| command.as_str()).chain(text.as_str().lines())
}

/// Numbers without known labels stand in the order of the variables in the command.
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

/// A field that the last row has already begins the next row.
fn read_labelled(words: &[&str], labels: &Labels, rows: &mut Vec<Row>, text: &Text) {
    let mut start = 0;
    for (index, word) in words.iter().enumerate() {
        let Some((number, unit)) = number(word) else { continue };
        let label = &words[std::mem::replace(&mut start, index + 1)..index];
        let Some(last) = label.last() else { continue };
        let is_plain_size = last.eq_ignore_ascii_case("size") && is_size_of_body(&label.concat());
        let Some(field) =
            labels.field(&label.concat()).or(is_plain_size.then_some("size_download"))
        else {
            continue;
        };
        let unit = words.get(index + 1).filter(|_| unit.is_empty()).unwrap_or(&unit);
        let mut row = rows.pop_if(|row| row.get(field).is_none()).unwrap_or_default();
        text.mark(last, field);
        row.set(field, (number, unit), text.mark(word, field));
        rows.push(row);
    }
}

/// A row with more or fewer cells than the header stays empty, because its values may have shifted.
fn table_row(header: &[Option<&'static str>], cells: &[&str], text: &Text) -> Row {
    let mut row = Row::default();
    for (field, cell) in header.iter().zip(cells).filter(|_| header.len() == cells.len()) {
        if let Some((field, number)) = field.zip(number(cell)) {
            row.set(field, number, text.mark(cell, field));
        }
    }
    row
}

pub fn has_times(text: &str) -> bool {
    let has_two = |row: &Row| {
        row.get("time_starttransfer").or(row.get("time_namelookup")).and(row.get("time_connect"))
    };
    rows(&Text::new(text, "")).iter().any(|row| has_two(row).or(row.wait()).is_some())
}

/// Whether a line has only rising numbers with as many decimals as curl prints. The command may
/// name them.
pub fn has_bare_times(line: &str) -> bool {
    let time = |word: &str| {
        number(word)
            .filter(|_| word.split_once(['.', ',']).is_some_and(|it| matches!(it.1.len(), 3 | 6)))
            .map(|it| it.0)
    };
    let times: Option<Vec<_>> = words(line)
        .into_iter()
        .filter(|word| word.contains(char::is_alphanumeric))
        .map(time)
        .collect();
    times.is_some_and(|times| times.len() > 2 && times.is_sorted())
}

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
    let (head, advice) = explanation(if !is_zero("time_starttransfer") && !is_zero("http_code") {
        return None;
    } else if is_zero("time_connect") && is_zero("time_namelookup") {
        "no address"
    } else if is_zero("time_connect") {
        "no connection"
    } else if is_zero("time_appconnect") && is_zero("time_pretransfer") {
        "no TLS"
    } else {
        "no answer"
    })?;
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

fn request(row: &Row, has_body: bool) -> Result<Request, Box<Finding>> {
    failure(row).map_or(Ok(()), Err)?;
    let fields = [
        "time_queue",
        "time_namelookup",
        "time_connect",
        "time_appconnect",
        "time_starttransfer",
        "time_total",
    ];

    let [_, dns, connect, tls, first_byte, total] = fields.map(|field| row.get(field));
    let has_body = has_body || row.get("size_upload") > Some(0.0);
    let awaits_continue = has_body && row.wait().is_some_and(|wait| CONTINUE_MS.contains(&wait));
    let Some((connect, total)) = connect.zip(total.or(first_byte)) else {
        return Err(wait_alone(row, awaits_continue)
            .unwrap_or(Finding::risk("A time is missing or is no number.").check(ALL_TIMES))
            .into());
    };
    let is_quic = row.get("http_version") == Some(3.0);
    let ready = connect.max(tls.unwrap_or(0.0)).max(dns.unwrap_or(0.0));
    let resolved = dns.unwrap_or(0.0);
    let connected = if is_quic || connect == 0.0 { ready } else { connect };
    let first = first_byte.unwrap_or(total);
    if let Some(time) = row.get("time_redirect").filter(|time| *time > 0.0) {
        let finding = Finding::risk(format!("Redirects took {} of {}.", ms(time), ms(total)))
            .quoting(row.at("time_redirect"));
        let reason = format!(
            "The other times add up several requests, such as {} until they were connected.",
            ms(connect)
        );
        return Err(finding.because(reason).check("Measure the final address, without -L.").into());
    }

    if ![resolved, connected, tls.filter(|it| *it > 0.0).unwrap_or(ready), first, total].is_sorted()
    {
        return Err(Finding::risk(
            "The times do not rise from DNS to the total, although curl counts each from the \
             start.",
        )
        .check(ALL_TIMES)
        .into());
    }

    // With a body to send, many versions of curl stop this clock when the upload begins, or at “100
    // Continue”.
    let is_instant = row.get("time_pretransfer").is_some_and(|asked| first - asked < INSTANT_MS);
    let has_upload = has_body || is_instant;
    let is_undivided = first_byte.is_none() || (has_upload && total - first > first - ready);
    let answered = if is_undivided { total } else { first };
    let is_reused =
        (connect == 0.0 && !is_quic) || (connected == resolved && connected < REUSED_MS);
    let [queue_at, dns_at, connect_at, tls_at, first_at, total_at] =
        fields.map(|field| row.at(field));
    Ok(Request {
        cells: [
            queue_at,
            dns_at,
            connect_at,
            tls_at,
            if is_undivided { total_at } else { first_at },
            total_at,
        ],
        dns,
        connect: connected - resolved,
        tls: tls.map(|_| ready - connected),
        wait: answered - ready,
        download: total - answered,
        bytes: row.get("size_download"),
        is_quic,
        is_undivided,
        awaits_continue,
        open_trip: is_reused.then_some(answered - ready),
        ..Request::default()
    })
}

pub fn read(text: &Text) -> Result<Requests, String> {
    if text.as_str().len() > MOST_BYTES {
        return Err(format!(
            "This is no HAR file, and curl’s times are read only up to 1 MB. {ADVICE}"
        ));
    }

    let mut rows = rows(text);
    let times = || rows.iter().flat_map(Row::times);
    let are_whole = times().all(|(_, at)| text.at(at).parse::<u32>().is_ok());
    let is_in_microseconds = are_whole && times().any(|(time, _)| time >= HOUR_MS);
    if is_in_microseconds {
        let cells = rows.iter_mut().flat_map(|row| &mut row.0).filter(|(field, _)| is_time(field));
        cells.for_each(|(_, (time, _))| *time /= 1e6);
    }

    if rows.is_empty() {
        return Err(format!("No time with a name such as time_connect was found. {ADVICE}"));
    } else if rows
        .iter()
        .any(|row| row.get("time_connect").or(row.wait()).is_none() || row.times().count() == 1)
    {
        return Err(format!(
            "A time such as time_connect or time_total is missing, or stands twice. {ADVICE}"
        ));
    } else if rows.iter().flat_map(Row::times).any(|(time, _)| !(0.0..HOUR_MS).contains(&time)) {
        return Err("A time is negative or longer than an hour. Times must be in seconds.".into());
    }

    let has_body = commands(text).any(|line| line.contains("curl") && sends_body(line));
    let mut all = Requests { count: rows.len(), is_in_microseconds, ..Requests::default() };
    for (number, row) in (1..).zip(&rows) {
        match request(row, has_body) {
            Ok(request) => all.answered.push(Request { number, ..request }),
            Err(why) => all.unusable.push(why.on(row.times().map(|(_, at)| at))),
        }
        all.statuses.extend(
            row.get("http_code")
                .filter(|it| *it > 0.0)
                .map(|it| (number, it as u32, row.at("http_code"))),
        );
    }

    let logged = text
        .lines()
        .filter_map(|line| Some((status_line(line.text.trim_start_matches("< "))?, line)))
        .last();
    if let Some((status, line)) = logged.filter(|_| rows.len() == 1 && all.statuses.is_empty()) {
        all.statuses.push((1, status.into(), line.mark(line.text, "http_code")));
    }

    let error = text.lines().find(|it| {
        it.text.contains("curl: (") || it.text.replace(' ', "").contains("\"errormsg\":\"")
    });
    all.curls_error = error.map(|line| line.mark(line.text, "errormsg"));
    all.played = slowest(all.answered.iter().filter(|it| it.open_trip.is_none())).copied();
    Ok(all)
}
