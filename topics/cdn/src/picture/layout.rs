//! Computes where the origin, the edges and the users are drawn: on a map, or in a close-up.
//!
//! The origin is in Frankfurt. Each region has an edge server, drawn as a map pin on its city, and
//! a strip of *ground* below it for its users. Region 0 is Sydney.

use super::{Node, atlas, region_of};
use crate::site::NAMED_USERS;
use sketch::{Area, Curve, Em, Point, Size, Sketch, Track};

/// The height of a pin, as a multiple of its width.
const PIN_SHAPE: f32 = 1.25;
const ORIGIN_WIDTH: Em = Em(9.6);
const ORIGIN_HEIGHT: Em = Em(5.4);
/// The origin's least height.
const MIN_ORIGIN_HEIGHT: Em = Em(3.6);
const BROWSER_GAP: Em = Em(2.0);
const MAX_PIN_WIDTH: Em = Em(4.2);
const MAX_GROUND_WIDTH: Em = Em(11.0);

/// Users without a name share this many spots on the ground.
const ANONYMOUS_SPOTS: usize = 13;

/// How much of the world the picture shows.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Framing {
    /// The origin, an ocean, and Sydney's edge over its two browsers.
    CloseUp,
    /// The map from Europe to Australia, with the first regions.
    East { regions: u32 },
    #[default]
    World,
    /// The whole map, with edges that are large enough for many copies.
    Shelves,
}

#[derive(Clone, Copy, Default)]
pub struct Region {
    /// The city is at the middle of its bottom.
    pub edge: Area,
    /// The room for the people.
    pub ground: Area,
}

#[derive(Default)]
pub struct Layout {
    pub framing: Framing,
    /// The visible part of the map, or the strip of ocean in the close-up.
    pub sea: Area,
    /// The whole map, of which `sea` may show only a part.
    pub sheet: Area,
    pub origin: Area,
    /// The end of the long wires.
    pub frankfurt: Point,
    pub note: Area,
    regions: [Region; 4],
    /// The space between the two named users of a region.
    gap: f32,
}

impl Layout {
    pub fn new(sketch: &Sketch, room: Area, framing: Framing) -> Layout {
        if framing == Framing::CloseUp {
            Layout::close_up(sketch, room)
        } else {
            Layout::map(sketch, room, framing)
        }
    }

    fn close_up(sketch: &Sketch, room: Area) -> Layout {
        let [body, note] = room.rows(sketch.em, [Track::rest(), sketch.note_row(1)]);
        let [top, _, bottom] = body.rows(0.0, [5.0, 0.8, 4.2].map(Track::share));
        let (far, sydney) = match sketch.size {
            Size::Phone => (top.left_part(0.36 * top.w), body),
            _ => body.split_left(0.28 * body.w),
        };
        let [origin, sea, _] = far.columns(sketch.space.medium, [6.0, 3.0, 0.2].map(Track::share));
        let width = (top.h / PIN_SHAPE).min(0.29 * sydney.w);
        let edge = sydney.in_row(top).narrowed_to(width).bottom_part(PIN_SHAPE * width);
        let origin = origin.top_part(0.7 * body.h).flattened_to(1.9 * origin.w);
        let regions = [Region { edge, ground: sydney.in_row(bottom) }; 4];
        let frankfurt =
            Point::new(origin.right(), (edge.y + width / 2.0).max(origin.y + sketch.em));
        Layout {
            framing: Framing::CloseUp,
            sea,
            sheet: sea,
            origin,
            frankfurt,
            note,
            regions,
            gap: BROWSER_GAP * sketch.em,
        }
    }

