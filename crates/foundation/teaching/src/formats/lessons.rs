//! Rewrites a lesson's Markdown in the current format. Every line keeps its number, so that the
//! parser's errors point into the author's file.
//!
//! In format 1, a step has its properties, perhaps a question, and one paragraph. The only markup
//! is links and readouts, so `*`, `` ` `` and `|` need escaping.

use crate::lesson::draft::LineError;
use crate::lesson::lines::{self, Line, Lines, Start};
use crate::lesson::{FORMAT, OUT_OF_PLACE, quotation};
use crate::prose::with_links_only;

const USE_FORMAT_2: &str = "write “- Format: 2” under the lesson’s title";

/// A lesson of any version in the current format, except for its line `Format:`.
pub fn upgraded(text: &str) -> Result<String, LineError> {
    let mut lines = lines::lines_of(text);
    let mut file = File(lines.iter().map(|line| line.whole.into()).collect());
    match version_of(&lines)? {
        1 => file.convert_format_1(&lines)?,
        _ => {
            lines::mark_code(&mut lines)?;
            for section in lines::sections(&lines).skip(1) {
                file.remove_scenario(section);
            }
        }
    }
    Ok(file.0.join("\n"))
}

/// The version that the line `Format:` before the first step gives. Without that line, it is 1.
fn version_of(lines: &[Line]) -> Result<u32, LineError> {
    let mut head = lines.iter().take_while(|line| !line.text.starts_with("##"));
    let Some((line, version)) = head.find_map(|line| Some((line, line.after("Format")?))) else {
        return Ok(1);
    };
    match version.parse() {
        Ok(version @ 1..=FORMAT) => Ok(version),
        Ok(0) | Err(_) => line.error("write the version of the format as a number: “Format: 2”"),
        Ok(_) => {
            line.error("this lesson was written for a newer version of Moving Parts; open it there")
        }
    }
}

/// The lines of the converted file.
struct File(Vec<String>);

impl File {
    /// Puts `text` in place of the line `first`, and empties the other lines that were `read`.
    fn replace(&mut self, first: Line, read: &[Line], text: String) {
        for line in read {
            self.0[line.number - 1].clear();
        }
        self.0[first.number - 1] = text;
    }

    /// Up to release 1.4, a step with a run could have the property `Scenario:`. In a slide's text
    /// or a recap, such a line is an item of a list, and stays.
    fn remove_scenario(&mut self, section: Lines) {
        let has_run = section.0.iter().any(|line| {
            let run = line.item().and(line.after("Run"));
            run.is_some_and(|run| !run.eq_ignore_ascii_case("none"))
        });
        if !has_run {
            return;
        }
        // The properties end at the first paragraph that does not begin with a bullet.
        let paragraphs = section.0[1..].split(|line| line.text.is_empty());
        let lists =
            paragraphs.take_while(|lines| lines.first().is_none_or(|first| first.item().is_some()));
        for line in lists.flatten() {
            if line.item().is_some() && line.after("Scenario").is_some() {
                self.0[line.number - 1].clear();
            }
        }
    }

    fn convert_format_1(&mut self, lines: &[Line]) -> Result<(), LineError> {
        let mut sections = lines::sections(lines);
        let mut head = sections.next().unwrap_or(Lines(&[]));
        if head.take(|line| line.heading("#")).is_none() {
            // This is no lesson, which the parser will say.
            return Ok(());
        }
        self.convert_head(head)?;
        sections.try_for_each(|step| self.convert_step(step))
    }

    /// Converts the lines between the title and the first step.
    fn convert_head(&mut self, mut lines: Lines) -> Result<(), LineError> {
        while let Some(line) = lines.any() {
            if line.after("Search terms").is_some() {
                let before = lines.0;
                let terms = lines.continued(line.text, |_| true);
                self.replace(line, read_since(before, &lines), terms);
            } else if !line.is_structure() && line.after("Language").is_none() {
                return line.error(
                    "only “Search terms:”, “Author:”, “Language: de”, “Explainer:”, “Format:” and, \
                     in format 2, an opening may follow the lesson’s title; begin a step with “## \
                     Its title”",
                );
            }
        }
        Ok(())
    }

