//! Carries a request *upstream*, from cache to cache towards the origin, and its response back
//! *downstream*. Each cache of the model decides what to do with it, and this module does that.

use super::{Due, Message, Payload, Phase, Place, Requester, Source, Visit, World};
use crate::actions::SECRET;
use crate::model::{BAD_GATEWAY, Decision, NOT_MODIFIED, OK, Refusal, Request, Response, Time};
use crate::settings::Page;
use crate::site::{self, Content, EDGE_ROUND_TRIP, NAMED_USERS, SHIELD_ROUND_TRIP};
use sim::{Micros, SECOND};

const FORBIDDEN: u16 = 403;

impl World {
    pub fn upstream_of(&self, place: Place, region: u32) -> Place {
        match place {
            Place::User(_) if self.settings.has_edges() => Place::Edge(region),
            Place::Edge(_) if self.settings.is_shielded() => Place::Shield,
            _ => Place::Origin,
        }
    }

    fn downstream_of(&self, place: Place, visit: Visit) -> Place {
        match place {
            Place::Origin if self.settings.is_shielded() => Place::Shield,
            Place::Origin | Place::Shield if self.settings.has_edges() => Place::Edge(visit.region),
            _ => Place::User(visit.user),
        }
    }

    pub fn round_trip(&self, from: Place, to: Place, region: u32) -> Micros {
        match (from, to) {
            (Place::User(_), Place::Edge(_)) | (Place::Edge(_), Place::User(_)) => EDGE_ROUND_TRIP,
            (Place::Shield, Place::Origin) | (Place::Origin, Place::Shield) => SHIELD_ROUND_TRIP,
            _ => site::region(region).round_trip,
        }
    }

    pub fn send(&mut self, left: Micros, from: Place, to: Place, region: u32, payload: Payload) {
        let arrives = left + self.round_trip(from, to, region) / 2;
        self.agenda.schedule(arrives, Due::Message(Message { from, to, region, left, payload }));
    }

    /// Starts the request of a named user, or of a new visitor.
    pub fn begin(&mut self, at: Micros, requester: Requester, region: u32, file: u16) {
        self.totals.begun += 1;
        self.regions_in_use = self.regions_in_use.max(region + 1);
        let id = self.totals.begun;
        let user = match requester {
            Requester::NamedUser(user) => user,
            Requester::Visitor | Requester::CrowdMember => NAMED_USERS + id,
        };
        let is_in_crowd = requester == Requester::CrowdMember;
        let wanted = Content::for_user(&self.settings, file, self.version, user);
        let visit = Visit { id, user, region, began: at, wanted, is_in_crowd };
        if let Requester::NamedUser(_) = requester {
            self.start_trip(visit);
        }
        self.ask(at, Place::User(user), visit, site::request(&self.settings, wanted, user));
    }

    pub(super) fn deliver(
        &mut self,
        at: Micros,
        Message { from, to, region, payload, .. }: Message,
    ) {
        match payload {
            Payload::Request(visit, request) => match self.check_link(at, from) {
                Err(refusal) => self.answer(
                    at,
                    to,
                    visit,
                    Response::new(FORBIDDEN, 0),
                    Source::Refused(refusal),
                ),
                Ok(()) if to == Place::Origin && self.is_origin_down => {
                    self.answer(at, to, visit, Response::new(BAD_GATEWAY, 0), Source::Unreachable);
                }
                Ok(()) if to == Place::Origin => self.start_building(at, visit, request),
                Ok(()) => self.ask(at, to, visit, request),
            },
            Payload::Response(visit, response, source) => {
                self.complete(at, to, visit, response, source)
            }
            Payload::Purge => {
                if let Some(cache) = self.cache_mut(to) {
                    cache.purge("/");
                }
            }
            Payload::Upload { version } => self.receive_upload(at, region, version),
        }
    }

    /// Only the links of named users are checked: the other visitors are taken to have valid ones.
    fn check_link(&self, at: Micros, from: Place) -> Result<(), Refusal> {
        if !self.settings.needs_link() || !matches!(from, Place::User(0..NAMED_USERS)) {
            return Ok(());
        }
        self.link.as_ref().ok_or(Refusal::Unsigned)?.check(SECRET, at / SECOND)
    }

    /// Gives a request to the cache at `place`. A visitor's browser has none, and just forwards it.
    fn ask(&mut self, at: Micros, place: Place, visit: Visit, request: Request) {
        let decision = match self.cache_mut(place) {
            Some(cache) => cache.request(visit, request, at as Time),
            None => Decision::Forward(request),
        };
        self.carry_out(at, place, visit, decision, Source::Fresh(place));
    }

