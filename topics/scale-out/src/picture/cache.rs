//! Draws the cache: a square of entries in the stream of reads, between the web servers and the
//! databases.

use super::databases::Plan;
use super::labels::{alarming_if, down};
use super::{Picture, READS};
use crate::world::Failure;
use draw::scene::Token;
use explainer::map::Component;

use sketch::sizes::{HAIRLINE, MEDIUM};
use sketch::{Area, Point, Style, Text, WIRE};

// As shares of the column of queries.
const MIDDLE_X: f32 = 0.54;
const WIDTH: f32 = 0.38;
const ZOOMED_WIDTH: f32 = 0.52;
const MAX_HEIGHT_SHARE: f32 = 0.3;

const ENTRIES_IN_A_ROW: usize = 4;
/// The corner radius and the padding of the cache, as a share of its side.
const PADDING: f32 = 0.12;
/// An entry's side, as a share of its cell's.
const ENTRY_SHARE: f32 = 0.78;

impl Picture<'_> {
    /// Whether the picture is a close-up of a cache that has just been added. It then leaves out
    /// the writes.
    pub(super) fn is_about_cache(&self) -> bool {
        self.layout.is_zoomed() && self.world.newest == Some(Component::Cache)
    }

    pub(super) fn cache_area(&self, plan: &Plan) -> Area {
        let column = self.layout.queries;
        let w = if self.layout.is_zoomed() { ZOOMED_WIDTH } else { WIDTH } * column.w;
        let h = w
            .min(MAX_HEIGHT_SHARE * column.h)
            .max(self.query_widths().reads + self.sketch.space.small);
        if self.is_about_cache() {
            return Area::around(
                Point { x: column.right() - w / 2.0, y: self.layout.axis },
                w,
                w.min(column.h),
            );
        }
        // It is level with the end of the reads, but stays below the axis and inside the column.
        let y = plan.reads_inlet.y.max(self.layout.axis + h / 2.0).min(column.bottom() - h / 2.0);
        Area::around(Point { y, ..column.point(MIDDLE_X, 0.0) }, w, h)
    }

    pub(super) fn draw_cache(&mut self, plan: &Plan) {
        if !self.has(Component::Cache) {
            return;
        }
        let area = self.cache_area(plan);
        let column = self.layout.queries;
        self.mark_subject(Component::Cache, self.with_caption(area));
        let hits = self.world.settings.hit_ratio.0;
        let (outline, detail) = if self.has_failed(Failure::Cache) {
            (Token::Red, alarming_if(true, Text::soft("empty")))
        } else if self.world.is_down(Component::Cache) {
            (Token::Line, down())
        } else {
            (READS, Text::soft(&format!("{hits}% hits")).or(&format!("{hits}%")))
        };
        let padding = PADDING * area.shorter_side();
        self.sketch.rect(area, padding, Style::filled(Token::Card).outlined(outline, MEDIUM));
        let entry =
            if outline == READS { Style::filled(READS) } else { Style::line(WIRE, HAIRLINE) };
        for cell in area.inset(padding).grid(ENTRIES_IN_A_ROW, ENTRIES_IN_A_ROW, 0.0).cells() {
            self.sketch.rect(cell.scaled(ENTRY_SHARE), HAIRLINE, entry);
        }
        self.failure_handle(area, Failure::Cache, "Empty the cache");
        let note_target = if self.layout.is_zoomed() {
            area.top_middle()
        } else {
            column.in_row(area).right_middle()
        };
        self.set_note_target(Component::Cache, note_target);

        let room = if self.is_about_cache() {
            area.w + self.em
        } else {
            2.0 * (1.0 - MIDDLE_X) * column.w - self.sketch.space.small
        };
        self.caption_under(area.bottom_middle(), room, Text::name("Cache"), detail);
    }
}
