//! What the latest posts and the latest feed have cost, as bars under the picture.

use super::Picture;
use crate::people::{AUTHOR, CELEBRITY, READER, colour, label};
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{CELL_CORNER, HAIRLINE};
use sketch::{Area, Em, Place, Style, Text, Track, WIRE};

pub const HEIGHT: Em = Em(4.3);
const NAME_WIDTH: Em = Em(4.4);
/// The room for the numbers, right of a full bar.
const NUMBERS_WIDTH: Em = Em(10.0);
/// A title and two bars.
const ROWS: usize = 3;

struct Bar {
    /// `None`: it has not happened yet.
    value: Option<usize>,
    /// The cost in the opposite design, which is drawn dashed.
    otherwise: usize,
    /// The value of a full bar.
    most: usize,
    colour: Token,
}

impl Picture<'_> {
    pub(super) fn draw_costs(&mut self, area: Area) {
        let world = self.world;
        let space = self.sketch.space;
        self.sketch.line(area.top_left(), area.top_right(), Style::line(Token::Line, HAIRLINE));
        let [writes, reads] =
            area.split_top(space.small).1.columns(space.medium, [Track::rest(); 2]);
        for (column, title) in [(writes, "Copies per post"), (reads, "Lists per feed")] {
            let title = Text::name(title).small().then(Text::soft("(log scale)"));
            self.sketch.label(title, Place::left_in(column.row(0, ROWS)));
        }

        for (row, account) in [(1, AUTHOR), (2, CELEBRITY)] {
            let bar = Bar {
                value: world.last_post(account).map(|batch| batch.jobs),
                otherwise: world.followers(account),
                most: world.followers(CELEBRITY),
                colour: colour(account),
            };
            self.draw_bar(writes.row(row, ROWS), &label(account), bar);
        }

        let most = world.service.sources(READER).count();
        let value = world.pages.last().map(|loaded| loaded.page.lists);
        self.draw_bar(
            reads.row(1, ROWS),
            "reader",
            Bar { value, otherwise: most, most, colour: Token::Ink },
        );
    }

    /// Draws a cost on a logarithmic scale, and a dashed outline if the opposite design costs more.
    fn draw_bar(&mut self, row: Area, name: &str, bar: Bar) {
        let space = self.sketch.space;
        let (head, rest) = row.split_left(NAME_WIDTH * self.em + space.small);
        self.sketch.label(Text::soft(name), Place::left_in(head));
        let Some(value) = bar.value else {
            return self.sketch.label(Text::soft("–"), Place::left_in(rest));
        };

        let full = rest.split_right(NUMBERS_WIDTH * self.em).0.flattened_to(self.em - space.tiny);
        let log = |value: usize| libm::log1p(value as f64) as f32;
        let bar_of =
            |value: usize| full.left_part(full.w * log(value) / log(bar.most.max(value).max(1)));
        let corner = CELL_CORNER * self.em;
        self.sketch.rect(bar_of(value), corner, Style::filled(bar.colour));

        let mut words = Text::name(&number(value)).small();
        if value < bar.otherwise {
            self.sketch.rect(bar_of(bar.otherwise), corner, Style::line(WIRE, HAIRLINE).dashed());
            words = words.then(Text::soft(&format!("instead of {}", number(bar.otherwise))));
        }
        self.sketch.label(words, Place::right_of(bar_of(value.max(bar.otherwise))));
    }
}
