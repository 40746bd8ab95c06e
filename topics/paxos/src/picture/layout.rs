//! Where everything stands. The acceptors are between the proposers, unless a table needs that
//! side.

use crate::model::Config;
use sketch::sizes::PILL_HEIGHT;
use sketch::{Area, Em, Grid, Path, Point, Size, Sketch, Track};

const LARGEST_DISK: Em = Em(12.0);
const NARROWEST_LANE: Em = Em(7.0);
/// The room round a disk for the outlines of majorities.
pub const RIM: Em = Em(0.65);

#[derive(Clone, Copy, PartialEq)]
pub enum Flow {
    Across,
    Down,
    BesideTable,
}

/// The places of a proposer.
#[derive(Clone, Copy, Default)]
pub struct Seat {
    pub person: Area,
    pub paper: Area,
    /// For what it has given up.
    pub aside: Area,
    /// The room between it and the acceptors.
    pub lane: Area,
}

pub struct Layout {
    pub flow: Flow,
    pub note: Area,
    pub table: Area,
    pub titles: Area,
    pub verdicts: Area,
    disks: Grid,
    seats: [Seat; 3],
}

impl Layout {
    pub fn new(sketch: &Sketch, config: Config, has_table: bool) -> Layout {
        match sketch.size {
            _ if has_table => beside_table(sketch, config),
            Size::Phone => down(sketch, config),
            Size::Post if config.proposers > 2 => down(sketch, config),
            _ => across(sketch, config),
        }
    }

    pub fn seat(&self, proposer: u8) -> Seat {
        self.seats.get(usize::from(proposer)).copied().unwrap_or_default()
    }

    pub fn disk(&self, acceptor: u8) -> Area {
        self.disks.cell(acceptor.into())
    }

    pub fn cell(&self, column: Area, acceptor: u8) -> Area {
        column.in_row(self.disk(acceptor))
    }

    /// The wire of a request, or of an answer.
    pub fn wire(&self, proposer: u8, acceptor: u8, is_request: bool) -> Path {
        let paper = self.seat(proposer).paper;
        let disk = self.disk(acceptor);
        let share = f32::from(acceptor + 1) / (self.disks.rows * self.disks.columns + 1) as f32;
        let (near, far) = match (self.flow, proposer) {
            (Flow::Down, 1) => (paper.point(share, 0.0), disk.bottom_middle()),
            (Flow::Down, _) => (paper.point(share, 1.0), disk.top_middle()),
            (Flow::Across, 1) => (paper.point(0.0, share), disk.right_middle()),
            _ => (paper.point(1.0, share), disk.left_middle()),
        };
        let (from, to) = if is_request { (near, far) } else { (far, near) };
        if self.flow == Flow::Down {
            Path::at(from).sweep_upright_to(to)
        } else {
            Path::at(from).sweep_to(to)
        }
    }

    /// The part of a proposer's lane in front of an acceptor.
    pub fn dock(&self, proposer: u8, acceptor: u8) -> Area {
        let lane = self.seat(proposer).lane;
        let disk = self.disk(acceptor);
        if self.flow == Flow::Down {
            disk.in_row(lane)
        } else {
            lane.row(acceptor.into(), self.disks.rows)
        }
    }

    /// A point of a disk that the note's line reaches without crossing a proposer.
    pub fn note_target(&self, acceptor: u8) -> Option<Point> {
        let disk = self.disk(acceptor);
        let seat = self.seat(1);
        match self.flow {
            Flow::Down => [disk.point(0.06, 0.94), disk.point(0.96, 0.93)]
                .into_iter()
                .find(|it| it.x < seat.paper.x || it.x > seat.person.right()),
            _ => Some(disk.point(1.0, 0.25)),
        }
    }
}

