//! Finds the anomalies that have occurred in a run so far: timestamps that contradict causality,
//! lost writes, and messages that were delivered out of causal order.

use super::{Discard, Event, Ms, Relation, Run, Scheme};

/// An event whose timestamp is not above the timestamp of an event directly before it.
#[derive(Clone, Copy, Debug)]
pub struct Inversion<'a> {
    pub cause: &'a Event,
    pub effect: &'a Event,
}

/// Two messages that a machine has delivered against the order in which they were sent.
#[derive(Clone, Copy, Debug)]
pub struct Overtaking<'a> {
    pub early: &'a Event,
    pub late: &'a Event,
}

impl Run {
    /// “Happened before” consists of steps along a machine and along a message. So timestamps agree
    /// with it if they rise with each such step.
    pub fn inversions(&self, now: Ms) -> Vec<Inversion<'_>> {
        let mut found = Vec::new();
        if self.rules.scheme == Scheme::CommitWait {
            // Only writes have timestamps then.
            return found;
        }
        for effect in self.events_until(now) {
            let causes = [self.sender(effect), self.previous(effect)].into_iter().flatten();
            let inverted = causes.filter(|cause| self.compare(cause, effect) != Relation::Before);
            found.extend(inverted.map(|cause| Inversion { cause, effect }));
        }
        found
    }

    /// The writes that were discarded in favour of an older write, which had finished before they
    /// began. Each is listed once, although several machines may discard it.
    pub fn lost_writes(&self, now: Ms) -> Vec<Discard> {
        let mut lost: Vec<Discard> = Vec::new();
        for discard in self.discards.iter().filter(|discard| discard.at <= now) {
            let writes = self.event(discard.winner).zip(self.event(discard.loser));
            let is_known = lost.iter().any(|known| known.loser == discard.loser);
            if !is_known && writes.is_some_and(|(winner, loser)| winner.done < loser.at) {
                lost.push(*discard);
            }
        }
        lost
    }

    /// The deliveries that came while a message that was sent before theirs was still on its way.
    pub fn overtakings(&self, now: Ms) -> Vec<Overtaking<'_>> {
        let overtaking = |early| {
            let sent = self.sender(early)?;
            let is_overtaken = |late: &&Event| {
                late.machine == early.machine
                    && early.happened_before(late)
                    && self.sender(late).is_some_and(|other| self.has_sent_before(other, sent))
            };
            self.events.iter().find(is_overtaken).map(|late| Overtaking { early, late })
        };
        self.events_until(now).filter_map(overtaking).collect()
    }

    /// Whether the messages of `first` left before the messages of `second`, by “happened before”.
    /// The messages of a write leave only after its commit wait, so the order of the two events
    /// does not settle that.
    fn has_sent_before(&self, first: &Event, second: &Event) -> bool {
        let sends_after_first =
            |event: &Event| event.machine == first.machine && event.done > first.done;
        // Whether this is the arrival of `first`'s message, or of a later one from that machine.
        let follows_first_send = |receive: &Event| {
            self.sender(receive).is_some_and(|sender| sender == first || sends_after_first(sender))
        };
        let mut past_of_second =
            self.events.iter().filter(|event| *event == second || event.happened_before(second));

        first.happened_before(second)
            && (sends_after_first(second) || past_of_second.any(follows_first_send))
    }

    /// How many other events so far have this relation to an event, by “happened before”.
    pub fn count_related(&self, event: &Event, relation: Relation, now: Ms) -> usize {
        self.events_until(now)
            .filter(|other| other.vector.relation(&event.vector) == relation)
            .count()
    }
}
