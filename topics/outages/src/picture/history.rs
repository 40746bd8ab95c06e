//! A column of answered and failed requests for each second, over the times of the trigger and the
//! cure.

use crate::model::TRIGGER;
use crate::settings::Incident;
use crate::world::World;
use designer::model::{self, Trouble};
use draw::scene::Token;
use sim::SECOND;
use sketch::sizes::{HAIRLINE, THICK};
use sketch::{Area, Em, Place, Sketch, Style, Text, TimeScale, Track, faded};

/// The columns have room for at least this multiple of the usual rate.
const HEADROOM: f32 = 1.3;
const LEGEND_WIDTH: Em = Em(5.8);
const COLUMN_SHARE: f32 = 0.85;

pub fn draw(sketch: &mut Sketch, area: Area, world: &World) {
    let (legend, chart) = area.split_left(LEGEND_WIDTH * sketch.em);
    let [plot, spans, names] =
        chart.rows(sketch.space.tiny, [Track::rest(), Track::fixed(THICK), sketch.lines(1)]);
    let script = world.incident.script();
    let now = world.run.engine().now();
    let answered = Style::filled(faded(Token::Green));
    let failed = Style::filled(faded(Token::Red));
    let title =
        Text::name(if world.incident == Incident::Ebs { "users-b" } else { "Requests" }).small();
    let keys = title
        .over(Text::soft("failed").ink(Token::Red))
        .over(Text::soft("answered").ink(Token::Green));
    sketch.label(keys, Place::aligned_in(legend, 0.0, 0.0));

    let scale = TimeScale { plot, from: 0, to: script.length.max(now) };
    let outcomes = world.outcomes();
    let usual = HEADROOM * world.option(script.clients, model::Key::Rate) as f32;
    let top = outcomes.iter().map(|it| (it.answered + it.failed) as f32).fold(usual, f32::max);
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

    let faults = &world.run.design().faults;
    let trigger =
        faults.first().filter(|it| it.at == TRIGGER).map(|it| (it, script.trigger, Token::Ink));
    let cure = faults.last().filter(|it| it.at > TRIGGER).map(|it| (it, script.cure, Token::Blue));
    for (fault, name, colour) in
        trigger.into_iter().chain(cure).filter(|(fault, ..)| fault.at < now)
    {
        let lasts =
            if let Trouble::Empty(_) = fault.trouble { Some(SECOND / 2) } else { fault.lasts };
        let span =
            scale.during(fault.at, lasts.map_or(now, |lasts| now.min(fault.at + lasts)), spans);
        sketch.rect(span, 0.0, Style::filled(colour));
        let below = span.in_row(names);
        let place = Place::at(below.middle()).or(Place::starting_at(below.middle()));
        sketch.label(Text::soft(name).ink(colour), place);
    }
    sketch
        .label(Text::soft(&format!("{} s", scale.to / SECOND)).optional(), Place::right_in(names));
}
