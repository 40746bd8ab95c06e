//! The reader's actions and their buttons.

use crate::World;
use crate::pool::Pool;
use crate::settings::{Action, Setting, Settings};
use explainer::{ActionButton, Actions, Assignment, Tone};
use flow::{HasTraffic, Health, Lane, Place, System};
use sim::Micros;

impl Actions<Settings> for World {
    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, perform)
    }

    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Servers.to(self.first().topic.servers.len())]
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let Lane { topic: pool, system } = self.first();
        let first = &system.stations[0];
        let speed = match first.slow {
            1 => ActionButton::new("Slow A down", Action::Slow(1, 5), 's'),
            _ => ActionButton::new("Speed A up", Action::Slow(1, 1), 's'),
        };
        let health = match first.health {
            Health::Up => ActionButton::new("Crash A", Action::Crash(1), 'x'),
            Health::Down | Health::Failing => {
                ActionButton::new("Restart A", Action::Restart(1), 'x')
            }
        };
        let mut buttons = vec![
            speed,
            ActionButton::new("Send a burst", Action::Burst(20), 'r'),
            health,
            ActionButton::new("Deploy", Action::Deploy, 'd'),
        ];
        if pool.growth_limit().is_none() {
            buttons.push(ActionButton::new("Add a server", Action::Add, 'a'));
        }
        if system.now >= pool.dead_until {
            buttons.push(
                ActionButton::new("Crash the balancer", Action::CrashBalancer, 'c')
                    .about(Place::Gate(0).subject()),
            );
        }
        buttons.extend(system.fault_buttons(None));
        buttons
    }

    fn latest(settings: &Settings) -> Micros {
        settings.traffic().latest()
    }
}

fn perform(pool: &mut Pool, system: &mut System, action: &Action) -> Result<(), String> {
    match *action {
        Action::Add => {
            if let Some(why) = pool.growth_limit() {
                return Err(why);
            }
            system.log_server_event(
                Tone::Plain,
                pool.servers.len(),
                "is added",
                "The balancer can choose it from now on.",
            );
            pool.add_servers(system, 1);
        }
        Action::Deploy => {
            pool.draining = Some(0);
            system.log_event(
                Tone::Plain,
                "A deploy begins.",
                "One server after the other finishes its requests and restarts.",
            );
        }
        Action::CrashBalancer if system.now < pool.dead_until => {
            return Err("the balancer is down already".into());
        }
        Action::CrashBalancer => pool.crash_balancer(system),
        // `flow` crashes the server itself. Counting the restart ends its sessions and
        // connections.
        Action::Crash(number) => pool.servers[number as usize - 1].boot += 1,
        _ => {}
    }
    Ok(())
}
