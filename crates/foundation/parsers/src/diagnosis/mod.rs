//! Turns a paste with a product's error messages, its configuration, or both, into findings and a
//! simulation run that shows them.
//!
//! A topic describes its product, such as Kafka or Redis, as a [`Product`]. [`Product::read`] then
//!
//! 1. finds the known errors, with [`known_errors`],
//! 2. reads the other lines as a [`Configuration`], or as two if the paste is a diff,
//! 3. chooses a [`Script`]: one that produces the most important error, or else the topic's own,
//! 4. combines the script with the pasted settings into the link of a run.

mod planned_run;

use crate::clients::Clients;
use crate::configuration::{self, Configuration, Dialect, Version};
use crate::known_errors::{self, NOT_SIMULATED, Occurrence};
use explainer::own_data::{Finding, Fit, Import, Imported, InputMode, Reading, Span, Text};
use explainer::pasted::Cause;
use explainer::words::{count, listed};
use explainer::{SettingRules, pasted};
use planned_run::PlannedRun;
use std::collections::BTreeSet;

/// The fields that all topics' imports of errors and configurations share. Each topic fills in the
/// rest.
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
    read: |_| Err(NOTHING_KNOWN.into()),
};

const NOTHING_KNOWN: &str =
    "This has no error message or setting that is known here. That does not mean that all is well.";

/// What a topic knows about a real product. `S` is the type of the topic's settings.
pub struct Product<S> {
    /// Words, in lower case, that name the product. If the paste has one, a message or setting that
    /// other products have too counts as this product's.
    pub context: &'static [&'static str],
    /// The content of `errors.tsv`.
    pub errors: &'static str,
    pub dialect: Dialect<S>,
    /// `None` if the defaults do not depend on a client library.
    pub clients: Option<Clients>,
    /// The keys of the settings for the number of replicas. An error's script never replaces their
    /// pasted values.
    pub replication: &'static [&'static str],
    /// Finds a component whose settings are missing from the paste.
    pub absent_side: fn(&Configuration<S>, &Text) -> Option<AbsentSide>,
    /// The topic's conclusions from a configuration.
    pub findings: fn(&Configuration<S>, &Text) -> Vec<Finding>,
    /// The [`Script::query`] for a configuration without an error.
    pub script: fn(&Configuration<S>, &Text) -> String,
    /// Adapts an error's script to the numbers in its message. If it returns `None`, the script
    /// from `errors.tsv` is used as it is.
    pub adapt: fn(&Occurrence, &Text, &Configuration<S>) -> Option<Script>,
}

/// A component that the paste does not show. Checks that depend on its settings get no verdict.
pub struct AbsentSide {
    /// Such as “producer”.
    pub name: &'static str,
    /// The keys of its settings.
    pub keys: Vec<&'static str>,
}

/// The settings and scheduled actions of a run, with the findings that go with it.
pub struct Script {
    /// Written like the query of a link. A pasted setting replaces one of these, unless the error
    /// depends on it, which `!` marks: `commit=!after`. `{poll+5}` is the value of the setting
    /// `poll`, plus 5.
    pub query: String,
    pub findings: Vec<Finding>,
}

impl Script {
    fn without_findings(query: String) -> Script {
        Script { query, findings: Vec::new() }
    }
}

/// What a paste says about the settings.
struct PastedSettings<S> {
    /// Only if the paste is a diff: the configuration before the change.
    before: Option<Configuration<S>>,
    after: Configuration<S>,
    /// Whether the paste determines any setting of the simulation.
    has_settings: bool,
}

impl<S> PastedSettings<S> {
    /// The configuration on which the run is based. A diff is compared with its old side.
    fn baseline(&self) -> &Configuration<S> {
        self.before.as_ref().unwrap_or(&self.after)
    }
}

impl<S: SettingRules> Product<S> {
    /// Whether a text is about this product, for `Import::fit`.
    pub fn fit(&self, text: &str) -> Fit {
        let lowercase = text.to_ascii_lowercase();
        let names_product = self.context.iter().any(|word| lowercase.contains(word));
        let text = Text::new(text, "");

        let errors = known_errors::find(&text, self.errors);
        if errors.iter().any(|error| error.is_distinctive || names_product) {
            return Fit::Certain;
        }
        if names_product && !known_errors::metrics_at_zero(&text, self.errors).is_empty() {
            return Fit::Certain;
        }
        let configuration = self.configuration(&text, Version::After, &line_numbers(&errors));
        Fit::Certain.only_if(configuration.is_recognised(names_product))
    }

