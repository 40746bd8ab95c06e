//! Divides the picture into areas for the proposers, the acceptors, the messages and the note.
//!
//! ```text
//! Horizontal                Vertical       BesideTable
//!
//! P1 | lane | A | note      P1   (P3)      note
//!    |      | B | lane P2     lane                       header
//! P3 |      | C |           A   B   C      P1 | lane | A | table
//!                             lane         P2 |      | B |
//!                                P2        P3 |      | C |
//!                             note                       footer
//! ```
//!
//! A *lane* is the room between a proposer and the acceptors, in which its messages travel or wait.
//! `Area::point(x, y)` takes shares of the area's width and height.

use crate::model::{AcceptorId, Config, ProposerId};
use sketch::sizes::PILL_HEIGHT;
use sketch::{Area, Em, Grid, Path, Point, Size, Sketch, Track};

const MAX_DISK_HEIGHT: Em = Em(12.0);
const MIN_LANE_WIDTH: Em = Em(7.0);
/// The room round a disk for the outlines of quorums.
pub const DISK_MARGIN: Em = Em(0.65);
/// P2, which faces the other proposers across the acceptors unless there is a table.
pub const OPPOSITE_PROPOSER: ProposerId = 1;

#[derive(Clone, Copy, PartialEq)]
pub enum Arrangement {
    /// The proposers are left and right of a column of acceptors.
    Horizontal,
    /// The proposers are above and below a row of acceptors. For narrow pictures.
    Vertical,
    /// All proposers are on the left, and a table is on the right.
    BesideTable,
}

/// The areas that belong to one proposer.
#[derive(Clone, Copy, Default)]
pub struct ProposerAreas {
    pub person: Area,
    /// For its ballot paper, or a buyer's ticket.
    pub paper: Area,
    /// For the ballots or the value that it has given up. It is empty if there is no room.
    pub discarded: Area,
    pub lane: Area,
}

pub struct Layout {
    pub arrangement: Arrangement,
    pub note: Area,
    pub table: Area,
    /// For the titles of a table's columns. Without a table, for the caption of P1's quorum.
    pub header: Area,
    /// For the results under a table's columns. Without a table, for the caption of P2's quorum.
    pub footer: Area,
    disks: Grid,
    proposers: [ProposerAreas; 3],
}

impl Layout {
    pub fn new(sketch: &Sketch, config: Config, has_table: bool) -> Layout {
        if has_table {
            return beside_table(sketch, config);
        }
        match sketch.size {
            Size::Phone => vertical(sketch, config),
            Size::Post if config.proposers > 2 => vertical(sketch, config),
            _ => horizontal(sketch, config),
        }
    }

    pub fn proposer(&self, id: ProposerId) -> ProposerAreas {
        self.proposers.get(usize::from(id)).copied().unwrap_or_default()
    }

    pub fn disk(&self, acceptor: AcceptorId) -> Area {
        self.disks.cell(acceptor.into())
    }

    /// An acceptor's cell in a column of the table.
    pub fn cell(&self, column: Area, acceptor: AcceptorId) -> Area {
        column.in_row(self.disk(acceptor))
    }

    /// The path from a proposer to an acceptor.
    pub fn request_wire(&self, proposer: ProposerId, acceptor: AcceptorId) -> Path {
        let (at_proposer, at_acceptor) = self.wire_ends(proposer, acceptor);
        self.curve(at_proposer, at_acceptor)
    }

    /// The path from an acceptor back to a proposer.
    pub fn answer_wire(&self, proposer: ProposerId, acceptor: AcceptorId) -> Path {
        let (at_proposer, at_acceptor) = self.wire_ends(proposer, acceptor);
        self.curve(at_acceptor, at_proposer)
    }

    /// Where a wire meets the proposer's paper, and the acceptor's disk.
    fn wire_ends(&self, proposer: ProposerId, acceptor: AcceptorId) -> (Point, Point) {
        let paper = self.proposer(proposer).paper;
        let disk = self.disk(acceptor);
        // The wires are spread evenly along the paper's edge.
        let acceptors = self.disks.rows * self.disks.columns;
        let share = f32::from(acceptor + 1) / (acceptors + 1) as f32;
        match (self.arrangement, proposer) {
            (Arrangement::Vertical, OPPOSITE_PROPOSER) => {
                (paper.point(share, 0.0), disk.bottom_middle())
            }
            (Arrangement::Vertical, _) => (paper.point(share, 1.0), disk.top_middle()),
            (Arrangement::Horizontal, OPPOSITE_PROPOSER) => {
                (paper.point(0.0, share), disk.right_middle())
            }
            _ => (paper.point(1.0, share), disk.left_middle()),
        }
    }

    fn curve(&self, from: Point, to: Point) -> Path {
        if self.arrangement == Arrangement::Vertical {
            Path::at(from).sweep_upright_to(to)
        } else {
            Path::at(from).sweep_to(to)
        }
    }

    /// The part of a proposer's lane in front of an acceptor, where held messages wait.
    pub fn queue(&self, proposer: ProposerId, acceptor: AcceptorId) -> Area {
        let lane = self.proposer(proposer).lane;
        if self.arrangement == Arrangement::Vertical {
            self.disk(acceptor).in_row(lane)
        } else {
            lane.row(acceptor.into(), self.disks.rows)
        }
    }

