//! Whole logs on a phone. A long log wraps into several lines, so that its records stay
//! recognisable.

use super::{NAMES_WIDTH, Shade, sized};
use crate::names::colour_of;
use crate::picture::Picture;
use crate::picture::consumers::Seat;
use crate::picture::notes::note_text;
use crate::queries::PartitionView;
use draw::scene::Token;
use explainer::words::{capitalised, count, number};
use sketch::sizes::{CELL_CORNER, HAIRLINE, ICON, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Path, Place, Sketch, Style, Text, Track, WIRE};
use std::ops::Range;

const RECORDS_PER_LINE: Range<usize> = 15..32;

impl Picture<'_> {
    pub(super) fn draw_hot_key(&self, sketch: &mut Sketch) {
        let gap = sketch.space.small;
        let [body, note] = sketch.stage().rows(gap, [Track::rest(), sketch.note_row(2)]);
        let narrow = Track::fixed(ICON * sketch.em);
        let [consumers, _, names, logs] = body.columns(
            0.0,
            [Track::fixed(sized(sketch, NAMES_WIDTH)), narrow, narrow, Track::rest()],
        );
        let lowest = LINE_HEIGHT * sketch.em;
        let height = |partition: PartitionView, across: usize| {
            (partition.log.len().div_ceil(across) as f32 * logs.w / across as f32).max(lowest)
        };
        let needed =
            |across| self.rows.iter().map(|(_, partition)| height(*partition, across)).sum::<f32>();
        let row_count = self.rows.len() as f32;
        let Some(across) =
            RECORDS_PER_LINE.into_iter().find(|it| needed(*it) + gap * row_count <= logs.h)
        else {
            return self.draw(sketch);
        };
        let size = logs.w / across as f32;
        let tracks = self
            .rows
            .iter()
            .map(|(_, partition)| Track::fixed(height(*partition, across)))
            .collect();
        let rows = logs.rows_of((logs.h - needed(across)) / row_count, tracks);
        let seats = self.seats(sketch, consumers);
        for (&(id, partition), row) in self.rows.iter().zip(rows) {
            let name = names.in_row(row);
            self.partition_thing(sketch, row, id, partition);
            sketch.label(Text::soft(&number(partition.number)), Place::at(name.middle()));
            let paper = row.left_part(size * partition.log.len().max(1) as f32);
            let outline = Style::filled(Token::Card).outlined(WIRE, HAIRLINE);
            sketch.rect(
                paper,
                CELL_CORNER * sketch.em,
                if partition.log.is_empty() { outline.dashed() } else { outline },
            );
            let lines = partition.log.len().div_ceil(across);
            let cell = |index: usize| -> Area {
                row.row(index / across, lines).column(index % across, across)
            };
            let head = self.world.read_head(id) as usize;
            for (index, record) in partition.log.iter().enumerate() {
                self.draw_sign(
                    sketch,
                    cell(index).scaled(1.1),
                    record.id,
                    if index < head { Shade::Done } else { Shade::Fresh },
                );
            }
            let Some(who) = partition.holder().reader() else { continue };
            let style = Style::line(colour_of(who), MEDIUM);
            if head < partition.log.len() {
                sketch.rect(cell(head), CELL_CORNER * sketch.em, style);
            }
            if let Some(socket) = seats.get(who.index()).and_then(Seat::socket) {
                sketch.path(&Path::at(name.left_middle()).sweep_to(socket), style);
            }
        }
        self.draw_consumers(sketch, &seats);
        if let Some(action) = self.note_on_actions() {
            sketch.label(action.text, Place::inside(note));
        } else if let Some((id, _)) =
            self.rows.iter().max_by_key(|(_, partition)| partition.log.len())
        {
            let name = self.partition_label(*id);
            let head = format!(
                "{} gets the most.",
                if self.world.cluster().topics.len() == 1 { capitalised(&name) } else { name }
            );
            let detail =
                format!("Its consumer is {} behind.", count(self.world.waiting_in(*id), "record"));
            sketch.label(note_text(&head, &detail), Place::inside(note));
        }
    }
}
