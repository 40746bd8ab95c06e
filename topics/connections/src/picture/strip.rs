//! Draws the strip under the sequence diagram: the segments as the phone has them.
//!
//! Each file has a row, and each segment a cell whose style shows whether it is still to come,
//! missing, waiting behind a gap, or delivered. With a single file, shaded "funnels" join the cells
//! to the moments at which they arrived. In a call, a cell is a piece of sound.

use super::{FILES, Picture, file_colour};
use crate::subjects::MAX_CELLS;
use crate::subjects::SubjectKind;
use crate::transfer::{SOUND_PER_PACKET, Segment};
use crate::world::State;
use draw::scene::Token;
use explainer::words::{milliseconds, number};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, faded, tint};

const MIN_WIDTH_WITH_NUMBER: Em = Em(1.35);
/// The heights of the bars of a sound wave, as shares of a cell. They repeat.
const LOUDNESS: [f32; 7] = [0.3, 0.6, 0.85, 0.5, 0.7, 0.25, 0.45];
const BARS_PER_PIECE: usize = 3;
const TIMES_WIDTH: Em = Em(4.6);
const MAX_NUMBERED: usize = 20;
const MAX_FUNNELS: usize = 24;

impl Picture<'_> {
    pub(super) fn cell(&self, sketch: &Sketch, segment: &Segment) -> Area {
        let settings = &self.world.settings;
        let mut row = self.strip.row(segment.file as usize, settings.file_count() as usize);
        if settings.file_count() > 1 {
            // Leave room for the file's name at the left, and for its time at the right.
            (_, row) = row.split_left(self.names.w);
            (row, _) = row.split_right(TIMES_WIDTH * sketch.em);
        }
        let place = segment.place_in_file as usize;
        let cells = settings.segments_per_file() as usize;

        // Many narrow cells would shimmer in one row, so they are folded into two.
        let is_folded =
            settings.file_count() == 1 && cells <= MAX_CELLS && row.w < cells as f32 * sketch.em;
        let rows = if is_folded { 2 } else { 1 };
        let cell = row.column(place / rows, cells.div_ceil(rows)).row(place % rows, rows);
        cell.padded((cell.w / 10.0).min(sketch.space.tiny), HAIRLINE)
    }

    pub(super) fn draw_strip(&self, sketch: &mut Sketch) {
        let world = self.world;
        let segments = &world.transfer.segments;
        if world.settings.file_count() == 1 {
            self.draw_funnels(sketch);
        } else {
            self.draw_files(sketch);
        }

        if segments.len() <= MAX_CELLS {
            for (id, segment) in (1..).zip(segments) {
                self.draw_cell(sketch, id, segment);
            }
        } else {
            for file in 0..world.settings.files {
                self.draw_bars(sketch, file);
            }
        }
        self.draw_counts(sketch);
    }

    /// Draws a long file with one bar for each run of segments in the same state.
    fn draw_bars(&self, sketch: &mut Sketch, file: u32) {
        let world = self.world;
        let segments: Vec<_> =
            world.transfer.segments.iter().filter(|segment| segment.file == file).collect();
        for run in segments.chunk_by(|a, b| world.state_of(a) == world.state_of(b)) {
            let bar = self.cell(sketch, run[0]).union(self.cell(sketch, run[run.len() - 1]));
            sketch.rect(bar, 0.0, self.style_of(run[0]));
        }
    }

    fn style_of(&self, segment: &Segment) -> Style {
        match self.world.state_of(segment) {
            State::Coming => Style::filled(Token::Wash).outlined(Token::Line, HAIRLINE),
            State::Delivered => Style::filled(faded(file_colour(segment))),
            State::Waiting | State::Missed if self.is_held(segment) => {
                Look::Solid(Token::Orange).style()
            }
            _ => Style::line(Token::Red, MEDIUM).dashed(),
        }
    }

    /// Whether a segment has arrived but waits in the phone, or has missed its turn that way.
    pub(super) fn is_held(&self, segment: &Segment) -> bool {
        let state = self.world.state_of(segment);
        state == State::Waiting || (state == State::Missed && segment.arrives == segment.expected)
    }

    fn draw_cell(&self, sketch: &mut Sketch, id: u32, segment: &Segment) {
        let cell = self.cell(sketch, segment);
        let name = format!("{} {id}", self.world.settings.unit());
        sketch.hit_area(cell, SubjectKind::Segment.subject(id), &name);
        sketch.rect(cell, (CELL_CORNER * sketch.em).min(cell.w / 4.0), self.style_of(segment));
        let button = self.world.toggle_loss(id);
        sketch.action_button(cell, &button.label, &button.act);

        if self.world.settings.is_call() {
            self.draw_sound(sketch, cell, segment);
            return;
        }
        let order_matters = self.world.settings.file_count() == 1 || !self.world.lost.is_empty();
        let is_few = self.world.transfer.segments.len() <= MAX_NUMBERED;
        if order_matters && is_few && cell.w >= MIN_WIDTH_WITH_NUMBER * sketch.em {
            let ink =
                if self.is_held(segment) { Look::Solid(Token::Orange).text() } else { Token::Ink };
            sketch.label(
                Text::new(&number(id)).small().ink(ink).optional(),
                Place::at(cell.middle()),
            );
        }
    }

    /// Outlines a piece of sound while it is due, and draws a wave in it once it is delivered.
    fn draw_sound(&self, sketch: &mut Sketch, cell: Area, segment: &Segment) {
        let due = self.world.due(segment);
        if !self.world.is_done() && (due..due + SOUND_PER_PACKET).contains(&self.now) {
            sketch.rect(cell, CELL_CORNER * sketch.em, Style::line(Token::Ink, MEDIUM));
            sketch.label(Text::name("its turn").optional(), Place::above(cell));
        }
        if self.world.state_of(segment) != State::Delivered {
            return;
        }

        let first_bar = segment.place_in_file as usize * BARS_PER_PIECE;
        for bar in 0..BARS_PER_PIECE {
            let height = cell.h * LOUDNESS[(first_bar + bar) % LOUDNESS.len()];
            let middle = cell.column(bar, BARS_PER_PIECE).middle();
            let area = Area::around(middle, cell.w / 8.0, height);
            sketch.rect(area, MEDIUM, Style::filled(Token::Ink));
        }
    }

    /// A funnel for each run of similar segments that have arrived at the first attempt.
    fn draw_funnels(&self, sketch: &mut Sketch) {
        let world = self.world;
        let is_long = world.transfer.segments.len() > MAX_CELLS;
        let is_punctual = |segment: &Segment| segment.arrives == segment.expected;
        let together = |a: &Segment, b: &Segment| {
            let is_same_state = world.state_of(a) == world.state_of(b);
            let came_together = a.flight == b.flight && is_punctual(a) == is_punctual(b);
            is_same_state && (is_long || came_together) && !world.settings.is_call()
        };

        let runs = world
            .transfer
            .segments
            .chunk_by(together)
            .filter(|run| run[0].arrives <= self.now && run[0].arrives <= run[0].expected);
        for run in runs.take(MAX_FUNNELS) {
            let first = &run[0];
            let last = &run[run.len() - 1];
            let funnel = Path::at(self.phone(first.arrives).left(HAIRLINE))
                .sweep_upright_to(self.cell(sketch, first).in_row(self.strip).top_left())
                .line_to(self.cell(sketch, last).in_row(self.strip).top_right())
                .sweep_upright_to(self.phone(last.arrives.min(self.now)).right(HAIRLINE));
            let colour = if self.is_held(first) { Token::Orange } else { Token::Blue };
            sketch.path(&funnel.close(), Style::filled(tint(colour)));
        }
    }

    /// Each file's name and, once it is complete, the time that it took.
    fn draw_files(&self, sketch: &mut Sketch) {
        let files = self.world.settings.files;
        for (file, (name, colour)) in (0..files).zip(FILES) {
            let row = self.strip.row(file as usize, files as usize);
            sketch.label(Text::name(name).ink(colour), Place::inside(self.names.in_row(row)));
            let ends = self.world.transfer.file_ends(file);
            if ends <= self.now {
                sketch.label(Text::name(&milliseconds(ends)).shrinking(), Place::right_in(row));
            }
        }
    }

    fn draw_counts(&self, sketch: &mut Sketch) {
        let world = self.world;
        if world.settings.is_call() {
            let tally = format!(
                "{} of {} played",
                number(world.count(State::Delivered)),
                world.transfer.segments.len()
            );
            sketch.label(
                Text::name(&tally).ink(Token::Blue),
                Place::aligned_in(self.counts, 1.0, 0.5),
            );
            return;
        }

        let counts = [
            (State::Delivered, "delivered", Token::Blue, 0.0),
            (State::Waiting, "waiting", Token::Orange, 1.0),
        ];
        for (state, words, colour, side) in counts {
            if world.count(state) > 0 {
                let text =
                    Text::name(&format!("{} {words}", number(world.count(state)))).ink(colour);
                sketch.label(text, Place::aligned_in(self.counts, side, 0.5));
            }
        }
    }
}
