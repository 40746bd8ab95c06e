//! The geometry of the space-time diagram, which drawing and dragging share.
//!
//! From the top: a note, a horizontal line (*lane*) for each machine, the axis of true time, and
//! two optional *strips*: the graph of the clocks' errors, and the events sorted by timestamp.
//! A *sparse* diagram is one that leaves details out (see `Detail`), and so has larger events.

use super::Extra;
use crate::model::{Event, Kind, Lane, Machine, Mark, Ms};
use crate::world::World;
use explainer::View;
use sketch::{Area, Em, Place, Point, Size, Sketch, Track};

/// The note has two lines in a narrower picture.
const MIN_WIDTH_WITH_ONE_LINE: Em = Em(54.0);
const MIN_PLOT_HEIGHT: Em = Em(10.0);
const MIN_LANE_HEIGHT: Em = Em(3.8);
/// If the lanes are this high, a note about the lowest one stands under it.
const MIN_LANE_HEIGHT_OVER_NOTE: Em = Em(6.5);
const AXIS_HEIGHT: Em = Em(1.5);
const MIN_ERROR_STRIP_HEIGHT: Em = Em(4.1);
const MIN_SORTED_STRIP_HEIGHT: Em = Em(3.8);
const MIN_EVENT_RADIUS: Em = Em(0.83);
const MAX_EVENT_RADIUS: Em = Em(1.45);
/// An event's radius is at most this share of a lane's height, and this many milliseconds.
const RADIUS_SHARE: f32 = 0.15;
const RADIUS_MS: f32 = 3.0;
const SPARSE_RADIUS_MS: f32 = 6.5;
/// In a sparse diagram, an event's radius is this share of the time to the nearest event on its
/// line.
const RADIUS_OF_GAP: f32 = 0.35;
/// The room that a timestamp needs beyond its event.
const STAMP_ROOM: Em = Em(1.8);
const SPARSE_STAMP_ROOM: Em = Em(3.0);

/// The room around the lines.
struct Margins {
    /// For the machines' clocks.
    left: Em,
    /// For the replicas of `x`, if there are writes.
    replicas: Em,
    /// The most above the first line and below the last.
    ends: Em,
}

const PHONE: Margins = Margins { left: Em(3.1), replicas: Em(3.5), ends: Em(3.0) };
const SPARSE_PHONE: Margins = Margins { left: Em(4.0), replicas: Em(4.2), ..PHONE };
const WIDE: Margins = Margins { left: Em(6.3), replicas: Em(5.3), ends: Em(5.8) };

/// What the diagram spells out. Only the full one has an axis of true time.
#[derive(Clone, Copy, PartialEq)]
pub enum Detail {
    Full,
    /// Events without timestamps.
    Order,
    Stamps,
    /// Writes with their timestamps. Other events are dots.
    Writes,
    /// Only the clocks, beside the graph of their errors.
    Clocks,
}

impl Detail {
    fn of(view: &View) -> Detail {
        let choices = [
            (Extra::OnlyOrder, Detail::Order),
            (Extra::OnlyStamps, Detail::Stamps),
            (Extra::OnlyWrites, Detail::Writes),
            (Extra::OnlyClocks, Detail::Clocks),
        ];
        let mut chosen = choices.into_iter().filter(|(part, _)| view.parts.has(*part));
        match (chosen.next(), chosen.next()) {
            (Some((_, only)), None) => only,
            _ => Detail::Full,
        }
    }
}

/// A side of a line.
#[derive(Clone, Copy, PartialEq)]
pub enum Side {
    Above,
    Below,
}

impl Side {
    pub fn opposite(self) -> Side {
        if self == Side::Above { Side::Below } else { Side::Above }
    }

    pub fn of(self, thing: Area) -> Place {
        if self == Side::Above { Place::above(thing) } else { Place::below(thing) }
    }

    pub fn away_from(self, point: Point, pixels: f32) -> Point {
        if self == Side::Above { point.up(pixels) } else { point.down(pixels) }
    }
}

