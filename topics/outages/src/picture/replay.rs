//! What the six pictures share: layout in per cent, machines, clients, streams of requests, and the
//! note, which is one sentence with a line to what it describes.
//!
//! A *part* is a component of the incident's design, such as `"database"`, and is found by its
//! name.

use crate::world::World;
use designer::model::{Health, MachineState, PartFigures};
use designer::workbench::part_subject;
use draw::scene::Token;
use explainer::words::number;
use sim::{Micros, SECOND};
use sketch::sizes::{DOT_RADIUS, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, faded, tint};

const MIN_STREAM_WIDTH: Em = Em(0.6);
/// How much wider a stream is at its full strength.
const STREAM_GROWTH: Em = Em(1.5);
/// The distance between two dots of a stream at its full strength.
const DOT_STEP: Em = Em(0.55);
/// How far successive dots are from a stream's centre line, from -1 on one side to 1 on the other.
const LANES: [f32; 5] = [0.0, 0.9, -0.6, 0.5, -1.0];
/// How long a dot takes from one end of a stream to the other.
const CROSSING_TIME: Micros = 2 * SECOND;
/// The radius of a stream's corners.
pub const BEND: Em = Em(2.4);

/// The left, top, right and bottom edge of a rectangle, in per cent of the picture or of another
/// area around it.
pub type Edges = [u8; 4];

/// What the note points at: the result of the fault, or what a lesson asks the reader to fix.
#[derive(Clone, Copy, PartialEq)]
pub enum Note {
    Result,
    Task,
}

/// One moment of an incident, and the area of its picture.
pub struct Replay<'a> {
    pub world: &'a World,
    pub at: Micros,
    pub area: Area,
    /// `None` if the reader has hidden the note.
    pub note: Option<Note>,
}

impl Replay<'_> {
    pub fn place(&self, edges: Edges) -> Area {
        within(self.area, edges)
    }

    /// A part's statistics of the last second. They are all 0 if there are none.
    pub fn figures(&self, name: &str) -> PartFigures {
        self.world.recent(name).unwrap_or_default()
    }

    /// How many of a part's machines have not crashed.
    pub fn running(&self, name: &str) -> u64 {
        let machines = self.world.machines(name);
        machines.iter().filter(|machine| machine.health != Health::Crashed).count() as u64
    }

    /// Whether all machines of a part have this health.
    pub fn is(&self, name: &str, health: Health) -> bool {
        self.world.machines(name).iter().all(|machine| machine.health == health)
    }

    /// The look of a part, which is `running` unless all its machines have crashed.
    pub fn look(&self, name: &str, running: Look) -> Look {
        if self.is(name, Health::Crashed) { Look::Down } else { running }
    }

    /// Lets the reader point at a part of the design.
    pub fn part(&self, sketch: &mut Sketch, area: Area, name: &str) {
        if let Some(part) = self.world.run.design().find(name) {
            sketch.hit_area(area, part_subject(part), name);
        }
    }

    /// The machines of a part, along the longer side of an area.
    pub fn racks(&self, sketch: &mut Sketch, area: Area, name: &str) {
        self.part(sketch, area, name);
        let machines = self.world.machines(name);
        let (columns, rows) =
            if area.w > area.h { (machines.len(), 1) } else { (1, machines.len()) };
        let grid = area.grid(columns, rows, sketch.space.tiny);
        for (machine, rack) in machines.iter().zip(grid.cells()) {
            sketch.server(rack, machine_look(machine, Look::Plain));
        }
    }

    /// How many of `drawn` clients to show as failing, by the share of their requests that failed
    /// in the last second.
    pub fn failing(&self, name: &str, drawn: usize) -> usize {
        let figures = self.figures(name);
        let failed_share = share(figures.refused, figures.refused + figures.answered);
        (failed_share * drawn as f32).round() as usize
    }

    /// A row of clients. Those whose requests fail are pale, and have a cross.
    pub fn crowd(&self, sketch: &mut Sketch, area: Area, name: &str, colour: Token) {
        const PEOPLE: usize = 5;
        self.part(sketch, area, name);
        let served = PEOPLE.saturating_sub(self.failing(name, PEOPLE));
        for index in 0..PEOPLE {
            let place = area.column(index, PEOPLE).fitted(1.0);
            if index < served {
                sketch.person(place.middle(), place.h, colour);
            } else {
                sketch.person(place.middle(), place.h, faded(colour));
                sketch.failure_badge(place.point(0.72, 0.75), place.h / 4.0);
            }
        }
    }

    /// Requests on their way, as a band with moving dots. It gets wider and denser with its
    /// strength, from 0 to 1. An idle route is a dashed line.
    pub fn stream(&self, sketch: &mut Sketch, route: &Path, strength: f32, colour: Token) {
        if strength <= 0.0 {
            return sketch.path(route, Style::line(faded(Token::Soft), MEDIUM).dashed());
        }

        let extra_width = STREAM_GROWTH * sketch.em * strength;
        sketch.path(route, Style::line(tint(colour), MIN_STREAM_WIDTH * sketch.em + extra_width));

        let middle = route.point_at(0.5);
        let rough_length =
            route.point_at(0.0).distance_to(middle) + middle.distance_to(route.point_at(1.0));
        let dots = (rough_length * strength / (DOT_STEP * sketch.em)).ceil() as usize;
        let phase = share(self.at % CROSSING_TIME, CROSSING_TIME);

        for (dot, lane) in (0..dots).zip(LANES.iter().cycle()) {
            // A dot stops short of the end, so that a point just ahead gives the route's direction.
            let progress = ((dot as f32 + 0.5) / dots as f32 + phase).fract() * 0.99;
            let on_route = route.point_at(progress);
            let direction = on_route.turn_to(route.point_at(progress + 0.01));

            // Angles are in turns, so this is a right angle to the route.
            let sideways = direction + 0.25;
            let centre = on_route.on_circle(lane * extra_width / 2.5, sideways);
            sketch.circle(centre, DOT_RADIUS * sketch.em, Style::filled(colour));
        }
    }

    /// Writes the note in `band`, with a line to its target if it has one, unless it is hidden.
    pub fn note(&self, sketch: &mut Sketch, band: Area, text: &str, target: Option<Point>) {
        if self.note.is_none() {
            return;
        }
        match target {
            Some(target) => sketch.note(band, Text::note(text), target),
            None => sketch.label(Text::note(text), Place::inside(band)),
        }
    }
}

/// The rectangle with these edges, in per cent of `area`.
pub fn within(area: Area, edges: Edges) -> Area {
    let [left, top, right, bottom] = edges.map(|percent| f32::from(percent) / 100.0);
    Area::between(area.point(left, top), area.point(right, bottom))
}

/// `part / whole`, limited to 1. It is 0 if the whole is 0.
pub fn share(part: u64, whole: u64) -> f32 {
    part.min(whole) as f32 / whole.max(1) as f32
}

pub fn machine_look(machine: &MachineState, running: Look) -> Look {
    if machine.health == Health::Crashed { Look::Down } else { running }
}

/// Such as “250 misses a second”, or without the unit where room is short.
pub fn rate(count: u64, what: &str, colour: Token) -> Text {
    let short = format!("{} {what}", number(count));
    Text::name(&format!("{short} a second")).or(&short).small().ink(colour)
}
