//! Exams from their link to their marks: sheets, hand-ins and the teacher's table.

mod accounts;
mod archives;
mod quizzes;
mod releases;

use super::class::{Class, Submission, homeworks};
use super::hand_in::{HandIn, Reply};
use super::marking::{Mark, Row, Verdict, score};
use super::name::Name;
use super::received::Received;
use super::seeds::{Deck, Medium, of_homework};
use super::*;
use explainer::csv::Dialect;
use practice::Answer;
use std::collections::BTreeSet;

/// Students have handed in such files, so this one never changes.
const SAMPLE: &str = include_str!("../../../tests/samples/hand-in-format-1.txt");

/// A teacher's own multiple-choice exercise, whose texts have characters that need escaping. Its
/// second option is right.
const CHOICE: &str = "# Reads <b>& writes; =1/2
- Exercise: 1
- Draw: `n` 4..7
- Run: `#/quorum?nodes={n}&n={n}&w=1&r={tried}&delay=worst&do=0:write(1,x);35ms:read(2,x)`
- Until: 62ms

> Which R meets a write to 1 of {n} <replicas>?

1. One `1`
   - One replica may have missed it.
2. All `{n}`

- Goal: `overlap holds`

Only all of them do.
";

fn read(fragment: &str) -> Result<Exam, String> {
    Exam::read(&link::parse(fragment).0, &practice::library::of("quorum").unwrap())
}

/// One of our exercises, which asks for a number, and then `CHOICE`.
fn exam() -> Exam {
    let mut exam = read("#/exam?exercise=quorum/smallest-read&seed=7").unwrap();
    exam.exercises.push(practice::read(CHOICE).unwrap());
    Exam { title: "Week  3 & 4: 100% + é#".into(), ..exam }
}

fn runnable(exercise: &Exercise) -> Runnable {
    Runnable {
        exercise: exercise.clone(),
        entry: crate::explainers::find(&exercise.topic).unwrap(),
    }
}

/// The hand-in of a student who gives these answers.
fn answered(exam: &Exam, name: &str, answers: [Option<Answer>; 2]) -> HandIn {
    let name = Name::read(name).unwrap();
    let reply = |(exercise, answer)| {
        let variant = runnable(exercise).variant(of_homework(exam.seed, exercise, &name)).unwrap();
        Reply {
            question: question_id::of(exercise, runnable(exercise).entry.meta, &variant),
            answer,
        }
    };
    let replies = exam.exercises.iter().zip(answers).map(reply).collect();
    HandIn { name, homework: exam.homework(), saved_s: 100, replies }
}

/// Marks a hand-in.
fn row(exam: &Exam, hand_in: &HandIn) -> Row {
    let mark = |(exercise, reply)| Mark::of(exam.seed, &runnable(exercise), &hand_in.name, reply);
    let marks = exam.exercises.iter().zip(&hand_in.replies).map(mark).collect();
    Row {
        submission: Submission {
            file: "file".into(),
            hand_in: hand_in.clone(),
            ..Submission::default()
        },
        marks,
    }
}

#[test]
fn an_exam_comes_back_from_its_address() {
    let exam = Exam { students: 12, secret: Some(Secret(1)), ..exam() };
    assert_eq!(read(&exam.fragment(Page::Key)).as_ref(), Ok(&exam));
    assert_eq!(Exam { title: "Other".into(), students: 1, ..exam.clone() }.code(), exam.code());
    for (parts, why) in
        [("", "cut off"), ("seed=1&students=301", "1 to 300"), ("seed=1&show=keys", "show=keys")]
    {
        assert!(read(&format!("#/exam?{parts}")).unwrap_err().contains(why), "{parts}");
    }
}

#[test]
fn a_name_gives_the_same_numbers_however_it_is_typed() {
    let exam = exam();
    let seed = |name| of_homework(exam.seed, &exam.exercises[0], &Name::read(name).unwrap());
    assert_eq!(seed("Student Größe’s"), seed(" STUDENT\u{a0} GRÖSSE'S\u{200b}"));
    assert_ne!(seed("Student 1"), seed("Student 2"));
    assert!(Name::read(" \u{200b}-").is_err() && Name::read(&"x".repeat(81)).is_err());
}

