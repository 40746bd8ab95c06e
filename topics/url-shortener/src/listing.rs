//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Designs,
    map_link: None,
    thumbnail: Thumbnail {
        run: "start=1000&links=5&do=0s:another&t=2.5",
        parts: &[],
        edges: [0, 0, 100, 92],
    },
    terms: "url shortener, link shortener, short link, short url, tinyurl, tiny url, bitly, \
            design a url shortener, system design interview, base62, base 62, redirect",
};
