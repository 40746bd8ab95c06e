//! The rules of nginx 1.22. It reads a response's headers in their order, and ignores the request
//! and `Age`.

use super::directives::leading_seconds;
use super::{Reason, Response, SECOND, Terms, Time, http_date};

pub fn judge(response: &Response, now: Time) -> Terms {
    let now = now - now.rem_euclid(SECOND);
    let mut terms = Terms::refused(Reason::NoLifetime);
    for (name, value) in response.headers.iter() {
        if let Err(reason) = read_header(&mut terms, name, value, now) {
            return Terms::refused(reason);
        }
    }
    terms
}

/// A `304 Not Modified` renews an entry if any header gives a lifetime, even if another one forbids
/// storing.
pub fn judge_renewal(response: &Response, now: Time) -> Terms {
    let now = now - now.rem_euclid(SECOND);
    let mut terms = Terms::refused(Reason::NoLifetime);
    for (name, value) in response.headers.iter() {
        _ = read_header(&mut terms, name, value, now);
    }
    terms
}

/// Applies one header to the terms. An error means that the header forbids storing the response.
fn read_header(terms: &mut Terms, name: &str, value: &str, now: Time) -> Result<(), Reason> {
    match name {
        "set-cookie" => return Err(Reason::SetCookie),
        "vary" if value == "*" => return Err(Reason::VaryStar),
        "cache-control" if terms.reason != Reason::AccelExpires => {
            read_cache_control(terms, &value.to_ascii_lowercase())?
        }
        "expires" if !terms.is_stored => {
            let expires =
                http_date(value).filter(|expires| *expires >= now).ok_or(Reason::Expires)?;
            set_lifetime(terms, expires - now, Reason::Expires);
        }
        // Either `@` and a Unix time, or a lifetime in seconds.
        "x-accel-expires" => {
            if let Some((moment, "")) = value.strip_prefix('@').map(leading_seconds) {
                set_lifetime(terms, moment - now, Reason::AccelExpires);
            } else if let (lifetime, "") = leading_seconds(value) {
                if lifetime == 0 {
                    return Err(Reason::AccelExpires);
                }
                set_lifetime(terms, lifetime, Reason::AccelExpires);
            }
        }
        _ => {}
    }
    Ok(())
}

fn set_lifetime(terms: &mut Terms, lifetime: Time, reason: Reason) {
    *terms = Terms { is_stored: true, lifetime, reason, ..*terms };
}

fn read_cache_control(terms: &mut Terms, value: &str) -> Result<(), Reason> {
    // The seconds after a prefix such as `max-age=`. A malformed number forbids storing.
    let time_after = |prefix: &str, reason: Reason| {
        let Some((_, after_prefix)) = value.split_once(prefix) else { return Ok(None) };
        let (time, rest) = leading_seconds(after_prefix);
        let ends_cleanly = rest.is_empty() || rest.starts_with([',', ';', ' ']);
        if ends_cleanly { Ok(Some(time)) } else { Err(reason) }
    };
    let bans = [
        ("no-store", Reason::NoStore),
        ("private", Reason::Private),
        ("no-cache", Reason::NoCache),
    ];
    if let Some((_, reason)) = bans.iter().find(|(word, _)| value.contains(word)) {
        return Err(*reason);
    }
    let (prefix, reason) = if value.contains("s-maxage=") {
        ("s-maxage=", Reason::SharedMaxAge)
    } else {
        ("max-age=", Reason::MaxAge)
    };
    match time_after(prefix, reason)? {
        Some(0) => return Err(reason),
        Some(lifetime) => set_lifetime(terms, lifetime, reason),
        None => {}
    }
    if let Some(grace) = time_after("stale-while-revalidate=", Reason::NoLifetime)? {
        terms.stale_while_revalidate = grace;
        terms.stale_if_error = grace;
    }
    if let Some(grace) = time_after("stale-if-error=", Reason::NoLifetime)? {
        terms.stale_if_error = grace;
    }
    Ok(())
}
