//! The close-up of a table that maps hashes to servers: Maglev's entries, or Redis's slots.
//!
//! From the top, it has a row for each server with its part of the table, the table at the start of
//! the run (once it has changed), the table now, and the key, which points at its entry.

use super::{draw_heading, split_rows};
use crate::lookup::Lookup;
use crate::model::{Placement, SLOTS, maglev_sip_permutation};
use crate::picture::Picture;
use crate::servers::NO_SERVER;
use crate::world::World;
use draw::scene::Token;
use explainer::words::{capitalised, number};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THICK};
use sketch::{Area, Look, Place, Sketch, Style, Text};

/// Redis's table is drawn from this many of its slots.
const SAMPLED_SLOTS: usize = 256;

/// The rows of the picture, from the top. A server's row has the index of its id.
struct Rows {
    heads: Area,
    bodies: Area,
    count: usize,
    gap: f32,
}

impl Rows {
    fn head(&self, index: usize) -> Area {
        self.heads.row(index, self.count)
    }

    fn body(&self, index: usize) -> Area {
        self.bodies.row(index, self.count).padded(0.0, self.gap)
    }

    /// The index of the table's row. The key's row is below it.
    fn table_index(&self) -> usize {
        self.count - 2
    }

    fn table(&self) -> Area {
        self.body(self.table_index())
    }

    /// The middle of a row, half as high as the table.
    fn thin_body(&self, index: usize) -> Area {
        self.body(index).flattened_to(self.table().h / 2.0)
    }
}

/// The placement's index of the server for each of `cells` equal parts of the hashes.
fn sampled_indices(placement: &Placement, cells: usize) -> impl Iterator<Item = u32> {
    let step = u64::MAX / cells as u64;
    let middles = (0..cells as u64).map(move |cell| cell * step + step / 2);
    middles.map(|position| placement.owner_at(position).unwrap_or(NO_SERVER.into()))
}

/// The turn in which each of Maglev's entries was claimed, from 0. The servers take turns, and each
/// claims its entries in the order of its permutation.
fn claiming_turns(world: &World, table: &[u16]) -> Vec<usize> {
    let size = table.len();
    let mut turns = vec![0; size];
    for (index, &id) in world.live.iter().enumerate() {
        let (offset, skip) = maglev_sip_permutation(world.hashed_name(id), size as u32);
        let permutation = (0..size).map(|nth| (offset as usize + nth * skip as usize) % size);
        for (round, entry) in permutation.filter(|entry| table[*entry] == id).enumerate() {
            turns[entry] = round * world.live.len() + index;
        }
    }
    turns
}

