//! A question's run without a page, whose buttons can be pressed as the page presses them.

use crate::{Plan, Question, Scale, Setting, Stop};
use draw::scene::Scene;
use explainer::{Entry, Player, View};
use link::Link;
use sim::Micros;
use teaching::handout;
use teaching::snapshots::Screen;

/// Explore's picture in windows of 1280 × 720 and 390 × 844 px.
pub const DESK: Screen = Screen { width: 850.0, height: 470.0, ..Screen::EXPLORE };
pub const PHONE: Screen = Screen { height: 330.0, ..Screen::EXPLORE_PHONE };
/// For how many seconds a visitor watches traffic that never rests.
const WATCHED_SECONDS: u64 = 12;

pub struct Visit {
    pub entry: &'static Entry,
    pub question: &'static Question,
    pub run: Box<dyn Player>,
}

impl Visit {
    pub fn open(entry: &'static Entry, question: &'static Question, link: &Link) -> Visit {
        Visit { entry, question, run: (entry.open)(link).0 }
    }

    /// The question at rest with one of its controls at a stop.
    pub fn with_stop(&self, scale: &Scale, stop: &Stop) -> Visit {
        let link = scale.applied(stop, &*self.run, self.run.link());
        Visit::open(self.entry, self.question, &link)
    }

    /// The run when the story, or else the traffic, has been played for as long as `until` says.
    pub fn played(&self, until: fn(&Visit) -> Micros) -> Visit {
        let mut visit = self.with_story().unwrap_or_else(|| self.duplicate());
        if self.question.story.is_some() || self.question.run.play {
            visit.run.seek(until(&visit));
        }
        visit
    }

    pub fn duplicate(&self) -> Visit {
        Visit { run: self.run.duplicate(), ..*self }
    }

    /// The run just after a press of the main button.
    pub fn with_story(&self) -> Option<Visit> {
        Some(Visit::open(self.entry, self.question, &self.question.story_for(&*self.run)?))
    }

    /// The run just after a press of the button with this action.
    pub fn with_action(&self, action: &str) -> Result<Visit, String> {
        let mut visit = self.duplicate();
        visit.run.seek(self.run.ready_at(action));
        visit.run.act(action)?;
        Ok(visit)
    }

    /// The moment at which playback rests. Traffic that goes on is watched for a while.
    pub fn over_at(&self) -> Micros {
        if !self.question.run.play {
            return self.last_moment();
        }
        let now = self.run.now();
        let last_action = self.run.link().actions.last().map_or(now, |(at, _)| now.max(*at));
        let watched = last_action + WATCHED_SECONDS * self.run.meta().pace;
        watched.min(self.run.end())
    }

    /// The last moment that the picture reaches by itself.
    pub fn last_moment(&self) -> Micros {
        let plays_to_end = self.question.run.play || self.question.replay_seconds.is_some();
        if plays_to_end { self.run.end() } else { self.run.settled_at() }
    }

    pub fn view(&self, screen: Screen) -> View {
        View {
            parts: self.question.parts_in(&*self.run),
            follow: self.run.followed(),
            ..screen.view()
        }
    }

    pub fn scene(&mut self, screen: Screen) -> Scene {
        handout::refine(&mut *self.run);
        let view = self.view(screen);
        self.run.scene(&view)
    }

    pub fn plan(&self, setting: &'static Setting) -> Option<Plan> {
        Plan::new(
            self.question,
            setting,
            Scale::of(self.question, setting, &*self.run)?,
            &*self.run,
        )
    }
}
