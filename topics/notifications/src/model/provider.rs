//! The limits of the providers, and the pacer that keeps a sender below them.

use super::NANOS_PER_MICRO;
use sim::{Micros, SECOND};
use traffic_control::limiting::{Algorithm, Decision, Limiter, Rule};

/// Twilio keeps a message in its queue for at most ten hours.
const SMS_QUEUE_SECONDS: u64 = 36_000;
/// The burst that the mail provider tolerates, in seconds of its limit.
const MAIL_BURST_SECONDS: u64 = 10;

explainer::choice! {
    pub enum Channel {
        Push = ("push", "Push"),
        Sms = ("sms", "SMS"),
        Mail = ("mail", "Email"),
    }
}

impl Channel {
    pub const EACH: [Channel; 3] = [Channel::Push, Channel::Sms, Channel::Mail];

    /// The provider's limit in messages a second: FCM's default quota, a short code at Twilio, and
    /// an assumed account at a mail provider.
    pub fn limit(self) -> u32 {
        match self {
            Channel::Push => 10_000,
            Channel::Sms => 100,
            Channel::Mail => 1_000,
        }
    }

    /// The channel's name within a sentence.
    pub fn noun(self) -> &'static str {
        match self {
            Channel::Push => "push",
            Channel::Sms => "SMS",
            Channel::Mail => "email",
        }
    }

    /// How the provider enforces its limit: push has a quota for each minute, SMS has a long queue
    /// that drains at the limit, and email has a token bucket.
    fn rule(self) -> Rule {
        let limit = u64::from(self.limit());
        match self {
            Channel::Push => Rule {
                window: 60 * SECOND * NANOS_PER_MICRO,
                ..rule(Algorithm::WindowFromFirst, 60 * limit, 0)
            },
            Channel::Sms => rule(Algorithm::LeakyQueue, limit, SMS_QUEUE_SECONDS * limit),
            Channel::Mail => rule(Algorithm::TokenBucket, limit, MAIL_BURST_SECONDS * limit),
        }
    }
}

fn rule(algorithm: Algorithm, per_second: u64, burst: u64) -> Rule {
    Rule {
        algorithm,
        limit: per_second,
        window: SECOND * NANOS_PER_MICRO,
        burst,
        counts_refused: false,
    }
}

/// What a provider does with the messages of one call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// All are accepted, and leave the provider after this delay.
    Accepted(Micros),
    /// None is accepted. The provider has room again after this delay.
    Throttled(Micros),
}

/// An outside service that delivers the messages of one channel, such as FCM or Twilio.
#[derive(Clone, Debug, Hash)]
pub struct Provider {
    channel: Channel,
    limiter: Limiter,
}

impl Provider {
    pub fn new(channel: Channel) -> Provider {
        Provider { channel, limiter: Limiter::default() }
    }

    pub fn admit(&mut self, now: Micros, messages: u32) -> Admission {
        match self.limiter.decide(self.channel.rule(), now * NANOS_PER_MICRO, messages.into()) {
            Decision::Pass(delay) => Admission::Accepted(delay / NANOS_PER_MICRO),
            Decision::Refuse(wait) => Admission::Throttled(wait.div_ceil(NANOS_PER_MICRO)),
            Decision::Never => Admission::Throttled(sim::time::MAX),
        }
    }

    /// How many messages the provider would accept now.
    pub fn room(&self, now: Micros) -> u32 {
        self.limiter.remaining(self.channel.rule(), now * NANOS_PER_MICRO) as u32
    }

    /// How many messages the provider accepts at once after a long pause.
    pub fn capacity(&self) -> u32 {
        let rule = self.channel.rule();
        if rule.is_bucket() { rule.burst as u32 } else { rule.limit as u32 }
    }
}

/// A token bucket in front of the workers, which lets bulk messages use only a share of the
/// provider's limit.
#[derive(Clone, Debug, Hash)]
pub struct Pacer {
    rule: Rule,
    limiter: Limiter,
}

impl Pacer {
    pub fn new(channel: Channel, percent: u64) -> Pacer {
        let limit = u64::from(channel.limit());
        let per_second = (limit * percent / 100).max(1);
        Pacer { rule: rule(Algorithm::TokenBucket, per_second, limit), limiter: Limiter::default() }
    }

    /// Takes tokens for the messages, or says how long they have to wait.
    pub fn take(&mut self, now: Micros, messages: u32) -> Result<(), Micros> {
        match self.limiter.decide(self.rule, now * NANOS_PER_MICRO, messages.into()) {
            Decision::Pass(_) => Ok(()),
            Decision::Refuse(wait) => Err(wait.div_ceil(NANOS_PER_MICRO)),
            Decision::Never => Err(sim::time::MAX),
        }
    }

    /// How full the bucket is, from 0 to 1.
    pub fn level(&self, now: Micros) -> f64 {
        self.limiter.remaining(self.rule, now * NANOS_PER_MICRO) / self.rule.burst as f64
    }
}
