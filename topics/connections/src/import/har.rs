//! A HAR file. These types name all that is read of it; addresses, headers, cookies and bodies are
//! skipped.

use super::{HOUR_MS, Request, Requests, slowest};
use explainer::own_data::{Span, Text};
use serde::Deserialize;

/// The member of `timings` for each `Phase`.
const PHASES: [&str; 6] = ["blocked", "dns", "connect", "ssl", "wait", "receive"];
const START: &str = "{\"log\":{";

#[derive(Deserialize)]
struct File {
    log: Log,
}

#[derive(Deserialize)]
struct Log {
    creator: Option<Creator>,
    entries: Vec<Entry>,
}

#[derive(Deserialize)]
struct Creator {
    name: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Entry {
    time: Option<f64>,
    timings: Option<Phases>,
    response: Response,
}

/// In ms; −1 if a phase did not take place.
#[derive(Default, Deserialize)]
struct Phases {
    blocked: Option<f64>,
    dns: Option<f64>,
    connect: Option<f64>,
    ssl: Option<f64>,
    send: Option<f64>,
    wait: Option<f64>,
    receive: Option<f64>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Response {
    status: Option<f64>,
    http_version: Option<String>,
    body_size: Option<f64>,
    #[serde(rename = "_transferSize")]
    transfer_size: Option<f64>,
}

/// The text from the start of the HAR file on, if it has one.
pub fn start(text: &str) -> Option<&str> {
    let json = &text[text.find('{')?..];
    let start: String = json.chars().filter(|it| !it.is_whitespace()).take(START.len()).collect();
    (start == START && (json.contains("\"creator\"") || json.contains("\"startedDateTime\"")))
        .then_some(json)
}

/// Marks each `timings` object, and returns the cells of its phases. Within a string, these quotes
/// would be escaped.
fn mark_timings(json: &str, text: &Text) -> Vec<[Span; 6]> {
    let objects =
        json.split("\"timings\"").skip(1).filter(|rest| rest.trim_start().starts_with(':'));
    let mark = |rest: &str| {
        let mut cells = [Span::default(); 6];
        for member in rest.split('}').next().unwrap_or_default().split(['{', ',']) {
            let name = member.split('"').nth(1).unwrap_or_default();
            let at = text.mark(member, name);
            if let Some(phase) = PHASES.iter().position(|known| *known == name) {
                cells[phase] = at;
            }
        }
        cells
    };
    objects.map(mark).collect()
}

impl Entry {
    /// `None` unless the request was answered.
    fn request(&self, total_is_sound: bool) -> Option<Request> {
        let Phases { blocked, dns, connect, ssl, send, wait, receive } = *self.timings.as_ref()?;
        let times = [blocked, dns, connect, ssl, send, wait, receive]
            .map(|time| time.unwrap_or(0.0).max(0.0));
        let [queued, dns, connect, tls, send, wait, download] = times;
        let sum: f64 = times.iter().sum();

        // By the specification, `connect` includes `ssl`. Some writers keep them apart, which their
        // total reveals.
        let is_apart = tls > connect
            || (total_is_sound && self.time.is_some_and(|total| (total - sum).abs() < tls / 2.0));
        let handshakes = if is_apart { connect + tls } else { connect };
        let version = self.response.http_version.as_deref().unwrap_or("").to_ascii_lowercase();
        let is_quic = version.starts_with("h3") || version.starts_with("http/3");
        let tls = if is_quic { 0.0 } else { tls };
        (wait > 0.0 && sum < HOUR_MS && self.response.status != Some(0.0)).then(|| Request {
            queued: Some(queued),
            dns: Some(dns),
            connect: handshakes - tls,
            tls: ssl.map(|_| tls),
            wait: send + wait,
            download,
            bytes: [self.response.transfer_size, self.response.body_size]
                .into_iter()
                .flatten()
                .find(|it| *it >= 0.0),
            is_quic,
            ..Request::default()
        })
    }
}

pub fn read(json: &str, text: &Text) -> Result<Requests, String> {
    // The parser's own message may quote the file, and with it a secret.
    let file =
        File::deserialize(&mut serde_json::Deserializer::from_str(json)).map_err(|error| {
            match error.is_eof() {
                true => "The HAR file is cut off. Drop the whole file here.".to_string(),
                false => format!(
                    "Line {} is not valid in a HAR file. Export the file again.",
                    error.line() + text.span(json).line as usize - 1
                ),
            }
        })?;

    let Log { creator, entries } = file.log;
    // Playwright's total counts TLS twice.
    let total_is_sound = creator.and_then(|it| it.name).is_none_or(|name| name != "Playwright");
    let mut places = mark_timings(json, text).into_iter();
    let mut all = Requests { count: entries.len(), ..Requests::default() };
    for (number, entry) in (1..).zip(&entries) {
        let cells = entry.timings.as_ref().and_then(|_| places.next()).unwrap_or_default();
        all.answered.extend(entry.request(total_is_sound).map(|request| Request {
            number,
            cells,
            ..request
        }));
        let at = cells.into_iter().max().unwrap_or_default();
        all.statuses.extend(entry.response.status.map(|status| (number, status as u32, at)));
    }

    let slowest = *slowest(&all.answered).ok_or(
        "No request in this HAR file has both an answer and timings. Record it again without the \
         cache; in Playwright, use the mode “full”.",
    )?;
    // An answer from the browser's cache has no bytes.
    let waits = all.answered.iter().filter(|it| it.bytes != Some(0.0)).map(|it| it.wait);
    let reused = Request { open_trip: Some(waits.fold(slowest.wait, f64::min)), ..slowest };
    all.played = all.answered.iter().copied().find(|it| it.handshakes() > 0.0).or(Some(reused));
    Ok(all)
}
