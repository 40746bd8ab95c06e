//! The one sentence about what a picture shows now.

use super::console::Console;
use super::{Lab, Stage};
use crate::model::persistence::{Crash, PAGES};
use crate::model::protocol::{NOT_A_FLOAT, Reply, printable};
use crate::model::thread::{PIPELINE_COMMANDS, Progress};
use crate::settings::{Show, SlowJob};
use explainer::words::{count, milliseconds, milliseconds_number, number};

impl Lab {
    pub fn note(&self) -> String {
        match &self.stage {
            Stage::Console(console) => console_note(console, self.settings.show),
            Stage::Thread(trace) => self.thread_note(trace[self.tick as usize]),
            Stage::Pipeline => self.pipeline_note(),
            Stage::Crash(writes) => match writes.crash {
                None => format!("Redis has acknowledged {}.", count(writes.confirmed, "write")),
                Some(crash) => format!(
                    "{}. Of {}, the restart brings back {}.",
                    if crash == Crash::Power { "The power failed" } else { "Only Redis crashed" },
                    count(writes.confirmed, "acknowledged write"),
                    writes.in_memory
                ),
            },
            Stage::Snapshot(fork, _) => match fork.copies() {
                0 => format!("Redis and its child share all {PAGES} pages."),
                copies => format!(
                    "{} copied {}. Memory in use: {PAGES} + {copies} = {} pages.",
                    count(fork.writes.iter().sum::<u32>(), "write"),
                    count(copies, "page"),
                    PAGES as usize + copies
                ),
            },
            Stage::Eviction { refused: 1.., .. } => {
                "The write is refused: OOM, out of memory.".into()
            }
            Stage::Eviction { memory, .. } => match memory.idler_than_victim() {
                Some(0) => "The evicted key was the idlest of all.".into(),
                Some(idler) => {
                    format!(
                        "Redis evicts the idlest key it has seen, and misses {}.",
                        count(idler, "idler key")
                    )
                }
                None if memory.sample.is_empty() => {
                    format!("The memory is full, with {} keys.", memory.idle.len())
                }
                None => format!("Redis looks at {}.", count(memory.sample.len(), "random key")),
            },
            Stage::Lock(locking) => locking.note.clone(),
        }
    }

    fn thread_note(&self, now: Progress) -> String {
        if self.settings.job == SlowJob::Absent || now.job_time == 0 {
            let micros = self.settings.request_time;
            return format!(
                "A request arrives every 10\u{a0}µs. The thread needs {micros}\u{a0}µs for each."
            );
        }
        let job_time = milliseconds(now.job_time.into());
        let longest_wait = milliseconds(now.longest_wait.into());
        format!("The slow command ran for {job_time}. The longest wait is {longest_wait}.")
    }

    fn pipeline_note(&self) -> String {
        if self.tick == 0 {
            return format!("{PIPELINE_COMMANDS} commands are ready. A round trip takes 1 ms.");
        }
        let time = self.pipeline_time();
        let mut finished = self.trips();
        finished.retain(|trip| trip.returns <= time);

        let commands = count(finished.iter().map(|trip| trip.commands).sum::<u32>(), "command");
        let ms = milliseconds_number(time.into());
        let trips = count(finished.len(), "round trip");
        format!("{commands} answered in {ms} ms, with {trips}.")
    }
}

/// The result of a search in the skip list, or its latest step, or else the number of players.
fn board_note(console: &Console, command: &str) -> String {
    if let Some(place) = console.place() {
        let remark = match command {
            "zrank" => " The reply counts\u{a0}from\u{a0}0.",
            "zrevrank" => " The reply counts from the right, and from 0.",
            _ => "",
        };
        let hops = count(console.jumps().count(), "hop");
        return format!("Place {} from the left, in {hops}.{remark}", number(place));
    }
    match console.probes.last() {
        Some(probe) if probe.is_taken => {
            format!("This link spans {}.", count(probe.to - probe.from, "place"))
        }
        Some(_) => "This link leads too far: go down.".into(),
        None => {
            let players = console.sorted_set().map_or(0, |set| set.list.count());
            format!("{}, in the order of their scores.", count(players, "player"))
        }
    }
}

fn console_note(console: &Console, chosen: Show) -> String {
    let server = &console.server;
    let set = console.sorted_set();
    let is_unpacked = set.is_some_and(|set| set.is_unpacked);
    if let Some((cursor, keys)) = console.scanned() {
        let found = count(keys.len(), "key");
        return match &*printable(cursor) {
            "0" => format!("SCAN found {found}. Cursor 0 means that it is done."),
            cursor => format!("SCAN found {found}. Go on with cursor {cursor}."),
        };
    }
    let command = console.line.split(' ').next().unwrap_or_default().to_ascii_lowercase();
    if command == "zadd" && console.reply == Some(Reply::error(NOT_A_FLOAT)) {
        return "ZADD takes a key, then a score, then a name.".into();
    }
    match console.picture(chosen) {
        Show::Board => board_note(console, &command),
        Show::Memory if is_unpacked => {
            "Skip list: each member has its own node and table entry.".into()
        }
        Show::Memory => "Listpack: names and scores lie end to end.".into(),
        Show::Sets => "Two sets. Those in the overlap belong to both.".into(),
        Show::Table if server.moved.is_empty() && server.keys.old.is_empty() => {
            format!(
                "{} in {} buckets.",
                count(server.keys.count, "key"),
                number(server.keys.buckets.len())
            )
        }
        Show::Table => format!(
            "This command moved {}. The old table has {} left.",
            count(server.moved.len(), "key"),
            server.keys.old.iter().flatten().count()
        ),
        Show::Expiry => match console.samples.last() {
            None => format!(
                "{} in memory, {} of them expired.",
                count(server.keys.count, "key"),
                console.expired()
            ),
            Some(sample) => format!(
                "Sample {}: {} of {} had expired, so Redis {}.",
                console.samples.len(),
                sample.expired,
                sample.keys.len(),
                if sample.calls_for_another() { "takes another" } else { "stops" }
            ),
        },
        _ => format!("Redis holds {} in memory.", count(server.keys.count, "key")),
    }
}
