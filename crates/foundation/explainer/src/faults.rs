//! What a topic declares for “Try to break it”, the feature that looks for a sequence of faults
//! under which the user's settings break a guarantee. The crate `failure-search` does the
//! searching.
//!
//! A topic gives a [`Plan`]: its guarantees, what clients do, and which faults can happen. The
//! search makes random runs from these. When a run violates a guarantee, the page shows it as a
//! counterexample, and proposes a [`Remedy`]: settings under which the guarantee holds.

use crate::player::SettingsAccess;
use crate::settings::SettingKey;
use crate::{Assignment, Event, LinkAction, Player, SettingsSchema};
use draw::scene::Subject;
use sim::Micros;
use std::ops::Range;

/// Makes the plan for a run's settings, or says in a sentence why they leave nothing to search. The
/// run has no actions. It must not call the topic's simulation, or the page downloads that twice.
pub type Planner = fn(&dyn Player) -> Result<Plan, String>;

/// Everything that the search needs to know about one topic with given settings.
pub struct Plan {
    /// The settings that decide the result: “Sloppy quorum, N = 3, W = 2, R = 2”.
    pub setup: String,
    /// Settings of the workload that the search replaces, such as the length of a run. The page
    /// lists them for the user.
    pub workload_settings: Vec<Assignment>,
    pub guarantees: Vec<Guarantee>,
    /// What clients do. An episode that is listed twice is twice as likely.
    pub workload: Vec<Episode>,
    /// How many episodes of the workload each run has.
    pub operations: u32,
    pub faults: Vec<FaultKind>,
    /// The most episodes of faults in one run.
    pub most_faults: u32,
    /// The span of simulated time in which episodes begin.
    pub window: Range<Micros>,
    /// Describes one step of a counterexample, given the event log from that step's own event up to
    /// the failure.
    pub sentence: fn(&Move, &[Event]) -> String,
}

/// A property that the search tries to violate.
#[derive(Default)]
pub struct Guarantee {
    /// The key of the check (the invariant) that fails if the guarantee is violated.
    pub check: &'static str,
    /// Such as “A read sees the latest write”.
    pub title: &'static str,
    /// The keys of the picture's optional layers that show the failure.
    pub parts: Vec<&'static str>,
    /// How long after the check has failed the picture shows that best.
    pub shown_after: Micros,
    /// The candidates, in order. The page proposes the first one for which a new search finds no
    /// failure.
    pub remedies: Vec<Remedy>,
    /// The settings that decide the verdict. There is no verdict if one of them comes from a pasted
    /// configuration whose value was clamped or could not be used.
    pub premises: Vec<Premise>,
    /// Why there can be no verdict, such as something that the real client does and the model does
    /// not. It has no capital and no full stop.
    pub not_judged: Option<String>,
}

/// A setting on which a verdict rests.
pub struct Premise {
    pub key: &'static str,
    /// Its value, in the client's spelling: “acks=all”. If empty, the verdict does not show it.
    pub words: String,
}

impl Premise {
    pub fn new(setting: impl SettingKey, words: impl Into<String>) -> Premise {
        Premise { key: setting.key(), words: words.into() }
    }
}

/// A change of settings that may restore a guarantee.
#[derive(Clone, Debug, PartialEq)]
pub struct Remedy {
    /// Completes the phrase “Same faults with …”, as “a strict quorum” does.
    pub name: String,
    pub settings: Vec<Assignment>,
    /// `None` if the settings do not belong to one product.
    pub recipe: Option<Recipe>,
}

/// How to apply a remedy in the user's product.
#[derive(Clone, Debug, PartialEq)]
pub struct Recipe {
    pub instructions: Vec<Instruction>,
    /// What the remedy costs in normal operation, in whole sentences.
    pub cost: String,
    /// The worst that it can do, in whole sentences.
    pub risk: String,
}

/// One step of a [`Recipe`].
#[derive(Clone, Debug, PartialEq)]
pub enum Instruction {
    /// Lines to copy. `testkit::remedies` requires that the topic's recorder has tried them with
    /// the real client.
    Lines(String),
    /// Whole sentences that name a setting, and the URL of its manual.
    Manual { text: String, url: &'static str },
}

impl Instruction {
    pub fn lines(lines: impl Into<String>) -> Instruction {
        Instruction::Lines(lines.into())
    }

