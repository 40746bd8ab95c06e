//! The user's actions and their buttons: send a query or a write, move a shard, change the router's
//! map, and add or slow down a machine. Actions count from 1, and the model from 0.

use crate::router::Cut;
use crate::settings::{Action, MOST_MACHINES, Setting};
use crate::table::{CELEBRITY, PRODUCTS, USERS};
use crate::words::machine_letter;
use crate::world::plan::Request;
use crate::world::{self, World, machine_subject, shard_subject};
use explainer::{ActionButton, Actions, Assignment, Tone};
use sim::Micros;

/// The product that the buttons ask for.
const PRODUCT: u32 = 7;
const ONLY_THE_KEY: &str = "your own table has only its shard key; use keys(1,2) to query that";

impl Actions for World {
    /// The map changes only when no shard is moving.
    fn ready_at(&self, now: Micros, action: &Action) -> Micros {
        let changes_map = matches!(
            action,
            Action::Move(..) | Action::Border(..) | Action::Assign(..) | Action::Grow
        );
        if changes_map && self.store.moving().is_some() { self.work_ends() } else { now }
    }

    fn present_values(&self) -> Vec<Assignment> {
        vec![Setting::Shards.to(self.router.shards()), Setting::Machines.to(self.machines())]
    }

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let action = *action;
        let shards = self.router.shards();
        let machines = self.machines();
        let columns = self.table().columns();
        let column = |number| world::index_of("column", number, columns);
        // Checks the number of a user or a product, which only the example shop has.
        let in_shop = |what, number, count| -> Result<u32, String> {
            if !self.table().is_shop() {
                return Err(ONLY_THE_KEY.into());
            }
            world::index_of(what, number, count)?;
            Ok(number)
        };
        let request = match action {
            Action::User(user) => Request::User(in_shop("user", user, USERS)?),
            Action::Join(user) => Request::Join(in_shop("user", user, USERS)?),
            Action::Product(product) => Request::Product(in_shop("product", product, PRODUCTS)?),
            Action::Rename(product) => Request::Rename(in_shop("product", product, PRODUCTS)?),
            Action::Latest if self.table().is_shop() => Request::Latest,
            Action::Latest => return Err(ONLY_THE_KEY.into()),
            Action::Keys(first, last) => {
                Request::Columns(column(first.min(last))?, column(first.max(last))?)
            }
            Action::Write => {
                Request::Write(self.write(at).ok_or("all rows have been written; go back in time")?)
            }
            Action::Move(shard, machine) => {
                let shard = world::index_of("shard", shard, shards)?;
                let machine = world::index_of("machine", machine, machines)?;
                return self.plan_move(at, shard, machine);
            }
            Action::Border(border, before) => return self.move_border(at, border, column(before)?),
            Action::Assign(key, shard) => {
                return self.assign(at, column(key)?, world::index_of("shard", shard, shards)?);
            }
            Action::Grow => return self.grow(at),
            Action::Slow(machine) => {
                self.toggle_slow(at, world::index_of("machine", machine, machines)?);
                return Ok(());
            }
        };
        self.ask(at, request, Tone::Plain);
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let is_shop = self.table().is_shop();
        let machines = self.machines();
        let planned = self.planned_machines();
        let mut buttons = vec![if is_shop {
            ActionButton::new("Find a user’s orders", Action::User(CELEBRITY), 'u')
        } else {
            ActionButton::new("Find the first keys", Action::Keys(1, 1), 'u')
        }];
        let move_to = |shard: u32, machine: u32| Action::Move(shard + 1, machine + 1);
        if machines > 1
            && let Some(machine) = planned.first()
        {
            buttons.push(ActionButton::new(
                "Move a shard",
                move_to(0, (machine + 1) % machines),
                'm',
            ));
        }
        if machines < MOST_MACHINES {
            buttons.push(ActionButton::new("Add a machine", Action::Grow, 'a'));
        }
        if is_shop {
            buttons.push(ActionButton::new("Find the latest orders", Action::Latest, 'l'));
            buttons.push(ActionButton::new(
                "Find a product’s orders",
                Action::Product(PRODUCT),
                'p',
            ));
            buttons.push(ActionButton::new("Join with products", Action::Join(CELEBRITY), 'j'));
            buttons.push(ActionButton::new("Rename a product", Action::Rename(PRODUCT), 'n'));
        }
        if self.written < self.table().rows() {
            buttons.push(ActionButton::new("Write a row", Action::Write, 'w'));
        }

        // The remaining buttons appear when a machine or a shard is selected.
        let mut about = |subject, label: String, act: Action| {
            buttons.push(ActionButton { label, act, subject: Some(subject), key: None })
        };
        for machine in 0..machines {
            let label = if self.is_machine_slow(machine) { "Make it fast" } else { "Make it slow" };
            about(machine_subject(machine), label.into(), Action::Slow(machine + 1));
        }
        for (shard, own) in (0..).zip(planned) {
            for machine in (0..machines).filter(|machine| *machine != own) {
                about(
                    shard_subject(shard),
                    format!("Move to {}", machine_letter(machine)),
                    move_to(shard, machine),
                );
            }
            for (label, act) in map_changes(self, shard) {
                about(shard_subject(shard), label.into(), act);
            }
        }
        buttons
    }
}

/// What dragging in the key space does to a shard, as buttons.
fn map_changes(world: &World, shard: u32) -> Vec<(&'static str, Action)> {
    let columns = 0..world.table().columns();
    match &world.router.cut {
        Cut::Borders(borders) => {
            let Some(end) = borders.get(shard as usize) else { return Vec::new() };
            let mut buttons = Vec::new();
            for (label, new_end) in
                [("Narrow its range", end.wrapping_sub(1)), ("Widen its range", end + 1)]
            {
                if columns.contains(&new_end) {
                    buttons.push((label, Action::Border(shard + 1, new_end + 1)));
                }
            }
            buttons
        }
        Cut::Directory(directory) => {
            let Some(foreign) = directory.iter().position(|owner| *owner != shard) else {
                return Vec::new();
            };
            vec![("Give it a key", Action::Assign(foreign as u32 + 1, shard + 1))]
        }
        Cut::Hash | Cut::Function => Vec::new(),
    }
}
