//! The end of an article: what to remember, deeper chapters, what real systems do, terms, sources,
//! and links to the simulator, the slides and the embed code. A *band* is a coloured section across
//! the page.

use super::pictures::emblem;
use super::{DEEPER, ENDING, all_topics, listed, outline};
use crate::markup::top_bar::neighbours;
use crate::markup::{
    ARROW, Html, Words, address, div, fragment, handle, icon, link, tag, thumbnail,
};
use explainer::{AGREES_WITH, Entry, Registration};
use practice::url::{PRACTICE, with_topics};
use std::collections::BTreeSet;
use teaching::Lesson;
use teaching::lesson::{IN_PRACTICE, RECAP, glossary, timing};
use teaching::prose::blocks::{Block, blocks};
use teaching::prose::{Piece, pieces};

/// The band that closes an article's main page: its recap, and the deeper chapters.
pub fn of_main_way(topic: &Registration) -> Html {
    let entry = topic.entry;
    let slug = topic.entry.meta.slug;
    let outline = outline(topic.entry);
    let [_, next] = neighbours(&all_topics(), listed(topic));
    let next = link(&address::article(next.slug)).text("Next: ").text(next.title);
    let onward = match test_yourself(slug) {
        Some(test) => div("ways-out").children([
            test.class("go-on needs-program").child(icon(ARROW)),
            next.class("next-topic").text(" ›"),
        ]),
        None => div("ways-out").child(next.class("go-on next-topic").child(icon(ARROW))),
    };
    let onward = onward.child(link(&format!("#/{slug}")).text("Explore the whole simulator ›"));
    let mut band = tag("section").class("band");
    let mut summary = div("summary");
    if outline.advice().is_none() {
        band = band.attr("id", &address::id(slug, ENDING));
        summary = summary.children(recap(slug, outline.main));
    }
    band.child(summary.child(onward)).children(cards(entry, outline.deeper.iter()))
}

/// An essay's closing section, which takes the place of the recap. `None` for other articles.
pub fn advice(entry: &Entry) -> Option<Html> {
    let lesson = outline(entry).advice()?;
    Some(
        tag("section").class("closing").attr("id", &address::id(entry.meta.slug, ENDING)).children(
            [
                tag("h2").text(lesson.recap_title),
                handle::PROSE.div().child(Words::default().blocks(lesson.recap)),
            ],
        ),
    )
}

/// The link to a topic's exercises, if it has any.
pub fn test_yourself(topic: &str) -> Option<Html> {
    let has_exercises = practice::library::of(topic).is_ok_and(|all| !all.is_empty());
    has_exercises.then(|| link(&with_topics(PRACTICE, &[topic])).text("Test yourself"))
}

/// The band of a deeper chapter, which offers the others.
pub fn of_chapter(entry: &Entry, lesson: &Lesson) -> Html {
    let slug = entry.meta.slug;
    let back = link(&address::on_page(slug, ENDING))
        .class("go-on")
        .text("Back to ")
        .text(entry.meta.title);
    let summary = div("summary")
        .children(recap(slug, std::slice::from_ref(lesson)))
        .child(div("ways-out").child(back));
    let others = outline(entry).deeper.iter().filter(|other| other.slug != lesson.slug);
    tag("section").class("band").child(summary).children(cards(entry, others))
}

fn emblem_of(topic: &str, lesson: &Lesson) -> Html {
    thumbnail(&address::step_thumbnail(topic, lesson.slug, emblem(lesson)))
}

fn recap(topic: &str, lessons: &[Lesson]) -> Option<Html> {
    let line = |lesson: &Lesson| {
        tag("li")
            .child(emblem_of(topic, lesson))
            .child(handle::PROSE.div().child(Words::default().blocks(lesson.recap)))
    };
    let lines: Vec<_> =
        lessons.iter().filter(|lesson| !lesson.recap.is_empty()).map(line).collect();
    if lines.is_empty() {
        return None;
    }
    let list = tag("ul").class("bare recap").children(lines);
    Some(fragment().child(tag("h2").text(RECAP)).child(list))
}

/// A linked card for each of these deeper chapters. `None` if there are none.
fn cards(entry: &Entry, lessons: impl Iterator<Item = &'static Lesson>) -> Option<Html> {
    let meta = entry.meta;
    let card = |lesson: &Lesson| {
        let way = link(&address::article(&address::page_of(meta.slug, lesson)))
            .data(handle::LEADS_TO, lesson.slug);
        let minutes = tag("small").text(&format!(" {} min", timing::minutes(lesson, meta.pace)));
        tag("li").child(way.children([
            emblem_of(meta.slug, lesson),
            tag("span").text(lesson.title),
            minutes,
        ]))
    };
    let cards: Vec<_> = lessons.map(card).collect();
    if cards.is_empty() {
        return None;
    }
    let heading = tag("h2").class("kicker").text(DEEPER);
    let list = tag("ul").class("bare").children(cards);
    Some(tag("nav").class("deeper").label(DEEPER).child(heading).child(list))
}

