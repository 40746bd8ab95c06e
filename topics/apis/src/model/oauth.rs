//! OAuth's authorisation code for a public client (RFC 6749), with PKCE (RFC 7636).

use sha2::{Digest, Sha256};

/// The hash that an app sends in advance for its secret verifier (PKCE's method S256).
pub fn challenge(verifier: &str) -> String {
    super::jwt::encode(&Sha256::digest(verifier))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    Spent,
    WrongVerifier,
}

/// What the login server keeps about a code that it has issued.
#[derive(Clone, Hash)]
pub struct Code {
    pub challenge: Option<String>,
    pub is_spent: bool,
}

impl Code {
    /// Spends the code, if it is unused and the verifier fits its challenge.
    pub fn redeem(&mut self, verifier: Option<&str>) -> Result<(), Refusal> {
        if self.is_spent {
            return Err(Refusal::Spent);
        }
        if verifier.map(challenge) != self.challenge {
            return Err(Refusal::WrongVerifier);
        }
        self.is_spent = true;
        Ok(())
    }
}
