//! The layout of the picture. It depends on the room, the settings and the number of servers, but
//! never on the load, so nothing jumps while the run plays.
//!
//! There are one or two *lanes*, one for each policy, with a note (one explanatory sentence) above
//! or between them, and charts below. From left to right, a lane has:
//!
//! ```text
//! clients | balancers | wires | queues (tracks) | servers (cards) | counts | sessions
//! ```
//!
//! With many servers, each has a column instead of a row, with its queue piled on top of it.

use super::{Shown, history};
use crate::pool::Pool;
use draw::motion::lerp;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Point, Size, Sketch, Track};

/// A line of small text where room is short.
pub const TIGHT_LINE: Em = Em(1.15);

/// A length on a phone and on a desk. Between the two, it grows with the picture's width.
#[derive(Clone, Copy)]
struct Extent(Em, Em);

const REQUESTS_WIDTH: Extent = Extent(Em(1.8), Em(5.0));
const USERS_WIDTH: Extent = Extent(Em(4.0), Em(7.5));
const CARD_WIDTH: Extent = Extent(Em(6.2), Em(12.0));
const COUNT_WIDTH: Extent = Extent(Em(2.4), Em(5.0));
const SESSIONS_WIDTH: Extent = Extent(Em(4.6), Em(9.5));
const MAX_CARD_HEIGHT: Extent = Extent(Em(3.0), Em(5.0));
const MIN_CARD_HEIGHT_WITH_CAPTION: Extent = Extent(Em(2.05), Em(3.25));

pub struct Layout {
    pub lanes: Vec<LanePlan>,
    /// This area and the following ones are empty if they are not shown.
    pub note: Area,
    pub legend: Area,
    pub latency: Area,
    pub errors: Area,
    pub choices: Area,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Form {
    /// Each server has a row, and its queue grows to the left.
    Rows,
    /// Each server has a column, and its queue piles up. Requests come along a rail that begins at
    /// this point.
    Columns { rail: Point },
}

#[derive(Clone, Copy, PartialEq)]
pub enum Heading {
    /// One line above the lane.
    Above,
    /// One line below the lane.
    Below,
    /// A few centred lines under the balancer.
    UnderBalancer,
}

/// Where the parts of one lane are.
pub struct LanePlan {
    pub form: Form,
    pub heading: (Heading, Area),
    pub is_note_above: bool,
    /// The line in which the columns of the rows are named.
    pub titles: Area,
    pub clients: Area,
    pub housings: Vec<Housing>,
    pub standby: Option<Housing>,
    pub server_places: Vec<ServerPlaces>,
    /// The shared session store.
    pub store: Area,
}

/// The housing of a balancer: a disc if its area is a square, otherwise a panel.
#[derive(Clone, Copy)]
pub struct Housing {
    pub area: Area,
    /// The line for its name. It is empty if there is no room.
    pub name: Area,
}

/// The places of one server.
#[derive(Clone, Copy)]
pub struct ServerPlaces {
    pub entrance: Point,
    /// The strip in which the server's queue is drawn.
    pub track: Area,
    /// The part of the track in which requests wait. The results of the probes are drawn before it.
    pub waiting_room: Area,
    /// The box that represents the server.
    pub card: Area,
    /// The part of the card with the requests that are being worked on.
    pub job_area: Area,
    /// The part of the card with the name.
    pub plate: Area,
    /// A line of words above the track. This area and the following ones may be empty.
    pub caption: Area,
    /// The number of requests that the server has received.
    pub count: Area,
    /// The sessions in the server's memory.
    pub shelf: Area,
}

impl Housing {
    pub fn is_disc(&self) -> bool {
        self.area.w == self.area.h
    }
}

/// Where the note is, as seen from a lane.
#[derive(PartialEq)]
enum NoteSide {
    Above,
    Below,
}

/// Lays out a lane. It holds what all lanes share.
struct Planner<'a> {
    sketch: &'a Sketch,
    shown: Shown,
    pool: &'a Pool,
    has_several_slots: bool,
}

