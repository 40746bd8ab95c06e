//! The layout of parts that the reader has placed. In this file, `x` runs along the flow of
//! requests.

use crate::model::Design;
use blueprint::layout::Extent;
use sketch::{Area, Point};

/// How much of the distance between their middles two neighbours take. The rest is for the wires.
const USED: Extent = Extent { w: 0.74, h: 0.94 };
/// A crowded card keeps this share of its width and height.
const LEAST_SHARE: f32 = 0.15;
/// How many spots in each direction are tried for a part that has none.
const TRIES: usize = 16;
/// How much a spot's distance from the part's neighbours counts against its room.
const DISTANCE_WEIGHT: f32 = 0.8;

pub struct Table {
    pub area: Area,
    /// The size of a card that has room.
    pub card: Extent,
    /// How far a wire keeps from a card that it passes.
    pub clearance: f32,
}

impl Table {
    /// The shares of their width, or else of their height, with which two cards keep apart.
    fn room_between(&self, one: Point, other: Point) -> Extent {
        Extent {
            w: USED.w * (one.x - other.x).abs() / self.card.w,
            h: USED.h * (one.y - other.y).abs() / self.card.h,
        }
    }

    /// A part without a middle finds a free one near the parts that it is joined to.
    pub fn places(&self, design: &Design, mut middles: Vec<Option<Point>>) -> Vec<Area> {
        for part in 0..middles.len() {
            middles[part] = middles[part]
                .or_else(|| self.free_middle(self.wish(design, &middles, part), &middles));
        }
        let middles: Vec<_> = middles.into_iter().flatten().collect();
        (0..middles.len()).map(|part| self.squeezed(&middles, part)).collect()
    }

    fn wish(&self, design: &Design, middles: &[Option<Point>], part: usize) -> Point {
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

    fn free_middle(&self, wish: Point, taken: &[Option<Point>]) -> Option<Point> {
        let inner = self.area.padded(self.card.w / 3.0, self.card.h / 3.0);
        let share = |step: usize| step as f32 / (TRIES - 1) as f32;
        let rated = |middle: Point| {
            let rooms = taken.iter().flatten().map(|other| self.room_between(middle, *other));
            let room = rooms.map(|room| room.w.max(room.h)).fold(1.0, f32::min);
            (room - DISTANCE_WEIGHT * middle.distance_to(wish) / self.area.w, middle)
        };
        let tried =
            (0..TRIES * TRIES).map(|it| rated(inner.point(share(it / TRIES), share(it % TRIES))));
        tried.max_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, middle)| middle)
    }

    /// A card gives way to its neighbours and to the edges.
    fn squeezed(&self, middles: &[Point], part: usize) -> Area {
        let middle = middles[part];
        let area = self.area;
        let mut share = Extent {
            w: 2.0 * (middle.x - area.x).min(area.right() - middle.x) / self.card.w,
            h: 2.0 * (middle.y - area.y).min(area.bottom() - middle.y) / self.card.h,
        };
        for other in (0..middles.len()).filter(|other| *other != part) {
            match self.room_between(middle, middles[other]) {
                room if room.w >= room.h => share.w = share.w.min(room.w),
                room => share.h = share.h.min(room.h),
            }
        }
        let [w, h] = [share.w, share.h].map(|share| share.clamp(LEAST_SHARE, 1.0));
        Area::around(middle, w * self.card.w, h * self.card.h).moved_into(area)
    }

    /// The ends of a wire, and between them both ends of each lane in which it passes a card or
    /// runs back.
    pub fn stations(&self, places: &[Area], from: Area, to: Area) -> Vec<Point> {
        let start = from.right_middle();
        let end = to.left_middle();
        if end.x < start.x {
            let lane = self.lane_back(places, start, end);
            let turns = [
                (start.x + self.clearance).min(self.area.right()),
                (end.x - self.clearance).max(self.area.x),
            ];
            return vec![start, Point::new(turns[0], lane), Point::new(turns[1], lane), end];
        }
        let mut stations = vec![start];
        let mut last = start;
        loop {
            let height_at =
                |card: &Area| last.along(end, (card.middle().x - last.x) / (end.x - last.x)).y;
            let between = places.iter().filter(|card| card.x > last.x && card.right() < end.x);
            let crossed = between.filter(|card| {
                (height_at(card) - card.middle().y).abs() < card.h / 2.0 + self.clearance
            });
            let Some(card) = crossed.min_by(|one, other| one.x.total_cmp(&other.x)) else { break };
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

    /// The side of an obstacle that is nearer to `wish`, if the table has room there.
    fn lane_past(&self, obstacle: Area, wish: f32) -> f32 {
        let above = obstacle.y - self.clearance;
        let below = obstacle.bottom() + self.clearance;
        let is_above =
            above > self.area.y && (wish < obstacle.middle().y || below > self.area.bottom());
        if is_above { above } else { below.min(self.area.bottom()) }
    }
}
