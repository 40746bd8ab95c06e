//! The history: a line of time for each client, on which each request is a bar from its beginning
//! to its end.

use crate::model::Operation;
use crate::record::Call;
use crate::verdicts::Guarantee::{Linearizable, ReadYourWrites, Sequential};
use crate::{World, subjects};
use draw::scene::Token;
use explainer::words::milliseconds;
use sim::{MS, Micros};
use sketch::sizes::{LINE_HEIGHT, MARK_ARM, PILL_HEIGHT, THIN};
use sketch::{
    Area, Em, FAULT_SHADE, Look, Path, Place, Point, Sketch, Style, Text, TimeScale, Track, faded,
};

const MIN_LANES_HEIGHT: Em = Em(4.9);
const THINNEST_BAR: Em = Em(0.43);
const THICKEST_BAR: Em = Em(0.8);
/// A bar's thickness, as a share of its lane's height.
const BAR_SHARE: f32 = 0.2;
/// The width that time keeps, before the clients get their whole names.
const TIME_WIDTH: Em = Em(24.0);

struct Timeline {
    scale: TimeScale,
    clients: usize,
    thickness: f32,
    /// The height of the words above a bar.
    words: f32,
}

impl Timeline {
    /// The strip of a client's lane in which its bars lie.
    fn bars(&self, client: u16) -> Area {
        let lane = self.scale.plot.row(client.into(), self.clients);
        lane.flattened_to(self.words + self.thickness).bottom_part(self.thickness)
    }

    fn point(&self, client: u16, at: Micros) -> Point {
        self.scale.point(at, self.bars(client))
    }

    /// A request that takes no time is a dot.
    fn bar(&self, call: &Call, now: Micros) -> Area {
        let bar =
            self.scale.during(call.begun.at, call.ended().unwrap_or(now), self.bars(call.client));
        Area { w: bar.w.max(self.thickness), ..bar }.moved_into(self.scale.plot)
    }
}

/// The scale grows with the run, and later slides. It stops a while after the last request or cut.
fn time_scale(world: &World, plot: Area, em: f32) -> TimeScale {
    const AFTER_THE_LAST: Micros = 400 * MS;
    const MIN_TIME_SPAN: Micros = 400 * MS;
    let record = &world.record;
    let last_call =
        record.calls.iter().map(|call| call.ended().unwrap_or(world.now)).max().unwrap_or(0);
    let last_cut = record.cuts.last().map_or(0, |(begun, healed)| healed.unwrap_or(*begun));
    let end = world.now.min(last_call.max(last_cut) + AFTER_THE_LAST);

    // The words of the newest request need a margin to its right.
    let (ms_per_em, margin) =
        if world.settings.has_traffic { (42.0, Em(5.0)) } else { (52.0, Em(7.5)) };
    let longest = ((plot.w / em * ms_per_em) as Micros).clamp(900, 2_000) * MS;
    let used = 1.0 - (margin * em / plot.w.max(1.0)).min(0.5);
    let span = ((end as f32 / used) as Micros).clamp(MIN_TIME_SPAN, longest);
    let from = end.saturating_sub((span as f32 * used) as Micros + MS);
    TimeScale { plot, from, to: from + span }
}

