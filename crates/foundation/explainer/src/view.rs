//! How a picture is drawn: its size, its optional layers, and what is highlighted. None of this
//! affects the simulation.

use crate::Parts;
use crate::overlay::NotePlace;
use draw::scene::Subject;
use sim::Micros;

/// The distances of a diagram's time axis from the picture's left and right edges, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Gutters {
    pub left: f32,
    pub right: f32,
}

/// Where the user has taken hold of an object, and where the pointer is now, in pixels. It may be
/// outside the picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Drag {
    pub from: (f32, f32),
    pub to: (f32, f32),
}

/// The zoom and pan of a drawing board: the picture is enlarged from its top left corner, and then
/// shifted by some pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    pub zoom: f32,
    pub shift: (f32, f32),
}

impl Camera {
    pub const WHOLE: Camera = Camera { zoom: 1.0, shift: (0.0, 0.0) };
    const MOST_ZOOM: f32 = 4.0;

    /// Where a point of the board appears on the screen.
    pub fn show(self, (x, y): (f32, f32)) -> (f32, f32) {
        let (shift_x, shift_y) = self.shift;
        (x * self.zoom + shift_x, y * self.zoom + shift_y)
    }

    /// Zooms around a point of the screen, at which the same part of the board stays. Zooming out
    /// ends with the whole board in sight.
    pub fn zoomed(self, factor: f32, (x, y): (f32, f32)) -> Camera {
        let zoom = (self.zoom * factor).min(Camera::MOST_ZOOM);
        let actual_factor = zoom / self.zoom;
        let (shift_x, shift_y) = self.shift;
        let shift = (x + (shift_x - x) * actual_factor, y + (shift_y - y) * actual_factor);
        if zoom > 1.0 { Camera { zoom, shift } } else { Camera::WHOLE }
    }

    /// Moves the board by some pixels, but only so far that it still covers the middle of a picture
    /// of this size.
    pub fn panned(self, (by_x, by_y): (f32, f32), (width, height): (f32, f32)) -> Camera {
        let limited = |shift: f32, side: f32| {
            let middle = side / 2.0;
            shift.min(middle).max(middle - side * self.zoom)
        };
        let (shift_x, shift_y) = self.shift;
        let shift = (limited(shift_x + by_x, width), limited(shift_y + by_y, height));
        Camera { shift, ..self }
    }
}

/// The options for drawing a picture. They are part of neither the simulated world nor the link.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    pub width: f32,
    /// The height available to the picture, which may use less.
    pub height: f32,
    /// The element that is hovered or has keyboard focus.
    pub focus: Option<Subject>,
    /// The element that the user has selected to follow. Everything else is faded.
    pub follow: Option<Subject>,
    pub drag: Option<Drag>,
    /// Only while the page shows the picture as a drawing board (`form::Board`).
    pub camera: Option<Camera>,
    /// The size of text in pixels: 14 normally, more when presenting. No text is smaller than 13.
    pub text: f32,
    /// The optional layers to draw.
    pub parts: Parts,
    /// Where the picture's note goes. The session sets this from the choice of the figure's author.
    pub note: NotePlace,
    /// The time at the right end of the diagram's time axis. Only diagrams with `gutters` use it.
    pub end: Micros,
    /// The left and right margins of the time axis, for a diagram below the play bar; `None` for
    /// other pictures. An axis from 0 to `end` between them lines up with the play bar, and then
    /// needs no labels or playhead.
    pub gutters: Option<Gutters>,
    /// Whether the picture goes into a file. It then has no buttons, and no animation that only
    /// shows that the page is alive.
    pub is_export: bool,
}

impl View {
    pub fn sized(width: f32, height: f32) -> View {
        View {
            width,
            height,
            focus: None,
            follow: None,
            drag: None,
            camera: None,
            text: 14.0,
            parts: Parts::NONE,
            note: NotePlace::Inside,
            end: 0,
            gutters: None,
            is_export: false,
        }
    }
    /// The element to highlight: `focus` if set, otherwise `follow`.
    pub fn lit(&self) -> Option<Subject> {
        self.focus.or(self.follow)
    }
}
