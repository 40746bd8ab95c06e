//! Chooses and draws the one sentence under the machines that says what is happening, with a line
//! to the shard or machine that it is about.

use super::Picture;
use crate::model::{MachineId, Move, Phase, Procedure, ShardId};
use crate::router::Cut;
use crate::settings::{Index, Products};
use crate::words::machine_name;
use crate::world::{Query, Request, Visit, Work};
use explainer::words::{count, whole_percent};
use sketch::{Place, Point, Text};

/// What a note is about.
#[derive(Clone, Copy, PartialEq)]
enum Target {
    /// The picture as a whole, so the note has no line.
    Everything,
    Shard(ShardId, MachineId),
    Machine(MachineId),
}

/// The sentence, and what its line points at.
type Note = (String, Target);

impl Picture<'_> {
    pub(super) fn draw_note(&mut self) {
        let note = match (self.query, &self.world.store.last_move) {
            (Some(query), _) => self.query_note(query),
            (None, Some(moving)) => Some(self.move_note(moving)),
            (None, None) => self.moved_note().or_else(|| self.load_note()),
        };

        // An announced change, such as a new machine, comes before the note or replaces it.
        let announced =
            self.world.announced.and_then(|index| self.world.events.get(index as usize));
        let (text, about) = match (announced, note) {
            (Some(event), Some((words, about))) if self.query.is_none() => {
                (Text::note(&format!("{}. {words}", event.head)).or(&words), about)
            }
            (Some(event), _) => (
                Text::note(&format!("{}. {}", event.head, event.text)).or(&event.head),
                Target::Everything,
            ),
            (None, Some((words, about))) => (Text::note(&words), about),
            (None, None) => return,
        };
        match self.target(about) {
            Some(target) => self.sketch.note(self.layout.note, text, target),
            None => self.sketch.label(text, Place::inside(self.layout.note)),
        }
    }

    /// The line ends on the machine's lower edge, so that it crosses neither its name nor its rows.
    fn target(&self, about: Target) -> Option<Point> {
        match about {
            Target::Everything => None,
            Target::Machine(machine) => Some(self.layout.machine(machine).bottom_middle()),
            Target::Shard(shard, machine) => Some(
                self.layout
                    .cell(shard, machine)
                    .in_row(self.layout.machine(machine))
                    .bottom_middle(),
            ),
        }
    }

    fn query_note(&self, query: &Query) -> Option<Note> {
        let slowest = query.visits.iter().max_by_key(|visit| visit.ends)?;
        let first = query.visits.first()?;
        if slowest.is_slow && query.visits.len() > 1 {
            return Some(self.note_at("The query waits for its slowest shard.", slowest));
        }

        let settings = &self.world.settings;
        let (words, visit) = match (query.request, settings.products) {
            (Request::Join(_), Products::Sharded) => {
                ("A second round fetches the products.", slowest)
            }
            (Request::Join(_), Products::Everywhere) => {
                ("The shard joins with its own copy.", first)
            }
            (Request::Join(_), Products::InOrders) => ("Each order has its product’s name.", first),
            (Request::Join(_), Products::View) => ("The view has the joined rows ready.", first),
            (Request::Rename(_), Products::Sharded) => ("The name is stored only once.", first),
            (Request::Rename(_), _) => {
                return Some(("Every copy of the name has to change.".into(), Target::Everything));
            }
            (Request::Write(_), Products::View) => ("The view needs a new row too.", first),
            (Request::Write(_), _) => match query.index_visit() {
                Some(index) => ("The index entry goes to the product’s shard.", index),
                None => ("The row and its index entry stay together.", slowest),
            },
            (Request::Product(_), _) if settings.index == Index::Global => {
                ("The index says which shards have the rows.", first)
            }
            _ => return self.routing_note(query, first),
        };
        Some(self.note_at(words, visit))
    }

    /// Why a simple read asks the shards that it does. `first` is its first visit.
    fn routing_note(&self, query: &Query, first: &Visit) -> Option<Note> {
        let cut = &self.world.router.cut;
        if matches!(cut, Cut::Function) {
            return Some(self.note_at("The whole table is on this machine.", first));
        }
        if query.shards() == 1 {
            if self.shows_load && self.world.hot_machine().is_some() {
                return self.load_note();
            }
            return Some(self.note_at("Only this shard can have these rows.", first));
        }

        let words = match (&query.plan.ranks, cut) {
            (None, _) => "Without the shard key, every shard is asked.",
            (Some(ranks), Cut::Hash) if ranks.len() == 1 => {
                "A read has to ask for every salted key."
            }
            (_, Cut::Hash) => "A hash scatters a range, so all shards are asked.",
            _ => "These keys lie in several shards.",
        };
        let in_vain = query.visits.iter().find(|visit| matches!(visit.work, Work::FindsRows(0)));
        Some(self.note_at(words, in_vain.unwrap_or(first)))
    }

    /// A note that points at a visited shard.
    fn note_at(&self, words: &str, visit: &Visit) -> Note {
        (words.into(), Target::Shard(visit.shard, self.world.store.machine_of(visit.shard)))
    }

    fn moved_note(&self) -> Option<Note> {
        let moved = self.world.moved.as_ref()?;
        if self.world.hot_machine().is_some() {
            return None;
        }
        let machine = moved
            .iter()
            .map(|row| self.world.store.machine_of(self.world.router.home(*row)))
            .max()?;
        Some((
            format!("Rings mark the {} that moved.", count(moved.len(), "row")),
            Target::Machine(machine),
        ))
    }

    fn load_note(&self) -> Option<Note> {
        if !self.shows_load {
            return None;
        }
        let (machine, load) = self.world.busiest()?;
        let subject = machine_name(machine);
        Some((
            format!("{subject} takes {} of the writes.", whole_percent(load)),
            Target::Machine(machine),
        ))
    }

    fn move_note(&self, moving: &Move) -> Note {
        let old = Target::Shard(moving.shard, moving.from);
        let new = Target::Shard(moving.shard, moving.to);
        let doubled = self.world.audit.doubled.len();
        match moving.phase {
            Phase::Copy if moving.procedure == Procedure::Locked => {
                ("Writes wait until all rows are copied.".into(), old)
            }
            Phase::Copy if !moving.catches_up() => {
                ("Writes go on, but are not copied.".into(), old)
            }
            Phase::Copy => ("Writes go on, and are kept in a log.".into(), old),
            Phase::CatchUp => ("The copy replays the log.".into(), new),
            Phase::Switch => ("Writes wait while the owner changes.".into(), old),
            Phase::OldMap | Phase::Done if !moving.left_behind.is_empty() => {
                let words = format!(
                    "{} stayed on the old machine.",
                    count(moving.left_behind.len(), "row")
                );
                (words, old)
            }
            Phase::OldMap => ("The router still sends writes here.".into(), old),
            Phase::Done if moving.procedure == Procedure::NoSnapshot && doubled > 0 => {
                (format!("{} arrived twice.", count(doubled, "row")), new)
            }
            Phase::Done if moving.was_redirected => {
                ("A redirect has corrected the map.".into(), old)
            }
            Phase::Done if moving.replayed > 0 => (
                format!(
                    "{} rows came by the copy, and {} by the log.",
                    moving.snapshot, moving.replayed
                ),
                new,
            ),
            Phase::Done => ("Every row has arrived, exactly once.".into(), new),
        }
    }
}
