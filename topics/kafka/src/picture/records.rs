//! The records in a log: products, parcels where there are more keys than products, and stripes
//! where they are squeezed. Plain records show their offsets.

use super::logs::Log;
use super::{Extra, Picture};
use crate::names::{colour_of, key_colour};
use crate::subjects;
use crate::types::{KeyId, Record};
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, tint};

const NARROWEST_SIGN_PX: f32 = 8.0;
/// Where records are narrower than this, one stripe stands for several.
const NARROWEST_STRIPE_PX: f32 = 3.0;
/// How many of a stripe's records are examined for faults.
const MOST_EXAMINED: usize = 8;
/// Longer offsets would leave room for too few cells.
const HIGHEST_WRITTEN_OFFSET: u64 = 9_999;
const LOWEST_WRITTEN_CELL: Em = Em(1.1);
pub const PROCESSED_ALPHA: u8 = 85;

impl Picture<'_> {
    /// Whether records are plain, and the picture is not about their keys.
    pub(super) fn shows_offsets(&self) -> bool {
        self.world.naming().is_plain()
            && ![Extra::Keys, Extra::KeyOrder, Extra::Wrapped].into_iter().any(|it| self.shows(it))
    }

    pub(super) fn record_colour(&self, key: KeyId) -> Token {
        if self.shows_offsets() && self.view.lit() != Some(subjects::key(key)) {
            Token::Soft
        } else {
            key_colour(key)
        }
    }

    /// The width of a cell that holds any offset of these logs. `None` if they are not written.
    pub(super) fn offset_width(&self, sketch: &Sketch, cell_height: f32) -> Option<f32> {
        if !self.shows_offsets() || cell_height < LOWEST_WRITTEN_CELL * sketch.em {
            return None;
        }
        let highest = self
            .rows
            .iter()
            .map(|(_, partition)| partition.end())
            .max()
            .filter(|it| *it <= HIGHEST_WRITTEN_OFFSET)?;
        Some(sketch.width_of(&Text::name(&"0".repeat(highest.to_string().len())).small()) + THIN)
    }

    pub(super) fn draw_records(&self, sketch: &mut Sketch, log: &Log) {
        let stride = ((NARROWEST_STRIPE_PX / log.pitch).ceil() as u64).max(1);
        let mut walls = Path::default();
        let mut offset = log.first;
        while let Some(record) = log.partition.record(offset) {
            let next = offset.saturating_add(stride).min(log.partition.end());
            let cell = log.cells(offset, next);
            let is_lit = self
                .view
                .lit()
                .map_or(self.shows(Extra::Keys), |lit| lit == subjects::key(record.key));
            let is_faulty =
                (offset..next).take(MOST_EXAMINED).any(|offset| self.is_faulty(log, offset));
            let ink = match self.record_colour(record.key) {
                _ if is_faulty => Token::Red.into(),
                colour if offset < log.head && !is_lit => Ink::with_alpha(colour, PROCESSED_ALPHA),
                colour => colour.into(),
            };
            if log.pitch < NARROWEST_SIGN_PX.max(log.band.h / 4.0) {
                sketch.rect(
                    if is_faulty { cell.padded(0.0, -THICK) } else { cell.scaled(0.6) },
                    0.0,
                    Style::filled(ink),
                );
            } else {
                walls = walls.jump_to(cell.top_left()).line_to(cell.bottom_left());
                if is_faulty {
                    sketch.rect(
                        cell,
                        0.0,
                        Style::filled(tint(Token::Red)).outlined(Token::Red, MEDIUM),
                    );
                }
                self.draw_cell(sketch, log, record, offset, ink);
            }
            offset = next;
        }
        sketch.path(&walls, Style::line(Ink::with_alpha(Token::Soft, PROCESSED_ALPHA), HAIRLINE));
        if self.shows(Extra::Fetched)
            && let Some(who) = log.partition.holder().owner()
            && let Some(claim) = self.world.consumer(who).and_then(|it| it.claim(log.id))
        {
            let colour = colour_of(who);
            sketch.rect(
                log.cells(log.head, claim.position),
                0.0,
                Style::filled(tint(colour)).outlined(colour, MEDIUM),
            );
        }
    }

    /// Whether a record is poison or was passed over. Whole logs also show the repeated ones.
    fn is_faulty(&self, log: &Log, offset: u64) -> bool {
        let fate = log
            .partition
            .record(offset)
            .and_then(|record| self.world.observer.fates.get(record.id as usize));
        fate.is_some_and(|it| {
            it.poison
                || (it.processed > 1 && self.shows(Extra::WholeLogs))
                || (it.processed == 0 && offset < log.head)
        })
    }

    fn draw_cell(&self, sketch: &mut Sketch, log: &Log, record: Record, offset: u64, ink: Ink) {
        let cell = log.cells(offset, offset + 1);
        // The records of a pasted backlog are not known one by one.
        if self.world.observer.fates.get(record.id as usize).is_some() {
            sketch.hit_area(
                cell.scaled(0.5),
                subjects::record(record.id),
                &format!("offset {offset}"),
            );
        }
        if self.shows(Extra::CloseUp) {
            let (sign, foot) = cell.split_bottom(LINE_HEIGHT * sketch.em);
            sketch.label(Text::soft(&number(offset)).optional(), Place::inside(foot));
            return self.draw_key(sketch, sign, record.key, ink);
        }
        if log.has_offsets {
            let digits = offset.to_string();
            let text = match offset < log.head {
                _ if self.is_faulty(log, offset) => Text::name(&digits).ink(Token::Red),
                _ if self.view.lit() == Some(subjects::key(record.key)) => {
                    Text::name(&digits).ink(ink)
                }
                true => Text::soft(&digits),
                false => Text::name(&digits).ink(if self.is_unread(log.partition) {
                    Token::Red
                } else {
                    Token::Ink
                }),
            };
            // The oldest cell is cut off while it slides out.
            if cell.w + HAIRLINE >= log.pitch {
                sketch.label(text.small().optional(), Place::at(cell.middle()));
            }
            return;
        }
        if self.world.naming().is_plain() && !self.shows(Extra::Numbers) {
            let key = Text::name(&format!("k{}", record.key)).small().ink(key_colour(record.key));
            if self.shows(Extra::Keys)
                && record.key > 0
                && sketch.width_of(&key) + THICK < cell.w
                && cell.h >= sketch.em
            {
                return sketch.label(key.optional(), Place::at(cell.middle()));
            }
            return self.draw_key(sketch, cell, record.key, ink);
        }
        let has_plain_key = self.shows(Extra::Keys)
            && record.key > 0
            && self.world.naming().product_of(record.key).is_none();
        let is_numbered = self.shows(Extra::Numbers)
            && (log.id.index() == 0 || offset == log.partition.done_to());
        let written =
            if is_numbered { Some(offset) } else { has_plain_key.then_some(record.key.into()) };
        match written
            .map(|it| Text::soft(&number(it)))
            .filter(|text| sketch.width_of(text) < cell.w)
        {
            Some(text) => sketch.label(text.optional(), Place::at(cell.middle())),
            None => self.draw_key(sketch, cell, record.key, ink),
        }
    }

    /// The sign of a record with this key, in the middle of an area.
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
