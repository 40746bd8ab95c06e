//! Template: an explainer of spare servers.

mod actions;
mod listing;
pub mod model;
mod picture;
mod readouts;
mod settings;
mod subjects;
mod world;

use explainer::{Explainer, Meta, Source};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

// `World` also implements a trait in each of `world`, `actions`, `picture`, `readouts` and
// `subjects`.
impl Explainer for World {
    const META: Meta = Meta {
        slug: "template",
        title: "Template",
        question: "How many servers keep a service running while some of them crash?",
        claim: "A service is down only if all its servers crash before the first one is repaired.",
        pace: SECOND,
        first: "",
        opening: "do=1s:crash(2)&t=2",
        sources: &[Source {
            what: "High availability",
            url: "https://en.wikipedia.org/wiki/High_availability",
        }],
        simplified: &["Every repair takes the same time."],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
}
