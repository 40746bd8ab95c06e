//! Leads from a product's error messages and configuration to a run that shows them.

use crate::clients::Clients;
use crate::configuration::{self, Configuration, Dialect, Version};
use crate::known_errors::{self, NOT_SIMULATED, Occurrence};
use explainer::own_data::{Finding, Fit, Import, Imported, InputMode, Reading, Text};
use explainer::pasted::Cause;
use explainer::words::{count, listed};
use explainer::{Assignment, SettingRules, SettingSpec, pasted};
use link::Link;
use std::collections::BTreeSet;

/// What the topics' imports of errors and configurations have in common.
pub const IMPORT: Import = Import {
    key: "config",
    kind: "",
    title: "Errors and configuration",
    hint: "",
    example: "",
    fit: |_| Fit::No,
    fields: "Log message\t\tA known message. Its finding says what it means.\n\
             Known setting\t\tA known setting. The table says what the simulator takes from it.\n\
             Listing\t\tPart of a list of nodes, with which the settings are compared.",
    input_mode: InputMode::Whole,
    most_bytes: 4 << 20,
    read: |_| Err(UNKNOWN.into()),
};

const UNKNOWN: &str =
    "This has no error message or setting that is known here. That does not mean that all is well.";

pub struct Product<S> {
    /// Words, in lower case, beside which an ambiguous message or setting is this product's.
    pub context: &'static [&'static str],
    /// The content of `errors.tsv`.
    pub errors: &'static str,
    pub dialect: Dialect<S>,
    /// `None` if the defaults do not depend on a client.
    pub clients: Option<Clients>,
    /// The keys of the settings for the number of replicas. An error's run never replaces their
    /// pasted values.
    pub replication: &'static [&'static str],
    pub absent_side: fn(&Configuration<S>, &Text) -> Option<AbsentSide>,
    /// What follows from a configuration.
    pub findings: fn(&Configuration<S>, &Text) -> Vec<Finding>,
    /// The run for a configuration without an error.
    pub script: fn(&Configuration<S>, &Text) -> String,
    /// Fits an error's run to the numbers in its message. `None`: the table's run is used as it is.
    pub adapt: fn(&Occurrence, &Text, &Configuration<S>) -> Option<Script>,
}

/// A part of the system that the paste does not show. What rests on its settings is not judged.
pub struct AbsentSide {
    /// Such as “producer”.
    pub name: &'static str,
    pub keys: Vec<&'static str>,
}

pub struct Script {
    /// As in a link. A pasted setting replaces one of these, unless the error depends on it:
    /// `commit=!after`. `{poll+5}` is the value of the setting `poll`, plus 5.
    pub query: String,
    pub findings: Vec<Finding>,
}

impl<S: SettingRules> Product<S> {
    pub fn fit(&self, text: &str) -> Fit {
        let lower = text.to_ascii_lowercase();
        let is_named = self.context.iter().any(|word| lower.contains(word));
        let text = Text::new(text, "");
        let errors = known_errors::find(&text, self.errors);
        let has_metrics =
            || is_named && !known_errors::metrics_at_zero(&text, self.errors).is_empty();
        let is_configuration = || {
            self.configuration(&text, Version::After, &lines_of(&errors)).is_recognised(is_named)
        };
        Fit::Certain.only_if(
            errors.iter().any(|it| it.is_distinctive || is_named)
                || has_metrics()
                || is_configuration(),
        )
    }

    /// `skipped_lines` are known to be something else.
    pub fn configuration(
        &self,
        text: &Text,
        version: Version,
        skipped_lines: &BTreeSet<u32>,
    ) -> Configuration<S> {
        let client = self.clients.as_ref().map(|clients| clients.settle::<S>(text).0);
        Configuration::read(text, &self.dialect, client, version, skipped_lines)
    }

