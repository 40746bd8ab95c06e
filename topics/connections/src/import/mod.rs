//! Reads the timings of `curl -w` or of a HAR file. Only numbers are kept, as settings: no address,
//! header, cookie or body reaches the run, a link or a message.

mod curl;
mod har;
mod rules;

use crate::settings::{MAX_KILOBYTES, MAX_TRIP_MS, MAX_WORK_MS, Setting};
use explainer::own_data::{
    Finding, Fit, Import, Imported, InputMode, OwnData, Reading, Span, Text, judge,
};
use explainer::words::{count, quantity};

const FIELDS: &str = include_str!("fields.tsv");
const HOUR_MS: f64 = 3_600_000.0;
/// Within a shorter round trip, computing takes more of a handshake than travelling does.
const MIN_RELIABLE_TRIP_MS: f64 = 10.0;
/// A TLS handshake of this many round trips looks like TLS 1.2.
const TRIPS_OF_OLD_TLS: f64 = 1.8;

#[derive(Clone, Default)]
pub struct Timings;

impl OwnData for Timings {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[Import {
        key: "timings",
        kind: "timings",
        title: "Timings of a request",
        hint: "What curl -so /dev/null -w '%{json}' URL prints, curl’s times with their names, or \
               a HAR file of up to 64 MB. Only times and a size are kept, never an address, a \
               cookie or a token.",
        example: "time_namelookup: 0.012\n\
                  time_connect: 0.094\n\
                  time_appconnect: 0.183\n\
                  time_starttransfer: 0.305\n\
                  time_total: 0.478\n\
                  size_download: 84000\n",
        fit,
        fields: FIELDS,
        input_mode: InputMode::Whole,
        most_bytes: 64 << 20,
        read,
    }];
}

fn fit(text: &str) -> Fit {
    // Other explainers read HAR files too, and logs whose fields have the same labels as these
    // times.
    let has_times = curl::has_times(text);
    let is_verbose_curl = has_times && text.lines().any(|line| line.starts_with("< HTTP/"));
    let is_bare = text.trim().lines().next().is_some_and(curl::has_bare_times);
    Fit::Certain
        .only_if(is_verbose_curl)
        .max(Fit::Likely.only_if(has_times || har::start(text).is_some()))
        .max(Fit::Possible.only_if(is_bare))
}

#[derive(Clone, Copy, PartialEq)]
enum Phase {
    Queue,
    Dns,
    Connect,
    Tls,
    Wait,
    Download,
}

/// The phases of one request, in ms. `None`: the text does not say.
#[derive(Clone, Copy, Default)]
struct Request {
    /// Counted from 1.
    number: usize,
    /// Where the time of each `Phase` is in the pasted text.
    cells: [Span; 6],
    queued: Option<f64>,
    dns: Option<f64>,
    connect: f64,
    tls: Option<f64>,
    wait: f64,
    download: f64,
    bytes: Option<f64>,
    is_quic: bool,
    /// The wait cannot be separated from the transfer, so `wait` holds both.
    is_undivided: bool,
    /// Whether curl seems to have waited in vain for “100 Continue” before it sent the body.
    awaits_continue: bool,
    /// If the connection was open already: an estimate of the round trip, which no handshake shows.
    reused_rtt: Option<f64>,
}

#[derive(Default)]
struct Requests {
    count: usize,
    answered: Vec<Request>,
    /// The request that the simulation imitates.
    played: Option<Request>,
    /// The requests whose times cannot be used, each with the cause.
    unusable: Vec<Finding>,
    /// Each request's number and its status, which is 0 without an answer.
    statuses: Vec<(usize, u32, Span)>,
    is_in_microseconds: bool,
    /// The line in which curl reports an error.
    curls_error: Option<Span>,
}

fn slowest<'a>(requests: impl IntoIterator<Item = &'a Request>) -> Option<&'a Request> {
    requests.into_iter().max_by(|a, b| a.total().total_cmp(&b.total()))
}

fn read(text: &Text) -> Result<Reading, String> {
    let requests = match har::start(text.as_str()) {
        Some(json) => har::read(json, text)?,
        None => curl::read(text)?,
    };

    let findings = judge(&requests, rules::RULES);
    let status_check = if requests.statuses.is_empty() { None } else { Some("an error status") };
    let mut imported = Imported::new("Your timings", count(requests.count, "request"), findings)
        .checked_for([
            "requests without an answer",
            "a phase of half a second or more",
            "slow handshakes",
        ])
        .checked_for(status_check);

    if let Some(request) = requests.played {
        let (set, mut assumptions) = request.settings();
        if requests.count > 1 {
            assumptions.push(format!("It plays request {}", request.number));
        }
        imported.findings.push(Finding::limit(assumptions.join(". ") + "."));
        imported = imported.playing(Timings, set);
    }
    Ok(Reading::Done(imported))
}

