//! The router and the shards in simulated time: writes arrive, queries wait for their shards, and
//! shards move. A background *workload* can ask a query every few seconds.
//!
//! This file has the state, the event loop and the writes. `plan` and `query` handle requests, and
//! `changes` handles changes of the map.

mod changes;
pub mod plan;
mod query;

pub use plan::{Request, Work};
pub use query::{Query, Visit, is_hiccup};

use crate::import;
use crate::model::{Audit, MachineId, RowId, ShardId, Store, Written};
use crate::router::Router;
use crate::settings::{Action, Index, Method, Products, Queries, Setting, Settings};
use crate::subjects::SubjectKind;
use crate::table::Table;
use crate::words::{self, machine_name};
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::words::{count, no_such, whole_percent};
use explainer::{Event, SettingRules, Simulation, Tone};
use sim::random::{Stream, stream};
use sim::{Micros, SECOND};
use std::collections::VecDeque;
use std::ops::Range;
use std::rc::Rc;

explainer::checks! {
    pub enum Invariant {
        Kept = ("kept", "No row is lost in a move", "A row was lost in a move"),
        Once = ("once", "No row is duplicated in a move", "A row was duplicated in a move"),
        Even = (
            "even",
            "No machine takes more than twice its share of the writes",
            "A machine took more than twice its share of the writes",
        ),
        Targeted = (
            "targeted",
            "One shard has all the orders of a user who is looked up",
            "A user’s orders lie on several shards",
        ),
    }
}

/// A machine's load is measured over this many of the latest writes.
pub const RECENT_WRITES: u32 = 80;
/// Among fewer writes than this, chance alone would often make a machine look hot.
const FEWEST_FOR_A_HOT_SPOT: u32 = 60;
/// How many of the latest writes are remembered with their times, to be drawn on their way.
const TRAVELLING_WRITES: usize = 12;

/// Sums over the whole run.
#[derive(Clone, Copy, Default, Hash)]
pub struct Totals {
    pub queries: u32,
    pub shards_asked: u32,
    pub waited: Micros,
    pub rows_moved: u32,
}

/// A write, with the machine to which the router has sent it.
#[derive(Clone, Copy, Hash)]
pub struct SentWrite {
    pub at: Micros,
    pub row: RowId,
    pub machine: MachineId,
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub seed: u64,
    pub router: Rc<Router>,
    pub store: Store,
    /// For each machine, whether the user has made it slow.
    pub is_slow: Vec<bool>,
    /// How many rows of the table have been written.
    pub written: RowId,
    /// The latest writes.
    pub writes: VecDeque<SentWrite>,
    /// The latest query, until the map changes.
    pub query: Option<Query>,
    /// The rows that changed their machine in the user's latest change of the map.
    pub moved: Option<Vec<RowId>>,
    /// How many writes have waited for the switch of a move.
    pub delayed: u32,
    pub audit: Audit,
    pub events: Vec<Event>,
    pub violations: Violations<Invariant>,
    pub totals: Totals,
    /// The index of the event about the latest change of a machine or of the map, until a query or
    /// a move begins.
    pub announced: Option<u32>,
    planned_moves: VecDeque<(ShardId, MachineId)>,
    /// How many moves have followed each other without a pause.
    moves_in_a_row: u32,
    next_write: Option<Micros>,
    next_move_step: Option<Micros>,
    /// How many times a query of the workload has been due.
    turns: u32,
    answer_times: Stream,
}

/// The kinds of scheduled events. A `Turn` is the time for the workload's next query.
#[derive(Clone, Copy)]
enum Due {
    Write,
    MoveStep,
    Answer,
    Turn,
}

pub fn shard_subject(shard: ShardId) -> Subject {
    SubjectKind::Shard.subject(shard + 1)
}

pub fn machine_subject(machine: MachineId) -> Subject {
    SubjectKind::Machine.subject(machine + 1)
}

