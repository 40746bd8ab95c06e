//! SWIM with suspicion (Das, Gupta and Motivala, 2002): failure detection in which a member's load
//! does not grow with the cluster.
//!
//! In each protocol period, a member pings one peer. Without an ack, it asks a few other peers to
//! ping that target, in case only the direct link is bad. Without any ack by the end of the period,
//! it *suspects* the target, and after a timeout declares it dead. Every change of state is
//! piggybacked on pings and acks.
//!
//! A member that hears that it is suspected *refutes* that by raising its *incarnation* number.
//! Death cannot be refuted: the member can only rejoin under a new *identity*. A [`Version`]
//! encodes these rules, so that merging gossip is taking the maximum.
//!
//! Where the paper leaves a choice, this behaves as the crate `foca` does.

use super::{Change, MemberId, State, choose};
use sim::random::Stream;
use std::rc::Rc;

/// The maximum number of membership updates piggybacked on one packet. The newest updates have
/// priority.
const NEWS_PER_PACKET: usize = 32;
/// A member that refutes a suspicion or rejoins tells as many peers at once as it asks for an
/// indirect probe. Without indirect probes, it tells this many.
const DEFAULT_ANNOUNCEMENT_PEERS: usize = 3;

/// A member's status, packed so that a greater value supersedes a smaller one. From the highest
/// bits down: identity (incremented on rejoining), dead marker, incarnation number, suspect flag. 0
/// means that the member is unknown.
pub type Version = u32;
/// One step of the identity. It is also the version of a founding member.
const IDENTITY: Version = 1 << 16;
/// All bits below the identity are set, so that death supersedes every incarnation.
const DEAD: Version = IDENTITY - 1;
/// One step of the incarnation number.
const INCARNATION: Version = 2;
const SUSPECT: Version = 1;
const UNKNOWN: Version = 0;

fn identity(version: Version) -> u32 {
    version / IDENTITY
}

pub fn incarnation(version: Version) -> u32 {
    version % IDENTITY / INCARNATION
}

/// Whether a member has restarted or rejoined since the cluster was founded.
pub fn has_new_identity(version: Version) -> bool {
    identity(version) > 1
}

fn state_of(version: Version) -> State {
    if version == UNKNOWN {
        State::Unknown
    } else if version & DEAD == DEAD {
        State::Dead
    } else if version & SUSPECT == SUSPECT {
        State::Suspect
    } else {
        State::Alive
    }
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Options {
    pub indirect_probes: usize,
    /// How many times a member transmits each membership update.
    pub sends: u8,
    /// If true, a member that is declared dead is notified and rejoins under a new identity. If
    /// false, it stops.
    pub rejoins: bool,
}

/// One liveness check of `target` by `origin`. The ping and ack travel directly or are relayed by
/// another member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Probe {
    pub origin: MemberId,
    pub target: MemberId,
    /// The target's version when the probe began. A relaying member uses this version even if it
    /// knows a newer one.
    version: Version,
    number: u32,
    pub is_indirect: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    Ping(Probe),
    Ack(Probe),
    /// Refutes a suspicion, or announces a new identity.
    StillAlive,
    /// Asks to be added to the cluster.
    Join,
    /// The answer to `Join`, with the whole member list.
    Members,
    YouAreDead,
}

#[derive(Clone, Debug, Hash)]
pub struct Packet {
    pub kind: Kind,
    sender: Version,
    /// The receiver's version as known to the sender. A receiver that has since changed identity
    /// ignores the packet.
    receiver: Version,
    pub news: Vec<(MemberId, Version)>,
}

/// The context of one protocol step: a random source, and output buffers for packets and state
/// changes.
pub struct Effects<'a> {
    pub random: &'a mut Stream,
    pub packets: Vec<(MemberId, Packet)>,
    pub changes: Vec<Change>,
}

#[derive(Clone, Debug, Hash)]
pub struct Member {
    id: MemberId,
    options: Options,
    /// The latest known version of every member, including this one, indexed by member id.
    pub versions: Rc<Vec<Version>>,
    /// The membership updates still to be gossiped, as (member, remaining transmissions), newest
    /// last.
    news: Vec<(MemberId, u8)>,
    /// The members already probed in the current round.
    probed: Vec<MemberId>,
    /// How many probes this member has started.
    probes: u32,
    /// The current period's probe, until its ack arrives.
    unanswered: Option<Probe>,
    /// Whether probing is paused. A member that joins, or rejoins after being declared dead, waits
    /// until a peer contacts it.
    pub is_idle: bool,
}