    pub fn read(&self, text: &Text) -> Result<Reading, String> {
        let errors = known_errors::find(text, self.errors);
        let read = |version| self.configuration(text, version, &lines_of(&errors));
        let mut after = read(Version::After);
        let mut before =
            if configuration::is_diff(text) { Some(read(Version::Before)) } else { None };
        if let Some(before) = &mut before {
            before.align_with(&mut after);
        }
        // Code that creates a client and sets nothing is a configuration, too: that of the client's
        // defaults.
        let shows_client =
            self.clients.as_ref().is_some_and(|clients| (clients.detect)(text).is_some());
        let has_settings = before.iter().chain([&after]).any(|it| it.taken_count() > 0)
            || (errors.is_empty() && shows_client);
        let zeros = known_errors::metrics_at_zero(text, self.errors);
        if errors.is_empty() && zeros.is_empty() && !has_settings && !after.is_recognised(true) {
            return Err(UNKNOWN.into());
        }
        if let Some(clients) = self.clients.as_ref().filter(|_| has_settings) {
            text.interpretation.replace(clients.settle::<S>(text).1);
        }
        let mut imported = overview(&errors, after.taken_count());
        if !zeros.is_empty() {
            let finding = Finding::note(format!(
                "No fault is reported by {} at 0.",
                count(zeros.len(), "metric")
            ));
            imported.findings.push(
                finding.because("Only a value above 0 reports what the name says.").on(zeros),
            );
        }
        // A symptom's run would show another cause than the one that the log names.
        let mut foremost = errors.iter().take_while(|it| it.error.rank == errors[0].error.rank);
        let mut shown = foremost.find(|it| !it.error.run.is_empty());
        let plain = |query| Script { query, findings: Vec::new() };
        let mut script = shown
            .map(|it| (self.adapt)(it, text, &after).unwrap_or_else(|| plain(it.error.run.into())));
        if let Some(script) = &mut script
            && has_settings
            && self.replaces_replication(&script.query, before.as_ref().unwrap_or(&after))
        {
            let limit = "The simulation keeps your replication factor, with which it does not \
                         produce the error.";
            script.findings.push(Finding::limit(limit));
            script.query = (self.script)(&after, text);
            shown = None;
        }
        if script.is_none() && has_settings {
            script = Some(plain((self.script)(&after, text)));
        }
        if let Some(Script { query, findings }) = script {
            imported.findings.extend(findings);
            let first = before.as_ref().unwrap_or(&after);
            let Staged { mut run, mut settings, assumptions } = staged(&query, first, has_settings);
            if let Some(before) = &before {
                let (changes, finding) = changes(before, &after);
                for (index, spec) in S::SCHEMA.iter().enumerate() {
                    if changes.iter().any(|(key, _)| key == spec.key) {
                        settings.set(index, after.settings.get(index));
                    }
                }
                run.versus = Some(changes).filter(|changes| !changes.is_empty());
                imported.findings.push(finding);
            }
            if has_settings {
                let mut record = after.record_for(&settings);
                if let Some(AbsentSide { name, keys }) = (self.absent_side)(&after, text) {
                    configuration::add_doubts(&mut record, &settings, &keys, Cause::Absent, name);
                }
                run.parts.push((pasted::KEY.into(), record.write()));
            }
            let mut limits: Vec<_> = shown
                .map(|it| format!("The simulation shows one way to this: “{}”", it.error.head))
                .into_iter()
                .collect();
            if !assumptions.is_empty() {
                limits.push(format!("It assumes {}.", listed(&assumptions)));
            }
            if has_settings {
                limits.insert(
                    0,
                    "The simulation has an invented workload, and real or typical defaults for \
                     what you do not state."
                        .into(),
                );
            }
            imported.findings.push(Finding::limit(limits.join(" ")));
            if has_settings {
                imported.set = after.link_parts();
            }
            imported.run = Some(Box::new(run));
        }
        if has_settings {
            imported.findings.extend((self.findings)(&after, text));
        }
        after.report_in(&mut imported);
        Ok(Reading::Done(imported))
    }

    fn replaces_replication(&self, query: &str, configuration: &Configuration<S>) -> bool {
        let Staged { settings, .. } = staged(query, configuration, true);
        let mut replication =
            S::SCHEMA.iter().enumerate().filter(|(_, spec)| self.replication.contains(&spec.key));
        replication.any(|(index, spec)| {
            spec.value_in(&configuration.stated).is_some_and(|it| it != settings.get(index))
        })
    }
}

fn lines_of(errors: &[Occurrence]) -> BTreeSet<u32> {
    errors.iter().flat_map(|it| &it.lines).map(|at| at.line).collect()
}

