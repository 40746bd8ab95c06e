//! Draws the second consumer group, which reads the same topic with its own offsets. It has a gear
//! in a panel below the first group, and a thin lane under each log: hatched in red where it has
//! skipped records, and filled where it has read them.

use super::Picture;
use super::log_layout::Log;
use super::logs::draw_ribbon;
use crate::names::SECOND_GROUP;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, HAIRLINE, THIN};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, Track, faded, tint};

const COLOUR: Token = Token::Gold;
pub const PANEL_HEIGHT: Em = Em(6.0);
pub const LANE_HEIGHT: Em = Em(1.7);
const HATCH_STEP_PX: f32 = 6.0;

impl Picture<'_> {
    pub(super) fn has_second_group(&self) -> bool {
        self.world.settings().second_group_start().is_some()
    }

    pub(super) fn draw_second_group(&self, sketch: &mut Sketch, area: Area, logs: &[Log]) {
        let has_started = self.world.second_progress().is_some();
        let [name, panel] = area.rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
        sketch.label(
            self.group_label(sketch, SECOND_GROUP, name.w).ink(COLOUR).shrinking(),
            Place::inside(name),
        );

        let outline = Style::line(Token::Line, THIN);
        let outline = if has_started { outline } else { outline.dashed() };
        sketch.rect(panel, CARD_CORNER * sketch.em, outline);
        let look = if has_started { Look::Tinted(COLOUR) } else { Look::Ghost(COLOUR) };
        let radius = panel.inset(sketch.space.small).shorter_side() / 2.0;
        sketch.gear(panel.middle(), radius, 0.0, look);

        for log in logs {
            self.draw_second_lane(sketch, log);
        }
    }

    fn draw_second_lane(&self, sketch: &mut Sketch, log: &Log) {
        let Some(bookmark) = self.world.system.second_group.bookmark(log.id) else { return };
        let name = self.world.naming().group_name(SECOND_GROUP);
        let lane = log.second_lane.bottom_part(0.8 * log.second_lane.h);
        let skipped = log.cells(log.partition.base, bookmark.began).in_row(lane);
        let read = log.cells(bookmark.began, bookmark.committed).in_row(lane);

        if !skipped.is_empty() {
            sketch.rect(skipped, THIN, Style::line(Token::Red, HAIRLINE));
            sketch.hatch(skipped, HATCH_STEP_PX, Style::line(faded(Token::Red), HAIRLINE));
            let records = number(bookmark.began.saturating_sub(log.partition.base));
            let label =
                Text::name(&format!("{name} skipped {records}")).or(&format!("skipped {records}"));
            sketch
                .label(label.small().ink(Token::Red).on_patch().optional(), Place::inside(skipped));
        }
        sketch.rect(read, THIN, Style::filled(tint(COLOUR)).outlined(COLOUR, HAIRLINE));
        let records = number(bookmark.committed - bookmark.began);
        let label = Text::new(&format!("{name} read {records}")).or(&format!("read {records}"));
        sketch
            .label(label.small().optional(), Place::left_in(read.padded(sketch.space.small, 0.0)));
        draw_ribbon(sketch, Point::new(read.right(), lane.y), lane.h, COLOUR);
    }
}
