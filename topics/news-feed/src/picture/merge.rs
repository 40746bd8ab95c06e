//! The picture of fan-out on read. On the left is the database, with a row of posts for each
//! account that the reader follows. A wire leads from each row to a “merge” node, and from there to
//! the phone.

use super::phone::MERGED;
use super::posts::Shade;
use super::{Picture, Regions};
use crate::model::User;
use crate::people::{self, CELEBRITY, READER, colour};
use crate::world::{Latest, PAGE};
use draw::motion::ease;
use draw::scene::Token;
use explainer::words::{capitalised, count};
use sim::Micros;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, Track, faded};

/// The database's width, as a multiple of the room for its wires and the merge.
const DATABASE_WEIGHT: f32 = 2.6;
/// The least height of a named account's row, as a share of all rows.
const NAMED_ROW_SHARE: f32 = 0.1;
const NAME_WIDTH: Em = Em(5.0);
const MERGE_WIDTH: Em = Em(3.6);
const MIN_POST_WIDTH: Em = Em(3.7);
const MAX_POST_HEIGHT: Em = Em(2.0);
/// A post's height, as a share of its row's.
const POST_SHARE: f32 = 0.82;
/// How many posts the row of an account without a name shows.
const UNNAMED_POSTS: usize = 2;
/// So long after a read, the note no longer describes it.
const READ_IS_PAST: Micros = 1_400_000;

impl Picture<'_> {
    pub(super) fn draw_merge(&mut self, Regions { note, stage, phone }: Regions) {
        let em = self.em;
        let world = self.world;
        let space = self.sketch.space;
        let (named, crowd): (Vec<User>, _) =
            world.service.sources(READER).partition(|user| people::role(*user).is_some());
        let [database, wires] = stage.columns(0.0, [Track::share(DATABASE_WEIGHT), Track::rest()]);
        let merge = wires
            .right_part(MERGE_WIDTH * em + space.medium)
            .flattened_to(PILL_HEIGHT * em + space.small);

        let inside = self.draw_store(database);
        let [title, rows] = inside.rows(0.0, [self.sketch.lines(1), Track::rest()]);
        let [names, posts] =
            rows.columns(space.small, [Track::fixed(NAME_WIDTH * em), Track::rest()]);
        let even_height = rows.h / (named.len() + crowd.len().max(1)) as f32;
        let named_height = even_height.max(NAMED_ROW_SHARE * rows.h).max(LINE_HEIGHT * em);
        let (upper, lower) = rows.split_top(named.len() as f32 * named_height);

        let words = Text::soft("database: each account’s own posts").or("each account’s posts");
        self.sketch.label(words, Place::left_in(title));
        for (index, account) in named.iter().enumerate() {
            let row = upper.row(index, named.len());
            self.sketch.hit_area(
                row,
                people::subject(*account),
                &capitalised(&people::name(*account)),
            );
            let name = Text::name(&people::label(*account)).small().ink(colour(*account));
            self.sketch.label(name, Place::left_in(names.in_row(row)));
            self.draw_row(posts.in_row(row), *account, merge.left_middle());
        }

        let more = Text::soft(&count(crowd.len(), "more account")).wrapping();
        self.sketch.label(more, Place::left_in(names.in_row(lower)));
        for (index, account) in crowd.iter().enumerate() {
            self.draw_row(
                posts.in_row(lower.row(index, crowd.len())),
                *account,
                merge.left_middle(),
            );
        }

        self.draw_phone(phone, &|_, _| Some(merge.right_middle()));
        let look = if world.pages.is_empty() { Look::Plain } else { Look::Solid(Token::Ink) };
        self.sketch.pill(merge, look, Text::new("merge"));
        if world.latest == Latest::Read
            && world.pages.last().is_some_and(|loaded| self.at >= loaded.at + READ_IS_PAST)
        {
            self.note(note, "The phone still shows the last visit.", None);
        } else {
            let (words, _) = self.feed_note();
            self.note(note, &words, Some(merge.top_middle()));
        }
    }

    /// Joins the celebrity's list and the timeline below it, if there is room. Returns where the
    /// feed's wires begin.
    pub(super) fn draw_junction(&mut self, list: Area, timeline: Area) -> Option<Point> {
        let gap = Area::between(list.bottom_left(), timeline.top_right());
        let height = PILL_HEIGHT * self.em;
        if gap.h < 2.0 * height {
            return None;
        }

        let merge = Area::around(
            gap.point(0.56, 0.45),
            MERGE_WIDTH * self.em + self.sketch.space.large,
            height,
        );
        let inlets = merge.right_part(0.75 * merge.w);
        let ends = inlets.in_row(gap);
        self.sketch.arrow(
            ends.top_middle(),
            inlets.top_middle(),
            Style::line(colour(CELEBRITY), MEDIUM),
        );
        self.sketch.arrow(
            ends.bottom_middle(),
            inlets.bottom_middle(),
            Style::line(Token::Ink, MEDIUM),
        );
        self.sketch.pill(merge, Look::Solid(Token::Ink), Text::new("merge"));
        Some(merge.right_middle())
    }

    /// Draws an account's newest posts, with the newest on the right, and its wire to the merge.
    /// The posts that are on the phone are drawn in full colour.
    fn draw_row(&mut self, row: Area, account: User, merge: Point) {
        let world = self.world;
        let columns = ((row.w / (MIN_POST_WIDTH * self.em)) as usize).clamp(1, PAGE);
        self.sketch.line(row.left_middle(), row.right_middle(), Style::line(Token::Line, HAIRLINE));
        let cards = row.flattened_to((POST_SHARE * row.h).min(MAX_POST_HEIGHT * self.em));
        let most =
            if people::role(account).is_some() { columns } else { columns.min(UNNAMED_POSTS) };
        for (place, post) in world.service.posts(account).iter().rev().take(most).enumerate() {
            let is_on_phone = world.shown().any(|shown| shown == *post);
            let shade = if is_on_phone { Shade::Full } else { Shade::Pale };
            self.draw_post(
                cards.column(columns - 1 - place, columns).padded(THIN, 0.0),
                *post,
                shade,
            );
        }

        let Some(loaded) = world.pages.last() else { return };
        let wire = Path::at(row.right_middle()).sweep_to(merge);
        self.sketch.path(&wire, Style::line(faded(colour(account)), THIN));
        let progress = self.shown_since(loaded.at) / MERGED;
        if progress < 1.0 {
            self.sketch.circle(
                wire.point_at(ease(progress)),
                DOT_RADIUS * self.em,
                Style::filled(colour(account)),
            );
        }
    }
}
