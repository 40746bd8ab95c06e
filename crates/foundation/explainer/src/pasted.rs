//! What a run has from a pasted configuration, as in
//! `pasted=acks,session:300:clamped:session.timeout.ms`. It travels in the link, so that a verdict
//! is as careful after a reload as before. It holds no pasted text.

use crate::Player;
use crate::settings::SettingKey;

pub const KEY: &str = "pasted";
/// In place of a setting's key, if nobody knows which setting a statement is about.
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
    /// The product's name for what was pasted.
    pub name: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    Clamped,
    NotTaken,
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
    /// What is left of a damaged doubt concerns every setting.
    fn read(entry: &str) -> Doubt {
        let (key, value, cause, name) = match entry.splitn(4, ':').collect::<Vec<_>>()[..] {
            [key, value, cause, name] => (key, value, cause, name),
            _ => (ANY_SETTING, "", "", "configuration"),
        };
        let cause = Cause::ALL.into_iter().find(|it| it.word() == cause).unwrap_or(Cause::NotTaken);
        Doubt { key: key.into(), value: value.into(), cause, name: link::shorten(name) }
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
        pasted.doubts.retain(|doubt| {
            let setting = run.schema().iter().enumerate().find(|(_, spec)| spec.key == doubt.key);
            setting.is_none_or(|(index, spec)| spec.write(run.setting_value(index)) == doubt.value)
        });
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

    /// The value of the link's part, or of an entry in `Imported::set`.
    pub fn write(&self) -> String {
        let doubts =
            self.doubts.iter().map(|it| [&it.key, &it.value, it.cause.word(), &it.name].join(":"));
        self.stated.iter().cloned().chain(doubts).collect::<Vec<_>>().join(",")
    }

    pub fn states(&self, setting: impl SettingKey) -> bool {
        self.states_key(setting.key())
    }

    pub fn states_key(&self, key: &str) -> bool {
        self.stated.iter().any(|it| it == key)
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
    fn a_doubt_that_is_cut_off_clears_nothing() {
        assert!(Pasted::read("acks,session:30").doubt_about("acks").is_some());
    }
}
