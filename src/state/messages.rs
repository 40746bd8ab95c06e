//! What the page tells the user about input that it could not use.

use link::Complaint;

#[derive(Default)]
pub struct Messages {
    all: Vec<Complaint>,
    /// The message that says why the user's latest action was refused.
    refusal: Option<Complaint>,
    /// What has changed in the model since the link was made.
    pub earlier_model: Option<String>,
}

impl Messages {
    pub fn all(&self) -> &[Complaint] {
        &self.all
    }

    /// Says `why` about `part`, such as a setting or an action, in place of any earlier message
    /// about it.
    pub fn say(&mut self, part: &str, why: &str) {
        let message = Complaint::new(link::shorten(part), why);
        self.all.retain(|earlier| field_of(earlier) != field_of(&message));
        self.all.push(message);
    }

    pub fn forget(&mut self, part: &str) {
        self.all.retain(|message| message.part != part);
    }

    /// Says why an action is impossible, until the user tries the next one.
    pub fn refuse(&mut self, action: &str, why: &str) {
        self.forget_refusal();
        self.say(action, why);
        self.refusal = self.all.last().cloned();
    }

    /// Whether the only message answers the latest action.
    pub fn is_only_refusal(&self) -> bool {
        self.refusal.is_some() && self.all.len() == 1
    }

    pub(super) fn forget_refusal(&mut self) {
        if let Some(refusal) = self.refusal.take() {
            self.all.retain(|message| *message != refusal);
        }
    }

    pub fn extend(&mut self, more: Vec<Complaint>) {
        for complaint in more {
            if !self.all.contains(&complaint) {
                self.all.push(complaint);
            }
        }
    }

    pub fn clear(&mut self) {
        self.all.clear();
    }
}

/// The part that a message is about, without the value that was given for it.
fn field_of(message: &Complaint) -> Option<&str> {
    message.part.split(['=', ':']).next()
}
