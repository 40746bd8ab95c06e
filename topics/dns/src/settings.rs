//! What the reader can set and do.

use crate::model::Stale;
use explainer::{Assignment, Kind, Percent, Seconds, SettingRules};
use serde::{Deserialize, Serialize};

pub const MIN_TTL: u32 = 5;
pub const MAX_TTL: u32 = 86_400;

explainer::choice! {
    pub enum Routing {
        Simple = ("simple", "One address"),
        Weighted = ("weighted", "By weight"),
        Geo = ("geo", "By location (GeoDNS)"),
        Failover = ("failover", "Failover from A to B"),
    }
}

explainer::choice! {
    pub enum StaleAnswers {
        Never = ("never", "Never"),
        OnFailure = ("on-failure", "If the name servers fail"),
        AtOnce = ("at-once", "At once, then refresh"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// The time to live of the site's address: how long a resolver may keep it, in seconds.
        #[setting("ttl", "TTL of the address", Kind::log(MIN_TTL as i64, MAX_TTL as i64))]
        ttl: Seconds = 60,
        /// How many other resolvers have clients that visit the site.
        #[setting("resolvers", "Other resolvers", Kind::log(4, 1_000))]
        resolvers: u32 = 60,
        /// How the name servers choose an address. With two addresses, they leave out one that
        /// fails its health checks.
        #[setting("routing", "Routing policy")]
        routing: Routing = Routing::Simple,
        /// When a resolver answers with a record whose TTL has run out.
        #[setting("stale", "Stale answers")]
        stale: StaleAnswers = StaleAnswers::Never,
        /// Whether the site's name has an address when the run begins.
        #[setting("exists", "The record exists at first")]
        exists: bool = true,
        /// How long a resolver may remember that a name does not exist, in seconds. The zone's SOA
        /// record sets it.
        #[setting("negative", "Negative TTL", Kind::log(MIN_TTL as i64, 3_600))]
        negative_ttl: Seconds = 300,
        /// The share of answers that name server B.
        #[setting("weight", "Weight of server B", Kind::linear(0, 100))]
        weight: Percent = 20,
        /// The share of resolvers that stand on another continent than their clients.
        #[setting("remote", "Resolvers far from their clients", Kind::linear(0, 100))]
        remote: Percent = 20,
        /// Whether resolvers tell the name servers in which network the client is (EDNS Client
        /// Subnet).
        #[setting("subnet", "Send the client’s subnet")]
        sends_subnet: bool = false,
        /// The time between two health checks of a server, in seconds.
        #[setting("interval", "Health check interval", Kind::linear(5, 60))]
        interval: Seconds = 30,
        /// How many health checks in a row must fail, or succeed, to change a server's status.
        #[setting("threshold", "Failure threshold", Kind::linear(1, 10))]
        threshold: u32 = 3,
        /// The share of resolvers that keep every record for at least 600 s, whatever its TTL.
        #[setting("stubborn", "Resolvers with a minimum TTL", Kind::linear(0, 100))]
        stubborn: Percent = 0,
        /// The mean time between two queries of one resolver's clients, in seconds.
        #[setting("gap", "Time between queries", Kind::log(1, 120))]
        gap: Seconds = 1,
        /// Whether example.org itself answers with the address of cdn.example.net, since it cannot
        /// be a CNAME. Your own data is not affected.
        #[setting("flatten", "Flattened alias at the root domain")]
        flattens: bool = false,
    }
}

impl Settings {
    pub fn has_health_checks(&self) -> bool {
        self.routing != Routing::Simple
    }

    pub fn stale_policy(&self) -> Stale {
        match self.stale {
            StaleAnswers::Never => Stale::Never,
            StaleAnswers::OnFailure => Stale::OnFailure,
            StaleAnswers::AtOnce => Stale::AtOnce,
        }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::NegativeTtl,
        Setting::Remote,
        Setting::SendsSubnet,
        Setting::Interval,
        Setting::Threshold,
        Setting::Stubborn,
        Setting::Gap,
        Setting::Flattens,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Ttl.to(10)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::NegativeTtl => !self.exists,
            Setting::Weight => self.routing == Routing::Weighted,
            Setting::Remote | Setting::SendsSubnet => self.routing == Routing::Geo,
            Setting::Interval | Setting::Threshold => self.has_health_checks(),
            _ => true,
        }
    }
}

/// Names, servers and entries are counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// The client looks a name up: 1 is www, 2 mail and 3 shop.
    Ask(u32),
    /// Changes the site's address to the other server's.
    Move,
    /// Creates the site's record.
    Create,
    /// Changes the TTL of the site's address, in seconds.
    Ttl(u32),
    /// Changes the weight of server B, in percent.
    Weight(u32),
    /// Makes the site's name servers fail, or work again.
    Outage,
    /// Crashes a web server, or starts it again.
    Crash(u32),
    /// Lets an entry in the cache of the client's resolver run out.
    Expire(u32),
}

impl explainer::LinkAction for Action {}
