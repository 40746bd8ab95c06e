//! What a topic declares for “Try to break it”: its guarantees, its workload and its faults. The
//! crate `failure-search` does the searching.

use crate::player::SettingsAccess;
use crate::settings::SettingKey;
use crate::{Assignment, Event, LinkAction, Player, SettingsSchema};
use draw::scene::Subject;
use sim::Micros;
use std::ops::Range;

/// Makes the plan for a run's settings, or says in a sentence why they leave nothing to search. The
/// run has no actions. It must not call the topic's simulation, or the page downloads that twice.
pub type Planner = fn(&dyn Player) -> Result<Plan, String>;

pub struct Plan {
    /// The settings that decide the result: “Sloppy quorum, N = 3, W = 2, R = 2”.
    pub setup: String,
    /// Settings of the workload that the search replaces, such as the length of a run. The user is
    /// told of them.
    pub workload_settings: Vec<Assignment>,
    pub guarantees: Vec<Guarantee>,
    /// What clients do. An episode that is listed twice is twice as likely.
    pub workload: Vec<Episode>,
    /// How many episodes of the workload each run has.
    pub operations: u32,
    pub faults: Vec<FaultKind>,
    /// The most episodes of faults in one run.
    pub most_faults: u32,
    /// When episodes begin.
    pub window: Range<Micros>,
    /// Tells a step of a counterexample, given the log from that step's own event to the failure.
    pub sentence: fn(&Move, &[Event]) -> String,
}

#[derive(Default)]
pub struct Guarantee {
    /// The key of a check.
    pub check: &'static str,
    /// “A read sees the latest write”
    pub title: &'static str,
    /// The keys of the picture's optional parts that show the failure.
    pub parts: Vec<&'static str>,
    /// How long after the check has failed the picture shows that best.
    pub shown_after: Micros,
    /// The first that withstands a search of its own is offered.
    pub remedies: Vec<Remedy>,
    /// The values that decide it. It is not judged if one of them was pasted, but clamped or not
    /// taken.
    pub premises: Vec<Premise>,
    /// Why it cannot be judged, such as what the client does and the model does not. No capital and
    /// no full stop.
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

#[derive(Clone, Debug, PartialEq)]
pub struct Remedy {
    /// It follows “Same faults with”: “a strict quorum”.
    pub name: String,
    pub settings: Vec<Assignment>,
    /// `None` if the settings are not those of one product.
    pub recipe: Option<Recipe>,
}

/// How to apply a remedy in the user's product.
#[derive(Clone, Debug, PartialEq)]
pub struct Recipe {
    pub instructions: Vec<Instruction>,
    /// What it costs every day, in whole sentences.
    pub cost: String,
    /// The worst that it can do, in whole sentences.
    pub risk: String,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Instruction {
    /// Lines to copy. `testkit::remedies` requires that the topic's recorder has tried them with the
    /// real client.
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
    /// The lines of each instruction that has some.
    pub fn snippets(&self) -> Vec<&str> {
        let snippets = self.instructions.iter().filter_map(|instruction| match instruction {
            Instruction::Lines(lines) => Some(lines.as_str()),
            Instruction::Manual { .. } => None,
        });
        snippets.collect()
    }
}

impl Remedy {
    pub fn new(name: impl Into<String>, settings: Vec<Assignment>) -> Remedy {
        Remedy { name: name.into(), settings, recipe: None }
    }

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

    /// Several remedies as one. It has a recipe only if all have.
    pub fn together(name: impl Into<String>, all: &[Remedy]) -> Remedy {
        let recipes: Option<Vec<&Recipe>> = all.iter().map(|it| it.recipe.as_ref()).collect();
        let recipe = recipes.map(|recipes| {
            let joined = |part: fn(&Recipe) -> &str| {
                recipes.iter().map(|it| part(it)).collect::<Vec<_>>().join(" ")
            };
            Recipe {
                instructions: recipes.iter().flat_map(|it| it.instructions.clone()).collect(),
                cost: joined(|it| &it.cost),
                risk: joined(|it| &it.risk),
            }
        });
        Remedy {
            name: name.into(),
            settings: all.iter().flat_map(|it| it.settings.clone()).collect(),
            recipe,
        }
    }
}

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

#[derive(Clone, Debug, PartialEq)]
pub struct Move {
    /// As a link spells it.
    pub action: String,
    /// Two or three words for the timeline: “Ann writes”.
    pub label: String,
    pub is_fault: bool,
    /// The thing in the picture that gets the step's number.
    pub subject: Option<Subject>,
    /// The time since the move before it in the episode.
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
    (0..S::SCHEMA.len()).for_each(|index| settings.set(index, run.setting_value(index)));
    settings
}
