//! Writes a topic's article from its lessons. Only the build runs this; `web::screens::article` brings it to life.

mod compact;
mod ending;
mod pictures;
mod section;

pub use compact::svg_in_both_themes;
pub use pictures::{Pictures, Stills};

use crate::explainers::TOPICS;
use crate::markup::top_bar::{CHEVRON, Depth, Topic, top_bar};
use crate::markup::{Html, Words, address, div, fragment, icon, link, main_of, tag, written_page};
use explainer::lesson::{RECAP, by_depth, timing};
use explainer::words::count;
use explainer::{Entry, Lesson, Registration};

/// The name of the article's recap in addresses.
const ENDING: &str = "remember";
const DEEPER: &str = "Going deeper";

fn listed(topic: &Registration) -> Topic {
    Topic { slug: topic.entry.meta.slug, title: topic.entry.meta.title, shelf: topic.listing.shelf }
}

fn all_topics() -> Vec<Topic> {
    TOPICS.iter().map(|topic| listed(topic)).collect()
}

/// The article between its `address::MARKS`. Its pictures, and those of the topic's scenarios, go to `pictures`.
pub fn write(topic: &Registration, pictures: &mut Pictures) -> String {
    let (entry, meta, lessons) = (topic.entry, topic.entry.meta, (topic.entry.lessons)());

    let opening = match lessons.first().map(|lesson| lesson.opening).filter(|text| !text.is_empty()) {
        Some(text) => Words::default().blocks(text),
        None => tag("p").text(meta.claim),
    };
    // The first lesson begins with the opening, which a reader from a course must not miss.
    let first_id = lessons.first().map(|lesson| chapter_id(entry, lesson)).unwrap_or_default();
    let head = div("article-head").attr("id", &first_id).children([
        tag("p").class("kicker").text(topic.listing.shelf.title()),
        tag("h1").attr("tabindex", "-1").text(meta.title),
        tag("p").class("standfirst").text(meta.question),
    ]);
    let mut chapters = lessons.iter().enumerate().map(|(index, lesson)| chapter(entry, index, lesson, pictures));
    let (main, deeper) = by_depth(lessons);
    let article = tag("article")
        .children([head, div("prose").child(opening), contents(entry)])
        .children(chapters.by_ref().take(main.len()))
        .child(ending::summary(entry))
        .children((!deeper.is_empty()).then(|| crossroads(entry, deeper)))
        .children(chapters);
    let top = address::id(meta.slug, address::TOP);
    let page = div("reading").children([
        top_bar(&all_topics(), listed(topic), Depth::Read, &["#", &top].concat()),
        main_of(meta.slug).child(article.child(ending::ending(topic))),
    ]);
    written_page(meta.slug, page)
}

/// A link to a lesson's first step leads to the head of its chapter.
fn chapter_id(entry: &Entry, lesson: &Lesson) -> String {
    address::id(entry.meta.slug, &address::step_name(lesson.slug, 0))
}

/// Says that a reader may stop here, and what else there is.
fn crossroads(entry: &Entry, deeper: &[Lesson]) -> Html {
    let line = |lesson: &Lesson| tag("li").child(link(&["#", &chapter_id(entry, lesson)].concat()).text(lesson.title));
    let words = tag("p")
        .text("You now know the main ideas. Stop here, ")
        .child(link(&["#/", entry.meta.slug].concat()).text("explore the whole simulator"))
        .text(", or choose what you need:");
    div("crossroads").children([tag("h2").text(DEEPER), words, tag("ul").children(deeper.iter().map(line))])
}

/// The list stands twice: a wide window has it in the margin, and a narrow one folded in the text.
fn contents(entry: &Entry) -> Html {
    let (meta, lessons) = (entry.meta, (entry.lessons)());
    let of_lesson = |lesson: &Lesson| (chapter_id(entry, lesson), lesson.title, timing::minutes(lesson, meta.pace));
    let last_seconds: u64 = lessons.iter().map(|it| timing::reading_seconds(&[it.recap, it.in_practice])).sum();
    let last = (address::id(meta.slug, ENDING), RECAP, last_seconds.div_ceil(60).max(1) as u32);
    let (main, deeper) = by_depth(lessons);
    let parts = Vec::from_iter(main.iter().map(of_lesson).chain([last]));
    let line = |(id, title, minutes): &(String, &str, u32)| {
        let minutes = tag("small").text(&format!(" {minutes} min"));
        tag("li").child(link(&["#", id].concat()).child(tag("span").text(title)).child(minutes))
    };
    let mut list = fragment().child(tag("ol").class("bare").children(parts.iter().map(line)));
    if !deeper.is_empty() {
        let lines = deeper.iter().map(|lesson| line(&of_lesson(lesson)));
        list = list.children([tag("p").class("kicker").text(DEEPER), tag("ol").class("bare").children(lines)]);
    }
    let total = format!("{} min", parts.iter().map(|(_, _, minutes)| minutes).sum::<u32>());
    let head = tag("p").class("kicker").text("Contents ").child(tag("span").text(&total));
    let summary =
        tag("summary").child(tag("b").text("Contents")).text(&format!(" {} · {total}", count(main.len(), "chapter")));
    tag("nav").class("toc").label("Contents").children([
        div("toc-margin").child(head).child(list.clone()),
        tag("details").child(summary.child(icon(CHEVRON))).child(list),
    ])
}

fn chapter(entry: &Entry, index: usize, lesson: &'static Lesson, pictures: &mut Pictures) -> Html {
    let title = tag("h2").child(tag("span").text(&format!("{} ", index + 1))).text(lesson.title);
    let has_opening = index > 0 && !lesson.opening.is_empty();
    let steps = link::write(&lesson.link(lesson.first_step()));
    let ways = tag("p").class("chapter-ways").text("This chapter: ").children([
        link(&steps).text("step by step"),
        link(&["?present", &steps].concat()).text("as slides"),
        link(&["?handout", &steps].concat()).text("as a handout"),
    ]);
    let section = if index == 0 { tag("section") } else { tag("section").attr("id", &chapter_id(entry, lesson)) };
    section
        .class("part")
        .child(title)
        .children(has_opening.then(|| div("prose").child(Words::default().blocks(lesson.opening))))
        .children(lesson.reading_order().into_iter().map(|(index, _)| section::section(entry, lesson, index, pictures)))
        .child(ways)
}
