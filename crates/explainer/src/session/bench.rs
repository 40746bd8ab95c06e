//! The commands of a session's form, and undoing them.

use super::Session;
use crate::extras::extras;
use crate::form::{Bench, Command, Effect, Form, Select};
use crate::player::{BenchAccess, Way};
use crate::{Explainer, OwnData};
use link::call;
use sim::Micros;
use sim::history::History;

/// How many changes can be undone.
const MOST_VERSIONS: usize = 200;

/// Other versions of the reader's data. The nearest is the last of its list.
#[derive(Clone, Default)]
pub(super) struct Versions<D> {
    earlier: Vec<D>,
    later: Vec<D>,
    /// Whether the latest change was a keystroke. A row of keystrokes is undone as one change.
    is_typing: bool,
}

impl<D: Clone> Versions<D> {
    /// Keeps the data as it is before a change.
    pub fn keep(&mut self, data: &D) {
        if self.earlier.len() == MOST_VERSIONS {
            self.earlier.remove(0);
        }
        self.earlier.push(data.clone());
        self.later.clear();
        self.is_typing = false;
    }

    pub fn keep_before_keystroke(&mut self, data: &D) {
        if !self.is_typing {
            self.keep(data);
        }
        self.is_typing = true;
    }
}

impl<E: Explainer> Session<E> {
    fn run_anew(&mut self, actions: Vec<(Micros, E::Action)>) {
        self.history = History::of(actions);
        self.replay_from_start();
        self.follow = self.follow.filter(|subject| self.has(*subject));
    }
}

/// Reads actions as they stand after `do=` in a link.
fn read_actions<E: Explainer>(text: &str) -> Result<Vec<(Micros, E::Action)>, String> {
    if text.is_empty() {
        return Ok(Vec::new());
    }
    let (link, complaints) = link::parse(&["#/", E::META.slug, "?do=", text].concat());
    if let Some(complaint) = complaints.into_iter().next() {
        return Err(complaint.why);
    }
    link.actions.iter().map(|(at, action)| Ok((*at, call::read(action)?))).collect()
}

impl<E: Explainer> BenchAccess for Session<E> {
    fn bench_label(&self) -> &'static str {
        extras::<E>().and_then(|extras| extras.workbench).map_or("", |bench| bench.label())
    }

    fn form(&self) -> Option<Form> {
        Some(extras::<E>()?.workbench?.form(&self.world, &self.view_cache, self.follow))
    }

    fn command(&mut self, command: &Command) -> Result<Effect, String> {
        let Some(workbench) = extras::<E>().and_then(|extras| extras.workbench).filter(|_| Self::HAS_BENCH) else {
            return Err("this figure cannot be changed here; open it in full".into());
        };
        let mut data = self.data.clone();
        let bench =
            Bench { world: &self.world, follow: self.follow, data: &mut data, view_cache: &mut self.view_cache };
        let effect = workbench.command(bench, command)?;
        let actions = effect.play.as_deref().map(read_actions::<E>).transpose()?;
        let has_changed = data.to_link() != self.data.to_link();
        if has_changed {
            self.versions.keep(&self.data);
        }
        self.data = data;
        match effect.select {
            Select::Same => {}
            Select::Nothing => self.follow = None,
            Select::Thing(subject) => self.follow = Some(subject),
        }
        if actions.is_some() {
            self.now = 0;
        }
        if has_changed || actions.is_some() {
            self.run_anew(actions.unwrap_or_default());
        }
        Ok(effect)
    }

    fn dropped(&self, view: &crate::View, key: &str, point: (f32, f32)) -> Option<Command> {
        extras::<E>()?.workbench?.dropped(&self.world, view, key, point)
    }

    fn can_revert(&self, way: Way) -> bool {
        !match way {
            Way::Back => self.versions.earlier.is_empty(),
            Way::Forward => self.versions.later.is_empty(),
        }
    }

    fn revert(&mut self, way: Way) {
        let Versions { earlier, later, is_typing } = &mut self.versions;
        let (from, to) = if way == Way::Back { (earlier, later) } else { (later, earlier) };
        if let Some(data) = from.pop().filter(|_| Self::HAS_BENCH) {
            to.push(std::mem::replace(&mut self.data, data));
            *is_typing = false;
            self.run_anew(Vec::new());
        }
    }
}

impl<E: Explainer> Session<E> {
    /// A constant, so that other explainers download none of this.
    pub(super) const HAS_BENCH: bool = E::WORKBENCH.is_some();
}
