//! The simulation: the feed service of `model`, with a queue and workers that deliver its copies
//! over time (`jobs`), and the phone of one user, called the reader. Whenever no job is open, the
//! changed feeds are compared with the *plain query*, which merges the accounts' own posts and uses
//! no timeline.

mod jobs;
mod network;

pub use crate::actions::MOST_HOPS;
pub use jobs::{Batch, Job, Task};
pub use network::{Network, SHARDS};

use crate::model::{FanOut, Hop, Page, Post, Service, Start, User};
use crate::people::{self, CELEBRITY, READER, Role};
use crate::settings::{Action, Design, Settings, Show};
use crate::subjects::SubjectKind;
use crate::tail::Tail;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::words::{capitalised, count};
use explainer::{Event, Simulation, Tone};
use unique_ids::Snowflake;

use sim::{CowVec, MS, Micros, SECOND};
use std::rc::Rc;

explainer::checks! {
    pub enum Invariant {
        Equal = (
            "equal",
            "Whenever the queue is empty, every feed equals the plain query",
            "A feed differed from the plain query, with an empty queue",
        ),
        Fresh = ("fresh", "No copy takes longer than 5 s", "A copy took longer than 5 s"),
        Own = (
            "own",
            "The reader sees their own post at once",
            "The reader did not see their own post at once",
        ),
        Once = (
            "once",
            "Pagination repeats no post, and skips none",
            "Pagination repeated or skipped a post",
        ),
    }
}

/// The posts on a page of the feed.
pub const PAGE: usize = 4;
/// How long a worker needs for one job.
pub const JOB_TIME: Micros = 500 * MS;
/// How long a post is on its way to the queue.
pub const TRAVEL: Micros = 500 * MS;
/// How long the picture takes to show a read or a hop.
pub const SHOWN_FOR: Micros = SECOND;
/// The last moment for traffic.
const END: Micros = 600 * SECOND;
/// The last moment for actions.
pub const LATEST: Micros = 3_600 * SECOND;
/// The promised time within which a post reaches every timeline.
pub const FRESH_WITHIN: Micros = 5 * SECOND;
const TRAFFIC_EVERY: Micros = 3 * SECOND;

pub const QUEUE: Subject = SubjectKind::Queue.subject(1);
pub const PHONE: Subject = SubjectKind::Phone.subject(1);

/// How long a run plays on after an action, if it would otherwise play for minutes.
const PLAYED_AFTER_ACTION: Micros = 8 * SECOND;

#[derive(Clone, Hash)]
enum Timer {
    /// The jobs of the batch with this index reach the queue.
    Arrive(u32, Rc<[User]>),
    /// This worker ends its job.
    Done(usize),
    Traffic,
}

/// A page that the reader has loaded.
#[derive(Clone, Hash)]
pub struct Loaded {
    pub at: Micros,
    pub start: Start,
    pub page: Page,
    /// The posts on it that were deleted or unfollowed when it was loaded.
    pub stale: Vec<Post>,
    /// The posts that stay in its place on the phone until it has arrived.
    pub replaced: Vec<Post>,
}

