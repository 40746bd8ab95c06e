//! The headers that speak only to CDNs: `CDN-Cache-Control` (RFC 9213), its vendors' forms, and
//! `Surrogate-Control`.

use super::exchange::Exchange;
use super::lifetime::{CDN, quote, terms, verdict};
use crate::model::{Directives, Headers, Terms};

const STANDARD: &str = "cdn-cache-control";
const SURROGATE: &str = "surrogate-control";

/// One of these headers, in a form that can be judged like `Cache-Control`.
pub struct Policy {
    pub name: String,
    /// The header, for quoting.
    pub evidence: String,
    /// The exchange with this header in place of `Cache-Control` and `Expires`.
    pub exchange: Exchange,
}

pub fn is_header(name: &str) -> bool {
    name.ends_with("-cache-control") || [SURROGATE, "edge-control"].contains(&name)
}

/// Whether the directives decide about reuse, in the syntax of `Cache-Control`.
fn is_decisive(headers: &Headers) -> bool {
    let directives = Directives::of(headers);
    let has_valid_lifetimes = headers
        .all("cache-control")
        .flat_map(|value| value.split(','))
        .filter_map(|directive| directive.split_once("age="))
        .all(|(_, seconds)| seconds.trim().parse::<u64>().is_ok());
    let deciding = ["max-age", "s-maxage", "no-store", "no-cache", "private"];
    has_valid_lifetimes && deciding.iter().any(|name| directives.has(name))
}

impl Policy {
    /// The most specific header that can be judged.
    pub fn of(exchange: &Exchange) -> Option<Policy> {
        let of_vendor = exchange
            .response
            .iter()
            .map(|(name, _)| name)
            .find(|name| name.ends_with("-cdn-cache-control"));
        of_vendor
            .into_iter()
            .chain([STANDARD, SURROGATE, "x-litespeed-cache-control"])
            .find_map(|name| Policy::named(name, exchange))
    }

    fn named(name: &str, exchange: &Exchange) -> Option<Policy> {
        let value = exchange.response.all(name).collect::<Vec<_>>().join(", ");
        let mut exchange = exchange.clone();
        exchange.response.remove("cache-control");
        exchange.response.remove("expires");
        exchange.response.add("cache-control", &value);
        is_decisive(&exchange.response).then(|| Policy {
            name: name.into(),
            evidence: quote(name, &value),
            exchange,
        })
    }

    pub fn terms(&self) -> Terms {
        terms(&self.exchange, CDN)
    }

    pub fn verdict(&self) -> String {
        format!(
            "A cache that obeys “{}” instead of Cache-Control {}",
            self.evidence,
            verdict(&self.exchange, CDN)
        )
    }
}

/// The terms of a CDN that obeys its own header, if there is one.
pub fn cdn_terms(exchange: &Exchange) -> Terms {
    Policy::of(exchange).map_or_else(|| terms(exchange, CDN), |policy| policy.terms())
}

/// A header for CDNs that `Policy::of` has not chosen, for quoting.
pub fn unjudged_header(exchange: &Exchange) -> Option<String> {
    let judged = Policy::of(exchange).map(|policy| policy.name);
    let (name, value) = exchange
        .response
        .iter()
        .find(|(name, _)| is_header(name) && judged.as_deref() != Some(name))?;
    Some(quote(name, value))
}