/// What a reader may look up after the page with these lessons.
pub fn appendix(entry: &Entry, page: &str, lessons: &[Lesson]) -> Html {
    let meta = entry.meta;
    let sources = meta.sources.iter().map(|source| {
        tag("li").child(link(source.url).attr("rel", "noreferrer").text(source.what))
    });
    let list = |title, lines: Vec<String>| {
        let items = tag("ul").children(lines.iter().map(|line| tag("li").text(line)));
        if lines.is_empty() { None } else { Some(fold(title, items)) }
    };
    tag("section")
        .class("column appendix")
        .attr("id", &address::id(meta.slug, &address::real_systems(page)))
        .children(in_practice(lessons))
        .children(terms(lessons))
        .children(list(
            "Where this model is simpler than real systems",
            meta.simplified.iter().map(|line| line.to_string()).collect(),
        ))
        .children(list(AGREES_WITH, meta.agreements()))
        .children([
            fold("Sources", tag("ol").class("sources").children(sources)),
            ways_on(entry, lessons),
        ])
}

/// What the lessons say about real systems. Consecutive tables with the same header become one.
fn in_practice(lessons: &[Lesson]) -> Option<Html> {
    let mut all = Vec::new();
    for block in lessons.iter().flat_map(|lesson| blocks(lesson.in_practice)) {
        match (all.last_mut(), block) {
            (Some(Block::Table(rows)), Block::Table(more)) if rows.first() == more.first() => {
                rows.extend(more.into_iter().skip(1))
            }
            (_, block) => all.push(block),
        }
    }
    if all.is_empty() {
        return None;
    }
    let text = handle::PROSE
        .div()
        .class("practice")
        .children(all.iter().map(|block| Words::default().block(block)));
    Some(fragment().child(tag("h2").text(IN_PRACTICE)).child(text))
}

fn fold(title: &str, content: Html) -> Html {
    tag("details").class("fold").child(tag("summary").text(title)).child(content)
}

/// The definitions of the terms in these lessons, also for readers who cannot tap them.
fn terms(lessons: &[Lesson]) -> Option<Html> {
    let of_steps = lessons
        .iter()
        .flat_map(|lesson| lesson.steps)
        .flat_map(|step| [step.lead, step.prompt(), step.text]);
    let texts = lessons
        .iter()
        .flat_map(|lesson| [lesson.opening, lesson.recap, lesson.in_practice])
        .chain(of_steps);
    let name = |piece| if let Piece::Term(_, name) = piece { Some(name) } else { None };
    let names: BTreeSet<_> = texts.flat_map(pieces).filter_map(name).collect();
    if names.is_empty() {
        return None;
    }

    let lines = |term: &glossary::Term| {
        [tag("dt").text(&term.title), tag("dd").child(Words::default().line(&term.definition))]
    };
    let list =
        tag("dl").children(names.iter().filter_map(|name| glossary::find(name)).flat_map(lines));
    Some(fold("The terms of this article", list))
}

/// The links to Explore, Present and Embed. The constants are the SVG paths of their icons.
fn ways_on(entry: &Entry, lessons: &[Lesson]) -> Html {
    const SLIDERS: &str = "M3 7h3m4 0h11M3 17h11m4 0h3M6 7a2 2 0 1 0 0-.1M14 17a2 2 0 1 0 0-.1";
    const SCREEN: &str = "M4 4h16v12H4zM12 16v4M8 20h8";
    const BRACKETS: &str = "M8 6l-6 6 6 6M16 6l6 6-6 6";
    let way = |element: Html, icon_path, name, about| {
        element.child(tag("b").child(icon(icon_path)).text(name)).child(tag("span").text(about))
    };
    let first = lessons
        .first()
        .map(|lesson| link::write(&lesson.link(lesson.first_step())))
        .unwrap_or_default();
    tag("nav").class("ways-on").label("Ways on").children([
        way(
            link(&format!("#/{}", entry.meta.slug)),
            SLIDERS,
            "Explore",
            "The whole simulator, with every setting.",
        ),
        way(
            link(&format!("?present{first}")),
            SCREEN,
            "Present",
            "This page as slides, one figure at a time.",
        ),
        way(
            handle::TO_SHARE.button(),
            BRACKETS,
            "Embed",
            "Any figure, live, in a page of your own.",
        ),
    ])
}
