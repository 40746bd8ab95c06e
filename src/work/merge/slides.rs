//! A three-way merge of a lecture's Markdown: it applies my changes of a base version to theirs.
//!
//! Slides have no ids, so each side's slides are first matched with the base's by their text. If
//! both sides have changed the same lines of a slide, the lecture gets both versions of that slide.

use std::collections::BTreeSet;
use std::ops::Range;

/// `None` if both sides have changed the same lines before the first slide, such as the title.
pub fn merge(base: &str, mine: &str, theirs: &str) -> Option<String> {
    if base == theirs {
        return Some(mine.into());
    }
    let (base_head, base) = split(base);
    let (my_head, mine) = split(mine);
    let (their_head, theirs) = split(theirs);
    // Undoing the first edit empties a lecture, but the other side's slides still need its title.
    let [my_head, their_head] =
        [my_head, their_head].map(|head| if head.is_empty() { base_head } else { head });
    let mut sections = vec![merge_section(base_head, my_head, their_head)?];

    let my_slides = identify(&base, &mine, Identity::AddedByMe);
    let their_slides = identify(&base, &theirs, Identity::AddedByThem);
    for identity in merged_order(&my_slides, &their_slides) {
        let original = match identity {
            Identity::InBase(index) => Some(base[index]),
            Identity::AddedByMe(_) | Identity::AddedByThem(_) => None,
        };
        let my_text = position(&my_slides, identity).map(|index| mine[index]);
        let their_text = position(&their_slides, identity).map(|index| theirs[index]);
        sections.extend(merge_slide(original, my_text, their_text));
    }
    Some(sections.join("\n\n") + "\n")
}

/// The line at which a slide begins in the version `after`, given one of its lines in `before`.
/// Lines count from 1. `None` if the slide has been removed.
pub fn follow(before: &str, line: usize, after: &str) -> Option<usize> {
    let index = first_lines(before).iter().rposition(|first| *first <= line)?;
    let slides = identify(&split(before).1, &split(after).1, Identity::AddedByThem);
    first_lines(after).get(position(&slides, Identity::InBase(index))?).copied()
}

/// The number of the first line of each slide that `split` finds.
fn first_lines(markdown: &str) -> Vec<usize> {
    let lines = markdown.split('\n').zip(1..).skip(1);
    lines.filter(|(line, _)| line.starts_with("##")).map(|(_, number)| number).collect()
}

/// The text before the first slide, and the text of each slide.
fn split(markdown: &str) -> (&str, Vec<&str>) {
    let mut sections = Vec::new();
    let mut start = 0;
    for (end, _) in markdown.match_indices("\n##") {
        sections.push(markdown[start..end].trim());
        start = end;
    }
    sections.push(markdown[start..].trim());
    (sections.remove(0), sections)
}

/// Tells which slide of one version is which of another. The number is an index of a slide.
#[derive(Clone, Copy, PartialEq)]
enum Identity {
    InBase(usize),
    AddedByMe(usize),
    AddedByThem(usize),
}

fn position(slides: &[Identity], wanted: Identity) -> Option<usize> {
    slides.iter().position(|slide| *slide == wanted)
}

/// The identity of each slide of one side. Pairs are matched from the most similar to the least.
fn identify(base: &[&str], side: &[&str], added: fn(usize) -> Identity) -> Vec<Identity> {
    let mut pairs = BTreeSet::new();
    for (in_base, original) in base.iter().enumerate() {
        for (in_side, slide) in side.iter().enumerate() {
            pairs.insert((
                difference(original, slide),
                in_base.abs_diff(in_side),
                in_base,
                in_side,
            ));
        }
    }

    let mut identities: Vec<_> = (0..side.len()).map(added).collect();
    for (_, _, in_base, in_side) in pairs {
        let original = Identity::InBase(in_base);
        if identities[in_side] == added(in_side) && !identities.contains(&original) {
            identities[in_side] = original;
        }
    }
    identities
}

/// How many bytes of `original` are in lines that `slide` lacks, and the other way round.
fn difference(original: &str, slide: &str) -> usize {
    let lacking = |from: &str, other: &str| -> usize {
        from.lines().filter(|line| other.lines().all(|known| known != *line)).map(str::len).sum()
    };
    if original == slide { 0 } else { 1 + lacking(original, slide) + lacking(slide, original) }
}

/// The slides of both sides: in their order, unless I have moved a slide. One that only the other
/// side has stays behind its predecessor there.
fn merged_order(mine: &[Identity], theirs: &[Identity]) -> Vec<Identity> {
    let in_base = mine.iter().filter_map(|slide| match slide {
        Identity::InBase(index) => Some(index),
        Identity::AddedByMe(_) | Identity::AddedByThem(_) => None,
    });
    let (leading, other) = if in_base.is_sorted() { (theirs, mine) } else { (mine, theirs) };

    let mut order = leading.to_vec();
    let mut next = 0;
    for &slide in other {
        match position(&order, slide) {
            Some(index) => next = index,
            None => order.insert(next, slide),
        }
        next += 1;
    }
    order
}

