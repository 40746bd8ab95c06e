//! The reader's actions and their buttons.

use crate::draws::RequestSamples;
use crate::edit::{self, Change};
use crate::import::IN_LINK;
use crate::legs::legs;
use crate::model::path::Path;
use crate::model::table::NUMBERS;
use crate::presets::Preset;
use crate::settings::{Action, Setting};
use crate::story;
use crate::subjects::{number, step};
use crate::trips::{JOURNEY, Trip};
use crate::world::{Setup, World};
use explainer::words::no_such;
use explainer::{ActionButton, Actions, Simulation};
use sim::Micros;
use std::rc::Rc;

impl Actions for World {
    fn replaces(action: &Action, setting: Setting) -> bool {
        matches!(action, Action::Path(_) | Action::Clear) && !Preset::of_setting(setting).is_empty()
    }

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        self.advance(at);
        match action {
            Action::Next if self.current_index >= self.last_index() => {
                return Err("there is no next number: this is the longest time".into());
            }
            Action::Next => self.select_number(at, self.current_index + 1),
            Action::Look(id) => {
                let Some(current_index) = self.index_of((*id as usize).wrapping_sub(1)) else {
                    return Err(no_such("operation", *id, NUMBERS.len()));
                };
                self.select_number(at, current_index);
            }
            Action::Path(text) if text.len() > IN_LINK => {
                return Err(format!(
                    "this path is too long for a link: shorten it to {IN_LINK} bytes"
                ));
            }
            Action::Path(text) => {
                // Nobody sees a request that is replaced as the run begins, so its steps get no
                // names.
                if at == 0 {
                    Rc::make_mut(&mut self.setup).names.forget_steps();
                }
                self.replace_request(at, text);
            }
            Action::Add(id) => self.edit(at, &edit::added(&self.setup, *id)?)?,
            Action::More(line) => self.change(at, *line, Change::More)?,
            Action::Fewer(line) => self.change(at, *line, Change::Fewer)?,
            Action::Parallel(line) => self.change(at, *line, Change::Parallel)?,
            Action::Remove(line) => self.change(at, *line, Change::Remove)?,
            Action::Vary(line) => self.change(at, *line, Change::Vary)?,
            Action::Clear => self.edit(at, &edit::cleared(&self.setup))?,
            Action::Table => {
                self.is_table_open = !self.is_table_open;
                self.since = at;
                let event = story::table(self, at);
                Rc::make_mut(&mut self.events).push(event);
            }
        }
        if let Action::Add(id) = action
            && self.is_journey()
        {
            self.current_index = self.index_of(*id as usize - 1).unwrap_or(self.current_index);
        }
        self.is_edited =
            !matches!(action, Action::Next | Action::Look(_) | Action::Path(_) | Action::Table);
        self.acted = at;
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut all = Vec::new();
        let mut offer = |(label, act): (String, Action), subject, key| {
            all.push(ActionButton { label, act, subject, key })
        };
        let builds = self.is_journey() || !self.shows_numbers();
        if !builds && self.current_index < self.last_index() {
            offer(("Next number".into(), Action::Next), None, Some('n'));
        }
        // The worksheet has buttons of its own for these, and the table hides the request.
        if builds && !self.has_rows() && !self.is_table_open {
            JOURNEY
                .into_iter()
                .rev()
                .for_each(|place| offer(add_button(&self.setup, place), None, None));
            offer(("Start anew".into(), Action::Clear), None, None);
        }
        let numbers = || self.setup.order.iter().copied().filter(|_| self.shows_numbers());
        numbers().for_each(|place| offer(look_button(place), Some(number(place)), None));
        if self.is_table_open {
            offer(("Close the table".into(), Action::Table), None, None);
        } else if self.has_rows() || (self.shows_numbers() && !self.setup.settings.table()) {
            offer(("All numbers and sources".into(), Action::Table), None, None);
        }

        numbers()
            .for_each(|place| offer(add_button(&self.setup, place), Some(number(place)), None));
        for leg in self.setup.legs.iter() {
            for button in Change::ALL.iter().filter_map(|change| change.button(leg)) {
                offer(button, Some(step(leg.line)), None);
            }
        }
        all
    }
}

/// The label and the action that select `NUMBERS[place]`.
pub fn look_button(place: usize) -> (String, Action) {
    (
        format!("Look at {}", NUMBERS.get(place).map_or("", |it| it.name)),
        Action::Look(place as u32 + 1),
    )
}

/// The label and the action that add the trip of `NUMBERS[place]`.
pub fn add_button(setup: &Setup, place: usize) -> (String, Action) {
    let label = match edit::step_with_trip(setup, place).filter(|leg| leg.is_renamed()) {
        Some(leg) => format!("Repeat “{}”", leg.label),
        None => format!("Add {}", Trip::of(place).many()),
    };
    (label, Action::Add(place as u32 + 1))
}

impl World {
    fn change(&mut self, at: Micros, line: u32, change: Change) -> Result<(), String> {
        let leg = self.setup.legs.iter().find(|leg| leg.line + 1 == line as usize);
        let leg = leg.ok_or_else(|| format!("the request has no step on line {line}"))?;
        self.edit(at, &edit::changed(&self.setup, leg, change)?)
    }

    /// Takes a text that a button has written, unless it breaks a limit. The run stays at its
    /// latency number.
    fn edit(&mut self, at: Micros, text: &str) -> Result<(), String> {
        let path = self.read_path(text);
        let is_known = |why: &str| self.setup.path.faults().any(|(_, fault)| fault.why == why);
        if let Some((_, fault)) = path.faults().find(|(_, fault)| !is_known(&fault.why)) {
            // The rest of a fault's message is about a typed line.
            return Err(fault.why.split(": ").next().unwrap_or_default().into());
        }
        self.since = at;
        self.replace_request(at, text);
        Ok(())
    }

    fn replace_request(&mut self, at: Micros, text: &str) {
        let (mut path, readings) = Path::with_numbers(text, self.number_set());
        let mut legs = legs(text, &path, self.number_set());
        let mut names = self.setup.names.clone();
        names.rename(&mut path, &mut legs);
        let text: Rc<str> = text.into();
        let path = Rc::new(path);
        let samples =
            Rc::new(RequestSamples::new(text.clone(), self.number_set(), &path, self.setup.seed));
        samples.use_all();
        let setup = Setup {
            text,
            path,
            readings,
            legs: Rc::new(legs),
            names,
            samples,
            ..Setup::clone(&self.setup)
        };
        self.previous = Some(std::mem::replace(&mut self.setup, Rc::new(setup)));
        self.changed = at;
        let event = story::path(self, at);
        Rc::make_mut(&mut self.events).push(event);
    }
}
