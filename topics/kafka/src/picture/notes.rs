//! The note: the most important thing that is true at this moment. `note_priority.rs` decides which
//! that is.

use super::consumers::Seat;
use super::logs::{Log, MOVE_IS_NEWS};
use super::{Extra, Picture, held_since};
use crate::names::SECOND_GROUP;
use crate::settings::{MAX_RECORDS, OffsetReset};
use crate::traffic::Overload;
use crate::types::{ConsumerId, Holder, PartitionId, Phase};
use crate::wording::{length, secs};
use explainer::words::{capitalised, count, number};
use sketch::{Area, Place, Point, Sketch, Text};

/// From this number of waiting records on, a partition's reader is behind.
const BACKLOG: u64 = 8;
const WHY_LATEST_SKIPS: &str = "With no commit, “latest” begins at the end.";

pub(super) struct Note {
    pub text: Text,
    about: Option<About>,
}

/// What a note's line ends on.
#[derive(Clone, Copy)]
pub(super) enum About {
    Waiting(PartitionId),
    Consumer(ConsumerId),
    ReadHead,
    EndOfLog,
    Bookmark,
}

impl About {
    /// Only the lowest log is within reach: a line to any other would cross the logs below it.
    /// `seats` stand below it.
    fn target(self, log: &Log, seats: &[Seat]) -> Option<Point> {
        let read_head = log.read_head().point(0.9, 1.0);
        let is_clear = |point: &Point| seats.last().is_none_or(|seat| seat.flank().x < point.x);
        match self {
            About::Waiting(id) if id != log.id || log.waiting().is_empty() => None,
            About::Waiting(_) => Some(log.waiting().point(0.8, 1.0)).filter(is_clear),
            About::Consumer(who) if seats.is_empty() => {
                (log.partition.holder().reader() == Some(who)).then_some(read_head)
            }
            About::Consumer(who) => seats.get(who.index()).map(Seat::flank),
            About::ReadHead => Some(read_head),
            About::EndOfLog => Some(log.slot().point(0.8, 1.0)).filter(is_clear),
            About::Bookmark => Some(log.bookmark_top().down(sketch::sizes::THICK)),
        }
    }
}

