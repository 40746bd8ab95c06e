//! Says what happened to this one request, by its status, its `Age` and the reports of caches.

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
    let status = exchange.status.filter(|status| !(200..300).contains(status) && *status != 304)?;
    let is_challenge =
        ["cf-mitigated", "x-vercel-mitigated"].iter().any(|name| exchange.response.has(name));
    let in_browser = "The network panel of a browser that gets the page shows its headers.";
    let (kind, check) = match status {
        _ if is_challenge => ("a challenge for bots", in_browser),
        101 => {
            return Some(Finding::note(
                "Status 101 changes the protocol, and caches do not store that.",
            ));
        }
        300..=399 => ("a redirect", FOLLOW),
        405 | 501 if exchange.method.as_deref() != Some("GET") => (
            "a refusal of the method",
            "`curl -sD - -o /dev/null URL` sends GET, while -I sends HEAD.",
        ),
        401 | 403 | 407 => ("a refusal", in_browser),
        429 => ("a rate limit", "Retry-After, if it is sent, says when to ask again."),
        _ => ("an error", ASK_ORIGIN),
    };
    let reason = if exchange.is_kept_indefinitely() {
        "It is permanent and gives no lifetime, so a browser may keep it indefinitely."
    } else {
        "It does not show how the page is cached."
    };
    let finding = Finding::risk(format!("This is {kind} with status {status}, and not the page."));
    Some(finding.because(reason).check(check).on(exchange.cells("status")))
}

fn deed(all: &[Report], index: usize, age: Option<Time>) -> String {
    let report = &all[index];
    let age = age.filter(|_| matches!(report.outcome, Outcome::Hit | Outcome::Stale));
    let old = age.map(|age| format!(" that is {} old", span(age))).unwrap_or_default();
    let deed = match report.outcome {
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
        UNNAMED if index == 0 && all.len() > 1 => "The nearest cache",
        APPLICATION => APPLICATION,
        sender if index > 0 && (sender == UNNAMED || sender == all[index - 1].sender) => {
            "A cache further away"
        }
        sender => sender,
    };
    let host = report.host.as_ref().map(|host| format!(" ({host})")).unwrap_or_default();
    format!("{subject}{host} {deed}{old}.")
}

/// Explains a copy that the headers do not allow.
pub fn unexpected_copy(Responses { last, reports, .. }: &Responses) -> Option<Finding> {
    let header = match reports.iter().find(|report| report.outcome.is_copy()) {
        Some(report) => (report.outcome == Outcome::Hit && report.sender != APPLICATION)
            .then_some(&*report.header)?,
        None => last.age().map(|_| "age")?,
    };
    let shared = cdn_terms(last);
    let is_overdue =
        shared.lifetime <= 0 || last.age() > Some(shared.lifetime + shared.stale_while_revalidate);
    let own_lifetime =
        Finding::risk("The cache serves a copy by a lifetime of its own.").check(ASK_ORIGIN);
    let finding = match shared.reason {
        _ if !last.is_read() => return None,
        Reason::Private | Reason::NoStore | Reason::Authorization => {
            Finding::fault("A cache shares a copy that the headers forbid.")
                .because(format!(
                    "A rule of the cache overrides or rewrites them ({}).",
                    why(&shared)
                ))
                .check(COMPARE_USERS)
                .lesson("cdn/private.1")
                .decision(
                    "Whether to take this path out of that rule, and then purge its copies.",
                    "The origin then gets all those requests. But until then, a personal page \
                     reaches other users.",
                    CACHING_GUIDE,
                )
        }
        _ if last.response.has("set-cookie") && !is_overdue => {
            Finding::risk("The shared copy has Set-Cookie.")
                .because("Unless the cache adds that cookie itself, other users get it too.")
                .check(ASK_ORIGIN)
                .lesson("cdn/private.1")
        }
        _ if is_overdue && targeted::unjudged(last).is_some() => {
            own_lifetime.because("It has a header of its own.")
        }
        _ if last.is_excerpt() || lacks_date(last, &shared) || leaves_lifetime_open(last) => {
            return None;
        }
        Reason::NoLifetime | Reason::Heuristic | Reason::Status => {
            own_lifetime.because("The response gives none.")
        }
        _ if !is_overdue => return None,
        _ => own_lifetime
            .because("By these headers, it is stale, so a change at the origin may show late."),
    };
    Some(finding.on(last.cells(header)).on(last.cells("cache-control")))
}

fn lacks_lifetime(exchange: &Exchange) -> bool {
    matches!(cdn_terms(exchange).reason, Reason::NoLifetime | Reason::Heuristic)
}

fn leaves_lifetime_open(exchange: &Exchange) -> bool {
    lacks_lifetime(exchange)
        && exchange.shows_lifetime()
        && exchange.status.map_or(exchange.response.has("date"), |it| it < 300)
}

pub fn no_lifetime(Responses { last, .. }: &Responses) -> Option<Finding> {
    let finding = Finding::risk("The response gives no lifetime, so each cache chooses its own.")
        .because("Some do not store it at all, and others serve an old version for days.")
        .check(COMPARE_USERS)
        .decision(
            "Whether to send Cache-Control with a short max-age, or with “private, no-cache” for \
             personal content.",
            format!("With max-age alone, caches share it, and no purge reaches browsers. {LEAK}"),
            CACHING_GUIDE,
        );
    leaves_lifetime_open(last)
        .then(|| finding.lesson("cdn/fresh.7").on(last.cells("status").chain(last.cells("date"))))
}

