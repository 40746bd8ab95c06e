//! Sentences that explain the machines' answers: why a request was refused or must wait, and why an
//! id repeats or is out of order. They appear in the event log, the picture's note and the checks.

use super::ledger::{Answer, Failure};
use super::machine::{Generator, START_MS};
use super::{World, letter, subject};
use crate::model::{Id, Parts, Refusal, javascript};
use crate::settings::Scheme;
use crate::subjects::SubjectKind;
use crate::words::date;
use crate::world::ledger::Invariant;
use explainer::Tone;
use explainer::settings::Choice;
use explainer::words::count;
use sim::{MS, Micros};

impl Answer {
    pub fn letter(&self) -> &'static str {
        letter(self.machine.into())
    }

    pub fn text(&self) -> String {
        self.result.map_or("no id".into(), Id::text)
    }
}

impl World {
    pub(super) fn introduction(&self) -> (String, String) {
        if let Some(pasted) = &self.pasted {
            return ("Your data".into(), pasted.summary(&self.settings) + ".");
        }
        let text = match self.settings.scheme {
            Scheme::Snowflake => "An id joins the timestamp, the machine id and a sequence number.",
            Scheme::Increment => "Each machine is a database that counts by itself.",
            Scheme::Ticket => "The machines get their ids from a database that only counts.",
            Scheme::Random | Scheme::Uuid4 => {
                "Each machine draws its ids at random, and asks nobody."
            }
            Scheme::Uuid7 | Scheme::Ulid => {
                "An id begins with the time, and ends with random bits."
            }
        };

        let scheme = self.settings.scheme.label();
        let preposition = if self.servers.is_empty() { "on" } else { "for" };
        let machines = count(self.machines.len(), "machine");
        (format!("{scheme} {preposition} {machines}"), text.into())
    }

    /// Reports the answers that a machine has just given, from the index `first` on.
    pub(super) fn report_answers(&mut self, at: Micros, machine: usize, first: usize, tone: Tone) {
        let name = letter(machine);
        let answers = &self.ledger.answers[first..];
        let duplicates = answers.iter().filter(|answer| answer.repeats.is_some()).count();

        // The event is about the last duplicate, or else the last answer.
        let notable = answers.iter().rfind(|answer| answer.repeats.is_some()).or(answers.last());
        let (tone, head) = match notable {
            None if tone == Tone::Minor => return,
            None => (tone, format!("{name} has to wait")),
            Some(last) if last.result.is_err() => {
                (Tone::Bad, format!("{name} refuses {}", count(answers.len(), "request")))
            }
            Some(only) if answers.len() == 1 && duplicates == 0 => {
                (tone, format!("{name} makes {}", only.text()))
            }
            Some(last) if self.is_rounded_together(last) => (
                Tone::Bad,
                format!(
                    "{name} makes {}, but the browser gets {}",
                    count(answers.len(), "id"),
                    count(duplicates, "duplicate")
                ),
            ),
            Some(only) if answers.len() == 1 => {
                (Tone::Bad, format!("{name} makes a duplicate: {}", only.text()))
            }
            Some(_) if duplicates == 0 => {
                (tone, format!("{name} makes {}", count(answers.len(), "id")))
            }
            Some(_) => {
                let ids = count(answers.len(), "id");
                let duplicates = count(duplicates, "duplicate");
                (Tone::Bad, format!("{name} makes {ids}, with {duplicates}"))
            }
        };

        let why_waiting = if tone == Tone::Bad { None } else { self.why_waiting(machine) };
        let text =
            why_waiting.or_else(|| notable.map(|answer| self.remark(answer))).unwrap_or_default();
        self.report(at, tone, head, text, Some(subject(SubjectKind::Machine, machine)));
    }

    /// Whether an id equals an earlier one only after JavaScript has read both.
    fn is_rounded_together(&self, answer: &Answer) -> bool {
        answer
            .repeats
            .and_then(|index| self.ledger.get(index))
            .is_some_and(|original| original.result != answer.result)
    }

