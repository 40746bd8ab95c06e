//! The sizes that all pictures share: of the picture itself, of gaps, of common marks, and of
//! lines.

use explainer::View;
use std::ops::Mul;

/// A length in multiples of the text size, so that it grows on a projector.
/// `RACK_WIDTH * sketch.em` is in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Em(pub f32);

impl Mul<f32> for Em {
    type Output = f32;

    fn mul(self, text_size: f32) -> f32 {
        self.0 * text_size
    }
}

/// The height of a line of text.
pub const LINE_HEIGHT: Em = Em(1.3);
/// The height of a message or a tag.
pub const PILL_HEIGHT: Em = Em(1.55);
/// The radius of a request or another small object that moves.
pub const DOT_RADIUS: Em = Em(0.25);
/// Half the width of a tick, a cross or a chevron.
pub const MARK_ARM: Em = Em(0.35);
/// The radius of a badge, or of a disc with one letter.
pub const BADGE_RADIUS: Em = Em(0.55);
/// The size of a person or a server beside a text.
pub const ICON: Em = Em(1.6);
/// The corner radius of a cell or a bar.
pub const CELL_CORNER: Em = Em(0.2);
/// The corner radius of a card or a panel.
pub const CARD_CORNER: Em = Em(0.55);

/// The width of a rule or a grid line, in pixels.
pub const HAIRLINE: f32 = 1.0;
/// The width of a wire or an outline.
pub const THIN: f32 = 1.4;
/// The width of a line that carries meaning, such as an arrow or a curve.
pub const MEDIUM: f32 = 1.8;
/// The width of a highlighted line.
pub const THICK: f32 = 2.6;

/// How much room a picture has, measured by its text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    /// Under 38 em wide: a phone, or one half of a comparison.
    Phone,
    /// Wider, but under 50 em wide or 30 em high: a figure in a blog post, or a picture that
    /// shares the screen.
    Post,
    /// At least 50 em wide and 30 em high: a desktop screen.
    Desk,
    /// As little room as in a post, because the text is large. It is read from afar.
    Projector,
}

impl Size {
    pub fn of(view: &View) -> Size {
        const MAX_PHONE_WIDTH: Em = Em(38.0);
        const DESK_WIDTH: Em = Em(50.0);
        const DESK_HEIGHT: Em = Em(30.0);
        const PROJECTED_TEXT_PX: f32 = 17.0;
        if view.width < MAX_PHONE_WIDTH * view.text {
            Size::Phone
        } else if view.width >= DESK_WIDTH * view.text && view.height >= DESK_HEIGHT * view.text {
            Size::Desk
        } else if view.text >= PROJECTED_TEXT_PX {
            Size::Projector
        } else {
            Size::Post
        }
    }
}

/// The scale of gaps and paddings, in pixels. It is tighter on a phone.
#[derive(Clone, Copy, Debug)]
pub struct Space {
    /// Between the cells of one object.
    pub tiny: f32,
    /// Between an object and its label; the padding of a cell.
    pub small: f32,
    /// Between objects of one group; the padding of a card, and the picture's margin.
    pub medium: f32,
    /// Between groups.
    pub large: f32,
    /// Between groups that wires join.
    pub huge: f32,
}

impl Space {
    pub fn of(view: &View) -> Space {
        let scale = if Size::of(view) == Size::Phone {
            [0.1, 0.2, 0.35, 0.7, 1.2]
        } else {
            [0.15, 0.35, 0.7, 1.2, 2.2]
        };
        let [tiny, small, medium, large, huge] = scale.map(|step| Em(step) * view.text);
        Space { tiny, small, medium, large, huge }
    }
}
