//! The note is the text under the picture: a bold headline and a line of detail, sometimes with a
//! pointer to what it is about. This file draws it, and has the notes on the group and its records.
//!
//! Each `note_on_…` method returns `None` if its note is not true at the moment.
//! `note_priority.rs` chooses among those that are.

use super::consumers::Seat;
use super::log_layout::Log;
use super::logs::MOVE_IS_NEWS;
use super::{Extra, Picture, held_since};
use crate::names::SECOND_GROUP;
use crate::queries::PartitionView;
use crate::settings::OffsetReset;
use crate::system::consumer::Consumer;
use crate::traffic::Overload;
use crate::types::{ConsumerId, Holder, PartitionId, Phase};
use crate::wording::{length, secs};
use explainer::words::{capitalised, count, number};
use sketch::{Area, Place, Point, Sketch, Text};

/// From this number of waiting records on, a partition's reader is behind.
pub(super) const BACKLOG: u64 = 8;
const WHY_LATEST_SKIPS: &str = "With no commit, “latest” begins at the end.";

pub(super) struct Note {
    pub text: Text,
    about: Option<About>,
}

/// What a note points at.
#[derive(Clone, Copy)]
pub(super) enum About {
    /// The records that wait in this partition.
    Waiting(PartitionId),
    Consumer(ConsumerId),
    ReadHead,
    EndOfLog,
    /// The mark at the committed offset.
    Bookmark,
}

impl About {
    /// Where the pointer ends. `log` is the lowest log, because a pointer to any other would cross
    /// the logs below it. `seats` are the consumers that are drawn below that log, if any are.
    fn target(self, log: &Log, seats: &[Seat]) -> Option<Point> {
        let read_head = log.read_head().point(0.9, 1.0);
        let is_clear = |point: &Point| seats.last().is_none_or(|seat| seat.flank().x < point.x);
        match self {
            About::Waiting(id) if id != log.id || log.waiting().is_empty() => None,
            About::Waiting(_) => Some(log.waiting().point(0.8, 1.0)).filter(is_clear),
            About::Consumer(who) if seats.is_empty() => {
                let reads_this_log = log.partition.holder().reader() == Some(who);
                if reads_this_log { Some(read_head) } else { None }
            }
            About::Consumer(who) => seats.get(who.index()).map(Seat::flank),
            About::ReadHead => Some(read_head),
            About::EndOfLog => Some(log.slot().point(0.8, 1.0)).filter(is_clear),
            About::Bookmark => Some(log.bookmark_top().down(sketch::sizes::THICK)),
        }
    }
}

impl Note {
    /// A note without a pointer.
    pub fn plain(text: Text) -> Note {
        Note { text, about: None }
    }
}

/// Always `Some`, so that a `note_on_…` method can return it directly.
pub(super) fn note(head: &str, detail: &str, about: Option<About>) -> Option<Note> {
    Some(Note { text: note_text(head, detail), about })
}

pub(super) fn note_text(head: &str, detail: &str) -> Text {
    Text::note(head).bold().over(Text::note(detail).optional())
}

pub(super) fn overload_text(head: &str, overload: Overload) -> Text {
    let [long, short] = overload.wordings();
    note_text(head, &long).or(&short)
}

