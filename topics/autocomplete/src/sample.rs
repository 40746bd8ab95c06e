//! Made-up queries. The first ones share prefixes, so that a small trie has branches.

use crate::model::Query;

/// The query that becomes a trend.
pub const TREND: &str = "comet";
const FIRST: [(&str, u64); 18] = [
    ("car", 60),
    ("cat", 90),
    ("cart", 25),
    (TREND, 2),
    ("dog", 70),
    ("care", 40),
    ("card", 55),
    ("cake", 48),
    ("code", 65),
    ("camp", 30),
    ("tea", 75),
    ("team", 45),
    ("call", 35),
    ("coat", 20),
    ("door", 28),
    ("dove", 8),
    ("ten", 12),
    ("café", 33),
];
const WORDS: &str = "apple bank salt map paint river hotel fish lamp news water game egg ice oven \
                     jazz key van bike soup milk piano rain house farm lemon art bread shoes \
                     movie pizza train chair desk school book star music park cheese dance flight \
                     garden actor beach snow table phone radio email city storm boat money plant \
                     clock diet fruit soap bird auto horse light night wine sport price tree \
                     cloud bus dress sofa movers pasta road cream film atlas baby song island \
                     union yoga zoo quiz color cycle brush sugar space";

/// Single words, and then rarer pairs of them.
pub fn made_up(how_many: u32, seed: u64) -> Vec<Query> {
    let mut random = sim::random::stream(seed, "counts");
    let mut queries: Vec<_> =
        FIRST.map(|(text, count)| Query { text: text.into(), count }).into_iter().collect();
    queries.extend(
        WORDS
            .split(' ')
            .map(|text| Query { text: text.into(), count: (5 + random.below(40)).into() }),
    );

    // Pair each word with the next one, then with the one after that, and so on.
    let words = queries.len();
    for pair in 0..(how_many as usize).saturating_sub(words).min(words * (words - 1)) {
        let first = pair % words;
        let second = (pair % words + 1 + pair / words) % words;
        let text = format!("{} {}", queries[first].text, queries[second].text);
        queries.push(Query { text, count: (1 + random.below(4)).into() });
    }
    queries.truncate(how_many as usize);
    queries
}
