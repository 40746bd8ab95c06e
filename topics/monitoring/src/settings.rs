//! What the reader can set and do.

use explainer::{Assignment, Kind, Measure, SettingRules};
use serde::{Deserialize, Serialize};

pub const COUNTER_SECONDS: u32 = 120;
pub const BOUND_SETTINGS: [Setting; 4] =
    [Setting::FirstBound, Setting::SecondBound, Setting::ThirdBound, Setting::LastBound];

explainer::choice! {
    pub enum Show {
        Levels = ("levels", "Host, tier and business"),
        Counter = ("counter", "A counter"),
        Times = ("times", "Mean and p99"),
        Hosts = ("hosts", "The p99 of two hosts"),
        Buckets = ("buckets", "A histogram"),
        Sketch = ("sketch", "A DDSketch"),
        Labels = ("labels", "Labels and series"),
        Alerts = ("alerts", "Alert rules"),
        Budget = ("budget", "The error budget"),
        Trace = ("trace", "A trace"),
        Signals = ("signals", "Metric, trace and log"),
        Sampling = ("sampling", "Trace sampling"),
    }
}

explainer::choice! {
    pub enum Trouble {
        Backup = ("backup", "A backup runs"),
        Host = ("host", "Host 3 fails"),
        Button = ("button", "No Buy button"),
    }
}

explainer::choice! {
    pub enum Rules {
        Threshold = ("threshold", "Threshold"),
        Wait = ("wait", "Also with a wait"),
        Burn = ("burn", "Also burn rate"),
    }
}

explainer::choice! {
    pub enum Culprit {
        Shop = ("shop", "Shop"),
        Cart = ("cart", "Cart"),
        Database = ("database", "Database"),
        Payment = ("payment", "Payment"),
        Bank = ("bank", "Bank"),
    }
}

explainer::choice! {
    pub enum Sampling {
        Head = ("head", "At the start (head)"),
        Tail = ("tail", "At the end (tail)"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which part of monitoring the picture shows.
        #[setting("show", "Show")]
        show: Show = Show::Buckets,
        /// What happens to the shop after 18 minutes.
        #[setting("trouble", "What happens")]
        trouble: Trouble = Trouble::Host,
        /// The time between two readings of the counter.
        #[setting("scrape", "Scrape interval", Kind::linear(5, 60).with_unit("s"))]
        scrape_seconds: u32 = 15,
        /// How far a query looks back. A sample exactly on the left edge is left out.
        #[setting("window", "Window", Kind::linear(10, 120).with_unit("s"))]
        window_seconds: u32 = 60,
        /// How many requests the counter counts in a minute.
        #[setting(
            "traffic",
            "Requests a minute",
            Kind::linear(1, 300).measuring(Measure::PerMinute)
        )]
        per_minute: u32 = 120,
        /// The second at which the window ends.
        #[setting("query", "Time of the query", Kind::linear(60, 120).with_unit("s"))]
        query_second: u32 = 120,
        /// By how much a DDSketch may miss a percentile.
        #[setting("accuracy", "Allowed error", Kind::linear(1, 25).with_unit("%"))]
        error_percent: u32 = 10,
        /// The service in which slow requests lose their time.
        #[setting("culprit", "Slow service")]
        culprit: Culprit = Culprit::Database,
        /// When it is decided whether a trace is kept. At the end, all slow traces are kept too.
        #[setting("sampling", "Sampling")]
        sampling: Sampling = Sampling::Head,
        /// The chance that a trace is kept, whatever happens in it.
        #[setting("keep", "Sampling rate", Kind::linear(0, 100).with_unit("%"))]
        keep_percent: u32 = 10,
        /// How many of the 200 requests are slow.
        #[setting("slow", "Slow requests", Kind::linear(0, 40))]
        slow: u32 = 5,
        /// About how long a slow request takes.
        #[setting("tail", "Latency of a slow request", Kind::linear(550, 3000).with_unit("ms"))]
        slow_ms: u32 = 560,
        /// The upper limit of a bucket. Boundaries may pass each other.
        #[setting("wall1", "First boundary", Kind::linear(50, 1000).with_unit("ms"))]
        first_bound: u32 = 100,
        /// The upper limit of a second bucket.
        #[setting("wall2", "Second boundary", Kind::linear(50, 1000).with_unit("ms"))]
        second_bound: u32 = 250,
        /// The upper limit of a third bucket.
        #[setting("wall3", "Third boundary", Kind::linear(50, 1000).with_unit("ms"))]
        third_bound: u32 = 500,
        /// The upper limit of a fourth bucket.
        #[setting("wall4", "Last boundary", Kind::linear(50, 1000).with_unit("ms"))]
        last_bound: u32 = 1000,
        /// How many values the label “user” has. With 1, the metric has no such label.
        #[setting("users", "Users in a label", Kind::linear(1, 100))]
        users: usize = 1,
        /// How many values the label “host” has.
        #[setting("hosts", "Hosts", Kind::linear(1, 5))]
        hosts: usize = 3,
        /// How many values the label “page” has.
        #[setting("pages", "Pages", Kind::linear(1, 4))]
        pages: usize = 4,
        /// Whether the metric is a histogram of five buckets, or else a counter.
        #[setting("bucketed", "Metric is a histogram")]
        is_bucketed: bool = false,
        /// The threshold rules fire if more than this many in 1,000 requests failed in the last 5
        /// minutes.
        #[setting(
            "threshold",
            "Threshold, failures in 1,000",
            Kind::linear(1, 100).measuring(Measure::PerThousand)
        )]
        threshold: u32 = 10,
        /// How long the threshold must be exceeded without a break before the second rule fires.
        #[setting("wait", "Wait", Kind::linear(0, 30).with_unit("min"))]
        wait_minutes: u32 = 10,
        /// Which rules watch the incidents. Numbers and checks are about the last one.
        #[setting("rules", "Alert rules")]
        rules: Rules = Rules::Burn,
        /// How many in 1,000 requests fail during the fault. The budget allows one.
        #[setting(
            "failing",
            "Failures in 1,000",
            Kind::linear(1, 60).measuring(Measure::PerThousand)
        )]
        failing: u32 = 30,
        /// How many in 1,000 requests fail during the two minutes of the second blip.
        #[setting(
            "blip",
            "Second blip, failures in 1,000",
            Kind::linear(10, 1000).measuring(Measure::PerThousand)
        )]
        blip: u32 = 70,
    }
}

