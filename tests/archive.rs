//! What is archived stays only so that stored references work. Nothing of ours may link to it.

use moving_parts::article::{self, Pictures, Stills};
use moving_parts::explainers::{REGISTRY, TOPICS, find};
use moving_parts::front::courses;
use moving_parts::markup::address;
use teaching::StepName;
use teaching::lesson::draft::{Draft, DraftStep};
use teaching::lesson::{StepKind, archive, glossary, library, own, write};

/// Whether a link leads to something live. The address of step 1 is also that of its chapter.
fn is_live(fragment: &str) -> bool {
    let link = link::parse(fragment).0;
    let entry = find(&link.slug).expect(fragment);
    let Some((slug, number)) = link.lesson else { return true };
    let lesson = teaching::lessons_of(entry).iter().find(|lesson| lesson.slug == slug);
    lesson.is_some_and(|lesson| number == 1 || lesson.live_step(StepName(number)).is_some())
}

#[test]
fn no_successor_term_course_or_search_leads_to_the_archive() {
    let mut links = Vec::new();
    for entry in REGISTRY {
        let bundle = library::archive_bundle(entry.meta.slug).unwrap();
        // The line for links without a lesson's name says what they have always opened.
        let lines = archive::successor_lines(&bundle).filter(|(from, _)| *from != "lesson=");
        links.extend(lines.flat_map(|(_, successors)| successors).map(String::from));
    }
    for term in glossary::read(&glossary::file().unwrap()).unwrap() {
        let (_, taught_at) = term.taught;
        links.push(taught_at);
    }
    let courses = courses::write().unwrap();
    for ours in courses::read(&courses).unwrap().ours {
        links.extend(ours.course.items().map(|item| item.lesson.start()));
    }
    for page in &super::search::site_index().pages {
        if page.link.contains("?lesson=") {
            links.push(page.link.to_string());
        }
    }

    links.retain(|link| !is_live(link));
    assert!(links.is_empty(), "{links:#?}");
}

#[test]
fn every_archived_lesson_has_a_successor() {
    for entry in REGISTRY {
        for lesson in archive::lessons(entry) {
            assert!(
                !archive::successors_of_lesson(entry, lesson.slug).is_empty(),
                "topics/{}/archive/successors.md needs a line for `lesson={}`",
                entry.meta.slug,
                lesson.slug
            );
        }
    }
}

#[test]
fn an_archived_chapter_has_no_card_and_its_page_names_its_successors() {
    let topic = TOPICS.iter().find(|topic| !archive::lessons(topic.entry).is_empty()).unwrap();
    let pages = article::write(topic, &mut Pictures { stills: Stills::LeftOut, files: Vec::new() });
    for lesson in archive::lessons(topic.entry) {
        let card = format!("data-leads-to=\"{}\"", lesson.slug);
        assert!(pages.iter().all(|page| !page.html.contains(&card)), "{card}");
        let name = address::page_of(topic.entry.meta.slug, lesson);
        let page = pages.iter().find(|page| page.name == name).unwrap();
        let (_, rest) = page.html.split_once("is now taught in").expect(lesson.file);
        assert_eq!(
            rest.split("</p>").next().unwrap().matches("<a ").count(),
            archive::successors_of_lesson(topic.entry, lesson.slug).len()
        );
    }
}

#[test]
fn an_archived_step_is_counted_only_while_it_is_open() {
    let lesson = archive::lesson_named(find("quorum").unwrap(), "one-answer").unwrap();
    let archived = StepName(2);
    let mut order = lesson.order_around(archived);
    assert_eq!(order.remove(lesson.position_of(archived)), archived);
    assert_eq!(order, lesson.order_around(lesson.first_step()));
    assert!(!lesson.ends_with(archived), "Next leads to its successor");
    assert!(!lesson.step(archived).unwrap().is_in_article());
}

/// Each topic's own tests check that these names still mean the same runs and questions.
#[test]
fn a_stored_lecture_opens_every_released_step() {
    for entry in REGISTRY {
        let topic = entry.meta.slug;
        let record = explainer::topic_folder(topic).join("tests/released_steps.txt");
        for line in std::fs::read_to_string(record).unwrap().lines() {
            let (slug, number) = line.split(' ').next().unwrap().split_once('.').unwrap();
            let lesson = archive::lesson_named(entry, slug).expect(line);
            let ours = lesson.step(StepName::read(number).unwrap()).expect(line);
            let steps = vec![DraftStep::referring_to(lesson, ours)];
            let text = write(&Draft { title: "Stored".into(), steps, ..Draft::default() });

            let draft = own::resolve(own::read(&text, "", &[topic]).unwrap(), &[entry]);
            let slide = &draft.steps[0];
            assert_eq!((slide.kind, &*slide.text), (StepKind::BuiltIn, ours.text), "{line}");
            assert_eq!(slide.link().actions, ours.link().actions, "{line}");
            assert_eq!(slide.question.is_some(), ours.ask.is_some(), "{line}");
        }
    }
}
