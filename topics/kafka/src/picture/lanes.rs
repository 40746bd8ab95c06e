//! Draws the lanes of a timeline: one for each partition, with time running from left to right. A
//! lane has the colour of the consumer that reads the partition. It is hatched in red where nobody
//! does, and in black where the partition has no leader.

use super::Picture;
use crate::names::colour_of;
use crate::queries::PartitionView;
use crate::types::{ConsumerId, PartitionId};
use crate::wording::length;
use draw::scene::{Ink, Token};
use sim::Micros;
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, Place, Sketch, Style, Text, TimeScale, faded, tint};
use std::ops::Range;

/// Where lanes would be thinner, each stands for several partitions, and shows the one with the
/// longest pause.
const THINNEST_LANE_PX: f32 = 2.0;
const HATCH_STEP_PX: f32 = 6.0;
const READ_ALPHA: u8 = 125;
/// With more lanes than this, only some of them get labels.
const MOST_NAMES: usize = 9;
/// With more lanes than this, hatching is too fine to stand out, and gaps are solid.
const MOST_HATCHED: usize = 24;

/// A period without a reader, and where it is drawn.
pub struct Gap {
    pub bar: Area,
    pub length: Micros,
}

type Row<'a> = (PartitionId, PartitionView<'a>);

impl<'a> Picture<'a> {
    /// Draws the lanes, with their names in a column if there is one. Returns the longest gap.
    pub(super) fn draw_lanes(
        &self,
        sketch: &mut Sketch,
        scale: TimeScale,
        names: Option<Area>,
    ) -> Option<Gap> {
        let partitions_per_lane =
            (THINNEST_LANE_PX * self.rows.len() as f32 / scale.plot.h.max(1.0)) as usize + 1;
        let lanes = self.rows.len().div_ceil(partitions_per_lane);
        let is_under_play_bar = self.view.gutters.is_some();

        let mut longest = None;
        for (index, partitions) in self.rows.chunks(partitions_per_lane).enumerate() {
            // Among equals, the lanes take turns, so that a regular assignment does not show only
            // one consumer.
            let turn = index % partitions_per_lane;
            let Some((id, partition)) = self.most_troubled(partitions, turn) else { continue };

            let row = scale.plot.row(index, lanes);
            let lanes_per_line_of_text = (sketch.em / row.h.max(1.0)).ceil() as usize;
            let named_every = lanes_per_line_of_text.max(lanes.div_ceil(MOST_NAMES));
            if let Some(names) = names
                && index.is_multiple_of(named_every)
            {
                let name =
                    self.or_shorter(Text::soft(&self.partition_label(id)), partition).optional();
                sketch.label(name, Place::left_of(row).within(names.w - sketch.space.small));
            }

            let margin = row.h / if is_under_play_bar { 24.0 } else { 8.0 };
            let lane = TimeScale { plot: row.padded(0.0, margin), ..scale };
            self.draw_lane(sketch, lane, id, partition, &mut longest);
        }
        longest
    }

