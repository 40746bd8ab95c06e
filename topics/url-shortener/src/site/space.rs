//! Many links fill the space of all keys, and a stranger guesses in it.

use super::{Site, Stage, say};
use crate::model::{Candidate, Verdict};
use crate::site::Invariant;
use explainer::Tone;
use explainer::words::{count, within};
use sim::{MS, Micros};
use steps::Story;

/// Both actions are shown in this many animation steps, each of which lasts `BATCH`.
const BATCHES: u32 = 10;
const BATCH: Micros = 300 * MS;
const GUESSES: u64 = 100;

#[derive(Clone, Default, Hash)]
pub struct Space {
    /// The key around which the picture shows the space.
    pub centre: Candidate,
    pub added: usize,
    /// The numbers of the keys at which new links have collided.
    pub collisions: Vec<u64>,
    /// The numbers that were guessed, each with whether it led to a page.
    pub guesses: Vec<(u64, bool)>,
}

impl Space {
    pub fn found(&self) -> usize {
        self.guesses.iter().filter(|(_, is_found)| *is_found).count()
    }
}

impl Site {
    /// The space around the latest key that the service has made.
    fn space(&self) -> Space {
        let latest = self.service.table().history().iter().rev().find_map(|link| link.number);
        Space { centre: self.service.maker().spell(latest.unwrap_or(0)), ..Space::default() }
    }

    /// Other people shorten this many addresses.
    pub fn fill(&mut self, links: u32, story: &mut Story<Site>) -> Result<(), String> {
        let links = within(links, 1..=3_000, "the number of links")?;
        let mut space = self.space();
        let caption = say(
            Tone::Plain,
            format!("Other people shorten {}", count(links as usize, "page")),
            "Each needs a key of its own.",
        );
        self.show_step(story, Stage::Space(space.clone()), BATCH, caption);
        for batch in 1..=BATCHES {
            while space.added < (links * batch / BATCHES) as usize {
                let address = self.others_address();
                for attempt in self.service.shorten(&address, self.now)? {
                    if matches!(attempt.verdict, Verdict::Taken | Verdict::Overwrote) {
                        space.collisions.push(attempt.candidate.number);
                    }
                    if attempt.verdict == Verdict::Overwrote {
                        story.violate(
                            Invariant::SamePage,
                            format!(
                                "A new link overwrites the link {}.",
                                attempt.candidate.key.text()
                            ),
                        );
                    }
                }
                space.added += 1;
            }

            let caption = if batch == BATCHES {
                let text = format!("They met {}.", count(space.collisions.len(), "collision"));
                say(Tone::Plain, format!("{} made", count(space.added, "new link")), text)
            } else {
                None
            };
            self.show_step(story, Stage::Space(space.clone()), BATCH, caption);
        }
        Ok(())
    }

    /// A stranger counts down from the latest key, and tries each one.
    pub fn guess(&mut self, story: &mut Story<Site>) -> Result<(), String> {
        let mut space = self.space();
        self.has_had_guesser = true;
        let head = format!("A stranger has seen the key {}", space.centre.key.text());
        self.show_step(
            story,
            Stage::Space(space.clone()),
            BATCH,
            say(Tone::Plain, head, "The stranger counts down from it, and tries each key."),
        );

        let mut numbers = (0..space.centre.number).rev();
        for batch in 1..=BATCHES {
            for number in numbers.by_ref().take((GUESSES / u64::from(BATCHES)) as usize) {
                let key = self.service.maker().spell(number).key;
                let is_found =
                    self.service.table().get(key).is_some_and(|link| link.is_live(self.now));
                if is_found {
                    story.violate(
                        Invariant::Unguessed,
                        format!(
                            "Counting down from {} finds the link {}.",
                            space.centre.key.text(),
                            key.text()
                        ),
                    );
                }
                space.guesses.push((number, is_found));
            }

            let caption = if batch == BATCHES {
                let tone = if space.found() > 0 { Tone::Bad } else { Tone::Plain };
                let text = format!("The stranger has tried {}.", count(space.guesses.len(), "key"));
                say(tone, format!("Guessing finds {}", count(space.found(), "link")), text)
            } else {
                None
            };
            self.show_step(story, Stage::Space(space.clone()), BATCH, caption);
        }
        Ok(())
    }
}
