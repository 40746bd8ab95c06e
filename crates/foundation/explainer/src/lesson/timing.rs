//! How long a lesson takes in its article.

use super::{Lesson, Outline, Step};
use sim::Micros;

/// An estimate for somebody who reads English as a second language, and thinks about a question.
const WORDS_A_MINUTE: u64 = 140;
const SECONDS_TO_LOOK: u64 = 15;
const SECONDS_TO_ANSWER: u64 = 20;
const SECONDS_TO_SOLVE: u64 = 45;
/// The page plays a longer step faster.
const MOST_SECONDS_PLAYING: u64 = 20;
/// A step's motion waits for a quick reader. A slower one plays it again.
const QUICK_MS_A_WORD: u64 = 180;
const LONGEST_WAIT_MS: u64 = 9_000;

fn words(texts: &[&str]) -> u64 {
    texts.iter().flat_map(|text| text.split_whitespace()).count() as u64
}

fn reading_seconds(texts: &[&str]) -> u64 {
    60 * words(texts) / WORDS_A_MINUTE
}

fn rounded_minutes(seconds: u64) -> u32 {
    ((seconds + 30) / 60).max(1) as u32
}

/// The time for a lesson's opening and the steps that the article shows. `pace` is that of its
/// explainer.
fn chapter_seconds(lesson: &Lesson, pace: Micros) -> u64 {
    let seconds = |(_, step): (usize, &Step)| {
        let playing = step.end().saturating_sub(step.link().at.unwrap_or(0)) / pace;
        let answering = if step.metadata.guess.is_empty() { 0 } else { SECONDS_TO_ANSWER };
        let solving = if step.task.is_some() { SECONDS_TO_SOLVE } else { 0 };
        let reading = reading_seconds(&[step.title, step.lead, step.told_prompt(), step.text]);
        reading + playing.min(MOST_SECONDS_PLAYING) + SECONDS_TO_LOOK + answering + solving
    };
    reading_seconds(&[lesson.opening]) + lesson.told_steps().into_iter().map(seconds).sum::<u64>()
}

pub fn minutes(lesson: &Lesson, pace: Micros) -> u32 {
    rounded_minutes(chapter_seconds(lesson, pace))
}

fn recap_seconds(outline: Outline) -> u64 {
    outline.main.iter().map(|lesson| reading_seconds(&[lesson.recap])).sum()
}

pub fn recap_minutes(outline: Outline) -> u32 {
    rounded_minutes(recap_seconds(outline))
}

/// The time from the top of an article to the end of its recap.
pub fn main_way_seconds(outline: Outline, pace: Micros) -> u64 {
    let chapters = outline.main.iter().chain(outline.in_short);
    chapters.map(|lesson| chapter_seconds(lesson, pace)).sum::<u64>() + recap_seconds(outline)
}

/// The sum of what the contents list, which begin after the first screen.
pub fn main_way_minutes(outline: Outline, pace: Micros) -> u32 {
    outline.main.iter().map(|lesson| minutes(lesson, pace)).sum::<u32>() + recap_minutes(outline)
}

/// How many milliseconds a step stands still, so that the words before its figure can be read.
pub fn wait_ms(step: &Step) -> u32 {
    (QUICK_MS_A_WORD * words(&[step.texts().0, step.prompt()])).min(LONGEST_WAIT_MS) as u32
}
