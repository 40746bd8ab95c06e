//! Keystrokes, and the lookup that each of them starts. `story.record` records a step of the
//! animation, and `saying` gives that step its caption.

use super::{Built, Detail, MAX_TEXT_LENGTH, Service, Stage, free_step};
use crate::model::{Lookup, Suggestion};
use crate::service::Invariant;
use explainer::Tone;
use explainer::words::{count, no_such};
use sim::{MS, Micros};
use steps::{Step, Story, Touch};

/// A lookup that visits more nodes violates `Invariant::Quick`.
const MOST_VISITS: usize = 100;
/// More nodes than this are visited in batches.
const MOST_STEPS: usize = 10;
const KEY_TIME: Micros = 100 * MS;
const WALK_TIME: Micros = 600 * MS;
const SEARCH_TIME: Micros = 1_000 * MS;

fn check(text: &str) -> Result<(), String> {
    if text.chars().count() > MAX_TEXT_LENGTH {
        return Err(format!(
            "the search box holds at most {MAX_TEXT_LENGTH} characters; use a shorter text"
        ));
    }
    if text.contains(char::is_control) {
        return Err(
            "the search box takes one line; leave out tabs and other control characters".into()
        );
    }
    Ok(())
}

impl Service {
    /// Replaces `deleted` characters at `position` with `inserted`. The search box is field 1.
    pub fn edit(
        &mut self,
        field: u32,
        position: usize,
        deleted: usize,
        inserted: &str,
        story: &mut Story<Service>,
    ) -> Result<(), String> {
        if field != 1 {
            return Err(no_such("field", field, 1));
        }
        let length = self.text.chars().count();
        let end = position.saturating_add(deleted);
        if end > length {
            return Err(format!(
                "the search box has only {}; edit within them",
                count(length, "character")
            ));
        }

        let before = self.text.chars().take(position);
        let after = self.text.chars().skip(end);
        let edited: String = before.chain(inserted.chars()).chain(after).collect();
        self.paste(&edited, story)
    }

    pub fn paste(&mut self, text: &str, story: &mut Story<Service>) -> Result<(), String> {
        check(text)?;
        self.text = text.into();
        self.to_type = String::new();
        self.keystroke(story);
        Ok(())
    }

    pub fn start_typing(&mut self, text: &str, story: &mut Story<Service>) -> Result<(), String> {
        check(text)?;
        self.text = String::new();
        self.to_type = text.into();
        self.type_next(story);
        Ok(())
    }

    pub(super) fn type_next(&mut self, story: &mut Story<Service>) {
        let mut letters = self.to_type.chars();
        self.text.extend(letters.next());
        self.to_type = letters.collect();
        self.keystroke(story);
    }

    fn keystroke(&mut self, story: &mut Story<Service>) {
        let prefix = self.prefix();
        let head = if prefix.is_empty() {
            "The search box is empty".into()
        } else {
            format!("You type “{prefix}”")
        };
        let step = free_step(Detail::Key).lasting(KEY_TIME);
        if let Stage::Network(network) = &mut self.stage {
            network.keystroke(&prefix);
            return story.record(
                self,
                step.lasting(MS).saying(head, "The list changes only when a response arrives."),
            );
        }

        self.suggestions = None;
        self.lookup = Built::new(match self.stage {
            Stage::Shards(_) | Stage::Table => Lookup::default(),
            _ => self.trie.lookup(&prefix, self.settings.allowed_typos()),
        });
        story.record(self, step.saying(head, "Each keystroke starts a new lookup."));
        if prefix.is_empty() {
            return;
        }
        match self.stage {
            Stage::Shards(_) => self.ask_shards(story),
            Stage::Table => self.scan_table(story),
            _ => self.record_lookup(story),
        }
    }

    fn scan_table(&mut self, story: &mut Story<Service>) {
        let prefix = self.prefix();
        let mut best = Vec::new();
        self.record_visits(self.trie.queries().len(), Detail::Search, SEARCH_TIME, story);
        for query in self.trie.queries().iter().filter(|query| query.text.starts_with(&prefix)) {
            best.push(Suggestion { text: query.text.clone(), count: query.count, typos: 0 });
            Suggestion::keep_best(&mut best, self.settings.top);
        }
        let head = format!("“{prefix}” gets {}", count(best.len(), "suggestion"));
        self.suggestions = Some(best);
        story.record(
            self,
            free_step(Detail::Answer).saying(head, "Every row was compared with the text."),
        );
    }

    fn record_lookup(&mut self, story: &mut Story<Service>) {
        let lookup = self.lookup.clone();
        let prefix = self.prefix();
        self.record_visits(lookup.walked.len(), Detail::Walk, WALK_TIME, story);
        self.record_visits(lookup.searched.len(), Detail::Search, SEARCH_TIME, story);
        if matches!(self.stage, Stage::Trie)
            && lookup.walked.len() + lookup.searched.len() > MOST_VISITS
        {
            story.violate(
                Invariant::Quick,
                format!("The lookup of “{prefix}” visits more than {MOST_VISITS} nodes."),
            );
        }

        let (how, tone) = match (lookup.suggestions.is_empty(), self.trie.design.has_lists) {
            (true, _) => ("No path in the trie matches the text.", Tone::Bad),
            (false, true) if lookup.matches.len() > 1 => {
                ("The lists of all matching paths were merged.", Tone::Plain)
            }
            (false, true) => ("The ranking was done when the trie was built.", Tone::Plain),
            (false, false) => {
                ("All queries in the subtree were collected and ranked.", Tone::Plain)
            }
        };
        self.suggestions = Some(lookup.suggestions.clone());
        let head = format!("“{prefix}” gets {}", count(lookup.suggestions.len(), "suggestion"));
        story.record(self, free_step(Detail::Answer).saying(head, how).in_tone(tone));
    }

    /// Records the visits of `nodes` nodes as a few equal steps, which together last `time`.
    fn record_visits(
        &self,
        nodes: usize,
        detail: Detail,
        time: Micros,
        story: &mut Story<Service>,
    ) {
        let steps = nodes.min(MOST_STEPS);
        for step in 0..steps {
            let batch = nodes * (step + 1) / steps - nodes * step / steps;
            story.record(
                self,
                Step::new(Touch::Visited, detail)
                    .times(batch as u32)
                    .lasting(time / steps as Micros),
            );
        }
    }
}
