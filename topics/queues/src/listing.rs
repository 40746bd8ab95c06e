//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Messaging,
    // On the front page's diagram, the queue gets a link with this text.
    map_link: Some((Component::Queue, "Delivery")),
    thumbnail: Thumbnail {
        // Three workers on SQS, of which one crashed a few seconds ago.
        run: "seed=6&broker=sqs&workers=3&visibility=5&rate=2&work=1300&service=constant&gap=400&\
              poison=4&deliveries=3&users=12&span=60&do=19s:crash(3);27s:restart(3)&t=24.8",
        // The optional layers of the picture to draw.
        parts: &["acks"],
        edges: WHOLE,
    },
    terms: "message queue, message broker, RabbitMQ, SQS, pub/sub, publish subscribe, background \
            jobs, dead letter queue, DLQ, redrive, prefetch, task queue, job queue, priority queue",
};
