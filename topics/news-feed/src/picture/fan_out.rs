//! The picture of fan-out on write. From the top: the author and the celebrity, the queue of copy
//! jobs, the workers, and the cache with the followers' timelines. The reader's phone is on the
//! right. Accounts whose posts are merged on read get their own lists, with wires to the phone.

use super::note::Target;
use super::posts::{Drawn, Shade, stack_in};
use super::timelines::Timelines;
use super::{Focus, Picture, Regions};
use crate::model::{Post, Source, User};
use crate::people::{AUTHOR, CELEBRITY, LETTERED, READER, colour, label};
use crate::world::{JOB_TIME, Latest, Loaded, TRAVEL};
use draw::motion::{between, ease};
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Path, Place, Point, Style, Text, Track, WIRE};

const MIN_ACCOUNTS_HEIGHT: Em = Em(4.2);
const MIN_QUEUE_HEIGHT: Em = Em(1.7);
const MIN_CACHE_HEIGHT: Em = Em(4.2);
const MAX_AUTHOR_SIZE: Em = Em(5.4);
const MAX_OTHER_LIST_WIDTH: Em = Em(3.0);
const MOST_OWN_POSTS: usize = 3;
/// The size of a post on its way.
const POST_WIDTH: Em = Em(1.9);
const POST_HEIGHT: Em = Em(1.1);

/// Where the wire of a post on the phone begins: in the reader's timeline, in the celebrity's list,
/// or at one of the other lists.
fn origin(
    post: Post,
    source: Source,
    timelines: &Timelines,
    celebrity_list: Option<&Drawn>,
    other_lists: &[(User, Point)],
) -> Option<Point> {
    match (source, celebrity_list) {
        (Source::Timeline, _) => Some(timelines.reader.origin(post)),
        (Source::Author, Some(list)) if post.author == CELEBRITY => Some(list.origin(post)),
        (Source::Author, _) => {
            other_lists.iter().find(|(account, _)| *account == post.author).map(|(_, top)| *top)
        }
    }
}

