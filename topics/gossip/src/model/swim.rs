//! SWIM with suspicion (Das, Gupta and Motivala, 2002). Where the paper leaves a choice, this
//! behaves as the crate `foca` does.

use super::{Change, MemberId, State, choose};
use sim::random::Stream;
use std::rc::Rc;

/// The maximum number of membership updates piggybacked on one packet. The newest updates have
/// priority.
const NEWS_PER_PACKET: usize = 32;
/// A member that refutes a suspicion or rejoins tells as many peers at once as it asks for an
/// indirect probe. Without indirect probes, it tells this many.
const TOLD_AT_ONCE: usize = 3;

/// A member's status, packed so that a greater value supersedes a smaller one. From the highest
/// bits down: identity (incremented on rejoining), dead marker, incarnation number, suspect flag. 0
/// means that the member is unknown.
pub type Version = u32;
const IDENTITY: Version = 1 << 16;
const DEAD: Version = IDENTITY - 1;
const INCARNATION: Version = 2;
const SUSPECT: Version = 1;

pub fn incarnation(version: Version) -> u32 {
    version % IDENTITY / INCARNATION
}

/// Whether a member has restarted or rejoined since the cluster was founded.
pub fn has_new_identity(version: Version) -> bool {
    version / IDENTITY > 1
}

fn state_of(version: Version) -> State {
    match version {
        0 => State::Unknown,
        _ if version & DEAD == DEAD => State::Dead,
        _ if version & SUSPECT == SUSPECT => State::Suspect,
        _ => State::Alive,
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
    StillAlive,
    Join,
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
        self.versions.get(usize::from(id)).copied().unwrap_or(0)
    }

    pub fn state(&self, id: MemberId) -> State {
        state_of(self.version(id))
    }

    fn set(&mut self, id: MemberId, version: Version) {
        let versions = Rc::make_mut(&mut self.versions);
        versions.resize(versions.len().max(usize::from(id) + 1), 0);
        versions[usize::from(id)] = version;
    }

    fn listed(&self, wanted: usize, but: &[MemberId], random: &mut Stream) -> Vec<MemberId> {
        choose(self.versions.len(), wanted, random, &|id| {
            id != self.id && self.state(id).is_listed() && !but.contains(&id)
        })
    }

    pub fn send(&mut self, to: MemberId, kind: Kind, effects: &mut Effects) {
        let mut news = Vec::new();
        match kind {
            Kind::Join | Kind::YouAreDead => {}
            Kind::Members => {
                let all = (0..).zip(self.versions.iter().copied());
                news.extend(all.filter(|&(id, version)| id != to && state_of(version).is_listed()));
            }
            _ => {
                for (subject, left) in self.news.iter_mut().rev().take(NEWS_PER_PACKET) {
                    news.push((*subject, self.versions[usize::from(*subject)]));
                    *left -= 1;
                }
                self.news.retain(|(_, left)| *left > 0);
            }
        }
        let receiver = match kind {
            Kind::Ping(probe) if probe.target == to => probe.version,
            _ => self.version(to),
        };
        effects.packets.push((to, Packet { kind, sender: self.version(self.id), receiver, news }));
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
        let target = self.listed(1, &self.probed, effects.random).pop().or_else(|| {
            self.probed.clear();
            self.listed(1, &[], effects.random).pop()
        });
        if let Some(target) = target {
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

    /// Handles a ping timeout by asking other members to ping the target. Returns the target if any
    /// member was asked.
    pub fn probe_indirectly(&mut self, effects: &mut Effects) -> Option<MemberId> {
        let probe = self.unanswered.filter(|probe| self.state(probe.target).is_listed())?;
        let helpers = self.listed(self.options.indirect_probes, &[probe.target], effects.random);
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
        self.set(self.id, ((self.version(self.id) | DEAD) + 1).max(u32::from(least) * IDENTITY));
        self.unanswered = None;
        self.announce_alive(effects);
    }

    fn announce_alive(&mut self, effects: &mut Effects) {
        let told = if self.options.indirect_probes > 0 {
            self.options.indirect_probes
        } else {
            TOLD_AT_ONCE
        };
        for to in self.listed(told, &[], effects.random) {
            self.send(to, Kind::StillAlive, effects);
        }
    }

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
        if version > self.version(subject) {
            let was = self.state(subject);
            if !was.is_listed() && !self.probed.is_empty() {
                // Give a new or returning member a random position in the probe order. If the round
                // is already past that position, mark the member as probed.
                let listed = self.versions.iter().filter(|it| state_of(**it).is_listed()).count();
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
    }

    fn handle_update_about_self(&mut self, version: Version, effects: &mut Effects) {
        let own = self.version(self.id);
        let was = state_of(version);
        match was {
            _ if version / IDENTITY != own / IDENTITY || state_of(own) == State::Dead => return,
            State::Suspect => {
                self.set(self.id, own.max(version - SUSPECT + INCARNATION));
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

    pub fn receive(
        &mut self,
        from: MemberId,
        Packet { kind, sender, receiver, news }: Packet,
        effects: &mut Effects,
    ) {
        let own = self.version(self.id);
        if kind != Kind::Join && receiver != 0 && receiver / IDENTITY != own / IDENTITY {
            return;
        }
        self.apply_member_update(from, sender, false, effects);
        if kind == Kind::YouAreDead {
            self.handle_update_about_self(own | DEAD, effects);
        }
        if self.version(from) >= sender | DEAD {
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
        match kind {
            _ if self.state(self.id) == State::Dead => {}
            Kind::Ping(probe) if probe.target == self.id => {
                self.send(from, Kind::Ack(probe), effects)
            }
            Kind::Ping(probe) => self.send(probe.target, kind, effects),
            Kind::Ack(probe) if probe.origin == self.id => {
                _ = self.unanswered.take_if(|own| own.number == probe.number)
            }
            Kind::Ack(probe) => self.send(probe.origin, kind, effects),
            Kind::Join => self.send(from, Kind::Members, effects),
            _ => {}
        }
    }
}
