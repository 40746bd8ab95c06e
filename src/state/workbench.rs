//! Carries out the commands of a topic's form: the fields and buttons with which some topics let
//! the user edit their data, for example a system's design.

use super::PageState;
use super::edits::Edit;
use explainer::form::{Command, Reveal};

const NO_FORM: &str = "this figure cannot be changed here; open it in full";

impl PageState {
    pub fn has_form(&self) -> bool {
        self.extras().is_some_and(|run| !run.form_label().is_empty())
    }

    /// Carries out a command of the form. A run that was playing goes on.
    pub fn submit(&mut self, command: Command) -> Result<Reveal, String> {
        let was_playing = self.playback.is_playing;
        let outcome = self.edit(Edit::Data, None, |state| {
            state.change_at_rest(|run| run.extras_mut().ok_or(NO_FORM)?.begin_command(&command))
        });
        // The options of a new item can take the focus only once the item exists.
        if outcome.as_ref().is_ok_and(|effect| effect.reveal == Reveal::Options) {
            self.finish_work();
        }
        let plays = outcome.as_ref().is_ok_and(|effect| effect.play.is_some());
        if plays && !self.environment.allows_motion() {
            self.play_until_settled();
        } else if plays || was_playing {
            self.play_until(None);
        }
        outcome.map(|effect| effect.reveal)
    }
}
