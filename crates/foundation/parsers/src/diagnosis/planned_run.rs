//! Combines a script with a pasted configuration into the link of a simulation run.
//!
//! A script is written like the query of a link, such as `commit=!after&rate=20&t={poll+5}`:
//!
//! - A setting gets the script's value only if the paste does not state it.
//! - A value after `!` replaces even a stated one, because the error depends on it.
//! - `{poll+5}` is the value of the setting `poll`, plus 5.
//! - Parameters that are no settings, such as scheduled actions, go into the link as they are.

use crate::configuration::Configuration;
use explainer::own_data::Finding;
use explainer::words::count;
use explainer::{Assignment, SettingRules};
use link::Link;

/// Marks a value of a script that replaces a stated one.
const FORCED: char = '!';

pub struct PlannedRun<S> {
    pub link: Link,
    pub settings: S,
    /// For the user: the settings whose values are neither the stated ones nor the product's
    /// defaults.
    pub assumptions: Vec<String>,
}

impl<S: SettingRules> PlannedRun<S> {
    /// Runs a script on top of the pasted settings.
    pub fn with_configuration(query: &str, configuration: &Configuration<S>) -> Self {
        let settings = configuration.settings.clone();
        PlannedRun::new(query, settings, &configuration.stated, &configuration.implied)
    }

    /// For an error that was pasted without settings. The light traffic of the model's defaults is
    /// easier to follow.
    pub fn with_model_defaults(query: &str, configuration: &Configuration<S>) -> Self {
        PlannedRun::new(query, S::new(), &[], &configuration.implied)
    }

    /// `stated` are the settings that the paste states, and `implied` those that they need.
    fn new(query: &str, mut settings: S, stated: &[Assignment], implied: &[Assignment]) -> Self {
        let real_defaults = settings.real_defaults();
        let AppliedScript { scripted_keys, timeline } = apply_script(query, &mut settings, stated);

        let mut link_parts = Vec::new();
        let mut assumptions = Vec::new();
        for (index, spec) in S::SCHEMA.iter().enumerate() {
            let value = settings.get(index);
            if value != spec.default {
                link_parts.push((spec.key.into(), spec.write(value)));
            }

            let description = format!("“{}: {}”", spec.label, spec.show(value));
            let is_assumed = scripted_keys.contains(&spec.key) || spec.value_in(implied).is_some();
            if let Some(stated_value) = spec.value_in(stated) {
                if stated_value != value {
                    let stated_value = spec.show(stated_value);
                    assumptions.push(format!("{description} instead of your “{stated_value}”"));
                }
            } else if is_assumed && real_defaults.of(spec) != Some(value) {
                assumptions.push(description);
            }
        }

        let (link, _) = link::parse(&timeline);
        PlannedRun { link: Link { parts: link_parts, ..link }, settings, assumptions }
    }

    /// Makes the link compare the two sides of a diff, and gives `settings` the new values. Returns
    /// a finding that lists the changes.
    pub fn compare_sides_of_diff(
        &mut self,
        before: &Configuration<S>,
        after: &Configuration<S>,
    ) -> Finding {
        let mut changes = Vec::new();
        let mut sentences = Vec::new();
        let mut places = Vec::new();
        for (index, spec) in S::SCHEMA.iter().enumerate() {
            let old = before.settings.get(index);
            let new = after.settings.get(index);
            if old != new {
                self.settings.set(index, new);
                changes.push((spec.key.to_string(), spec.write(new)));
                sentences.push(format!("{}: {} → {}.", spec.label, spec.show(old), spec.show(new)));
                places.extend(after.place_of(spec.key));
            }
        }

        let changed_settings = count(changes.len(), "setting");
        self.link.versus = if changes.is_empty() { None } else { Some(changes) };
        Finding::note(format!("The diff changes {changed_settings} of the simulation."))
            .because(sentences.join(" "))
            .on(places)
    }
}

struct AppliedScript<'a> {
    /// The settings that have got their values from the script.
    scripted_keys: Vec<&'a str>,
    /// A link with the script's other parameters.
    timeline: String,
}

fn apply_script<'a, S: SettingRules>(
    query: &'a str,
    settings: &mut S,
    stated: &[Assignment],
) -> AppliedScript<'a> {
    let mut scripted_keys = Vec::new();
    let mut timeline = String::from("#/?play=1");
    for (key, value) in query.split('&').filter_map(|parameter| parameter.split_once('=')) {
        let value = expand_placeholders(value, settings);
        let setting = S::SCHEMA.iter().enumerate().find(|(_, spec)| spec.key == key);
        let Some((index, spec)) = setting else {
            timeline += &format!("&{key}={value}");
            continue;
        };
        if spec.value_in(stated).is_some() && !value.starts_with(FORCED) {
            continue;
        }

        // An error may come with a usable value, such as the nearest one within the range.
        if let Ok(value) | Err((Some(value), _)) = spec.read(value.trim_start_matches(FORCED)) {
            settings.set(index, value);
            scripted_keys.push(key);
        }
    }
    AppliedScript { scripted_keys, timeline }
}

/// Replaces each `{key+number}` by the value of that setting plus the number.
fn expand_placeholders<S: SettingRules>(text: &str, settings: &S) -> String {
    let evaluate = |piece: &str| {
        let (key, addend) = piece.split_once('+')?;
        let index = S::SCHEMA.iter().position(|spec| spec.key == key)?;
        let sum = settings.get(index) + addend.parse::<i64>().ok()?;
        Some(sum.to_string())
    };
    text.split(['{', '}']).map(|piece| evaluate(piece).unwrap_or_else(|| piece.into())).collect()
}
