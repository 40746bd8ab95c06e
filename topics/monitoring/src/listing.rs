//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Services,
    map_link: None,
    thumbnail: Thumbnail { run: "t=5", parts: &["p99"], edges: [0, 10, 100, 90] },
    terms: "observability, metrics, Prometheus, PromQL, Grafana, OpenTelemetry, alerting, SLO, \
            SRE, on-call, logging, tracing",
};
