//! The small example: a shop whose keys are products, and whose servers are named after trees. All
//! names are really hashed. They are chosen so that, with xxHash64, few servers and keys overlap in
//! the picture of a small ring.

use crate::keys::KeySet;
use sketch::Product;

/// The names of the first servers.
pub const TREES: [&str; 14] = [
    "Cedar", "Willow", "Linden", "Hazel", "Plum", "Spruce", "Oak", "Elm", "Pine", "Ash", "Birch",
    "Maple", "Fir", "Yew",
];

/// The article numbers of the first products. In each dozen, the keys' hashes leave every
/// remainder of 12 once. So hash mod N moves exactly the share of them that theory expects when a
/// fourth server joins.
const ARTICLES: [u16; 24] = [
    9151, 23, 231, 53, 306, 239, 625, 612, 1695, 1054, 319, 1513, 224, 88, 162, 114, 599, 726, 67,
    276, 1484, 2253, 375, 4602,
];
/// Further products are numbered from here, above all of `ARTICLES`.
const FURTHER_ARTICLES: usize = 20_000;

/// Keys such as `mug:17`.
pub fn products(count: u32) -> KeySet {
    let mut keys = KeySet::default();
    for index in 0..count as usize {
        let product = Product::nth(index).name();
        let article = match ARTICLES.get(index) {
            Some(article) => usize::from(*article),
            None => FURTHER_ARTICLES + index,
        };
        keys.push(format!("{product}:{article}").as_bytes());
    }
    keys
}

/// The product that a key names before its colon.
pub fn product_of(key: &[u8]) -> Option<Product> {
    let name = key.split(|byte| *byte == b':').next()?;
    Product::ALL.into_iter().find(|product| product.name().as_bytes() == name)
}
