//! Editing a lecture. A *built-in* step only refers to a step of our lessons, and is shown under
//! our name. Once a teacher changes it, it must be shown as theirs.

use super::*;
use crate::explainers::{REGISTRY, find};
use crate::learning::speaker_notes;
use crate::slides::Slide;
use teaching::lesson::{Lesson, StepRun, authoring};

/// The lesson as a reader gets it from this Markdown.
fn published(text: &str) -> Result<Lesson, LineError> {
    let slugs: Vec<_> = REGISTRY.iter().map(|entry| entry.meta.slug).collect();
    let draft = resolve(own::read(text, "", &slugs)?, &REGISTRY.iter().collect::<Vec<_>>());
    Ok(own::publish(draft, text, &|_| None))
}

fn kinds(text: &str) -> Vec<StepKind> {
    published(text).unwrap().steps.iter().map(|step| step.kind).collect()
}

/// A lecture with one of our steps, which has a question and notes.
fn with_our_step() -> (Writing, &'static teaching::Step) {
    let entry = find("kafka").unwrap();
    let lesson =
        teaching::lessons_of(entry).iter().find(|lesson| lesson.slug == "partitions").unwrap();
    let mut writing = Writing::new(String::new());
    writing.learn(entry);
    let step = lesson.step(teaching::StepName(5)).unwrap();
    writing.add_steps(vec![DraftStep::referring_to(lesson, step)]).unwrap();
    (writing, step)
}

fn titles(writing: &Writing) -> Vec<&str> {
    writing.steps().iter().map(|step| &*step.title).collect()
}

#[test]
fn a_built_in_step_keeps_its_question_and_notes_and_stays_ours() {
    let (writing, ours) = with_our_step();
    let lesson = published(writing.text()).unwrap();
    let step = &lesson.steps[0];
    assert!(!ours.prompt().is_empty() && !ours.metadata.notes.is_empty());
    assert_eq!(
        (step.prompt(), &step.metadata.notes, step.text),
        (ours.prompt(), &ours.metadata.notes, ours.text)
    );
    assert!(!lesson.byline_of(step).unwrap().contains("not by"));
}

#[test]
fn any_edit_makes_a_step_the_teachers_and_loses_nothing() {
    type Edit = fn(&mut DraftStep);
    // Each edit, and whether the Markdown can still refer to our step instead of copying it.
    let edits: [(Edit, bool); 6] = [
        (|step| step.title = "Mine".into(), true),
        (|step| question::set_words(step, "Why?".into()), false),
        (|step| step.metadata.notes = "One.\n\nTwo.".into(), true),
        (|step| step.metadata.notes.clear(), false),
        (|step| step.text = "Mine.".into(), false),
        (|step| step.until -= 1_000, false),
    ];
    for (edit, stays_reference) in edits {
        let (mut writing, _) = with_our_step();
        let words = |step: DraftStep| {
            (step.title, step.text, step.metadata, step.until, step.question.unwrap().text)
        };
        let mut expected = writing.step().unwrap();
        edit(&mut expected);
        writing.edit_step(None, edit);
        assert_eq!(words(writing.step().unwrap()), words(expected));
        assert_eq!(writing.steps()[0].reference.is_some(), stays_reference, "{}", writing.text());
        let lesson = published(writing.text()).unwrap();
        assert!(lesson.byline_of(&lesson.steps[0]).unwrap().contains("not by Moving Parts"));
        writing.undo();
        assert_eq!(kinds(writing.text()), [StepKind::BuiltIn]);
    }
}

#[test]
fn the_students_copy_of_a_step_with_own_notes_is_ours_again() {
    let (mut writing, _) = with_our_step();
    writing.edit_step(None, |step| step.metadata.notes = "Secret.\n\nMore.".into());
    assert_eq!(kinds(&speaker_notes::removed_from(writing.text()).unwrap()), [StepKind::BuiltIn]);
}

#[test]
fn a_file_cannot_pass_its_words_off_as_ours() {
    let (writing, ours) = with_our_step();
    let text = writing.text();
    assert_eq!(kinds(&text.replace(ours.title, "Send us money")), [StepKind::Run]);
    assert_eq!(kinds(&format!("{text}- Slide: Send us money\n")), [StepKind::Run]);
    for added in ["\nSend us money.\n", "- Figure: `used` Send us money\n", "- Run: `#/kafka`\n"] {
        assert!(published(&format!("{text}{added}")).is_err(), "{added}");
    }
}

