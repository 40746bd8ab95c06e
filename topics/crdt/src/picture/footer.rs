//! The rows at the bottom of the picture, each shown only when it applies: the server's log of
//! edits, a box for the result of each order of merging, and a chart of visible and deleted items.

use super::{Extra, colour};
use crate::replica::Replica;
use crate::settings::DataType;
use crate::words::{self, clip_text, letter};
use crate::world::{Growth, World};
use draw::scene::Token;
use explainer::{OptionalPart, SettingRules, Simulation, View};
use sim::{Micros, SECOND};
use sketch::sizes::{CARD_CORNER, PILL_HEIGHT};
use sketch::{Area, Em, Look, Place, Series, Sketch, Text, TimeChart, Track};

const MIN_ORDERS_HEIGHT: Em = Em(3.6);
const MAX_ORDERS_HEIGHT: Em = Em(5.0);
const MIN_EDIT_WIDTH: Em = Em(7.6);
/// The server's log has room for at least this many edits.
const FEWEST_EDITS: f32 = 3.0;

/// Draws at the bottom of the stage, and returns the rest of it.
pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, view: &View) -> Area {
    let em = sketch.em;
    let shows = |part: Extra| view.parts.has(part) && world.settings.has_use_for(part.key());
    let [rows, log, orders, growth] = sketch.stage().rows(
        sketch.space.tiny,
        [
            Track::share(5.0),
            Track::fixed(PILL_HEIGHT * em).only_if(world.settings.has_server()),
            Track::rest()
                .at_least(MIN_ORDERS_HEIGHT * em)
                .at_most(MAX_ORDERS_HEIGHT * em)
                .only_if(shows(Extra::Orders)),
            Track::share(2.0).at_least(TimeChart::LEAST_HEIGHT * em).only_if(shows(Extra::Growth)),
        ],
    );
    if !log.is_empty() {
        draw_log(sketch, world, log);
    }

    if !orders.is_empty() {
        draw_orders(sketch, world, orders);
    }
    if !growth.is_empty() {
        draw_growth(sketch, world, at, growth);
    }
    rows
}

/// The latest edits in the server's order, as far as they fit.
fn draw_log(sketch: &mut Sketch, world: &World, line: Area) {
    let title = Text::name("The server’s log").or("Log").small();
    if world.log.is_empty() {
        return sketch.label(title.then(Text::soft("is empty")), Place::left_in(line));
    }

    let pitch = MIN_EDIT_WIDTH * sketch.em;
    let name = sketch.column_for(std::slice::from_ref(&title));
    let [name, edits] =
        line.columns(sketch.space.medium, [name, Track::rest().at_least(FEWEST_EDITS * pitch)]);
    sketch.label(title, Place::left_in(name));

    let fitting = ((edits.w + 1.0) / pitch) as usize;
    let places = edits.grid(fitting, 1, sketch.space.small);
    let latest = world.log.iter().enumerate().skip(world.log.len().saturating_sub(places.columns));
    for ((index, entry), place) in latest.zip(places.cells()) {
        let author = entry.edit.id.author;
        let operation = words::operation(&entry.edit.operation);
        let text =
            Text::new(&format!("{}. {}: {operation}", index + 1, letter(author))).or(&operation);
        sketch.pill(place, Look::Tinted(colour(author)), text.or(letter(author)));
    }
}

/// A box for each order of merging, such as “A → C → B”, with the value that results.
fn draw_orders(sketch: &mut Sketch, world: &World, area: Area) {
    const FEWEST_BOXES: usize = 3;
    let [title, boxes] = area.rows(0.0, [sketch.lines(1), Track::rest()]);
    let text = Text::soft("The states after each replica’s latest edit, merged in every order");
    sketch.label(text.or("Merged in every order"), Place::left_in(title));

    let orders = world.merge_orders();
    let grid = boxes.grid(orders.len().max(FEWEST_BOXES), 1, sketch.space.small);
    for ((order, merged), cell) in orders.iter().zip(grid.cells()) {
        let look = match merged {
            Replica::Register(register) if register.writes.len() == 1 => {
                Look::Tinted(colour(register.writes[0].id.author))
            }
            _ => Look::Plain,
        };
        sketch.rect(cell, CARD_CORNER * sketch.em, look.style());
        let lines = cell.inset(sketch.space.tiny);
        let letters: Vec<_> = order.iter().map(|site| letter(*site)).collect();
        sketch.label(
            Text::new(&letters.join(" → ")).or(&letters.join(" ")).small(),
            Place::inside(lines.row(0, 2)),
        );
        let [long, short, shortest] = [24, 12, 5].map(|most| clip_text(&merged.value(), most));
        sketch.label(
            Text::name(&long).or(&short).or(&shortest).small(),
            Place::inside(lines.row(1, 2)),
        );
    }
}

/// A chart of how many visible items and tombstones replica A stores over time.
fn draw_growth(sketch: &mut Sketch, world: &World, at: Micros, area: Area) {
    let Some(latest) = world.growth.last() else { return };
    // The lines end with the last edit, so that the picture comes to rest.
    let at = at.min(world.settled());
    let values = |value: fn(&Growth) -> u32| {
        let samples = world.growth.iter().map(|sample| (sample.at, f64::from(value(sample))));
        samples.chain([(at.max(latest.at), f64::from(value(latest)))]).collect::<Vec<_>>()
    };
    let tombstones = values(|sample| sample.tombstones);
    let visible = values(|sample| sample.visible);
    let labels = [format!("{} deleted", latest.tombstones), format!("{} visible", latest.visible)];
    let series = [
        Series { label: &labels[0], colour: Token::Soft, is_filled: true, values: &tombstones },
        Series { label: &labels[1], colour: Token::Blue, is_filled: false, values: &visible },
    ];
    let to = at.max(if world.settings.edits > 0 { 65 * SECOND } else { 20 * SECOND });
    let title = if world.settings.data_type == DataType::Text {
        "characters that A stores"
    } else {
        "items that A stores"
    };
    sketch.time_chart(
        area,
        &TimeChart {
            title,
            from: 0,
            to,
            series: &series,
            least_top: 10.0,
            limit: None,
            bands: &[],
        },
    );
}
