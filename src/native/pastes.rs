//! Prints what the page would say of a pasted file.

use super::{print_line, usage};
use explainer::{Choice, Registration};
use moving_parts::explainers::TOPICS;
use moving_parts::recognition::{self, Offer};
use parsers::paste;
use std::collections::BTreeSet;
use std::io::Write;
use std::process::ExitCode;

/// The choice that reads a file as the named kind, although it seems to be another.
const ANYWAY: &str = "read=anyway";

fn content(file: &str) -> Option<Vec<u8>> {
    std::fs::read(file).inspect_err(|error| eprintln!("{file}: {error}")).ok()
}

fn print_offers(offers: &[Offer]) {
    print_line!("{}", recognition::heading(offers));
    for offer in offers {
        print_line!("    {}: {} (native read {})", offer.topic.title, offer.title, offer.kind);
    }
}

/// Prints which explainers read `file`. Fails if none does.
pub fn recognise(file: &str) -> ExitCode {
    let Some(bytes) = content(file) else { return ExitCode::FAILURE };
    let offers = recognition::of(&bytes);
    print_offers(&offers);
    if offers.is_empty() { ExitCode::FAILURE } else { ExitCode::SUCCESS }
}

/// Prints the result of importing `file` as if it were pasted into the page. Fails if the file has
/// no usable data. Each of `choices` is `ROLE=OPTION`, such as `key=user`, and says which field of
/// the data has that role.
pub fn read(kind: &str, file: &str, choices: &[&str]) -> ExitCode {
    let is_forced = choices.contains(&ANYWAY);
    let choice = |text: &&str| {
        text.split_once('=')
            .map(|(role, option)| Choice { role: role.into(), option: option.into() })
    };
    let Some(choices) = choices.iter().map(choice).collect::<Option<Vec<_>>>() else {
        return usage();
    };
    let Some(bytes) = content(file) else { return ExitCode::FAILURE };
    let mut topics = TOPICS.iter().filter(|topic| paste::kinds(topic).contains(&kind));
    let reports =
        topics.clone().map(|topic| paste::import_report_with(topic, kind, &bytes, &choices));
    let Some((text, understood)) = best_report(reports) else { return unknown_kind(kind) };

    let offers = recognition::of(&bytes);
    let is_misplaced =
        topics.clone().all(|topic| recognition::is_misplaced(&offers, topic.entry.meta.slug));
    if is_misplaced && !is_forced {
        if understood {
            print_line!("{} To read it all the same, add {ANYWAY}.", recognition::MISPLACED);
        } else {
            print_line!("{text}");
        }
        print_offers(&offers);
        return ExitCode::FAILURE;
    }
    print_line!("{text}");
    if let Some(Choice { role, option }) =
        topics.next().and_then(|topic| unused_choice(topic, kind, &bytes, &choices))
    {
        eprintln!("{role}={option}: this file has no such role or option");
        return ExitCode::FAILURE;
    }
    if understood { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// The first report that has understood the file, or else the very first. Several topics read
/// request times, and each of them recognises other configurations in their place.
fn best_report(mut reports: impl Iterator<Item = (String, bool)>) -> Option<(String, bool)> {
    let (text, understood) = reports.next()?;
    if understood {
        return Some((text, true));
    }
    Some(reports.find(|(_, understood)| *understood).unwrap_or((text, false)))
}

fn unknown_kind(kind: &str) -> ExitCode {
    let kinds: BTreeSet<_> = TOPICS.iter().flat_map(|topic| paste::kinds(topic)).collect();
    let kinds: Vec<_> = kinds.into_iter().collect();
    eprintln!("“{kind}” is not a kind of data; use one of {}", kinds.join(", "));
    ExitCode::FAILURE
}

/// The first choice that settles nothing, so that the report rests on a guess instead.
fn unused_choice<'a>(
    topic: &Registration,
    kind: &str,
    bytes: &[u8],
    choices: &'a [Choice],
) -> Option<&'a Choice> {
    let mut of_fields = choices
        .iter()
        .filter(|choice| ANYWAY.split_once('=') != Some((&choice.role, &choice.option)))
        .peekable();
    // Without any such choice, the file need not be read again.
    of_fields.peek()?;
    let chosen = topic.imports.iter().position(|import| import.kind == kind);
    let answer =
        chosen.map(|chosen| paste::Paste::new(topic.imports, chosen).choosing(choices).read(bytes));
    let picks = answer.and_then(|answer| answer.interpretation()).unwrap_or_default().picks;
    of_fields.find(|choice| {
        !picks.iter().any(|pick| pick.role == choice.role && pick.question.is_none())
    })
}
