//! Draws the records in a log's cells.
//!
//! Normally a record is an icon for its key: a product of the shop in the lessons, or a parcel if
//! there are more keys than products. In the *plain* style, which the user can choose, a record
//! shows its offset instead. In a squeezed log, records shrink to stripes. Processed records are
//! pale, and faulty ones are red.

use super::log_layout::Log;
use super::{Extra, Picture};
use crate::names::{colour_of, key_colour};
use crate::subjects;
use crate::types::{KeyId, Record};
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, tint};

const NARROWEST_ICON_PX: f32 = 8.0;
/// Where records are narrower than this, one stripe stands for several.
const NARROWEST_STRIPE_PX: f32 = 3.0;
/// How many of a stripe's records are examined for faults.
const MOST_EXAMINED: usize = 8;
/// Longer offsets would leave room for too few cells.
const HIGHEST_WRITTEN_OFFSET: u64 = 9_999;
const MIN_WRITTEN_CELL_HEIGHT: Em = Em(1.1);
pub const PROCESSED_ALPHA: u8 = 85;

impl Picture<'_> {
    /// Whether records are plain, and the picture is not about their keys.
    pub(super) fn shows_offsets(&self) -> bool {
        self.world.naming().is_plain()
            && ![Extra::Keys, Extra::KeyOrder, Extra::Wrapped]
                .into_iter()
                .any(|extra| self.shows(extra))
    }

    /// Records that show offsets are grey, unless the user points at their key.
    pub(super) fn record_colour(&self, key: KeyId) -> Token {
        if self.shows_offsets() && self.view.lit() != Some(subjects::key(key)) {
            Token::Soft
        } else {
            key_colour(key)
        }
    }

    /// The width of a cell that holds any offset of these logs. `None` if they are not written.
    pub(super) fn offset_width(&self, sketch: &Sketch, cell_height: f32) -> Option<f32> {
        if !self.shows_offsets() || cell_height < MIN_WRITTEN_CELL_HEIGHT * sketch.em {
            return None;
        }
        let highest = self.rows.iter().map(|(_, partition)| partition.end()).max()?;
        if highest > HIGHEST_WRITTEN_OFFSET {
            return None;
        }
        let zeros = "0".repeat(highest.to_string().len());
        Some(sketch.width_of(&Text::name(&zeros).small()) + THIN)
    }

    pub(super) fn draw_records(&self, sketch: &mut Sketch, log: &Log) {
        let records_per_cell = ((NARROWEST_STRIPE_PX / log.pitch).ceil() as u64).max(1);
        let has_stripes = log.pitch < NARROWEST_ICON_PX.max(log.band.h / 4.0);
        let mut dividers = Path::default();
        let mut offset = log.first;
        while let Some(record) = log.partition.record(offset) {
            let next = offset.saturating_add(records_per_cell).min(log.partition.end());
            let cell = log.cells(offset, next);
            let is_faulty =
                (offset..next).take(MOST_EXAMINED).any(|offset| self.is_faulty(log, offset));
            let ink =
                if is_faulty { Token::Red.into() } else { self.record_ink(log, record, offset) };

            if has_stripes {
                let stripe = if is_faulty { cell.padded(0.0, -THICK) } else { cell.scaled(0.6) };
                sketch.rect(stripe, 0.0, Style::filled(ink));
            } else {
                dividers = dividers.jump_to(cell.top_left()).line_to(cell.bottom_left());
                if is_faulty {
                    let red = Style::filled(tint(Token::Red)).outlined(Token::Red, MEDIUM);
                    sketch.rect(cell, 0.0, red);
                }
                self.draw_cell(sketch, log, record, offset, ink);
            }
            offset = next;
        }
        sketch
            .path(&dividers, Style::line(Ink::with_alpha(Token::Soft, PROCESSED_ALPHA), HAIRLINE));

        // A frame around the records that the owner has fetched, but not processed yet.
        if self.shows(Extra::Fetched)
            && let Some(who) = log.partition.holder().owner()
            && let Some(claim) = self.world.consumer(who).and_then(|owner| owner.claim(log.id))
        {
            let colour = colour_of(who);
            let fetched = log.cells(log.head, claim.position);
            sketch.rect(fetched, 0.0, Style::filled(tint(colour)).outlined(colour, MEDIUM));
        }
    }

    /// A record is pale once it is processed, unless its key is highlighted.
    fn record_ink(&self, log: &Log, record: Record, offset: u64) -> Ink {
        let is_highlighted = match self.view.lit() {
            Some(lit) => lit == subjects::key(record.key),
            None => self.shows(Extra::Keys),
        };
        let colour = self.record_colour(record.key);
        if offset < log.head && !is_highlighted {
            Ink::with_alpha(colour, PROCESSED_ALPHA)
        } else {
            colour.into()
        }
    }

    /// Whether a record is poison or was skipped. Whole logs also show the repeated ones.
    fn is_faulty(&self, log: &Log, offset: u64) -> bool {
        let Some(record) = log.partition.record(offset) else { return false };
        let Some(status) = self.world.observer.fates.get(record.id as usize) else { return false };
        let is_repeated = status.processed > 1;
        let is_skipped = status.processed == 0 && offset < log.head;
        status.poison || (is_repeated && self.shows(Extra::WholeLogs)) || is_skipped
    }

    fn draw_cell(&self, sketch: &mut Sketch, log: &Log, record: Record, offset: u64, ink: Ink) {
        let cell = log.cells(offset, offset + 1);
        // The records of a pasted backlog are not known one by one.
        if self.world.observer.fates.get(record.id as usize).is_some() {
            let name = format!("offset {offset}");
            sketch.hit_area(cell.scaled(0.5), subjects::record(record.id), &name);
        }

        if self.shows(Extra::CloseUp) {
            let (icon, foot) = cell.split_bottom(LINE_HEIGHT * sketch.em);
            sketch.label(Text::soft(&number(offset)).optional(), Place::inside(foot));
            self.draw_key(sketch, icon, record.key, ink);
        } else if log.has_offsets {
            // The oldest cell is cut off while it slides out.
            let is_whole = cell.w + HAIRLINE >= log.pitch;
            if is_whole {
                let text = self.offset_text(log, record, offset, ink);
                sketch.label(text.small().optional(), Place::at(cell.middle()));
            }
        } else if let Some(text) = self.text_in_place_of_icon(sketch, log, record, offset) {
            sketch.label(text.optional(), Place::at(cell.middle()));
        } else {
            self.draw_key(sketch, cell, record.key, ink);
        }
    }

    fn offset_text(&self, log: &Log, record: Record, offset: u64, ink: Ink) -> Text {
        let digits = offset.to_string();
        if self.is_faulty(log, offset) {
            Text::name(&digits).ink(Token::Red)
        } else if self.view.lit() == Some(subjects::key(record.key)) {
            Text::name(&digits).ink(ink)
        } else if offset < log.head {
            Text::soft(&digits)
        } else {
            let colour = if self.is_unread(log.partition) { Token::Red } else { Token::Ink };
            Text::name(&digits).ink(colour)
        }
    }

    /// A record's key or offset, if a layer of the picture asks for that and the cell has the room.
    fn text_in_place_of_icon(
        &self,
        sketch: &Sketch,
        log: &Log,
        record: Record,
        offset: u64,
    ) -> Option<Text> {
        let cell = log.cells(offset, offset + 1);
        let shows_key = self.shows(Extra::Keys) && record.key > 0;
        if self.world.naming().is_plain() && !self.shows(Extra::Numbers) {
            let key = Text::name(&format!("k{}", record.key)).small().ink(key_colour(record.key));
            let is_written =
                shows_key && sketch.width_of(&key) + THICK < cell.w && cell.h >= sketch.em;
            return if is_written { Some(key) } else { None };
        }

        // Offsets are written all along the first log. The others show only the committed one.
        let shows_offset = self.shows(Extra::Numbers)
            && (log.id.index() == 0 || offset == log.partition.done_to());
        let value = if shows_offset {
            offset
        } else if shows_key && self.world.naming().product_of(record.key).is_none() {
            u64::from(record.key)
        } else {
            return None;
        };
        let text = Text::soft(&number(value));
        if sketch.width_of(&text) < cell.w { Some(text) } else { None }
    }

    /// The icon of a record with this key, in the middle of an area.
    pub(super) fn draw_key(&self, sketch: &mut Sketch, area: Area, key: KeyId, ink: Ink) {
        const PARCEL: [(f32, f32); 8] = [
            (0.1, 0.15),
            (0.4, 0.15),
            (0.4, 0.45),
            (0.6, 0.45),
            (0.6, 0.15),
            (0.9, 0.15),
            (0.9, 0.85),
            (0.1, 0.85),
        ];
        let square = area.fitted(1.0).scaled(0.78);
        match self.world.naming().product_of(key) {
            Some(product) => sketch.product(square.middle(), square.w, product, ink),
            None if self.world.naming().is_plain() => sketch.record(square.middle(), square.w, ink),
            None => sketch.path(&Path::in_area(square, &PARCEL).close(), Style::filled(ink)),
        }
    }
}
