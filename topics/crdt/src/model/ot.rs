//! Operational transformation: edits name positions, and each site shifts them past the edits that
//! their sender had not seen. With a server, this is the Jupiter protocol.

use super::{Author, Id, MOST_REPLICAS, Seen};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Step {
    Keep(u32),
    Delete(u32),
    Insert(Rc<str>),
}

/// A walk through a text from its start. It keeps what follows its last step. Lengths count
/// characters.
#[derive(Clone, Debug, Default, PartialEq, Hash)]
pub struct Operation(pub Vec<Step>);

/// Whose text comes first where two operations insert at the same position.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Tie {
    First,
    Second,
}

impl Operation {
    pub fn edit(position: u32, deleted: u32, inserted: &str) -> Operation {
        let mut operation = Operation::default();
        for step in [Step::Keep(position), Step::Delete(deleted), Step::Insert(inserted.into())] {
            operation.push(step);
        }
        operation.trimmed()
    }

    /// The position of the first change, or `None` if nothing is left to do.
    pub fn position(&self) -> Option<u32> {
        self.0.first().map(|step| if let Step::Keep(length) = step { *length } else { 0 })
    }

    /// The operation that does the same after `other`, which was made on the same text.
    ///
    /// Both operations walk through that text side by side. What `other` inserts must be skipped,
    /// and what it deletes needs no step any more.
    pub fn transformed(&self, other: &Operation, tie: Tie) -> Operation {
        let mut result = Operation::default();
        // A stack of this operation's remaining steps, with the next one on top.
        let mut rest: Vec<_> = self.0.iter().rev().cloned().collect();
        for step in &other.0 {
            let (mut length, is_kept) = match step {
                Step::Keep(length) => (*length, true),
                Step::Delete(length) => (*length, false),
                Step::Insert(text) => {
                    if let Some(own) =
                        rest.pop_if(|own| tie == Tie::First && matches!(own, Step::Insert(_)))
                    {
                        result.push(own);
                    }
                    result.push(Step::Keep(text.chars().count() as u32));
                    continue;
                }
            };

            // Consume own steps for the `length` characters that `other` keeps or deletes.
            while length > 0 {
                let (own_length, kind): (u32, fn(u32) -> Step) = match rest.pop() {
                    Some(Step::Keep(own_length)) => (own_length, Step::Keep),
                    Some(Step::Delete(own_length)) => (own_length, Step::Delete),
                    Some(insert) => {
                        result.push(insert);
                        continue;
                    }
                    None => return result.trimmed(),
                };

                let shared = own_length.min(length);
                if is_kept {
                    result.push(kind(shared));
                }
                if own_length > shared {
                    rest.push(kind(own_length - shared));
                }
                length -= shared;
            }
        }

        for step in rest.into_iter().rev() {
            result.push(step);
        }
        result.trimmed()
    }

    /// Steps that reach past the end of the text stop there.
    fn apply(&self, author: Author, text: &mut Vec<(char, Author)>) {
        let mut position = 0;
        for step in &self.0 {
            let after = |length: u32| position + (length as usize).min(text.len() - position);
            match step {
                Step::Keep(length) => position = after(*length),
                Step::Delete(length) => drop(text.drain(position..after(*length))),
                Step::Insert(inserted) => {
                    text.splice(
                        position..position,
                        inserted.chars().map(|character| (character, author)),
                    );
                    position += inserted.chars().count();
                }
            }
        }
    }

    /// Appends a step, unless it is empty. Two steps of the same kind are joined.
    fn push(&mut self, step: Step) {
        match (self.0.last_mut(), step) {
            (_, Step::Keep(0) | Step::Delete(0)) => {}
            (_, Step::Insert(text)) if text.is_empty() => {}
            (Some(Step::Keep(last)), Step::Keep(more))
            | (Some(Step::Delete(last)), Step::Delete(more)) => {
                *last = last.saturating_add(more);
            }
            (Some(Step::Insert(last)), Step::Insert(more)) => {
                *last = format!("{last}{more}").into()
            }
            (_, step) => self.0.push(step),
        }
    }

    /// Drops a final `Keep`, which is implied.
    fn trimmed(mut self) -> Operation {
        self.0.pop_if(|last| matches!(last, Step::Keep(_)));
        self
    }
}

/// An operation as a site sends it.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Edit {
    pub id: Id,
    pub sender: Author,
    /// The edits that the sender had applied before this one.
    pub after: Seen,
    pub operation: Operation,
}

/// An edit that a site has taken in.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Applied {
    pub received: Operation,
    /// The edit as the site has applied it, and as a server passes it on.
    pub edit: Edit,
}

/// A replica or the server.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Site {
    pub text: Vec<(char, Author)>,
    /// Edits that have arrived before one that they follow.
    pub waiting: Vec<Edit>,
    own: Author,
    seen: Seen,
    /// For each site that sends to this one: the edits that were applied here, and that it is not
    /// known to have seen. `None` if that site's edits are not transformed.
    unseen: [Option<Vec<(Id, Operation)>>; MOST_REPLICAS + 1],
}

impl Site {
    /// A site that transforms what it gets from these senders. It applies the positions of any
    /// other as they are.
    pub fn new(own: Author, text: &str, transforms_from: &[Author]) -> Site {
        Site {
            text: text.chars().map(|character| (character, Author::Server)).collect(),
            waiting: Vec::new(),
            own,
            seen: Seen::default(),
            unseen: Author::ALL.map(|sender| transforms_from.contains(&sender).then(Vec::new)),
        }
    }

    pub fn text(&self) -> String {
        self.text.iter().map(|(character, _)| character).collect()
    }

    pub fn edit(&mut self, operation: Operation) -> Edit {
        self.perform(self.own, self.own, operation)
    }

    /// Applies this edit and all that have waited for it. A duplicate has no effect.
    pub fn receive(&mut self, edit: &Edit) -> Vec<Applied> {
        if !self.seen.has(edit.id) && self.waiting.iter().all(|waiting| waiting.id != edit.id) {
            self.waiting.push(edit.clone());
        }
        let mut applied = Vec::new();
        while let Some(ready) =
            self.waiting.iter().position(|waiting| self.seen.includes(&waiting.after))
        {
            let Edit { id, sender, after, operation: received } = self.waiting.remove(ready);
            let mut operation = received.clone();
            if let Some(unseen) = &mut self.unseen[sender.index()] {
                // The edits that the sender had not seen are concurrent with this one. Each
                // pair is transformed both ways, ready for the sender's next edit.
                unseen.retain(|(other, _)| !after.has(*other));
                for (other_id, other) in unseen {
                    let is_first = id.author < other_id.author;
                    let (tie, other_tie) = if is_first {
                        (Tie::First, Tie::Second)
                    } else {
                        (Tie::Second, Tie::First)
                    };
                    (operation, *other) = (
                        operation.transformed(other, tie),
                        other.transformed(&operation, other_tie),
                    );
                }
            }
            applied.push(Applied { received, edit: self.perform(id.author, sender, operation) });
        }
        applied
    }

    /// Applies an operation, and remembers it as unseen by every site but its sender.
    fn perform(&mut self, author: Author, sender: Author, operation: Operation) -> Edit {
        let after = self.seen;
        let id = self.seen.count_next(author);
        operation.apply(author, &mut self.text);
        for (site, unseen) in Author::ALL.iter().zip(&mut self.unseen) {
            if *site != sender
                && let Some(unseen) = unseen
            {
                unseen.push((id, operation.clone()));
            }
        }
        Edit { id, sender: self.own, after, operation }
    }
}
