//! One log, and under it the results of two consumers. After a crash, their rows overlap or leave a
//! hole.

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
const HIGHEST_LOG: Em = Em(6.0);
const HIGHEST_LANE: Em = Em(8.5);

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
    fn overlap(&self) -> Range<u64> {
        self.resumed.unwrap_or(self.done)..self.done
    }

    fn hole(&self) -> Range<u64> {
        self.done..self.resumed.unwrap_or(self.done)
    }
}

impl Picture<'_> {
    /// Whether there are two consumers, of which none has restarted, and only records that can be
    /// processed.
    pub(super) fn fits_commits(&self) -> bool {
        let world = self.world;
        world.consumers().len() == 2
            && world.consumers().iter().all(|it| it.incarnation == u32::from(!it.is_running()))
            && world.settings().poison_share.0 == 0
    }

    fn handover(&self, partition: PartitionView) -> Handover {
        let journal = &self.world.observer.journal;
        let first = journal.batches.first().map(|it| it.who);
        let has_passed =
            first.is_some() && partition.holder().reader().is_some_and(|who| Some(who) != first);
        let resumed = journal.batches.iter().find(|it| Some(it.who) != first).map(|it| it.start);
        Handover {
            batch: journal.batches.iter().rfind(|it| Some(it.who) == first).copied(),
            done: journal
                .attempts
                .iter()
                .rfind(|it| Some(it.who) == first)
                .map_or(0, |it| it.fetched.offset + 1),
            resumed: resumed.or(Some(partition.done_to()).filter(|_| has_passed)),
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
        let lane = Track::share(1.5).at_most(HIGHEST_LANE * sketch.em);
        let line = sketch.lines(1);
        let heading = sketch.lines(2).only_if(sketch.size != Size::Phone);
        let log = Track::rest().at_most(HIGHEST_LOG * sketch.em);
        let [heading, flag, bracket, log, upper, lower, verdict, note] = sketch.stage().rows(
            sketch.space.small,
            [heading, line, line, log, lane, lane, line, sketch.note_row(2)],
        );
        let (names, room) = log.split_left(self.names_width(sketch));
        let cells = Cells::new(room, partition.end().max(FEWEST_CELLS));
        let handover = self.handover(partition);
        let (guarantee, rule) = match self.world.settings().commit {
            Commit::Auto => ("Automatic commits", "commit every few seconds"),
            Commit::AfterBatch => ("At least once", "process, then commit"),
            Commit::Periodic => ("At least once", "commit processed records every few seconds"),
            Commit::BeforeBatch => ("At most once", "commit, then process"),
            Commit::Transaction => ("Exactly once", "commit results and offset together"),
        };
        if !heading.is_empty() {
            sketch.label(
                Text::name(guarantee).then(Text::soft(rule)),
                Place::aligned_in(heading, 0.0, 0.0),
            );
        }
        let (offsets, words, colour) = match handover.hole() {
            hole if !hole.is_empty() => (hole, "skipped", Token::Red),
            _ if self.is_transactional() => (handover.overlap(), "each counts once", Token::Green),
            _ => (handover.overlap(), "processed twice", Token::Red),
        };
        if !offsets.is_empty() {
            let span = cells.span(offsets.start, offsets.end);
            sketch.rect(
                span.in_row(span.union(verdict)),
                CARD_CORNER * sketch.em,
                Style::filled(tint(colour)),
            );
            sketch.label(warning(words).ink(colour), Place::at(span.in_row(verdict).middle()));
        }
        self.partition_thing(sketch, log, id, partition);
        sketch.label(Text::soft(&self.partition_label(id)).or("log"), Place::inside(names));
        for (offset, record) in (0..).zip(partition.log.iter()) {
            let is_plain = self.fate(record.id).processed > 0 && !offsets.contains(&offset);
            self.draw_record(
                sketch,
                cells.at(offset),
                record.id,
                if is_plain { Shade::Done } else { Shade::Fresh },
            );
        }
        for (who, lane) in self.world.consumers().iter().zip([upper, lower]) {
            self.draw_seated(sketch, names.in_row(lane), who.id);
            let results =
                Cells { first: cells.first.in_row(lane).flattened_to(1.2 * cells.first.h) };
            self.draw_results(sketch, who, results, cells.first.bottom(), &handover);
            for offset in
                handover.hole().filter(|_| handover.batch.is_some_and(|it| it.who != who.id))
            {
                let Some(record) = partition.record(offset) else { continue };
                self.draw_record(sketch, results.at(offset).scaled(0.8), record.id, Shade::Missing);
            }
        }
        if let Some(batch) = handover.batch {
            let span =
                cells.span(batch.start, batch.end).in_row(bracket).padded(sketch.space.medium, 0.0);
            let colour = colour_of(batch.who);
            sketch.path(
                &Path::in_area(span, &[(0.0, 1.0), (0.0, 0.5), (1.0, 0.5), (1.0, 1.0)]),
                Style::line(colour, THIN),
            );
            let name =
                Text::soft(if self.is_transactional() { "one transaction" } else { "one batch" })
                    .or("batch");
            sketch.label(
                name.ink(colour).on_patch().optional(),
                Place::at(span.middle()).within(span.w),
            );
        }
        let foot = cells.at(handover.resumed.unwrap_or(partition.done_to())).bottom_left();
        let top = Point::new(foot.x, flag.y);
        sketch.line(top, foot, Style::line(Token::Ink, THICK));
        let ribbon = draw_ribbon(sketch, top, sketch.em, Token::Ink);
        let name = Text::new(if handover.resumed.is_some() {
            "committed offset at the takeover"
        } else {
            "committed offset"
        });
        let place =
            if top.x < flag.middle().x { Place::right_of(ribbon) } else { Place::left_of(ribbon) };
        sketch.label(
            name.small().or("committed then"),
            place.within((top.x - flag.x).max(flag.right() - top.x) - sketch.em),
        );
        sketch.label(self.commits_note(&handover), Place::inside(note));
    }

    /// A consumer's results on a thread. That of the second reader comes down from the log, which
    /// ends at `log_y`.
    fn draw_results(
        &self,
        sketch: &mut Sketch,
        who: &Consumer,
        cells: Cells,
        log_y: f32,
        handover: &Handover,
    ) {
        let attempts = || self.world.observer.journal.attempts.iter().filter(|it| it.who == who.id);
        let is_first = handover.batch.is_some_and(|it| it.who == who.id);
        let Some(start) = (if is_first { Some(0) } else { handover.resumed }) else { return };
        let from = cells.at(start).left_middle();
        let next = cells.at(attempts().next_back().map_or(start, |it| it.fetched.offset + 1));
        let origin = if is_first { from } else { Point::new(from.x, log_y) };
        sketch.path(
            &Path::through([origin, from, next.left_middle()]),
            Style::line(colour_of(who.id), MEDIUM),
        );
        let has_aborted = is_first && self.is_transactional() && !handover.overlap().is_empty();
        for attempt in attempts() {
            let cell = cells.at(attempt.fetched.offset);
            let is_aborted = has_aborted && handover.overlap().contains(&attempt.fetched.offset);
            let counts = !is_aborted && self.fate(attempt.fetched.record).processed > 0;
            self.draw_result(
                sketch,
                cell,
                attempt.fetched.record,
                who.id,
                if counts { Shade::Fresh } else { Shade::Done },
            );
            if is_aborted {
                sketch.line(
                    cell.point(0.05, 0.95),
                    cell.point(0.95, 0.05),
                    Style::line(Token::Ink, MEDIUM),
                );
            }
        }
        if !who.is_running() && !self.world.has_closed(who.id) {
            let radius = (LINE_HEIGHT * sketch.em).min(next.w / 4.0);
            let badge = sketch.inside(Area::of_disc(next.left_middle().right(radius), radius));
            sketch.failure_badge(badge.middle(), radius);
            let words = warning(if has_aborted { "crash: aborted" } else { "crash" });
            sketch.label(words.optional(), Place::right_of(badge));
        }
    }

    fn commits_note(&self, handover: &Handover) -> Text {
        let stats = &self.world.observer.stats;
        let [record, result, done] = if self.world.naming().is_plain() {
            ["record", "result", "processed"]
        } else {
            ["order", "label", "printed"]
        };
        let Some(first) = handover.batch.and_then(|it| self.world.consumer(it.who)) else {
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
