//! What the six pictures share: places, parts, streams of requests and the note.

use crate::world::World;
use designer::model::{Health, MachineState, PartFigures};
use designer::workbench::part_subject;
use draw::scene::Token;
use explainer::words::number;
use sim::{Micros, SECOND};
use sketch::sizes::{DOT_RADIUS, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, faded, tint};

const NARROWEST_STREAM: Em = Em(0.6);
const STREAM_GROWTH: Em = Em(1.5);
/// The distance between two dots of a stream at its full strength.
const DOT_STEP: Em = Em(0.55);
/// Where successive dots travel, as shares of the way from a stream's middle to its banks.
const LANES: [f32; 5] = [0.0, 0.9, -0.6, 0.5, -1.0];
const CROSSING_TIME: Micros = 2 * SECOND;
pub const BEND: Em = Em(2.4);

/// The left, top, right and bottom edge of a thing, in per cent of the picture.
pub type Edges = [u8; 4];

/// What the note points at: the result of the fault, or the thing that the reader has to mend.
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
    pub note: Option<Note>,
}

impl Replay<'_> {
    pub fn place(&self, edges: Edges) -> Area {
        within(self.area, edges)
    }

    pub fn figures(&self, name: &str) -> PartFigures {
        self.world.recent(name).unwrap_or_default()
    }

    pub fn is(&self, name: &str, health: Health) -> bool {
        self.world.machines(name).iter().all(|it| it.health == health)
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
        for (machine, rack) in
            machines.iter().zip(area.grid(columns, rows, sketch.space.tiny).cells())
        {
            sketch.server(rack, machine_look(machine, Look::Plain));
        }
    }

    /// How many of `drawn` clients stand for the requests that failed in the last second.
    pub fn failing(&self, name: &str, drawn: usize) -> usize {
        let figures = self.figures(name);
        (share(figures.refused, figures.refused + figures.answered) * drawn as f32).round() as usize
    }

    /// A row of clients. Those whose requests fail are pale, and have a cross.
    pub fn crowd(&self, sketch: &mut Sketch, area: Area, name: &str, colour: Token) {
        const PEOPLE: usize = 5;
        self.part(sketch, area, name);
        let served = PEOPLE.saturating_sub(self.failing(name, PEOPLE));
        for index in 0..PEOPLE {
            let place = area.column(index, PEOPLE).fitted(1.0);
            sketch.person(
                place.middle(),
                place.h,
                if index < served { colour.into() } else { faded(colour) },
            );
            if index >= served {
                sketch.failure_badge(place.point(0.72, 0.75), place.h / 4.0);
            }
        }
    }

    /// Requests on their way. The stream gets wider and denser with its strength, from 0 to 1.
    pub fn stream(&self, sketch: &mut Sketch, route: &Path, strength: f32, colour: Token) {
        if strength <= 0.0 {
            return sketch.path(route, Style::line(faded(Token::Soft), MEDIUM).dashed());
        }
        let growth = STREAM_GROWTH * sketch.em * strength;
        sketch.path(route, Style::line(tint(colour), NARROWEST_STREAM * sketch.em + growth));
        let [start, middle, end] = [0.0, 0.5, 1.0].map(|share| route.point_at(share));
        let length = start.distance_to(middle) + middle.distance_to(end);
        let count = (length * strength / (DOT_STEP * sketch.em)).ceil() as usize;
        let phase = share(self.at % CROSSING_TIME, CROSSING_TIME);
        for (dot, lane) in (0..count).zip(LANES.iter().cycle()) {
            let done = ((dot as f32 + 0.5) / count as f32 + phase).fract() * 0.99;
            let at = route.point_at(done);
            let across = at.turn_to(route.point_at(done + 0.01)) + 0.25;
            sketch.circle(
                at.on_circle(lane * growth / 2.5, across),
                DOT_RADIUS * sketch.em,
                Style::filled(colour),
            );
        }
    }

    pub fn note(&self, sketch: &mut Sketch, band: Area, words: &str, target: Option<Point>) {
        match target {
            _ if self.note.is_none() => {}
            Some(target) => sketch.note(band, Text::note(words), target),
            None => sketch.label(Text::note(words), Place::inside(band)),
        }
    }
}

pub fn within(area: Area, edges: Edges) -> Area {
    let [left, top, right, bottom] = edges.map(|percent| f32::from(percent) / 100.0);
    Area::between(area.point(left, top), area.point(right, bottom))
}

/// From 0 to 1.
pub fn share(some: u64, all: u64) -> f32 {
    some.min(all) as f32 / all.max(1) as f32
}

pub fn machine_look(machine: &MachineState, running: Look) -> Look {
    if machine.health == Health::Crashed { Look::Down } else { running }
}

/// Such as “250 misses a second”, or without the unit where room is short.
pub fn rate(count: u64, what: &str, colour: Token) -> Text {
    let words = format!("{} {what}", number(count));
    Text::name(&format!("{words} a second")).or(&words).small().ink(colour)
}
