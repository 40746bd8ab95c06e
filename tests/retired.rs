//! A retired chapter or step has been replaced, and stays only so that old links work. Nothing of
//! ours may link to it, and its page names its successors.

use explainer::lesson::{Outline, glossary};
use explainer::{Lesson, Registration};
use moving_parts::article::{self, Pictures, Stills};
use moving_parts::explainers::{TOPICS, find};
use moving_parts::front::{courses, index, search};
use moving_parts::markup::address;

fn retired(topic: &Registration) -> Vec<&'static Lesson> {
    (topic.entry.lessons)().iter().filter(|lesson| lesson.is_retired()).collect()
}

/// Whether a link leads to something that is not retired. The address of a first step is also that
/// of its chapter.
fn is_offered(fragment: &str) -> bool {
    let link = link::parse(fragment).0;
    let entry = find(&link.slug).expect(fragment);
    let Some((slug, number)) = link.lesson else { return true };
    let lesson = Outline::of((entry.lessons)())
        .chapters()
        .find(|lesson| lesson.slug == slug)
        .expect(fragment);
    !lesson.is_retired()
        && (number == 1 || !lesson.steps.get(number - 1).expect(fragment).metadata.is_retired)
}

#[test]
fn no_successor_term_course_or_search_leads_to_something_retired() {
    let lessons = TOPICS.iter().flat_map(|topic| retired(topic));
    let mut links: Vec<_> = lessons.flat_map(|lesson| lesson.successors).cloned().collect();
    for term in glossary::read(&glossary::file().unwrap()).unwrap() {
        let (_, taught_at) = term.taught;
        links.push(taught_at);
    }
    let courses = courses::write().unwrap();
    for ours in courses::read(&courses).unwrap().ours {
        links.extend(ours.course.items().map(|item| item.lesson.fragment(0)));
    }
    let index = index::write().unwrap();
    for page in search::read(&index).unwrap().pages {
        if page.link.contains("?lesson=") {
            links.push(page.link.to_string());
        }
    }

    links.retain(|link| !is_offered(link));
    assert!(links.is_empty(), "{links:#?}");
}

#[test]
fn a_retired_chapter_has_no_card_and_its_page_names_its_successors() {
    let topic = TOPICS.iter().find(|topic| !retired(topic).is_empty()).expect("a retired chapter");
    let pages = article::write(topic, &mut Pictures { stills: Stills::LeftOut, files: Vec::new() });
    for lesson in retired(topic) {
        let card = format!("data-leads-to=\"{}\"", lesson.slug);
        assert!(pages.iter().all(|page| !page.html.contains(&card)), "{card}");
        let page = pages
            .iter()
            .find(|page| page.name == address::page_of(topic.entry.meta.slug, lesson))
            .unwrap();
        let (_, rest) = page.html.split_once("is now taught in").expect(lesson.file);
        assert_eq!(
            rest.split("</p>").next().unwrap().matches("<a ").count(),
            lesson.successors.len()
        );
    }
}
