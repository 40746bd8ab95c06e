//! The numbers that are shown beside the picture (readouts), and the invariants that a run checks.
//!
//! A readout has a key, a value, and the words that follow the value. Each invariant has a key, its
//! wording while it holds, and its wording once it is violated.

use crate::model::{Mark, MessageId};
use crate::picture::plan::ESTIMATE;
use crate::settings::Show;
use crate::world::channel::Channel;
use crate::world::presence::Presence;
use crate::world::talk::{Message, Talk, USERS};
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
            Stage::Talk(talk) => talk_readouts(talk),
            Stage::Channel(channel) => channel_readouts(channel),
            Stage::Presence(presence) => presence_readouts(presence),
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

fn talk_readouts(talk: &Talk) -> Vec<Readout> {
    let message_ids = 0..talk.messages.len() as MessageId;
    let mut missing = 0;
    let mut duplicates = 0;
    for client in &talk.clients {
        missing += client.missing.len();
        for message in message_ids.clone() {
            duplicates += client.device.copies(message).saturating_sub(1);
        }
    }

    let delivery_time = |message: &Message| Some(message.first_shown? - message.written);
    let ack_time = |message: &Message| Some(message.acked? - message.written);
    let last = talk.messages.last();

    let phone_a = talk.clients.first();
    let last_by_a = message_ids.clone().rfind(|message| talk.message(*message).user == 0);
    let mark = phone_a.zip(last_by_a).map(|(phone, message)| talk.mark(phone, message));

    let screen_b = talk.clients.get(1).map(|phone| phone.device.screen()).unwrap_or_default();
    let top = screen_b.first().map(|bubble| {
        let author = USERS[talk.message(bubble.message).user];
        (f64::from(bubble.message + 1), format!("{author}’s message"))
    });

    vec![
        Readout::count("missing", missing, "messages are missing on a device"),
        Readout::count("twice", duplicates, "duplicates are on the screens"),
        Readout::count("stored", talk.log.entries().len(), "messages are in the log"),
        Readout::ms("delivery", last.and_then(delivery_time), "from writing to a recipient"),
        Readout::ms("ack", last.and_then(ack_time), "from writing to the ack"),
        Readout::ms("longest-delivery", talk.messages.iter().filter_map(delivery_time).max(), ""),
        Readout::ms("longest-ack", talk.messages.iter().filter_map(ack_time).max(), ""),
        Readout::count("shown", screen_b.len(), "messages are on B’s phone"),
        Readout::count(
            "fetched",
            talk.last_fetch.map_or(0, |fetch| fetch.messages),
            "messages were fetched",
        ),
        Readout::count("moved", talk.moved_users, "users have changed their server"),
        Readout::count(
            "tries",
            last.map_or(0, |message| message.tries as usize),
            "attempts for the last message",
        ),
        Readout::word(
            "mark",
            mark.map(|mark| (f64::from(mark as u8), mark_name(mark).into())),
            "is what A sees",
        ),
        Readout::word("top", top, "is at the top of B’s phone"),
    ]
}

fn channel_readouts(channel: &Channel) -> Vec<Readout> {
    let waiting = channel.servers.iter().map(|server| server.backlog.waiting()).max().unwrap_or(0);
    let writes = channel.settings.fanout.writes(channel.settings.readers);
    vec![
        Readout::seconds("longest", channel.longest, "is the longest wait for a comment"),
        Readout::count("writes", writes as usize, "writes for each comment"),
        Readout::count("waiting", waiting as usize, "comments wait in the longest queue"),
        Readout::count("posted", channel.posted.len(), "comments were posted"),
    ]
}

fn presence_readouts(presence: &Presence) -> Vec<Readout> {
    vec![
        Readout::count("updates", presence.updates(), "updates have gone to friends"),
        Readout::count("changes", presence.status_changes.len(), "changes of B’s status"),
        Readout::seconds("noticed", presence.noticed_after, "until B counted as offline"),
    ]
}
