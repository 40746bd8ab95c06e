//! What the reader can set and do.

use explainer::{Assignment, Kind, Millis, Percent, Seconds, SettingRules};
use serde::{Deserialize, Serialize};

explainer::choice! {
    pub enum Show {
        Shop = ("shop", "Monolith or services"),
        Calls = ("calls", "The cost of a call"),
        Pages = ("pages", "Chain and fan-out"),
        Gateway = ("gateway", "Gateway and strangler"),
        Join = ("join", "API composition"),
        Discovery = ("discovery", "Service discovery"),
        Release = ("release", "Releasing a version"),
        Bulkhead = ("bulkhead", "Bulkhead"),
        Locations = ("locations", "Routes in nginx"),
    }
}

explainer::choice! {
    pub enum Build {
        Monolith = ("monolith", "A monolith"),
        Services = ("services", "Services"),
        Coupled = ("coupled", "Services that need Accounts"),
    }
}

explainer::choice! {
    pub enum Shape {
        Chain = ("chain", "Chain"),
        FanOut = ("fan-out", "Fan-out"),
    }
}

explainer::choice! {
    pub enum Trouble {
        Failure = ("failure", "Fails"),
        Delay = ("delay", "Is slow"),
    }
}

explainer::choice! {
    pub enum Tls {
        Off = ("off", "No TLS"),
        Pass = ("pass", "Pass it through"),
        End = ("end", "Terminate"),
        Again = ("again", "Terminate, re-encrypt"),
    }
}

explainer::choice! {
    pub enum List {
        Deployed = ("deployed", "Deployed file"),
        Polled = ("polled", "Polled file"),
        Registry = ("registry", "Registry"),
    }
}