/// Returns the place at which a note may point to the request `noted`: over its words, if a line
/// from above gets there without crossing another request.
pub fn draw(sketch: &mut Sketch, world: &World, area: Area, noted: Option<&Call>) -> Option<Point> {
    let name = |client: u16| {
        Text::name(&format!("Client {}", client + 1)).or(&(client + 1).to_string()).small()
    };
    let [lanes, axis] = area.rows(
        0.0,
        [Track::rest().at_least(MIN_LANES_HEIGHT * sketch.em), sketch.lines(1).optional()],
    );
    let time = Track::rest()
        .at_least((TIME_WIDTH * sketch.em).min(lanes.w - LINE_HEIGHT * sketch.em - sketch.em));
    let [people, names, plot] = lanes.columns(
        sketch.space.small,
        [Track::fixed(sketch.em), sketch.column_for(&[name(0)]), time],
    );
    let thickness = BAR_SHARE * plot.h / world.count() as f32;
    let timeline = &Timeline {
        scale: time_scale(world, plot, sketch.em),
        clients: world.count(),
        thickness: thickness.max(THINNEST_BAR * sketch.em).min(THICKEST_BAR * sketch.em),
        words: LINE_HEIGHT * sketch.em,
    };

    for (begun, healed) in &world.record.cuts {
        let shade = timeline.scale.during(*begun, healed.unwrap_or(world.now), plot);
        if !shade.is_empty() {
            sketch.rect(shade, 0.0, Style::filled(FAULT_SHADE));
        }
    }

    for client in 0..world.settings.replicas() {
        let bars = timeline.bars(client);
        let line = Area { y: bars.bottom() - sketch.em, h: sketch.em, ..bars };
        sketch.line(bars.left_middle(), bars.right_middle(), Style::line(Token::Line, THIN));
        sketch.person(people.in_row(line).middle(), sketch.em, subjects::hue(client));
        sketch.label(name(client), Place::left_in(names.in_row(line)));
    }

    if !world.settings.has_traffic {
        draw_sources(sketch, world, timeline);
    }
    let is_shown = |call: &&Call| call.ended().is_none_or(|ended| ended >= timeline.scale.from);
    let mut next_bars = vec![area.right() + sketch.space.small; world.count()];
    for call in world.record.calls.iter().rev().filter(is_shown) {
        let bar = timeline.bar(call, world.now);
        if let Some(next) = next_bars.get_mut(usize::from(call.client)) {
            draw_call(sketch, world, call, bar, plot.x..*next - sketch.space.small);
            *next = bar.x;
        }
    }

    // For the other guarantees, the arrows of what was seen explain the breach.
    let is_stale = |call: &&Call| {
        matches!(
            world.record.verdicts.broken_by(call),
            Some(Linearizable | Sequential | ReadYourWrites)
        )
    };
    for read in world.record.calls.iter().rev().filter(is_stale) {
        draw_missed_write(sketch, world, read, timeline);
    }

    if !axis.is_empty() {
        draw_axis(sketch, world, timeline.scale, axis);
    }
    let noted = timeline.bar(noted.filter(is_shown)?, world.now);
    let bars: Vec<_> = world
        .record
        .calls
        .iter()
        .filter(is_shown)
        .map(|call| timeline.bar(call, world.now))
        .collect();

    // Try three points along the noted bar, and take the first that no bar above it hides.
    let is_reached = |target: &Point| {
        let line =
            Area::between(Point { y: plot.y, ..*target }, *target).grown(sketch.space.medium);
        !bars.iter().any(|bar| bar.y < noted.y && bar.overlaps(line))
    };
    [1.0, 2.0, 3.0]
        .map(|ems| noted.top_left().moved(ems * sketch.em, -timeline.words))
        .into_iter()
        .find(is_reached)
}

/// Joins a read to the newest finished write that it did not see.
fn draw_missed_write(
    sketch: &mut Sketch,
    world: &World,
    read: &Call,
    timeline: &Timeline,
) -> Option<()> {
    let write = world.record.write_missed_by(read)?;
    let from =
        timeline.point(write.client, write.ended().filter(|ended| *ended >= timeline.scale.from)?);
    let to = timeline.point(read.client, read.begun.at);
    let mut place = Place::along(&Path::through([from, to]));
    if (to.y - from.y).abs() < PILL_HEIGHT * sketch.em + sketch.em {
        place = place.within(to.x - from.x - sketch.em);
    }

    // Without its word, the line could not be told from the lines of the writes that were seen.
    sketch.label_then(
        Text::tag("missed", Look::Tinted(Token::Red)).optional(),
        place,
        move |sketch, tag| {
            if tag.is_some() {
                sketch.line_behind_labels(from, to, Style::line(Token::Red, THIN).dashed());
            }
        },
    );
    Some(())
}

