//! The reader's actions and their buttons.

use crate::pool::Pool;
use crate::settings::{Action, Setting};
use explainer::{ActionButton, Assignment, Tone};
use flow::{Actions, Health, Place, System};

impl Actions for Pool {
    fn act(&mut self, system: &mut System, action: &Action) -> Result<(), String> {
        match *action {
            Action::Add => {
                if let Some(why) = self.growth_limit() {
                    return Err(why);
                }
                system.log_server_event(
                    Tone::Plain,
                    self.servers.len(),
                    "is added",
                    "The balancer can choose it from now on.",
                );
                self.add_servers(system, 1);
            }
            Action::Deploy => {
                self.draining = Some(0);
                system.log_event(
                    Tone::Plain,
                    "A deploy begins.",
                    "One server after the other finishes its requests and restarts.",
                );
            }
            Action::CrashBalancer if system.now < self.dead_until => {
                return Err("the balancer is down already".into());
            }
            Action::CrashBalancer => self.crash_balancer(system),
            // `flow` crashes the server itself. Counting the restart ends its sessions and
            // connections.
            Action::Crash(number) => self.servers[number as usize - 1].boot += 1,
            _ => {}
        }
        Ok(())
    }

    fn present_values(&self, _system: &System) -> Vec<Assignment> {
        vec![Setting::Servers.to(self.servers.len())]
    }

    fn action_buttons(&self, system: &System) -> Vec<ActionButton<Action>> {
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
        if self.growth_limit().is_none() {
            buttons.push(ActionButton::new("Add a server", Action::Add, 'a'));
        }
        if system.now >= self.dead_until {
            buttons.push(
                ActionButton::new("Crash the balancer", Action::CrashBalancer, 'c')
                    .about(Place::Gate(0).subject()),
            );
        }
        buttons
    }
}
