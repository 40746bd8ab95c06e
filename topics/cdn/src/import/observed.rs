//! Says what happened to this one request, by its status, its `Age` and the reports of caches.
//!
//! A *report* is what one cache has said in a header such as `X-Cache: HIT`; reports are ordered
//! from the user to the origin. Each public function is a rule, which returns a finding if it has
//! something to say about the last response of the paste.

use super::exchange::{Exchange, Responses};
use super::lifetime::{lacks_date, quote, span, why};
use super::report::{APPLICATION, Outcome, Report, UNNAMED, reports};
use super::targeted::{self, Policy, cdn_terms};
use crate::model::{Reason, Time};
use explainer::own_data::{Finding, Rank};

const MOST_REPORTS: usize = 5;
const FOLLOW: &str = "`curl -IL URL` follows it.";
const ASK_TWICE: &str =
    "`curl -sD - -o /dev/null URL`, run twice, shows whether a second GET is a hit.";
pub const ASK_ORIGIN: &str =
    "`curl -I --connect-to ::ORIGIN_HOST: URL` shows what the origin itself sends.";
pub const COMPARE_USERS: &str = "Ask the origin for the URL as two test users. If the content or \
                                 a cookie differs, it is personal.";
pub const CACHING_GUIDE: &str = "https://developer.mozilla.org/en-US/docs/Web/HTTP/Guides/Caching";
const CLOUDFLARE_RULE: &str =
    "https://developers.cloudflare.com/cache/how-to/cache-rules/examples/cache-everything/";
const LEAK: &str = "If the response is personal or needs a login, other users get it.";

/// What the status means, if the response is not the resource itself.
pub fn status(Responses { last: exchange, .. }: &Responses) -> Option<Finding> {
    if exchange.status.is_none() && exchange.response.has("location") {
        let finding = Finding::risk("Location suggests that this is a redirect, and not the page.");
        return Some(finding.check(FOLLOW).lesson("cdn/fresh.2").on_field("Location"));
    }
    let status = exchange.status?;
    if matches!(status, 200..300 | 304) {
        return None;
    }
    let is_challenge =
        ["cf-mitigated", "x-vercel-mitigated"].iter().any(|name| exchange.response.has(name));
    let in_browser = "The network panel of a browser that gets the page shows its headers.";
    let (kind, check) = if is_challenge {
        ("a challenge for bots", in_browser)
    } else {
        match status {
            101 => {
                let note = "Status 101 changes the protocol, and caches do not store that.";
                return Some(Finding::note(note));
            }
            300..=399 => ("a redirect", FOLLOW),
            405 | 501 if exchange.method.as_deref() != Some("GET") => (
                "a refusal of the method",
                "`curl -sD - -o /dev/null URL` sends GET, while -I sends HEAD.",
            ),
            401 | 403 | 407 => ("a refusal", in_browser),
            429 => ("a rate limit", "Retry-After, if it is sent, says when to ask again."),
            _ => ("an error", ASK_ORIGIN),
        }
    };
    let reason = if exchange.is_kept_indefinitely() {
        "It is permanent and gives no lifetime, so a browser may keep it indefinitely."
    } else {
        "It does not show how the page is cached."
    };
    let finding = Finding::risk(format!("This is {kind} with status {status}, and not the page."));
    Some(finding.because(reason).check(check).on(exchange.places_of("status")))
}

