//! Finds the unknown errors and warnings that name a pasted setting. A program may have refused or
//! ignored it.

use super::CodeLine;
use super::statements::{HANDLER, KnownNames, OtherSetting, Statement};
use super::{scanner, spelling};
use crate::alarm::{Alarm, Certainty};
use explainer::own_data::{Finding, Span, Text};
use std::collections::BTreeSet;

pub struct Complaint {
    at: Span,
    alarm: Alarm,
    /// The real names of known settings, and the others as the message spells them.
    pub names: Vec<String>,
}

/// The lines that a program has written about a problem, without those of people.
pub fn alarms_in<'a>(lines: &[CodeLine<'a>]) -> Vec<(CodeLine<'a>, Alarm)> {
    let alarms = lines.iter().filter_map(|line| Some((*line, Alarm::of(line.1)?)));
    alarms.filter(|(_, alarm)| alarm.certainty > Certainty::Remark).collect()
}

pub fn find(
    text: &Text,
    alarms: &[(CodeLine, Alarm)],
    known: &KnownNames,
    statements: &[Statement],
    others: &[OtherSetting],
) -> Vec<Complaint> {
    /// Later messages of a long log are left to the finding on all unexplained lines.
    const MOST_MESSAGES: usize = 200;
    const MOST_WORDS: usize = 1_000;
    if alarms.is_empty() {
        return Vec::new();
    }
    let written = others.iter().filter(|it| !it.is_logged && it.entry.is_literal);
    let other_names: BTreeSet<String> =
        written.flat_map(|it| spelling::readings(&it.entry.parents, &it.entry.name)).collect();
    let pasted_name = |word: &str| {
        // A plain word such as “replicas” is more likely meant as a word.
        let is_compound = spelling::words(word).len() > 1;
        match known.find(&[], word) {
            Some((name, is_distinctive)) => {
                let is_pasted = name != HANDLER && statements.iter().any(|it| it.name == name);
                (is_pasted && (is_distinctive || is_compound)).then(|| name.to_string())
            }
            None => (is_compound && other_names.contains(&spelling::joined(word)))
                .then(|| link::shorten(word)),
        }
    };

    let mut all = Vec::new();
    for ((number, line), alarm) in alarms.iter().take(MOST_MESSAGES) {
        let Some(at) = text.line(*number).map(|it| it.whole()) else { continue };
        if statements.iter().any(|it| it.at == at) {
            // The line is a setting, as `proxy_cache_use_stale error timeout` is.
            continue;
        }
        let mut names: Vec<String> = Vec::new();
        for name in scanner::names_in(line)
            .take(MOST_WORDS)
            .filter_map(|word| pasted_name(word.trim_matches(['.', '-'])))
        {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        let has_setting =
            statements.iter().filter(|it| it.at.line == *number && it.name != HANDLER);
        if names.is_empty() {
            names.extend(has_setting.take(1).map(|it| it.name.to_string()));
        }
        if !names.is_empty() {
            all.push(Complaint { at, alarm: *alarm, names });
        }
    }
    all
}

pub fn finding(complaints: &[Complaint]) -> Option<Finding> {
    let Complaint { at, alarm, .. } = complaints.first()?;
    let head = format!(
        "Line {} reports {} about your settings, so they may not be in force.",
        at.line, alarm.what
    );
    let names =
        crate::proxy::listed(complaints.iter().flat_map(|it| &it.names).map(String::as_str));
    let subject = if complaints.len() == 1 {
        "this message, which names"
    } else {
        "these messages, which name"
    };
    let finding = Finding::risk(head).because(format!("We cannot explain {subject} {names}."));
    Some(finding.on(complaints.iter().map(|it| it.at)).leading())
}
