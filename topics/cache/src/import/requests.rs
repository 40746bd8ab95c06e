//! Collects the requests of a trace while it is read, with counts of what the rules in `rules.rs`
//! need: the commands, and the hits and misses that the log itself reports.
//!
//! A `Span` is a place in the pasted text. `line.mark` labels a word for the user and returns its
//! place.

use super::commands::{Command, Effect, KeyPosition, Kind, Usage, usage};
use super::monitor::unescaped;
use super::trace::TraceBuilder;
use crate::model::trace::Op;
use explainer::own_data::{Line, Span, offset_in};

const MOST_KEY_BYTES: usize = 64 << 10;
const MOST_COMMANDS: usize = 256;
const MOST_SPANS: usize = 200;

/// How often something occurs, and its first places in the paste.
#[derive(Default)]
pub struct Tally {
    pub count: u64,
    pub first: Vec<Span>,
}

impl Tally {
    pub fn add(&mut self, at: Span) {
        self.count += 1;
        if self.first.len() < MOST_SPANS {
            self.first.push(at);
        }
    }
}

/// The calls of one Redis command.
pub struct Calls {
    /// In capitals.
    pub name: String,
    usage: Option<Usage>,
    pub tally: Tally,
}

#[derive(Default)]
pub struct Requests {
    pub builder: TraceBuilder,
    /// At most this many reads and writes are kept.
    pub most: usize,
    /// The database of the current command, if these are commands of Redis.
    pub database: Option<u64>,
    /// Whether requests were left out because of `most`.
    pub has_more: bool,
    pub has_only_writes: bool,
    pub commands: Vec<Calls>,
    pub keyless_commands: u64,
    /// Conditional writes, such as `SET … NX`, whose condition is known to have failed.
    pub declined_commands: u64,
    pub logged_hits: Tally,
    pub logged_misses: Tally,
    /// The times of the first and the last command, in seconds.
    pub period: Option<(f64, f64)>,
}

/// The value, if this slice of the line is a field's name, as in `"hit": false` or `hit=0`.
fn value_after<'a>(line: &'a str, word: &str) -> Option<&'a str> {
    let rest = line.get(offset_in(line, word)? + word.len()..)?;
    let value = rest.strip_prefix('=').or_else(|| rest.strip_prefix("\":"))?;
    value.trim_start_matches([' ', '"']).split(|letter: char| !letter.is_alphanumeric()).next()
}

/// The word with which a cache has logged a hit or a miss, and whether it was a hit.
pub fn outcome(line: &str) -> Option<(&str, bool)> {
    line.split([' ', '\t', ',', ';', '"', '=', '|', '[', ']']).find_map(|word| {
        match word.split('/').next()? {
            name @ ("HIT" | "Hit" | "hit" | "MISS" | "Miss" | "miss")
                if let Some(value) = value_after(line, word) =>
            {
                let is_set = match &*value.to_lowercase() {
                    "true" | "1" | "yes" => true,
                    "false" | "0" | "no" => false,
                    _ => return None,
                };
                Some((word, is_set == name.eq_ignore_ascii_case("hit")))
            }
            "HIT" | "Hit" | "hit" | "RefreshHit" | "STALE" | "UPDATING" | "REVALIDATED" => {
                Some((word, true))
            }
            "MISS" | "Miss" | "miss" | "EXPIRED" | "BYPASS" | "DYNAMIC" | "PASS" => {
                Some((word, false))
            }
            // Squid joins tags, as in TCP_CLIENT_REFRESH_MISS or TCP_REFRESH_FAIL_OLD.
            code => code.strip_prefix("TCP_")?.split('_').find_map(|tag| match tag {
                "HIT" | "UNMODIFIED" | "OLD" => Some((word, true)),
                "MISS" | "MODIFIED" | "ERR" => Some((word, false)),
                _ => None,
            }),
        }
    })
}

