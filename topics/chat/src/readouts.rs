//! The readouts and checks.

use crate::model::{Mark, MessageId};
use crate::picture::plan::ESTIMATE;
use crate::settings::Show;
use crate::world::channel::Channel;
use crate::world::presence::Presence;
use crate::world::talk::{Client, Talk, USERS};
use crate::world::{Stage, World};
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Prompt = (
            "prompt",
            "Every reader has each comment within 2 s",
            "A comment took more than 2 s to reach a reader",
        ),
        Steady = (
            "steady",
            "B is never shown as offline for a gap of less than 2 s",
            "B was shown as offline for a gap of less than 2 s",
        ),
        Fresh = (
            "fresh",
            "B is not shown as online after 5 s without a signal",
            "B was still shown as online after 5 s without a signal",
        ),
        Complete = (
            "complete",
            "No connected device is left without a sent message",
            "A connected device was left without a sent message",
        ),
        Once = ("once", "No device shows a message twice", "A device showed a message twice"),
        SameOrder = (
            "order",
            "All devices show messages in the same order",
            "Two devices showed messages in different orders",
        ),
        Causal = (
            "causal",
            "No answer stands above the message that it answers",
            "An answer stood above the message that it answers",
        ),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("stored", "messages stored"),
        Ranked::lower_is_better("missing", "silently missed"),
        Ranked::lower_is_better("longest-delivery", "longest delivery time"),
        Ranked::lower_is_better("twice", "duplicates"),
        Ranked::lower_is_better("longest-ack", "longest ack time"),
        Ranked::neutral("shown", "messages on B’s phone"),
        Ranked::neutral("moved", "users moved"),
        Ranked::lower_is_better("longest", "longest wait"),
        Ranked::lower_is_better("writes", "writes per comment"),
        Ranked::neutral("posted", "comments posted"),
        Ranked::lower_is_better("updates", "presence updates"),
        Ranked::neutral("changes", "status changes"),
        Ranked::lower_is_better("noticed", "time to show offline"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let mut readouts = match &self.stage {
            Stage::Talk(talk) => of_talk(talk),
            Stage::Channel(channel) => of_channel(channel),
            Stage::Presence(presence) => of_presence(presence),
        };
        readouts.extend(
            ["messages", "online", "servers", "history", "heartbeats"]
                .map(|name| ESTIMATE.readout(name, name, "")),
        );
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        self.journal().violations.check_each(match self.settings.show {
            Show::Talk => {
                &[Invariant::Complete, Invariant::Once, Invariant::SameOrder, Invariant::Causal]
            }
            Show::Channel => &[Invariant::Prompt],
            Show::Presence => &[Invariant::Steady, Invariant::Fresh],
        })
    }
}

pub fn mark_name(mark: Mark) -> &'static str {
    match mark {
        Mark::Waiting => "waiting",
        Mark::Sent => "sent",
        Mark::Delivered => "delivered",
        Mark::Read => "read",
    }
}

fn of_talk(talk: &Talk) -> Vec<Readout> {
    let over_devices = |count: &dyn Fn(&Client) -> usize| talk.clients.iter().map(count).sum();
    let all = 0..talk.messages.len() as MessageId;
    let extra = |client: &Client| {
        all.clone().map(|message| client.device.copies(message).saturating_sub(1)).sum()
    };
    let last = talk.messages.last();
    let a = talk.clients.first();
    let b = talk.clients.get(1);
    let own = all.clone().rfind(|message| talk.message(*message).user == 0);
    let mark = a.zip(own).map(|(a, message)| talk.mark(a, message));
    let top = b.and_then(|b| b.device.screen().first()).map(|bubble| bubble.message);
    vec![
        Readout::count(
            "missing",
            over_devices(&|client| client.missing.len()),
            "messages are missing on a device",
        ),
        Readout::count("twice", over_devices(&extra), "duplicates are on the screens"),
        Readout::count("stored", talk.log.entries().len(), "messages are in the log"),
        Readout::ms(
            "delivery",
            last.and_then(|it| Some(it.first_shown? - it.written)),
            "from writing to a recipient",
        ),
        Readout::ms(
            "ack",
            last.and_then(|it| Some(it.acked? - it.written)),
            "from writing to the ack",
        ),
        Readout::ms(
            "longest-delivery",
            talk.messages.iter().filter_map(|it| Some(it.first_shown? - it.written)).max(),
            "",
        ),
        Readout::ms(
            "longest-ack",
            talk.messages.iter().filter_map(|it| Some(it.acked? - it.written)).max(),
            "",
        ),
        Readout::count(
            "shown",
            b.map_or(0, |b| b.device.screen().len()),
            "messages are on B’s phone",
        ),
        Readout::count(
            "fetched",
            talk.last_fetch.map_or(0, |(_, fetched)| fetched),
            "messages were fetched",
        ),
        Readout::count("moved", talk.moved_users, "users have changed their server"),
        Readout::count(
            "tries",
            last.map_or(0, |it| it.tries as usize),
            "attempts for the last message",
        ),
        Readout::word(
            "mark",
            mark.map(|mark| (f64::from(mark as u8), mark_name(mark).into())),
            "is what A sees",
        ),
        Readout::word(
            "top",
            top.map(|it| {
                (f64::from(it + 1), format!("{}’s message", USERS[talk.message(it).user]))
            }),
            "is at the top of B’s phone",
        ),
    ]
}

fn of_channel(channel: &Channel) -> Vec<Readout> {
    let waiting = channel.servers.iter().map(|server| server.backlog.waiting()).max().unwrap_or(0);
    let writes = channel.settings.fanout.writes(channel.settings.readers);
    vec![
        Readout::seconds("longest", channel.longest, "is the longest wait for a comment"),
        Readout::count("writes", writes as usize, "writes for each comment"),
        Readout::count("waiting", waiting as usize, "comments wait in the longest queue"),
        Readout::count("posted", channel.posted.len(), "comments were posted"),
    ]
}

fn of_presence(presence: &Presence) -> Vec<Readout> {
    vec![
        Readout::count("updates", presence.updates(), "updates have gone to friends"),
        Readout::count("changes", presence.status_changes.len(), "changes of B’s status"),
        Readout::seconds("noticed", presence.noticed_after, "until B counted as offline"),
    ]
}
