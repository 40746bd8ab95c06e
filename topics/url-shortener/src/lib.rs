//! The whole design of a URL shortener, built on the steps kit.
//!
//! `model` is the service itself. `site` adds its users, and turns each of the reader's actions
//! into a series of animation steps, which `picture` draws.

mod actions;
mod listing;
pub mod model;
pub mod picture;
mod readouts;
pub mod settings;
mod site;
mod subjects;

use explainer::{Diagram, Explainer, Meta, RelatedLink, Source};
use settings::Settings;
use sim::SECOND;
use site::Site;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Site>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "url-shortener",
        title: "URL shortener",
        question: "How do seven characters stand for any URL, billions of times?",
        claim: "A short link compresses nothing: it is the key of a row. The design must hand out \
                each key once, and answer clicks without asking the database each time.",
        pace: SECOND,
        first: "do=0s:another&t=1.95&play=1",
        opening: "do=0s:another&t=4.4",
        sources: &[
            Source {
                what: "RFC 9110: redirects",
                url: "https://www.rfc-editor.org/rfc/rfc9110#section-15.4",
            },
            Source {
                what: "Georgiev and Shmatikov: Gone in Six Characters",
                url: "https://arxiv.org/abs/1604.02734",
            },
        ],
        simplified: &[
            "No URL is ever opened. The pages in the browsers are drawings.",
            "The table holds at most 3,500 links, so lessons show collisions with keys of two \
             characters. Figures for longer keys come from the birthday bound.",
            "The simulation runs at about a hundredth of the estimate’s traffic, with a cache of \
             at most four links. The database answers a fixed number of reads in each quarter of \
             a second, and further clicks fail at once.",
            "A miss fills the cache at once, so there is no stampede. Cached copies expire only \
             with their link, and a 404 is not cached.",
            "The server counts clicks in its memory, at no cost. A real one writes them to a log \
             or a queue.",
            "There is one counter and one key pool. Only a race for an alias has two requests at \
             once. Aliases are always looked up without the Bloom filter.",
            "Browsers never run out of room for redirects, and nobody reloads a page.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const DIAGRAM: Option<&'static dyn Diagram<Self>> =
        Some(&blueprint::PlanPicture(|world: &World, _| picture::plan::plan(world.shown())));

    fn related(&self) -> Vec<RelatedLink> {
        let link = |text: &str, to: &str| RelatedLink::Link(text.into(), to.into());
        let mut links = picture::plan::plan(self.shown()).links();
        links.extend([
            link("Change this design and load-test it", "#/design?example=url-shortener&play=1"),
            link("Splitting the table over many servers", "#/sharding?lesson=split.1"),
            link("Rate limiting slows a guesser down", "#/rate-limiting?lesson=bucket.1"),
            link("A stampede on one hot key", "#/cache?lesson=stampede.1"),
            link("How long caches keep an answer", "#/cdn?lesson=fresh.1"),
        ]);
        links
    }
}
