//! The segments in the phone, a row for each file, and the funnels through which they came.

use super::{FILES, Picture};
use crate::subjects::MOST_CELLS;
use crate::subjects::SubjectKind;
use crate::transfer::{PIECE, Segment};
use crate::world::State;
use draw::scene::Token;
use explainer::words::{milliseconds, number};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, faded, tint};

const NARROWEST_NUMBERED: Em = Em(1.35);
const LOUDNESS: [f32; 7] = [0.3, 0.6, 0.85, 0.5, 0.7, 0.25, 0.45];
const BARS_PER_PIECE: usize = 3;
const TIMES_WIDTH: Em = Em(4.6);
const MOST_NUMBERED: usize = 20;
const MOST_FUNNELS: usize = 24;

impl Picture<'_> {
    pub(super) fn cell(&self, sketch: &Sketch, segment: &Segment) -> Area {
        let settings = &self.world.settings;
        let mut row = self.strip.row(segment.file as usize, settings.file_count() as usize);
        if settings.file_count() > 1 {
            row = row.split_left(self.names.w).1.split_right(TIMES_WIDTH * sketch.em).0;
        }
        let place = segment.place_in_file as usize;
        let all = settings.segments_per_file() as usize;
        // In one row, so many narrow cells would shimmer.
        let is_folded =
            settings.file_count() == 1 && all <= MOST_CELLS && row.w < all as f32 * sketch.em;
        let rows = if is_folded { 2 } else { 1 };
        let cell = row.column(place / rows, all.div_ceil(rows)).row(place % rows, rows);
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

        if segments.len() <= MOST_CELLS {
            (1..).zip(segments).for_each(|(id, segment)| self.draw_cell(sketch, id, segment));
        } else {
            for file in 0..world.settings.files {
                let own: Vec<_> = segments.iter().filter(|segment| segment.file == file).collect();
                for run in own.chunk_by(|one, next| world.state_of(one) == world.state_of(next)) {
                    let bar =
                        self.cell(sketch, run[0]).union(self.cell(sketch, run[run.len() - 1]));
                    sketch.rect(bar, 0.0, self.style_of(run[0]));
                }
            }
        }
        self.draw_counts(sketch);
    }

    fn style_of(&self, segment: &Segment) -> Style {
        match self.world.state_of(segment) {
            State::Coming => Style::filled(Token::Wash).outlined(Token::Line, HAIRLINE),
            State::Handed => Style::filled(faded(FILES[segment.file as usize].1)),
            _ if self.is_held(segment) => Look::Solid(Token::Orange).style(),
            _ => Style::line(Token::Red, MEDIUM).dashed(),
        }
    }

    pub(super) fn is_held(&self, segment: &Segment) -> bool {
        let state = self.world.state_of(segment);
        state == State::Waiting || (state == State::Missed && segment.arrives == segment.expected)
    }

    fn draw_cell(&self, sketch: &mut Sketch, id: u32, segment: &Segment) {
        let cell = self.cell(sketch, segment);
        let name = format!("{} {id}", self.world.settings.unit());
        sketch.hit_area(cell, SubjectKind::Segment.subject(id), &name);
        sketch.rect(cell, (CELL_CORNER * sketch.em).min(cell.w / 4.0), self.style_of(segment));
        let offer = self.world.toggle_loss(id);
        sketch.handle(cell, &offer.label, &offer.act);
        let order_matters = self.world.settings.file_count() == 1 || !self.world.lost.is_empty();
        let is_few = self.world.transfer.segments.len() <= MOST_NUMBERED;
        let turn = self.world.due(segment);
        if self.world.settings.is_call()
            && !self.world.is_done()
            && (turn..turn + PIECE).contains(&self.now)
        {
            sketch.rect(cell, CELL_CORNER * sketch.em, Style::line(Token::Ink, MEDIUM));
            sketch.label(Text::name("its turn").optional(), Place::above(cell));
        }

        if self.world.settings.is_call() {
            self.draw_sound(sketch, cell, segment);
        } else if order_matters && is_few && cell.w >= NARROWEST_NUMBERED * sketch.em {
            let ink =
                if self.is_held(segment) { Look::Solid(Token::Orange).text() } else { Token::Ink };
            sketch.label(
                Text::new(&number(id)).small().ink(ink).optional(),
                Place::at(cell.middle()),
            );
        }
    }

    /// A wave in each piece that is played.
    fn draw_sound(&self, sketch: &mut Sketch, cell: Area, segment: &Segment) {
        for bar in (0..BARS_PER_PIECE).filter(|_| self.world.state_of(segment) == State::Handed) {
            let height = cell.h
                * LOUDNESS
                    [(segment.place_in_file as usize * BARS_PER_PIECE + bar) % LOUDNESS.len()];
            sketch.rect(
                Area::around(cell.column(bar, BARS_PER_PIECE).middle(), cell.w / 8.0, height),
                MEDIUM,
                Style::filled(Token::Ink),
            );
        }
    }

    fn draw_funnels(&self, sketch: &mut Sketch) {
        let world = self.world;
        let is_long = world.transfer.segments.len() > MOST_CELLS;
        let kind = |it: &Segment| {
            (world.state_of(it), (!is_long).then_some((it.flight, it.arrives == it.expected)))
        };
        let together =
            |one: &Segment, next: &Segment| kind(one) == kind(next) && !world.settings.is_call();
        let runs = world
            .transfer
            .segments
            .chunk_by(together)
            .filter(|run| run[0].arrives <= self.now && run[0].arrives <= run[0].expected);
        for run in runs.take(MOST_FUNNELS) {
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
                number(world.count(State::Handed)),
                world.transfer.segments.len()
            );
            sketch.label(
                Text::name(&tally).ink(Token::Blue),
                Place::aligned_in(self.counts, 1.0, 0.5),
            );
            return;
        }

        for (state, words, colour, side) in [
            (State::Handed, "delivered", Token::Blue, 0.0),
            (State::Waiting, "waiting", Token::Orange, 1.0),
        ] {
            if world.count(state) > 0 {
                let text =
                    Text::name(&format!("{} {words}", number(world.count(state)))).ink(colour);
                sketch.label(text, Place::aligned_in(self.counts, side, 0.5));
            }
        }
    }
}