    /// Reads the settings in a paste. `skipped_lines` are known to be something else.
    pub fn configuration(
        &self,
        text: &Text,
        version: Version,
        skipped_lines: &BTreeSet<u32>,
    ) -> Configuration<S> {
        let client = self.clients.as_ref().map(|clients| {
            let (client, _) = clients.settle::<S>(text);
            client
        });
        Configuration::read(text, &self.dialect, client, version, skipped_lines)
    }

    /// Reads a paste, for `Import::read`.
    pub fn read(&self, text: &Text) -> Result<Reading, String> {
        let errors = known_errors::find(text, self.errors);
        let pasted = self.pasted_settings(text, &errors);
        let zero_metrics = known_errors::metrics_at_zero(text, self.errors);
        let has_messages = !errors.is_empty() || !zero_metrics.is_empty();
        if !has_messages && !pasted.has_settings && !pasted.after.is_recognised(true) {
            return Err(NOTHING_KNOWN.into());
        }

        // Show the user whose defaults are assumed.
        if pasted.has_settings
            && let Some(clients) = &self.clients
        {
            let (_, interpretation) = clients.settle::<S>(text);
            text.interpretation.replace(interpretation);
        }

        let mut imported = overview(&errors, pasted.after.taken_count());
        if !zero_metrics.is_empty() {
            imported.findings.push(zero_metrics_finding(zero_metrics));
        }
        if let Some((script, shown_error)) = self.choose_script(text, &errors, &pasted) {
            self.add_run(&mut imported, script, shown_error, text, &pasted);
        }
        if pasted.has_settings {
            imported.findings.extend((self.findings)(&pasted.after, text));
        }
        pasted.after.report_in(&mut imported);
        Ok(Reading::Done(imported))
    }

    fn pasted_settings(&self, text: &Text, errors: &[Occurrence]) -> PastedSettings<S> {
        let error_lines = line_numbers(errors);
        let mut after = self.configuration(text, Version::After, &error_lines);
        let before = if configuration::is_diff(text) {
            let mut before = self.configuration(text, Version::Before, &error_lines);
            before.align_with(&mut after);
            Some(before)
        } else {
            None
        };

        let states_settings = before.iter().chain([&after]).any(|side| side.taken_count() > 0);
        // Code that creates a client and sets nothing is a configuration, too: it consists of the
        // client's defaults.
        let shows_client =
            self.clients.as_ref().is_some_and(|clients| (clients.detect)(text).is_some());
        let has_settings = states_settings || (errors.is_empty() && shows_client);
        PastedSettings { before, after, has_settings }
    }

