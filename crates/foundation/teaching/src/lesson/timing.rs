//! Estimates how long a reader needs for a lesson, as a chapter of its topic's article.
//!
//! `pace` is always the topic's `Meta::pace`: the simulated time in one second of playback.

use super::{Lesson, Outline, Step};
use sim::Micros;

/// An estimate for somebody who reads English as a second language, and thinks about a question.
const WORDS_A_MINUTE: u64 = 140;
const SECONDS_TO_LOOK: u64 = 15;
const SECONDS_TO_ANSWER: u64 = 20;
const SECONDS_TO_SOLVE: u64 = 45;
/// The page plays a longer step faster.
const MOST_SECONDS_PLAYING: u64 = 20;
/// A step's animation waits as long as a quick reader needs for its text. A slower one replays it.
const QUICK_MS_A_WORD: u64 = 180;
const LONGEST_WAIT_MS: u64 = 9_000;

fn word_count(texts: &[&str]) -> u64 {
    texts.iter().flat_map(|text| text.split_whitespace()).count() as u64
}

fn reading_seconds(texts: &[&str]) -> u64 {
    60 * word_count(texts) / WORDS_A_MINUTE
}

/// Rounds to the nearest minute, and to at least one.
fn rounded_minutes(seconds: u64) -> u32 {
    ((seconds + 30) / 60).max(1) as u32
}

/// The time to read a step, watch it play, look at its picture, and answer or solve it.
fn step_seconds(step: &Step, pace: Micros) -> u64 {
    let reading = reading_seconds(&[step.title, step.lead, step.article_prompt(), step.text]);
    let start = step.link().at.unwrap_or(0);
    let playing = (step.end().saturating_sub(start) / pace).min(MOST_SECONDS_PLAYING);
    let answering = if step.metadata.guess.is_empty() { 0 } else { SECONDS_TO_ANSWER };
    let solving = if step.task.is_some() { SECONDS_TO_SOLVE } else { 0 };
    reading + playing + SECONDS_TO_LOOK + answering + solving
}

/// The time for a lesson's opening and the steps that the article shows.
fn chapter_seconds(lesson: &Lesson, pace: Micros) -> u64 {
    let steps: u64 = lesson.article_steps().iter().map(|step| step_seconds(step, pace)).sum();
    reading_seconds(&[lesson.opening]) + steps
}

pub fn minutes(lesson: &Lesson, pace: Micros) -> u32 {
    rounded_minutes(chapter_seconds(lesson, pace))
}

/// The time for the article's recap, which gathers the recaps of its main chapters, or for an
/// essay's advice.
fn recap_seconds(outline: Outline) -> u64 {
    let shown = outline.advice().map_or(outline.main, std::slice::from_ref);
    shown.iter().map(|lesson| reading_seconds(&[lesson.recap])).sum()
}

pub fn recap_minutes(outline: Outline) -> u32 {
    rounded_minutes(recap_seconds(outline))
}

/// The time from the top of an article to the end of its recap.
pub fn main_way_seconds(outline: Outline, pace: Micros) -> u64 {
    let chapters = outline.main.iter().chain(outline.in_short);
    chapters.map(|lesson| chapter_seconds(lesson, pace)).sum::<u64>() + recap_seconds(outline)
}

/// The sum of the times that the article's table of contents lists. It leaves out the first screen.
pub fn main_way_minutes(outline: Outline, pace: Micros) -> u32 {
    outline.main.iter().map(|lesson| minutes(lesson, pace)).sum::<u32>() + recap_minutes(outline)
}

/// How many milliseconds a step waits before it plays, so that the text before its figure can be
/// read.
pub fn wait_ms(step: &Step) -> u32 {
    let (before_figure, _after_figure) = step.texts();
    let reading_ms = QUICK_MS_A_WORD * word_count(&[before_figure, step.prompt()]);
    reading_ms.min(LONGEST_WAIT_MS) as u32
}
