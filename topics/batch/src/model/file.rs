//! The input of a job: records, of which only the keys matter.

use sim::random::Stream;

/// Keys are numbered from the most frequent one.
pub const HOTTEST: usize = 0;
const PRODUCTS: [&str; 12] =
    ["tea", "jam", "soap", "pie", "oil", "milk", "soup", "rice", "nuts", "figs", "ham", "cake"];

pub struct File {
    names: Vec<String>,
    /// The key of each record.
    pub records: Vec<usize>,
}

impl File {
    /// One record for each word. Only for short texts: the time is quadratic in their length.
    pub fn of_words(words: &[&str]) -> File {
        // Sorted by how many words differ from this one, so that the most frequent comes first.
        let mut names: Vec<(usize, &str)> = Vec::new();
        for word in words {
            let entry = (words.iter().filter(|other| *other != word).count(), *word);
            if let Err(place) = names.binary_search(&entry) {
                names.insert(place, entry);
            }
        }
        let records = words
            .iter()
            .filter_map(|word| names.iter().position(|(_, name)| name == word))
            .collect();
        File { names: names.iter().map(|(_, name)| String::from(*name)).collect(), records }
    }

    /// Orders in a random sequence. The first product has at least `hot_percent` of them, and the
    /// others share the rest.
    pub fn of_orders(
        orders: usize,
        products: usize,
        hot_percent: usize,
        random: &mut Stream,
    ) -> File {
        let hot = (orders * hot_percent / 100).clamp(orders.div_ceil(products), orders);
        let mut records = vec![HOTTEST; hot];
        records.extend((1..products).cycle().take(orders - hot));

        // A Fisher-Yates shuffle.
        for last in 1..records.len() {
            records.swap(last, random.below(last as u32 + 1) as usize);
        }
        File { names: (0..products.min(orders - hot + 1)).map(product).collect(), records }
    }

    pub fn keys(&self) -> usize {
        self.names.len()
    }

    /// A key beyond the file's keys is a product that nobody has ordered.
    pub fn name(&self, key: usize) -> String {
        self.names.get(key).cloned().unwrap_or_else(|| product(key))
    }
}

fn product(key: usize) -> String {
    PRODUCTS.get(key).map_or_else(|| format!("item {}", key + 1), |name| String::from(*name))
}
