//! An optional shaded box around client 1 and the first two servers. It stands for a building, in
//! which one power failure takes down both servers.

use super::Stage;
use super::servers::warning;
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, MEDIUM};
use sketch::{Area, Place, Point, Sketch, Style, Text};

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    let (Some(first), Some(second)) = (stage.server(0), stage.server(1)) else { return };
    let inside = sketch.frame().inset(MEDIUM);
    let floor = (second.row.database.bottom() + sketch.space.small).min(inside.bottom());
    let walls = Area::between(inside.top_left(), Point::new(inside.right(), floor));
    let (colour, name) = if first.is_up || second.is_up {
        (Token::Soft, Text::name("one building").small())
    } else {
        (Token::Red, warning("one building: no power").or("no power"))
    };
    sketch.rect(walls, CARD_CORNER * sketch.em, Style::filled(Ink::with_alpha(colour, 22)));
    sketch.label(
        name.optional(),
        Place::right_in(second.row.strip).or(Place::right_in(second.row.log)),
    );
}
