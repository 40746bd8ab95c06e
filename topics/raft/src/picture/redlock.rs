//! Shows the lock as Redlock would store it: a key with the holder's random value on five Redis
//! servers, which are drawn above the usual picture of the lock.
//!
//! This is only an illustration. Who holds the lock, and until when, comes from the Raft run.

use super::Frame;
use super::lock::{self, CLIENT_COLOURS, LockPart};
use super::note::Target;
use crate::World;
use crate::lock::{Request, WriteOutcome, holder};
use crate::recent::is_fresh;
use sketch::{Em, Look, Place, Sketch, Text, Track};

const SERVERS: usize = 5;
const MAX_SERVER_HEIGHT: Em = Em(5.0);
const KEY_HEIGHT: Em = Em(2.0);

/// Three letters that represent the random value of a request. They are a hash of its token, so
/// that they are the same in every frame, but show no order.
pub fn random_value(token: u32) -> String {
    const HASH_MULTIPLIER: u32 = 0x9e37_79b9;
    const LETTERS: &[u8] = b"bcdghjmnpqrstvxz";
    let hash = token.wrapping_mul(HASH_MULTIPLIER).to_be_bytes();
    let letter_for = |byte: &u8| char::from(LETTERS[usize::from(*byte) % LETTERS.len()]);
    hash.iter().take(3).map(letter_for).collect()
}

pub fn draw(sketch: &mut Sketch, frame: &Frame) {
    let holder = holder(&frame.world.record.committed);
    draw_servers(sketch, frame, holder);

    let (text, part) = note(frame.world, holder);
    if let Some(end_of_line) = lock::draw(sketch, frame, Target::Lock(part)) {
        sketch.note(frame.layout.note, Text::note(&text), end_of_line);
    }
}

fn draw_servers(sketch: &mut Sketch, frame: &Frame, holder: Option<Request>) {
    let tracks = [
        sketch.lines(1),
        Track::rest().at_most(MAX_SERVER_HEIGHT * sketch.em),
        Track::fixed(KEY_HEIGHT * sketch.em),
    ];
    let [title_row, servers, keys] = frame.layout.network.rows(sketch.space.small, tracks);
    let title = Text::name("Five Redis servers, and the key on each").small();
    sketch.label(title, Place::inside(title_row));

    let look = holder.map_or(Look::Plain, |holder| Look::Tinted(CLIENT_COLOURS[holder.client]));
    let value = holder.map_or("none".into(), |holder| random_value(holder.token));
    for server in 0..SERVERS {
        let disk = servers.column(server, SERVERS).inset(sketch.space.tiny).fitted(1.0);
        sketch.database(disk, look, "");
        let key = keys.column(server, SERVERS);
        let tag = Text::tag(&format!("value {value}"), look).or(&value);
        sketch.label(tag, Place::at(key.middle()).within(key.w));
    }
}

/// The sentence that says what is happening, and the part that it is about.
fn note(world: &World, holder: Option<Request>) -> (String, LockPart) {
    let lock = &world.record.lock;
    if let Some((_, write)) = lock.latest_write()
        && is_fresh(write.at, world.now)
    {
        let text = match write.outcome {
            WriteOutcome::Taken => "The storage takes the write.",
            WriteOutcome::Refused => {
                "The storage has noted another value, so it refuses the late write."
            }
            WriteOutcome::Overwrites => {
                "The old holder’s keys have expired, but its late write gets through."
            }
        };
        return (text.into(), LockPart::Storage);
    }

    let Some(Request { client, .. }) = holder else {
        return ("No server has the key, so the lock is free.".into(), LockPart::Lock);
    };
    let number = client + 1;
    let other_client = 1 - client;
    let text = if lock.sessions[other_client].token.is_some() {
        let former = other_client + 1;
        format!(
            "The old keys expired, and client {number} has set its own. Client {former} does not \
             know."
        )
    } else {
        format!("A majority has the value of client {number}, so it holds the lock.")
    };
    (text, LockPart::Lock)
}
