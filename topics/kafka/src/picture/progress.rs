//! Notes that follow the latest action to its result, and say what the group waits for meanwhile.

use super::Picture;
use super::notes::{Note, note};
use crate::deploy::Stage;
use crate::settings::Action;
use crate::system::consumer::Consumer;
use crate::system::inspect::MemberView;
use crate::types::{ConsumerId, Phase};
use explainer::words::{count, number};
use sim::{Micros, SECOND};

impl Picture<'_> {
    pub(super) fn on_action(&self) -> Option<Note> {
        let world = self.world;
        let head = match world.observer.latest_action.as_ref()? {
            Action::Deploy => return self.on_deploy_step(),
            Action::Rate(rate) if world.producers_stopped().is_none() => {
                format!("Producers send {} a second.", count(*rate, "record"))
            }
            Action::Grow(_, more) => format!("The topic gets {}.", count(*more, "more partition")),
            Action::Fail(broker) => return self.on_broker_action(*broker, "has failed"),
            Action::Repair(broker) => return self.on_broker_action(*broker, "starts again"),
            Action::Wipe(broker) => return self.on_broker_action(*broker, "has lost its disk"),
            Action::Replace(broker) => {
                return self.on_broker_action(*broker, "starts with an empty disk");
            }
            Action::Subscribe(who, _) | Action::Unsubscribe(who, _) => {
                format!(
                    "{}’s subscription changes.",
                    self.consumer_name(ConsumerId((who - 1) as u16))
                )
            }
            Action::Slow(..) if world.producers_stopped().is_some() && world.unprocessed() == 0 => {
                "No record is left to be slow.".into()
            }
            Action::Slow(who, _) => {
                format!("{} gets a slow record.", self.consumer_name(ConsumerId((who - 1) as u16)))
            }
            _ => return self.on_actor(),
        };
        note(&head, "", None)
    }

    /// How far the latest action has come with the consumer that it concerns.
    pub(super) fn on_actor(&self) -> Option<Note> {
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
        self.world.consumer(ConsumerId((who - 1) as u16))
    }

    fn on_progress_of(&self, who: &Consumer) -> Option<Note> {
        let world = self.world;
        let is_member = self.group.members.iter().any(|it| it.who == Some(who.id));
        let has_closed = world.has_closed(who.id);
        let share = world.partitions().filter(|partition| partition.is_of(who.id)).count();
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
            _ if who.process.closing => "is shutting down",
            _ if share > 0 => &reads,
            _ if world.system.is_rebalancing() => "joins, and has no partition yet",
            _ if self.silent_member().is_some() => "has no partition yet",
            _ => return self.on_idle(),
        };
        let rebalance = world.observer.rebalances.last().filter(|it| {
            it.ended > Some(world.observer.last_action) && !world.system.is_rebalancing()
        });
        let result = rebalance
            .map(|it| format!("The rebalance has moved {}.", count(it.moved, "partition")));
        note(
            &format!("{} {state}.", self.consumer_name(who.id)),
            &self.wait(who).or(result).unwrap_or_default(),
            None,
        )
    }

    pub(super) fn on_deploy_step(&self) -> Option<Note> {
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
        let words = match self.session_wait() {
            _ if who.process.closing => "The work in hand is finished first.",
            Some(wait) => return Some(wait),
            None if world.shares().is_empty() => "No consumer is left to read.",
            None if !self.is_rebalancing() => return None,
            None if world.consumers().iter().any(|it| {
                world.history_of(it).late_since.is_some() && it.slow_record().is_some()
            }) =>
            {
                "The rebalance waits for a slow record."
            }
            None => "Heartbeats carry news of the rebalance.",
        };
        Some(words.into())
    }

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

    /// A member that sends no heartbeats, and has not asked to leave: that of the latest action, if
    /// there is a choice.
    pub(super) fn silent_member(&self) -> Option<&MemberView> {
        let is_silent = |who: &Consumer| {
            who.phase == Phase::Hung
                || (!who.is_running() && (who.instance.is_some() || !self.world.has_closed(who.id)))
        };
        let members = self.group.members.iter();
        let silent = members.filter(|it| {
            it.is_replaced || it.who.and_then(|who| self.world.consumer(who)).is_some_and(is_silent)
        });
        silent.max_by_key(|it| it.who == self.actor().map(|who| who.id))
    }

    pub(super) fn seconds_until(&self, moment: Micros) -> String {
        number(moment.saturating_sub(self.at).div_ceil(SECOND))
    }
}
