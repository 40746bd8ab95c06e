//! Reads the timings of requests from a HAR file, the JSON log that a browser's network tab saves.
//!
//! ```text
//! {"log": {"entries": [{"time": 150, "timings": {"connect": 20, "wait": 130}}]}}
//! ```
//!
//! The types below name all that is read. Addresses, headers, cookies and bodies are skipped.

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
    let start: String = json.chars().filter(|c| !c.is_whitespace()).take(START.len()).collect();
    let is_har =
        start == START && (json.contains("\"creator\"") || json.contains("\"startedDateTime\""));
    is_har.then_some(json)
}

/// Marks each `timings` object in the paste, and returns where its phases are. A plain search for
/// `"timings"` is enough, because within a JSON string the quotes would be escaped.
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
    /// `None` unless the request was answered. `total_is_sound` says whether `time` can be trusted.
    fn request(&self, total_is_sound: bool) -> Option<Request> {
        let Phases { blocked, dns, connect, ssl, send, wait, receive } = *self.timings.as_ref()?;
        let times = [blocked, dns, connect, ssl, send, wait, receive]
            .map(|time| time.unwrap_or(0.0).max(0.0));
        let [queued, dns, connect, tls, send, wait, download] = times;
        let sum: f64 = times.iter().sum();
        let is_answered = wait > 0.0 && sum < HOUR_MS && self.response.status != Some(0.0);
        if !is_answered {
            return None;
        }

        // By the specification, `connect` includes `ssl`. Some writers keep them apart, which their
        // total reveals.
        let is_apart = tls > connect
            || (total_is_sound && self.time.is_some_and(|total| (total - sum).abs() < tls / 2.0));
        let handshakes = if is_apart { connect + tls } else { connect };

        let version = self.response.http_version.as_deref().unwrap_or("").to_ascii_lowercase();
        let is_quic = version.starts_with("h3") || version.starts_with("http/3");
        let tls = if is_quic { 0.0 } else { tls };
        let sizes = [self.response.transfer_size, self.response.body_size];
        Some(Request {
            queued: Some(queued),
            dns: Some(dns),
            connect: handshakes - tls,
            tls: ssl.map(|_| tls),
            wait: send + wait,
            download,
            bytes: sizes.into_iter().flatten().find(|size| *size >= 0.0),
            is_quic,
            ..Request::default()
        })
    }
}

/// Words a parse error. The parser's own message may quote the file, and with it a secret.
fn error_message(error: &serde_json::Error, json: &str, text: &Text) -> String {
    if error.is_eof() {
        return "The HAR file is cut off. Drop the whole file here.".to_string();
    }
    let line = error.line() + text.span(json).line as usize - 1;
    format!("Line {line} is not valid in a HAR file. Export the file again.")
}

/// `json` is the part of `text` that `start` has found.
pub fn read(json: &str, text: &Text) -> Result<Requests, String> {
    let file = File::deserialize(&mut serde_json::Deserializer::from_str(json))
        .map_err(|error| error_message(&error, json, text))?;

    let Log { creator, entries } = file.log;
    // Playwright's total counts TLS twice.
    let total_is_sound =
        creator.and_then(|creator| creator.name).is_none_or(|name| name != "Playwright");
    let mut places = mark_timings(json, text).into_iter();
    let mut requests = Requests { count: entries.len(), ..Requests::default() };
    for (number, entry) in (1..).zip(&entries) {
        let cells = entry.timings.as_ref().and_then(|_| places.next()).unwrap_or_default();
        if let Some(request) = entry.request(total_is_sound) {
            requests.answered.push(Request { number, cells, ..request });
        }
        if let Some(status) = entry.response.status {
            let at = cells.into_iter().max().unwrap_or_default();
            requests.statuses.push((number, status as u32, at));
        }
    }

    let slowest = *slowest(&requests.answered).ok_or(
        "No request in this HAR file has both an answer and timings. Record it again without the \
         cache; in Playwright, use the mode “full”.",
    )?;

    // Simulate the first request that opened a connection. If none did, take the slowest, with the
    // shortest wait as its round trip. Answers without bytes came from the cache, and do not count.
    let from_network = requests.answered.iter().filter(|request| request.bytes != Some(0.0));
    let shortest_wait = from_network.map(|request| request.wait).fold(slowest.wait, f64::min);
    let reused = Request { reused_rtt: Some(shortest_wait), ..slowest };
    let opening = requests.answered.iter().copied().find(|request| request.handshakes() > 0.0);
    requests.played = Some(opening.unwrap_or(reused));
    Ok(requests)
}
