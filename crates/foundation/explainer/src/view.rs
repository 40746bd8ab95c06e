//! How a picture is drawn: its size, its optional parts, and what is highlighted.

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

/// Where the reader has taken hold of a thing, and where the pointer is now, in pixels. It may be
/// outside the picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Drag {
    pub from: (f32, f32),
    pub to: (f32, f32),
}

/// How a drawing board is seen: enlarged from the picture's top left corner, and then shifted by
/// some pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    pub zoom: f32,
    pub shift: (f32, f32),
}

impl Camera {
    pub const WHOLE: Camera = Camera { zoom: 1.0, shift: (0.0, 0.0) };
    const MOST_ZOOM: f32 = 4.0;

    pub fn show(self, (x, y): (f32, f32)) -> (f32, f32) {
        (x * self.zoom + self.shift.0, y * self.zoom + self.shift.1)
    }

    /// What is seen at the point stays there, until the whole board is in sight again.
    pub fn zoomed(self, factor: f32, (x, y): (f32, f32)) -> Camera {
        let zoom = (self.zoom * factor).min(Camera::MOST_ZOOM);
        let factor = zoom / self.zoom;
        let shift = (x + (self.shift.0 - x) * factor, y + (self.shift.1 - y) * factor);
        if zoom > 1.0 { Camera { zoom, shift } } else { Camera::WHOLE }
    }

    /// The board never leaves the middle of a picture of this size.
    pub fn panned(self, by: (f32, f32), (width, height): (f32, f32)) -> Camera {
        let limited =
            |shift: f32, side: f32| shift.min(side / 2.0).max(side / 2.0 - side * self.zoom);
        Camera {
            shift: (limited(self.shift.0 + by.0, width), limited(self.shift.1 + by.1, height)),
            ..self
        }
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
    pub parts: Parts,
    /// The session sets this from the author's choice.
    pub note: NotePlace,
    /// The time at the right end of the diagram's time axis. Only diagrams with `gutters` use it.
    pub end: Micros,
    /// The left and right margins of the time axis, for a diagram below the play bar; `None` for
    /// other pictures. An axis from 0 to `end` between them lines up with the play bar, and then
    /// needs no labels or playhead.
    pub gutters: Option<Gutters>,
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
        }
    }
    /// The element to highlight: `focus` if set, otherwise `follow`.
    pub fn lit(&self) -> Option<Subject> {
        self.focus.or(self.follow)
    }
}
