//! Writes a topic's article from its lessons: one page for the *main way*, which is the chapters
//! that every reader goes through, and one page for each optional *deeper* chapter. A chapter is a
//! lesson.
//!
//! A release has these pages prerendered. In the browser, `web::screens::article` then replaces the
//! still pictures with running figures.

mod compact;
mod contents;
mod ending;
pub mod listing;
mod opening;
mod pictures;
mod section;

pub use compact::svg_in_both_themes;
pub use pictures::{Pictures, Stills};
pub use section::pictured_run;

use crate::explainers::{TOPICS, find};
use crate::markup::top_bar::{Depth, Topic, topic_bar};
use crate::markup::{Html, Words, address, div, handle, link, main_of, tag, written_page};
use explainer::words::count;
use explainer::{Entry, Registration};
use teaching::lesson::{Outline, archive, timing};
use teaching::{Lesson, Step, StepName, prose};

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
    Outline::of(teaching::lessons_of(entry))
}

/// The chapters with pages of their own. An archived lesson keeps one, for old links.
fn chapters_on_own_pages(entry: &Entry) -> impl Iterator<Item = &'static Lesson> {
    archive::with_live_lessons(entry)
        .into_iter()
        .filter(|lesson| lesson.depth == teaching::lesson::Depth::Deeper)
}

/// The main way, then the deeper chapters. Their pictures go to `pictures`.
pub fn write(topic: &Registration, pictures: &mut Pictures) -> Vec<Page> {
    pictures.add_thumbnails(topic.entry);
    let mut pages = vec![main_way(topic, pictures)];
    pages.extend(
        chapters_on_own_pages(topic.entry).map(|lesson| deeper_chapter(topic, lesson, pictures)),
    );
    pages
}

/// One of the pages of `write`, without the chapters' thumbnails.
pub fn page(topic: &Registration, name: &str, pictures: &mut Pictures) -> Option<Page> {
    let Some(slug) = address::chapter_of(name) else { return Some(main_way(topic, pictures)) };
    let lesson = chapters_on_own_pages(topic.entry).find(|lesson| lesson.slug == slug)?;
    Some(deeper_chapter(topic, lesson, pictures))
}

fn main_way(topic: &Registration, pictures: &mut Pictures) -> Page {
    let entry = topic.entry;
    let meta = topic.entry.meta;
    let outline = outline(topic.entry);
    let class = if outline.is_essay() { "column essay" } else { "column" };
    let mut chapters = div(class).child(contents::of_main_way(entry));
    for (lesson, number) in outline.main.iter().zip(1..) {
        let title = tag("h2").child(tag("span").text(&format!("{number} "))).text(lesson.title);
        chapters = chapters.child(chapter(entry, lesson, title, pictures));
    }
    let links_to_deeper_steps = chapters_on_own_pages(entry).flat_map(|lesson| {
        lesson.steps_by_name().into_iter().map(move |step| forward(entry, lesson, step))
    });
    let article = tag("article").children(links_to_deeper_steps).children([
        opening::first_screen(topic, pictures),
        chapters.children(ending::advice(entry)),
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
    let successors = archive::successors_of_lesson(entry, lesson.slug);
    if successors.is_empty() {
        let article = link(&address::article(entry.meta.slug)).text(entry.meta.title);
        return line.text("This builds on ").child(article).text(".");
    }
    for (index, successor) in successors.into_iter().filter_map(way_to).enumerate() {
        let before = match index {
            0 => "This is an older chapter. Its subject is now taught in ",
            _ => " and ",
        };
        line = line.text(before).child(successor);
    }
    line.text(".")
}

/// A link to the article or chapter that corresponds to an app address such as
/// `#/quorum?lesson=levels.2`. Its text is that article's or chapter's title.
fn way_to(fragment: &str) -> Option<Html> {
    let target = link::parse(fragment).0;
    let entry = find(&target.slug)?;
    let Some((slug, number)) = &target.lesson else {
        return Some(link(&address::article(&target.slug)).text(entry.meta.title));
    };
    let lesson = outline(entry).chapters().find(|lesson| lesson.slug == slug)?;
    Some(link(&address::near_step(&target.slug, lesson, StepName(*number))).text(lesson.title))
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

/// A chapter's id is the id of its step 1, wherever that step is.
fn chapter_id(entry: &Entry, lesson: &Lesson) -> String {
    step_id(entry, lesson, StepName::DEFAULT)
}

fn step_id(entry: &Entry, lesson: &Lesson, step: StepName) -> String {
    address::id(entry.meta.slug, &address::step_name(lesson.slug, step))
}

/// A link that forwards to a step that is not on this page. It has the step's id, and is visible
/// only when the URL names that id. With WebAssembly the app forwards by itself; this is for
/// readers without it.
fn forward(entry: &Entry, lesson: &Lesson, step: &Step) -> Html {
    let way = if step.name == StepName::DEFAULT {
        link(&address::near_step(step.topic, lesson, step.name)).text(lesson.title)
    } else if step.is_in_article() {
        link(&address::near_step(step.topic, lesson, step.name)).text(step.title)
    } else {
        link(&link::write(&lesson.link(step.name))).text(step.title)
    };
    way.is(handle::FORWARD).attr("id", &step_id(entry, lesson, step.name))
}

fn chapter(entry: &Entry, lesson: &'static Lesson, head: Html, pictures: &mut Pictures) -> Html {
    // Skipped and archived steps have only a screen of their own.
    let skipped = lesson.steps_by_name().into_iter();
    let skipped = skipped.filter(|step| step.name != StepName::DEFAULT && !step.is_in_article());
    tag("section")
        .class("part")
        .attr("id", &chapter_id(entry, lesson))
        .data(handle::CHAPTER, lesson.slug)
        .children(skipped.map(|step| forward(entry, lesson, step)))
        .children([
            handle::COURSE_PLACE.div(),
            head,
            handle::PROSE.div().child(Words::default().blocks(lesson.opening)),
        ])
        .children(
            lesson
                .article_steps()
                .into_iter()
                .map(|step| section::section(entry, lesson, step, pictures)),
        )
}
