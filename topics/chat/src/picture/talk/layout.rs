//! Computes where the phones, the servers (drawn as racks), the hash ring and the log of a
//! conversation go, and the paths of the wires between them.

use crate::world::talk::{Place, SERVERS, Talk};
use sketch::sizes::{HAIRLINE, ICON};
use sketch::{Area, Em, Path, Point, Size, Sketch, Track};

/// The devices from left to right. B's tablet (3) is next to B's phone (1).
const LEFT_TO_RIGHT: [usize; 4] = [0, 1, 3, 2];
// The heights of the rows, as multiples of the store's.
const PHONES_WEIGHT: f32 = 2.2;
const SERVERS_WEIGHT: f32 = 1.3;
const MIN_SERVERS_HEIGHT: Em = Em(4.8);
const MIN_RING_HEIGHT: Em = Em(4.9);
const MIN_LOG_HEIGHT: Em = Em(4.3);
/// A phone is as wide as its title bar needs, and wider by a share of its height.
const PHONE_HEAD_WIDTH: Em = Em(7.0);
const PHONE_WIDENING: f32 = 0.6;
const MAX_PHONE_WIDTH: Em = Em(16.0);
/// A rack's height, as a share of its row's, and its greatest width, as a share of its column's.
const RACK_HEIGHT_SHARE: f32 = 0.27;
const RACK_WIDTH_SHARE: f32 = 0.33;
const RACK_ASPECT: f32 = 1.35;
const RING_CAPTION_WIDTH: Em = Em(8.0);
/// The leftmost point at which a wire enters the log, as a share of its width.
const FIRST_INLET: f32 = 0.12;

const PAIR_GAP: Em = Em(1.5);
/// The greatest width of a pair's phone, as a share of its height.
const PAIR_ASPECT: f32 = 0.8;

#[derive(Clone, Copy, PartialEq)]
pub enum Arrangement {
    /// Two phones, each over its server, with the log upright between them.
    Pair,
    /// Phones, all servers and the log, each in a row.
    Rows,
}

pub struct Layout {
    pub arrangement: Arrangement,
    pub phones: Vec<Area>,
    pub racks: Vec<Area>,
    /// The width beside a rack that its name may take.
    pub room_for_names: f32,
    /// This area and the next are empty if they are not shown.
    pub ring: Area,
    pub ring_caption: Area,

    pub log: Area,
}

impl Layout {
    pub fn of(sketch: &Sketch, talk: &Talk, stage: Area, has_ring: bool) -> Layout {
        let each_has_own_server =
            talk.clients.iter().enumerate().all(|(index, client)| client.server == index);
        let all_servers_run = talk.servers.iter().all(|server| server.crashed.is_none());
        let needs_only_two_servers = talk.clients.len() == 2
            && each_has_own_server
            && talk.moved_users == 0
            && all_servers_run;
        if needs_only_two_servers && !has_ring {
            Layout::pair(sketch, talk, stage)
        } else {
            Layout::rows(sketch, talk, stage, has_ring)
        }
    }

    fn rows(sketch: &Sketch, talk: &Talk, stage: Area, has_ring: bool) -> Layout {
        let em = sketch.em;
        let space = sketch.space;
        let store = match (has_ring, talk.settings.has_log()) {
            (true, _) => Track::rest().at_least(MIN_RING_HEIGHT * em),
            (false, true) => Track::rest().at_least(MIN_LOG_HEIGHT * em),
            (false, false) => Track::fixed(ICON * em),
        };
        let servers = Track::share(SERVERS_WEIGHT).at_least(MIN_SERVERS_HEIGHT * em);
        let [phones, servers, store] =
            stage.rows(0.0, [Track::share(PHONES_WEIGHT), servers, store]);
        let caption =
            Track::fixed(RING_CAPTION_WIDTH * em).only_if(has_ring && sketch.size != Size::Phone);
        let [ring, ring_caption, log] = store.columns(
            space.large,
            [Track::fixed(store.h).only_if(has_ring), caption, Track::rest()],
        );

        let devices = talk.clients.len();
        let widest = (PHONE_HEAD_WIDTH * em + PHONE_WIDENING * phones.h).min(MAX_PHONE_WIDTH * em);
        let phone = |device: usize| {
            let mut in_use = LEFT_TO_RIGHT.into_iter().filter(|index| *index < devices);
            let column = in_use.position(|index| index == device).unwrap_or(0);
            phones.column(column, devices).padded(space.tiny + HAIRLINE, 0.0).narrowed_to(widest)
        };

        let column_width = servers.w / SERVERS as f32;
        let racks = servers.flattened_to((RACK_HEIGHT_SHARE * servers.h).max(ICON * em));
        let rack_width = (RACK_ASPECT * racks.h).min(RACK_WIDTH_SHARE * column_width);
        Layout {
            phones: (0..devices).map(phone).collect(),
            racks: (0..SERVERS)
                .map(|server| racks.column(server, SERVERS).narrowed_to(rack_width))
                .collect(),
            room_for_names: (column_width - rack_width) / 2.0,
            ring,
            ring_caption,
            log,
            arrangement: Arrangement::Rows,
        }
    }

