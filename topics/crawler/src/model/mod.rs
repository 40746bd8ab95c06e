//! The decisions of a web crawler, which must follow links without fetching a page twice.
//!
//! Each link that is found is checked against its host's `robots.txt` ([`robots`]), brought into
//! one spelling ([`address`]) and looked up in the seen set. Only a new one joins the queue
//! ([`frontier`]). With an exact set and normalised URLs, no page is therefore fetched twice. A
//! Bloom filter needs less memory, but may take a new URL for a known one. [`simhash`] recognises
//! near-copies under different URLs, and [`freshness`] measures how well revisits keep up.
//!
//! The [`web`] is made up, and has no redirects. `robots.txt` and URLs are read as Scrapy's
//! libraries read them, which differs from Googlebot in details. SimHash gives each word one vote,
//! where real crawlers weigh them.

pub mod address;
mod escapes;
pub mod freshness;
pub mod frontier;
pub mod robots;
pub mod simhash;
pub mod web;
