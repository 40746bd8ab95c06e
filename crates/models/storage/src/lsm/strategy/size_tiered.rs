//! Size-tiered compaction (STCS): tables of a similar size form a bucket, and a bucket with enough
//! tables is merged into one table.

use super::{Listed, Plan, Reason, Summary, listed, plan, positions, sorted, total_size};

#[derive(Clone, Copy, Debug)]
pub struct Options {
    /// All tables below this size count as similar.
    pub min_table_size: u64,
    /// The fewest tables that one compaction merges.
    pub min_threshold: usize,
    /// The most tables that one compaction merges.
    pub max_threshold: usize,
}

/// The positions of the tables in each bucket, from the smallest table on.
pub fn buckets(tables: &[Summary], min_table_size: u64) -> Vec<Vec<usize>> {
    group(&listed(tables, |_| true), min_table_size)
        .iter()
        .map(|bucket| positions(bucket))
        .collect()
}

pub fn next(tables: &[Summary], options: &Options) -> Option<Plan> {
    next_among(&listed(tables, |_| true), options)
}

/// Sorts the tables into buckets. A table joins a bucket if it is less than 1.5 times the bucket's
/// average size. Tables are taken from the smallest up, so only the latest bucket can fit.
fn group<'a>(tables: &[Listed<'a>], min_table_size: u64) -> Vec<Vec<Listed<'a>>> {
    let mut buckets: Vec<Vec<Listed>> = Vec::new();
    let mut average = 0;
    for (position, table) in sorted(tables, |table| table.size) {
        let size = u128::from(table.size);
        let is_similar = 2 * size < 3 * average || table.size < min_table_size;
        match buckets.last_mut() {
            Some(bucket) if is_similar => {
                // Cassandra rounds the average down each time that a table joins.
                let members = bucket.len() as u128;
                average = (members * average + size) / (members + 1);
                bucket.push((position, table));
            }
            _ => {
                average = size;
                buckets.push(vec![(position, table)]);
            }
        }
    }
    buckets
}

/// Chooses the bucket with the most reads per key, and among equals the one with the largest
/// tables.
pub(super) fn next_among(tables: &[Listed], options: &Options) -> Option<Plan> {
    let mut best: Option<((f64, u64), Vec<Listed>)> = None;
    for bucket in group(tables, options.min_table_size) {
        // Inverting the bits of the sort key puts the most-read table first.
        let mut hottest = sorted(&bucket, |table| !sim::order::sort_key(table.reads_per_key));
        hottest.truncate(options.max_threshold);
        if hottest.len() < options.min_threshold.max(1) {
            continue;
        }

        let reads = hottest.iter().map(|(_, table)| table.reads_per_key).sum();
        let average_size = total_size(&hottest) / hottest.len() as u64;
        let rank = (reads, average_size);
        if best.as_ref().is_none_or(|(best_rank, _)| rank > *best_rank) {
            best = Some((rank, hottest));
        }
    }
    best.map(|(_, inputs)| plan(Reason::SimilarSize, &inputs, 0))
}
