//! The drawings that the pictures of feeds share: a post, a stack of posts, and an account in its
//! *halo*, a ring with a dot for each follower. A post's colour and symbol show who wrote it.

use super::Picture;
use crate::model::{Post, User};
use crate::people::{self, Role, colour, time_of};
use crate::settings::{Action, Show};
use draw::motion::lerp;
use draw::scene::{Ink, Token};
use explainer::words::capitalised;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Style, Text, WIRE, tint};

/// How prominently a post is drawn.
#[derive(Clone, Copy, PartialEq)]
pub enum Shade {
    /// Just written, or on its way.
    Full,
    Pale,
    /// Old, and in a list that is not the subject.
    Grey,
    /// Still to come.
    Dashed,
    /// Deleted or unfollowed, and still there.
    Stale,
}

/// The turn from one dot of a sunflower to the next.
pub const GOLDEN_TURN: f32 = 0.381_966;
/// The radius of an author's symbol beside a text, and the width that it takes there.
pub const SYMBOL_RADIUS: Em = Em(0.28);
pub const SYMBOL_WIDTH: Em = Em(0.85);
/// A lower post has only its author's symbol.
const MIN_TIMED_POST_HEIGHT: Em = Em(0.85);
/// The height that a stack needs for each post with a time.
const POST_PITCH: Em = Em(1.06);

/// Where the posts of a list are drawn.
pub struct Drawn {
    pub stack: Area,
    pub cells: Vec<(Post, Area)>,
}

impl Drawn {
    /// Where the wire of a post begins. For a post that is not among the cells, it begins at the
    /// bottom.
    pub fn origin(&self, post: Post) -> Point {
        let cell = self.cells.iter().find(|(other, _)| *other == post);
        cell.map_or(self.stack.bottom_right().up(THIN), |(_, cell)| cell.right_middle())
    }
}

/// An account amid its followers. All sizes are shares of the halo's radius.
struct Halo {
    core: f32,
    dot: f32,
    /// The ring in which the dots lie.
    inner: f32,
    outer: f32,
    /// The turn from one dot to the next.
    turn: f32,
}

impl Halo {
    /// A halo has a dot for each follower, up to this many.
    const MOST_DOTS: usize = 150;
    const MOST_IN_A_CIRCLE: usize = 30;

    fn of(dots: usize) -> Halo {
        if dots > Halo::MOST_IN_A_CIRCLE {
            // Many dots fill a wide ring, like the seeds of a sunflower.
            let dot = 0.55 / (dots as f32).sqrt();
            Halo { core: 0.4, dot, inner: 0.48, outer: 1.0, turn: GOLDEN_TURN }
        } else {
            let turn = 1.0 / dots.max(1) as f32;
            Halo { core: 0.64, dot: 0.085, inner: 0.9, outer: 0.9, turn }
        }
    }
}

