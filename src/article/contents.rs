//! The table of contents of an article's main page, with each chapter's reading time.

use super::{ENDING, chapter_id, outline};
use crate::markup::top_bar::CHEVRON;
use crate::markup::{Html, address, div, handle, icon, link, tag};
use explainer::Entry;
use explainer::words::count;
use teaching::Lesson;
use teaching::lesson::{RECAP, timing};

/// The list is written twice: a wide window shows it in the margin, and a narrow one folded in the
/// text.
pub fn of_main_way(entry: &Entry) -> Html {
    let meta = entry.meta;
    let outline = outline(entry);
    let line = |id: String, title: &str, minutes: u32| {
        link(&format!("#{id}"))
            .child(tag("span").text(title))
            .child(tag("small").text(&format!(" {minutes} min")))
    };
    let of_lesson = |lesson: &Lesson| {
        line(chapter_id(entry, lesson), lesson.title, timing::minutes(lesson, meta.pace))
            .data(handle::LEADS_TO, lesson.slug)
    };
    let title = outline.advice().map_or(RECAP, |lesson| lesson.recap_title);
    let recap = line(address::id(meta.slug, ENDING), title, timing::recap_minutes(outline));
    let lines = outline.main.iter().map(of_lesson).chain([recap]);
    let list = tag("ol").class("bare").children(lines.map(|line| tag("li").child(line)));
    let total = tag("span")
        .class("in-all")
        .text(&format!("{} min", timing::main_way_minutes(outline, meta.pace)));
    let head = tag("p").class("kicker").text("Contents ").child(total.clone());
    let summary = tag("summary")
        .child(tag("b").text("Contents"))
        .text(&format!(" {} ", count(outline.main.len(), "chapter")));
    tag("nav").is(handle::CONTENTS).label("Contents").children([
        div("toc-margin").child(head).child(list.clone()),
        tag("details").child(summary.child(total).child(icon(CHEVRON))).child(list),
    ])
}
