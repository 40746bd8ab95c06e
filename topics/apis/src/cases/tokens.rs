//! Sessions and signed tokens, over twenty minutes from 9:00. Ada, and a thief who has copied her
//! credential, each call a service once a minute.
//!
//! A session is looked up at the login server for every call, so revoking it works at once. A
//! signed token is checked by the service alone, so a copy works until it expires, or until the
//! service fetches a deny list that names it.

use super::{Case, Script};
use crate::model::jwt::{self, Refusal, Verifier};
use crate::settings::{Proof, Rotation, Settings};

pub const MINUTES: u32 = 20;
pub const OUTAGE_MINUTE: u32 = 10;
pub const ROTATION_MINUTE: u32 = 8;

/// The Unix time of a minute after 9:00 UTC on 1 January 2026.
pub fn unix_time(minute: u32) -> i64 {
    1_767_258_000 + 60 * i64::from(minute)
}

pub fn clock(minute: u32) -> String {
    format!("9:{minute:02}")
}

pub fn signing_key(id: u32) -> Vec<u8> {
    format!("an-example-key-that-everybody-knows-{id}").into()
}

/// A signed JWT, with the id of its key and the minutes of its signing and expiry.
#[derive(Clone, Hash)]
pub struct Ticket {
    jwt: String,
    pub key: u32,
    pub signed: u32,
    pub expires: u32,
}

/// When a token is valid, in minutes after 9:00, and the id of the key that signed it.
#[derive(Clone, Copy, Hash)]
pub struct Validity {
    pub signed: u32,
    pub expires: u32,
    pub key: u32,
}

impl Ticket {
    pub fn validity(&self) -> Validity {
        Validity { signed: self.signed, expires: self.expires, key: self.key }
    }
    fn new(key: u32, signed: u32, lifetime: u32) -> Ticket {
        let expires = signed + lifetime;
        let payload = format!(r#"{{"sub":"user7","exp":{}}}"#, unix_time(expires));
        Ticket { jwt: jwt::sign(&payload, &signing_key(key), Some(key)), key, signed, expires }
    }
}

/// How a service answered a call.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Outcome {
    Accepted,
    Expired,
    UnknownKey,
    Revoked,
    LoginDown,
}

#[derive(Clone, Copy, Hash)]
pub struct Call {
    pub minute: u32,
    pub outcome: Outcome,
}

#[derive(Clone, Hash)]
pub struct Tokens {
    /// The minute that comes next.
    pub minute: u32,
    /// Ada's current token.
    pub held: Ticket,
    /// The tokens that Ada had before she refreshed them.
    pub earlier: Vec<Validity>,
    /// The minute of the first theft, and the newest copy.
    pub stolen: Option<(u32, Ticket)>,
    /// The minute in which Ada logged out.
    pub revoked: Option<u32>,
    /// The key with which the login server signs, and the oldest that the services trust.
    pub newest_key: u32,
    pub oldest_key: u32,
    pub is_login_down: bool,
    /// Whether the services' copy of the deny list has Ada's login.
    pub is_listed: bool,
    /// The requests to the login server since Ada logged in.
    pub login_requests: usize,
    pub ada: Vec<Call>,
    pub thief: Vec<Call>,
}

impl Tokens {
    pub fn new(settings: &Settings) -> Tokens {
        Tokens {
            minute: 0,
            held: Ticket::new(1, 0, settings.lifetime),
            earlier: Vec::new(),
            stolen: None,
            revoked: None,
            newest_key: 1,
            oldest_key: 1,
            is_login_down: false,
            is_listed: false,
            login_requests: 0,
            ada: Vec::new(),
            thief: Vec::new(),
        }
    }

    pub fn is_over(&self) -> bool {
        self.minute >= MINUTES
    }

    pub fn can_revoke(&self) -> bool {
        !self.is_over() && self.revoked.is_none() && !self.is_login_down
    }

    /// Starts again and passes the first minute. An earlier thief stays, so that revoking has
    /// somebody to stop.
    pub fn restart(&mut self, settings: &Settings) {
        let earlier = std::mem::replace(self, Tokens::new(settings));
        if earlier.stolen.is_some() {
            self.steal();
        }
        self.pass_minute(settings, &mut Script::new());
    }

    pub fn steal(&mut self) {
        let first_theft = self.stolen.as_ref().map_or(self.minute, |(minute, _)| *minute);
        self.stolen = Some((first_theft, self.held.clone()));
    }

    /// Simulates one minute: first the planned events, then the calls. In the settings, an event at
    /// minute 0 means that it never happens.
    pub fn pass_minute(&mut self, settings: &Settings, script: &mut Script) {
        let now = self.minute;
        self.is_login_down = settings.outage && now >= OUTAGE_MINUTE;
        if now > 0 && now == settings.revoked && !self.is_login_down {
            self.revoked.get_or_insert(now);
        }

        if settings.proof != Proof::Session {
            self.renew(settings);
        }
        if now > 0 && now == settings.stolen && self.stolen.is_none() {
            self.steal();
        }

        if self.revoked.is_none() {
            let outcome = self.check(&self.held.clone(), settings.proof);
            self.ada.push(Call { minute: now, outcome });
        }
        if let Some((_, copy)) = self.stolen.clone() {
            let outcome = self.check(&copy, settings.proof);
            self.thief.push(Call { minute: now, outcome });
        }
        self.minute += 1;
        script.push((Case::Tokens(self.clone()), self.note(settings.proof).into()));
    }

