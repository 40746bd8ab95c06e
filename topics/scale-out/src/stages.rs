//! The stages by which the system grows. Each adds a component, once a load in the sheet (see
//! `crate::sheet`) exceeds its limit.

use crate::sheet::Estimate;
use explainer::map::Component;

pub struct Stage {
    pub adds: Component,
    /// The stage's name in actions and in the lines of the sheet: `cache_need`, `has_cache`.
    pub key: &'static str,
    /// What the system gets, worded for use in a sentence.
    pub name: &'static str,
    /// The limit that was reached. `{line}` is the value of a line of the sheet.
    reason: &'static str,
}

const fn stage(
    adds: Component,
    key: &'static str,
    name: &'static str,
    reason: &'static str,
) -> Stage {
    Stage { adds, key, name, reason }
}

/// In the order in which the default assumptions need them. Other assumptions may give another
/// order.
pub static STAGES: [Stage; 10] = [
    stage(
        Component::Database,
        "database",
        "a separate database server",
        "At {requests} requests a second, web server and database together need {database_need} \
         of one machine.",
    ),
    stage(
        Component::Balancer,
        "balancer",
        "a load balancer",
        "At the peak, {requests} requests a second need {balancer_need} of a web server, so \
         several share the work, plus a spare.",
    ),
    stage(
        Component::Replicas,
        "replicas",
        "read replicas",
        "The database gets {reads} reads a second, and one machine answers {read_limit}. Replicas \
         share the reads.",
    ),
    stage(
        Component::Cache,
        "cache",
        "a cache",
        "There are {reads} reads a second, and even with {most_replicas} replicas the database \
         answers only {group_limit}. The cache takes {hit_ratio} of the reads.",
    ),
    stage(
        Component::Cdn,
        "cdn",
        "a CDN",
        "Pictures and scripts need {traffic}, and the data centre can send {uplink}. Servers near \
         the users now deliver them.",
    ),
    stage(
        Component::Sessions,
        "sessions",
        "a shared session store",
        "Each web server restarts every {uptime}. With {web_servers} of them, some users would be \
         logged out every day.",
    ),
    stage(
        Component::Queue,
        "queue",
        "a queue and workers",
        "Jobs such as resizing photos need over {idle_limit} extra machines just for the peak. In \
         a queue, they can wait for a quiet hour.",
    ),
    stage(
        Component::SecondSite,
        "site",
        "a second data centre",
        "Now {far_users} users live an ocean away. Above {far_limit}, a data centre near them is \
         worth its cost.",
    ),
    stage(
        Component::Functions,
        "functions",
        "a database for each feature",
        "{bottleneck} So the database is split by function.",
    ),
    stage(
        Component::Shards,
        "shards",
        "shards",
        "{bottleneck} Only {features} features can be separated, so rows are sharded by key.",
    ),
];

impl Stage {
    /// The stage that brings a component. `None`: the component is there from the start.
    pub fn of(component: Component) -> Option<&'static Stage> {
        let component = if component == Component::Workers { Component::Queue } else { component };
        STAGES.iter().find(|stage| stage.adds == component)
    }

    /// The load on the limit that forces this stage. Above 1, the stage is needed.
    pub fn load_ratio(&self, estimate: &Estimate) -> f64 {
        estimate.value(&format!("{}_need", self.key))
    }

    pub fn is_needed(&self, estimate: &Estimate) -> bool {
        // A load exactly at its limit still fits, however the last bit is rounded.
        self.load_ratio(estimate) > 1.0 + 1e-9
    }

    /// The largest number of users that does not need this stage. Every need is proportional to the
    /// users.
    pub fn threshold(&self, estimate: &Estimate) -> f64 {
        estimate.value("users") / self.load_ratio(estimate)
    }

    /// Why the stage is needed, with the sheet's numbers filled in.
    pub fn reason(&self, estimate: &Estimate) -> String {
        let is_limiting = |line: &str| estimate.value(line) >= estimate.value("functions_need");
        let bottleneck = if is_limiting("by_writes") {
            "There are {writes} writes a second, and one machine commits {write_limit}."
        } else if is_limiting("by_data") {
            "The data has {stored}, and one machine holds {disk}."
        } else {
            "The cache misses {misses} reads a second; a database answers {group_limit}."
        };
        estimate.fill_template(&self.reason.replace("{bottleneck}", bottleneck))
    }
}
