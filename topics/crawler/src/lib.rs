//! Web crawler: following links without fetching a page twice, or overloading its host.

mod actions;
pub mod import;
mod listing;
pub mod model;
mod notes;
pub mod picture;
mod readouts;
pub mod settings;
mod subjects;
pub mod world;

use explainer::{Diagram, Explainer, Meta, Related, RelatedLink, Source};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "crawler",
        title: "Web crawler",
        question: "How do you fetch a billion pages without fetching one twice, or knocking a \
                   site over?",
        claim: "A crawler remembers every URL, and is slow with each site. Its throughput comes \
                from visiting many sites at once.",
        pace: SECOND,
        first: "trap=on&t=15&play=1",
        opening: "trap=on&t=22.2",
        sources: &[
            Source {
                what: "RFC 9309, the standard for robots.txt",
                url: "https://www.rfc-editor.org/rfc/rfc9309.html",
            },
            Source {
                what: "How Google reads robots.txt",
                url: "https://developers.google.com/search/docs/crawling-indexing/robots/robots_txt",
            },
            Source {
                what: "Manku, Jain and Das Sarma: Detecting near-duplicates for web crawling",
                url: "https://doi.org/10.1145/1242572.1242592",
            },
            Source {
                what: "Cho and Garcia-Molina: Effective page refresh policies for web crawlers",
                url: "https://doi.org/10.1145/958942.958945",
            },
            Source {
                what: "Protego, Scrapy’s parser of robots.txt",
                url: "https://github.com/scrapy/protego",
            },
            Source {
                what: "w3lib, which normalises Scrapy’s URLs",
                url: "https://github.com/scrapy/w3lib",
            },
            Source { what: "The Python package simhash", url: "https://pypi.org/project/simhash/" },
            Source {
                what: "Heritrix: politeness parameters",
                url: "https://github.com/internetarchive/heritrix3/wiki/Politeness-parameters",
            },
        ],
        simplified: &[
            "The web is made up, and always the same. Every fetch takes a second and succeeds, \
             even if its host is flooded.",
            "Links take a second from a page to their queue, so that you can watch them. An \
             endless crawl stops after a minute.",
            "There are no redirects, scripts or name lookups. The shop’s robots.txt is known from \
             the start.",
            "robots.txt is read as Protego reads it, whichever crawler’s name you choose. \
             Crawl-delay is not applied.",
            "Unlike Googlebot, Protego counts a sign such as ? as three letters of a rule, lets \
             Crawl-delay end a list of names, and accepts the beginning of a name.",
            "Hosts must be in ASCII, without user names. IPv6 addresses are refused, and IPv4 \
             addresses stay as they are written.",
            "SimHash gives each word one vote. Real crawlers weigh words or groups of words.",
            "Pages change at random, at rates that the crawler knows. A real one has to estimate \
             them.",
            "Fingerprints, revisits and workers are shown by themselves, and do not change the \
             crawl.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Change this design and load-test it", "#/design?example=crawler&play=1"),
        ("Search: what becomes of the fetched pages", "#/search"),
        ("Rate limiting: how a host protects itself", "#/rate-limiting"),
        ("Consistent hashing: the ring that shares hosts out", "#/hash-ring"),
    ];
    const DIAGRAM: Option<&'static dyn Diagram<Self>> =
        Some(&blueprint::PlanPicture(|world, _| picture::plan::plan(world)));

    fn related(&self) -> Vec<RelatedLink> {
        let mut links = picture::plan::plan(self).links();
        links.extend(RelatedLink::links(Self::RELATED));
        links
    }
}