fn overview(errors: &[Occurrence], settings: usize) -> Imported {
    let finding = |found: &Occurrence| {
        let finding = found.finding();
        if found.error.run.is_empty() {
            finding.because([found.error.reason, NOT_SIMULATED].join(" ").trim())
        } else {
            finding
        }
    };
    let messages = count(errors.iter().map(|it| it.lines.len()).sum::<usize>(), "known message");
    let taken = format!("{} taken", count(settings, "setting"));
    let (title, summary) = match (errors, settings) {
        ([], _) => ("Your configuration", taken),
        (_, 0) => ("Your log", messages),
        _ => ("Your log and configuration", format!("{messages}, and {taken}")),
    };
    Imported::new(title, summary, errors.iter().map(finding).collect())
}

/// The settings that a diff changes, with their new values.
fn changes<S: SettingRules>(
    before: &Configuration<S>,
    after: &Configuration<S>,
) -> (Vec<(String, String)>, Finding) {
    let mut parts = Vec::new();
    let mut sentences = Vec::new();
    for (index, spec) in S::SCHEMA.iter().enumerate() {
        let [old, new] = [before, after].map(|it| it.settings.get(index));
        if old != new {
            parts.push((spec.key.to_string(), spec.write(new)));
            sentences.push(format!("{}: {} → {}.", spec.label, spec.show(old), spec.show(new)));
        }
    }
    let finding = Finding::note(format!(
        "The diff changes {} of the simulation.",
        count(parts.len(), "setting")
    ));
    let finding = finding
        .because(sentences.join(" "))
        .on(parts.iter().filter_map(|(key, _)| after.place_of(key)));
    (parts, finding)
}

/// A script with a configuration.
struct Staged<S> {
    run: Link,
    settings: S,
    /// The settings that are neither stated nor defaults.
    assumptions: Vec<String>,
}

/// An error alone keeps the model's defaults, whose light traffic is easier to follow.
fn staged<S: SettingRules>(
    query: &str,
    configuration: &Configuration<S>,
    has_settings: bool,
) -> Staged<S> {
    let mut settings = if has_settings { configuration.settings.clone() } else { S::new() };
    let stated: &[Assignment] = if has_settings { &configuration.stated } else { &[] };
    let defaults = settings.real_defaults();
    let mut scripted = Vec::new();
    let mut timeline = String::from("#/?play=1");
    for (key, value) in query.split('&').filter_map(|part| part.split_once('=')) {
        let value = expanded(value, &settings);
        match S::SCHEMA.iter().enumerate().find(|(_, spec)| spec.key == key) {
            None => timeline += &format!("&{key}={value}"),
            Some((index, spec)) if value.starts_with('!') || spec.value_in(stated).is_none() => {
                if let Ok(value) | Err((Some(value), _)) = spec.read(value.trim_start_matches('!'))
                {
                    settings.set(index, value);
                    scripted.push(key);
                }
            }
            Some(_) => {}
        }
    }
    let values = || S::SCHEMA.iter().enumerate().map(|(index, spec)| (spec, settings.get(index)));
    let assumption = |(spec, value): (&SettingSpec, i64)| {
        let words = format!("“{}: {}”", spec.label, spec.show(value));
        let is_assumed =
            scripted.contains(&spec.key) || spec.value_in(&configuration.implied).is_some();
        match spec.value_in(stated) {
            Some(stated) if stated != value => {
                Some(format!("{words} instead of your “{}”", spec.show(stated)))
            }
            None if is_assumed && defaults.of(spec) != Some(value) => Some(words),
            _ => None,
        }
    };
    let parts = values()
        .filter(|(spec, value)| *value != spec.default)
        .map(|(spec, value)| (spec.key.into(), spec.write(value)));
    let run = Link { parts: parts.collect(), ..link::parse(&timeline).0 };
    let assumptions = values().filter_map(assumption).collect();
    Staged { run, settings, assumptions }
}

/// Replaces each `{key+number}`.
fn expanded<S: SettingRules>(text: &str, settings: &S) -> String {
    let sum = |piece: &str| {
        let (key, addend) = piece.split_once('+')?;
        let index = S::SCHEMA.iter().position(|spec| spec.key == key)?;
        Some((settings.get(index) + addend.parse::<i64>().ok()?).to_string())
    };
    text.split(['{', '}']).map(|piece| sum(piece).unwrap_or_else(|| piece.into())).collect()
}
