//! Encryption in transit and at rest. Ada's address travels over the network to a service and onto
//! its disk. One thief listens on the network, one takes the disk, and one may ask the service with
//! a stolen token, against which neither kind of encryption helps.

use super::{Case, Script};
use crate::model::cipher;
use crate::settings::Settings;

pub const ADDRESS: &str = "4 Elm St";

// Indices into `Journey::loot`.
pub const NETWORK_THIEF: usize = 0;
pub const DISK_THIEF: usize = 1;

#[derive(Clone, Default, Hash)]
pub struct Journey {
    /// What the thieves have got so far: from the network, from the disk, and from the service with
    /// a stolen token.
    pub loot: Vec<Vec<u8>>,
}

impl Journey {
    pub fn run(&mut self, settings: &Settings, script: &mut Script) {
        // The cipher is its own inverse, so the same call encrypts and decrypts.
        let apply_cipher = |is_on, key: &[u8], text: &[u8]| {
            if is_on { cipher::apply(key, text) } else { text.to_vec() }
        };
        let sent = apply_cipher(settings.transit, b"connection", ADDRESS.as_bytes());
        let received = apply_cipher(settings.transit, b"connection", &sent);
        let stored = apply_cipher(settings.rest, b"disk", &received);
        let served = apply_cipher(settings.rest, b"disk", &stored);

        self.steal(sent, "The network carries", script);
        self.steal(stored, "The disk holds", script);
        if settings.leak {
            self.steal(served, "For a stolen token, the service hands out", script);
        }
    }

    /// Gives `bytes` to the next thief. `source` begins the note about it.
    fn steal(&mut self, bytes: Vec<u8>, source: &str, script: &mut Script) {
        let is_plain = bytes == ADDRESS.as_bytes();
        let content = if is_plain { "the plain address" } else { "only scrambled bytes" };
        self.loot.push(bytes);
        script.push((Case::Encryption(self.clone()), format!("{source} {content}.")));
    }

    /// Whether the thief with this index in `loot` has the plain address.
    pub fn is_readable(&self, thief: usize) -> bool {
        self.loot.get(thief).is_some_and(|bytes| bytes == ADDRESS.as_bytes())
    }
}
