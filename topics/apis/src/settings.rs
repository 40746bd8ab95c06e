//! What the reader can set and do.

use crate::model::styles::Style;
use crate::model::versions::Change;
use crate::model::writes::{Keeping, Method};
use explainer::{Assignment, Kind, Measure, Millis, SettingRules};
use serde::{Deserialize, Serialize};

explainer::choice! {
    pub enum Show {
        Tokens = ("tokens", "Sessions and tokens"),
        Jwt = ("jwt", "Inside a token"),
        Screen = ("screen", "REST, GraphQL and RPC"),
        Retry = ("retry", "Idempotency"),
        Etag = ("etag", "Conditional writes"),
        Versions = ("versions", "API versioning"),
        Keys = ("keys", "API keys"),
        Oauth = ("oauth", "OAuth"),
        Encryption = ("encryption", "Encryption"),
    }
}

explainer::choice! {
    /// The credential with which Ada proves who she is.
    pub enum Proof {
        Session = ("session", "Session"),
        Token = ("token", "Signed token"),
        DenyList = ("deny-list", "Token and deny list"),
    }
}

explainer::choice! {
    pub enum Rotation {
        None = ("none", "No new key"),
        Abrupt = ("abrupt", "Drop the old key"),
        Overlap = ("overlap", "Keep both for a while"),
    }
}

explainer::choice! {
    pub enum Trouble {
        Lost = ("lost", "The response is lost"),
        Slow = ("slow", "The server is slow"),
    }
}

explainer::choice! {
    /// How API keys are given to the two programs.
    pub enum Issuing {
        Shared = ("shared", "One for both"),
        Own = ("own", "One each"),
        Narrow = ("narrow", "One each, least privilege"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which mechanism runs.
        #[setting("show", "Mechanism")]
        show: Show = Show::Tokens,
        /// What Ada sends with each call, and how a service checks it.
        #[setting("proof", "Credential")]
        proof: Proof = Proof::Token,
        /// How long after its signing a token expires.
        #[setting("lifetime", "Token lifetime", Kind::linear(1, 20).with_unit("min"))]
        lifetime: u32 = 15,
        /// Whether Ada's app gets a new token from the login server when the old one expires.
        #[setting("refresh", "Refresh token")]
        refresh: bool = false,
        /// The minute after 9:00 in which a thief copies the token or session id. 0 means never.
        #[setting("stolen", "Stolen after", Kind::linear(0, 19).with_unit("min"))]
        stolen: u32 = 0,
        /// The minute after 9:00 in which Ada logs out, which revokes her login. 0 means never.
        #[setting("revoked", "Revoked after", Kind::linear(0, 19).with_unit("min"))]
        revoked: u32 = 0,
        /// How often the services fetch the list of revoked logins.
        #[setting("sync", "Deny list fetched every", Kind::linear(1, 10).with_unit("min"))]
        sync: u32 = 4,
        /// Whether the login server goes down at 9:10.
        #[setting("outage", "Login server fails")]
        outage: bool = false,
        /// What the services do with the old signing key when a new one comes at 9:08.
        #[setting("rotation", "Key rotation")]
        rotation: Rotation = Rotation::None,
        /// The user number that is written into the token after signing. It was signed for user 7.
        #[setting("user", "User in the payload", Kind::linear(1, 9))]
        user: u32 = 7,
        /// Whether the service verifies the token. Otherwise it only decodes it.
        #[setting("verify", "Check the signature")]
        verify: bool = true,
        /// How the app asks for the data of its screen.
        #[setting("style", "API style")]
        style: Style = Style::Rest,
        /// How many products the screen shows.
        #[setting("products", "Products", Kind::linear(1, 5))]
        products: usize = 2,
        /// How long a request and its answer travel.
        #[setting("trip", "Round trip", Kind::linear(10, 500))]
        trip: Millis = 100,
        /// The HTTP method of the request that is sent twice.
        #[setting("method", "Method")]
        method: Method = Method::Post,
        /// Whether the request has an idempotency key, and when the server stores it.
        #[setting("key", "Idempotency key")]
        keeping: Keeping = Keeping::None,
        /// Why the app sends its request again.
        #[setting("trouble", "Cause of the retry")]
        trouble: Trouble = Trouble::Lost,
        /// Whether a write names the ETag of the version that the writer has read.
        #[setting("if-match", "Send If-Match")]
        if_match: bool = false,
        /// How the API moves its price from dollars to cents.
        #[setting("change", "Change of the API")]
        change: Change = Change::Rename,
        /// Which API keys the two programs have.
        #[setting("keys", "API keys")]
        issuing: Issuing = Issuing::Shared,
        /// How many calls a key may make in a day.
        #[setting("quota", "Daily quota", Kind::linear(1, 12).measuring(Measure::DailyCount))]
        quota: u32 = 6,
        /// Whether a thief gets the API key, OAuth's code, or Ada's token.
        #[setting("leak", "A thief has a copy")]
        leak: bool = false,
        /// Whether OAuth's code works only together with a secret that the app has made up.
        #[setting("pkce", "PKCE")]
        pkce: bool = false,
        /// Whether the connection is encrypted, as by TLS.
        #[setting("transit", "Encryption in transit")]
        transit: bool = false,
        /// Whether the disk is encrypted, with a key that is kept elsewhere.
        #[setting("rest", "Encryption at rest")]
        rest: bool = false,
    }
}

impl SettingRules for Settings {
    fn versus() -> Vec<Assignment> {
        vec![
            Setting::Proof.to(Proof::Session),
            Setting::Verify.to(false),
            Setting::Style.to(Style::Graphql),
            Setting::Keeping.to(Keeping::Before),
            Setting::IfMatch.to(true),
            Setting::Change.to(Change::Add),
            Setting::Issuing.to(Issuing::Narrow),
            Setting::Pkce.to(true),
            Setting::Transit.to(true),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        let relevant: &[Setting] = match self.show {
            Show::Tokens if setting == Setting::Sync => return self.proof == Proof::DenyList,
            Show::Tokens if self.proof == Proof::Session => {
                &[Setting::Proof, Setting::Stolen, Setting::Revoked, Setting::Outage]
            }
            Show::Tokens => &[
                Setting::Proof,
                Setting::Stolen,
                Setting::Revoked,
                Setting::Outage,
                Setting::Lifetime,
                Setting::Refresh,
                Setting::Rotation,
            ],
            Show::Jwt => &[Setting::User, Setting::Verify],
            Show::Screen => &[Setting::Style, Setting::Products, Setting::Trip],
            Show::Retry => &[Setting::Method, Setting::Keeping, Setting::Trouble],
            Show::Etag => &[Setting::IfMatch],
            Show::Versions => &[Setting::Change],
            Show::Keys => &[Setting::Issuing, Setting::Quota, Setting::Leak],
            Show::Oauth => &[Setting::Leak, Setting::Pkce],
            Show::Encryption => &[Setting::Transit, Setting::Rest, Setting::Leak],
        };
        setting == Setting::Show || relevant.contains(&setting)
    }

    fn has_use_for(&self, name: &str) -> bool {
        name == "styles" && self.show == Show::Screen
    }
}

/// No action takes a text, so that a real token cannot be typed into a link.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// A thief copies what Ada holds.
    Steal,
    /// Ada logs out.
    Revoke,
    /// Changes the user number in the token.
    Forge,
    /// Sends a request once more.
    Send,
}

impl explainer::LinkAction for Action {}
