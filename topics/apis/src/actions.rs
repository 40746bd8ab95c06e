//! The reader's actions and their buttons. An action runs on the current case (the mechanism that
//! is shown), which appends its steps to a script. The script is then played at one step a second.

use crate::World;
use crate::cases::dialogue::MOST_MESSAGES;
use crate::cases::{Case, Demo, Script, keys, oauth, retry};
use crate::model::gate::Scope;
use crate::settings::{Action, Setting, Settings, Show};
use explainer::{ActionButton, Actions, Assignment};
use sim::{Micros, SECOND};
use steps::Story;

impl Demo {
    fn perform(&mut self, action: &Action, story: &mut Story<Self>) -> Result<(), String> {
        // An action that comes before the case has started must follow the case's own steps.
        let must_start_case = !self.has_begun && self.settings.show != Show::Tokens;
        let mut script = if must_start_case { self.next_script() } else { Script::new() };
        if self.is_full() {
            return Err(
                "the picture has no room for more requests; go back to an earlier moment".into()
            );
        }

        let settings = &self.settings;
        match (&mut self.case, action) {
            (Case::Tokens(case), Action::Steal) => {
                if case.is_over() {
                    case.restart(settings);
                }
                case.steal();
                script.push((
                    self.case.clone(),
                    "A thief copies what Ada sends with her calls.".into(),
                ));
            }
            (Case::Tokens(case), Action::Revoke) => {
                if !case.can_revoke() {
                    case.restart(settings);
                }
                case.revoked = Some(case.minute);
                script.push((self.case.clone(), "Ada logs out, which revokes her login.".into()));
            }
            (Case::Jwt(case), Action::Forge) => {
                // Cycles through the users 1 to 9, so that only one digit changes.
                let next_user = case.user % 9 + 1;
                case.present(next_user, settings, &mut script)
            }
            (Case::Screen(case), Action::Send) => {
                case.trips.clear();
                case.run(settings, &mut script);
            }
            (Case::Retry(case), Action::Send) => case.send(settings, &mut script),
            (Case::Keys(case), Action::Send) => {
                case.call(keys::CHECKOUT, Scope::Order, &mut script);
            }
            (Case::Etag(case), Action::Send) => case.send(settings, &mut script),
            (Case::Oauth(case), Action::Send) => case.redeem(oauth::APP, &mut script),
            (Case::Encryption(case), Action::Send) => {
                case.loot.clear();
                case.run(settings, &mut script);
            }
            _ => {
                return Err(
                    "this mechanism has no such action; choose another one in the settings".into(),
                );
            }
        }

        let duration = script.len() as Micros * SECOND;
        self.play(script, duration, story);
        Ok(())
    }

    pub(crate) fn buttons(&self) -> Vec<ActionButton<Action>> {
        if self.is_full() {
            return Vec::new();
        }

        let send = |label| vec![ActionButton::new(label, Action::Send, 's')];
        match &self.case {
            Case::Tokens(case) => vec![
                ActionButton::new(
                    if case.is_over() { "Start again and steal" } else { "Steal a copy" },
                    Action::Steal,
                    's',
                ),
                ActionButton::new(
                    if case.can_revoke() { "Revoke the login" } else { "Start again and revoke" },
                    Action::Revoke,
                    'v',
                ),
            ],
            Case::Jwt(_) => vec![ActionButton::new("Change one byte", Action::Forge, 'c')],
            Case::Screen(_) => send("Load the screen again"),
            Case::Retry(_) => send("Send it again"),
            Case::Etag(_) => send("Ben reads and tries again"),
            Case::Keys(_) => send("Order once more"),
            Case::Oauth(_) => send("Use the code again"),
            Case::Encryption(_) => send("Send the address again"),
            _ => Vec::new(),
        }
    }

    /// Whether the picture has no room for another request.
    fn is_full(&self) -> bool {
        match &self.case {
            Case::Retry(case) => case.tries >= retry::MOST_TRIES,
            Case::Keys(case) => case.callers[keys::CHECKOUT].calls.len() >= keys::MOST_CALLS,
            Case::Etag(case) => case.messages.len() >= MOST_MESSAGES,
            Case::Oauth(case) => case.messages.len() >= MOST_MESSAGES,
            _ => false,
        }
    }
}

impl Actions<Settings> for World {
    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, Demo::perform)
    }

    fn replaces(action: &Action, setting: Setting) -> bool {
        matches!(
            (action, setting),
            (Action::Steal, Setting::Stolen)
                | (Action::Revoke, Setting::Revoked)
                | (Action::Forge, Setting::User)
        )
    }

    fn present_values(&self) -> Vec<Assignment> {
        let Case::Tokens(case) = &self.shown().case else { return Vec::new() };
        let stolen = case.stolen.as_ref().map(|(minute, _)| Setting::Stolen.to(*minute));
        let revoked = case.revoked.map(|minute| Setting::Revoked.to(minute));
        stolen.into_iter().chain(revoked).collect()
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        self.latest().buttons()
    }
}
