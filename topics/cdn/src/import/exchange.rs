//! What a paste of HTTP headers contains: *exchanges*, each a request with its response, and the
//! questions that the rules ask about one. *Policy* means a `Cache-Control` header.

use super::lifetime::{BROWSER, CDN, terms};
use super::report::{Report, is_status_header};
use super::{fields, targeted};
use crate::model::{Headers, Reason, Request, Response, SECOND, Time};
use explainer::own_data::Span;

/// Without a status line, a paste needs one of these for a verdict.
const DECIDING_HEADERS: [&str; 6] =
    ["cache-control", "expires", "x-accel-expires", "date", "last-modified", "set-cookie"];

/// All responses of a paste. The verdict is about the last one.
pub struct Responses {
    pub last: Exchange,
    /// What caches say of the last response.
    pub reports: Vec<Report>,
    pub earlier: Vec<Exchange>,
    pub curl_error: Option<String>,
    /// The lines that were not understood.
    pub unread: Vec<Span>,
}

#[derive(Clone, Default)]
pub struct Exchange {
    pub method: Option<String>,
    pub status: Option<u16>,
    pub request: Headers,
    pub response: Headers,
    /// Whether a network panel says that the browser did not ask the network.
    pub is_from_browser: bool,
    /// Whether headers were left out, or are in a notation that was not read.
    pub is_cut: bool,
    /// Where the status and each header of the response are in the pasted text.
    pub places: Vec<(String, Span)>,
}

impl Exchange {
    /// The exchange in the model's types.
    pub fn messages(&self) -> (Request, Response) {
        let mut request = Request { url: String::new(), headers: self.request.clone() };
        // The question is what the response allows, not what one reload has asked for.
        request.headers.remove("cache-control");
        let status = self.status.unwrap_or(200);
        (request, Response { status, headers: self.response.clone(), body: 0 })
    }

    pub fn has_response_headers(&self) -> bool {
        self.response.iter().any(|(name, _)| fields::suggests_response(name))
    }

    pub fn has_policy(&self) -> bool {
        self.request
            .iter()
            .chain(self.response.iter())
            .any(|(name, _)| name.ends_with("cache-control"))
    }

    /// Whether there is a final response, and not only a request or `100 Continue`.
    pub fn is_response(&self) -> bool {
        match self.status {
            Some(status) => status >= 200 || status == 101,
            None => self.has_response_headers(),
        }
    }

    /// Whether a header starts the same list again, as in the output of a loop over `curl | grep`.
    pub fn is_restarted_by(&self, name: &str) -> bool {
        let mut names = self.response.iter().map(|(earlier, _)| earlier);
        if self.status.is_some() || names.next() != Some(name) {
            return false;
        }
        // The header has the name of the first one. It may also just continue a row of that name.
        match names.last() {
            Some(last) => last != name,
            None => {
                !["cache-control", "cache-status", "vary", "set-cookie", "link"].contains(&name)
            }
        }
    }

    /// Whether this is a permanent redirect without a lifetime.
    pub fn is_kept_indefinitely(&self) -> bool {
        matches!(self.status, Some(301 | 308)) && terms(self, CDN).reason == Reason::NoLifetime
    }

    /// Whether the paste is cut or has only the headers of CDNs, as after `grep`, so that a missing
    /// header means nothing.
    pub fn is_excerpt(&self) -> bool {
        let is_of_cdn = |name: &str| {
            let has_vendor_prefix =
                ["x-", "cf-", "fastly-"].iter().any(|start| name.starts_with(start));
            ["age", "via"].contains(&name)
                || (has_vendor_prefix && name != "x-accel-expires")
                || is_status_header(name)
                || targeted::is_header(name)
        };
        let headers = &self.response;
        let is_filtered =
            self.status.is_none() && !DECIDING_HEADERS.iter().any(|name| headers.has(name));
        // Servers often leave the lifetime out of a 304.
        let may_lack_policy = self.is_cut || (self.status == Some(304) && !headers.has("expires"));
        is_filtered
            || (may_lack_policy && !headers.has("cache-control"))
            || headers.iter().all(|(name, _)| is_of_cdn(name))
    }

    /// The largest value of `Age`, if it is above 0.
    pub fn age(&self) -> Option<Time> {
        let values = self.response.all("age").flat_map(|ages| ages.split(','));
        let seconds =
            values.filter_map(|age| age.split_whitespace().next()?.parse::<u32>().ok()).max()?;
        (seconds > 0).then(|| Time::from(seconds) * SECOND)
    }

    /// Where the headers with this name are in the pasted text.
    pub fn places_of(&self, name: &str) -> impl Iterator<Item = Span> {
        self.places.iter().filter(move |(known, _)| known == name).map(|(_, at)| *at)
    }

    pub fn varies_by(&self, name: &str) -> bool {
        self.response.vary().any(|known| known.eq_ignore_ascii_case(name))
    }

    pub fn is_get_or_head(&self) -> bool {
        self.method.as_deref().is_none_or(|method| ["GET", "HEAD"].contains(&method))
    }

    /// Whether the response is a redirect or an error whose caching nobody has asked for.
    pub fn is_uncached_error_or_redirect(&self) -> bool {
        let has_lifetime =
            terms(self, BROWSER).lifetime > 0 || targeted::cdn_terms(self).lifetime > 0;
        !has_lifetime
            && self.status.is_some_and(|status| !matches!(status, 200..300 | 304 | 404 | 410))
    }

    /// Whether the paste is complete and relevant enough to tell how long the page is cached.
    pub fn shows_lifetime(&self) -> bool {
        self.is_get_or_head() && !self.is_uncached_error_or_redirect() && !self.is_excerpt()
    }

    /// Whether a shared cache may reuse the response.
    pub fn is_shared(&self) -> bool {
        self.shows_lifetime()
            && (targeted::cdn_terms(self).lifetime > 0 || terms(self, CDN).lifetime > 0)
    }
}