/// A sentence about what the cache at `index` did.
fn describe_report(reports: &[Report], index: usize, age: Option<Time>) -> String {
    let report = &reports[index];
    let old = match (report.outcome, age) {
        (Outcome::Hit | Outcome::Stale, Some(age)) => format!(" that is {} old", span(age)),
        _ => String::new(),
    };
    let action = match report.outcome {
        Outcome::Hit => "served a copy",
        Outcome::Stale => "served a stale copy",
        Outcome::Revalidated => "served an expired copy after the origin had confirmed it",
        Outcome::Expired => "had an expired copy, so it asked the origin again",
        Outcome::Reloaded => "did not use its copy, because the request asked for a new one",
        Outcome::OtherVariant => "had a copy only for other values of the headers in Vary",
        Outcome::Stored => "had no copy, and has stored this response",
        Outcome::Miss => "had no copy",
        Outcome::Bypassed => "did not cache this",
        Outcome::Ineligible => "did not cache this (DYNAMIC), whatever Cache-Control says",
        Outcome::Disabled => "is configured not to cache this route",
        Outcome::Generated => {
            "made this response itself, by a rule or a function, without its cache"
        }
        Outcome::Error => "reports an error, so this may be an error page or a fallback",
        Outcome::Unknown => "reports a status that is unknown here and not judged",
    };
    let subject = match report.sender {
        UNNAMED if index == 0 && reports.len() > 1 => "The nearest cache",
        APPLICATION => APPLICATION,
        sender if index > 0 && (sender == UNNAMED || sender == reports[index - 1].sender) => {
            "A cache further away"
        }
        sender => sender,
    };
    let host = report.host.as_ref().map(|host| format!(" ({host})")).unwrap_or_default();
    format!("{subject}{host} {action}{old}.")
}

/// Explains a copy that the headers do not allow.
pub fn unexpected_copy(Responses { last, reports, .. }: &Responses) -> Option<Finding> {
    // The header that shows a copy: the report of a plain hit in a CDN, or else `Age`.
    let evidence = match reports.iter().find(|report| report.outcome.is_copy()) {
        Some(report) if report.outcome == Outcome::Hit && report.sender != APPLICATION => {
            report.header.as_str()
        }
        None if last.age().is_some() => "age",
        _ => return None,
    };
    if !last.is_get_or_head() {
        return None;
    }
    let finding = judge_copy(last)?;
    Some(finding.on(last.places_of(evidence)).on(last.places_of("cache-control")))
}

/// What is wrong with a shared cache serving a copy of this response, if anything.
fn judge_copy(exchange: &Exchange) -> Option<Finding> {
    let shared = cdn_terms(exchange);
    if matches!(shared.reason, Reason::Private | Reason::NoStore | Reason::Authorization) {
        let finding = Finding::fault("A cache shares a copy that the headers forbid.")
            .because(format!("A rule of the cache overrides or rewrites them ({}).", why(&shared)))
            .check(COMPARE_USERS)
            .lesson("cdn/private.1")
            .decision(
                "Whether to take this path out of that rule, and then purge its copies.",
                "The origin then gets all those requests. But until then, a personal page \
                 reaches other users.",
                CACHING_GUIDE,
            );
        return Some(finding);
    }

    let oldest_allowed = shared.lifetime + shared.stale_while_revalidate;
    let is_overdue = shared.lifetime <= 0 || exchange.age().is_some_and(|age| age > oldest_allowed);
    if exchange.response.has("set-cookie") && !is_overdue {
        let finding = Finding::risk("The shared copy has Set-Cookie.")
            .because("Unless the cache adds that cookie itself, other users get it too.");
        return Some(finding.check(ASK_ORIGIN).lesson("cdn/private.1"));
    }

    let reason = if is_overdue && targeted::unjudged_header(exchange).is_some() {
        "It has a header of its own."
    } else if exchange.is_excerpt()
        || lacks_date(exchange, &shared)
        || leaves_lifetime_open(exchange)
    {
        // The paste does not show the lifetime, or the rule `no_lifetime` reports it.
        return None;
    } else if matches!(shared.reason, Reason::NoLifetime | Reason::Heuristic | Reason::Status) {
        "The response gives none."
    } else if is_overdue {
        "By these headers, it is stale, so a change at the origin may show late."
    } else {
        return None;
    };
    let finding = Finding::risk("The cache serves a copy by a lifetime of its own.");
    Some(finding.check(ASK_ORIGIN).because(reason))
}

