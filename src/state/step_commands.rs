//! The commands that act on a step of a lesson or of an author's figure. A plain figure has no
//! steps, so it calls these commands through a table, and does not download their code. Whatever
//! loads steps calls `install`.

use super::steps::{attempt, navigation, onward, playing, pressing};
use super::{Answer, NextAction, PageState, Place};
use link::Link;
use std::cell::Cell;
use teaching::Step;
use teaching::lesson::Attempt;

thread_local! {
    /// Outside of the browser there is no download to save, so the table is there from the start.
    static INSTALLED: Cell<Option<&'static Table>> =
        const { Cell::new(if cfg!(target_arch = "wasm32") { None } else { Some(&TABLE) }) };
}

pub fn install() {
    INSTALLED.set(Some(&TABLE));
}

impl PageState {
    /// A page without steps needs no table. On any other, the user is told that it is missing.
    fn step_commands(&mut self) -> Option<&'static Table> {
        let table = INSTALLED.get();
        let has_steps = self.lesson.shown_step().is_some() || !self.lessons().is_empty();
        if table.is_none() && has_steps {
            self.messages.say("lesson", "the code for steps has not been loaded");
        }
        table
    }
}

/// Defines each command as a method that calls its implementation, or returns the default without
/// the table.
macro_rules! commands {
    ($(
        $visibility:vis fn $name:ident($($argument:ident: $type:ty),*) $(-> $result:ty)?
            = $implementation:path;
    )*) => {
        struct Table {
            $($name: fn(&mut PageState, $($type),*) $(-> $result)?,)*
        }

        const TABLE: Table = Table { $($name: $implementation,)* };

        impl PageState {
            $($visibility fn $name(&mut self, $($argument: $type),*) $(-> $result)? {
                self.step_commands()
                    .map(|table| (table.$name)(self, $($argument),*))
                    .unwrap_or_default()
            })*
        }
    };
}

commands! {
    pub fn begin(link: &Link) = navigation::begin;
    pub fn enter(place: Place) = navigation::enter;
    pub fn go(link: &Link) -> bool = navigation::go;
    pub fn go_on(action: NextAction) = onward::go_on;
    pub fn go_next() = onward::go_next;
    pub fn go_back() = onward::go_back;
    pub fn answer(answer: Answer) = playing::answer;
    pub fn play_shown_step() = playing::play_shown_step;
    pub fn restart_step(attempt: Option<Attempt>) = attempt::restart_step;
    pub fn attempt_setting(key: &str, value: &str) = attempt::attempt_setting;
    pub(super) fn act_in_step(step: &Step, action: &str, name: &str) = pressing::act_in_step;
    pub(super) fn check_own_step() = navigation::check_own_step;
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::tests::open;

    #[test]
    fn a_command_without_the_table_says_so() {
        let mut state = open("#/quorum?lesson=majority.2");
        assert!(state.messages.all().is_empty());
        INSTALLED.set(None);
        state.go_back();
        install();
        assert_eq!(
            state.messages.all(),
            [link::Complaint::new("lesson", "the code for steps has not been loaded")]
        );
    }
}
