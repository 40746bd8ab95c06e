//! The reader's actions and their buttons.

use crate::World;
use crate::broker::{Broker, DEAD_LETTERS};
use crate::settings::{Action, MOST_WORKERS, Setting, Settings};
use explainer::{ActionButton, Actions, Assignment, Tone};
use flow::{HasTraffic, Health, Lane, System};
use sim::Micros;

impl Actions<Settings> for World {
    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, perform)
    }

    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Workers.to(self.first().topic.workers_per_queue())]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let Lane { topic: broker, system } = self.first();
        // These buttons get no keyboard shortcut, because `flow` has the same ones, with shortcuts,
        // for whichever worker is selected.
        let for_worker_a =
            |label, action| ActionButton { key: None, ..ActionButton::new(label, action, ' ') };
        let crash = match system.stations[0].health {
            Health::Up => for_worker_a("Crash A", Action::Crash(1)),
            Health::Down | Health::Failing => for_worker_a("Restart A", Action::Restart(1)),
        };

        let mut buttons = vec![ActionButton::new("Send a burst", Action::Burst(20), 'r'), crash];
        if broker.workers_per_queue() < MOST_WORKERS {
            buttons.push(ActionButton::new("Add a consumer", Action::Add, 'a'));
        }
        if !broker.settings.is_sqs() {
            buttons.push(ActionButton::new("Restart the broker", Action::RestartBroker, 's'));
        }
        if broker.dead_letters() > 0 {
            buttons.push(
                ActionButton::new("Resend a dead letter", Action::Redrive, 'd')
                    .about(DEAD_LETTERS.subject()),
            );
        }
        buttons.extend(system.fault_buttons(None));
        buttons
    }

    fn latest(settings: &Settings) -> Micros {
        settings.traffic().latest()
    }
}

fn perform(broker: &mut Broker, system: &mut System, action: &Action) -> Result<(), String> {
    match *action {
        Action::Add if broker.workers_per_queue() == MOST_WORKERS => {
            return Err(format!("a queue can have at most {MOST_WORKERS} consumers here"));
        }
        Action::Add => {
            system.log_event(
                Tone::Plain,
                "A consumer is added.",
                "It can take only messages that are still in the queue.",
            );
            broker.add_workers(system);
        }
        Action::RestartBroker if broker.settings.is_sqs() => {
            return Err("only RabbitMQ can be restarted; change the broker in the settings, \
                        or remove this action"
                .into());
        }
        Action::RestartBroker => {
            system.log_event(
                Tone::Warn,
                "The broker restarts.",
                "All connections close, and only what is on its disk is left.",
            );
            broker.restart(system);
        }
        Action::Redrive if broker.dead_letters() == 0 => {
            return Err("the dead-letter queue is empty; wait for a dead letter, or remove \
                        this action"
                .into());
        }
        Action::Redrive => broker.redrive(system),
        Action::Crash(number) if !broker.settings.is_sqs() => {
            broker.disconnect(system, number as usize - 1)
        }
        _ => {}
    }
    broker.pump(system);
    Ok(())
}