    /// Brings the keys, the deny list and Ada's token up to date.
    fn renew(&mut self, settings: &Settings) {
        let now = self.minute;
        if settings.rotation != Rotation::None && now >= ROTATION_MINUTE {
            self.newest_key = 2;
            if settings.rotation == Rotation::Abrupt || now >= ROTATION_MINUTE + settings.lifetime {
                self.oldest_key = self.newest_key;
            }
        }

        if self.is_login_down {
            return;
        }
        if settings.proof == Proof::DenyList && now.is_multiple_of(settings.sync) {
            self.login_requests += 1;
            self.is_listed = self.revoked.is_some();
        }

        if settings.refresh && now >= self.held.expires && self.revoked.is_none() {
            self.login_requests += 1;
            self.earlier.push(self.held.validity());
            self.held = Ticket::new(self.newest_key, now, settings.lifetime);
        }
    }

    /// A service checks the credential of one call.
    fn check(&mut self, ticket: &Ticket, proof: Proof) -> Outcome {
        if proof == Proof::Session {
            self.login_requests += 1;
            if self.is_login_down {
                return Outcome::LoginDown;
            }
            return if self.revoked.is_some() { Outcome::Revoked } else { Outcome::Accepted };
        }

        let trusted_key_id = jwt::key_id(&ticket.jwt).filter(|id| *id >= self.oldest_key);
        let Some(key) = trusted_key_id.map(signing_key) else { return Outcome::UnknownKey };
        let now = unix_time(self.minute);
        let verifier = Verifier { key: &key, now, leeway: 0, audience: None };
        match verifier.verify(&ticket.jwt) {
            Ok(_) if self.is_listed => Outcome::Revoked,
            Ok(_) => Outcome::Accepted,
            Err(Refusal::Expired) => Outcome::Expired,
            Err(_) => Outcome::UnknownKey,
        }
    }

    /// The outcome that the picture shows: the thief's, if there is one.
    pub fn outcome(&self) -> Option<Outcome> {
        let adas_call = if self.revoked.is_none() { self.ada.last() } else { None };
        self.thief.last().or(adas_call).map(|call| call.outcome)
    }

    /// The thief's calls that got in after the login was revoked.
    pub fn late_calls(&self) -> impl Iterator<Item = &Call> {
        let is_late = |call: &&Call| self.revoked.is_some_and(|revoked| call.minute >= revoked);
        self.thief.iter().filter(is_late).filter(|call| call.outcome == Outcome::Accepted)
    }

    fn was_thief_denied(&self) -> bool {
        self.thief.iter().any(|call| call.outcome == Outcome::Revoked)
    }

    pub fn refused_to_ada(&self) -> usize {
        self.ada.iter().filter(|call| call.outcome != Outcome::Accepted).count()
    }

    /// The sentence that explains the latest minute to the reader.
    fn note(&self, proof: Proof) -> &'static str {
        let Some(outcome) = self.outcome() else { return "Ada has logged out." };
        match outcome {
            Outcome::LoginDown => "The login server is down, so no session can be looked up.",
            Outcome::UnknownKey => "The services no longer know the key that signed this token.",
            Outcome::Revoked if proof == Proof::Session => {
                "The session is deleted, so the copy is useless."
            }
            Outcome::Revoked => "The deny list has reached the services. The copy is refused.",
            Outcome::Expired if self.was_thief_denied() => {
                "The deny list stopped the thief before this expiry."
            }
            Outcome::Expired if self.late_calls().count() > 0 => {
                "Only this expiry stopped the thief."
            }
            Outcome::Expired if self.stolen.is_some() => "The thief’s copy has expired.",
            Outcome::Expired => "The token has expired, so Ada is refused.",
            Outcome::Accepted => self.note_on_accepted_call(proof),
        }
    }

    fn note_on_accepted_call(&self, proof: Proof) -> &'static str {
        if self.revoked.is_some() {
            "Revoked, but no service knows. The copy still gets in."
        } else if self.stolen.is_some() {
            "The services cannot tell the copy from the original."
        } else if proof == Proof::Session {
            "For each call, a service asks whose session it is."
        } else if self.is_login_down {
            "The login server is down, but the token still works."
        } else if self.newest_key > self.oldest_key {
            "Key 2 signs now. The services still accept key 1, too."
        } else if self.held.key > 1 {
            "Ada’s new token is signed with key 2, and gets in."
        } else if !self.earlier.is_empty() {
            "Ada’s app refreshes this token whenever it expires."
        } else {
            "The services check signature and expiry by themselves."
        }
    }
}