/// The latest thing that somebody has done, for the picture's note.
#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Latest {
    Nothing,
    Batch,
    Read,
    Visit { user: User, lists: usize, was_rebuilt: bool },
    Unfollow(User),
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub service: Service,
    pub tail: Rc<Tail>,
    pub queue: flow::message_queue::Queue,
    pub workers: Vec<Option<Job>>,
    /// Every post and deletion of the run.
    pub batches: CowVec<Batch>,
    /// The jobs that are on their way, waiting or being worked on.
    pub open_jobs: usize,
    /// The pages on the reader's phone.
    pub pages: Vec<Loaded>,
    /// The posts that pagination has shown twice, and those that it has left out.
    pub repeated: Vec<Post>,
    pub skipped: Vec<Post>,
    /// Whether the reader's newest post was missing from the page that was loaded last.
    pub lacks_own_post: bool,
    /// The hops so far of the search for friends of friends.
    pub hops: Vec<Hop>,
    /// The people of “Graph queries”, if that is the picture.
    pub network: Option<Network>,
    pub latest: Latest,
    pub last_action: Micros,
    /// The index of the latest action's event.
    pub action_event: Option<u32>,
    /// The most lists that one page of a feed has read.
    pub most_lists: usize,
    pub events: Vec<Event>,
    pub violations: Violations<Invariant>,
    /// The accounts whose followers' feeds have changed since they were compared with the plain
    /// query.
    unchecked: Vec<User>,
    pub ids: Snowflake,
    timers: sim::queue::Queue<Timer>,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = ();

    fn new(settings: &Settings, seed: u64, _data: &()) -> World {
        let graph = people::graph(settings, seed);
        let mut ids = people::id_generator();
        let history = people::history(settings.users, seed, &mut ids);
        let tail = Rc::new(Tail::of(&graph));
        let rules = settings.rules();
        let mut service = Service::new(graph, &history, rules);

        // The cache starts with the timelines of the users who have visited last.
        let visitors = people::by_last_visit(settings.users);
        for user in visitors.iter().skip(visitors.len().saturating_sub(rules.timelines as usize)) {
            service.open(*user);
        }

        let mut world = World {
            settings: settings.clone(),
            service,
            tail,
            queue: Default::default(),
            workers: vec![None; settings.workers],
            batches: CowVec::default(),
            open_jobs: 0,
            pages: Vec::new(),
            repeated: Vec::new(),
            skipped: Vec::new(),
            lacks_own_post: false,
            hops: Vec::new(),
            network: (settings.show == Show::Graph).then(|| Network::new(settings, seed)),
            latest: Latest::Nothing,
            last_action: 0,
            action_event: None,
            most_lists: 0,
            events: Vec::new(),
            violations: Violations::default(),
            unchecked: Vec::new(),
            ids,
            timers: Default::default(),
        };
        if settings.is_busy() {
            world.timers.schedule(TRAFFIC_EVERY, Timer::Traffic);
        }

        let (head, text) = world.introduction();
        world.report(0, Tone::Plain, head, text, None);
        world
    }

    fn advance(&mut self, to: Micros) {
        self.advance_search(to);
        while let Some((at, timer)) = self.timers.pop(to) {
            match timer {
                Timer::Arrive(batch, users) => self.enqueue(at, batch, &users),
                Timer::Done(worker) => self.finish_job(at, worker),
                Timer::Traffic => self.make_traffic(at),
            }
        }
    }

    fn settled(&self) -> Micros {
        self.idle_from().max(blueprint::Estimate::COMPLETE)
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    fn played_until(&self) -> Option<Micros> {
        Some(self.last_action + PLAYED_AFTER_ACTION).filter(|until| *until < self.idle_from())
    }
}

impl World {
    /// The caption before anything has happened.
    fn introduction(&self) -> (&'static str, String) {
        if self.network.is_some() {
            return ("A network of friends", "Press a person to start a search.".into());
        }
        let users = count(self.settings.users as usize, "user");
        let follows = count(self.settings.follows, "account");
        if self.settings.show != Show::Tail {
            return (
                "The model is scaled down",
                format!("{users} stand for ten million, and each follows {follows}."),
            );
        }

        let text = match self.settings.design {
            Design::Mixed => "The curves show what a threshold at each place would cost.",
            Design::Write => "Every post is copied, as with a threshold at the far right.",
            Design::Read => "No post is copied, as with a threshold at the far left.",
        };
        ("All accounts, by their followers", text.into())
    }

    /// The moment from which nothing more happens in the service.
    pub fn idle_from(&self) -> Micros {
        let jobs_under_way = self.workers.iter().flatten().count();
        let rounds = (self.open_jobs - jobs_under_way).div_ceil(self.workers.len());
        let drained = self.timers.last_at().unwrap_or(0) + rounds as Micros * JOB_TIME;
        let last_event = self.events.last().map_or(0, |event| event.at);
        let searched = self
            .network
            .as_ref()
            .map_or(0, |network| network.time_after(network.search.levels.len()));
        let action_shown = self.last_action + SHOWN_FOR;
        let traffic_ends = if self.settings.is_busy() { END } else { 0 };
        drained.max(searched).max(last_event).max(action_shown).max(traffic_ends)
    }

