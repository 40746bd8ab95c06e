//! The simplest layout, for a single log. It spans the whole width, with its producer above its end
//! and its consumers in a row below.

use super::consumers::Seat;
use super::{Extra, Picture};
use sketch::{Em, Path, Place, Sketch, Text, Track};

const MOST_CONSUMERS: usize = 4;
const CLOSE_UP_NOTE: Em = Em(3.4);
const PERSON: Em = Em(3.7);
const LARGEST_GEAR: Em = Em(7.0);

impl Picture<'_> {
    /// Whether there is little enough to draw for this layout.
    pub(super) fn is_one_log(&self) -> bool {
        let needs_columns = [Extra::Coordinator, Extra::Brokers, Extra::Readers]
            .into_iter()
            .any(|extra| self.shows(extra));
        self.rows.len() == 1
            && (self.world.system.producers.all.len() == 1 || self.shows(Extra::CloseUp))
            && self.world.consumers().len() <= MOST_CONSUMERS
            && !needs_columns
            && self.world.entry_size().is_none()
            && !self.has_second_group()
    }

    pub(super) fn draw_one_log(&self, sketch: &mut Sketch) {
        let is_close_up = self.shows(Extra::CloseUp);
        let tracks = [
            Track::share(if is_close_up { 0.6 } else { 0.85 }),
            Track::rest(),
            Track::share(1.3),
            sketch.note_row(2).only_if(!is_close_up),
        ];
        let [above, row, below, note] =
            sketch.stage().padded(sketch.space.medium, 0.0).rows(sketch.space.medium, tracks);

        // Each consumer gets a quarter of the width, and so does their heading on the left.
        let count = self.world.consumers().len();
        let (title, below) = below.split_left(below.w / 4.0);
        let below = below.left_part(title.w * count as f32).bottom_part(0.85 * below.h);
        let seats: Vec<_> = (0..count)
            .map(|index| Seat::over_name(sketch, below.column(index, count), LARGEST_GEAR))
            .collect();

        let logs = self.logs(sketch, row);
        self.draw_partitions(sketch, row, &logs, &seats);
        self.draw_consumers(sketch, &seats);
        sketch.label(self.consumers_heading(sketch, title.w), Place::aligned_in(title, 1.0, 0.5));

        if self.shows(Extra::Producers)
            && let Some(log) = logs.first()
        {
            let size = (PERSON * sketch.em).min(0.7 * above.h);
            let person = above.top_part(size).right_part(size);
            sketch.label(self.with_stop(Text::name("Producer")), Place::left_of(person));
            self.draw_person(sketch, person, 0);

            let start = person.bottom_middle().down(sketch.space.small);
            let tip = log.slot().top_middle().up(sketch.space.small);
            let halfway = tip.up((tip.y - start.y) / 2.0);
            self.draw_producer_arrow(
                sketch,
                log,
                &Path::at(start).sweep_upright_to(halfway).line_to(tip),
            );
        }

        let note = if is_close_up { above.flattened_to(CLOSE_UP_NOTE * sketch.em) } else { note };
        self.draw_note(sketch, note, &logs, &seats);
    }
}