    pub fn why_waiting(&self, machine: usize) -> Option<String> {
        let name = letter(machine);
        let machine = self.machines.get(machine)?;
        let waiting = machine.waiting.len();
        if waiting == 0 {
            return None;
        }

        let requests = count(waiting, "request");
        let verb = if waiting == 1 { "waits" } else { "wait" };
        Some(match machine.generator {
            Generator::Block(_) if self.settings.block == 1 => {
                format!("{requests} at {name} {verb} for the ticket server.")
            }
            Generator::Block(_) => {
                format!("{name} has no id left. {requests} {verb} for the ticket server.")
            }
            _ => format!("{name}’s sequence has run out. {requests} {verb} for a new millisecond."),
        })
    }

    /// The most notable thing about an answer.
    pub fn remark(&self, answer: &Answer) -> String {
        let earlier = |index: Option<u32>| self.ledger.get(index?);
        match (answer.result, earlier(answer.repeats), earlier(answer.sorts_before)) {
            (Err(failure), ..) => self.why_refused(answer, failure),
            (_, Some(original), _) => self.why_equal(answer, original),
            (_, _, Some(larger)) => self.why_smaller(answer, larger),
            _ => self.why_largest(answer),
        }
    }

    fn why_refused(&self, answer: &Answer, failure: Failure) -> String {
        let name = answer.letter();
        let layout = self.settings.layout();
        match failure {
            Failure::NoTicketServer => format!("{name} needs an id, but no ticket server answers."),
            Failure::Refused(Refusal::ClockBehind { .. }) => {
                format!(
                    "{name}’s clock has not yet reached the time in its last id, so {name} \
                     refuses."
                )
            }
            Failure::Refused(_) => {
                let [from, to] = [layout.epoch_ms, layout.last_ms()]
                    .map(|ms| date(ms.min(i64::MAX as u64) as i64));
                format!("The timestamp holds only {from} to {to}, so {name} refuses.")
            }
        }
    }

    /// Why an id repeats the earlier `original`.
    fn why_equal(&self, answer: &Answer, original: &Answer) -> String {
        let name = answer.letter();
        let other = original.letter();
        if let Ok(Id::Number(id)) = answer.result
            && self.is_rounded_together(answer)
        {
            let lost = count(javascript::lost_bits(id) as usize, "bit");
            let ids = count(self.ledger.made(), "id");
            let numbers = count(self.ledger.different(), "number");
            return format!("JavaScript rounds {lost} away, so the {ids} so far become {numbers}.");
        }
        if self.settings.is_time_only() {
            return "The same millisecond gives the same id.".into();
        }

        match self.settings.scheme {
            Scheme::Snowflake if name != other => {
                format!(
                    "{other} and {name} share a machine id, so they make the same id in the same \
                     millisecond."
                )
            }
            Scheme::Snowflake if answer.at / MS == original.at / MS => {
                format!(
                    "{name}’s sequence has begun again within one millisecond, so an id repeats."
                )
            }
            Scheme::Snowflake => {
                format!("{name} uses a millisecond for the second time, so an id repeats.")
            }
            Scheme::Increment => {
                format!("{other} and {name} have both made the id {}.", answer.text())
            }
            _ => format!("{name} draws {}, which {other} has drawn before.", answer.text()),
        }
    }

    /// Why an id sorts before the earlier `larger`.
    fn why_smaller(&self, answer: &Answer, larger: &Answer) -> String {
        let name = answer.letter();
        let other = larger.letter();
        let is_same_ms = self.timestamp(answer) == self.timestamp(larger);
        let reason = match self.settings.scheme {
            Scheme::Increment => format!("{other} has counted further"),
            Scheme::Ticket if self.settings.block > 1 => format!("{other} has a higher block"),
            Scheme::Ticket => "the other ticket server has counted further".into(),
            Scheme::Random | Scheme::Uuid4 => {
                return "A random id lands anywhere among the earlier ones.".into();
            }
            Scheme::Snowflake | Scheme::Uuid7 | Scheme::Ulid if !is_same_ms => {
                let true_ms = START_MS + larger.at / MS;
                if name == other {
                    "its clock has gone back".into()
                } else if larger.clock_ms > true_ms {
                    format!("{other}’s clock is ahead")
                } else {
                    format!("its clock is behind {other}’s")
                }
            }
            Scheme::Snowflake if name != other => {
                "within a millisecond, the machine id decides".into()
            }
            Scheme::Snowflake => "its sequence has begun again".into(),
            Scheme::Uuid7 | Scheme::Ulid if self.settings.is_monotonic && name != other => {
                "each machine counts from a random start".into()
            }
            Scheme::Uuid7 | Scheme::Ulid => "within a millisecond, the random bits decide".into(),
        };
        format!("{name}’s id sorts before an older one: {reason}.")
    }

