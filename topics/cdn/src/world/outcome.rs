//! What became of requests: the trips of named users, the totals, and the checks.

use super::{Due, END, Phase, Place, SUMMARY_INTERVAL, Visit, World};
use crate::model::{OK, Refusal, Response};
use crate::site::{Content, NAMED_USERS, user_name};
use explainer::Tone;
use explainer::words::{capitalised, count, milliseconds};
use sim::Micros;

explainer::checks! {
    pub enum Invariant {
        OwnPage = (
            "own",
            "Nobody gets a page that was made for somebody else",
            "Somebody got a page that was made for somebody else",
        ),
        Current = (
            "current",
            "Nobody gets an old version after a deploy",
            "Somebody got an old version after a deploy",
        ),
        Load = (
            "load",
            "The origin never works on more than 30 requests at once",
            "The origin worked on more than 30 requests at once",
        ),
    }
}

const MOST_AT_ORIGIN: u32 = 30;
/// How many trips are kept, apart from each user's last.
const RECENT_TRIPS: usize = 4;
/// Files are counted in groups by rank: 1, 2–3, 4–7 and so on.
const RANK_GROUPS: usize = 9;

/// Where a response has come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Source {
    Fresh(Place),
    Stale(Place),
    /// The request has waited for another one's response.
    Collapsed(Place),
    Origin,
    /// The origin has confirmed a cache's copy.
    Confirmed,
    Refused(Refusal),
    /// The origin is down, and stale-if-error allows this cache to use its stale copy.
    Rescued(Place),
    /// The origin is down, and no cache may answer for it.
    Unreachable,
}

/// How a source is described.
pub struct Wording {
    /// A few words for the picture.
    pub label: &'static str,
    /// For the caption.
    pub sentence: &'static str,
}

impl Source {
    fn is_hit(self) -> bool {
        matches!(
            self,
            Source::Fresh(_) | Source::Stale(_) | Source::Collapsed(_) | Source::Rescued(_)
        )
    }

    /// The place at which the answer has set out.
    pub fn place(self, world: &World, visit: Visit) -> Place {
        match self {
            Source::Fresh(place)
            | Source::Stale(place)
            | Source::Collapsed(place)
            | Source::Rescued(place) => place,
            Source::Origin | Source::Confirmed => Place::Origin,
            Source::Refused(_) | Source::Unreachable => {
                world.upstream_of(Place::User(visit.user), visit.region)
            }
        }
    }

    pub fn wording(self) -> Wording {
        let (label, sentence) = match self {
            Source::Fresh(Place::User(_)) => {
                ("browser cache", "The browser had a fresh copy, and asked nobody.")
            }
            Source::Fresh(Place::Shield) => {
                ("hit at the shield", "The edge had no fresh copy, but the shield had.")
            }
            Source::Fresh(_) => ("hit", "The edge had a fresh copy, and did not ask the origin."),
            Source::Stale(Place::User(_)) => {
                ("stale, browser", "The browser used its stale copy, and refreshes it afterwards.")
            }
            Source::Stale(_) => {
                ("stale hit", "A stale copy was served at once, and is refreshed afterwards.")
            }
            Source::Collapsed(_) => {
                ("collapsed", "The request waited for one that was already under way.")
            }
            Source::Origin => ("from the origin", "The whole response came from the origin."),
            Source::Confirmed => ("304", "The origin answered 304 Not Modified, and sent no body."),
            Source::Rescued(_) => {
                ("stale, on error", "The origin is down, and stale-if-error allows the stale copy.")
            }
            Source::Unreachable => {
                ("origin down", "The origin is down, and no cache has a copy that it may use.")
            }
            Source::Refused(Refusal::Unsigned) => ("unsigned", "The request had no signed URL."),
            Source::Refused(Refusal::Expired) => ("expired", "The signed URL has expired."),
            Source::Refused(Refusal::WrongSignature) => {
                ("bad signature", "The signature does not fit the URL.")
            }
        };
        Wording { label, sentence }
    }
}

#[derive(Clone, Copy, Hash)]
pub struct Outcome {
    pub at: Micros,
    pub status: u16,
    pub content: Option<Content>,
    pub source: Source,
    /// Whether the content is old, or somebody else's.
    pub is_wrong: bool,
}

/// A named user's request.
#[derive(Clone, Hash)]
pub struct Trip {
    pub visit: Visit,
    /// When each phase begins.
    pub phases: Vec<(Micros, Phase)>,
    /// Whether a stale copy has been served, so that the user does not wait for later phases.
    is_served: bool,
    pub outcome: Option<Outcome>,
}

#[derive(Clone, Copy, Default, Hash)]
pub struct Tally {
    pub hits: u32,
    pub answers: u32,
}

#[derive(Clone, Default, Hash)]
pub struct Totals {
    pub begun: u32,
    pub all: Tally,
    pub by_rank: [Tally; RANK_GROUPS],
    /// The sum of all latencies.
    pub waited: Micros,
    pub longest_wait: Micros,
    /// Responses with an old version.
    pub outdated: u32,
    /// Responses that were made for somebody else.
    pub misdelivered: u32,
    pub origin_requests: u32,
    pub most_at_origin: u32,
    pub origin_kb: u64,
    pub edge_kb: u64,
}

impl World {
    pub fn last_outcome(&self, user: u32) -> Option<Outcome> {
        self.trips.iter().rev().filter(|trip| trip.visit.user == user).find_map(|trip| trip.outcome)
    }

