//! Every topic has exercises, a teacher's get clear messages, and a round asks them in a good
//! order.

use moving_parts::explainers::{TOPICS, find};
use moving_parts::front::search;
use moving_parts::learning::LessonRef;
use moving_parts::learning::progress::{DAY, Progress};
use moving_parts::learning::round::{QUESTIONS, Reply, Round, worth_asking};
use practice::laws::{SEEDS, faults};
use practice::{Answer, Exercise, library, url};
use proptest::prelude::*;

const SAMPLE: &str = include_str!("samples/exercise-format-1.md");
const HEADLINES: [&str; 6] = ["hash-ring", "quorum", "kafka", "cache", "latency", "capacity"];

fn ours() -> Vec<Exercise> {
    TOPICS.iter().flat_map(|topic| library::of(topic.entry.meta.slug).unwrap()).collect()
}

#[test]
fn every_topic_ends_in_practice() {
    for slug in TOPICS.iter().map(|topic| topic.entry.meta.slug) {
        let least = if HEADLINES.contains(&slug) { 8 } else { 5 };
        assert!(library::of(slug).unwrap().len() >= least, "{slug} needs {least} exercises");
    }
}

/// The mistakes in an exercise about quorums, as lines such as `7: an exercise has no line …`.
fn messages(text: &str) -> String {
    let found = practice::read(text).map_or_else(
        |fault| vec![fault],
        |exercise| faults(&exercise, find("quorum").unwrap(), SEEDS),
    );
    found.iter().map(|(line, why)| format!("{line}: {why}\n")).collect()
}

#[test]
fn each_fault_of_an_exercise_is_named() {
    assert!(include_str!("../docs/exercises.md").contains(SAMPLE));
    assert_eq!(messages(SAMPLE), "");
    // Each case replaces a piece of the sample, and expects a part of the message.
    for (good, bad, message) in [
        ("Exercise: 1", "Exercise: 2", "3: this exercise was written for a newer"),
        ("- Until", "- Untill", "7: an exercise has no line “Untill”"),
        ("{n - 1}", "{n-1}", "a minus needs spaces"),
        ("4..7", "7..4", "must rise"),
        ("4..7", "4..7\n- Only if: `n > 7`", "none of 1000 draws"),
        ("delay=worst", "delay=dog", "6: with seed 1: in the run, delay=dog"),
        ("overlap holds", "overlapp holds", "no check “overlapp”"),
        ("1..{n}", "1..99", "at most 24 values"),
        ("smallest of", "one of", "answers meet the goal, and one must"),
        ("`n - w + 1`", "`n - w + 2`", "but the model"),
        ("- Field", "- Within: 1\n- Field", "which counts as right"),
        ("2..{n - 1}", "{n - 1}", "hardly varies"),
        ("meets it?", "meets it? Try {n - w + 1}.", "can be read off"),
        ("- Until", "- Before: `nodes={n}&n={n}&w={w}&r={n - w + 1}`\n- Until", "can be read off"),
    ] {
        let found = messages(&SAMPLE.replacen(good, bad, 1));
        assert!(found.contains(message), "{bad}: {found}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]
    #[test]
    fn no_damaged_exercise_panics(
        at in 0..SAMPLE.len(),
        cut in 0..6usize,
        put in "[{}`|/.()0-9e é\n>-]{0,4}",
    ) {
        let text = [&SAMPLE[..at], &put, SAMPLE.get(at + cut..).unwrap_or_default()].concat();
        let exercise = practice::read(&text);
        match exercise.and_then(|exercise| exercise.variant(find("quorum").unwrap(), 1)) {
            Ok(variant) => prop_assert!(variant.accepts(variant.right.answer)),
            Err((line, _)) => prop_assert!((1..=text.lines().count() + 1).contains(&line)),
        }
    }
}

#[test]
fn a_link_carries_our_exercises_and_a_teacher_s() {
    let ours = ours();
    let both = [ours[3].clone(), practice::read(SAMPLE).unwrap()];
    let named = |fragment: &str| url::named(&link::parse(fragment).0, &ours);
    assert_eq!(named(&link::write(&url::with_exercises(url::PRACTICE, &both))).unwrap(), both);
    assert!(named("#/practice?topics=quorum,dog").unwrap_err().contains("“dog”"));
}

#[test]
fn a_round_alternates_and_a_missed_question_returns_once() {
    let mut round = Round::plan(ours(), &Progress::default(), 0, 1);
    assert_eq!(round.turns.len(), QUESTIONS);
    assert!(
        round
            .turns
            .windows(2)
            .all(|pair| pair[0].exercise.is_quick() != pair[1].exercise.is_quick())
    );
    // Miss the second exercise every time, and store the round after each kind of answer.
    let missed = round.turns[1].exercise.clone();
    while let Some(turn) = round.current() {
        let answer = [None, Some(Answer::Number(-2.5)), Some(Answer::Option(1))][round.place % 3];
        round.answer(Reply { answer, is_right: turn.exercise != missed }, 99);
        assert_eq!(Round::read(&round.write(), &ours()).as_ref(), Some(&round));
        round.place += 1;
    }
    let added: Vec<_> =
        round.turns[QUESTIONS..].iter().map(|turn| (&turn.exercise, turn.seed)).collect();
    assert_eq!(added, [(&missed, 99)]);
    assert_eq!(round.first_tries().iter().filter(|(_, is_right)| *is_right).count(), QUESTIONS - 1);
}

#[test]
fn practice_asks_what_is_due_or_has_been_read() {
    let ours = ours();
    let mut progress = Progress::default();
    let last = ours.last().unwrap();
    progress.practised(last.id().unwrap(), true, 0);
    assert!(worth_asking(&ours, &progress, 1).is_empty());
    assert_eq!(worth_asking(&ours, &progress, 30 * DAY), std::slice::from_ref(last));
    assert!(
        Round::plan(ours.clone(), &progress, 30 * DAY, 1).turns[..2]
            .iter()
            .any(|turn| turn.exercise == *last)
    );
    progress.visit(
        LessonRef::Ours { topic: "quorum".into(), slug: "quorum-rule".into() },
        "",
        teaching::StepName(1),
        0,
    );
    let read = worth_asking(&ours, &progress, 1);
    assert!(!read.is_empty() && read.iter().all(|exercise| exercise.topic == "quorum"));
}

#[test]
fn the_search_leads_to_practice() {
    let index = super::search::site_index();
    for (query, address) in [
        ("quiz", "#/practice"),
        ("kafka quiz", "#/practice?topics=kafka"),
        ("flashcards", "#/revise"),
        ("homework", "#/exam"),
    ] {
        assert_eq!(search::search(index, query).hits[0].address(), address, "{query}");
    }
}
