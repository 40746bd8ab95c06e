//! The small things that several parts of the picture draw: coins, drops, slots and figures.

use crate::actions::SEND_BURST;
use crate::subjects::TOKENS;
use crate::trail::TRACKED_USERS;
use draw::scene::{Ink, Token};
use explainer::grouped;
use sketch::sizes::{HAIRLINE, MARK_ARM, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, WIRE};

pub const TOKEN_COLOUR: Token = TOKENS.colour;
/// Above this number, places are not drawn one by one.
pub const MOST_PLACES: usize = 60;
/// From the middle of a place to the middle of the next, in radii.
const PITCH: f32 = 2.4;

/// Orange, green and red are left out, because they mean tokens, passed requests and refused
/// requests.
pub fn user_colour(user: usize) -> Token {
    const COLOURS: [Token; TRACKED_USERS] = [Token::Blue, Token::Pink, Token::Sky, Token::Gold];
    COLOURS.get(user).copied().unwrap_or(Token::Soft)
}

pub fn user_name(user: usize) -> String {
    format!("User {}", user + 1)
}

/// A user, who sends a burst when tapped.
pub fn user(sketch: &mut Sketch, at: Point, size: f32, user: usize) {
    let area = Area::around(at, size, size);
    sketch.hit_area(area, flow::Place::Clients.subject(), "Users");
    sketch.person(at, size, user_colour(user));
    if user == 0 {
        sketch.action_button(area, "Send a burst", &SEND_BURST);
    }
}

pub fn coin(sketch: &mut Sketch, at: Point, radius: f32, alpha: u8) {
    const MIN_RADIUS_WITH_RING_PX: f32 = 5.0;
    sketch.circle(at, radius, Style::filled(Ink::with_alpha(TOKEN_COLOUR, alpha)));
    if radius >= MIN_RADIUS_WITH_RING_PX {
        sketch.circle(
            at,
            0.66 * radius,
            Style::line(Ink::with_alpha(Token::Card, 210), 0.08 * radius),
        );
    }
}

/// A request in a leaky bucket. It fits into a circle of this radius.
pub fn drop(sketch: &mut Sketch, at: Point, radius: f32, colour: Token) {
    let belly = Area::of_disc(at.down(0.3 * radius), 0.7 * radius);
    sketch.path(&Path::at(at.up(radius)).arc(belly, 0.16, 0.84).close(), Style::filled(colour));
}

pub fn empty_place(sketch: &mut Sketch, at: Point, radius: f32, ink: impl Into<Ink>) {
    const MIN_DASHED_RADIUS_PX: f32 = 6.0;
    let outline = Style::line(ink, HAIRLINE);
    sketch.circle(
        at,
        radius,
        if radius >= MIN_DASHED_RADIUS_PX { outline.dashed() } else { outline },
    );
}

/// The centres and the radius of `count` places that fill an area row by row, from the bottom.
pub fn grid(
    area: Area,
    count: usize,
    largest_radius: f32,
) -> (impl Iterator<Item = Point> + Clone, f32) {
    /// Rows of equal length are easier to count, so they are worth slightly smaller places.
    const MERIT_OF_EQUAL_ROWS: f32 = 1.3;
    let pitch_with = |columns: usize| {
        (area.w / columns as f32).min(area.h / count.div_ceil(columns).max(1) as f32)
    };
    let merit = |columns| {
        pitch_with(columns) * if count.is_multiple_of(columns) { MERIT_OF_EQUAL_ROWS } else { 1.0 }
    };
    let mut columns = 1;
    for candidate in 2..=count {
        if merit(candidate) > merit(columns) {
            columns = candidate;
        }
    }

    let rows = count.div_ceil(columns);
    let pitch = pitch_with(columns).min(PITCH * largest_radius);
    let block = Area::around(area.middle(), pitch * columns as f32, pitch * rows as f32);
    let cells = block.grid(columns, rows, 0.0);
    let centre = move |place: usize| cells.at(place % columns, rows - 1 - place / columns).middle();
    ((0..count).map(centre), pitch / PITCH)
}

/// A place for each request that a counter allows, of which `filled` are taken.
pub fn slots(sketch: &mut Sketch, area: Area, capacity: usize, filled: usize, ink: Ink) {
    const MAX_SLOT_SIZE: Em = Em(1.7);
    const MAX_SIZE_IN_PILE: Em = Em(0.5);
    const MIN_SLOT_RADIUS_PX: f32 = 2.0;
    const MIN_OUTLINED_RADIUS_PX: f32 = 4.0;
    let (places, radius) = grid(area, capacity.min(MOST_PLACES), MAX_SLOT_SIZE * sketch.em);
    if capacity > MOST_PLACES || radius < MIN_SLOT_RADIUS_PX {
        return sketch.pile(
            area,
            filled.min(capacity),
            capacity,
            MAX_SIZE_IN_PILE * sketch.em,
            ink,
        );
    }
    sketch.dots(places.clone().take(filled), radius, ink);
    if capacity <= MOST_PLACES / 3 && radius >= MIN_OUTLINED_RADIUS_PX {
        places.skip(filled).for_each(|at| empty_place(sketch, at, radius, WIRE));
    } else {
        sketch.dots(places.skip(filled), radius, Token::Line);
    }
}

pub fn bold_number(number: usize, colour: Token) -> Text {
    Text::name(&grouped(number as i64)).ink(colour)
}

/// A line through a row with a tick at each end, and a label in a gap in its middle.
pub fn dimension(sketch: &mut Sketch, row: Area, text: Text) {
    let arm = MARK_ARM * sketch.em;
    sketch.label_then(
        text.on_patch(),
        Place::inside(row.padded(arm, 0.0)),
        move |sketch, label| {
            let Some(gap) = label.map(|label| label.grown(arm)) else { return };
            for [end, inner] in
                [[row.left_middle(), gap.left_middle()], [row.right_middle(), gap.right_middle()]]
            {
                let half = Path::through([end.up(arm), end.down(arm)]).jump_to(end).line_to(inner);
                sketch.path(&half, Style::line(WIRE, THIN));
            }
        },
    );
}
