//! The caption and the credit below an author's own figure, as part of a picture.

use super::MARGIN;
use draw::pen::wrap;
use draw::scene::{Anchor, Face, Layer, Scene, Shape, Token, text_width};

const SIZE: f32 = 17.0;
const WEIGHT: u16 = 400;
const LINE_HEIGHT: f32 = 24.0;
const CREDIT: &str = "Moving Parts";
const CREDIT_SIZE: f32 = 13.0;

/// Draws a thin rule, the wrapped caption, and the credit at the right. The credit shares the
/// caption's last line if there is room. The scene is as high as all that needs.
pub fn scene(caption: &str, width: f32) -> Scene {
    let room = width - 2.0 * MARGIN;
    let mut live = Layer::default();
    if !caption.is_empty() {
        live.add(Shape::Rect {
            x: MARGIN,
            y: 0.0,
            w: room,
            h: 1.0,
            r: 0.0,
            fill: Some(Token::Line.into()),
            stroke: None,
        });
    }
    let mut y = MARGIN / 2.0;
    // The unused width of the last line.
    let mut free = 0.0;
    for text in wrap(caption, room, SIZE, WEIGHT).into_iter().filter(|line| !line.is_empty()) {
        y += LINE_HEIGHT;
        free = room - text_width(&text, SIZE, WEIGHT, Face::Serif);
        let fill = Token::Ink.into();
        live.add(Shape::Text {
            x: MARGIN,
            y,
            size: SIZE,
            weight: WEIGHT,
            face: Face::Serif,
            anchor: Anchor::Start,
            fill,
            text,
        });
    }
    if free < text_width(CREDIT, CREDIT_SIZE, WEIGHT, Face::Sans) + 2.0 * MARGIN {
        y += LINE_HEIGHT;
    }
    live.add(Shape::Text {
        x: width - MARGIN,
        y,
        size: CREDIT_SIZE,
        weight: WEIGHT,
        face: Face::Sans,
        anchor: Anchor::End,
        fill: Token::Soft.into(),
        text: CREDIT.into(),
    });
    Scene { width, height: y + MARGIN, live, ..Scene::default() }
}
