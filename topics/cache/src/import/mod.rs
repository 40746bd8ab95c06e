//! Imports a request trace pasted by the user, and computes its hit ratio for every cache size and
//! eviction policy.
//!
//! `format` recognises the paste, `read` turns its lines into a `trace`, `rules` reports what
//! stands out at once, and `answer` replays it. `products` is a second import, for configurations.

pub mod answer;
mod commands;
mod counters;
mod format;
mod monitor;
mod products;
mod read;
mod requests;
mod rules;
mod tabular;
mod trace;
pub mod wrapped;

pub use answer::Answer;
pub use read::TraceReader;
pub use trace::Trace;

use explainer::own_data::{Import, InputMode, OwnData, Reading, Text};
use parsers::records;

/// At most this many requests of a trace are kept.
pub const MOST: usize = 10_000_000;

pub const IMPORTS: &[Import] = &[
    Import {
        key: "trace",
        kind: "requests",
        title: "Your requests",
        hint: "Paste a list of requests: the output of “redis-cli monitor”; an access log of \
               nginx, Apache, Varnish or Squid; a table (CSV) or JSON with a key, URL or path in \
               each row; or one key per line. MONITOR can halve Redis’s throughput, so run it for \
               seconds only. Up to 10,000,000 requests or 256 MB are read. Reads (GET, HGET, \
               EXISTS and the like) are hits or misses. Writes (SET, HSET, INCR) put their key in \
               the cache, and DEL, FLUSHALL and expiry remove it. MGET and MSET count once for \
               each key, and a hash or list is one entry. You get the misses of every eviction \
               policy at every cache size, the popularity of the keys, how many keys are in use \
               at a time, and how large the cache has to be.",
        example: include_str!("example.txt"),
        fit: |text| records::fit(text, format::fit),
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Rows,
        most_bytes: 256 << 20,
        read,
    },
    products::IMPORT,
];

/// A pasted trace is analysed by itself, so a run keeps nothing of it.
#[derive(Clone, Default)]
pub struct Traces;

impl OwnData for Traces {
    const IMPORTS: &'static [Import] = IMPORTS;
}

fn read(text: &Text) -> Result<Reading, String> {
    let lines = records::first_lines(text)?;
    if counters::are_counters(&lines) {
        return Err(counters::refusal(&lines));
    }
    Ok(Reading::Rows(Box::new(TraceReader::open(text, MOST)?)))
}
