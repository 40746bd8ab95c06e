//! Scaling out: an explainer of a web system that grows from one server to two data centres.
//!
//! Nothing is simulated over time. A *sheet* of calculations (`sheet`) turns the number of users
//! and some assumptions into loads, and the system gains a part (`stages`) whenever a load exceeds
//! its limit.

mod actions;
mod listing;
mod picture;
mod readouts;
mod settings;
mod sheet;
pub mod stages;
mod subjects;
pub mod world;

pub use settings::{MOST_USERS, Setting, Settings};
pub use world::World;

use explainer::map::COMPONENTS;
use explainer::*;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "scale-out",
        title: "Scaling out",
        question: "What does a system need as it grows?",
        claim: "Each part of a large system relieves one bottleneck. A few assumptions about \
                users and machines tell you which comes next.",
        pace: SECOND,
        first: "users=20000000&do=4s:users(50000000)&play=1",
        opening: "users=60000000&do=1s:hot(20)&t=2s",
        sources: &[
            Source {
                what: "Xu, System Design Interview, volume 1, chapter 1: Scale from Zero to \
                       Millions of Users",
                url: "https://bytebytego.com/courses/system-design-interview/scale-from-zero-to-millions-of-users",
            },
            Source {
                what: "Martin, system-design-primer (federation, sharding, availability)",
                url: "https://github.com/donnemartin/system-design-primer",
            },
        ],
        simplified: &[
            "The assumptions are examples, not measurements. Real applications differ by a factor \
             of a hundred, and a larger machine often postpones the next part for years.",
            "A part is added when a limit is reached. Real teams keep headroom, and add a second \
             server or a replica early, to survive a crash.",
            "The limits for the session store, the queue and the second data centre are business \
             decisions, not limits of a machine.",
            "A database has separate limits for reads, writes and disk space. In a real one they \
             compete. Features and shards are all the same size here.",
            "Failover takes no time and loses no writes. The second data centre is a full copy. \
             Loads are those of a data centre that serves all users.",
            "Load balancers, the session store, the queue and the CDN have no limit here, and \
             their machines are not counted.",
            "All reads cost the same, and so do all writes. The CDN has every file, so it never \
             uses the internet link.",
            "The largest machine has 16 times the capacity of the first one in every respect. \
             Real ceilings differ, and software rarely gains in proportion.",
            "Crowds and streams grow more slowly than their numbers, so that one user and 100 \
             million fit in the same picture.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };

    fn related(&self) -> Vec<RelatedLink> {
        let components = COMPONENTS
            .into_iter()
            .filter(|component| self.system.shows(*component))
            .map(RelatedLink::Component);
        let stage = stages::STAGES
            .iter()
            .rfind(|stage| self.system.shows(stage.adds))
            .unwrap_or(&stages::STAGES[0]);
        let design = format!("#/design?example={}&play=1", stage.key);
        let links = [
            ("Open the assumptions as a sheet", self.sheet_link()),
            ("Load-test a design at this stage", design),
        ];
        links
            .into_iter()
            .map(|(text, link)| RelatedLink::Link(text.into(), link))
            .chain(components)
            .collect()
    }
}
