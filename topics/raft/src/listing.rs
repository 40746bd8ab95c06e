//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Coordination,
    map_link: Some((Component::SecondSite, "Raft")),
    thumbnail: Thumbnail {
        run: "servers=5&do=230ms:write;245ms:write;285ms:hand-over(3);345ms:write;450ms:write&\
              t=465ms",
        parts: &["table"],
        edges: WHOLE,
    },
    terms: "consensus algorithm, etcd, Consul, replicated state machine, agreement, how does etcd \
            work",
};
