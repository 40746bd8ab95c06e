//! What the reader can set and do.

use explainer::{Assignment, Kind, Millis, Percent, Seconds, SettingRules};
use serde::{Deserialize, Serialize};

pub const YEAR_SECONDS: i64 = 31_536_000;

explainer::choice! {
    pub enum Delivery {
        Direct = ("none", "None: users ask the origin"),
        Pull = ("pull", "Pull: edges fetch on a miss"),
        Push = ("push", "Push: all files are uploaded"),
    }
}

explainer::choice! {
    pub enum Page {
        File = ("file", "The same for everybody"),
        Translated = ("translated", "In the user’s language"),
        Account = ("account", "The user’s own account"),
    }
}

explainer::choice! {
    pub enum Restriction {
        Absent = ("none", "None"),
        Private = ("private", "private: browsers only"),
        NoCache = ("no-cache", "no-cache: always revalidate"),
        NoStore = ("no-store", "no-store: keep no copy"),
    }
}

explainer::choice! {
    pub enum Vary {
        Absent = ("none", "Not sent"),
        Language = ("language", "Accept-Language"),
        Cookie = ("cookie", "Cookie"),
    }
}

explainer::choice! {
    pub enum Login {
        Cookie = ("cookie", "Cookie"),
        Authorization = ("authorization", "Authorization"),
    }
}

