//! Signing with a shared secret.

use sha2::{Digest, Sha256};

/// The block size of SHA-256.
const BLOCK_BYTES: usize = 64;
const INNER_PAD: u8 = 0x36;
const OUTER_PAD: u8 = 0x5c;

/// The HMAC (RFC 2104) of `message`, with SHA-256 as its hash function.
pub fn hmac_sha256(secret: &[u8], message: &[u8]) -> [u8; 32] {
    // The key is exactly one block long. A longer secret is hashed first.
    let mut key =
        if secret.len() > BLOCK_BYTES { Sha256::digest(secret).to_vec() } else { secret.to_vec() };
    key.resize(BLOCK_BYTES, 0);

    let keyed_hash = |pad: u8, text: &[u8]| -> [u8; 32] {
        let padded_key: Vec<u8> = key.iter().map(|byte| byte ^ pad).collect();
        Sha256::new().chain_update(padded_key).chain_update(text).finalize().into()
    };
    let inner_hash = keyed_hash(INNER_PAD, message);
    keyed_hash(OUTER_PAD, &inner_hash)
}
