//! Reads a topic's `search.txt`: what readers ask who have the problem and do not know its name.
//! Each line has the step that answers, and the question:
//!
//! ```text
//! spare.3 We have a second server, and the site still went down
//! ```
//!
//! Only their stems reach the browser, in the search index.

use std::io;
use teaching::StepName;
use teaching::lesson::repository;

const FILE: &str = "search.txt";

#[derive(Debug, PartialEq)]
pub struct ReaderQuestion {
    /// The lesson's slug.
    pub lesson: String,
    pub step: StepName,
    pub text: String,
}

pub fn of(topic: &str) -> io::Result<Vec<ReaderQuestion>> {
    let path = format!("topics/{topic}/{FILE}");
    parse(&repository::read(&path)?).map_err(|why| io::Error::other(format!("{path}: {why}")))
}

fn parse(file: &str) -> Result<Vec<ReaderQuestion>, String> {
    let mut questions = Vec::new();
    for (line, number) in file.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty()) {
        let why = || format!("line {number} must be a step and a question, as in “spare.3 Why …?”");
        questions.push(parse_line(line).ok_or_else(why)?);
    }
    Ok(questions)
}

fn parse_line(line: &str) -> Option<ReaderQuestion> {
    let (step_name, text) = line.trim().split_once(char::is_whitespace)?;
    let (lesson, number) = step_name.split_once('.')?;
    let step = StepName::read(number)?;
    Some(ReaderQuestion { lesson: lesson.into(), step, text: text.trim().into() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_has_a_step_and_a_question() {
        let question =
            ReaderQuestion { lesson: "spare".into(), step: StepName(3), text: "Why 2.5?".into() };
        assert_eq!(parse("\r\nspare.3  Why 2.5?\r\n"), Ok(vec![question]));
        for line in ["spare.3", "spare.0 Why?", "spare Why?", "Why is 2.5 slow?"] {
            let why = parse(&format!("spare.1 Why?\n\n{line}")).unwrap_err();
            assert!(why.starts_with("line 3 "), "{line}: {why}");
        }
    }
}
