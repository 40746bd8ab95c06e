//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Services,
    map_link: Some((Component::Sessions, "Tokens")),
    thumbnail: Thumbnail { run: "stolen=3&t=6", parts: &[], edges: [0, 0, 100, 71] },
    terms: "API design, REST, gRPC, GraphQL, idempotency, authentication, authorization, JWT, \
            JSON Web Token, JWT decoder, OAuth, API key, security, encryption",
};