/// No slide, one, or both versions. An argument is `None` if that version lacks the slide.
fn merge_slide(original: Option<&str>, mine: Option<&str>, theirs: Option<&str>) -> Vec<String> {
    if let (Some(original), Some(mine), Some(theirs)) = (original, mine, theirs) {
        return match merge_section(original, mine, theirs) {
            Some(merged) => vec![merged],
            None => vec![mine.into(), theirs.into()],
        };
    }
    // One side has added the slide or removed it. A removed one stays if the other has changed it.
    let remaining = mine.or(theirs);
    if remaining == original { Vec::new() } else { remaining.into_iter().map(Into::into).collect() }
}

/// Merges a section's heading, its list of properties and its text one by one, so that no property
/// ends up in the text. `None` if the two sides' changes overlap.
fn merge_section(base: &str, mine: &str, theirs: &str) -> Option<String> {
    let [base, mine, theirs] = [base, mine, theirs].map(|section| {
        let mut blocks = section.splitn(3, "\n\n");
        [(); 3].map(|()| blocks.next().unwrap_or_default())
    });
    let merged = (0..3).map(|block| merge_lines(base[block], mine[block], theirs[block]));
    Some(merged.collect::<Option<Vec<_>>>()?.join("\n\n").trim_end().into())
}

/// Lines of the base that one side has replaced.
struct Replacement<'a> {
    range: Range<usize>,
    lines: Vec<&'a str>,
}

impl<'a> Replacement<'a> {
    /// Reaches from the first changed line to the last.
    fn between(base: &[&str], side: &'a str) -> Replacement<'a> {
        let lines: Vec<_> = side.lines().collect();
        let same_start = base.iter().zip(&lines).take_while(|(old, new)| old == new).count();
        let from_the_end = base[same_start..].iter().rev().zip(lines[same_start..].iter().rev());
        let same_end = from_the_end.take_while(|(old, new)| old == new).count();
        Replacement {
            range: same_start..base.len() - same_end,
            lines: lines[same_start..lines.len() - same_end].to_vec(),
        }
    }
}

/// `None` if the two sides' changes overlap.
fn merge_lines(base: &str, mine: &str, theirs: &str) -> Option<String> {
    if mine == base || mine == theirs {
        return Some(theirs.into());
    }
    if theirs == base {
        return Some(mine.into());
    }
    let mut lines: Vec<_> = base.lines().collect();
    let mine = Replacement::between(&lines, mine);
    let theirs = Replacement::between(&lines, theirs);
    let (first, second) =
        if mine.range.end <= theirs.range.start { (mine, theirs) } else { (theirs, mine) };
    if first.range.end > second.range.start || first.range == second.range {
        return None;
    }
    // The later one goes first, so that the other's range stays valid.
    lines.splice(second.range, second.lines);
    lines.splice(first.range, first.lines);
    Some(lines.join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A lecture whose slides are separated by spaces, and their lines by slashes.
    fn lecture(slides: &str) -> String {
        let slides = slides.split(' ').map(|slide| format!("\n## {}\n", slide.replace('/', "\n")));
        format!("# Week 1\n{}", slides.collect::<String>())
    }

    #[test]
    fn changes_of_both_sides_are_applied() {
        for (mine, theirs, merged) in [
            ("A/a X/b C/c", "A/a B/b C/y", "A/a X/b C/y"),
            ("A/a X/b C/c", "A/a B/y C/c", "A/a X/y C/c"),
            ("C/c A/a B/b", "A/a B/b C/y D/d", "C/y D/d A/a B/b"),
            ("A/a C/c", "B/b A/a C/c", "A/a C/c"),
            ("A/a B/b C/c X/x", "A/a B/b C/c Y/y", "A/a B/b C/c X/x Y/y"),
            // A removal loses against an edit, and two edits of one line are both kept.
            ("A/a C/c", "A/a B/y C/c", "A/a B/y C/c"),
            ("A/a B/x C/c", "A/a B/y C/c", "A/a B/x B/y C/c"),
        ] {
            let result = merge(&lecture("A/a B/b C/c"), &lecture(mine), &lecture(theirs));
            assert_eq!(result, Some(lecture(merged)), "{mine} and {theirs}");
        }
    }

    #[test]
    fn two_new_titles_cannot_be_merged() {
        assert_eq!(merge("# A\n", "# B\n", "# C\n"), None);
    }
}
