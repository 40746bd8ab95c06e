//! Chat and presence: how a message reaches every device once and in order, although phones come
//! and go.
//!
//! [`model`] has the algorithms, [`world`] runs them in simulated time, and [`picture`] draws them.
//! This file registers the explainer, with its texts and links.

mod actions;
mod listing;
pub mod model;
pub mod picture;
mod readouts;
pub mod settings;
mod subjects;
pub mod world;

use explainer::{Diagram, Explainer, Meta, Related, RelatedLink, Source};
pub use readouts::Invariant;
use sim::MS;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "chat",
        title: "Chat and presence",
        question: "How does a message reach every device once and in order, although phones come \
                   and go?",
        claim: "Store each message under a sequence number, retry with the same id, and let each \
                device ask for what follows its cursor.",
        pace: 300 * MS,
        first: "devices=2&do=0s:say(1);1s:say(2);1.9s:offline(2);2s:send(At%20noon)&t=2.1&play=1",
        opening: "do=0s:say(1);1s:say(2);1.9s:offline(2);2s:say(3);3s:say(1)&t=3.4",
        sources: &[
            Source {
                what: "Slack: real-time messaging",
                url: "https://slack.engineering/real-time-messaging/",
            },
            Source {
                what: "Socket.IO: the Redis adapter",
                url: "https://socket.io/docs/v4/redis-adapter/",
            },
            Source {
                what: "Matrix: the client-server API",
                url: "https://spec.matrix.org/latest/client-server-api/",
            },
            Source {
                what: "NATS JetStream: message deduplication",
                url: "https://nats-io.github.io/nats.net/documentation/jetstream/publish.html",
            },
        ],
        simplified: &[
            "Delays are fixed and long, so that they can be watched: 150 ms to a phone, and 100 \
             ms between machines.",
            "There is one conversation. Its log never fails, and remembers every message id. \
             JetStream forgets an id after two minutes, unless told otherwise.",
            "All servers learn of a crash at the same moment, after 1.2 s. The ring of a \
             conversation has one point for each server.",
            "Servers send to each other directly. A pub/sub broker between them is not simulated.",
            "A device catches up in one answer, without pages. A receipt that cannot leave a \
             device is not sent later.",
            "A clock that is seconds behind is a fault. With smaller errors, the same happens to \
             messages that are closer together.",
            "The readers of a channel are counted, not simulated one by one. The store writes to \
             20,000 inboxes a second, and a server makes 50,000 pushes a second, of any size. \
             Both figures are assumed.",
            "Heartbeats and timeouts are a few seconds long, so that they can be watched. A \
             server without heartbeats learns of a broken connection at once, which a real one \
             often does not.",
            "Fan-out and presence are compared with arithmetic, not with a real system.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Change this design and load-test it", "#/design?example=chat&play=1"),
        ("Consistent hashing: the ring that names a user’s server", picture::plan::RING_LINK),
        ("Unique ids: how a Snowflake id is made", picture::plan::IDS_LINK),
        ("Clocks: why two servers disagree about the time", "#/clocks?lesson=skew.1"),
        ("Notifications: waking a phone that is not connected", picture::plan::NOTIFICATIONS_LINK),
        ("News feed: the same fan-out, for posts", "#/news-feed"),
    ];
    const DIAGRAM: Option<&'static dyn Diagram<World>> =
        Some(&blueprint::PlanPicture(|world, _| picture::plan::of(world)));

    fn related(&self) -> Vec<RelatedLink> {
        // The links of the architecture map come first, except those that `RELATED` repeats.
        let is_listed = |url: &str| Self::RELATED.iter().any(|(_, listed)| *listed == url);
        let mut links = picture::plan::of(self).links();
        links.retain(|link| !matches!(link, RelatedLink::Link(_, url) if is_listed(url)));
        links.extend(RelatedLink::links(Self::RELATED));
        links
    }
}
