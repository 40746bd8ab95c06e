//! The trie and the shards against a scan of all queries. Small alphabets and counts make ties and
//! near misses common.

use super::runs;
use crate::model::{Design, MIN_LENGTH_WITH_TYPO, Query, Shards, Split, Suggestion, Trie, Typos};
use sim::random::{Stream, stream};
use std::collections::BTreeMap;

const ALPHABETS: [&str; 4] = ["ab", "acmz ", "eéè\u{301}ß", "a日本🙂🙃я"];

fn text(random: &mut Stream, alphabet: &[char]) -> String {
    (0..=random.below(6)).map(|_| alphabet[random.below(alphabet.len() as u32) as usize]).collect()
}

/// The fewest edits between two texts, where no letter is edited twice.
fn distance(a: &[char], b: &[char]) -> u32 {
    let mut table = vec![vec![0; b.len() + 1]; a.len() + 1];
    for (i, j) in (0..=a.len()).flat_map(|i| (0..=b.len()).map(move |j| (i, j))) {
        let mut ways = vec![i.max(j) as u32];
        if i > 0 && j > 0 {
            ways.extend([
                table[i - 1][j] + 1,
                table[i][j - 1] + 1,
                table[i - 1][j - 1] + u32::from(a[i - 1] != b[j - 1]),
            ]);
        }
        if i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] {
            ways.push(table[i - 2][j - 2] + 1);
        }
        table[i][j] = ways.into_iter().min().unwrap();
    }
    table[a.len()][b.len()]
}

/// The reference: compares the typed text with every prefix of every query.
fn scan(queries: &[Query], typed: &str, top: u32, allowed: Typos) -> Vec<Suggestion> {
    let mut counts = BTreeMap::<&str, u64>::new();
    queries.iter().for_each(|query| *counts.entry(&query.text).or_default() += query.count);
    let typed: Vec<_> = typed.chars().collect();
    let most = if typed.len() < MIN_LENGTH_WITH_TYPO { 0 } else { allowed.most };
    let mut found = Vec::new();
    for (text, count) in counts {
        let letters: Vec<_> = text.chars().collect();
        let typos = (0..=letters.len()).map(|end| distance(&typed, &letters[..end])).min().unwrap();
        if typos <= most && (!allowed.trusts_first_letter || letters[0] == typed[0]) {
            found.push(Suggestion { text: text.into(), count, typos });
        }
    }

    found.sort_by_key(|suggestion| (suggestion.typos, std::cmp::Reverse(suggestion.count)));
    found.truncate(top as usize);
    found
}

/// A random case: the queries, the typed text, k, and the generator for further draws.
fn case(seed: u64) -> (Vec<Query>, String, u32, Stream) {
    let mut random = stream(seed, "case");
    let alphabet: Vec<_> = ALPHABETS[seed as usize % ALPHABETS.len()].chars().collect();
    let queries = (0..random.below(40))
        .map(|_| Query { text: text(&mut random, &alphabet), count: random.below(4).into() });
    (queries.collect(), text(&mut random, &alphabet), 1 + random.below(8), random)
}

#[test]
fn every_kind_of_trie_suggests_what_a_scan_finds() {
    let mut cases = 0;
    let mut with_typos = 0;
    let mut with_ties = 0;
    for seed in 0..5_000 {
        let (queries, typed, top, mut random) = case(seed);
        let typos = Typos { most: random.below(3), trusts_first_letter: random.below(2) == 0 };
        let expected = scan(&queries, &typed, top, typos);
        for (has_lists, is_compressed) in
            [(false, false), (false, true), (true, false), (true, true)]
        {
            let lookup =
                Trie::new(&queries, Design { top, has_lists, is_compressed }).lookup(&typed, typos);
            assert_eq!(lookup.suggestions, expected, "seed {seed}");
            assert!(
                [lookup.walked, lookup.searched]
                    .iter()
                    .all(|nodes| nodes.is_sorted_by(|a, b| a < b))
            );
        }

        cases += 1;
        with_typos += usize::from(expected.iter().any(|suggestion| suggestion.typos > 0));
        with_ties += usize::from(expected.windows(2).any(|pair| pair[0].count == pair[1].count));
    }

    assert!(with_typos > 500 && with_ties > 500, "{with_typos} with typos, {with_ties} with ties");
    runs::agrees(
        "typed texts: our own plain scan, on the suggestions of each kind of trie and their \
         order, with ties, typos and Unicode; no product is compared",
        cases,
    );
}

#[test]
fn shards_suggest_what_a_scan_finds() {
    let mut cases = 0;
    for seed in 0..2_000 {
        let (queries, typed, top, mut random) = case(seed);
        let typed: String = typed.chars().take(1 + random.below(3) as usize).collect();
        let whole = Trie::new(&queries, Design { top, has_lists: true, is_compressed: false });
        for split in [Split::Letters, Split::Traffic, Split::Hash, Split::Prefix] {
            let shards = Shards::new(&whole, 2 + random.below(5), split);
            assert_eq!(
                shards.suggestions(&typed),
                scan(&queries, &typed, top, Typos::default()),
                "seed {seed}"
            );
        }
        cases += 1;
    }

    runs::agrees(
        "typed prefixes: our own plain scan, on the suggestions from each way to split into \
         shards; without typos",
        cases,
    );
}
