//! The cache in the picture of fan-out. It has a stack of posts for each timeline: the stacks of
//! the followers A to K (the *lettered* ones) on the left, three dots for all others, and the
//! reader's on the right.

use super::Picture;
use super::posts::{Drawn, Shade, cell, stack_in};
use crate::model::{Post, User};
use crate::people::{self, LETTERED, READER};
use crate::world::{Latest, PAGE};
use draw::scene::Token;
use explainer::words::capitalised;
use sketch::sizes::{CELL_CORNER, HAIRLINE, THIN};
use sketch::{Area, Em, Place, Point, Style, Text, Track, WIRE};

const MIN_TIMELINE_WIDTH: Em = Em(2.6);
const MIN_READER_WIDTH: Em = Em(4.4);
const MAX_READER_WIDTH: Em = Em(5.4);
/// The width of the lettered timelines together, as a multiple of the reader's.
const LETTERED_WEIGHT: f32 = 4.5;
const ELLIPSIS_WIDTH: Em = Em(0.9);

pub struct Timelines {
    cache: Area,
    lettered: Area,
    /// How many of the lettered timelines are drawn.
    shown: usize,
    /// Where copies for the users outside the picture go.
    pub elsewhere: Point,
    pub reader: Drawn,
}

impl Timelines {
    /// The stack of a user's timeline, if it is in the picture.
    pub fn stack(&self, user: User) -> Option<Area> {
        if user == READER {
            return Some(self.reader.stack);
        }
        let place = LETTERED.take(self.shown).position(|other| other == user)?;
        Some(stack_in(self.lettered.column(place, self.shown)))
    }

    /// The point on the cache's edge under a timeline.
    pub fn foot(&self, user: User) -> Option<Point> {
        Some(self.stack(user)?.in_row(self.cache).bottom_middle().down(THIN))
    }
}

impl Picture<'_> {
    pub(super) fn draw_timelines(&mut self, cache: Area) -> Timelines {
        let em = self.em;
        let world = self.world;
        let space = self.sketch.space;
        let (stacks, names) = self.draw_store(cache).split_bottom(em + space.tiny);
        let others = Track::fixed(ELLIPSIS_WIDTH * em + space.medium);
        let reader = Track::rest().at_least(MIN_READER_WIDTH * em).at_most(MAX_READER_WIDTH * em);
        let [lettered, others, stack] =
            stacks.columns(0.0, [Track::share(LETTERED_WEIGHT), others, reader]);
        let reader = Drawn { stack, cells: Vec::new() };

        // Letters matter only where single followers differ.
        let has_letters = matches!(world.latest, Latest::Visit { .. })
            || world.service.timelines() < world.settings.users as usize;
        let fitting = ((lettered.w / (MIN_TIMELINE_WIDTH * em)) as usize).min(LETTERED.len());
        let shown = if has_letters { LETTERED.len() } else { fitting };
        let mut timelines =
            Timelines { cache, lettered, shown, elsewhere: others.top_middle(), reader };
        for user in [READER].into_iter().chain(LETTERED) {
            let Some(stack) = timelines.stack(user) else { continue };
            let name = stack.in_row(names).middle().down(space.tiny);
            self.sketch.hit_area(
                stack.union(stack.in_row(names)),
                people::subject(user),
                &capitalised(&people::name(user)),
            );
            let cells = self.draw_timeline(stack, user);
            if user == READER {
                timelines.reader.cells = cells;
                self.sketch.label(Text::name(&people::label(user)).small(), Place::at(name));
            } else if has_letters {
                self.sketch.label(Text::soft(&people::label(user)), Place::at(name));
            }
        }

        if !has_letters {
            self.sketch.label(
                Text::soft("followers’ timelines"),
                Place::at(lettered.in_row(names).middle().down(space.tiny)),
            );
        }
        for dot in 0..3 {
            let cell = others.narrowed_to(ELLIPSIS_WIDTH * em).column(dot, 3);
            self.sketch.circle(cell.middle(), cell.w / 4.0, Style::filled(Token::Soft));
        }
        timelines
    }

    /// Draws a user's timeline, or a dashed outline if the cache lacks it. Returns where its posts
    /// are.
    fn draw_timeline(&mut self, stack: Area, user: User) -> Vec<(Post, Area)> {
        let world = self.world;
        let was_just_rebuilt = match world.latest {
            Latest::Visit { user: visitor, was_rebuilt, .. } => was_rebuilt && visitor == user,
            _ => false,
        };
        let is_being_rebuilt = was_just_rebuilt && self.shown_since(world.last_action) < 1.0;
        let timeline = if is_being_rebuilt { None } else { world.service.timeline(user) };
        let Some(timeline) = timeline else {
            self.sketch.rect(
                stack.inset(HAIRLINE),
                CELL_CORNER * self.em,
                Style::line(WIRE, THIN).dashed(),
            );
            return Vec::new();
        };
        self.draw_open_box(stack);
        let rows = self.rows_in(stack).clamp(2, PAGE);

        // A copy that is still to come keeps its place free.
        let coming = world.next_copy_for(user).filter(|post| !timeline.posts().contains(post));
        let gap = coming
            .map_or(rows, |post| timeline.posts().partition_point(|other| other.id > post.id));
        if gap < rows
            && let Some(post) = coming
        {
            self.draw_post(cell(stack, gap, rows), post, Shade::Dashed);
        }

        let places = (0..rows).filter(|row| *row != gap).map(|row| cell(stack, row, rows));
        let cells: Vec<_> = timeline.posts().iter().copied().zip(places).collect();
        for (post, cell) in &cells {
            let shade = if !world.service.belongs(user, *post) {
                Shade::Stale
            } else if user == READER || world.is_of_this_run(*post) {
                self.shade_of(*post)
            } else {
                Shade::Grey
            };
            self.draw_post(*cell, *post, shade);
        }
        cells
    }
}
