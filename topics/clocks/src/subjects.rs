//! The things that the reader can follow, and the picture in words.

use crate::model::{self, machine_name};
use crate::world::{World, machine_subject, mark_subject};
use crate::{captions, picture, words};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Machine = "machine",
        Event = "event",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let machines = (0..self.plan.machines()).map(machine_subject);
        machines.chain(self.plan.marks().iter().map(|mark| mark_subject(mark.id))).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        match SubjectKind::of(subject) {
            Some(SubjectKind::Machine) => {
                Some(format!("Machine {}", model::machine_name(self.machine(subject.id).ok()?)))
            }
            _ => captions::mark_name(self, subject.id),
        }
    }

    fn state(&self, subject: Subject) -> Option<String> {
        match SubjectKind::of(subject) {
            Some(SubjectKind::Machine) => {
                Some(captions::machine_state(self, self.machine(subject.id).ok()?))
            }
            _ => captions::mark_state(self, subject.id),
        }
    }

    fn describe(&self, _at: Micros) -> String {
        let run = &*self.run;
        let now = self.now();
        let machines = count(usize::from(self.plan.machines()), "machine");
        let mut text = format!(
            "A space-time diagram with {machines}. Each has a line on which true time runs to the \
             right."
        );
        if run.rules.scheme.reads_wall_clock() {
            for machine in 0..self.plan.machines() {
                let error = captions::clock_error(self, machine, now);
                text += &format!(" {}’s clock is {error}.", machine_name(machine));
            }
        }

        for event in run.events_until(now) {
            let stamp = words::stamp(run, event);
            let with = if stamp.is_empty() { "" } else { ", with timestamp " };
            text +=
                &format!(" {} {}{with}{stamp}.", event.name(), captions::what_happens(self, event));
        }
        text
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        let machine = match SubjectKind::of(subject) {
            Some(SubjectKind::Machine) => self.machine(subject.id),
            _ => self.plan.mark(subject.id).map(|mark| mark.machine),
        };
        machine.ok().map(picture::colour)
    }
}
