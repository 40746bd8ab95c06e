//! The state of the explainer: the diagram that the reader edits, and how far it has been played.
//!
//! There are two times. *True time* (`Ms`) runs along the diagram. The play bar's time (`Micros`)
//! keeps running when the diagram is replayed from its left edge.

use crate::model::{self, Id, Kind, Machine, Ms, Plan, Run};
use crate::settings::{Action, Settings};
use crate::subjects::SubjectKind;
use crate::{captions, examples, import};
use draw::scene::Subject;
use explainer::words::no_such;
use explainer::{Event, Simulation};
use sim::{MS, Micros};
use std::rc::Rc;

/// The diagram shows at least this much true time.
const LEAST_SPAN: Ms = 100;

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub plan: Plan,
    /// The whole diagram, also the part that has not been played. Every edit computes it anew.
    pub run: Rc<Run>,
    /// The event whose past and future are shaded and counted.
    pub spotlight: Option<Id>,
    /// The moment at which the diagram began to play from its left edge.
    pub origin: Micros,
    pub last_edit: Micros,
    /// The true time up to which the diagram has been played. It goes on past the right edge.
    pub played: Ms,
    pub log: Vec<Event>,
}

pub fn mark_subject(id: Id) -> Subject {
    SubjectKind::Event.subject(id)
}

pub fn machine_subject(machine: Machine) -> Subject {
    SubjectKind::Machine.subject(u32::from(machine) + 1)
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = import::ClockReports;

    fn new(settings: &Settings, seed: u64, _data: &Self::Data) -> World {
        let plan = examples::plan(settings, seed);
        let world = World {
            settings: settings.clone(),
            run: Rc::new(Run::of(&plan, settings.rules())),
            spotlight: examples::spotlight(settings.example, &plan),
            plan,
            origin: 0,
            last_edit: 0,
            played: 0,
            log: vec![captions::start(0, settings.scheme())],
        };
        world.report_start();
        world
    }

    fn advance(&mut self, to: Micros) {
        let until = (to.saturating_sub(self.origin) / MS) as Ms;
        for true_time in self.played + 1..=until.min(self.run.end) {
            let mut entries = captions::at(self, true_time);
            self.log.append(&mut entries);
        }
        self.report_events(&|event| self.played < event.at && event.at <= until);
        self.played = self.played.max(until);
    }

    fn settled(&self) -> Micros {
        self.moment(self.span())
    }

    fn events(&self) -> &[Event] {
        &self.log
    }
}

impl World {
    /// The true time at the right edge of the diagram.
    pub fn span(&self) -> Ms {
        LEAST_SPAN.max(self.run.end + 2).max(self.latest_timestamp() + 2)
    }

    /// The picture of commit wait shows each clock's latest possible time on the axis of true time.
    fn latest_timestamp(&self) -> Ms {
        let waits = self.run.events.iter().filter(|event| event.done > event.at);
        waits.map(|write| self.run.commit_timestamp(write)).max().unwrap_or(0)
    }

    pub fn now(&self) -> Ms {
        self.played.min(self.span())
    }

    /// The true time in the diagram at a moment of the play bar, in µs.
    pub fn true_micros(&self, at: Micros) -> i64 {
        at.saturating_sub(self.origin).min(self.span() as Micros * MS) as i64
    }

    /// The first moment of the play bar at which the diagram, as it is now, has reached a true
    /// time.
    pub fn moment(&self, true_time: Ms) -> Micros {
        (self.origin + true_time.max(0) as Micros * MS).max(self.last_edit)
    }

    pub fn spotlight_event(&self) -> Option<&model::Event> {
        self.run.event(self.spotlight?).filter(|event| event.at <= self.now())
    }

    /// The machine with this number, which is counted from 1.
    pub fn machine(&self, number: u32) -> Result<Machine, String> {
        let found = (0..self.plan.machines()).find(|machine| u32::from(*machine) + 1 == number);
        found.ok_or_else(|| no_such("machine", number, usize::from(self.plan.machines())))
    }

    /// Applies an action to a plan, and returns the mark that it is about.
    pub fn edit(&self, plan: &mut Plan, action: &Action) -> Result<Id, String> {
        let mut add =
            |machine: u32, at: u32, kind: Kind| plan.add(self.machine(machine)?, at.into(), kind);
        match *action {
            Action::Event(machine, at) => add(machine, at, Kind::Local),
            Action::Write(machine, at) => add(machine, at, Kind::Write),
            Action::Send(event, machine, at) => add(machine, at, Kind::Receive(event)),
            Action::Message(machine, at, receiver, arrives) => {
                let event = add(machine, at, Kind::Local)?;
                add(receiver, arrives, Kind::Receive(event))
            }
            Action::Back(machine, at, by) => add(machine, at, Kind::Jump(-Ms::from(by))),
            Action::Forward(machine, at, by) => add(machine, at, Kind::Jump(by.into())),
            Action::Ntp(machine, asked, served, answered) => plan.add_exchange(
                self.machine(machine)?,
                asked.into(),
                served.into(),
                answered.into(),
            ),
            Action::Move(id, at) => plan.move_to(id, at.into()).map(|()| id),
            Action::Remove(id) => plan.remove(id).map(|()| id),
            Action::Replay => Ok(0),
        }
    }
}
