//! Compares the feed service with SQLite's recorded answers to the plain query, which selects the
//! newest posts of all accounts that a user follows.

use super::runs;
use news_feed::model::{Cleanup, FanOut, Graph, Post, Rules, Service, Start, User};
use sim::random::stream;
use testkit::{Json, Value};

pub fn graph_of(case: &Value) -> Graph {
    let mut graph = Graph::new(case.u32("users"));
    for edge in case.list("follows") {
        graph.follow(edge.u32(0), edge.u32(1));
    }
    graph
}

struct Replay {
    /// The service after the last step.
    service: Service,
    /// How many pages differ from SQLite's.
    wrong_pages: usize,
    pages: usize,
}

/// Replays a case. Copies are delivered in a random order, at the latest before the next read.
/// Removals keep their order.
///
/// A recorded step is one of:
/// - `["post" or "delete", id, author]`
/// - `["follow" or "unfollow", user, account]`
/// - `["cursor" or "offset", user, start, page size, expected ids]`
fn replay(case: &Value, rules: Rules) -> Replay {
    let mut service = Service::new(graph_of(case), &[], rules);
    for user in 0..case.u32("users") {
        service.open(user);
    }

    let mut chance = stream(case.list("steps").len() as u64, "deliveries");
    let mut copies: Vec<(User, Post)> = Vec::new();
    let mut wrong_pages = 0;
    let mut pages = 0;
    for step in case.list("steps") {
        let kind = step.text(0);
        let first = step.u32(1);
        let second = step.u32(2);
        let may_lag = rules.cleanup == Cleanup::Filter && !["cursor", "offset"].contains(&kind);
        while !copies.is_empty() && (!may_lag || chance.below(4) > 0) {
            let (user, post) = copies.swap_remove(chance.below(copies.len() as u32) as usize);
            service.copy(user, post);
        }

        let post = Post { id: first.into(), author: second };
        match kind {
            "post" => copies.extend(service.publish(post).into_iter().map(|user| (user, post))),
            "delete" => {
                for user in service.delete(post) {
                    service.remove(user, post);
                }
            }
            "follow" => _ = service.follow(first, second),
            "unfollow" => _ = service.unfollow(first, second),
            _ => {
                let start = if kind == "cursor" {
                    Start::Before(second.into())
                } else {
                    Start::Offset(second as usize)
                };
                let size = step.usize(3);
                let expected = step.list_of::<u32>(4);
                let plain: Vec<_> =
                    service.plain(first, start, size).iter().map(|post| post.id as u32).collect();
                assert_eq!(plain, expected, "the plain query, {step}");
                service.open(first);
                let page = service.page(first, start, size).posts;
                if page.iter().map(|(post, _)| post.id as u32).ne(expected) {
                    wrong_pages += 1;
                }
                pages += 1;
            }
        }
    }
    Replay { service, wrong_pages, pages }
}

/// An even `length` also turns on `is_own_copy_at_once`, so that both variants are covered.
fn rules(fan_out: FanOut, cleanup: Cleanup, length: usize, timelines: u32) -> Rules {
    Rules { fan_out, cleanup, is_own_copy_at_once: length.is_multiple_of(2), length, timelines }
}

#[test]
fn every_design_gives_the_recorded_pages() {
    let mut count = 0;
    for (index, case) in runs::vectors("sqlite_feeds").iter().enumerate() {
        count += replay(case, rules(FanOut::OnRead, Cleanup::Filter, 1, 1)).pages;
        for threshold in [0, 2, 6, u32::MAX] {
            for cleanup in [Cleanup::Filter, Cleanup::Remove] {
                for (length, timelines) in [(1, 100), (4, 2), (5, 100), (200, 100)] {
                    let rules = rules(FanOut::OnWriteUpTo(threshold), cleanup, length, timelines);
                    assert_eq!(replay(case, rules).wrong_pages, 0, "case {index}, {rules:?}");
                }
            }
        }
        assert_eq!(
            replay(case, rules(FanOut::OnRead, Cleanup::Keep, 1, 1)).wrong_pages,
            0,
            "case {index}, on read"
        );
    }

    runs::agrees(
        "pages of a feed: one query in SQLite, on the posts and their order, by offset and by \
         cursor, with fan-out on write, on read and mixed; reads while copies are under way are \
         left out, as are all times",
        count,
    );
}

#[test]
fn stale_copies_differ_from_the_recorded_pages() {
    let keeping = rules(FanOut::OnWriteUpTo(u32::MAX), Cleanup::Keep, 200, 100);
    assert!(runs::vectors("sqlite_feeds").iter().any(|case| replay(case, keeping).wrong_pages > 0));
}

#[test]
fn hops_reach_the_recorded_users() {
    let mut count = 0;
    for case in runs::vectors("sqlite_feeds").iter() {
        let Replay { service, .. } = replay(case, rules(FanOut::OnRead, Cleanup::Filter, 1, 1));
        let recorded = case.list("hops");
        for (hop, expected) in
            service.graph().hops(case.u32("start"), recorded.len()).iter().zip(recorded)
        {
            let mut reached: Vec<_> = hop.reached.iter().map(|reached| reached.user).collect();
            reached.sort();
            assert_eq!(reached, expected.list_of::<u32>("reached"));
            assert_eq!(hop.rows, expected.usize("rows"));
            count += 1;
        }
    }

    runs::agrees(
        "hops through a graph of followers: a recursive query in SQLite, on the users reached and \
         the rows read",
        count,
    );
}
