//! Draws the costs of all seven layouts as a bar chart. Each row has the layout's name, a cylinder,
//! and a bar whose solid part is the cells and whose pale part is the price of the seeks.

use super::cells::GLOW;
use crate::model::Layout;
use crate::stores::Stores;
use crate::subjects;
use draw::scene::Token;
use explainer::settings::Choice;
use explainer::words::number;
use sketch::sizes::THIN;
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track, tint};
use steps::Moment;

pub const NAME_WIDTH: Em = Em(7.0);
const NUMBER_WIDTH: Em = Em(3.6);
/// The chart spans at least this cost, so that the bars of a small operation are seen to grow.
const LEAST_SCALE: u32 = 20;

/// Names a layout in its row of the list. Returns the room for its picture, and for a number after
/// that.
pub fn draw_name(sketch: &mut Sketch, row: Area, layout: Layout, ink: Token) -> [Area; 2] {
    let tracks = [
        Track::fixed(NAME_WIDTH * sketch.em),
        Track::rest(),
        Track::fixed(NUMBER_WIDTH * sketch.em),
    ];
    let [name, picture, after] = row.columns(sketch.space.small, tracks);
    sketch.hit_area(name.inset(GLOW), subjects::layout(layout), layout.label());
    sketch
        .label(Text::name(layout.label()).small().ink(ink), Place::ending_at(name.right_middle()));
    [picture.padded(0.0, row.h / 10.0), after]
}

pub fn draw(sketch: &mut Sketch, list: Area, moment: &Moment<Stores>, marks_best: bool) {
    let stores = moment.after;
    let price = stores.settings.jump;
    let costs = Layout::EVERY.map(|layout| (layout, stores.cost(layout, moment.progress)));
    let most = costs.iter().map(|(_, cost)| cost.total(price)).fold(LEAST_SCALE, u32::max);
    let cheapest = stores.cheapest();
    for (layout, cost) in costs {
        let is_best = marks_best && cheapest.contains(&layout);
        let ink = if is_best { Token::Green } else { Token::Ink };
        let colour = if is_best { Token::Green } else { Token::Blue };
        let [lane, _] = draw_name(sketch, list.row(layout as usize, costs.len()), layout, ink);
        let (drum, bar) = lane.split_left(lane.h);
        let width = |cells: u32| bar.w * cells as f32 / most as f32;
        let whole = bar.padded(0.0, bar.h / 6.0).left_part(width(cost.total(price)));
        let (cells, jumps) = whole.split_left(width(cost.cells));
        sketch.rect(whole, THIN, Style::filled(tint(colour)).outlined(colour, THIN));
        sketch.rect(cells, THIN, Style::filled(colour));
        sketch.database(drum, Look::Tinted(colour), "");
        if cost.cells == 0 {
            continue;
        }

        // The first bar explains the two parts.
        if layout == Layout::Tables {
            sketch
                .label(Text::soft("cells").ink(colour.text_on()).optional(), Place::inside(cells));
            sketch.label(Text::soft("seeks").ink(Token::Ink).optional(), Place::inside(jumps));
        }
        let total = Text::name(&number(cost.total(price) as usize)).small().ink(ink);
        let text =
            if is_best { total.then(Text::soft("least work").ink(ink).optional()) } else { total };
        let room = Area::between(whole.top_right().right(sketch.space.medium), list.bottom_right())
            .in_row(lane);
        sketch.label(text, Place::left_in(room));
    }
}
