//! News feed: a post is copied to every follower, or the feed is put together when it is read.

mod actions;
mod communities;
mod listing;
pub mod model;
pub mod people;
pub mod picture;
mod readouts;
pub mod settings;
mod subjects;
mod tail;
pub mod world;

use explainer::{Diagram, Explainer, Meta, Related, RelatedLink, Source, Strokes};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "news-feed",
        title: "News feed",
        question: "Is a post copied to every follower, or is the feed put together when it is \
                   read?",
        claim: "Fan-out on write makes reads cheap, until a celebrity posts. So a hybrid copies \
                most posts, and merges hers on read.",
        pace: SECOND,
        first: "fanout=mixed&traffic=on&do=0s:post(celebrity);0s:read;1s:post(author)&t=1.7&play=1",
        opening: "fanout=mixed&do=0s:post(celebrity);1s:post(author);2s:read&t=3.3",
        sources: &[
            Source {
                what: "Mastodon: timelines in Redis, and how they are trimmed, merged and rebuilt",
                url: "https://github.com/mastodon/mastodon/blob/main/app/lib/feed_manager.rb",
            },
            Source {
                what: "Notes on the talk “Timelines at Scale”, about Twitter",
                url: "https://dougie.space/blog/timelines-at-scale",
            },
            Source {
                what: "Neo4j: shortest paths by a search from both ends",
                url: "https://neo4j.com/docs/cypher-manual/4.2/execution-plans/shortestpath-planning",
            },
            Source {
                what: "Neo4j: pointers in place of index lookups",
                url: "https://graphacademy.neo4j.com/courses/neo4j-fundamentals/2-property-graphs/2-native-graph",
            },
            Source {
                what: "Notes on the paper about TAO, Facebook’s store for its graph",
                url: "https://blog.acolyer.org/2015/05/19/tao-facebooks-distributed-data-store-for-the-social-graph/",
            },
            Source {
                what: "Social Hash: placing Facebook’s data by the structure of its graph",
                url: "https://www.usenix.org/conference/nsdi16/technical-sessions/presentation/shalita",
            },
        ],
        simplified: &[
            "The network is small and the workers are slow: a copy takes half a second, so that \
             you can watch it. No copy is left out or batched.",
            "Reads take no time, and the database never slows down. Their cost is counted in \
             lists.",
            "Looking up the text of each post, and whether it still belongs in the feed, is not \
             counted.",
            "Each user follows the same number of accounts, chosen by popularity alone. Real \
             friends cluster, so real hops overlap more.",
            "Graph queries have a network of their own: 80 people in four equal communities, which \
             are known in advance. Their lists, requests and index lookups are counted, not timed.",
            "An account stays on the side of the threshold on which it began. A real one that \
             crosses it needs its posts moved.",
            "The cache drops the timeline that was read least recently. Mastodon goes by the days \
             since the last visit.",
            "Following, unfollowing and rebuilding change a timeline at once, not through the \
             queue.",
            "Feeds are in the order of time, without ranking. Posts show minutes and seconds, from \
             9:40 on.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Change this design and load-test it", "#/design?example=news-feed&play=1"),
        ("Polling and push: how a phone learns of new posts", "#/push"),
        ("Sharding: a celebrity as a hot key", "#/sharding?lesson=hot.1"),
        ("CDN: the photos and videos in a feed", "#/cdn"),
    ];
    const DIAGRAM: Option<&'static dyn Diagram<Self>> =
        Some(&blueprint::PlanPicture(|world, _| picture::plan::plan(world)));
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::DraggedThreshold);

    fn related(&self) -> Vec<RelatedLink> {
        let mut links = picture::plan::plan(self).links();
        links.extend(RelatedLink::links(Self::RELATED));
        links
    }
}