    fn convert_step(&mut self, mut lines: Lines) -> Result<(), LineError> {
        let _title = lines.any();
        while let Some((line, _)) = lines.take(Line::item) {
            if line.after("Run").is_some_and(|run| run.eq_ignore_ascii_case("none")) {
                return line.error(format!("format 1 has no step without a run; {USE_FORMAT_2}"));
            }
        }

        let before = lines.0;
        let question = quotation(&mut lines);
        if let Some((first, prompt)) = &question {
            let escaped = format!("> {}", with_links_only(prompt));
            self.replace(*first, read_since(before, &lines), escaped);
        }
        let has_options = std::iter::from_fn(|| lines.take(Line::numbered_item)).count() > 0;
        let has_answer = lines.take(|line| line.after("Answer")).is_some();
        if (question.is_some() || has_options) && !has_answer {
            // The parser says what this question lacks.
            return Ok(());
        }
        self.convert_explanation(lines)
    }

    fn convert_explanation(&mut self, mut lines: Lines) -> Result<(), LineError> {
        let is_structure = |line: &&Line| {
            line.text.starts_with(['>', '#'])
                || line.item().is_some()
                || line.after("Answer").is_some()
        };
        if let Some(line) = lines.0.iter().find(is_structure) {
            return line.error(OUT_OF_PLACE);
        }

        let Some(first) = lines.any() else { return Ok(()) };
        let before = lines.0;
        let paragraph = lines.continued(&without_first_escape(first.text), |_| true);
        let escaped = lines::escaped(&with_links_only(&paragraph), Start::NoList);
        self.replace(first, read_since(before, &lines), escaped);
        match lines.any() {
            Some(line) => {
                line.error(format!("in format 1, an explanation is one paragraph; {USE_FORMAT_2}"))
            }
            None => Ok(()),
        }
    }
}

/// The lines that a cursor has consumed since it had those in `before` left.
fn read_since<'a>(before: &'a [Line<'a>], now: &Lines) -> &'a [Line<'a>] {
    &before[..before.len() - now.0.len()]
}

/// Removes the backslash before a line's first punctuation mark, which is the only escape that
/// format 1 has.
fn without_first_escape(line: &str) -> String {
    let (before, rest) = lines::split_at_punctuation(line);
    match rest.strip_prefix('\\') {
        Some(escaped) if escaped.starts_with(|letter: char| letter.is_ascii_punctuation()) => {
            format!("{before}{escaped}")
        }
        _ => line.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sample_of_format_1_has_nothing_to_escape() {
        let sample = include_str!("../../../../../tests/samples/lesson-format-1.md");
        assert_eq!(upgraded(sample).unwrap(), sample);
    }

    #[test]
    fn the_texts_of_format_1_stay_literal_and_keep_their_lines() {
        let stored = "# A\nSearch terms: a,\nGoal: b\n\n## B\n- Run: `t=1`\n> 2 * 3\n> * 4?\n\n\
                      1. 24\nAnswer: `n`\n\nHint: a | b\n```\n\n## C\n- Run: `t=2`\n---";
        let today = "# A\nSearch terms: a, Goal: b\n\n\n## B\n- Run: `t=1`\n> 2 \\* 3 \\* 4?\n\n\n\
                     1. 24\nAnswer: `n`\n\nHint\\: a \\| b \\`\\`\\`\n\n\n## C\n- Run: `t=2`\n\\---";
        assert_eq!(upgraded(stored).unwrap(), today);
    }

    #[test]
    fn a_scenario_is_skipped_only_among_the_properties_of_a_run() {
        let stored = "# A\n- Format: 2\n## B\n- Scenario: old\n- Run: `t=1`\n\nText.\n\n\
                      - Scenario: one\n## C\n- Run: none\n\n- Scenario: two";
        assert_eq!(upgraded(stored).unwrap(), stored.replace("- Scenario: old", ""));
    }
}