/// Turns a number that is counted from 1 into an index below `of`. `what` names it in the error.
pub fn index_of(what: &str, number: u32, of: u32) -> Result<u32, String> {
    number
        .checked_sub(1)
        .filter(|index| *index < of)
        .ok_or_else(|| no_such(what, number, of as usize))
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = import::Data;

    fn new(settings: &Settings, seed: u64, data: &import::Data) -> World {
        let own = data.table.clone();
        let mut settings = settings.clone();
        let table = own.unwrap_or_else(|| Rc::new(Table::shop(&settings, seed)));
        if settings.method == Method::Function || !table.is_shop() {
            settings.index = Index::Local;
            settings.products = Products::Sharded;
        }
        let salt =
            if table.is_shop() && settings.matters(Setting::Salt) { settings.salt } else { 1 };
        let router = Router::fitted(table, settings.method, settings.shards, salt);
        let shards = router.shards();
        let loaded = router.table.loaded();

        // Neighbouring shards share a machine, and spare machines stay empty.
        let used_machines = settings.machines.min(shards);
        let mut store = Store::new((0..shards).map(|shard| shard * used_machines / shards));
        for row in 0..loaded {
            store.write(row, router.home(row), settings.old_owner);
        }

        let mut world = World {
            seed,
            router: Rc::new(router),
            store,
            is_slow: vec![false; settings.machines as usize],
            written: loaded,
            writes: VecDeque::new(),
            query: None,
            moved: None,
            delayed: 0,
            audit: Audit::default(),
            events: Vec::new(),
            violations: Violations::default(),
            planned_moves: VecDeque::new(),
            totals: Totals::default(),
            announced: None,
            moves_in_a_row: 0,
            next_write: SECOND.checked_div(settings.rate.into()),
            next_move_step: None,
            turns: 0,
            answer_times: stream(seed, "answer times"),
            settings,
        };
        let (head, text) = words::opening(&world);
        world.report(0, Tone::Plain, head, text);
        world
    }

    fn advance(&mut self, to: Micros) {
        while let Some((at, due)) = self.next_due().filter(|(at, _)| *at <= to) {
            match due {
                Due::Write => {
                    let gap = SECOND.checked_div(self.settings.rate.into());
                    let has_written = self.write(at).is_some();
                    self.next_write = if has_written { gap.map(|gap| at + gap) } else { None };
                }
                Due::MoveStep => self.step_move(at),
                Due::Answer => self.answer(at),
                Due::Turn => self.take_turn(at),
            }
        }
    }

    /// When the workload, the query and all moves will have ended.
    fn settled(&self) -> Micros {
        let writes_left = Micros::from(self.table().rows() - self.written);
        let gap = SECOND.checked_div(self.settings.rate.into()).unwrap_or(0);
        let last_write = self.next_write.map(|next| next + writes_left * gap);
        let last_turn = (self.settings.queries != Queries::None).then_some(query::WORKLOAD_ENDS);
        [last_write, last_turn].into_iter().flatten().fold(self.work_ends(), Micros::max)
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    fn played_until(&self) -> Option<Micros> {
        Some(self.work_ends())
    }
}

impl World {
    pub fn table(&self) -> &Table {
        &self.router.table
    }

    pub fn machines(&self) -> MachineId {
        self.is_slow.len() as MachineId
    }

    pub fn is_machine_slow(&self, machine: MachineId) -> bool {
        self.is_slow.get(machine as usize) == Some(&true)
    }

    pub fn shards_on(&self, machine: MachineId) -> impl Iterator<Item = ShardId> {
        (0..self.router.shards()).filter(move |shard| self.store.machine_of(*shard) == machine)
    }

    pub fn recent_rows(&self) -> Range<RowId> {
        self.written.saturating_sub(RECENT_WRITES).max(self.table().loaded())..self.written
    }

    /// The share of the recent writes that belong to a machine's shards, once there are enough
    /// writes to tell.
    pub fn load(&self, machine: MachineId) -> Option<f64> {
        const FEWEST_WRITES: usize = 4;
        let recent = self.recent_rows();
        let own = recent
            .clone()
            .filter(|row| self.store.machine_of(self.router.home(*row)) == machine)
            .count();
        (recent.len() >= FEWEST_WRITES).then(|| own as f64 / recent.len() as f64)
    }

    /// The machine with the highest load, and that load.
    pub fn busiest(&self) -> Option<(MachineId, f64)> {
        let loads = (0..self.machines()).filter_map(|machine| Some((machine, self.load(machine)?)));
        // Among equals, the first machine wins.
        loads.reduce(
            |most @ (_, highest), next @ (_, load)| if load > highest { next } else { most },
        )
    }

    /// The busiest machine, if it takes more than twice the mean of the machines that have shards.
    pub fn hot_machine(&self) -> Option<(MachineId, f64)> {
        let in_use = (0..self.machines())
            .filter(|machine| self.shards_on(*machine).next().is_some())
            .count();
        let is_measured = self.recent_rows().len() as u32 >= FEWEST_FOR_A_HOT_SPOT;
        self.busiest().filter(|(_, load)| is_measured && load * in_use as f64 > 2.0)
    }

    pub fn toggle_slow(&mut self, at: Micros, machine: MachineId) {
        let Some(is_slow) = self.is_slow.get_mut(machine as usize) else { return };
        *is_slow = !*is_slow;
        let (state, text) = if *is_slow {
            ("slow", "Its shards take five times as long to answer.")
        } else {
            ("fast again", "Its shards answer at the usual speed.")
        };
        self.announce(at, format!("{} is {state}", machine_name(machine)), text.into());
    }

    fn next_due(&self) -> Option<(Micros, Due)> {
        let answer = self.query.as_ref().filter(|query| !query.is_answered).map(|query| query.ends);
        let turn = if self.settings.queries == Queries::None { None } else { self.turn_time() };
        [
            (self.next_write, Due::Write),
            (self.next_move_step, Due::MoveStep),
            (answer, Due::Answer),
            (turn, Due::Turn),
        ]
        .into_iter()
        .filter_map(|(at, due)| Some((at?, due)))
        .min_by_key(|(at, _)| *at)
    }

    /// When the moves, the query and the writes that are under way will have ended. The workload
    /// may go on.
    pub fn work_ends(&self) -> Micros {
        let mut end = self.events.last().map_or(0, |event| event.at);
        if self.next_move_step.is_some() {
            // How long a move takes depends on the writes meanwhile, so a copy plays it through.
            let mut future = self.clone();
            while let Some(at) = future.next_move_step {
                future.advance(at);
                end = at;
            }
        }
        let last_write = self.writes.back().map(|write| write.at);
        let answer = self.query.as_ref().map(|query| query.ends);
        [last_write, answer].into_iter().flatten().fold(end, Micros::max)
    }

    /// Writes the next row of the table, if there is one.
    pub fn write(&mut self, at: Micros) -> Option<RowId> {
        let row = self.written;
        if row >= self.table().rows() {
            return None;
        }
        let shard = self.router.home(row);
        self.written += 1;
        if self.writes.len() == TRAVELLING_WRITES {
            self.writes.pop_front();
        }
        self.writes.push_back(SentWrite { at, row, machine: self.store.routed_machine(shard) });
        match self.store.write(row, shard, self.settings.old_owner) {
            Written::Stored => {}
            Written::Waits => self.delayed += 1,
            Written::Redirected => self.end_move(at),
            Written::LeftBehind => self.audit_rows(at),
        }
        self.check_for_hot_spot(at);
        Some(row)
    }

    /// Reports the first time that a machine takes far more than its share of the writes.
    fn check_for_hot_spot(&mut self, at: Micros) {
        if self.violations.contains(Invariant::Even) {
            return;
        }
        let Some((machine, load)) = self.hot_machine() else { return };

        let name = machine_name(machine);
        let writes = self.recent_rows().len();
        self.violations.add_with(Invariant::Even, at, || {
            format!("{name} took {} of the last {writes} writes.", whole_percent(load))
        });
        let text = "It takes more than twice its share of the writes.";
        self.report(at, Tone::Warn, format!("{name} is a hotspot"), text.into());
    }

    /// Looks for lost and duplicated rows, and reports the first of each kind.
    fn audit_rows(&mut self, at: Micros) {
        self.audit = self.store.audit(self.written);
        let found = [
            (
                Invariant::Kept,
                self.audit.lost.len(),
                "lost",
                "The old machine acknowledged writes that the new one does not have.",
            ),
            (
                Invariant::Once,
                self.audit.doubled.len(),
                "duplicated",
                "Some writes were both in the copy and in the log.",
            ),
        ];
        for (claim, rows, fault, cause) in found {
            if rows > 0 && !self.violations.contains(claim) {
                self.violations.add_with(claim, at, || {
                    format!("{cause} At that moment: {} {fault}.", count(rows, "row"))
                });
                self.report(at, Tone::Bad, format!("Rows are {fault}"), cause.into());
            }
        }
    }

    /// Logs an event that the picture's note repeats.
    fn announce(&mut self, at: Micros, head: String, text: String) {
        self.announced = Some(self.events.len() as u32);
        self.report(at, Tone::Plain, head, text);
    }

    fn report(&mut self, at: Micros, tone: Tone, head: String, text: String) {
        self.events.push(Event { at, head, text, tone, subject: None });
    }
}