    /// The checks that apply to the picture and the design.
    pub fn claims(&self) -> Vec<Invariant> {
        match (self.settings.has_posts(), self.settings.has_timelines()) {
            (true, true) => {
                vec![Invariant::Equal, Invariant::Fresh, Invariant::Own, Invariant::Once]
            }
            (true, false) => vec![Invariant::Once],
            (false, _) => Vec::new(),
        }
    }

    pub fn followers(&self, account: User) -> usize {
        self.service.graph().followers(account).len()
    }

    /// The latest post of an account in this run.
    pub fn last_post(&self, account: User) -> Option<&Batch> {
        self.batches
            .iter()
            .rev()
            .find(|batch| batch.post.author == account && batch.task == Task::Copy)
    }

    /// The number of followers up to which posts are copied.
    pub fn threshold(&self) -> u32 {
        match self.settings.rules().fan_out {
            FanOut::OnRead => 0,
            FanOut::OnWriteUpTo(threshold) => threshold,
        }
    }

    /// The reader refreshes the feed, unless they have scrolled down, and somebody posts.
    fn make_traffic(&mut self, at: Micros) {
        if self.pages.len() <= 1 && self.settings.show == Show::Feed {
            self.load(at, Start::Offset(0), Tone::Minor);
        }

        // The accounts post in turn. A celebrity whose posts are copied would block the queue for
        // minutes, so that is left to the reader.
        let authors: &[Role] = if self.service.is_copied(CELEBRITY) {
            &[Role::Author, Role::Friend, Role::Colleague]
        } else {
            &[Role::Author, Role::Friend, Role::Colleague, Role::Celebrity]
        };
        let turn = at / TRAFFIC_EVERY % authors.len() as u64;
        let author = authors.get(turn as usize).map_or(READER, |role| *role as User);
        // A full queue refuses the post, and the traffic goes on.
        self.post(at, author, Tone::Minor).ok();
        if at + TRAFFIC_EVERY < END {
            self.timers.schedule(at + TRAFFIC_EVERY, Timer::Traffic);
        }
    }

    /// Compares the first page of each changed feed with the plain query, if no job is open.
    fn check_feeds(&mut self, at: Micros) {
        if self.open_jobs > 0 || self.violations.contains(Invariant::Equal) {
            return;
        }
        for account in std::mem::take(&mut self.unchecked) {
            let followers = self.service.graph().followers(account).iter().copied();
            let mut users = [READER, account].into_iter().chain(followers);
            if let Some((user, post)) = users.find_map(|user| Some((user, self.wrong_post(user)?)))
            {
                let user = people::name(user);
                let author = people::name(post.author);
                let time = people::time_of(post);
                let why = format!(
                    "The feed of {user} and the plain query differ in {author}’s post of {time}."
                );
                self.violations.add_with(Invariant::Equal, at, || why);
            }
        }
    }

    /// The newest post that is only in a user's first page, or only in the plain query's first
    /// page.
    pub fn wrong_post(&self, user: User) -> Option<Post> {
        let page = self.service.page(user, Start::Offset(0), PAGE).posts;
        let plain = self.service.plain(user, Start::Offset(0), PAGE);
        let shown_at = |place: usize| page.get(place).map(|(post, _)| *post);
        let mut pairs = (0..PAGE).map(|place| (shown_at(place), plain.get(place).copied()));
        let (shown, right) = pairs.find(|(shown, right)| shown != right)?;
        shown.into_iter().chain(right).max_by_key(|post| post.id)
    }

    pub fn report(
        &mut self,
        at: Micros,
        tone: Tone,
        head: &str,
        text: String,
        subject: Option<Subject>,
    ) {
        self.events.push(Event { at, head: capitalised(head), text, tone, subject });
    }
}