#[derive(Clone, Copy)]
pub struct Layout {
    pub detail: Detail,
    pub note: Area,
    /// The place of a note about the lowest line. It is empty in a low picture.
    pub note_below: Area,
    /// The lines of the machines, with the time server's under them.
    pub plot: Area,
    /// Left of the plot, for the machines' clocks and the titles of the strips.
    pub headers: Area,
    pub axis: Area,
    /// A strip that is not shown is empty.
    pub errors: Area,
    pub sorted: Area,
    /// The room right of the plot, for the replicas of `x` or the clocks.
    pub replicas: Area,
    /// The radius of an event.
    pub radius: f32,
    pub span: Ms,
    /// The room above the first line and below the last, and the distance between two lines.
    margin: f32,
    spacing: f32,
    machines: usize,
    lanes: usize,
}

/// The shortest time between two events of one machine.
fn closest_gap(world: &World) -> Ms {
    let events = &world.run.events;
    let gap_after = |event: &Event| {
        let next =
            events.iter().find(|next| next.machine == event.machine && next.at > event.at)?;
        Some(next.at - event.at)
    };
    events.iter().filter_map(gap_after).fold(world.span(), Ms::min)
}

/// The radius of an event: as large as the lanes' height and the time between events allow.
fn event_radius(world: &World, detail: Detail, plot: Area, lane_height: f32, em: f32) -> f32 {
    let widest_ms = if detail == Detail::Full {
        RADIUS_MS
    } else if world.plan.machines() <= 2 {
        SPARSE_RADIUS_MS
    } else {
        (RADIUS_OF_GAP * closest_gap(world) as f32).max(RADIUS_MS)
    };
    let radius = (RADIUS_SHARE * lane_height).min(widest_ms * plot.w / world.span() as f32);
    radius.min(MAX_EVENT_RADIUS * em).max(MIN_EVENT_RADIUS * em)
}

impl Layout {
    pub fn new(world: &World, view: &View) -> Layout {
        let sketch = Sketch::new(view);
        let em = sketch.em;
        let scheme = world.run.rules.scheme;
        let machines = usize::from(world.plan.machines());
        let has_time_server = !world.run.exchanges.is_empty();
        let lanes = if has_time_server { machines + 1 } else { machines };
        let detail = Detail::of(view);
        let margins = match sketch.size {
            Size::Phone if !matches!(detail, Detail::Full | Detail::Order) => SPARSE_PHONE,
            Size::Phone => PHONE,
            _ => WIDE,
        };

        let is_full = detail == Detail::Full;
        let note_row =
            sketch.note_row(if view.width >= MIN_WIDTH_WITH_ONE_LINE * em { 1 } else { 2 });
        let strip = |part: Extra, weight: f32, least: Em| {
            Track::share(weight).at_least(least * em).optional().only_if(view.parts.has(part))
        };
        let [note, diagram, axis, errors, sorted] = sketch.stage().rows(
            sketch.space.tiny,
            [
                note_row,
                Track::share(8.0)
                    .at_least((MIN_LANE_HEIGHT * em * lanes as f32).max(MIN_PLOT_HEIGHT * em)),
                Track::fixed(AXIS_HEIGHT * em).only_if(is_full),
                strip(Extra::Errors, 2.8, MIN_ERROR_STRIP_HEIGHT)
                    .only_if(scheme.reads_wall_clock()),
                strip(Extra::Sorted, 2.0, MIN_SORTED_STRIP_HEIGHT).only_if(scheme.sorts_events()),
            ],
        );

        // A second place for the note goes under the lines, if they stay high enough.
        let lowest_lane = if is_full { MIN_LANE_HEIGHT_OVER_NOTE } else { MIN_LANE_HEIGHT };
        let lines = Track::rest().at_least(lowest_lane * em * lanes as f32);
        let has_room = if is_full {
            sketch.size != Size::Phone
        } else {
            detail != Detail::Clocks && !view.parts.has(Extra::Cones)
        };
        let has_note_below = lanes > 1 && !has_time_server && has_room;
        let [lines, note_below] =
            diagram.rows(sketch.space.small, [lines, note_row.optional().only_if(has_note_below)]);
        let right = if detail == Detail::Clocks {
            margins.left * em + em + sketch.space.medium
        } else if world.plan.has(Kind::is_write) {
            margins.replicas * em
        } else {
            em
        };
        let [headers, plot, replicas] = lines
            .columns(0.0, [Track::fixed(margins.left * em), Track::rest(), Track::fixed(right)]);

        let span = world.span();
        let lane = plot.h / lanes as f32;
        let radius = event_radius(world, detail, plot, lane, em);
        let margin = if detail == Detail::Order || is_full {
            (lane / 2.0).min(margins.ends * em).max(radius + STAMP_ROOM * em).min(plot.h / 2.0)
        } else {
            (radius + SPARSE_STAMP_ROOM * em).min(plot.h / 2.0)
        };
        let spacing = (plot.h - 2.0 * margin) / (lanes - 1).max(1) as f32;
        let [axis, errors, sorted] = [axis, errors, sorted].map(|row| plot.in_row(row));
        Layout {
            detail,
            note,
            note_below: note_below.moved(0.0, -sketch.space.small),
            plot,
            headers,
            axis,
            errors,
            sorted,
            replicas,
            radius,
            margin,
            spacing,
            span,
            machines,
            lanes,
        }
    }

