//! The file `revise.txt`: the things to remember of all our topics.

use super::records;
use crate::learning::revision::{Recap, TopicRecaps};
use explainer::lesson::Depth;

/// Reads the file. `None`: the text is something else, such as a host's error page.
pub fn read(file: &str) -> Option<Vec<TopicRecaps<'_>>> {
    let mut topics = Vec::new();
    for fields in records(file) {
        match fields[..] {
            ["topic", slug, title] => topics.push(TopicRecaps { slug, title, recaps: Vec::new() }),
            [depth @ ("main" | "deeper"), lesson, name, text] => {
                let depth = if depth == "main" { Depth::Main } else { Depth::Deeper };
                topics.last_mut()?.recaps.push(Recap { lesson, depth, name, text });
            }
            _ => return None,
        }
    }
    (!topics.is_empty()).then_some(topics)
}

#[cfg(not(target_arch = "wasm32"))]
pub fn write() -> String {
    let mut file = String::new();
    for entry in crate::explainers::REGISTRY {
        file += &super::record(&["topic", entry.meta.slug, entry.meta.title]);
        for lesson in (entry.lessons)() {
            let depth = if lesson.depth == Depth::Main { "main" } else { "deeper" };
            for thing in practice::remember::things(lesson) {
                file += &super::record(&[depth, lesson.slug, &thing.name, &thing.text.replace(['\t', '\n'], " ")]);
            }
        }
    }
    file
}
