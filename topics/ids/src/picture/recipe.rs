//! The picture before the first id. Each machine's lane has a card for each field that its ids will
//! have, so that the reader can predict them when a lesson asks.

use super::Picture;
use crate::settings::{Scheme, WhenUsedUp};
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::CELL_CORNER;
use sketch::{Em, Look, Place, Text, hue};

const MAX_FIELD_HEIGHT: Em = Em(4.5);

impl Picture<'_> {
    pub(super) fn draw_recipe(&mut self) {
        let heading = Text::name("What the ids will be made of").small();
        self.sketch.label(heading, Place::left_in(self.bands.stream.in_row(self.bands.heading)));
        for machine in 0..self.world.machines.len() {
            self.draw_machine(machine);
            let fields = self.recipe(machine);
            let lane = self.lane(self.bands.stream, machine);
            let sketch = &mut self.sketch;
            let row =
                lane.padded(0.0, sketch.space.tiny).flattened_to(MAX_FIELD_HEIGHT * sketch.em);
            let cells = row.grid(fields.len(), 1, sketch.space.small);
            for ((name, value, colour), cell) in fields.iter().zip(cells.cells()) {
                sketch.card(cell, CELL_CORNER * sketch.em, Look::Tinted(*colour));
                let text = Text::name(value).shrinking().over(Text::soft(name).optional());
                sketch.label(text, Place::inside(cell));
            }
        }

        let settings = &self.world.settings;
        let words = if settings.is_rounded() {
            format!("JavaScript will keep {} bits, from the first 1 on.", f64::MANTISSA_DIGITS)
        } else if settings.scheme == Scheme::Snowflake && settings.overflow == WhenUsedUp::Wrap {
            format!(
                "After {}, the sequence starts again at 0.",
                number((1u64 << settings.sequence_bits) - 1)
            )
        } else {
            return;
        };
        self.sketch.label(Text::note(&words), Place::inside(self.bands.note));
    }

    /// The name, the value and the colour of each field in a machine's first ids.
    fn recipe(&self, index: usize) -> Vec<(&'static str, String, Token)> {
        let settings = &self.world.settings;
        let machine = &self.world.machines[index];
        let machine_colour = hue(index);
        let time = ("time now", format!("{} ms", machine.clock_error_ms), Token::Sky);
        let random = ("new for each id", "random bits".into(), Token::Pink);
        match settings.scheme {
            Scheme::Snowflake => {
                vec![
                    time,
                    ("machine", number(machine.number), machine_colour),
                    ("sequence", "0, 1, 2 …".into(), Token::Soft),
                ]
            }
            Scheme::Increment => {
                let offset =
                    machine.identity().map_or(String::new(), |(_, offset)| offset.to_string());
                vec![
                    ("first id", offset, machine_colour),
                    ("each further id", format!("+ {}", settings.step), machine_colour),
                ]
            }
            Scheme::Ticket => {
                vec![(
                    "fetched in one trip",
                    format!("a block of {}", count(settings.block as usize, "id")),
                    machine_colour,
                )]
            }
            Scheme::Uuid7 | Scheme::Ulid if settings.is_monotonic => {
                vec![time, ("then + 1, + 1 …", "a random start".into(), machine_colour)]
            }
            Scheme::Uuid7 | Scheme::Ulid => vec![time, random],
            Scheme::Random | Scheme::Uuid4 => vec![random],
        }
    }
}
