//! The numbers that are shown beside the picture (readouts), and the invariants that a run checks.

use crate::picture::plan::ESTIMATE;
use crate::world::{Content, Flaw, World};
use explainer::{Check, Ranked, Readout, Readouts};
use sim::SECOND;

explainer::checks! {
    pub enum Invariant {
        Prompt = (
            "prompt",
            "No login code takes longer than 30 s",
            "A login code took longer than 30 s",
        ),
        Once = ("once", "Nobody sees a message twice", "Somebody saw a message twice"),
        Wanted = (
            "wanted",
            "No offer is sent after an opt-out",
            "An offer was sent after an opt-out",
        ),
        Kept = (
            "kept",
            "No message is given up before it is sent",
            "A message was given up before it was sent",
        ),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("longest-wait", "slowest login code"),
        Ranked::lower_is_better("took", "campaign duration"),
        Ranked::lower_is_better("lost", "total lost messages"),
        Ranked::lower_is_better("twice", "duplicates"),
        Ranked::lower_is_better("abandoned", "abandoned sends"),
        Ranked::lower_is_better("refused", "throttled sends"),
        Ranked::lower_is_better("dead", "sends to dead tokens"),
        Ranked::neutral("delivered", "messages delivered"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let messages = |key, messages: u64, label| Readout::count(key, messages as usize, label);
        let wait =
            self.code.and_then(|code| Some((code.arrived? - code.asked) as f64 / SECOND as f64));
        let took = self.campaign.and_then(|campaign| {
            Some((campaign.ended? - campaign.began) as f64 / (60 * SECOND) as f64)
        });
        let lane = self.lane(self.settings.codes);
        let funnel = funnel(self);
        let in_our_queues = self.lanes().map(|lane| lane.messages_in(lane.waiting())).sum();
        let at_providers =
            self.lanes().map(|lane| lane.messages_in(lane.at_provider.iter().copied())).sum();
        vec![
            Readout::number("wait", wait, 0, "s", "until the login code arrived"),
            messages("sent", funnel.sent, "messages were sent"),
            Readout::number("took", took, 1, "min", "for the whole campaign"),
            messages("twice", shown_duplicates(self), "duplicates were shown"),
            messages("lost", self.total(|tally| tally.lost), "messages were lost"),
            messages("refused", self.total(|tally| tally.throttled), "refusals because of a limit"),
            messages("waiting", in_our_queues, "messages wait in our queues"),
            messages("held", at_providers, "messages wait at a provider"),
            messages("abandoned", self.total(|tally| tally.given_up), "messages were given up"),
            messages("dead", self.total(|tally| tally.dead), "messages went to dead tokens"),
            messages("delivered", funnel.delivered, "messages were delivered"),
            messages("opened", funnel.opened, "messages were opened"),
            Readout::count("shown", self.shown_notifications(), "notifications on A’s phone"),
            Readout::count(
                "workers",
                lane.workers as usize,
                &format!("workers for {}", lane.channel.noun()),
            ),
            ESTIMATE.readout("average", "average", "on average, by the estimate"),
            Readout {
                value: ESTIMATE.result("drain").map(|(exact, _)| exact),
                ..ESTIMATE.readout("drain", "rounded", "for a campaign, by the estimate")
            },
            Readout::number("longest-wait", longest_wait(self), 0, "s", ""),
        ]
    }

    fn checks(&self) -> Vec<Check> {
        let claims: &[_] = if self.settings.has_campaign() {
            &[Invariant::Prompt, Invariant::Kept, Invariant::Once, Invariant::Wanted]
        } else {
            &[Invariant::Prompt, Invariant::Kept, Invariant::Once]
        };
        self.violations.check_each(claims)
    }
}

/// The longest time that a login code took to arrive, in seconds.
fn longest_wait(world: &World) -> Option<f64> {
    let originals = world
        .notifications
        .iter()
        .filter(|notification| !matches!(notification.flaw, Some(Flaw::Duplicate | Flaw::Hidden)));
    let longest = originals
        .filter(|notification| notification.content == Content::Code)
        .map(|notification| notification.took)
        .max()?;
    Some(longest as f64 / SECOND as f64)
}

/// How far the messages have come. The last two stages follow from assumed shares.
pub struct Funnel {
    pub queued: u64,
    pub sent: u64,
    pub delivered: u64,
    pub opened: u64,
}

pub fn funnel(world: &World) -> Funnel {
    let sent = world.total(|tally| tally.sent);
    let delivered = sent - sent * world.settings.unreachable.0 / 100;
    Funnel {
        queued: world.total(|tally| tally.queued),
        sent,
        delivered,
        opened: delivered * world.settings.opens.0 / 100,
    }
}

/// How many duplicates users have seen, which leaves out those that the app hides.
pub fn shown_duplicates(world: &World) -> u64 {
    world
        .lanes()
        .filter(|lane| !world.hides_duplicates(lane.channel))
        .map(|lane| lane.tally.duplicates)
        .sum()
}
