//! Browsers, edges, the shield and the origin in simulated time.
//!
//! A request goes from a user's browser to the *edge*, the CDN's cache in the user's region, then
//! to the *shield*, an optional cache that all edges share, and at last to the origin server. Any
//! cache on the way may answer it. `network` moves the messages, and `outcome` keeps the results.

mod network;
mod outcome;

pub use outcome::{Invariant, Outcome, Source, Totals, Trip};

use crate::import;
use crate::model::{Cache, Request, Response, Rules, Sharing, SignedLink};
use crate::settings::{Action, Settings, Software};
use crate::site::{self, Content, NAMED_USERS, REGIONS};
use crate::subjects::SubjectKind;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::{Event, Simulation, Tone};
use sim::queue::Queue;
use sim::random::{Stream, stream};
use sim::{Micros, SECOND, zipf};

/// The other visitors stop coming at this moment.
pub const END: Micros = 300 * SECOND;
const SUMMARY_INTERVAL: Micros = 2 * SECOND;
const BROWSER_CAPACITY: u32 = 10;

/// How long a run with visitors plays on after an action.
const PLAYED_AFTER_ACTION: Micros = 3 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Place {
    User(u32),
    Edge(u32),
    Shield,
    Origin,
}

impl Place {
    pub fn subject(self) -> Subject {
        match self {
            Place::User(user) => SubjectKind::User.subject(user + 1),
            Place::Edge(region) => SubjectKind::Edge.subject(region + 1),
            Place::Shield => SubjectKind::Shield.subject(1),
            Place::Origin => SubjectKind::Origin.subject(1),
        }
    }

    pub fn name(self) -> String {
        match self {
            Place::User(user) => format!("User {}", site::user_name(user)),
            Place::Edge(region) => format!("The edge in {}", site::region(region).name),
            Place::Shield => "The shield".into(),
            Place::Origin => "The origin".into(),
        }
    }
}

/// One user's request for one file. It is the ticket in every cache on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Visit {
    pub id: u32,
    pub user: u32,
    pub region: u32,
    pub began: Micros,
    /// What the origin would have answered when the visit began.
    pub wanted: Content,
    pub is_in_crowd: bool,
}

/// Who makes a request.
#[derive(Clone, Copy, PartialEq)]
pub enum Requester {
    NamedUser(u32),
    /// One of the steady stream of visitors, who each come once.
    Visitor,
    /// A visitor in a traffic spike.
    CrowdMember,
}

/// What a request's time is spent on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    Tcp,
    Tls,
    Request,
    Upstream,
    Working,
}

#[derive(Clone, Hash)]
pub enum Payload {
    Request(Visit, Request),
    Response(Visit, Response, Source),
    Purge,
    Upload { version: u16 },
}

#[derive(Clone, Hash)]
pub struct Message {
    pub from: Place,
    pub to: Place,
    pub region: u32,
    /// The moment at which it leaves. A user's request leaves after the handshakes.
    pub left: Micros,
    pub payload: Payload,
}

/// Something that is scheduled to happen.
#[derive(Clone, Hash)]
pub enum Due {
    Message(Message),
    /// The origin has finished a response.
    Built(Visit, Request),
    NextVisitor,
    CrowdMember {
        region: u32,
    },
    /// It is time for another caption about the steady traffic.
    Summary,
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub version: u16,
    pub is_origin_down: bool,
    /// How many regions, counted from the first, cover all requests so far.
    pub regions_in_use: u32,
    pub link: Option<SignedLink>,
    browsers: Vec<Cache<Visit>>,
    edges: Vec<Cache<Visit>>,
    pub shield: Cache<Visit>,
    pub agenda: Queue<Due>,
    /// The latest requests of named users, the oldest first. Each user's last one stays.
    pub trips: Vec<Trip>,
    pub totals: Totals,
    /// How many requests the origin is working on.
    pub building: u32,
    pub events: Vec<Event>,
    pub violations: Violations<Invariant>,
    pub last_action: Micros,
    /// How many requests of traffic spikes still await their response.
    pub crowd_unanswered: u32,
    chance: Stream,
    popularity: zipf::IntegerTable,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = import::PastedHeaders;

