//! Finds three mistakes in notes whose arithmetic is right: a mean that is called a peak, reads and
//! writes that contradict their ratio, and a size that differs from the one just assumed.
//!
//! A `Side` is one side of an `=`, and a `Stated` is a quantity in a sentence.

use super::prose::ASSUMPTION_WORDS;
use super::side::Side;
use super::stated::{Stated, figure, has_any, is_among, words};
use super::{Claim, MOST_NOTE_BYTES, wording};
use crate::dim::{Base, Dim};
use crate::line::without_remark;
use crate::published::is_rounded;
use crate::sheet::Line;

const HOUR: f64 = 3600.0;
const DAY: f64 = 24.0 * HOUR;

/// Finds a daily total that is spread over 24 hours and called the peak, as in
/// `… × 6 h = 36M/day = 417/s peak`.
pub fn mean_called_peak(line: &str, sides: &[Side]) -> Option<String> {
    let [.., daily, rate] = sides else { return None };
    let is_called_peak =
        rate.text.ends_with("peak") && line.to_ascii_lowercase().matches("peak").count() == 1;
    let is_mean = daily.is_amount && is_rounded(daily.without_time / DAY / rate.value);
    if !is_called_peak || !is_mean {
        return None;
    }
    // If the calculation has a number of active hours, also give the rate within those.
    let durations =
        sides[0].literals.iter().filter(|literal| literal.unit.dim == Dim::of(Base::Time));
    let mut times = durations.map(|literal| literal.at(0.5));
    let mut doubt = format!("{} is the mean over 24 hours, not the peak", rate.scaled(1.0));
    if let Some(active) = times.find(|time| (HOUR..DAY).contains(time)) {
        let busy = rate.scaled(daily.without_time / active / rate.value);
        doubt +=
            &format!(": within the {} it is {busy}", crate::count(active, &Dim::of(Base::Time)));
    }
    Some(doubt)
}

/// The reads for each write, if the words have one ratio such as `4:1 read:write` or
/// `write-to-read ratio of 1:4`.
fn reads_per_write(words: &[&str]) -> Option<f64> {
    let words: Vec<_> =
        words.iter().copied().filter(|word| !is_among(word, "- ( ) ~ = ratio of is")).collect();
    let ratios = words.windows(3).enumerate().filter_map(|(at, window)| match *window {
        [first, ":", second] => Some((at, figure(first)? / figure(second)?)),
        _ => None,
    });
    let (at, ratio) = only(ratios)?;

    // The words near the ratio say which of its numbers is the reads.
    let is_pair = |read, write| is_among(read, "read reads r") && is_among(write, "write writes w");
    let nearby = &words[at.saturating_sub(4)..words.len().min(at + 6)];
    nearby.windows(3).find_map(|window| match *window {
        [first, ":" | "/" | "to", second] if is_pair(first, second) => Some(ratio),
        [first, ":" | "/" | "to", second] if is_pair(second, first) => Some(1.0 / ratio),
        _ => None,
    })
}

/// The item, if there is exactly one.
fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    if items.next().is_some() { None } else { Some(first) }
}

/// The rate of reads or writes, unless there are different ones, or a peak or a cache may explain a
/// difference.
fn rate<'a>(all: &'a [Stated], noun: &str) -> Option<&'a Stated<'a>> {
    let dim = Dim::of(Base::Thing(noun.into())).over(&Dim::of(Base::Time));
    let mut rates = all.iter().filter(|stated| stated.unit.dim == dim);
    let last = rates.next_back()?;
    let is_range = last.spread != 1.0;
    if is_range || has_any(last.sentence, ASSUMPTION_WORDS) {
        return None;
    }
    rates.all(|rate| is_rounded(rate.value() / last.value())).then_some(last)
}

/// Compares the reads and writes in the clauses of a line with their ratio.
pub fn check_ratio(clauses: &[&str], claim: &mut Option<Claim>) {
    let words: Vec<_> = clauses
        .iter()
        .filter(|clause| clause.len() <= MOST_NOTE_BYTES)
        .map(|clause| words(without_remark(clause)))
        .collect();
    let Some(ratio) = reads_per_write(&words.concat()).filter(|ratio| ratio.is_normal()) else {
        return;
    };
    let all: Vec<_> = words.iter().flat_map(|clause| Stated::all_in(0, clause)).collect();
    let (Some(reads), Some(writes)) = (rate(&all, "read"), rate(&all, "write")) else { return };
    let claim = claim.get_or_insert(Claim { is_unchecked: true, ..Claim::default() });
    let times = writes.value() * ratio / reads.value();
    let working = format!("{} × {} reads/write", writes.as_said(), crate::number::words(ratio));
    if is_rounded(times) {
        claim.append_result(&format!("{}, from {working}", reads.scaled(times)));
    } else if claim.doubts.is_empty() {
        claim.doubts.push(format!("{working} is {}, not {}", reads.scaled(times), reads.as_said()));
    }
}

/// Finds a product of a count and a size that takes the count from the sentence above it, but uses
/// a different size than that sentence.
pub fn changed_size(above: &[Line], sides: &[Side]) -> Option<String> {
    let [product, claim, ..] = sides else { return None };
    let [a, b] = product.literals.as_slice() else { return None };
    let (size, count) =
        [(a, b), (b, a)].into_iter().find(|(size, _)| size.unit.dim == Dim::of(Base::Data))?;
    let sentence = above.iter().rfind(|line| !line.parts.is_blank())?;
    if sentence.outcome.is_some()
        || sentence.text.len() > MOST_NOTE_BYTES
        || !product.text.contains(['*', '×', 'x'])
    {
        return None;
    }
    let amounts: Vec<_> = wording::amounts(&sentence.text)
        .into_iter()
        .filter_map(|text| Side::read(text, None))
        .collect();
    let assumed = only(amounts.iter().filter(|amount| amount.unit() == Some(&size.unit)))?;
    let times = assumed.value / size.at(0.5);
    let mentions = |number: f64| amounts.iter().any(|amount| amount.without_units == number);
    // The sentence may explain the difference by a factor, such as 3 replicas.
    if is_rounded(times) || !mentions(count.low) || mentions(1.0 / times) {
        return None;
    }

    let used = assumed.scaled(1.0 / times);
    let right = claim.scaled(product.ratio_to(claim) * times);
    Some(format!("this uses {used}, but the text above says {}: that gives {right}", assumed.text))
}