fn lacks_lifetime(exchange: &Exchange) -> bool {
    matches!(cdn_terms(exchange).reason, Reason::NoLifetime | Reason::Heuristic)
}

/// Whether the paste is a complete, successful response without any lifetime.
fn leaves_lifetime_open(exchange: &Exchange) -> bool {
    let is_success = match exchange.status {
        Some(status) => status < 300,
        None => exchange.response.has("date"),
    };
    is_success && lacks_lifetime(exchange) && exchange.shows_lifetime()
}

pub fn no_lifetime(Responses { last, .. }: &Responses) -> Option<Finding> {
    if !leaves_lifetime_open(last) {
        return None;
    }
    let finding = Finding::risk("The response gives no lifetime, so each cache chooses its own.")
        .because("Some do not store it at all, and others serve an old version for days.")
        .check(COMPARE_USERS)
        .decision(
            "Whether to send Cache-Control with a short max-age, or with “private, no-cache” for \
             personal content.",
            format!("With max-age alone, caches share it, and no purge reaches browsers. {LEAK}"),
            CACHING_GUIDE,
        );
    Some(finding.lesson("cdn/fresh.7").on(last.places_of("status").chain(last.places_of("date"))))
}

/// The header that keeps a shared cache from reusing the response.
fn obstacle(exchange: &Exchange) -> Option<String> {
    let headers = &exchange.response;
    let shared = cdn_terms(exchange);
    let lacks_lifetime = lacks_lifetime(exchange);
    let senders: Vec<_> = reports(headers).iter().map(|report| report.sender).collect();
    let is_from = |sender| senders.contains(&sender);

    let forbids_reuse = shared.lifetime <= 0 && !lacks_lifetime && !lacks_date(exchange, &shared);
    if forbids_reuse {
        if shared.reason != Reason::Authorization
            && let Some(policy) = Policy::of(exchange)
        {
            return Some(format!("“{}”", policy.evidence));
        }
        if shared.reason == Reason::MaxAge && (is_from("Vercel") || is_from("Netlify")) {
            let cause = "a first request, or a missing lifetime for the CDN. This CDN sends \
                         max-age=0 also for what it caches";
            return Some(cause.into());
        }
        return Some(format!("that the headers allow a shared cache no reuse ({})", why(&shared)));
    }
    if headers.has("set-cookie") {
        return Some("Set-Cookie, because many caches store no response that sets a cookie".into());
    }

    let is_personal = |name: &&str| {
        name.eq_ignore_ascii_case("cookie") || name.eq_ignore_ascii_case("user-agent")
    };
    if senders != ["Cloudflare"]
        && let Some(name) = headers.vary().find(is_personal)
    {
        return Some(format!("Vary: {name}, which gives nearly every user a separate copy"));
    }
    let is_not_encoding = |name: &&str| !name.eq_ignore_ascii_case("accept-encoding");
    if is_from("Akamai")
        && let Some(name) = headers.vary().find(is_not_encoding)
    {
        return Some(format!(
            "Vary: {name}, because by default Akamai accepts only Accept-Encoding there"
        ));
    }
    if is_from("Varnish") && exchange.request.has("cookie") {
        return Some(
            "the request’s cookie, because by default Varnish passes such requests on".into(),
        );
    }

    let is_denial = |(name, value): &(&str, &str)| {
        name.ends_with("-cacheable") && value.to_ascii_lowercase().starts_with("no")
    };
    if let Some((name, value)) = headers.iter().find(is_denial) {
        return Some(format!("a rule of the cache ({})", quote(name, value)));
    }
    lacks_lifetime.then(|| "that the response gives no lifetime".into())
}

