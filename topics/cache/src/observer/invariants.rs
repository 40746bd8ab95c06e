//! The invariants of a run, with the first counterexample of each.

use crate::naming::Naming;
use crate::protocol::Protocol;
use crate::settings::WriteStrategy;
use crate::subjects;
use crate::types::*;
use crate::wording::run_time;
use crate::world::World;
use draw::scene::Subject;
use explainer::{Tone, grouped};
use sim::Micros;

explainer::checks! {
    pub enum Invariant {
        Bounded = (
            "bounded",
            "No entry stays stale for longer than the bound",
            "An entry stayed stale for longer than the bound",
        ),
        Durable = ("durable", "No acknowledged write is lost", "An acknowledged write was lost"),
        Capacity = ("capacity", "No cache holds more than its capacity", "A cache held more than its capacity"),
        SingleLoad = ("single", "No key is loaded more than once at a time", "A key was loaded several times at once"),
        ReadYourWrites = (
            "ryw",
            "A client reads the value that it wrote, or a newer one (read your writes)",
            "A client read an older value than it had written",
        ),
        Fresh = ("fresh", "A read sees the latest acknowledged write", "A read missed an acknowledged write"),
    }
}

/// Writes a link to an object, for the text of a counterexample.
fn link_to(subject: Subject, words: &str) -> String {
    format!("[{words}]({})", subject.word())
}

fn linked(id: RequestId) -> String {
    link_to(subjects::request(id), &format!("request {}", id + 1))
}

fn linked_key(naming: &Naming, key: KeyId) -> String {
    link_to(subjects::key(key), &naming.key(key))
}

fn linked_client(naming: &Naming, client: ClientId) -> String {
    link_to(subjects::client(client), &naming.client(client))
}

impl Protocol {
    fn linked_node(&self, id: NodeId) -> String {
        link_to(subjects::node(id), &self.naming.cache(id))
    }

    /// Counts a finished read if it is stale, and checks that it has seen the acknowledged writes.
    pub(super) fn check_read(&mut self, at: Micros, request: &Request) {
        if request.freshness.0.stale {
            let age = self.age_of(at, request.key, request.version);
            self.observer.stats.stale += 1;
            self.observer.stats.stale_ages += age;
            self.observer.stats.longest_stale_age = self.observer.stats.longest_stale_age.max(age);
            self.observer.stats.oldest =
                self.observer.stats.oldest.max(at.saturating_sub(request.freshness.0.newest_at));
        }
        for (check, written) in [
            (Invariant::Fresh, request.freshness.0.newest),
            (Invariant::ReadYourWrites, request.freshness.0.mine.unwrap_or(0)),
        ] {
            if written > request.version && !self.observer.violations.contains(check) {
                let why = self.stale_read_in_words(request, written);
                self.observer.violations.add_with(check, at, || why);
            }
        }
    }

    fn stale_read_in_words(&self, request: &Request, written: Version) -> String {
        let key = request.key;
        let reader = linked_client(&self.naming, request.client);
        let [new, old] = [written, request.version].map(|version| self.naming.value(key, version));
        let home = self.cache_for(request).unwrap_or(0);
        let late_source = self
            .entry_in(home, key)
            .filter(|it| it.version == request.version)
            .and_then(|it| self.late_source_of(it));
        let cause = match (request.outcome, late_source) {
            (Some(Outcome::Hit), Some(source)) => {
                format!(", which {source} stored after that write")
            }
            (Some(Outcome::Hit), _) if self.deletes_before_every_write() => {
                ", which a read stored between the delete and the write".into()
            }
            (Some(Outcome::Hit), _) => format!(", which was still in {}", self.naming.cache(home)),
            (Some(Outcome::Shared), _) => ", which another read had loaded".into(),
            _ if self.settings().replica_lag.is_zero() => {
                ", because the database did not have that write".into()
            }
            _ => " from a replica that did not have that write".into(),
        };
        let write = self
            .requests
            .iter()
            .rev()
            .find(|it| (it.kind, it.key, it.version) == (OpKind::Write, key, written));
        format!(
            "{} had written {new} for {}, but {reader}’s {} returned {old}{cause}",
            linked_client(&self.naming, write.unwrap_or(request).client),
            linked_key(&self.naming, key),
            link_to(subjects::request(request.id), "read")
        )
    }

