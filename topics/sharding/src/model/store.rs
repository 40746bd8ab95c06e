//! Shards with their rows on machines, and the move of a shard while writes go on.
//!
//! A move copies the rows, catches up on the writes that were logged meanwhile, and then switches
//! the owner. For a while after that, the router may still send writes to the old machine.

use std::collections::VecDeque;

pub type RowId = u32;
pub type ShardId = u32;
pub type MachineId = u32;

explainer::choice! {
    pub enum Procedure {
        Live = ("live", "Copy, catch up, cut over"),
        Locked = ("locked", "Stop writes, copy, cut over"),
        NoCatchUp = ("no-catch-up", "Copy and cut over, without catching up"),
        NoSnapshot = ("no-snapshot", "Copy without a snapshot, catch up, cut over"),
    }
}

explainer::choice! {
    pub enum OldOwner {
        Redirects = ("redirects", "Redirects to the new machine"),
        Accepts = ("accepts", "Accepts the write"),
    }
}

#[derive(Clone, Debug, Hash)]
pub struct Shard {
    pub machine: MachineId,
    pub rows: Vec<RowId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    Copy,
    CatchUp,
    /// Writes wait while the owner changes.
    Switch,
    /// The shard has its new owner, but the router does not know it.
    OldMap,
    Done,
}

#[derive(Clone, Debug, Hash)]
pub struct Move {
    pub shard: ShardId,
    pub from: MachineId,
    pub to: MachineId,
    pub procedure: Procedure,
    pub phase: Phase,
    /// How many rows the shard had when the move began.
    pub snapshot: u32,
    /// The rows on the new machine, until the switch.
    pub copy: Vec<RowId>,
    /// The writes since the move began that the new machine has not replayed.
    pub log: VecDeque<RowId>,
    /// The writes that wait for the switch, and are not acknowledged yet.
    pub waiting: Vec<RowId>,
    /// The acknowledged rows that only the old machine has after the switch.
    pub left_behind: Vec<RowId>,
    pub was_redirected: bool,
    /// How many rows have been replayed from the log.
    pub replayed: u32,
    /// How many writes have had to wait.
    pub waited: u32,
}

/// What has become of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Written {
    Stored,
    Waits,
    /// The old owner refused the write, so the router corrected its map and sent it again.
    Redirected,
    /// The old owner stored a row that nobody will read.
    LeftBehind,
}

/// The acknowledged rows that are missing from the shards, or are there more than once.
#[derive(Clone, Debug, Default, Hash)]
pub struct Audit {
    pub lost: Vec<RowId>,
    pub doubled: Vec<RowId>,
}

#[derive(Clone, Debug, Hash)]
pub struct Store {
    pub shards: Vec<Shard>,
    /// The move that is under way, or the last one.
    pub last_move: Option<Move>,
}

impl Audit {
    pub fn is_sound(&self) -> bool {
        self.lost.is_empty() && self.doubled.is_empty()
    }
}

impl Move {
    pub fn has_switched(&self) -> bool {
        matches!(self.phase, Phase::OldMap | Phase::Done)
    }

    pub fn catches_up(&self) -> bool {
        matches!(self.procedure, Procedure::Live | Procedure::NoSnapshot)
    }
}

impl Store {
    pub fn new(machines: impl IntoIterator<Item = MachineId>) -> Store {
        let shards =
            machines.into_iter().map(|machine| Shard { machine, rows: Vec::new() }).collect();
        Store { shards, last_move: None }
    }

    pub fn machine_of(&self, shard: ShardId) -> MachineId {
        self.shards.get(shard as usize).map_or(0, |shard| shard.machine)
    }

    pub fn rows(&self, shard: ShardId) -> &[RowId] {
        self.shards.get(shard as usize).map_or(&[], |shard| &shard.rows)
    }

    /// The move that is under way.
    pub fn moving(&self) -> Option<&Move> {
        self.last_move.as_ref().filter(|last| last.phase != Phase::Done)
    }

