//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Coordination,
    map_link: Some((Component::Monitoring, "Gossip")),
    thumbnail: Thumbnail { run: "nodes=100&do=0s:crash(50)&t=6.6", parts: &[], edges: WHOLE },
    terms: "gossip protocol, SWIM, cluster membership, memberlist, Serf, Consul, failure \
            detector, heartbeat",
};
