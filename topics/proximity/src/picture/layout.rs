//! Lays out the picture: a note, the map, a strip with the places as they are stored, and a legend.
//! It also converts between positions and pixels. A close-up zooms the map in on the search.

use super::Extra;
use crate::model::{Cover, Method, Position, Rect};
use crate::settings::{Sharding, Show};
use crate::town::Town;
use explainer::{Parts, View};
use sketch::sizes::{HAIRLINE, THICK};
use sketch::{Area, Em, Point, Sketch, Track};

/// The height of the map, as a multiple of the stored places under it, where room is short.
const MAP_TO_STRIP: f32 = 4.4;
const MIN_STRIP_HEIGHT: Em = Em(3.5);
/// The most that the map is wider than high.
const MAX_MAP_ASPECT: f64 = 3.0;

/// The room around the search in a close-up, as a multiple of its cells, or of its circle in a
/// tree.
const AROUND_CELLS: f32 = 1.08;
const AROUND_CIRCLE: f32 = 2.4;
const AROUND_QUADTREE: f32 = 2.7;
const CLOSE_UP_TO_STRIP: f32 = 7.0;
const MIN_SLIM_STRIP_HEIGHT: Em = Em(2.8);

#[derive(Clone, Copy)]
pub struct Layout {
    pub note: Area,
    pub map: Area,
    pub strip: Area,
    pub legend: Area,
    shown: Rect,
    /// The whole map, of which a close-up shows only a part.
    whole: Area,
}

impl Layout {
    pub fn new(sketch: &Sketch, view: &View, town: &Town) -> Layout {
        let shown = town.index.grid.area;
        let page = sketch.frame().padded(sketch.space.medium, sketch.space.small);
        let has_strip = town.settings.show != Show::Zone;
        let aspect = aspect_of(shown);
        let has = |part| view.parts.has(part);
        let is_close = has_strip
            && town.settings.sharding == Sharding::None
            && view.parts != Parts::ALL
            && (has(Extra::Close) || (has(Extra::Centre) && town.index.method.is_tree()));
        let is_fitted = has_strip && !is_close;
        let map = if is_fitted {
            Track::share(MAP_TO_STRIP).at_most(page.w / aspect)
        } else {
            Track::share(CLOSE_UP_TO_STRIP)
        };
        let strip = Track::rest()
            .at_least(if is_close { MIN_SLIM_STRIP_HEIGHT } else { MIN_STRIP_HEIGHT } * sketch.em);
        let rows = [
            sketch.note_row(1),
            Track::fixed(sketch.space.small),
            map,
            strip.only_if(has_strip),
            sketch.lines(1).only_if(has_strip),
        ];
        let [note, _, map, strip, legend] = page.rows(sketch.space.small, rows);
        let whole = if has_strip { map.fitted(aspect) } else { map };
        let layout = Layout { note, map: whole, strip, legend, shown, whole };
        if is_close { layout.zoomed(layout.searched(town), map) } else { layout }
    }

    /// The part of the map that a close-up must show.
    fn searched(&self, town: &Town) -> Area {
        let circle = self.area(town.circle().bounds());
        let cell = |at: Point| {
            town.index
                .leaves()
                .map(|leaf| self.area(leaf.area))
                .find(|area| area.grown(HAIRLINE).contains(at))
                .unwrap_or(circle)
        };
        if town.index.method == Method::Quadtree {
            return circle.scaled(AROUND_QUADTREE);
        }
        if !town.index.method.has_cells() {
            return circle.scaled(AROUND_CIRCLE);
        }
        match town.settings.cover {
            Cover::Nine => cell(circle.middle()).scaled(3.0).union(circle).scaled(AROUND_CELLS),
            Cover::Own => cell(circle.middle())
                .union(circle.scaled(AROUND_CIRCLE / 2.0))
                .scaled(AROUND_CIRCLE / 2.0),
            Cover::Circle => {
                cell(circle.top_left()).union(cell(circle.bottom_right())).scaled(AROUND_CELLS)
            }
        }
    }

    /// Enlarges a part until it fills `map`, without showing what lies beyond the whole.
    fn zoomed(self, part: Area, map: Area) -> Layout {
        let zoom =
            (map.h / part.h.max(HAIRLINE)).max(map.h / self.whole.h).max(map.w / self.whole.w);
        let window = Area::around(part.middle(), map.w / zoom, map.h / zoom).moved_into(self.whole);
        let x = map.x - zoom * (window.x - self.whole.x);
        let y = map.y - zoom * (window.y - self.whole.y);
        Layout { map, whole: Area { x, y, ..self.whole.scaled(zoom) }, ..self }
    }

    /// Whether all of the map is in sight, and not a close-up.
    pub fn is_whole(&self) -> bool {
        self.whole.w <= self.map.w
    }

    pub fn shows(&self, position: Position) -> bool {
        self.is_whole() || self.map.inset(2.0 * THICK).contains(self.point(position))
    }

    /// The point at these shares east and north, or the nearest one on the map.
    pub fn at(&self, (east, north): (f64, f64)) -> Point {
        Area::of_disc(self.whole.point(east as f32, 1.0 - north as f32), 0.0)
            .moved_into(self.map)
            .middle()
    }

    pub fn point(&self, position: Position) -> Point {
        self.at(self.shown.shares(position))
    }

    /// The inverse of `at`.
    pub fn shares(&self, Point { x, y }: Point) -> (f64, f64) {
        let share = |part: f32, whole: f32| f64::from(part / whole).clamp(0.0, 1.0);
        (share(x - self.whole.x, self.whole.w), share(self.whole.bottom() - y, self.whole.h))
    }

    pub fn area(&self, rect: Rect) -> Area {
        let north_west = self.point(Position { x: rect.west, y: rect.north });
        Area::between(north_west, self.point(Position { x: rect.east, y: rect.south }))
    }

    /// The handle of the radius, on the side of the circle that faces the middle of the map.
    pub fn grip(&self, town: &Town) -> Point {
        let heading = if town.spot.1 > crate::town::MAP_PARTS / 2 { 0.5 } else { 0.0 };
        self.point(town.circle().centre.walked(town.radius.into(), heading))
    }
}

/// A unit of longitude is twice one of latitude at the equator, and shrinks towards the poles.
fn aspect_of(shown: Rect) -> f32 {
    let units = (shown.east - shown.west) as f64 / (shown.north - shown.south) as f64;
    (2.0 * units * libm::cos(shown.middle().latitude())).clamp(1.0, MAX_MAP_ASPECT) as f32
}
