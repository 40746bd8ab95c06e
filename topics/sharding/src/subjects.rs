//! Names and descriptions of the shards and machines, for tooltips, the event log and screen
//! readers.

use crate::world::{self, World};
use crate::{picture, words};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Shard = "shard",
        Machine = "machine",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let shards = (0..self.router.shards()).map(world::shard_subject);
        shards.chain((0..self.machines()).map(world::machine_subject)).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        let index = index(self, subject)?;
        Some(if SubjectKind::Shard.includes(subject) {
            words::shard_name(self, index)
        } else {
            words::machine_name(index)
        })
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let index = index(self, subject)?;
        if SubjectKind::Machine.includes(subject) {
            let speed = if self.is_machine_slow(index) { ", and is slow" } else { "" };
            return Some(format!("has {}{speed}", count(self.shards_on(index).count(), "shard")));
        }
        let rows = self.store.rows(index).len();
        let machine = self.store.machine_of(index);
        Some(format!(
            "{} on machine {}",
            count(rows, self.table().noun()),
            words::machine_letter(machine)
        ))
    }

    fn describe(&self, _at: Micros) -> String {
        let rows = count(self.written as usize, self.table().noun());
        let mut text = format!("A table of {rows}, split by {}.", words::method(self));
        for about in self.followable().into_iter().filter_map(|subject| self.about(subject)) {
            text += &format!(" {about}");
        }
        if let Some(event) = self.events.last() {
            text += &format!(" {}. {}", event.head, event.text);
        }
        text
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        let index = index(self, subject)?;
        Some(picture::colour(if SubjectKind::Shard.includes(subject) {
            self.store.machine_of(index)
        } else {
            index
        }))
    }
}

/// The index of a shard or a machine, if it exists.
fn index(world: &World, subject: Subject) -> Option<u32> {
    let existing = match SubjectKind::of(subject) {
        Some(SubjectKind::Shard) => world.router.shards(),
        Some(SubjectKind::Machine) => world.machines(),
        None => return None,
    };
    subject.id.checked_sub(1).filter(|index| *index < existing)
}
