//! The caption and the credit below an author's figure, as a picture.

use super::MARGIN;
use super::texts::{Font, SOFT};
use draw::scene::{Anchor, Face, Layer, Scene, Shape, Stroke, Token};

const CAPTION: Font = Font { size: 17.0, weight: 400, face: Face::Serif, ink: Token::Ink };
const LINE_HEIGHT: f32 = 24.0;
const PADDING: f32 = 7.0;
const CREDIT: &str = "Moving Parts";

/// Draws a thin rule, the wrapped caption, and the credit at the right. The credit shares the
/// caption's last line if there is room. The scene is as high as all that needs.
pub fn scene(caption: &str, width: f32) -> Scene {
    let room = width - 2.0 * MARGIN;
    let mut live = Layer::default();
    if !caption.is_empty() {
        let stroke = Stroke::new(Token::Line, 1.0);
        live.add(Shape::Line { x1: MARGIN, y1: 0.5, x2: width - MARGIN, y2: 0.5, stroke });
    }
    let mut y = PADDING;
    // The unused width of the last line.
    let mut free = 0.0;
    for line in CAPTION.lines(caption, room) {
        y += LINE_HEIGHT;
        free = room - CAPTION.width_of(&line);
        live.add(CAPTION.text(&line, (MARGIN, y), Anchor::Start));
    }
    if free < SOFT.width_of(CREDIT) + MARGIN {
        y += LINE_HEIGHT;
    }
    live.add(SOFT.text(CREDIT, (width - MARGIN, y), Anchor::End));
    Scene { width, height: y + 2.0 * PADDING, live, ..Scene::default() }
}
