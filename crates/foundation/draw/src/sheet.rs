//! Several pictures on one sheet, for export as a file.

use super::scene::Scene;

/// A picture on a sheet, and the position of its top left corner in the sheet's units. Shapes that
/// reach beyond the picture's width or height are cut off there.
#[derive(Clone, Debug, PartialEq)]
pub struct Placed {
    pub x: f32,
    pub y: f32,
    pub scene: Scene,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sheet {
    /// The size of the exported file, in pixels.
    pub width: u32,
    pub height: u32,
    /// Output pixels per sheet unit. Values above 1 enlarge the pictures, for example for a slide.
    pub scale: f32,
    pub parts: Vec<Placed>,
}
