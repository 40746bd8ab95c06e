//! Small icons: an eye for a read, an hourglass for a wait, and the items that a row's value
//! counts. Most are defined within a square from −1 to 1, and then scaled.

use draw::scene::Token;
use sketch::sizes::THIN;
use sketch::{Area, Path, Point, Sketch, Style};

const fn at(x: f32, y: f32) -> Point {
    Point::new(x, y)
}

/// Draws a path that is defined around the origin, scaled to `radius` and moved to `centre`.
fn place(sketch: &mut Sketch, path: &Path, centre: Point, radius: f32, style: Style) {
    sketch.path(&path.mapped(&|point| centre.moved(point.x * radius, point.y * radius)), style);
}

fn hollow(ink: Token) -> Style {
    Style::filled(Token::Card).outlined(ink, THIN)
}

/// A read.
pub fn eye(sketch: &mut Sketch, centre: Point, radius: f32, ink: Token) {
    let lids = Path::at(at(-1.0, 0.0))
        .bend_to(at(0.0, -1.2), at(1.0, 0.0))
        .bend_to(at(0.0, 1.2), at(-1.0, 0.0));
    place(sketch, &lids.close(), centre, radius, hollow(ink));
    sketch.circle(centre, radius / 3.0, Style::filled(ink));
}

pub fn hourglass(sketch: &mut Sketch, centre: Point, radius: f32, ink: Token) {
    let square = Area::of_disc(centre, radius);
    sketch.path(
        &Path::in_area(square, &[(0.15, 0.0), (0.85, 0.0), (0.15, 1.0), (0.85, 1.0)]).close(),
        hollow(ink),
    );
    sketch.path(
        &Path::in_area(square, &[(0.5, 0.7), (0.75, 1.0), (0.25, 1.0)]).close(),
        Style::filled(ink),
    );
}

/// What the value of a row counts.
#[derive(Clone, Copy)]
pub enum Item {
    Mug,
    Bowl,
    Seat,
    Person,
}

impl Item {
    /// The item for a row of a preset, found by the names of the table and the row.
    pub fn counted_in(table: &str, row: &str) -> Option<Item> {
        match (table, row) {
            (_, "mugs") => Some(Item::Mug),
            (_, "bowls") => Some(Item::Bowl),
            ("seats" | "tickets", _) => Some(Item::Seat),
            ("doctors", _) => Some(Item::Person),
            _ => None,
        }
    }

    pub fn draw(self, sketch: &mut Sketch, centre: Point, radius: f32, style: Style) {
        let outline = |corners: &[Point]| Path::rounded(corners, 0.25).close();
        let path = match self {
            Item::Mug => {
                let handle = Path::at(at(0.35, -0.4)).curve_to(
                    at(1.15, -0.5),
                    at(1.15, 0.45),
                    at(0.35, 0.35),
                );
                place(sketch, &handle, centre, radius, Style { fill: None, ..style });
                outline(&[
                    at(-0.8, -0.75),
                    at(0.35, -0.75),
                    at(0.35, 0.75),
                    at(-0.8, 0.75),
                    at(-0.8, -0.75),
                ])
            }
            Item::Bowl => Path::at(at(-0.9, -0.4))
                .curve_to(at(-0.8, 0.9), at(0.8, 0.9), at(0.9, -0.4))
                .close(),
            Item::Seat => outline(&[
                at(-0.85, -0.9),
                at(-0.45, -0.95),
                at(-0.2, 0.1),
                at(0.8, 0.1),
                at(0.8, 1.0),
                at(0.6, 1.0),
                at(0.55, 0.45),
                at(-0.35, 0.45),
                at(-0.5, 1.0),
                at(-0.7, 1.0),
                at(-0.6, 0.3),
                at(-0.85, -0.9),
            ]),
            Item::Person => {
                sketch.circle(centre.up(0.5 * radius), 0.42 * radius, style);
                Path::at(at(-0.75, 0.9))
                    .curve_to(at(-0.75, -0.2), at(0.75, -0.2), at(0.75, 0.9))
                    .close()
            }
        };
        place(sketch, &path, centre, radius, style);
    }
}