impl Note {
    /// A note without a line.
    pub fn plain(text: Text) -> Note {
        Note { text, about: None }
    }
}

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

    pub(super) fn on_unread(&self) -> Option<Note> {
        let unread = self.rows.iter().filter(|(_, partition)| self.is_unread(*partition));
        let &(id, partition) = unread.max_by_key(|(_, partition)| partition.end() > 0)?;
        let name = |who| self.consumer_name(who);
        let slow = self.world.consumers().iter().find(|it| {
            it.slow_record().is_some()
                && !it.works_without_membership()
                && self.world.settings().is_eager()
        });
        let head = match (partition.holder(), self.giver(partition), self.heir, slow) {
            (Holder::Silent(who), ..)
                if self.group.members.iter().any(|it| it.who == Some(who)) =>
            {
                if self.world.settings().static_membership && self.world.has_closed(who) {
                    format!("{} is gone, but the place is kept.", name(who))
                } else {
                    format!("{} is silent, but still a member.", name(who))
                }
            }
            (Holder::Silent(who), ..) => format!("{}’s session has ended.", name(who)),
            _ if self.rows.iter().all(|(_, partition)| self.giver(*partition).is_some()) => {
                "Every partition has stopped.".into()
            }
            (_, None, ..) => format!("Nobody has been given {}.", self.partition_label(id)),
            (.., Some(slow)) => format!("The whole group waits for {}.", name(slow.id)),
            (_, Some(giver), Some(heir), _) if heir != giver.id => {
                format!("{} has let go, {} has not begun.", name(giver.id), name(heir))
            }
            (_, Some(giver), ..) => {
                format!("{} no longer has {}.", name(giver.id), self.partition_label(id))
            }
        };
        let detail = match self.world.producers_stopped() {
            _ if partition.history.holds.len() == 1
                && held_since(partition) > 0
                && !self.world.system.is_rebalancing() =>
            {
                "The group waits for a metadata refresh."
            }
            _ if self.rows.iter().all(|(id, partition)| {
                !self.is_unread(*partition) || self.world.waiting_in(*id) == 0
            }) =>
            {
                "No record waits there."
            }
            Some(_) => "Producers have stopped, so the pile does not grow.",
            None => "Records pile up where nobody reads.",
        };
        note(&head, detail, Some(About::Waiting(id)))
    }

    pub(super) fn on_newcomer(&self) -> Option<Note> {
        let world = self.world;
        let newest = world
            .consumers()
            .last()
            .filter(|it| self.shows(Extra::NewcomerNote) && it.is_running())?;
        let slow = world
            .consumers()
            .iter()
            .find(|it| it.slow_record().is_some() && !world.observer.rebalances.is_empty())?;
        let state =
            if newest.claims.is_empty() { "has no partition yet" } else { "is already reading" };
        let detail = format!("{} is still busy.", self.consumer_name(slow.id));
        note(
            &format!("{} {state}.", self.consumer_name(newest.id)),
            &detail,
            Some(About::Consumer(newest.id)),
        )
    }

    pub(super) fn on_members(&self) -> Option<Note> {
        let world = self.world;
        let longest_usual = 2 * world.settings().processing_time.micros();
        for who in world.consumers() {
            let fetched = who.unprocessed.front();
            let (state, detail) = match who.phase {
                Phase::Hung => ("is frozen", "The others go on reading."),
                _ if self.is_commit_rejected(who) => {
                    ("is back, but too late", "The coordinator refuses the commit.")
                }
                _ if self.rejection_of(who).is_some() => {
                    ("is back, but too late", "The partitions have other consumers.")
                }
                _ if who.works_without_membership()
                    && world.settings().client.has_poll_limit()
                    && who.last_poll + world.settings().max_poll_interval.micros() <= self.at =>
                {
                    ("has missed the poll deadline", "The work goes on, outside the group.")
                }
                _ if who.works_without_membership() => {
                    ("is no longer a member", "But the work in hand goes on.")
                }
                _ if fetched.is_some() && fetched == world.history_of(who).blocked_by.as_ref() => {
                    ("is stuck on a poison record", "Everything behind it waits.")
                }
                _ if who.slow_record().is_some_and(|it| it.until - it.from > longest_usual) => {
                    let detail = if who.is_stuck_in_join(world.settings()) {
                        "In mid-join, no heartbeats are sent."
                    } else if who.is_silent_at_work(world.settings(), world.cluster()) {
                        "KafkaJS sends no heartbeats meanwhile."
                    } else {
                        "Heartbeats go on meanwhile."
                    };
                    ("is busy with one slow record", detail)
                }
                _ => continue,
            };
            return note(&format!("{} {state}.", self.consumer_name(who.id)), detail, None);
        }
        None
    }

    pub(super) fn on_rebalance(&self) -> Option<Note> {
        let world = self.world;
        let rebalance = world.observer.rebalances.last().filter(|_| self.is_rebalancing())?;
        note(
            &(world.naming().with_names(&rebalance.cause) + "."),
            "The partitions have to be shared anew.",
            None,
        )
    }

    pub(super) fn on_back_pressure(&self) -> Option<Note> {
        let paused =
            self.world.consumers().iter().rfind(|who| who.claims.iter().any(|claim| claim.paused));
        let name = self.consumer_name(paused.filter(|_| self.shows(Extra::Fetched))?.id);
        note(&format!("{name} has paused, but still polls."), "New records wait in the log.", None)
    }

    pub(super) fn on_records(&self) -> Option<Note> {
        let stats = &self.world.observer.stats;
        let settings = self.world.settings();
        if stats.skipped > 0 && !self.shows(Extra::WholeLogs) {
            let commits_early =
                settings.commits_early() || !self.world.settings().processes_in_poll_loop();
            let detail = if settings.reset == OffsetReset::Latest && !commits_early {
                WHY_LATEST_SKIPS
            } else {
                ""
            };
            return note(
                &format!("The group has skipped {}.", count(stats.skipped, "record")),
                detail,
                None,
            );
        }
        let faults = [
            (stats.skipped, "never processed"),
            (stats.set_aside, "set aside"),
            (stats.again, "processed twice"),
        ];
        let (records, fate) =
            faults.into_iter().find(|(records, _)| *records > 0 && self.shows(Extra::WholeLogs))?;
        note(&format!("In red: {}, {fate}.", count(records, "record")), "", None)
    }

    pub(super) fn on_second_group(&self) -> Option<Note> {
        self.world.settings().second_group_start()?;
        let name = self.world.naming().group_title(SECOND_GROUP);
        let Some(billing) = self.world.second_progress() else {
            return note(
                &format!("{name} has not started yet."),
                "It will be a new group, without offsets.",
                None,
            );
        };
        if billing.skipped > 0 {
            let head = format!("{name} has skipped {}.", count(billing.skipped, "old record"));
            return note(&head, WHY_LATEST_SKIPS, None);
        }
        let head = format!("{name} has read {}, from the start.", count(billing.read, "record"));
        note(&head, "Each group has its own offsets.", None)
    }

    /// Warns if the end of the traffic flatters this run, or one beside it.
    pub(super) fn on_stopped_producers(&self) -> Option<Note> {
        let world = self.world;
        let end = secs(world.producers_stopped()?);
        if let Some(overload) = world.overload() {
            return Some(Note {
                text: overload_text("Lag falls only because producers stopped.", overload),
                about: None,
            });
        }
        let advice = match world.is_cut_short() {
            true => format!("Producers stop at {} records: lower the rate.", number(MAX_RECORDS)),
            false => "Producers had stopped: raise “Production time”.".into(),
        };
        if std::iter::once(world)
            .chain(&world.compared_runs)
            .any(|run| run.has_paused_without_traffic())
        {
            return note(&format!("Pauses after {end} met no traffic."), &advice, None);
        }
        None
    }

    pub(super) fn on_deploy(&self) -> Option<Note> {
        let world = self.world;
        let deploy = &self.world.deploy;
        let ended = deploy
            .ended
            .filter(|ended| world.observer.rebalances.last().is_none_or(|it| it.began < *ended))?;
        let longest = length(world.pauses(deploy.began, ended).longest);
        let rebalances = count(world.observer.rebalances_since(deploy.began), "rebalance");
        let head = format!("The deploy’s longest pause was {longest}.");
        // The strip of readers and the end of a run are about the pauses.
        let is_about_pauses = self.shows(Extra::Readers) || world.producers_stopped().is_some();
        if let Some(note) = self.with_restart_outcome(&head).filter(|_| !is_about_pauses) {
            return Some(note);
        }
        let Some(waits) = world.longest_pause_waits(deploy.began, ended) else {
            return note(
                &head,
                &format!("It took {}, with {rebalances}.", secs(ended - deploy.began)),
                None,
            );
        };
        let [_, advice, short] = waits.advice(world.settings());
        Some(Note { text: note_text(&head, &advice).or(&short), about: None })
    }

    fn with_restart_outcome(&self, head: &str) -> Option<Note> {
        let [long, short] = self.world.restart_outcome()?.wordings();
        Some(Note::plain(note_text(head, &long).or(&short)))
    }

    pub(super) fn on_hot_key(&self) -> Option<Note> {
        let world = self.world;
        let id = self.first_topic_partition_of(1).filter(|id| {
            world.system.producers.hot_key_percent > 0 && world.waiting_in(*id) >= BACKLOG
        })?;
        let partition = world.partition(id)?;
        let head = format!(
            "{} is behind, with a lag of {}.",
            self.consumer_name(partition.holder().reader()?),
            number(partition.lag())
        );
        note(&head, "Idle consumers cannot share a hot key.", None)
    }

    pub(super) fn on_idle(&self) -> Option<Note> {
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

    pub(super) fn on_shares(&self) -> Option<Note> {
        let world = self.world;
        let is_news = |ended| self.at < ended + MOVE_IS_NEWS || self.shows(Extra::Readers);
        let last = world
            .observer
            .rebalances
            .last()
            .filter(|it| it.moved > 0 && it.ended.is_some_and(is_news))?;
        if self.shows(Extra::Readers) {
            let head = format!(
                "The longest pause so far is {}.",
                length(world.pauses(0, self.at).longest)
            );
            return note(
                &head,
                &format!("The last rebalance moved {}.", count(last.moved, "partition")),
                None,
            );
        }
        let head = "The rebalance is over.";
        self.with_restart_outcome(head).or_else(|| {
            note(head, &format!("It has moved {}.", count(last.moved, "partition")), None)
        })
    }

    pub(super) fn on_reading(&self) -> Option<Note> {
        let world = self.world;
        if self.shows(Extra::Brokers) {
            return note(
                "Every partition has a leader.",
                "A crown marks it, and a tick a replica in sync.",
                None,
            );
        }
        let first_key =
            if world.naming().is_plain() && world.settings().keys > 0 && !world.setup.is_pasted {
                Some("record with key k1")
            } else {
                world.naming().product_of(1).map(|product| product.name())
            };
        if let Some(record) = first_key.filter(|_| self.shows(Extra::Keys)) {
            let home = self.first_topic_partition_of(1)?;
            return note(
                &format!("Each new {record} goes to {}.", self.partition_label(home)),
                "",
                Some(About::Waiting(home)),
            );
        }
        if let Some((_, partition)) =
            self.rows.first().filter(|_| self.shows(Extra::CloseUp) && self.is_one_log())
        {
            let head = format!("Offset {} is committed.", partition.done_to());
            return note(&head, "A new consumer would begin here.", Some(About::Bookmark));
        }
        if let Some((id, partition)) = self.rows.first().filter(|_| self.shows(Extra::Numbers)) {
            let detail =
                format!("A new consumer of {} would begin there.", self.partition_label(*id));
            return note(
                &format!("The top log’s committed offset is {}.", partition.done_to()),
                &detail,
                None,
            );
        }
        if world.settings().keys == 0 && self.shows(Extra::WholeLogs) {
            return note("Each batch goes to any partition.", "", None);
        }
        if world.settings().topics > 1 || self.shows(Extra::ShareNote) {
            let busiest = world.consumers().iter().rev().max_by_key(|it| it.claims.len())?;
            let share = count(busiest.claims.len(), "partition");
            let is_uneven = world.shares().iter().any(|share| share + 1 < busiest.claims.len());
            let detail = if world.consumers().len() == 1 {
                "That is all of them."
            } else if is_uneven && world.favours_first_consumers() && !world.setup.is_pasted {
                "Range assigns each topic separately."
            } else {
                "Nobody has more."
            };
            return note(
                &format!("{} reads {share}.", self.consumer_name(busiest.id)),
                detail,
                Some(About::Consumer(busiest.id)),
            );
        }
        let keyless = self.keyless().len();
        let id = world.cluster().consumed_partitions().max_by_key(|id| world.waiting_in(*id))?;
        let reader = self.consumer_name(world.partition(id)?.holder().reader()?);
        let log = if self.rows.len() == 1 { "the log".into() } else { self.partition_label(id) };
        match world.waiting_in(id) {
            waiting @ BACKLOG.. => {
                let head = format!("{reader} is behind.");
                match world.overload().filter(|it| it.round_trip.is_some()) {
                    Some(overload) => {
                        Some(Note { text: overload_text(&head, overload), about: None })
                    }
                    None => note(
                        &head,
                        &format!("{} wait in {log}.", count(waiting, "record")),
                        Some(About::Waiting(id)),
                    ),
                }
            }
            _ if keyless > 0 => {
                let detail =
                    format!("The records have only {}.", count(world.settings().keys, "key"));
                note(
                    &format!("No key goes to {} of the partitions.", number(keyless)),
                    &detail,
                    None,
                )
            }
            _ if self.rows.len() == 1 => note(
                "New records go to the end.",
                &format!("{reader} reads from left to right."),
                Some(About::EndOfLog),
            ),
            _ => note(
                "Every partition has one consumer.",
                "Each reads at its own pace.",
                Some(About::ReadHead),
            ),
        }
    }
}
