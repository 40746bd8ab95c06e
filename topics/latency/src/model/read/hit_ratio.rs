//! The end of a line such as `cache 1 ms, hit 90%, else:`.

use super::problem::Problem;
use quantity::{Number, Separators};

/// Splits the hit ratio off a line. Returns the text before it, and the ratio from 0 to 1 if there
/// is one. `is_head` says whether the line ended with a colon.
pub fn split_hit_ratio(text: &str, is_head: bool) -> Result<(&str, Option<f64>), Problem> {
    let fail = |end: &str, why: &str| Err(Problem::new(&(text.len() - end.len()..text.len()), why));
    if let Some((_, after)) =
        text.split_once("else: ").filter(|(before, _)| hit_ratio(before).is_some())
    {
        return fail(
            after,
            "write nothing after “else:”, and put the steps of a miss on the next lines, indented",
        );
    }

    let Some((before, ratio, percent)) = hit_ratio(text) else { return Ok((text, None)) };
    match percent.filter(|percent| (0.0..=100.0).contains(percent)) {
        Some(percent) if is_head => Ok((before, Some(percent / 100.0))),
        Some(_) => fail(
            ratio,
            "the steps of a miss are missing: end the line with “else:”, and indent them under it",
        ),
        None => fail(ratio, "the hit ratio must be from 0 to 100%, such as “hit 90%”"),
    }
}

/// Finds `hit 90%`, `90% hit` and the like at the end of a step, with “else” or without it. Returns
/// the text before it, the text of the ratio, and the percentage if the ratio is a number.
fn hit_ratio(text: &str) -> Option<(&str, &str, Option<f64>)> {
    // Strip “else”, “on a miss” and the like.
    let mut end = text.trim_end();
    while let Some(less) =
        ["else", "miss", "on a", "on", ","].into_iter().find_map(|word| end.strip_suffix(word))
    {
        end = less.trim_end();
    }

    // The word “hit” may follow the percentage, or come before it.
    let words = ["hit ratio of", "hit rate of", "hit ratio", "hit rate", "hits", "hit"];
    let length_without_hit =
        |text: &'_ str| words.into_iter().find_map(|word| text.strip_suffix(word)).map(str::len);
    let hit_after = length_without_hit(end);
    let number = end.get(..hit_after.unwrap_or(end.len()))?.trim_end();
    let Some(digits) = number.strip_suffix('%').map(str::trim_end) else {
        // Without a percentage, as in “hit often”, the ratio's text is returned with no number.
        let at = text.rfind(", hit ")?;
        return Some((text.get(..at)?, text.get(at + 6..)?, None));
    };

    // `from` is where the digits begin.
    let from = digits.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.').len();
    let before = digits.get(..from)?.trim_end();
    let hit_before = length_without_hit(before);
    if hit_after.is_none() && hit_before.is_none() {
        return None;
    }
    let before = before.get(..hit_before.unwrap_or(before.len()))?.trim_end_matches([' ', ',']);
    Some((
        before,
        text.get(from..)?,
        Number::parse(digits.get(from..)?, Separators::Plain).ok().map(|number| number.value),
    ))
}