    pub(super) fn start_trip(&mut self, visit: Visit) {
        self.trips.push(Trip { visit, phases: Vec::new(), is_served: false, outcome: None });

        // Forget the oldest trip that is neither recent nor its user's last.
        let is_superseded = |index: &usize| match self.trips.get(*index..) {
            Some([trip, later @ ..]) => {
                later.iter().any(|other| other.visit.user == trip.visit.user)
            }
            _ => false,
        };
        if let Some(index) = (0..self.trips.len().saturating_sub(RECENT_TRIPS)).find(is_superseded)
        {
            self.trips.remove(index);
        }
    }

    fn trip_mut(&mut self, visit: Visit) -> Option<&mut Trip> {
        self.trips.iter_mut().find(|trip| trip.visit.id == visit.id)
    }

    /// Notes that a named user's request enters a phase.
    pub(super) fn mark_phase(&mut self, visit: Visit, at: Micros, phase: Phase) {
        if let Some(trip) = self.trip_mut(visit).filter(|trip| !trip.is_served)
            && trip.phases.last().is_none_or(|(_, last)| *last != phase)
        {
            trip.phases.push((at, phase));
        }
    }

    pub(super) fn stop_marking(&mut self, visit: Visit) {
        if let Some(trip) = self.trip_mut(visit) {
            trip.is_served = true;
        }
    }

    pub(super) fn count_origin_request(&mut self, at: Micros) {
        self.totals.origin_requests += 1;
        self.totals.most_at_origin = self.totals.most_at_origin.max(self.building);
        if self.building > MOST_AT_ORIGIN && !self.violations.contains(Invariant::Load) {
            self.violations.add_with(Invariant::Load, at, || {
                format!("[The origin](origin-1) works on {} requests.", self.building)
            });
        }
    }

    /// The user has the response.
    pub(super) fn finish(&mut self, at: Micros, visit: Visit, response: &Response, source: Source) {
        let totals = &mut self.totals;
        let waited = at - visit.began;
        let group = totals.by_rank.get_mut(visit.wanted.file.max(1).ilog2() as usize);
        for tally in group.into_iter().chain([&mut totals.all]) {
            tally.answers += 1;
            if source.is_hit() {
                tally.hits += 1;
            }
        }
        totals.waited += waited;
        totals.longest_wait = totals.longest_wait.max(waited);

        let content = (response.status == OK).then(|| Content::of(response));
        let is_wrong = content.is_some_and(|content| self.check(at, visit, content));
        if let Some(trip) = self.trip_mut(visit) {
            trip.outcome = Some(Outcome { at, status: response.status, content, source, is_wrong });
        }
        if visit.user < NAMED_USERS {
            let error =
                if source == Source::Unreachable { "502 Bad Gateway" } else { "403 Forbidden" };
            let what = content.map_or(error.into(), |content| content.in_words(&self.settings));
            let head =
                format!("{} gets {what} after {}", user_name(visit.user), milliseconds(waited));
            let tone = if is_wrong { Tone::Bad } else { Tone::Plain };
            self.report(
                at,
                tone,
                head,
                source.wording().sentence.into(),
                Some(Place::User(visit.user)),
            );
        }
        if visit.is_in_crowd {
            self.crowd_unanswered -= 1;
            if self.crowd_unanswered == 0 {
                let text = format!(
                    "By then, the origin had received {} in all.",
                    count(self.totals.origin_requests as usize, "request")
                );
                self.report(
                    at,
                    Tone::Plain,
                    "The traffic spike is served".into(),
                    text,
                    Some(Place::Origin),
                );
            }
        }
    }

    /// Returns whether the content is the wrong one.
    fn check(&mut self, at: Micros, visit: Visit, content: Content) -> bool {
        let is_foreign = content.audience != visit.wanted.audience;
        let is_old = content.version < visit.wanted.version;
        if is_foreign {
            self.totals.misdelivered += 1;
        }
        if is_old {
            self.totals.outdated += 1;
        }
        let who = || capitalised(user_name(visit.user));
        if is_foreign && !self.violations.contains(Invariant::OwnPage) {
            let what = content.in_words(&self.settings);
            self.violations.add_with(Invariant::OwnPage, at, || {
                format!("{} got {what}, which a cache had stored for somebody else.", who())
            });
        }
        if is_old && !self.violations.contains(Invariant::Current) {
            let old = content.version;
            let new = visit.wanted.version;
            self.violations.add_with(Invariant::Current, at, || {
                format!("{} got version {old} while the origin had version {new}.", who())
            });
        }
        is_foreign || is_old
    }

    /// Adds a caption about the steady traffic, unless it is there already or another one is
    /// recent.
    pub(super) fn summarise(&mut self, at: Micros) {
        let text = if self.settings.has_edges() {
            "An edge answers what it holds, and fetches the rest from the origin."
        } else {
            "Every request crosses the world three times: for TCP, for TLS, and for the file."
        };
        let last = self.events.last();
        if last.is_none_or(|event| event.text != text && event.at + SUMMARY_INTERVAL <= at) {
            self.report(at, Tone::Minor, "Visitors keep coming".into(), text.into(), None);
        }
        if at < END {
            self.agenda.schedule(at + SUMMARY_INTERVAL, Due::Summary);
        }
    }
}
