//! The *fleet*: all resolvers except the one that the followed client uses. Each has a cache of its
//! own, and clients that keep asking for the site's name.

use super::EPOCH;
use super::authority::{Authority, Server};
use crate::model::{Data, FAILURE_TTL, Name, Policy, Resolver, Source};
use crate::settings::Settings;
use sim::random::{Stream, stream};

/// The minimum TTL of the stubborn resolvers.
pub const STUBBORN_TTL: u32 = 600;

/// What a resolver tells its clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Gives {
    Address(Server),
    Missing,
    Failure,
    /// Its entry has run out, and no client has asked since.
    Nothing,
}

#[derive(Clone, Hash)]
pub struct Member {
    resolver: Resolver,
    /// The server in the region of its clients.
    pub home: Server,
    /// Whether it is in the other region.
    pub is_remote: bool,
    /// Whether it keeps records for at least `STUBBORN_TTL`, whatever their TTL.
    pub is_stubborn: bool,
    pub gives: Gives,
    pub is_stale: bool,
    /// When it last asked the site's name servers.
    pub asked: u32,
    pub expires: u32,
    /// Questions before this second find the entry fresh, so they need not be simulated.
    next_question: u32,
}

#[derive(Clone, Hash)]
pub struct Fleet {
    pub members: Vec<Member>,
    name: Name,
    /// The mean seconds between two queries of one resolver's clients.
    gap: u32,
    sends_subnet: bool,
    clients: Stream,
    weights: Stream,
}

/// Whether the member with this index is among an evenly spread share, in percent.
fn is_among(index: u32, percent: u64) -> bool {
    let chosen_among_first = |members: u64| members * percent / 100;
    chosen_among_first(u64::from(index) + 1) > chosen_among_first(u64::from(index))
}

impl Fleet {
    /// The resolvers have last asked at evenly spread moments, the first of them longest ago.
    pub fn new(settings: &Settings, seed: u64, name: &Name, authority: &Authority) -> Fleet {
        let member = |index: u32| {
            let is_stubborn = is_among(index, settings.stubborn.0);
            let least_ttl = if is_stubborn { STUBBORN_TTL } else { 0 };
            Member {
                resolver: Resolver::new(Policy { stale: settings.stale_policy(), least_ttl }),
                home: if index.is_multiple_of(2) { Server::A } else { Server::B },
                is_remote: is_among(index / 2, settings.remote.0),
                is_stubborn,
                gives: Gives::Nothing,
                is_stale: false,
                asked: 0,
                expires: 0,
                next_question: 0,
            }
        };
        let mut fleet = Fleet {
            members: (0..settings.resolvers).map(member).collect(),
            name: name.clone(),
            gap: settings.gap.0 as u32,
            sends_subnet: settings.sends_subnet,
            clients: stream(seed, "clients"),
            weights: stream(seed, "weights"),
        };

        let ttl = if authority.exists { authority.ttl } else { settings.negative_ttl.0 as u32 };
        for index in 0..settings.resolvers {
            let kept =
                if is_among(index, settings.stubborn.0) { ttl.max(STUBBORN_TTL) } else { ttl };
            let age = (kept + fleet.gap) * (settings.resolvers - 1 - index) / settings.resolvers;
            fleet.ask(index as usize, authority, EPOCH - age);
        }
        fleet
    }

    /// Simulates one second. Returns how many questions have reached the site's name servers.
    pub fn tick(&mut self, authority: &Authority, now: u32) -> u32 {
        let mut questions = 0;
        for index in 0..self.members.len() {
            match self.members.get_mut(index) {
                Some(member) if member.next_question <= now => {
                    questions += self.ask(index, authority, now)
                }
                Some(member) if member.has_timer() && member.expires < now => {
                    member.gives = Gives::Nothing
                }
                _ => {}
            }
        }
        questions
    }

    pub fn count(&self, is_counted: impl Fn(&Member) -> bool) -> usize {
        self.members.iter().filter(|member| is_counted(member)).count()
    }

    pub fn giving(&self, gives: Gives) -> usize {
        self.count(|member| member.gives == gives)
    }

    /// A client asks this resolver. Returns how many questions reach the site's name servers.
    fn ask(&mut self, index: usize, authority: &Authority, now: u32) -> u32 {
        let Some(member) = self.members.get_mut(index) else { return 0 };
        let nearest =
            if member.is_remote && !self.sends_subnet { member.home.other() } else { member.home };
        let mut questions = 0;
        let answer = member.resolver.resolve(&self.name, now, |question| {
            if question.zone == authority.zone {
                questions += 1;
            }
            authority.reply(question, nearest, &mut self.weights)
        });

        member.gives = match answer.outcome() {
            Some(Data::Address(address)) => {
                authority.server_at(address).map_or(Gives::Failure, Gives::Address)
            }
            Some(_) => Gives::Missing,
            None => Gives::Failure,
        };
        member.is_stale = answer.source == Source::Stale;
        if questions > 0 {
            member.asked = now;
        }
        let lifetime = if member.has_timer() {
            answer.ttl()
        } else if authority.is_down() {
            FAILURE_TTL
        } else {
            0
        };
        member.expires = now + lifetime;
        // In each second, a client asks with a chance of one in `gap`.
        member.next_question = member.expires + 1;
        while self.clients.below(self.gap) != 0 {
            member.next_question += 1;
        }
        questions
    }
}

impl Member {
    /// Whether it answers from a fresh entry.
    pub fn has_timer(&self) -> bool {
        !self.is_stale && matches!(self.gives, Gives::Address(_) | Gives::Missing)
    }

    pub fn sends_far(&self) -> bool {
        self.gives == Gives::Address(self.home.other())
    }
}