    fn pair(sketch: &Sketch, talk: &Talk, stage: Area) -> Layout {
        let tracks = [Track::share(5.0), Track::share(1.4), Track::rest(), sketch.lines(1)];
        let [upper, _, racks, _] = stage.inset(sketch.space.tiny).rows(0.0, tracks);
        let gap = (PAIR_GAP * sketch.em).max(2.0 * sketch.space.huge - sketch.em);
        let [left, log, right] = upper.columns(
            gap,
            [Track::rest(), Track::share(0.8).only_if(talk.settings.has_log()), Track::rest()],
        );

        let phones = [left, right].map(|column| column.narrowed_to(PAIR_ASPECT * upper.h));
        let racks = phones.map(|phone| phone.in_row(racks).fitted(RACK_ASPECT)).into();
        let none = stage.top_part(0.0);
        Layout {
            arrangement: Arrangement::Pair,
            phones: phones.into(),
            racks,
            room_for_names: 0.0,
            ring: none,
            ring_caption: none,
            log,
        }
    }

    /// The wire between two places. It is the same path for both directions.
    pub fn wire(&self, from: Place, to: Place) -> Path {
        if runs_backwards(from, to) { self.path(to, from) } else { self.path(from, to) }
    }

    /// The point that a packet has reached after this share of its trip.
    pub fn point_on_wire(&self, from: Place, to: Place, share: f32) -> Point {
        let along = if runs_backwards(from, to) { 1.0 - share } else { share };
        self.wire(from, to).point_at(along)
    }

    /// The path of a wire, given its ends in the path's direction. It is empty if an end is a
    /// server that is not drawn.
    fn path(&self, from: Place, to: Place) -> Path {
        let is_hidden =
            |place| matches!(place, Place::Server(server) if server >= self.racks.len());
        if is_hidden(from) || is_hidden(to) {
            return Path::default();
        }

        let is_pair = self.arrangement == Arrangement::Pair;
        match (from, to) {
            (Place::Server(server), Place::Log) if is_pair => {
                // The wire leaves the side of the rack that faces the log.
                let start = self.racks[server].point(1.0 - server as f32, 0.25);
                let end = self.log.column(server, 2).bottom_middle();
                let bend = Point::new(end.x, start.y);
                Path::at(start).curve_to(bend, bend, end)
            }
            (Place::Server(0), Place::Server(1)) if is_pair => {
                Path::through([self.racks[0].point(1.0, 0.75), self.racks[1].point(0.0, 0.75)])
            }
            (Place::Client(client), Place::Server(server)) => {
                Path::at(self.phones[client].bottom_middle())
                    .sweep_upright_to(self.racks[server].top_middle())
            }
            (Place::Server(server), Place::Log) => {
                let start = self.racks[server].bottom_middle();
                let first = self.log.point(FIRST_INLET, 0.0);
                Path::at(start).sweep_upright_to(Point { x: start.x.max(first.x), ..first })
            }
            (Place::Server(left), Place::Server(right)) if left < right => {
                let Sag { inset, depth } =
                    if right - left > 1 { Sag::PAST_A_SERVER } else { Sag::TO_NEIGHBOUR };
                let start = self.racks[left].point(1.0 - inset, 1.0);
                let end = self.racks[right].point(inset, 1.0);
                let hull = Area::between(start, Point { y: self.log.y, ..end });
                Path::at(start).curve_to(
                    hull.point(Sag::REACH, depth),
                    hull.point(1.0 - Sag::REACH, depth),
                    end,
                )
            }
            _ => Path::default(),
        }
    }
}

/// Whether a packet travels against the direction of its wire's path. Paths lead from a phone to a
/// server, from a server to the log, and between servers from left to right.
fn runs_backwards(from: Place, to: Place) -> bool {
    match (from, to) {
        (Place::Server(sender), Place::Server(receiver)) => sender > receiver,
        (Place::Server(_), Place::Client(_)) | (Place::Log, Place::Server(_)) => true,
        _ => false,
    }
}

/// How the wire between two servers hangs.
struct Sag {
    /// How far from a rack's corner it begins, as a share of the rack's width.
    inset: f32,
    /// How far it is pulled down, as a share of the way to the log.
    depth: f32,
}

impl Sag {
    const TO_NEIGHBOUR: Sag = Sag { inset: 0.05, depth: 0.45 };
    const PAST_A_SERVER: Sag = Sag { inset: 0.3, depth: 0.95 };
    /// Where it is pulled, as a share of the way from each end.
    const REACH: f32 = 0.1;
}