impl Member {
    /// Creates member `id`, which initially knows itself and members `0..known`.
    pub fn new(id: MemberId, known: usize, options: Options) -> Member {
        let mut member = Member {
            id,
            options,
            versions: Rc::new(vec![IDENTITY; known]),
            news: Vec::new(),
            probed: Vec::new(),
            probes: 0,
            unanswered: None,
            is_idle: known == 0,
        };
        member.set(id, IDENTITY);
        member
    }

    pub fn version(&self, id: MemberId) -> Version {
        self.versions.get(usize::from(id)).copied().unwrap_or(UNKNOWN)
    }

    pub fn state(&self, id: MemberId) -> State {
        state_of(self.version(id))
    }

    fn set(&mut self, id: MemberId, version: Version) {
        let versions = Rc::make_mut(&mut self.versions);
        versions.resize(versions.len().max(usize::from(id) + 1), UNKNOWN);
        versions[usize::from(id)] = version;
    }

    /// Up to `wanted` random peers that are alive or suspected, and not `excluded`.
    fn random_peers(
        &self,
        wanted: usize,
        excluded: &[MemberId],
        random: &mut Stream,
    ) -> Vec<MemberId> {
        choose(self.versions.len(), wanted, random, &|id| {
            id != self.id && self.state(id).is_listed() && !excluded.contains(&id)
        })
    }

    /// Sends a packet, with the membership updates that its kind carries.
    pub fn send(&mut self, to: MemberId, kind: Kind, effects: &mut Effects) {
        let news = self.take_news_for(to, kind);
        let receiver = match kind {
            Kind::Ping(probe) if probe.target == to => probe.version,
            _ => self.version(to),
        };
        let sender = self.version(self.id);
        effects.packets.push((to, Packet { kind, sender, receiver, news }));
    }

    /// The updates for one packet. Piggybacking an update uses up one of its transmissions.
    fn take_news_for(&mut self, to: MemberId, kind: Kind) -> Vec<(MemberId, Version)> {
        let mut news = Vec::new();
        match kind {
            Kind::Join | Kind::YouAreDead => {}
            Kind::Members => {
                let all = (0..).zip(self.versions.iter().copied());
                news.extend(all.filter(|&(id, version)| id != to && state_of(version).is_listed()));
            }
            Kind::Ping(_) | Kind::Ack(_) | Kind::StillAlive => {
                for (subject, left) in self.news.iter_mut().rev().take(NEWS_PER_PACKET) {
                    news.push((*subject, self.versions[usize::from(*subject)]));
                    *left -= 1;
                }
                self.news.retain(|(_, left)| *left > 0);
            }
        }
        news
    }

    /// Starts the next protocol period by sending a ping. If the previous probe went unanswered,
    /// returns its target and version, so that the caller can start a suspicion timer on this
    /// member.
    pub fn next_period(&mut self, effects: &mut Effects) -> Option<(MemberId, Version)> {
        if self.is_idle || self.state(self.id) == State::Dead {
            return None;
        }
        let failed = self.unanswered.take().map(|probe| (probe.target, probe.version | SUSPECT));
        if let Some((target, version)) = failed {
            self.apply_member_update(target, version, true, effects);
        }
        if let Some(target) = self.next_target(effects.random) {
            let probe = Probe {
                origin: self.id,
                target,
                version: self.version(target),
                number: self.probes,
                is_indirect: false,
            };
            self.probes += 1;
            self.unanswered = Some(probe);
            self.probed.push(target);
            self.send(target, Kind::Ping(probe), effects);
        }
        failed
    }

    /// A random peer that has not been probed in this round. If none is left, a new round begins.
    fn next_target(&mut self, random: &mut Stream) -> Option<MemberId> {
        if let Some(target) = self.random_peers(1, &self.probed, random).pop() {
            return Some(target);
        }
        self.probed.clear();
        self.random_peers(1, &[], random).pop()
    }

    /// Handles a ping timeout by asking other members to ping the target. Returns the target if any
    /// member was asked.
    pub fn probe_indirectly(&mut self, effects: &mut Effects) -> Option<MemberId> {
        let probe = self.unanswered.filter(|probe| self.state(probe.target).is_listed())?;
        let helpers =
            self.random_peers(self.options.indirect_probes, &[probe.target], effects.random);
        for &helper in &helpers {
            self.send(helper, Kind::Ping(Probe { is_indirect: true, ..probe }), effects);
        }
        if helpers.is_empty() { None } else { Some(probe.target) }
    }

    /// Handles a suspicion timeout: declares member `id` dead unless the suspicion has been
    /// refuted.
    pub fn end_suspicion(&mut self, id: MemberId, version: Version, effects: &mut Effects) {
        if self.version(id) == version && self.state(self.id) != State::Dead {
            self.apply_member_update(id, version | DEAD, true, effects);
            if self.options.rejoins {
                self.send(id, Kind::YouAreDead, effects);
            }
        }
    }

