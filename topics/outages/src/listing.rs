//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Designs,
    map_link: None,
    thumbnail: Thumbnail { run: "incident=github&t=6.5", parts: &[], edges: [0, 0, 100, 92] },
    terms: "post-mortem, postmortem, incident report, real outages, famous outages, root cause \
            analysis, RCA, downtime, case studies, SRE, AWS outage",
};