impl Picture<'_> {
    pub(super) fn draw_fan_out(&mut self, Regions { note, stage, phone }: Regions) {
        let em = self.em;
        let world = self.world;
        let space = self.sketch.space;
        let stage = if self.focus == Focus::Jobs { stage.union(phone) } else { stage };
        let has_queue = self.focus != Focus::Copies;
        let is_merged = !world.service.is_copied(CELEBRITY);
        let others = self.other_accounts();

        // The layout.
        let [accounts, _, queue, workers, cache, lists] = stage.rows(
            0.0,
            [
                Track::share(1.3).at_least(MIN_ACCOUNTS_HEIGHT * em),
                Track::share(0.25).only_if(has_queue || others.is_empty()),
                Track::share(0.4).at_least(MIN_QUEUE_HEIGHT * em).only_if(has_queue),
                Track::share(if has_queue { 0.9 } else { 0.4 }),
                Track::share(1.2).at_least(MIN_CACHE_HEIGHT * em),
                Track::share(1.25).only_if(!others.is_empty()),
            ],
        );

        // A note’s line to the first timeline passes left of the queue.
        let queue = queue.split_left(space.huge + space.large).1;
        let timelines = self.draw_timelines(cache);
        let has_celebrity = has_queue || is_merged || world.last_post(CELEBRITY).is_some();
        let own_posts = Track::fixed(timelines.reader.stack.w).only_if(is_merged);
        let [left, right, own_posts] = accounts
            .columns(space.small, [Track::rest(), Track::rest().only_if(has_celebrity), own_posts]);
        let own_posts = own_posts.split_top(2.0 * (LINE_HEIGHT * em)).1;

        // An author with priority is drawn at the head of the queue, which is on the right.
        // The number is where along the queue the account's posts enter it.
        let places = if world.settings.has_priority && has_queue && !is_merged {
            [(AUTHOR, right, 0.95), (CELEBRITY, left, 0.1)]
        } else {
            [(AUTHOR, left, 0.1), (CELEBRITY, right, 0.7)]
        };
        for (account, column, inlet) in places {
            if column.is_empty() {
                continue;
            }
            let halo = self.draw_named_account(column, account);
            if account == CELEBRITY && is_merged {
                self.sketch.arrow(
                    halo.right_middle(),
                    own_posts.in_row(halo).left_middle(),
                    Style::line(colour(account), MEDIUM),
                );
            } else if has_queue {
                self.draw_way_to_queue(account, halo.bottom_middle(), queue.point(inlet, 0.0));
            } else {
                self.draw_fan(account, halo.bottom_middle(), &timelines);
            }
        }

        if has_queue {
            self.draw_queue(queue);
            self.draw_workers(workers, queue, &timelines);
        }

        let celebrity_list = if is_merged {
            Some(self.draw_own_posts(own_posts, CELEBRITY, MOST_OWN_POSTS))
        } else {
            None
        };
        let others = self.draw_other_lists(lists, &others);
        self.draw_list_wires(&others, &timelines, phone.in_row(lists).point(0.0, 0.1));
        if self.focus != Focus::Jobs {
            let has_read_two = world.pages.last().is_some_and(|loaded| loaded.page.lists == 2);
            let junction = if is_merged && !has_queue && has_read_two {
                self.draw_junction(own_posts, timelines.reader.stack)
            } else {
                None
            };
            self.draw_phone(phone, &|post, source| {
                junction
                    .or_else(|| origin(post, source, &timelines, celebrity_list.as_ref(), &others))
            });
        }

        // Whether the note gets a line to its target depends on what else is drawn.
        let (words, target) = self.feed_note();
        let target = match target {
            Target::Queue if has_queue => Some(queue.top_left().moved(space.large, space.small)),
            Target::Copies if self.focus == Focus::Jobs => {
                timelines.stack(LETTERED.start).map(|stack| stack.point(0.3, 0.05))
            }
            Target::Celebrity => Some(own_posts.top_middle()),
            Target::Timeline(READER) if !has_celebrity => {
                Some(timelines.reader.stack.point(0.8, 0.0))
            }
            Target::Phone if self.focus != Focus::Jobs => Some(phone.top_middle()),
            _ => None,
        };
        self.note(note, &words, target);
    }

    /// Draws an account under its name. Returns the area of its halo, the ring of its followers.
    fn draw_named_account(&mut self, column: Area, account: User) -> Area {
        let (caption, room) = column.split_top(2.0 * (LINE_HEIGHT * self.em));
        let room = room.split_top(self.sketch.space.small).1;
        let room = if account == AUTHOR {
            room.narrowed_to(MAX_AUTHOR_SIZE * self.em)
        } else {
            room.padded(self.sketch.space.large, 0.0)
        };
        let halo = room.fitted(1.0).inset(self.sketch.space.tiny);

        let followers = Text::soft(&count(self.world.followers(account), "follower"));
        self.sketch.label(
            Text::name(&label(account)).ink(colour(account)).over(followers),
            Place::at(caption.middle()),
        );
        self.draw_account(halo, account);
        halo
    }

    fn draw_way_to_queue(&mut self, account: User, from: Point, to: Point) {
        let Some(batch) = self.world.last_post(account).filter(|batch| batch.jobs > 0) else {
            return;
        };
        let way = Path::at(from).sweep_upright_to(to);
        self.sketch.path(&way, Style::line(colour(account), MEDIUM));
        self.draw_travelling(&way, batch.post, between(self.at, batch.at, batch.at + TRAVEL));
    }

    /// A line to each timeline that has the account's latest post, or is getting it.
    fn draw_fan(&mut self, account: User, from: Point, timelines: &Timelines) {
        let world = self.world;
        let Some(post) = world.service.posts(account).last().copied() else { return };
        for user in [READER].into_iter().chain(LETTERED) {
            let Some(stack) = timelines.stack(user) else { continue };
            let job = world.workers.iter().flatten().find(|job| {
                job.user == user && world.batch(job.batch).is_some_and(|batch| batch.post == post)
            });
            let timeline = world.service.timeline(user);
            let has_copy = timeline.is_some_and(|timeline| timeline.posts().contains(&post));
            if job.is_none() && !has_copy {
                continue;
            }

            let way = Path::at(from).sweep_upright_to(stack.top_middle());
            let style = if world.is_of_this_run(post) {
                Style::line(colour(account), MEDIUM)
            } else {
                Style::line(WIRE, HAIRLINE)
            };
            self.sketch.path(&way, style);
            let progress =
                job.map_or(1.0, |job| between(self.at, job.started, job.started + JOB_TIME));
            self.draw_travelling(&way, post, progress);
        }
    }

    /// Draws a post that has come this share of its way, unless it has arrived.
    fn draw_travelling(&mut self, way: &Path, post: Post, share: f32) {
        if share < 1.0 {
            let card = Area::around(
                way.point_at(ease(share)),
                POST_WIDTH * self.em,
                POST_HEIGHT * self.em,
            );
            self.draw_post(self.sketch.inside(card), post, Shade::Full);
        }
    }

    /// The wires from the accounts' own posts to the phone, or to a timeline that is rebuilt.
    fn draw_list_wires(&mut self, lists: &[(User, Point)], timelines: &Timelines, phone: Point) {
        let foot = match self.world.latest {
            Latest::Visit { user, was_rebuilt: true, .. } => timelines.foot(user).unwrap_or(phone),
            _ => phone,
        };
        let progress = ease(self.shown_since(self.world.last_action));
        for (_, top) in lists {
            let wire = Path::at(*top).curve_to(
                Point { y: phone.y, ..*top },
                Point { y: phone.y, ..*top },
                foot,
            );
            self.sketch.path(&wire, Style::line(WIRE, HAIRLINE));
            self.sketch.circle(
                wire.point_at(progress),
                DOT_RADIUS * self.em,
                Style::filled(Token::Ink),
            );
        }
    }

    /// The other accounts whose own posts a feed has read: those that are not copied, or all if the
    /// timeline was not enough.
    fn other_accounts(&self) -> Vec<User> {
        let service = &self.world.service;
        let is_beyond_timeline =
            |loaded: &Loaded| loaded.page.lists > service.sources(READER).count();
        let (user, has_read_all) =
            if let Latest::Visit { user, was_rebuilt: true, .. } = self.world.latest {
                (user, true)
            } else if let Some(loaded) = self.world.pages.last() {
                (READER, is_beyond_timeline(loaded))
            } else {
                return Vec::new();
            };

        // The celebrity's list has a place of its own.
        let is_drawn = |account: User| account == CELEBRITY && !service.is_copied(CELEBRITY);
        let is_read =
            |account: &User| !is_drawn(*account) && (has_read_all || !service.is_copied(*account));
        service.sources(user).filter(is_read).collect()
    }

    /// Draws the accounts' own posts as stacks, from the right. Returns where each stack's wire
    /// begins.
    fn draw_other_lists(&mut self, area: Area, accounts: &[User]) -> Vec<(User, Point)> {
        if accounts.is_empty() {
            return Vec::new();
        }
        let [_, row, foot] =
            area.rows(0.0, [Track::share(0.5), Track::rest(), self.sketch.lines(1)]);
        self.sketch.label(
            Text::name(&format!("lists of {}", count(accounts.len(), "more account"))).small(),
            Place::right_in(foot),
        );
        let row = row.right_part(MAX_OTHER_LIST_WIDTH * self.em * accounts.len() as f32);
        let rows = self.rows_in(row).clamp(1, MOST_OWN_POSTS);
        let mut tops = Vec::new();
        for (place, account) in accounts.iter().enumerate() {
            let stack = stack_in(row.column(accounts.len() - 1 - place, accounts.len()));
            self.draw_own_posts(stack, *account, rows);
            tops.push((*account, stack.top_middle()));
        }
        tops
    }
}
