//! Tests the parsers of pasted data. A topic's `tests/pastes/KIND/` has the pastes, and
//! `tests/pastes/KIND.said` the approved answers. Read new answers as the person who has asked
//! would.

mod advice;
pub mod errors;
mod harmless;
mod missing_column;
mod numbers;

use crate::{files, tier};
use explainer::Registration;
use explainer::own_data::{Import, InputMode, Meaning, Rank};
use parsers::paste::echo::{Echo, Sense, Shown};
use parsers::paste::{self, Answer, import_report, kinds};
use std::{fs, iter};

const MOST_HEAD_LETTERS: usize = 140;
const MOST_MEANING_LETTERS: usize = 300;

/// The topic's sample pastes of one kind, each with its name.
pub fn samples(topic: &Registration, kind: &str) -> Vec<(String, Vec<u8>)> {
    let mut paths = files::list(files::path(topic, "tests/pastes").join(kind));
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "txt"));
    let named =
        paths.iter().map(|path| (path.file_stem().expect("a name").to_string_lossy(), path));
    named.map(|(name, path)| (name.into(), fs::read(path).expect("readable"))).collect()
}

pub fn all_pastes_have_their_approved_answers(topic: &Registration) {
    for folder in
        files::list(files::path(topic, "tests/pastes")).iter().filter(|path| path.is_dir())
    {
        let kind = folder.file_name().expect("a name").to_string_lossy();
        assert!(
            kinds(topic).contains(&&*kind),
            "this topic reads {:?}, but has pastes of “{kind}”",
            kinds(topic)
        );
        let mut answers = String::new();
        for (name, bytes) in samples(topic, &kind) {
            let (text, understood) = import_report(topic, &kind, &bytes);
            let mark = if understood { "" } else { " (nothing understood)" };
            answers += &format!("== {name}{mark}\n{}\n\n", text.trim_end());
        }
        files::assert_approved(topic, &format!("tests/pastes/{kind}.said"), &answers, "pastes");
    }
}

pub fn all_findings_about_pastes_are_well_formed(topic: &Registration) {
    let mut wrong = Vec::new();
    for import in topic.imports.iter().filter(|import| import.input_mode != InputMode::File) {
        wrong.extend(faults_of_fields(import));
        let example = ("example".into(), import.example.into());
        let pastes = iter::once(example).chain(samples(topic, import.kind));
        for (name, bytes) in tier::sample(pastes) {
            let answer = paste::read(import, &bytes).analysed();
            if answer.result.is_ok() {
                let faults = [
                    unaccounted_lines(&answer),
                    faults_of_findings(&answer),
                    advice::faults(&answer),
                    numbers::contradictions(&answer),
                    harmless::lost_findings(import, &answer),
                    missing_column::new_alarms(import, &answer),
                ];
                wrong.extend(
                    faults.concat().iter().map(|why| format!("{}/{name}: {why}", import.kind)),
                );
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The lines of a paste, with the shell commands that the parser has taken out of it.
fn pasted_lines(answer: &Answer) -> Vec<String> {
    let mut lines: Vec<_> = answer.text.lines().map(|line| line.text.to_string()).collect();
    for (number, command) in &answer.text.commands {
        lines[*number as usize - 1].clone_from(command);
    }
    lines
}

fn faults_of_fields(import: &Import) -> impl Iterator<Item = String> {
    let is_good = |field: &Meaning| {
        let is_its_own =
            |name| Meaning::all_in(import.fields).filter(|other| other.is_named(name)).count() == 1;
        field.names().all(is_its_own)
            && is_sentence(field.words)
            && field.words.chars().count() <= MOST_MEANING_LETTERS
    };
    let faulty = Meaning::all_in(import.fields).filter(move |field| !is_good(field));
    faulty.map(|field| {
        format!("the field “{}” needs names of its own, two tabs and short sentences", field.name())
    })
}

fn is_sentence(words: &str) -> bool {
    words.trim_end_matches('”').ends_with(['.', '?'])
}

/// The page repeats a paste with explanations (its `Echo`). Each line must appear there unchanged,
/// or be counted in a gap, and at least one value must have an explanation.
fn unaccounted_lines(answer: &Answer) -> Vec<String> {
    let mut faults = Vec::new();
    let mut counted = 0;
    let mut explains = false;
    for shown in Echo::new(answer, &answer.findings()).shown() {
        match shown {
            Shown::Gap(lines) => counted += lines,
            Shown::Line { number, pieces, .. } => {
                counted += 1;
                explains |= pieces.iter().any(|piece| piece.meaning().is_some());
                let shown: String = pieces.iter().map(|piece| &*piece.text).collect();
                let is_whole = shown.ends_with(answer.text.line(counted).expect("kept").text);
                if number != counted
                    || (!is_whole && pieces.iter().all(|piece| piece.sense != Sense::Omitted))
                {
                    faults.push(format!("line {counted} is not shown as it was pasted"));
                }
            }
        }
    }
    if counted != answer.lines {
        faults.push(format!("{counted} of {} lines are counted", answer.lines));
    }
    if !explains {
        faults.push("nothing in it is explained".into());
    }
    faults
}

/// A finding must be short, and a warning must highlight the pasted values that it is based on.
fn faults_of_findings(answer: &Answer) -> Vec<String> {
    let findings = answer.findings();
    let pieces: Vec<_> = Echo::new(answer, &findings)
        .shown()
        .into_iter()
        .flat_map(|shown| match shown {
            Shown::Line { pieces, .. } => pieces,
            Shown::Gap(_) => Vec::new(),
        })
        .collect();
    let mut faults = Vec::new();
    for (index, finding) in findings.iter().enumerate() {
        let mut demand = |is_so: bool, why: &str| {
            if !is_so {
                faults.push(format!("“{}” {why}", finding.head));
            }
        };
        let texts = [&finding.head, &finding.reason];
        demand(texts.iter().all(|text| text.is_empty() || is_sentence(text)), "lacks a full stop");
        demand(
            finding.rank == Rank::Limit || finding.head.chars().count() <= MOST_HEAD_LETTERS,
            "is too long",
        );
        demand(
            finding.rank > Rank::Risk || pieces.iter().any(|piece| piece.lit_by.contains(&index)),
            "lights no cell",
        );
    }
    faults
}