/// Adds to a finding why the cache served no fresh copy.
fn with_cause(
    finding: Finding,
    exchange: &Exchange,
    report: &Report,
    earlier: &[Exchange],
) -> Option<Finding> {
    let is_same_miss = |before: &Exchange| {
        let nearest = reports(&before.response).first().map(|report| report.outcome);
        before.status == exchange.status && nearest == Some(Outcome::Miss)
    };
    let is_repeated = earlier.last().is_some_and(is_same_miss);
    let risk = |cause: &str| {
        let reason = format!("{} {cause}", finding.reason);
        Finding { rank: Rank::Risk, ..finding }.because(reason.trim())
    };

    if report.outcome == Outcome::Ineligible {
        let finding = risk(
            "Either it does not cache this file type by default, as with HTML and JSON, or a rule \
             bypasses it.",
        );
        let choice = "Whether to add a cache rule for this path.";
        return Some(finding.check(COMPARE_USERS).decision(choice, LEAK, CLOUDFLARE_RULE));
    }
    if report.outcome == Outcome::Stale {
        return Some(risk("It is fetching a new one, or the origin fails.").check(ASK_ORIGIN));
    }

    // The other causes are read from the headers, which must be complete and apply to this cache.
    if exchange.is_excerpt() || report.sender == APPLICATION {
        return None;
    }
    Some(match (report.outcome, obstacle(exchange)) {
        (Outcome::Miss, Some(obstacle)) if lacks_lifetime(exchange) && !is_repeated => {
            risk(&format!("If the next request misses too, a likely cause is {obstacle}."))
                .check(ASK_TWICE)
        }
        (Outcome::Miss | Outcome::Bypassed, Some(obstacle)) => risk(&format!(
            "A likely cause is {obstacle}."
        ))
        .check(ASK_TWICE)
        .decision("Whether to let caches share it.", LEAK, CACHING_GUIDE),
        (Outcome::Bypassed, None) => risk(
            "The headers allow caching, so a rule, a cookie or Authorization is the likely cause.",
        )
        .check(ASK_TWICE),
        (Outcome::Miss, None) if is_repeated => {
            risk("The request before it missed too, although the headers allow caching.").check(
                "The cache’s log shows whether both had the same cache key, and reached the same \
                 server.",
            )
        }
        (Outcome::Miss, None) => {
            risk("The headers allow caching, and a first request always misses.").check(ASK_TWICE)
        }
        _ => return None,
    })
}

/// What the caches did, and why.
pub fn caching(Responses { last, earlier, reports, .. }: &Responses) -> Option<Finding> {
    let serving = reports.iter().position(|report| report.outcome.is_copy());
    let shows_copy = serving.is_some() || last.age().is_some();
    if !last.is_get_or_head() || (last.is_uncached_error_or_redirect() && !shows_copy) {
        return None;
    }

    // The reports of caches behind the one with the copy were stored with that copy.
    let reached = serving.map_or(reports.len(), |index| index + 1);
    let (current, outdated) = reports.split_at(reached.min(MOST_REPORTS));
    let mut sentences: Vec<_> =
        (0..current.len()).map(|index| describe_report(current, index, last.age())).collect();
    sentences.dedup();
    let unexplained_age = if serving.is_none() { last.age() } else { None };
    if let Some(age) = unexplained_age {
        let age = span(age);
        sentences.push(format!("By Age, a cache on the way served a copy that is {age} old."));
    }
    if let Some(next) = outdated.first() {
        sentences.push(format!("“{}” may be from an earlier request.", next.evidence));
    }
    let (head, rest) = sentences.split_first()?;
    let note = Finding::note(head).because(rest.join(" "));

    // A copy in a later layer shows that the headers are not the cause of a miss.
    let has_copy_behind = |report: &Report| {
        unexplained_age.is_some() || serving.is_some_and(|at| reports[at].header == report.header)
    };
    let finding = current
        .iter()
        .filter(|report| report.outcome != Outcome::Miss || !has_copy_behind(report))
        .find_map(|report| with_cause(note.clone(), last, report, earlier))
        .unwrap_or(note);
    let report_places = current.iter().flat_map(|report| last.places_of(&report.header));
    Some(finding.on(report_places).on(last.places_of("age")))
}
