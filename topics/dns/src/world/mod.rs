//! The model in simulated time: one client with its resolver, many other resolvers, and the name
//! servers.
//!
//! The client's lookup (`walk`) is simulated message by message. The other resolvers (`fleet`)
//! advance once a second, and each of their lookups takes no time. `authority` is the site's name
//! servers.

mod authority;
mod fleet;
pub mod walk;

pub use authority::{Authority, Server};
pub use fleet::{Fleet, Gives, Member, STUBBORN_TTL};
pub use walk::{Exchange, HOP, Walk};

use crate::import;
use crate::model::{Policy, Resolver};
use crate::settings::{Action, Routing, Settings};
use crate::site::Site;
use crate::words::span;
use derive_where::derive_where;
use explainer::report::Violations;
use explainer::words::count;
use explainer::{Event, Simulation, Tone};
use sim::random::{Stream, stream};
use sim::{Micros, SECOND};
use std::rc::Rc;

explainer::checks! {
    pub enum Invariant {
        Current = (
            "current",
            "One TTL after a move, no resolver gives the old address",
            "A resolver still gave the old address one TTL after a move",
        ),
        Resolves = (
            "resolves",
            "A name that has an address always resolves",
            "A name with an address did not resolve",
        ),
        Alive = (
            "alive",
            "No resolver sends clients to a server that is down",
            "A resolver sent clients to a server that was down",
        ),
    }
}

/// The resolvers' clock when the run begins, in seconds. They have filled their caches before.
const EPOCH: u32 = 100_000;
pub const LATEST_ACTION: Micros = 3_000 * SECOND;
/// The other resolvers stop asking at this moment, which bounds the work.
pub const END: Micros = 4_000 * SECOND;
/// The load on the name servers is averaged over this many seconds.
const LOAD_WINDOW: usize = 30;

/// Clients never stop asking, so a run goes on for a while after the last change has arrived.
const QUIET_END: Micros = 30 * SECOND;
const MIN_RUN_DURATION: Micros = 240 * SECOND;

/// The resolvers' clock at a moment of the run.
pub fn clock(at: Micros) -> u32 {
    EPOCH + (at.min(END) / SECOND) as u32
}

/// How many resolvers gave what in one second, and how many questions the site's name servers got.
#[derive(Clone, Copy, Default, Hash)]
pub struct Sample {
    pub a: u16,
    pub b: u16,
    pub no_address: u16,
    pub questions: u16,
}

/// The latest move, new record or crash, after which some resolvers' answers are wrong for a while.
#[derive(Clone, Copy)]
#[derive_where(Hash)]
pub struct Change {
    pub at: Micros,
    /// What the picture calls it.
    #[derive_where(skip)]
    pub noun: &'static str,
    /// How long it took until the health checks changed the answers.
    pub noticed: Option<Micros>,
    /// How long it took until the last wrong answer.
    pub took: Option<Micros>,
}

impl Change {
    pub fn new(at: Micros, noun: &'static str) -> Change {
        Change { at, noun, noticed: None, took: None }
    }
}

/// Sums over the whole run.
#[derive(Clone, Copy, Default)]
pub struct Totals {
    /// How long at least one of the other resolvers gave a wrong answer.
    pub wrong_time: Micros,
    pub client_lookups: usize,
}

#[derive(Clone)]
#[derive_where(Hash)]
pub struct World {
    pub settings: Settings,
    pub seed: u64,
    pub site: Rc<Site>,
    pub authority: Authority,
    pub fleet: Fleet,
    /// The client's resolver.
    pub resolver: Resolver,
    pub walk: Option<Walk>,
    /// One sample for each second so far.
    pub history: Vec<Sample>,
    pub change: Option<Change>,
    /// The moment of the latest move, and the record's TTL at that moment.
    pub moved: Option<(Micros, u32)>,
    /// When each outage of the name servers began, and when it ended.
    pub outages: Vec<(Micros, Option<Micros>)>,
    pub busy_until: Micros,
    /// When the latest action has had its effect.
    pub played_until: Micros,
    pub events: Vec<Event>,
    pub violations: Violations<Invariant>,
    pub chance: Stream,
    /// The latest action, and the index of the event that reports it.
    #[derive_where(skip)]
    pub latest_action: Option<(Action, usize)>,
    #[derive_where(skip)]
    pub totals: Totals,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = import::Pasted;

    fn new(settings: &Settings, seed: u64, data: &import::Pasted) -> World {
        let example = if settings.flattens { Site::flattened_example } else { Site::example };
        let site = data.site.clone().unwrap_or_else(|| Rc::new(example()));
        let authority = Authority::new(&site, settings);
        let mut world = World {
            settings: settings.clone(),
            seed,
            fleet: Fleet::new(settings, seed, &site.name, &authority),
            authority,
            resolver: Resolver::new(Policy { stale: settings.stale_policy(), least_ttl: 0 }),
            walk: None,
            history: Vec::new(),
            change: None,
            moved: None,
            outages: Vec::new(),
            busy_until: 0,
            played_until: 0,
            events: Vec::new(),
            violations: Violations::default(),
            chance: stream(seed, "the client's weights"),
            latest_action: None,
            totals: Totals::default(),
            site,
        };
        let head = format!("Clients need the address of {}", world.site.name);
        world.report(
            0,
            Tone::Plain,
            head,
            "Each asks a resolver, and each resolver has its own cache.".into(),
        );
        world.advance(0);
        world
    }

