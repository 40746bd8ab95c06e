//! The numbers that are shown beside each picture, and the checks. A readout with an empty label is
//! only there to be quoted or compared.

use crate::people::{AUTHOR, CELEBRITY, READER};
use crate::picture::plan::ESTIMATE;
use crate::settings::{Query, Settings, Show, Store};
use crate::world::{Latest, Network, Task, World};
use explainer::{Check, Ranked, Readout, Readouts};

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("most-lists", "most lists for a feed"),
        Ranked::lower_is_better("copies", "total copies"),
        Ranked::lower_is_better("slowest", "slowest fan-out"),
        Ranked::lower_is_better("repeated", "repeated posts"),
        Ranked::lower_is_better("skipped", "skipped posts"),
        Ranked::lower_is_better("stale", "stale posts"),
        Ranked::neutral("timelines", "cached timelines"),
        Ranked::lower_is_better("mean-lists", "lists per feed"),
        Ranked::lower_is_better("longest", "longest fan-out"),
        Ranked::neutral("friend-lists", "friend lists read"),
        Ranked::lower_is_better("lookups", "index lookups"),
        Ranked::lower_is_better("requests", "requests"),
        Ranked::lower_is_better("crossing", "cross-shard edges"),
        Ranked::neutral("shards", "shards asked"),
        Ranked::neutral("reached", "users reached"),
        Ranked::neutral("rows", "rows for the last hop"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let mut readouts = match self.settings.show {
            Show::Feed | Show::Pages => of_posts(self),
            Show::Tail => of_tail(self),
            Show::Friends => of_hops(self),
            Show::Graph => self
                .network
                .as_ref()
                .map_or(Vec::new(), |network| of_search(&self.settings, network)),
        };

        let lines = [
            ("on-read", "fan_out_on_read"),
            ("on-write", "fan_out_on_write"),
            ("memory", "timelines"),
        ];
        readouts.extend(lines.map(|(key, line)| ESTIMATE.readout(key, line, "")));
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.check_each(&self.claims())
    }
}

fn of_posts(world: &World) -> Vec<Readout> {
    let has_timelines = world.settings.has_timelines();
    let is_paging = world.settings.show == Show::Pages;
    let with_timelines = |label| if has_timelines { label } else { "" };
    let with_paging = |label| if is_paging { label } else { "" };
    let done = |task| {
        world.batches.iter().filter(|batch| batch.task == task).map(|batch| batch.done).sum()
    };
    let took = |account| world.last_post(account).and_then(|batch| batch.took);
    let lists = match world.latest {
        Latest::Visit { lists, .. } => Some(lists),
        _ => world.pages.last().map(|loaded| loaded.page.lists),
    };
    let lists = Readout::number("lists", lists.map(|lists| lists as f64), 0, "", "");
    let stale = world.pages.iter().map(|loaded| loaded.stale.len()).sum();
    let slowest = world.batches.iter().filter_map(|batch| batch.took).max().unwrap_or(0);
    vec![
        lists.labelled("lists were read for the last feed"),
        Readout::count("copies", done(Task::Copy), "copies were made"),
        Readout::count("waiting", world.queue.ready.len(), with_timelines("jobs are waiting")),
        Readout::seconds(
            "delay",
            took(AUTHOR),
            with_timelines("until the author’s last post was in all timelines"),
        ),
        Readout::seconds("celebrity-delay", took(CELEBRITY), ""),
        Readout::count("delivered", world.last_post(AUTHOR).map_or(0, |batch| batch.done), ""),
        Readout::count("removals", done(Task::Remove), ""),
        Readout::count(
            "timelines",
            world.service.timelines(),
            with_timelines("timelines are in the cache"),
        ),
        Readout::count(
            "stale",
            stale,
            with_timelines("posts are on the phone, but deleted or unfollowed"),
        ),
        Readout::count("own", world.shown().filter(|post| post.author == READER).count(), ""),
        Readout::count("repeated", world.repeated.len(), with_paging("posts were shown twice")),
        Readout::count("skipped", world.skipped.len(), with_paging("posts were skipped")),
        Readout::count("most-lists", world.most_lists, ""),
        Readout::seconds("slowest", Some(slowest), ""),
    ]
}

fn of_tail(world: &World) -> Vec<Readout> {
    let cost = world.tail.cost(world.threshold(), world.settings.workers);
    let (lists, longest) = if world.settings.has_timelines() {
        (cost.lists, cost.longest_fan_out)
    } else {
        (world.settings.follows as f64 + 1.0, 0)
    };
    vec![
        Readout::number("mean-lists", Some(lists), 1, "", "lists are read for a feed, on average"),
        Readout::seconds("longest", Some(longest), "for the longest fan-out"),
        Readout::count("merged", cost.merged_accounts, ""),
        Readout::count("median", world.tail.median() as usize, "followers is the median"),
    ]
}

fn of_search(settings: &Settings, network: &Network) -> Vec<Readout> {
    let mut readouts =
        vec![Readout::count("friend-lists", network.lists(), "friend lists were read")];
    match settings.query {
        Query::Suggest => {
            let mutual = network.best_suggestion().map_or(0, |best| best.mentions as usize);
            readouts.push(Readout::count(
                "mutual",
                mutual,
                "mutual friends with the best suggestion",
            ));
        }
        Query::Path => {
            let hops = network.path().len().checked_sub(1).map(|hops| hops as f64);
            readouts.push(Readout::number("distance", hops, 0, "", "hops lead from A to B"));
            readouts.push(Readout::count("one-end", network.lists_from_one_end, ""));
        }
        Query::Circle => {}
    }

    match settings.store {
        Store::Memory => {}
        Store::Table | Store::Graph => {
            readouts.push(Readout::count(
                "lookups",
                network.index_lookups(settings.store).len(),
                "index lookups",
            ));
        }
        Store::Hash | Store::Community => readouts.extend([
            Readout::count(
                "requests",
                network.requests(settings.batching).len(),
                "requests were sent",
            ),
            Readout::count("shards", network.shards_asked(), "shards were asked"),
            Readout::number(
                "crossing",
                Some(100.0 * network.crossing_share()),
                0,
                "%",
                "of friendships cross shards",
            ),
        ]),
    }
    readouts
}

fn of_hops(world: &World) -> Vec<Readout> {
    let (found, rows) = world.hops.last().map_or((0, 0), |hop| (hop.reached.len(), hop.rows));
    vec![
        Readout::count("found", found, "users were new in the last hop"),
        Readout::count("rows", rows, "rows were read for the last hop"),
        Readout::count(
            "reached",
            world.hops.iter().map(|hop| hop.reached.len()).sum(),
            "users are reached",
        ),
    ]
}
