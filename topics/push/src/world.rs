//! Moves through a run in simulated time. The `Stage` has computed the whole run in advance, so
//! advancing only copies the captions that are due to the log.

use crate::import;
use crate::model::Ms;
use crate::settings::{Action, Settings};
use crate::stage::{self, END, Stage, micros};
use explainer::{Event, Simulation};
use sim::{MS, Micros, SECOND};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// How long the run plays on after an action: so briefly that the action is still in the picture.
const AFTERMATH: Micros = 10 * SECOND;

#[derive(Clone)]
pub struct World {
    pub stage: Rc<dyn Stage>,
    pub log: Vec<Event>,
    pub actions: Vec<(Micros, Action)>,
    /// The captions of the whole run, unless another action changes it.
    pub captions: Rc<Vec<Event>>,
    now: Micros,
}

/// The stage follows from the settings and the actions, and shows in the captions.
impl Hash for World {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.log, &self.actions, self.now).hash(state);
    }
}

/// A time in the models' unit, and at most the end of the run.
pub fn moment(at: Micros) -> Ms {
    (at / MS).min(END.into()) as Ms
}

pub fn captions_in_order(stage: &dyn Stage) -> Rc<Vec<Event>> {
    let mut captions = stage.captions();
    captions.retain(|caption| caption.at <= micros(END));
    Rc::new(sim::order::sorted_by_key(captions, |caption| caption.at))
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = import::EventStream;

    fn new(settings: &Settings, seed: u64, _data: &Self::Data) -> World {
        let stage = stage::new(settings, seed);
        let captions = captions_in_order(&*stage);
        let log = captions.iter().take_while(|caption| caption.at == 0).cloned().collect();
        World { stage, log, actions: Vec::new(), captions, now: 0 }
    }

    fn advance(&mut self, to: Micros) {
        let first = self.captions.partition_point(|caption| caption.at <= self.now);
        self.log.extend(
            self.captions.iter().skip(first).take_while(|caption| caption.at <= to).cloned(),
        );
        self.now = self.now.max(to);
    }

    fn settled(&self) -> Micros {
        micros(self.stage.settled().min(END))
    }

    fn events(&self) -> &[Event] {
        &self.log
    }

    fn played_until(&self) -> Option<Micros> {
        let last_action = self.actions.last().map_or(0, |(at, _)| *at);
        (self.stage.settled() == END).then_some((last_action + AFTERMATH).min(micros(END)))
    }
}

impl World {
    pub fn now(&self) -> Ms {
        moment(self.now)
    }
}