    /// The partition with the longest pause, of those that the group should read. Ties go to the
    /// one that has most often had no leader, and then to the one with the index `preferred`.
    fn most_troubled(&self, partitions: &[Row<'a>], preferred: usize) -> Option<Row<'a>> {
        let candidates = partitions
            .iter()
            .enumerate()
            .filter(|(_, (_, partition))| self.world.cluster().is_read(partition.partition));
        let (_, row) = candidates.max_by_key(|(index, (_, partition))| {
            let history = partition.history;
            (history.pauses(0, self.at).longest, history.leaderless.len(), *index == preferred)
        })?;
        Some(*row)
    }

    /// Replaces `longest` if this lane has a longer gap.
    fn draw_lane(
        &self,
        sketch: &mut Sketch,
        scale: TimeScale,
        id: PartitionId,
        partition: PartitionView,
        longest: &mut Option<Gap>,
    ) {
        self.partition_hit_area(sketch, scale.plot.flattened_to(scale.plot.h / 2.0), id, partition);

        let mut holds = partition.history.holds.iter().peekable();
        while let Some(hold) = holds.next() {
            let Some(who) = hold.holder.reader() else { continue };
            // Entries in a row with the same reader make one bar.
            while holds.next_if(|next| next.holder.reader() == Some(who)).is_some() {}
            let until = holds.peek().map_or(self.at, |next| next.from);
            self.draw_reading(sketch, scale, hold.from..until, who);
        }

        for pause in partition.history.each_pause(0, self.at) {
            let bar = scale.during(pause.start, pause.end, scale.plot);
            let length = pause.end - pause.start;
            self.draw_gap(sketch, bar, "nobody", length, Token::Red);
            if length > longest.as_ref().map_or(0, |gap| gap.length) {
                *longest = Some(Gap { bar, length });
            }
        }

        let is_under_play_bar = self.view.gutters.is_some();
        if is_under_play_bar && self.at < scale.to {
            self.draw_future(sketch, scale, partition);
        }

        for &(from, until) in partition.history.leaderless.iter() {
            let until = until.min(self.at);
            let bar = scale.during(from, until, scale.plot);
            self.draw_gap(sketch, bar, "no leader", until.saturating_sub(from), Token::Ink);
        }
    }

    /// The rest of a lane, in grey. It has the reader's name while the past is too short for that.
    fn draw_future(&self, sketch: &mut Sketch, scale: TimeScale, partition: PartitionView) {
        let future = scale.during(self.at, scale.to, scale.plot);
        sketch.rect(future, THIN, Style::filled(Token::Wash));

        let has_just_begun = future.x < scale.plot.x + 2.0 * sketch.space.large;
        if has_just_begun
            && future.h >= sketch.em
            && let Some(who) = partition.holder().reader()
        {
            self.label_with_reader(sketch, future, who);
        }
    }

    /// A bar for the time in which `who` reads the partition. It is paler during a slow record.
    fn draw_reading(
        &self,
        sketch: &mut Sketch,
        scale: TimeScale,
        time: Range<Micros>,
        who: ConsumerId,
    ) {
        let Range { start: from, end: until } = time;
        let mut bar = scale.during(from, until, scale.plot);
        sketch.rect(bar, THIN, Style::filled(Ink::with_alpha(colour_of(who), READ_ALPHA)));

        let present_slow_record =
            self.world.consumer(who).and_then(|consumer| consumer.slow_record());
        if let Some(slow) = present_slow_record.or(self.world.observer.last_slow_record)
            && slow.who == who
            && slow.from < until
            && from < slow.until
        {
            let busy = scale.during(slow.from.max(from), slow.until.min(until), bar);
            sketch.rect(busy, 0.0, Style::filled(faded(Token::Card)));
            let label = Text::new(&format!("{} is busy", self.consumer_name(who))).or("busy");
            sketch.label(label.small().optional(), Place::inside(busy));
            // The reader's name has to fit before that.
            bar = scale.during(from, slow.from, bar);
        }

        let is_long = bar.w > scale.plot.w / 5.0;
        if bar.h >= sketch.em && (self.rows.len() <= MOST_NAMES || is_long) {
            self.label_with_reader(sketch, bar, who);
        }
    }

    fn label_with_reader(&self, sketch: &mut Sketch, bar: Area, who: ConsumerId) {
        let name = self.consumer_text(who, Text::new).small().optional();
        sketch.label(name, Place::left_in(bar.padded(sketch.space.small, 0.0)));
    }

    /// A hatched bar with a label such as “nobody, for 3.0 s”. A tiny one is solid instead.
    fn draw_gap(
        &self,
        sketch: &mut Sketch,
        bar: Area,
        what: &str,
        duration: Micros,
        colour: Token,
    ) {
        if bar.shorter_side() < HATCH_STEP_PX / 2.0 || self.rows.len() > MOST_HATCHED {
            return sketch.rect(Area { w: bar.w.max(HAIRLINE), ..bar }, 0.0, Style::filled(colour));
        }
        sketch.rect(bar, THIN, Style::filled(Token::Card));
        sketch.rect(bar, THIN, Style::filled(tint(colour)).outlined(colour, HAIRLINE));
        sketch.hatch(bar, HATCH_STEP_PX, Style::line(faded(colour), HAIRLINE));

        if bar.h >= sketch.em {
            let time = length(duration);
            let label = Text::name(&format!("{what}, for {time}")).or(&time).small().ink(colour);
            let place = Place::inside(bar.padded(sketch.space.small, 0.0));
            sketch.label(label.on_patch().optional(), place);
        }
    }
}