#[test]
fn sheets_repeat_no_numbers_while_there_are_new_ones() {
    let choice = runnable(&practice::read(CHOICE).unwrap());
    let exam = exam();
    let mut deck = Deck::new(&exam, Medium::Paper, &choice.exercise);
    // The exercise has four variants, for n from 4 to 7.
    for _round in 0..3 {
        let questions: BTreeSet<_> =
            (0..4).map(|_| choice.variant(deck.deal()).unwrap().question).collect();
        assert_eq!(questions.len(), 4);
    }
}

#[test]
fn a_stored_hand_in_keeps_its_marks() {
    let hand_in = HandIn::read(SAMPLE).unwrap();
    let marks = row(&read(&link::write(&hand_in.homework)).unwrap(), &hand_in).marks;
    assert_eq!(
        marks.into_iter().map(|mark| mark.verdict).collect::<Vec<_>>(),
        [Verdict::Right, Verdict::Wrong]
    );
}

#[test]
fn a_teacher_s_own_exercise_is_flagged_if_its_model_has_been_corrected_since() {
    const OWN: &str = "# Repeats\n\
                       - Exercise: 1\n\
                       - Draw: `at` 4..5\n\
                       - Run: `#/kafka?session=6&do={at}s:crash(1)`\n\
                       - Until: 20s\n\n\
                       > How many records does a crash at {at} s repeat?\n\n\
                       - Answer: `again`\n\n\
                       Those since the commit.\n";
    let mut exam = exam();
    exam.exercises[1] = practice::read(OWN).unwrap();
    let mut hand_in = answered(&exam, "Ann", [None, Some(Answer::Number(1_000.0))]);
    assert_eq!(row(&exam, &hand_in).marks[1].doubt, None);

    // Release 1.1 stored only the digest.
    let question = &mut hand_in.replies[1].question;
    question.truncate(question.find(',').unwrap());
    let marks = row(&exam, &hand_in).marks;
    assert_eq!(marks[1].verdict, Verdict::Wrong);
    assert!(
        marks[1].in_words().contains("before a correction of the model"),
        "{}",
        marks[1].in_words()
    );
}

/// The student typed “11.200” for 11,200 keys, on a page that did not ask.
#[test]
fn a_stored_ambiguous_answer_keeps_its_mark_and_is_pointed_out() {
    let hand_in =
        HandIn::read(include_str!("../../../tests/samples/hand-in-format-1-ambiguous.txt"))
            .unwrap();
    let exam = Exam::read(&hand_in.homework, &practice::library::of("hash-ring").unwrap()).unwrap();
    let marks = row(&exam, &hand_in).marks;
    assert_eq!(score(&marks), (0, 2));
    assert!(marks[0].in_words().contains("“11.200” for 11200"), "{}", marks[0].in_words());
    assert_eq!(marks[1].doubt, None);
    assert!(
        table::csv(&exam, &[row(&exam, &hand_in)], &[], Dialect::Comma)
            .contains("“11.200” for 11200")
    );
}

#[test]
fn a_hand_in_is_read_whole_or_refused() {
    let hand_in =
        answered(&exam(), "Student 7", [Some(Answer::Number(-1.0 / 3.0)), Some(Answer::Option(1))]);
    let text = hand_in.write();
    assert_eq!(HandIn::read(&text.replace('\n', " \r\n\r\n")), Ok(hand_in));
    // Cutting the file anywhere, or dropping any one character, must be noticed.
    for (at, letter) in text.trim_end().char_indices() {
        assert!(HandIn::read(&text[..at]).is_err(), "cut at {at}");
        assert!(
            HandIn::read(&[&text[..at], &text[at + letter.len_utf8()..]].concat()).is_err(),
            "without {at}"
        );
    }
    assert!(HandIn::read(&text.replace("format 1", "format 2")).unwrap_err().1.contains("newer"));
}

