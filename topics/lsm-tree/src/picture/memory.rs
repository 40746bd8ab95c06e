//! Draws the rows above the disk, through which a write passes: the write-ahead log, the memtable,
//! and *wires* that join each write in the log to its sorted place in the memtable. A second
//! replica, if there is one, takes the log's row.

use super::bands::Focus;
use super::layout::short;
use super::marks::{MARK_SHARE, Status};
use super::{ARRIVED, Picture, haze};
use crate::store::{Detail, Replica};
use crate::subjects::{LOG, MEMTABLE, REPLICA};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, DOT_RADIUS, HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Look, Path, Place, Point, Style, Text, WIRE};
use storage::lsm::Entry;

/// A longer log is drawn as a bar.
const MOST_CELLS: u32 = 16;

impl Picture<'_> {
    pub(super) fn draw_memory(&mut self) {
        let band = self.bands.memtable;
        if band.is_empty() {
            return;
        }

        let lsm = &self.store.lsm;
        let is_large = self.bands.focus == Focus::Memory;
        let band = if is_large {
            band.left_part(self.cell(band, lsm.memtable().len().max(1) - 1).right() - band.x)
        } else {
            band
        };
        let is_down = matches!(self.detail, Detail::Crash(_));
        self.sketch.hit_area(band, MEMTABLE, "The memtable");
        let outline = Style::filled(Token::Card).outlined(Token::Ink, THIN);
        self.sketch.rect(
            band,
            CARD_CORNER * self.sketch.em,
            if is_down { Look::Ghost(Token::Red).style() } else { outline },
        );
        self.name_row(band, "memtable", "in memory");
        if is_down {
            self.sketch.label(
                Text::name("lost with the power").ink(Token::Red),
                Place::inside(self.bands.memtable),
            );
        }

        let is_wired = !self.bands.log.is_empty();
        if is_wired {
            self.draw_log(self.bands.log);
        }
        if let Some(replica) = self.store.replica {
            self.draw_replica(replica, self.bands.replica);
        }

        // An entry appears in the memtable only when its dot has reached the end of the wire.
        let has_arrived = self.moment.motion() >= ARRIVED;
        let detail = self.detail;
        let is_on_its_way = |entry: &Entry| match detail {
            Detail::Write(written) => written == entry && is_wired,
            Detail::Repair(kept) => kept == entry,
            Detail::Replay(_) => true,
            _ => false,
        };

        let mut present =
            lsm.memtable().values().filter(|entry| has_arrived || !is_on_its_way(entry));
        if !is_large {
            return self.marks.draw(&mut self.sketch, &mut present, band, Token::Ink);
        }

        for entry in present {
            self.draw_cell(
                self.memtable_slot(entry).inset(self.sketch.space.small),
                entry,
                Look::Solid(Token::Blue),
            );
        }
    }

    fn cell(&self, band: Area, index: usize) -> Area {
        band.grid(self.store.lsm.config().memtable_entries as usize, 1, self.sketch.space.small)
            .cell(index)
    }

    pub(super) fn memtable_slot(&self, entry: &Entry) -> Area {
        let smaller = self.store.lsm.memtable().values().filter(|other| other.key < entry.key);
        match self.bands.focus {
            Focus::Memory => self.cell(self.bands.memtable, smaller.count()),
            _ => self.at(entry.key, self.bands.memtable),
        }
    }

    fn name_row(&mut self, band: Area, name: &str, remark: &str) {
        if self.bands.focus == Focus::Memory {
            let em = self.sketch.em;
            let start = if band.y < self.bands.memtable.y {
                band.top_left().up(em)
            } else {
                band.bottom_left().down(em)
            };
            return self
                .sketch
                .label(Text::name(name).then(Text::soft(remark)), Place::starting_at(start));
        }
        self.name_band(band, band.h + self.sketch.space.small, Text::name(name), remark);
    }

    /// The place of a write in the log, if the log has cells.
    pub(super) fn log_cell(&self, index: usize) -> Option<Area> {
        let cells = self.store.lsm.config().memtable_entries;
        let has_cells = cells <= MOST_CELLS && !self.bands.log.is_empty();
        has_cells.then(|| self.cell(self.bands.log, index))
    }

    fn draw_log(&mut self, band: Area) {
        let lsm = &self.store.lsm;
        self.sketch.hit_area(band, LOG, "The log");
        let has_log = lsm.config().sync_every.is_some();
        self.name_row(band, "log", if has_log { "on disk" } else { "" });
        if !has_log {
            return self.sketch.label(Text::soft("switched off"), Place::left_in(band));
        }

        let cells = lsm.config().memtable_entries as usize;
        let corner = CELL_CORNER * self.sketch.em;
        let empty = Style::line(Token::Line, HAIRLINE);
        if self.log_cell(0).is_none() {
            let filled = |writes: usize| band.left_part(band.w * writes as f32 / cells as f32);
            self.sketch.rect(band, corner, empty);
            self.sketch.rect(filled(lsm.log().len()), corner, Look::Ghost(Token::Soft).style());
            self.sketch.rect(filled(lsm.synced()), corner, Look::Plain.style());
            let words =
                format!("{} of {} writes", short(lsm.log().len() as u64), short(cells as u64));
            return self.sketch.label(Text::soft(&words).on_patch(), Place::inside(band));
        }

        let lost: &[Entry] = match self.detail {
            Detail::Crash(lost) | Detail::Replay(lost) => lost,
            _ => &[],
        };
        for index in 0..cells {
            let Some(cell) = self.log_cell(index) else { continue };
            // Writes that a crash has lost are drawn in the cells after the log's end.
            let lost_here = index.checked_sub(lsm.log().len()).and_then(|past| lost.get(past));
            match (lsm.log().get(index), lost_here) {
                (Some(entry), _) => {
                    let look = if index >= lsm.synced() {
                        Look::Ghost(Token::Soft)
                    } else if entry.is_tombstone {
                        Look::Tinted(Token::Red)
                    } else {
                        Look::Plain
                    };
                    self.draw_cell(cell, entry, look);
                    self.draw_wire(cell.bottom_middle(), entry);
                }
                (None, Some(entry)) => self.draw_cell(cell, entry, Look::Ghost(Token::Red)),
                (None, None) => self.sketch.rect(cell, corner, empty),
            }
        }
    }

    fn draw_cell(&mut self, cell: Area, entry: &Entry, look: Look) {
        let sign = if entry.is_tombstone { "×" } else { "" };
        let text = Text::name(&format!("{sign}{}", entry.key));
        let scale = (cell.shorter_side() / self.sketch.em / 2.5).min(2.0);
        self.sketch.card(cell, CELL_CORNER * self.sketch.em, look);
        self.sketch.label(text.scaled(scale).ink(look.text()).optional(), Place::inside(cell));
    }

    /// Joins a write with its place in the memtable. A dot travels along the wire of a write that
    /// is arriving.
    fn draw_wire(&mut self, from: Point, entry: &Entry) {
        if self.store.lsm.memtable().get(&entry.key) != Some(entry) {
            return;
        }
        let wire = Path::at(from).sweep_upright_to(self.memtable_slot(entry).top_middle());
        let is_arriving = match self.detail {
            Detail::Write(arriving) | Detail::Repair(arriving) => arriving == entry,
            Detail::Replay(_) => true,
            _ => false,
        };
        let colour = if entry.is_tombstone { Token::Red } else { Token::Blue };
        self.sketch.path(
            &wire,
            if is_arriving { Style::line(colour, MEDIUM) } else { Style::line(WIRE, HAIRLINE) },
        );
        if is_arriving && self.moment.motion() < ARRIVED {
            self.sketch.circle(
                wire.point_at(self.moment.motion() / ARRIVED),
                DOT_RADIUS * self.sketch.em,
                Style::filled(colour),
            );
        }
    }

    fn draw_replica(&mut self, replica: Replica, band: Area) {
        self.sketch.hit_area(band, REPLICA, "Replica B");
        let outline = Style::filled(haze(Token::Green)).outlined(Token::Green, THIN);
        self.sketch.rect(
            band,
            CARD_CORNER * self.sketch.em,
            if replica.is_repaired { outline } else { outline.dashed() },
        );
        self.name_row(band, "replica B", if replica.is_repaired { "is back" } else { "is down" });
        let column = self.at(replica.kept.key, band);
        self.marks.sign(
            &mut self.sketch,
            Status::Live,
            column.flattened_to(MARK_SHARE * band.h),
            Token::Green,
        );

        let place = if column.x < band.middle().x {
            Place::right_of(column)
        } else {
            Place::left_of(column)
        };
        self.sketch.label(Text::new(&format!("still has key {}", replica.kept.key)).small(), place);
        if replica.is_repaired {
            self.draw_wire(column.bottom_middle(), &replica.kept);
        }
    }
}
