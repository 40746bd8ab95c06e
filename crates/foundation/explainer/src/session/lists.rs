//! The lists that panels show of a session. They load with the topic's extras.

use super::Session;
use crate::player::{BranchLine, Results};
use crate::*;
use draw::scene::Subject;
use sim::{Micros, time};

impl<E: Explainer> Session<E> {
    pub(crate) fn list_shared_parameters(&self) -> Vec<(String, String)> {
        let settings = E::Settings::SCHEMA
            .iter()
            .enumerate()
            .map(|(i, spec)| (spec.key, spec.write(self.settings.get(i))));
        let shared = settings
            .chain(self.data.to_link().0)
            .filter(|(key, _)| E::SHARED_INPUT.is_some_and(|input| input.keys.contains(key)));
        shared.map(|(key, value)| (key.into(), value)).collect()
    }

    pub(crate) fn list_branches(&self) -> Vec<BranchLine> {
        let lines = self.history.branches().iter().enumerate().map(|(i, branch)| {
            let label = match branch.parent {
                Some((parent, at)) => {
                    let at_fork = branch.actions.iter().rfind(|(then, _)| *then == at);
                    let after_fork = branch.actions.iter().find(|(then, _)| *then > at);
                    let what = at_fork.or(after_fork).map(|(_, action)| action.to_link());
                    format!(
                        "{}: from {} at {}: {}",
                        i + 1,
                        parent + 1,
                        time::label(at, E::META.pace),
                        what.unwrap_or_default()
                    )
                }
                None => format!("{}: the first run, {} done", i + 1, branch.actions.len()),
            };
            BranchLine { label, current: i == self.history.current() }
        });
        lines.collect()
    }

    pub(crate) fn list_states(&self, subject: Subject) -> Vec<(Micros, String)> {
        let mut times: Vec<Micros> = self.all_events().iter().map(|event| event.at).collect();
        times.dedup();
        let mut story: Vec<(Micros, String)> = Vec::new();
        let mut reached = 0;
        let mut done = 0;
        let mut world = self.checkpoints.first().world.clone();
        for at in times {
            let nearest = self.checkpoints.before(at);
            if nearest.at > reached {
                done = nearest.done;
                world = nearest.world.clone();
            }
            self.apply_recorded_actions(&mut world, &mut done, at);
            world.advance(at);
            reached = at;
            if let Some(state) = world.state(subject)
                && story.last().is_none_or(|(_, last)| *last != state)
            {
                story.push((at, state));
            }
        }
        story
    }
}