impl Settings {
    pub fn upper_bounds(&self) -> [u32; 4] {
        [self.first_bound, self.second_bound, self.third_bound, self.last_bound]
    }

    pub fn has_requests(&self) -> bool {
        !matches!(
            self.show,
            Show::Levels | Show::Counter | Show::Labels | Show::Alerts | Show::Budget
        )
    }

    /// The series of one page on one host. A histogram has one for each bound, the open bucket, the
    /// sum and the count.
    pub fn series_per_cell(&self) -> usize {
        self.users * if self.is_bucketed { BOUND_SETTINGS.len() + 3 } else { 1 }
    }

    pub fn series(&self) -> usize {
        self.pages * self.hosts * self.series_per_cell()
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] =
        &[Setting::FirstBound, Setting::SecondBound, Setting::ThirdBound, Setting::QuerySecond];

    fn versus() -> Vec<Assignment> {
        vec![
            Setting::LastBound.to(620),
            Setting::Sampling.to(Sampling::Tail),
            Setting::Threshold.to(5),
            Setting::ScrapeSeconds.to(30),
            Setting::Users.to(20),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Trouble => self.show == Show::Levels,
            Setting::ScrapeSeconds
            | Setting::WindowSeconds
            | Setting::PerMinute
            | Setting::QuerySecond => self.show == Show::Counter,
            Setting::ErrorPercent => self.show == Show::Sketch,
            Setting::Culprit => matches!(self.show, Show::Trace | Show::Signals),
            Setting::Sampling | Setting::KeepPercent => self.show == Show::Sampling,
            Setting::Slow | Setting::SlowMs => self.has_requests(),
            Setting::Users | Setting::Hosts | Setting::Pages | Setting::IsBucketed => {
                self.show == Show::Labels
            }
            Setting::Threshold | Setting::Rules | Setting::Blip => self.show == Show::Alerts,
            Setting::WaitMinutes => self.show == Show::Alerts && self.rules != Rules::Threshold,
            Setting::Failing => self.show == Show::Budget,
            _ => !BOUND_SETTINGS.contains(&setting) || self.show == Show::Buckets,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "p99" => matches!(self.show, Show::Times | Show::Buckets | Show::Sketch),
            "alert" => self.show == Show::Budget,
            "window" => self.show == Show::Counter,
            "tier" | "business" => self.show == Show::Levels,
            _ => self.has_requests() || self.show == Show::Levels,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Restarts the counter’s host at this second, or takes that restart back.
    Restart(u32),
    /// Makes one more request slow.
    Slow,
    /// Plays once more, with other random requests.
    Again,
}

impl explainer::LinkAction for Action {}
