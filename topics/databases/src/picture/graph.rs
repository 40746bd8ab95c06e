//! The graph: the users in a row, with arrows to those whom they follow, and lines down to their
//! posts.

use super::cells::{Cell, Painter, State};
use super::strip::arc;
use crate::model::Collection;
use sketch::sizes::{HAIRLINE, THICK};
use sketch::{Area, Sketch, Style, Track, WIRE, hue};

pub fn draw(sketch: &mut Sketch, area: Area, painter: &Painter, has_posts: bool) {
    let below = |weight| Track::share(weight).only_if(has_posts);
    let [air, users, _, posts] =
        area.rows(0.0, [Track::share(3.0), Track::share(3.0), below(1.0), below(4.0)]);
    let count = painter.store.records(Collection::Users).len();
    let node =
        |user: u32| users.column(user as usize, count).padded(THICK, 0.0).narrowed_to(users.h);
    for user in 0..count as u32 {
        let style = |edge: Cell| match painter.state(edge) {
            State::Untouched => Style::line(WIRE, HAIRLINE),
            _ => Style::line(hue(user as usize), THICK),
        };

        for edge @ (_, followed) in painter.cells(Collection::Follows, user) {
            // The arrow ends on the near side of the followed user.
            let side = if followed.number > user { 0.15 } else { 0.85 };
            let end = node(followed.number).point(side, 0.0);
            sketch.arrow_along(&arc(node(user).top_middle(), end, air), style(edge));
        }

        let wrote = if has_posts { painter.cells(Collection::Wrote, user) } else { Vec::new() };
        for (nth, &edge @ (_, post)) in wrote.iter().enumerate() {
            let slot = posts.column(user as usize, count).column(nth, wrote.len());
            sketch.line(node(user).bottom_middle(), slot.top_middle(), style(edge));
            let cells = painter.cells(Collection::Posts, post.number);
            painter.tile(sketch, slot.padded(slot.w / 16.0, 0.0), &cells);
        }
        painter.tile(sketch, node(user), &painter.cells(Collection::Users, user));
    }
}
