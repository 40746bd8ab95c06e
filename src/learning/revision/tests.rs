//! What a revision sheet holds for a course or a topic, and its export to Anki.

use super::standing::{Firmness, Standing};
use super::*;
use crate::front::{courses, recaps};
use crate::learning::course;
use crate::learning::progress::DAY;

fn library() -> Library<'static> {
    let topics = recaps::read(recaps::write().leak()).unwrap().leak();
    Library { topics, exercises: practice::library::of("quorum").unwrap().leak() }
}

fn sheet_of(lessons: &[LessonRef]) -> Sheet<'static> {
    let items = lessons
        .iter()
        .map(|lesson| Item {
            title: String::new(),
            lesson: lesson.clone(),
            minutes: 1,
            practice_seconds: 0,
            counterparts: Vec::new(),
        })
        .collect();
    library().of_sections(&[Section { items, ..Section::default() }])
}

#[test]
fn a_course_asks_only_what_its_lessons_teach() {
    let sheet =
        sheet_of(&[ours("quorum", "levels"), ours("cache", "why"), ours("quorum", "replicas")]);
    let ids: Vec<_> = sheet.lines().map(|line| &line.id).collect();
    assert_eq!(ids, ["quorum/replicas.1", "quorum/levels.1", "cache/why.1"]);
    assert!(sheet.exercises().iter().any(|exercise| exercise.remembers == "levels.1"));
    assert!(sheet.exercises().iter().all(|exercise| exercise.remembers != "catching-up.1"));
}

#[test]
fn a_stored_course_with_an_archived_lesson_keeps_its_points_and_exercises() {
    let file = courses::write().unwrap();
    let listed = courses::read(&file).unwrap().lessons;
    let course = course::read("# Mine\n- [Old](#/quorum?lesson=repair)", &listed).unwrap();
    let sheet = library().of_sections(&course.sections);
    assert_eq!(sheet.lines().next().unwrap().id, "quorum/repair.1");
    assert!(sheet.exercises().iter().any(|exercise| exercise.id() == Some("quorum/lost-hint")));
    assert!(course.sections[0].practice_minutes() > 0);
}

#[test]
fn an_essays_advice_is_revised_by_the_rows_of_its_table() {
    let sheet = sheet_of(&[ours("hash-ring", "choose")]);
    assert!(sheet.lines().all(|line| line.text.starts_with("Choose: **")));
    assert!(anki::write(&sheet).contains("Choose&#58; {{c1::Rendezvous}} · When&#58; Any server"));
}

#[test]
fn a_topic_has_the_deeper_chapters_that_were_opened() {
    let mut progress = Progress::default();
    let before = library().of_topics(&["cache", "cash", "cache"], &progress);
    assert_eq!(before.problems, ["There is no topic “cash”."]);
    progress.visit(ours("cache", "stampede"), "", teaching::StepName(1), 0);
    assert_eq!(
        library().of_topics(&["cache"], &progress).lines().count(),
        before.lines().count() + 1
    );
}

#[test]
fn a_thing_is_as_firm_as_its_weakest_exercise() {
    let two: Vec<_> = library().exercises[..2].iter().collect();
    let mut progress = Progress::default();
    assert_eq!(Standing::of(&[], &progress, 0).firmness, Firmness::NoExercise);
    assert_eq!(Standing::of(&two, &progress, 0).firmness, Firmness::NotAsked);
    for (which, is_right, expected) in [
        (0, true, Firmness::Begun),
        (1, true, Firmness::Firm),
        (1, false, Firmness::Due),
        (1, true, Firmness::Begun),
    ] {
        progress.practised(two[which].id().unwrap(), is_right, 0);
        assert_eq!(Standing::of(&two, &progress, 0).firmness, expected);
    }
    assert_eq!(Standing::of(&two, &progress, 2 * DAY).due, [two[1], two[0]]);
}

#[test]
fn a_teachers_words_stay_text_on_cards() {
    let text = "# Mine\n- Format: 2\n## A\n- Run: `#/cache`\n\nWords.\n\n\
                ## What to remember\n\n**a::b}}** <i> **c**\n\n- Plain.\n";
    let file = anki::write(&sheet_of(&[LessonRef::Own(text.into())]));
    let notes: Vec<_> = file.lines().filter_map(|line| Some(line.split_once("<br>")?.1)).collect();
    assert_eq!(
        notes,
        [
            "{{c1::a&#58;&#58;b&#125;&#125;}} &#60;i&#62; {{c2::c}}",
            "Thing to remember 2: {{c1::Plain.}}"
        ]
    );
}
