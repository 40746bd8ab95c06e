//! Lays out a design whose parts the reader has positioned. Cards shrink where they would overlap,
//! a part without a position finds a free one, and wires are routed around the cards.
//!
//! In this file, `x` runs along the flow of requests and `y` across it. A *lane* is the `y` at
//! which a wire runs straight past a card.

use crate::model::Design;
use blueprint::layout::Extent;
use sketch::{Area, Point};

/// How much of the distance between their middles two neighbours take. The rest is for the wires.
const USED: Extent = Extent { w: 0.74, h: 0.94 };
/// A crowded card keeps this share of its width and height.
const MIN_SHARE: f32 = 0.15;
/// How many spots in each direction are tried for a part that has none.
const TRIES: usize = 16;
/// How much a spot's distance from the part's neighbours counts against its room.
const DISTANCE_WEIGHT: f32 = 0.8;

/// The area on which the cards are laid out.
pub struct Table {
    pub area: Area,
    /// The size of a card that has room.
    pub card: Extent,
    /// How far a wire keeps from a card that it passes.
    pub clearance: f32,
}

impl Table {
    /// To what share of their width, or else of their height, two cards with these centres must
    /// shrink to keep apart.
    fn room_between(&self, first: Point, other: Point) -> Extent {
        Extent {
            w: USED.w * (first.x - other.x).abs() / self.card.w,
            h: USED.h * (first.y - other.y).abs() / self.card.h,
        }
    }

    /// The card of each part. A part without a centre gets a free one near the parts that it is
    /// joined to.
    pub fn places(&self, design: &Design, mut middles: Vec<Option<Point>>) -> Vec<Area> {
        for part in 0..middles.len() {
            middles[part] = middles[part]
                .or_else(|| self.free_middle(self.ideal_middle(design, &middles, part), &middles));
        }
        let middles: Vec<_> = middles.into_iter().flatten().collect();
        (0..middles.len()).map(|part| self.squeezed(&middles, part)).collect()
    }

    /// Where a part would ideally be: between its caller and its target, or next to either.
    fn ideal_middle(&self, design: &Design, middles: &[Option<Point>], part: usize) -> Point {
        let caller =
            design.wires.iter().filter(|wire| wire.to == part).find_map(|wire| middles[wire.from]);
        let step = self.card.w / USED.w;
        match (caller, design.wires_from(part).find_map(|wire| middles[wire.to])) {
            (Some(caller), Some(target)) => caller.along(target, 0.5),
            (Some(caller), None) => caller.right(step),
            (None, Some(target)) => target.left(step),
            (None, None) => self.area.middle(),
        }
    }

    /// The point of a grid that best combines free room with nearness to `ideal`.
    fn free_middle(&self, ideal: Point, taken: &[Option<Point>]) -> Option<Point> {
        let inner = self.area.padded(self.card.w / 3.0, self.card.h / 3.0);
        let share = |step: usize| step as f32 / (TRIES - 1) as f32;
        let rated = |middle: Point| {
            let rooms = taken.iter().flatten().map(|other| self.room_between(middle, *other));
            let room = rooms.map(|room| room.w.max(room.h)).fold(1.0, f32::min);
            (room - DISTANCE_WEIGHT * middle.distance_to(ideal) / self.area.w, middle)
        };
        let grid =
            (0..TRIES * TRIES).map(|cell| inner.point(share(cell / TRIES), share(cell % TRIES)));
        let best = grid.map(rated).max_by(|(a, _), (b, _)| a.total_cmp(b));
        best.map(|(_, middle)| middle)
    }

    /// A part's card, shrunk to avoid its neighbours and the edges.
    fn squeezed(&self, middles: &[Point], part: usize) -> Area {
        let middle = middles[part];
        let area = self.area;
        let mut share = Extent {
            w: 2.0 * (middle.x - area.x).min(area.right() - middle.x) / self.card.w,
            h: 2.0 * (middle.y - area.y).min(area.bottom() - middle.y) / self.card.h,
        };
        for other in (0..middles.len()).filter(|other| *other != part) {
            // Shrink in the direction that needs it less.
            let room = self.room_between(middle, middles[other]);
            if room.w >= room.h {
                share.w = share.w.min(room.w);
            } else {
                share.h = share.h.min(room.h);
            }
        }
        let [w, h] = [share.w, share.h].map(|share| share.clamp(MIN_SHARE, 1.0));
        Area::around(middle, w * self.card.w, h * self.card.h).moved_into(area)
    }

    /// The ends of a wire, and between them both ends of each lane in which it passes a card or
    /// runs back.
    pub fn stations(&self, places: &[Area], from: Area, to: Area) -> Vec<Point> {
        let start = from.right_middle();
        let end = to.left_middle();
        if end.x < start.x {
            let lane = self.lane_back(places, start, end);
            let first_turn = (start.x + self.clearance).min(self.area.right());
            let last_turn = (end.x - self.clearance).max(self.area.x);
            return vec![start, Point::new(first_turn, lane), Point::new(last_turn, lane), end];
        }

        // Head straight for the end, and step around the first card in the way, until there is
        // none.
        let mut stations = vec![start];
        let mut last = start;
        loop {
            let height_at =
                |card: &Area| last.along(end, (card.middle().x - last.x) / (end.x - last.x)).y;
            let between = places.iter().filter(|card| card.x > last.x && card.right() < end.x);
            let crossed = between.filter(|card| {
                (height_at(card) - card.middle().y).abs() < card.h / 2.0 + self.clearance
            });
            let Some(card) = crossed.min_by(|first, other| first.x.total_cmp(&other.x)) else {
                break;
            };
            let lane = self.lane_past(*card, height_at(card));
            last = Point::new(card.right().max(card.x), lane);
            stations.extend([Point::new(card.x, lane), last]);
        }
        stations.push(end);
        stations
    }

    /// The lane along the side of a card that crosses the fewest others, and then makes the
    /// shortest way.
    fn lane_back(&self, places: &[Area], start: Point, end: Point) -> f32 {
        let passed = || places.iter().filter(|card| card.right() >= end.x && card.x <= start.x);
        let cost = |lane: &f32| {
            let crossed = passed().filter(|card| (card.y..card.bottom()).contains(lane)).count();
            (crossed, ((lane - start.y).abs() + (lane - end.y).abs()) as u32)
        };
        let lanes = passed()
            .flat_map(|card| [card.y - self.clearance / 2.0, card.bottom() + self.clearance / 2.0]);
        lanes
            .map(|lane| lane.max(self.area.y).min(self.area.bottom()))
            .min_by_key(cost)
            .unwrap_or(start.y)
    }

    /// The side of an obstacle that is nearer to `ideal`, if the table has room there.
    fn lane_past(&self, obstacle: Area, ideal: f32) -> f32 {
        let above = obstacle.y - self.clearance;
        let below = obstacle.bottom() + self.clearance;
        let is_above =
            above > self.area.y && (ideal < obstacle.middle().y || below > self.area.bottom());
        if is_above { above } else { below.min(self.area.bottom()) }
    }
}