impl Layout {
    pub fn new(sketch: &Sketch, first: &flow::Lane<Pool>, count: usize, shown: Shown) -> Layout {
        const MIN_LANE_HEIGHT: Em = Em(9.6);
        const MIN_HEIGHT_WITH_TWO_LANES: Em = Em(12.6);
        const MIN_HEIGHT_WITH_STANDBY: Em = Em(15.6);
        const MIN_CHOICES_HEIGHT: Em = Em(6.0);
        const ERRORS_HEIGHT: Extent = Extent(Em(5.7), Em(6.7));
        /// From this width on, every note fits into one line.
        const ONE_LINE_NOTE_WIDTH: Em = Em(55.0);
        const MIN_NOTE_WIDTH: Em = Em(29.0);
        const MIN_LEGEND_WIDTH: Em = Em(8.0);
        let Sketch { em, space, .. } = *sketch;
        let has_several_slots = first.system.stations.iter().any(|station| station.slots() > 1);
        let planner = Planner { sketch, shown, pool: &first.topic, has_several_slots };
        let is_pair = count > 1;

        // The charts get only the room that the lanes can spare. Where two lanes leave too little
        // for both, their latencies matter more than the note.
        let lowest = match (shown.standby, is_pair) {
            (true, _) => MIN_HEIGHT_WITH_STANDBY * em,
            (false, true) => MIN_HEIGHT_WITH_TWO_LANES * em,
            (false, false) => MIN_LANE_HEIGHT * em,
        };
        let upper = Track::rest().at_least(if is_pair {
            lowest
        } else {
            lowest + 2.0 * (LINE_HEIGHT * em)
        });
        let latency =
            history::latency_row(sketch, count).optional().only_if(shown.latency || shown.tail);
        let choices =
            Track::share(0.45).at_least(MIN_CHOICES_HEIGHT * em).optional().only_if(shown.choices);
        let [upper, latency, choices] =
            sketch.stage().rows(space.medium, [upper, latency, choices]);
        let errors = Track::fixed(planner.pixels(ERRORS_HEIGHT)).optional().only_if(shown.errors);
        let lane = Track::rest().at_least(lowest / count as f32);

        if !is_pair {
            let is_phone = sketch.size == Size::Phone;
            let note = sketch.note_row(if upper.w >= ONE_LINE_NOTE_WIDTH * em { 1 } else { 2 });
            let [note, lane, errors] = upper.rows(space.medium, [note, lane, errors]);
            // The note's line may run down the right margin.
            let lane = lane.split_right(space.large).0;
            let heading = if is_phone { Heading::Below } else { Heading::UnderBalancer };
            let plan = planner.lane(lane, heading, NoteSide::Above);

            // The legend goes under the balancer. A phone has no room for it.
            let before_servers =
                plan.server_places.first().map_or(lane.w, |places| places.track.x - lane.x);
            let foot_width = if is_phone { 0.0 } else { before_servers };
            let foot = lane.bottom_part(LINE_HEIGHT * em).left_part(foot_width);
            let (_, legend) = foot.split_left(if shown.users { plan.clients.w } else { 0.0 });
            return Layout { lanes: vec![plan], note, legend, latency, errors, choices };
        }

        // The note is between the two lanes, so that its line reaches either lane without
        // crossing the other.
        let note =
            if latency.is_empty() { sketch.note_row(2) } else { sketch.note_row(2).optional() };
        let [first, band, second, errors] = upper.rows(space.medium, [lane, note, lane, errors]);
        let legend = Track::rest().at_least(MIN_LEGEND_WIDTH * em).optional();
        let [note, legend] =
            band.columns(space.small, [Track::share(2.0).at_least(MIN_NOTE_WIDTH * em), legend]);
        let lanes = vec![
            planner.lane(first, Heading::Above, NoteSide::Below),
            planner.lane(second, Heading::Above, NoteSide::Above),
        ];
        Layout { lanes, note, legend, latency, errors, choices }
    }
}

