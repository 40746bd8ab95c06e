//! The servers that stand on the ring, the spare one, and the one in the reader's hand.

use super::Picture;
use super::ring::Ring;
use crate::settings::Action;
use crate::subjects;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Look, Path, Place, Sketch, Style, Text};

/// A place for one more server.
pub fn draw_spare(sketch: &mut Sketch, rack: Area) {
    sketch.handle(rack, "Add a server", &Action::Add);
    sketch.rect(rack, 0.16 * rack.h, Look::Ghost(Token::Soft).style());
    let plus = rack.fitted(1.0).scaled(0.36);
    let across = Path::through([plus.left_middle(), plus.right_middle()]);
    sketch.path(
        &across.jump_to(plus.top_middle()).line_to(plus.bottom_middle()),
        Style::line(Token::Soft, MEDIUM),
    );
}

fn draw_rack(sketch: &mut Sketch, rack: Area, look: Look) {
    sketch.rect(rack.grown(MEDIUM), CELL_CORNER * sketch.em, Style::filled(Token::Card));
    sketch.server(rack, look);
}

impl Picture<'_> {
    pub(super) fn draw_posts(&self, sketch: &mut Sketch, ring: &Ring) {
        if let Some(spare) = ring.spare {
            draw_spare(sketch, spare);
        }
        sketch.keep_clear(self.stage.side);
        let margin = (ring.room.w - ring.rack) / 2.0 - ring.radius;
        for post in &ring.posts {
            let rack = ring.rack_of(post);
            sketch.hit_area(rack, subjects::server(post.id), &self.tip(post.id));
            draw_rack(sketch, rack, self.look(post.id));
            sketch.keep_clear(rack);
            let name = if usize::from(post.id) >= self.world.servers.len() {
                Text::name("new")
            } else if ring.has_names {
                self.name(sketch, post.id, margin + LINE_HEIGHT * sketch.em)
            } else {
                Text::name(&self.initials(post.id))
            };
            let right = rack.middle().x - ring.centre.x;
            let down = rack.middle().y - ring.centre.y;
            let beside =
                |area: Area| if right > 0.0 { Place::right_of(area) } else { Place::left_of(area) };
            let beyond =
                |area: Area| if down > 0.0 { Place::below(area) } else { Place::above(area) };
            // On a slope, a name moves outwards, away from the next things on the ring.
            let side = beside(rack.moved(0.0, 0.5 * ring.rack * down / ring.radius));
            let end = beyond(rack.moved(ring.rack * right / ring.radius, 0.0));
            let place = if right.abs() > 0.8 * down.abs() { side.or(end) } else { end.or(side) };
            sketch.label(name, place.or(beyond(rack.moved(ring.rack.copysign(right), 0.0))));
        }
    }

    /// A server that is dragged away from the ring follows the pointer.
    pub(super) fn draw_held_server(&self, sketch: &mut Sketch) {
        if let (Some(ring), Some(held)) =
            (&self.stage.ring, self.stage.held.filter(|held| held.degrees.is_none()))
        {
            sketch.begin_overlay();
            let rack = sketch.inside(Area::around(held.pointer, ring.rack, ring.rack));
            draw_rack(sketch, rack, Look::Ghost(self.hue(held.id)));
        }
    }
}
