//! Writes a topic's article from its lessons: one page for the *main way*, which is the chapters
//! that every reader goes through, and one page for each optional *deeper* chapter. A chapter is a
//! lesson.
//!
//! Only the build runs this. In the browser, `web::screens::article` then replaces the still
//! pictures with running figures.

mod compact;
mod contents;
mod ending;
pub mod listing;
mod opening;
mod pictures;
mod section;

pub use compact::svg_in_both_themes;
pub use pictures::{Pictures, Stills};

use crate::explainers::{TOPICS, find};
use crate::markup::top_bar::{Depth, Topic, topic_bar};
use crate::markup::{Html, Words, address, div, handle, link, main_of, tag, written_page};
use explainer::lesson::{Outline, timing};
use explainer::words::count;
use explainer::{Entry, Lesson, Registration, prose};

/// The name of the article's recap in addresses.
const ENDING: &str = "remember";
const DEEPER: &str = "Going deeper";

pub struct Page {
    /// The name of its file, without the ending.
    pub name: String,
    pub title: String,
    pub description: String,
    pub minutes: u32,
    /// The content between its `address::MARKS`.
    pub html: String,
}

fn listed(topic: &Registration) -> Topic {
    Topic {
        slug: topic.entry.meta.slug,
        title: topic.entry.meta.title,
        category: topic.listing.category,
    }
}

fn all_topics() -> Vec<Topic> {
    TOPICS.iter().map(|topic| listed(topic)).collect()
}

fn outline(entry: &Entry) -> Outline {
    Outline::of((entry.lessons)())
}

/// The main way, then the deeper chapters. Their pictures go to `pictures`.
pub fn write(topic: &Registration, pictures: &mut Pictures) -> Vec<Page> {
    pictures.add_thumbnails(topic.entry);
    let mut pages = vec![main_way(topic, pictures)];
    pages.extend(
        outline(topic.entry).deeper.iter().map(|lesson| deeper_chapter(topic, lesson, pictures)),
    );
    pages
}

fn main_way(topic: &Registration, pictures: &mut Pictures) -> Page {
    let entry = topic.entry;
    let meta = topic.entry.meta;
    let outline = outline(topic.entry);
    let mut chapters = div("column").child(contents::of_main_way(entry));
    for (lesson, number) in outline.main.iter().zip(1..) {
        let title = tag("h2").child(tag("span").text(&format!("{number} "))).text(lesson.title);
        chapters = chapters.child(chapter(entry, lesson, title, pictures));
    }
    let links_to_deeper_steps = outline
        .deeper
        .iter()
        .flat_map(|lesson| (0..lesson.steps.len()).map(|index| forward(entry, lesson, index)));
    let article = tag("article").children(links_to_deeper_steps).children([
        opening::first_screen(topic, pictures),
        chapters,
        ending::of_main_way(topic),
        ending::appendix(entry, meta.slug, outline.main),
    ]);
    Page {
        name: meta.slug.into(),
        title: meta.title.into(),
        description: meta.claim.into(),
        minutes: timing::main_way_minutes(outline, meta.pace),
        html: under_top_bar(topic, meta.slug, article),
    }
}

fn deeper_chapter(topic: &Registration, lesson: &'static Lesson, pictures: &mut Pictures) -> Page {
    let entry = topic.entry;
    let meta = topic.entry.meta;
    let name = address::page_of(meta.slug, lesson);
    let minutes = timing::minutes(lesson, meta.pace);
    let head = div("article-head").children([
        tag("p").class("kicker").text(&format!("{DEEPER} · {}", count(minutes as usize, "minute"))),
        handle::ARTICLE_TITLE.html().attr("tabindex", "-1").text(lesson.title),
        where_it_belongs(entry, lesson),
    ]);
    let article = tag("article").children([
        div("column").child(chapter(entry, lesson, head, pictures)),
        ending::of_chapter(entry, lesson),
        ending::appendix(entry, &name, std::slice::from_ref(lesson)),
    ]);
    let first_paragraph = lesson.opening.split("\n\n").next().unwrap_or_default();
    Page {
        title: format!("{} · {}", lesson.title, meta.title),
        description: prose::blocks::plain(first_paragraph, &[]),
        minutes,
        html: under_top_bar(topic, &name, article),
        name,
    }
}

