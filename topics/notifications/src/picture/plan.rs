//! The design overview: the requirements, a rough estimate of the load, and a block diagram of the
//! service. The `blueprint` crate draws it. This file also has the links to related explainers.

use super::short;
use crate::model::Channel;
use crate::settings::Settings;
use crate::world::{Component, Lane, World};
use blueprint::{Block, Brief, Estimate, Heap, Look, Map, Plan, Sign, icons};
use draw::scene::Token;
use explainer::settings::Choice;
use sim::{Micros, SECOND};

const BRIEF: Brief = Brief {
    does: &["Get messages by push, SMS and email", "Ask for a login code", "Opt out of offers"],
    promises: &[
        (icons::crowd, "A campaign reaches 10 million users"),
        (icons::stopwatch, "A login code arrives within 30 s"),
        (icons::shield, "Nothing is lost; duplicates are rare"),
    ],
    leaves_out: &["Templates and translations", "Choosing the users of a campaign"],
};

pub const ESTIMATE: Estimate = Estimate {
    sheet: include_str!("../estimate.txt"),
    results: include_str!("../estimate.results"),
    heaps: [
        Heap {
            line: "campaign",
            words: "to send",
            icon: icons::envelope,
            each: (500_000.0, "each envelope is half a million"),
        },
        Heap {
            line: "rounded",
            words: "until the last one is out",
            icon: icons::stopwatch,
            each: (60.0, "each clock is a minute"),
        },
    ],
    rule: "The provider takes 600,000 a minute",
};

/// The explainer of queues, with a burst that represents the campaign.
pub fn queue_link(settings: &Settings) -> String {
    let priority = if settings.has_priority { "&urgent=20" } else { "" };
    format!("#/queues?rate=2&arrivals=steady&service=constant{priority}&do=2s:burst(20)&t=2")
}

pub fn retries_link(settings: &Settings) -> String {
    format!("#/retries?retries={}&backoff={}", settings.retries, settings.wait.word())
}

/// The explainer of the algorithm by which this provider limits its senders.
pub fn limit_link(channel: Channel) -> String {
    let algorithm = match channel {
        Channel::Push => "first-request",
        Channel::Sms => "leaky-queue",
        Channel::Mail => "token-bucket",
    };
    format!("#/rate-limiting?algorithm={algorithm}")
}

/// The explainer of the limiter that is the frequency cap.
pub fn cap_link(settings: &Settings) -> String {
    format!("#/rate-limiting?algorithm=sliding-log&limit={}&window=60", settings.cap)
}

pub fn plan(world: &World, at: Micros) -> Plan {
    let mut map = Map::default();
    let senders = map.add(Block::new(Sign::Server, "Senders", "logins, offers"));
    let opt_outs = if world.has_opted_out { "A opted out" } else { "opt-outs" };
    let contacts = map.add(Block::new(Sign::Database, "Contacts", opt_outs));
    map.join(senders, contacts, 0.0);

    let providers: Vec<_> =
        world.lanes().map(|lane| add_lane(&mut map, world, lane, at, contacts)).collect();
    let sent = short(world.total(|tally| tally.sent)) + " sent";
    let phones = map.add(Block {
        subject: Some(Component::Phone.subject()),
        ..Block::new(Sign::Phone, "Phones", &sent)
    });
    for (provider, rate) in providers {
        map.join(provider, phones, rate);
    }
    Plan { brief: &BRIEF, estimate: &ESTIMATE, map }
}

/// Adds the blocks for a lane's queue, workers and provider, fed by the block `source`. Returns the
/// index of the provider's block, and the messages a second that flow on from it.
fn add_lane(map: &mut Map, world: &World, lane: &Lane, at: Micros, source: usize) -> (usize, f64) {
    let channel = lane.channel;
    let settings = &world.settings;
    let calls = || lane.calls.iter().flatten();
    let in_flight = lane.messages_in(calls().map(|call| call.job));
    let rate = in_flight as f64 * SECOND as f64 / settings.call.micros() as f64;

    let queue = map.add(Block {
        look: Look::Tinted(Token::Blue),
        door: Some(queue_link(settings)),
        subject: Some(Component::Queue(channel).subject()),
        ..Block::new(
            Sign::Queue,
            &format!("{} queue", channel.label()),
            &(short(lane.messages_in(lane.waiting())) + " wait"),
        )
    });

    let workers = map.add(Block {
        door: Some(retries_link(settings)),
        subject: Some(Component::Workers(channel).subject()),
        ..Block::new(Sign::Workers, "Workers", &format!("{} busy", calls().count()))
    });
    let provider = map.add(Block {
        look: if lane.is_down(at) { Look::Down } else { Look::Plain },
        door: Some(limit_link(channel)),
        subject: Some(Component::Provider(channel).subject()),
        ..Block::new(Sign::Cloud, "Provider", &(short(channel.limit().into()) + "/s"))
    });

    map.join(source, queue, 0.0);
    map.join(queue, workers, rate);
    map.join(workers, provider, rate);
    (provider, if lane.is_down(at) { 0.0 } else { rate })
}
