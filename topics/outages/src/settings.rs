//! The incident, and the cures that the reader can try. The defaults replay each incident without a
//! cure.

use explainer::{Assignment, Kind, SettingRules};

explainer::choice! {
    pub enum Incident {
        Twilio = ("twilio", "Twilio 2013: repeated charges"),
        Ebs = ("ebs", "Amazon EBS 2011: thread exhaustion"),
        DynamoDb = ("dynamodb", "DynamoDB 2015: a retry storm"),
        Slack = ("slack", "Slack 2022: a cold cache"),
        GitHub = ("github", "GitHub 2018: a network partition"),
        Netflix = ("netflix", "Netflix 2012: a failed region"),
    }
}

explainer::choice! {
    pub enum FirstCall {
        Bank = ("bank", "The bank"),
        Balances = ("balances", "The balances"),
    }
}

explainer::choice! {
    pub enum Promote {
        Anywhere = ("anywhere", "In any region"),
        SameRegion = ("same-region", "Only in the same region"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which outage is replayed.
        #[setting("incident", "Outage")]
        incident: Incident = Incident::Slack,
        /// Twilio: which part billing calls first. If that call fails, it does not make the other.
        #[setting("first", "Billing calls first")]
        first: FirstCall = FirstCall::Bank,
        /// Twilio and DynamoDB: how often a failed request is retried.
        #[setting("retries", "Retries", Kind::linear(0, 5))]
        retries: u32 = 3,
        /// Twilio and DynamoDB: whether a retry waits a random time first, up to 100 ms, then 200
        /// ms, and so on.
        #[setting("backoff", "Retry backoff")]
        backoff: bool = false,
        /// EBS: how many requests the control service can hold at once.
        #[setting("threads", "Threads of control", Kind::linear(20, 240))]
        threads: u32 = 60,
        /// EBS: how long the control service waits for a zone.
        #[setting("timeout", "Timeout of control", Kind::log(50, 30_000).with_unit("ms"))]
        timeout_ms: u32 = 30_000,
        /// EBS: how many threads may wait for one zone. Further calls to it fail at once. 0 means
        /// no limit.
        #[setting("bulkhead", "Bulkhead: threads for one zone", Kind::linear(0, 60))]
        bulkhead: u32 = 0,
        /// EBS: whether all calls to the stuck zone fail at once from 7 s on.
        #[setting("switch-off", "Switch zone-a off")]
        switches_off: bool = false,
        /// DynamoDB: for how long no new request is sent, from 9 s on.
        #[setting("pause", "Pause of requests", Kind::linear(0, 5).with_unit("s"))]
        pause_seconds: u32 = 0,
        /// DynamoDB: the machines of the metadata service. Each handles 200 requests a second.
        #[setting("metadata", "Metadata machines", Kind::linear(1, 4))]
        metadata_machines: u32 = 1,
        /// Slack: how many of the four cache machines lose their keys.
        #[setting("emptied", "Emptied cache machines", Kind::linear(0, 4))]
        emptied: u32 = 3,
        /// Slack: the share of the requests that the throttle lets in, from 7 s to 17 s.
        #[setting("admit", "The throttle lets in", Kind::linear(0, 100).with_unit("%"))]
        admit_percent: u32 = 100,
        /// Slack: how many web servers there are.
        #[setting("web", "Web servers", Kind::linear(1, 6))]
        web_servers: u32 = 1,
        /// Slack: whether a miss reads only what is missing, which is a quarter of the work.
        #[setting("lean", "Read only what is missing")]
        has_lean_query: bool = false,
        /// Slack: how many copies of the database answer reads besides the primary.
        #[setting("replicas", "Replicas that answer reads", Kind::linear(0, 2))]
        replicas: u32 = 0,
        /// GitHub: where a replica may replace the primary.
        #[setting("promote", "A replica may take over")]
        promote: Promote = Promote::Anywhere,
        /// GitHub: whether a write is confirmed only once the replica has it.
        #[setting("sync", "Synchronous replication")]
        is_synchronous: bool = false,
        /// GitHub: how many requests the app can hold at once.
        #[setting("app-threads", "Threads of the app", Kind::linear(8, 32))]
        app_threads: u32 = 8,
        /// Netflix: how many regions share the viewers and the eight servers.
        #[setting("regions", "Regions", Kind::linear(1, 2))]
        regions: u32 = 1,
        /// Netflix: how many more servers run in each region from the start.
        #[setting("spare", "Standby servers in each region", Kind::linear(0, 4))]
        spare: u32 = 0,
        /// Netflix: whether the west orders more servers when it is busy. They take 8 s to start.
        #[setting("autoscale", "Autoscaling")]
        autoscales: bool = false,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Backoff,
        Setting::Bulkhead,
        Setting::SwitchesOff,
        Setting::MetadataMachines,
        Setting::WebServers,
        Setting::HasLeanQuery,
        Setting::Replicas,
        Setting::AppThreads,
        Setting::Autoscales,
    ];

    /// A cure for each incident.
    fn versus() -> Vec<Assignment> {
        vec![
            Setting::AdmitPercent.to(20),
            Setting::First.to(FirstCall::Balances),
            Setting::TimeoutMs.to(500),
            Setting::PauseSeconds.to(4),
            Setting::Promote.to(Promote::SameRegion),
            Setting::Regions.to(2),
            Setting::Spare.to(3),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        let of_incident: &[Setting] = match self.incident {
            Incident::Twilio => &[Setting::First, Setting::Retries, Setting::Backoff],
            Incident::Ebs => {
                &[Setting::Threads, Setting::TimeoutMs, Setting::Bulkhead, Setting::SwitchesOff]
            }
            Incident::DynamoDb => &[
                Setting::Retries,
                Setting::Backoff,
                Setting::PauseSeconds,
                Setting::MetadataMachines,
            ],
            Incident::Slack => &[
                Setting::Emptied,
                Setting::AdmitPercent,
                Setting::WebServers,
                Setting::HasLeanQuery,
                Setting::Replicas,
            ],
            Incident::GitHub => &[Setting::Promote, Setting::IsSynchronous, Setting::AppThreads],
            Incident::Netflix if self.regions == 1 => &[Setting::Regions, Setting::Spare],
            Incident::Netflix => &[Setting::Regions, Setting::Spare, Setting::Autoscales],
        };
        setting == Setting::Incident || of_incident.contains(&setting)
    }
}
