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
        "x-accel-expires" => {
            match (leading_seconds(value), value.strip_prefix('@').map(leading_seconds)) {
                (_, Some((moment, ""))) => set_lifetime(terms, moment - now, Reason::AccelExpires),
                ((0, ""), _) => return Err(Reason::AccelExpires),
                ((lifetime, ""), _) => set_lifetime(terms, lifetime, Reason::AccelExpires),
                _ => {}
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
    let time_after = |prefix: &str, reason: Reason| match value
        .split_once(prefix)
        .map(|it| leading_seconds(it.1))
    {
        Some((time, rest)) if rest.is_empty() || rest.starts_with([',', ';', ' ']) => {
            Ok(Some(time))
        }
        Some(_) => Err(reason),
        None => Ok(None),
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