    /// Rejoins with a new identity number of at least `least`, so that gossip about the old
    /// identity no longer applies.
    pub fn take_new_identity(&mut self, least: u16, effects: &mut Effects) {
        // The version after "dead" is the first one of the next identity.
        let next_identity = (self.version(self.id) | DEAD) + 1;
        self.set(self.id, next_identity.max(u32::from(least) * IDENTITY));
        self.unanswered = None;
        self.announce_alive(effects);
    }

    fn announce_alive(&mut self, effects: &mut Effects) {
        let peer_count = if self.options.indirect_probes > 0 {
            self.options.indirect_probes
        } else {
            DEFAULT_ANNOUNCEMENT_PEERS
        };
        for to in self.random_peers(peer_count, &[], effects.random) {
            self.send(to, Kind::StillAlive, effects);
        }
    }

    /// Adopts `version` if it supersedes the known one, and queues it for gossip. `is_own` says
    /// that this member found it out itself.
    fn apply_member_update(
        &mut self,
        subject: MemberId,
        version: Version,
        is_own: bool,
        effects: &mut Effects,
    ) {
        if subject == self.id {
            return self.handle_update_about_self(version, effects);
        }
        if version <= self.version(subject) {
            return;
        }

        let was = self.state(subject);
        if !was.is_listed() && !self.probed.is_empty() {
            // Give a new or returning member a random position in the probe order. If the round is
            // already past that position, mark the member as probed.
            let listed = self.versions.iter().filter(|known| state_of(**known).is_listed()).count();
            let position = effects.random.below(listed as u32) as usize;
            if position < self.probed.len() {
                self.probed.push(subject);
            }
        }

        self.set(subject, version);
        self.news.retain(|(about, _)| *about != subject);
        self.news.push((subject, self.options.sends.max(1)));
        effects.changes.push(Change { subject, was, now: state_of(version), is_own });
    }

    /// Reacts to gossip about this member: refutes a suspicion, and rejoins or stops when declared
    /// dead.
    fn handle_update_about_self(&mut self, version: Version, effects: &mut Effects) {
        let own = self.version(self.id);
        if identity(version) != identity(own) || state_of(own) == State::Dead {
            return;
        }

        let was = state_of(version);
        match was {
            State::Suspect => {
                let next_incarnation = version - SUSPECT + INCARNATION;
                self.set(self.id, own.max(next_incarnation));
                self.announce_alive(effects);
            }
            State::Dead if self.options.rejoins => {
                self.take_new_identity(0, effects);
                self.is_idle = true;
            }
            State::Dead => {
                self.set(self.id, version);
                self.unanswered = None;
            }
            _ => {}
        }

        if self.version(self.id) != own {
            effects.changes.push(Change {
                subject: self.id,
                was,
                now: self.state(self.id),
                is_own: true,
            });
        }
    }

    /// Handles a packet: learns from its sender's version and its news, and then answers or relays.
    pub fn receive(&mut self, from: MemberId, packet: Packet, effects: &mut Effects) {
        let Packet { kind, sender, receiver, news } = packet;
        let own = self.version(self.id);
        let is_for_another_identity = receiver != UNKNOWN && identity(receiver) != identity(own);
        if kind != Kind::Join && is_for_another_identity {
            return;
        }

        self.apply_member_update(from, sender, false, effects);
        if kind == Kind::YouAreDead {
            self.handle_update_about_self(own | DEAD, effects);
        }
        // Packets from an identity that is dead or has been replaced are not believed.
        let is_sender_obsolete = self.version(from) >= (sender | DEAD);
        if is_sender_obsolete {
            if self.options.rejoins && self.state(from) == State::Dead {
                self.send(from, Kind::YouAreDead, effects);
            }
            return;
        }

        for (subject, version) in news {
            self.apply_member_update(subject, version, false, effects);
        }
        if kind != Kind::YouAreDead {
            self.is_idle = false;
        }
        if self.state(self.id) != State::Dead {
            self.answer_or_relay(from, kind, effects);
        }
    }

    /// A ping or an ack that concerns two other members is part of an indirect probe, and is
    /// relayed.
    fn answer_or_relay(&mut self, from: MemberId, kind: Kind, effects: &mut Effects) {
        match kind {
            Kind::Ping(probe) if probe.target == self.id => {
                self.send(from, Kind::Ack(probe), effects)
            }
            Kind::Ping(probe) => self.send(probe.target, kind, effects),
            Kind::Ack(probe) if probe.origin == self.id => {
                self.unanswered.take_if(|waiting| waiting.number == probe.number);
            }
            Kind::Ack(probe) => self.send(probe.origin, kind, effects),
            Kind::Join => self.send(from, Kind::Members, effects),
            _ => {}
        }
    }
}
