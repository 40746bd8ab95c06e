//! Who reads each partition, over time: a lane in the reader's colour, which is hatched where
//! nobody reads.

use super::{Extra, Picture};
use crate::names::colour_of;
use crate::queries::PartitionView;
use crate::subjects::{self, phase_words};
use crate::types::{ConsumerId, PartitionId, Phase};
use crate::wording::length;
use crate::world::World;
use draw::scene::{Ink, Scene, Token};
use explainer::words::{count, seconds};
use explainer::{Diagram, Gutters, View};
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, MARK_ARM, THIN};
use sketch::{
    Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, TimeScale, Track, faded, tint,
};

const SHORTEST_SPAN: Micros = 9 * SECOND;
/// The height of a lane in the strip, on a desk and on a phone.
const STRIP_LANE: [Em; 2] = [Em(0.75), Em(0.4)];
/// The strip is no higher than this many lanes.
const STRIP_LANES: usize = 6;
/// Under the play bar, this many lanes get room for their words before the time axis gets any.
const FULL_LANES: usize = 4;
const HIGHEST_LANE: Em = Em(3.4);
const NAMES_WIDTH: Em = Em(6.8);
/// Where lanes would be thinner, each stands for several partitions, and shows the one with the
/// longest pause.
const THINNEST_LANE_PX: f32 = 2.0;
const HATCH_STEP_PX: f32 = 6.0;
const READ_ALPHA: u8 = 125;
const MOST_CONSUMER_LANES: usize = 8;
const MOST_NAMES: usize = 9;
/// With more lanes than this, hatching is too fine to stand out, and gaps are solid.
const MOST_HATCHED: usize = 24;
const MOST_CAUSES: usize = 12;
pub const PRODUCERS_STOPPED: &str = "producers stopped";

/// A time without a reader.
pub struct Gap {
    bar: Area,
    length: Micros,
}

