//! A variable that no line uses is marked as “not used”, but a calculated result is not.

use super::world;
use explainer::Note;
use latency::{REGISTRATION, sheet};
use testkit::steps::{open, steps};

fn is_marked(note: &Note) -> bool {
    note.reading.starts_with("not used")
}

fn marked_lines(text: &str) -> Vec<&str> {
    let notes = sheet::page(&world(text)).notes;
    text.lines().zip(notes).filter(|(_, note)| is_marked(note)).map(|(line, _)| line).collect()
}

#[test]
fn an_unused_number_says_so_under_any_name() {
    for name in [
        "miss ratio",
        "hit rate",
        "miss_ratio",
        "**Miss Ratio**",
        "- retry rate",
        "remaining",
        "zebra",
    ] {
        for amount in ["10%", "2 MB", "500/s", "1 - share", "share * 2"] {
            let line = format!("{name} = {amount}");
            let text = format!("share = 90%\ncache = 2 ms\n{line}\nshare * 40 ms");
            assert_eq!(marked_lines(&text), [&line], "{text}");
            assert!(sheet::page(&world(&text)).notes[2].doubt.is_some(), "{text}");
        }
    }
}

#[test]
fn a_used_number_or_a_result_is_not_marked() {
    for text in [
        "cache = 2 ms\n\
         db = 40 ms\n\
         hit rate = 95%\n\
         miss ratio = 1 - hit rate\n\
         cache + miss ratio * db",
        "rate = 500/s\nwait = 20 ms\nconcurrency = rate * wait\nthreads = concurrency * 2",
        "rate = 500/s\ndb 20 ms\nconcurrency = rate * 20 ms",
        "budget 100 ms\ndb 40 ms\nleft = budget - total",
        "size = 2 MB\ncopies = 3\nstored = size * copies",
    ] {
        assert_eq!(marked_lines(text), [""; 0], "{text}");
    }
}

#[test]
fn a_number_beside_a_load_test_says_that_it_is_not_used() {
    let text = "Latency Distribution\n50% 10ms\n99% 60ms\n# 2 runs\nmiss ratio = 10%\ndb 5 ms";
    assert_eq!(marked_lines(text), ["miss ratio = 10%", "db 5 ms"]);
}

#[test]
fn no_lesson_question_or_exercise_has_an_unused_number() {
    let lessons = steps(&REGISTRATION).map(|at| at.ended().annotated_text());
    let questions =
        include_str!("../../questions.md").lines().filter_map(|line| line.strip_prefix("- Run: `"));
    let exercises =
        include_str!("../exercises.txt").lines().filter_map(|line| line.split("#/latency?").nth(1));
    let others = questions
        .chain(exercises)
        .map(|query| open(&REGISTRATION, query.trim_end_matches('`')).0.annotated_text());
    for page in lessons.chain(others) {
        assert!(!page.notes.iter().any(is_marked), "{}", page.text);
    }
}
