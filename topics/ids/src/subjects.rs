//! The objects in the picture that the reader can follow, and its description for screen readers.

use crate::pasted::{Pasted, kind};
use crate::words::moment;
use crate::world::machine::Generator;
use crate::world::{World, letter, subject};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Machine = "machine",
        Server = "server",
        Id = "id",
        Bits = "bits",
    }
}

/// The row of bits, or the line of numbers that takes its place.
pub const TOP: Subject = SubjectKind::Bits.subject(1);

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let all =
            |kind: SubjectKind, count: usize| (0..count).map(move |index| subject(kind, index));
        match &self.pasted {
            Some(pasted) => all(SubjectKind::Id, pasted.ids.len().min(20)).collect(),
            None => all(SubjectKind::Machine, self.machines.len())
                .chain(all(SubjectKind::Server, self.servers.len()))
                .collect(),
        }
    }

    fn name(&self, subject: Subject) -> Option<String> {
        name_and_state(self, subject).map(|(name, _)| name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        name_and_state(self, subject).map(|(_, state)| state)
    }

    fn describe(&self, _at: Micros) -> String {
        if let Some(pasted) = &self.pasted {
            return format!(
                "The bits of one id stand above a list of your ids. {}.",
                pasted.summary(&self.settings)
            );
        }

        let made = count(self.ledger.made(), "id");
        let duplicates = count(self.ledger.duplicates, "duplicate");
        let remark = match self.ledger.answers.last() {
            Some(answer) => self.remark(answer),
            None => "No request has an answer yet.".into(),
        };
        format!(
            "Threads lead from each machine’s ids to one sorted line. So far: {made}, with \
             {duplicates}. {remark}"
        )
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        let is_machine = SubjectKind::Machine.includes(subject);
        is_machine.then(|| sketch::hue((subject.id as usize).saturating_sub(1)))
    }
}

/// The name and the state of an object in the picture, if it exists.
pub fn name_and_state(world: &World, subject: Subject) -> Option<(String, String)> {
    let index = (subject.id as usize).checked_sub(1)?;
    match (SubjectKind::of(subject), &world.pasted) {
        (Some(SubjectKind::Bits), _) if index > 0 => None,
        (Some(SubjectKind::Bits), Some(pasted)) => {
            Some(("The bits".into(), count(pasted.ids.len(), "id") + " to choose from"))
        }
        (Some(SubjectKind::Bits), None) => Some((
            "The latest id".into(),
            world.ledger.latest_id().map_or("none yet".into(), |answer| answer.text()),
        )),
        (Some(SubjectKind::Id), Some(pasted)) => {
            let id = *pasted.ids.get(index)?;
            let time = Pasted::unix_ms(id, &world.settings)
                .map_or(String::new(), |ms| format!(", from {}", moment(ms)));
            Some((format!("Id {}", subject.id), format!("{} {}{time}", kind(id), id.text())))
        }
        (Some(SubjectKind::Id), None) => {
            let answer = world.ledger.answers.get(index)?;
            Some((
                format!("Request {}", subject.id),
                format!("got {} from {}", answer.text(), answer.letter()),
            ))
        }
        (Some(SubjectKind::Machine), None) => {
            Some((format!("Machine {}", letter(index)), machine_lines(world, index)?.join(", ")))
        }
        (Some(SubjectKind::Server), None) => {
            let state = if world.servers.get(index)?.is_running { "running" } else { "crashed" };
            Some((format!("Ticket server {}", subject.id), state.into()))
        }
        _ => None,
    }
}

/// A machine's state in one or two short lines.
pub fn machine_lines(world: &World, index: usize) -> Option<Vec<String>> {
    let machine = world.machines.get(index)?;
    let mut lines = Vec::new();
    if !world.settings.is_time_only()
        && let Some((word, value)) = machine.identity()
    {
        lines.push(format!("{word} {value}"));
    }
    match (&machine.generator, machine.clock_error_ms) {
        (Generator::Block(_), _) if world.settings.block == 1 => lines.push("no counter".into()),
        (Generator::Block(block), _) => {
            lines.push(count((block.end - block.start) as usize, "id") + " left")
        }
        (Generator::Increment(_), _) => lines.push(format!("step {}", world.settings.step)),
        (Generator::Random { .. } | Generator::Uuid4, _) => lines.push("no counter".into()),
        (_, 0) => lines.push("clock on time".into()),
        (_, error_ms @ 1..) => lines.push(format!("{error_ms} ms ahead")),
        (_, error_ms) => lines.push(format!("{} ms behind", -error_ms)),
    }
    Some(lines)
}
