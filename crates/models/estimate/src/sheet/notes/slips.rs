//! Mistakes in notes whose arithmetic holds.

use super::prose::STANDS_ALONE;
use super::side::Side;
use super::stated::{Stated, figure, has_any, is_among, words};
use super::{Claim, MOST_NOTE_BYTES, wording};
use crate::dim::{Base, Dim};
use crate::line::without_remark;
use crate::published::is_rounded;
use crate::sheet::Line;

const HOUR: f64 = 3600.0;
const DAY: f64 = 24.0 * HOUR;

/// As in `… × 6 h = 36M/day = 417/s peak`.
pub fn mean_called_peak(line: &str, sides: &[Side]) -> Option<String> {
    let [.., daily, rate] = sides else { return None };
    let is_called_peak =
        rate.text.ends_with("peak") && line.to_ascii_lowercase().matches("peak").count() == 1;
    let is_mean = daily.is_amount && is_rounded(daily.readings[1] / DAY / rate.readings[0]);
    if !is_called_peak || !is_mean {
        return None;
    }
    let mut times = sides[0]
        .literals
        .iter()
        .filter(|it| it.unit.dim == Dim::of(Base::Time))
        .map(|it| it.at(0.5));
    let mut doubt = format!("{} is the mean over 24 hours, not the peak", rate.scaled(1.0));
    if let Some(active) = times.find(|time| (HOUR..DAY).contains(time)) {
        let busy = rate.scaled(daily.readings[1] / active / rate.readings[0]);
        doubt +=
            &format!(": within the {} it is {busy}", crate::count(active, &Dim::of(Base::Time)));
    }
    Some(doubt)
}

/// The reads for each write, if the words have one ratio such as `4:1 read:write` or
/// `write-to-read ratio of 1:4`.
fn reads_per_write(words: &[&str]) -> Option<f64> {
    let words: Vec<_> =
        words.iter().copied().filter(|it| !is_among(it, "- ( ) ~ = ratio of is")).collect();
    let mut ratios = words
        .windows(3)
        .enumerate()
        .filter(|(_, it)| it[1] == ":")
        .filter_map(|(at, it)| Some((at, figure(it[0])? / figure(it[2])?)));
    let (at, ratio) = ratios.next().filter(|_| ratios.next().is_none())?;
    let is_pair = |read, write| is_among(read, "read reads r") && is_among(write, "write writes w");
    words[at.saturating_sub(4)..words.len().min(at + 6)].windows(3).find_map(|it| match *it {
        [first, ":" | "/" | "to", second] if is_pair(first, second) => Some(ratio),
        [first, ":" | "/" | "to", second] if is_pair(second, first) => Some(1.0 / ratio),
        _ => None,
    })
}

/// The rate of reads or writes, unless there are different ones, or a peak or a cache may explain a
/// difference.
fn rate<'a>(all: &'a [Stated], noun: &str) -> Option<&'a Stated<'a>> {
    let dim = Dim::of(Base::Thing(noun.into())).over(&Dim::of(Base::Time));
    let mut rates = all.iter().filter(|it| it.unit.dim == dim);
    let last =
        rates.next_back().filter(|it| it.spread == 1.0 && !has_any(it.sentence, STANDS_ALONE))?;
    rates.all(|it| is_rounded(it.value() / last.value())).then_some(last)
}

/// Compares the reads and writes in the clauses of a line with their ratio.
pub fn check_ratio(clauses: &[&str], claim: &mut Option<Claim>) {
    let words: Vec<_> = clauses
        .iter()
        .filter(|it| it.len() <= MOST_NOTE_BYTES)
        .map(|it| words(without_remark(it)))
        .collect();
    let Some(ratio) = reads_per_write(&words.concat()).filter(|it| it.is_normal()) else { return };
    let all: Vec<_> = words.iter().flat_map(|it| Stated::all_in(0, it)).collect();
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

/// A product takes its count from the sentence above it, but not its size.
pub fn changed_size(above: &[Line], sides: &[Side]) -> Option<String> {
    let [product, claim, ..] = sides else { return None };
    let [a, b] = product.literals.as_slice() else { return None };
    let (size, count) =
        [(a, b), (b, a)].into_iter().find(|it| it.0.unit.dim == Dim::of(Base::Data))?;
    let sentence = above.iter().rfind(|line| !line.parts.is_blank())?;
    if sentence.outcome.is_some()
        || sentence.text.len() > MOST_NOTE_BYTES
        || !product.text.contains(['*', '×', 'x'])
    {
        return None;
    }
    let amounts: Vec<_> = wording::amounts(&sentence.text)
        .into_iter()
        .filter_map(|it| Side::read(it, None))
        .collect();
    let mut sizes = amounts.iter().filter(|it| it.unit() == Some(&size.unit));
    let assumed = sizes.next().filter(|_| sizes.next().is_none())?;
    let times = assumed.readings[0] / size.at(0.5);
    let has = |number: f64| amounts.iter().any(|it| it.readings[2] == number);
    if is_rounded(times) || !has(count.low) || has(1.0 / times) {
        return None;
    }
    let used = assumed.scaled(1.0 / times);
    let right = claim.scaled(product.times(claim) * times);
    Some(format!("this uses {used}, but the text above says {}: that gives {right}", assumed.text))
}
