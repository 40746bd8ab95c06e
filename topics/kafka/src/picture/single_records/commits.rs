//! Shows what the time of a commit means when a consumer crashes.
//!
//! One log is at the top, with its committed offset. Below it, each of two consumers has a row with
//! a result under every record that it has processed. When the second takes over from the first,
//! the rows overlap (records are processed twice) or leave a hole (records are skipped).

use super::{Cells, Shade, warning};
use crate::names::colour_of;
use crate::observer::journal::Batch;
use crate::picture::Picture;
use crate::picture::logs::draw_ribbon;
use crate::picture::notes::note_text;
use crate::queries::PartitionView;
use crate::settings::Commit;
use crate::system::consumer::Consumer;
use crate::types::PartitionId;
use draw::scene::Token;
use explainer::words::{capitalised, count};
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, Track, tint};
use std::ops::Range;

const FEWEST_CELLS: u64 = 8;
const MAX_LOG_HEIGHT: Em = Em(6.0);
const MAX_LANE_HEIGHT: Em = Em(8.5);

/// How the partition passed from its first reader to the second.
struct Handover {
    /// The first reader's latest batch.
    batch: Option<Batch>,
    /// The offset after the last record that the first reader processed.
    done: u64,
    /// The offset at which the second reader began.
    resumed: Option<u64>,
}

impl Handover {
    /// The offsets that both readers process.
    fn overlap(&self) -> Range<u64> {
        self.resumed.unwrap_or(self.done)..self.done
    }

    /// The offsets that neither reader processes.
    fn hole(&self) -> Range<u64> {
        self.done..self.resumed.unwrap_or(self.done)
    }
}