    fn new(settings: &Settings, seed: u64, _data: &import::PastedHeaders) -> World {
        let rules = match settings.software {
            Software::Rfc => Rules::Rfc(Sharing::Shared),
            Software::Library => Rules::Library(Sharing::Shared),
            Software::Nginx => Rules::Nginx,
        };
        let capacity = if settings.is_pushed() { settings.files } else { settings.capacity };
        let edge = Cache::new(rules, capacity).collapsing(settings.collapses);
        let mut world = World {
            settings: settings.clone(),
            version: 1,
            is_origin_down: false,
            regions_in_use: 0,
            link: None,
            browsers: vec![
                Cache::new(Rules::Rfc(Sharing::Private), BROWSER_CAPACITY);
                NAMED_USERS as usize
            ],
            edges: vec![edge.clone(); REGIONS.len()],
            shield: edge,
            agenda: Queue::default(),
            trips: Vec::new(),
            totals: Totals::default(),
            building: 0,
            events: Vec::new(),
            violations: Violations::default(),
            last_action: 0,
            crowd_unanswered: 0,
            chance: stream(seed, "visitors"),
            popularity: zipf::IntegerTable::new(settings.files, settings.skew.fraction()),
        };
        if settings.is_pushed() {
            for region in 0..REGIONS.len() as u32 {
                world.receive_upload(0, region, world.version);
            }
        }
        if settings.rate > 0 {
            world.await_visitor(0);
            world.agenda.schedule(SUMMARY_INTERVAL, Due::Summary);
        }
        let text = match (settings.has_edges(), settings.is_pushed()) {
            (false, _) => "There is no CDN: every request goes there.",
            (true, false) => "The edges start empty.",
            (true, true) => "All files have been uploaded to the edges.",
        };
        world.report(0, Tone::Plain, "The origin is in Frankfurt".into(), text.into(), None);
        world
    }

    fn advance(&mut self, to: Micros) {
        while let Some((at, due)) = self.agenda.pop(to) {
            match due {
                Due::Message(message) => self.deliver(at, message),
                Due::Built(visit, request) => self.finish_building(at, visit, &request),
                Due::NextVisitor => self.admit_visitor(at),
                Due::CrowdMember { region } => self.begin(at, Requester::CrowdMember, region, 1),
                Due::Summary => self.summarise(at),
            }
        }
    }

    fn settled(&self) -> Micros {
        // Even a request that waits at every cache on its way, and is then sent again, has ended by
        // then.
        let longest_request = 4 * self.settings.work.micros() + 2 * SECOND;
        let last_request =
            if self.settings.rate > 0 { END.max(self.last_action) } else { self.last_action };
        last_request + longest_request
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    fn played_until(&self) -> Option<Micros> {
        if self.settings.rate == 0 {
            return None;
        }
        Some((self.last_action + PLAYED_AFTER_ACTION).min(self.settled()))
    }
}

impl World {
    fn await_visitor(&mut self, at: Micros) {
        let next = at + self.chance.exponential(SECOND / u64::from(self.settings.rate.max(1)));
        if next < END {
            self.agenda.schedule(next, Due::NextVisitor);
        }
    }

    fn admit_visitor(&mut self, at: Micros) {
        let region = self.chance.below(REGIONS.len() as u32);
        let file = self.popularity.key(self.chance.unit()) as u16 + 1;
        self.begin(at, Requester::Visitor, region, file);
        self.await_visitor(at);
    }

    /// All places that the settings provide for.
    pub fn places(&self) -> impl Iterator<Item = Place> {
        let edge_count = if self.settings.has_edges() { REGIONS.len() as u32 } else { 0 };
        let edges = (0..edge_count).map(Place::Edge);
        let shield = self.settings.is_shielded().then_some(Place::Shield);
        (0..NAMED_USERS).map(Place::User).chain(edges).chain(shield).chain([Place::Origin])
    }

    pub fn place(&self, subject: Subject) -> Option<Place> {
        self.places().find(|place| place.subject() == subject)
    }

    pub fn cache(&self, place: Place) -> Option<&Cache<Visit>> {
        match place {
            Place::User(user) => self.browsers.get(user as usize),
            Place::Edge(region) => self.edges.get(region as usize),
            Place::Shield => Some(&self.shield),
            Place::Origin => None,
        }
    }

    fn cache_mut(&mut self, place: Place) -> Option<&mut Cache<Visit>> {
        match place {
            Place::User(user) => self.browsers.get_mut(user as usize),
            Place::Edge(region) => self.edges.get_mut(region as usize),
            Place::Shield => Some(&mut self.shield),
            Place::Origin => None,
        }
    }

    pub fn report(
        &mut self,
        at: Micros,
        tone: Tone,
        head: String,
        text: String,
        place: Option<Place>,
    ) {
        self.events.push(Event { at, head, text, tone, subject: place.map(Place::subject) });
    }
}
