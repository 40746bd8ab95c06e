//! The commands of a session's form.

use super::Session;
use crate::extras::extras;
use crate::form::{Command, CommandContext, Effect, Form, Select};
use crate::player::WorkbenchAccess;
use crate::{Explainer, OwnData};
use link::call;
use sim::Micros;
use sim::history::History;
use std::rc::Rc;

impl<E: Explainer> Session<E> {
    fn run_anew(&mut self, actions: Vec<(Micros, E::Action)>, to: Micros) {
        self.replace_history(History::of(actions));
        self.is_follow_unchecked = true;
        self.begin_anew(to);
    }
}

/// Reads actions as they stand after `do=` in a link.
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
        extras::<E>().and_then(|extras| extras.workbench).map_or("", |workbench| workbench.label())
    }

    fn form(&self) -> Option<Form> {
        Some(extras::<E>()?.workbench?.form(&self.world, &self.view_cache, self.follow))
    }

    fn command(&mut self, command: &Command) -> Result<Effect, String> {
        let effect = self.begin_command(command);
        self.finish();
        effect
    }

    fn begin_command(&mut self, command: &Command) -> Result<Effect, String> {
        let workbench = if Self::HAS_WORKBENCH {
            extras::<E>().and_then(|extras| extras.workbench)
        } else {
            None
        };
        let Some(workbench) = workbench else {
            return Err("this figure cannot be changed here; open it in full".into());
        };
        self.finish();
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
        let to = if actions.is_some() { 0 } else { self.now };
        if has_changed || actions.is_some() {
            self.run_anew(actions.unwrap_or_default(), to);
        }
        Ok(effect)
    }

    fn command_for_drop(
        &self,
        view: &crate::View,
        key: &str,
        point: (f32, f32),
    ) -> Option<Command> {
        extras::<E>()?.workbench?.dropped(&self.world, view, key, point)
    }
}

impl<E: Explainer> Session<E> {
    /// A constant, so that other explainers download none of this.
    pub(super) const HAS_WORKBENCH: bool = E::WORKBENCH.is_some();
}
