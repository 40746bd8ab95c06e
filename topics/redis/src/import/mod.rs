//! Reads what a Redis reports about itself, and opens the picture that explains it.

mod info;
mod slowlog;

use explainer::own_data::{Import, InputMode, OwnData};

const MOST_BYTES: usize = 2 << 20;

/// A report only changes settings, so the run holds no data.
#[derive(Clone, Default)]
pub struct Reports;

impl OwnData for Reports {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[
        Import {
            key: "redis-info",
            kind: "redis-info",
            title: "Redis INFO",
            hint: "The output of “redis-cli info”, whole or some sections, up to 2 MB. Several \
                   reports are compared.",
            example: "# Memory\n\
                      used_memory:980000000\n\
                      maxmemory:1000000000\n\
                      maxmemory_policy:noeviction\n\
                      # Persistence\n\
                      rdb_changes_since_last_save:5210\n\
                      rdb_last_bgsave_status:ok\n\
                      aof_enabled:0",
            fit: info::fit,
            fields: info::FIELDS,
            input_mode: InputMode::Whole,
            most_bytes: MOST_BYTES,
            read: info::read,
        },
        Import {
            key: "redis-slowlog",
            kind: "redis-slowlog",
            title: "Redis SLOWLOG GET",
            hint: "The output of “redis-cli slowlog get 128”, also raw, as CSV or JSON, or from \
                   redis-py or ElastiCache, up to 2 MB.",
            example: "1) 1) (integer) 7\n   2) (integer) 1780000000\n   \
                      3) (integer) 240000\n   4) 1) \"KEYS\"\n      2) \"user:*\"",
            fit: slowlog::fit,
            fields: include_str!("slowlog/fields.tsv"),
            input_mode: InputMode::Whole,
            most_bytes: MOST_BYTES,
            read: slowlog::read,
        },
    ];
}

/// The words of a text, without the punctuation that clients put around them.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c.is_whitespace() || "\"'“”‘’`:=>,;|#[]{}*\\".contains(c))
        .filter(|word| !word.is_empty())
}
