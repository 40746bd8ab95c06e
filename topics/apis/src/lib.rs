//! The explainer of APIs and tokens, built on the steps kit.

mod actions;
pub mod cases;
pub mod import;
mod listing;
pub mod model;
pub mod picture;
mod readouts;
pub mod settings;
mod subjects;

use cases::Demo;
use explainer::{Explainer, Meta, Related, Source, Strokes};
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Demo>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "apis",
        title: "APIs and tokens",
        question: "What may a client safely send twice, and how does a service know who is asking?",
        claim: "A retry is safe if the request is idempotent. A signed token saves a lookup for \
                each call, and is hard to revoke for the same reason.",
        pace: SECOND,
        first: "stolen=3&revoked=6&t=2&play=1",
        opening: "stolen=3&revoked=6&t=6",
        sources: &[
            Source {
                what: "RFC 9110: idempotent methods and If-Match",
                url: "https://www.rfc-editor.org/rfc/rfc9110",
            },
            Source {
                what: "Stripe: idempotent requests",
                url: "https://docs.stripe.com/api/idempotent_requests",
            },
            Source {
                what: "RFC 7519: JSON Web Token",
                url: "https://www.rfc-editor.org/rfc/rfc7519",
            },
            Source { what: "RFC 6749: OAuth 2.0", url: "https://www.rfc-editor.org/rfc/rfc6749" },
            Source { what: "RFC 7636: PKCE", url: "https://www.rfc-editor.org/rfc/rfc7636" },
            Source {
                what: "RFC 9700: OAuth’s security practice",
                url: "https://www.rfc-editor.org/rfc/rfc9700",
            },
            Source {
                what: "Amazon Cognito: revoking tokens",
                url: "https://docs.aws.amazon.com/cognito/latest/developerguide/token-revocation.html",
            },
        ],
        simplified: &[
            "Only the bodies of responses are counted, without requests, headers, framing or \
             compression. The server takes no time.",
            "Tokens are signed with HS256, so every service has the secret key and could sign, \
             too. With RS256 or ES256, services hold only a public key. A real service also checks \
             issuer and audience.",
            "All clocks agree. Sessions and refresh tokens never expire, and the thief never gets \
             the refresh token. The app refreshes only at expiry, not after a refusal.",
            "The three services share one copy of the deny list, and learn a new key at once.",
            "There is one idempotency key. It never expires, and the server never crashes while it \
             is reserved.",
            "OAuth’s app has no client secret. Redirect addresses and the state parameter are left \
             out. A real server should also revoke the token when its code is used twice, and may \
             discard a code after a wrong secret.",
            "Encryption is HMAC-SHA256 in counter mode. It stands in for TLS and for disk \
             encryption, and detects no changes.",
            "Methods, idempotency keys, versions, sessions, quotas and the order of OAuth’s \
             messages were not compared with a real server.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Retries: when to send again", "#/retries"),
        ("Rate limiting: counting by API key", "#/rate-limiting?lesson=clients.2"),
        ("News feed: long lists, page by page", "#/news-feed?lesson=paging.1"),
        ("CDN: ETags in caches", "#/cdn?lesson=fresh.3"),
        ("Connections: what TLS costs", "#/connections"),
        ("Services: gateways and discovery", "#/services"),
    ];
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::Markers);
}