    /// The machine to which the router sends a shard's writes.
    pub fn routed_machine(&self, shard: ShardId) -> MachineId {
        self.moving()
            .filter(|moving| moving.shard == shard)
            .map_or(self.machine_of(shard), |moving| moving.from)
    }

    pub fn write(&mut self, row: RowId, shard: ShardId, old_owner: OldOwner) -> Written {
        let mut written = Written::Stored;
        if let Some(moving) = self.last_move.as_mut().filter(|last| last.shard == shard) {
            match (moving.phase, moving.procedure, old_owner) {
                (Phase::Done, ..) => {}
                (Phase::Switch, ..) | (Phase::Copy, Procedure::Locked, _) => {
                    moving.waiting.push(row);
                    moving.waited += 1;
                    return Written::Waits;
                }
                (Phase::Copy | Phase::CatchUp, ..) => moving.log.push_back(row),
                (Phase::OldMap, _, OldOwner::Accepts) => {
                    moving.left_behind.push(row);
                    return Written::LeftBehind;
                }
                (Phase::OldMap, _, OldOwner::Redirects) => {
                    moving.phase = Phase::Done;
                    moving.was_redirected = true;
                    written = Written::Redirected;
                }
            }
        }
        if let Some(shard) = self.shards.get_mut(shard as usize) {
            shard.rows.push(row);
        }
        written
    }

    /// Begins a move. The one before it must be done.
    pub fn begin_move(&mut self, shard: ShardId, to: MachineId, procedure: Procedure) {
        self.last_move = Some(Move {
            shard,
            from: self.machine_of(shard),
            to,
            procedure,
            phase: Phase::Copy,
            snapshot: self.rows(shard).len() as u32,
            copy: Vec::new(),
            log: VecDeque::new(),
            waiting: Vec::new(),
            left_behind: Vec::new(),
            was_redirected: false,
            replayed: 0,
            waited: 0,
        });
    }

    /// Copies or replays one row, or else ends the phase.
    pub fn step_move(&mut self) {
        let Some(moving) = &mut self.last_move else { return };
        let Some(shard) = self.shards.get_mut(moving.shard as usize) else { return };
        match moving.phase {
            Phase::Copy => {
                // Without a snapshot, the copy also picks up new rows, which the log has too.
                let is_visible = moving.procedure == Procedure::NoSnapshot
                    || moving.copy.len() < moving.snapshot as usize;
                let next_row = if is_visible { shard.rows.get(moving.copy.len()) } else { None };
                match next_row {
                    Some(row) => moving.copy.push(*row),
                    None if moving.catches_up() => moving.phase = Phase::CatchUp,
                    None => moving.phase = Phase::Switch,
                }
            }
            Phase::CatchUp => match moving.log.pop_front() {
                Some(row) => {
                    moving.copy.push(row);
                    moving.replayed += 1;
                }
                None => moving.phase = Phase::Switch,
            },
            Phase::Switch => {
                *shard = Shard { machine: moving.to, rows: std::mem::take(&mut moving.copy) };
                shard.rows.append(&mut moving.waiting);

                // The log is empty here, unless the procedure has skipped catching up.
                moving.left_behind.extend(moving.log.drain(..));
                moving.phase = Phase::OldMap;
            }
            Phase::OldMap | Phase::Done => moving.phase = Phase::Done,
        }
    }

    /// Counts how often the shards have each of the first `written` rows.
    pub fn audit(&self, written: RowId) -> Audit {
        let mut copies = vec![0u32; written as usize];
        let waiting = self.last_move.iter().flat_map(|last| &last.waiting);
        for row in self.shards.iter().flat_map(|shard| &shard.rows).chain(waiting) {
            if let Some(count) = copies.get_mut(*row as usize) {
                *count += 1;
            }
        }
        let mut audit = Audit::default();
        for (row, count) in (0..).zip(copies) {
            match count {
                0 => audit.lost.push(row),
                1 => {}
                _ => audit.doubled.push(row),
            }
        }
        audit
    }
}
