//! Homework and answer keys as each release has written them.
//!
//! A sample has five paragraphs: the link to a homework, a student's hand-in, that release's marks
//! for it as CSV, the link to an exam, and its key. The key has the exam's code, and then the link
//! and the answer of each question on the first sheet.

use super::*;

const SAMPLES: [&str; 4] = [
    include_str!("../../../tests/samples/exam-1.1.0.txt"),
    include_str!("../../../tests/samples/exam-1.2.0.txt"),
    include_str!("../../../tests/samples/exam-1.3.0.txt"),
    include_str!("../../../tests/samples/exam-1.4.0.txt"),
];

fn paragraphs(sample: &str) -> [&str; 5] {
    sample.trim_end().split("\n\n").collect::<Vec<_>>().try_into().unwrap()
}

fn exam_at(fragment: &str) -> Exam {
    let slugs = crate::explainers::REGISTRY.iter().map(|entry| entry.meta.slug);
    let ours: Vec<_> = slugs.flat_map(|slug| practice::library::of(slug).unwrap()).collect();
    Exam::read(&link::parse(fragment).0, &ours).unwrap()
}

#[test]
fn homework_of_every_release_keeps_its_questions_and_its_marks() {
    for [fragment, hand_in, released_csv, ..] in SAMPLES.map(paragraphs) {
        let exam = exam_at(fragment);
        let hand_in = HandIn::read(hand_in).unwrap();
        assert_eq!(exam.homework(), hand_in.homework);

        // The name, the score and the number of marked questions come before the marks.
        let columns = 3 + exam.exercises.len();
        let marks_in = |csv: &str| -> Vec<String> {
            csv.lines().nth(1).unwrap().split(',').take(columns).map(String::from).collect()
        };
        let csv = table::csv(&exam, &[row(&exam, &hand_in)], &[], Dialect::Comma);
        assert_eq!(marks_in(&csv), marks_in(released_csv), "{fragment}");
    }
}

#[test]
fn an_exam_of_every_release_keeps_its_key() {
    for [.., fragment, key] in SAMPLES.map(paragraphs) {
        let exam = exam_at(fragment);
        let (heading, answers) = key.split_once('\n').unwrap();
        assert!(heading.ends_with(&exam.code_of_variants()), "{heading}");
        assert_eq!(answers.lines().count(), exam.exercises.len());

        for (line, exercise) in answers.lines().zip(&exam.exercises) {
            let (variant_link, answer) = line.split_once(' ').unwrap();
            let seed = Deck::new(&exam, Medium::Paper, exercise).deal();
            assert_eq!(link::write(&url::of_variant(exercise, seed)), variant_link);

            let variant = runnable(exercise).variant(seed).unwrap();
            let html = paper::key_answer(exercise, seed, &variant).written();
            assert!(html.contains(&format!(">{answer}</a>")), "{line}: {html}");
        }
    }
}