fn ms(time: f64) -> String {
    format!("{} ms", quantity(time))
}

impl Request {
    fn handshakes(&self) -> f64 {
        self.connect + self.tls.unwrap_or(0.0)
    }

    fn total(&self) -> f64 {
        self.queued.unwrap_or(0.0)
            + self.dns.unwrap_or(0.0)
            + self.handshakes()
            + self.wait
            + self.download
    }

    /// Each phase with its time and its name in messages, in the order of `Phase`.
    fn phases(&self) -> [(Phase, f64, &'static str); 6] {
        let wait = if self.is_undivided {
            "the request with its answer"
        } else {
            "the wait for the first byte"
        };
        let connect = if self.dns.is_some() { "connecting" } else { "DNS with connecting" };
        [
            (Phase::Queue, self.queued.unwrap_or(0.0), "a stall in the browser"),
            (Phase::Dns, self.dns.unwrap_or(0.0), "DNS"),
            (Phase::Connect, self.connect, connect),
            (Phase::Tls, self.tls.unwrap_or(0.0), "TLS"),
            (Phase::Wait, self.wait, wait),
            (Phase::Download, self.download, "the transfer"),
        ]
    }

    fn time(&self, phase: Phase) -> f64 {
        let (_, time, _) = self.phases()[phase as usize];
        time
    }

    /// The settings of a simulation that resembles this request, and sentences that say what they
    /// assume.
    fn settings(&self) -> (Vec<(&'static str, String)>, Vec<String>) {
        // Connecting and waiting each take at least one round trip, so the shorter is closest.
        let shorter = if self.wait > 0.0 { self.connect.min(self.wait) } else { self.connect };
        let rtt = self.reused_rtt.unwrap_or(shorter);
        let tls = match self.tls.filter(|time| *time > 0.0) {
            None => "none",
            Some(time) if rtt >= MIN_RELIABLE_TRIP_MS && time >= TRIPS_OF_OLD_TLS * rtt => "1.2",
            Some(_) => "1.3",
        };

        let mut sentences = vec![format!(
            "The run takes {} as the round trip and the rest of the wait as the server’s work; it \
             leaves out DNS, and assumes 100 Mbit/s without loss",
            ms(rtt)
        )];
        if self.reused_rtt.is_some() {
            sentences.push(
                "No handshake is shown, so the shortest wait stands in for the round trip".into(),
            );
        }

        if tls == "1.2" {
            sentences.push(
                "TLS took about two round trips or more, so it is drawn as TLS 1.2; a repeated \
                 hello, large certificates or a busy machine look the same"
                    .into(),
            );
        }

        if self.bytes.is_none() {
            sentences.push("No size is given, so the run sends 1 kB".into());
        }
        let http = if self.is_quic { "3" } else { "2" };
        let fixed = [
            (Setting::Show, "page"),
            (Setting::Connection, if self.reused_rtt.is_some() { "kept" } else { "new" }),
            (Setting::Idle, "0"),
            (Setting::Tls, tls),
            (Setting::Http, http),
            (Setting::Files, "1"),
            (Setting::Lose, "0"),
            (Setting::Megabits, "100"),
            (Setting::Initial, "10"),
            (Setting::Buffer, "2000"),
            (Setting::Queue, "2000"),
            (Setting::Reading, "0"),
            (Setting::Span, "0"),
        ];

        let mut set = Vec::from(fixed.map(|(setting, value)| (setting.key(), value.to_string())));
        let measured = [
            (Setting::Rtt, rtt, 1, MAX_TRIP_MS, "ms for a round trip"),
            (Setting::Work, self.wait - rtt, 0, MAX_WORK_MS, "ms of work"),
            (Setting::Kilobytes, self.bytes.unwrap_or(0.0) / 1_000.0, 1, MAX_KILOBYTES, "kB"),
        ];
        for (setting, value, least, most, unit) in measured {
            let value = value.round() as i64;
            if value > most {
                sentences.push(format!("It shows at most {} {unit}", quantity(most as f64)));
            }
            set.push((setting.key(), value.clamp(least, most).to_string()));
        }
        (set, sentences)
    }
}
