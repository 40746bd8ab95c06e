//! Writes posts and reads feeds. Each account has a list of its own posts. With *fan-out on write*,
//! a post is also copied into the timeline (a cached, ready-made feed) of each follower. With
//! *fan-out on read*, a feed is merged from the accounts' own lists. A threshold of followers mixes
//! the two.

use super::{Graph, Post, Timeline, User};
use caching::{Cache, Policy};
use sim::CowVec;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FanOut {
    /// There are no timelines.
    OnRead,
    /// Posts are copied if their author has at most this many followers when the service starts.
    OnWriteUpTo(u32),
}

explainer::choice! {
    /// What becomes of copies after a post is deleted, or its author is unfollowed.
    pub enum Cleanup {
        Filter = ("filter", "Skipped on read"),
        Remove = ("remove", "Removed from timelines"),
        Keep = ("keep", "Shown all the same"),
    }
}

#[derive(Clone, Copy, Debug, Hash)]
pub struct Rules {
    pub fan_out: FanOut,
    pub cleanup: Cleanup,
    /// Whether `publish` writes to the author's own timeline. Otherwise that is one more copy to
    /// deliver.
    pub is_own_copy_at_once: bool,
    /// How many posts a timeline keeps.
    pub length: usize,
    /// How many timelines the cache keeps.
    pub timelines: u32,
}

/// Where in a feed a page begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Start {
    /// Skips this many posts.
    Offset(usize),
    /// A cursor: only posts with a smaller id.
    Before(u64),
}

/// The list from which a post on a page was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Source {
    Timeline,
    /// The author's own posts.
    Author,
}

#[derive(Clone, Debug, Default, Hash)]
pub struct Page {
    /// Newest first.
    pub posts: Vec<(Post, Source)>,
    /// How many lists were read for it.
    pub lists: usize,
}

#[derive(Clone, Hash)]
pub struct Service {
    rules: Rules,
    graph: Graph,
    /// Each account's posts, oldest first.
    posts: CowVec<Vec<Post>>,
    /// For each account, whether its posts are copied into timelines.
    is_copied: Rc<[bool]>,
    timelines: CowVec<Option<Timeline>>,
    /// Decides whose timelines are kept: they belong to the users who have read last.
    cache: Cache,
}

impl Service {
    /// A service with these earlier posts, oldest first. A user gets a timeline with the first
    /// `open`.
    pub fn new(graph: Graph, history: &[Post], rules: Rules) -> Service {
        let is_copied = |account| match rules.fan_out {
            FanOut::OnRead => false,
            FanOut::OnWriteUpTo(threshold) => graph.followers(account).len() <= threshold as usize,
        };
        let is_copied = (0..graph.users()).map(is_copied).collect();
        let cache = Cache::new(Policy::Lru, rules.timelines.max(1).into(), 0);
        let posts = CowVec::default();
        let timelines = CowVec::default();
        let mut service = Service { rules, graph, posts, is_copied, timelines, cache };
        for post in history {
            service.store(*post);
        }
        service
    }

    pub fn graph(&self) -> &Graph {
        &self.graph
    }

    /// An account's own posts, oldest first.
    pub fn posts(&self, account: User) -> &[Post] {
        self.posts.get(account as usize).map_or(&[], Vec::as_slice)
    }

    /// Whether this account's posts are copied into timelines.
    pub fn is_copied(&self, account: User) -> bool {
        self.is_copied.get(account as usize) == Some(&true)
    }

    pub fn timeline(&self, user: User) -> Option<&Timeline> {
        self.timelines.get(user as usize)?.as_ref()
    }

    /// How many timelines are cached.
    pub fn timelines(&self) -> usize {
        self.cache.len()
    }

    /// The accounts whose posts belong in a user's feed: the user, and all whom the user follows.
    pub fn sources(&self, user: User) -> impl Iterator<Item = User> {
        self.graph.follows(user).iter().copied().chain([user])
    }

    /// Whether a post still exists, and is from one of the user's sources.
    pub fn belongs(&self, user: User, post: Post) -> bool {
        self.sources(user).any(|source| source == post.author) && self.exists(post)
    }

    pub fn exists(&self, post: Post) -> bool {
        self.posts(post.author).iter().rev().any(|other| *other == post)
    }

    /// Stores a post that is newer than its author's others. Returns the users for whom `copy` must
    /// be called.
    pub fn publish(&mut self, post: Post) -> Vec<User> {
        self.store(post);
        let mut recipients = self.recipients(post.author);
        if self.rules.is_own_copy_at_once && recipients.last() == Some(&post.author) {
            recipients.pop();
            self.copy(post.author, post);
        }
        recipients
    }

    /// Deletes a post. Returns the users for whom `remove` must be called, each after that user's
    /// `copy`.
    pub fn delete(&mut self, post: Post) -> Vec<User> {
        if let Some(posts) = self.posts.get_mut(post.author as usize) {
            posts.retain(|other| *other != post);
        }
        if self.rules.cleanup == Cleanup::Remove {
            self.recipients(post.author)
        } else {
            Vec::new()
        }
    }

    /// Delivers a copy of a post to a user's timeline, if the user has one.
    pub fn copy(&mut self, user: User, post: Post) {
        if let Some(Some(timeline)) = self.timelines.get_mut(user as usize) {
            timeline.add(post, self.rules.length);
        }
    }