impl Picture<'_> {
    /// Whether there are two consumers, of which none has restarted, and only records that can be
    /// processed.
    pub(super) fn fits_commits(&self) -> bool {
        let world = self.world;
        let has_restarted = |who: &Consumer| {
            // `incarnation` counts a consumer's exits.
            let exits_without_restart = if who.is_running() { 0 } else { 1 };
            who.incarnation != exits_without_restart
        };
        world.consumers().len() == 2
            && !world.consumers().iter().any(|who| has_restarted(who))
            && world.settings().poison_share.0 == 0
    }

    fn handover(&self, partition: PartitionView) -> Handover {
        let journal = &self.world.observer.journal;
        let Some(first_reader) = journal.batches.first().map(|batch| batch.who) else {
            return Handover { batch: None, done: 0, resumed: None };
        };
        let last_batch = journal.batches.iter().rfind(|batch| batch.who == first_reader);
        let last_attempt = journal.attempts.iter().rfind(|attempt| attempt.who == first_reader);

        let has_new_reader = partition.holder().reader().is_some_and(|who| who != first_reader);
        let resumed = match journal.batches.iter().find(|batch| batch.who != first_reader) {
            Some(batch) => Some(batch.start),
            // It has not polled yet, and will begin at the committed offset.
            None if has_new_reader => Some(partition.done_to()),
            None => None,
        };
        Handover {
            batch: last_batch.copied(),
            done: last_attempt.map_or(0, |attempt| attempt.fetched.offset + 1),
            resumed,
        }
    }

    fn is_transactional(&self) -> bool {
        self.world.settings().commit == Commit::Transaction
    }

    pub(super) fn draw_commits(
        &self,
        sketch: &mut Sketch,
        id: PartitionId,
        partition: PartitionView,
    ) {
        let lane = Track::share(1.5).at_most(MAX_LANE_HEIGHT * sketch.em);
        let line = sketch.lines(1);
        let heading = sketch.lines(2).only_if(sketch.size != Size::Phone);
        let log = Track::rest().at_most(MAX_LOG_HEIGHT * sketch.em);
        let [heading, flag, bracket, log, upper, lower, verdict, note] = sketch.stage().rows(
            sketch.space.small,
            [heading, line, line, log, lane, lane, line, sketch.note_row(2)],
        );
        let (names, room) = log.split_left(self.names_width(sketch));
        let cells = Cells::new(room, partition.end().max(FEWEST_CELLS));
        let handover = self.handover(partition);
        if !heading.is_empty() {
            let title = guarantee_title(self.world.settings().commit);
            sketch.label(title, Place::aligned_in(heading, 0.0, 0.0));
        }

        let affected = self.highlight_handover(sketch, cells, verdict, &handover);
        self.partition_hit_area(sketch, log, id, partition);
        sketch.label(Text::soft(&self.partition_label(id)).or("log"), Place::inside(names));
        for (offset, record) in (0..).zip(partition.log.iter()) {
            let is_settled = self.status_of(record.id).processed > 0 && !affected.contains(&offset);
            let shade = if is_settled { Shade::Done } else { Shade::Fresh };
            self.draw_record(sketch, cells.at(offset), record.id, shade);
        }

        for (who, lane) in self.world.consumers().iter().zip([upper, lower]) {
            self.draw_seated(sketch, names.in_row(lane), who.id);
            let results =
                Cells { first: cells.first.in_row(lane).flattened_to(1.2 * cells.first.h) };
            self.draw_results(sketch, who, results, cells.first.bottom(), &handover);

            let is_second_reader = handover.batch.is_some_and(|batch| batch.who != who.id);
            if is_second_reader {
                for offset in handover.hole() {
                    let Some(record) = partition.record(offset) else { continue };
                    self.draw_record(
                        sketch,
                        results.at(offset).scaled(0.8),
                        record.id,
                        Shade::Missing,
                    );
                }
            }
        }

        if let Some(batch) = handover.batch {
            self.draw_batch_bracket(
                sketch,
                cells.span(batch.start, batch.end).in_row(bracket),
                batch,
            );
        }
        let committed = cells.at(handover.resumed.unwrap_or(partition.done_to()));
        draw_committed_offset(sketch, flag, committed.bottom_left(), &handover);
        sketch.label(self.commits_note(&handover), Place::inside(note));
    }

    /// Tints the columns of the hole or the overlap, from the log down to the row `verdict`, where
    /// it names them. Returns their offsets.
    fn highlight_handover(
        &self,
        sketch: &mut Sketch,
        cells: Cells,
        verdict: Area,
        handover: &Handover,
    ) -> Range<u64> {
        let (offsets, label, colour) = if !handover.hole().is_empty() {
            (handover.hole(), "skipped", Token::Red)
        } else if self.is_transactional() {
            (handover.overlap(), "each counts once", Token::Green)
        } else {
            (handover.overlap(), "processed twice", Token::Red)
        };
        if !offsets.is_empty() {
            let span = cells.span(offsets.start, offsets.end);
            let columns = span.in_row(span.union(verdict));
            sketch.rect(columns, CARD_CORNER * sketch.em, Style::filled(tint(colour)));
            sketch.label(warning(label).ink(colour), Place::at(span.in_row(verdict).middle()));
        }
        offsets
    }

    fn draw_batch_bracket(&self, sketch: &mut Sketch, area: Area, batch: Batch) {
        const BRACKET: [(f32, f32); 4] = [(0.0, 1.0), (0.0, 0.5), (1.0, 0.5), (1.0, 1.0)];
        let span = area.padded(sketch.space.medium, 0.0);
        let colour = colour_of(batch.who);
        sketch.path(&Path::in_area(span, &BRACKET), Style::line(colour, THIN));

        let name = if self.is_transactional() { "one transaction" } else { "one batch" };
        let label = Text::soft(name).or("batch").ink(colour).on_patch().optional();
        sketch.label(label, Place::at(span.middle()).within(span.w));
    }

    /// A consumer's results, strung on a line. The second reader's line comes down from the log,
    /// whose lower edge is at `log_y`.
    fn draw_results(
        &self,
        sketch: &mut Sketch,
        who: &Consumer,
        cells: Cells,
        log_y: f32,
        handover: &Handover,
    ) {
        let all_attempts = &self.world.observer.journal.attempts;
        let attempts = || all_attempts.iter().filter(|attempt| attempt.who == who.id);
        let is_first = handover.batch.is_some_and(|batch| batch.who == who.id);
        let Some(start) = (if is_first { Some(0) } else { handover.resumed }) else { return };

        let from = cells.at(start).left_middle();
        let next = cells.at(attempts().next_back().map_or(start, |last| last.fetched.offset + 1));
        let origin = if is_first { from } else { Point::new(from.x, log_y) };
        sketch.path(
            &Path::through([origin, from, next.left_middle()]),
            Style::line(colour_of(who.id), MEDIUM),
        );

        // The results of an aborted transaction are pale and struck out.
        let has_aborted = is_first && self.is_transactional() && !handover.overlap().is_empty();
        for attempt in attempts() {
            let cell = cells.at(attempt.fetched.offset);
            let is_aborted = has_aborted && handover.overlap().contains(&attempt.fetched.offset);
            let counts = !is_aborted && self.status_of(attempt.fetched.record).processed > 0;
            let shade = if counts { Shade::Fresh } else { Shade::Done };
            self.draw_result(sketch, cell, attempt.fetched.record, who.id, shade);
            if is_aborted {
                sketch.line(
                    cell.point(0.05, 0.95),
                    cell.point(0.95, 0.05),
                    Style::line(Token::Ink, MEDIUM),
                );
            }
        }

        let has_crashed = !who.is_running() && !self.world.has_closed(who.id);
        if has_crashed {
            let radius = (LINE_HEIGHT * sketch.em).min(next.w / 4.0);
            let badge = sketch.inside(Area::of_disc(next.left_middle().right(radius), radius));
            sketch.failure_badge(badge.middle(), radius);
            let label = warning(if has_aborted { "crash: aborted" } else { "crash" });
            sketch.label(label.optional(), Place::right_of(badge));
        }
    }

    fn commits_note(&self, handover: &Handover) -> Text {
        let stats = &self.world.observer.stats;
        // Unless records are plain, the example is a shop that prints a label for each order.
        let [record, result, done] = if self.world.naming().is_plain() {
            ["record", "result", "processed"]
        } else {
            ["order", "label", "printed"]
        };
        let Some(first) = handover.batch.and_then(|batch| self.world.consumer(batch.who)) else {
            return note_text(&format!("Each {record} needs one {result}."), "");
        };

        let name = self.consumer_name(first.id);
        if stats.skipped > 0 {
            note_text(
                &format!("Committed, but not {done}."),
                &format!("{} will never get a {result}.", count(stats.skipped, record)),
            )
        } else if stats.again > 0 {
            note_text(
                &format!("{}, but not committed.", capitalised(done)),
                &format!("That makes {} too many.", count(stats.again, result)),
            )
        } else if self.is_transactional() && !handover.overlap().is_empty() {
            note_text(
                &format!("{name}’s transaction is aborted."),
                &format!("Only committed {result}s count."),
            )
        } else if first.is_running() {
            note_text(
                &format!("{name} makes a {result} for each {record}."),
                "Kafka knows only the committed offset.",
            )
        } else {
            note_text(&format!("{name} is gone."), "Reading resumes at the committed offset.")
        }
    }
}

