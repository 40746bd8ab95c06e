//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Designs,
    map_link: None,
    thumbnail: Thumbnail {
        run: "fanout=mixed&do=0s:post(celebrity);1s:post(author);2s:read&t=3.3",
        parts: &["copies"],
        edges: WHOLE,
    },
    terms: "news feed, newsfeed, design Twitter, design Instagram, Facebook feed, Mastodon, home \
            timeline, activity feed, fan-out, fanout on write, fanout on read, push model, pull \
            model, celebrity problem, followers, social graph",
};