impl Picture<'_> {
    /// `at_start` is the placement at the start of the run.
    pub(super) fn draw_lookup_table(
        &self,
        sketch: &mut Sketch,
        lookup: &Lookup,
        at_start: &Placement,
    ) {
        let world = self.world;
        let maglev_entries = world.placement.table().map(<[u32]>::len);
        let cells = maglev_entries.unwrap_or(SAMPLED_SLOTS).max(1);
        let table: Vec<u16> =
            sampled_indices(&world.placement, cells).map(|index| world.id_of(index)).collect();
        let progress = self.lookup_progress(lookup);

        let room = self.draw_table_heading(sketch, lookup, maglev_entries);
        let servers = world.servers.len();
        let has_old_table = world.change.is_some();
        let count = if has_old_table { servers + 3 } else { servers + 2 };
        let (heads, bodies) = split_rows(sketch, room, count);
        let rows = Rows { heads, bodies, count, gap: sketch.space.small };

        for index in 0..servers {
            let row = rows.body(index);
            sketch.line(row.left_middle(), row.right_middle(), Style::line(Token::Line, HAIRLINE));
            self.draw_row_head(sketch, rows.head(index), index as u16);
        }
        sketch.label(Text::name("Table"), Place::left_in(rows.head(rows.table_index())));

        if has_old_table {
            let old_table: Vec<u16> =
                sampled_indices(at_start, cells).map(|id| id as u16).collect();
            sketch
                .label(Text::soft("Table before").or("Before"), Place::left_in(rows.head(servers)));
            self.draw_stretches(sketch, &old_table, &|_| rows.thin_body(servers), Look::Solid);
        }

        if maglev_entries.is_some() {
            self.draw_maglev_claims(sketch, &rows, &table, progress);
        } else {
            self.draw_stretches(sketch, &table, &|id| rows.thin_body(id.into()), Look::Tinted);
            self.draw_stretches(sketch, &table, &|_| rows.table(), Look::Solid);
        }
        if progress >= 1.0 {
            self.draw_key_under_table(sketch, &rows, lookup, cells);
        }
    }

    /// `maglev_entries` is `None` for Redis. Returns the room under the heading.
    fn draw_table_heading(
        &self,
        sketch: &mut Sketch,
        lookup: &Lookup,
        maglev_entries: Option<usize>,
    ) -> Area {
        let first_line = match maglev_entries {
            Some(entries) => format!("The servers claim {entries} entries in turn."),
            None => format!("The servers share {} slots.", number(SLOTS)),
        };

        let key = capitalised(&self.world.key_phrase(lookup.key.as_bytes()));
        let owner = self.name_in_sentence(self.world.placed_owner(lookup.key.as_bytes()));
        let second_line = if self.lookup_progress(lookup) < 1.0 {
            "A key’s hash picks one of them.".into()
        } else if maglev_entries.is_some() {
            format!("{key}’s entry names {owner}.")
        } else {
            format!("{key} has {}, on {owner}.", lookup.hash_text)
        };
        draw_heading(sketch, &first_line, &second_line)
    }

    /// Fills Maglev's table entry by entry. Each claim is a circle with the number of its turn in
    /// the server's row, and a line from there down to the entry.
    fn draw_maglev_claims(&self, sketch: &mut Sketch, rows: &Rows, table: &[u16], progress: f32) {
        let corner_radius = CELL_CORNER * sketch.em;
        let turns_done = progress * table.len() as f32;
        let turns = claiming_turns(self.world, table);
        for (entry, (&id, turn)) in table.iter().zip(turns).enumerate() {
            let cell = rows.table().column(entry, table.len()).padded(HAIRLINE, 0.0);
            if turn as f32 >= turns_done {
                sketch.card(cell, corner_radius, Look::Plain);
                continue;
            }

            let colour = self.colour(id);
            let claim = cell.in_row(rows.body(id.into())).fitted(1.0);
            sketch.line(claim.bottom_middle(), cell.top_middle(), Style::line(colour, HAIRLINE));
            sketch.card(cell, corner_radius, Look::Solid(colour));
            let circle_style = Style::filled(Token::Card).outlined(colour, MEDIUM);
            sketch.circle(claim.middle(), claim.w / 2.0, circle_style);
            sketch.label(Text::new(&number(turn + 1)).small(), Place::at(claim.middle()));
        }
    }

    /// Draws neighbouring cells of one server as one shape, in the row that `row_of` gives for it.
    fn draw_stretches(
        &self,
        sketch: &mut Sketch,
        table: &[u16],
        row_of: &dyn Fn(u16) -> Area,
        look: fn(Token) -> Look,
    ) {
        let mut start = 0;
        for stretch in table.chunk_by(|a, b| a == b) {
            let id = stretch[0];
            if id != NO_SERVER {
                let first = row_of(id).column(start, table.len());
                let last = row_of(id).column(start + stretch.len() - 1, table.len());
                let area = first.union(last).padded(HAIRLINE, 0.0);
                sketch.card(area, CELL_CORNER * sketch.em, look(self.colour(id)));
            }
            start += stretch.len();
        }
    }

    fn draw_key_under_table(
        &self,
        sketch: &mut Sketch,
        rows: &Rows,
        lookup: &Lookup,
        cells: usize,
    ) {
        let table = rows.table();
        // The cells divide the 2^64 positions equally.
        let cell = ((u128::from(lookup.position) * cells as u128) >> u64::BITS) as usize;
        let tip = table.column(cell, cells).bottom_middle();

        let radius = 0.4 * table.h;
        let at = sketch.disc_inside(tip.down(table.h + 2.0 * rows.gap - radius), radius);
        let key = lookup.key.as_bytes();
        sketch.line(tip, at, Style::line(Token::Ink, THICK));
        self.draw_disc(sketch, at, radius, key, self.colour(self.world.placed_owner(key)));
    }
}