/// The delivery guarantee that a way to commit gives, and how.
fn guarantee_title(commit: Commit) -> Text {
    let (guarantee, rule) = match commit {
        Commit::Auto => ("Automatic commits", "commit every few seconds"),
        Commit::AfterBatch => ("At least once", "process, then commit"),
        Commit::Periodic => ("At least once", "commit processed records every few seconds"),
        Commit::BeforeBatch => ("At most once", "commit, then process"),
        Commit::Transaction => ("Exactly once", "commit results and offset together"),
    };
    Text::name(guarantee).then(Text::soft(rule))
}

/// A line from `foot` up to a ribbon in `row`, with a label on the side that has more room.
fn draw_committed_offset(sketch: &mut Sketch, row: Area, foot: Point, handover: &Handover) {
    let top = Point::new(foot.x, row.y);
    sketch.line(top, foot, Style::line(Token::Ink, THICK));
    let ribbon = draw_ribbon(sketch, top, sketch.em, Token::Ink);

    let name = if handover.resumed.is_some() {
        "committed offset at the takeover"
    } else {
        "committed offset"
    };
    let place =
        if top.x < row.middle().x { Place::right_of(ribbon) } else { Place::left_of(ribbon) };
    let room = (top.x - row.x).max(row.right() - top.x) - sketch.em;
    sketch.label(Text::new(name).small().or("committed then"), place.within(room));
}
