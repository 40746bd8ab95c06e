//! The students' copy of a teacher's own lesson, which has no speaker's notes.

use link::{Link, packed};
use std::ops::Range;
use teaching::lesson::lines::{Line, Lines, lines_of, mark_code};
use teaching::lesson::{is_wrapped, own, properties};

/// The lesson's Markdown without its notes, or `None` if it has none. All other lines stay as they
/// were written, so this also works for a lesson with a mistake, and the copy is never too long.
pub fn removed_from(text: &str) -> Option<String> {
    let mut lines = lines_of(text);
    // An unclosed code fence is reported by the page that opens the lesson, and not here.
    let _ = mark_code(&mut lines);
    let notes = line_numbers_of_notes(Lines(&lines));
    if notes.is_empty() {
        return None;
    }
    let is_note = |number| notes.iter().any(|note| note.contains(&number));
    let kept: Vec<_> =
        lines.iter().filter(|line| !is_note(line.number)).map(|line| line.whole).collect();
    Some(kept.join("\n"))
}

/// The same link, with the students' copy of the lesson that it holds.
pub fn link_for_students(mut link: Link) -> Link {
    for (_, in_link) in link.parts.iter_mut().filter(|(key, _)| key == own::KEY) {
        if let Some(copy) = packed::unpack(in_link).ok().and_then(|text| removed_from(&text)) {
            *in_link = packed::pack(&copy);
        }
    }
    link
}

/// The lines of each `- Notes: …` item. Such items are in the list of properties under a step's
/// title, and may wrap over several lines.
fn line_numbers_of_notes(mut rest: Lines) -> Vec<Range<usize>> {
    let mut notes = Vec::new();
    while let Some(line) = rest.any() {
        if line.is_code || !line.text.starts_with("##") {
            continue;
        }
        // A text slide may begin with a list of its own, so an empty line ends the one under its
        // title.
        let mut has_run = true;
        while (has_run || !rest.is_at_empty_line())
            && let Some((first, item)) = rest.take(Line::item)
        {
            let (name, value) = item.split_once(':').unwrap_or((item, ""));
            let name = name.trim().to_ascii_lowercase();
            if name == "run" && value.trim().eq_ignore_ascii_case("none") {
                has_run = false;
            }
            // Skip the lines that continue this item.
            rest.continued("", |next| properties::may_wrap(&name) && is_wrapped(next));
            if name == "notes" {
                notes.push(first.number..rest.0.first().map_or(usize::MAX, |next| next.number));
            }
        }
    }
    notes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learning::{LessonRef, course};

    const LESSON: &str = include_str!("../../tests/samples/lesson-format-2.md");
    const NOTE: &str = "- Notes: Ask who has seen a 429.\n";

    #[test]
    fn notes_are_removed_however_they_are_written_and_all_else_stays() {
        let copy = LESSON.replace(NOTE, "");
        for note in [NOTE, "* NOTES : Ask.\n", "- Notes: Ask,\n  wait,\nand go on.\n"] {
            for line_end in ["\n", "\r\n", "\r"] {
                let text = LESSON.replace(NOTE, note).replace('\n', line_end);
                let lesson = teaching::lesson::parse(&text, "").unwrap();
                assert!(lesson.steps[0].metadata.notes.starts_with("Ask"));
                assert_eq!(removed_from(&text).as_ref(), Some(&copy), "{note}");
            }
        }
        assert_eq!(
            removed_from(&copy.replace("## not a step", "## not a step\n- Notes: code")),
            None
        );
    }

    #[test]
    fn the_bullets_of_a_text_slide_stay() {
        let slide = "# A\n\n\
                     - Format: 2\n\n\
                     ## Bring\n\n\
                     - Run: none\n\
                     - Notes: Ask.\n\n\
                     - Notes\n\
                     - Notes\\: yours";
        assert_eq!(removed_from(slide), Some(slide.replace("- Notes: Ask.\n", "")));
    }

    #[test]
    fn a_course_has_no_notes_from_a_file_or_a_link() {
        let [plain, packed] =
            [LESSON, &packed::pack(LESSON)].map(|text| link::write(&own::link(text, 0)));
        for target in ["mine.md", &plain, &format!("https://example.org/{packed}")] {
            let text = format!("# A course\n- [Mine]({target}) 5 min");
            let course =
                course::read(&course::with_files(&text, &[("mine.md".into(), LESSON.into())]), &[])
                    .unwrap();
            assert_eq!(
                course.sections[0].items[0].lesson,
                LessonRef::Own(LESSON.replace(NOTE, ""))
            );
        }
    }
}
