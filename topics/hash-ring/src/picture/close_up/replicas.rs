//! Every replica beside its server: a row for each server, and a column for each key.

use super::{draw_heading, split_rows};
use crate::picture::handover::transfers;
use crate::picture::{Picture, pale};
use draw::scene::{Ink, Token};
use explainer::words::{count, listed};
use sketch::sizes::{CARD_CORNER, MEDIUM, THIN};
use sketch::{Look, Sketch, Style};

const SHELF_ALPHA: u8 = 22;
/// The size of a product, as a share of its cell.
const PRODUCT_SHARE: f32 = 0.74;

impl Picture<'_> {
    pub(super) fn draw_replicas(&self, sketch: &mut Sketch, order: &[u16]) {
        let world = self.world;
        let keys = world.setup.keys.len();
        let (head, rest) = self.about_replicas();
        let room = draw_heading(sketch, &head, &rest);
        let (heads, shelves) = split_rows(sketch, room, order.len());
        let shelf =
            |id: u16| shelves.row(order.iter().position(|it| *it == id).unwrap_or(0), order.len());
        let spot = |id: u16, rank: u32| shelf(id).column(rank as usize, keys).middle();
        let size = PRODUCT_SHARE * shelf(0).column(0, keys).shorter_side();
        for id in order.iter().copied() {
            let style = if world.has_data(id) {
                Style::filled(Ink::with_alpha(self.hue(id), SHELF_ALPHA))
            } else {
                Look::Ghost(Token::Soft).style()
            };
            sketch.rect(shelf(id).padded(0.0, sketch.space.small), CARD_CORNER * sketch.em, style);
            self.draw_row_head(sketch, heads.in_row(shelf(id)), id);
        }
        for failure in &world.failures {
            for rank in failure.ranks.iter().copied() {
                self.draw_shape(
                    sketch,
                    spot(failure.id, rank),
                    size,
                    self.key_bytes(rank),
                    pale(Token::Soft),
                );
                if world.lost.contains(&rank) {
                    sketch.cross(spot(failure.id, rank), size / 3.0);
                }
            }
        }
        for rank in (0..keys as u32).filter(|rank| !world.lost.contains(rank)) {
            for id in world.holders_of(rank).iter().copied().filter(|id| world.has_data(*id)) {
                self.key_thing(sketch, spot(id, rank), size / 2.0, rank);
                if !transfers(world).iter().any(|it| it.rank == rank && it.to == id) {
                    self.draw_shape(
                        sketch,
                        spot(id, rank),
                        size,
                        self.key_bytes(rank),
                        self.hue(id).into(),
                    );
                }
            }
        }
        for (nth, transfer) in transfers(world).iter().enumerate() {
            let from = spot(transfer.from, transfer.rank);
            let at = from.along(spot(transfer.to, transfer.rank), self.progress(nth));
            let radius = size / 2.0 + MEDIUM;
            if from.distance_to(at) > 2.0 * radius + sketch.space.medium {
                sketch.arrow(
                    from.towards(at, radius),
                    at.towards(from, radius),
                    Style::line(Token::Ink, THIN),
                );
            }
            self.draw_disc(
                sketch,
                at,
                radius,
                self.key_bytes(transfer.rank),
                self.hue(transfer.to),
            );
        }
    }

    fn about_replicas(&self) -> (String, String) {
        let world = self.world;
        let down: Vec<_> =
            world.failures.iter().map(|failure| self.short_name(failure.id)).collect();
        let head = match down.len() {
            0 => format!("Each key has {}.", count(world.replicas_per_key(), "replica")),
            1 => format!("{} is down.", listed(&down)),
            2 | 3 => format!("{} are down.", listed(&down)),
            many => format!("{} are down.", count(many, "server")),
        };
        let rest = match (world.lost.len(), world.copied()) {
            (0, 0) => "The rows are in clockwise order.".into(),
            (0, copied) if self.is_busy() => {
                format!("The others are making {}.", count(copied, "new replica"))
            }
            (0, _) => {
                format!("Every key has {} again.", count(world.replicas_per_key(), "replica"))
            }
            (lost, _) => format!("{} had no replica elsewhere.", count(lost, "key")),
        };
        (head, rest)
    }
}
