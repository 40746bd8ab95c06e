//! Reads the pasted output of `SLOWLOG GET`, Redis's list of its recent slow commands. It reports
//! what has stalled the server, and opens the picture of a stall as long as the longest one.

mod entries;
mod rules;

use super::{Reports, words};
use crate::settings::{MAX_JOB_MS, Setting};
use entries::{Log, UNIX_TIMES};
use explainer::own_data::{Finding, Fit, Imported, Reading, Text, judge};
use explainer::words::{entries, number};

pub use entries::command_name;
pub use rules::{SLOW_MICROS, explain_command};

/// How sure it is that a text is a slow log.
pub fn fit(text: &str) -> Fit {
    let log = Log::read(&Text::new(text, ""));
    // A table of requests can have the same four values in a row, but not at its very start.
    let starts_with_entry =
        words(text).take(4).any(|word| word.parse().is_ok_and(|time| UNIX_TIMES.contains(&time)));
    let fit = if log.is_labelled { Fit::Certain } else { Fit::Likely.only_if(starts_with_entry) };
    fit.only_if(!log.entries.is_empty())
}

pub fn read(text: &Text) -> Result<Reading, String> {
    let log = Log::read(text);
    let Some(longest) = log.entries.iter().max_by_key(|entry| entry.micros.value) else {
        return Err(if text.as_str().contains("(empty") {
            "This slow log is empty: no command has passed slowlog-log-slower-than, or the log is \
             off or was reset."
        } else {
            "This has no entry with an id, a Unix time, microseconds and a command. Paste \
             “redis-cli slowlog get 128”."
        }
        .into());
    };

    let ms = ((longest.micros.value as i64 + 500) / 1_000).clamp(1, MAX_JOB_MS);
    let mut findings = judge(&log, rules::RULES);
    findings.push(Finding::limit("The log omits the time in the queue and on the network."));
    findings.push(Finding::limit(format!(
        "The picture shows a stall of {} ms at an assumed 100,000 requests a second.",
        number(ms)
    )));
    let job = if longest.name.value == "KEYS" { "keys" } else { "other" };
    let settings = vec![
        (Setting::Show.key(), "thread".into()),
        (Setting::Job.key(), job.into()),
        (Setting::JobTime.key(), ms.to_string()),
    ];
    let imported = Imported::new("Your slow log", entries(log.entries.len() as u64), findings)
        .checked_for([
            "commands of 10 ms or more",
            "slow commands within scripts",
            "repeated full resynchronisations",
        ]);
    Ok(Reading::Done(imported.playing(Reports, settings)))
}
