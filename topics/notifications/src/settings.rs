//! The settings and actions that the reader controls. An *offer* is a marketing message, a
//! *campaign* sends one to each of many users, and user A is the one whose phone is in the picture.

use crate::model::Channel;
use explainer::{Assignment, Kind, Measure, Percent, Seconds, SettingRules};
use serde::{Deserialize, Serialize};
use traffic_control::retrying::backoff::Backoff;

pub const MOST_WORKERS: u32 = 16;
/// A campaign that its throttle would hold for longer than this is refused, because its run is slow
/// to compute.
const MAX_CAMPAIGN_SECONDS: u64 = 5 * 3_600;

explainer::choice! {
    pub enum Wait {
        None = ("none", "None"),
        Exponential = ("exponential", "Exponential"),
        Jitter = ("equal", "Exponential, with jitter"),
    }
}

explainer::choice! {
    pub enum Consent {
        Queued = ("queued", "When an offer is queued"),
        Sent = ("sent", "Again before it is sent"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// How many users a campaign reaches by push. User A is in the middle of the list.
        #[setting("push", "Campaign by push", Kind::linear(0, 20_000_000))]
        push: u32 = 10_000_000,
        /// How many users a campaign reaches by SMS.
        #[setting("sms", "Campaign by SMS", Kind::linear(0, 200_000))]
        sms: u32 = 0,
        /// How many users a campaign reaches by email.
        #[setting("mail", "Campaign by email", Kind::linear(0, 2_000_000))]
        mail: u32 = 0,
        /// The channel that carries login codes.
        #[setting("codes", "Login codes go by")]
        codes: Channel = Channel::Push,
        /// Whether a login code passes everything else in its queue.
        #[setting("priority", "Login codes have priority")]
        has_priority: bool = false,
        /// The share of a provider’s limit that offers and likes may use. 0: there is no throttle.
        #[setting("pace", "Throttle", Kind::linear(0, 100))]
        pace: Percent = 0,
        /// How many workers each channel has. A worker sends one batch at a time.
        #[setting("workers", "Workers", Kind::linear(1, MOST_WORKERS as i64))]
        workers: u32 = 2,
        /// How long a worker waits for the provider’s response, in seconds. After 10 s it times
        /// out.
        #[setting("call", "Time of a call", Kind::linear(1, 8))]
        call: Seconds = 2,
        /// Autoscaling aims at one worker for this many waiting batches, up to 16 workers. 0: no
        /// autoscaling.
        #[setting(
            "scale",
            "Batches for each worker",
            Kind::linear(0, 200).measuring(Measure::Ratio)
        )]
        scale: u32 = 0,
        /// The share of calls that time out. Half of them never reach the provider; of the others,
        /// only the response is lost.
        #[setting("timeouts", "Calls that time out", Kind::linear(0, 50))]
        timeouts: Percent = 0,
        /// How many more times a batch is tried after an error or a timeout. A refusal for the
        /// limit does not count.
        #[setting("retries", "Retries", Kind::linear(0, 6))]
        retries: u32 = 3,
        /// Exponential backoff waits 10 s, then 20 s, and so on. Jitter shortens each wait by up to
        /// a half.
        #[setting("backoff", "Wait before a retry")]
        wait: Wait = Wait::Exponential,
        /// Whether the app hides a push whose id it has seen before. SMS and email do not pass
        /// through the app.
        #[setting("dedup", "The app drops duplicates")]
        drops_duplicates: bool = false,
        /// When the service looks up whether a user still wants offers.
        #[setting("consent", "Opt-outs are checked")]
        consent: Consent = Consent::Queued,
        /// How many notifications about likes a user gets in any minute. 0: there is no cap.
        #[setting("cap", "Frequency cap", Kind::linear(0, 6))]
        cap: u32 = 0,
        /// Whether likes beyond the cap are collected into one notification. Otherwise they are
        /// dropped.
        #[setting("digest", "Digest")]
        has_digest: bool = false,
        /// The share of push tokens whose app has been uninstalled.
        #[setting("dead", "Dead tokens", Kind::linear(0, 80))]
        dead: Percent = 0,
        /// Whether a token is deleted once the provider has called it dead.
        #[setting("prune", "Dead tokens are deleted")]
        prunes: bool = false,
        /// The share of sent messages that never arrive, because a phone stays off or a filter
        /// takes them. An assumption.
        #[setting("unreachable", "Messages that never arrive", Kind::linear(0, 80))]
        unreachable: Percent = 10,
        /// The share of delivered messages that users open. An assumption.
        #[setting("opens", "Messages that are opened", Kind::linear(0, 100))]
        opens: Percent = 5,
    }
}

impl Settings {
    pub fn audience(&self, channel: Channel) -> u32 {
        match channel {
            Channel::Push => self.push,
            Channel::Sms => self.sms,
            Channel::Mail => self.mail,
        }
    }

    pub fn uses(&self, channel: Channel) -> bool {
        self.audience(channel) > 0 || self.codes == channel
    }

    pub fn has_campaign(&self) -> bool {
        Channel::EACH.into_iter().any(|channel| self.audience(channel) > 0)
    }

    pub fn is_pacer_too_slow(&self) -> bool {
        // The campaign's duration on a channel, or `None` if there is no throttle.
        let seconds = |channel: Channel| {
            (u64::from(self.audience(channel) / channel.limit()) * 100).checked_div(self.pace.0)
        };
        Channel::EACH.into_iter().filter_map(seconds).any(|seconds| seconds > MAX_CAMPAIGN_SECONDS)
    }

    pub fn backoff(&self) -> Backoff {
        match self.wait {
            Wait::None => Backoff::None,
            Wait::Exponential => Backoff::Exponential,
            Wait::Jitter => Backoff::EqualJitter,
        }
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Sms,
        Setting::Mail,
        Setting::Call,
        Setting::Scale,
        Setting::Retries,
        Setting::Wait,
        Setting::DropsDuplicates,
        Setting::Consent,
        Setting::Cap,
        Setting::HasDigest,
        Setting::Dead,
        Setting::Prunes,
        Setting::Unreachable,
        Setting::Opens,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::HasPriority.to(true), Setting::Pace.to(80)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Wait => self.retries > 0,
            Setting::DropsDuplicates => self.retries > 0 && self.uses(Channel::Push),
            Setting::Cap => self.uses(Channel::Push),
            Setting::HasDigest => self.cap > 0 && self.uses(Channel::Push),
            Setting::Dead => self.push > 0,
            Setting::Prunes => self.push > 0 && self.dead.0 > 0,
            Setting::Consent | Setting::Unreachable | Setting::Opens => self.has_campaign(),
            _ => true,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let too_slow =
            "At this pace a campaign would take more than five hours, so it cannot be started.";
        if self.is_pacer_too_slow() { vec![(Setting::Pace, too_slow.into())] } else { Vec::new() }
    }

    fn has_use_for(&self, name: &str) -> bool {
        match name {
            "seed" => self.timeouts.0 > 0 || self.wait == Wait::Jitter,
            "funnel" | "backlog" => self.has_campaign(),
            _ => true,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Queues an offer for every user of the campaign.
    Campaign,
    /// User A asks for a login code.
    Code,
    /// This many people like a post of user A, one every two seconds.
    Likes(u32),
    /// User A wants no more offers.
    OptOut,
    OptIn,
    /// The provider that carries login codes is down for this many seconds.
    Outage(u32),
    /// The provider sends the next message for user A, but its response is lost.
    LoseAnswer,
}

impl explainer::LinkAction for Action {}
