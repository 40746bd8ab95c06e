//! Chooses the event that the caption describes.

use super::PageState;
use explainer::{Event, PlainPlayer, Tone};
use teaching::Picture;

/// For this many seconds, events of the steady workload do not replace a more important one.
const READING_SECONDS: u64 = 6;

impl PageState {
    /// One event for each run, usually the latest.
    pub fn captions(&self) -> Vec<Event> {
        self.runs.iter().filter_map(|run| self.caption_of(run)).collect()
    }

    fn caption_of(&self, run: &dyn PlainPlayer) -> Option<Event> {
        let step = self.lesson.step().filter(|step| step.picture == Picture::Diagram);
        if let Some((head, text)) = step.and_then(|step| run.diagram_caption(step.parts)) {
            return Some(Event {
                at: 0,
                head: head.into(),
                text: text.into(),
                tone: Tone::Plain,
                subject: None,
            });
        }
        let since = run.now().saturating_sub(READING_SECONDS * self.pace());
        let mut recent =
            run.events().iter().rev().take_while(|event| event.at > 0 && event.at >= since);
        recent.find(|event| event.tone != Tone::Minor).or(run.events().last()).cloned()
    }
}
