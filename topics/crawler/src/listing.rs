//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Designs,
    map_link: None,
    thumbnail: Thumbnail { run: "trap=on&t=22.2", parts: &["queues"], edges: [0, 0, 100, 89] },
    terms: "web crawler, design a web crawler, spider, scraper, scraping, Googlebot, Scrapy, \
            Heritrix, URL frontier, politeness, robots.txt, crawl budget, spider trap, SimHash",
};
