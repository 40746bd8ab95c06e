//! “See it run”: a question of a simulator, at the sizes of the reader's estimate.
//!
//! The link holds the estimate's numbers as they are. The simulator's page turns them into settings,
//! because only it knows their limits, and says what it has assumed and scaled. Each [`Simulator`]
//! has a file for that.

mod cache;
pub mod choice;
mod fit;
mod inputs;
mod kafka;
mod latency;
mod quorum;
mod ring;

pub use inputs::label;

use crate::state::PageState;
use explainer::page::Meaning;
use explainer::words::{listed, shortened};
use explainer::{Entry, PlainPlayer, SettingSpec};
use fit::Fit;
use link::{Complaint, ESTIMATE_KEY, Link};
use questions::Question;
use std::collections::BTreeMap;

/// The topic of estimates.
const SOURCE: &str = "capacity";
const LONGEST_NAME: usize = 40;

pub static SIMULATORS: [Simulator; 5] =
    [ring::SIMULATOR, cache::SIMULATOR, kafka::SIMULATOR, quorum::SIMULATOR, latency::SIMULATOR];

/// A question that can take its sizes from an estimate.
pub struct Simulator {
    pub slug: &'static str,
    question: &'static str,
    pub title: &'static str,
    /// It needs exactly one of these.
    pub needs: &'static [Meaning],
    /// It assumes those of these that the estimate lacks.
    pub takes: &'static [Meaning],
    fit: fn(&Sizes, &mut Fit) -> Option<()>,
}

impl Simulator {
    pub fn inputs(&self) -> impl Iterator<Item = Meaning> {
        self.needs.iter().chain(self.takes).copied()
    }
}

/// The numbers of an estimate, in bytes and seconds, each with the name of its line.
#[derive(Default)]
struct Sizes(BTreeMap<Meaning, (f64, String)>);

impl Sizes {
    /// Reads parameters such as `estimate.data=5000000:stored`.
    fn read(simulator: &Simulator, parameters: &[(String, String)]) -> (Sizes, Vec<Complaint>) {
        let (mut sizes, mut complaints) = (Sizes::default(), Vec::new());
        let is_size = |key: &str| link::is_of_estimate(key) && key != ESTIMATE_KEY;
        for (key, text) in parameters.iter().filter(|(key, _)| is_size(key)) {
            let meaning = simulator.inputs().find(|meaning| inputs::key(*meaning) == *key);
            let (number, name) = text.split_once(':').unwrap_or((text, ""));
            let value = sim::decimal::parse(number).filter(|value| inputs::RANGE.contains(value));
            let part = link::shorten(&format!("{key}={text}"));
            match (meaning, value) {
                (Some(meaning), Some(value)) => {
                    sizes.0.insert(meaning, (value, shortened(name, LONGEST_NAME)));
                }
                (None, _) => {
                    complaints.push(Complaint::new(part, "this topic takes no such number"))
                }
                (_, None) => complaints.push(Complaint::new(part, "write a positive number")),
            }
        }
        (sizes, complaints)
    }

    fn get(&self, meaning: Meaning) -> Option<f64> {
        let (value, _) = self.0.get(&meaning)?;
        Some(inputs::usable(meaning, *value))
    }

    /// Each as “stored data 22.8 TB (stored)”.
    fn described(&self) -> Vec<String> {
        let describe = |(meaning, (value, name)): (&Meaning, &(f64, String))| {
            let text = inputs::describe(*meaning, inputs::usable(*meaning, *value));
            if name.is_empty() { text } else { format!("{text} ({name})") }
        };
        self.0.iter().map(describe).collect()
    }
}

fn simulator(slug: &str) -> Option<&'static Simulator> {
    SIMULATORS.iter().find(|simulator| simulator.slug == slug)
}

fn fitted(simulator: &Simulator, sizes: &Sizes, schema: &'static [SettingSpec]) -> Option<Fit> {
    let mut fit = Fit::new(schema);
    (simulator.fit)(sizes, &mut fit)?;
    Some(fit)
}

/// Whether a link's parameter is about an estimate: one of its numbers, or a pick among its lines.
pub(super) fn is_key(key: &str) -> bool {
    link::is_of_estimate(key) || choice::is_pick(key)
}

/// The question's run, at the sizes in `parameters` if it takes them.
pub(super) fn run_of(
    entry: &Entry,
    question: &Question,
    parameters: &[(String, String)],
    complaints: &mut Vec<Complaint>,
) -> Link {
    let mut run = question.run.clone();
    if !parameters.iter().any(|(key, _)| link::is_of_estimate(key)) {
        return run;
    }
    let Some(simulator) = simulator(entry.meta.slug).filter(|it| it.question == question.name)
    else {
        complaints
            .push(Complaint::new(ESTIMATE_KEY, "this question takes no sizes from an estimate"));
        return run;
    };
    let (sizes, more) = Sizes::read(simulator, parameters);
    complaints.extend(more);
    let Some(fit) = fitted(simulator, &sizes, entry.schema) else {
        let keys: Vec<_> = simulator.needs.iter().map(|meaning| inputs::key(*meaning)).collect();
        complaints
            .push(Complaint::new(ESTIMATE_KEY, format!("the link lacks {}", keys.join(" or "))));
        return run;
    };
    for (key, value) in fit.parameters {
        run.parts.retain(|(present, _)| present != key);
        run.parts.push((key.into(), value));
    }
    run
}

/// How a run has come from an estimate. Each text is empty if there is nothing to say.
#[derive(Clone, Debug, PartialEq)]
pub struct Origin {
    /// The fragment of the estimate.
    pub back: Option<String>,
    pub given: String,
    pub assumed: String,
    pub scaled: String,
    /// Whether the reader has since changed a setting that the estimate decided.
    pub is_changed: bool,
}

pub fn origin(state: &PageState) -> Option<Origin> {
    let parameters = &state.exploring.parameters;
    let simulator = simulator(state.topic.meta().slug)?;
    state.latest_question().filter(|question| question.name == simulator.question)?;
    let (sizes, _) = Sizes::read(simulator, parameters);
    let run = state.run();
    let fit = fitted(simulator, &sizes, run.schema())?;

    let query = parameters.iter().find(|(key, _)| key == ESTIMATE_KEY).map(|(_, query)| query);
    let sentence =
        |items: &[String]| if items.is_empty() { String::new() } else { listed(items) + "." };
    Some(Origin {
        back: query.map(|query| format!("#/{SOURCE}?{query}")),
        given: sentence(&sizes.described()),
        assumed: sentence(&fit.assumed),
        scaled: fit.scaled.join(" "),
        is_changed: fit.parameters.iter().any(|(key, value)| value_in(run, key) != *value),
    })
}

/// A setting as a link writes it, or else the text of a calculator.
fn value_in(run: &dyn PlainPlayer, key: &str) -> String {
    match run.schema().iter().position(|spec| spec.key == key) {
        Some(index) => run.schema()[index].write(run.setting_value(index)),
        None => run.annotated_text().text,
    }
}

#[cfg(test)]
mod tests;
