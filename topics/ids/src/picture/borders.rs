//! The borders between the fields in the row of bits. Each has a grip, which the reader can drag to
//! move bits from one field to its neighbour. A border's position is the number of bits on its
//! right.

use super::Picture;
use super::layout::{Bands, Rows};
use crate::settings::{
    Action, LEAST_RANDOM_BITS, LEAST_WIDTH, MAX_FIELD_BITS, Scheme, Setting, Settings,
};
use crate::world::World;
use draw::scene::Token;
use explainer::{Drag, Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::sizes::{CELL_CORNER, THICK, THIN};
use sketch::{Area, Em, Point, Sketch, Style};

/// How far from a border a drag may begin, in pixels.
const REACH: f32 = 20.0;
const GRIP_WIDTH: Em = Em(1.1);
const GRIP_HEIGHT: Em = Em(0.85);
const CHEVRON_ARM: Em = Em(0.17);
/// The directions of a grip's chevrons, in turns.
const LEFTWARDS: f32 = 0.75;
const RIGHTWARDS: f32 = 0.25;

/// A border, named after the field on its right.
#[derive(Clone, Copy, PartialEq)]
enum Border {
    Time,
    Machine,
    Sequence,
    Random,
}

/// Each border, with the number of bits on its right.
fn borders(world: &World, settings: &Settings) -> Vec<(Border, u32)> {
    match (settings.scheme, &world.pasted) {
        (_, Some(pasted)) if pasted.has_no_snowflakes => Vec::new(),
        (Scheme::Snowflake, _) | (_, Some(_)) => vec![
            (Border::Time, settings.width),
            (Border::Machine, settings.machine_bits + settings.sequence_bits),
            (Border::Sequence, settings.sequence_bits),
        ],
        (Scheme::Random, _) => vec![(Border::Random, settings.random_bits)],
        _ => Vec::new(),
    }
}

fn x_of(row: Area, bits: u32) -> f32 {
    row.right() - row.w * bits as f32 / u64::BITS as f32
}

/// The settings after a drag, or `None` if it begins at no border.
pub fn settings_after_drag(
    world: &World,
    view: &View,
    Drag { from, to }: Drag,
) -> Option<Settings> {
    let [from, to] = [from, to].map(Point::from);
    let sketch = Sketch::new(view);
    let mut settings = world.settings.clone();
    let row = Rows::new(&sketch, world, Bands::new(&sketch, world, view)).bits;
    let is_on_row =
        !row.is_empty() && (row.y - REACH / 2.0..=row.bottom() + REACH / 2.0).contains(&from.y);
    let has_grips = world
        .pasted
        .as_ref()
        .is_none_or(|pasted| super::table::shows_snowflake(pasted, view.follow));
    let distance = |bits: u32| (x_of(row, bits) - from.x).abs();
    if !is_on_row || !has_grips {
        return None;
    }
    let mut near = borders(world, &settings);
    near.retain(|(_, bits)| distance(*bits) <= REACH);

    // Of two borders in one place, the one that has room in this direction moves.
    if to.x > from.x {
        near.reverse();
    }
    let (border, before) = near.into_iter().min_by_key(|(_, bits)| distance(*bits) as u32)?;
    let bits = libm::roundf(before as f32 - (to.x - from.x) / row.w * u64::BITS as f32) as u32;

    let both = settings.machine_bits + settings.sequence_bits;
    match border {
        Border::Time => settings.width = bits.clamp(LEAST_WIDTH, u64::BITS),
        Border::Machine => {
            settings.machine_bits = bits.saturating_sub(settings.sequence_bits).min(MAX_FIELD_BITS)
        }
        Border::Sequence => {
            // The two fields trade bits, and neither may exceed the widest field.
            settings.sequence_bits =
                bits.min(both).min(MAX_FIELD_BITS).max(both.saturating_sub(MAX_FIELD_BITS));
            settings.machine_bits = both - settings.sequence_bits;
        }
        Border::Random => settings.random_bits = bits.clamp(LEAST_RANDOM_BITS, u64::BITS),
    }
    Some(settings)
}

/// Turns the drag of a border into a change of settings.
pub struct Borders;

impl Strokes<World> for Borders {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        settings_after_drag(world, view, Drag { from: point, to: point }).map(|_| Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let old = &world.settings;
        let new = settings_after_drag(world, view, Drag { from, to }).ok_or("")?;
        let widths = [
            (Setting::Width, old.width, new.width),
            (Setting::MachineBits, old.machine_bits, new.machine_bits),
            (Setting::SequenceBits, old.sequence_bits, new.sequence_bits),
            (Setting::RandomBits, old.random_bits, new.random_bits),
        ];
        let changed = widths.into_iter().filter(|(_, old, new)| old != new);
        let changes: Vec<_> = changed.map(|(setting, _, bits)| setting.to(bits)).collect();
        if changes.is_empty() { Err("") } else { Ok(Drawn::Set(changes)) }
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        match settings.scheme {
            Scheme::Snowflake => "Drag a border between the fields to move bits.",
            Scheme::Random => "Drag the border of the random bits.",
            _ => "",
        }
    }
}

impl Picture<'_> {
    pub(super) fn draw_grips(&mut self, row: Area) {
        let sketch = &mut self.sketch;
        for (_, bits) in borders(self.world, &self.settings) {
            let foot = Point::new(x_of(row, bits), row.bottom());
            let grip = Area::around(foot, GRIP_WIDTH * sketch.em, GRIP_HEIGHT * sketch.em);
            sketch.line(foot.up(row.h), foot, Style::line(Token::Ink, THICK));
            if !sketch.has_buttons {
                continue;
            }
            sketch.rect(
                grip,
                CELL_CORNER * sketch.em,
                Style::filled(Token::Card).outlined(Token::Ink, THIN),
            );
            for (half, heading) in
                grip.inset(THIN).grid(2, 1, 0.0).cells().zip([LEFTWARDS, RIGHTWARDS])
            {
                sketch.chevron(half.middle(), CHEVRON_ARM * sketch.em, heading, Token::Ink);
            }
        }
    }
}
