//! The rules that judge pasted response headers. Each returns a finding if it has something to say
//! about the last response. Those about what happened to this one request are in `observed`.

use super::exchange::{Exchange, Responses};
use super::lifetime::{BROWSER, CDN, MAX_QUOTE_LENGTH, span, terms, verdict};
use super::observed::{self, ASK_ORIGIN, CACHING_GUIDE, COMPARE_USERS};
use super::report;
use super::targeted::{self, Policy, cdn_terms};
use crate::model::{Directives, Reason, Rules, SECOND, Time};
use explainer::own_data::{Finding, Rule, Span};
use explainer::words::{count, listed, shortened};

const DAY: Time = 86_400 * SECOND;

const KNOWN_DIRECTIVES: [&str; 16] = [
    "max-age",
    "s-maxage",
    "public",
    "private",
    "no-cache",
    "no-store",
    "must-revalidate",
    "proxy-revalidate",
    "must-understand",
    "no-transform",
    "immutable",
    "stale-while-revalidate",
    "stale-if-error",
    "max-stale",
    "pre-check",
    "post-check",
];

pub const RULES: &[Rule<Responses>] = &[
    curl_failed,
    other_method,
    observed::status,
    from_browser,
    observed::unexpected_copy,
    observed::caching,
    conflicting_policies,
    personal_page,
    observed::no_lifetime,
    unknown_directive,
    contradiction,
    long_lived_page,
    shared_lifetime,
    browser_lifetime,
    excerpt,
    variants,
    earlier_responses,
    unread_lines,
    assumptions,
];

fn curl_failed(paste: &Responses) -> Option<Finding> {
    let reason = format!("It says “{}”.", paste.curl_error.as_ref()?);
    let finding = Finding::fault("Your curl failed.").because(reason).lesson("connections/trips.3");
    Some(finding.check("`curl -v -o /dev/null URL` shows at which step.").on_field("Error of curl"))
}

fn other_method(Responses { last, .. }: &Responses) -> Option<Finding> {
    if last.is_get_or_head() {
        return None;
    }
    let method = last.method.as_ref()?;
    let finding =
        Finding::note(format!("This answers a {method} request, which caches normally pass on."));
    Some(finding.because("Only GET and HEAD are judged here.").on_field("Request Method"))
}

fn from_browser(Responses { last, .. }: &Responses) -> Option<Finding> {
    let finding = Finding::risk("Your browser used its own copy.").on(last.places_of("status"));
    last.is_from_browser.then(|| finding.because("These headers are those of an earlier request."))
}

/// A header for CDNs allows what `Cache-Control` forbids.
fn conflicting_policies(Responses { last, .. }: &Responses) -> Option<Finding> {
    let is_forbidden = matches!(terms(last, CDN).reason, Reason::Private | Reason::NoStore);
    let policy = Policy::of(last)?;
    if !is_forbidden || policy.terms().lifetime <= 0 {
        return None;
    }
    let finding = Finding::risk("A CDN may share what Cache-Control keeps private.")
        .on(last.places_of(&policy.name));
    Some(
        finding.because(format!("It may obey “{}” instead.", policy.evidence)).check(COMPARE_USERS),
    )
}

/// A response that may be personal can be stored in a shared cache.
fn personal_page(Responses { last, .. }: &Responses) -> Option<Finding> {
    let (field, reason) = if last.is_shared() && last.response.has("set-cookie") {
        (
            "Set-Cookie",
            "Set-Cookie does not stop a CDN that follows the RFC, so even the cookie can be \
             shared.",
        )
    } else if last.is_shared() && last.request.has("cookie") && !last.varies_by("cookie") {
        ("Cookie", "The request has a cookie, but the copy is the same for all cookies.")
    } else if cdn_terms(last).reason == Reason::Authorization && terms(last, Rules::Nginx).is_stored
    {
        ("Authorization", "The cache of nginx ignores Authorization.")
    } else {
        return None;
    };
    let finding =
        Finding::risk("One user’s response can reach others.").because(reason).on_field(field);
    Some(finding.check(COMPARE_USERS).decision(
        "If it is personal: whether to send Cache-Control: private and no lifetime for CDNs on \
         this path, and purge it.",
        "The origin then gets all those requests. But until the purge, stored copies reach other \
         users.",
        CACHING_GUIDE,
    ))
}

fn unknown_directive(Responses { last, .. }: &Responses) -> Option<Finding> {
    let is_unknown =
        |name: &&str| !KNOWN_DIRECTIVES.iter().any(|known| known.eq_ignore_ascii_case(name));
    let name =
        shortened(Directives::of(&last.response).names().find(is_unknown)?, MAX_QUOTE_LENGTH / 2);
    let finding = Finding::risk(format!("“{name}” is no directive that these caches know."));
    Some(
        finding
            .because("It may be misspelt, or a comma is missing.")
            .check(ASK_ORIGIN)
            .on(last.places_of("cache-control")),
    )
}