    fn advance(&mut self, to: Micros) {
        loop {
            let next_tick = self.history.len() as Micros * SECOND;
            let message = self.walk.as_ref().and_then(|walk| walk.due).filter(|at| *at <= to);
            if next_tick <= to.min(END) && message.is_none_or(|at| next_tick <= at) {
                self.tick(next_tick);
            } else if let Some(at) = message {
                self.step_walk(at);
            } else {
                return;
            }
        }
    }

    fn settled(&self) -> Micros {
        (self.busy_until + QUIET_END).clamp(MIN_RUN_DURATION, END)
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    fn played_until(&self) -> Option<Micros> {
        Some(self.played_until.min(END))
    }
}

impl World {
    /// Whether a resolver gives what the name servers no longer would, or a server that is down.
    pub fn is_wrong(&self, member: &Member) -> bool {
        match member.gives {
            Gives::Address(server) => {
                self.authority.host(server).is_down || !self.authority.hands_out(server)
            }
            Gives::Missing => self.authority.exists,
            Gives::Failure | Gives::Nothing => false,
        }
    }

    /// Questions a second at the site's name servers.
    pub fn load(&self) -> Option<f64> {
        let seconds = self.history.len().saturating_sub(1).min(LOAD_WINDOW);
        let questions: u32 =
            self.history.iter().rev().take(seconds).map(|sample| u32::from(sample.questions)).sum();
        (seconds > 0).then(|| f64::from(questions) / seconds as f64)
    }

    fn tick(&mut self, at: Micros) {
        if self.settings.has_health_checks() && at.is_multiple_of(self.settings.interval.micros()) {
            self.check_health(at);
        }
        let mut sample = Sample {
            questions: self.fleet.tick(&self.authority, clock(at)) as u16,
            ..Sample::default()
        };
        for member in &self.fleet.members {
            match member.gives {
                Gives::Address(Server::A) => sample.a += 1,
                Gives::Address(Server::B) => sample.b += 1,
                Gives::Missing | Gives::Failure => sample.no_address += 1,
                Gives::Nothing => {}
            }
        }
        self.history.push(sample);
        self.check_invariants(at, sample);

        if self.fleet.members.iter().any(|member| self.is_wrong(member)) {
            // In the second of a change, only the time since the change counts.
            self.totals.wrong_time +=
                self.change.map_or(SECOND, |change| at.saturating_sub(change.at).min(SECOND));
        } else if let Some(change) = self.change
            && change.took.is_none()
        {
            // The last wrong answer was in the second before this one.
            let took = at.saturating_sub(SECOND).saturating_sub(change.at);
            self.change = Some(Change { took: Some(took), ..change });
            let text =
                format!("The last wrong answer came after {} s.", (took + SECOND / 2) / SECOND);
            self.report(at, Tone::Plain, "No resolver has a wrong answer left".into(), text);
        }
    }

    fn check_health(&mut self, at: Micros) {
        for server in Server::BOTH {
            if !self.authority.check_health(server, self.settings.threshold) {
                continue;
            }
            let is_healthy = self.authority.host(server).is_healthy;
            if !is_healthy && let Some(change) = &mut self.change {
                change.noticed.get_or_insert(at.saturating_sub(change.at));
            }
            let (status, result) =
                if is_healthy { ("healthy", "passed") } else { ("unhealthy", "failed") };
            let text = format!(
                "It has {result} {} in a row.",
                count(self.settings.threshold as usize, "check")
            );
            self.report(
                at,
                Tone::Warn,
                format!("Server {} is considered {status}", server.letter()),
                text,
            );
        }
    }

    fn check_invariants(&mut self, at: Micros, sample: Sample) {
        let giving = |server: Server| usize::from(server.pick(sample.a, sample.b));
        let resolvers = |number: usize| count(number, "resolver");

        let old = giving(self.authority.primary.other());
        if let Some((moved_at, ttl)) = self.moved
            && at > moved_at + Micros::from(ttl) * SECOND
            && old > 0
            && !self.violations.contains(Invariant::Current)
        {
            let why = format!(
                "More than {} after the move, {} still gave the old address.",
                span(ttl),
                resolvers(old)
            );
            self.violations.add_with(Invariant::Current, at, || why);
        }

        if self.authority.exists
            && sample.no_address > 0
            && !self.violations.contains(Invariant::Resolves)
        {
            let why = format!(
                "The record existed, but {} gave no address.",
                resolvers(sample.no_address.into())
            );
            self.violations.add_with(Invariant::Resolves, at, || why);
        }

        let dead: usize = Server::BOTH
            .into_iter()
            .filter(|server| self.authority.host(*server).is_down)
            .map(giving)
            .sum();
        if dead > 0 && !self.violations.contains(Invariant::Alive) {
            self.violations.add_with(Invariant::Alive, at, || {
                format!("A server was down, and {} gave its address.", resolvers(dead))
            });
        }
    }

    pub fn invariants(&self) -> &'static [Invariant] {
        if self.settings.routing == Routing::Simple {
            Invariant::ALL
        } else {
            &[Invariant::Resolves, Invariant::Alive]
        }
    }

    pub fn report(&mut self, at: Micros, tone: Tone, head: String, text: String) {
        self.events.push(Event { at, head, text, tone, subject: None });
    }
}