impl Picture<'_> {
    /// Draws a user's symbol: a dot for the author, a figure for the reader, a star for the
    /// celebrity, a triangle for the friend, a square for the colleague, and a diamond for anybody
    /// else.
    pub(super) fn draw_author_symbol(&mut self, at: Point, radius: f32, user: User, ink: Token) {
        // Every second corner lies at the share `inner` of the others' distance.
        let polygon = |corners: u8, first: f32, inner: f32| {
            let corner = |index: u8| {
                let distance = if index.is_multiple_of(2) { 1.0 } else { inner };
                at.on_circle(
                    1.25 * radius * distance,
                    first + f32::from(index) / f32::from(corners),
                )
            };
            Path::through((0..corners).map(corner)).close()
        };

        let path = match people::role(user) {
            Some(Role::Author) => return self.sketch.circle(at, radius, Style::filled(ink)),
            Some(Role::Reader) => return self.sketch.person(at, 2.4 * radius, ink),
            Some(Role::Celebrity) => polygon(10, 0.0, 0.46),
            Some(Role::Friend) => polygon(3, 0.0, 1.0),
            Some(Role::Colleague) => polygon(4, 0.125, 1.0),
            None => polygon(4, 0.0, 0.8),
        };
        self.sketch.path(&path, Style::filled(ink));
    }

    /// Draws a post as a card with its author's symbol, and its time if it is prominent and large
    /// enough.
    pub(super) fn draw_post(&mut self, area: Area, post: Post, shade: Shade) {
        let em = self.em;
        let hue = colour(post.author);
        let corner = (area.h / 4.0).min(CELL_CORNER * em);
        let (style, symbol_ink, ink) = match shade {
            Shade::Full => (Style::filled(hue), hue.text_on(), hue.text_on()),
            Shade::Pale => (Style::filled(tint(hue)), hue, Token::Ink),
            Shade::Grey => (Style::filled(tint(Token::Soft)), Token::Card, Token::Soft),
            Shade::Dashed => {
                return self.sketch.rect(area, corner, Style::line(hue, THIN).dashed());
            }
            Shade::Stale => {
                (Style::filled(tint(Token::Red)).outlined(Token::Red, THIN), Token::Red, Token::Ink)
            }
        };
        self.sketch.rect(area, corner, Style::filled(Token::Card));
        self.sketch.rect(area, corner, style);

        let time = Text::soft(&time_of(post)).ink(ink);
        let time = if shade == Shade::Full { time.bold() } else { time };
        let radius = (area.shorter_side() / 4.0).min(SYMBOL_RADIUS * em);
        let width = SYMBOL_WIDTH * em + self.sketch.width_of(&time);
        let is_quiet = shade == Shade::Grey
            || (shade == Shade::Pale && self.world.settings.show != Show::Pages);
        let is_too_small =
            area.w < width + self.sketch.space.medium || area.h < MIN_TIMED_POST_HEIGHT * em;
        if is_quiet || is_too_small {
            return self.draw_author_symbol(area.middle(), radius, post.author, symbol_ink);
        }

        let (left, right) = area.narrowed_to(width).split_left(SYMBOL_WIDTH * em);
        self.draw_author_symbol(left.middle().left(HAIRLINE), radius, post.author, symbol_ink);
        self.sketch.label(time, Place::left_in(right));
    }

    /// A post has its full colour while it is its author's latest of this run.
    pub(super) fn shade_of(&self, post: Post) -> Shade {
        match self.world.last_post(post.author) {
            Some(batch) if batch.post == post => Shade::Full,
            _ => Shade::Pale,
        }
    }

    /// Draws the background of the database or the cache. Returns its inside.
    pub(super) fn draw_store(&mut self, area: Area) -> Area {
        self.sketch.rect(
            area,
            CARD_CORNER * self.em,
            Style::filled(Token::Card).outlined(Token::Line, THIN),
        );
        area.inset(self.sketch.space.small).padded(self.sketch.space.tiny, 0.0)
    }

    /// The open box of a list.
    pub(super) fn draw_open_box(&mut self, area: Area) {
        const RIM: f32 = 0.2;
        let corners =
            [area.point(0.0, RIM), area.bottom_left(), area.bottom_right(), area.point(1.0, RIM)];
        self.sketch.path(&Path::rounded(&corners, CELL_CORNER * self.em), Style::line(WIRE, THIN));
    }

    /// How many posts with a time a stack can hold.
    pub(super) fn rows_in(&self, stack: Area) -> usize {
        (stack.h / (POST_PITCH * self.em)) as usize
    }

    /// An account's newest posts in a stack.
    pub(super) fn draw_own_posts(&mut self, stack: Area, account: User, rows: usize) -> Drawn {
        self.draw_open_box(stack);
        let mut cells = Vec::new();
        for (row, post) in self.world.service.posts(account).iter().rev().take(rows).enumerate() {
            self.draw_post(cell(stack, row, rows), *post, self.shade_of(*post));
            cells.push((*post, cell(stack, row, rows)));
        }
        Drawn { stack, cells }
    }

    /// An account amid a dot for each follower. The dots darken as its latest post is copied. A
    /// click posts.
    pub(super) fn draw_account(&mut self, square: Area, account: User) {
        const WAITING_ALPHA: u8 = 120;
        const SERVED_GROWTH: f32 = 1.25;
        let hue = colour(account);
        let name = capitalised(&people::name(account));
        let centre = square.middle();
        let radius = square.w / 2.0;
        self.sketch.hit_area(square, people::subject(account), &name);
        let dots = self.world.followers(account).min(Halo::MOST_DOTS);
        let halo = Halo::of(dots);
        let place = |dot: usize| {
            let distance =
                lerp(halo.inner * halo.inner, halo.outer * halo.outer, dot as f32 / dots as f32)
                    .sqrt();
            centre.on_circle(radius * distance, (dot as f32 * halo.turn).fract())
        };

        let copies = self.world.last_post(account).map_or(0, |batch| batch.done);
        let served = (dots * copies / self.world.followers(account).max(1)).min(dots);
        self.sketch.dots(
            (served..dots).map(place),
            halo.dot * radius,
            Ink::with_alpha(hue, WAITING_ALPHA),
        );
        self.sketch.dots((0..served).map(place), SERVED_GROWTH * halo.dot * radius, Ink::from(hue));
        let core = halo.core * radius;
        self.sketch.circle(centre, core, Look::Solid(hue).style());
        match account {
            people::AUTHOR => self.sketch.person(centre, core, hue.text_on()),
            _ => self.draw_author_symbol(centre, core / 2.0, account, hue.text_on()),
        }

        if let Some(role) = people::role(account) {
            self.sketch.action_button(
                Area::around(centre, core, core),
                &format!("{name} posts"),
                &Action::Post(role),
            );
        }
    }
}

/// The stack in one of several columns.
pub fn stack_in(column: Area) -> Area {
    const SHARE: f32 = 0.88;
    column.narrowed_to(SHARE * column.w)
}

/// The place of a post in a stack with this many rows.
pub fn cell(stack: Area, row: usize, rows: usize) -> Area {
    /// The margin of a post at each side, as a share of its row's size.
    const MARGIN: f32 = 0.07;
    let row = stack.split_bottom(THIN).0.row(row, rows);
    row.padded(MARGIN * row.w, (MARGIN * row.h).max(THIN / 2.0))
}
