use super::*;
use crate::front::figures::HEADLINES;
use teaching::lesson::Outline;
use teaching::lesson::archive;
use teaching::lesson::draft::DraftStep;

/// The lessons of the headline topics' articles, each with its topic.
fn main_lessons() -> Vec<(&'static Entry, &'static Lesson)> {
    let entries =
        HEADLINES.iter().map(|headline| crate::explainers::find(headline.figure.topic).unwrap());
    entries
        .flat_map(|entry| {
            Outline::of(teaching::lessons_of(entry)).main.iter().map(move |lesson| (entry, lesson))
        })
        .collect()
}

/// How many words a room can read under a picture. A teacher's own may be more.
const MOST_WORDS: usize = 60;

#[test]
fn every_question_fits_on_its_slide_and_has_no_gap() {
    let mut faults = Vec::new();
    for entry in crate::explainers::REGISTRY {
        for step in teaching::lessons_of(entry).iter().flat_map(|lesson| lesson.steps) {
            let words = prose::plain(prompt(step), &[]);
            let is_too_long = words.split_whitespace().count() > MOST_WORDS;
            if is_too_long || words.starts_with('{') {
                faults.push(format!("{}, “{}”: {words}", entry.meta.slug, step.title));
            }
        }
    }
    assert!(faults.is_empty(), "give these steps a short line “Slide:”:\n{}", faults.join("\n"));
}

#[test]
fn the_main_slides_have_their_numbers_and_their_answers() {
    for (entry, lesson) in main_lessons() {
        for slide in
            deck(lesson).into_iter().map(|part| Slide::of(lesson, part, Some(entry)).unwrap())
        {
            assert!(!slide.prompt.contains('{'), "{}: {}", slide.title, slide.prompt);
            assert_eq!(slide.asks, !slide.verdict().is_empty(), "{}", slide.title);
        }
    }
}

#[test]
fn the_main_slides_play_for_four_seconds_in_pictures_that_fit() {
    for (entry, lesson) in main_lessons() {
        for step in lesson.steps {
            let mut film = Film::of(entry, step);
            let Timing { start, end, .. } = film.timing;
            let is_still = start == end || !handout::opened(entry, step).is_playable();
            assert!(
                is_still || film.seconds() >= 4.0,
                "“{}” takes {} s",
                step.title,
                film.seconds()
            );
            for scene in [asked_scene(entry, step), film.scene_at(film.seconds())] {
                assert!(
                    scene.height <= PICTURE.height + 0.5,
                    "“{}” is {} px high",
                    step.title,
                    scene.height
                );
            }
        }
    }
}

#[test]
fn a_question_without_a_short_form_is_shown_whole() {
    let entry = crate::explainers::find("hash-ring").unwrap();
    let step = archive::step_named(entry, "join-leave", 2).unwrap();
    let mut draft = DraftStep::from(step);
    let question = "A server joins. ".repeat(40) + "How many keys move?";
    draft.metadata.slide.clear();
    draft.question.as_mut().unwrap().text.clone_from(&question);
    assert_eq!(Slide::of_step(&draft.publish(&|_| None), Some(entry)).prompt, question);
}

#[test]
fn a_task_shows_one_solution_and_not_the_only_one() {
    let entry = crate::explainers::find("kafka").unwrap();
    let step = archive::step_named(entry, "shop", 4).unwrap();
    let slide = Slide::of_step(step, Some(entry));
    assert!(
        slide.answer.starts_with("One solution") && !slide.notes.contains("The answer is"),
        "{slide:?}"
    );
}

#[test]
fn a_result_that_is_not_known_yet_begins_no_caption() {
    let result = |value| {
        Evidence::Readout(explainer::Readout::number("took", value, 0, "ms", "for the read"))
    };
    assert!(has_value(&result(Some(0.0))) && !has_value(&result(None)));
}

#[test]
fn pages_lose_no_letter_of_a_long_paragraph_or_word() {
    for text in ["word ".repeat(900), "長".repeat(2_000)] {
        let pages = pages(Kind::Text, &text);
        assert!(pages.len() > 1);
        assert_eq!(pages.concat(), text);
    }
}

#[test]
fn each_page_of_a_table_has_its_head_and_code_stays_code() {
    for (start, line) in [("| Head |\n", "| row |\n"), ("```\n", "row\n")] {
        let pages = pages(Kind::Text, &format!("{start}{}", line.repeat(50)));
        assert!(pages.len() > 1 && pages.iter().all(|page| page.starts_with(start)), "{pages:?}");
        assert_eq!(pages.concat().matches("row").count(), 50);
    }
}
