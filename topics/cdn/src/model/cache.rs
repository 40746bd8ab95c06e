//! One cache: its entries, the requests that it has forwarded, and those that wait for them.
//!
//! The caller passes each request to [`Cache::request`], and does what the [`Decision`] says. When
//! the answer to a forwarded request arrives from *upstream*, the next cache or the origin, it
//! calls [`Cache::complete`].

use super::{
    Directives, NOT_MODIFIED, OK, Reason, Request, Response, Rules, SECOND, Terms, Time, judge,
    nginx,
};
use std::rc::Rc;

pub const BAD_GATEWAY: u16 = 502;
const FOR_EVER: Time = Time::MAX / 4;

#[derive(Clone, Debug, Hash)]
pub struct Entry {
    /// The request that has brought the response.
    pub request: Request,
    pub response: Response,
    pub terms: Terms,
    pub stored_at: Time,
    /// The first moment at which the entry is stale.
    pub stale_at: Time,
}

impl Entry {
    fn matches(&self, request: &Request) -> bool {
        let is_same = |name: &str| {
            let name = name.to_ascii_lowercase();
            self.request.headers.all(&name).eq(request.headers.all(&name))
        };
        self.request.url == request.url && self.response.headers.vary().all(is_same)
    }

    fn age(&self, now: Time) -> Time {
        self.terms.age + now - self.stored_at
    }
}

/// What the caller must do with a request.
#[derive(Clone, Debug, PartialEq)]
pub enum Decision {
    /// Send this response to the client.
    Hit(Response),
    /// Send this stale response to the client. If there is a request, also send it upstream, as for
    /// `Forward`.
    Stale(Response, Option<Request>),
    /// Send this request upstream, and pass the outcome to [`Cache::complete`].
    Forward(Request),
    /// Do nothing: the request waits for another one, whose [`Completion`] will name it.
    Wait,
}

pub struct Completion<T> {
    /// The response for the client, unless it has had a stale one already.
    pub response: Option<Response>,
    /// The requests that have waited, and what to do with each.
    pub resumed: Vec<(T, Decision)>,
}

/// A request that has gone upstream, and is not answered yet.
#[derive(Clone, Debug, Hash)]
struct Fetch<T> {
    ticket: T,
    request: Request,
    /// The entry that is being revalidated.
    stale: Option<Rc<Entry>>,
    /// Whether the client has already had the stale entry as its response.
    is_background: bool,
    waiting: Vec<(T, Request)>,
}

/// `T` is the caller's ticket for a request. Requests that are under way at the same time need
/// different tickets.
#[derive(Clone, Debug, Hash)]
pub struct Cache<T> {
    rules: Rules,
    capacity: u32,
    collapses: bool,
    /// The least recently used entry is the first.
    entries: Vec<Rc<Entry>>,
    fetches: Vec<Fetch<T>>,
}

impl<T: PartialEq> Cache<T> {
    /// An empty cache that holds up to `capacity` responses, and evicts the least recently used.
    pub fn new(rules: Rules, capacity: u32) -> Cache<T> {
        Cache { rules, capacity, collapses: false, entries: Vec::new(), fetches: Vec::new() }
    }

    /// Sets whether a miss waits for a request for the same URL that is already under way.
    pub fn collapsing(self, collapses: bool) -> Cache<T> {
        Cache { collapses, ..self }
    }

    pub fn entries(&self) -> impl ExactSizeIterator<Item = &Entry> {
        self.entries.iter().map(|entry| &**entry)
    }

    /// How many requests wait for another one.
    pub fn waiting(&self) -> usize {
        self.fetches.iter().map(|fetch| fetch.waiting.len()).sum()
    }

    /// Removes the entries whose URL begins with `prefix`. Responses that are under way will still
    /// be stored.
    pub fn purge(&mut self, prefix: &str) {
        self.entries.retain(|entry| !entry.request.url.starts_with(prefix));
    }