impl Planner<'_> {
    /// The length of an extent at this picture's width.
    fn pixels(&self, Extent(on_phone, on_desk): Extent) -> f32 {
        const PHONE_WIDTH: Em = Em(28.0);
        const DESK_WIDTH: Em = Em(52.0);
        let em = self.sketch.em;
        let share =
            (self.sketch.frame().w - PHONE_WIDTH * em) / (DESK_WIDTH * em - PHONE_WIDTH * em);
        lerp(on_phone * em, on_desk * em, share.clamp(0.0, 1.0))
    }

    fn column(&self, width: Extent, is_wanted: bool) -> Track {
        Track::fixed(self.pixels(width)).only_if(is_wanted)
    }

    fn lane(&self, area: Area, heading: Heading, note: NoteSide) -> LanePlan {
        const ALWAYS_IN_ROWS: usize = 4;
        const MOST_ROWS: usize = 8;
        /// From the left of the standby to the middle of its name.
        const NAME_CLEAR_OF_HEARTBEAT: Em = Em(3.8);
        const MAX_STORE_HEIGHT: Em = Em(11.0);
        let Sketch { em, space, .. } = *self.sketch;
        let shown = self.shown;
        let is_below = heading == Heading::Below;
        let line = self.sketch.lines(1);
        let [above, body, below] =
            area.rows(space.tiny, [line.only_if(!is_below), Track::rest(), line.only_if(is_below)]);
        let titles = if is_below { below } else { above };

        let servers = self.pool.servers.len();
        let has_rows = servers <= ALWAYS_IN_ROWS
            || (servers <= MOST_ROWS && body.h / servers as f32 >= TIGHT_LINE * em);
        let has_shelves = self.pool.settings.has_local_sessions();
        let machines = self.pool.balancers.len() + if shown.standby { 1 } else { 0 };
        // Under the balancer are the policy, its result, perhaps the picks, and the legend.
        let lines_under: usize = match heading {
            Heading::Above | Heading::Below => 0,
            Heading::UnderBalancer if shown.picks => 4,
            Heading::UnderBalancer => 3,
        };
        let (housing_row, under) =
            body.split_bottom((LINE_HEIGHT * em + space.tiny) * lines_under as f32);

        let queue_share = if shown.sessions { 1.9 } else { 4.1 };
        let housings = Track::share(if has_rows { 5.6 } else { 2.8 });
        let tracks = [
            self.column(if shown.users { USERS_WIDTH } else { REQUESTS_WIDTH }, true),
            if machines == 1 { housings.at_most(housing_row.h) } else { housings },
            Track::share(if has_rows { 1.1 } else { 0.6 }),
            Track::share(if has_rows { queue_share } else { 6.6 }),
            self.column(CARD_WIDTH, has_rows),
            self.column(COUNT_WIDTH, has_rows && shown.counts),
            self.column(SESSIONS_WIDTH, shown.sessions && (has_rows || !has_shelves)),
        ];
        let [clients, column, _, queues, cards, counts, sessions] = body.columns(0.0, tracks);

        let mut housings = Vec::new();
        let mut lowest = body.y;
        for index in 0..machines {
            let slot = column.in_row(housing_row).row(index, machines);
            let housing = if machines == 1 {
                self.only_housing(slot, body.middle())
            } else {
                self.housing(slot)
            };
            lowest = housing.area.bottom();
            housings.push(housing);
        }
        // The standby is directly under the first balancer.
        let standby = shown.standby.then(|| {
            let housing = housings.remove(1);
            let to_clear_heartbeat = (NAME_CLEAR_OF_HEARTBEAT * em - housing.area.w / 2.0).max(0.0);
            Housing { name: housing.name.moved(to_clear_heartbeat, 0.0), ..housing }
        });

        let places = |server| {
            if has_rows {
                self.server_in_row(queues.row(server, servers), cards, counts, sessions)
            } else {
                self.server_in_column(queues.column(server, servers))
            }
        };
        let heading_area = match heading {
            Heading::Above | Heading::Below => titles.left_part(cards.right() - titles.x),
            Heading::UnderBalancer => Area { y: lowest + space.small, ..column.in_row(under) }
                .padded(if shown.users { 0.0 } else { -clients.w / 2.0 }, 0.0),
        };
        let (_, store) = sessions.split_left(sessions.w / 4.0);
        let store = store.padded(1.0, sessions.h / 5.0);
        LanePlan {
            form: if has_rows {
                Form::Rows
            } else {
                Form::Columns { rail: queues.top_left().down(space.tiny) }
            },
            heading: (heading, heading_area),
            is_note_above: note == NoteSide::Above,
            titles,
            clients,
            housings,
            standby,
            server_places: (0..servers).map(places).collect(),
            store: store.flattened_to(MAX_STORE_HEIGHT * em),
        }
    }

    /// A single balancer is as near to the middle of the servers as its slot allows.
    fn only_housing(&self, slot: Area, servers_middle: Point) -> Housing {
        let size = slot.shorter_side();
        let area = Area::around(Point { y: servers_middle.y, ..slot.middle() }, size, size)
            .moved_into(slot);
        let line = LINE_HEIGHT * self.sketch.em;
        let above = slot.top_part(area.y - slot.y - self.sketch.space.tiny);
        Housing { area, name: above.bottom_part(if above.h >= line { line } else { 0.0 }) }
    }

    /// One of several machines.
    fn housing(&self, slot: Area) -> Housing {
        const NAME_WITH_GAP: Em = Em(1.8);
        const MIN_HEIGHT_WITH_NAME: Em = Em(4.4);
        /// Only its name tells the standby from the first balancer.
        const MIN_STANDBY_HEIGHT_WITH_NAME: Em = Em(3.0);
        const MIN_DISC_SIZE: Em = Em(5.5);
        let Sketch { em, space, .. } = *self.sketch;
        let lowest =
            if self.shown.standby { MIN_STANDBY_HEIGHT_WITH_NAME } else { MIN_HEIGHT_WITH_NAME };
        let tracks =
            [Track::fixed(NAME_WITH_GAP * em).optional(), Track::rest().at_least(lowest * em)];
        let [name, room] = slot.padded(0.0, space.tiny).rows(0.0, tracks);
        let size = room.shorter_side();
        let area = Area::around(
            room.middle(),
            if size >= MIN_DISC_SIZE * em { size } else { room.w },
            size,
        );
        Housing { area, name: name.bottom_part(LINE_HEIGHT * em).moved(0.0, area.y - room.y) }
    }

    /// `row` is in the column of the queues, and the other areas are whole columns.
    fn server_in_row(&self, row: Area, cards: Area, counts: Area, shelves: Area) -> ServerPlaces {
        /// As a share of the card's height.
        const TRACK_HEIGHT: f32 = 0.86;
        const PROBES_WIDTH: Em = Em(2.4);
        const MAX_JOB_AREA_WIDTH: Em = Em(4.7);
        const MIN_PLATE_WIDTH: Em = Em(1.5);
        let Sketch { em, space, .. } = *self.sketch;
        let line = Track::rest()
            .at_least(self.pixels(MIN_CARD_HEIGHT_WITH_CAPTION))
            .at_most(self.pixels(MAX_CARD_HEIGHT));
        let [caption, line] =
            row.padded(0.0, space.tiny).rows(0.0, [Track::fixed(TIGHT_LINE * em).optional(), line]);
        let track = line.flattened_to(TRACK_HEIGHT * line.h);
        let probes = if self.pool.settings.sends_probes() { PROBES_WIDTH * em } else { 0.0 };

        let card = cards.in_row(line);
        let job_area = if self.has_several_slots { 2.0 * card.h } else { card.h };
        let (job_area, plate) = card
            .split_left(job_area.min(card.w - MIN_PLATE_WIDTH * em).min(MAX_JOB_AREA_WIDTH * em));
        ServerPlaces {
            entrance: track.left_middle(),
            track,
            waiting_room: track.split_left((space.small + probes).min(track.w / 3.0)).1,
            card,
            job_area,
            plate,
            caption: if self.shown.sessions {
                caption.union(cards.in_row(caption))
            } else {
                caption
            },
            count: counts.in_row(line),
            shelf: shelves.in_row(line).split_left(space.small).1,
        }
    }

    fn server_in_column(&self, column: Area) -> ServerPlaces {
        /// As a share of the distance to the next column.
        const WIDTH: f32 = 0.88;
        const MAX_COLUMN_WIDTH: Em = Em(3.6);
        const MIN_WIDTH_WITH_COUNT: Em = Em(1.6);
        const COUNT_HEIGHT: Em = Em(1.9);
        const MIN_TRACK_HEIGHT_WITH_JOB_AREA: Em = Em(5.5);
        const MAX_JOB_AREA_HEIGHT: Em = Em(2.2);
        let Sketch { em, space, .. } = *self.sketch;
        let column = column.narrowed_to((WIDTH * column.w).min(MAX_COLUMN_WIDTH * em));
        let bend = space.tiny + em.min(column.w) / 2.0;
        let tracks = [
            Track::rest().at_least(MIN_TRACK_HEIGHT_WITH_JOB_AREA * em),
            Track::fixed(column.w.min(MAX_JOB_AREA_HEIGHT * em))
                .optional()
                .only_if(column.w >= TIGHT_LINE * em),
        ];
        let shelf_height =
            if self.pool.settings.has_local_sessions() { column.h / 7.0 } else { 0.0 };
        let has_count = self.shown.counts && column.w >= MIN_WIDTH_WITH_COUNT * em;

        // From the bottom up: sessions, count, name, jobs and the queue.
        let (_, below_rail) = column.split_top(bend);
        let (upper, shelf) = below_rail.split_bottom(shelf_height);
        let (upper, count) = upper.split_bottom(if has_count { COUNT_HEIGHT * em } else { 0.0 });
        let (upper, plate) = upper.split_bottom(LINE_HEIGHT * em);
        let [track, job_area] = upper.rows(0.0, tracks);
        ServerPlaces {
            entrance: track.top_middle(),
            track,
            waiting_room: track,
            card: job_area.union(plate),
            job_area,
            plate,
            caption: Area::default(),
            count,
            shelf,
        }
    }
}
