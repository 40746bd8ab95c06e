//! Draws the SSTables on the disk as bars over their keys, and the compaction that merges some of
//! them.

use super::bands::Focus;
use super::layout::Group;
use super::marks::MARK_SHARE;
use super::{Picture, TABLE_CORNER, haze};
use crate::store::Detail;
use crate::subjects::{COMPACTION, table_subject};
use draw::motion::lerp;
use draw::pen::fade;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Look, Place, Point, Style, Text, WIRE, faded};
use storage::lsm::{Compaction, Table};

/// A compaction of more entries has no arrow for each.
const MOST_ARROWS: u64 = 64;
/// The length of the arrow at which a compaction writes.
const WRITING_ARROW: Em = Em(2.2);
/// A lower table has a finer outline.
const LOW_TABLE_PX: f32 = 6.0;

impl Picture<'_> {
    pub(super) fn draw_group_names(&mut self, groups: &[(Group, Area)]) {
        for (index, (group, area)) in groups.iter().enumerate() {
            let neighbours = [index.checked_sub(1), Some(index + 1)]
                .into_iter()
                .filter_map(|other| groups.get(other?));
            let distances = neighbours.map(|(_, other)| (other.middle().y - area.middle().y).abs());
            let room = distances.fold(area.h + self.sketch.em, f32::min) - self.sketch.space.tiny;
            let shorter = group.name.strip_prefix("days ").unwrap_or_default();

            // Of many low groups, only some are named, like the ticks of an axis.
            let name = Text::name(&group.name).or(shorter).optional_if(room < self.sketch.em);
            self.name_band(*area, room, name, &group.remark);
            let bracket = area.moved(-self.sketch.space.tiny, 0.0);
            if group.rows.len() > 1 {
                self.sketch.line(
                    bracket.top_left(),
                    bracket.bottom_left(),
                    Style::line(WIRE, HAIRLINE),
                );
            } else if group.rows.iter().all(Vec::is_empty) {
                self.sketch.rect(
                    *area,
                    TABLE_CORNER * self.sketch.em,
                    Style::line(Token::Line, HAIRLINE).dashed(),
                );
            }
        }
    }

    /// The area around the inputs and outputs of the running compaction.
    pub(super) fn compaction_area(&self) -> Option<Area> {
        let running = self.store.lsm.compaction()?;
        self.around(&mut running.inputs.iter().chain(&running.outputs).map(|table| table.id))
    }

    /// The area around the tables with these numbers.
    pub(super) fn around(&self, tables: &mut dyn Iterator<Item = u32>) -> Option<Area> {
        tables.filter_map(|id| self.places.area(&id)).reduce(Area::union)
    }

    /// Tints the background behind the tables of the running compaction.
    pub(super) fn draw_compaction_ground(&mut self, groups: &[(Group, Area)]) {
        let Some(area) = self.compaction_area() else { return };
        let output = groups
            .iter()
            .find(|(group, _)| group.is_output)
            .map_or(area, |(_, row)| area.in_row(*row));
        let area = area.union(output).grown(self.sketch.space.small);
        self.sketch.hit_area(area, COMPACTION, "The compaction");
        self.sketch.rect(area, CARD_CORNER * self.sketch.em, Style::filled(haze(Token::Orange)));
    }

    pub(super) fn draw_tables(&mut self) {
        let lsm = &self.store.lsm;
        let corner = TABLE_CORNER * self.sketch.em;

        // Tables that a compaction has just deleted fade out.
        for table in self.moment.before.lsm.tables() {
            let is_gone = lsm.tables().iter().all(|other| other.id != table.id);
            if let Some(going) =
                self.places.get(&table.id).filter(|place| is_gone && place.presence < 1.0)
            {
                let outline =
                    Style::line(fade(Token::Orange.into(), going.presence), THIN).dashed();
                self.sketch.rect(going.area, corner, outline);
            }
        }

        for table in lsm.tables() {
            let Some(area) = self.places.area(&table.id) else { continue };
            let is_merged = *self.detail == Detail::Merged
                && self.store.last_merge.is_some_and(|merge| merge.has_made(table.id));
            let is_input = lsm.compaction().is_some_and(|running| running.has_input(table.id));
            let style = if is_input || is_merged {
                Style::filled(Token::Card).outlined(Token::Orange, THIN)
            } else if *self.detail == Detail::Flush(table.id) {
                Style::filled(haze(Token::Blue)).outlined(Token::Blue, MEDIUM)
            } else {
                Style::filled(Token::Wash)
                    .outlined(WIRE, if area.h < LOW_TABLE_PX { HAIRLINE / 2.0 } else { HAIRLINE })
            };
            self.sketch.hit_area(area, table_subject(table.id), &format!("SSTable {}", table.id));
            self.sketch.rect(area, corner.min(area.w / 5.0), style);
            self.draw_block_read(table, area);
            self.marks.draw(
                &mut self.sketch,
                &mut table.entries().iter(),
                area,
                if *self.detail == Detail::Flush(table.id) { Token::Blue } else { Token::Soft },
            );
        }

        self.draw_flush();
        if let Some(running) = lsm.compaction() {
            self.draw_output(running);
        }
    }

    /// In the close-up of a flush: arrows from the memtable to the new table and, if the table has
    /// a single entry, a line to the old entry that it shadows.
    fn draw_flush(&mut self) {
        let Some(table) = self.store.lsm.tables().first() else { return };
        if *self.detail != Detail::Flush(table.id) || self.bands.focus != Focus::Bottom {
            return;
        }
        let Some(area) = self.places.area(&table.id) else { return };

        let trail = Look::Ghost(Token::Blue).style();
        let flushed = if self.bands.memtable.is_empty() { &[] } else { table.entries() };
        for entry in flushed {
            let from = self.at(entry.key, self.bands.memtable).padded(0.0, self.sketch.space.small);
            self.sketch.rect(from, MEDIUM, trail);
            self.sketch.arrow(
                from.bottom_middle(),
                from.in_row(area).top_middle(),
                Style::line(Token::Blue, THIN),
            );
        }

        let Some(old) = self.shadowed_by(table.id) else { return };
        self.sketch.line(area.bottom_middle(), old.top_middle(), trail);
        self.sketch.label(
            Text::name("new value").ink(Token::Blue),
            Place::right_of(area).or(Place::left_of(area)),
        );
    }

    /// The place of the oldest entry that a table of one entry shadows.
    pub(super) fn shadowed_by(&self, id: u32) -> Option<Area> {
        let tables = self.store.lsm.tables();
        let [only] = tables.iter().find(|table| table.id == id)?.entries() else { return None };
        let old = tables
            .iter()
            .rfind(|table| table.id != id && !table.within(only.key..only.key + 1).is_empty())?;
        Some(self.at(only.key, self.places.area(&old.id)?).scaled(MARK_SHARE))
    }

    /// The first key that the compaction has not reached yet. It moves smoothly during a step.
    fn frontier(&self, running: &Compaction) -> u64 {
        let first_input = |compaction: &Compaction| compaction.inputs.first().map(|table| table.id);
        let earlier = self
            .moment
            .before
            .lsm
            .compaction()
            .filter(|earlier| first_input(earlier) == first_input(running));
        let written = lerp(
            earlier.map_or(0, Compaction::written) as f32,
            running.written() as f32,
            self.moment.motion(),
        );
        let mut entries = running.outputs.iter().flat_map(|table| table.entries());
        entries.nth(written.round() as usize).map_or(self.scale.keys, |entry| entry.key)
    }

    fn draw_output(&mut self, running: &Compaction) {
        let frontier = self.frontier(running);
        for table in running.outputs.iter().filter(|table| table.first_key <= frontier) {
            let Some(area) = self.places.area(&table.id) else { continue };
            let is_complete = table.last_key < frontier;
            let look = Look::Ghost(Token::Orange).style();
            self.sketch.rect(
                area,
                TABLE_CORNER * self.sketch.em,
                if is_complete { look.outlined(Token::Orange, MEDIUM) } else { look },
            );
            self.marks.draw(
                &mut self.sketch,
                &mut table.within(0..frontier).iter(),
                area,
                Token::Orange,
            );
            if !is_complete {
                let from = self.at(frontier, area).middle();
                let length = (WRITING_ARROW * self.sketch.em)
                    .min(area.right() - self.sketch.space.small - from.x);
                self.sketch.arrow(
                    from,
                    from.right(length.max(0.0)),
                    Style::line(Token::Orange, MEDIUM),
                );
            }
        }

        let output_row = running.outputs.first().and_then(|table| self.places.area(&table.id));
        let has_few_entries = self.marks.is_detailed() && running.to_read <= MOST_ARROWS;
        if has_few_entries && let Some(row) = output_row {
            for input in &running.inputs {
                self.draw_arrows(running, input, frontier, row);
            }
        }
    }

    /// An arrow from each entry that the compaction keeps.
    fn draw_arrows(&mut self, running: &Compaction, input: &Table, frontier: u64, row: Area) {
        let Some(area) = self.places.area(&input.id) else { return };
        let [from, to] =
            if area.y < row.y { [area.bottom(), row.y] } else { [area.y, row.bottom()] };
        for entry in input.within(0..frontier) {
            let is_kept_by = |table: &Table| table.within(entry.key..entry.key + 1).contains(entry);
            if running.outputs.iter().any(|table| is_kept_by(table)) {
                let x = self.scale.x(entry.key);
                self.sketch.arrow(
                    Point::new(x, from),
                    Point::new(x, to),
                    Style::line(faded(Token::Orange), HAIRLINE),
                );
            }
        }
    }
}
