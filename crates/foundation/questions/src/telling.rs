//! Plays a question's story on the user's system, so that the main button is never refused.
//!
//! The story goes on from the user's actions. If it does not fit there, it starts over without
//! them. If it does not fit the settings either, as few as possible go back to the question's.

use crate::roles::{self, Begin, has_role};
use crate::story::{Actions, TimedAction};
use crate::{Question, Story, chain, overlaid, set_part};
use explainer::{Entry, Opening, Player};
use link::Link;
use sim::Micros;
use std::collections::VecDeque;

/// The story waits at most this many seconds of playback for the user's last action to play out.
const LONGEST_WAIT_SECONDS: u64 = 8;

impl Question {
    /// The story as it is written, at the settings of `run`.
    pub fn story_for(&self, run: &dyn Player) -> Option<Link> {
        let at_rest = Link { actions: self.run.actions.clone(), at: self.run.at, ..run.link() };
        Some(overlaid(at_rest, &self.story.as_ref()?.link))
    }

    /// How much later than written the run has the story. `None` if it lacks the story, or if the
    /// user has done the same before the story's time.
    pub fn delay_of_story(&self, run: &dyn Player) -> Option<Micros> {
        let (told_at, _) = *self.actions_in(run).story.first()?;
        let (written_at, _) = *self.story_actions().first()?;
        told_at.checked_sub(written_at)
    }

    /// Begins the run in which the story follows `earlier`, the user's actions. `delay` is how much
    /// later than written it comes there.
    pub fn begin_story(
        &self,
        entry: &'static Entry,
        run: &dyn Player,
        earlier: &[TimedAction],
        delay: Micros,
    ) -> Option<Box<dyn Opening>> {
        let story = self.story.as_ref()?;
        let from_rest = self.story_for(run)?;

        let mut candidates = VecDeque::new();
        if !earlier.is_empty() {
            candidates.push_back(self.after(earlier, delay, from_rest.clone()));
        }
        candidates.push_back(from_rest.clone());
        candidates.extend(self.with_settings_restored(story, run, &from_rest));
        let first = candidates.pop_front()?;
        Some(first_that_fits(entry, first, candidates, &|link| run.begin_beside(link)))
    }

    /// By how much the story must be delayed to follow all actions of `run`.
    pub fn delay_after_actions(&self, run: &dyn Player) -> Micros {
        let Some((last_action_at, _)) = run.link().actions.pop() else { return 0 };
        let Some((first_at, _)) = self.story_actions().first().cloned() else { return 0 };

        let longest_wait = last_action_at + LONGEST_WAIT_SECONDS * run.meta().pace;
        // Traffic that goes on never settles.
        let played_out =
            if self.run.play { last_action_at } else { run.settled_at().min(longest_wait) };
        let opens_at = self.story_for(run).and_then(|story| story.at).unwrap_or(0);
        played_out.max(run.now()).saturating_sub(opens_at.min(first_at))
    }

    fn after(&self, earlier: &[TimedAction], delay: Micros, from_rest: Link) -> Link {
        let delayed = self.story_actions().into_iter().map(|(at, action)| (at + delay, action));
        let actions: Vec<_> = earlier.iter().cloned().chain(delayed).collect();
        let at = Some(from_rest.at.unwrap_or(0) + delay);
        Link { actions: self.with_setup(&actions), at, ..from_rest }
    }

    /// The story with each of the user's changed settings restored in turn, and then with all.
    fn with_settings_restored(&self, story: &Story, run: &dyn Player, told: &Link) -> Vec<Link> {
        let written = overlaid(self.run.clone(), &story.link);
        let mut links = Vec::new();
        let mut all_restored = Link { seed: written.seed, ..told.clone() };
        for spec in run.schema() {
            let value_in = |link: &Link| {
                let (_, text) = link.parts.iter().find(|(key, _)| key == spec.key)?;
                spec.read(text).ok()
            };
            let original = value_in(&written).unwrap_or(spec.default);
            if value_in(told).unwrap_or(spec.default) == original {
                continue;
            }
            let mut one_restored = told.clone();
            set_part(&mut one_restored, spec.key, &spec.write(original));
            links.push(one_restored);
            set_part(&mut all_restored, spec.key, &spec.write(original));
        }
        links.push(all_restored);
        links
    }

    /// The actions of `run` with the story's roles open again. `None` if it has no story with roles.
    pub fn actions_with_roles(&self, run: &dyn Player) -> Option<Vec<TimedAction>> {
        let Actions { before_story, story, after_story } = self.actions_in(run);
        let has_roles = story.iter().any(|(_, action)| has_role(action));
        has_roles.then(|| self.with_setup(&[before_story, story, after_story].concat()))
    }
}

/// Begins `run` anew with these actions, whose roles it fills. Impossible ones are left out.
pub fn begin_recast(
    entry: &'static Entry,
    run: &dyn Player,
    actions: Vec<TimedAction>,
) -> Box<dyn Opening> {
    let link = Link { actions, ..run.link() };
    let opening = roles::begin(entry, link, &|link| run.begin_beside(link));
    chain::then(entry, opening, |(run, _skipped)| chain::ready((run, Vec::new())))
}

/// The first of these runs that refuses nothing, or else the last.
fn first_that_fits(
    entry: &'static Entry,
    first: Link,
    mut others: VecDeque<Link>,
    begin_run: Begin,
) -> Box<dyn Opening> {
    chain::then(entry, roles::begin(entry, first, begin_run), move |(run, complaints)| match others
        .pop_front()
    {
        Some(next) if !complaints.is_empty() => {
            first_that_fits(entry, next, others, &|link| run.begin_beside(link))
        }
        _ => chain::ready((run, complaints)),
    })
}
