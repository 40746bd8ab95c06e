//! Makes a histogram of the buckets in a link or a paste.

use crate::model::histogram::{Histogram, exceeds};
use crate::words::figure;

const MOST_BUCKETS: usize = 300;
const MAX_NUMBER: f64 = 1e19;

/// An upper limit, and the count of the values up to it.
pub type Bucket = (f64, f64);

/// Whether a bound is `+Inf`.
pub fn is_open(bound: &str) -> bool {
    ["inf", "infinity"].iter().any(|word| bound.trim_start_matches('+').eq_ignore_ascii_case(word))
}

pub fn bucket(bound: &str, count: Option<f64>) -> Result<Bucket, String> {
    let number = |text: &str| sim::decimal::parse(text).filter(|value| value.abs() <= MAX_NUMBER);
    let without_negative_zero = |value: f64| value + 0.0;
    let bound =
        if is_open(bound) { Some(f64::INFINITY) } else { number(bound).map(without_negative_zero) };
    let bound = bound.ok_or("“le” must be +Inf or a number such as 0.25, up to 1e19")?;
    let count = count.filter(|count| (0.0..=MAX_NUMBER).contains(count));
    Ok((bound, count.ok_or("a bucket needs a count such as 1200, from 0 to 1e19")?))
}

pub fn insert(buckets: &mut Vec<Bucket>, bucket: Bucket) -> Result<(), String> {
    let (bound, _) = bucket;
    match buckets.binary_search_by(|(other, _)| other.total_cmp(&bound)) {
        Ok(_) => {
            return Err("a bucket appears twice with the same labels; paste one scrape only".into());
        }
        Err(_) if buckets.len() >= MOST_BUCKETS => {
            return Err(format!("a histogram may have at most {MOST_BUCKETS} buckets"));
        }
        Err(place) => buckets.insert(place, bucket),
    }
    Ok(())
}

pub fn histogram(buckets: &[Bucket]) -> Result<Histogram, String> {
    let (mut bounds, counts): (Vec<f64>, Vec<f64>) = buckets.iter().copied().unzip();
    if bounds.pop() != Some(f64::INFINITY) {
        return Err("each set of labels needs a bucket le=\"+Inf\"; paste all its lines".into());
    }
    if let Some(fall) = counts.windows(2).position(|pair| exceeds(pair[0], pair[1])) {
        let bound = figure(bounds[fall]);
        return Err(format!(
            "the count falls after the bucket up to {bound}, but each bucket must include the \
             lower ones; check the program that exports it"
        ));
    }
    Ok(Histogram::from_counts(bounds, counts))
}

/// Adds up histograms, as `sum by (le)` does. Some exporters leave out the lowest buckets while
/// those are empty.
pub fn sum<'a>(parts: impl Iterator<Item = &'a Histogram> + Clone) -> Result<Histogram, String> {
    let bounds = parts.clone().map(|part| &part.upper_bounds).max_by_key(|bounds| bounds.len());
    let bounds = bounds
        .filter(|bounds| !bounds.is_empty())
        .ok_or("it needs a bucket below +Inf; paste all its lines")?;
    let mut counts = vec![0.0; bounds.len() + 1];
    for part in parts {
        if !bounds.ends_with(&part.upper_bounds) {
            return Err("its sets of labels have different buckets, so they cannot be added; \
                        paste one whole set"
                .into());
        }
        // A part may lack the lowest buckets, so the counts are aligned at the highest.
        for (total, count) in counts.iter_mut().rev().zip(part.cumulative.iter().rev()) {
            *total += count;
        }
    }

    let sum = Histogram::from_counts(bounds.clone(), counts);
    match sum.total() {
        0.0 => Err("all buckets are empty; scrape again after some requests".into()),
        ..=MAX_NUMBER => Ok(sum),
        _ => Err("the counts add up to more than 1e19; paste fewer sets of labels".into()),
    }
}
