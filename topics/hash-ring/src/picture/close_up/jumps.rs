//! The close-up of jump hash. The servers are in a row, each under its number. The key starts above
//! the first and jumps to the right, until its next jump would go past the last server. A dashed
//! arrow shows that jump, which ends at the outline of a server that does not exist yet.

use super::{COLUMN_SHARE, KEY_SHARE, draw_heading};
use crate::lookup::Lookup;
use crate::model::jump_path;
use crate::picture::Picture;
use draw::motion::ease;
use draw::scene::Token;
use explainer::words::{capitalised, number};
use sketch::sizes::{CELL_CORNER, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track};

const MAX_PICTURE_HEIGHT: Em = Em(26.0);
/// The height of a server's icon, as a share of the room's height.
const ICON_SHARE: f32 = 0.19;

/// The rows of the picture, from the top. There is a column for each server, and a spare one.
struct Grid {
    /// The room in which the key jumps.
    air: Area,
    numbers: Area,
    icons: Area,
    names: Area,
    columns: usize,
    icon_width: f32,
    key_radius: f32,
}

impl Grid {
    fn new(sketch: &Sketch, room: Area, servers: usize) -> Grid {
        let room = room.flattened_to(MAX_PICTURE_HEIGHT * sketch.em);
        let icon_track = Track::fixed(ICON_SHARE * room.h);
        let tracks = [Track::rest(), sketch.lines(1), icon_track, sketch.lines(1)];
        let [air, numbers, icons, names] = room.rows(sketch.space.small, tracks);

        let columns = servers + 1;
        let icon_width = COLUMN_SHARE * room.w / columns as f32;
        Grid { air, numbers, icons, names, columns, icon_width, key_radius: KEY_SHARE * room.h }
    }

    fn icon(&self, column: usize) -> Area {
        self.icons.column(column, self.columns).narrowed_to(self.icon_width)
    }

    fn number(&self, column: usize) -> Area {
        self.numbers.column(column, self.columns)
    }

    /// Where jumps begin and end: just above a key that rests in this column.
    fn landing(&self, column: usize) -> Point {
        self.air.column(column, self.columns).bottom_middle().up(2.0 * self.key_radius + THICK)
    }

    /// A longer jump rises higher, as far as there is room.
    fn jump_arc(&self, from: Point, to: Point) -> Path {
        let rise = from.distance_to(to).min(self.air.h - 2.0 * self.key_radius);
        Path::at(from).curve_to(from.along(to, 0.2).up(rise), from.along(to, 0.8).up(rise), to)
    }
}

impl Picture<'_> {
    pub(super) fn draw_jumps(&self, sketch: &mut Sketch, lookup: &Lookup) {
        let world = self.world;
        let key = lookup.key.as_bytes();
        // All buckets that the key would visit with any number of servers. A bucket is an index
        // into the servers that are up.
        let buckets = jump_path(world.settings().hash().hash(key), u32::MAX);
        let existing = buckets.partition_point(|bucket| (*bucket as usize) < world.live.len());
        let (visited, beyond) = buckets.split_at(existing);
        let Some((&last_bucket, &next_bucket)) = visited.last().zip(beyond.first()) else { return };

        let room = self.draw_jumps_heading(sketch, lookup, last_bucket, next_bucket);
        let grid = Grid::new(sketch, room, world.servers.len());
        self.draw_numbered_servers(sketch, &grid);

        let progress = self.lookup_progress(lookup);
        let landings: Vec<Point> =
            visited.iter().map(|bucket| grid.landing(world.id_of(*bucket).into())).collect();
        let mut key_top = draw_jump_arrows(sketch, &grid, &landings, progress);
        let mut colour = Token::Ink;

        if progress >= 1.0 {
            draw_next_jump(sketch, &grid, key_top, next_bucket);
            // A change since the lookup may have moved the key.
            let old_column = usize::from(lookup.owner).min(grid.columns - 1);
            key_top = self.key_in_handover(grid.landing(old_column), key_top);
            colour = self.colour(world.placed_owner(key));
        }
        self.draw_disc(sketch, key_top.down(grid.key_radius + THICK), grid.key_radius, key, colour);
    }

    /// Returns the room under the heading.
    fn draw_jumps_heading(
        &self,
        sketch: &mut Sketch,
        lookup: &Lookup,
        last_bucket: u32,
        next_bucket: u32,
    ) -> Area {
        let key = capitalised(&self.world.key_phrase(lookup.key.as_bytes()));
        if self.lookup_progress(lookup) < 1.0 {
            let start = format!("{key} starts at number 1.");
            return draw_heading(sketch, &start, "Its hash decides each jump.");
        }

        let owner = self.world.placed_owner(lookup.key.as_bytes());
        let second_line = if owner == lookup.owner {
            format!("Its next jump needs a server {}.", number(next_bucket + 1))
        } else {
            let old = self.name_in_sentence(lookup.owner);
            let new = self.name_in_sentence(owner);
            format!("It moves from {old} to {new}.")
        };
        draw_heading(sketch, &format!("{key} stops at number {}.", last_bucket + 1), &second_line)
    }

    /// When a server goes, those after it get lower numbers, which are shown in red.
    fn draw_numbered_servers(&self, sketch: &mut Sketch, grid: &Grid) {
        for column in 0..self.world.servers.len() {
            let id = column as u16;
            let name_area = grid.names.column(column, grid.columns);
            self.draw_column_foot(sketch, grid.icon(column), name_area, id);

            let text = match self.world.index_of(id) {
                Some(index) if index == column => Text::name(&number(index + 1)),
                Some(index) => Text::name(&format!("{}→{}", column + 1, index + 1)).ink(Token::Red),
                None => Text::soft("gone"),
            };
            sketch.label(text, Place::inside(grid.number(column)));
        }
    }
}

/// Draws the jumps that have begun, and returns where the key is. `landings` is not empty.
fn draw_jump_arrows(sketch: &mut Sketch, grid: &Grid, landings: &[Point], progress: f32) -> Point {
    let jumps_done = progress * (landings.len() - 1) as f32;
    let mut key_top = landings[0];
    for (nth, pair) in landings.windows(2).enumerate() {
        let jump_progress = jumps_done - nth as f32;
        if jump_progress > 0.0 {
            // A dot stays where the key has been.
            let radius = grid.key_radius;
            sketch.circle(pair[0].down(radius), radius / 3.0, Style::filled(Token::Soft));

            let arc = grid.jump_arc(pair[0], pair[1]);
            sketch.arrow_along(&arc, Style::line(Token::Ink, THICK));
            key_top = arc.point_at(ease(jump_progress.min(1.0)));
        }
    }
    key_top
}

/// The jump that the key does not make, to the spare column.
fn draw_next_jump(sketch: &mut Sketch, grid: &Grid, key_top: Point, bucket: u32) {
    let spare = grid.columns - 1;
    let arc = grid.jump_arc(key_top.right(grid.key_radius / 2.0), grid.landing(spare));
    sketch.arrow_along(&arc, Style::line(Token::Soft, MEDIUM).dashed());
    sketch.card(grid.icon(spare), CELL_CORNER * sketch.em, Look::Ghost(Token::Soft));
    sketch.label(Text::soft(&number(bucket + 1)).optional(), Place::inside(grid.number(spare)));
}