    /// How an id came about that is unique and in order.
    fn why_largest(&self, answer: &Answer) -> String {
        let name = answer.letter();
        let settings = &self.settings;
        if settings.is_rounded()
            && let Ok(Id::Number(id)) = answer.result
        {
            let is_intact = javascript::printed(id) == u128::from(id);
            return format!(
                "JavaScript prints this id {}.",
                if is_intact { "unchanged" } else { "with other last digits" }
            );
        }

        if self.is_held(answer) {
            return format!(
                "{name}’s clock is behind, so it keeps the time of its last id and counts on."
            );
        }
        if settings.is_time_only() {
            return format!("{name} takes the time on its clock as the id.");
        }

        match (settings.scheme, self.parts(answer)) {
            (_, Some(Parts { sequence: 0, .. })) => {
                format!("{name} joins the timestamp, its machine id and the sequence 0.")
            }
            (_, Some(Parts { sequence, .. })) => {
                format!("{name} counts on: this id has the sequence {sequence}.")
            }
            (Scheme::Increment, _) => {
                format!("{name} counts in steps of {}, and asks nobody.", settings.step)
            }
            (Scheme::Ticket, _) if settings.block > 1 => {
                format!("{name} takes {} from its block.", answer.text())
            }
            (Scheme::Ticket, _) => {
                format!("{name} has fetched {} from a ticket server.", answer.text())
            }
            (Scheme::Random | Scheme::Uuid4, _) => {
                "A random id lands anywhere, this time at the end.".into()
            }
            (Scheme::Snowflake | Scheme::Uuid7 | Scheme::Ulid, _)
                if settings.is_monotonic && self.shares_millisecond(answer) =>
            {
                format!("Within a millisecond, {name} counts up from its last id.")
            }
            _ => format!("{name}’s new id is the largest so far."),
        }
    }

    /// Whether an id has a later time than its machine's clock showed.
    pub fn is_held(&self, answer: &Answer) -> bool {
        self.timestamp(answer) > Some(answer.clock_ms as i64)
    }

    /// Whether the machine has made a smaller id with the same time.
    fn shares_millisecond(&self, answer: &Answer) -> bool {
        let is_earlier =
            |other: &&Answer| other.machine == answer.machine && other.value < answer.value;
        self.ledger
            .answers
            .iter()
            .rfind(is_earlier)
            .is_some_and(|earlier| self.timestamp(earlier) == self.timestamp(answer))
    }

    /// The fields of a Snowflake id, as the client has read it.
    pub fn parts(&self, answer: &Answer) -> Option<Parts> {
        let is_snowflake = self.settings.scheme == Scheme::Snowflake && answer.result.is_ok();
        is_snowflake
            .then(|| self.settings.layout().split(u64::try_from(answer.value).unwrap_or(u64::MAX)))
    }

    /// The Unix time in an id.
    pub fn timestamp(&self, answer: &Answer) -> Option<i64> {
        if !self.settings.uses_clock() {
            return None;
        }
        answer.result.ok()?.unix_ms(Some(&self.settings.layout()))
    }

    /// How the last answer breaks a claim.
    pub(super) fn counterexample(&self, claim: Invariant) -> String {
        let Some(answer) = self.ledger.answers.last() else { return String::new() };
        let link = format!("[Request {0}](id-{0})", self.ledger.answers.len());
        let remark = match answer.sorts_before.and_then(|larger| self.ledger.get(larger)) {
            Some(larger) if claim == Invariant::Ordered || claim == Invariant::Growing => {
                self.why_smaller(answer, larger)
            }
            _ => self.remark(answer),
        };
        format!("{link} gets {}. {remark}", answer.text())
    }
}
