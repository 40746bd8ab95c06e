//! The facts by which a topic decides which checks must hold in a run.

use explainer::Player;

/// The settings and actions of a run, which decide what the models promise for it.
pub struct RunFacts {
    /// For each setting: its key, its value as links write it, and the value as a number.
    specs: Vec<(&'static str, String, i64)>,
    pub acts: Vec<String>,
    /// Whether the run uses the reader's own data.
    pub own: bool,
}

impl RunFacts {
    pub fn of(player: &dyn Player) -> RunFacts {
        let schema = player.schema().iter().enumerate();
        let specs = schema
            .map(|(i, spec)| {
                (spec.key, spec.write(player.setting_value(i)), player.setting_value(i))
            })
            .collect();
        let acts = player.link().actions.into_iter().map(|(_, act)| act).collect();
        RunFacts { specs, acts, own: player.has_own_data() }
    }

    pub fn is(&self, key: &str, one_of: &[&str]) -> bool {
        let found = self
            .specs
            .iter()
            .find(|(known, ..)| *known == key)
            .unwrap_or_else(|| panic!("no setting {key}"));
        one_of.contains(&&*found.1)
    }

    pub fn n(&self, key: &str) -> i64 {
        self.specs
            .iter()
            .find(|(known, ..)| *known == key)
            .unwrap_or_else(|| panic!("no setting {key}"))
            .2
    }

    pub fn did(&self, words: &[&str]) -> bool {
        self.acts.iter().any(|act| words.contains(&act.split('(').next().unwrap_or_default()))
    }
}

/// The actions of the cluster kit that break something.
pub const FAULTS: &[&str] =
    &["crash", "wipe", "pause", "slow", "jitter", "lossy", "drift", "cut", "cut-link", "mute"];

pub fn has_sound_network(facts: &RunFacts) -> bool {
    facts.n("loss") == 0 && facts.n("delay") <= 80 && facts.is("spread", &["even", "constant"])
}
