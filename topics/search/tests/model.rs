//! Shortcuts and merges never change the results. Scans and weights give figures that can be worked
//! out by hand.

use super::runs;
use search::documents::generate;
use search::model::{Options, Query, Segment, Tokenizer, best, search};

const QUERIES: [&str; 6] = [
    "heron OR the",
    "owl OR otter OR dog",
    "heron the",
    "\"old dog\" OR cat OR mill",
    "r* NOT (dog OR old)",
    "fox",
];

fn ranking(query: &str, segments: &[Segment], options: &Options) -> Vec<(u32, f64)> {
    let query = Query::parse(query, Tokenizer::Porter).unwrap();
    let outcome = search(&query, &segments.iter().collect::<Vec<_>>(), options);
    best(&outcome.hits, 5).iter().map(|hit| (hit.document, hit.score)).collect()
}

#[test]
fn skipping_and_pruning_keep_the_best_results() {
    for seed in 0..20 {
        let texts = generate(300, seed);
        let documents: Vec<_> = (1..).zip(texts.iter().map(|text| &**text)).collect();
        let segments: Vec<_> =
            documents.chunks(110).map(|part| Segment::of(0, part, Tokenizer::Porter)).collect();
        let quick = Options { skip: seed as usize, prune_to: Some(5), ..Options::default() };
        for query in QUERIES {
            assert_eq!(
                ranking(query, &segments, &quick),
                ranking(query, &segments, &Options::default()),
                "{query}"
            );
        }
    }
}

#[test]
fn a_merge_equals_an_index_of_the_remaining_documents() {
    let texts = generate(60, 1);
    let deleted = [4, 12, 60];
    let mut documents: Vec<_> = (1..).zip(texts.iter().map(|text| &**text)).collect();
    let mut merged = Segment::default();
    for part in documents.chunks(7) {
        merged.absorb(&Segment::of(0, part, Tokenizer::Porter), &deleted);
    }
    documents.retain(|(document, _)| !deleted.contains(document));
    assert_eq!(merged, Segment::of(0, &documents, Tokenizer::Porter));
}

#[test]
fn a_scan_reads_every_word_of_the_database() {
    let value = |actions: &str, key| runs::value_of(&format!("search?do={actions}&t=20"), key);
    assert_eq!(value("0s:scan(heron)", "scanned"), value("0s:search(heron)", "words"));
    // Document 3 has four words.
    assert_eq!(
        value("0s:scan(cat)", "scanned") - value("0s:delete(3);5s:scan(cat)", "scanned"),
        4.0
    );
}

#[test]
fn only_the_weights_of_fts5_put_the_long_document_first_on_two_shards() {
    let value = |weights, key| {
        runs::value_of(&format!("search?shards=2&weights={weights}&do=0s:search(cat)&t=9"), key)
    };
    assert_eq!([value("fts5", "first"), value("lucene", "first")], [9.0, 4.0]);
    // Three of the shard's six documents have the term. They average 5.5 words, and document 4 has
    // 6.
    let by_hand = std::f64::consts::LN_2 * 3.0 * 2.2 / (3.0 + 1.2 * (0.25 + 0.75 * 6.0 / 5.5));
    assert!((value("lucene", "score") - by_hand).abs() < 0.005);
}