#[test]
fn a_missing_step_costs_only_its_slide_and_stays_in_the_text() {
    let (ours, _) = with_our_step();
    for link in ["#/kafka?lesson=logs.99", "#/kafka?lesson=new.1", "#/new?lesson=logs.4"] {
        let text =
            format!("{}\n## Later\n\n- Built-in step: `{link}`\n- Notes: Mine.\n", ours.text());
        let [kept, missing] = published(&text).unwrap().steps else { panic!("two slides") };
        assert_eq!((kept.kind, missing.kind), (StepKind::BuiltIn, StepKind::Text));
        assert_eq!((missing.title, &*missing.metadata.notes), ("Later", "Mine."));
        assert!(missing.text.contains(link) && find(missing.topic).is_some(), "{}", missing.text);

        let mut writing = Writing::new(text);
        writing.learn(find("kafka").unwrap());
        writing.selected = 1;
        writing.move_step(0);
        writing.rename("Renamed".into());
        assert!(writing.text().contains(&format!("- Built-in step: `{link}`\n- Notes: Mine.")));
    }
}

#[test]
fn slides_move_and_the_first_title_slide_names_the_lecture() {
    let mut writing = Writing::new(String::new());
    for title in ["A", "B", "C"] {
        writing.add_text_slide().unwrap();
        writing.rename_step(title.into());
        writing.edit_step(None, |step| step.text = "- One\n- Two".into());
    }
    writing.move_step(0);
    writing.add_title_slide().unwrap();
    writing.rename_step("Lecture 7".into());
    assert_eq!(
        (writing.title(), titles(&writing)),
        ("Lecture 7", vec!["Lecture 7", "C", "A", "B"])
    );
    writing.selected = 3;
    writing.remove_step();
    assert_eq!((titles(&writing), writing.selected), (vec!["Lecture 7", "C", "A"], 2));
    writing.undo();
    assert_eq!((titles(&writing).len(), writing.selected), (4, 3));
    assert_eq!(writing.steps()[1].text, "- One\n- Two");
}

#[test]
fn eighty_slides_fit_even_as_copies_and_more_change_nothing() {
    let entry = find("kafka").unwrap();
    let ours =
        teaching::lessons_of(entry).iter().flat_map(|lesson| authoring::draft_of(lesson).steps);
    let copies: Vec<_> = ours.map(|step| step.resolved(&[entry]).unwrap()).collect();
    let mut writing = Writing::new(String::new());
    writing.add_steps(copies.iter().cycle().take(79).cloned().collect()).unwrap();
    let before = writing.text().to_string();
    assert!(
        writing
            .add_steps(copies[..2].to_vec())
            .unwrap_err()
            .contains("80 slides, and yours has 79")
    );
    assert_eq!(writing.text(), before);
    writing.duplicate_step().unwrap();
    assert_eq!(published(writing.text()).unwrap().steps.len(), 80);
    assert!(writing.add_title_slide().is_err());
}

#[test]
fn the_ready_lecture_has_our_own_steps_on_the_six() {
    let lesson = published(READY_LECTURE).unwrap();
    let runs: Vec<_> = lesson.steps.iter().filter(|step| step.has_run()).collect();
    assert!(lesson.steps.iter().all(|step| byline_of_slide(&lesson, Some(step)).is_none()));
    // In a changed copy, the slides without a run are the teacher's own.
    let changed = published(&READY_LECTURE.replace("Count the", "Skip the")).unwrap();
    let is_marked = |step: &teaching::Step| byline_of_slide(&changed, Some(step)).is_some();
    assert!(changed.steps.iter().all(|step| is_marked(step) != step.has_run()));
    for step in &runs {
        assert_eq!(
            step.kind,
            StepKind::BuiltIn,
            "“{}” has another title in its lesson",
            step.title
        );
        assert_eq!(
            StepRun::new(find(step.topic).unwrap(), &(*step).into()).faults(&(*step).into()),
            [""; 0]
        );
    }
    for headline in &crate::front::figures::HEADLINES {
        assert!(
            runs.iter()
                .any(|step| step.topic == headline.figure.topic && !step.prompt().is_empty())
        );
    }
}

