//! Notes for runs with many keys. Each is a *headline*: a large number, and the rest of a sentence
//! under it, such as “143” and “of 1,000 keys moved after cache-6 joins”. `Note::headline` takes
//! the number, and a long and a short form of the rest.

use super::Note;
use crate::amounts::{Unit, rate_text, time_text};
use crate::cassandra::rack_name;
use crate::picture::Picture;
use draw::scene::Token;
use explainer::words::{count, number};

impl Picture<'_> {
    pub(super) fn hot_key_headline(&self) -> Note {
        let Some(hot_key) = self.world.hot_key else {
            let long = "each key gets one request per second.";
            return Note::new("No hot key:", long, "all are equal.");
        };
        let requests = number(self.world.hot_requests(hot_key));
        let long = format!("of {} requests/s are for one key", number(self.world.total_requests()));
        Note::headline(Token::Ink, &requests, &long, "requests/s for one key")
    }

    /// The most important number about the whole cluster.
    pub(super) fn cluster_headline(&self) -> Note {
        let world = self.world;
        let counts_bytes = world.unit() == Unit::Bytes;
        if world.lost_amount() > 0 && (self.is_after_crash() || world.copied() == 0) {
            return self.with_cause(self.loss_headline());
        }
        if counts_bytes && world.copied() > 0 {
            return self.with_removenode(self.streaming_headline());
        }

        let are_keys_flying = self.is_handing_over() && !counts_bytes;
        if self.shows_amounts()
            && !are_keys_flying
            && let Some(average) = self.shown_average()
        {
            return self.fullest_headline(average);
        }
        if world.change.is_none() {
            return self.size_headline();
        }
        self.with_removenode(self.handover_headline())
    }

    fn is_after_crash(&self) -> bool {
        self.world.change.as_ref().is_some_and(|change| change.cause.is_crash())
    }

    /// “212 of 1,000 keys lost”.
    fn loss_headline(&self) -> Note {
        let unit = self.world.unreplicated_unit();
        let lost = unit.short_text(self.world.lost_amount());
        let total = unit.text(self.world.unreplicated());
        let still = if self.is_after_crash() { "" } else { "still " };
        Note::headline(Token::Red, &lost, &format!("of {total} {still}lost"), "lost")
    }

    /// “262 keys on the fullest server, while the average is 200”.
    fn fullest_headline(&self, average: u64) -> Note {
        let unit = self.world.unit();
        // An amount of bytes has its unit in the headline already.
        let noun = if unit == Unit::Bytes { String::new() } else { format!("{} ", unit.noun()) };
        let most = unit.short_text(self.most_held());
        let average = unit.short_text(average);
        let long = format!("{noun}on the fullest server, while the average is {average}");
        Note::headline(Token::Ink, &most, &long, &format!("{noun}on one server"))
    }

    /// “1,000 keys on 5 servers”.
    fn size_headline(&self) -> Note {
        let world = self.world;
        let keys = world.setup.keys.len();
        let noun = if keys == 1 { "key" } else { "keys" };
        let replicas = match world.unit() {
            Unit::Replicas => format!(" with {}", count(world.replicas_per_key(), "replica")),
            _ => String::new(),
        };
        let long = match self.sample_step() {
            1 => format!("{noun}{replicas} on {}", count(world.live.len(), "server")),
            step => format!("{noun}{replicas}; 1 in {} is drawn", number(step)),
        };
        Note::headline(Token::Ink, &number(keys), &long, noun)
    }

    /// “143 of 1,000 keys moved”. The number counts up during the handover.
    fn handover_headline(&self) -> Note {
        let world = self.world;
        let mut long = format!("of {} moved", world.unit().text(world.total()));
        if self.is_handing_over() {
            long += " so\u{a0}far";
        } else {
            if let Some(changes) =
                world.change.as_ref().and_then(|change| world.merged_changes(change))
            {
                long += &format!(" by {changes} changes");
            }
            if self.is_after_crash() {
                long += ", and no key is lost";
            } else {
                long += &self.relieved_rack_suffix();
            }
        }
        let short = if self.is_handing_over() { "so far" } else { "moved" };
        let note = Note::headline(Token::Ink, &number(self.tally.total_arrived()), &long, short);

        // With racks or an operator's command, the sentence has another ending.
        if world.has_racks() || world.needs_removenode() { note } else { self.with_cause(note) }
    }

    /// “646 GB streamed, in at least 1.2 h, at 1.2 Gbit/s into one server”.
    fn streaming_headline(&self) -> Note {
        let arrived = Unit::Bytes.text(self.tally.total_arrived());
        if self.is_handing_over() {
            let total = Unit::Bytes.text(self.world.copied());
            let long = format!("of {total} streamed so\u{a0}far");
            return Note::headline(Token::Ink, &arrived, &long, "so far");
        }

        let time = self.world.streaming_seconds().map(time_text).unwrap_or_default();
        let rate =
            self.world.busiest_receiver().map(|(_, rate)| rate_text(rate)).unwrap_or_default();
        let relieved_rack = self.relieved_rack_suffix();
        let in_time = format!("in ≥\u{a0}{time}");
        let wordings = if self.world.totals.changes > 1 {
            // The number must not be mistaken for the total of all changes.
            let change = self.world.change.as_ref();
            let last = match change.and_then(|change| self.world.merged_changes(change)) {
                Some(changes) => format!("last {changes} changes"),
                None => "last change".into(),
            };
            vec![
                format!("streamed in the {last}, in at least {time}{relieved_rack}"),
                format!("in the {last}, {in_time}"),
                last,
            ]
        } else {
            vec![
                format!("streamed, in at least {time}, at {rate} into one server{relieved_rack}"),
                format!("{in_time}, at {rate} into one server{relieved_rack}"),
                format!("{in_time}, at\u{a0}{rate} inbound"),
                format!("≥\u{a0}{time} {rate}"),
                in_time,
            ]
        };
        Note { head: arrived, wordings, headline_colour: Some(Token::Ink) }
    }

    /// A second sentence, if a new server takes data off only one Cassandra rack.
    fn relieved_rack_suffix(&self) -> String {
        match self.world.change.as_ref().and_then(|change| change.only_relieved_rack) {
            Some(rack) => format!(". Only {} is relieved.", rack_name(rack)),
            None => String::new(),
        }
    }

    /// Gives a headline a new longest wording that names the latest change.
    fn with_cause(&self, mut note: Note) -> Note {
        // In a small ring, another line would touch the keys.
        let is_roomy = self.layout.ring.as_ref().is_none_or(|ring| self.is_roomy(ring));
        if is_roomy
            && let Some(change) = self.server_change()
            && change.changes_in_handover == 1
            && let Some(longest) = note.wordings.first()
        {
            let with_cause = format!("{longest} after {}", self.cause_text(change));
            note.wordings.insert(0, with_cause);
        }
        note
    }
}