explainer::choice! {
    pub enum Strategy {
        Recreate = ("recreate", "All at once"),
        Rolling = ("rolling", "Rolling"),
        BlueGreen = ("blue-green", "Blue-green"),
        Canary = ("canary", "Canary"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// The mechanism that the picture shows.
        #[setting("show", "Mechanism")]
        show: Show = Show::Discovery,
        /// Whether the four parts of the shop run in one program or in four.
        #[setting("build", "The shop is built as")]
        build: Build = Build::Monolith,
        /// How many copies of Search the load needs. Each copy of a part takes 1 GB of memory.
        #[setting("copies", "Instances of Search", Kind::linear(1, 5))]
        copies: usize = 1,
        /// How many lookups a page needs, one after the other. Each is 1 ms of work.
        #[setting("lookups", "Lookups for a page", Kind::linear(1, 30))]
        lookups: u64 = 10,
        /// How many lookups one network call carries.
        #[setting("batch", "Lookups in one call", Kind::linear(1, 30))]
        batch: u64 = 1,
        /// The time from the phone to the gateway and back.
        #[setting("distance", "Round trip of the phone", Kind::linear(10, 300))]
        distance: Millis = 100,
        /// What a call between two programs adds, with packing and unpacking its messages.
        #[setting("network", "Round trip between services", Kind::linear(1, 20))]
        network: Millis = 2,
        /// How many services have to answer for one page.
        #[setting("services", "Services for a page", Kind::linear(1, 30))]
        services: usize = 10,
        /// Whether each service calls the next, or all are called at once.
        #[setting("shape", "The calls form a")]
        shape: Shape = Shape::Chain,
        /// Whether an unlucky call fails, or takes 1,000 ms instead of 10.
        #[setting("trouble", "An unlucky call")]
        trouble: Trouble = Trouble::Failure,
        /// The share of calls that fail or are slow, each independently of the others.
        #[setting("unlucky", "Unlucky calls", Kind::linear(0, 20))]
        unlucky: Percent = 1,
        /// The share of requests for /orders that go to the new service, not to the monolith.
        #[setting("orders", "/orders to its service", Kind::linear(0, 100))]
        orders: Percent = 0,
        /// The share of requests for /search that go to the new service, not to the monolith.
        #[setting("search", "/search to its service", Kind::linear(0, 100))]
        search: Percent = 0,
        /// What the gateway does with the users’ encrypted connections.
        #[setting("tls", "TLS at the gateway")]
        tls: Tls = Tls::Off,
        /// Where the gateway gets its list of instances. An operator edits a file 5 s after a
        /// change.
        #[setting("list", "Source of the list")]
        list: List = List::Registry,
        /// How long the registry lists an instance after its last heartbeat. Heartbeats come every
        /// 2 s.
        #[setting("lease", "Length of a lease", Kind::linear(3, 30))]
        lease: Seconds = 6,
        /// How often the gateway reads the shared file.
        #[setting("poll", "Time between polls", Kind::linear(1, 30))]
        poll: Seconds = 5,
        /// Whether the gateway tries the next instance on its list when it cannot connect.
        #[setting("retry", "Retry on another instance")]
        retries: bool = false,
        /// How version 2 replaces version 1.
        #[setting("strategy", "Kind of release")]
        strategy: Strategy = Strategy::Rolling,
        /// How long an instance keeps running after it has asked to leave the list.
        #[setting("drain", "Draining time", Kind::linear(0, 5))]
        drain: Seconds = 2,
        /// Whether version 2 starts well, but fails every request. An alert fires 4 s after its
        /// first failure.
        #[setting("bug", "Version 2 has a bug")]
        has_bug: bool = false,
        /// The share of requests that try version 2 first.
        #[setting("canary", "Share of the canary", Kind::linear(5, 50))]
        canary: Percent = 10,
        /// How many of the gateway’s 12 threads may wait for Photos. 12 means no bulkhead.
        #[setting("limit", "Most threads for Photos", Kind::linear(1, 12))]
        limit: usize = 12,
    }
}

impl SettingRules for Settings {
    fn versus() -> Vec<Assignment> {
        vec![
            Setting::List.to(List::Deployed),
            Setting::Build.to(Build::Services),
            Setting::Batch.to(10),
            Setting::Shape.to(Shape::FanOut),
            Setting::Strategy.to(Strategy::Canary),
            Setting::Limit.to(6),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        let relevant: &[Setting] = match self.show {
            Show::Shop => &[Setting::Build, Setting::Copies],
            Show::Calls => &[Setting::Lookups, Setting::Batch, Setting::Network],
            Show::Join => &[Setting::Lookups, Setting::Distance, Setting::Network],
            Show::Pages => &[Setting::Services, Setting::Shape, Setting::Trouble, Setting::Unlucky],
            Show::Gateway => &[Setting::Orders, Setting::Search, Setting::Tls],
            Show::Discovery => match self.list {
                List::Deployed => &[Setting::List, Setting::Retries],
                List::Polled => &[Setting::List, Setting::Poll, Setting::Retries],
                List::Registry => &[Setting::List, Setting::Lease, Setting::Retries],
            },
            Show::Release if self.strategy == Strategy::Canary => {
                &[Setting::Strategy, Setting::Drain, Setting::HasBug, Setting::Canary]
            }
            Show::Release => &[Setting::Strategy, Setting::Drain, Setting::HasBug],
            Show::Bulkhead => &[Setting::Limit],
            Show::Locations => &[],
        };
        setting == Setting::Show || relevant.contains(&setting)
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" => self.show == Show::Pages,
            "get" => self.show == Show::Locations,
            _ => self.can_lose_requests(),
        }
    }
}

impl Settings {
    pub fn can_lose_requests(&self) -> bool {
        matches!(self.show, Show::Shop | Show::Discovery | Show::Release | Show::Bulkhead)
    }
}

/// Instances and parts are counted from 1.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Crashes an instance, or a part of the shop.
    Crash(u32),
    Restart(u32),
    /// The network loses the next heartbeat of an instance.
    Lose(u32),
    Release,
    /// Photos stops answering.
    Hang,
    Recover,
    /// Sends a path through the `location` blocks.
    Get(String),
}

impl explainer::LinkAction for Action {}
