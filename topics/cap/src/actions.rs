//! The reader's actions and their buttons.

use crate::World;
use crate::clients::{self, Intent, MOST_REQUESTS};
use crate::model::{Design, Key, Operation};
use crate::settings::{Action, Settings};
use cluster::side::side_of;
use explainer::{ActionButton, Actions, Simulation, TextAction};
use sim::{MS, Micros, SECOND};

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[cluster::CUT_OFF];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        self.advance(at);
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let last = self.settings.replicas() - 1;
        let city = self.settings.city(last).name();
        let mut buttons = Vec::new();
        if clients::can_request(self) {
            buttons.push(ActionButton::new("Client 1 writes x", Action::Write(1, "x".into()), 'w'));
            let reader = u32::from(last) + 1;
            buttons.push(ActionButton::new(
                &format!("Client {reader} reads x"),
                Action::Read(reader, "x".into()),
                'r',
            ));
            for replica in 0..=last {
                buttons.extend(clients::request_buttons(self, replica));
            }
        }

        if self.network.is_whole() {
            let side = side_of(&[last], self.settings.replicas().into());
            buttons.push(ActionButton::new(&format!("Cut {city} off"), Action::Cut(side), 'f'));
        }
        for replica in 0..=last {
            let visitors = (1..=last + 1)
                .zip(&self.record.clients)
                .filter(|(_, client)| client.replica != replica);
            for (number, _) in visitors {
                let action = Action::Move(number.into(), u32::from(replica) + 1);
                let button =
                    self.node_button(replica, &format!("Move client {number} to @"), action, 'm');
                buttons.push(ActionButton { key: None, ..button });
            }
        }
        buttons.extend(self.fault_buttons());
        buttons
    }

    fn latest(_settings: &Settings) -> Micros {
        60 * SECOND
    }
}

fn perform(world: &mut World, action: &Action) -> Result<(), String> {
    let (number, key, intent) = match action {
        Action::Write(number, key) => (number, key, Intent::Write),
        Action::Read(number, key) => (number, key, Intent::Read(world.settings.read())),
        Action::ReadLocal(number, key) => (number, key, Intent::Read(Operation::LocalRead)),
        Action::Claim(number, key) => (number, key, Intent::Claim),
        Action::ReadWithin(..) if world.settings.design() != Design::Leader => {
            return Err("a bound on staleness needs a leader; choose the design “Single \
                        leader”"
                .into());
        }
        Action::ReadWithin(number, key, ms) => {
            (number, key, Intent::Read(Operation::ReadWithin(Micros::from(*ms) * MS)))
        }
        Action::Move(number, replica) => return clients::move_client(world, *number, *replica),
        _ => return Ok(()),
    };

    let client = clients::client_of(world, *number)?;
    let key = Key::ALL
        .into_iter()
        .find(|candidate| candidate.name() == key)
        .ok_or("there are only two keys; write x or y")?;
    if !clients::can_request(world) {
        return Err(format!(
            "a run has at most {MOST_REQUESTS} requests; go back in time, or start again"
        ));
    }

    let earlier = world.record.calls_of(client).count()
        + world.record.clients[usize::from(client)].planned.len();
    world.record.own_request = Some((client, earlier));
    clients::plan(world, client, key, intent);
    Ok(())
}
