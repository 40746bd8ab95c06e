//! A month's bill in each storage class: keeping the data, and reading it.

use super::mark_main_subject;
use crate::model::prices::{CLASSES, STORED_GB, cheapest};
use crate::store::Store;
use draw::scene::Token;
use explainer::words::number;
use sketch::{Area, Em, Key, Place, Sketch, Style, Text, Track};

/// The whole width: the highest bill, and room for its label.
const FULL_SCALE_DOLLARS: f64 = 78.0;
const BAR_HEIGHT: Em = Em(2.8);

pub fn draw(sketch: &mut Sketch, room: Area, store: &Store) {
    let [legend, bars, source] =
        room.rows(sketch.space.small, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
    let keeping = Style::filled(Token::Blue);
    let reading = Style::filled(Token::Pink);
    let keys = vec![
        Key::square(Text::new(&format!("keeping {} GB", number(STORED_GB))), keeping),
        Key::square(Text::new(&format!("reading {} GB", number(store.billed_gb))), reading),
    ];
    sketch.legend(legend, keys);
    for (index, class) in CLASSES.iter().enumerate() {
        let row = bars.row(index, CLASSES.len()).padded(0.0, sketch.space.tiny);
        let [name, bar] =
            row.rows(0.0, [sketch.lines(1), Track::rest().at_most(BAR_HEIGHT * sketch.em)]);
        let dollars = class.monthly_bill(store.billed_gb);
        let mut price = Text::name(&format!("${}", sim::decimal::fixed(dollars, 2)));
        if index == cheapest(store.billed_gb) {
            mark_main_subject(sketch, row, store);
            price = price.then(Text::name("cheapest").ink(Token::Green));
        }

        let bar_for = |amount: f64| bar.left_part(bar.w * (amount / FULL_SCALE_DOLLARS) as f32);
        let kept = bar_for(class.monthly_bill(0));
        let all = bar_for(dollars);
        let (_, read) = all.split_left(kept.w);
        sketch.rect(kept, 0.0, keeping);
        sketch.rect(read, 0.0, reading);
        sketch.label(Text::name(class.name).then(Text::soft(class.remark)), Place::left_in(name));
        sketch.label(price, Place::right_of(all));
    }

    sketch.label(
        Text::soft("A month of S3, US East. Prices: Cost Nimbus, March 2026")
            .or("S3, US East (Cost Nimbus, March 2026)"),
        Place::left_in(source),
    );
}