    /// A point of a disk that the note's line reaches without crossing a proposer.
    pub fn note_target(&self, acceptor: AcceptorId) -> Option<Point> {
        let disk = self.disk(acceptor);
        if self.arrangement != Arrangement::Vertical {
            return Some(disk.point(1.0, 0.25));
        }
        // The line comes from below, and has to pass P2 on its left or its right.
        let obstacle = self.proposer(OPPOSITE_PROPOSER);
        let bottom_corners = [disk.point(0.06, 0.94), disk.point(0.96, 0.93)];
        bottom_corners
            .into_iter()
            .find(|corner| corner.x < obstacle.paper.x || corner.x > obstacle.person.right())
    }
}

fn horizontal(sketch: &Sketch, config: Config) -> Layout {
    let stage = sketch.stage();
    let margin = DISK_MARGIN * sketch.em;
    let lane = Track::share(1.1).at_least(MIN_LANE_WIDTH * sketch.em + 2.0 * margin);
    let [left, left_lane, middle, right_lane, right] =
        stage.columns(0.0, [Track::rest(), lane, Track::share(1.75), lane, Track::rest()]);
    let note = right_lane.union(right).row(0, 5).padded(sketch.space.small, 0.0);

    let proposer_in = |column: Area, lane| {
        let [person, paper, discarded] =
            column.rows(sketch.space.small, [Track::rest(), Track::share(2.6), Track::rest()]);
        ProposerAreas { person, paper, discarded, lane }
    };
    // A third proposer takes the lower half of P1's column.
    let first_column = if config.proposers > 2 { left.row(0, 2) } else { left.padded(0.0, note.h) };
    let proposers = [
        proposer_in(first_column, left_lane),
        proposer_in(right.padded(0.0, note.h), right_lane.padded(0.0, note.h)),
        proposer_in(left.row(1, 2), left_lane),
    ];

    let max_height = MAX_DISK_HEIGHT * sketch.em * f32::from(config.acceptors);
    let all_disks = middle.padded(1.5 * margin, margin).flattened_to(max_height);
    Layout {
        arrangement: Arrangement::Horizontal,
        note,
        table: middle,
        header: left.union(left_lane).row(0, 8),
        footer: note.in_row(stage.row(7, 8)),
        disks: all_disks.grid(1, config.acceptors.into(), 2.0 * margin),
        proposers,
    }
}

fn vertical(sketch: &Sketch, config: Config) -> Layout {
    // A lane needs room for one waiting message of each proposer on its side.
    let margin = DISK_MARGIN * sketch.em;
    let message_height = PILL_HEIGHT * sketch.em + sketch.space.small;
    let lower_track = Track::share(1.4).at_least(message_height + margin);
    let upper_track =
        lower_track.at_least(f32::from(config.proposers - 1) * message_height + margin);
    let [body, note] = sketch.stage().rows(sketch.em, [Track::rest(), sketch.note_row(2)]);
    let [top, upper_lane, middle, lower_lane, bottom] =
        body.rows(0.0, [Track::rest(), upper_track, Track::share(3.2), lower_track, Track::rest()]);

    // The numbers below are positions in a row, as shares of its width.
    let slice = |row: Area, from, to| Area::between(row.point(from, 0.0), row.point(to, 1.0));
    let upper_proposer = |person_from, paper_from, paper_to| ProposerAreas {
        person: slice(top, person_from, paper_from).moved(-sketch.space.small, 0.0),
        paper: slice(top, paper_from, paper_to),
        discarded: Area::default(),
        lane: upper_lane,
    };
    let first = if config.proposers > 2 {
        upper_proposer(0.0, 0.2, 0.48)
    } else {
        ProposerAreas { discarded: slice(top, 0.7, 1.0), ..upper_proposer(0.03, 0.26, 0.6) }
    };
    let second = ProposerAreas {
        person: slice(bottom, 0.75, 0.95),
        paper: slice(bottom, 0.4, 0.74),
        discarded: slice(bottom, 0.07, 0.35),
        lane: lower_lane,
    };
    let third = upper_proposer(0.53, 0.72, 1.0);

    Layout {
        arrangement: Arrangement::Vertical,
        note,
        table: middle,
        header: Area::default(),
        footer: Area::default(),
        disks: middle.inset(margin).grid(config.acceptors.into(), 1, 2.0 * margin),
        proposers: [first, second, third],
    }
}

fn beside_table(sketch: &Sketch, config: Config) -> Layout {
    let [note, below_note] =
        sketch.stage().rows(sketch.space.medium, [sketch.note_row(2), Track::rest()]);
    let pill_row = Track::fixed(PILL_HEIGHT * sketch.em);
    let [header, body, footer] =
        below_note.rows(sketch.space.small, [pill_row, Track::rest(), pill_row]);
    let lane_track = Track::share(2.0).at_least(MIN_LANE_WIDTH * sketch.em);
    let [left, lane, all_disks, table] = body.columns(
        sketch.space.tiny,
        [Track::share(1.6), lane_track, Track::share(0.8), Track::share(4.4)],
    );

    let proposers = std::array::from_fn(|index| {
        let row = left.row(index, config.proposers.into()).padded(0.0, sketch.space.medium);
        let [person, paper] = row.rows(sketch.space.small, [Track::rest(), Track::share(2.0)]);
        ProposerAreas { person, paper, discarded: Area::default(), lane }
    });
    let disks = all_disks.grid(1, config.acceptors.into(), sketch.space.tiny);
    Layout { arrangement: Arrangement::BesideTable, note, table, header, footer, disks, proposers }
}
