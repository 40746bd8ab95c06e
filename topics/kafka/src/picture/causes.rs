//! A timeline that explains why partitions go unread.
//!
//! Time runs from left to right. The top lane shows what the coordinator does: it keeps a silent
//! member's place, waits for more members, or rebalances. Then comes a lane for each consumer, with
//! bars for whatever keeps it from reading. The lanes at the bottom show who reads each partition.

use super::notes::note_text;
use super::{Extra, Picture};
use crate::names::colour_of;
use crate::observer::journal::Batch;
use crate::settings::InitialGroup;
use crate::subjects;
use crate::system::consumer::Consumer;
use crate::types::Phase;
use crate::wording::{length, partition_seconds, secs};
use draw::scene::Token;
use explainer::words::{count, duration, number};
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, TimeScale, Track};
use std::ops::Range;

const NAMES_WIDTH: Em = Em(6.8);
const MAX_LANE_HEIGHT: Em = Em(3.0);
const MOST_CONSUMERS: usize = 6;
/// The partitions share the height of at most this many lanes.
const MOST_PARTITION_LANES: usize = 4;
/// Shorter batches delay no rebalance noticeably, and are left out.
const LONG_BATCH: Micros = SECOND;
/// The width of the mark at which a poll timer has run out.
const TIMEOUT_MARK_PX: f32 = 4.0;

