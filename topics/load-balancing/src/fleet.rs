//! The configuration of each server: its weight, role, limits and health checks. It comes from the
//! settings, or from a configuration that the user has pasted.
//!
//! A pasted fleet is stored in the link, as in `own-servers=3c100.1.1b`: three servers, of which
//! the first has weight 3 and at most 100 connections, and the last is a backup.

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

    /// The size of a server of this weight, as a multiple of the lightest server's slots (the
    /// requests that it can work on at once).
    pub fn capacity(&self, weight: u32) -> usize {
        let lightest = self.lightest();
        let rounded_ratio = (2 * weight + lightest) / (2 * lightest);
        rounded_ratio.clamp(1, MOST_CAPACITY) as usize
    }

    /// The configuration of the server with this index, which may have been added during the run.
    pub fn spec(&self, settings: &Settings, server: usize) -> ServerSpec {
        if let Some(last) = self.0.last() {
            let added_later = ServerSpec { weight: self.lightest(), role: Role::Ordinary, ..*last };
            return self.0.get(server).copied().unwrap_or(added_later);
        }
        let weight = if server == 0 { settings.first_weight } else { 1 };

        // HAProxy's policy "first" moves on to the next server only at a limit.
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
        match self.role {
            Role::Ordinary => {}
            Role::Backup => text.push('b'),
            Role::Disabled => text.push('d'),
        }
        if !self.is_checked {
            text.push('u');
        }
        for (letter, value, usual) in [
            ('c', self.max_connections, usual.max_connections),
            ('f', self.max_fails, usual.max_fails),
            ('t', self.fail_timeout_s, usual.fail_timeout_s),
        ] {
            if value != usual {
                text += &format!("{letter}{value}");
            }
        }
        text
    }

    fn from_link(text: &str) -> Option<ServerSpec> {
        // Splitting at the letters gives the weight, and then each letter's number, which may be
        // empty.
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
        if self.0.is_empty() {
            return (Vec::new(), None);
        }
        let servers: Vec<_> = self.0.iter().map(|spec| spec.to_link()).collect();
        (vec![(OWN_SERVERS, servers.join("."))], None)
    }
    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != OWN_SERVERS {
            return None;
        }
        let fits = |specs: &Vec<ServerSpec>| {
            specs.len() <= MOST_SERVERS
                && specs.iter().map(|spec| spec.weight).sum::<u32>() <= MOST_TOTAL_WEIGHT
        };
        let specs: Option<Vec<_>> = value.split('.').map(ServerSpec::from_link).collect();
        let Some(specs) = specs.filter(fits) else {
            return Some(Err(format!(
                "write the servers’ weights with dots between them, and b after a backup, such as \
                 3.1.1b. The limits are {MOST_SERVERS} servers, a weight of {MOST_WEIGHT}, and \
                 {MOST_TOTAL_WEIGHT} in all"
            )));
        };
        self.0 = Rc::new(specs);
        Some(Ok(()))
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
