//! Finds *complaints*: errors and warnings in a paste that we cannot explain, but that name one of
//! the pasted settings, as in `WARN The configuration 'linger.ms' was supplied but isn't known`.
//! The program may have refused or ignored that setting.

use super::statements::{HANDLER, KnownNames, Statement, UnknownSetting};
use super::{CodeLine, scanner, spelling};
use crate::alarm::{Alarm, Certainty};
use explainer::own_data::{Finding, Span, Text};
use std::collections::BTreeSet;

/// Later messages of a long log are left to the finding about all unexplained lines.
const MOST_MESSAGES: usize = 200;
const MOST_WORDS_OF_A_MESSAGE: usize = 1_000;

/// A line in which a program reports an error or a warning.
pub struct AlarmLine<'a> {
    pub number: u32,
    text: &'a str,
    pub alarm: Alarm,
}

pub struct Complaint {
    at: Span,
    alarm: Alarm,
    /// The settings that it is about: known ones by their real names, and the others as the message
    /// spells them.
    pub names: Vec<String>,
}

/// The lines in which a program, and not a person, reports a problem.
pub fn alarm_lines<'a>(lines: &[CodeLine<'a>]) -> Vec<AlarmLine<'a>> {
    let mut alarm_lines = Vec::new();
    for &(number, text) in lines {
        if let Some(alarm) = Alarm::of(text)
            && alarm.certainty > Certainty::Remark
        {
            alarm_lines.push(AlarmLine { number, text, alarm });
        }
    }
    alarm_lines
}

/// The names of the settings in a paste.
struct PastedNames<'a> {
    known_names: &'a KnownNames,
    statements: &'a [Statement],
    /// The normalised names of the unknown settings that somebody has written.
    unknown_names: BTreeSet<String>,
}

impl PastedNames<'_> {
    /// The pasted settings that a message names, each once.
    fn named_in(&self, message: &str) -> Vec<String> {
        let mut names = Vec::new();
        for word in scanner::names_in(message).take(MOST_WORDS_OF_A_MESSAGE) {
            if let Some(name) = self.named_by(word.trim_matches(['.', '-']))
                && !names.contains(&name)
            {
                names.push(name);
            }
        }
        names
    }

    /// The pasted setting that a word of a message names, if any.
    fn named_by(&self, word: &str) -> Option<String> {
        // A single word such as “replicas” is more likely meant as ordinary English.
        let is_compound = spelling::words(word).len() > 1;
        if let Some(known) = self.known_names.find(&[], word) {
            let is_pasted = known.real_name != HANDLER
                && self.statements.iter().any(|statement| statement.name == known.real_name);
            let is_meant_as_name = known.is_distinctive || is_compound;
            if is_pasted && is_meant_as_name {
                return Some(known.real_name.into());
            }
        } else if is_compound && self.unknown_names.contains(&spelling::normalised(word)) {
            return Some(link::shorten(word));
        }
        None
    }
}

/// The complaints among `alarm_lines`.
pub fn find(
    text: &Text,
    alarm_lines: &[AlarmLine],
    known_names: &KnownNames,
    statements: &[Statement],
    unknown_settings: &[UnknownSetting],
) -> Vec<Complaint> {
    if alarm_lines.is_empty() {
        return Vec::new();
    }
    let unknown_names = unknown_settings
        .iter()
        .filter(|unknown| unknown.is_written_literal())
        .flat_map(|unknown| spelling::readings(&unknown.entry.parents, &unknown.entry.name))
        .collect();
    let pasted_names = PastedNames { known_names, statements, unknown_names };

    let mut complaints = Vec::new();
    for line in alarm_lines.iter().take(MOST_MESSAGES) {
        let Some(at) = text.line(line.number).map(|pasted| pasted.whole()) else { continue };
        if statements.iter().any(|statement| statement.at == at) {
            // The whole line is a setting, as `proxy_cache_use_stale error timeout` is.
            continue;
        }

        let mut names = pasted_names.named_in(line.text);
        if names.is_empty() {
            // A statement that was found within the message shows what it is about.
            let statement_in_line = statements
                .iter()
                .find(|statement| statement.at.line == line.number && statement.name != HANDLER);
            let Some(statement) = statement_in_line else { continue };
            names.push(statement.name.into());
        }
        complaints.push(Complaint { at, alarm: line.alarm, names });
    }
    complaints
}

/// One finding for all complaints, if there are any.
pub fn finding(complaints: &[Complaint]) -> Option<Finding> {
    let first = complaints.first()?;
    let line = first.at.line;
    let problem = first.alarm.description;
    let head =
        format!("Line {line} reports {problem} about your settings, so they may not be in force.");

    let names = complaints.iter().flat_map(|complaint| &complaint.names);
    let names = crate::proxy::listed(names.map(String::as_str));
    let reason = if complaints.len() == 1 {
        format!("We cannot explain this message, which names {names}.")
    } else {
        format!("We cannot explain these messages, which name {names}.")
    };

    let places = complaints.iter().map(|complaint| complaint.at);
    Some(Finding::risk(head).because(reason).on(places).leading())
}
