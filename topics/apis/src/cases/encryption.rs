//! An address travels to a disk, and thieves try to read it.

use super::{Case, Script};
use crate::model::cipher;
use crate::settings::Settings;

pub const ADDRESS: &str = "4 Elm St";

#[derive(Clone, Default, Hash)]
pub struct Journey {
    /// What the thieves have got so far: from the network, from the disk, and from the service with
    /// a stolen token.
    pub loot: Vec<Vec<u8>>,
}

impl Journey {
    pub fn run(&mut self, settings: &Settings, script: &mut Script) {
        let through = |is_on, key: &[u8], text: &[u8]| {
            if is_on { cipher::apply(key, text) } else { text.to_vec() }
        };
        let sent = through(settings.transit, b"connection", ADDRESS.as_bytes());
        let received = through(settings.transit, b"connection", &sent);
        let stored = through(settings.rest, b"disk", &received);
        let served = through(settings.rest, b"disk", &stored);
        let asked = settings.leak.then_some((served, "For a stolen token, the service hands out"));
        for (bytes, source) in
            [(sent, "The network carries"), (stored, "The disk holds")].into_iter().chain(asked)
        {
            let note = format!(
                "{source} {}.",
                if bytes == ADDRESS.as_bytes() {
                    "the plain address"
                } else {
                    "only scrambled bytes"
                }
            );
            self.loot.push(bytes);
            script.push((Case::Encryption(self.clone()), note));
        }
    }

    pub fn is_readable(&self, thief: usize) -> bool {
        self.loot.get(thief).is_some_and(|bytes| bytes == ADDRESS.as_bytes())
    }
}
