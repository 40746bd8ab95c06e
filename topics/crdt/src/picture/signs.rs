//! Icons: groceries for a set, a heart for a counter, and a wireless signal. Coordinates are
//! fractions of the icon's square, from its top left corner.

use draw::scene::Token;
use sketch::sizes::{MEDIUM, THICK, THIN};
use sketch::{Area, Path, Sketch, Style, faded};

const CARTON: &[(f32, f32)] = &[
    (0.35, 0.04),
    (0.65, 0.04),
    (0.65, 0.15),
    (0.77, 0.33),
    (0.77, 0.95),
    (0.23, 0.95),
    (0.23, 0.33),
    (0.35, 0.15),
];
const EGG_BOX: &[(f32, f32)] =
    &[(0.02, 0.58), (0.98, 0.58), (0.86, 0.9), (0.6, 0.9), (0.5, 0.78), (0.4, 0.9), (0.14, 0.9)];

/// Returns whether the item has a drawing.
pub fn grocery(sketch: &mut Sketch, square: Area, item: &str, is_removed: bool) -> bool {
    let at = |x, y| square.point(x, y);
    let line = if is_removed {
        Style::line(Token::Soft, THIN).dashed()
    } else {
        Style::line(Token::Ink, MEDIUM)
    };
    let filled = |style: Style| if is_removed { line } else { style.outlined(Token::Ink, MEDIUM) };
    match item {
        "milk" => {
            sketch.path(&Path::in_area(square, CARTON).close(), filled(Style::filled(Token::Card)));
            sketch.line(at(0.23, 0.33), at(0.77, 0.33), line);
            let drop =
                Path::at(at(0.5, 0.45)).curve_to(at(0.95, 0.95), at(0.05, 0.95), at(0.5, 0.45));
            sketch.path(&drop, Style::filled(if is_removed { Token::Line } else { Token::Sky }));
        }
        "eggs" => {
            for x in [0.1, 0.52] {
                let egg = Path::at(at(x, 0.58)).curve_to(
                    at(x, 0.0),
                    at(x + 0.38, 0.0),
                    at(x + 0.38, 0.58),
                );
                sketch.path(&egg, filled(Style::filled(Token::Card)));
            }
            sketch
                .path(&Path::in_area(square, EGG_BOX).close(), filled(Style::filled(Token::Line)));
        }
        "bread" => {
            let loaf =
                Path::at(at(0.05, 0.85)).curve_to(at(0.0, 0.05), at(1.0, 0.05), at(0.95, 0.85));
            sketch.path(&loaf.close(), filled(Style::filled(faded(Token::Orange))));
            for x in [0.27, 0.46, 0.65] {
                sketch.line(at(x, 0.62), at(x + 0.08, 0.43), line);
            }
        }
        _ => return false,
    }

    if is_removed {
        sketch.line(at(0.05, 0.85), at(0.95, 0.2), Style::line(Token::Red, THICK));
    }
    true
}

pub fn heart(sketch: &mut Sketch, square: Area, style: Style) {
    let at = |x, y| square.point(x, y);
    let outline = Path::at(at(0.5, 0.9))
        .curve_to(at(0.0, 0.55), at(0.0, 0.15), at(0.29, 0.15))
        .bend_to(at(0.43, 0.15), at(0.5, 0.3))
        .bend_to(at(0.57, 0.15), at(0.71, 0.15))
        .curve_to(at(1.0, 0.15), at(1.0, 0.55), at(0.5, 0.9));
    sketch.path(&outline.close(), style);
}

pub fn signal(sketch: &mut Sketch, square: Area, is_offline: bool) {
    const SPREAD: f32 = 0.12;
    let hue = if is_offline { Token::Soft } else { Token::Green };
    let source = square.point(0.5, 0.85);
    sketch.circle(source, MEDIUM, Style::filled(hue));
    for radius in [0.25, 0.45, 0.65] {
        let wave = Path::default().arc(Area::of_disc(source, radius * square.h), -SPREAD, SPREAD);
        sketch.path(&wave, Style::line(hue, MEDIUM));
    }
    if is_offline {
        sketch.line(square.point(0.1, 0.1), square.point(0.9, 0.9), Style::line(Token::Red, THICK));
    }
}
