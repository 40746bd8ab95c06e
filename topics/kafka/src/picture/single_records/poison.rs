//! Shows what happens to a poison record: one that fails every time it is processed.
//!
//! The top row has the consumer's attempts, one after the other. Below it is the partition's log.
//! If failed records go to a retry topic, a third row has that topic and the dead-letter topic,
//! with arrows for the record's moves.

use super::{Cells, Shade, draw_slot, warning};
use crate::picture::Picture;
use crate::picture::notes::note_text;
use crate::queries::PartitionView;
use crate::settings::OnFailure;
use crate::types::{ConsumerId, PartitionId, RecordId};
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::{BADGE_RADIUS, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, Track};

const FEWEST_CELLS: u64 = 9;
/// The room between the retry topic and the dead letters, in cells.
const ARROW_CELLS: u64 = 2;
const MAX_ROW_HEIGHT: Em = Em(6.5);

type Row<'a> = (PartitionId, PartitionView<'a>);

/// The first poison record in the log.
#[derive(Clone, Copy)]
struct Poison {
    offset: u64,
    record: RecordId,
}

/// The cells that the retry topic takes, with the arrow that follows it.
fn cells_before_dead_letters(retry: PartitionView) -> u64 {
    // It has room for two records even while it is empty, and for the slot of the next.
    retry.end().max(2) + 1 + ARROW_CELLS
}

