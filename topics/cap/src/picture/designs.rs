//! A table of what a write and a read would cost in each region and each design, as the network is
//! now.

use crate::model::{Design, Operation};
use crate::{World, readouts, subjects};
use draw::scene::{Ink, Token};
use explainer::words::milliseconds;
use sketch::sizes::{CELL_CORNER, HAIRLINE, THIN};
use sketch::{Area, Em, Place, Sketch, Style, Text, Track, tint};

const DESIGNS: [Design; 4] = [Design::Leader, Design::Majority, Design::Chain, Design::Anywhere];
const MIN_REGION_WIDTH: Em = Em(6.9);
const MAX_BAR_HEIGHT: Em = Em(2.2);
/// In a narrower cell a time has no unit, which then stands in the table's corner.
const LEAST_WITH_UNIT: Em = Em(4.2);

pub fn draw(sketch: &mut Sketch, world: &World, area: Area) {
    let chosen = world.settings.design();
    let operations = [("write", Operation::Write(1)), ("read", world.settings.read())];
    // Row by row: for each design, the write and the read of each region.
    let mut costs = Vec::new();
    for design in DESIGNS {
        for via in 0..world.settings.replicas() {
            costs.extend(
                operations.map(|(_, operation)| readouts::cost(world, design, via, operation)),
            );
        }
    }
    let longest = costs.iter().flatten().fold(1, |longest, cost| longest.max(*cost));

    let names = DESIGNS.map(|design| {
        let name = subjects::design_name(design);
        let text = Text::new(name).or(&subjects::short_name(name)).small();
        if design == chosen || (design.answers_alone() && chosen.answers_alone()) {
            text.bold()
        } else {
            text
        }
    });

    let [cities, heads, body] = area.rows(0.0, [sketch.lines(1), sketch.lines(1), Track::rest()]);
    let regions = Track::rest().at_least(MIN_REGION_WIDTH * sketch.em * world.count() as f32);
    let [captions, regions] =
        area.columns(sketch.space.medium, [sketch.column_for(&names), regions]);
    let regions = regions.grid(world.count(), 1, sketch.space.medium);
    let gap = sketch.space.small;
    let column = |index: usize| regions.cell(index / 2).grid(2, 1, gap).cell(index % 2);
    let has_unit = column(0).w >= LEAST_WITH_UNIT * sketch.em;

    sketch.label(
        Text::soft(if has_unit { "Latency" } else { "in ms" }),
        Place::left_in(captions.in_row(heads)),
    );
    for (via, region) in (0..).zip(regions.cells()) {
        // A long name reaches into the empty corner.
        let city = region.in_row(cities);
        let place = Place::left_in(city)
            .within(city.w - sketch.space.medium)
            .or(Place::left_of(city.right_middle()));
        sketch.label(Text::name(world.settings.city(via).name()).small(), place);
        for (index, (name, _)) in operations.iter().enumerate() {
            sketch.label(
                Text::soft(name),
                Place::left_in(column(2 * usize::from(via) + index).in_row(heads)),
            );
        }
    }

    for (index, (name, costs)) in names.into_iter().zip(costs.chunks(2 * world.count())).enumerate()
    {
        let row = body.row(index, DESIGNS.len());
        sketch.line(row.top_left(), row.top_right(), Style::line(Token::Line, HAIRLINE));
        sketch.label(name, Place::left_in(captions.in_row(row)));
        let bars = row.padded(0.0, sketch.space.tiny).flattened_to(MAX_BAR_HEIGHT * sketch.em);
        for (index, cost) in costs.iter().enumerate() {
            let cell = column(index).in_row(bars);
            let Some(cost) = *cost else {
                draw_no_answer(sketch, cell);
                continue;
            };
            let bar = cell.left_part((cell.w * cost as f32 / longest as f32).max(THIN));
            let hue = subjects::hue(index as u16 / 2);
            sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(Ink::with_alpha(hue, 90)));
            let time = milliseconds(cost);
            let time = if has_unit { &time } else { time.trim_end_matches("\u{a0}ms") };
            sketch.label(
                Text::new(time).small(),
                Place::starting_at(cell.left_middle().right(sketch.space.small)),
            );
        }
    }
}

fn draw_no_answer(sketch: &mut Sketch, cell: Area) {
    sketch.rect(
        cell,
        CELL_CORNER * sketch.em,
        Style::filled(tint(Token::Red)).outlined(Token::Red, THIN).dashed(),
    );
    sketch.label(Text::name("no answer").or("none").small(), Place::inside(cell));
}
