//! Timelines of who reads each partition. Each partition has a lane in the colour of its reader,
//! which is hatched in red where nobody reads. Triangles above the lanes mark rebalances.
//!
//! This file has three layouts: a slim strip below the main picture, a diagram under the play bar,
//! and one that fills a picture of its own. `lanes.rs` draws the partitions' lanes.

use super::{Extra, Length, Picture};
use crate::names::colour_of;
use crate::settings::{Settings, SideBySide};
use crate::subjects::{self, phase_words};
use crate::types::Phase;
use crate::wording::{length, partition_seconds};
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::words::{count, seconds};
use explainer::{Diagram, Gutters, View};
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, MARK_ARM, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, TimeScale, Track};

const SHORTEST_SPAN: Micros = 9 * SECOND;
const STRIP_LANE_HEIGHT: Length = Length { wide: Em(0.75), phone: Em(0.4) };
/// The strip is no higher than this many lanes.
const STRIP_LANES: usize = 6;
/// Under the play bar, this many lanes get room for their labels before the time axis gets any.
const FULL_LANES: usize = 4;
const MAX_LANE_HEIGHT: Em = Em(3.4);
const NAMES_WIDTH: Em = Em(6.8);
const MOST_CONSUMER_LANES: usize = 8;
/// This many of the latest rebalances are labelled with their causes.
const MOST_CAUSES: usize = 12;
pub const PRODUCERS_STOPPED: &str = "producers stopped";

impl Picture<'_> {
    /// The whole run so far, so that the lanes show all that the readouts count.
    pub(super) fn time_scale(&self, plot: Area) -> TimeScale {
        TimeScale { plot, from: 0, to: self.at.max(SHORTEST_SPAN) }
    }

    pub(super) fn strip_track(&self, sketch: &Sketch) -> Track {
        let lanes = STRIP_LANE_HEIGHT.px(sketch) * self.rows.len().min(STRIP_LANES) as f32;
        Track::fixed(lanes + 2.0 * (LINE_HEIGHT * sketch.em))
    }

    /// The slim layout, below the main picture.
    pub(super) fn draw_strip(&self, sketch: &mut Sketch, area: Area) {
        let line = LINE_HEIGHT * sketch.em;
        let is_phone = sketch.size == Size::Phone;
        let title_width =
            if is_phone { 0.0 } else { NAMES_WIDTH * sketch.em + sketch.space.medium };
        let (title, rest) = area.split_left(title_width);
        let scale = self.time_scale(rest.padded(sketch.space.tiny, line));
        if !is_phone {
            sketch.label(
                Text::name("Who reads").over(Text::soft("each partition")),
                Place::left_in(title),
            );
        }

        if let Some(gap) = self.draw_lanes(sketch, scale, None) {
            let label =
                Text::name(&format!("nobody, for {}", length(gap.length))).small().ink(Token::Red);
            sketch.label(label, Place::below(gap.bar.in_row(scale.plot)));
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
        let mut next = self.world.observer.rebalances.last().map(|rebalance| rebalance.began);
        let mut round = 0;
        while let Some(start) = next {
            round += 1;
            let end = self.first_entry_after(start, Phase::Syncing).unwrap_or(self.at);
            let name =
                Text::name(&format!("round {round}")).or(&round.to_string()).small().optional();
            sketch.labelled_bar(scale.during(start, end, row), Look::Tinted(Token::Ink), name);
            next = self.first_entry_after(end, Phase::Joining);
        }
    }

    /// The first time after `moment` at which any consumer has entered a phase.
    fn first_entry_after(&self, moment: Micros, wanted: Phase) -> Option<Micros> {
        let consumers = self.world.consumers().iter();
        let phases = consumers.flat_map(|who| self.world.history_of(who).phases.iter());
        let entries = phases.filter(|(from, phase)| *phase == wanted && *from > moment);
        entries.map(|(from, _)| *from).min()
    }

    pub(super) fn draw_now(&self, sketch: &mut Sketch, scale: TimeScale) {
        sketch.moment_line(scale, self.at, Style::line(Token::Ink, THIN));
    }

    /// Marks the moment at which the producers stopped, with a square above the plot. A dashed line
    /// goes on through the lanes if they are too thin to have labels. Returns the square.
    pub(super) fn mark_producers_stop(
        &self,
        sketch: &mut Sketch,
        scale: TimeScale,
        lanes: usize,
    ) -> Option<Area> {
        let end = self.world.producers_stopped()?;
        let mark = mark_above(sketch, scale, end);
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

    /// The layout under the play bar, whose axis it shares. Its top left corner stays free for the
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
        let total = Text::soft(&partition_seconds(pauses.total)).optional();
        let finished = self.world.observer.rebalances_since(0);
        let rebalances = if self.is_rebalancing() {
            format!("in rebalance {}", finished + 1)
        } else {
            count(finished, "rebalance")
        };
        [longest, total.optional(), Text::soft(&rebalances).optional()]
    }

    /// Marks the start of each rebalance above the plot, hollow until it is over. The last `named`
    /// ones get their cause.
    pub(super) fn draw_rebalances(&self, sketch: &mut Sketch, scale: TimeScale, named: usize) {
        const TRIANGLE: [(f32, f32); 3] = [(0.0, 0.2), (1.0, 0.2), (0.5, 1.0)];
        for (age, rebalance) in self.world.observer.rebalances.iter().rev().enumerate() {
            for (index, start) in (0..).zip(rebalance.starts()) {
                let mark = mark_above(sketch, scale, start);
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
                    self.label_rebalance(sketch, mark, &rebalance.cause);
                }
            }
        }
    }

    fn label_rebalance(&self, sketch: &mut Sketch, mark: Area, cause: &str) {
        let beside = mark.moved(0.0, -(MARK_ARM * sketch.em) / 2.0);
        // With several marks, labels are always on the left, so that it is clear whose they are.
        let mut place = Place::left_of(beside);
        if self.world.observer.rebalances.len() == 1 {
            place = place.or(Place::right_of(beside));
        }
        sketch.label(Text::soft(&self.world.naming().with_names(cause)).optional(), place);
    }

    /// The layout that fills a picture. The layer `Fetched` adds a lane for each consumer.
    fn draw_timeline(&self, sketch: &mut Sketch) {
        let consumers = if self.shows(Extra::Fetched) {
            self.world.consumers().len().min(MOST_CONSUMER_LANES)
        } else {
            0
        };
        let (names, rest) =
            sketch.stage().split_left((NAMES_WIDTH * sketch.em).min(sketch.stage().w / 4.0));
        let lanes = Track::rest().at_most(MAX_LANE_HEIGHT * sketch.em * self.rows.len() as f32);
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

            // A consumer that joins later did not exist before its first start.
            let latest_first = self.world.history_of(who).phases.iter().rev();
            let mut until = self.at;
            for &(from, phase) in latest_first.filter(|entry| **entry != (0, Phase::Down)) {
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
}

/// The square of a mark just above the plot, at a time.
fn mark_above(sketch: &Sketch, scale: TimeScale, at: Micros) -> Area {
    let arm = MARK_ARM * sketch.em;
    sketch.inside(Area::of_disc(Point::new(scale.x(at), scale.plot.y - 1.5 * arm), arm))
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

    /// Compared lags have their own curves over time, which need the room.
    fn exists(&self, settings: &Settings) -> bool {
        settings.side_by_side != SideBySide::Lags
    }
}