    pub fn x(&self, true_time: f32) -> f32 {
        self.plot.x + self.plot.w * (true_time / self.span as f32).clamp(0.0, 1.0)
    }

    pub fn time_at(&self, x: f32) -> Ms {
        let share = ((x - self.plot.x) / self.plot.w.max(1.0)).clamp(0.0, 1.0);
        (share * self.span as f32).round() as Ms
    }

    pub fn row(&self, lane: Lane) -> Area {
        let index = match lane {
            Lane::Machine(machine) => usize::from(machine),
            Lane::TimeServer => self.machines,
        };
        let y = self.plot.y + self.margin + index as f32 * self.spacing;
        Area::around(
            Point { y, ..self.plot.middle() },
            self.plot.w,
            self.plot.h / self.lanes as f32,
        )
    }

    pub fn y(&self, machine: Machine) -> f32 {
        self.row(Lane::Machine(machine)).middle().y
    }

    pub fn point(&self, machine: Machine, true_time: Ms) -> Point {
        self.point_on(Lane::Machine(machine), true_time)
    }

    pub fn point_on(&self, lane: Lane, true_time: Ms) -> Point {
        Point::new(self.x(true_time as f32), self.row(lane).middle().y)
    }

    pub fn machine_nearest(&self, y: f32) -> Machine {
        let row = ((y - self.y(0)) / self.spacing.max(1.0)).round();
        (row as usize).min(self.machines - 1) as Machine
    }

    /// The side of a line on which the fewest messages run.
    pub fn outer_side(&self, machine: Machine) -> Side {
        if machine > 0 && usize::from(machine) + 1 == self.lanes {
            Side::Below
        } else {
            Side::Above
        }
    }

    /// Where an event is drawn. Until it happens, it is drawn where its message arrives, so as
    /// not to give away how long the message will be held back.
    pub fn event_point(&self, event: &Event, now: f32) -> Point {
        self.point(event.machine, if now >= event.at as f32 { event.at } else { event.arrived })
    }

    pub fn mark_point(&self, world: &World, mark: &Mark, now: f32) -> Point {
        match world.run.event(mark.id) {
            Some(event) => self.event_point(event, now),
            None => self.point_on(mark.lane(), mark.at),
        }
    }

    pub fn is_dot(&self, event: &Event) -> bool {
        self.detail == Detail::Writes && event.value.is_none()
    }

    pub fn radius_of(&self, event: &Event) -> f32 {
        if self.is_dot(event) { self.radius / 3.0 } else { self.radius }
    }

    pub fn disc(&self, centre: Point) -> Area {
        Area::of_disc(centre, self.radius)
    }
}
