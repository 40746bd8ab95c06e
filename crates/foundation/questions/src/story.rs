//! How the user's run relates to a question: whether it has the question's story, and whether the
//! chart still describes it.
//!
//! The *story* is the script that the question's main button plays, and the *run at rest* is the
//! run before any press. The *dot* on a chart marks the point that the picture shows.
//!
//! The chart assumes the run at rest, or the story. It follows some further actions, such as adding
//! a consumer, by moving its dot. After any other action, it has no dot.

use crate::roles::{has_role, name_of};
use crate::{Question, overlaid, set_part, wording};
use explainer::{Player, SettingSpec};
use link::Link;
use sim::Micros;

/// What the main button plays.
#[derive(Debug, PartialEq)]
pub struct Story {
    /// Actions, settings and a starting moment, which are laid over the user's settings. The
    /// actions may have [roles](crate::roles).
    pub link: Link,
    pub(crate) label: &'static str,
}

impl Story {
    pub fn label(&self, run: &dyn Player) -> String {
        wording::label(self.label, run)
    }
}

pub type TimedAction = (Micros, String);

/// A run's actions, without the actions of the run at rest, divided at the story.
#[derive(Debug, Default)]
pub struct Actions {
    /// All of them, if the run lacks the story.
    pub before_story: Vec<TimedAction>,
    /// The story as it is written, at the times at which the run has it.
    pub story: Vec<TimedAction>,
    pub after_story: Vec<TimedAction>,
}

impl Question {
    /// The actions that the story adds to the run at rest.
    pub(crate) fn story_actions(&self) -> Vec<TimedAction> {
        self.without_setup(self.story.as_ref().map_or(&[], |story| &story.link.actions))
    }

    /// Leaves out the actions of the run at rest.
    pub fn without_setup(&self, actions: &[TimedAction]) -> Vec<TimedAction> {
        actions.iter().filter(|action| !self.run.actions.contains(action)).cloned().collect()
    }

    /// Finds the latest telling of the story in a run. It may come later than it is written, and
    /// the user may have performed it with other buttons.
    pub fn actions_in(&self, run: &dyn Player) -> Actions {
        let mut before_story = self.without_setup(&run.link().actions);
        let mut story = self.story_actions();
        let is_story = |actions: &[TimedAction]| is_telling_of(&story, actions);
        let Some(start) = before_story.windows(story.len().max(1)).rposition(is_story) else {
            return Actions { before_story, ..Actions::default() };
        };

        let after_story = before_story.split_off(start + story.len());
        for ((written_at, _), (at, _)) in story.iter_mut().zip(before_story.split_off(start)) {
            *written_at = at;
        }
        Actions { before_story, story, after_story }
    }

    /// Whether the story has actions, and `run` has all of them.
    pub fn is_story_in(&self, run: &dyn Player) -> bool {
        !self.actions_in(run).story.is_empty()
    }

    /// The actions of the run at rest and some others, in the order of time.
    pub(crate) fn with_setup(&self, actions: &[TimedAction]) -> Vec<TimedAction> {
        let mut all = self.run.actions.clone();
        for action in actions {
            let place = all.partition_point(|(at, _)| *at <= action.0);
            all.insert(place, action.clone());
        }
        all
    }

    /// Whether the story is an event that the chart counts, and not only a way to move its dot.
    pub(crate) fn counts_story(&self) -> bool {
        let is_followed = |(_, action): &TimedAction| self.follows(action);
        let story = self.story_actions();
        self.story.is_some() && (story.is_empty() || !story.iter().all(is_followed))
    }

    fn follows(&self, action: &str) -> bool {
        self.followed_actions.contains(&name_of(action)) || self.followed_actions.contains(&action)
    }