impl Picture<'_> {
    pub(super) fn draw_causes(&self, sketch: &mut Sketch) {
        // The lanes: the coordinator and the consumers, then a heading, then the partitions.
        let actors = 1 + self.world.consumers().len().min(MOST_CONSUMERS);
        let lanes = actors + 1 + self.rows.len().min(MOST_PARTITION_LANES);
        let tracks = [
            sketch.lines(1),
            Track::rest().at_most(MAX_LANE_HEIGHT * sketch.em * lanes as f32),
            sketch.lines(1),
            sketch.note_row(2),
        ];
        let [_, body, _, note] = sketch.stage().rows(sketch.space.small, tracks);
        let (names, plot) = body.split_left((NAMES_WIDTH * sketch.em).min(body.w / 3.0));
        let lane = |index| {
            self.time_scale(plot.row(index, lanes).padded(0.0, plot.h / lanes as f32 / 10.0))
        };

        self.draw_coordinators_lane(sketch, lane(0));
        for (index, who) in (1..actors).zip(self.world.consumers()) {
            self.draw_consumers_lane(sketch, lane(index), who);
        }

        let heading = plot.row(actors, lanes);
        sketch.label(
            Text::name("Who reads each partition").small().optional(),
            Place::aligned_in(heading, 0.0, 1.0),
        );
        let readers = self.time_scale(plot.bottom_part(plot.bottom() - heading.bottom()));
        self.draw_lanes(sketch, readers, Some(names));

        self.draw_now(sketch, self.time_scale(plot.top_part(heading.y - plot.y)));
        self.draw_now(sketch, readers);
        sketch.time_axis(readers);
        sketch.label(self.causes_note(), Place::inside(note));
    }

    /// The periods that a consumer has spent in a phase.
    fn times_in(&self, who: &Consumer, wanted: Phase) -> Vec<Range<Micros>> {
        let phases = &self.world.history_of(who).phases;
        let ends = phases.iter().skip(1).map(|(from, _)| *from).chain([self.at]);
        let mut times = Vec::new();
        for (&(from, phase), until) in phases.iter().zip(ends) {
            if phase == wanted && from < until {
                times.push(from..until);
            }
        }
        times
    }

    /// The periods in which a consumer was down, after its first start.
    fn absences(&self, who: &Consumer) -> Vec<Range<Micros>> {
        let mut phases = self.world.history_of(who).phases.iter();
        let first_start = phases.find(|(_, phase)| *phase != Phase::Down);
        let started = first_start.map_or(self.at, |(from, _)| *from);
        let mut times = self.times_in(who, Phase::Down);
        times.retain(|time| time.start > started);
        times
    }

    /// Until when the coordinator has kept the place of a member that was silent.
    fn kept_until(&self, who: &Consumer, silence: &Range<Micros>) -> Micros {
        // A rebalance's cause begins with the consumer's id, as in “C2 leaves”.
        let id = format!("C{} ", who.id.number());
        let mut rebalances = self.world.observer.rebalances.iter();
        let removal = rebalances.find(|rebalance| {
            silence.contains(&rebalance.began) && rebalance.cause.starts_with(&id)
        });
        let session_end = silence.start + self.world.settings().session_timeout.micros();
        removal.map_or(silence.end, |rebalance| rebalance.began).min(session_end)
    }

    /// The periods in which a new group waits for more members
    /// (`group.initial.rebalance.delay.ms`).
    fn initial_delays(&self) -> Vec<Range<Micros>> {
        let settings = self.world.settings();
        let delay = settings.initial_rebalance_delay.micros();
        let is_delayed =
            settings.initial_group == InitialGroup::Empty && delay > 0 && !settings.uses_kip_848();
        if !is_delayed {
            return Vec::new();
        }
        let Some(first) = self.world.observer.rebalances.iter().next() else { return Vec::new() };

        let waits = match first.ended {
            Some(ended) => ended.saturating_sub(first.began) / delay,
            None => self.at.saturating_sub(first.began).div_ceil(delay),
        };
        (0..waits)
            .map(|wait| first.began + wait * delay)
            .map(|from| from..self.at.min(from + delay))
            .collect()
    }

    fn draw_coordinators_lane(&self, sketch: &mut Sketch, lane: TimeScale) {
        sketch.hit_area(lane.plot, subjects::COORDINATOR, "the group coordinator");
        sketch.label(Text::name("Coordinator").small().optional(), Place::left_of(lane.plot));
        draw_line(sketch, lane, &(0..self.at), Style::line(Token::Soft, HAIRLINE));

        // A frozen member, or a static one that is down, stays in the group for a while.
        for who in self.world.consumers() {
            let mut silences = self.times_in(who, Phase::Hung);
            if who.instance.is_some() {
                silences.extend(self.absences(who));
            }
            for silence in silences {
                let label = format!("keeps {}’s place", self.consumer_name(who.id));
                let label = Text::new(&label).or("place kept").or("kept");
                let kept = silence.start..self.kept_until(who, &silence);
                draw_bar(sketch, lane, &kept, Look::Tinted(colour_of(who.id)), label);
            }
        }

        let delays = self.initial_delays();
        for (index, time) in delays.iter().enumerate() {
            let label =
                if index == 0 { "waits for more members" } else { "more came: waits again" };
            draw_bar(sketch, lane, time, Look::Tinted(Token::Ink), Text::new(label).or("waits"));
        }

        // The initial delays already show the first rebalance.
        let already_drawn = if delays.is_empty() { 0 } else { 1 };
        for rebalance in self.world.observer.rebalances.iter().skip(already_drawn) {
            let ends = rebalance.starts().skip(1).chain([rebalance.ended.unwrap_or(self.at)]);
            for (from, until) in rebalance.starts().zip(ends) {
                let label =
                    Text::new(&format!("rebalance, {}", length(until.saturating_sub(from))))
                        .or("rebalance");
                draw_bar(sketch, lane, &(from..until), Look::Tinted(Token::Ink), label);
                let bar = lane.during(from, until, lane.plot);
                let name = Text::soft("rebalance").optional();
                if bar.w < sketch.width_of(&name) {
                    sketch.label(name, Place::above(bar));
                }
            }
        }
    }

    fn draw_consumers_lane(&self, sketch: &mut Sketch, lane: TimeScale, who: &Consumer) {
        let name = self.world.naming().consumer_name(who.id);
        let colour = colour_of(who.id);
        sketch.hit_area(lane.plot, subjects::consumer(who.id), &name);
        let title_width = lane.plot.x - sketch.stage().x - sketch.space.small;
        let mut title =
            self.consumer_label(sketch, who.id, title_width).small().ink(colour).optional();
        if who.instance.is_some() {
            title = title.then(Text::soft("static").optional());
        }
        sketch.label(title, Place::left_of(lane.plot));

        for time in self.times_in(who, Phase::Steady) {
            draw_line(sketch, lane, &time, Style::line(colour, THICK));
        }
        for (batch, time) in self.long_batches(who) {
            self.draw_long_batch(sketch, lane, &batch, time);
        }
        for (phase, look, long, short) in [
            (Phase::Joining, Look::Plain, "asks to join, and waits", "waits"),
            (Phase::Revoking, Look::Tinted(colour), "cleanup", "busy"),
            (Phase::Hung, Look::Solid(colour), "frozen: no heartbeats", "frozen"),
        ] {
            for time in self.times_in(who, phase) {
                draw_bar(sketch, lane, &time, look, Text::new(long).or(short));
            }
        }
        for time in self.absences(who) {
            let label = if time.end < self.at { "restarts" } else { "down" };
            draw_bar(sketch, lane, &time, Look::Solid(colour), Text::new(label));
        }
    }

    /// A bar that turns red where the batch has outlasted `max.poll.interval.ms`.
    fn draw_long_batch(
        &self,
        sketch: &mut Sketch,
        lane: TimeScale,
        batch: &Batch,
        time: Range<Micros>,
    ) {
        let settings = self.world.settings();
        let limit = time.start + settings.max_poll_interval.micros();
        let deadline =
            if settings.client.has_poll_limit() { time.end.min(limit) } else { time.end };

        let size = number(batch.records);
        let label = if batch.is_repeat {
            Text::new(&format!("the same {size} again")).or(&format!("same {size}"))
        } else {
            Text::new(&format!("batch of {size}"))
        };
        let in_time = Look::Tinted(colour_of(batch.who));
        draw_bar(sketch, lane, &(time.start..deadline), in_time, label.or(&size));
        let too_late = Text::new("too late").or("late");
        draw_bar(sketch, lane, &(deadline..time.end), Look::Solid(Token::Red), too_late);

        // A batch that just uses up the limit is too late as well, but has no part beyond it.
        if settings.client.has_poll_limit() && time.end >= limit {
            let x = lane.x(limit);
            let mark = Area { x: x - TIMEOUT_MARK_PX, w: TIMEOUT_MARK_PX, ..lane.plot };
            sketch.rect(mark, 0.0, Style::filled(Token::Red));
        }
    }

    /// The batches that kept a consumer from polling, each with its time.
    fn long_batches(&self, who: &Consumer) -> Vec<(Batch, Range<Micros>)> {
        let journal = &self.world.observer.journal;
        let mut long = Vec::new();
        if !journal.has_all_batches()
            || !self.world.settings().processes_in_poll_loop()
            || !self.shows(Extra::Fetched)
        {
            return long;
        }

        let latest_first = journal.batches.iter().rev().filter(|batch| batch.who == who.id);
        for (age, batch) in latest_first.enumerate() {
            let is_in_progress = age == 0 && who.busy.is_some();
            let until = if is_in_progress { self.at } else { batch.last_attempt };
            if until >= batch.polled + LONG_BATCH {
                long.push((*batch, batch.polled..until));
            }
        }
        long
    }

    /// The sentence under the timeline, which names the main cause of the pauses.
    fn causes_note(&self) -> Text {
        let world = self.world;
        let pauses = world.pauses(0, self.at);
        let rebalances = count(world.observer.rebalances_since(0), "rebalance");
        if let Some(note) = self.note_on_slow_batches() {
            return note.text;
        }
        if world.deploy.size > 0 {
            let detail = format!("The pauses add up to {}.", partition_seconds(pauses.total));
            let head = if world.deploy.is_under_way() {
                format!("At {}: {rebalances} so far.", secs(self.at))
            } else {
                format!("The deploy has caused {rebalances}.")
            };
            return note_text(&head, &detail);
        }
        if pauses.longest == 0 {
            return note_text("Every partition has a consumer.", "");
        }

        let cost = format!("{rebalances}; longest pause {}.", length(pauses.longest));
        for who in world.consumers() {
            let name = self.consumer_name(who.id);
            if !self.times_in(who, Phase::Hung).is_empty() {
                return note_text(
                    &format!("{name} only froze."),
                    &format!("That has caused {rebalances}."),
                );
            }
            let is_static = who.instance.is_some();
            if is_static && let Some(absence) = self.absences(who).last() {
                let is_kept = self.kept_until(who, absence) == absence.end;
                let head = if is_kept {
                    "’s place is kept."
                } else {
                    "’s absence outlasted the session."
                };
                return note_text(&(name + head), &cost);
            }
        }
        note_text(&self.cause_of_last_pause(), &cost)
    }

    fn cause_of_last_pause(&self) -> String {
        let settings = self.world.settings();
        let initial_delays = self.initial_delays().len();
        if self.is_rebalancing() {
            "The group is in a rebalance.".into()
        } else if let Some(batch) = self.awaited_batch() {
            format!("All waited for {}’s batch.", self.consumer_name(batch.who))
        } else if initial_delays > 0 {
            let delay = duration(settings.initial_rebalance_delay.micros());
            format!("The coordinator waited {initial_delays} × {delay}.")
        } else if settings.revoke_time.micros() > 0 {
            "Nobody reads during cleanup.".into()
        } else {
            "No rebalance is under way.".into()
        }
    }

    /// The last long batch that ended during the latest rebalance, which had to wait for it.
    fn awaited_batch(&self) -> Option<Batch> {
        let rebalance = self.world.observer.rebalances.last()?;
        let during = rebalance.began..=rebalance.ended.unwrap_or(self.at);
        let batches = self.world.consumers().iter().flat_map(|who| self.long_batches(who));
        let awaited = batches.filter(|(_, time)| during.contains(&time.end) && time.end < self.at);
        awaited.max_by_key(|(_, time)| time.end).map(|(batch, _)| batch)
    }
}

fn draw_line(sketch: &mut Sketch, lane: TimeScale, time: &Range<Micros>, style: Style) {
    let span = lane.during(time.start, time.end, lane.plot);
    sketch.line(span.left_middle(), span.right_middle(), style);
}

/// A bar that covers the lane's line.
fn draw_bar(sketch: &mut Sketch, lane: TimeScale, time: &Range<Micros>, look: Look, label: Text) {
    let bar = lane.during(time.start, time.end, lane.plot);
    if bar.w > THICK {
        sketch.rect(bar, THIN, Style::filled(Token::Card));
        sketch.labelled_bar(bar, look, label.optional());
    }
}