/// The line under a deeper chapter's title: what it builds on, or what has replaced it.
fn where_it_belongs(entry: &Entry, lesson: &Lesson) -> Html {
    let mut line = tag("p").class("builds-on");
    if !lesson.is_retired() {
        let article = link(&address::article(entry.meta.slug)).text(entry.meta.title);
        return line.text("This builds on ").child(article).text(".");
    }
    let successors = lesson.successors.iter().filter_map(|fragment| way_to(fragment));
    for (index, successor) in successors.enumerate() {
        let before = match index {
            0 => "This is an older chapter. Its subject is now taught in ",
            _ => " and ",
        };
        line = line.text(before).child(successor);
    }
    line.text(".")
}

/// A link to the article or chapter that corresponds to an app address such as
/// `#/quorum?lesson=majority.2`. Its text is that article's or chapter's title.
fn way_to(fragment: &str) -> Option<Html> {
    let target = link::parse(fragment).0;
    let entry = find(&target.slug)?;
    let Some((slug, number)) = &target.lesson else {
        return Some(link(&address::article(&target.slug)).text(entry.meta.title));
    };
    let lesson = outline(entry).chapters().find(|lesson| lesson.slug == slug)?;
    let step = number.saturating_sub(1);
    Some(link(&address::near_step(&target.slug, lesson, step)).text(lesson.title))
}

fn under_top_bar(topic: &Registration, page: &str, article: Html) -> String {
    let slug = topic.entry.meta.slug;
    let read = if page == slug {
        format!("#{}", address::id(slug, address::TOP))
    } else {
        address::article(slug)
    };
    let bar = topic_bar(&all_topics(), listed(topic), Depth::Read, &read);
    written_page(page, div("reading").children([bar, main_of(slug).child(article)]))
}

/// The id of a lesson's first step is that of its chapter.
fn step_id(entry: &Entry, lesson: &Lesson, index: usize) -> String {
    address::id(entry.meta.slug, &address::step_name(lesson.slug, index))
}

/// A link that forwards to a step that is not on this page. It has the step's id, and is visible
/// only when the URL names that id. With WebAssembly the app forwards by itself; this is for
/// readers without it.
fn forward(entry: &Entry, lesson: &Lesson, index: usize) -> Html {
    let step = &lesson.steps[index];
    let way = if index == 0 {
        link(&address::near_step(step.topic, lesson, 0)).text(lesson.title)
    } else if step.is_in_article() {
        link(&address::near_step(step.topic, lesson, index)).text(step.title)
    } else {
        link(&link::write(&lesson.link(index))).text(step.title)
    };
    way.is(handle::FORWARD).attr("id", &step_id(entry, lesson, index))
}

fn chapter(entry: &Entry, lesson: &'static Lesson, head: Html, pictures: &mut Pictures) -> Html {
    let steps = link::write(&lesson.link(lesson.first_step()));
    let ways = tag("p").class("chapter-ways").children([
        handle::MARK_DONE.button().text("Mark as done"),
        link(&steps).text("Step by step, with predictions"),
        link(&format!("?present{steps}")).text("Slides"),
        link(&format!("?handout{steps}")).text("Handout"),
        handle::ADD_CHAPTER.button().class("needs-program").text("Add all to my lecture"),
    ]);
    // Some steps are only in the step-by-step lesson, and not in the article.
    let skipped = (1..lesson.steps.len()).filter(|index| !lesson.steps[*index].is_in_article());
    tag("section")
        .class("part")
        .attr("id", &step_id(entry, lesson, 0))
        .data(handle::CHAPTER, lesson.slug)
        .children(skipped.map(|index| forward(entry, lesson, index)))
        .children([
            handle::COURSE_PLACE.div(),
            head,
            handle::PROSE.div().child(Words::default().blocks(lesson.opening)),
        ])
        .children(
            lesson
                .article_steps()
                .into_iter()
                .map(|(index, _)| section::section(entry, lesson, index, pictures)),
        )
        .child(ways)
}
