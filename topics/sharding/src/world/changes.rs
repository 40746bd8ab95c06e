//! Changes of the router's map. Either a whole shard moves to another machine, row by row and in
//! simulated time; or the keys are divided anew (a new `Cut`), which takes effect at once.

use super::{World, index_of};
use crate::model::{MachineId, Move, Phase, Procedure, ShardId, Store};
use crate::router::{Cut, Router, even_borders};
use crate::settings::{MOST_MACHINES, MOST_SHARDS};
use crate::words::{machine_letter, machine_name};
use explainer::Tone;
use explainer::words::{count, whole_percent};
use sim::{MS, Micros};
use std::cmp::Ordering;
use std::rc::Rc;

const COPY_A_ROW: Micros = 40 * MS;
const REPLAY_A_ROW: Micros = 50 * MS;
const SWITCH: Micros = 500 * MS;
const STILL_MOVING: &str = "a shard is still moving; wait until it has arrived";

impl World {
    /// The machine of each shard, once all planned moves are done.
    pub fn planned_machines(&self) -> Vec<MachineId> {
        let mut machines: Vec<_> = self.store.shards.iter().map(|shard| shard.machine).collect();
        let under_way = self.store.moving().map(|moving| (moving.shard, moving.to));
        for &(shard, to) in under_way.iter().chain(&self.planned_moves) {
            if let Some(machine) = machines.get_mut(shard as usize) {
                *machine = to;
            }
        }
        machines
    }

    /// Begins to move a shard, or queues the move if another is under way.
    pub fn plan_move(&mut self, at: Micros, shard: ShardId, to: MachineId) -> Result<(), String> {
        if self.planned_machines().get(shard as usize) == Some(&to) {
            let number = shard + 1;
            let letter = machine_letter(to);
            return Err(format!(
                "shard {number} is already on machine {letter} or on its way; choose another \
                 machine"
            ));
        }
        if self.planned_moves.len() >= MOST_SHARDS as usize {
            return Err(STILL_MOVING.into());
        }
        self.planned_moves.push_back((shard, to));
        if self.store.moving().is_some() {
            let text = "One shard moves at a time.";
            self.report(
                at,
                Tone::Plain,
                format!("Shard {} waits for its move", shard + 1),
                text.into(),
            );
        } else {
            self.moved = Some(Vec::new());
            self.moves_in_a_row = 0;
            self.begin_next_move(at);
        }
        Ok(())
    }

    fn begin_next_move(&mut self, at: Micros) {
        self.next_move_step = None;
        let Some((shard, to)) = self.planned_moves.pop_front() else { return };
        self.announced = None;
        self.store.begin_move(shard, to, self.settings.procedure);
        self.query = None;
        self.next_move_step = Some(at + COPY_A_ROW);
        let text = match self.settings.procedure {
            Procedure::Locked => "Its writes wait while its rows are copied.",
            _ => "Its rows are copied while the old machine goes on taking writes.",
        };
        self.report(
            at,
            Tone::Plain,
            format!("Shard {} moves to machine {}", shard + 1, machine_letter(to)),
            text.into(),
        );
    }

    /// Takes the next step of the move, schedules the one after it, and logs a new phase.
    pub(super) fn step_move(&mut self, at: Micros) {
        let before = self.store.moving().map(|moving| moving.phase);
        self.store.step_move();
        let Some(&Move { shard, to, phase, .. }) = self.store.moving() else {
            return self.end_move(at);
        };

        let pause = match phase {
            Phase::Copy => COPY_A_ROW,
            Phase::CatchUp => REPLAY_A_ROW,
            Phase::Switch => SWITCH,
            Phase::OldMap | Phase::Done => self.settings.stale.micros(),
        };
        self.next_move_step = Some(at + pause);
        if before == Some(phase) {
            return;
        }

        let (head, text) = match phase {
            Phase::CatchUp => {
                (format!("{} catches up", machine_name(to)), "It replays the writes from the log.")
            }
            Phase::Switch => ("The cutover".into(), "For a moment, the shard’s writes wait."),
            _ => (
                format!("{} owns shard {}", machine_name(to), shard + 1),
                "The old machine gives the shard up.",
            ),
        };
        self.report(at, Tone::Plain, head, text.into());
        if phase == Phase::OldMap {
            self.moved.get_or_insert_default().extend(self.store.rows(shard));
            self.totals.rows_moved += self.store.rows(shard).len() as u32;
            self.audit_rows(at);
        }
    }

    pub(super) fn end_move(&mut self, at: Micros) {
        if self.store.last_move.as_ref().is_some_and(|last| last.was_redirected) {
            let text = "The router corrects its map, and sends the write to the new machine.";
            self.report(at, Tone::Plain, "The old machine redirects a write".into(), text.into());
        }
        self.moves_in_a_row += 1;
        if self.moves_in_a_row > 1 && self.planned_moves.is_empty() && self.audit.is_sound() {
            // The result of all these moves is shown, and no longer the last one alone.
            self.store.last_move = None;
            let text = "No row has changed its shard.";
            self.report(
                at,
                Tone::Plain,
                format!("{} moves are done", self.moves_in_a_row),
                text.into(),
            );
        }
        self.begin_next_move(at);
    }