fn contradiction(Responses { last, .. }: &Responses) -> Option<Finding> {
    let directives = Directives::of(&last.response);
    let max_ages = directives.names().filter(|name| name.eq_ignore_ascii_case("max-age")).count();
    let has_max_age = directives.time("max-age").is_some_and(|time| time > 0);
    let forbids_reuse = directives.has("no-store") || directives.has("no-cache");
    let has_pragma = last.response.all("pragma").any(|value| value.contains("no-cache"));

    let reason = if max_ages > 1 {
        "There is more than one max-age, and caches differ in which they take."
    } else if has_max_age && forbids_reuse {
        "Beside no-store or no-cache, max-age has no effect."
    } else if has_pragma && terms(last, BROWSER).lifetime > 0 {
        "Some caches obey Pragma: no-cache in spite of the lifetime."
    } else {
        return None;
    };
    let finding = Finding::risk("The caching headers give more than one instruction.")
        .because(reason)
        .on(last.places_of("pragma"));
    Some(finding.check(ASK_ORIGIN).on(last.places_of("cache-control")))
}

fn long_lived_page(Responses { last, .. }: &Responses) -> Option<Finding> {
    let lifetime = terms(last, BROWSER).lifetime;
    let is_page = last.response.get("content-type")?.contains("text/html")
        && last.status.is_none_or(|status| status == 200);
    if !is_page || lifetime < DAY || !last.shows_lifetime() {
        return None;
    }
    let finding = Finding::risk(format!(
        "After a deploy, a browser may show the old page for {}.",
        span(lifetime)
    ))
    .because(
        "A purge does not reach browsers. With no-cache they ask each time, which adds load on \
         the origin.",
    )
    .check(ASK_ORIGIN)
    .lesson("cdn/purge.5");
    Some(finding.on(deciding_header(last)))
}

/// Where the header that gives the lifetime is in the pasted text.
fn deciding_header(exchange: &Exchange) -> Vec<Span> {
    let name = ["cache-control", "expires", "last-modified"]
        .into_iter()
        .find(|name| exchange.response.has(name));
    exchange.places_of(name.unwrap_or_default()).collect()
}

/// How long a CDN reuses the response, and where nginx would differ.
fn shared_lifetime(Responses { last, reports, .. }: &Responses) -> Option<Finding> {
    if !last.shows_lifetime() {
        return None;
    }

    let shared = cdn_terms(last);
    let policy = Policy::of(last);
    let mut details = Vec::new();
    if shared.stale_if_error > 0 {
        details.push(format!(
            "If the origin fails, it may serve it stale for {}.",
            span(shared.stale_if_error)
        ));
    }
    if shared.is_never_stale && Directives::of(&last.response).has("stale-while-revalidate") {
        details.push(
            "By the RFC, another directive here forbids it to use stale-while-revalidate.".into(),
        );
    }
    let finding = match policy {
        Some(policy) => {
            details.push(format!("One that ignores “{}” {}.", policy.evidence, verdict(last, CDN)));
            lifetime_finding("By its own header, a CDN", &policy.exchange, CDN)
                .on(last.places_of(&policy.name))
        }
        None => lifetime_finding("By RFC 9111, a CDN", last, CDN),
    };

    let may_be_nginx = reports.iter().all(|report| report.sender == report::UNNAMED);
    if may_be_nginx && verdict(last, Rules::Nginx) != verdict(last, CDN) {
        details.push(format!("The cache of nginx 1.22 {}.", verdict(last, Rules::Nginx)));
    }
    details.insert(0, finding.reason.clone());
    Some(finding.because(details.join(" ").trim()))
}

/// How long a browser reuses the response, and what it does afterwards.
fn browser_lifetime(Responses { last, .. }: &Responses) -> Option<Finding> {
    if !last.shows_lifetime() {
        return None;
    }

    let is_stored = terms(last, BROWSER).is_stored;
    let has_validator = last.response.has("etag") || last.response.has("last-modified");
    let afterwards = if is_stored && has_validator {
        "A stale copy can be confirmed with a 304, without the body."
    } else if is_stored && !last.is_cut {
        "There is no ETag or Last-Modified, so a stale copy is downloaded again in full."
    } else {
        ""
    };
    let finding = lifetime_finding("A browser", last, BROWSER);
    let reason = format!("{} {afterwards}", finding.reason);
    Some(finding.because(reason.trim()))
}

/// The verdict as a note, whose headline is its first sentence.
fn lifetime_finding(cache: &str, exchange: &Exchange, rules: Rules) -> Finding {
    let words = format!("{cache} {}.", verdict(exchange, rules));
    let (head, reason) = words.split_at(words.find(". ").map_or(words.len(), |stop| stop + 1));
    Finding::note(head).because(reason.trim()).on(deciding_header(exchange))
}