    fn carry_out(
        &mut self,
        at: Micros,
        place: Place,
        visit: Visit,
        decision: Decision,
        source_of_hit: Source,
    ) {
        match decision {
            Decision::Hit(response) => self.answer(at, place, visit, response, source_of_hit),
            Decision::Stale(response, refresh) => {
                self.answer(at, place, visit, response, Source::Stale(place));
                self.stop_marking(visit);
                if let Some(request) = refresh {
                    self.forward(at, place, visit, request);
                }
            }
            Decision::Forward(request) => self.forward(at, place, visit, request),
            Decision::Wait => self.mark_phase(visit, at, Phase::Upstream),
        }
    }

    /// A user opens a new connection, with one round trip for TCP and one for TLS 1.3. Servers keep
    /// theirs open.
    fn forward(&mut self, at: Micros, from: Place, visit: Visit, request: Request) {
        let to = self.upstream_of(from, visit.region);
        let mut left = at;
        if let Place::User(_) = from {
            for handshake in [Phase::Tcp, Phase::Tls] {
                self.mark_phase(visit, left, handshake);
                left += self.round_trip(from, to, visit.region);
            }
            self.mark_phase(visit, left, Phase::Request);
        } else {
            self.mark_phase(visit, at, Phase::Upstream);
        }
        self.send(left, from, to, visit.region, Payload::Request(visit, request));
    }

    /// Sends a response one step downstream, or ends the visit if it has reached the user.
    fn answer(
        &mut self,
        at: Micros,
        from: Place,
        visit: Visit,
        response: Response,
        source: Source,
    ) {
        if let Place::User(_) = from {
            return self.finish(at, visit, &response, source);
        }
        let to = self.downstream_of(from, visit);
        let body_kb = if response.status == OK { u64::from(self.settings.size_kb) } else { 0 };
        match from {
            Place::Origin => self.totals.origin_kb += body_kb,
            Place::Edge(_) => self.totals.edge_kb += body_kb,
            _ => {}
        }
        let phase = if matches!(to, Place::User(_)) { Phase::Request } else { Phase::Upstream };
        self.mark_phase(visit, at, phase);
        self.send(at, from, to, visit.region, Payload::Response(visit, response, source));
    }

    /// Gives a response from upstream to the cache at `place`, and resumes the requests that have
    /// waited for it.
    fn complete(
        &mut self,
        at: Micros,
        place: Place,
        visit: Visit,
        response: Response,
        source: Source,
    ) {
        let Some(cache) = self.cache_mut(place) else {
            return self.answer(at, place, visit, response, source);
        };
        let has_failed = source == Source::Unreachable;
        let outcome = if has_failed { None } else { Some(response) };
        let completion = cache.complete(&visit, outcome, at as Time);
        if let Some(response) = completion.response {
            let source = if has_failed && response.status != BAD_GATEWAY {
                Source::Rescued(place)
            } else {
                source
            };
            self.answer(at, place, visit, response, source);
        }
        for (visit, decision) in completion.resumed {
            self.carry_out(at, place, visit, decision, Source::Collapsed(place));
        }
    }

    /// The origin begins to work on a response.
    fn start_building(&mut self, at: Micros, visit: Visit, request: Request) {
        self.building += 1;
        self.count_origin_request(at);
        self.mark_phase(visit, at, Phase::Working);
        self.agenda.schedule(at + self.settings.work.micros(), Due::Built(visit, request));
    }

    pub(super) fn finish_building(&mut self, at: Micros, visit: Visit, request: &Request) {
        self.building -= 1;
        let is_named_by_version = self.settings.is_versioned && self.settings.page == Page::File;
        let version = if is_named_by_version { visit.wanted.version } else { self.version };
        let response = site::response(&self.settings, Content { version, ..visit.wanted })
            .unless_known_to(request);
        let source =
            if response.status == NOT_MODIFIED { Source::Confirmed } else { Source::Origin };
        self.answer(at, Place::Origin, visit, response, source);
    }

    pub(super) fn receive_upload(&mut self, at: Micros, region: u32, version: u16) {
        let settings = &self.settings;
        let file = |file: u32| {
            let content = Content { file: file as u16, version, audience: 0 };
            (Request::get(&content.url(settings)), site::response(settings, content))
        };
        if let Some(edge) = self.edges.get_mut(region as usize) {
            edge.push((1..=settings.files).map(file), at as Time);
        }
        self.totals.origin_kb += u64::from(settings.files) * u64::from(settings.size_kb);
    }
}