impl Picture<'_> {
    pub(super) fn draw_note(&self, sketch: &mut Sketch, band: Area, logs: &[Log], seats: &[Seat]) {
        let Some(Note { text, about }) = self.most_urgent_note() else { return };
        match about.and_then(|about| about.target(logs.last()?, seats)) {
            Some(target) => sketch.note(band, text, target),
            None => sketch.label(text, Place::inside(band)),
        }
    }

    /// The note on a partition that nobody reads. It prefers one that has records.
    pub(super) fn note_on_unread(&self) -> Option<Note> {
        let unread = self.rows.iter().filter(|(_, partition)| self.is_unread(*partition));
        let &(id, partition) = unread.max_by_key(|(_, partition)| partition.end() > 0)?;

        let is_unknown_to_group = partition.history.holds.len() == 1
            && held_since(partition) > 0
            && !self.world.system.is_rebalancing();
        let mut rows = self.rows.iter();
        let detail = if is_unknown_to_group {
            "The group waits for a metadata refresh."
        } else if !rows.any(|(id, row)| self.is_unread(*row) && self.world.waiting_in(*id) > 0) {
            "No record waits there."
        } else if self.world.producers_stopped().is_some() {
            "Producers have stopped, so the pile does not grow."
        } else {
            "Records pile up where nobody reads."
        };
        note(&self.why_unread(id, partition), detail, Some(About::Waiting(id)))
    }

    fn why_unread(&self, id: PartitionId, partition: PartitionView) -> String {
        let settings = self.world.settings();
        let name = |who| self.consumer_name(who);
        if let Holder::Silent(who) = partition.holder() {
            let is_member = self.group.members.iter().any(|member| member.who == Some(who));
            return if !is_member {
                format!("{}’s session has ended.", name(who))
            } else if settings.static_membership && self.world.has_closed(who) {
                format!("{} is gone, but the place is kept.", name(who))
            } else {
                format!("{} is silent, but still a member.", name(who))
            };
        }

        if self.rows.iter().all(|(_, row)| self.released_by(*row).is_some()) {
            return "Every partition has stopped.".into();
        }
        let Some(giver) = self.released_by(partition) else {
            return format!("Nobody has been given {}.", self.partition_label(id));
        };
        let mut consumers = self.world.consumers().iter();
        let slow_member =
            consumers.find(|who| who.slow_record().is_some() && !who.works_without_membership());
        if settings.is_eager()
            && let Some(slow) = slow_member
        {
            return format!("The whole group waits for {}.", name(slow.id));
        }
        match self.next_owner {
            Some(next_owner) if next_owner != giver.id => {
                format!("{} has let go, {} has not begun.", name(giver.id), name(next_owner))
            }
            _ => format!("{} no longer has {}.", name(giver.id), self.partition_label(id)),
        }
    }

    /// Says whether the newest consumer has to wait while another one is busy with a slow record.
    pub(super) fn note_on_newcomer(&self) -> Option<Note> {
        let world = self.world;
        if !self.shows(Extra::NewcomerNote) || world.observer.rebalances.is_empty() {
            return None;
        }
        let newest = world.consumers().last().filter(|who| who.is_running())?;
        let slow = world.consumers().iter().find(|who| who.slow_record().is_some())?;

        let state =
            if newest.claims.is_empty() { "has no partition yet" } else { "is already reading" };
        let head = format!("{} {state}.", self.consumer_name(newest.id));
        let detail = format!("{} is still busy.", self.consumer_name(slow.id));
        note(&head, &detail, Some(About::Consumer(newest.id)))
    }

    /// The note on the first consumer that is in trouble.
    pub(super) fn note_on_members(&self) -> Option<Note> {
        self.world.consumers().iter().find_map(|who| {
            let (state, detail) = self.trouble_of(who)?;
            note(&format!("{} {state}.", self.consumer_name(who.id)), detail, None)
        })
    }

    /// What is wrong with a consumer: the words that follow its name, and a sentence of detail.
    fn trouble_of(&self, who: &Consumer) -> Option<(&'static str, &'static str)> {
        let world = self.world;
        let settings = world.settings();
        if who.phase == Phase::Hung {
            return Some(("is frozen", "The others go on reading."));
        }
        if self.is_commit_rejected(who) {
            return Some(("is back, but too late", "The coordinator refuses the commit."));
        }
        if self.rejection_of(who).is_some() {
            return Some(("is back, but too late", "The partitions have other consumers."));
        }

        if who.works_without_membership() {
            let has_missed_poll = settings.client.has_poll_limit()
                && who.last_poll + settings.max_poll_interval.micros() <= self.at;
            return Some(if has_missed_poll {
                ("has missed the poll deadline", "The work goes on, outside the group.")
            } else {
                ("is no longer a member", "But the work in hand goes on.")
            });
        }

        let next_record = who.unprocessed.front();
        if next_record.is_some() && next_record == world.history_of(who).blocked_by.as_ref() {
            return Some(("is stuck on a poison record", "Everything behind it waits."));
        }

        let slow = who.slow_record()?;
        let longest_usual_time = 2 * settings.processing_time;
        if slow.until - slow.from <= longest_usual_time {
            return None;
        }
        let detail = if who.is_stuck_in_join(settings) {
            "In mid-join, no heartbeats are sent."
        } else if who.is_silent_at_work(settings, world.cluster()) {
            "KafkaJS sends no heartbeats meanwhile."
        } else {
            "Heartbeats go on meanwhile."
        };
        Some(("is busy with one slow record", detail))
    }

    pub(super) fn note_on_rebalance(&self) -> Option<Note> {
        if !self.is_rebalancing() {
            return None;
        }
        let rebalance = self.world.observer.rebalances.last()?;
        let cause = self.world.naming().with_names(&rebalance.cause) + ".";
        note(&cause, "The partitions have to be shared anew.", None)
    }

    pub(super) fn note_on_back_pressure(&self) -> Option<Note> {
        if !self.shows(Extra::Fetched) {
            return None;
        }
        let mut consumers = self.world.consumers().iter();
        let paused = consumers.rfind(|who| who.claims.iter().any(|claim| claim.paused))?;
        let name = self.consumer_name(paused.id);
        note(&format!("{name} has paused, but still polls."), "New records wait in the log.", None)
    }

    /// The note on records that were skipped, set aside or processed twice.
    pub(super) fn note_on_records(&self) -> Option<Note> {
        let stats = &self.world.observer.stats;
        let settings = self.world.settings();
        if self.shows(Extra::WholeLogs) {
            let faults = [
                (stats.skipped, "never processed"),
                (stats.set_aside, "set aside"),
                (stats.again, "processed twice"),
            ];
            let (records, fault) = faults.into_iter().find(|(records, _)| *records > 0)?;
            return note(&format!("In red: {}, {fault}.", count(records, "record")), "", None);
        }

        if stats.skipped == 0 {
            return None;
        }
        let commits_early = settings.commits_early() || !settings.processes_in_poll_loop();
        let is_due_to_reset = settings.reset == OffsetReset::Latest && !commits_early;
        let detail = if is_due_to_reset { WHY_LATEST_SKIPS } else { "" };
        note(&format!("The group has skipped {}.", count(stats.skipped, "record")), detail, None)
    }

    pub(super) fn note_on_second_group(&self) -> Option<Note> {
        if !self.has_second_group() {
            return None;
        }
        let name = self.world.naming().group_title(SECOND_GROUP);
        let Some(progress) = self.world.second_progress() else {
            return note(
                &format!("{name} has not started yet."),
                "It will be a new group, without offsets.",
                None,
            );
        };
        if progress.skipped > 0 {
            let head = format!("{name} has skipped {}.", count(progress.skipped, "old record"));
            return note(&head, WHY_LATEST_SKIPS, None);
        }
        let head = format!("{name} has read {}, from the start.", count(progress.read, "record"));
        note(&head, "Each group has its own offsets.", None)
    }

    /// Warns if this run, or one that it is compared with, only looks good because the producers
    /// have stopped.
    pub(super) fn note_on_stopped_producers(&self) -> Option<Note> {
        let world = self.world;
        let end = secs(world.producers_stopped()?);
        if let Some(overload) = world.overload() {
            let text = overload_text("Lag falls only because producers stopped.", overload);
            return Some(Note::plain(text));
        }

        let mut runs = std::iter::once(world).chain(&world.compared_runs);
        if !runs.any(|run| run.has_paused_without_traffic()) {
            return None;
        }
        let advice = "Producers had stopped: raise “Production time”.";
        note(&format!("Pauses after {end} met no traffic."), advice, None)
    }

    /// Sums up a finished deploy, until another rebalance begins.
    pub(super) fn note_on_deploy(&self) -> Option<Note> {
        let world = self.world;
        let began = world.deploy.began;
        let ended = world.deploy.ended?;
        if world.observer.rebalances.last().is_some_and(|rebalance| rebalance.began >= ended) {
            return None;
        }
        let longest = length(world.pauses(began, ended).longest);
        let head = format!("The deploy’s longest pause was {longest}.");

        // With the timeline of readers, and at the end of a run, the pauses matter most.
        let is_about_pauses = self.shows(Extra::Readers) || world.producers_stopped().is_some();
        if !is_about_pauses && let Some(note) = self.with_restart_outcome(&head) {
            return Some(note);
        }
        if let Some(waits) = world.longest_pause_waits(began, ended) {
            let [_, advice, short] = waits.advice(world.settings());
            return Some(Note::plain(note_text(&head, &advice).or(&short)));
        }
        let rebalances = count(world.observer.rebalances_since(began), "rebalance");
        note(&head, &format!("It took {}, with {rebalances}.", secs(ended - began)), None)
    }

    /// A note whose detail says whether restarted consumers have got their partitions back.
    fn with_restart_outcome(&self, head: &str) -> Option<Note> {
        let [long, short] = self.world.restart_outcome()?.wordings();
        Some(Note::plain(note_text(head, &long).or(&short)))
    }

    pub(super) fn note_on_hot_key(&self) -> Option<Note> {
        const HOT_KEY: u32 = 1;
        let world = self.world;
        let id = self.first_topic_partition_of(HOT_KEY)?;
        if world.system.producers.hot_key_percent == 0 || world.waiting_in(id) < BACKLOG {
            return None;
        }
        let partition = world.partition(id)?;
        let reader = self.consumer_name(partition.holder().reader()?);
        let head = format!("{reader} is behind, with a lag of {}.", number(partition.lag()));
        note(&head, "Idle consumers cannot share a hot key.", None)
    }

    pub(super) fn note_on_idle(&self) -> Option<Note> {
        let world = self.world;
        let first = world.idle_consumers().next()?;
        let head = match world.idle_consumers().count() {
            1 => format!("{} has nothing to read.", self.consumer_name(first.id)),
            idle => format!("{idle} of {} consumers are idle.", world.shares().len()),
        };
        let [long, short] =
            world.idle_cause(first).wordings().map(|cause| capitalised(&cause) + ".");
        Some(Note {
            text: note_text(&head, &long).or(&short),
            about: Some(About::Consumer(first.id)),
        })
    }

    /// The note on the partitions that the latest rebalance has moved.
    pub(super) fn note_on_shares(&self) -> Option<Note> {
        let world = self.world;
        let rebalance = world.observer.rebalances.last().filter(|rebalance| rebalance.moved > 0)?;
        let ended = rebalance.ended?;
        let moved = count(rebalance.moved, "partition");

        if self.shows(Extra::Readers) {
            let longest = length(world.pauses(0, self.at).longest);
            let head = format!("The longest pause so far is {longest}.");
            return note(&head, &format!("The last rebalance moved {moved}."), None);
        }
        if self.at >= ended + MOVE_IS_NEWS {
            return None;
        }
        let head = "The rebalance is over.";
        self.with_restart_outcome(head)
            .or_else(|| note(head, &format!("It has moved {moved}."), None))
    }
}