/// The header that keeps a shared cache from reusing the response.
fn obstacle(exchange: &Exchange) -> Option<String> {
    let headers = &exchange.response;
    let shared = cdn_terms(exchange);
    let is_personal =
        |name: &&str| ["cookie", "user-agent"].iter().any(|known| name.eq_ignore_ascii_case(known));
    let lacks_lifetime = lacks_lifetime(exchange);
    let senders: Vec<_> = reports(headers).iter().map(|report| report.sender).collect();
    let is_from = |sender| senders.contains(&sender);
    let is_denial = |(name, value): &(&str, &str)| {
        name.ends_with("-cacheable") && value.to_ascii_lowercase().starts_with("no")
    };
    let forbids_reuse = shared.lifetime <= 0 && !lacks_lifetime && !lacks_date(exchange, &shared);
    if let Some(policy) =
        Policy::of(exchange).filter(|_| forbids_reuse && shared.reason != Reason::Authorization)
    {
        Some(format!("“{}”", policy.evidence))
    } else if forbids_reuse
        && (is_from("Vercel") || is_from("Netlify"))
        && shared.reason == Reason::MaxAge
    {
        Some(
            "a first request, or a missing lifetime for the CDN. This CDN sends max-age=0 also \
             for what it caches"
                .into(),
        )
    } else if forbids_reuse {
        Some(format!("that the headers allow a shared cache no reuse ({})", why(&shared)))
    } else if headers.has("set-cookie") {
        Some("Set-Cookie, because many caches store no response that sets a cookie".into())
    } else if let Some(name) =
        headers.vary().find(is_personal).filter(|_| senders != ["Cloudflare"])
    {
        Some(format!("Vary: {name}, which gives nearly every user a separate copy"))
    } else if let Some(name) =
        headers.vary().find(|it| is_from("Akamai") && !it.eq_ignore_ascii_case("accept-encoding"))
    {
        Some(format!("Vary: {name}, because by default Akamai accepts only Accept-Encoding there"))
    } else if is_from("Varnish") && exchange.request.has("cookie") {
        Some("the request’s cookie, because by default Varnish passes such requests on".into())
    } else if let Some((name, value)) = headers.iter().find(is_denial) {
        Some(format!("a rule of the cache ({})", quote(name, value)))
    } else {
        lacks_lifetime.then(|| "that the response gives no lifetime".into())
    }
}

/// Adds to a finding why the cache served no fresh copy.
fn with_cause(
    finding: Finding,
    exchange: &Exchange,
    report: &Report,
    earlier: &[Exchange],
) -> Option<Finding> {
    let is_same_miss = |it: &Exchange| {
        it.status == exchange.status
            && reports(&it.response).first().is_some_and(|it| it.outcome == Outcome::Miss)
    };
    let is_repeated = earlier.last().is_some_and(is_same_miss);
    let risk = |cause: &str| {
        let reason = format!("{} {cause}", finding.reason);
        Finding { rank: Rank::Risk, ..finding }.because(reason.trim())
    };
    Some(match (report.outcome, obstacle(exchange)) {
        (Outcome::Ineligible, _) => risk(
            "Either it does not cache this file type by default, as with HTML and JSON, or a rule \
             bypasses it.",
        )
        .check(COMPARE_USERS)
        .decision("Whether to add a cache rule for this path.", LEAK, CLOUDFLARE_RULE),
        (Outcome::Stale, _) => {
            risk("It is fetching a new one, or the origin fails.").check(ASK_ORIGIN)
        }
        _ if exchange.is_excerpt() || report.sender == APPLICATION => return None,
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
    if !last.is_read() || (last.is_beside_the_point() && serving.is_none() && last.age().is_none())
    {
        return None;
    }
    // The reports of caches behind the one with the copy were stored with that copy.
    let (told, others) =
        reports.split_at(serving.map_or(reports.len(), |index| index + 1).min(MOST_REPORTS));
    let mut deeds: Vec<_> = (0..told.len()).map(|index| deed(told, index, last.age())).collect();
    deeds.dedup();
    let unexplained_age = last.age().filter(|_| serving.is_none());
    deeds.extend(
        unexplained_age.map(|age| {
            format!("By Age, a cache on the way served a copy that is {} old.", span(age))
        }),
    );
    deeds.extend(
        others.first().map(|next| format!("“{}” may be from an earlier request.", next.evidence)),
    );
    // A copy in a later layer shows that the headers are not the cause of a miss.
    let is_stored = |it: &Report| {
        unexplained_age.is_some() || serving.is_some_and(|at| reports[at].header == it.header)
    };
    let mut explained =
        told.iter().filter(|report| report.outcome != Outcome::Miss || !is_stored(report));
    let (head, rest) = deeds.split_first()?;
    let note = Finding::note(head).because(rest.join(" "));
    let finding = explained
        .find_map(|report| with_cause(note.clone(), last, report, earlier))
        .unwrap_or(note);
    Some(
        finding.on(told.iter().flat_map(|report| last.cells(&report.header))).on(last.cells("age")),
    )
}
