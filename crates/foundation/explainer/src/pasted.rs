//! Remembers which settings of a run come from a configuration that the user pasted, and which of
//! them the simulation could not take as they were. The page gives no verdict that depends on such
//! a doubtful setting.
//!
//! This is stored in the link, so that it survives a reload. It holds no pasted text. In
//! `pasted=acks,session:300:clamped:session.timeout.ms`, `acks` is a setting that the paste states,
//! and the second entry is a [`Doubt`]: `key:value:cause:name`.

use crate::Player;
use crate::settings::SettingKey;

pub const KEY: &str = "pasted";
/// Takes the place of a setting's key in a doubt that may concern any setting.
pub const ANY_SETTING: &str = "any";

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pasted {
    /// The keys of the settings that the paste states.
    pub stated: Vec<String>,
    pub doubts: Vec<Doubt>,
}

/// A setting whose value in the run may not be the user's.
#[derive(Clone, Debug, PartialEq)]
pub struct Doubt {
    pub key: String,
    /// The value that the run got, as a link spells it. The doubt ends when the user chooses
    /// another.
    pub value: String,
    pub cause: Cause,
    /// The real product's name for what was pasted, such as `session.timeout.ms`.
    pub name: String,
}

/// Why a setting is in doubt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The simulation has the nearest value that it can take.
    Clamped,
    /// The simulation could not use the pasted value.
    NotTaken,
    /// The paste gives the setting two values.
    TwoValues,
    /// An error or a warning in the paste names the setting.
    Complaint,
    /// The application's code decides.
    Code,
    /// The paste does not show the part of the system that has the setting, such as the producer.
    Absent,
}

impl Cause {
    const ALL: [Cause; 6] = [
        Cause::Clamped,
        Cause::NotTaken,
        Cause::TwoValues,
        Cause::Complaint,
        Cause::Code,
        Cause::Absent,
    ];

    /// How a link spells the cause.
    fn word(self) -> &'static str {
        match self {
            Cause::Clamped => "clamped",
            Cause::NotTaken => "untaken",
            Cause::TwoValues => "twice",
            Cause::Complaint => "error",
            Cause::Code => "code",
            Cause::Absent => "absent",
        }
    }
}

impl Doubt {
    /// Reads `key:value:cause:name`. An entry that was cut off puts every setting in doubt.
    fn read(entry: &str) -> Doubt {
        let fields: Vec<&str> = entry.splitn(4, ':').collect();
        let [key, value, cause_word, name] =
            fields.try_into().unwrap_or([ANY_SETTING, "", "", "configuration"]);
        let cause = Cause::ALL.into_iter().find(|cause| cause.word() == cause_word);
        Doubt {
            key: key.into(),
            value: value.into(),
            cause: cause.unwrap_or(Cause::NotTaken),
            name: link::shorten(name),
        }
    }

    fn write(&self) -> String {
        [&self.key, &self.value, self.cause.word(), &self.name].join(":")
    }

    /// Whether the user has since chosen another value for the setting.
    fn has_ended(&self, run: &dyn Player) -> bool {
        let setting = run.schema().iter().enumerate().find(|(_, spec)| spec.key == self.key);
        setting.is_some_and(|(index, spec)| spec.write(run.setting_value(index)) != self.value)
    }

    fn reason(&self) -> String {
        match self.cause {
            Cause::Clamped => format!("the simulator cannot take your {} as it is", self.name),
            Cause::NotTaken => format!("the simulator could not use your {}", self.name),
            Cause::TwoValues => format!("the paste has two values for {}", self.name),
            Cause::Complaint => {
                format!("an error or a warning in the paste names your {}", self.name)
            }
            Cause::Code => "it depends on your code, which is not analysed".into(),
            Cause::Absent => format!("the paste shows no {}", self.name),
        }
    }
}

impl Pasted {
    /// `None` if the run does not come from a configuration. Leaves out the doubts that have ended.
    pub fn of(run: &dyn Player) -> Option<Pasted> {
        let (_, text) = run.link().parts.into_iter().find(|(key, _)| key == KEY)?;
        let mut pasted = Pasted::read(&text);
        pasted.doubts.retain(|doubt| !doubt.has_ended(run));
        Some(pasted)
    }

    fn read(text: &str) -> Pasted {
        let (doubts, stated): (Vec<&str>, Vec<&str>) =
            text.split(',').partition(|entry| entry.contains(':'));
        Pasted {
            stated: stated.into_iter().map(String::from).collect(),
            doubts: doubts.into_iter().map(Doubt::read).collect(),
        }
    }

    /// The value of the link's parameter, or of an entry in `Imported::set`.
    pub fn write(&self) -> String {
        let mut entries = self.stated.clone();
        entries.extend(self.doubts.iter().map(Doubt::write));
        entries.join(",")
    }

    /// Whether the paste gives a value for this setting.
    pub fn states(&self, setting: impl SettingKey) -> bool {
        self.states_key(setting.key())
    }

    pub fn states_key(&self, key: &str) -> bool {
        self.stated.iter().any(|stated| stated == key)
    }

    /// Why the run's value of a setting may not be the user's, without a capital or a full stop.
    pub fn doubt_about(&self, key: &str) -> Option<String> {
        self.doubts
            .iter()
            .find(|doubt| doubt.key == key || doubt.key == ANY_SETTING)
            .map(Doubt::reason)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_gives_back_what_was_written() {
        let text = "acks,session,session:300:clamped:session.timeout.ms,idempotent:on:untaken:\
                    retries,reset:latest:twice:x";
        let pasted = Pasted::read(text);
        assert_eq!(pasted.write(), text);
        assert_eq!(
            pasted.doubt_about("idempotent").unwrap(),
            "the simulator could not use your retries"
        );
        assert_eq!(pasted.doubt_about("acks"), None);
    }

    #[test]
    fn a_doubt_that_is_cut_off_concerns_every_setting() {
        assert!(Pasted::read("acks,session:30").doubt_about("acks").is_some());
    }
}
