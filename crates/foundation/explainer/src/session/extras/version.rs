//! Saves and restores the user's input to a session, for undo and redo, and lists its branches.

use super::AsPlayer;
use crate::player::{BranchLine, Snapshot, Version, Versions};
use crate::session::checkpoints::Checkpoints;
use crate::session::{Session, SessionOpening};
use crate::{Explainer, LinkAction, Opening, Overlay, OwnData};
use sim::history::History;
use sim::{Micros, time};
use std::rc::Rc;

/// The fields of a `Session` from which its run is computed.
struct Input<E: Explainer> {
    settings: E::Settings,
    seed: u64,
    data: E::Data,
    data_identity: Rc<()>,
    pasted: Option<String>,
    overlay: Overlay,
    history: History<E::Action>,
    original_settings: Option<E::Settings>,
    as_player: Option<&'static AsPlayer<E>>,
}

impl<E: Explainer> Input<E> {
    fn has_same_data(&self, other: &Self) -> bool {
        let (parameters, too_large) = self.data.to_link();
        // Data that a link cannot hold is only known to be equal if it is from the same paste or
        // edit.
        if too_large.is_some() && !Rc::ptr_eq(&self.data_identity, &other.data_identity) {
            return false;
        }
        (parameters, too_large) == other.data.to_link()
    }
}

impl<E: Explainer> Snapshot for Input<E> {
    fn is_same(&self, other: &Version) -> bool {
        let Some(other) = other.downcast::<Self>() else { return false };
        self.settings == other.settings
            && self.seed == other.seed
            && self.pasted == other.pasted
            && self.history.actions() == other.history.actions()
            && self.has_same_data(other)
    }

    fn begin(&self, actions: &[(Micros, String)]) -> Box<dyn Opening> {
        let actions: Vec<_> = actions
            .iter()
            .filter_map(|(at, text)| Some((*at, link::call::read(text).ok()?)))
            .collect();

        let world = E::named(&self.settings, self.seed, &self.data, &self.overlay.names);
        let mut session = Session {
            settings: self.settings.clone(),
            seed: self.seed,
            data: self.data.clone(),
            data_identity: self.data_identity.clone(),
            figure_parts: Vec::new(),
            pasted: self.pasted.clone(),
            overlay: self.overlay.clone(),
            history: History::of(actions.clone()),
            actions,
            original_settings: None,
            follow: None,
            is_follow_unchecked: false,
            now: 0,
            stop: None,
            world: world.clone(),
            checkpoints: Checkpoints::starting_with(world),
            view_cache: E::ViewCache::default(),
            pending: None,
            as_player: self.as_player,
        };
        // A time after the end of the run is moved back to its end.
        session.begin_replay(time::MAX);
        Box::new(SessionOpening::of(session))
    }
}

impl<E: Explainer> Versions for Session<E> {
    fn version(&self) -> Version {
        Version::new(Input::<E> {
            settings: self.settings.clone(),
            seed: self.seed,
            data: self.data.clone(),
            data_identity: self.data_identity.clone(),
            pasted: self.pasted.clone(),
            overlay: self.overlay.clone(),
            history: self.history.clone(),
            original_settings: self.original_settings.clone(),
            as_player: self.as_player,
        })
    }

    fn begin_restore(&mut self, version: &Version, at: Micros) {
        let Some(input) = version.downcast::<Input<E>>() else { return };
        self.settings = input.settings.clone();
        self.seed = input.seed;
        self.data = input.data.clone();
        self.data_identity = input.data_identity.clone();
        self.pasted = input.pasted.clone();
        self.overlay = input.overlay.clone();
        self.history = input.history.clone();
        self.original_settings = input.original_settings.clone();
        self.is_follow_unchecked = true;
        self.begin_anew(at);
    }

    fn branches(&self) -> Vec<BranchLine> {
        let mut lines = Vec::new();
        for (index, branch) in self.history.branches().iter().enumerate() {
            let number = index + 1;
            let label = match branch.parent {
                Some((parent, fork_time)) => {
                    let time = time::label(fork_time, E::META.pace);
                    let action = forking_action(&branch.actions, fork_time);
                    format!("{number}: from {} at {time}: {action}", parent + 1)
                }
                None => format!("{number}: the first run, {} done", branch.actions.len()),
            };
            lines.push(BranchLine { label, current: index == self.history.current() });
        }
        lines
    }

    fn skipped_actions(&self) -> usize {
        self.history.actions().len().saturating_sub(self.actions.len())
    }
}

/// The text of a branch's last action at the time of its fork, or else of the first one after that.
/// Empty if there is none.
fn forking_action(actions: &[(Micros, impl LinkAction)], fork_time: Micros) -> String {
    let at_fork = actions.iter().rfind(|(at, _)| *at == fork_time);
    let after_fork = actions.iter().find(|(at, _)| *at > fork_time);
    at_fork.or(after_fork).map(|(_, action)| action.to_link()).unwrap_or_default()
}
