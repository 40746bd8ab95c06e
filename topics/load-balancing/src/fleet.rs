//! What the configuration says about each server: that of the settings, or the reader's own.

use crate::settings::{MOST_SERVERS, Policy, Setting, Settings};
use explainer::{OwnData, SettingSpec};
use std::rc::Rc;

/// The URL parameter that holds the reader's own servers.
const OWN_SERVERS: &str = "own-servers";
pub const MOST_WEIGHT: u32 = 256;
/// A hash ring has up to 160 points for each unit of weight, so the sum of all weights has a limit.
pub const MOST_TOTAL_WEIGHT: u32 = 1_000;
/// A server has at most this many times the slots of the lightest.
const MOST_CAPACITY: u32 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    Ordinary,
    /// It gets requests only while no ordinary server can take them.
    Backup,
    /// The configuration takes it out of rotation.
    Disabled,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ServerSpec {
    pub weight: u32,
    pub role: Role,
    /// 0 means no limit.
    pub max_connections: u32,
    /// The passive check takes the server out after this many failures. 0 means never.
    pub max_fails: u32,
    pub fail_timeout_s: u32,
    /// Whether active health checks include it.
    pub is_checked: bool,
}

impl Default for ServerSpec {
    fn default() -> ServerSpec {
        let role = Role::Ordinary;
        ServerSpec {
            weight: 1,
            role,
            max_connections: 0,
            max_fails: 1,
            fail_timeout_s: 10,
            is_checked: true,
        }
    }
}

/// The servers of a pasted configuration. Without one, the list is empty and the settings describe
/// the servers.
#[derive(Clone, Default, Hash)]
pub struct Fleet(pub Rc<Vec<ServerSpec>>);

impl Fleet {
    /// The weight of a server of ordinary size.
    pub fn lightest(&self) -> u32 {
        let enabled = self.0.iter().filter(|spec| spec.role != Role::Disabled);
        enabled.map(|spec| spec.weight).min().unwrap_or(1)
    }

    /// How many times the slots of an ordinary server a server of this weight has.
    pub fn capacity(&self, weight: u32) -> usize {
        ((2 * weight + self.lightest()) / (2 * self.lightest())).clamp(1, MOST_CAPACITY) as usize
    }

    /// A server from the start of the run, or one that is added later.
    pub fn spec(&self, settings: &Settings, server: usize) -> ServerSpec {
        if let Some(last) = self.0.last() {
            return self.0.get(server).copied().unwrap_or(ServerSpec {
                weight: self.lightest(),
                role: Role::Ordinary,
                ..*last
            });
        }
        let weight = if server == 0 { settings.first_weight } else { 1 };
        let max_connections =
            if settings.policy == Policy::HaproxyFirst { settings.slots * weight } else { 0 };
        ServerSpec {
            weight: weight as u32,
            max_connections: max_connections as u32,
            ..ServerSpec::default()
        }
    }
}

impl ServerSpec {
    /// The weight, and a letter for all that is not the default, as in `3bc100`.
    fn to_link(self) -> String {
        let usual = ServerSpec::default();
        let mut text = self.weight.to_string();
        for (letter, is_set) in [
            ('b', self.role == Role::Backup),
            ('d', self.role == Role::Disabled),
            ('u', !self.is_checked),
        ] {
            text.extend(is_set.then_some(letter));
        }
        for (letter, value, usual) in [
            ('c', self.max_connections, usual.max_connections),
            ('f', self.max_fails, usual.max_fails),
            ('t', self.fail_timeout_s, usual.fail_timeout_s),
        ] {
            text.extend((value != usual).then(|| format!("{letter}{value}")));
        }
        text
    }

    fn from_link(text: &str) -> Option<ServerSpec> {
        let mut numbers = text.split(|letter: char| !letter.is_ascii_digit());
        let weight =
            numbers.next()?.parse().ok().filter(|weight| (1..=MOST_WEIGHT).contains(weight))?;
        let mut spec = ServerSpec { weight, ..ServerSpec::default() };
        for part in text.chars().filter(|letter| !letter.is_ascii_digit()).zip(numbers) {
            match part {
                ('b', "") => spec.role = Role::Backup,
                ('d', "") => spec.role = Role::Disabled,
                ('u', "") => spec.is_checked = false,
                ('c', number) => spec.max_connections = number.parse().ok()?,
                ('f', number) => spec.max_fails = number.parse().ok()?,
                ('t', number) => spec.fail_timeout_s = number.parse().ok()?,
                _ => return None,
            }
        }
        Some(spec)
    }
}

impl OwnData for Fleet {
    fn adopt(&mut self, made: Box<dyn std::any::Any>) {
        if let Ok(made) = made.downcast() {
            *self = *made;
        }
    }
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let text = self.0.iter().map(|spec| spec.to_link()).collect::<Vec<_>>().join(".");
        ((!text.is_empty()).then_some((OWN_SERVERS, text)).into_iter().collect::<Vec<_>>(), None)
    }
    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != OWN_SERVERS {
            return None;
        }
        let fits = |specs: &Vec<ServerSpec>| {
            specs.len() <= MOST_SERVERS
                && specs.iter().map(|spec| spec.weight).sum::<u32>() <= MOST_TOTAL_WEIGHT
        };
        let specs =
            value.split('.').map(ServerSpec::from_link).collect::<Option<Vec<_>>>().filter(fits);
        Some(specs.map(|specs| self.0 = Rc::new(specs)).ok_or_else(|| {
            format!(
                "write the servers’ weights with dots between them, and b after a backup, such as \
                 3.1.1b. The limits are {MOST_SERVERS} servers, a weight of {MOST_WEIGHT}, and \
                 {MOST_TOTAL_WEIGHT} in all"
            )
        }))
    }
    fn replaces(&self, setting: &SettingSpec) -> bool {
        !self.0.is_empty() && setting.is(Setting::FirstWeight)
    }
    fn setting_chosen(&mut self, setting: &SettingSpec) {
        if setting.is(Setting::Servers) {
            *self = Fleet::default();
        }
    }
}
