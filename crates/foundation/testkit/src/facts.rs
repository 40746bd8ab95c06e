//! The facts by which a topic decides which checks must hold in a run.

use explainer::Player;

/// The settings and actions of a run, which decide what the models promise for it.
pub struct RunFacts {
    settings: Vec<SettingValue>,
    /// The actions, as links write them.
    pub acts: Vec<String>,
    /// Whether the run uses the reader's own data.
    pub own: bool,
}

struct SettingValue {
    key: &'static str,
    /// As links write it.
    text: String,
    number: i64,
}

impl RunFacts {
    pub fn of(player: &dyn Player) -> RunFacts {
        let mut settings = Vec::new();
        for (index, spec) in player.schema().iter().enumerate() {
            let number = player.setting_value(index);
            settings.push(SettingValue { key: spec.key, text: spec.write(number), number });
        }
        let acts = player.link().actions.into_iter().map(|(_, act)| act).collect();
        RunFacts { settings, acts, own: player.has_own_data() }
    }

    fn setting(&self, key: &str) -> &SettingValue {
        let found = self.settings.iter().find(|setting| setting.key == key);
        found.unwrap_or_else(|| panic!("no setting {key}"))
    }

    /// Whether a setting has one of these values.
    pub fn is(&self, key: &str, one_of: &[&str]) -> bool {
        one_of.contains(&self.setting(key).text.as_str())
    }

    /// A setting's value as a number.
    pub fn n(&self, key: &str) -> i64 {
        self.setting(key).number
    }

    /// Whether the run has an action with one of these names.
    pub fn did(&self, words: &[&str]) -> bool {
        self.acts.iter().any(|act| words.contains(&act.split('(').next().unwrap_or_default()))
    }
}

/// The actions of the cluster kit that break something.
pub const FAULTS: &[&str] =
    &["crash", "wipe", "pause", "slow", "jitter", "lossy", "drift", "cut", "cut-link", "mute"];

/// Whether a cluster's network loses nothing, and has short delays without a long tail.
pub fn has_sound_network(facts: &RunFacts) -> bool {
    facts.n("loss") == 0 && facts.n("delay") <= 80 && facts.is("spread", &["even", "constant"])
}
