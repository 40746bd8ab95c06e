//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Workshop,
    map_link: None,
    thumbnail: Thumbnail { run: "do=0s:load(300)&t=1", parts: &[], edges: [0, 8, 100, 95] },
    terms: "system design simulator, build your own system, architecture diagram, sandbox, \
            playground, editor, load test, stress test, bottleneck, single point of failure, \
            SPOF, chaos engineering, fault injection, trace waterfall, system design challenges, \
            exercises",
};
