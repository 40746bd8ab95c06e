//! Shows the lock as Redlock would store it: a key with the holder's random value on five Redis
//! servers. This is an illustration. Who holds the lock, and until when, comes from the Raft run.

use super::Frame;
use super::lock::{self, CLIENT_COLOURS, LockPart};
use super::note::Target;
use crate::World;
use crate::lock::{Outcome, Request, queue};
use crate::trail::DWELL;
use sketch::{Em, Look, Place, Sketch, Text, Track};

const SERVERS: usize = 5;
const HIGHEST_SERVER: Em = Em(5.0);
const KEY_HEIGHT: Em = Em(2.0);

/// Three letters that stand for the random value of a request, and show no order.
pub fn random_value(token: u32) -> String {
    const SCRAMBLE: u32 = 0x9e37_79b9;
    const LETTERS: &[u8] = b"bcdghjmnpqrstvxz";
    let bytes = token.wrapping_mul(SCRAMBLE).to_be_bytes();
    bytes
        .iter()
        .take(3)
        .map(|byte| char::from(LETTERS[usize::from(*byte) % LETTERS.len()]))
        .collect()
}

pub fn draw(sketch: &mut Sketch, frame: &Frame) {
    let holder = queue(&frame.world.record.committed).first().copied();
    let tracks = [
        sketch.lines(1),
        Track::rest().at_most(HIGHEST_SERVER * sketch.em),
        Track::fixed(KEY_HEIGHT * sketch.em),
    ];
    let [title, servers, keys] = frame.layout.network.rows(sketch.space.small, tracks);
    sketch
        .label(Text::name("Five Redis servers, and the key on each").small(), Place::inside(title));
    let look = holder.map_or(Look::Plain, |holder| Look::Tinted(CLIENT_COLOURS[holder.client]));
    let value = holder.map_or("none".into(), |holder| random_value(holder.token));
    for server in 0..SERVERS {
        sketch.database(
            servers.column(server, SERVERS).inset(sketch.space.tiny).fitted(1.0),
            look,
            "",
        );
        let key = keys.column(server, SERVERS);
        sketch.label(
            Text::tag(&format!("value {value}"), look).or(&value),
            Place::at(key.middle()).within(key.w),
        );
    }
    let (words, part) = note(frame.world, holder);
    if let Some(point) = lock::draw(sketch, frame, Target::Lock(part)) {
        sketch.note(frame.layout.note, Text::note(&words), point);
    }
}

fn note(world: &World, holder: Option<Request>) -> (String, LockPart) {
    let lock = &world.record.lock;
    let write = lock.writes.iter().flatten().max_by_key(|write| write.at);
    if let Some(write) = write.filter(|write| write.at + DWELL >= world.now) {
        let words = match write.outcome {
            Outcome::Taken => "The storage takes the write.",
            Outcome::Refused => {
                "The storage has noted another value, so it refuses the late write."
            }
            Outcome::Overwrites => {
                "The old holder’s keys have expired, but its late write gets through."
            }
        };
        return (words.into(), LockPart::Storage);
    }
    let Some(Request { client, .. }) = holder else {
        return ("No server has the key, so the lock is free.".into(), LockPart::Lock);
    };
    let other = 1 - client;
    let words = match lock.sessions[other].token {
        Some(_) => format!(
            "The old keys expired, and client {} has set its own. Client {} does not know.",
            client + 1,
            other + 1
        ),
        None => format!("A majority has the value of client {}, so it holds the lock.", client + 1),
    };
    (words, LockPart::Lock)
}