explainer::choice! {
    pub enum Software {
        Rfc = ("rfc", "RFC 9111"),
        Nginx = ("nginx", "nginx 1.22"),
        Library = ("library", "http-cache-semantics 4.3"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// How files get to the edges. Only content that is the same for everybody can be pushed.
        #[setting("cdn", "CDN")]
        delivery: Delivery = Delivery::Pull,
        /// How long any cache may use a response without asking again, in seconds.
        #[setting("max-age", "max-age", Kind::log(0, YEAR_SECONDS))]
        max_age: Seconds = 10,
        /// A directive of Cache-Control that limits storing or reuse.
        #[setting("restrict", "Restriction")]
        restriction: Restriction = Restriction::Absent,
        /// Whether the origin’s answer depends on who asks. Users A, C, E and G read English, the
        /// others German.
        #[setting("content", "Content")]
        page: Page = Page::File,
        /// Requests a second from other visitors, in all regions together. Each visitor comes once.
        #[setting("rate", "Other visitors", Kind::linear(0, 200).with_unit("/s"))]
        rate: u32 = 0,
        /// How many files the site has. The named users always ask for the most popular one.
        #[setting("files", "Files", Kind::log(1, 500))]
        files: u32 = 1,
        /// Replaces max-age for edges and the shield, in seconds. At 0, the directive is not sent.
        #[setting("s-maxage", "s-maxage", Kind::log(0, YEAR_SECONDS))]
        shared_max_age: Seconds = 0,
        /// How long a stale copy may still be served while it is refreshed, in seconds.
        #[setting("swr", "stale-while-revalidate", Kind::log(0, YEAR_SECONDS))]
        stale_while_revalidate: Seconds = 0,
        /// How long a stale copy may still be served if the origin is down, in seconds.
        #[setting("sie", "stale-if-error", Kind::log(0, YEAR_SECONDS))]
        stale_if_error: Seconds = 0,
        /// Whether responses name their version, so that a cache can ask whether it has changed.
        #[setting("etag", "ETag")]
        has_etag: bool = false,
        /// The request header for whose values a cache keeps separate copies.
        #[setting("vary", "Vary")]
        vary: Vary = Vary::Absent,
        /// The request header that tells the origin who the user is.
        #[setting("login", "Login header")]
        login: Login = Login::Cookie,
        /// Whose rules the edges and the shield follow. Browsers follow RFC 9111.
        #[setting("rules", "Rules of the edges")]
        software: Software = Software::Rfc,
        /// Whether a miss waits for a request for the same URL that is already under way.
        #[setting("collapse", "Request collapsing")]
        collapses: bool = false,
        /// Whether all edges ask one more cache, which stands beside the origin.
        #[setting("shield", "Origin shield")]
        has_shield: bool = false,
        /// Whether each deploy gives the files new names.
        #[setting("versioned", "Versioned file names")]
        is_versioned: bool = false,
        /// How long a signed URL is valid, in seconds. At 0, no signature is needed.
        #[setting("signed", "Signed URLs last", Kind::linear(0, 60))]
        link_lifetime: Seconds = 0,
        /// How many responses an edge holds. It evicts the least recently used.
        #[setting("capacity", "Edge cache size", Kind::log(1, 500))]
        capacity: u32 = 100,
        /// The exponent of Zipf’s law, in per cent. At 0, all files are equally popular; at 100,
        /// file n gets 1/n of the requests of the first.
        #[setting("skew", "Skew of popularity", Kind::linear(0, 200))]
        skew: Percent = 100,
        /// How long the origin takes for a response, in ms.
        #[setting("work", "Origin’s time", Kind::log(1, 2_000))]
        work: Millis = 50,
        /// The size of a response. It counts for bytes and the bill, not for time.
        #[setting("size", "File size", Kind::log(1, 100_000).with_unit("kB"))]
        size_kb: u32 = 100,
        /// The price of bytes that leave an edge. The default is CloudFront’s list price in the US
        /// and Europe, after the first TB of each month, which is free.
        #[setting("edge-price", "Price from an edge", Kind::linear(0, 200).with_unit("$/TB"))]
        edge_price: u32 = 85,
        /// The price of bytes that leave the origin. The default is what S3 charges towards the
        /// internet; towards CloudFront it charges 0.
        #[setting("origin-price", "Price from the origin", Kind::linear(0, 200).with_unit("$/TB"))]
        origin_price: u32 = 90,
    }
}

impl Settings {
    pub fn has_edges(&self) -> bool {
        self.delivery != Delivery::Direct
    }

    pub fn is_pushed(&self) -> bool {
        self.delivery == Delivery::Push && self.page == Page::File
    }

    pub fn is_shielded(&self) -> bool {
        self.has_shield && self.has_edges()
    }

    pub fn needs_link(&self) -> bool {
        self.link_lifetime.micros() > 0
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::SharedMaxAge,
        Setting::StaleWhileRevalidate,
        Setting::StaleIfError,
        Setting::HasEtag,
        Setting::Vary,
        Setting::Login,
        Setting::Software,
        Setting::Collapses,
        Setting::HasShield,
        Setting::IsVersioned,
        Setting::LinkLifetime,
        Setting::Capacity,
        Setting::Skew,
        Setting::Work,
        Setting::SizeKb,
        Setting::EdgePrice,
        Setting::OriginPrice,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Delivery.to(Delivery::Direct)]
    }

    fn matters(&self, setting: Setting) -> bool {
        let has_lifetime = !matches!(self.restriction, Restriction::NoCache | Restriction::NoStore);
        match setting {
            Setting::MaxAge | Setting::StaleWhileRevalidate | Setting::StaleIfError => has_lifetime,
            Setting::SharedMaxAge => has_lifetime && self.has_edges(),
            Setting::Software | Setting::Collapses | Setting::HasShield | Setting::EdgePrice => {
                self.has_edges()
            }
            Setting::Capacity => self.has_edges() && !self.is_pushed(),
            Setting::Skew => self.files > 1 && self.rate > 0,
            Setting::Login => self.page == Page::Account,
            Setting::IsVersioned => self.page == Page::File,
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" | "tail" => self.rate > 0,
            "tokyo" => self.rate == 0 && !self.is_shielded(),
            _ => true,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let mut caveats = Vec::new();
        if self.delivery == Delivery::Push && !self.is_pushed() {
            caveats.push((
                Setting::Delivery,
                "Content that depends on the user cannot be uploaded, so the edges pull it.".into(),
            ));
        }
        for (setting, grace) in [
            (Setting::StaleWhileRevalidate, self.stale_while_revalidate),
            (Setting::StaleIfError, self.stale_if_error),
        ] {
            let forbids_stale = self.shared_max_age.micros() > 0 && self.software == Software::Rfc;
            if forbids_stale && grace.micros() > 0 {
                caveats.push((
                    setting,
                    "By RFC 9111, s-maxage forbids an edge to serve a stale copy. nginx does so \
                     anyway."
                        .into(),
                ));
            }
        }
        caveats
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// A user, counted from 1, asks for the most popular file.
    Get(u32),
    /// The origin gets a new version of all files.
    Deploy,
    /// Empties the edges and the shield.
    Purge,
    /// This many visitors in each region ask for the most popular file at once.
    Crowd(u32),
    /// The site issues a signed URL, which all named users then use.
    Sign,
    /// Changes the expiry time in the signed URL, but not its signature.
    Extend,
    /// The origin refuses all new requests.
    Fail,
    /// The origin answers again.
    Recover,
}

impl explainer::LinkAction for Action {}
