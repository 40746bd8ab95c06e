//! Signing with a shared secret.

use sha2::{Digest, Sha256};

const BLOCK_BYTES: usize = 64;

/// RFC 2104.
pub fn hmac_sha256(secret: &[u8], message: &[u8]) -> [u8; 32] {
    let mut key =
        if secret.len() > BLOCK_BYTES { Sha256::digest(secret).to_vec() } else { secret.to_vec() };
    key.resize(BLOCK_BYTES, 0);
    let hash = |pad: u8, text: &[u8]| -> [u8; 32] {
        let padded: Vec<u8> = key.iter().map(|byte| byte ^ pad).collect();
        Sha256::new().chain_update(padded).chain_update(text).finalize().into()
    };
    hash(0x5c, &hash(0x36, message))
}
