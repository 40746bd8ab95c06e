//! Says who stores a response, for how long, and why. The verdicts come from the model, whose
//! `Terms` say whether a cache stores a response, for how long it is fresh, and why.

use super::exchange::Exchange;
use crate::model::{Headers, Reason, Rules, SECOND, Sharing, Terms, Time, http_date, judge};
use crate::settings::{Setting, YEAR_SECONDS};
use explainer::words::{count, shortened};

pub const MAX_QUOTE_LENGTH: usize = 120;
pub const BROWSER: Rules = Rules::Rfc(Sharing::Private);
pub const CDN: Rules = Rules::Rfc(Sharing::Shared);

pub fn quote(name: &str, value: &str) -> String {
    shortened(&format!("{name}: {value}"), MAX_QUOTE_LENGTH)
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

/// A duration in words, such as "2 hours" or "about 5 days". It is rounded to a unit only if it is
/// at least three of them.
pub fn span(time: Time) -> String {
    let seconds = time / SECOND;
    let units = [(86_400, "day"), (3_600, "hour"), (60, "minute")];
    let fits = |size: Time| seconds >= 3 * size || (seconds >= size && seconds % size == 0);
    let (size, unit) = units.into_iter().find(|(size, _)| fits(*size)).unwrap_or((1, "second"));

    let about = if seconds % size == 0 { "" } else { "about " };
    let rounded = (seconds + size / 2) / size;
    format!("{about}{}", count(rounded as usize, unit))
}

/// What has decided the terms, in a few words.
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

/// What a cache with these rules does with the response, as a sentence without its subject.
pub fn verdict(exchange: &Exchange, rules: Rules) -> String {
    let terms = terms(exchange, rules);
    if lacks_date(exchange, &terms) {
        return "stores it for a time that depends on the Date header, which the paste lacks"
            .into();
    }
    let why = why(&terms);
    if !terms.is_stored {
        return format!("does not store it ({why})");
    }

    let mut words = if terms.lifetime <= 0 {
        format!("stores it, but it is stale at once ({why})")
    } else {
        let lifetime = span(terms.lifetime);
        let left = terms.lifetime - terms.age;
        if terms.age == 0 {
            format!("reuses it for {lifetime} ({why})")
        } else if left <= 0 {
            format!("would reuse it for {lifetime} ({why}). But its Age has used that up")
        } else {
            format!("reuses it for {lifetime} ({why}). Its Age leaves {}", span(left))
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
    let is_only_for_browsers = !shared.is_stored || (shared.lifetime == 0 && browser.lifetime > 0);
    let restriction = if !browser.is_stored {
        "no-store"
    } else if browser.reason == Reason::NoCache {
        "no-cache"
    } else if is_only_for_browsers {
        "private"
    } else {
        "none"
    };
    let shared_max_age = if shared.reason == Reason::SharedMaxAge { shared.lifetime } else { 0 };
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
        (Setting::SharedMaxAge.key(), seconds(shared_max_age)),
        (Setting::StaleWhileRevalidate.key(), seconds(browser.stale_while_revalidate)),
        (Setting::StaleIfError.key(), seconds(browser.stale_if_error)),
        (Setting::HasEtag.key(), if headers.has("etag") { "on" } else { "off" }.into()),
        (Setting::Vary.key(), vary.into()),
    ]
}