/// A lecture with a built-in step whose question has a second wording for the projector.
fn with_two_wordings() -> Writing {
    let entry = find("quorum").unwrap();
    let steps =
        teaching::lessons_of(entry).iter().flat_map(|lesson| authoring::draft_of(lesson).steps);
    let step = steps.filter(|step| step.title == "QUORUM with one replica down").take(1);
    let mut writing = Writing::new(String::new());
    writing.learn(entry);
    writing.add_steps(step.collect()).unwrap();
    writing
}

/// The first slide's question on the projector, and for a reader.
fn wordings(text: &str) -> (String, String) {
    let step = &published(text).unwrap().steps[0];
    (Slide::of_step(step, find(step.topic)).prompt, step.prompt().into())
}

#[test]
fn an_own_question_replaces_both_built_in_wordings() {
    let mut writing = with_two_wordings();
    let (on_slide, in_full) = wordings(writing.text());
    assert_ne!(on_slide, in_full);
    assert_eq!(question::words(&writing.step().unwrap()), on_slide);

    writing.edit_step(None, |step| question::set_words(step, "Look.\nWhich city?".into()));
    assert_eq!(wordings(writing.text()), ("Look.\nWhich city?".into(), "Look. Which city?".into()));
    writing.edit_step(None, |step| question::set_words(step, "Which city?".into()));
    assert_eq!(wordings(writing.text()), ("Which city?".into(), "Which city?".into()));

    writing.edit_step(None, |step| question::set_answers(step, None));
    let step = &published(writing.text()).unwrap().steps[0];
    let slide = Slide::of_step(step, find("quorum"));
    assert_eq!((&*slide.prompt, slide.options.len()), ("Which city?", 0));
}

#[test]
fn a_stored_step_with_one_rewritten_wording_shows_that_one() {
    // What each of the two question fields of versions 1.3 and 1.4 did to a step.
    let old_edits: [fn(&mut DraftStep); 2] = [
        |step| step.metadata.slide = "Which city?".into(),
        |step| step.question.as_mut().unwrap().text = "Which city?".into(),
    ];
    for old_edit in old_edits {
        let mut writing = with_two_wordings();
        let choices = writing.step().unwrap().question.unwrap().choices.len();
        writing.edit(None, |draft| draft.steps[0].edit(&[find("quorum").unwrap()], old_edit));
        assert_eq!(wordings(writing.text()), ("Which city?".into(), "Which city?".into()));
        let step = writing.step().unwrap();
        assert_eq!(question::words(&step), "Which city?");
        assert_eq!(step.question.unwrap().choices.len(), choices);
    }
}

#[test]
fn two_wordings_by_the_teacher_both_stay() {
    let entries = [find("quorum").unwrap()];
    let mut writing = with_two_wordings();
    assert_eq!(question::second_wording(&writing.step().unwrap(), &entries), None);
    writing.edit_step(None, |step| {
        step.metadata.slide = "Short?".into();
        step.question.as_mut().unwrap().text = "In full?".into();
    });
    writing.rename_step("Mine".into());
    assert_eq!(wordings(writing.text()), ("Short?".into(), "In full?".into()));
    assert_eq!(question::second_wording(&writing.step().unwrap(), &entries), Some("In full?"));
}

#[test]
fn a_long_slide_is_split_without_loss_and_undone_at_once() {
    let points: Vec<_> = (1..=20).map(|number| format!("- Point {number}\n  - Why")).collect();
    let mut writing = Writing::new(String::new());
    writing.add_text_slide().unwrap();
    writing.edit_step(None, |step| {
        step.text = points.join("\n");
        step.metadata.notes = "Slowly.".into();
    });
    let before = writing.text().to_string();
    writing.split_step().unwrap();

    let texts: Vec<_> = writing.steps().iter().map(|step| &*step.text).collect();
    assert!(texts.len() > 1 && texts.iter().all(|text| text.starts_with("- Point")), "{texts:?}");
    assert_eq!(texts.join("\n"), points.join("\n"));
    assert!(writing.steps().iter().all(|step| pages_of(step).len() == 1));
    assert_eq!(writing.steps()[0].metadata.notes, "Slowly.");
    writing.undo();
    assert_eq!(writing.text(), before);
}
