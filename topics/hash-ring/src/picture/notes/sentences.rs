//! Notes that are plain sentences: about a dragged server, about one key, and about a change on a
//! ring with few keys. `Note::new` takes the bold beginning, and a long and a short form of the
//! rest.

use super::Note;
use crate::amounts::Unit;
use crate::change::{Cause, Change};
use crate::picture::gestures::DraggedServer;
use crate::picture::stacks::short_hash;
use crate::picture::trace::Trace;
use crate::picture::{Extra, Picture, shows};
use explainer::words::{count, listed, number, shortened};

/// The most letters of a key.
const LONGEST_KEY: usize = 20;

impl Picture<'_> {
    /// The note of a small ring on which nothing is happening.
    pub(super) fn ring_rule_note(&self) -> Note {
        let world = self.world;
        if world.load_bound.is_some() {
            return Note::new(
                "Each key",
                "belongs to the next server with room.",
                "goes clockwise.",
            );
        }

        let keys = world.setup.keys.len();
        let has_too_few_keys =
            world.settings().deviation_with_many_keys(world.live.len(), keys).is_some();
        if has_too_few_keys {
            let head = format!("With {},", count(keys, "key"));
            let long = "chance makes the shares uneven. Try more keys.";
            return Note::new(&head, long, "chance decides.");
        }
        Note::new("Each key", "belongs to the next server clockwise.", "goes clockwise.")
    }

    /// What happens if the reader lets go now.
    pub(super) fn drag_note(&self, dragged: DraggedServer) -> Note {
        let name = self.name_in_sentence(dragged.id);
        let is_spare = dragged.origin.is_none();
        let is_on_ring = dragged.degrees.is_some();

        if is_spare && is_on_ring {
            Note::new("Let go,", "and a server joins here.", "")
        } else if is_spare {
            Note::new("A new server:", "drop it on the ring.", "")
        } else if is_on_ring {
            Note::new(name, "owns the arc that ends here.", "")
        } else if self.world.live.len() == 1 {
            Note::new(name, "is the last server, and has to stay.", "has to stay.")
        } else {
            Note::new("Let go,", &format!("and {name} leaves."), "")
        }
    }

    /// The current step of a lookup, or where a selected key is.
    pub(super) fn key_note(&self, trace: &Trace) -> Note {
        if let Some(outdated_owner) = self.outdated_owner(trace) {
            let old = self.name_in_sentence(outdated_owner);
            let new = self.name_in_sentence(trace.owner);
            let long = format!("lacks {new}, and leads to {old}.");
            return Note::new("The old list", &long, &format!("leads to {old}."));
        }

        let key = shortened(&self.world.shown_key(trace.key), LONGEST_KEY);
        if trace.rank.is_some_and(|rank| self.world.is_lost(rank)) {
            Note::new(&key, "is lost.", "")
        } else if trace.walk_progress < 1.0 {
            self.unfinished_lookup_note(&key, trace)
        } else if trace.holders.is_empty() {
            Note::new(&key, "has no server.", "")
        } else {
            self.found_key_note(&key, trace)
        }
    }

    fn unfinished_lookup_note(&self, key: &str, trace: &Trace) -> Note {
        if !self.world.has_few_points() {
            Note::new(key, &format!("is hashed to {}.", self.hash_text(trace)), "is hashed.")
        } else if trace.hash_progress < 1.0 {
            Note::new(key, "is hashed to a place on the ring.", "is hashed.")
        } else {
            Note::new(key, "walks clockwise to the next server.", "walks clockwise.")
        }
    }

    fn found_key_note(&self, key: &str, trace: &Trace) -> Note {
        let names: Vec<&str> = trace.holders.iter().map(|id| self.name_in_sentence(*id)).collect();
        let holders = listed(&names);
        let short = match names.len() {
            1 => format!("is on {holders}."),
            several => format!("is on {}.", count(several, "server")),
        };
        let hash = self.hash_text(trace);

        // Under hash mod N, the reader can check the division.
        if let Some(short_hash) = self.hash_beside_product(trace) {
            let servers = self.world.live.len() as u64;
            let division = format!("{hash} ÷ {servers} leaves {}", short_hash % servers);
            let long = format!("has the hash {hash}, and {division}, so it {short}");
            return Note::new(key, &long, &format!("{short} {division}."));
        }

        let is_walk_visible =
            self.layout.ring.is_some() && (self.world.has_few_points() || names.len() > 1);
        let long = if is_walk_visible {
            format!("walks clockwise to {holders}.")
        } else {
            format!("is hashed to {hash}, and is on {holders}.")
        };
        Note::new(key, &long, &short)
    }

    /// The small hash that stacks show beside a product under hash mod N.
    fn hash_beside_product(&self, trace: &Trace) -> Option<u64> {
        if self.layout.stacks.is_some() { short_hash(self.world, trace.key) } else { None }
    }

    fn hash_text(&self, trace: &Trace) -> String {
        match self.hash_beside_product(trace) {
            Some(hash) => number(hash),
            None => self.world.placement.format_key_hash(trace.key),
        }
    }

    /// “Hazel joins, and takes only the keys on its arcs.”
    pub(super) fn change_note(&self, change: &Change) -> Note {
        if let Some(fullest) = self.fullest {
            let keys = self.world.unit().text(self.held_by(fullest));
            let long = format!("is the fullest, with {keys}.");
            return Note::new(self.name_in_sentence(fullest), &long, &format!("has {keys}."));
        }

        let servers_down = self.world.failures.len();
        let head = if servers_down >= 2 && change.lost_keys > 0 {
            format!("{servers_down} are down,")
        } else {
            format!("{},", self.cause_text(change))
        };
        let result = self.change_result(change);
        let explanation = self.change_explanation(change);

        let note = Note::new(&head, explanation.as_ref().unwrap_or(&result), &result);
        if change.lost_keys == 0 { self.with_removenode(note) } else { note }
    }

    /// The end of a sentence with the numbers of a change: “moving 6 keys.”
    fn change_result(&self, change: &Change) -> String {
        let world = self.world;
        let copied = world.unit().text(world.copied());
        if change.lost_keys > 0 {
            format!("and the ring has lost {}.", count(world.lost.len(), "key"))
        } else if let Some(changes) = world.merged_changes(change) {
            format!("and {changes} changes move {copied}.")
        } else if world.copied() == 0 && world.moved() > 0 {
            "but lost keys stay lost.".into()
        } else {
            format!("moving {copied}.")
        }
    }

    /// The end of a sentence that explains a simple change, in place of its numbers.
    fn change_explanation(&self, change: &Change) -> Option<String> {
        let world = self.world;
        let is_single = world.merged_changes(change).is_none() && change.newcomers() <= 1;
        if !is_single {
            return None;
        }

        let vnodes = world.settings().vnodes;
        // With replicas or bounded loads, other keys move too.
        let keys_follow_arcs = world.unit() == Unit::Keys && world.load_bound.is_none();
        // The card of the stacks has the numbers, so the note is free to say why.
        let explains_moves = keys_follow_arcs && self.layout.stacks.is_some() && world.copied() > 0;
        let text = match change.cause {
            Cause::Join(_) if shows(self.view, Extra::NewPoints) => {
                return Some(format!("at {} of the ring.", count(vnodes, "point")));
            }
            Cause::Join(_) if explains_moves && vnodes == 1 => {
                "and takes only the keys on its arc."
            }
            Cause::Join(_) if explains_moves => "and takes only the keys on its arcs.",
            Cause::Leave(_) if explains_moves => "and its keys go on to the next server.",
            Cause::Weight(_) | Cause::Move(_) if change.moved == 0 => {
                "but its arcs hold the same keys."
            }
            _ => return None,
        };
        Some(text.into())
    }
}
