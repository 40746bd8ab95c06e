//! Shows on a phone how a hot key fills one partition. The consumers are on the left, and the whole
//! logs on the right. A long log wraps into several lines, so that its records stay recognisable.

use super::{NAMES_WIDTH, Shade};
use crate::names::colour_of;
use crate::picture::Picture;
use crate::picture::consumers::Seat;
use crate::picture::notes::note_text;
use crate::queries::PartitionView;
use crate::types::PartitionId;
use draw::scene::Token;
use explainer::words::{capitalised, count, number};
use sketch::sizes::{CELL_CORNER, HAIRLINE, ICON, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Path, Place, Sketch, Style, Text, Track, WIRE};
use std::ops::Range;

/// The fewest with which all logs fit are used.
const RECORDS_PER_LINE: Range<usize> = 15..32;

impl Picture<'_> {
    pub(super) fn draw_hot_key(&self, sketch: &mut Sketch) {
        let gap = sketch.space.small;
        let [body, note] = sketch.stage().rows(gap, [Track::rest(), sketch.note_row(2)]);
        let narrow = Track::fixed(ICON * sketch.em);
        let [consumers, _, names, logs] = body
            .columns(0.0, [Track::fixed(NAMES_WIDTH.px(sketch)), narrow, narrow, Track::rest()]);

        // Cells are square, so a log's height follows from the number of records per line.
        let lowest = LINE_HEIGHT * sketch.em;
        let height = |partition: PartitionView, per_line: usize| {
            let lines = partition.log.len().div_ceil(per_line);
            (lines as f32 * logs.w / per_line as f32).max(lowest)
        };
        let heights =
            |per_line| self.rows.iter().map(move |(_, partition)| height(*partition, per_line));
        let row_count = self.rows.len() as f32;
        let fits = |per_line: &usize| heights(*per_line).sum::<f32>() + gap * row_count <= logs.h;
        let Some(per_line) = RECORDS_PER_LINE.into_iter().find(fits) else {
            return self.draw(sketch);
        };
        let spare_height = logs.h - heights(per_line).sum::<f32>();
        let rows =
            logs.rows_of(spare_height / row_count, heights(per_line).map(Track::fixed).collect());

        let cell_size = logs.w / per_line as f32;
        let seats = self.seats(sketch, consumers);
        for (&(id, partition), row) in self.rows.iter().zip(rows) {
            let name = names.in_row(row);
            self.partition_hit_area(sketch, row, id, partition);
            sketch.label(Text::soft(&number(partition.number)), Place::at(name.middle()));

            let paper = row.left_part(cell_size * partition.log.len().max(1) as f32);
            let outline = Style::filled(Token::Card).outlined(WIRE, HAIRLINE);
            let outline = if partition.log.is_empty() { outline.dashed() } else { outline };
            sketch.rect(paper, CELL_CORNER * sketch.em, outline);
            self.draw_wrapped_records(sketch, row, per_line, id, partition);

            if let Some(who) = partition.holder().reader()
                && let Some(socket) = seats.get(who.index()).and_then(Seat::socket)
            {
                let wire = Path::at(name.left_middle()).sweep_to(socket);
                sketch.path(&wire, Style::line(colour_of(who), MEDIUM));
            }
        }

        self.draw_consumers(sketch, &seats);
        if let Some(text) = self.hot_key_note() {
            sketch.label(text, Place::inside(note));
        }
    }

    /// Draws a log's records, with a frame around the one that its consumer reads next.
    fn draw_wrapped_records(
        &self,
        sketch: &mut Sketch,
        area: Area,
        per_line: usize,
        id: PartitionId,
        partition: PartitionView,
    ) {
        let lines = partition.log.len().div_ceil(per_line);
        let cell =
            |index: usize| area.row(index / per_line, lines).column(index % per_line, per_line);
        let head = self.world.read_head(id) as usize;
        for (index, record) in partition.log.iter().enumerate() {
            let shade = if index < head { Shade::Done } else { Shade::Fresh };
            self.draw_icon(sketch, cell(index).scaled(1.1), record.id, shade);
        }
        if head < partition.log.len()
            && let Some(who) = partition.holder().reader()
        {
            sketch.rect(cell(head), CELL_CORNER * sketch.em, Style::line(colour_of(who), MEDIUM));
        }
    }

    fn hot_key_note(&self) -> Option<Text> {
        if let Some(note) = self.note_on_actions() {
            return Some(note.text);
        }
        let &(longest, _) = self.rows.iter().max_by_key(|(_, partition)| partition.log.len())?;
        let name = self.partition_label(longest);
        // With several topics, the name begins with a topic's, which keeps its spelling.
        let name = if self.world.cluster().topics.len() == 1 { capitalised(&name) } else { name };
        let waiting = count(self.world.waiting_in(longest), "record");
        Some(note_text(
            &format!("{name} gets the most."),
            &format!("Its consumer is {waiting} behind."),
        ))
    }
}
