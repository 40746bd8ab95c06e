//! The file that a student hands in. The browser keeps unfinished homework in the same format:
//!
//! ```text
//! Moving Parts homework, format 1
//! Name: <the student's name>
//! Homework: <the homework's link>
//! Saved: <seconds since 1970>
//! Answer 1: option 2 (question <id>)
//! Check: <a digest of the lines above>
//! ```

use super::name::Name;
use super::{MOST_EXERCISES, TITLE, code_of, heading_of, short_digest};
use link::Link;
use practice::Answer;
use teaching::lesson::draft::LineError;

pub const HEAD: &str = "Moving Parts homework, format ";
const FORMAT: u32 = 1;
const CHECK: &str = "Check: ";
/// Far more than a hand-in has. It limits the work on other files.
const MOST_LINES: usize = 1_000;
pub const ENDING: &str = ".homework.txt";

#[derive(Clone, Debug, Default, PartialEq)]
pub struct HandIn {
    pub name: Name,
    pub homework: Link,
    /// By the student's clock, in seconds since 1970.
    pub saved_s: u64,
    pub replies: Vec<Reply>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Reply {
    /// The `question_id` of the variant that the student saw.
    pub question: String,
    pub answer: Option<Answer>,
}

/// Whether a file is meant as a hand-in, even if it is damaged.
pub fn is_hand_in(file_name: &str, text: &str) -> bool {
    let mut words = text.split_whitespace();
    file_name.ends_with(ENDING) || HEAD.split_whitespace().all(|word| words.next() == Some(word))
}

impl HandIn {
    pub fn code(&self) -> String {
        code_of(&self.homework)
    }

    /// Such as “Quorums: Ada”.
    pub fn title(&self) -> String {
        let given = self.homework.parts.iter().find(|(key, _)| key == TITLE);
        let homework = heading_of(given.map_or("", |(_, title)| title));
        format!("{homework}: {}", self.name.as_str())
    }

    pub fn answered(&self) -> usize {
        self.replies.iter().filter(|reply| reply.answer.is_some()).count()
    }

    pub fn write(&self) -> String {
        let mut lines = vec![
            format!("{HEAD}{FORMAT}"),
            format!("Name: {}", self.name.as_str()),
            format!("Homework: {}", link::write(&self.homework)),
            format!("Saved: {}", self.saved_s),
        ];

        for (reply, number) in self.replies.iter().zip(1..) {
            lines.push(format!("Answer {number}: {}", reply.write()));
        }

        let text = lines.join("\n");
        format!("{text}\n{CHECK}{}\n", short_digest(&text))
    }

    pub fn read(text: &str) -> Result<HandIn, LineError> {
        let lines = checked_lines(text)?;
        // The format, the name, the homework and the time come before the answers.
        const FIRST_ANSWER: usize = 4;
        let reply = |index: usize| {
            let number = index - FIRST_ANSWER + 1;
            field(&lines, index, &format!("Answer {number}"), Reply::read)
        };
        Ok(HandIn {
            name: field(&lines, 1, "Name", |name| Name::read(name).ok())?,
            homework: field(&lines, 2, "Homework", read_link)?,
            saved_s: field(&lines, 3, "Saved", |seconds| seconds.parse().ok())?,
            replies: (FIRST_ANSWER..lines.len()).map(reply).collect::<Result<_, _>>()?,
        })
    }
}

/// A line's number and its text.
type Line = (usize, String);

/// The lines that the checksum covers. Line ends, empty lines and spaces may change on the way to
/// the teacher.
fn checked_lines(text: &str) -> Result<Vec<Line>, LineError> {
    let text = text.replace("\r\n", "\n");
    let tidy =
        text.split(['\n', '\r']).map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "));
    let mut lines: Vec<_> =
        (1..).zip(tidy).filter(|(_, line)| !line.is_empty()).take(MOST_LINES).collect();
    let (first, head) = lines.first().ok_or((1, "the file is empty".into()))?;
    match head.strip_prefix(HEAD).and_then(|format| format.parse::<u32>().ok()) {
        Some(FORMAT) => {}
        Some(newer) if newer > FORMAT => {
            return Err((*first, format!("format {newer} needs a newer page than this")));
        }
        _ => return Err((*first, "this is not a file that the homework page has saved".into())),
    }
    let (last, end) = lines.pop().unwrap_or_default();
    let check = end
        .strip_prefix(CHECK)
        .ok_or((last, "the file is cut off, or has text after its end".into()))?;
    let covered: Vec<_> = lines.iter().map(|(_, line)| line.as_str()).collect();
    if check != short_digest(&covered.join("\n")) {
        return Err((last, "the file was changed or damaged after it was saved".into()));
    }
    Ok(lines)
}

/// Reads the value of the line `key: value` at an index.
fn field<T>(
    lines: &[Line],
    index: usize,
    key: &str,
    read: fn(&str) -> Option<T>,
) -> Result<T, LineError> {
    let (number, line) = lines.get(index).or(lines.last()).cloned().unwrap_or_default();
    let value = line.strip_prefix(key).and_then(|rest| rest.strip_prefix(": "));
    value.and_then(read).ok_or_else(|| (number, format!("the line “{key}” is missing or damaged")))
}

fn read_link(fragment: &str) -> Option<Link> {
    let (link, complaints) = link::parse(fragment);
    // Two parts are the title and the seal.
    (complaints.is_empty() && link.parts.len() <= MOST_EXERCISES + 2).then_some(link)
}

impl Reply {
    fn write(&self) -> String {
        let answer = match self.answer {
            None => "none".into(),
            Some(Answer::Number(value)) => value.to_string(),
            Some(Answer::Option(index)) => format!("option {}", index + 1),
        };
        format!("{answer} (question {})", self.question)
    }

    fn read(text: &str) -> Option<Reply> {
        let (answer, question) = text.strip_suffix(')')?.split_once(" (question ")?;
        let answer = match answer.strip_prefix("option ") {
            Some(number) => Some(Answer::Option(number.parse::<usize>().ok()?.checked_sub(1)?)),
            None if answer == "none" => None,
            None => {
                Some(Answer::Number(answer.parse().ok().filter(|value: &f64| value.is_finite())?))
            }
        };
        Some(Reply { question: question.into(), answer })
    }
}
