//! The two panels in which time runs from left to right, starting when the tracked update began.
//!
//! The *history* shows who told whom, as one lane for each node (`lanes`) or as a tree (`tree`).
//! The *curve* counts the nodes that have heard the news.

use super::beliefs::{ALIVE, DEAD, Focus, RUMOUR, SUSPECT, focus};
use super::lanes;
use super::tree::{self, Wave};
use crate::World;
use crate::settings::Method;
use crate::trace::{MAX_HISTORY_SPAN, Situation};
use cluster::NodeId;
use draw::scene::Token;
use explainer::grouped;
use sim::{MS, Micros, SECOND};
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, MEDIUM};
use sketch::{
    Area, Em, FAULT_SHADE, Key, Path, Place, Point, Sketch, Style, Text, TimeScale, Track, WIRE,
    tint,
};

/// The room left of a plot, for names and numbers. The history and the curve have the same, so that
/// they share an axis.
pub const LABELS_WIDTH: Em = Em(2.4);
const LABELS_WIDTH_FOR_THOUSANDS: Em = Em(3.0);
/// The room at an end of a plot, for half of a node or of a moment on the axis.
const END_MARGIN: Em = Em(1.2);
const END_DOT_RADIUS_PX: f32 = 3.0;
/// How much is shown before the first change, where the wait for it is left out.
const LEAD_IN: Micros = 700 * MS;

pub struct Timeline {
    pub scale: TimeScale,
    /// The last moment that is drawn. It stops a while after the last change, so that the changes
    /// stay in view.
    pub now: Micros,
}

impl Timeline {
    /// The axis grows with time, so that its length does not reveal how long the spread will take.
    fn new(world: &World, plot: Area) -> Timeline {
        let tracked = &world.record.tracked;
        let trace = &world.record.trace;
        let is_about_member = focus(world) == Focus::Member;

        let run_on_after_last_change = if tracked.known_by_all.is_none() {
            MAX_HISTORY_SPAN / 2
        } else if is_about_member {
            2 * SECOND
        } else {
            300 * MS
        };
        let last_change = trace.updates.last().map_or(tracked.began, |update| update.at);
        let now = world.now.min(last_change + run_on_after_last_change);
        let shortest_axis = if is_about_member { 4 * SECOND } else { 2 * SECOND };
        let to = now.max(tracked.began + shortest_axis);

        let mut from = to.saturating_sub(MAX_HISTORY_SPAN).max(tracked.began);
        // With counters, nothing happens for a whole timeout, which would take most of the room.
        let skips_wait = world.settings.method == Method::Counters && is_about_member;
        if skips_wait && let Some(first_change) = trace.updates.get(0) {
            from = from.max(first_change.at.saturating_sub(LEAD_IN));
        }
        Timeline { scale: TimeScale { plot, from, to }, now }
    }

    fn draw_axis(&self, sketch: &mut Sketch, world: &World) {
        let TimeScale { plot, from, to } = self.scale;
        let began = world.record.tracked.began;
        sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
        sketch.time_axis(TimeScale { plot, from: from - began, to: to - began });
    }

    /// Shades every other round, and names the rounds in `names` if they are wide enough.
    fn shade_rounds(&self, sketch: &mut Sketch, world: &World, names: Area) {
        let TimeScale { plot, from, to } = self.scale;
        let began = world.record.tracked.began;
        let first_round = (from - began) / SECOND + 1;
        let last_round = (to - began).div_ceil(SECOND);
        for round in first_round..=last_round {
            let area =
                self.scale.during(began + (round - 1) * SECOND, began + round * SECOND, plot);
            if round % 2 == 1 {
                sketch.rect(area, 0.0, Style::filled(Token::Wash));
            }
            if !names.is_empty() {
                let room = area.in_row(names).padded(sketch.space.medium, 0.0);
                sketch.label(
                    Text::soft(&format!("round {round}")).or(&round.to_string()).optional(),
                    Place::inside(room),
                );
            }
        }
    }
}

/// The part of a panel in which time runs.
fn plot_in(sketch: &Sketch, world: &World, body: Area, has_labels: bool) -> Area {
    let left_margin = if !has_labels {
        END_MARGIN
    } else if world.count() < 1_000 {
        LABELS_WIDTH
    } else {
        LABELS_WIDTH_FOR_THOUSANDS
    };
    let (without_right_margin, _) = body.split_right(END_MARGIN * sketch.em);
    let (_, plot) = without_right_margin.split_left(left_margin * sketch.em);
    plot
}

