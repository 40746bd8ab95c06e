//! What is drawn beside the lanes: on the left each machine with its state, and on the right its
//! waiting requests.

use super::Picture;
use super::layout::Panel;
use crate::settings::Scheme;
use crate::subjects::SubjectKind;
use crate::subjects::machine_lines;
use crate::world::{letter, subject};
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{CELL_CORNER, HAIRLINE};
use sketch::{Area, Em, Look, Place, Point, Text, Track, hue};

/// The room on the left for the wires to the ticket servers.
const WIRES_WIDTH: Em = Em(0.7);
const NAME_ROOM: Em = Em(2.0);
/// A rack's width, as a share of its height, where its lane is high enough.
const RACK_ASPECT: f32 = 0.87;
/// A lower machine is a plain box, even if it is a database.
const MIN_DATABASE_HEIGHT: Em = Em(2.5);
/// The height of a line of a machine's state.
const STATE_LINE: Em = Em(1.0);
const MAX_RACK_HEIGHT: Em = Em(4.0);
const REQUEST_RADIUS: Em = Em(0.45);
const REQUEST_PITCH: Em = Em(1.1);
/// Up to this many waiting requests are drawn in one row, and more of them in this many rows.
const SHORT_QUEUE: usize = 4;

impl Picture<'_> {
    /// The gutter's part of a row, without the room for wires.
    pub(super) fn beside_wires(&self, row: Area) -> Area {
        let wires = if self.world.servers.is_empty() { 0.0 } else { WIRES_WIDTH * self.sketch.em };
        self.bands.gutter.in_row(row).split_left(wires).1
    }

    /// The area of a machine's icon.
    pub(super) fn rack(&self, machine: usize) -> Area {
        let lane = self.beside_wires(self.lane(self.bands.gutter, machine));
        if self.bands.panel != Panel::Both {
            let room =
                lane.split_right(NAME_ROOM * self.sketch.em).0.padded(0.0, self.sketch.space.small);
            return room.flattened_to(MAX_RACK_HEIGHT * self.sketch.em).fitted(RACK_ASPECT);
        }
        let rack = lane.left_part(self.bands.widths.rack * self.sketch.em);
        rack.padded(0.0, self.sketch.space.tiny / 2.0).flattened_to(rack.w / RACK_ASPECT)
    }

    pub(super) fn draw_machine(&mut self, index: usize) {
        let rack = self.rack(index);
        let area = self.lane(self.bands.gutter, index);
        let sketch = &mut self.sketch;
        let look = Look::Solid(hue(index));
        sketch.hit_area(
            area.inset(sketch.space.small),
            subject(SubjectKind::Machine, index),
            &format!("Machine {}", letter(index)),
        );
        if self.world.settings.scheme == Scheme::Increment
            && rack.h > MIN_DATABASE_HEIGHT * sketch.em
        {
            sketch.database(rack, look, letter(index));
        } else if self.bands.panel != Panel::Both {
            sketch.server(rack, Look::Tinted(hue(index)));
            sketch.label(Text::name(letter(index)).ink(hue(index)), Place::right_of(rack));
        } else {
            sketch.rect(rack, CELL_CORNER * sketch.em, look.style());
            sketch
                .label(Text::name(letter(index)).ink(look.text()).shrinking(), Place::inside(rack));
        }

        let beside = area.right_part(area.right() - rack.right() - sketch.space.small);
        if self.bands.panel == Panel::Both {
            self.write_state(beside, index);
        } else if let error_ms @ 1.. = self.world.machines[index].clock_error_ms {
            sketch.label(
                Text::soft(&format!("{error_ms} ms ahead")).ink(Token::Red),
                Place::below(rack),
            );
        }
    }

    /// Writes a machine's state, with faults in red. A low lane gets only one line: the first with
    /// a fault, or else the first.
    fn write_state(&mut self, area: Area, index: usize) {
        let world = self.world;
        let error_ms =
            if world.settings.uses_clock() { world.machines[index].clock_error_ms } else { 0 };
        let lines = machine_lines(world, index).unwrap_or_default();

        // The machine id is in the first line, and the clock in the last.
        let is_wrong_clock = |line: usize| error_ms != 0 && line + 1 == lines.len();
        let shows_shared_identity = world.shares_identity(index) && !world.settings.is_time_only();
        let is_wrong = |line: usize| (line == 0 && shows_shared_identity) || is_wrong_clock(line);

        let line_height = STATE_LINE * self.sketch.em;
        let mut shown = 0..lines.len();
        if area.h + HAIRLINE < line_height * lines.len() as f32 {
            let only = shown.find(|line| is_wrong(*line)).unwrap_or(0);
            shown = only..only + 1;
        }

        let rows = area.flattened_to(line_height * shown.len() as f32).grid(1, shown.len(), 0.0);
        for (line, row) in shown.zip(rows.cells()) {
            let Some(words) = lines.get(line) else { continue };
            let short = if is_wrong_clock(line) {
                format!("{}{} ms", if error_ms > 0 { '+' } else { '−' }, error_ms.abs())
            } else {
                words
                    .replace("machine id", "no.")
                    .replace("clock ", "")
                    .replace(" ids", "")
                    .replace(" id", "")
            };

            let colour = if is_wrong(line) { Token::Red } else { Token::Soft };
            let text = Text::soft(words).or(&short).ink(colour);
            let has_no_state = words.starts_with("no ");
            self.sketch.label(text.optional_if(has_no_state), Place::left_in(row));
        }
    }

    /// Draws the waiting requests. Returns a machine that has some, and where they are.
    pub(super) fn draw_piles(&mut self, area: Area) -> Option<(usize, Point)> {
        let Picture { sketch, world, bands, .. } = self;
        let area = area.split_left(sketch.space.small).1;
        sketch.label(Text::name("waiting").small(), Place::inside(area.in_row(bands.heading)));
        let mut last = None;
        for (index, machine) in world.machines.iter().enumerate() {
            let waiting = machine.waiting.len();
            if waiting == 0 {
                continue;
            }
            let text = Text::name(&number(waiting)).small();
            let lane = area.row(index, world.machines.len());
            let pitch = REQUEST_PITCH * sketch.em;
            let tracks = [
                Track::rest().at_most(pitch * waiting as f32),
                Track::fixed(sketch.width_of(&text)),
            ];
            let [pile, total] = lane.columns(sketch.space.small, tracks);
            let rows = if waiting <= SHORT_QUEUE { 1 } else { SHORT_QUEUE };
            let pile = pile.padded(0.0, HAIRLINE).flattened_to(pitch * rows as f32);
            sketch.pile(pile, waiting, waiting, REQUEST_RADIUS * sketch.em, hue(index));
            sketch.label(text, Place::inside(total));
            last = Some((index, pile.bottom_middle().down(sketch.space.small)));
        }
        last
    }
}
