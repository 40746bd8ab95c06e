//! The settings: the number of users, and the assumptions of the sheet.

use explainer::{Assignment, Kind, Measure, Percent, SettingRules};

pub const MOST_USERS: u32 = 100_000_000;

explainer::choice! {
    /// How the system gets new parts during a run.
    pub enum Growth {
        Automatic = ("auto", "Added when they are needed"),
        Manual = ("manual", "Added only by you"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// How many people use the site each day.
        #[setting(
            "users",
            "Daily users",
            Kind::log(1, MOST_USERS as i64).measuring(Measure::DailyCount)
        )]
        users: u32 = 1_000_000,
        /// Whether new parts, such as a cache, are added automatically as the number of users
        /// grows. If you add them yourself, you see which part is overloaded first.
        #[setting("growth", "New parts during the run")]
        growth: Growth = Growth::Automatic,
        /// How many requests one user sends to the web servers in a day.
        #[setting(
            "requests",
            "Requests per user and day",
            Kind::log(1, 10_000).measuring(Measure::DailyCount)
        )]
        requests_per_user: u32 = 100,
        /// The traffic in the busiest hour, as a multiple of the day’s average traffic.
        #[setting("peak", "Peak factor", Kind::linear(1, 20).with_unit("×"))]
        peak_factor: u32 = 3,
        /// How many requests one web server answers in a second, not counting slow jobs such as
        /// resizing a photo.
        #[setting("web", "Capacity of a web server", Kind::log(10, 50_000).with_unit("/s"))]
        web_capacity: u32 = 100,
        /// How many queries a web server needs to answer one request.
        #[setting("reads", "Database reads per request", Kind::log(1, 200))]
        reads_per_request: u32 = 20,
        /// The percentage of requests that change a row in the database.
        #[setting("writes", "Requests that write", Kind::linear(1, 100))]
        write_share: Percent = 10,
        /// How many reads one database machine answers in a second.
        #[setting(
            "read-limit",
            "Read capacity of a database machine",
            Kind::log(100, 500_000).with_unit("/s")
        )]
        read_capacity: u32 = 5_000,
        /// How many writes one database machine commits in a second.
        #[setting(
            "write-limit",
            "Write capacity of a database machine",
            Kind::log(100, 100_000).with_unit("/s")
        )]
        write_capacity: u32 = 2_000,
        /// The largest number of read replicas that you will run for one primary database. If the
        /// reads need more, the system gets a cache.
        #[setting("replicas", "Most replicas per database", Kind::linear(1, 15))]
        max_replicas: u32 = 5,
        /// The percentage of reads that the cache answers without asking the database.
        #[setting("hits", "Cache hit ratio", Kind::linear(0, 99))]
        hit_ratio: Percent = 95,
        /// How many kilobytes the database stores for one user.
        #[setting("data", "Data per user", Kind::log(1, 100_000).with_unit(" kB"))]
        data_per_user_kb: u32 = 500,
        /// How many terabytes of data one database machine holds.
        #[setting("disk", "Disk of a database machine", Kind::log(1, 100).with_unit(" TB"))]
        disk_tb: u32 = 4,
        /// How many kilobytes of pictures, scripts and styles a browser downloads for each request.
        #[setting("files", "Static files per request", Kind::log(1, 10_000).with_unit(" kB"))]
        files_per_request_kb: u32 = 50,
        /// How many gigabits a second the data centre can send to users. If static files need more,
        /// the system gets a CDN.
        #[setting(
            "uplink",
            "Internet bandwidth of the site",
            Kind::log(1, 400).with_unit(" Gbit/s")
        )]
        uplink_gbit: u32 = 1,
        /// How many days a web server runs until it crashes or is replaced. If more than one server
        /// a day restarts, sessions move to a shared store.
        #[setting(
            "uptime",
            "Time between restarts of a web server",
            Kind::log(2, 1_000).with_unit(" days")
        )]
        uptime_days: u32 = 40,
        /// The percentage of requests that start a job such as resizing a photo. A machine finishes
        /// four such jobs a second.
        #[setting("jobs", "Requests that start a slow job", Kind::linear(0, 100))]
        slow_job_share: Percent = 1,
        /// How many extra machines you accept for slow jobs in the busiest hour, although they are
        /// idle at average traffic. If more are needed, the jobs go into a queue.
        #[setting("idle", "Idle machines that you accept", Kind::log(1, 1_000))]
        max_idle_machines: u32 = 10,
        /// The percentage of users who live an ocean away from the first data centre.
        #[setting("far", "Users on another continent", Kind::linear(0, 50))]
        far_user_share: Percent = 30,
        /// If more than this many users live on another continent, they get a data centre of their
        /// own.
        #[setting("far-limit", "Threshold for a second data centre", Kind::log(1_000, 50_000_000))]
        max_far_users: u32 = 1_000_000,
        /// How many features, such as accounts or messages, can each get a database of their own.
        /// If more databases are needed, the data is sharded by key.
        #[setting("functions", "Features with separate data", Kind::linear(2, 20))]
        separable_features: u32 = 4,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::PeakFactor,
        Setting::WebCapacity,
        Setting::ReadsPerRequest,
        Setting::ReadCapacity,
        Setting::WriteCapacity,
        Setting::MaxReplicas,
        Setting::HitRatio,
        Setting::DataPerUserKb,
        Setting::DiskTb,
        Setting::FilesPerRequestKb,
        Setting::UplinkGbit,
        Setting::UptimeDays,
        Setting::SlowJobShare,
        Setting::MaxIdleMachines,
        Setting::FarUserShare,
        Setting::MaxFarUsers,
        Setting::SeparableFeatures,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::WriteShare.to(80)]
    }
}

impl Settings {
    pub fn adds_parts(&self) -> bool {
        self.growth == Growth::Automatic
    }
}
