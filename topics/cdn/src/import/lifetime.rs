//! Says who stores a response, for how long, and why. The verdicts are those of the model.

use super::exchange::Exchange;
use crate::model::{Headers, Reason, Rules, SECOND, Sharing, Terms, Time, http_date, judge};
use crate::settings::{Setting, YEAR_SECONDS};
use explainer::words::{count, shortened};

pub const LONGEST_QUOTE: usize = 120;
pub const BROWSER: Rules = Rules::Rfc(Sharing::Private);
pub const CDN: Rules = Rules::Rfc(Sharing::Shared);

pub fn quote(name: &str, value: &str) -> String {
    shortened(&format!("{name}: {value}"), LONGEST_QUOTE)
}

fn date(headers: &Headers) -> Option<Time> {
    headers.get("date").and_then(http_date)
}

/// The response is judged as if it arrived at the moment of its `Date`.
pub fn terms(exchange: &Exchange, rules: Rules) -> Terms {
    let (request, mut response) = exchange.messages();
    // A 304 repeats the caching headers of the response that it confirms.
    if response.status == 304 || response.status == 206 {
        response.status = 200;
    }
    judge(rules, &request, &response, date(&exchange.response).unwrap_or(0))
}

/// Whether the lifetime depends on a `Date` that the paste lacks.
pub fn lacks_date(exchange: &Exchange, terms: &Terms) -> bool {
    let is_dated = match terms.reason {
        Reason::Expires => terms.lifetime > 0,
        Reason::AccelExpires => {
            exchange.response.all("x-accel-expires").any(|value| value.starts_with('@'))
        }
        Reason::NoLifetime => terms.is_stored && exchange.response.has("last-modified"),
        _ => false,
    };
    is_dated && date(&exchange.response).is_none()
}

pub fn span(time: Time) -> String {
    let seconds = time / SECOND;
    let units = [(86_400, "day"), (3_600, "hour"), (60, "minute")];
    let fitting = units
        .into_iter()
        .find(|(size, _)| seconds >= *size && (seconds % size == 0 || seconds >= 3 * size));
    let (size, unit) = fitting.unwrap_or((1, "second"));
    let about = if seconds % size == 0 { "" } else { "about " };
    format!("{about}{}", count(((seconds + size / 2) / size) as usize, unit))
}

pub fn why(terms: &Terms) -> &'static str {
    match terms.reason {
        Reason::NoStore => "no-store",
        Reason::Private => "private",
        Reason::Authorization => "the request has Authorization, and the response is not public",
        Reason::Status => "this status needs an explicit lifetime",
        Reason::SetCookie => "Set-Cookie",
        Reason::VaryStar => "Vary: *",
        Reason::NoCache => "no-cache",
        Reason::MustRevalidate => "must-revalidate",
        Reason::SharedMaxAge if terms.lifetime > 0 => "s-maxage",
        Reason::SharedMaxAge => "s-maxage is 0 or invalid",
        Reason::MaxAge if terms.lifetime > 0 => "max-age",
        Reason::MaxAge => "max-age is 0 or invalid",
        Reason::Expires if terms.lifetime > 0 => "Expires",
        Reason::Expires => "Expires is past or invalid",
        Reason::AccelExpires => "X-Accel-Expires",
        Reason::Immutable => "immutable",
        Reason::Heuristic => {
            "no lifetime is given, so it may guess a tenth of the time since Last-Modified"
        }
        Reason::NoLifetime | Reason::Pushed => "no lifetime is given",
    }
}

pub fn verdict(exchange: &Exchange, rules: Rules) -> String {
    let terms = terms(exchange, rules);
    if lacks_date(exchange, &terms) {
        return "stores it for a time that depends on the Date header, which the paste lacks"
            .into();
    }
    if !terms.is_stored {
        return format!("does not store it ({})", why(&terms));
    }
    let mut words = match (terms.lifetime, terms.lifetime - terms.age) {
        (..=0, _) => format!("stores it, but it is stale at once ({})", why(&terms)),
        (lifetime, _) if terms.age == 0 => {
            format!("reuses it for {} ({})", span(lifetime), why(&terms))
        }
        (lifetime, ..=0) => {
            format!(
                "would reuse it for {} ({}). But its Age has used that up",
                span(lifetime),
                why(&terms)
            )
        }
        (lifetime, left) => {
            format!(
                "reuses it for {} ({}). Its Age leaves {}",
                span(lifetime),
                why(&terms),
                span(left)
            )
        }
    };
    if terms.stale_while_revalidate > 0 {
        words += &format!(
            ". Then it serves it stale for up to {} while it refreshes",
            span(terms.stale_while_revalidate)
        );
    }
    words
}

/// The settings under which the simulated origin sends headers with the same effect, as far as it
/// can.
pub fn settings(exchange: &Exchange) -> Vec<(&'static str, String)> {
    let headers = &exchange.response;
    let browser = terms(exchange, BROWSER);
    let shared = terms(exchange, CDN);
    if !exchange.shows_lifetime() || lacks_date(exchange, &browser) {
        return Vec::new();
    }
    let seconds = |time: Time| (time / SECOND).clamp(0, YEAR_SECONDS).to_string();
    let restriction = match (browser.is_stored, browser.reason) {
        (false, _) => "no-store",
        (_, Reason::NoCache) => "no-cache",
        _ if !shared.is_stored || (shared.lifetime == 0 && browser.lifetime > 0) => "private",
        _ => "none",
    };
    let vary = if exchange.varies_by("cookie") {
        "cookie"
    } else if exchange.varies_by("accept-language") {
        "language"
    } else {
        "none"
    };
    vec![
        (Setting::Restriction.key(), restriction.into()),
        (Setting::MaxAge.key(), seconds(browser.lifetime)),
        (
            Setting::SharedMaxAge.key(),
            seconds(if shared.reason == Reason::SharedMaxAge { shared.lifetime } else { 0 }),
        ),
        (Setting::StaleWhileRevalidate.key(), seconds(browser.stale_while_revalidate)),
        (Setting::StaleIfError.key(), seconds(browser.stale_if_error)),
        (Setting::HasEtag.key(), if headers.has("etag") { "on" } else { "off" }.into()),
        (Setting::Vary.key(), vary.into()),
    ]
}
