//! The note on the longest step: what the request would gain if it were faster.

use super::DrawnRow;
use crate::legs::Leg;
use crate::request_times::{self, format_calculated_time};
use crate::world::World;
use sketch::{Area, Point, Size, Sketch, Text};

pub const LINES: usize = 3;
const MOST_LETTERS: usize = 32;
const MOST_LETTERS_ON_PHONE: usize = 18;
/// The note supposes that a transfer gets this many times its bandwidth.
const BANDWIDTH_FACTOR: f64 = 10.0;

/// The index of the line that the note is about, and its words.
pub fn words(world: &World, size: Size) -> Option<(usize, [String; LINES])> {
    let setup = &world.setup;
    let outcome = setup.outcome();
    let letters = if size == Size::Phone { MOST_LETTERS_ON_PHONE } else { MOST_LETTERS };
    let quoted = |label: &str| format!("“{}”", setup.short_label(label, letters));
    if setup.legs.len() < 2 {
        return None;
    }

    if setup.path.varies() {
        let line = request_times::slowest(world)?;
        let percent = request_times::slow_percent(&outcome, outcome.rows.get(line)?.slow.counts);
        let name = quoted(&setup.path.lines.get(line)?.label);
        let share = format!("about {percent}% of their time there.");
        return Some((line, [name + " matters most.", "Slow requests spend".into(), share]));
    }

    let took = |leg: &Leg| outcome.rows.get(leg.line).map_or(0.0, |row| row.usual.took);
    // Only the outermost steps add up to the request.
    let longest = setup
        .legs
        .iter()
        .filter(|leg| leg.depth == 0)
        .max_by(|a, b| took(a).total_cmp(&took(b)))?;
    let ns = took(longest);
    if ns <= 0.0 || !setup.is_in_series() || setup.legs.iter().any(|leg| took(leg) > ns) {
        return None;
    }

    // Suggest a change that suits the step, and the factor by which it would be faster.
    let reading = setup.readings.get(longest.line)?;
    let (change, factor) = match (reading.transfer, reading.repetition) {
        (Some(_), _) => ("At 10 × the bandwidth: ", BANDWIDTH_FACTOR),
        (_, Some(repetition)) if !longest.is_parallel() => {
            ("If all could run at once: ", repetition.count)
        }
        _ => ("Twice as fast, it would take ", 2.0),
    };
    let faster = ns / factor;
    let head = quoted(&longest.label) + " takes the longest.";
    let whole =
        format!("and the whole request {}.", format_calculated_time(outcome.median - ns + faster));
    Some((longest.line, [head, format!("{change}{},", format_calculated_time(faster)), whole]))
}

/// The free part of a row that is nearest to the bar, among those that are wide enough.
fn free_room(rows: &[DrawnRow], bar: Area, width: f32, gap: f32) -> Option<Area> {
    let beside_shapes = |row: &DrawnRow| match row.used {
        Some(used) => [
            row.area.left_part(used.x - row.area.x - gap),
            row.area.right_part(row.area.right() - used.right() - gap),
        ],
        None => [row.area; 2],
    };
    let x = bar.middle().x;
    let rooms = rows
        .iter()
        .flat_map(beside_shapes)
        .filter(|room| room.w >= width && (room.x..room.right()).contains(&x));
    rooms.min_by_key(|room| (room.middle().y - bar.y).abs() as u32)
}

/// Writes the note in `band`, or between the rows if `band` is empty.
pub(super) fn draw(sketch: &mut Sketch, world: &World, band: Area, rows: &[DrawnRow]) {
    let Some((line, [head, second, third])) = words(world, sketch.size) else { return };
    let Some(bar) = rows.iter().find(|row| row.line == line).and_then(|row| row.bar) else {
        return;
    };
    let text =
        Text::note(&head).bold().over(Text::note(&second)).over(Text::note(&third)).optional();
    let room = if band.is_empty() {
        free_room(rows, bar, sketch.width_of(&text), sketch.space.large)
    } else {
        Some(sketch.stage().in_row(band))
    };
    if let Some(room) = room {
        sketch.note(
            room,
            text,
            Point::new(bar.middle().x, if room.y < bar.y { bar.y } else { bar.bottom() }),
        );
    }
}
