//! A sequence CRDT for text, which orders concurrent inserts as Yjs does (YATA).
//!
//! Each character has a permanent id and names the two neighbours between which it was typed, so
//! an insert means the same on every replica. A deleted character stays as a tombstone, because a
//! concurrent insert may name it. A character that arrives before its neighbours waits for them.

use super::{Author, Id, Seen};
use std::collections::VecDeque;

const AUTHORS: usize = Author::ALL.len();

/// A character, with the two between which it was typed. `None` is the start or the end of the
/// text.
#[derive(Clone, Copy, Debug, PartialEq, Hash)]
pub struct Item {
    pub id: Id,
    pub character: char,
    pub left: Option<Id>,
    pub right: Option<Id>,
    pub is_tombstone: bool,
}

/// What one edit tells the other replicas. Updates may arrive in any order, and more than once.
#[derive(Clone, Debug, Default, PartialEq, Hash)]
pub struct Update {
    pub inserted: Vec<Item>,
    pub deleted: Vec<Item>,
}

#[derive(Clone, Debug, Default, PartialEq, Hash)]
pub struct Sequence {
    /// In the order of the text, with tombstones.
    pub items: Vec<Item>,
    /// Characters that have arrived before a neighbour, or before an earlier one of their author.
    /// Sorted by id.
    pub waiting: Vec<Item>,
    /// For each author, the number of the character after whose arrival the waiting ones are tried
    /// again.
    awaited: [Option<u32>; AUTHORS],
    /// Deletes that have arrived before their character.
    early_deletes: Vec<Id>,
    seen: Seen,
}

impl Sequence {
    pub fn new(text: &str) -> Sequence {
        let mut sequence = Sequence::default();
        sequence.edit(Author::Server, 0, 0, text);
        sequence
    }

    pub fn text(&self) -> String {
        self.items.iter().filter(|item| !item.is_tombstone).map(|item| item.character).collect()
    }

    /// Deletes and then inserts at a position of the visible text. Both stop at its end.
    pub fn edit(
        &mut self,
        author: Author,
        position: usize,
        deleted: usize,
        inserted: &str,
    ) -> Update {
        let mut update = Update::default();
        for item in
            self.items.iter_mut().filter(|item| !item.is_tombstone).skip(position).take(deleted)
        {
            item.is_tombstone = true;
            update.deleted.push(*item);
        }

        // New characters go after any tombstones at the position.
        let mut visible = self.items.iter().enumerate().filter(|(_, item)| !item.is_tombstone);
        let place = visible.nth(position).map_or(self.items.len(), |(place, _)| place);
        let mut left = self.items[..place].last().map(|item| item.id);
        let right = self.items.get(place).map(|item| item.id);
        for character in inserted.chars() {
            let id = self.seen.count_next(author);
            update.inserted.push(Item { id, character, left, right, is_tombstone: false });
            left = Some(id);
        }
        self.items.splice(place..place, update.inserted.iter().copied());
        update
    }

    /// Applies another replica's edit: its inserts, then inserts that have waited, then deletes.
    pub fn apply(&mut self, update: &Update) {
        let awaited = self.awaited;
        self.place_all(&update.inserted);
        // As in Yjs, a character may wait longer than it has to, if another one's gap is noticed
        // before its own.
        let has_arrived = |author: &Author| {
            awaited[author.index()].is_some_and(|number| number <= self.seen.of(*author))
        };
        if Author::ALL.iter().any(has_arrived) {
            self.awaited = Default::default();
            let waiting = std::mem::take(&mut self.waiting);
            self.place_all(&waiting);
        }
        self.waiting.retain(|item| !self.seen.has(item.id));

        self.early_deletes.extend(update.deleted.iter().map(|item| item.id));
        for id in std::mem::take(&mut self.early_deletes) {
            if !self.seen.has(id) {
                self.early_deletes.push(id);
            } else if let Some(place) = self.find(id) {
                self.items[place].is_tombstone = true;
            }
        }
    }

    /// Yjs never does this: a character that names a forgotten neighbour waits for ever.
    pub fn forget_tombstones(&mut self) {
        self.items.retain(|item| !item.is_tombstone);
    }

    fn find(&self, id: Id) -> Option<usize> {
        self.items.iter().position(|item| item.id == id)
    }

    /// Places what it can of these characters, which are sorted by id. The others wait.
    fn place_all(&mut self, items: &[Item]) {
        let mut queues = Author::ALL
            .map(|author| items.iter().filter(|item| item.id.author == author).copied().collect());
        for author in Author::ALL.into_iter().rev() {
            while self.place_next(author, &mut queues).is_some() {}
        }
    }

    /// Places the first character of an author's queue. If that fails, the whole queue waits.
    /// Returns `None` if nothing was placed.
    fn place_next(&mut self, author: Author, queues: &mut [VecDeque<Item>; AUTHORS]) -> Option<()> {
        // The queue is taken out meanwhile, so that the recursion through `place` cannot loop.
        let mut queue = std::mem::take(&mut queues[author.index()]);
        if self.place(queue.front()?, queues).is_some() {
            queue.pop_front();
            queues[author.index()] = queue;
            return Some(());
        }
        for item in queue {
            if let Err(place) = self.waiting.binary_search_by_key(&item.id, |waiting| waiting.id) {
                self.waiting.insert(place, item);
            }
        }
        None
    }

    /// Places a character, after placing any of its neighbours that are still in the queues.
    /// Returns `None` if it has to wait.
    fn place(&mut self, item: &Item, queues: &mut [VecDeque<Item>; AUTHORS]) -> Option<()> {
        if self.seen.has(item.id) {
            return Some(());
        }
        let previous = Id { number: item.id.number - 1, ..item.id };
        if !self.seen.has(previous) {
            self.wait_for(previous);
            return None;
        }

        for neighbour in [item.left, item.right].into_iter().flatten() {
            let author = neighbour.author;
            while !self.seen.has(neighbour) {
                if queues[author.index()].is_empty() {
                    self.wait_for(Id { author, number: self.seen.of(author) + 1 });
                }
                self.place_next(author, queues)?;
            }
        }
        self.items.insert(self.place_for(item)?, *item);
        self.seen.count_next(item.id.author);
        Some(())
    }

    fn wait_for(&mut self, id: Id) {
        let awaited = &mut self.awaited[id.author.index()];
        *awaited = Some(awaited.map_or(id.number, |number| number.min(id.number)));
    }

    /// Where a character belongs, or `None` if a neighbour was forgotten. Everything between
    /// its two neighbours was typed concurrently with it.
    fn place_for(&self, new: &Item) -> Option<usize> {
        let start = match new.left {
            Some(left) => self.find(left)? + 1,
            None => 0,
        };
        let end = match new.right {
            Some(right) => self.find(right)?,
            None => self.items.len(),
        };

        let mut place = start;
        for scanned in start..end {
            let other = &self.items[scanned];
            if other.left == new.left {
                // Of two characters with the same left neighbour, the lower author's comes first.
                if other.id.author < new.id.author {
                    place = scanned + 1;
                } else if other.right == new.right {
                    break;
                }
                continue;
            }

            // A character stays on the same side of the new one as its left neighbour, which keeps
            // words together.
            match self.items[start..scanned].iter().rposition(|item| Some(item.id) == other.left) {
                Some(neighbour) if start + neighbour < place => place = scanned + 1,
                Some(_) => {}
                None => break,
            }
        }
        Some(place)
    }
}
