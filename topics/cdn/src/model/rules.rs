//! Whether a cache stores a response, and for how long.

use super::directives::leading_seconds;
use super::{Directives, Request, Response, SECOND, Time, http_date, nginx};

/// The statuses that may be stored without an explicit lifetime. Partial content is not modelled.
const STORED_BY_DEFAULT: [u16; 11] = [200, 203, 204, 300, 301, 308, 404, 405, 410, 414, 501];
const TEMPORARY_REDIRECTS: [u16; 3] = [302, 303, 307];
/// The share of the time since `Last-Modified` for which a response without a lifetime is taken to
/// be fresh.
const HEURISTIC_SHARE: f64 = 0.1;
const LIBRARYS_IMMUTABLE_LIFETIME: Time = 86_400 * SECOND;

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
        let age = 0;
        let stale_while_revalidate = 0;
        let stale_if_error = 0;
        Terms {
            is_stored: true,
            reason,
            lifetime,
            age,
            stale_while_revalidate,
            stale_if_error,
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

struct Case<'a> {
    request: &'a Request,
    response: &'a Response,
    directives: Directives<'a>,
    is_shared: bool,
    is_library: bool,
}

impl Case<'_> {
    fn says(&self, directive: &str) -> bool {
        self.directives.has(directive)
    }

    fn terms(&self, now: Time) -> Terms {
        if let Some(reason) = self.refusal() {
            return Terms::refused(reason);
        }
        let (lifetime, reason) = self.lifetime(now);
        let binds_shared_caches = self.says("proxy-revalidate") || self.says("s-maxage");
        let is_never_stale = !self.is_library
            && (self.says("must-revalidate")
                || self.says("no-cache")
                || (self.is_shared && binds_shared_caches));
        let grace = |name| self.directives.time(name).filter(|_| !is_never_stale).unwrap_or(0);
        Terms {
            age: self.response.headers.get("age").map_or(0, |age| leading_seconds(age).0),
            stale_while_revalidate: grace("stale-while-revalidate"),
            stale_if_error: grace("stale-if-error"),
            is_never_stale,
            ..Terms::stored(lifetime, reason)
        }
    }

    /// RFC 9111, section 3.
    fn refusal(&self) -> Option<Reason> {
        let status = self.response.status;
        let headers = &self.response.headers;
        let is_for_all =
            self.says("public") || self.says("s-maxage") || self.says("must-revalidate");
        let is_understood = match self.is_library {
            true => STORED_BY_DEFAULT.contains(&status) || TEMPORARY_REDIRECTS.contains(&status),
            false => status >= 200 && status != 206 && status != 304,
        };
        let is_allowed = STORED_BY_DEFAULT.contains(&status)
            || headers.has("expires")
            || self.says("max-age")
            || self.says("public")
            || if self.is_shared {
                self.says("s-maxage")
            } else {
                self.says("private") && !self.is_library
            };
        if self.says("no-store")
            || Directives::read(&self.request.headers, self.is_library).has("no-store")
        {
            Some(Reason::NoStore)
        } else if self.is_shared && self.says("private") {
            Some(Reason::Private)
        } else if self.is_shared && self.request.headers.has("authorization") && !is_for_all {
            Some(Reason::Authorization)
        } else if headers.vary().any(|name| name == "*") {
            Some(Reason::VaryStar)
        } else {
            (!is_understood || !is_allowed).then_some(Reason::Status)
        }
    }

    /// RFC 9111, sections 4.2.1 and 4.2.2.
    fn lifetime(&self, now: Time) -> (Time, Reason) {
        let headers = &self.response.headers;
        if self.says("no-cache") {
            return (0, Reason::NoCache);
        }
        if let Some(reason) = self.librarys_caution() {
            return (0, reason);
        }
        if let Some(lifetime) = self.directives.time("s-maxage").filter(|_| self.is_shared) {
            return (lifetime, Reason::SharedMaxAge);
        }
        if let Some(lifetime) = self.directives.time("max-age") {
            return (lifetime, Reason::MaxAge);
        }
        let least =
            if self.is_library && self.says("immutable") { LIBRARYS_IMMUTABLE_LIFETIME } else { 0 };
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
    fn librarys_caution(&self) -> Option<Reason> {
        let headers = &self.response.headers;
        if !self.is_library {
            None
        } else if !headers.has("cache-control")
            && headers.all("pragma").any(|it| it.contains("no-cache"))
        {
            Some(Reason::NoCache)
        } else if self.is_shared
            && headers.has("set-cookie")
            && !self.says("public")
            && !self.says("immutable")
        {
            Some(Reason::SetCookie)
        } else {
            (self.is_shared && self.says("proxy-revalidate")).then_some(Reason::MustRevalidate)
        }
    }
}
