//! CDN and HTTP caching: what a copy near the user saves, and when it is the wrong copy.

mod actions;
mod import;
mod listing;
pub mod model;
mod picture;
mod readouts;
mod settings;
mod site;
mod subjects;
mod world;

use explainer::{Explainer, Meta, Related, Source};
use sim::MS;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "cdn",
        title: "CDN and HTTP caching",
        question: "What does a copy near the user save, and when is it the wrong copy?",
        claim: "An edge saves the long round trips, and serves its copy to anybody until the \
                headers tell it to stop.",
        pace: 400 * MS,
        first: "rate=60&max-age=3&t=3.4&play=1",
        opening: "rate=40&files=50&capacity=15&do=0s:get(1);4.5s:get(3);5s:get(6)&t=6",
        sources: &[
            Source {
                what: "RFC 9111: HTTP Caching",
                url: "https://www.rfc-editor.org/rfc/rfc9111",
            },
            Source {
                what: "RFC 5861: stale-while-revalidate and stale-if-error",
                url: "https://www.rfc-editor.org/rfc/rfc5861",
            },
            Source {
                what: "nginx: the proxy module",
                url: "https://nginx.org/en/docs/http/ngx_http_proxy_module.html",
            },
            Source {
                what: "http-cache-semantics",
                url: "https://www.npmjs.com/package/http-cache-semantics",
            },
            Source {
                what: "CloudFront’s prices",
                url: "https://aws.amazon.com/cloudfront/pricing/",
            },
            Source {
                what: "S3’s price beside CloudFront’s",
                url: "https://wring.co/blog/aws-cloudfront-pricing-guide",
            },
        ],
        simplified: &[
            "Round trips are fixed, round figures. Bandwidth, TCP’s slow start and DNS take no \
             time.",
            "Each request of a user opens a new connection with TCP and TLS 1.3. Connections \
             between servers stay open.",
            "An edge is one cache, whose size is counted in responses. All files have the same \
             size.",
            "The origin never slows down, however many requests it works on. When it is down, it \
             refuses requests at once.",
            "Browsers obey stale-if-error here, as RFC 5861 allows. Do not count on that in a \
             real one.",
            "If a collapsed response cannot be shared, all waiting requests go on at once. nginx \
             lets them go one by one.",
            "The age of a response leaves out its time on the wire. Only ETags revalidate, and \
             there are no ranges.",
            "The signature of a URL is no part of the cache key, in browsers either.",
            "The bill has two flat prices for bytes, and no fees for requests, storage, purges or \
             the shield. It has no free allowance, such as CloudFront’s first TB each month.",
            "Push copies every file to every edge. With products such as KeyCDN’s push zones, you \
             upload to the provider’s storage instead, and an edge can still miss.",
            "Commercial CDNs have defaults and rules of their own, which can override the headers.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("DNS: how a user finds the nearest edge", "#/dns"),
        ("Caching: which entry leaves a full cache", "#/cache?lesson=eviction.1"),
        ("Latency: why distance takes time", "#/latency?lesson=light.1"),
        ("Polling and push: news that no cache can hold", "#/push"),
        ("Tokens: what else a signature can prove", "#/apis?lesson=who.1"),
        ("Video: segments through a CDN", "#/video"),
    ];
}
