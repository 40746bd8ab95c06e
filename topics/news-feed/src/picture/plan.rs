//! The overview of the design: its requirements, an estimate of its load, and a map of its
//! components with their current state. Some components link to the explainer that covers them.

use crate::people::{AUTHOR, READER, subject};
use crate::settings::Settings;
use crate::world::{FRESH_WITHIN, JOB_TIME, PHONE, QUEUE, World};
use blueprint::{Block, Brief, Estimate, Heap, Look, Map, Plan, Sign, icons};
use draw::scene::Token;
use explainer::words::count;
use sim::{MS, Micros, SECOND};

pub const ESTIMATE: Estimate = Estimate {
    sheet: include_str!("../estimate.txt"),
    results: include_str!("../estimate.results"),
    heaps: [
        Heap {
            line: "daily_feeds",
            words: "a day",
            icon: icons::person,
            each: (2e7, "each figure is 20 million"),
        },
        Heap {
            line: "daily_lists",
            words: "to read a day",
            icon: icons::page,
            each: (1e9, "each sheet is a billion"),
        },
    ],
    rule: "Each feed reads 200 lists of posts",
};
const IDS_LINK: &str = "#/ids?scheme=snowflake&epoch=twitter&rollback=hold";
const DATABASE_LINK: &str = "#/sharding?by=hash&key=user&queries=latest";
/// The most workers that the explainer of queues has.
const MOST_WORKERS_OF_QUEUE: usize = 8;
/// The keys that stand for all users in the explainer of caches.
const KEYS_OF_CACHE: u32 = 20;

const BRIEF: Brief = Brief {
    does: &[
        "Post, and delete a post",
        "Follow and unfollow other accounts",
        "Read a feed, newest first, in pages",
    ],
    promises: &[
        (icons::crowd, "Ten million users a day"),
        (icons::page, "A feed opens without a wait"),
        (icons::stopwatch, "A post reaches all followers within 5 s"),
    ],
    leaves_out: &["Ranking, advertisements and likes", "Photos and videos"],
};

/// A link to the explainer of queues, with the same workers and a burst like the celebrity's post.
pub fn queue_link(settings: &Settings) -> String {
    let workers = settings.workers.min(MOST_WORKERS_OF_QUEUE);
    let work = JOB_TIME / MS;
    let priority = if settings.has_priority { "&urgent=20" } else { "" };
    format!(
        "#/queues?workers={workers}&work={work}&service=constant&rate=1{priority}&do=2s:\
         burst(20)&t=2"
    )
}

/// A link to the explainer of caches, with room for the same share of the keys.
pub fn cache_link(settings: &Settings) -> String {
    format!(
        "#/cache?rule=lru&keys={KEYS_OF_CACHE}&capacity={}",
        KEYS_OF_CACHE * settings.cached_percent / 100
    )
}

pub fn plan(world: &World) -> Plan {
    let seats = &[
        ["Authors", "Post service", "Queue"],
        ["", "Own posts", "Workers"],
        ["Feed", "", "Timelines"],
    ];
    let mut map = Map { seats, ..Map::default() };
    let with_link = |block: Block, link: &str| Block { door: Some(link.into()), ..block };
    let has_timelines = world.settings.has_timelines();
    let look = if has_timelines { Look::Plain } else { Look::Ghost(Token::Soft) };
    let detail = |number: usize, what: &str| {
        if has_timelines { count(number, what) } else { "not used".into() }
    };
    let busy = world.workers.iter().flatten().count();

    let authors =
        Block::new(Sign::People, "Authors", &count(world.settings.users as usize, "user"));
    let authors = map.add(Block { subject: Some(subject(AUTHOR)), ..authors });
    let posting =
        map.add(with_link(Block::new(Sign::Server, "Post service", "makes ids"), IDS_LINK));
    let queue = Block::new(Sign::Queue, "Queue", &detail(world.queue.ready.len(), "job"));
    let queue = map.add(with_link(
        Block { look, subject: Some(QUEUE), ..queue },
        &queue_link(&world.settings),
    ));
    let workers =
        Block::new(Sign::Workers, "Workers", &format!("{busy} of {} busy", world.workers.len()));

    // The workers are overloaded if their jobs take longer than we have promised.
    let backlog = world.open_jobs.div_ceil(world.workers.len()) as Micros * JOB_TIME;
    let workers =
        map.add(Block { look, load: Some(backlog as f32 / FRESH_WITHIN as f32), ..workers });
    let database =
        map.add(with_link(Block::new(Sign::Database, "Own posts", "by account"), DATABASE_LINK));
    let cache = Block::new(Sign::Cache, "Timelines", &detail(world.service.timelines(), "user"));
    let cache = map.add(with_link(
        Block { look, subject: Some(subject(READER)), ..cache },
        &cache_link(&world.settings),
    ));
    let lists = world.pages.last().map_or(0, |loaded| loaded.page.lists);
    let feed = map.add(Block {
        subject: Some(PHONE),
        ..Block::new(Sign::Phone, "Feed", &count(lists, "list"))
    });

    // Posts and reads are single events here, so their wires show the latest one.
    let posted = if world.batches.is_empty() { 0.0 } else { 1.0 };
    let queued = if world.open_jobs > 0 { 1.0 } else { 0.0 };
    let copies = (busy as Micros * SECOND / JOB_TIME) as f64;
    let timeline_reads = if has_timelines { lists.min(1) } else { 0 };
    map.join(authors, posting, posted);
    map.join(posting, database, posted);
    map.join(posting, queue, queued);
    map.join(queue, workers, copies);
    map.join(workers, cache, copies);
    map.join(cache, feed, timeline_reads as f64);
    map.join(database, feed, (lists - timeline_reads) as f64);
    Plan { brief: &BRIEF, estimate: &ESTIMATE, map }
}
