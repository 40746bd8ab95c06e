//! Converts the two lines with which lesson files up to 1.4 overrode their own order. Teachers may
//! have stored copies of such files.
//!
//! `- Follows: 2` showed a step after the file's second one, or first for 0. `- Retired: yes` hid a
//! step; it now comes last, so that nothing of the file is lost.

use crate::lesson::lines::{self, Line, Lines};

/// The lines without those two, and with the sections in reading order.
pub fn upgraded<'a>(lines: &'a [Line<'a>]) -> Vec<Line<'a>> {
    let mut sections = lines::sections(lines).map(|Lines(section)| section);
    let mut converted = sections.next().unwrap_or_default().to_vec();

    let mut order: Vec<Section> = Vec::new();
    for (lines, number) in sections.zip(1..) {
        let section = Section::read(lines, number);
        let place = match section.follows {
            Some(0) => Some(0),
            Some(earlier) => order.iter().position(|it| it.number == earlier).map(|it| it + 1),
            None => None,
        };
        order.insert(place.unwrap_or(order.len()), section);
    }

    for is_hidden in [false, true] {
        let sections = order.iter().filter(|section| section.is_hidden == is_hidden);
        converted.extend(sections.flat_map(|section| &section.lines));
    }
    converted
}

struct Section<'a> {
    /// The position in the file, counted from 1.
    number: usize,
    follows: Option<usize>,
    is_hidden: bool,
    lines: Vec<Line<'a>>,
}

impl<'a> Section<'a> {
    fn read(lines: &[Line<'a>], number: usize) -> Section<'a> {
        let mut section = Section { number, follows: None, is_hidden: false, lines: Vec::new() };
        // The properties are the first list under the title. After it, such lines are text.
        let mut has_list_begun = false;
        let mut has_list_ended = false;
        for line in lines {
            has_list_begun |= line.item().is_some();
            has_list_ended |= has_list_begun && line.text.is_empty();
            if has_list_ended || line.item().is_none() {
                section.lines.push(*line);
            } else if let Some(earlier) = line.after("Follows").and_then(|it| it.parse().ok()) {
                section.follows = Some(earlier);
            } else if line.after("Retired").is_some_and(|it| it.eq_ignore_ascii_case("yes")) {
                section.is_hidden = true;
            } else {
                section.lines.push(*line);
            }
        }
        section
    }
}
