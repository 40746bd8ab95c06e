//! Sets that are merged by their whole state.
//!
//! A removed member stays as a tombstone, so that a merge cannot bring it back. An observed-remove
//! set (OR-set) gives each add a unique tag, and a remove marks only the tags that it has seen, so
//! a concurrent add wins. A two-phase set has no tags, so a removed item can never return.

use super::{Author, Id, Seen};
use std::rc::Rc;

explainer::choice! {
    pub enum SetRule {
        ObservedRemove = ("or", "OR-set: add wins"),
        TwoPhase = ("2p", "2P-set: remove wins for ever"),
        Union = ("union", "Wrong: union, without tombstones"),
    }
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Member {
    pub item: Rc<str>,
    /// Only an OR-set tells two adds of one item apart.
    pub tag: Option<Id>,
    pub is_tombstone: bool,
}

impl Member {
    pub fn is_same_add(&self, other: &Member) -> bool {
        self.tag == other.tag && self.item == other.item
    }
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Set {
    pub rule: SetRule,
    /// Sorted by tag and item.
    pub members: Vec<Member>,
    own_adds: Seen,
}

impl Set {
    pub fn new(rule: SetRule) -> Set {
        Set { rule, members: Vec::new(), own_adds: Seen::default() }
    }

    /// The items that a user sees, sorted.
    pub fn items(&self) -> Vec<&str> {
        let mut items = Vec::new();
        for member in self.members.iter().filter(|member| !member.is_tombstone) {
            if let Err(place) = items.binary_search(&&*member.item) {
                items.insert(place, &*member.item);
            }
        }
        items
    }

    pub fn add(&mut self, author: Author, item: &str) -> Member {
        let tag = (self.rule == SetRule::ObservedRemove).then(|| self.own_adds.count_next(author));
        let member = Member { item: item.into(), tag, is_tombstone: false };
        self.join(&member);
        member
    }

    /// Removes the item as far as this replica has seen it added.
    pub fn remove(&mut self, item: &str) {
        for member in &mut self.members {
            if *member.item == *item {
                member.is_tombstone = true;
            }
        }
        if self.rule == SetRule::Union {
            self.forget_tombstones();
        }
    }

    pub fn merge(&mut self, other: &Set) {
        for member in &other.members {
            self.join(member);
        }
    }

    /// This is safe only after every replica has seen the removes, and no older message is on its
    /// way.
    pub fn forget_tombstones(&mut self) {
        self.members.retain(|member| !member.is_tombstone);
    }

    pub fn has(&self, member: &Member) -> bool {
        self.find(member).is_ok_and(|place| self.members[place] == *member)
    }

    fn find(&self, member: &Member) -> Result<usize, usize> {
        self.members
            .binary_search_by(|held| (held.tag, &held.item).cmp(&(member.tag, &member.item)))
    }

    /// Merges one member. A tombstone wins over the live member with the same tag and item.
    fn join(&mut self, new: &Member) {
        match self.find(new) {
            Ok(place) => self.members[place].is_tombstone |= new.is_tombstone,
            Err(place) => self.members.insert(place, new.clone()),
        }
    }
}
