//! Server icons on a ring with few points: a *marker* with a name at each point, the spare server
//! in the corner, and the server that the reader is dragging.

use super::Picture;
use super::ring::{Marker, Ring};
use crate::settings::Action;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Look, Path, Place, Sketch, Style, Text};

/// The outline of a server with a plus sign. A click on it adds a server.
pub fn draw_spare(sketch: &mut Sketch, icon: Area) {
    sketch.action_button(icon, "Add a server", &Action::Add);
    sketch.rect(icon, 0.16 * icon.h, Look::Ghost(Token::Soft).style());

    let sign = icon.fitted(1.0).scaled(0.36);
    let plus = Path::through([sign.left_middle(), sign.right_middle()])
        .jump_to(sign.top_middle())
        .line_to(sign.bottom_middle());
    sketch.path(&plus, Style::line(Token::Soft, MEDIUM));
}

/// A server's icon, on a patch that hides the ring behind it.
fn draw_icon(sketch: &mut Sketch, icon: Area, look: Look) {
    sketch.rect(icon.grown(MEDIUM), CELL_CORNER * sketch.em, Style::filled(Token::Card));
    sketch.server(icon, look);
}

/// The places to try for the name of a marker, all outside the ring.
fn name_place(ring: &Ring, icon: Area) -> Place {
    // The icon's offset from the centre of the ring.
    let dx = icon.middle().x - ring.centre.x;
    let dy = icon.middle().y - ring.centre.y;
    let beside = |area: Area| if dx > 0.0 { Place::right_of(area) } else { Place::left_of(area) };
    let above_or_below =
        |area: Area| if dy > 0.0 { Place::below(area) } else { Place::above(area) };

    // On a slope, a name moves outwards, away from the icon's neighbours on the ring.
    let horizontal = beside(icon.moved(0.0, 0.5 * ring.icon_size * dy / ring.radius));
    let vertical = above_or_below(icon.moved(ring.icon_size * dx / ring.radius, 0.0));
    let diagonal = above_or_below(icon.moved(ring.icon_size.copysign(dx), 0.0));

    let is_on_a_side = dx.abs() > 0.8 * dy.abs();
    let preferred = if is_on_a_side { horizontal.or(vertical) } else { vertical.or(horizontal) };
    preferred.or(diagonal)
}

impl Picture<'_> {
    pub(super) fn draw_markers(&self, sketch: &mut Sketch, ring: &Ring) {
        if let Some(spare) = ring.spare {
            draw_spare(sketch, spare);
        }
        sketch.keep_clear(self.layout.server_list);

        for marker in &ring.markers {
            let icon = ring.icon_of(marker);
            self.add_server_hit_area(sketch, icon, marker.server);
            draw_icon(sketch, icon, self.icon_look(marker.server));
            sketch.keep_clear(icon);
            sketch.label(self.marker_name(sketch, ring, marker), name_place(ring, icon));
        }
    }

    fn marker_name(&self, sketch: &Sketch, ring: &Ring, marker: &Marker) -> Text {
        let is_dragged_spare = self.world.server(marker.server).is_none();
        if is_dragged_spare {
            Text::name("new")
        } else if ring.has_names {
            let margin = (ring.room.w - ring.icon_size) / 2.0 - ring.radius;
            self.name_text(sketch, marker.server, margin + LINE_HEIGHT * sketch.em)
        } else {
            Text::name(&self.initials(marker.server))
        }
    }

    /// A server that is dragged away from the ring follows the pointer. Near the ring, it is a
    /// marker.
    pub(super) fn draw_dragged_server(&self, sketch: &mut Sketch) {
        if let Some(ring) = &self.layout.ring
            && let Some(dragged) = self.layout.dragged
            && dragged.degrees.is_none()
        {
            sketch.begin_overlay();
            let icon = sketch.inside(Area::around(dragged.pointer, ring.icon_size, ring.icon_size));
            draw_icon(sketch, icon, Look::Ghost(self.colour(dragged.id)));
        }
    }
}
