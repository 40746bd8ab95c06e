//! Computes where the parts and wires of a design go in the picture.
//!
//! The automatic layout puts the parts into *layers* by their distance from the clients. Requests
//! flow to the right, or downwards in a narrow picture. If the reader has positioned parts,
//! `by_hand` lays them out instead.

use super::by_hand::Table;
use super::{cards, open};
use crate::model::{Arrangement, Design, Spot};
use blueprint::layout::{Direction, Extent, Layout};
use explainer::Camera;
use sketch::{Area, Em, Path, Point};
use std::ops::Range;

/// Requests flow downwards if a layer would be narrower than this, unless it would then be lower
/// than `MIN_LAYER_HEIGHT`.
const MIN_LAYER_WIDTH: Em = Em(6.0);
const MIN_LAYER_HEIGHT: Em = Em(1.6);
/// The share of its layer that a card takes where there is room, and at most. The rest is for the
/// streams.
const USUAL_DEPTH: f32 = 0.7;
const MOST_DEPTH: f32 = 0.74;
/// The limits of a card when requests flow to the right.
const UPRIGHT_WIDTH: Range<Em> = Em(6.4)..Em(15.0);
const UPRIGHT_HEIGHT: Range<Em> = Em(9.0)..Em(32.0);
/// Its height, as a multiple of its width.
const UPRIGHT_SHAPE: f32 = 2.7;
/// The limits of a card when requests flow downwards.
const FLAT_WIDTH: Em = Em(17.0);
const FLAT_HEIGHT: Em = Em(7.0);
/// The largest cards on a drawing board, where the reader needs room to move them.
const BOARD_WIDTH: Em = Em(9.4);
const BOARD_HEIGHT: Em = Em(13.4);
const FLAT_BOARD_WIDTH: Em = Em(11.0);
const CLEARANCE: Em = Em(0.8);
/// The limits of a design without cards: its parts, and the room of each.
const MOST_OPEN_PARTS: usize = 5;
const MIN_OPEN_PART_HEIGHT: Em = Em(7.0);
/// The share of its layer that such a part takes.
const OPEN_DEPTH: f32 = 0.66;

pub struct Plan {
    /// Whether the parts are drawn without cards. Their labels are then outside their `places`.
    pub is_open: bool,
    /// All the room of the parts. With a camera, it may reach out of the picture.
    pub sheet: Area,
    pub direction: Direction,
    /// The area of each part.
    pub places: Vec<Area>,
    /// The points that each wire passes through, including its ends.
    pub stations: Vec<Vec<Point>>,
    /// The length of a wire between two neighbouring layers, along the flow.
    pub gap: f32,
}

/// Sorts the parts topologically: for each part, its position in an order in which every part comes
/// after those that call it.
fn ranks(design: &Design) -> Vec<usize> {
    let count = design.parts.len();
    let mut ranks = vec![None; count];
    for rank in 0..count {
        let is_ready = |part: &usize| {
            ranks[*part].is_none()
                && design.wires.iter().all(|wire| wire.to != *part || ranks[wire.from].is_some())
        };
        if let Some(part) = (0..count).find(is_ready) {
            ranks[part] = Some(rank);
        }
    }
    ranks.into_iter().flatten().collect()
}

/// The direction of the flow, the size of a card, and the gap between two layers. `layer` has the
/// width of a layer if requests flow to the right, and its height if they flow down.
fn flow_and_card(layer: Extent, em: f32) -> (Direction, Extent, f32) {
    let within =
        |pixels: f32, limits: Range<Em>| pixels.max(limits.start * em).min(limits.end * em);
    if layer.w >= MIN_LAYER_WIDTH * em || layer.h < MIN_LAYER_HEIGHT * em {
        let w = within(USUAL_DEPTH * layer.w, UPRIGHT_WIDTH).min(MOST_DEPTH * layer.w);
        let h = within(UPRIGHT_SHAPE * w, UPRIGHT_HEIGHT);
        (Direction::Right, Extent { w, h }, layer.w - w)
    } else {
        let h = (MOST_DEPTH * layer.h).min(FLAT_HEIGHT * em);
        (Direction::Down, Extent { w: FLAT_WIDTH * em, h }, layer.h - h)
    }
}

/// The smaller card of a drawing board.
fn board_card(card: Extent, direction: Direction, em: f32) -> Extent {
    match direction {
        Direction::Right => {
            Extent { w: card.w.min(BOARD_WIDTH * em), h: card.h.min(BOARD_HEIGHT * em) }
        }
        Direction::Down => Extent { w: FLAT_BOARD_WIDTH * em, ..card },
    }
}

