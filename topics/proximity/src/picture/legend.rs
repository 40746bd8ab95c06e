//! The line under the stored places: their order, and what their marks mean.

use super::Picture;
use super::marks::{Mark, draw_marks, draw_ring};
use crate::model::Method;
use crate::settings::Sharding;
use crate::subjects;
use crate::town::Town;
use draw::scene::Token;
use explainer::words::capitalised;
use sketch::sizes::DOT_RADIUS;
use sketch::{Em, Key, Place, Size, Text};

const MARK_WIDTH: Em = Em(0.7);

impl Picture<'_> {
    pub(super) fn draw_legend(&mut self) {
        if self.sketch.size == Size::Phone {
            return self.sketch.label(title(self.town).small(), Place::inside(self.layout.legend));
        }
        let mut keys = vec![Key::words(title(self.town).small())];
        if self.town.is_driving() {
            keys.push(key("rewritten", Mark::Found(Token::Orange)));
        } else {
            keys.push(Key::drawn(Text::soft("you"), MARK_WIDTH, |sketch, sign| {
                draw_ring(sketch, sign.middle(), DOT_RADIUS * sketch.em);
            }));
            keys.extend([
                key("read", Mark::Read(Token::Blue)),
                key("found", Mark::Found(Token::Blue)),
            ]);
            if self.marks.contains(&Mark::Missed) {
                keys.push(key("missed", Mark::Missed));
            }
        }
        self.sketch.legend(self.layout.legend, keys);
    }
}

fn key(word: &str, mark: Mark) -> Key<'static> {
    Key::drawn(Text::soft(word), MARK_WIDTH, move |sketch, sign| {
        draw_marks(sketch, &[(sign.middle(), mark)], DOT_RADIUS * sketch.em);
    })
}

fn title(town: &Town) -> Text {
    let order = match town.settings.sharding {
        Sharding::None => subjects::order(town),
        Sharding::Region => "sharded by region",
        Sharding::Id => "sharded by id",
    };
    let is_sharded = town.settings.sharding != Sharding::None;
    let what = if town.is_driving() { "drivers" } else { "places" };
    let store = if town.index.method == Method::Scan { "Table" } else { "Index" };
    if is_sharded {
        return Text::name(&capitalised(order)).or("Shards");
    }
    Text::name(&format!("{store}: {what} {order}")).or(&format!("{store}, {order}")).or(store)
}
