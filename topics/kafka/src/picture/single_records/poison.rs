//! A poison record's way through its partition, the retry topic and the dead letters, under the
//! consumer's attempts.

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
const HIGHEST_ROW: Em = Em(6.5);

impl Picture<'_> {
    pub(super) fn draw_poison(
        &self,
        sketch: &mut Sketch,
        id: PartitionId,
        partition: PartitionView,
    ) {
        let world = self.world;
        let further = self.rows.get(1).zip(self.rows.last());
        let row = Track::rest().at_most(HIGHEST_ROW * sketch.em);
        let line = sketch.lines(1);
        let gap = Track::share(0.4).at_most(sketch.space.huge);
        let has_topics = further.is_some();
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
        let (names, room) = log.split_left(self.names_width(sketch));
        let further_cells = further
            .map_or(0, |(retry, dead)| retry.1.end().max(2) + ARROW_CELLS + dead.1.end() + 2);
        let places = (partition.end() + 1).max(further_cells).max(FEWEST_CELLS);
        let cells = Cells::new(room, places);

        self.draw_seated(sketch, names.in_row(title.union(above)), ConsumerId(0));
        self.draw_attempts(
            sketch,
            room.in_row(title),
            Cells::new(room.in_row(attempts), places),
            places,
        );
        sketch.label(
            self.topic_label(sketch, partition.tp.topic, names.w).small(),
            Place::inside(names),
        );
        self.draw_poisoned_log(sketch, cells, id, partition);
        let poison = (0..)
            .zip(partition.log.iter())
            .find(|(_, it)| self.fate(it.id).poison)
            .map(|(at, it)| (at, it.id));
        if let Some((&(retry_id, retry), &(dead_id, dead))) = further {
            let row = Cells::new(room.in_row(topics), places);
            let retry_cells = Cells { first: row.at((places - further_cells).min(1)) };
            let dead_cells = Cells { first: retry_cells.at(retry.end().max(2) + 1 + ARROW_CELLS) };
            for (cells, id, partition, name) in [
                (retry_cells, retry_id, retry, "retry topic"),
                (dead_cells, dead_id, dead, "dead letters"),
            ] {
                self.draw_poisoned_log(sketch, cells, id, partition);
                sketch.label(
                    Text::name(name).small(),
                    Place::starting_at(cells.first.in_row(captions).left_middle()),
                );
            }
            if let Some((offset, record)) = poison {
                draw_moves(
                    sketch,
                    cells.at(offset),
                    record,
                    [(retry_cells, retry), (dead_cells, dead)],
                );
            }
        } else if let Some((offset, record)) = poison {
            let words = if self.fate(record).set_aside { "skipped" } else { "poison" };
            sketch.label(warning(words), Place::below(cells.at(offset).grown(THICK)));
            if world.observer.consumers.iter().any(|it| it.blocked_by.is_some())
                && offset + 1 < partition.end()
            {
                let span = cells
                    .span(offset + 1, partition.end())
                    .in_row(below.top_part(below.h / 4.0))
                    .padded(sketch.em, 0.0);
                let bracket =
                    Path::in_area(span, &[(0.0, 0.0), (0.0, 1.0), (1.0, 1.0), (1.0, 0.0)]);
                sketch.path(&bracket, Style::line(Token::Soft, THIN));
                sketch.label(
                    Text::soft(&format!("{} waiting", number(partition.end() - offset - 1))),
                    Place::below(span),
                );
            }
        }
        sketch.label(self.poison_note(poison.map(|it| it.1)), Place::inside(note));
    }

    fn draw_poisoned_log(
        &self,
        sketch: &mut Sketch,
        cells: Cells,
        id: PartitionId,
        partition: PartitionView,
    ) {
        self.partition_thing(sketch, cells.span(0, partition.end() + 1), id, partition);
        for (offset, record) in (0..).zip(partition.log.iter()) {
            match self.fate(record.id) {
                fate if fate.poison => {
                    self.draw_record(sketch, cells.at(offset).inset(THIN), record.id, Shade::Faulty)
                }
                fate if fate.processed > 0 => {
                    self.draw_record(sketch, cells.at(offset), record.id, Shade::Done)
                }
                _ => self.draw_record(sketch, cells.at(offset), record.id, Shade::Fresh),
            }
        }
        draw_slot(sketch, cells.at(partition.end()));
        if self.world.waiting_in(id) > 0 {
            self.draw_head(sketch, cells, id, partition);
        }
    }

    /// The latest attempts: a label for each success, and a cross for each failure.
    fn draw_attempts(&self, sketch: &mut Sketch, title: Area, cells: Cells, places: u64) {
        let attempts = &self.world.observer.journal.attempts;
        sketch.label(Text::soft("attempts, one after the other"), Place::left_in(title));
        let lane = cells.span(0, places);
        sketch.line(lane.left_middle(), lane.right_middle(), Style::line(Token::Line, THIN));
        for (index, attempt) in
            (0..).zip(attempts.iter().skip(attempts.len().saturating_sub(places as usize)))
        {
            let cell = cells.at(index);
            if self.fate(attempt.fetched.record).poison {
                self.draw_record(sketch, cell.scaled(0.8), attempt.fetched.record, Shade::Missing);
                sketch.failure_badge(cell.point(0.75, 0.85), BADGE_RADIUS * sketch.em);
            } else {
                self.draw_result(sketch, cell, attempt.fetched.record, attempt.who, Shade::Fresh);
            }
        }
    }

    fn poison_note(&self, poison: Option<RecordId>) -> Text {
        let Some(record) = poison else { return note_text("No record is poison so far.", "") };
        let name = self.product_name(record);
        let failures = self
            .world
            .observer
            .journal
            .attempts
            .iter()
            .filter(|it| it.fetched.record == record)
            .count();
        let detail = match self.world.settings().on_failure {
            _ if failures == 0 => {
                return note_text(
                    &format!("The red {name} is a poison record."),
                    "It will fail every time.",
                );
            }
            OnFailure::Block => "Everything behind it waits.",
            OnFailure::Skip if self.world.naming().is_plain() => {
                return note_text("The red record is skipped.", "It is never processed.");
            }
            OnFailure::Skip => {
                return note_text(&format!("The red {name} is skipped."), "It never gets a label.");
            }
            OnFailure::RetryTopic if self.fate(record).set_aside => "Now it is a dead letter.",
            OnFailure::RetryTopic => "It waits in the retry topic.",
        };
        note_text(
            &format!(
                "The red {name} has failed {}.",
                if failures == 1 { "once".into() } else { count(failures, "time") }
            ),
            detail,
        )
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
        for (offset, _) in (0..).zip(partition.log.iter()).filter(|(_, it)| it.id == record) {
            let to = cells.at(offset);
            let tip = to.point(0.3, 0.0).up(THIN);
            let neck = tip.up(sketch.em / 2.0);
            let route = if from.y < to.y {
                Path::at(from.bottom_middle()).sweep_upright_to(neck)
            } else {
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
