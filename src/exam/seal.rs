//! Encrypts students' answers for a storage that other pages can read, as all sites under
//! `owner.github.io` can, and all local files in Chromium. The key comes from the homework's link,
//! which the students and their teacher have anyway, and which is stored nowhere in the clear.

use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD as BASE64;
use chacha20poly1305::aead::Aead;
use chacha20poly1305::{ChaCha20Poly1305, KeyInit};
use link::Link;
use sha2::{Digest, Sha256};

/// After it come the nonce and the encrypted text, in Base64.
const HEAD: &str = "Moving Parts sealed, format 1\n";
const NONCE_BYTES: usize = 12;

/// The key of one homework.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Seal([u8; 32]);

pub fn is_sealed(stored: &str) -> bool {
    stored.starts_with(HEAD)
}

impl Seal {
    /// The same for all links of an exam and of its homework.
    pub fn of(link: &Link) -> Seal {
        Seal(Sha256::digest(format!("seal {}", super::identity_of(link))).into())
    }

    /// `None` only for a text of many gigabytes.
    pub fn close(self, text: &str) -> Option<String> {
        // Two different texts must not share a nonce, so it is a keyed hash of the text.
        let hash = Sha256::new().chain_update(self.0).chain_update(text).finalize();
        let nonce: &[u8; NONCE_BYTES] = hash.first_chunk()?;
        let mut bytes = nonce.to_vec();
        bytes.extend(self.cipher().encrypt(nonce.into(), text.as_bytes()).ok()?);
        Some(format!("{HEAD}{}", BASE64.encode(bytes)))
    }

    /// `None` unless this key has sealed the text.
    pub fn open(self, stored: &str) -> Option<String> {
        let bytes = BASE64.decode(stored.strip_prefix(HEAD)?).ok()?;
        let (nonce, encrypted) = bytes.split_first_chunk::<NONCE_BYTES>()?;
        String::from_utf8(self.cipher().decrypt(nonce.into(), encrypted).ok()?).ok()
    }

    fn cipher(self) -> ChaCha20Poly1305 {
        ChaCha20Poly1305::new(&self.0.into())
    }
}