impl Picture<'_> {
    /// The whole run so far, so that the lanes show all that the readouts count.
    pub(super) fn time_scale(&self, plot: Area) -> TimeScale {
        TimeScale { plot, from: 0, to: self.at.max(SHORTEST_SPAN) }
    }

    pub(super) fn strip_track(&self, sketch: &Sketch) -> Track {
        let lane = STRIP_LANE[usize::from(sketch.size == Size::Phone)] * sketch.em;
        Track::fixed(
            lane * self.rows.len().min(STRIP_LANES) as f32 + 2.0 * (LINE_HEIGHT * sketch.em),
        )
    }

    /// The slim form, below the mechanism.
    pub(super) fn draw_strip(&self, sketch: &mut Sketch, area: Area) {
        let line = LINE_HEIGHT * sketch.em;
        let is_phone = sketch.size == Size::Phone;
        let (title, rest) = area.split_left(if is_phone {
            0.0
        } else {
            NAMES_WIDTH * sketch.em + sketch.space.medium
        });
        let scale = self.time_scale(rest.padded(sketch.space.tiny, line));
        if !is_phone {
            sketch.label(
                Text::name("Who reads").over(Text::soft("each partition")),
                Place::left_in(title),
            );
        }
        if let Some(gap) = self.draw_lanes(sketch, scale, None) {
            let words =
                Text::name(&format!("nobody, for {}", length(gap.length))).small().ink(Token::Red);
            sketch.label(words, Place::below(gap.bar.in_row(scale.plot)));
        }
        let start = if is_phone { "who reads".into() } else { seconds(self.at) + " ago" };
        sketch.label(Text::soft(&start).optional(), Place::aligned_in(rest, 0.0, 1.0));
        sketch.label(
            Text::soft("now").optional(),
            Place::below(Point::new(scale.x(self.at), scale.plot.bottom())),
        );
        self.draw_producers_stop(sketch, scale, self.rows.len());
        if self.shows(Extra::Rounds) {
            self.draw_rounds(sketch, scale, rest.top_part(line));
        } else {
            self.draw_rebalances(sketch, scale, MOST_CAUSES);
        }
        self.draw_now(sketch, scale);
    }

    /// A bar for each round of the latest rebalance, from its first request to join until all
    /// members have joined.
    fn draw_rounds(&self, sketch: &mut Sketch, scale: TimeScale, row: Area) {
        let first_after = |moment: Micros, wanted: Phase| {
            let phases = self
                .world
                .consumers()
                .iter()
                .flat_map(|who| self.world.history_of(who).phases.iter());
            phases
                .filter(|(from, phase)| *phase == wanted && *from > moment)
                .map(|(from, _)| *from)
                .min()
        };
        let mut next = self.world.observer.rebalances.last().map(|it| it.began);
        let mut round = 0;
        while let Some(start) = next {
            round += 1;
            let end = first_after(start, Phase::Syncing).unwrap_or(self.at);
            let name =
                Text::name(&format!("round {round}")).or(&round.to_string()).small().optional();
            sketch.labelled_bar(scale.during(start, end, row), Look::Tinted(Token::Ink), name);
            next = first_after(end, Phase::Joining);
        }
    }

    pub(super) fn draw_now(&self, sketch: &mut Sketch, scale: TimeScale) {
        sketch.moment_line(scale, self.at, Style::line(Token::Ink, THIN));
    }

    /// Marks the moment at which the producers stopped, with a square above the plot. A dashed line
    /// goes on through the lanes if they are too thin to have words. Returns the square.
    pub(super) fn mark_producers_stop(
        &self,
        sketch: &mut Sketch,
        scale: TimeScale,
        lanes: usize,
    ) -> Option<Area> {
        let end = self.world.producers_stopped()?;
        let arm = MARK_ARM * sketch.em;
        let mark =
            sketch.inside(Area::of_disc(Point::new(scale.x(end), scale.plot.y - 1.5 * arm), arm));
        sketch.rect(mark, 0.0, Style::filled(Token::Ink));
        if scale.plot.h < sketch.em * lanes as f32 {
            sketch.moment_line(scale, end, Style::line(Token::Ink, THIN).dashed());
        }
        Some(mark)
    }

    /// The mark with its name, which covers lanes only if it has no room beside the mark.
    fn draw_producers_stop(&self, sketch: &mut Sketch, scale: TimeScale, lanes: usize) {
        let Some(mark) = self.mark_producers_stop(sketch, scale, lanes) else { return };
        sketch.keep_clear(mark);
        let beside = mark.moved(0.0, -mark.h / 4.0);
        let place = Place::right_of(beside)
            .or(Place::left_of(beside))
            .or(Place::above(mark))
            .or(Place::below(mark.moved(0.0, mark.h / 2.0)));
        sketch.label(Text::new(PRODUCERS_STOPPED).small().on_patch().optional(), place);
    }

    /// The form under the play bar, whose axis it shares. Its top left corner stays free for the
    /// name of a compared run.
    fn draw_under_play_bar(&self, sketch: &mut Sketch, gutters: Gutters) {
        let line = LINE_HEIGHT * sketch.em;
        let tracks = [Track::fixed(gutters.left), Track::rest(), Track::fixed(gutters.right)];
        let [names, middle, title] = sketch.frame().inset(HAIRLINE).columns(0.0, tracks);
        // If the main picture has the readers already, this one has the consumers.
        let own_run = self.world.own_run_name();
        let shows_consumers = self.shows(Extra::Readers) && own_run.is_none();
        let consumers = self.world.consumers().len().min(MOST_CONSUMER_LANES);
        let lanes = if shows_consumers { consumers } else { self.rows.len() };
        let (causes, rest) = middle.split_top(line);
        let has_axis = rest.h >= line * (lanes.min(FULL_LANES) + 1) as f32;
        let (plot, _) = rest.split_bottom(if has_axis { line } else { 0.0 });
        let scale = TimeScale { plot, from: 0, to: self.view.end.max(self.at).max(SECOND) };
        let heading = match own_run {
            Some(name) => format!("{name} run"),
            None if !shows_consumers => "Who reads".into(),
            None if consumers < self.world.consumers().len() => format!("the first {consumers}"),
            None => "Consumers".into(),
        };
        sketch.label(
            Text::name(&heading).small().optional(),
            Place::inside(title.in_row(plot))
                .or(Place::right_in(causes))
                .or(Place::left_in(names.union(middle).in_row(causes))),
        );
        if has_axis {
            sketch.time_axis(scale);
        }
        if shows_consumers {
            self.draw_phases(sketch, scale, consumers);
        } else {
            self.draw_lanes(sketch, scale, Some(names));
        }
        self.draw_producers_stop(sketch, scale, lanes);
        self.draw_rebalances(sketch, scale, MOST_CAUSES);
        self.draw_now(sketch, scale);
    }

    /// The longest pause, the sum of all pauses, and the number of rebalances.
    pub(super) fn costs(&self) -> [Text; 3] {
        let pauses = self.world.pauses(0, self.at);
        let longest = match pauses.longest {
            0 => Text::name("never paused").small(),
            time => Text::name(&format!("longest pause {}", length(time))).small().ink(Token::Red),
        };
        let total = length(pauses.total);
        let total = match total.strip_suffix(" s") {
            Some(seconds) => {
                Text::soft(&format!("{seconds} partition-seconds")).or(&format!("{total} in all"))
            }
            None => Text::soft(&format!("{total} in all")),
        };
        let rebalances = match self.world.observer.rebalances_since(0) {
            finished if self.is_rebalancing() => format!("in rebalance {}", finished + 1),
            finished => count(finished, "rebalance"),
        };
        [longest, total.optional(), Text::soft(&rebalances).optional()]
    }

    /// Marks the start of each rebalance above the plot, hollow until it is over. The last `named`
    /// ones get their cause.
    pub(super) fn draw_rebalances(&self, sketch: &mut Sketch, scale: TimeScale, named: usize) {
        const TRIANGLE: [(f32, f32); 3] = [(0.0, 0.2), (1.0, 0.2), (0.5, 1.0)];
        let arm = MARK_ARM * sketch.em;
        for (age, rebalance) in self.world.observer.rebalances.iter().rev().enumerate() {
            for (index, start) in (0..).zip(rebalance.starts()) {
                let mark = sketch.inside(Area::of_disc(
                    Point::new(scale.x(start), scale.plot.y - 1.5 * arm),
                    arm,
                ));
                let is_over = index < rebalance.finished();
                let style = if is_over {
                    Style::filled(Token::Soft)
                } else {
                    Style::line(Token::Soft, THIN)
                };
                sketch.path(&Path::in_area(mark, &TRIANGLE).close(), style);
                if named > 0 {
                    sketch.keep_clear(mark);
                }
                if age < named && index == 0 {
                    let cause =
                        Text::soft(&self.world.naming().with_names(&rebalance.cause)).optional();
                    let beside = mark.moved(0.0, -arm / 2.0);
                    // Between two marks, a cause always belongs to the right one.
                    let left = Place::left_of(beside);
                    let is_only = self.world.observer.rebalances.len() == 1;
                    sketch.label(
                        cause,
                        if is_only { left.or(Place::right_of(beside)) } else { left },
                    );
                }
            }
        }
    }

    /// Draws the lanes, with their names in a column if there is one. Returns the longest gap.
    pub(super) fn draw_lanes(
        &self,
        sketch: &mut Sketch,
        scale: TimeScale,
        names: Option<Area>,
    ) -> Option<Gap> {
        let per_lane =
            (THINNEST_LANE_PX * self.rows.len() as f32 / scale.plot.h.max(1.0)) as usize + 1;
        let lanes = self.rows.len().div_ceil(per_lane);
        let mut longest: Option<Gap> = None;
        for (index, partitions) in self.rows.chunks(per_lane).enumerate() {
            // Among equals, the lanes take turns, so that a regular assignment does not show only
            // one consumer.
            let weight = |(place, (_, partition)): &(usize, &(PartitionId, PartitionView))| {
                (
                    partition.history.pauses(0, self.at).longest,
                    partition.history.leaderless.len(),
                    *place == index % per_lane,
                )
            };
            let read = partitions
                .iter()
                .enumerate()
                .filter(|(_, (_, partition))| self.world.cluster().is_read(partition.partition));
            let Some((_, &(id, partition))) = read.max_by_key(weight) else { continue };
            let row = scale.plot.row(index, lanes);
            let named_every =
                ((sketch.em / row.h.max(1.0)).ceil() as usize).max(lanes.div_ceil(MOST_NAMES));
            if let Some(names) = names.filter(|_| index.is_multiple_of(named_every)) {
                let name =
                    self.or_shorter(Text::soft(&self.partition_label(id)), partition).optional();
                sketch.label(name, Place::left_of(row).within(names.w - sketch.space.small));
            }
            let margin = row.h / if self.view.gutters.is_some() { 24.0 } else { 8.0 };
            self.draw_lane(
                sketch,
                TimeScale { plot: row.padded(0.0, margin), ..scale },
                id,
                partition,
                &mut longest,
            );
        }
        longest
    }

    fn draw_lane(
        &self,
        sketch: &mut Sketch,
        scale: TimeScale,
        id: PartitionId,
        partition: PartitionView,
        longest: &mut Option<Gap>,
    ) {
        self.partition_thing(sketch, scale.plot.flattened_to(scale.plot.h / 2.0), id, partition);
        let mut holds = partition.history.holds.iter().peekable();
        while let Some(hold) = holds.next() {
            let Some(who) = hold.holder.reader() else { continue };
            while holds.next_if(|next| next.holder.reader() == Some(who)).is_some() {}
            self.draw_reading(
                sketch,
                scale,
                hold.from,
                holds.peek().map_or(self.at, |next| next.from),
                who,
            );
        }
        for pause in partition.history.each_pause(0, self.at) {
            let bar = scale.during(pause.start, pause.end, scale.plot);
            let length = pause.end - pause.start;
            self.draw_gap(sketch, bar, "nobody", length, Token::Red);
            if length > longest.as_ref().map_or(0, |it| it.length) {
                *longest = Some(Gap { bar, length });
            }
        }
        // Under the play bar, the lanes go on in grey. In a young run, the readers' names stand
        // there.
        if self.view.gutters.is_some() && self.at < scale.to {
            let ahead = scale.during(self.at, scale.to, scale.plot);
            let reader = partition.holder().reader();
            sketch.rect(ahead, THIN, Style::filled(Token::Wash));
            if let Some(who) = reader.filter(|_| {
                ahead.x < scale.plot.x + 2.0 * sketch.space.large && ahead.h >= sketch.em
            }) {
                let name = self.consumer_text(who, Text::new).small().optional();
                sketch.label(name, Place::left_in(ahead.padded(sketch.space.small, 0.0)));
            }
        }
        for &(from, until) in partition.history.leaderless.iter() {
            let until = until.min(self.at);
            self.draw_gap(
                sketch,
                scale.during(from, until, scale.plot),
                "no leader",
                until.saturating_sub(from),
                Token::Ink,
            );
        }
    }

    fn draw_reading(
        &self,
        sketch: &mut Sketch,
        scale: TimeScale,
        from: Micros,
        until: Micros,
        who: ConsumerId,
    ) {
        let mut bar = scale.during(from, until, scale.plot);
        sketch.rect(bar, THIN, Style::filled(Ink::with_alpha(colour_of(who), READ_ALPHA)));
        let slow = self
            .world
            .consumer(who)
            .and_then(|it| it.slow_record())
            .or(self.world.observer.last_slow_record);
        if let Some(slow) = slow.filter(|it| it.who == who && it.from < until && from < it.until) {
            let busy = scale.during(slow.from.max(from), slow.until.min(until), bar);
            sketch.rect(busy, 0.0, Style::filled(faded(Token::Card)));
            let words = Text::new(&format!("{} is busy", self.consumer_name(who))).or("busy");
            sketch.label(words.small().optional(), Place::inside(busy));
            bar = scale.during(from, slow.from, bar);
        }
        if bar.h >= sketch.em && (self.rows.len() <= MOST_NAMES || bar.w > scale.plot.w / 5.0) {
            let name = self.consumer_text(who, Text::new).small().optional();
            sketch.label(name, Place::left_in(bar.padded(sketch.space.small, 0.0)));
        }
    }

    /// The form that fills a picture. The part “work” adds a lane for each consumer.
    fn draw_timeline(&self, sketch: &mut Sketch) {
        let consumers = if self.shows(Extra::Fetched) {
            self.world.consumers().len().min(MOST_CONSUMER_LANES)
        } else {
            0
        };
        let (names, rest) =
            sketch.stage().split_left((NAMES_WIDTH * sketch.em).min(sketch.stage().w / 4.0));
        let lanes = Track::rest().at_most(HIGHEST_LANE * sketch.em * self.rows.len() as f32);
        let [title, phases, _, plot, _] = rest.rows(
            sketch.space.tiny,
            [sketch.lines(1), sketch.lines(consumers), sketch.lines(1), lanes, sketch.lines(1)],
        );
        let hatched = Text::soft("red: nobody").ink(Token::Red).optional();
        sketch.label(Text::name("Who reads each partition").then(hatched), Place::left_in(title));
        let scale = self.time_scale(plot);
        self.draw_lanes(sketch, scale, Some(names));
        self.draw_producers_stop(sketch, scale, self.rows.len());
        self.draw_rebalances(sketch, scale, MOST_CAUSES);
        self.draw_now(sketch, scale);
        sketch.time_axis(scale);
        self.draw_phases(sketch, TimeScale { plot: phases, ..scale }, consumers);
    }

    /// A lane for each of the first consumers, with what it does.
    fn draw_phases(&self, sketch: &mut Sketch, scale: TimeScale, consumers: usize) {
        for who in self.world.consumers().iter().take(consumers) {
            let row = scale.plot.row(who.id.index(), consumers).inset(HAIRLINE);
            let name = self.world.naming().consumer_name(who.id);
            sketch.hit_area(row, subjects::consumer(who.id), &name);
            sketch.label(
                self.consumer_text(who.id, Text::soft).optional(),
                Place::left_of(row).within(row.x - sketch.space.small),
            );
            let mut until = self.at;
            // A consumer that joins later did not exist before its first start.
            for &(from, phase) in
                self.world.history_of(who).phases.iter().rev().filter(|it| **it != (0, Phase::Down))
            {
                let look = if phase == Phase::Steady {
                    Look::Tinted(colour_of(who.id))
                } else {
                    Look::Plain
                };
                sketch.labelled_bar(
                    scale.during(from, until, row),
                    look,
                    Text::new(phase_words(phase)).optional(),
                );
                until = from;
                if until <= scale.from {
                    break;
                }
            }
        }
    }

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
            let words = Text::name(&format!("{what}, for {time}")).or(&time).small().ink(colour);
            sketch.label(
                words.on_patch().optional(),
                Place::inside(bar.padded(sketch.space.small, 0.0)),
            );
        }
    }
}

pub struct Timeline;

impl Diagram<World> for Timeline {
    fn draw(&self, world: &World, at: Micros, view: &View) -> Option<Scene> {
        let mut sketch = Sketch::new(view);
        let picture = Picture::new(world, at, view);
        if let Some(gutters) = view.gutters {
            picture.draw_under_play_bar(&mut sketch, gutters);
        } else {
            picture.draw_timeline(&mut sketch);
        }
        Some(sketch.finish())
    }

    fn placeholder(&self) -> &'static str {
        "The time line shows who reads which partition; click a consumer or a partition to follow \
         it."
    }

    fn description(&self) -> &'static str {
        "The consumer of each partition over time: a lane for each partition."
    }

    fn is_below(&self) -> bool {
        true
    }
}