/// Draws the history panel. `traced` is the node whose path through the tree is highlighted.
/// Returns the point of the decisive change, at which a note can point.
pub fn draw(
    sketch: &mut Sketch,
    world: &World,
    area: Area,
    has_axis: bool,
    waves: &[Wave],
    traced: Option<NodeId>,
) -> Point {
    let name = world.name(world.record.tracked.subject);
    let has_lanes = focus(world) == Focus::Member && lanes::fit(sketch, world, area);
    let heading = if has_lanes {
        Text::new(&format!("What each node thinks of {name}")).or(&format!("Views of {name}"))
    } else if matches!(focus(world), Focus::Member | Focus::Newcomer) {
        Text::new(&format!("Who told whom about {name}")).or("Who told whom")
    } else {
        Text::new("Who told whom, round by round").or("Who told whom")
    };

    // A tree needs the margin for labels only to line up with the curve, whose axis it then shares.
    let has_labels = has_lanes || !has_axis;

    // Spreading news has numbered rounds instead of a time axis.
    let has_axis = has_axis && focus(world) == Focus::Member;
    let [body, _axis, caption] =
        area.rows(0.0, [Track::rest(), sketch.lines(1).only_if(has_axis), sketch.lines(1)]);
    sketch.label(heading.bold().small(), Place::inside(caption));

    let mut timeline = Timeline::new(world, plot_in(sketch, world, body, has_labels));
    if has_axis {
        timeline.draw_axis(sketch, world);
    }
    if has_lanes {
        return lanes::draw(sketch, world, &timeline);
    }
    if focus(world) != Focus::Member {
        let (above, names) = timeline.scale.plot.split_bottom(LINE_HEIGHT * sketch.em);
        timeline.shade_rounds(sketch, world, names);
        timeline.scale.plot = above;
    }

    let mut end = body.top_left();
    for (index, wave) in waves.iter().enumerate() {
        let is_latest = index + 1 == waves.len();
        let traced = if is_latest { traced } else { None };
        end = tree::draw(sketch, world, timeline.scale, wave, traced);
    }
    end
}

/// One line of the curve panel.
struct CountCurve<'a> {
    count_at: &'a dyn Fn(Micros) -> usize,
    colour: Token,
    /// Follows the count in the legend: "12 say dead".
    verb: &'a str,
}

/// How many nodes know the news over time, and how many suspect the member.
pub fn draw_curve(sketch: &mut Sketch, world: &World, area: Area) {
    let tracked = &world.record.tracked;
    let updates = &world.record.trace.updates;
    let [legend, _, body, _axis] = area.rows(
        0.0,
        [sketch.lines(1), Track::fixed(sketch.em / 2.0), Track::rest(), sketch.lines(1)],
    );
    let has_labels = true;
    let timeline = Timeline::new(world, plot_in(sketch, world, body, has_labels));

    // Both counts come from the last entry at or before the moment, and 0 before the first.
    let knowing = |at: Micros| {
        let known = tracked.curve.partition_point(|(after, _)| tracked.began + after <= at);
        known.checked_sub(1).and_then(|last| tracked.curve.get(last)).map_or(0, |(_, count)| *count)
    };
    let suspecting = |at: Micros| {
        let known = updates.partition_point(|update| update.at <= at);
        known
            .checked_sub(1)
            .and_then(|last| updates.get(last))
            .map_or(0, |update| update.suspecting)
    };
    let (colour, verb) = match focus(world) {
        Focus::Member => (DEAD, "say dead"),
        Focus::Newcomer => (ALIVE, "informed"),
        _ => (RUMOUR, "informed"),
    };
    let mut curves = vec![CountCurve { count_at: &knowing, colour, verb }];
    if focus(world) != Focus::Member {
        timeline.shade_rounds(sketch, world, Area::default());
    } else if world.settings.method == Method::Swim {
        curves.insert(0, CountCurve { count_at: &suspecting, colour: SUSPECT, verb: "suspect" });
    }

    let plot = timeline.scale.plot;
    if let Situation::Pause(until) = world.record.trace.situation {
        sketch.rect(
            timeline.scale.during(0, until.min(world.now), plot),
            0.0,
            Style::filled(FAULT_SHADE),
        );
    }
    sketch.line(plot.top_left(), plot.top_right(), Style::line(Token::Soft, HAIRLINE).dashed());
    timeline.draw_axis(sketch, world);

    let all = tracked.audience.max(1);
    let mut keys = Vec::new();
    for CountCurve { count_at, colour, verb } in curves {
        draw_count(sketch, &timeline, &|at| count_at(at).min(all) as f32 / all as f32, colour);
        let words = format!("{} {verb}", grouped(count_at(world.now) as i64));
        keys.push(Key::words(Text::name(&words).small().ink(colour)));
    }
    sketch.legend(legend, keys);
    sketch.label(Text::soft(&grouped(all as i64)), Place::left_of(plot.top_left()));
    sketch.label(
        Text::soft("0").optional(),
        Place::left_of(plot.bottom_left().up(sketch.space.small)),
    );
}

/// A filled line of a share of the nodes, from 0 to 1.
fn draw_count(
    sketch: &mut Sketch,
    timeline: &Timeline,
    share_at: &dyn Fn(Micros) -> f32,
    colour: Token,
) {
    const SAMPLES: Micros = 200;
    let TimeScale { plot, from, to } = timeline.scale;
    let point =
        |at: Micros| Point::new(timeline.scale.x(at), plot.bottom() - plot.h * share_at(at));
    let moments = (0..SAMPLES).map(|sample| from + (to - from) * sample / SAMPLES);
    let line =
        Path::through(moments.filter(|at| *at < timeline.now).chain([timeline.now]).map(point));
    let end = point(timeline.now);
    let under = line.clone().line_to(Point { y: plot.bottom(), ..end }).line_to(plot.bottom_left());
    sketch.path(&under.close(), Style::filled(tint(colour)));
    sketch.path(&line, Style::line(colour, MEDIUM));
    sketch.circle(end, END_DOT_RADIUS_PX, Style::filled(colour));
}