    /// Puts the border with this number, counted from 1, before a column of the key space.
    pub fn move_border(&mut self, at: Micros, number: u32, column: u32) -> Result<(), String> {
        let Cut::Borders(mut borders) = self.router.cut.clone() else {
            return Err("only ranges have boundaries; split by ranges first".into());
        };
        let index = index_of("border", number, borders.len() as u32)? as usize;
        // A border pushes the borders that it meets.
        for (other, border) in borders.iter_mut().enumerate() {
            *border = match other.cmp(&index) {
                Ordering::Less => column.min(*border),
                Ordering::Equal => column,
                Ordering::Greater => column.max(*border),
            };
        }
        let head =
            format!("Shard {} now begins at {}", number + 1, self.table().column_label(column));
        self.cut_anew(at, head, Cut::Borders(borders), self.planned_machines())
    }

    pub fn assign(&mut self, at: Micros, column: u32, shard: ShardId) -> Result<(), String> {
        let Cut::Directory(mut directory) = self.router.cut.clone() else {
            return Err("only a directory can place single keys; split by a directory first".into());
        };
        if let Some(entry) = directory.get_mut(column as usize) {
            *entry = shard;
        }
        let head = format!(
            "The directory sends {} to shard {}",
            self.table().column_label(column),
            shard + 1
        );
        self.cut_anew(at, head, Cut::Directory(directory), self.planned_machines())
    }

    /// Adds a machine, and gives it rows.
    pub fn grow(&mut self, at: Micros) -> Result<(), String> {
        let new = self.machines();
        let shards = self.router.shards();
        if new == MOST_MACHINES {
            return Err(format!(
                "the picture has room for {MOST_MACHINES} machines; start with fewer"
            ));
        }

        // With more shards than machines, the new machine takes over its share of whole shards.
        let head = format!("{} joins", machine_name(new));
        if shards > new || matches!(self.router.cut, Cut::Function) {
            self.announce(at, head, "It can only take over whole shards.".into());
            self.is_slow.push(false);
            self.hand_over_shards(at, new, shards / (new + 1));
            return Ok(());
        }

        // Otherwise it gets a new shard.
        let (cut, position) = self.with_another_shard();
        let mut machines = self.planned_machines();
        machines.insert(position as usize, new);
        self.cut_anew(at, head, cut, machines)?;
        self.is_slow.push(false);
        Ok(())
    }

    /// Moves shards to a new machine, each from the machine that has the most.
    fn hand_over_shards(&mut self, at: Micros, new: MachineId, shards: u32) {
        for _ in 0..shards {
            let planned = self.planned_machines();
            let neighbours =
                |machine: MachineId| planned.iter().filter(|other| **other == machine).count();
            let elsewhere = (0..).zip(&planned).filter(|(_, machine)| **machine != new);
            let Some((shard, _)) = elsewhere.max_by_key(|(_, machine)| neighbours(**machine))
            else {
                return;
            };
            if self.plan_move(at, shard, new).is_err() {
                return;
            }
        }
    }

    /// The cut with one more shard, and the position of that shard. Ranges and directories halve
    /// their fullest shard.
    fn with_another_shard(&self) -> (Cut, ShardId) {
        let shards = self.router.shards();
        let fullest = (0..shards).max_by_key(|shard| self.store.rows(*shard).len()).unwrap_or(0);
        let mut cut = self.router.cut.clone();
        match &mut cut {
            Cut::Borders(borders) => {
                // The first shard has no border before it, and the last none after it.
                let border_before =
                    fullest.checked_sub(1).and_then(|index| borders.get(index as usize));
                let start = border_before.copied().unwrap_or(0);
                let end = borders.get(fullest as usize).copied().unwrap_or(self.table().columns());
                let counts = self.table().histogram(0..self.written);
                let own = counts.get(start as usize..end as usize).unwrap_or_default();
                let middle = start + even_borders(own, 2).first().unwrap_or(&0);
                borders.insert(fullest as usize, middle);
                return (cut, fullest + 1);
            }
            Cut::Directory(directory) => {
                let new_shard = shards;
                let entries = directory.iter_mut().filter(|owner| **owner == fullest);
                for every_second in entries.skip(1).step_by(2) {
                    *every_second = new_shard;
                }
            }
            Cut::Hash | Cut::Function => {}
        }
        (cut, shards)
    }

    /// Replaces the map, and puts every row into its new shard at once. `machines` has the machine
    /// of each new shard, and `head` is the heading of the event.
    fn cut_anew(
        &mut self,
        at: Micros,
        head: String,
        cut: Cut,
        machines: Vec<MachineId>,
    ) -> Result<(), String> {
        if self.store.moving().is_some() {
            return Err(STILL_MOVING.into());
        }

        let router =
            Router::new(self.router.table.clone(), cut, machines.len() as u32, self.router.salt);
        let mut store = Store::new(machines);
        let mut moved = Vec::new();
        for shard in &self.store.shards {
            for &row in &shard.rows {
                store.write(row, router.home(row), self.settings.old_owner);
                if store.machine_of(router.home(row)) != shard.machine {
                    moved.push(row);
                }
            }
        }

        let share = whole_percent(moved.len() as f64 / f64::from(self.written.max(1)));
        let text = format!(
            "That moves {} to another machine: {share} of the table.",
            count(moved.len(), "row")
        );
        self.totals.rows_moved += moved.len() as u32;
        self.router = Rc::new(router);
        self.store = store;
        self.moved = Some(moved);
        self.query = None;
        self.writes.clear();
        self.announce(at, head, text);
        Ok(())
    }
}
