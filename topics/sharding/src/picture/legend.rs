//! The top line of the picture: the title, and a legend (with a `Key` for each entry) of the
//! symbols that are in use.

use super::Picture;
use super::machines::{UNTOUCHED, diamond, index_sign};
use super::rows::{self, Mark};
use crate::router::Cut;
use crate::settings::Index;
use crate::words;
use crate::world::Request;
use draw::scene::Token;
use sketch::sizes::MARK_ARM;
use sketch::{Em, Key, Path, Size, Style, Text};

const SIGN_WIDTH: Em = Em(0.8);

fn row_key(mark: Mark, words: &str, is_pale: bool) -> Key<'static> {
    Key::drawn(Text::soft(words), SIGN_WIDTH, move |sketch, sign| {
        rows::draw(sketch, &[(sign.middle(), mark)], MARK_ARM * sketch.em, Token::Soft, is_pale);
    })
}

fn diamond_key(text: Text) -> Key<'static> {
    Key::drawn(text, SIGN_WIDTH, |sketch, sign| {
        sketch.path(&diamond(Path::default(), sign), Style::filled(UNTOUCHED))
    })
}

impl Picture<'_> {
    /// The keys of the signs that are in use, except for the plain row.
    fn keys(&self) -> Vec<Key<'static>> {
        let world = self.world;
        let is_federated = matches!(world.router.cut, Cut::Function) && world.table().is_shop();
        let ringed = match world.store.moving() {
            Some(moving) if moving.catches_up() => "in the log",
            Some(_) => "not copied",
            None => "moved",
        };
        let mut keys = Vec::new();
        let is_phone = self.sketch.size == Size::Phone;
        // On a phone, the marks are listed only for a move. Otherwise the note explains the rings.
        let lists_marks = world.store.last_move.is_some() || !is_phone;
        for (mark, words) in
            [(Mark::Lost, "lost"), (Mark::Doubled, "duplicate"), (Mark::Ringed, ringed)]
        {
            if lists_marks && self.marks.contains(&mark) {
                let is_pale = false;
                keys.push(row_key(mark, words, is_pale));
            }
        }

        if let Some(query) = self.query
            && !is_phone
        {
            let words = match query.request {
                Request::Write(_) if self.shows_products && !query.plan.products.is_empty() => {
                    "written or read"
                }
                Request::Write(_) | Request::Rename(_) => "written",
                _ => "found",
            };
            let is_pale = false;
            keys.push(row_key(Mark::Found, words, is_pale));
        }

        if self.shows_products || is_federated {
            keys.push(Key::square(Text::soft("product"), Style::filled(UNTOUCHED)));
        }
        if is_federated {
            keys.push(diamond_key(Text::soft("user")));
        }
        if self.shows_view {
            keys.push(diamond_key(Text::soft("view: order with product").or("view")));
        }
        if self.shows_index {
            let words = if world.settings.index == Index::Global {
                "index: global"
            } else {
                "index: local"
            };
            keys.push(Key::drawn(Text::soft(words).or("index"), SIGN_WIDTH, |sketch, sign| {
                sketch.path(&index_sign(sign), Style::filled(UNTOUCHED));
            }));
        }
        keys
    }

    pub(super) fn draw_title(&mut self) {
        let method = words::method(self.world);
        let title = match (self.world.router.shards(), self.world.machines()) {
            (1, _) => Text::name("One table for everybody").or("Not split"),
            (_, 1) => Text::name(&format!("Split by {method}")).or("Split"),
            _ => Text::name(&format!("Router: split by {method}"))
                .or(&format!("Router: {method}"))
                .or("Router"),
        };
        let others = self.keys();
        let mut keys = vec![
            Key::words(title),
            row_key(Mark::Plain, self.world.table().noun(), self.query.is_some()),
        ];
        // The plain row is the most obvious sign, so it gives way before the title does.
        let width = self.sketch.width_of_legend(&keys) + self.sketch.width_of_legend(&others);
        if self.sketch.size == Size::Phone || (others.len() > 1 && width > self.layout.title.w) {
            keys.pop();
        }
        keys.extend(others);
        self.sketch.legend(self.layout.title, keys);
    }
}
