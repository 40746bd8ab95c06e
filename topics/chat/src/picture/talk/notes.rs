//! Chooses the sentence above the picture of a conversation. A fault on a screen matters most, then
//! a device that is offline or waits, and then the fate of the latest message.

use crate::model::{Cursor, Mark, MessageId, Order};
use crate::world::server_name;
use crate::world::talk::{Client, Place, Talk, stamp_time};
use explainer::words::{count, seconds};

/// A sentence, and the device that it is about.
pub struct Note {
    pub client: usize,
    pub text: String,
}

/// Says one kind of fact about a device, if it applies, in words that follow the device's name.
type Remark = fn(&Talk, &Client) -> Option<String>;

/// From the most to the least important.
const FAULTS: [Remark; 4] =
    [lacks_messages, shows_duplicate, shows_early_answer, disagrees_on_order];
/// From the most to the least important.
const DELAYS: [Remark; 3] = [while_offline, while_detached, awaits_ack];

/// Reports the crash or restart that the reader has just caused, if a device is offline. The note
/// would otherwise stay on that device, and the action would go unmentioned.
pub fn server_change(talk: &Talk) -> Option<String> {
    let Some(Place::Server(server)) = talk.acted_on else { return None };
    if talk.clients.iter().all(|client| client.has_signal) {
        return None;
    }
    let has_crashed = talk.servers[server].crashed.is_some();
    Some(server_name(server) + if has_crashed { " has crashed." } else { " runs again." })
}

/// A note about a screen that is wrong.
pub fn fault(talk: &Talk) -> Option<Note> {
    FAULTS.into_iter().find_map(|remark| about_any_device(talk, remark))
}

/// A note about the most notable activity. The device of the reader's last action comes first.
pub fn activity(talk: &Talk) -> Option<Note> {
    if let Some(Place::Client(client)) = talk.acted_on
        && let Some(note) = DELAYS.into_iter().find_map(|remark| about_device(talk, client, remark))
    {
        return Some(note);
    }
    if let Some(note) = DELAYS.into_iter().find_map(|remark| about_any_device(talk, remark)) {
        return Some(note);
    }
    if let Some(client) = (0..talk.clients.len()).find(|client| talk.is_catching_up(*client)) {
        let text = format!("{} asks for everything after its cursor.", talk.clients[client].name);
        return Some(Note { client, text });
    }
    latest_message(talk)
}

/// A note about the latest fetch, or else about how far the latest message has come.
pub fn latest_message(talk: &Talk) -> Option<Note> {
    if let Some(fetch) = talk.last_fetch
        && fetch.messages > 0
    {
        let name = talk.clients[fetch.client].name;
        let text = format!("{name} has fetched {} from the log.", count(fetch.messages, "message"));
        return Some(Note { client: fetch.client, text });
    }

    let id = talk.messages.len().checked_sub(1)? as MessageId;
    let message = talk.message(id);
    let client = talk.clients.iter().position(|client| client.user == message.user)?;
    let sender = &talk.clients[client];

    let was_deduplicated = message.tries > 1 && talk.recognised.contains(&id);
    if !was_deduplicated && talk.settings.order_in_use() == Order::Clock {
        return Some(Note {
            client, text: "Each phone sorts by the servers’ timestamps.".into()
        });
    }
    if sender.device.copies(id) == 0 {
        return None;
    }

    let status = if was_deduplicated {
        &format!("took {} attempts, and is stored once", message.tries)
    } else {
        match talk.mark(sender, id) {
            Mark::Waiting | Mark::Sent => "is sent: a server has accepted it",
            Mark::Delivered if !talk.settings.has_log() => "is passed on through open connections",
            Mark::Delivered => "is delivered: every recipient has it",
            Mark::Read => "is read: every recipient has seen it",
        }
    };
    Some(Note { client, text: format!("{} {status}.", talk.quoted(id)) })
}

fn about_device(talk: &Talk, index: usize, remark: Remark) -> Option<Note> {
    let client = talk.clients.get(index)?;
    let words = remark(talk, client)?;
    Some(Note { client: index, text: format!("{} {words}", client.name) })
}

/// A note about the first device to which the remark applies.
fn about_any_device(talk: &Talk, remark: Remark) -> Option<Note> {
    // Device 0, the usual sender, comes last, because a fault shows best on a recipient's screen.
    let mut order = (1..talk.clients.len()).chain([0]);
    order.find_map(|index| about_device(talk, index, remark))
}

fn lacks_messages(talk: &Talk, client: &Client) -> Option<String> {
    let what = match client.missing[..] {
        [] => return None,
        [message] => talk.quoted(message),
        _ => count(client.missing.len(), "message"),
    };

    // A server with a slow clock can give a message a timestamp that the cursor has already passed.
    let is_behind_cursor = |message: &MessageId| {
        let Cursor::Stamp(cursor) = client.device.cursor() else { return false };
        talk.log.entries().iter().any(|entry| entry.message == *message && entry.stamp < cursor)
    };
    if client.missing.iter().all(is_behind_cursor) {
        Some(format!("lacks {what}, sorted in before the cursor."))
    } else {
        Some(format!("lacks {what}, and does not know it."))
    }
}

fn shows_duplicate(talk: &Talk, client: &Client) -> Option<String> {
    let message = talk.shown_twice(client)?;
    Some(format!("shows {} twice.", talk.quoted(message)))
}

fn shows_early_answer(talk: &Talk, client: &Client) -> Option<String> {
    let (answer, question) = talk.early_answer(client)?;
    Some(format!("shows the answer {} above {}.", talk.quoted(answer), talk.quoted(question)))
}

fn disagrees_on_order(talk: &Talk, client: &Client) -> Option<String> {
    let (upper, lower, other_device) = talk.disagreement(client)?;
    let upper = talk.quoted(upper);
    let lower = talk.quoted(lower);
    Some(format!("has {upper} first, but {other_device} has {lower} first."))
}

fn while_offline(talk: &Talk, client: &Client) -> Option<String> {
    if client.has_signal {
        return None;
    }
    if let Some(message) = client.device.outbox().first() {
        return Some(format!("is offline, and has no ack for {}.", talk.quoted(*message)));
    }
    Some(match client.device.cursor() {
        Cursor::Number(number) if talk.settings.has_log() => {
            format!("is offline. Its cursor stays at {number}.")
        }
        Cursor::Stamp(stamp) if stamp > 0 && talk.settings.has_log() => {
            format!("is offline. Its cursor stays at {}.", seconds(stamp_time(stamp)))
        }
        _ => "is offline.".into(),
    })
}

fn while_detached(talk: &Talk, client: &Client) -> Option<String> {
    if client.is_attached {
        return None;
    }
    let server = client.server + 1;
    if talk.servers[client.server].crashed.is_some() {
        Some(format!("has lost server {server}, which is still on the ring."))
    } else {
        Some(format!("connects to server {server}."))
    }
}

fn awaits_ack(talk: &Talk, client: &Client) -> Option<String> {
    let message = client.device.outbox().first()?;
    Some(format!("keeps {} until its ack comes.", talk.quoted(*message)))
}