    fn map(sketch: &Sketch, room: Area, framing: Framing) -> Layout {
        let em = sketch.em;
        let sea = sketch.frame().in_row(room);
        let room = room.padded(0.0, sketch.space.small);
        let is_east = matches!(framing, Framing::East { .. });
        let is_only_sydney = framing == (Framing::East { regions: 1 });

        // The origin is in the north row, the cities in the middle, and Sydney's users in the
        // south.
        let bubble = Track::share(2.4).at_most(ORIGIN_HEIGHT * em).at_least(MIN_ORIGIN_HEIGHT * em);
        let south = Track::share(if is_only_sydney { 2.4 } else { 1.9 });
        let [north, _, middle, south] =
            room.rows(0.0, [bubble, Track::fixed(em), Track::share(5.4), south]);
        let zoom = if sketch.size == Size::Phone { 1.6 } else { 1.5 };
        let sheet = atlas::sheet(sea.in_row(middle), if is_east { zoom * sea.w } else { sea.w });
        let frankfurt = atlas::point(sheet, atlas::FRANKFURT);
        let mut origin =
            Area::around(frankfurt, ORIGIN_WIDTH * em, 0.0).in_row(north).moved_into(room);
        if framing == Framing::World {
            origin.x -= origin.w / 3.0;
        }

        let pins_per_height = match framing {
            Framing::East { regions: 1 } => 3.0,
            Framing::East { .. } => 4.2,
            _ => 5.4,
        };
        let pin = (middle.h / pins_per_height).min(MAX_PIN_WIDTH * em);
        let regions = atlas::CITIES.map(|city| {
            let city = atlas::point(sheet, city);
            if framing == Framing::Shelves {
                let is_southern = city.y > middle.middle().y;
                let half = room.row(if is_southern { 1 } else { 0 }, 2);
                let corner = Area::around(city, 0.29 * room.w, 0.0).in_row(half).moved_into(room);
                let [edge, _, ground] = corner
                    .padded(0.0, sketch.space.tiny)
                    .rows(0.0, [7.0, 0.6, 2.0].map(Track::share));
                return Region { edge, ground };
            }
            let edge = Area::around(city.up(PIN_SHAPE * pin / 2.0), pin, PIN_SHAPE * pin);
            let ground = Area::around(
                city.down(0.65 * south.h),
                (sheet.w / 5.0).min(MAX_GROUND_WIDTH * em),
                0.7 * south.h,
            );
            Region { edge, ground: ground.moved_into(room) }
        });

        let note = if framing == Framing::Shelves {
            // The note goes between the western and the eastern edges.
            let mut left = room.x;
            let mut right = room.right();
            for Region { edge, .. } in regions {
                if edge.x < frankfurt.x {
                    left = left.max(edge.right());
                } else {
                    right = right.min(edge.x);
                }
            }
            Area { x: left, w: right - left, ..room.row(2, 3) }.padded(sketch.space.small, 0.0)
        } else {
            Area::between(origin.top_right().right(em), north.bottom_right())
        };
        Layout { framing, sea, sheet, origin, frankfurt, note, regions, gap: sketch.space.medium }
    }

    pub fn shows(&self, node: Node) -> bool {
        match self.framing {
            Framing::CloseUp => region_of(node) == 0,
            Framing::East { regions } => region_of(node) < regions,
            Framing::World | Framing::Shelves => true,
        }
    }

    pub fn region(&self, region: u32) -> Region {
        self.regions.get(region as usize).copied().unwrap_or_default()
    }

    pub fn user(&self, user: u32, region: u32) -> Area {
        let ground = self.region(region).ground;
        if user < NAMED_USERS {
            ground.grid(2, 1, self.gap).cell(user as usize % 2)
        } else {
            ground.column(user as usize % ANONYMOUS_SPOTS, ANONYMOUS_SPOTS)
        }
    }

    /// The path of a message between a node and one that is nearer to the origin.
    pub fn route(&self, near: Node, far: Node, region: u32) -> Curve {
        let straight = |from: Point, to| Curve { from, control: from.along(to, 0.5), to };
        let edge = self.region(region).edge;
        let city = edge.bottom_middle();
        let to = self.frankfurt;
        match (near, far, self.framing) {
            (Node::User(user), Node::Edge(_), _) => {
                straight(self.user(user, region).top_middle(), city)
            }
            (Node::Shield, ..) => straight(to, self.origin.bottom_middle()),
            (.., Framing::CloseUp) => straight(edge.top_part(edge.w).left_middle(), to),
            (.., Framing::Shelves) => straight(edge.edge_towards(to, 0.0), to),
            _ => Curve {
                from: city,
                control: city.along(to, 0.55).down(city.distance_to(to) / 5.0),
                to,
            },
        }
    }
}
