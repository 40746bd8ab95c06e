//! The close-up of replication: a grid with a row for each server and a column for each key. A
//! product is drawn wherever a server has a replica of that key. After a crash, the failed server's
//! products are grey, and new replicas travel along their columns.

use super::{draw_heading, split_rows};
use crate::picture::Picture;
use crate::picture::appearance::pale;
use draw::scene::{Ink, Token};
use explainer::words::{count, listed};
use sketch::sizes::{CARD_CORNER, MEDIUM, THIN};
use sketch::{Area, Look, Point, Sketch, Style};

const ROW_BACKGROUND_ALPHA: u8 = 22;
/// The size of a product, as a share of its cell.
const PRODUCT_SHARE: f32 = 0.74;

/// The columns are in the order of the keys on the ring, so a key's column is its rank.
struct Grid<'a> {
    area: Area,
    /// The ids of the servers, from the top.
    servers: &'a [u16],
    keys: usize,
}

impl Grid<'_> {
    fn row(&self, id: u16) -> Area {
        let index = self.servers.iter().position(|server| *server == id).unwrap_or(0);
        self.area.row(index, self.servers.len())
    }

    fn cell_centre(&self, id: u16, rank: u32) -> Point {
        self.row(id).column(rank as usize, self.keys).middle()
    }

    fn product_size(&self) -> f32 {
        PRODUCT_SHARE * self.row(0).column(0, self.keys).shorter_side()
    }
}

impl Picture<'_> {
    /// `servers` has the ids of all servers, in clockwise order.
    pub(super) fn draw_replicas(&self, sketch: &mut Sketch, servers: &[u16]) {
        let room = draw_heading(sketch, &self.failures_sentence(), &self.repair_sentence());
        let (heads, area) = split_rows(sketch, room, servers.len());
        let grid = Grid { area, servers, keys: self.world.setup.keys.len() };

        for &id in servers {
            let style = if self.world.has_data(id) {
                Style::filled(Ink::with_alpha(self.colour(id), ROW_BACKGROUND_ALPHA))
            } else {
                Look::Ghost(Token::Soft).style()
            };
            let row = grid.row(id);
            sketch.rect(row.padded(0.0, sketch.space.small), CARD_CORNER * sketch.em, style);
            self.draw_row_head(sketch, heads.in_row(row), id);
        }
        self.draw_failed_replicas(sketch, &grid);
        self.draw_resting_replicas(sketch, &grid);
        self.draw_new_replicas(sketch, &grid);
    }

    /// What failed servers had. A key that no other server had is crossed out.
    fn draw_failed_replicas(&self, sketch: &mut Sketch, grid: &Grid) {
        let size = grid.product_size();
        for failure in &self.world.failures {
            for &rank in &failure.ranks {
                let at = grid.cell_centre(failure.id, rank);
                self.draw_shape(sketch, at, size, self.key_bytes(rank), pale(Token::Soft));
                if self.world.is_lost(rank) {
                    sketch.cross(at, size / 3.0);
                }
            }
        }
    }

    fn draw_resting_replicas(&self, sketch: &mut Sketch, grid: &Grid) {
        let world = self.world;
        let size = grid.product_size();
        for rank in (0..grid.keys as u32).filter(|rank| !world.is_lost(*rank)) {
            for &id in world.holders_of(rank).iter().filter(|id| world.has_data(**id)) {
                let at = grid.cell_centre(id, rank);
                self.add_key_hit_area(sketch, at, size / 2.0, rank);

                let is_new = world
                    .transfers()
                    .iter()
                    .any(|transfer| transfer.rank == rank && transfer.to == id);
                if !is_new {
                    self.draw_shape(sketch, at, size, self.key_bytes(rank), self.colour(id).into());
                }
            }
        }
    }

    /// Each replica of the latest handover is a disc, with an arrow from its source.
    fn draw_new_replicas(&self, sketch: &mut Sketch, grid: &Grid) {
        let radius = grid.product_size() / 2.0 + MEDIUM;
        for (nth, transfer) in self.world.transfers().iter().enumerate() {
            let source = grid.cell_centre(transfer.from, transfer.rank);
            let target = grid.cell_centre(transfer.to, transfer.rank);
            let at = source.along(target, self.progress(nth));

            let has_room_for_arrow = source.distance_to(at) > 2.0 * radius + sketch.space.medium;
            if has_room_for_arrow {
                let tail = source.towards(at, radius);
                let tip = at.towards(source, radius);
                sketch.arrow(tail, tip, Style::line(Token::Ink, THIN));
            }
            self.draw_disc(
                sketch,
                at,
                radius,
                self.key_bytes(transfer.rank),
                self.colour(transfer.to),
            );
        }
    }

    /// The heading's first line.
    fn failures_sentence(&self) -> String {
        let world = self.world;
        let names: Vec<&str> =
            world.failures.iter().map(|failure| self.name_in_sentence(failure.id)).collect();
        match names.len() {
            0 => format!("Each key has {}.", count(world.replicas_per_key(), "replica")),
            1 => format!("{} is down.", listed(&names)),
            2 | 3 => format!("{} are down.", listed(&names)),
            many => format!("{} are down.", count(many, "server")),
        }
    }

    /// The heading's second line.
    fn repair_sentence(&self) -> String {
        let world = self.world;
        if !world.lost.is_empty() {
            format!("{} had no replica elsewhere.", count(world.lost.len(), "key"))
        } else if world.copied() == 0 {
            "The rows are in clockwise order.".into()
        } else if self.is_handing_over() {
            format!("The others are making {}.", count(world.copied(), "new replica"))
        } else {
            format!("Every key has {} again.", count(world.replicas_per_key(), "replica"))
        }
    }
}
