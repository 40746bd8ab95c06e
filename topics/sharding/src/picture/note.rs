//! The one sentence under the machines that says what happens now.

use super::Picture;
use crate::model::{MachineId, Move, Phase, Procedure, ShardId};
use crate::router::Cut;
use crate::settings::{Index, Products};
use crate::words::machine_name;
use crate::world::{Query, Request, Work, World};
use explainer::words::{count, whole_percent};
use sketch::{Place, Point, Text};

/// What a note is about.
#[derive(Clone, Copy, PartialEq)]
enum Thing {
    /// No single thing, so the note has no line.
    Everything,
    Shard(ShardId, MachineId),
    Machine(MachineId),
}

type Note = (String, Thing);

impl Picture<'_> {
    pub(super) fn draw_note(&mut self) {
        let note = match (self.query, &self.world.store.last_move) {
            (Some(query), _) => self.query_note(query),
            (None, Some(moving)) => Some(self.move_note(moving)),
            (None, None) => self.moved_note().or_else(|| self.load_note()),
        };
        let announced =
            self.world.announced.and_then(|index| self.world.events.get(index as usize));
        let (text, thing) = match (announced, note) {
            (Some(event), Some((words, thing))) if self.query.is_none() => {
                (Text::note(&format!("{}. {words}", event.head)).or(&words), thing)
            }
            (Some(event), _) => (
                Text::note(&format!("{}. {}", event.head, event.text)).or(&event.head),
                Thing::Everything,
            ),
            (None, Some((words, thing))) => (Text::note(&words), thing),
            (None, None) => return,
        };
        match self.target(thing) {
            Some(target) => self.sketch.note(self.layout.note, text, target),
            None => self.sketch.label(text, Place::inside(self.layout.note)),
        }
    }

    /// The line ends on the machine's lower edge, so that it crosses neither its name nor its rows.
    fn target(&self, thing: Thing) -> Option<Point> {
        match thing {
            Thing::Everything => None,
            Thing::Machine(machine) => Some(self.layout.machine(machine).bottom_middle()),
            Thing::Shard(shard, machine) => Some(
                self.layout
                    .cell(shard, machine)
                    .in_row(self.layout.machine(machine))
                    .bottom_middle(),
            ),
        }
    }

    fn query_note(&self, query: &Query) -> Option<Note> {
        let World { settings, router, .. } = self.world;
        let last = query.visits.iter().max_by_key(|visit| visit.ends)?;
        let first = query.visits.first()?;
        let whole = |shard| Thing::Shard(shard, self.world.store.machine_of(shard));
        let index = query.index_visit();
        let (words, thing) = match (query.request, settings.products) {
            _ if last.is_slow && query.visits.len() > 1 => {
                ("The query waits for its slowest shard.", whole(last.shard))
            }
            (Request::Join(_), Products::Sharded) => {
                ("A second round fetches the products.", whole(last.shard))
            }
            (Request::Join(_), Products::Everywhere) => {
                ("The shard joins with its own copy.", whole(first.shard))
            }
            (Request::Join(_), Products::InOrders) => {
                ("Each order has its product’s name.", whole(first.shard))
            }
            (Request::Join(_), Products::View) => {
                ("The view has the joined rows ready.", whole(first.shard))
            }
            (Request::Rename(_), Products::Sharded) => {
                ("The name is stored only once.", whole(first.shard))
            }
            (Request::Rename(_), _) => ("Every copy of the name has to change.", Thing::Everything),
            (Request::Write(_), Products::View) => {
                ("The view needs a new row too.", whole(first.shard))
            }
            (Request::Write(_), _) if index.is_some() => {
                ("The index entry goes to the product’s shard.", whole(index?.shard))
            }
            (Request::Write(_), _) => {
                ("The row and its index entry stay together.", whole(last.shard))
            }
            (Request::Product(_), _) if settings.index == Index::Global => {
                ("The index says which shards have the rows.", whole(first.shard))
            }
            _ if matches!(router.cut, Cut::Function) => {
                ("The whole table is on this machine.", whole(first.shard))
            }
            _ if query.shards() == 1 && self.shows_load && self.world.hot_machine().is_some() => {
                return self.load_note();
            }
            _ if query.shards() == 1 => {
                ("Only this shard can have these rows.", whole(first.shard))
            }
            _ => {
                let words = match (&query.plan.ranks, &router.cut) {
                    (None, _) => "Without the shard key, every shard is asked.",
                    (Some(ranks), Cut::Hash) if ranks.len() == 1 => {
                        "A read has to ask for every salted key."
                    }
                    (_, Cut::Hash) => "A hash scatters a range, so all shards are asked.",
                    _ => "These keys lie in several shards.",
                };
                let in_vain =
                    query.visits.iter().find(|visit| matches!(visit.work, Work::FindsRows(0)));
                (words, whole(in_vain.unwrap_or(first).shard))
            }
        };
        Some((words.into(), thing))
    }

    fn moved_note(&self) -> Option<Note> {
        let moved = self.world.moved.as_ref().filter(|_| self.world.hot_machine().is_none())?;
        let machine = moved
            .iter()
            .map(|row| self.world.store.machine_of(self.world.router.home(*row)))
            .max()?;
        Some((
            format!("Rings mark the {} that moved.", count(moved.len(), "row")),
            Thing::Machine(machine),
        ))
    }

    fn load_note(&self) -> Option<Note> {
        let (machine, load) = self.world.busiest().filter(|_| self.shows_load)?;
        let subject = machine_name(machine);
        Some((
            format!("{subject} takes {} of the writes.", whole_percent(load)),
            Thing::Machine(machine),
        ))
    }

    fn move_note(&self, moving: &Move) -> Note {
        let [old, new] =
            [moving.from, moving.to].map(|machine| Thing::Shard(moving.shard, machine));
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
            _ if !moving.left_behind.is_empty() => {
                let words = format!(
                    "{} stayed on the old machine.",
                    count(moving.left_behind.len(), "row")
                );
                (words, Thing::Shard(moving.shard, moving.from))
            }
            Phase::OldMap => ("The router still sends writes here.".into(), old),
            Phase::Done if moving.procedure == Procedure::NoSnapshot && doubled > 0 => (
                format!("{} arrived twice.", count(doubled, "row")),
                Thing::Shard(moving.shard, moving.to),
            ),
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
