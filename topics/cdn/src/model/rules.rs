//! Whether a cache stores a response, and for how long. `judge` decides that by the RFCs, by the
//! npm library `http-cache-semantics` ("the library" below), or by the rules of nginx.

use super::directives::leading_seconds;
use super::{Directives, Request, Response, SECOND, Time, http_date, nginx};

/// The statuses that may be stored without an explicit lifetime. Partial content is not modelled.
const STORED_BY_DEFAULT: [u16; 11] = [200, 203, 204, 300, 301, 308, 404, 405, 410, 414, 501];
const TEMPORARY_REDIRECTS: [u16; 3] = [302, 303, 307];
/// The share of the time since `Last-Modified` for which a response without a lifetime is taken to
/// be fresh.
const HEURISTIC_SHARE: f64 = 0.1;
const LIBRARY_IMMUTABLE_LIFETIME: Time = 86_400 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Sharing {
    /// The cache of one user, such as a browser's.
    Private,
    Shared,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rules {
    /// RFC 9111 and RFC 5861.
    Rfc(Sharing),
    /// The npm package `http-cache-semantics` 4.3, which departs from the RFCs in a few places.
    Library(Sharing),
    /// nginx 1.22 with `proxy_cache_revalidate` and `proxy_cache_background_update`, and no
    /// `proxy_cache_valid`.
    Nginx,
}

/// What has decided about storing and lifetime.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    NoStore,
    Private,
    Authorization,
    Status,
    SetCookie,
    VaryStar,
    NoCache,
    MustRevalidate,
    SharedMaxAge,
    MaxAge,
    Expires,
    AccelExpires,
    Immutable,
    Heuristic,
    NoLifetime,
    Pushed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Terms {
    pub is_stored: bool,
    pub reason: Reason,
    pub lifetime: Time,
    /// How much of the lifetime had passed when the response arrived.
    pub age: Time,
    /// How long after its lifetime the response may be served while it is revalidated.
    pub stale_while_revalidate: Time,
    /// How long after its lifetime the response may be served if the origin cannot be reached.
    pub stale_if_error: Time,
    /// Whether the response forbids serving it stale, even to a client that would accept that.
    pub is_never_stale: bool,
}

impl Terms {
    pub(super) fn stored(lifetime: Time, reason: Reason) -> Terms {
        Terms {
            is_stored: true,
            reason,
            lifetime,
            age: 0,
            stale_while_revalidate: 0,
            stale_if_error: 0,
            is_never_stale: false,
        }
    }

    pub(super) fn refused(reason: Reason) -> Terms {
        Terms { is_stored: false, ..Terms::stored(0, reason) }
    }
}

/// What a cache does with a response that arrives `now`.
pub fn judge(rules: Rules, request: &Request, response: &Response, now: Time) -> Terms {
    let (sharing, is_library) = match rules {
        Rules::Rfc(sharing) => (sharing, false),
        Rules::Library(sharing) => (sharing, true),
        Rules::Nginx => return nginx::judge(response, now),
    };
    let directives = Directives::read(&response.headers, is_library);
    Case { request, response, directives, is_shared: sharing == Sharing::Shared, is_library }
        .terms(now)
}

/// One response that is being judged, and the kind of cache that judges it.
struct Case<'a> {
    request: &'a Request,
    response: &'a Response,
    directives: Directives<'a>,
    is_shared: bool,
    is_library: bool,
}

