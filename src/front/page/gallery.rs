//! All topics by shelf, each with its thumbnail.

use super::section;
use crate::article::{Pictures, svg_in_both_themes};
use crate::explainers::TOPICS;
use crate::markup::address::{self, ALL_TOPICS};
use crate::markup::{Html, div, link, tag, thumbnail};
use crate::thumbnails;
use explainer::Meta;
use explainer::listing::Shelf;
use std::collections::BTreeMap;

pub fn shelves() -> BTreeMap<Shelf, Vec<&'static Meta>> {
    let mut shelves: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for topic in TOPICS {
        shelves.entry(topic.listing.shelf).or_default().push(topic.entry.meta);
    }
    shelves
}

pub fn write(pictures: &mut Pictures) -> Html {
    for topic in TOPICS {
        let (sheet, _) = thumbnails::of_topic(topic.entry, topic.listing.thumbnail);
        pictures.files.push((address::topic_thumbnail(topic.entry.meta.slug), svg_in_both_themes(&sheet)));
    }
    let shelf = |(shelf, topics): (Shelf, Vec<&Meta>)| {
        let head = tag("div").child(tag("h3").text(shelf.title())).child(tag("p").text(shelf.about()));
        div("shelf").child(head).child(tag("ul").class("bare").children(topics.into_iter().map(exhibit)))
    };
    let shelves = shelves().into_iter().filter(|(shelf, _)| *shelf != Shelf::Workshop).map(shelf);
    section(ALL_TOPICS, "Pick something to take apart", "Each picture is the real algorithm, running in your browser.")
        .child(div("shelves").children(shelves))
}

/// The last shelf has tools, and a section of its own.
pub fn workshop() -> Html {
    let tool = |meta: &Meta| {
        let open = link(&["#/", meta.slug].concat()).class("open-tool needs-program");
        exhibit(meta).child(open.text("Start ").text(&meta.title.to_lowercase()))
    };
    let tools = shelves().remove(&Shelf::Workshop).unwrap_or_default().into_iter().map(tool);
    section("workshop", "Then make one yourself", Shelf::Workshop.about())
        .child(tag("ul").class("bare").children(tools))
}

fn exhibit(meta: &Meta) -> Html {
    tag("li").child(link(&address::article(meta.slug)).class("exhibit").children([
        thumbnail(&address::topic_thumbnail(meta.slug)),
        tag("b").text(meta.title),
        tag("p").text(meta.question),
    ]))
}
