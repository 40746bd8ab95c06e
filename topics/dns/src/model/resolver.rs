//! A recursive resolver (RFC 1034, section 5.3.3), with negative caching (RFC 2308) and stale
//! answers (RFC 8767). Where the RFCs leave a choice, it does what Unbound 1.17 does.
//!
//! `begin` starts a `Lookup`. While that has a question, the caller puts it to the zone's servers
//! and passes the reply to `receive`. An answer is a *chain* of records: any aliases, and then an
//! address or a *denial*, which says that the name does not exist. The resolver caches both the
//! single records and the whole answers.

use super::cache::{Cache, Entry};
use super::zones::{Data, Name, Record, Reply, is_within};

const MAX_TTL: u32 = 86_400;
const MAX_NEGATIVE_TTL: u32 = 3_600;
const STALE_TTL: u32 = 30;
/// How long a failed lookup is remembered.
pub const FAILURE_TTL: u32 = 5;
/// The refresh after a stale answer also renews what would expire within this time.
const REFRESH_AHEAD: u32 = 60;
/// A longer chain of aliases is taken for a loop.
const MAX_CHAIN_LENGTH: usize = 12;

/// When a resolver answers with expired records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Stale {
    #[default]
    Never,
    /// After it has failed to refresh them.
    OnFailure,
    /// Before it refreshes them.
    AtOnce,
}

#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Policy {
    pub stale: Stale,
    /// Shorter TTLs are raised to this one.
    pub least_ttl: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Source {
    Cache,
    Servers,
    Stale,
}

/// What the client gets.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Answer {
    /// Any aliases, and then an address or `Data::Missing`. It is empty for SERVFAIL.
    pub chain: Vec<Record>,
    pub source: Source,
}

impl Answer {
    pub fn outcome(&self) -> Option<&Data> {
        self.chain.last().map(|record| &record.data)
    }