    pub fn manual(text: impl Into<String>, url: &'static str) -> Instruction {
        Instruction::Manual { text: text.into(), url }
    }
}

impl Recipe {
    /// The texts of all `Instruction::Lines`.
    pub fn snippets(&self) -> Vec<&str> {
        let mut snippets = Vec::new();
        for instruction in &self.instructions {
            if let Instruction::Lines(lines) = instruction {
                snippets.push(lines.as_str());
            }
        }
        snippets
    }

    /// One recipe with the instructions, costs and risks of all these.
    fn joined(recipes: &[&Recipe]) -> Recipe {
        let costs: Vec<&str> = recipes.iter().map(|recipe| recipe.cost.as_str()).collect();
        let risks: Vec<&str> = recipes.iter().map(|recipe| recipe.risk.as_str()).collect();
        Recipe {
            instructions: recipes.iter().flat_map(|recipe| recipe.instructions.clone()).collect(),
            cost: costs.join(" "),
            risk: risks.join(" "),
        }
    }
}

impl Remedy {
    pub fn new(name: impl Into<String>, settings: Vec<Assignment>) -> Remedy {
        Remedy { name: name.into(), settings, recipe: None }
    }

    /// Adds the [`Recipe`] for applying this remedy in a real product.
    pub fn in_product(
        self,
        instructions: Vec<Instruction>,
        cost: impl Into<String>,
        risk: impl Into<String>,
    ) -> Remedy {
        Remedy {
            recipe: Some(Recipe { instructions, cost: cost.into(), risk: risk.into() }),
            ..self
        }
    }

    /// Combines several remedies into one. It has a recipe only if all of them have one.
    pub fn together(name: impl Into<String>, remedies: &[Remedy]) -> Remedy {
        let recipes: Option<Vec<&Recipe>> =
            remedies.iter().map(|remedy| remedy.recipe.as_ref()).collect();
        Remedy {
            name: name.into(),
            settings: remedies.iter().flat_map(|remedy| remedy.settings.clone()).collect(),
            recipe: recipes.map(|recipes| Recipe::joined(&recipes)),
        }
    }
}

/// A kind of fault that the user can include in the search, or leave out.
pub struct FaultKind {
    /// In the plural and in lower case: “lost disks”.
    pub name: &'static str,
    /// Whether it is tried unless the user chooses otherwise.
    pub is_default: bool,
    /// Empty if the model cannot have this fault. The user then sees that it was not tried.
    pub episodes: Vec<Episode>,
}

/// Actions that belong together, such as a crash and the restart. Those that are impossible in a
/// run are left out.
pub type Episode = Vec<Move>;

/// One action of an [`Episode`].
#[derive(Clone, Debug, PartialEq)]
pub struct Move {
    /// The action as a link spells it, such as `crash(2)`.
    pub action: String,
    /// Two or three words for the timeline: “Ann writes”.
    pub label: String,
    pub is_fault: bool,
    /// The object in the picture that is marked with this step's number in a counterexample.
    pub subject: Option<Subject>,
    /// The range of the time between the episode's previous move and this one.
    pub delay: Range<Micros>,
}

impl Move {
    /// A client's operation, or the end of a fault.
    pub fn ordinary(action: impl LinkAction, label: impl Into<String>) -> Move {
        Move {
            action: action.to_link(),
            label: label.into(),
            is_fault: false,
            subject: None,
            delay: 0..0,
        }
    }

    pub fn fault(action: impl LinkAction, label: impl Into<String>) -> Move {
        Move { is_fault: true, ..Move::ordinary(action, label) }
    }

    pub fn about(self, subject: Subject) -> Move {
        Move { subject: Some(subject), ..self }
    }

    pub fn after(self, delay: Range<Micros>) -> Move {
        Move { delay, ..self }
    }
}

/// The usual `Plan::sentence`, for a topic that logs each action.
pub fn logged_sentence(step: &Move, events: &[Event]) -> String {
    let head = events.first().map_or(&step.label, |event| &event.head);
    format!("{}.", head.trim_end_matches('.'))
}

/// A run's settings as the topic's own type.
pub fn settings_of<S: SettingsSchema>(run: &dyn SettingsAccess) -> S {
    let mut settings = S::new();
    for index in 0..S::SCHEMA.len() {
        settings.set(index, run.setting_value(index));
    }
    settings
}
