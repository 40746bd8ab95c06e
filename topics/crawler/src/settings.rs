//! The settings and actions that the reader controls. `show` chooses one of six pictures, and most
//! other settings matter for only one of them.

use crate::model::web::Host;
use explainer::{Assignment, Kind, Measure, Seconds, SettingRules};
use serde::{Deserialize, Serialize};

pub const MOST_WORKERS: u32 = 5;

explainer::choice! {
    pub enum Show {
        Web = ("web", "The crawl"),
        Robots = ("robots", "robots.txt"),
        Addresses = ("addresses", "Spellings of a URL"),
        Copies = ("copies", "Near-duplicates"),
        Revisits = ("revisits", "Recrawling"),
        Workers = ("workers", "Several workers"),
    }
}

explainer::choice! {
    pub enum Queues {
        One = ("one", "One queue"),
        Hosts = ("hosts", "A queue for each host"),
    }
}

explainer::choice! {
    pub enum Memory {
        None = ("none", "None"),
        Exact = ("exact", "All URLs"),
        Bloom = ("bloom", "A Bloom filter"),
    }
}

explainer::choice! {
    pub enum Order {
        Oldest = ("oldest", "Oldest first"),
        Links = ("links", "Most links first"),
    }
}

explainer::choice! {
    pub enum Rules {
        Absent = ("absent", "Absent"),
        Obeyed = ("obeyed", "Obeyed"),
        Ignored = ("ignored", "Ignored"),
    }
}

explainer::choice! {
    pub enum Agent {
        Ours = ("ourbot", "OurBot"),
        Photo = ("photobot", "PhotoBot"),
        Google = ("googlebot", "Googlebot"),
        Bing = ("bingbot", "Bingbot"),
        Gpt = ("gptbot", "GPTBot"),
    }
}

impl Agent {
    pub fn product_name(self) -> &'static str {
        ["OurBot", "PhotoBot", "Googlebot", "Bingbot", "GPTBot"][self as usize]
    }
}

explainer::choice! {
    pub enum Fingerprint {
        Hash = ("hash", "Ordinary hash"),
        SimHash = ("simhash", "SimHash"),
    }
}

explainer::choice! {
    pub enum Revisit {
        Equal = ("equal", "Equal visits"),
        Changes = ("changes", "By changes"),
    }
}

explainer::choice! {
    pub enum Split {
        Address = ("address", "By URL"),
        Host = ("host", "By host"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Whether all URLs wait together, or each host has a queue and a timer.
        #[setting("frontier", "Frontier")]
        queues: Queues = Queues::Hosts,
        /// How long a host is left alone after each response, in seconds.
        #[setting("pause", "Crawl delay", Kind::linear(0, 4))]
        pause: Seconds = 2,
        /// How many URLs of one host are accepted. 0 is no limit.
        #[setting("budget", "Crawl budget (0: no limit)", Kind::linear(0, 40))]
        budget: u32 = 0,
        /// How many pages can be fetched at once. A fetch takes a second.
        #[setting("fetchers", "Fetchers", Kind::linear(1, 12))]
        fetchers: usize = 6,
        /// How the crawler remembers the URLs that it has found.
        #[setting("seen", "Seen set")]
        memory: Memory = Memory::Exact,
        /// The size of the Bloom filter. Each URL sets two bits.
        #[setting("bits", "Bits in the filter", Kind::linear(16, 256).measuring(Measure::Bits))]
        bits: u32 = 40,
        /// Which waiting URL is fetched next.
        #[setting("order", "Order of fetching")]
        order: Order = Order::Oldest,
        /// Whether the web has a calendar, each of whose pages links to three new ones.
        #[setting("trap", "Endless calendar")]
        has_trap: bool = false,
        /// The shop’s robots.txt disallows its cart.
        #[setting("rules", "The shop’s robots.txt")]
        rules: Rules = Rules::Absent,
        /// Whether each URL gets one spelling before it reaches the seen set.
        #[setting("normalise", "Normalise URLs")]
        normalises: bool = true,
        /// The name by which the crawler finds its group in robots.txt.
        #[setting("agent", "The crawler’s name")]
        agent: Agent = Agent::Ours,
        /// How a text is turned into 64 bits.
        #[setting("fingerprint", "Fingerprint")]
        fingerprint: Fingerprint = Fingerprint::SimHash,
        /// How many words of the copy differ from the original.
        #[setting("changed", "Changed words", Kind::linear(0, 200))]
        changed: usize = 1,
        /// The length of both pages.
        #[setting("words", "Words on a page", Kind::linear(3, 200))]
        words: usize = 200,
        /// Whether all pages get the same number of visits, or more the more often they change.
        #[setting("revisit", "Revisit policy")]
        revisit: Revisit = Revisit::Equal,
        /// How many visits the three pages get together.
        #[setting("visits", "Visits in a month", Kind::linear(15, 60).measuring(Measure::PerMonth))]
        visits: u32 = 15,
        /// What is hashed to find a page’s place on the ring.
        #[setting("split", "Partitioning")]
        split: Split = Split::Host,
        /// How many machines share the crawl at first.
        #[setting("workers", "Workers", Kind::linear(1, MOST_WORKERS as i64))]
        workers: u32 = 3,
        /// Which part of the crawler the picture shows.
        #[setting("show", "Picture")]
        show: Show = Show::Web,
    }
}

impl Settings {
    pub fn hosts(&self) -> &'static [Host] {
        if self.has_trap { &Host::ALL } else { &Host::ALL[..Host::Calendar as usize] }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] =
        &[Setting::Order, Setting::HasTrap, Setting::Rules, Setting::Words];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Queues.to(Queues::One)]
    }

    fn matters(&self, setting: Setting) -> bool {
        let is_web = self.show == Show::Web;
        match setting {
            Setting::Show => true,
            Setting::Pause => is_web && self.queues == Queues::Hosts,
            Setting::Bits => is_web && self.memory == Memory::Bloom,
            Setting::Normalises => is_web || self.show == Show::Addresses,
            Setting::Agent => self.show == Show::Robots,
            Setting::Fingerprint | Setting::Changed | Setting::Words => self.show == Show::Copies,
            Setting::Revisit | Setting::Visits => self.show == Show::Revisits,
            Setting::Split | Setting::Workers => self.show == Show::Workers,
            _ => is_web,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" => matches!(self.show, Show::Copies | Show::Revisits | Show::Workers),
            "groups" => self.show == Show::Robots,
            "try" => matches!(self.show, Show::Robots | Show::Addresses),
            _ => true,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Hands the crawler a link to a page, counted from 1.
    Submit(u32),
    /// A host asks the crawler to wait.
    Slow(Host),
    /// Empties a host's queue, and accepts no more of its URLs.
    Limit(Host),
    /// Judges or normalises a URL.
    Try(String),
    /// A worker joins the ring.
    Join,
    /// The newest worker leaves.
    Leave,
    /// Starts anew, with other random numbers.
    Again,
}

impl explainer::LinkAction for Action {}