    /// How long the whole answer may be used.
    pub fn ttl(&self) -> u32 {
        self.chain.iter().map(|record| record.ttl).min().unwrap_or(0)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Question {
    pub zone: Name,
    pub name: Name,
}

/// A lookup under way. After a stale answer it has an answer, and still a question.
#[derive(Clone, Debug, Hash)]
pub struct Lookup {
    pub asked: Name,
    pub question: Option<Question>,
    pub answer: Option<Answer>,
    chain: Vec<Entry>,
    /// The second in which the first link of the chain expires, by the TTLs that the lookup has
    /// seen.
    expires: u32,
}

impl Lookup {
    /// The second in which an entry must still be fresh, so that this lookup does not renew it.
    fn horizon(&self, now: u32) -> u32 {
        if self.answer.is_some() { now.saturating_add(REFRESH_AHEAD) } else { now }
    }
}

/// The last answer to a client's question, whose entries may since have expired or been replaced.
#[derive(Clone, Debug, Hash)]
struct Remembered {
    asked: Name,
    /// It is empty after a failure.
    chain: Vec<Entry>,
    expires: u32,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Resolver {
    policy: Policy,
    pub cache: Cache,
    answers: Vec<Remembered>,
    /// The SOA record of each zone that has denied a name. All denials of a zone run out with it.
    denials: Cache,
    /// Until when the list of root servers is fresh. `None` before the first lookup.
    root_expires: Option<u32>,
}

fn answer(chain: &[Entry], source: Source, now: u32) -> Answer {
    let ttl = |entry: &Entry| if entry.is_fresh(now) { entry.time_left(now) } else { STALE_TTL };
    let record = |entry: &Entry| Record {
        name: entry.name.clone(),
        data: entry.data.clone(),
        ttl: ttl(entry),
    };
    Answer { chain: chain.iter().map(record).collect(), source }
}

impl Resolver {
    pub fn new(policy: Policy) -> Resolver {
        Resolver { policy, ..Resolver::default() }
    }

    /// Runs a whole lookup within one second. `ask` gives the reply of a name server.
    pub fn resolve(
        &mut self,
        name: &Name,
        now: u32,
        mut ask: impl FnMut(&Question) -> Reply,
    ) -> Answer {
        let mut lookup = self.begin(name, now);
        while let Some(reply) = lookup.question.as_ref().map(&mut ask) {
            self.receive(&mut lookup, reply, now);
        }
        lookup.answer.unwrap_or(answer(&[], Source::Servers, now))
    }

    /// Takes a client's question, and goes as far as the cache allows.
    pub fn begin(&mut self, name: &Name, now: u32) -> Lookup {
        let mut lookup = Lookup {
            asked: name.clone(),
            question: None,
            answer: None,
            chain: Vec::new(),
            expires: u32::MAX,
        };
        if let Some(chain) = self.fresh_chain(name, now) {
            lookup.answer = Some(answer(&chain, Source::Cache, now));
            return lookup;
        }
        if self.policy.stale == Stale::AtOnce {
            lookup.answer = self.stale_answer(name, now);
        }
        self.follow(&mut lookup, name.clone(), Source::Cache, now);
        lookup
    }

    /// Takes the reply to the lookup's question.
    pub fn receive(&mut self, lookup: &mut Lookup, reply: Reply, now: u32) {
        let Some(Question { zone, name }) = lookup.question.take() else { return };
        // A referral must lead down the tree towards the name.
        let is_useful = |record: &Record| match record.data {
            Data::NameServers => record.name.len() > zone.len() && is_within(&name, &record.name),
            _ => record.name == name,
        };
        let Some(record) = reply.filter(is_useful) else { return self.fail(lookup, now) };

        let heard = self.entry(record, zone, now);
        let expires = heard.expires;
        let keep_until = if heard.data == Data::NameServers { now } else { lookup.horizon(now) };
        let entry = self.store(heard, keep_until);
        match entry.data.clone() {
            Data::NameServers => lookup.question = Some(Question { zone: entry.name, name }),
            Data::Alias(target) => {
                lookup.expires = lookup.expires.min(expires);
                lookup.chain.push(entry);
                self.follow(lookup, target, Source::Servers, now);
            }
            Data::Address(_) | Data::Missing => {
                self.remember(&name, vec![entry.clone()], expires);
                lookup.expires = lookup.expires.min(expires);
                lookup.chain.push(entry);
                self.finish(lookup, Source::Servers, now);
            }
        }
    }

    /// Lets an entry of the cache run out now. Returns it, if it was fresh.
    pub fn expire(&mut self, index: usize, now: u32) -> Option<Entry> {
        let entry = self.cache.expire(index, now)?.clone();
        if entry.data == Data::Missing {
            let soa = self.denials.entries().iter().position(|soa| soa.name == entry.zone);
            if let Some(index) = soa {
                self.denials.expire(index, now);
            }
        }
        for remembered in &mut self.answers {
            if remembered.chain.iter().any(|link| link.name == entry.name) {
                remembered.expires = remembered.expires.min(entry.expires);
            }
        }
        Some(entry)
    }

    fn entry(&self, Record { name, data, ttl }: Record, zone: Name, now: u32) -> Entry {
        let longest = if data == Data::Missing { MAX_NEGATIVE_TTL } else { MAX_TTL };
        let ttl = ttl.max(self.policy.least_ttl).min(longest);
        Entry { name, data, zone, ttl, expires: now.saturating_add(ttl) }
    }

    fn store(&mut self, mut entry: Entry, keep_until: u32) -> Entry {
        if entry.data == Data::Missing {
            entry.expires = self.denials.store(soa_of(&entry), keep_until).expires;
        }
        self.cache.forget_denial(&entry.name);
        self.cache.store(entry, keep_until)
    }

    /// Follows the cache from a name, until the answer is whole or a name server must be asked.
    fn follow(&mut self, lookup: &mut Lookup, mut name: Name, source: Source, now: u32) {
        while lookup.chain.len() < MAX_CHAIN_LENGTH {
            // A refresh after a stale answer asks for every link of the chain again.
            let is_refresh = lookup.answer.is_some();
            let known = if is_refresh { None } else { self.cached_links(&name, now) };
            let Some(known) = known else {
                lookup.question =
                    Some(Question { zone: self.first_zone(&name, now, lookup.horizon(now)), name });
                return;
            };
            let Some(last) = known.last().map(|entry| entry.data.clone()) else { break };
            lookup.expires = known.iter().map(|entry| entry.expires).fold(lookup.expires, u32::min);
            lookup.chain.extend(known);
            match last {
                Data::Alias(target) => name = target,
                _ => return self.finish(lookup, source, now),
            }
        }
        self.fail(lookup, now);
    }

    /// What the cache has for a name: a whole answer, or else one record.
    fn cached_links(&self, name: &str, now: u32) -> Option<Vec<Entry>> {
        self.fresh_chain(name, now).or_else(|| Some(vec![self.cache.record(name, now)?.clone()]))
    }

    /// The zone to ask first. Once a day, the resolver renews its list of root servers, and then
    /// begins at the root.
    fn first_zone(&mut self, name: &str, now: u32, horizon: u32) -> Name {
        if self.root_expires.is_some_and(|expires| horizon <= expires) {
            return self.cache.closest_zone(name, horizon);
        }
        if self.root_expires.is_none_or(|expires| expires < now) {
            self.root_expires = Some(now.saturating_add(MAX_TTL));
        }
        Name::default()
    }

    fn finish(&mut self, lookup: &mut Lookup, source: Source, now: u32) {
        lookup.answer.get_or_insert_with(|| answer(&lookup.chain, source, now));
        // An answer with a TTL of 0 is not kept.
        if lookup.expires > now {
            self.remember(&lookup.asked, std::mem::take(&mut lookup.chain), lookup.expires);
        }
    }

    fn fail(&mut self, lookup: &mut Lookup, now: u32) {
        let may_be_stale = self.policy.stale != Stale::Never;
        let stale = if may_be_stale { self.stale_answer(&lookup.asked, now) } else { None };
        lookup.answer.get_or_insert(stale.unwrap_or(answer(&[], Source::Servers, now)));
        // The failure must not replace an answer that can still be served stale.
        if !may_be_stale || self.remembered(&lookup.asked).is_none() {
            self.remember(&lookup.asked, Vec::new(), now.saturating_add(FAILURE_TTL));
        }
    }

    /// The last answer for a name, if it has not expired. It is empty after a failure.
    fn fresh_chain(&self, name: &str, now: u32) -> Option<Vec<Entry>> {
        let remembered = self.remembered(name).filter(|answer| now <= answer.expires)?;
        let chain = self.current_chain(remembered)?;
        chain.iter().all(|entry| entry.is_fresh(now)).then_some(chain)
    }

    fn stale_answer(&self, name: &str, now: u32) -> Option<Answer> {
        let old = self.remembered(name).filter(|old| !old.chain.is_empty() && old.expires < now)?;
        let chain = self.current_chain(old)?;
        // As measured: after a failure, Unbound gives up a denial that outlasted its SOA record by
        // more than 30 s.
        let is_outlasted = |link: &Entry| {
            link.data == Data::Missing && link.expires.saturating_add(STALE_TTL) < old.expires
        };
        let is_given_up = self.policy.stale == Stale::OnFailure && chain.iter().any(is_outlasted);
        (!is_given_up).then(|| answer(&chain, Source::Stale, now))
    }

    /// The entries of an earlier answer as they are now, unless an alias no longer leads to the
    /// next record.
    fn current_chain(&self, earlier: &Remembered) -> Option<Vec<Entry>> {
        let current = |link: &Entry| match link.data {
            Data::Missing => Some(Entry {
                expires: self.denials.current(&soa_of(link))?.expires,
                ..link.clone()
            }),
            _ => self.cache.current(link).cloned(),
        };
        let chain = earlier.chain.iter().map(current).collect::<Option<Vec<Entry>>>()?;
        // A denial is kept as its zone's SOA record, which does not say what name was denied.
        let leads_to = |(alias, next): (&Entry, &Entry)| {
            next.data == Data::Missing || alias.data == Data::Alias(next.name.clone())
        };
        chain.iter().zip(chain.iter().skip(1)).all(leads_to).then_some(chain)
    }

    fn remembered(&self, name: &str) -> Option<&Remembered> {
        self.answers.iter().find(|answer| *answer.asked == *name)
    }

    fn remember(&mut self, asked: &Name, chain: Vec<Entry>, expires: u32) {
        let new = Remembered { asked: asked.clone(), chain, expires };
        match self.answers.iter_mut().find(|old| old.asked == new.asked) {
            Some(old) => *old = new,
            None => self.answers.push(new),
        }
    }
}

/// The entry under which `Resolver::denials` keeps the lifetime of a denial.
fn soa_of(denial: &Entry) -> Entry {
    Entry { name: denial.zone.clone(), ..denial.clone() }
}
