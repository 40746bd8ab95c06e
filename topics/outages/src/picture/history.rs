//! The chart below every incident's picture.
//!
//! It has a column for each second, with the failed requests in red on top of the answered ones in
//! green. Under the time axis, bars show when the trigger and the cure were at work.

use crate::model::TRIGGER;
use crate::settings::Incident;
use crate::world::World;
use designer::model::{self, Fault, Trouble};
use draw::scene::Token;
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, THICK};
use sketch::{Area, Em, Place, Sketch, Style, Text, TimeScale, Track, faded};

/// The columns have room for at least this multiple of the usual rate.
const HEADROOM: f32 = 1.3;
const LEGEND_WIDTH: Em = Em(5.8);
/// The share of a second's width that its column fills.
const COLUMN_SHARE: f32 = 0.85;

pub fn draw(sketch: &mut Sketch, area: Area, world: &World) {
    let (legend_area, chart) = area.split_left(LEGEND_WIDTH * sketch.em);
    let [plot, bars, names] =
        chart.rows(sketch.space.tiny, [Track::rest(), Track::fixed(THICK), sketch.lines(1)]);
    let script = world.incident.script();
    let now = world.run.engine().now();
    let scale = TimeScale { plot, from: 0, to: script.length.max(now) };

    draw_legend(sketch, legend_area, world);
    draw_columns(sketch, &scale, world);

    let mut mark_fault = |fault: &Fault, name: &str, colour: Token| {
        if fault.at >= now {
            return;
        }
        let bar = scale.during(fault.at, end_of_bar(fault, now), bars);
        sketch.rect(bar, 0.0, Style::filled(colour));
        let below = bar.in_row(names).middle();
        sketch.label(Text::soft(name).ink(colour), Place::at(below).or(Place::starting_at(below)));
    };
    let faults = &world.run.design().faults;
    if let Some(trigger) = faults.first().filter(|fault| fault.at == TRIGGER) {
        mark_fault(trigger, script.trigger, Token::Ink);
    }
    if let Some(cure) = faults.last().filter(|fault| fault.at > TRIGGER) {
        mark_fault(cure, script.cure, Token::Blue);
    }

    let end_of_axis = Text::soft(&format!("{} s", scale.to / SECOND));
    sketch.label(end_of_axis.optional(), Place::right_in(names));
}

/// When a fault's bar ends, which is `now` at the latest.
fn end_of_bar(fault: &Fault, now: Micros) -> Micros {
    let duration = match fault.trouble {
        // Emptying a cache takes no time, but its bar has to be seen.
        Trouble::Empty(_) => Some(SECOND / 2),
        _ => fault.lasts,
    };
    duration.map_or(now, |duration| now.min(fault.at + duration))
}

fn draw_legend(sketch: &mut Sketch, area: Area, world: &World) {
    let title =
        Text::name(if world.incident == Incident::Ebs { "users-b" } else { "Requests" }).small();
    let keys = title
        .over(Text::soft("failed").ink(Token::Red))
        .over(Text::soft("answered").ink(Token::Green));
    sketch.label(keys, Place::aligned_in(area, 0.0, 0.0));
}

/// The stacked columns, and the time axis below them.
fn draw_columns(sketch: &mut Sketch, scale: &TimeScale, world: &World) {
    let plot = scale.plot;
    let answered = Style::filled(faded(Token::Green));
    let failed = Style::filled(faded(Token::Red));

    let outcomes = world.outcomes();
    let usual_rate = world.option(world.incident.script().clients, model::Key::Rate);
    let totals = outcomes.iter().map(|outcome| (outcome.answered + outcome.failed) as f32);
    let top = totals.fold(HEADROOM * usual_rate as f32, f32::max);

    for (second, outcome) in (0..).zip(outcomes) {
        let slot = scale.during(second * SECOND, (second + 1) * SECOND, plot);
        let mut room = slot.narrowed_to(COLUMN_SHARE * slot.w);
        for (count, style) in [(outcome.answered, answered), (outcome.failed, failed)] {
            let (above, block) = room.split_bottom(plot.h * count as f32 / top);
            if count > 0 {
                sketch.rect(block, 0.0, style);
            }
            room = above;
        }
    }
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(Token::Soft, HAIRLINE));
}