/// Draws a thin arrow from a write to each read that returned it, unless its client knew of that
/// write.
fn draw_sources(sketch: &mut Sketch, world: &World, timeline: &Timeline) {
    for read in world.record.calls.iter().filter(|call| !call.is_write()) {
        let Some((version, ended)) = read.answer().zip(read.ended()) else { continue };
        let Some(write) = world.record.write_of(read.request.key, version.value) else { continue };
        if (write.client != read.client || write.has_timed_out())
            && write.begun.at >= timeline.scale.from
        {
            let left = write.ended().unwrap_or(ended).min(read.begun.at).max(write.begun.at);
            let from = timeline.point(write.client, left);
            let to = timeline.point(read.client, read.begun.at).towards(from, sketch.space.tiny);
            let neck = to.towards(from, (sketch.em / 2.0).min(from.distance_to(to)));
            let style = Style::line(faded(subjects::hue(write.client)), THIN);
            sketch.line_behind_labels(from, neck, style);
            sketch.arrow(neck, to, style);
        }
    }
}

/// A bar, and its words above it. They stay within `room`, which ends at the client's next request.
fn draw_call(
    sketch: &mut Sketch,
    world: &World,
    call: &Call,
    bar: Area,
    room: std::ops::Range<f32>,
) {
    let is_wrong = world.record.verdicts.broken_by(call).is_some();
    let hue = if is_wrong { Token::Red } else { subjects::hue(call.client) };
    let look = if call.answer().is_some() { Look::Solid(hue) } else { Look::Ghost(hue) };
    sketch.rect(bar, bar.h, look.style());
    sketch.keep_clear(bar);
    if call.has_timed_out() {
        sketch.cross(
            sketch.disc_inside(bar.right_middle(), MARK_ARM * sketch.em),
            MARK_ARM * sketch.em,
        );
    }

    let text = wording(world, call).small();
    let text = if is_wrong { text.bold().ink(Token::Red) } else { text };
    let above = bar.moved(0.0, -(sketch.em / 2.0 + sketch.space.tiny));
    let rightwards = Place::starting_at(above.top_left()).within(room.end - bar.x);
    if world.settings.has_traffic {
        return sketch.label(text.optional(), rightwards);
    }
    let leftwards = Place::ending_at(above.top_right()).within(bar.right() - room.start);
    sketch.label(text, rightwards.or(leftwards).or(Place::below(bar)));
}

fn wording(world: &World, call: &Call) -> Text {
    let words = call.words();
    let is_exceptionally_local =
        call.request.operation == Operation::LocalRead && !world.settings.design().answers_alone();
    let full = if call.has_timed_out() {
        format!("{words}: no answer")
    } else if let Some(latency @ 1..) = call.latency() {
        format!("{words}, {}", milliseconds(latency))
    } else if world.record.overwritten.contains(&call.request.id) {
        format!("{words}: overwritten")
    } else if call.request.via != call.client {
        format!("{words} at {}", world.name(call.request.via))
    } else if is_exceptionally_local {
        format!("local {words}")
    } else {
        return Text::new(&words);
    };
    Text::new(&full).or(&words)
}

fn draw_axis(sketch: &mut Sketch, world: &World, scale: TimeScale, row: Area) {
    let mut cuts = world.record.cuts.iter();
    let latest_visible =
        cuts.rfind(|(begun, healed)| healed.unwrap_or(world.now) > scale.from.max(*begun));
    if let Some((begun, _)) = latest_visible {
        let start = scale.point(*begun, row).down(sketch.space.tiny);
        let word = Text::name("partition").small().ink(Token::Red);
        let room = sketch.area_of(&word, start.right(sketch.width_of(&word) / 2.0));
        // Keep the axis's numbers so far away that they do not read as part of this label.
        sketch.keep_clear(room.padded(-sketch.space.medium, 0.0));
        sketch.label(word, Place::inside(room));
    }
    if !world.record.calls.is_empty() {
        sketch.time_axis(scale);
    }
}
