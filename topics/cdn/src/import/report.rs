//! Reads the headers in which caches report what they did with a request, such as
//! `X-Cache: Hit from cloudfront` or `Cache-Status: Edge; fwd=miss; stored`. One header can list
//! several caches, here called *layers*.

use super::lifetime::quote;
use crate::model::Headers;
use explainer::words::shortened;

/// Senders that name themselves in the value of the header.
const NAMED: [&str; 4] = ["CloudFront", "Akamai", "Netlify", "Next.js"];
const MAX_HOST_LENGTH: usize = 40;
pub const UNNAMED: &str = "Your cache";
const CDN: &str = "Your CDN";
pub const APPLICATION: &str = "Your application’s cache";
/// Status headers with their senders. Those that are usually nearest to the user come first.
const SENDERS: [(&str, &str); 18] = [
    ("cf-cache-status", "Cloudflare"),
    ("akamai-cache-status", "Akamai"),
    ("cdn-cache", CDN),
    ("x-77-cache", "CDN77"),
    ("x-sucuri-cache", "Sucuri"),
    ("x-cache", UNNAMED),
    ("x-cache-remote", "The parent cache"),
    ("cache-status", UNNAMED),
    ("x-vercel-cache", "Vercel"),
    ("x-now-cache", "Vercel"),
    ("x-cache-status", UNNAMED),
    ("x-proxy-cache", "Your proxy"),
    ("x-varnish-cache", "Varnish"),
    ("x-litespeed-cache", "LiteSpeed"),
    ("x-nextjs-cache", "Next.js"),
    ("x-drupal-cache", APPLICATION),
    ("x-drupal-dynamic-cache", APPLICATION),
    ("x-rack-cache", APPLICATION),
];
/// Headers that show which CDN has sent `X-Cache`.
const SIGNATURES: [(&str, &str); 3] = [
    ("x-amz-cf-id", "CloudFront"),
    ("x-azure-ref", "Azure Front Door"),
    ("x-fastly-request-id", "Fastly"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Stale,
    Hit,
    Revalidated,
    Expired,
    /// The request asked for a new copy.
    Reloaded,
    OtherVariant,
    Stored,
    Miss,
    Bypassed,
    /// Cloudflare's `DYNAMIC`.
    Ineligible,
    Disabled,
    Generated,
    Error,
    Unknown,
}

/// Whole status words, without punctuation and `TCP_`. The topic's README names their sources.
const WORDS: [(&[&str], Outcome); 11] = [
    (&["confignocache"], Outcome::Disabled),
    (&["pass", "bypass", "privatenostore", "uncacheable", "notcacheable"], Outcome::Bypassed),
    (&["dynamic"], Outcome::Ineligible),
    (&["clientrefreshmiss"], Outcome::Reloaded),
    (&["stale", "hitstale", "updating", "refreshfailhit", "refreshfailold"], Outcome::Stale),
    (&["refreshhit", "revalidated", "refreshunmodified"], Outcome::Revalidated),
    (&["expired", "refreshmiss", "refreshmodified"], Outcome::Expired),
    (&["miss"], Outcome::Miss),
    (
        &["hit", "memhit", "imshit", "negativehit", "remotehit", "originshieldhit", "prerender"],
        Outcome::Hit,
    ),
    (&["error", "denied", "limitexceeded", "capacityexceeded", "refreshfailerr"], Outcome::Error),
    (
        &[
            "constructed",
            "redirect",
            "noneunknown",
            "functiongeneratedresponse",
            "lambdageneratedresponse",
        ],
        Outcome::Generated,
    ),
];

impl Outcome {
    pub fn is_copy(self) -> bool {
        matches!(self, Outcome::Stale | Outcome::Hit | Outcome::Revalidated)
    }

    /// Reads a free-form status in lower case, such as `tcp_mem_hit from host`.
    fn of_words(layer: &str) -> Outcome {
        // A host name or a negated word is no status.
        let words = layer
            .split([' ', '=', ';', ':', '('])
            .take_while(|word| !["from", "no", "not"].contains(word));
        let letters = |word: &str| {
            word.trim_start_matches("tcp").replace(|c: char| !c.is_ascii_alphabetic(), "")
        };
        let words: Vec<_> = words.map(letters).collect();
        let has = |status: &str| words.iter().any(|word| word == status);
        if has("hit") && has("miss") {
            return Outcome::Unknown;
        }
        let row = WORDS.iter().find(|(statuses, _)| statuses.iter().any(|status| has(status)));
        row.map_or(Outcome::Unknown, |(_, outcome)| *outcome)
    }

    /// Reads the parameters of a cache in `Cache-Status`, by RFC 9211.
    fn of_parameters(parameters: &str) -> Outcome {
        // A parameter without a value is true, which structured fields write as `?1`.
        let value = |name: &str| {
            parameters.split(';').map(str::trim).find_map(|parameter| {
                let (key, value) = parameter.split_once('=').unwrap_or((parameter, "?1"));
                (key == name).then_some(value)
            })
        };
        let is_set = |name| value(name) == Some("?1");
        match value("fwd") {
            Some("stale") if is_set("hit") => Outcome::Stale,
            None if is_set("hit") && value("ttl").is_some_and(|ttl| ttl.starts_with('-')) => {
                Outcome::Stale
            }
            None if is_set("hit") => Outcome::Hit,
            Some("stale") if value("fwd-status") == Some("304") => Outcome::Revalidated,
            Some("stale") => Outcome::Expired,
            Some("bypass" | "method") => Outcome::Bypassed,
            Some("request") => Outcome::Reloaded,
            Some("vary-miss") => Outcome::OtherVariant,
            Some("miss" | "uri-miss" | "partial") if is_set("stored") => Outcome::Stored,
            Some("miss" | "uri-miss" | "partial") => Outcome::Miss,
            _ => Outcome::Unknown,
        }
    }
}

/// What one cache says that it did.
pub struct Report {
    pub header: String,
    pub sender: &'static str,
    pub outcome: Outcome,
    /// The header, for quoting.
    pub evidence: String,
    /// The name after “from”, unless it names a known CDN.
    pub host: Option<String>,
}

pub fn is_status_header(name: &str) -> bool {
    let endings = ["-cache", "cache-status", "cachestatus", "-cached", "-cache-result"];
    (name != "no-cache" && endings.iter().any(|end| name.ends_with(end)))
        || name == "x-cache-remote"
}

/// Reads one cache's part of the header `name`. `signer` is the CDN that other headers reveal.
fn layer(name: &str, part: &str, sender: &'static str, signer: Option<&'static str>) -> Report {
    let lower = part.to_ascii_lowercase();
    let outside_quotes: String = lower.split('"').step_by(2).collect();
    let outcome = if name == "cache-status"
        && let Some((_, parameters)) = outside_quotes.split_once(';')
    {
        Outcome::of_parameters(parameters)
    } else if sender == "Vercel" && outside_quotes == "revalidated" {
        // Vercel uses this word after it has deleted a copy and fetched a new one.
        Outcome::Expired
    } else {
        Outcome::of_words(&outside_quotes)
    };

    let named = NAMED.into_iter().find(|cdn| lower.contains(&cdn.to_ascii_lowercase()));
    let (sender, host) = match (named, part.split_once(" from ")) {
        (Some(cdn), _) => (cdn, None),
        (None, Some((_, host))) => (sender, Some(shortened(host, MAX_HOST_LENGTH))),
        (None, None) => (signer.unwrap_or(sender), None),
    };
    Report { header: name.into(), sender, outcome, evidence: quote(name, part), host }
}

/// The caches that a header lists, the nearest first. Each has appended its status to those that it
/// received.
fn layers(headers: &Headers, name: &str, sender: &'static str) -> Vec<Report> {
    let value = headers.all(name).collect::<Vec<_>>().join(", ");
    let mut is_quoted = false;
    let parts = value.split(|c| {
        is_quoted ^= c == '"';
        c == ',' && !is_quoted
    });
    let signer = SIGNATURES
        .iter()
        .find(|(header, _)| name == "x-cache" && headers.has(header))
        .map(|(_, cdn)| *cdn);
    let mut reports: Vec<_> = parts.map(|part| layer(name, part.trim(), sender, signer)).collect();

    // An unknown status is reported only if there is nothing better.
    let is_understood = |report: &Report| report.outcome != Outcome::Unknown;
    if reports.iter().any(is_understood) {
        reports.retain(is_understood);
    } else {
        reports.truncate(1);
    }
    reports.reverse();
    // A framework's cache is behind the CDN, wherever the list has it.
    reports.sort_by_key(|report| report.sender == "Next.js");
    reports
}

/// Reads the headers that have another main purpose, but also tell a hit from a miss.
fn indirect_report((name, value): (&str, &str)) -> Option<Report> {
    let (sender, outcome, value) = match name {
        "server-timing" => {
            let metric = value.split(',').find(|metric| metric.contains("cdn-cache"))?;
            (CDN, Outcome::of_words(&metric.to_ascii_lowercase()), metric.trim())
        }
        // A hit has the number of this request, and the number of the request that filled the
        // cache.
        "x-varnish" if value.split(',').any(|ids| ids.trim().contains(' ')) => {
            ("Varnish", Outcome::Hit, value)
        }
        "x-varnish" => ("Varnish", Outcome::Miss, value),
        _ => return None,
    };
    Some(Report { header: name.into(), sender, outcome, evidence: quote(name, value), host: None })
}

/// The reports of all caches, the one nearest to the user first.
pub fn reports(headers: &Headers) -> Vec<Report> {
    let mut senders: Vec<_> = SENDERS.into_iter().filter(|(name, _)| headers.has(name)).collect();
    for (name, _) in headers.iter().filter(|(name, _)| is_status_header(name)) {
        if senders.iter().all(|(known, _)| *known != name) {
            let is_of_application =
                ["page-cache", "wp-", "magento"].iter().any(|part| name.contains(part));
            senders.push((name, if is_of_application { APPLICATION } else { UNNAMED }));
        }
    }
    if senders.is_empty() {
        return headers.iter().filter_map(indirect_report).collect();
    }
    senders.into_iter().flat_map(|(name, sender)| layers(headers, name, sender)).collect()
}
