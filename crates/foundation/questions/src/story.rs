//! How the user's run relates to a question: whether it plays the question's story, and whether the
//! chart still describes it.
//!
//! The *story* is the script that the question's main button plays, and the *run at rest* is the
//! run before any press. The *dot* on a chart marks the point that the picture shows.
//!
//! The chart assumes the run at rest, or the story. It
//! follows some further actions, such as adding a consumer, by moving its dot. After any other
//! action, it has no dot.

use crate::{Question, overlaid, set_part};
use explainer::{Player, SettingSpec};
use link::Link;
use sim::Micros;

/// What the main button plays.
#[derive(Debug, PartialEq)]
pub struct Story {
    /// Actions, settings and a starting moment, which are laid over the user's settings.
    pub link: Link,
    pub label: &'static str,
}

type TimedAction = (Micros, String);

impl Question {
    /// The story at the settings of `run`.
    pub fn story_for(&self, run: &dyn Player) -> Option<Link> {
        let at_rest = Link { actions: self.run.actions.clone(), at: self.run.at, ..run.link() };
        Some(overlaid(at_rest, &self.story.as_ref()?.link))
    }

    /// The actions that the story adds to the run at rest.
    fn story_actions(&self) -> Vec<&TimedAction> {
        let all = self.story.iter().flat_map(|story| &story.link.actions);
        all.filter(|action| !self.run.actions.contains(action)).collect()
    }

    /// Whether the story has actions, and `run` has all of them.
    pub fn is_story_in(&self, run: &dyn Player) -> bool {
        let actions = run.link().actions;
        let story = self.story_actions();
        !story.is_empty() && story.iter().all(|action| actions.contains(action))
    }

    /// Whether the story is an event that the chart counts, and not only a way to move its dot.
    pub(crate) fn counts_story(&self) -> bool {
        let is_followed = |(_, action): &&TimedAction| self.follows(action);
        let story = self.story_actions();
        self.story.is_some() && (story.is_empty() || !story.iter().all(is_followed))
    }

    fn follows(&self, action: &str) -> bool {
        let name = action.split('(').next().unwrap_or_default();
        self.followed_actions.contains(&name) || self.followed_actions.contains(&action)
    }

    /// Whether the chart's dot and its numbers are true of `run`.
    pub fn keeps_dot(&self, run: &dyn Player) -> bool {
        let story = if self.is_story_in(run) { self.story_actions() } else { Vec::new() };
        let is_assumed = |action: &TimedAction| {
            self.run.actions.contains(action) || story.contains(&action) || self.follows(&action.1)
        };
        let is_on_scale = |(spec, value): &(&SettingSpec, i64)| spec.clamp(*value) == *value;
        run.link().actions.iter().all(is_assumed)
            && self.moved_settings(run).iter().all(is_on_scale)
    }

    /// The settings whose quantities actions have changed, such as the number of consumers, with
    /// their present values. A chart that counts the story has its settings as they were before it.
    pub fn moved_settings(&self, run: &dyn Player) -> Vec<(&'static SettingSpec, i64)> {
        if self.counts_story() && self.is_story_in(run) {
            return Vec::new();
        }
        let present = run.present_values();
        let moved = |(index, spec): (usize, &'static SettingSpec)| {
            let value = spec.value_in(&present)?;
            (value != run.setting_value(index)).then_some((spec, value))
        };
        run.schema().iter().enumerate().filter_map(moved).collect()
    }

    /// The settings of `run` as its actions have left them, with no actions but those of the run at
    /// rest.
    pub fn at_rest_with_settings_of(&self, run: &dyn Player) -> Link {
        let mut link = Link { actions: self.run.actions.clone(), ..run.link() };
        for (spec, value) in self.moved_settings(run) {
            set_part(&mut link, spec.key, &spec.write(spec.clamp(value)));
        }
        link
    }

    /// The run whose results a chart without a workload shows: the picture's own, with the story if
    /// the chart counts it.
    pub(crate) fn pictured_run(&self, run: &dyn Player) -> Link {
        let mut link = self.at_rest_with_settings_of(run);
        if let Some(story) = &self.story
            && self.counts_story()
        {
            // Once the story has set its settings, the user may have changed them.
            let parts = if self.is_story_in(run) { Vec::new() } else { story.link.parts.clone() };
            link = overlaid(link, &Link { parts, ..story.link.clone() });
        }
        let stands_still = self.story.is_none() && !self.run.play;
        let moment_at_rest = if stands_still { self.run.at } else { None };
        Link { at: self.read_at.or(moment_at_rest), follow: None, play: false, ..link }
    }
}