    /// Returns the script to run, and the error that it produces, if any. `None` if there is
    /// nothing to simulate.
    fn choose_script<'a>(
        &self,
        text: &Text,
        errors: &'a [Occurrence],
        pasted: &PastedSettings<S>,
    ) -> Option<(Script, Option<&'a Occurrence>)> {
        let Some(occurrence) = error_to_simulate(errors) else {
            if !pasted.has_settings {
                return None;
            }
            return Some((Script::without_findings((self.script)(&pasted.after, text)), None));
        };

        let mut script = (self.adapt)(occurrence, text, &pasted.after)
            .unwrap_or_else(|| Script::without_findings(occurrence.error.run.into()));
        if pasted.has_settings && self.replaces_replication(&script.query, pasted.baseline()) {
            let limit = "The simulation keeps your replication factor, with which it does not \
                         produce the error.";
            script.findings.push(Finding::limit(limit));
            script.query = (self.script)(&pasted.after, text);
            return Some((script, None));
        }
        Some((script, Some(occurrence)))
    }

    /// Whether a script would run with another number of replicas than the paste states.
    fn replaces_replication(&self, query: &str, configuration: &Configuration<S>) -> bool {
        let run = PlannedRun::with_configuration(query, configuration);
        S::SCHEMA.iter().enumerate().any(|(index, spec)| {
            let stated = spec.value_in(&configuration.stated);
            let is_replaced = stated.is_some_and(|stated| stated != run.settings.get(index));
            is_replaced && self.replication.contains(&spec.key)
        })
    }

    /// Adds the run of a script to `imported`, with the findings that describe this run.
    fn add_run(
        &self,
        imported: &mut Imported,
        script: Script,
        shown_error: Option<&Occurrence>,
        text: &Text,
        pasted: &PastedSettings<S>,
    ) {
        imported.findings.extend(script.findings);
        let mut run = if pasted.has_settings {
            PlannedRun::with_configuration(&script.query, pasted.baseline())
        } else {
            PlannedRun::with_model_defaults(&script.query, pasted.baseline())
        };
        if let Some(before) = &pasted.before {
            imported.findings.push(run.compare_sides_of_diff(before, &pasted.after));
        }

        let mut caveats: Vec<String> = Vec::new();
        if pasted.has_settings {
            let record = self.record_of_paste(text, &pasted.after, &run.settings);
            run.link.parts.push((pasted::KEY.into(), record));
            imported.set = pasted.after.link_parts();
            let caveat = "The simulation has an invented workload, and real or typical defaults \
                          for what you do not state.";
            caveats.push(caveat.into());
        }
        if let Some(Occurrence { error, .. }) = shown_error {
            caveats.push(format!("The simulation shows one way to this: “{}”", error.head));
        }
        if !run.assumptions.is_empty() {
            caveats.push(format!("It assumes {}.", listed(&run.assumptions)));
        }
        imported.findings.push(Finding::limit(caveats.join(" ")));
        imported.run = Some(Box::new(run.link));
    }

    /// The link parameter that says which of a run's `settings` are from the paste, and which may
    /// differ from the user's.
    fn record_of_paste(
        &self,
        text: &Text,
        configuration: &Configuration<S>,
        settings: &S,
    ) -> String {
        let mut record = configuration.record_for(settings);
        if let Some(AbsentSide { name, keys }) = (self.absent_side)(configuration, text) {
            configuration::add_doubts(&mut record, settings, &keys, Cause::Absent, name);
        }
        record.write()
    }
}

fn line_numbers(errors: &[Occurrence]) -> BTreeSet<u32> {
    errors.iter().flat_map(|error| &error.lines).map(|at| at.line).collect()
}

/// The first error that has a script, among the errors of the highest rank. `errors` are sorted by
/// rank. An error of a lower rank is a symptom, whose run would show another cause than the log
/// names.
fn error_to_simulate(errors: &[Occurrence]) -> Option<&Occurrence> {
    let highest_rank = errors.first()?.error.rank;
    let mut foremost = errors.iter().take_while(|found| found.error.rank == highest_rank);
    foremost.find(|found| !found.error.run.is_empty())
}

/// The title and summary of the result, with a finding for each error.
fn overview(errors: &[Occurrence], taken_settings: usize) -> Imported {
    let message_count: usize = errors.iter().map(|error| error.lines.len()).sum();
    let messages = count(message_count, "known message");
    let taken = format!("{} taken", count(taken_settings, "setting"));
    let (title, summary) = if errors.is_empty() {
        ("Your configuration", taken)
    } else if taken_settings == 0 {
        ("Your log", messages)
    } else {
        ("Your log and configuration", format!("{messages}, and {taken}"))
    };
    Imported::new(title, summary, errors.iter().map(error_finding).collect())
}

fn error_finding(occurrence: &Occurrence) -> Finding {
    let finding = occurrence.finding();
    if occurrence.error.run.is_empty() {
        let reason = format!("{} {NOT_SIMULATED}", occurrence.error.reason);
        finding.because(reason.trim())
    } else {
        finding
    }
}

/// Explains that a metric which is named after an error, but is 0, reports no error.
fn zero_metrics_finding(lines: Vec<Span>) -> Finding {
    let metrics = count(lines.len(), "metric");
    Finding::note(format!("No fault is reported by {metrics} at 0."))
        .because("Only a value above 0 reports what the name says.")
        .on(lines)
}
