//! The one sentence that says what happens in the picture of posts and timelines.

use super::Picture;
use crate::model::{Post, User};
use crate::people::{CELEBRITY, READER, name};
use crate::world::{Batch, Latest, Task};
use explainer::words::{capitalised, duration};
use flow::ACTION_NOTE_DURATION;
use sketch::Text;

/// What the note is about.
#[derive(Clone, Copy)]
pub enum Target {
    Queue,
    /// The copies that have arrived.
    Copies,
    Timeline(User),
    /// The celebrity's own posts.
    Celebrity,
    Phone,
}

/// A number with its noun, which no line break separates.
pub fn count(number: usize, what: &str) -> String {
    explainer::words::count(number, what).replace(' ', "\u{a0}")
}

impl Picture<'_> {
    /// What the log says of an action that has just been taken.
    pub(super) fn action_note(&self) -> Option<Text> {
        let event = self.world.events.get(self.world.action_event? as usize)?;
        if !self.world.settings.has_posts() || self.at >= event.at + ACTION_NOTE_DURATION {
            return None;
        }
        Some(Text::note(&format!("{}. {}", event.head, event.text)).or(&format!("{}.", event.head)))
    }

    /// The sentence about the most notable thing that is going on, and what it points at. A fault
    /// in the latest page comes first, then a blocked queue, then the latest action.
    pub(super) fn feed_note(&self) -> (String, Target) {
        let world = self.world;
        let loaded = if world.latest == Latest::Read { world.pages.last() } else { None };
        if loaded.is_some_and(|loaded| !loaded.stale.is_empty()) {
            return ("The feed shows a stale copy.".into(), Target::Phone);
        }

        if loaded.is_some() && world.lacks_own_post {
            return (
                "The reader’s own post is missing: its copy is still in the queue.".into(),
                Target::Queue,
            );
        }

        let is_new_own_post = |post: Post| post.author == READER && world.is_of_this_run(post);
        if loaded.is_some() && world.shown().next().is_some_and(is_new_own_post) {
            return ("The reader’s own post is at the top.".into(), Target::Phone);
        }
        if let Some(words) = self.blocked_post() {
            return (words, Target::Queue);
        }

        if let Some(loaded) = loaded {
            return self.read_note(loaded.page.lists);
        }

        match (world.latest, world.batches.last()) {
            (Latest::Visit { user, lists, was_rebuilt }, _) => {
                let who = capitalised(&name(user));
                let words = if was_rebuilt {
                    let sources = count(lists.saturating_sub(1), "list");
                    format!("{who}’s timeline is rebuilt from {sources}, and then read.")
                } else {
                    format!("{who} opens the feed: {} read.", count(lists, "list"))
                };
                (words, Target::Timeline(user))
            }
            (Latest::Unfollow(account), _) => (
                format!("The reader no longer follows {}.", name(account)),
                Target::Timeline(READER),
            ),
            (Latest::Batch, Some(batch)) => self.batch_note(batch),
            _ => (String::new(), Target::Phone),
        }
    }

    /// The note about a page for which this many lists were read.
    fn read_note(&self, lists: usize) -> (String, Target) {
        let service = &self.world.service;
        let timeline = service.timeline(READER).map_or(&[][..], |timeline| timeline.posts());
        if timeline.iter().any(|post| !service.belongs(READER, *post)) {
            return ("The read skips the stale copies, which are red.".into(), Target::Phone);
        }
        if lists == 1 {
            let words = "Posts are copied ahead, so the feed reads just this list.";
            return (words.into(), Target::Timeline(READER));
        }
        if !self.world.settings.has_timelines() {
            let words = format!("{} are read and merged, for just one feed.", count(lists, "list"));
            return (words, Target::Phone);
        }

        let merges_celebrity = !service.is_copied(CELEBRITY)
            && service.sources(READER).any(|source| source == CELEBRITY);
        if lists == 2 && merges_celebrity {
            let words = "A celebrity’s posts are not copied, but merged in.";
            return (words.into(), Target::Celebrity);
        }
        let more = count(lists.saturating_sub(1), "more list");
        (format!("The timeline and {more} are merged."), Target::Phone)
    }

    /// The note for a post at the back of the queue that waits behind the celebrity's jobs.
    fn blocked_post(&self) -> Option<String> {
        let ready = &self.world.queue.ready;
        let first = self.world.batch(ready.front()?.tag)?;
        let last = ready.back()?.tag;
        let author = self.world.batch(last)?.post.author;
        let ahead = ready.iter().take_while(|job| job.tag != last).count();
        if first.post.author != CELEBRITY || author == CELEBRITY {
            return None;
        }
        Some(format!("{}’s post waits behind {}.", capitalised(&name(author)), count(ahead, "job")))
    }

    /// The note about the jobs of a post or a deletion.
    fn batch_note(&self, batch: &Batch) -> (String, Target) {
        let author = batch.post.author;
        let is_copied = self.world.service.is_copied(author);
        if batch.task == Task::Copy && !is_copied {
            let words = "One write, no copies. Each reader merges it into the feed instead.";
            let target = if author == CELEBRITY { Target::Celebrity } else { Target::Phone };
            return (words.into(), target);
        }
        if batch.task == Task::Remove && batch.jobs == 0 && is_copied {
            let words = "The post is deleted, but no job removes its copies.";
            return (words.into(), Target::Timeline(READER));
        }

        let words = match (batch.task, batch.took) {
            (_, None) if batch.jobs == 0 => String::new(),
            (Task::Copy, None) => "Fan-out: one job for each timeline.".into(),
            (Task::Remove, None) => "A deletion fans out too: one job for each copy.".into(),
            (Task::Remove, Some(took)) => {
                format!("The deleted post has left all timelines after {}.", duration(took))
            }
            (Task::Copy, Some(took)) => {
                let verb =
                    if self.world.queue.ready.is_empty() { "took" } else { "went first, and took" };
                format!(
                    "{}’s {} {verb} {}.",
                    capitalised(&name(author)),
                    count(batch.jobs, "job"),
                    duration(took)
                )
            }
        };
        (words, if batch.took.is_some() { Target::Copies } else { Target::Queue })
    }
}