    /// What stored an entry, if its value was already stale then.
    fn late_source_of(&self, entry: &Entry) -> Option<&'static str> {
        match entry.origin {
            _ if entry.usage.0.stale != Some(entry.since) => None,
            Origin::Write => Some("an earlier write"),
            _ if self.settings().replica_lag.is_zero() => Some("an earlier load"),
            _ => Some("a load from the replica"),
        }
    }

    /// Whether every write has first deleted the only copy, so that a stale entry must have been
    /// stored since.
    fn deletes_before_every_write(&self) -> bool {
        self.settings().write == WriteStrategy::DeleteFirst
            && !self.settings().is_local()
            && self.observer.stats.lost_deletes == 0
    }

    /// Checks whether an entry that turned stale at `since` is still there. Called when the
    /// staleness bound has passed.
    pub(crate) fn check_bound(&mut self, at: Micros, id: NodeId, key: KeyId, since: Micros) {
        let Some(entry) = self
            .node(id)
            .and_then(|node| node.entry(key))
            .filter(|it| it.usage.0.stale == Some(since))
        else {
            return;
        };
        let version = self.naming.value(key, entry.version);
        let row = self.row(key);
        let bound = self.settings().staleness_bound.0;
        let home = self.linked_node(id);
        self.observer.violations.add_with(Invariant::Bounded, at, || {
            format!(
                "{home} still has {version} for {}, more than {bound} ms after it turned stale at \
                 {}. The newest {} is {}",
                linked_key(&self.naming, key),
                run_time(since),
                self.naming.value_noun(),
                self.naming.value(key, row.history.0.newest)
            )
        });
    }

    pub(super) fn check_capacity(&mut self, at: Micros, id: NodeId) {
        let room = self.room;
        let Some(used) = self.node(id).map(|node| node.used).filter(|used| *used > room) else {
            return;
        };
        let home = self.linked_node(id);
        self.observer.violations.add_with(Invariant::Capacity, at, || {
            format!(
                "{home} holds {}, but has room for only {}",
                grouped(used as i64),
                grouped(room as i64)
            )
        });
    }

    /// Records that a load has begun while another load of the same key is under way.
    pub(super) fn check_loads(
        &mut self,
        at: Micros,
        key: KeyId,
        loads: u16,
        request: Option<RequestId>,
    ) {
        let by = request.map_or("the cache itself".to_string(), linked);
        self.observer.violations.add_with(Invariant::SingleLoad, at, || {
            let others = match loads {
                2 => "another load of the key is".to_string(),
                _ => format!("{} other loads of the key are", loads - 1),
            };
            format!(
                "{by} asks the database for {} while {others} under way",
                linked_key(&self.naming, key)
            )
        });
    }

    /// Records acknowledged writes that are lost, because their cache crashed or their flush
    /// failed.
    pub(crate) fn check_lost(&mut self, at: Micros, node: Option<NodeId>, lost: u64) {
        if lost == 0 {
            return;
        }
        self.observer.stats.lost += lost;
        let writes = if lost == 1 {
            "1 acknowledged write".to_string()
        } else {
            format!("{lost} acknowledged writes")
        };
        let (is, was) = if lost == 1 { ("is", "was") } else { ("are", "were") };
        let head = format!("{writes} {is} lost");
        let them = if lost == 1 { "it" } else { "them" };
        let text = format!("The cache had acknowledged {them}, but the database never got {them}.");
        self.log_event(at, head, text, Tone::Bad, node.map(subjects::node));
        let database = link_to(subjects::DB, "the database");
        let who = node.map(|id| self.linked_node(id));
        self.observer.violations.add_with(Invariant::Durable, at, || match who {
            Some(who) => {
                format!(
                    "{writes} {was} lost with {who}, which crashed before {database} had the \
                     values"
                )
            }
            None => {
                format!(
                    "{writes} {was} lost: the cache crashed during a flush, and {database} \
                     refused the values"
                )
            }
        });
    }
}

impl World {
    pub(crate) fn late_source(&self, entry: &Entry) -> Option<&'static str> {
        self.late_source_of(entry)
    }

    pub(crate) fn is_refilled_before_writes(&self) -> bool {
        self.deletes_before_every_write()
    }
}
