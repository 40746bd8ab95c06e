//! The file `revise.txt`: the things to remember of all our topics. The build writes it, and the
//! revision page reads it. A record `topic SLUG TITLE` is followed by one record
//! `DEPTH LESSON NAME TEXT` for each of its recaps.

use super::records;
use crate::learning::revision::{Recap, TopicRecaps};
use explainer::lesson::Depth;

/// Reads the file. `None`: the text is something else, such as a host's error page.
pub fn read(file: &str) -> Option<Vec<TopicRecaps<'_>>> {
    let mut topics = Vec::new();
    for fields in records(file) {
        match fields[..] {
            ["topic", slug, title] => topics.push(TopicRecaps { slug, title, recaps: Vec::new() }),
            [kind @ ("main" | "deeper" | "archived"), lesson, name, text] => {
                let depth = if kind == "main" { Depth::Main } else { Depth::Deeper };
                topics.last_mut()?.recaps.push(Recap {
                    lesson,
                    depth,
                    is_archived: kind == "archived",
                    name,
                    text,
                });
            }
            _ => return None,
        }
    }
    (!topics.is_empty()).then_some(topics)
}

#[cfg(not(target_arch = "wasm32"))]
pub fn write() -> String {
    use explainer::lesson::archive;

    let mut file = String::new();
    for entry in crate::explainers::REGISTRY {
        file += &super::record(&["topic", entry.meta.slug, entry.meta.title]);
        for lesson in archive::with_live_lessons(entry) {
            let is_archived = archive::lessons(entry).iter().any(|it| it.slug == lesson.slug);
            let kind = match lesson.depth {
                Depth::Main => "main",
                Depth::Deeper if is_archived => "archived",
                Depth::Deeper => "deeper",
            };
            for takeaway in practice::remember::takeaways(lesson) {
                let text = takeaway.text.replace(['\t', '\n'], " ");
                file += &super::record(&[kind, lesson.slug, &takeaway.name, &text]);
            }
        }
    }
    file
}
