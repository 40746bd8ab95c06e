//! Forging a JSON Web Token. The user's number in the payload of a signed token is changed, while
//! the signature stays. A service that verifies the token computes another signature, and refuses
//! it.

use super::tokens::{signing_key, unix_time};
use super::{Case, Script};
use crate::model::jwt::{self, Verifier};
use crate::settings::Settings;

pub const SIGNED_USER: u32 = 7;

#[derive(Clone, Hash)]
pub struct Forgery {
    pub token: String,
    pub user: u32,
    /// The signature that the service has computed.
    pub computed: Option<[u8; 32]>,
    /// `None` until the service has decided.
    pub is_accepted: Option<bool>,
}

pub fn payload(user: u32) -> String {
    format!(r#"{{"sub":"user{user}","exp":{}}}"#, unix_time(15))
}

impl Forgery {
    pub(super) fn new() -> Forgery {
        let token = jwt::sign(&payload(SIGNED_USER), &signing_key(1), None);
        Forgery { token, user: SIGNED_USER, computed: None, is_accepted: None }
    }

    /// Writes a user into the payload, and sends the token with its old signature.
    pub fn present(&mut self, user: u32, settings: &Settings, script: &mut Script) {
        let old = self.token.clone();
        let key = signing_key(1);
        let [header, _, signature] = jwt::parts(&old).unwrap_or_default();
        let payload = jwt::encode(payload(user).as_bytes());
        *self = Forgery {
            token: [header, &payload, signature].join("."),
            user,
            computed: None,
            is_accepted: None,
        };

        let note = if user == SIGNED_USER {
            "The token is sent as it was signed."
        } else {
            "One byte of the payload is changed."
        };
        self.record(note, script);

        if !settings.verify {
            self.is_accepted = Some(jwt::object(&payload).is_some());
            self.record("The service only decodes, and believes what it reads.", script);
            return;
        }

        self.computed = Some(jwt::signature(header, &payload, &key));
        self.record("The service computes the signature with its key.", script);

        let verifier = Verifier { key: &key, now: unix_time(0), leeway: 0, audience: None };
        let is_accepted = verifier.verify(&self.token).is_ok();
        self.is_accepted = Some(is_accepted);
        let note = if is_accepted {
            "Both signatures are the same."
        } else {
            "One changed byte gives a very different signature."
        };
        self.record(note, script);
    }

    fn record(&self, note: &str, script: &mut Script) {
        script.push((Case::Jwt(self.clone()), note.into()));
    }

    /// The decoded signature that the token itself carries.
    pub fn carried_signature(&self) -> Vec<u8> {
        jwt::parts(&self.token)
            .and_then(|[.., signature]| jwt::decode(signature))
            .unwrap_or_default()
    }

    /// In how many bytes the computed signature differs from the token's, or 0 before it is
    /// computed.
    pub fn differing_bytes(&self) -> usize {
        self.computed
            .iter()
            .flatten()
            .zip(self.carried_signature())
            .filter(|(computed, carried)| *computed != carried)
            .count()
    }
}
