//! A search without the index, which reads every document of the database.

use super::{Engine, Focus};
use explainer::words::{count, shortened};
use sim::{MS, Micros};
use steps::{Step, Story, Touch};

const MOST_STEPS: usize = 12;
const STEP_TIME: Micros = 250 * MS;

#[derive(Clone, Default, Hash)]
pub struct Scan {
    pub word: String,
    pub term: String,
    /// The number of the last document that has been read.
    pub reached: u32,
    pub words_read: usize,
    pub documents_found: usize,
}

impl Scan {
    pub fn progress(&self) -> String {
        format!(
            "{} read, {} found.",
            count(self.words_read, "word"),
            count(self.documents_found, "document")
        )
    }
}

impl Engine {
    /// The documents of the database, with their numbers.
    pub fn stored(&self) -> impl Iterator<Item = (u32, &str)> {
        (1..)
            .zip(self.texts.iter().map(|text| &**text))
            .filter(|(document, _)| !self.deleted.contains(document))
    }

    /// Looks for one word in all documents, in at most `MOST_STEPS` batches.
    pub fn scan(&mut self, text: &str, story: &mut Story<Engine>) -> Result<(), String> {
        let tokenizer = self.settings.tokenizer();
        let [wanted] = &tokenizer.tokens(text)[..] else {
            return Err("a scan looks for exactly one word; write one, such as cat".into());
        };

        let mut scan =
            Scan { word: wanted.word.clone(), term: wanted.term.clone(), ..Scan::default() };
        let step = |touch| Step::new(touch, ()).lasting(STEP_TIME);
        self.focus = Focus::Scan(scan.clone());
        let head = format!("Scanning for: {}", shortened(&scan.word, 40));
        story.record(
            self,
            step(Touch::Moved).saying(head, "The documents are read one after the other."),
        );

        let documents: Vec<_> =
            self.stored().map(|(document, text)| (document, tokenizer.tokens(text))).collect();
        for batch in documents.chunks(documents.len().div_ceil(MOST_STEPS).max(1)) {
            for (document, tokens) in batch {
                scan.reached = *document;
                scan.words_read += tokens.len();
                if tokens.iter().any(|token| token.term == scan.term) {
                    scan.documents_found += 1;
                }
            }
            self.focus = Focus::Scan(scan.clone());
            story.record(self, step(Touch::Visited).times(batch.len() as u32));
        }

        story.record(
            self,
            step(Touch::Compared).saying("The scan has reached the end", scan.progress()),
        );
        Ok(())
    }
}
