//! Lays out one lane: two parallel timelines, the server's and the client's, with a picture of each
//! at their beginning. Time runs to the right, but downwards for one or two lanes on a phone.

use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Point, Size, Sketch, Track};

/// More lanes than this have no note, and no pictures of their ends.
const MOST_IN_DETAIL: usize = 2;
const END_WIDTH: Em = Em(5.6);
const END_HEIGHT: Em = Em(3.6);
const SMALL_END_WIDTH: Em = Em(4.0);
const SMALL_END_HEIGHT: Em = Em(2.5);
const LEAD: Em = Em(3.8);
const SHORT_LEAD: Em = Em(1.9);
const BALL: Em = Em(1.0);
const SMALL_BALL: Em = Em(0.55);
const LONE_BALL: Em = Em(0.8);
const TIME_WIDTH: Em = Em(2.2);
const REMARK_WIDTH: Em = Em(2.6);
const NOTE_HEIGHT: Em = Em(2.7);

/// The direction of time.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Flow {
    #[default]
    Right,
    Down,
}

/// A part for which there is no room has an empty area.
#[derive(Clone, Copy, Default)]
pub struct Plan {
    pub flow: Flow,
    pub whole: Area,
    pub title: Area,
    pub note: Area,
    pub axis: Area,
    pub server: Area,
    pub client: Area,
    /// The first moment on the server's line.
    start: Point,
    /// The length of the lines before the first moment.
    pub lead: f32,
    /// The length of the time that is shown.
    pub length: f32,
    /// The distance from the server's line to the client's.
    pub depth: f32,
    /// The radius of a ball.
    pub radius: f32,
    /// Whether this is the only lane.
    pub is_alone: bool,
}

impl Plan {
    /// Lays out the lane at `index` among `count` lanes.
    pub fn new(sketch: &Sketch, index: usize, count: usize) -> Plan {
        let is_upright = sketch.size == Size::Phone && count <= MOST_IN_DETAIL;
        let plan = if is_upright {
            Plan::upright(sketch, index, count)
        } else {
            Plan::horizontal(sketch, index, count)
        };
        Plan { is_alone: count == 1, ..plan }
    }

    fn horizontal(sketch: &Sketch, index: usize, count: usize) -> Plan {
        let em = sketch.em;
        let has_details = count <= MOST_IN_DETAIL;
        let [note_height, ends, lead, radius] = if has_details {
            [NOTE_HEIGHT, END_WIDTH, LEAD, BALL]
        } else {
            [Em(0.0), Em(0.0), SHORT_LEAD, SMALL_BALL]
        };
        let radius = radius * em;

        // The lanes share the height equally, and the last one also has the note.
        let (lanes, axis) = sketch.stage().split_bottom(em);
        let (shared, _) = lanes.split_bottom(note_height * em);
        let mut whole = shared.row(index, count);
        let note_height = if index + 1 == count { note_height * em } else { 0.0 };
        whole.h += note_height;

        let (title, rest) = whole.split_top(LINE_HEIGHT * em);
        let (note, mut rest) = rest.split_top(note_height);
        if has_details {
            let (above_remarks, _) = rest.split_bottom(LINE_HEIGHT * em);
            rest = above_remarks.padded(0.0, sketch.space.small);
        }

        let (ends, band) = rest.split_left(ends * em);
        let (_, band) = band.split_left(lead * em);
        let (band, _) = band.split_right(em);
        let band = band.padded(0.0, radius);
        let height = (END_HEIGHT * em).min(ends.h / 2.8);
        Plan {
            whole,
            title,
            note: note.split_top(sketch.space.medium).1,
            axis,
            server: ends.top_part(height),
            client: ends.bottom_part(height),
            start: band.top_left(),
            lead: lead * em,
            length: band.w,
            depth: band.h,
            radius,
            ..Plan::default()
        }
    }

    fn upright(sketch: &Sketch, index: usize, count: usize) -> Plan {
        let em = sketch.em;
        let [lanes, note] =
            sketch.stage().rows(sketch.space.large, [Track::rest(), sketch.note_row(1)]);
        let tracks =
            [Track::rest().only_if(count > 1), Track::fixed(TIME_WIDTH * em), Track::rest()];
        let [first, axis, last] = lanes.columns(0.0, tracks);
        let whole = if index + 1 == count { last } else { first };
        let tracks = [sketch.lines(count), Track::fixed(SMALL_END_HEIGHT * em), Track::rest()];
        let [title, ends, band] = whole.rows(sketch.space.small, tracks);
        let (title, ends, radius) = match count {
            1 => (lanes.in_row(title), ends.split_left(REMARK_WIDTH * em).1, LONE_BALL * em),
            _ => (title, ends, SMALL_BALL * em),
        };

        let server = ends.right_part(SMALL_END_WIDTH * em);
        let client = ends.left_part(server.w);
        let lead = SHORT_LEAD * em;
        let start = server.bottom_middle().down(lead);
        let length = band.bottom() - start.y - sketch.space.medium;
        let depth = server.x - client.x;
        Plan {
            flow: Flow::Down,
            whole,
            title,
            note,
            axis,
            server,
            client,
            start,
            lead,
            length,
            depth,
            radius,
            is_alone: false,
        }
    }

    /// The point at a distance `along` the time, and `depth` from the server's line.
    pub fn point(&self, along: f32, depth: f32) -> Point {
        match self.flow {
            Flow::Right => self.start.moved(along, depth),
            Flow::Down => self.start.moved(-depth, along),
        }
    }

    /// The direction from the client to the server, in turns.
    pub fn heading(&self) -> f32 {
        if self.flow == Flow::Right { 0.0 } else { 0.25 }
    }
}
