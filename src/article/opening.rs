//! An article's first screen: the answer in short, beside a picture with one thing to press.

use super::ending::test_yourself;
use super::section::{frame, play_button};
use super::{Pictures, chapter_id, outline};
use crate::markup::controls::first_control;
use crate::markup::run_marks::Described;
use crate::markup::{Html, Words, address, div, fragment, handle, icon, link, prompts, tag};
use explainer::words::count;
use explainer::{Entry, Registration};
use teaching::lesson::{Control, timing};
use teaching::snapshots::Screen;
use teaching::{Lesson, Step, handout};

const DOWN: &str = "M12 4v15M6 13l6 6 6-6";

pub fn first_screen(topic: &Registration, pictures: &mut Pictures) -> Html {
    let entry = topic.entry;
    let meta = topic.entry.meta;
    let screen = tag("section").class("first-answer").child(div("article-head").children([
        tag("p").class("kicker").text(topic.listing.category.title()),
        handle::ARTICLE_TITLE.html().attr("tabindex", "-1").text(meta.title),
        tag("p").class("standfirst").text(meta.question),
    ]));
    let in_short = outline(entry).in_short.and_then(|lesson| Some((lesson, lesson.steps.first()?)));
    let Some((lesson, step)) = in_short.or_else(|| stand_in(topic)) else { return screen };
    let mut run = handout::run(entry, step);
    let still = pictures.add_still(&mut *run, step, "opening", Screen::OPENING);
    let words = Words { readouts: &run.readouts(), run: Some(&*run) };
    let (screen, answer, caption) = if lesson.is_in_short() {
        let screen = screen.attr("id", &chapter_id(entry, lesson));
        (screen, words.blocks(step.lead), words.line(step.text))
    } else {
        (screen, tag("p").text(meta.claim), fragment().text(step.title))
    };
    let marked =
        |class, text| Described::Start.by(div(class)).children([Described::Start.mark(), text]);
    let bar = div("figure-bar")
        .child(first_control(step, &*run))
        .children([marked("scene", tag("p").child(caption)), prompts::reset_button()])
        .children(play_button(step, &*run, ""));
    let in_short = div("in-short").children([
        tag("h2").class("kicker").text("In short"),
        marked("answer-in-short", handle::PROSE.div().child(answer)),
    ]);
    screen.data(handle::OPENS_WITH, &address::step_name(lesson.slug, step.name)).children([
        handle::FIGURE.html().label(meta.question).child(frame(still)).child(bar),
        in_short.children(way_in(entry)),
    ])
}

/// The step for a topic without a lesson “In short”: one with a control, and with a picture that
/// its author has singled out.
fn stand_in(topic: &Registration) -> Option<(&'static Lesson, &'static Step)> {
    let (thumbnails_run, _) = link::parse(&format!("#/?{}", topic.listing.thumbnail.run));
    // Reversed for `min_by_key`, which takes the first of equally good steps.
    let merits = |(_, step): &(&Lesson, &Step)| {
        let run = step.link();
        let has_control = step.task.is_none()
            && step.controls.first().is_some_and(|control| control.target != Control::HANDLES);
        let is_topics_thumbnail =
            run.parts == thumbnails_run.parts && run.actions == thumbnails_run.actions;
        std::cmp::Reverse((has_control, is_topics_thumbnail, step.metadata.thumbnail.is_some()))
    };
    let of_lesson = |lesson: &'static Lesson| {
        lesson.article_steps().into_iter().map(move |step| (lesson, step))
    };
    outline(topic.entry).main.iter().flat_map(of_lesson).min_by_key(merits)
}

/// “Start reading”, with the article's length and a link to its exercises.
fn way_in(entry: &Entry) -> Option<Html> {
    let outline = outline(entry);
    let start = link(&format!("#{}", chapter_id(entry, outline.main.first()?)))
        .class("go-on")
        .text("Start reading");
    let minutes = count(timing::main_way_minutes(outline, entry.meta.pace) as usize, "minute");
    let length = tag("p")
        .class("in-all")
        .child(tag("b").text(&minutes))
        .text(" ")
        .text(&count(outline.main.len(), "chapter"));
    let test = test_yourself(entry.meta.slug);
    let test = test.map(|way| {
        tag("p").class("know-it needs-program").text("Know this already? ").child(way.text(" ›"))
    });
    Some(div("start-reading").child(start.child(icon(DOWN))).child(length).children(test))
}