impl Requests {
    /// Counts the hit or miss that a line of a log reports, if any.
    pub fn add_outcome(&mut self, line: Line) {
        let Some((word, is_hit)) = outcome(line.text) else { return };
        let outcomes = if is_hit { &mut self.logged_hits } else { &mut self.logged_misses };
        outcomes.add(line.mark(word, "cache status"));
    }

    pub fn add(
        &mut self,
        op: Op,
        name: &[u8],
        size: Option<u32>,
        at: impl Fn() -> Span,
    ) -> Result<(), String> {
        if name.is_empty() || name.len() > MOST_KEY_BYTES {
            let why = if name.is_empty() {
                "the key is missing"
            } else {
                "a key of at most 64 KiB was expected"
            };
            return Err(why.into());
        }
        let builder = &mut self.builder;
        let database = self.database.unwrap_or(0);
        if (builder.reads + builder.writes) as usize >= self.most {
            self.has_more |= op != Op::Delete;
        } else if op == Op::Delete {
            builder.delete(name, database);
        } else {
            let key = builder.add_request(op, name, self.database, size);
            if builder.spans.len() < MOST_SPANS {
                builder.spans.push((key, at()));
            }
        }
        Ok(())
    }

    pub fn add_key(&mut self, op: Op, key: &str, line: Line) -> Result<(), String> {
        let at = line.mark(key, "key");
        self.add(op, key.as_bytes(), None, || at)
    }

    pub fn add_command(&mut self, command: &Command, line: Line) -> Result<(), String> {
        let Command { seconds, database, name, .. } = *command;
        self.database = Some(database);
        if seconds > 0.0 {
            let (first, last) = self.period.unwrap_or((seconds, seconds));
            self.period = Some((first, seconds.max(last)));
        }
        self.builder.expire_until(seconds);

        // Some commands have an explanation of their own in `fields.tsv`.
        let is_explained = line.paste.end_of_marks().is_none() && line.paste.field(name).is_some();
        let at = line.mark(name, if is_explained { name } else { "operation" });
        match self.count_call(name, at) {
            None => self.keyless_commands += 1,
            // Some subcommands have no key, such as OBJECT HELP.
            Some((_, KeyPosition::Second)) if command.arguments.len() < 2 => {
                self.keyless_commands += 1
            }
            Some((Kind::FlushDb, _)) => self.builder.flush(Some(database)),
            Some((Kind::FlushAll, _)) => self.builder.flush(None),
            Some(usage)
                if command
                    .is_declined(usage, |key| self.builder.state(&unescaped(key), database)) =>
            {
                self.declined_commands += 1;
            }
            Some(usage) => {
                command.run(usage, |key, effects| {
                    self.apply(&unescaped(key), database, effects, line.mark(key, "key"))
                })?;
                for word in command.expiry_words(usage) {
                    line.mark(word, "time to live");
                }
            }
        }

        // The command may have set an expiry that has already passed.
        self.builder.expire_until(seconds);
        Ok(())
    }

    fn apply(
        &mut self,
        name: &[u8],
        database: u64,
        effects: &[Effect],
        at: Span,
    ) -> Result<(), String> {
        for effect in effects {
            match *effect {
                Effect::Expiry(seconds) => self.builder.set_expiry(name, database, seconds),
                Effect::Request(op) => self.add(op, name, None, || at)?,
            }
        }
        Ok(())
    }

    /// Counts a call of the command `name`, and returns how that command uses its keys.
    fn count_call(&mut self, name: &str, at: Span) -> Option<Usage> {
        if let Some(calls) =
            self.commands.iter_mut().find(|calls| calls.name.eq_ignore_ascii_case(name))
        {
            calls.tally.add(at);
            return calls.usage;
        }
        let usage = usage(name);
        let tally = Tally { count: 1, first: vec![at] };
        if self.commands.len() < MOST_COMMANDS {
            self.commands.push(Calls { name: name.to_ascii_uppercase(), usage, tally });
        }
        usage
    }
}