fn excerpt(Responses { last, .. }: &Responses) -> Option<Finding> {
    if !last.is_excerpt() || !last.is_get_or_head() || last.is_uncached_error_or_redirect() {
        return None;
    }
    let finding = Finding::note("Headers seem to be missing, so the lifetime is not judged.")
        .because(Policy::of(last).map_or(String::new(), |policy| policy.verdict() + "."))
        .check("`curl -I URL` prints them all. In PowerShell, it is curl.exe.");
    Some(finding)
}

/// What `Vary` means for the number of copies.
fn variants(Responses { last, .. }: &Responses) -> Option<Finding> {
    let mut names: Vec<_> = last.response.vary().collect();
    names.dedup();
    if names.is_empty() || !last.shows_lifetime() || !terms(last, BROWSER).is_stored {
        return None;
    }
    let words = format!(
        "Vary asks for a copy per value of {}.",
        shortened(&listed(&names), MAX_QUOTE_LENGTH / 2)
    );
    let is_personal =
        last.is_shared() && (last.varies_by("cookie") || last.varies_by("user-agent"));
    let finding = if is_personal && last.response.has("cf-cache-status") {
        Finding::risk("By default, Cloudflare ignores this Vary.")
            .because("If it stores a copy, all users get that.")
            .check(COMPARE_USERS)
    } else if is_personal {
        Finding::risk("Varying by Cookie or User-Agent leaves few hits.")
            .because(words + " That may be all that keeps users’ pages apart.")
            .check(COMPARE_USERS)
    } else {
        Finding::note(words)
    };
    Some(finding.on(last.places_of("vary")))
}

/// One sentence about a response that came before the last.
fn describe_earlier(number: usize, exchange: &Exchange) -> String {
    let status = exchange.status.map(|status| format!(" has status {status}")).unwrap_or_default();
    let browser = verdict(exchange, BROWSER);
    let cdn = verdict(exchange, CDN);
    let what = match report::reports(&exchange.response).first() {
        Some(report) => format!("it reports {}", report.evidence),
        None if exchange.is_kept_indefinitely() => {
            "without a lifetime, a browser may keep it indefinitely".into()
        }
        None if browser == cdn => format!("a browser or a CDN {cdn}"),
        None => format!("a browser {browser}; a CDN {cdn}"),
    };
    format!("Response {number}{status}: {what}.")
}

/// Describes the earlier responses, and says in which headers the last two differ.
fn earlier_responses(Responses { last, earlier, .. }: &Responses) -> Option<Finding> {
    let before = earlier.last()?;

    // A 304 may leave headers out, but the headers that it has must equal the 200's.
    let confirms = |exchange: &Exchange, name: &str| {
        matches!(exchange.status, Some(200 | 304)) && exchange.response.has(name)
    };
    let is_comparable = |name: &str| {
        before.status == last.status || (confirms(before, name) && confirms(last, name))
    };
    let differs =
        |name: &&str| is_comparable(name) && !before.response.all(name).eq(last.response.all(name));
    let changed: Vec<_> =
        ["cache-control", "etag", "last-modified", "vary"].into_iter().filter(differs).collect();

    let finding = match changed[..] {
        [] => Finding::note(format!("{} came before this one.", count(earlier.len(), "response"))),
        [.., "vary"] if before.status != last.status => Finding::risk(
            "The 304 has another Vary than the 200, so a cache may mismatch its copy.",
        )
        .check(ASK_ORIGIN),
        _ => Finding::note(format!("The last two responses differ in {}.", listed(&changed))),
    };
    let sentences: Vec<_> =
        (1..).zip(earlier).map(|(number, exchange)| describe_earlier(number, exchange)).collect();
    let finding = finding.because(sentences.join(" "));
    Some(
        finding
            .on(changed.iter().flat_map(|name| before.places_of(name).chain(last.places_of(name)))),
    )
}

fn unread_lines(Responses { unread, .. }: &Responses) -> Option<Finding> {
    let finding = Finding::note(format!("{} could not be read.", count(unread.len(), "line")))
        .on(unread.clone());
    (!unread.is_empty()).then(|| finding.because("A header there could change this answer."))
}

/// What the verdicts assume or leave out.
fn assumptions(Responses { last, .. }: &Responses) -> Option<Finding> {
    if !last.shows_lifetime() {
        return None;
    }

    let mut sentences = Vec::new();
    if let Some(header) = targeted::unjudged_header(last) {
        sentences.push(format!("A CDN may also obey “{header}”, which is not judged."));
    }
    if Policy::of(last).is_some() {
        sentences.push("The run ignores the header for CDNs.".into());
    }
    if last.request.has("cache-control") {
        sentences.push("The request’s own Cache-Control holds only for that request.".into());
    }
    match last.status {
        None => sentences.push("The paste has no status line, so 200 is assumed.".into()),
        Some(206 | 304) => {
            sentences.push("The verdicts are for the whole response with status 200.".into());
        }
        Some(_) => {}
    }
    (!sentences.is_empty()).then(|| Finding::limit(sentences.join(" ")))
}
