//! The main picture, from the top: the author and the celebrity, the queue, the workers, and the
//! timelines.

use super::note::Target;
use super::posts::{Shade, stack_in};
use super::timelines::Timelines;
use super::{Focus, Picture, Rooms};
use crate::model::{Post, Source, User};
use crate::people::{AUTHOR, CELEBRITY, LETTERED, READER, colour, label};
use crate::world::{JOB_TIME, Latest, Loaded, TRAVEL};
use draw::motion::{between, ease};
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Path, Place, Point, Style, Text, Track, WIRE};

const LOWEST_ACCOUNTS: Em = Em(4.2);
const LOWEST_QUEUE: Em = Em(1.7);
const LOWEST_CACHE: Em = Em(4.2);
const LARGEST_AUTHOR: Em = Em(5.4);
const WIDEST_OTHER_LIST: Em = Em(3.0);
const MOST_OWN_POSTS: usize = 3;
/// The size of a post on its way.
const POST_WIDTH: Em = Em(1.9);
const POST_HEIGHT: Em = Em(1.1);

impl Picture<'_> {
    pub(super) fn draw_fan_out(&mut self, Rooms { note, stage, phone }: Rooms) {
        let em = self.em;
        let world = self.world;
        let space = self.sketch.space;
        let stage = if self.focus == Focus::Jobs { stage.union(phone) } else { stage };
        let has_queue = self.focus != Focus::Copies;
        let is_merged = !world.service.is_copied(CELEBRITY);
        let others = self.other_accounts();
        let [accounts, _, queue, workers, cache, lists] = stage.rows(
            0.0,
            [
                Track::share(1.3).at_least(LOWEST_ACCOUNTS * em),
                Track::share(0.25).only_if(has_queue || others.is_empty()),
                Track::share(0.4).at_least(LOWEST_QUEUE * em).only_if(has_queue),
                Track::share(if has_queue { 0.9 } else { 0.4 }),
                Track::share(1.2).at_least(LOWEST_CACHE * em),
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

        // An author who goes first stands at the head of the queue.
        let places = match world.settings.has_priority && has_queue && !is_merged {
            true => [(AUTHOR, right, 0.95), (CELEBRITY, left, 0.1)],
            false => [(AUTHOR, left, 0.1), (CELEBRITY, right, 0.7)],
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
        let own = is_merged.then(|| self.draw_own_posts(own_posts, CELEBRITY, MOST_OWN_POSTS));
        let others = self.draw_other_lists(lists, &others);
        self.draw_list_wires(&others, &timelines, phone.in_row(lists).point(0.0, 0.1));
        if self.focus != Focus::Jobs {
            let joins_two =
                is_merged && !has_queue && world.pages.last().is_some_and(|it| it.page.lists == 2);
            let junction = if joins_two {
                self.draw_junction(own_posts, timelines.reader.stack)
            } else {
                None
            };
            self.draw_phone(phone, &|post, source| match (source, &own) {
                _ if junction.is_some() => junction,
                (Source::Timeline, _) => Some(timelines.reader.origin(post)),
                (Source::Author, Some(own)) if post.author == CELEBRITY => Some(own.origin(post)),
                (Source::Author, _) => {
                    others.iter().find(|(account, _)| *account == post.author).map(|(_, top)| *top)
                }
            });
        }

        let (words, target) = self.feed_note();
        let target = match target {
            Target::Queue => has_queue.then(|| queue.top_left().moved(space.large, space.small)),
            Target::Copies => timelines
                .stack(LETTERED.start)
                .filter(|_| self.focus == Focus::Jobs)
                .map(|stack| stack.point(0.3, 0.05)),
            Target::Celebrity => Some(own_posts.top_middle()),
            Target::Timeline(user) => timelines
                .stack(user)
                .filter(|_| !has_celebrity && user == READER)
                .map(|stack| stack.point(0.8, 0.0)),
            Target::Phone => (self.focus != Focus::Jobs).then(|| phone.top_middle()),
        };
        self.note(note, &words, target);
    }

    /// Returns the account's halo.
    fn draw_named_account(&mut self, column: Area, account: User) -> Area {
        let (caption, room) = column.split_top(2.0 * (LINE_HEIGHT * self.em));
        let room = room.split_top(self.sketch.space.small).1;
        let halo = if account == AUTHOR {
            room.narrowed_to(LARGEST_AUTHOR * self.em)
        } else {
            room.padded(self.sketch.space.large, 0.0)
        }
        .fitted(1.0)
        .inset(self.sketch.space.tiny);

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
                job.user == user && world.batch(job.batch).is_some_and(|it| it.post == post)
            });
            if job.is_some()
                || world.service.timeline(user).is_some_and(|it| it.posts().contains(&post))
            {
                let way = Path::at(from).sweep_upright_to(stack.top_middle());
                self.sketch.path(
                    &way,
                    if world.is_of_this_run(post) {
                        Style::line(colour(account), MEDIUM)
                    } else {
                        Style::line(WIRE, HAIRLINE)
                    },
                );
                self.draw_travelling(
                    &way,
                    post,
                    job.map_or(1.0, |job| between(self.at, job.started, job.started + JOB_TIME)),
                );
            }
        }
    }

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
        let (user, has_read_all) = match self.world.latest {
            Latest::Visit { user, was_rebuilt: true, .. } => (user, true),
            _ if self.world.pages.is_empty() => return Vec::new(),
            _ => (READER, self.world.pages.last().is_some_and(is_beyond_timeline)),
        };
        let is_drawn = |account: User| account == CELEBRITY && !service.is_copied(CELEBRITY);
        let is_read =
            |account: &User| !is_drawn(*account) && (has_read_all || !service.is_copied(*account));
        service.sources(user).filter(is_read).collect()
    }

    /// Returns where the wire of each list begins.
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
        let row = row.right_part(WIDEST_OTHER_LIST * self.em * accounts.len() as f32);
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