fn across(sketch: &Sketch, config: Config) -> Layout {
    let stage = sketch.stage();
    let rim = RIM * sketch.em;
    let lane = Track::share(1.1).at_least(NARROWEST_LANE * sketch.em + 2.0 * rim);
    let [left, before, middle, after, right] =
        stage.columns(0.0, [Track::rest(), lane, Track::share(1.75), lane, Track::rest()]);
    let seat = |column: Area, lane| {
        let [person, paper, aside] =
            column.rows(sketch.space.small, [Track::rest(), Track::share(2.6), Track::rest()]);
        Seat { person, paper, aside, lane }
    };
    let note = after.union(right).row(0, 5).padded(sketch.space.small, 0.0);
    let first = if config.proposers > 2 { left.row(0, 2) } else { left.padded(0.0, note.h) };
    let seats = [
        seat(first, before),
        seat(right.padded(0.0, note.h), after.padded(0.0, note.h)),
        seat(left.row(1, 2), before),
    ];
    let disks = middle
        .padded(1.5 * rim, rim)
        .flattened_to(LARGEST_DISK * sketch.em * f32::from(config.acceptors));
    let disks = disks.grid(1, config.acceptors.into(), 2.0 * rim);
    Layout {
        flow: Flow::Across,
        note,
        table: middle,
        titles: left.union(before).row(0, 8),
        verdicts: note.in_row(stage.row(7, 8)),
        disks,
        seats,
    }
}

fn down(sketch: &Sketch, config: Config) -> Layout {
    let rim = RIM * sketch.em;
    let pill = PILL_HEIGHT * sketch.em;
    let lane = Track::share(1.4).at_least(pill + sketch.space.small + rim);
    let upper_lane =
        lane.at_least(f32::from(config.proposers - 1) * (pill + sketch.space.small) + rim);
    let [body, note] = sketch.stage().rows(sketch.em, [Track::rest(), sketch.note_row(2)]);
    let [top, before, middle, after, bottom] =
        body.rows(0.0, [Track::rest(), upper_lane, Track::share(3.2), lane, Track::rest()]);
    let part = |row: Area, from, to| Area::between(row.point(from, 0.0), row.point(to, 1.0));
    let upper = |start, paper, end, aside| Seat {
        person: part(top, start, paper).moved(-sketch.space.small, 0.0),
        paper: part(top, paper, end),
        aside,
        lane: before,
    };
    let first = if config.proposers > 2 {
        upper(0.0, 0.2, 0.48, Area::default())
    } else {
        upper(0.03, 0.26, 0.6, part(top, 0.7, 1.0))
    };
    let second = Seat {
        person: part(bottom, 0.75, 0.95),
        paper: part(bottom, 0.4, 0.74),
        aside: part(bottom, 0.07, 0.35),
        lane: after,
    };
    let seats = [first, second, upper(0.53, 0.72, 1.0, Area::default())];
    let disks = middle.inset(rim).grid(config.acceptors.into(), 1, 2.0 * rim);
    Layout {
        flow: Flow::Down,
        note,
        table: middle,
        titles: Area::default(),
        verdicts: Area::default(),
        disks,
        seats,
    }
}

fn beside_table(sketch: &Sketch, config: Config) -> Layout {
    let pills = Track::fixed(PILL_HEIGHT * sketch.em);
    let [note, rest] =
        sketch.stage().rows(sketch.space.medium, [sketch.note_row(2), Track::rest()]);
    let [titles, body, verdicts] = rest.rows(sketch.space.small, [pills, Track::rest(), pills]);
    let lane = Track::share(2.0).at_least(NARROWEST_LANE * sketch.em);
    let [left, lane, disks, table] = body.columns(
        sketch.space.tiny,
        [Track::share(1.6), lane, Track::share(0.8), Track::share(4.4)],
    );
    let seats = [0, 1, 2].map(|index| {
        let cell = left.row(index, config.proposers.into()).padded(0.0, sketch.space.medium);
        let [person, paper] = cell.rows(sketch.space.small, [Track::rest(), Track::share(2.0)]);
        Seat { person, paper, aside: Area::default(), lane }
    });
    let disks = disks.grid(1, config.acceptors.into(), sketch.space.tiny);
    Layout { flow: Flow::BesideTable, note, table, titles, verdicts, disks, seats }
}
