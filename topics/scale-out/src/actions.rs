//! The reader's actions and their buttons. The first three buttons keep their places, whatever
//! happens.

use crate::settings::{MOST_USERS, Setting};
use crate::stages::{STAGES, Stage};
use crate::subjects::subject;
use crate::world::{Action, Before, Failure, MAX_MACHINE_SIZE, World, users_in_words};
use explainer::map::Component;
use explainer::{ActionButton, Actions, Assignment};
use sim::Micros;

impl Actions for World {
    fn replaces(action: &Action, setting: Setting) -> bool {
        setting == Setting::Users && matches!(action, Action::Users(_))
    }

    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Users.to(self.system.users)]
    }

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let before = Before { system: self.system.clone(), estimate: self.estimate.clone() };
        self.apply(at, action)?;
        self.before = (at > 0).then_some(before);
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let system = &self.system;
        let grow = match self.milestones().filter(|users| *users > system.users).min() {
            Some(users) => ActionButton::new("Grow to the next limit", Action::Users(users), 'g'),
            None => ActionButton::new("Halve the users", Action::Users(system.users / 2), 'g'),
        };
        let crash_or_repair = match system.failure {
            None => ActionButton::new("Crash a database", Failure::Database.action(), 'c'),
            Some(_) => ActionButton::new("Repair the failure", Action::Repair, 'r'),
        };
        let celebrity = match system.hot_percent {
            0 => ActionButton::new("Let a celebrity post", Action::Hot(20), 'h'),
            _ => ActionButton::new("Spread the hot key", Action::Hot(0), 'h'),
        };
        let mut buttons = vec![grow, crash_or_repair, celebrity];

        if let Some(stage) = self.missing().find(|stage| self.may_add(stage).is_ok()) {
            let label = format!("Add {}", stage.name);
            buttons.push(ActionButton::new(&label, Action::Add(stage.key.into()), 'a'));
        }
        buttons.extend(self.component_buttons());

        buttons.push(if system.machine_size == MAX_MACHINE_SIZE {
            ActionButton::new("Use small machines", Action::Resize(1), 'b')
        } else {
            let larger = (4 * system.machine_size).min(MAX_MACHINE_SIZE);
            ActionButton::new("Buy larger machines", Action::Resize(larger), 'b')
        });
        if self.may_fail(Failure::Site).is_ok() {
            buttons.push(ActionButton::new("Crash the data centre", Failure::Site.action(), 'd'));
        }
        buttons
    }
}

impl World {
    /// The numbers of users at which the system needs another part, and the highest number.
    fn milestones(&self) -> impl Iterator<Item = u32> {
        STAGES.iter().filter_map(|stage| self.users_for(stage)).chain([MOST_USERS])
    }

    /// The buttons that belong to one component of the picture.
    fn component_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut buttons = Vec::new();
        let mut add = |component, label: &str, act| {
            let subject = Some(subject(component));
            buttons.push(ActionButton { label: label.into(), act, subject, key: None });
        };

        if self.may_fail(Failure::Web).is_ok() {
            add(Component::Web, "Crash a web server", Failure::Web.action());
        }
        if self.may_fail(Failure::Cache).is_ok() {
            add(Component::Cache, "Empty the cache", Failure::Cache.action());
        }
        // A store cannot bring back the sessions of a server that has already crashed.
        if let Some(store) = Stage::of(Component::Sessions)
            && self.system.has(Component::Balancer)
            && self.system.failure.is_none()
            && self.may_add(store).is_ok()
            && !store.is_needed(&self.estimate)
        {
            add(Component::Web, "Add a session store", Action::Add(store.key.into()));
        }
        for users in self.milestones() {
            let label = format!("Go to {}", users_in_words(users));
            add(Component::Users, &label, Action::Users(users));
        }
        buttons
    }
}
