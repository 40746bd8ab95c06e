//! Connects a session to its topic's form, if it has one: see [`crate::form`]. A command of the
//! form changes the user's data, after which the run is computed anew.

use crate::form::{Command, CommandContext, Effect, Form, Select};
use crate::player::WorkbenchAccess;
use crate::session::Session;
use crate::{Explainer, OwnData, View};
use link::call;
use sim::Micros;
use sim::history::History;
use std::rc::Rc;

impl<E: Explainer> Session<E> {
    /// Begins a new run with only these actions, to be shown at the time `to`.
    fn run_anew(&mut self, actions: Vec<(Micros, E::Action)>, to: Micros) {
        self.replace_history(History::of(actions));
        self.is_follow_unchecked = true;
        self.begin_anew(to);
    }
}

/// Reads actions as they are written after `do=` in a link.
fn read_actions<E: Explainer>(text: &str) -> Result<Vec<(Micros, E::Action)>, String> {
    if text.is_empty() {
        return Ok(Vec::new());
    }
    let (link, complaints) = link::parse(&format!("#/{}?do={text}", E::META.slug));
    if let Some(complaint) = complaints.into_iter().next() {
        return Err(complaint.why);
    }
    link.actions.iter().map(|(at, action)| Ok((*at, call::read(action)?))).collect()
}

impl<E: Explainer> WorkbenchAccess for Session<E> {
    fn form_label(&self) -> &'static str {
        E::WORKBENCH.map_or("", |workbench| workbench.label())
    }

    fn form(&self) -> Option<Form> {
        Some(E::WORKBENCH?.form(&self.world, &self.view_cache, self.follow))
    }

    fn command(&mut self, command: &Command) -> Result<Effect, String> {
        let effect = self.begin_command(command);
        self.finish();
        effect
    }

    fn begin_command(&mut self, command: &Command) -> Result<Effect, String> {
        let workbench = E::WORKBENCH.ok_or("this topic has no form")?;
        self.finish();

        // The command works on a copy of the data, so that an error changes nothing.
        let mut data = self.data.clone();
        let context = CommandContext {
            world: &self.world,
            follow: self.follow,
            data: &mut data,
            view_cache: &mut self.view_cache,
        };
        let effect = workbench.command(context, command)?;
        let actions = effect.play.as_deref().map(read_actions::<E>).transpose()?;

        let has_changed = data.to_link() != self.data.to_link();
        if has_changed {
            self.data_identity = Rc::default();
        }
        self.data = data;
        match effect.select {
            Select::Same => {}
            Select::Nothing => self.follow = None,
            Select::Subject(subject) => self.follow = Some(subject),
        }

        if let Some(actions) = actions {
            self.run_anew(actions, 0);
        } else if has_changed {
            self.run_anew(Vec::new(), self.now);
        }
        Ok(effect)
    }

    fn work_on_form(&mut self) -> bool {
        E::WORKBENCH.is_some_and(|workbench| workbench.work(&self.world, &mut self.view_cache))
    }

    fn command_for_drop(&self, view: &View, key: &str, point: (f32, f32)) -> Option<Command> {
        E::WORKBENCH?.dropped(&self.world, view, key, point)
    }
}
