//! A table that maps hashes to servers, under a row for each server's part of it: Maglev's entries,
//! or Redis's slots.

use super::{draw_heading, split_rows};
use crate::lookup::Lookup;
use crate::model::{Placement, SLOTS, maglev_sip_permutation};
use crate::picture::Picture;
use crate::world::{NONE, World};
use draw::scene::Token;
use explainer::words::{capitalised, number};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THICK};
use sketch::{Area, Look, Place, Sketch, Style, Text};

/// Redis's table is drawn from this many of its slots.
const SAMPLED_SLOTS: usize = 256;

/// The index of the server for each of `cells` equal parts of the hashes.
fn owners(placement: &Placement, cells: usize) -> impl Iterator<Item = u32> {
    let step = u64::MAX / cells as u64;
    (0..cells as u64)
        .map(move |cell| placement.owner_at(cell * step + step / 2).unwrap_or(NONE.into()))
}

/// The turn in which each of Maglev's entries was claimed, from 0. A server claims in the order of
/// its preferences.
fn turns(world: &World, table: &[u16]) -> Vec<usize> {
    let mut turns = vec![0; table.len()];
    for (index, id) in world.live.iter().enumerate() {
        let (offset, skip) = maglev_sip_permutation(world.hashed_name(*id), table.len() as u32);
        let preferred =
            (0..table.len()).map(|nth| (offset as usize + nth * skip as usize) % table.len());
        for (round, entry) in preferred.filter(|entry| table[*entry] == *id).enumerate() {
            turns[entry] = round * world.live.len() + index;
        }
    }
    turns
}

impl Picture<'_> {
    pub(super) fn draw_lookup_table(
        &self,
        sketch: &mut Sketch,
        lookup: &Lookup,
        first: &Placement,
    ) {
        let world = self.world;
        let entries = world.placement.table().map(<[u32]>::len);
        let cells = entries.unwrap_or(SAMPLED_SLOTS).max(1);
        let table: Vec<_> =
            owners(&world.placement, cells).map(|index| world.id_of(index)).collect();
        let owner = self.present_owner(lookup);
        let way = self.lookup_progress(lookup);
        let head = match entries {
            Some(entries) => format!("The servers claim {entries} entries in turn."),
            None => format!("The servers share {} slots.", number(SLOTS)),
        };
        let key = capitalised(&self.world.spoken_key(lookup.key.as_bytes()));
        let rest = match entries {
            _ if way < 1.0 => "A key’s hash picks one of them.".into(),
            Some(_) => format!("{key}’s entry names {}.", self.short_name(owner)),
            None => format!("{key} has {}, on {}.", lookup.native, self.short_name(owner)),
        };
        let room = draw_heading(sketch, &head, &rest);
        let servers = world.servers.len();
        let rows = servers + 2 + usize::from(world.change.is_some());
        let (heads, body) = split_rows(sketch, room, rows);
        let gap = sketch.space.small;
        let row = |index: usize| body.row(index, rows).padded(0.0, gap);
        for index in 0..servers {
            sketch.line(
                row(index).left_middle(),
                row(index).right_middle(),
                Style::line(Token::Line, HAIRLINE),
            );
            self.draw_row_head(sketch, heads.row(index, rows), index as u16);
        }
        let strip = row(rows - 2);
        sketch.label(Text::name("Table"), Place::left_in(heads.row(rows - 2, rows)));
        if world.change.is_some() {
            let before: Vec<_> = owners(first, cells).map(|id| id as u16).collect();
            sketch.label(
                Text::soft("Table before").or("Before"),
                Place::left_in(heads.row(servers, rows)),
            );
            self.draw_stretches(
                sketch,
                &before,
                &|_| row(servers).flattened_to(strip.h / 2.0),
                Look::Solid,
            );
        }
        if entries.is_some() {
            for (entry, (turn, id)) in turns(world, &table).into_iter().zip(table).enumerate() {
                let cell = strip.column(entry, cells).padded(HAIRLINE, 0.0);
                if turn as f32 >= way * cells as f32 {
                    sketch.card(cell, CELL_CORNER * sketch.em, Look::Plain);
                    continue;
                }
                let claim = cell.in_row(row(id.into())).fitted(1.0);
                sketch.line(
                    claim.bottom_middle(),
                    cell.top_middle(),
                    Style::line(self.hue(id), HAIRLINE),
                );
                sketch.card(cell, CELL_CORNER * sketch.em, Look::Solid(self.hue(id)));
                sketch.circle(
                    claim.middle(),
                    claim.w / 2.0,
                    Style::filled(Token::Card).outlined(self.hue(id), MEDIUM),
                );
                sketch.label(Text::new(&number(turn + 1)).small(), Place::at(claim.middle()));
            }
        } else {
            self.draw_stretches(
                sketch,
                &table,
                &|id| row(id.into()).flattened_to(strip.h / 2.0),
                Look::Tinted,
            );
            self.draw_stretches(sketch, &table, &|_| strip, Look::Solid);
        }
        if way >= 1.0 {
            let cell = ((u128::from(lookup.position) * cells as u128) >> u64::BITS) as usize;
            let tip = strip.column(cell, cells).bottom_middle();
            let radius = 0.4 * strip.h;
            let at = sketch.disc_inside(tip.down(strip.h + 2.0 * gap - radius), radius);
            sketch.line(tip, at, Style::line(Token::Ink, THICK));
            self.draw_disc(sketch, at, radius, lookup.key.as_bytes(), self.hue(owner));
        }
    }

    /// Draws neighbouring cells of one server as one shape.
    fn draw_stretches(
        &self,
        sketch: &mut Sketch,
        table: &[u16],
        row: &dyn Fn(u16) -> Area,
        look: fn(Token) -> Look,
    ) {
        let mut start = 0;
        for stretch in table.chunk_by(|a, b| a == b) {
            let id = stretch[0];
            if id != NONE {
                let cell = |index: usize| row(id).column(index, table.len());
                let area = cell(start).union(cell(start + stretch.len() - 1));
                sketch.card(
                    area.padded(HAIRLINE, 0.0),
                    CELL_CORNER * sketch.em,
                    look(self.hue(id)),
                );
            }
            start += stretch.len();
        }
    }
}
