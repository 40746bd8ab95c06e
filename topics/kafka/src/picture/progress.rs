//! The notes (the sentences under the picture) that follow the user's latest action to its result,
//! and say what the group waits for meanwhile. Each is `None` if it does not apply.

use super::Picture;
use super::notes::{Note, note};
use crate::deploy::Stage;
use crate::settings::Action;
use crate::system::consumer::Consumer;
use crate::system::inspect::MemberView;
use crate::types::{ConsumerId, Phase};
use explainer::words::{count, number};
use sim::{Micros, SECOND};

/// Actions number consumers from 1.
fn consumer_numbered(number: u32) -> ConsumerId {
    ConsumerId((number - 1) as u16)
}

impl Picture<'_> {
    /// Says what the latest action has done.
    pub(super) fn note_on_action(&self) -> Option<Note> {
        let world = self.world;
        let head = match world.observer.latest_action.as_ref()? {
            Action::Deploy => return self.note_on_deploy_step(),
            Action::Rate(rate) if world.producers_stopped().is_none() => {
                format!("Producers send {} a second.", count(*rate, "record"))
            }
            Action::Grow(_, more) => format!("The topic gets {}.", count(*more, "more partition")),
            Action::Fail(broker) => return self.note_on_broker_action(*broker, "has failed"),
            Action::Repair(broker) => return self.note_on_broker_action(*broker, "starts again"),
            Action::Wipe(broker) => {
                return self.note_on_broker_action(*broker, "has lost its disk");
            }
            Action::Replace(broker) => {
                return self.note_on_broker_action(*broker, "starts with an empty disk");
            }
            Action::FailZone(zone) => {
                let detail = "A third of the brokers and consumers are down.";
                return note(&format!("Zone {zone} has failed."), detail, None);
            }
            Action::RepairZone(zone) => format!("Zone {zone} starts again."),
            Action::Subscribe(who, _) | Action::Unsubscribe(who, _) => {
                format!("{}’s subscription changes.", self.consumer_name(consumer_numbered(*who)))
            }
            Action::Slow(..) if world.producers_stopped().is_some() && world.unprocessed() == 0 => {
                "No record is left to be slow.".into()
            }
            Action::Slow(who, _) => {
                format!("{} gets a slow record.", self.consumer_name(consumer_numbered(*who)))
            }
            _ => return self.note_on_actor(),
        };
        note(&head, "", None)
    }

    /// How far the latest action has come with the consumer that it concerns.
    pub(super) fn note_on_actor(&self) -> Option<Note> {
        self.on_progress_of(self.actor()?)
    }

    /// The consumer that the latest action has started, stopped or frozen.
    pub(super) fn actor(&self) -> Option<&Consumer> {
        use Action::{Crash, Hang, Leave, Restart, Start};
        let (Crash(who) | Hang(who, _) | Leave(who) | Restart(who) | Start(who)) =
            self.world.observer.latest_action.as_ref()?
        else {
            return None;
        };
        self.world.consumer(consumer_numbered(*who))
    }

    fn on_progress_of(&self, who: &Consumer) -> Option<Note> {
        let world = self.world;
        let is_member = self.group.members.iter().any(|member| member.who == Some(who.id));
        let has_closed = world.has_closed(who.id);
        let share = world.partitions().filter(|partition| partition.is_read_by(who.id)).count();
        let reads = format!("now reads {}", count(share, "partition"));

        let state = match who.phase {
            Phase::Down if has_closed && is_member && who.instance.is_some() => {
                "is gone, but the place is kept"
            }
            Phase::Down if world.system.start_time(who.id).is_some() => "restarts",
            Phase::Down if has_closed => "has left",
            Phase::Down if is_member => "is down, but still a member",
            Phase::Down => "is down, and out of the group",
            Phase::Hung => "is frozen",
            Phase::Finding | Phase::Joining | Phase::Syncing | Phase::Steady | Phase::Revoking => {
                if who.process.closing {
                    "is shutting down"
                } else if share > 0 {
                    &reads
                } else if world.system.is_rebalancing() {
                    "joins, and has no partition yet"
                } else if self.silent_member().is_some() {
                    "has no partition yet"
                } else {
                    return self.note_on_idle();
                }
            }
        };

        let detail = self.wait(who).or_else(|| self.rebalance_result()).unwrap_or_default();
        note(&format!("{} {state}.", self.consumer_name(who.id)), &detail, None)
    }

    /// A sentence on the rebalance that has ended since the latest action, if the group is stable.
    fn rebalance_result(&self) -> Option<String> {
        let rebalance = self.world.observer.rebalances.last()?;
        if rebalance.ended? <= self.world.observer.last_action || self.world.system.is_rebalancing()
        {
            return None;
        }
        Some(format!("The rebalance has moved {}.", count(rebalance.moved, "partition")))
    }

    pub(super) fn note_on_deploy_step(&self) -> Option<Note> {
        let world = self.world;
        let progress = world.deploy.progress()?;
        let (who, doing) = match world.deploy.current {
            None => {
                let wait =
                    self.session_wait().unwrap_or("It begins when the rebalance is over.".into());
                return note("The deploy waits for a stable group.", &wait, None);
            }
            Some((who, Stage::Restarting)) => (who, "restarts"),
            Some((_, Stage::Joining(new))) => (new, "adds"),
            Some((old, Stage::Booting(_) | Stage::Leaving)) => (old, "replaces"),
        };

        let name = self.consumer_name(who);
        if world.deploy_blocker().is_some() {
            return note(
                &format!("The deploy is stuck: {name} is down."),
                "It goes on when that consumer starts.",
                None,
            );
        }
        let wait = self.wait(world.consumer(who)?).unwrap_or_default();
        note(&format!("The deploy {doing} {name} ({progress} done)."), &wait, None)
    }

    /// A sentence on what a consumer, or else its group, waits for.
    fn wait(&self, who: &Consumer) -> Option<String> {
        let world = self.world;
        if let Some(start) = world.system.start_time(who.id) {
            return Some(format!("The new process starts in {} s.", self.seconds_until(start)));
        }
        if who.process.closing {
            return Some("The work in hand is finished first.".into());
        }
        if let Some(wait) = self.session_wait() {
            return Some(wait);
        }

        let delays_rebalance = |member: &Consumer| {
            world.history_of(member).late_since.is_some() && member.slow_record().is_some()
        };
        let sentence = if world.shares().is_empty() {
            "No consumer is left to read."
        } else if !self.is_rebalancing() {
            return None;
        } else if world.consumers().iter().any(|member| delays_rebalance(member)) {
            "The rebalance waits for a slow record."
        } else {
            "Heartbeats carry news of the rebalance."
        };
        Some(sentence.into())
    }

    /// A sentence on the wait for a coordinator, or for the end of a silent member's session.
    fn session_wait(&self) -> Option<String> {
        if self.world.cluster().coordinator.is_none() {
            return Some("The group’s coordinator is down.".into());
        }
        let member = self.silent_member()?;
        let name = self.consumer_name(member.who?);
        let process = if member.is_replaced { "’s old process" } else { "" };
        Some(format!(
            "Kafka waits {} s more for {name}{process}.",
            self.seconds_until(member.session_ends?)
        ))
    }

    /// A member that sends no heartbeats, and has not asked to leave. Of several, it prefers the
    /// one that the latest action concerns.
    pub(super) fn silent_member(&self) -> Option<&MemberView> {
        let is_silent = |who: &Consumer| {
            // A static member stays in the group even when it closes properly.
            let has_left = who.instance.is_none() && self.world.has_closed(who.id);
            who.phase == Phase::Hung || (!who.is_running() && !has_left)
        };
        let silent = self.group.members.iter().filter(|member| {
            let consumer = member.who.and_then(|who| self.world.consumer(who));
            member.is_replaced || consumer.is_some_and(is_silent)
        });
        let actor = self.actor().map(|who| who.id);
        silent.max_by_key(|member| member.who == actor)
    }

    pub(super) fn seconds_until(&self, moment: Micros) -> String {
        number(moment.saturating_sub(self.at).div_ceil(SECOND))
    }
}