impl Picture<'_> {
    pub(super) fn draw_poison(
        &self,
        sketch: &mut Sketch,
        id: PartitionId,
        partition: PartitionView,
    ) {
        let retry_and_dead = self.rows.get(1).copied().zip(self.rows.last().copied());
        let has_topics = retry_and_dead.is_some();
        let row = Track::rest().at_most(MAX_ROW_HEIGHT * sketch.em);
        let line = sketch.lines(1);
        let gap = Track::share(0.4).at_most(sketch.space.huge);
        let [title, attempts, above, log, below, topics, captions, note] = sketch.stage().rows(
            sketch.space.small,
            [
                line,
                row,
                gap,
                row,
                sketch.lines(2),
                row.only_if(has_topics),
                line.only_if(has_topics),
                sketch.note_row(2),
            ],
        );

        // All rows have cells of the same size.
        let (names, room) = log.split_left(self.names_width(sketch));
        let topics_cell_count = retry_and_dead
            .map_or(0, |((_, retry), (_, dead))| cells_before_dead_letters(retry) + dead.end() + 1);
        let cell_count = (partition.end() + 1).max(topics_cell_count).max(FEWEST_CELLS);
        let cells_in = |row| Cells::new(room.in_row(row), cell_count);
        let cells = Cells::new(room, cell_count);

        self.draw_seated(sketch, names.in_row(title.union(above)), ConsumerId(0));
        self.draw_attempts(sketch, room.in_row(title), cells_in(attempts), cell_count);
        let topic = self.topic_label(sketch, partition.tp.topic, names.w).small();
        sketch.label(topic, Place::inside(names));
        self.draw_poisoned_log(sketch, cells, id, partition);

        let poison = self.first_poison(partition);
        if let Some((retry, dead)) = retry_and_dead {
            let indent = (cell_count - topics_cell_count).min(1);
            let row = Cells { first: cells_in(topics).at(indent) };
            let logs = self.draw_failure_topics(sketch, row, captions, retry, dead);
            if let Some(poison) = poison {
                draw_moves(sketch, cells.at(poison.offset), poison.record, logs);
            }
        } else if let Some(poison) = poison {
            self.label_poison(sketch, cells, below, partition, poison);
        }
        sketch.label(self.poison_note(poison), Place::inside(note));
    }

    fn first_poison(&self, partition: PartitionView) -> Option<Poison> {
        let mut records = (0..).zip(partition.log.iter());
        let (offset, record) = records.find(|(_, record)| self.status_of(record.id).poison)?;
        Some(Poison { offset, record: record.id })
    }

    /// Draws the retry topic and the dead letters side by side. Returns the cells of each.
    fn draw_failure_topics<'a>(
        &self,
        sketch: &mut Sketch,
        retry_cells: Cells,
        captions: Area,
        (retry_id, retry): Row<'a>,
        (dead_id, dead): Row<'a>,
    ) -> [(Cells, PartitionView<'a>); 2] {
        let dead_cells = Cells { first: retry_cells.at(cells_before_dead_letters(retry)) };
        for (cells, id, partition, name) in [
            (retry_cells, retry_id, retry, "retry topic"),
            (dead_cells, dead_id, dead, "dead letters"),
        ] {
            self.draw_poisoned_log(sketch, cells, id, partition);
            let start = cells.first.in_row(captions).left_middle();
            sketch.label(Text::name(name).small(), Place::starting_at(start));
        }
        [(retry_cells, retry), (dead_cells, dead)]
    }

    /// Names the poison record. If it blocks the consumer, a bracket in the row `below` counts the
    /// records that wait behind it.
    fn label_poison(
        &self,
        sketch: &mut Sketch,
        cells: Cells,
        below: Area,
        partition: PartitionView,
        poison: Poison,
    ) {
        const BRACKET: [(f32, f32); 4] = [(0.0, 0.0), (0.0, 1.0), (1.0, 1.0), (1.0, 0.0)];
        let label = if self.status_of(poison.record).set_aside > 0 { "skipped" } else { "poison" };
        sketch.label(warning(label), Place::below(cells.at(poison.offset).grown(THICK)));

        let is_blocking =
            self.world.observer.consumers.iter().any(|history| history.blocked_by.is_some());
        let next = poison.offset + 1;
        if is_blocking && next < partition.end() {
            let row = below.top_part(below.h / 4.0);
            let span = cells.span(next, partition.end()).in_row(row).padded(sketch.em, 0.0);
            sketch.path(&Path::in_area(span, &BRACKET), Style::line(Token::Soft, THIN));
            let waiting = format!("{} waiting", number(partition.end() - next));
            sketch.label(Text::soft(&waiting), Place::below(span));
        }
    }

    fn draw_poisoned_log(
        &self,
        sketch: &mut Sketch,
        cells: Cells,
        id: PartitionId,
        partition: PartitionView,
    ) {
        self.partition_hit_area(sketch, cells.span(0, partition.end() + 1), id, partition);
        for (offset, record) in (0..).zip(partition.log.iter()) {
            let status = self.status_of(record.id);
            let cell = cells.at(offset);
            if status.poison {
                self.draw_record(sketch, cell.inset(THIN), record.id, Shade::Faulty);
            } else {
                let shade = if status.processed > 0 { Shade::Done } else { Shade::Fresh };
                self.draw_record(sketch, cell, record.id, shade);
            }
        }
        draw_slot(sketch, cells.at(partition.end()));
        if self.world.waiting_in(id) > 0 {
            self.draw_head(sketch, cells, id, partition);
        }
    }

    /// The latest attempts: a result for each success, and a cross for each failure.
    fn draw_attempts(&self, sketch: &mut Sketch, title: Area, cells: Cells, cell_count: u64) {
        sketch.label(Text::soft("attempts, one after the other"), Place::left_in(title));
        let lane = cells.span(0, cell_count);
        sketch.line(lane.left_middle(), lane.right_middle(), Style::line(Token::Line, THIN));

        let attempts = &self.world.observer.journal.attempts;
        let too_old = attempts.len().saturating_sub(cell_count as usize);
        for (index, attempt) in (0..).zip(attempts.iter().skip(too_old)) {
            let cell = cells.at(index);
            if self.status_of(attempt.fetched.record).poison {
                self.draw_record(sketch, cell.scaled(0.8), attempt.fetched.record, Shade::Missing);
                sketch.failure_badge(cell.point(0.75, 0.85), BADGE_RADIUS * sketch.em);
            } else {
                self.draw_result(sketch, cell, attempt.fetched.record, attempt.who, Shade::Fresh);
            }
        }
    }

    fn poison_note(&self, poison: Option<Poison>) -> Text {
        let Some(Poison { record, .. }) = poison else {
            return note_text("No record is poison so far.", "");
        };
        let name = self.product_name(record);
        let attempts = self.world.observer.journal.attempts.iter();
        let failures = attempts.filter(|attempt| attempt.fetched.record == record).count();
        if failures == 0 {
            let head = format!("The red {name} is a poison record.");
            return note_text(&head, "It will fail every time.");
        }

        let detail = match self.world.settings().on_failure {
            OnFailure::Block => "Everything behind it waits.",
            OnFailure::Skip if self.world.naming().is_plain() => {
                return note_text("The red record is skipped.", "It is never processed.");
            }
            OnFailure::Skip => {
                return note_text(&format!("The red {name} is skipped."), "It never gets a label.");
            }
            OnFailure::RetryTopic if self.status_of(record).set_aside > 0 => {
                "Now it is a dead letter."
            }
            OnFailure::RetryTopic => "It waits in the retry topic.",
        };
        let times = if failures == 1 { "once".into() } else { count(failures, "time") };
        note_text(&format!("The red {name} has failed {times}."), detail)
    }
}

/// An arrow for each failure of a record, from its cell to its next one in these logs.
fn draw_moves(
    sketch: &mut Sketch,
    mut from: Area,
    record: RecordId,
    logs: [(Cells, PartitionView); 2],
) {
    for (cells, partition) in logs {
        for (offset, _) in (0..).zip(partition.log.iter()).filter(|(_, copy)| copy.id == record) {
            let to = cells.at(offset);
            let tip = to.point(0.3, 0.0).up(THIN);
            let neck = tip.up(sketch.em / 2.0);
            let route = if from.y < to.y {
                Path::at(from.bottom_middle()).sweep_upright_to(neck)
            } else {
                // Within a row, the arrow makes an arch.
                let start = from.point(0.7, 0.0);
                Path::at(start).curve_to(
                    start.up(sketch.em + sketch.space.medium),
                    neck.up(sketch.em),
                    neck,
                )
            };
            sketch.arrow_along(&route.line_to(tip), Style::line(Token::Red, MEDIUM));
            from = to;
        }
    }
}