    pub fn remove(&mut self, user: User, post: Post) {
        if let Some(Some(timeline)) = self.timelines.get_mut(user as usize) {
            timeline.remove_if(|other| *other == post);
        }
    }

    /// Follows an account, and merges its earlier posts into the timeline. Returns whether anything
    /// has changed.
    pub fn follow(&mut self, user: User, account: User) -> bool {
        let is_new = self.graph.follow(user, account);
        if is_new
            && self.is_copied(account)
            && let Some(Some(timeline)) = self.timelines.get_mut(user as usize)
            && let Some(posts) = self.posts.get(account as usize)
        {
            timeline.merge(posts.iter().rev(), self.rules.length);
        }
        is_new
    }

    /// Returns whether the user was following the account.
    pub fn unfollow(&mut self, user: User, account: User) -> bool {
        let was_following = self.graph.unfollow(user, account);
        if was_following
            && self.rules.cleanup == Cleanup::Remove
            && let Some(Some(timeline)) = self.timelines.get_mut(user as usize)
        {
            timeline.remove_if(|post| post.author == account);
        }
        was_following
    }

    /// A user opens the app. If the cache lacks the user's timeline, it is rebuilt, and may evict
    /// another one. Returns how many lists were read for that.
    pub fn open(&mut self, user: User) -> usize {
        if self.rules.fan_out == FanOut::OnRead
            || user >= self.graph.users()
            || self.cache.hit(user)
        {
            return 0;
        }

        let mut timeline = Timeline::default();
        let mut lists = 0;
        for source in self.sources(user).filter(|source| self.is_copied(*source)) {
            timeline.merge(self.posts(source).iter().rev(), self.rules.length);
            lists += 1;
        }

        *self.timelines.entry(user as usize) = Some(timeline);
        let mut evicted = Vec::new();
        self.cache.insert(user, 1, &mut evicted);
        for (other, _) in evicted {
            *self.timelines.entry(other as usize) = None;
        }
        lists
    }

    /// A page of a feed: the timeline, merged with the accounts that are not copied. Beyond the
    /// timeline's end, and without one, all sources are read.
    pub fn page(&self, user: User, start: Start, size: usize) -> Page {
        let (skipped, before) = start.bounds();
        let wanted = skipped.saturating_add(size);
        let mut merged = Timeline::default();
        let mut lists = 0;

        // The timeline has the copied posts, but only those with ids above its floor.
        let timeline = self.timeline(user);
        let floor = timeline.map_or(u64::MAX, Timeline::floor);
        if let Some(timeline) = timeline {
            let is_shown =
                |post: &&Post| self.rules.cleanup != Cleanup::Filter || self.belongs(user, **post);
            merged.merge(
                timeline.posts().iter().filter(|post| post.id < before).filter(is_shown),
                wanted,
            );
            lists += 1;
        }

        // The accounts that are not copied are always read.
        for source in self.sources(user).filter(|source| !self.is_copied(*source)) {
            merged.merge(self.older(source, before), wanted);
            lists += 1;
        }

        // If the page reaches down to the floor, the older posts of copied accounts are needed too.
        let is_within_timeline =
            merged.posts().iter().filter(|post| post.id > floor).count() == wanted;
        if floor > 0 && !is_within_timeline {
            for source in self.sources(user).filter(|source| self.is_copied(*source)) {
                merged.merge(self.older(source, before.min(floor.saturating_add(1))), wanted);
                lists += 1;
            }
        }

        let with_source = |post: &Post| {
            let is_from_timeline = self.is_copied(post.author) && post.id > floor;
            (*post, if is_from_timeline { Source::Timeline } else { Source::Author })
        };
        Page { posts: merged.posts().iter().skip(skipped).map(with_source).collect(), lists }
    }

    /// The plain query: the posts of all sources, newest first. It looks at no timeline.
    pub fn plain(&self, user: User, start: Start, size: usize) -> Vec<Post> {
        let (skipped, before) = start.bounds();
        let mut merged = Timeline::default();
        for source in self.sources(user) {
            merged.merge(self.older(source, before), skipped.saturating_add(size));
        }
        merged.posts().iter().skip(skipped).copied().collect()
    }

    /// An account's posts with ids below `before`, newest first.
    fn older(&self, account: User, before: u64) -> impl Iterator<Item = &Post> {
        self.posts(account).iter().rev().skip_while(move |post| post.id >= before)
    }

    fn store(&mut self, post: Post) {
        if post.author < self.graph.users() {
            self.posts.entry(post.author as usize).push(post);
        }
    }

    /// The users whose timelines get this author's posts. The author is the last of them.
    fn recipients(&self, author: User) -> Vec<User> {
        let all = self.graph.followers(author).iter().copied().chain([author]);
        all.filter(|user| self.is_copied(author) && self.timeline(*user).is_some()).collect()
    }
}

impl Start {
    /// How many posts are skipped, and the id below which the page begins.
    fn bounds(self) -> (usize, u64) {
        match self {
            Start::Offset(skipped) => (skipped, u64::MAX),
            Start::Before(id) => (0, id),
        }
    }
}