    /// Replaces all entries with uploaded ones, which never expire.
    pub fn push(&mut self, files: impl Iterator<Item = (Request, Response)>, now: Time) {
        let terms = Terms::stored(FOR_EVER, Reason::Pushed);
        let entry = |(request, response)| {
            Rc::new(Entry { request, response, terms, stored_at: now, stale_at: FOR_EVER })
        };
        self.entries = files.take(self.capacity as usize).map(entry).collect();
    }

    pub fn request(&mut self, ticket: T, request: Request, now: Time) -> Decision {
        self.decide(ticket, request, now, self.collapses)
    }

    /// Takes the outcome of a forwarded request: a response, or `None` if upstream could not be
    /// reached.
    pub fn complete(&mut self, ticket: &T, outcome: Option<Response>, now: Time) -> Completion<T>
    where
        T: Clone,
    {
        let Some(index) = self.fetches.iter().position(|fetch| fetch.ticket == *ticket) else {
            return Completion { response: None, resumed: Vec::new() };
        };
        let Fetch { request, stale, is_background, waiting, .. } = self.fetches.remove(index);
        let response = match (outcome, stale) {
            (Some(update), Some(stale)) if update.status == NOT_MODIFIED => {
                let response = freshen_response(&stale.response, &update);
                let terms = match self.rules {
                    Rules::Nginx => nginx::judge_renewal(&response, now),
                    rules => judge(rules, &request, &response, now),
                };
                self.store(&request, response, terms, now)
            }
            (Some(response), _) => {
                let terms = judge(self.rules, &request, &response, now);
                self.store(&request, response, terms, now)
            }
            (None, Some(stale)) if now < stale.stale_at + stale.terms.stale_if_error => {
                self.serve(&stale, &request, now)
            }
            (None, _) => Response::new(BAD_GATEWAY, 0),
        };

        // If the response is of no use to those that have waited, they all go upstream: none waits
        // a second time.
        let resume = |(ticket, request): (T, Request)| {
            let may_wait = false;
            (ticket.clone(), self.decide(ticket, request, now, may_wait))
        };
        Completion {
            response: (!is_background).then(|| response.unless_known_to(&request)),
            resumed: waiting.into_iter().map(resume).collect(),
        }
    }

    fn decide(&mut self, ticket: T, request: Request, now: Time, may_wait: bool) -> Decision {
        let entry = self.touch(&request);

        if let Some(entry) = &entry {
            match self.usability(entry, &request, now) {
                Usability::AsItIs => return Decision::Hit(self.serve(entry, &request, now)),
                Usability::WhileRevalidating => {
                    let response = self.serve(entry, &request, now);
                    let is_refreshing =
                        self.fetches.iter().any(|fetch| entry.matches(&fetch.request));
                    if is_refreshing {
                        return Decision::Stale(response, None);
                    }
                    let stale = Some(entry.clone());
                    let refresh = self.forward(ticket, request, stale, Refresh::InBackground);
                    return Decision::Stale(response, Some(refresh));
                }
                Usability::AfterRevalidating => {}
            }
        }

        // nginx locks only entries that it does not have yet.
        let may_wait = may_wait && (self.rules != Rules::Nginx || entry.is_none());
        let same_url = self.fetches.iter_mut().find(|fetch| fetch.request.url == request.url);
        if may_wait && let Some(fetch) = same_url {
            fetch.waiting.push((ticket, request));
            return Decision::Wait;
        }
        Decision::Forward(self.forward(ticket, request, entry, Refresh::ClientWaits))
    }

    /// Finds the entry for a request, and makes it the most recently used.
    fn touch(&mut self, request: &Request) -> Option<Rc<Entry>> {
        let index = self.entries.iter().rposition(|entry| entry.matches(request))?;
        let entry = self.entries.remove(index);
        self.entries.push(entry.clone());
        Some(entry)
    }

