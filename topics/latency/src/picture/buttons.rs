//! The buttons inside the picture: the plus that adds a trip, and the rounded buttons (*pills*)
//! that change a step. Pills are placed from the right end of a row to the left.

use crate::edit::Change;
use crate::legs::Leg;
use crate::settings::Action;
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, MEDIUM, PILL_HEIGHT};
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text};

const PLUS_RADIUS: Em = Em(0.64);
const MIN_PILL_WIDTH: Em = Em(2.0);

/// Shrinks a cell for use as a pointer target. The page enlarges every target by a few pixels, and
/// it would otherwise cover its neighbours.
pub fn touchable(cell: Area) -> Area {
    const REACH_PX: f32 = 5.0;
    cell.inset(REACH_PX)
}

/// A plus on a disc.
pub fn draw_plus(sketch: &mut Sketch, centre: Point, colour: Token) {
    let radius = PLUS_RADIUS * sketch.em;
    sketch.circle(centre, radius, Style::filled(colour));
    let face = Area::of_disc(centre, radius / 2.0);
    let across = Path::at(face.left_middle()).line_to(face.right_middle());
    sketch.path(
        &across.jump_to(face.top_middle()).line_to(face.bottom_middle()),
        Style::line(Token::Card, MEDIUM),
    );
}

/// The buttons of one step, at the right end of a row. Returns the rest of the row.
pub fn draw_for_step(sketch: &mut Sketch, mut row: Area, leg: &Leg) -> Area {
    let is_phone = sketch.size == Size::Phone;
    for change in Change::ALL.into_iter().rev() {
        let button = change.button(leg);
        let words = match change {
            // It is the leftmost, so the others stay in their places without it.
            Change::Vary if button.is_none() => continue,
            Change::Vary => "vary",
            Change::Fewer if is_phone => "−",
            Change::Fewer => "fewer",
            Change::More if is_phone => "+",
            Change::More => "more",
            Change::Parallel => "parallel",
            Change::Remove => "drop",
        };
        let is_on = change == Change::Parallel && leg.is_parallel();
        row = draw_pill(sketch, row, words, button, is_on);
    }
    row
}

/// A button with words at the right end of a row. Returns the rest of the row.
pub fn pill(sketch: &mut Sketch, row: Area, words: &str, act: Action) -> Area {
    draw_pill(sketch, row, words, Some((words.into(), act)), false)
}

/// `button` is its label and its action. Without them, it is grey.
fn draw_pill(
    sketch: &mut Sketch,
    row: Area,
    words: &str,
    button: Option<(String, Action)>,
    is_on: bool,
) -> Area {
    if !sketch.has_buttons {
        return row;
    }
    let (style, ink) = if is_on {
        (Style::filled(Token::Blue), Token::Blue.text_on())
    } else if button.is_some() {
        (Style::line(Token::Blue, HAIRLINE), Token::Blue)
    } else {
        (Style::line(Token::Line, HAIRLINE), Token::Soft)
    };
    let text = Text::new(words).small().ink(ink);
    let width = (sketch.width_of(&text) + sketch.em).max(MIN_PILL_WIDTH * sketch.em);
    let area = row.right_part(width).flattened_to(PILL_HEIGHT * sketch.em);

    if let Some((label, act)) = button {
        sketch.action_button(touchable(area), &label, &act);
    }
    sketch.rect(area, area.h, style);
    sketch.label(text, Place::inside(area));
    row.split_right(area.w + sketch.space.small).0
}
