//! The file `revise.txt`: the things to remember of all our topics. The build writes it, and the
//! revision page reads it. A record `topic SLUG TITLE` is followed by one record
//! `DEPTH LESSON NAME TEXT` for each of its recaps.

use super::records;
use crate::learning::revision::{Recap, TopicRecaps};
use teaching::lesson::Depth;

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

#[cfg(prerenders)]
pub use build::write;

#[cfg(prerenders)]
mod build {
    use crate::front::record;
    use explainer::words::capitalised;
    use practice::remember::{self, Takeaway};
    use teaching::Lesson;
    use teaching::lesson::{Depth, Outline, archive};
    use teaching::prose::blocks::{Block, blocks};

    /// The paragraphs of an essay's closing advice lean on its table and on its story. So the things
    /// to remember are the table's rows: “Choose: **Jump** · When: Servers are numbered.”
    fn choices(advice: &Lesson) -> Vec<Takeaway> {
        let mut texts = Vec::new();
        for block in blocks(advice.recap) {
            if let Block::Table(table) = block
                && let Some((head, rows)) = table.split_first()
            {
                texts.extend(rows.iter().map(|row| row_as_text(head, row)));
            }
        }
        texts
            .into_iter()
            .zip(1..)
            .map(|(text, number)| Takeaway { name: format!("{}.row-{number}", advice.slug), text })
            .collect()
    }

    /// The first cell is bold, which makes it the gap of a flashcard.
    fn row_as_text(head: &[&str], row: &[&str]) -> String {
        let mut cells = Vec::new();
        for (title, cell) in head.iter().zip(row) {
            let bold = if cells.is_empty() { "**" } else { "" };
            cells.push(format!("{}: {bold}{cell}{bold}", capitalised(title)));
        }
        cells.join(" · ")
    }

    pub fn write() -> String {
        let mut file = String::new();
        for entry in crate::explainers::REGISTRY {
            file += &record(&["topic", entry.meta.slug, entry.meta.title]);
            let advice = Outline::of(teaching::lessons_of(entry)).advice();
            for lesson in archive::with_live_lessons(entry) {
                let is_archived = archive::lessons(entry).iter().any(|it| it.slug == lesson.slug);
                let kind = match lesson.depth {
                    Depth::Main => "main",
                    Depth::Deeper if is_archived => "archived",
                    Depth::Deeper => "deeper",
                };
                let is_advice = advice.is_some_and(|advice| advice.slug == lesson.slug);
                let takeaways =
                    if is_advice { choices(lesson) } else { remember::takeaways(lesson) };
                for takeaway in takeaways {
                    let text = takeaway.text.replace(['\t', '\n'], " ");
                    file += &record(&[kind, lesson.slug, &takeaway.name, &text]);
                }
            }
        }
        file
    }
}
