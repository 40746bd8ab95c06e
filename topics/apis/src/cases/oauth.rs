//! OAuth's authorisation code flow: an app gets a token without seeing Ada's password. The login
//! server sends a one-time code through the browser, and the app exchanges it for the token.
//!
//! With PKCE, the app first sends the hash of a secret (the verifier), and must show the secret
//! together with the code. A thief who copies only the code then cannot use it.

use super::dialogue::{Fate, Message};
use super::{Case, Script};
use crate::model::oauth::{Code, Refusal, challenge};
use crate::settings::Settings;

/// The parties are indices into `NAMES` and `Flow::known`.
pub const APP: usize = 0;
const BROWSER: usize = 1;
const LOGIN: usize = 2;
pub const THIEF: usize = 3;
pub const NAMES: [&str; 4] = ["app", "browser", "login server", "thief"];
const VERIFIER: &str = "a-real-app-draws-this-at-random-for-each-login";

#[derive(Clone, Hash)]
pub struct Flow {
    code: Code,
    pub messages: Vec<Message>,
    /// What each party holds, of the things that the picture shows.
    pub known: [Vec<&'static str>; 4],
}

impl Flow {
    pub fn new(settings: &Settings) -> Flow {
        let app_holds = if settings.pkce { vec!["secret"] } else { Vec::new() };
        Flow {
            code: Code { challenge: settings.pkce.then(|| challenge(VERIFIER)), is_spent: false },
            messages: Vec::new(),
            known: [app_holds, vec!["password"], vec![], vec![]],
        }
    }

    pub fn run(&mut self, settings: &Settings, script: &mut Script) {
        let request = if settings.pkce { "log in, hash" } else { "log in" };
        let redirect = Message::new(APP, BROWSER, request);
        self.record(redirect, "The app sends Ada’s browser to the login server.", script);

        let login: &[&str] = if settings.pkce { &["password", "hash"] } else { &["password"] };
        self.pass(BROWSER, LOGIN, login, "Ada logs in there, and allows the app to read.", script);
        self.pass(
            LOGIN,
            BROWSER,
            &["code"],
            "The login server answers with a code that works once.",
            script,
        );
        self.pass(BROWSER, APP, &["code"], "The browser carries the code back to the app.", script);

        if settings.leak {
            self.known[THIEF].push("code");
            self.redeem(THIEF, script);
        }
        self.redeem(APP, script);
    }

    pub fn knows(&self, party: usize, what: &str) -> bool {
        self.known[party].contains(&what)
    }

    /// `party` asks the login server to exchange the code for a token.
    pub fn redeem(&mut self, party: usize, script: &mut Script) {
        let verifier = self.knows(party, "secret").then_some(VERIFIER);
        let request =
            Message::new(party, LOGIN, if verifier.is_some() { "code, secret" } else { "code" });
        self.record(request, &format!("The {} offers the code for a token.", NAMES[party]), script);

        let verdict = self.code.redeem(verifier);
        let (words, note) = match verdict {
            Ok(()) if party == THIEF => {
                ("token", "The code alone is enough, so the thief gets the token.")
            }
            Ok(()) if verifier.is_some() => {
                ("token", "Only the app has the secret that fits the hash.")
            }
            Ok(()) => ("token", "The app has a token, and never saw the password."),
            Err(Refusal::Spent) if self.knows(THIEF, "token") => {
                ("already used", "The thief was first, and has the token.")
            }
            Err(Refusal::Spent) => ("already used", "A code works only once."),
            Err(Refusal::WrongVerifier) => {
                ("no secret", "Without the secret, the code is useless.")
            }
        };

        if verdict.is_ok() {
            self.known[party].push("token");
        }
        let fate = if verdict.is_ok() { Fate::Granted } else { Fate::Refused };
        self.record(Message { fate, ..Message::new(LOGIN, party, words) }, note, script);
    }

    /// Sends values to a party, which holds them from then on.
    fn pass(
        &mut self,
        from: usize,
        to: usize,
        what: &[&'static str],
        note: &str,
        script: &mut Script,
    ) {
        self.known[to].extend(what);
        self.record(Message::new(from, to, &what.join(", ")), note, script);
    }

    /// Adds a message, and appends the resulting state to the script.
    fn record(&mut self, message: Message, note: &str, script: &mut Script) {
        self.messages.push(message);
        script.push((Case::Oauth(self.clone()), note.into()));
    }
}