#[test]
fn bad_files_are_named_and_the_others_count() {
    let exam = exam();
    let blank = |exam: &Exam, name| answered(exam, name, [None; 2]).write();
    let later =
        HandIn { saved_s: 200, ..answered(&exam, "STUDENT 9", [None, Some(Answer::Option(1))]) };
    let files = [
        ("foreign", blank(&Exam { seed: 8, ..exam.clone() }, "Student 1")),
        ("ten", blank(&exam, "Student 10")),
        ("early", blank(&exam, "Student 9")),
        ("later", later.write()),
        ("renamed", blank(&exam, "Student 2").replace("Student 2", "Student 3")),
    ];
    let files = files.map(|(file, text)| Received::new(file, Ok(text.as_bytes())));
    let class = Class::of(&exam, &files);
    let problems = class.uncounted();
    assert_eq!(
        class.counted.iter().map(|counted| &counted.file).collect::<Vec<_>>(),
        ["later", "ten"]
    );
    assert_eq!(
        problems.iter().map(|problem| &problem.file).collect::<Vec<_>>(),
        ["foreign", "renamed", "early"]
    );
    assert_eq!(homeworks(&files).pop(), Some(exam.homework()));
}

#[test]
fn a_question_with_another_run_is_not_marked() {
    let mut exam = exam();
    let hand_in = answered(&exam, "Student 7", [None, Some(Answer::Option(1))]);
    exam.exercises[1] = practice::read(&CHOICE.replace("Which R", "What R")).unwrap();
    assert_eq!(score(&row(&exam, &hand_in).marks), (1, 2));
    exam.exercises[1] = practice::read(&CHOICE.replace("w=1", "w=2")).unwrap();
    let changed = row(&exam, &hand_in);
    assert_eq!((score(&changed.marks), changed.problems().count()), ((0, 1), 1));
    assert!(
        table::csv(&exam, &[changed], &[], Dialect::Comma)
            .contains(",file,Q2. Not marked: the exercise")
    );
}

#[test]
fn the_saved_key_has_the_answers_and_reopens_the_exam() {
    let exam = Exam { title: "</title>".into(), secret: Some(Secret(1)), ..exam() };
    let answer =
        paper::key_answer(&exam.exercises[0], 1, &runnable(&exam.exercises[0]).variant(1).unwrap());
    let file = paper::key_file(
        &exam,
        paper::key(&exam, vec![vec![answer.clone()]]),
        "https://example.org/",
    );
    assert!(
        file.contains(&answer.written()) && file.contains("<base href=\"https://example.org/\">")
    );
    assert_eq!(file.matches("</title>").count(), 1);
    let href = file.split('"').find(|part| part.starts_with("#/exam")).unwrap();
    assert_eq!(read(&href.replace("&amp;", "&")), Ok(exam));
}

#[test]
fn a_question_that_nobody_answered_differs_from_one_that_nobody_got_right() {
    let exam = exam();
    let rows = [Some(Answer::Number(99.0)), None]
        .map(|first| row(&exam, &answered(&exam, "007", [first, None])));
    let html = table::by_question(&exam, &rows).written();
    let (first, second) = html.split_once("</li>").unwrap();
    assert!(first.contains(">0 of 2<") && second.contains(">all blank<"), "{html}");
}

#[test]
fn a_name_stays_text() {
    let exam = exam();
    let answers = [Some(Answer::Number(99.0)), Some(Answer::Option(1))];
    let rows = ["=SUM(1,\"2\")", "007", "Student <b>"]
        .map(|name| row(&exam, &answered(&exam, name, answers)));
    let csv = table::csv(&exam, &rows, &[], Dialect::Comma);
    let expected = [
        r#""'=SUM(1,""2"")",1,2,0,1,file,"#,
        r#""'007",1,2,0,1,file,"#,
        r#""Student <b>",1,2,0,1,file,"#,
    ];
    assert_eq!(csv.lines().skip(1).collect::<Vec<_>>(), expected);
    assert!(csv.starts_with('\u{feff}') && !csv.contains(';'));
    assert!(!table::by_student(&exam, &rows).written().contains("<b>"));
}

