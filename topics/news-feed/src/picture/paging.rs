//! The picture of pagination. The whole feed, as it is now, is a list beside the phone. A
//! highlighted window shows which rows the offset or the cursor selects, and so which posts are
//! repeated or skipped.

use super::note::count;
use super::posts::Shade;
use super::{Picture, Regions};
use crate::model::{Post, Start};
use crate::people::{READER, time_of};
use crate::world::PAGE;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, ICON, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Place, Point, Style, Text, Track, tint};

const ROWS: usize = 11;
/// The room left of the list, for the query and for the words about a deleted post.
const LEAST_MARGIN: Em = Em(8.7);
const REMARKS_WIDTH: Em = Em(3.0);
/// A post's height, as a share of its row's.
const POST_SHARE: f32 = 0.84;

impl Picture<'_> {
    pub(super) fn draw_paging(&mut self, Regions { note, stage, phone }: Regions) {
        let em = self.em;
        let world = self.world;
        let space = self.sketch.space;

        // The start of the page that was loaded last, or on the first page the start of the second.
        let latest_later_page = world.pages.iter().skip(1).next_back();
        let start = latest_later_page.map(|loaded| loaded.start).or(world.next_start());
        let enough_posts = (world.pages.len() + 1) * PAGE + ROWS;
        let feed = world.service.page(READER, Start::Offset(0), enough_posts).posts;
        let page_start = match start {
            Some(Start::Offset(skipped)) => skipped,
            Some(Start::Before(id)) => feed.partition_point(|(post, _)| post.id >= id),
            None => 0,
        };

        // The list scrolls, so that the page and one more row are always visible.
        let first_visible = (page_start + PAGE + 1).saturating_sub(ROWS);

        let [title, body] = stage.rows(space.tiny, [self.sketch.lines(1), Track::rest()]);
        let [margin, list, _] = body.columns(
            0.0,
            [
                Track::rest().at_least(LEAST_MARGIN * em),
                Track::rest(),
                Track::fixed(REMARKS_WIDTH * em),
            ],
        );
        let row = |place: usize| list.row(place.saturating_sub(first_visible).min(ROWS - 1), ROWS);

        let words = Text::soft("the whole feed now, newest first").or("the whole feed now");
        self.sketch.label(
            words,
            Place::starting_at(list.in_row(title).left_middle()).within(phone.x - list.x),
        );
        let window = margin
            .union(list.grown(space.small))
            .in_row(row(page_start).union(row(page_start + PAGE - 1)));
        let query = start.map(|start| self.draw_window(window, start));
        let mut cells = Vec::new();
        for (place, (post, _)) in feed.iter().enumerate().skip(first_visible).take(ROWS) {
            let cell = row(place).flattened_to(POST_SHARE * row(place).h);
            self.draw_listed_post(cell, *post);
            if start.is_some() {
                self.sketch.label(Text::soft(&(place + 1).to_string()), Place::left_of(cell));
            }
            cells.push((*post, cell.right_middle()));
        }

        // A deleted post is marked by a line at the gap that it has left.
        let deleted = world.shown().find(|post| !world.service.exists(*post));
        if let Some(post) = deleted {
            let place = feed.partition_point(|(other, _)| other.id > post.id);
            if (first_visible..first_visible + ROWS).contains(&place) && place != page_start {
                let end = row(place).top_left().left(ICON * em);
                self.sketch.line(
                    end,
                    row(place).top_right(),
                    Style::line(Token::Red, THIN).dashed(),
                );
                let words =
                    Text::new(&format!("{} deleted", time_of(post))).small().ink(Token::Red);
                self.sketch.label(words, Place::left_of(end));
            }
        }

        self.draw_phone(phone, &|post, _| {
            cells.iter().find(|(other, _)| *other == post).map(|(_, point)| *point)
        });

        let words = match (world.repeated.len(), world.skipped.len(), start) {
            (_, _, None) => "The app loads the feed page by page.".into(),
            (0, 0, Some(Start::Offset(_))) if deleted.is_some() => {
                "After a deletion, older posts move up.".into()
            }
            (0, 0, Some(Start::Offset(_))) => "An offset counts from the top of the feed.".into(),
            (0, 0, Some(Start::Before(_))) => "A cursor holds on to the last post shown.".into(),
            (0, skipped, _) => {
                format!("The feed has moved up: {} skipped.", count(skipped, "post"))
            }
            (again, ..) => format!("The feed has moved down: {} repeated.", count(again, "post")),
        };
        self.note(note, &words, query);
    }

    /// The rows of the page, under the query that finds them. Returns the point for a note about
    /// the query.
    fn draw_window(&mut self, window: Area, start: Start) -> Point {
        let space = self.sketch.space;
        let look = Look::Solid(Token::Ink);
        self.sketch.rect(window, 0.0, Style::filled(tint(Token::Gold)));
        self.sketch.line(window.top_left(), window.top_right(), Style::line(Token::Ink, THICK));
        let query = match start {
            Start::Before(id) => {
                let time = time_of(Post { id, author: READER });
                Text::tag(&format!("cursor at {time}"), look).or(&format!("cursor {time}"))
            }
            Start::Offset(skipped) => Text::tag(&format!("OFFSET {skipped}"), look),
        };
        self.sketch.label(query, Place::starting_at(window.top_left()).within(window.w / 2.0));
        let page = Text::name(&format!("page {}", self.world.pages.len().max(2)));
        self.sketch.label(page, Place::left_in(window.padded(space.medium, 0.0)));
        window.top_left().moved(space.large, -(PILL_HEIGHT * self.em) / 2.0)
    }

    fn draw_listed_post(&mut self, cell: Area, post: Post) {
        let world = self.world;
        let is_skipped = world.skipped.contains(&post);
        let is_new = world.is_of_this_run(post) && !world.shown().any(|shown| shown == post);
        self.draw_post(cell, post, if is_new { Shade::Full } else { Shade::Pale });
        if is_skipped || world.repeated.contains(&post) {
            self.sketch.rect(cell, CELL_CORNER * self.em, Style::line(Token::Red, THICK));
        }
        let remark = if is_skipped {
            Text::soft("skipped").ink(Token::Red)
        } else {
            Text::soft(if is_new { "new" } else { "" })
        };
        self.sketch.label(remark, Place::right_of(cell));
    }
}
