//! A lesson's summary, spread over as many slides as its words need.

use super::pages::points;
use super::{Kind, Slide, notes};
use teaching::Lesson;
use teaching::prose::blocks;

/// How many words a page gets, unless one point has more.
const MOST_WORDS: usize = 40;

/// “In real systems” is for the speaker, unless it is the whole summary. Returns the title, the
/// text and the notes.
fn sections(lesson: &Lesson) -> [&'static str; 3] {
    if lesson.recap.is_empty() {
        [lesson.in_practice_title, lesson.in_practice, ""]
    } else {
        [lesson.recap_title, lesson.recap, lesson.in_practice]
    }
}

pub fn slide(lesson: &Lesson, page: usize) -> Option<Slide> {
    let [title, _, for_speaker] = sections(lesson);
    let text = pages(lesson).into_iter().nth(page)?;
    Some(Slide {
        kind: Kind::Text,
        title,
        text,
        notes: notes::plain(&[for_speaker], &[]),
        ..Slide::default()
    })
}

/// The Markdown of each slide.
pub fn pages(lesson: &Lesson) -> Vec<String> {
    let [title, text, _] = sections(lesson);
    let fits =
        |page: &str| count_words(title) + count_words(&blocks::plain(page, &[])) <= MOST_WORDS;
    let mut pages: Vec<String> = Vec::new();
    for point in points(text) {
        match pages.last_mut() {
            Some(page) if fits(&format!("{page}{point}")) => page.push_str(point),
            _ => pages.push(point.into()),
        }
    }
    pages.iter().flat_map(|page| super::pages(Kind::Text, page)).collect()
}

fn count_words(text: &str) -> usize {
    text.split_whitespace().count()
}