    /// Whether the chart's dot and its numbers are true of `run`.
    pub fn keeps_dot(&self, run: &dyn Player) -> bool {
        let Actions { before_story, after_story, .. } = self.actions_in(run);
        let story = self.story_actions();
        let is_earlier_telling = |action: &str| {
            self.is_repeatable && story.iter().any(|(_, written)| is_cast_from(written, action))
        };
        let is_assumed =
            |(_, action): &TimedAction| self.follows(action) || is_earlier_telling(action);
        let is_on_scale = |(spec, value): &(&SettingSpec, i64)| spec.clamp(*value) == *value;
        before_story.iter().chain(&after_story).all(is_assumed)
            && self.moved_settings(run).iter().all(is_on_scale)
    }

    /// The settings whose quantities actions have changed, such as the number of consumers, with
    /// their present values. A chart that counts the story has its settings as they were before it.
    pub fn moved_settings(&self, run: &dyn Player) -> Vec<(&'static SettingSpec, i64)> {
        let Actions { before_story, story, after_story } = self.actions_in(run);
        let present = if story.is_empty() || !self.counts_story() {
            run.present_values()
        } else if before_story.is_empty() {
            Vec::new()
        } else {
            run.values_before_last_actions(story.len() + after_story.len())
        };
        let moved = |(index, spec): (usize, &'static SettingSpec)| {
            let value = spec.value_in(&present)?;
            (value != run.setting_value(index)).then_some((spec, value))
        };
        run.schema().iter().enumerate().filter_map(moved).collect()
    }

    /// The settings of `run` as its actions have left them, with only the actions of the run at
    /// rest.
    pub fn at_rest_with_settings_of(&self, run: &dyn Player) -> Link {
        let mut link = Link { actions: self.run.actions.clone(), ..run.link() };
        for (spec, value) in self.moved_settings(run) {
            set_part(&mut link, spec.key, &spec.write(spec.clamp(value)));
        }
        link
    }

    /// The run whose results a chart without a workload shows: the picture's own, with the story if
    /// the chart counts it. It is read at its end, unless nothing plays.
    pub(crate) fn pictured_run(&self, run: &dyn Player) -> Link {
        let mut link = self.at_rest_with_settings_of(run);
        if let Some(story) = &self.story
            && self.counts_story()
        {
            let told = self.actions_in(run).story;
            if told.is_empty() {
                link = overlaid(link, &story.link);
            } else {
                // The story has set its settings, and the user may have changed them since.
                link.actions = self.with_setup(&told);
            }
        }
        let stands_still = self.story.is_none() && !self.run.play;
        let at = if stands_still { self.run.at } else { None };
        Link { at, follow: None, play: false, ..link }
    }

    /// The user's run, if it has a story that the chart counts, and more that the chart's runs can
    /// only approximate: other actions, or roles that the user may have filled. The dot is then read
    /// from this run.
    pub(crate) fn run_at_dot(&self, run: &dyn Player) -> Option<Link> {
        let Actions { before_story, story, after_story } = self.actions_in(run);
        let has_other_actions = !before_story.is_empty() || !after_story.is_empty();
        let has_roles = story.iter().any(|(_, action)| has_role(action));
        let has_counted_story = !story.is_empty() && self.counts_story();
        (has_counted_story && (has_other_actions || has_roles)).then(|| Link {
            at: None,
            follow: None,
            play: false,
            ..run.link()
        })
    }
}

/// Whether `actions` are the story's actions, with the same intervals.
fn is_telling_of(story: &[TimedAction], actions: &[TimedAction]) -> bool {
    let (Some((written_start, _)), Some((start, _))) = (story.first(), actions.first()) else {
        return false;
    };
    story.iter().zip(actions).all(|((written_at, written), (at, action))| {
        written_at + start == at + written_start && is_cast_from(written, action)
    })
}

/// Whether `action` is the written one, or may be that with its roles filled in.
fn is_cast_from(written: &str, action: &str) -> bool {
    if !has_role(written) {
        return written == action;
    }
    let is_same = |(written, given): (&str, &str)| has_role(written) || written == given;
    let separators = ['(', ',', ')'];
    written.split(separators).zip(action.split(separators)).all(is_same)
}
