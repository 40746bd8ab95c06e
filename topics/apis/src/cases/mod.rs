//! The simulation. Each mechanism that the reader can choose is a *case*: a short scenario that
//! runs a part of `model` and writes a [`Script`]. [`Demo`] holds the current case, and hands its
//! script to the `steps` kit, which animates it step by step.

pub mod dialogue;
pub mod encryption;
pub mod etag;
pub mod forgery;
pub mod keys;
pub mod oauth;
pub mod retry;
pub mod screen;
pub mod tokens;
pub mod versions;

use crate::import::NothingKept;
use crate::settings::{Action, Settings, Show};
use derive_where::derive_where;
use explainer::Tone;
use explainer::settings::Choice;
use sim::{Micros, SECOND};
use steps::{Step, Story, Structure, Touch};

/// The simulated time that one minute of the tokens case takes.
const MINUTE: Micros = SECOND / 2;

#[derive(Clone, Hash)]
pub enum Case {
    Tokens(tokens::Tokens),
    Jwt(forgery::Forgery),
    Screen(screen::Screen),
    Retry(retry::Retry),
    Etag(etag::Writers),
    Versions(versions::Release),
    Keys(keys::Keys),
    Oauth(oauth::Flow),
    Encryption(encryption::Journey),
}

/// The state after each step, with the note that explains the step to the reader.
pub type Script = Vec<(Case, String)>;

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Demo {
    pub settings: Settings,
    pub case: Case,
    #[derive_where(skip)]
    pub note: String,
    /// Whether `next_script` has run at least once.
    pub has_begun: bool,
}

impl Structure for Demo {
    type Settings = Settings;
    type Operation = Action;
    type Detail = ();
    type Data = NothingKept;

    fn new(settings: &Settings, _seed: u64, _data: &NothingKept) -> Demo {
        let (case, note) = match settings.show {
            Show::Tokens => (Case::Tokens(tokens::Tokens::new(settings)), "Ada has logged in."),
            Show::Jwt => {
                (Case::Jwt(forgery::Forgery::new()), "Anybody who holds this token can read it.")
            }
            Show::Screen => {
                (Case::Screen(Default::default()), "The app has an empty screen to fill.")
            }
            Show::Retry => {
                (Case::Retry(retry::Retry::new(settings)), "Ada presses the button once.")
            }
            Show::Etag => (Case::Etag(etag::Writers::new()), "Ada and Ben share a shopping list."),
            Show::Versions => (
                Case::Versions(versions::Release::FIRST),
                "The old app reads the price in dollars.",
            ),
            Show::Keys => (Case::Keys(keys::Keys::new(settings)), "Every call carries an API key."),
            Show::Oauth => {
                (Case::Oauth(oauth::Flow::new(settings)), "An app wants to read Ada’s orders.")
            }
            Show::Encryption => {
                (Case::Encryption(Default::default()), "Ada is about to send her address.")
            }
        };
        Demo { settings: settings.clone(), case, note: note.into(), has_begun: false }
    }

    fn introduction(&self) -> (String, String) {
        (self.settings.show.label().into(), self.note.clone())
    }

    fn work(&mut self, story: &mut Story<Self>) {
        let left = self.work_left();
        if left > 0 {
            let script = self.next_script();
            let duration = if self.settings.show == Show::Tokens { MINUTE } else { left };
            self.play(script, duration, story);
        }
    }

    /// Apart from the round trips of a screen, no setting changes the length, so that a lesson's
    /// step sees the end.
    fn work_left(&self) -> Micros {
        // Every case but the tokens is played in one go.
        if self.has_begun && !matches!(self.case, Case::Tokens(_)) {
            return 0;
        }
        match &self.case {
            Case::Tokens(tokens) => Micros::from(tokens::MINUTES - tokens.minute) * MINUTE,
            Case::Screen(_) => {
                let round_trips = screen::order(&self.settings).fetch(self.settings.style).len();
                round_trips as Micros * 2 * SECOND
            }
            Case::Versions(_) => 2 * SECOND,
            Case::Jwt(_) | Case::Keys(_) | Case::Encryption(_) => 6 * SECOND,
            Case::Retry(_) => 8 * SECOND,
            Case::Etag(_) | Case::Oauth(_) => 12 * SECOND,
        }
    }
}

impl Demo {
    /// What happens by itself: the next minute of a token, or the whole of any other case.
    pub fn next_script(&mut self) -> Script {
        let settings = &self.settings;
        let mut script = Script::new();
        match &mut self.case {
            Case::Tokens(case) => case.pass_minute(settings, &mut script),
            Case::Jwt(case) => case.present(settings.user, settings, &mut script),
            Case::Screen(case) => case.run(settings, &mut script),
            Case::Retry(case) => case.run(settings, &mut script),
            Case::Etag(case) => case.run(settings, &mut script),
            Case::Versions(case) => case.run(settings, &mut script),
            Case::Keys(case) => case.run(settings, &mut script),
            Case::Oauth(case) => case.run(settings, &mut script),
            Case::Encryption(case) => case.run(settings, &mut script),
        }
        self.has_begun = true;
        script
    }

    /// Adds the script's steps to the story, spread evenly over `duration`, and reports the checks
    /// that each step violates.
    pub fn play(&mut self, script: Script, duration: Micros, story: &mut Story<Self>) {
        let step_duration = duration / script.len().max(1) as Micros;
        for (case, note) in script {
            let has_new_note = note != self.note;
            self.case = case;
            self.note = note;

            let mut step = Step::new(Touch::Moved, ()).lasting(step_duration);
            if has_new_note {
                step = step.saying(self.settings.show.label(), &self.note);
            }
            for (claim, why) in self.breaches() {
                story.violate(claim, why.into());
                step = step.in_tone(Tone::Bad);
            }
            story.record(self, step);
        }
    }
}