#[test]
fn the_key_has_the_letter_that_the_right_option_has_on_the_sheet() {
    let choice = runnable(&practice::read(CHOICE).unwrap());
    let mut letters = BTreeSet::new();
    for seed in 0..12 {
        let variant = choice.variant(seed).unwrap();
        let sheet = paper::question(1, 1, &variant, None).written();
        // The options are shuffled, and “All” is the right one.
        let letter = if sheet.contains("<li>All</li><li>One</li>") { ">a<" } else { ">b<" };
        assert!(paper::key_answer(&choice.exercise, seed, &variant).written().contains(letter));
        letters.insert(letter);
    }
    assert_eq!(letters.len(), 2);
}

/// The first three seeds of the exam's first exercise.
fn dealt(exam: &Exam, medium: Medium) -> [u64; 3] {
    let mut deck = Deck::new(exam, medium, &exam.exercises[0]);
    [(); 3].map(|()| deck.deal())
}

#[test]
fn nothing_that_students_get_leads_to_the_paper() {
    let address =
        "#/exam?exercise=quorum/smallest-read&seed=7&secret=0123456789abcdef0123456789abcdef";
    let exam = read(address).unwrap();
    let paper = dealt(&exam, Medium::Paper);
    assert_eq!(paper[0], 553_605_586, "computed with Python's hashlib; printed keys depend on it");
    let guessed = read(&link::write(&exam.homework()).replace("homework", "exam")).unwrap();
    let other = read(&address.replace("=0123", "=1123")).unwrap();
    for seeds in
        [dealt(&guessed, Medium::Paper), dealt(&other, Medium::Paper), dealt(&exam, Medium::Quiz)]
    {
        assert!(seeds.iter().all(|seed| !paper.contains(seed)));
    }
    assert_eq!(exam.homework(), other.homework());
    assert_ne!(paper::sheet_head(&exam, 1).written(), paper::sheet_head(&guessed, 1).written());
    assert!(read(&address[..address.len() - 1]).unwrap_err().contains("32 hexadecimal digits"));
    assert!(read(&address.replace("exam", "homework")).unwrap_err().contains("teacher’s address"));
}

/// Release 1.0.0 has saved these for `#/homework?topics=TOPIC&seed=7`, and marks every answer as
/// right.
#[test]
fn released_homework_keeps_its_questions_and_its_marks() {
    let texts = include_str!("../../../tests/samples/hand-ins-1.0.0.txt").split("\n\n");
    for hand_in in texts.map(|text| HandIn::read(text).unwrap()) {
        let (slug, _) = hand_in.homework.parts[0].1.split_once('/').unwrap();
        let link = link::parse(&format!("#/homework?topics={slug}&seed=7")).0;
        let exam = Exam::read(&link, &practice::library::of(slug).unwrap()).unwrap();
        assert_eq!(exam.code(), hand_in.code(), "{slug}");
        for (mark, exercise) in row(&exam, &hand_in).marks.iter().zip(&exam.exercises) {
            assert_eq!(mark.verdict, Verdict::Right, "{:?}", exercise.id());
        }
    }
}

#[test]
fn a_new_exam_has_all_exercises_of_its_topic_and_keeps_them() {
    let ours = practice::library::of("quorum").unwrap();
    let exam = Exam::new(&link::parse("#/exam?topics=quorum").0, 7, &ours).unwrap();
    assert_eq!(exam.exercises, ours);
    assert!(read("#/exam?topics=quorum&seed=7").unwrap().exercises.len() < ours.len());
    assert_eq!(read(&exam.fragment(Page::Choice)), Ok(exam));
}

#[test]
fn a_later_exercise_joins_an_exam_by_its_name() {
    let exam = read("#/exam?exercise=quorum,quorum/choose-repair&seed=7").unwrap();
    assert_eq!(exam.exercises.len(), 10);
    assert_eq!(read(&exam.fragment(Page::Choice)), Ok(exam));
}

#[test]
fn students_get_more_time_than_somebody_who_knows() {
    let half_a_minute =
        practice::read(&CHOICE.replace("- Until", "- Takes: 30s\n- Until")).unwrap();
    let exam = Exam { exercises: vec![half_a_minute; 18], ..exam() };
    assert_eq!(exam.size(), "18 questions, allow 36 min");
}
