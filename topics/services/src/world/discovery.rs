//! How a gateway learns which instances are running: from a deployed file, a polled file, or a
//! registry.
//!
//! The gateway sends each request to the next instance on its *list*, so requests fail as long as a
//! dead instance is on it. An operator edits the file some seconds after a crash, and the gateway
//! sees that after a deploy or at its next poll. The registry drops an instance whose heartbeats
//! have stopped renewing its lease.

use super::log::Log;
use crate::model::registry::{Change, Registry};
use crate::readouts::Invariant;
use crate::settings::{List, Settings};
use explainer::Tone;
use sim::{MS, Micros, Queue, SECOND};

pub const INSTANCES: usize = 3;
pub const HEARTBEAT: Micros = 2 * SECOND;
pub const EDIT_TIME: Micros = 5 * SECOND;
pub const DEPLOY_TIME: Micros = 10 * SECOND;
const FIRST_HEARTBEATS: [Micros; INSTANCES] = [600 * MS, 1_300 * MS, HEARTBEAT];

#[derive(Clone, Default, Hash)]
pub struct Instance {
    pub crashed_at: Option<Micros>,
    pub next_heartbeat: Micros,
    pub heartbeats_to_lose: u32,
    pub lost_last_heartbeat: bool,
    pub is_in_file: bool,
    /// Whether it is on the gateway's list.
    pub is_listed: bool,
    /// How long it stayed on that list after its crash, once it is off.
    pub lingered: Option<Micros>,
    /// How often it was taken off that list by the registry while it ran.
    pub wrongly_dropped: u32,
}

#[derive(Clone, Default, Hash)]
pub struct Discovery {
    pub instances: [Instance; INSTANCES],
    pub registry: Registry,
    /// The changes that the operator has yet to make in the file.
    pub edits: Queue<Change>,
    /// The changes of the file that have yet to reach the gateway by a deploy.
    pub deploys: Queue<Change>,
    /// How many requests a retry has saved.
    pub retried: usize,
    /// The longest time for which a dead instance has been on the gateway's list.
    pub longest_stale: Micros,
    turn: usize,
}

/// The lane of a request that tried a dead instance first. Any other has the lane of its instance.
pub fn retry_lane(dead: usize, running: usize) -> usize {
    (dead + 1) * INSTANCES + running
}

impl Discovery {
    pub fn new(settings: &Settings) -> Discovery {
        let running = |next_heartbeat| Instance {
            next_heartbeat,
            is_in_file: true,
            is_listed: true,
            ..Instance::default()
        };
        let mut discovery =
            Discovery { instances: FIRST_HEARTBEATS.map(running), ..Discovery::default() };
        for instance in 0..INSTANCES {
            discovery.registry.register(instance, settings.lease.micros(), 0);
        }
        discovery
    }

    pub fn set_running(&mut self, index: usize, is_running: bool, now: Micros, list: List) {
        let instance = &mut self.instances[index];
        instance.crashed_at = if is_running { None } else { Some(now) };
        instance.next_heartbeat = now;
        instance.lingered = None;
        if list != List::Registry {
            self.edits.schedule(now + EDIT_TIME, Change { instance: index, is_listed: is_running });
        }
    }

    pub fn tick(&mut self, now: Micros, settings: &Settings, log: &mut Log) {
        for instance in &self.instances {
            if instance.is_listed
                && let Some(crash) = instance.crashed_at
            {
                self.longest_stale = self.longest_stale.max(now.saturating_sub(crash));
            }
        }
        let changes = match settings.list {
            List::Registry => self.watch_registry(now, settings),
            List::Deployed | List::Polled => self.read_file(now, settings),
        };
        for change in changes {
            self.update_list(change, now, settings.list, log);
        }
        self.send(now, settings, log);
    }

    fn watch_registry(&mut self, now: Micros, settings: &Settings) -> Vec<Change> {
        self.registry.expire(now);
        for (index, instance) in self.instances.iter_mut().enumerate() {
            if instance.crashed_at.is_some() || instance.next_heartbeat > now {
                continue;
            }
            instance.next_heartbeat = now + HEARTBEAT;
            instance.lost_last_heartbeat = instance.heartbeats_to_lose > 0;
            if instance.lost_last_heartbeat {
                instance.heartbeats_to_lose -= 1;
            } else if !self.registry.renew(index, now) {
                self.registry.register(index, settings.lease.micros(), now);
            }
        }
        self.registry.watch()
    }

    fn read_file(&mut self, now: Micros, settings: &Settings) -> Vec<Change> {
        while let Some((_, edit)) = self.edits.pop(now) {
            self.instances[edit.instance].is_in_file = edit.is_listed;
            if settings.list == List::Deployed {
                self.deploys.schedule(now + DEPLOY_TIME, edit);
            }
        }
        if settings.list == List::Polled && now.is_multiple_of(settings.poll.micros()) {
            let line = |instance: usize| Change {
                instance,
                is_listed: self.instances[instance].is_in_file,
            };
            return (0..INSTANCES).map(line).collect();
        }
        std::iter::from_fn(|| self.deploys.pop(now)).map(|(_, change)| change).collect()
    }

    fn update_list(&mut self, change: Change, now: Micros, list: List, log: &mut Log) {
        let instance = &mut self.instances[change.instance];
        let number = change.instance + 1;
        if instance.is_listed == change.is_listed {
            return;
        }
        instance.is_listed = change.is_listed;
        if change.is_listed {
            return log.report(
                now,
                Tone::Plain,
                &format!("Instance {number} is on the list"),
                "It gets requests again.",
            );
        }
        log.report(
            now,
            Tone::Warn,
            &format!("Instance {number} is off the list"),
            "It gets no more requests.",
        );
        instance.lingered = instance.crashed_at.map(|crash| now - crash);
        if instance.crashed_at.is_none() {
            if list == List::Registry {
                instance.wrongly_dropped += 1;
            }
            log.violations.add_with(Invariant::Listed, now, || {
                format!("Instance {number} is taken off the list while it runs.")
            });
        }
    }

    /// The listed instances, beginning with the one whose turn it is.
    fn in_turn(&self) -> impl Iterator<Item = usize> {
        (0..INSTANCES)
            .map(|step| (self.turn + step) % INSTANCES)
            .filter(|index| self.instances[*index].is_listed)
    }

    fn is_dead(&self, index: usize) -> bool {
        self.instances[index].crashed_at.is_some()
    }

    fn send(&mut self, now: Micros, settings: &Settings, log: &mut Log) {
        let chosen = self.in_turn().next();
        let running = self.in_turn().find(|index| !self.is_dead(*index));
        let dead = chosen.filter(|index| self.is_dead(*index));
        self.turn = chosen.map_or(0, |index| index + 1);

        if settings.retries
            && let (Some(dead), Some(running)) = (dead, running)
        {
            self.retried += 1;
            log.send(now, Some(retry_lane(dead, running)));
            return;
        }
        let request = log.send(now, chosen);
        if chosen.is_none() {
            log.fail(request, now, "The gateway’s list is empty.");
        } else if dead.is_some() {
            log.fail(
                request,
                now,
                "A request goes to a crashed instance that is still on the list.",
            );
        }
    }
}