impl Plan {
    pub fn new(
        design: &Design,
        arrangement: &Arrangement,
        area: Area,
        em: f32,
        camera: Option<Camera>,
    ) -> Plan {
        let ranks = ranks(design);
        let wires: Vec<_> =
            design.wires.iter().map(|wire| (ranks[wire.from], ranks[wire.to])).collect();
        let layers = Layout::layer_count(ranks.len(), &wires) as f32;
        let layer = Extent { w: area.w / layers, h: area.h / layers };
        let (direction, card, gap) = flow_and_card(layer, em);
        let is_board = camera.is_some() || *arrangement != Arrangement::default();
        let card = if is_board { board_card(card, direction, em) } else { card };
        let mut plan = Plan {
            is_open: false,
            sheet: area,
            direction,
            places: Vec::new(),
            stations: Vec::new(),
            gap,
        };
        // A small design does without cards, if each of its parts gets enough height.
        let is_small =
            ranks.len() <= MOST_OPEN_PARTS && layers > 2.0 && !cards::has_regions(design);
        if is_small && !is_board && layer.w >= MIN_LAYER_WIDTH * em {
            let gap = (1.0 - OPEN_DEPTH) * area.w / (layers - 1.0);
            let column = Extent { w: OPEN_DEPTH * layer.w, h: area.h };
            let wider = area.padded(CLEARANCE * em / 2.0 - gap / 2.0, 0.0);
            let layout = Layout::towards(direction, ranks.len(), &wires, wider, column);
            if layout.places.iter().all(|place| place.h >= MIN_OPEN_PART_HEIGHT * em) {
                let body = |(part, rank): (_, &usize)| {
                    let (_, below_name) = layout.places[*rank].split_top(open::HEAD * em);
                    let (room, _) = below_name.split_bottom(open::FOOT * em);
                    room.flattened_to(open::height(part, room.w, area.h))
                };
                let places = design.parts.iter().zip(&ranks).map(body).collect();
                return Plan { is_open: true, places, stations: layout.stations, gap, ..plan };
            }
        }
        if arrangement.spots.is_empty() || area.is_empty() {
            // A design that has just been begun leaves room for what comes behind it.
            let is_begun = is_board && layers <= 2.0 && direction == Direction::Right;
            let area = if is_begun {
                area.left_part((layers * card.w / USUAL_DEPTH).min(area.w))
            } else {
                area
            };
            let layout = Layout::towards(direction, ranks.len(), &wires, area, card);
            plan.places = ranks.iter().map(|rank| layout.places[*rank]).collect();
            plan.stations = layout.stations;
        } else {
            plan.place_by_hand(design, arrangement, card, em);
        }
        if let Some(camera) = camera {
            plan.look_through(camera);
        }
        plan
    }

    fn place_by_hand(&mut self, design: &Design, arrangement: &Arrangement, card: Extent, em: f32) {
        let direction = self.direction;
        let Point { x: w, y: h } = direction.turned(Point::new(card.w, card.h));
        let table = Table {
            area: direction.turned_area(self.sheet),
            card: Extent { w, h },
            clearance: CLEARANCE * em,
        };
        let middle = |part| Some(direction.turned(self.point_of(arrangement.spot_of(part)?)));
        let places = table.places(design, (0..design.parts.len()).map(middle).collect());
        self.stations = design
            .wires
            .iter()
            .map(|wire| table.stations(&places, places[wire.from], places[wire.to]))
            .collect();
        self.stations.iter_mut().flatten().for_each(|point| *point = direction.turned(*point));
        self.places = places.into_iter().map(|place| direction.turned_area(place)).collect();
    }

    /// Applies the camera's pan and zoom. Texts keep their size, so zooming in shows more detail.
    fn look_through(&mut self, camera: Camera) {
        let seen = |point: Point| Point::from(camera.show(point.into()));
        for area in self.places.iter_mut().chain([&mut self.sheet]) {
            *area = Area::between(seen(area.top_left()), seen(area.bottom_right()));
        }
        self.stations.iter_mut().flatten().for_each(|point| *point = seen(*point));
        self.gap *= camera.zoom;
    }

    pub fn point_of(&self, spot: Spot) -> Point {
        let percent = self.direction.turned(Point::new(spot.along.into(), spot.across.into()));
        self.sheet.point(percent.x / 100.0, percent.y / 100.0)
    }

    /// The spot of an area's middle, once the area is on the sheet.
    pub fn spot_of(&self, area: Area) -> Spot {
        let middle = area.moved_into(self.sheet).middle();
        let sheet = self.sheet;
        let share = self
            .direction
            .turned(Point::new((middle.x - sheet.x) / sheet.w, (middle.y - sheet.y) / sheet.h));
        let [along, across] =
            [share.x, share.y].map(|share| ((100.0 * share).round() as u8).min(100));
        Spot { along, across }
    }

    pub fn spots(&self) -> Vec<Spot> {
        self.places.iter().map(|place| self.spot_of(*place)).collect()
    }

    /// The curve of a wire. One that runs against the flow goes round corners.
    pub fn route(&self, stations: &[Point], em: f32) -> Path {
        let turned = |point| self.direction.turned(point);
        let corner = |turn, port| turned(Point::new(turned(turn).x, turned(port).y));
        match *stations {
            [start, out, back, end] if turned(end).x < turned(start).x => Path::rounded(
                &[start, corner(out, start), out, back, corner(back, end), end],
                CLEARANCE * em,
            ),
            _ => self.direction.sweep(stations),
        }
    }

    pub fn part_at(&self, point: Point) -> Option<usize> {
        self.places.iter().position(|place| place.contains(point))
    }

    /// Where a part begins and ends across the flow.
    pub fn span(&self, part: usize) -> Range<f32> {
        let place = self.places[part];
        self.direction.across(place.top_left())..self.direction.across(place.bottom_right())
    }
}
