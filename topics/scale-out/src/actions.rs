//! The reader's actions. The first three buttons keep their places, whatever happens.

use crate::settings::{MOST_USERS, Setting};
use crate::stages::{STAGES, Stage};
use crate::subjects::subject;
use crate::world::{Action, Before, Failure, LARGEST_MACHINE, World, users_in_words};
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
        let stops = || STAGES.iter().filter_map(|stage| self.users_for(stage)).chain([MOST_USERS]);
        let grow = match stops().filter(|users| *users > system.users).min() {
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
        let mut offers = vec![grow, crash_or_repair, celebrity];
        if let Some(stage) = self.missing().find(|stage| self.may_add(stage).is_ok()) {
            offers.push(ActionButton::new(
                &format!("Add {}", stage.name),
                Action::Add(stage.key.into()),
                'a',
            ));
        }

        let mut offer_for = |component, label: &str, act| {
            offers.push(ActionButton {
                label: label.into(),
                act,
                subject: Some(subject(component)),
                key: None,
            });
        };
        for (failure, component, label) in [
            (Failure::Web, Component::Web, "Crash a web server"),
            (Failure::Cache, Component::Cache, "Empty the cache"),
        ] {
            if self.may_fail(failure).is_ok() {
                offer_for(component, label, failure.action());
            }
        }
        // A store cannot bring back the sessions of a server that has already crashed.
        if let Some(store) = Stage::of(Component::Sessions)
            && system.has(Component::Balancer)
            && system.failure.is_none()
            && self.may_add(store).is_ok()
            && !store.is_needed(&self.estimate)
        {
            offer_for(Component::Web, "Add a session store", Action::Add(store.key.into()));
        }
        for users in stops() {
            offer_for(
                Component::Users,
                &format!("Go to {}", users_in_words(users)),
                Action::Users(users),
            );
        }

        offers.push(match system.machine_size {
            LARGEST_MACHINE => ActionButton::new("Use small machines", Action::Resize(1), 'b'),
            size => ActionButton::new(
                "Buy larger machines",
                Action::Resize((4 * size).min(LARGEST_MACHINE)),
                'b',
            ),
        });
        if self.may_fail(Failure::Site).is_ok() {
            offers.push(ActionButton::new("Crash the data centre", Failure::Site.action(), 'd'));
        }
        offers
    }
}