    fn usability(&self, entry: &Entry, request: &Request, now: Time) -> Usability {
        let left = entry.stale_at - now;

        // The request can demand a fresher copy, or accept a stale one. nginx ignores both.
        if self.rules != Rules::Nginx {
            let is_library = matches!(self.rules, Rules::Library(_));
            let asked = Directives::read(&request.headers, is_library);
            let is_reload = asked.has("no-cache")
                || request.headers.all("pragma").any(|pragma| pragma.contains("no-cache"));
            let is_too_old = asked.time("max-age").is_some_and(|most| entry.age(now) > most)
                || asked.time("min-fresh").is_some_and(|least| left < least);
            let library_revalidates = is_library
                && Directives::read(&entry.response.headers, is_library).has("must-revalidate");
            if is_reload || is_too_old || library_revalidates {
                return Usability::AfterRevalidating;
            }
            let accepts_stale = asked.is_bare("max-stale")
                || asked.time("max-stale").is_some_and(|most| most > -left);
            if accepts_stale && !entry.terms.is_never_stale {
                return Usability::AsItIs;
            }
        }

        if left > 0 {
            Usability::AsItIs
        } else if left + entry.terms.stale_while_revalidate > 0 {
            Usability::WhileRevalidating
        } else {
            Usability::AfterRevalidating
        }
    }

    fn serve(&self, entry: &Entry, request: &Request, now: Time) -> Response {
        let mut response = entry.response.clone();
        if self.rules != Rules::Nginx && entry.terms.reason != Reason::Pushed {
            response.headers.remove("age");
            response.headers.add("age", &(entry.age(now) / SECOND).to_string());
        }
        response.unless_known_to(request)
    }

    /// Notes a fetch, and returns the request for upstream. That names the cache's own ETag, never
    /// the client's.
    fn forward(
        &mut self,
        ticket: T,
        request: Request,
        stale: Option<Rc<Entry>>,
        refresh: Refresh,
    ) -> Request {
        let mut upstream = request.clone();
        upstream.headers.remove("if-none-match");
        let known =
            stale.as_ref().map(|entry| &entry.response).filter(|response| response.status == OK);
        if let Some(etag) = known.and_then(|response| response.headers.get("etag")) {
            upstream.headers.add("if-none-match", etag);
        }
        let is_background = matches!(refresh, Refresh::InBackground);
        self.fetches.push(Fetch { ticket, request, stale, is_background, waiting: Vec::new() });
        upstream
    }

    /// Stores a response if its terms allow it, and gives it back.
    fn store(
        &mut self,
        request: &Request,
        response: Response,
        terms: Terms,
        now: Time,
    ) -> Response {
        if terms.is_stored {
            // nginx counts whole seconds, and still serves an entry during its last one.
            let start = if self.rules == Rules::Nginx {
                now - now.rem_euclid(SECOND) + SECOND
            } else {
                now
            };
            let stale_at = start + terms.lifetime - terms.age;
            self.entries.retain(|entry| !entry.matches(request));
            let entry = Entry {
                request: request.clone(),
                response: response.clone(),
                terms,
                stored_at: now,
                stale_at,
            };
            self.entries.push(Rc::new(entry));
            if self.entries.len() > self.capacity as usize {
                self.entries.remove(0);
            }
        }
        response
    }
}

/// Whether the client waits for a request that goes upstream.
enum Refresh {
    ClientWaits,
    InBackground,
}

/// When an entry may be used for a request.
enum Usability {
    AsItIs,
    WhileRevalidating,
    AfterRevalidating,
}

/// A stored response with the headers of the `304 Not Modified` that has confirmed it.
fn freshen_response(stored: &Response, update: &Response) -> Response {
    let mut response = Response::new(stored.status, stored.body);
    let kept =
        stored.headers.iter().filter(|(name, _)| *name != "age" && !update.headers.has(name));
    for (name, value) in kept.chain(update.headers.iter()) {
        response.headers.add(name, value);
    }
    response
}