impl Case<'_> {
    fn has_directive(&self, directive: &str) -> bool {
        self.directives.has(directive)
    }

    fn terms(&self, now: Time) -> Terms {
        if let Some(reason) = self.refusal() {
            return Terms::refused(reason);
        }
        let (lifetime, reason) = self.lifetime(now);
        let binds_shared_caches =
            self.has_directive("proxy-revalidate") || self.has_directive("s-maxage");
        let forbids_stale = self.has_directive("must-revalidate")
            || self.has_directive("no-cache")
            || (self.is_shared && binds_shared_caches);
        let is_never_stale = forbids_stale && !self.is_library;
        let grace = |name| if is_never_stale { 0 } else { self.directives.time(name).unwrap_or(0) };
        Terms {
            age: self.response.headers.get("age").map_or(0, |age| leading_seconds(age).0),
            stale_while_revalidate: grace("stale-while-revalidate"),
            stale_if_error: grace("stale-if-error"),
            is_never_stale,
            ..Terms::stored(lifetime, reason)
        }
    }

    /// Why the response must not be stored, if so (RFC 9111, section 3).
    fn refusal(&self) -> Option<Reason> {
        let status = self.response.status;
        let headers = &self.response.headers;
        let is_for_all = self.has_directive("public")
            || self.has_directive("s-maxage")
            || self.has_directive("must-revalidate");
        let is_understood = if self.is_library {
            STORED_BY_DEFAULT.contains(&status) || TEMPORARY_REDIRECTS.contains(&status)
        } else {
            status >= 200 && status != 206 && status != 304
        };
        let addresses_this_cache = if self.is_shared {
            self.has_directive("s-maxage")
        } else {
            self.has_directive("private") && !self.is_library
        };
        let is_allowed = STORED_BY_DEFAULT.contains(&status)
            || headers.has("expires")
            || self.has_directive("max-age")
            || self.has_directive("public")
            || addresses_this_cache;

        let asked = Directives::read(&self.request.headers, self.is_library);
        if self.has_directive("no-store") || asked.has("no-store") {
            Some(Reason::NoStore)
        } else if self.is_shared && self.has_directive("private") {
            Some(Reason::Private)
        } else if self.is_shared && self.request.headers.has("authorization") && !is_for_all {
            Some(Reason::Authorization)
        } else if headers.vary().any(|name| name == "*") {
            Some(Reason::VaryStar)
        } else {
            (!is_understood || !is_allowed).then_some(Reason::Status)
        }
    }

    /// For how long the response is fresh, and why (RFC 9111, sections 4.2.1 and 4.2.2).
    fn lifetime(&self, now: Time) -> (Time, Reason) {
        let headers = &self.response.headers;
        if self.has_directive("no-cache") {
            return (0, Reason::NoCache);
        }
        if let Some(reason) = self.stale_at_once_in_library() {
            return (0, reason);
        }
        if self.is_shared
            && let Some(lifetime) = self.directives.time("s-maxage")
        {
            return (lifetime, Reason::SharedMaxAge);
        }
        if let Some(lifetime) = self.directives.time("max-age") {
            return (lifetime, Reason::MaxAge);
        }

        // Without a directive, the lifetime comes from dates. The library raises it for
        // `immutable`.
        let least = if self.is_library && self.has_directive("immutable") {
            LIBRARY_IMMUTABLE_LIFETIME
        } else {
            0
        };
        let at_least = |lifetime, reason| {
            if lifetime < least { (least, Reason::Immutable) } else { (lifetime, reason) }
        };
        let date = headers.get("date").and_then(http_date).unwrap_or(now);
        if let Some(expires) = headers.get("expires") {
            let expires = http_date(expires).filter(|expires| *expires >= date);
            return expires
                .map_or((0, Reason::Expires), |expires| at_least(expires - date, Reason::Expires));
        }
        match headers.get("last-modified").and_then(http_date).filter(|modified| *modified < date) {
            Some(modified) => {
                let seconds = (date - modified) as f64 / SECOND as f64 * HEURISTIC_SHARE;
                at_least(libm::ceil(seconds * SECOND as f64) as Time, Reason::Heuristic)
            }
            None => at_least(0, Reason::NoLifetime),
        }
    }

    /// The library takes some responses to be stale at once, although RFC 9111 would allow their
    /// reuse.
    fn stale_at_once_in_library(&self) -> Option<Reason> {
        let headers = &self.response.headers;
        if !self.is_library {
            return None;
        }
        let has_pragma = headers.all("pragma").any(|value| value.contains("no-cache"));
        if has_pragma && !headers.has("cache-control") {
            return Some(Reason::NoCache);
        }
        if !self.is_shared {
            return None;
        }
        let is_for_all = self.has_directive("public") || self.has_directive("immutable");
        if headers.has("set-cookie") && !is_for_all {
            return Some(Reason::SetCookie);
        }
        self.has_directive("proxy-revalidate").then_some(Reason::MustRevalidate)
    }
}
