//! A time axis along which “now” moves to the right. Near the end it stays, and the axis scrolls
//! under it like a conveyor belt. The window algorithms are drawn on it.

use super::Detail;
use crate::picture::counter::CounterView;
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::{LINE_HEIGHT, MARK_ARM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, WIRE};

/// Places on a belt, in window lengths from its left end.
pub struct Stops {
    /// Where “now” is when the run begins.
    pub first: f32,
    /// Where “now” stays.
    pub last: f32,
    pub end: f32,
}

pub struct Belt {
    /// The area above the axis.
    pub area: Area,
    /// The area under the axis.
    below: Area,
    pub now_x: f32,
    /// The width of one window.
    pub window_width: f32,
    now: Micros,
    window: Micros,
    detail: Detail,
}

impl Belt {
    pub fn new(
        sketch: &Sketch,
        area: Area,
        counter: &CounterView,
        stops: Stops,
        detail: Detail,
    ) -> Belt {
        let axis_height =
            if detail == Detail::Labelled { LINE_HEIGHT * sketch.em + THICK } else { THICK };
        let (area, below) = area.split_bottom(axis_height);
        let now = counter.now;
        let window = counter.window();
        let window_width = area.w / stops.end;
        let now_x =
            area.x + window_width * (stops.first + now as f32 / window as f32).min(stops.last);
        Belt { area, below, now_x, window_width, now, window, detail }
    }

    /// The x of a moment. It may lie outside the belt.
    pub fn x(&self, at: Micros) -> f32 {
        self.now_x + self.window_width * ((at as f64 - self.now as f64) / self.window as f64) as f32
    }

    /// What is visible of the window that begins at `x`.
    pub fn window_at(&self, x: f32) -> Area {
        let left = x.max(self.area.x);
        let right = (x + self.window_width).min(self.area.right());
        Area { x: left.min(self.area.right()), w: (right - left).max(0.0), ..self.area }
    }

    /// Draws the axis with the multiples of the window's length, and the mark for now. Returns the
    /// mark's lower end.
    pub fn draw_axis(&self, sketch: &mut Sketch) -> Point {
        let arm = (MARK_ARM * sketch.em).min(self.below.h);
        let now = Point::new(self.now_x, self.below.y);
        let pointer = Path::in_area(
            Area::of_disc(now, arm).bottom_part(arm + THICK),
            &[(0.5, 0.0), (0.0, 1.0), (1.0, 1.0)],
        );
        sketch.line(self.below.top_left(), self.below.top_right(), Style::line(WIRE, THIN));
        sketch.path(&pointer.close(), Style::filled(Token::Ink));
        if self.detail == Detail::Labelled {
            sketch.label(Text::name("now").small(), Place::below(now.down(THIN)));
            self.draw_edges(sketch);
        }
        now.down(self.below.h)
    }

    /// Labels the boundaries between windows with their times.
    fn draw_edges(&self, sketch: &mut Sketch) {
        const CLEAR_OF_NOW: Em = Em(2.5);
        let current = self.now / self.window;
        for edge in (current.saturating_sub(2)..=current + 2).map(|index| index * self.window) {
            let tick = Point::new(self.x(edge), self.below.y);
            if self.below.grown(0.5).contains(tick)
                && (tick.x - self.now_x).abs() >= CLEAR_OF_NOW * sketch.em
            {
                let text = Text::soft(&(sim::time::seconds(edge) + " s")).optional();
                let room = sketch.area_of(&text, tick).moved_into(self.below);
                sketch.line(tick, tick.down(THICK), Style::line(WIRE, THIN));
                sketch.label(text, Place::below(room.top_middle().down(THIN)));
            }
        }
    }
}
