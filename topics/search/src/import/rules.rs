//! The findings about imported documents: how many terms they have, and what the index drops.

use super::Collection;
use crate::model::{Segment, Tokenizer};
use explainer::own_data::{Finding, Rule};
use explainer::words::{count, listed, shortened};

pub const RULES: &[Rule<Collection>] = &[markup, terms, split_word, unindexed_fields];

const MOST_NAMED: usize = 3;
const MAX_WORD_LENGTH: usize = 30;

fn markup(collection: &Collection) -> Option<Finding> {
    let finding = Finding::risk("HTML tags are indexed as words.").on([collection.markup?]);
    Some(finding.remedy("Paste a copy without them to search only the text."))
}

fn terms(collection: &Collection) -> Option<Finding> {
    let numbered: Vec<_> = (1..).zip(collection.texts.iter().map(|text| &**text)).collect();
    let count_terms = |tokenizer| Segment::of(0, &numbered, tokenizer).lists.len();
    let words = count_terms(Tokenizer::Unicode61);
    let stems = count_terms(Tokenizer::Porter);
    let head =
        format!("The index has {}, or {}.", count(words, "different word"), count(stems, "stem"));
    Some(
        Finding::note(head)
            .because("It numbers the documents from 1, in their order.")
            .on_field("text"),
    )
}

/// Warns that symbols inside words are dropped, which is the usual reason why a search for a name
/// such as C++ finds the wrong documents.
fn split_word(collection: &Collection) -> Option<Finding> {
    let mut words = collection.texts.iter().flat_map(|text| text.split_whitespace());
    let word = words.find(|word| {
        word.starts_with(char::is_alphabetic) && word.contains(['+', '#', '@', '-', '_'])
    })?;
    let head = format!(
        "This index drops the signs in words such as “{}”.",
        shortened(word, MAX_WORD_LENGTH)
    );
    Some(
        Finding::note(head)
            .because("Only a keyword field or another tokenizer would keep that spelling."),
    )
}

fn unindexed_fields(collection: &Collection) -> Option<Finding> {
    let fields = match collection.unindexed.len() {
        0 => return None,
        1..=MOST_NAMED => listed(&collection.unindexed),
        fields => count(fields, "other field") + " with text",
    };
    Some(Finding::note("Only one field is searched.").because(format!("Not indexed: {fields}.")))
}
