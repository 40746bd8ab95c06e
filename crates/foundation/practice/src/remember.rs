//! A lesson's takeaways: each paragraph or list item under its heading “What to remember”.

use teaching::Lesson;
use teaching::prose::blocks::{Block, blocks};

#[derive(Clone, Debug, PartialEq)]
pub struct Takeaway {
    /// The lesson's name and the takeaway's number in it: `majority.2`.
    pub name: String,
    pub text: String,
}

pub fn takeaways(lesson: &Lesson) -> Vec<Takeaway> {
    in_recap(lesson.slug, lesson.recap)
}

pub fn in_recap(lesson_name: &str, recap: &str) -> Vec<Takeaway> {
    let texts = blocks(recap).into_iter().flat_map(|block| match block {
        Block::Paragraph(text) => vec![text],
        Block::List(list) => list.items.into_iter().map(|item| item.text).collect(),
        Block::Table(_) | Block::Code(_) | Block::Rules(_) => Vec::new(),
    });
    texts
        .zip(1..)
        .map(|(text, number)| Takeaway { name: format!("{lesson_name}.{number}"), text })
        .collect()
}
