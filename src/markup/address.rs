//! The addresses of pages and of their thumbnails.
//!
//! A *place* is an element of a page that a link can lead to. Its id looks like `/raft/elect.2`. So
//! the browser scrolls there without scripts, and the fragment alone still names the article when
//! the whole site is a single file.

use teaching::lesson::Depth;
use teaching::{Lesson, StepName};

/// Separates topic and lesson in the name of a deeper chapter's page: `quorum--tail`.
const CHAPTER: &str = "--";
/// The name of an article's start, in place of a step.
pub const TOP: &str = "read";
/// The place behind the bar at the top of a page.
pub const CONTENT: &str = "content";
const REAL_SYSTEMS: &str = "real-systems";
/// The pages that are no topic's: the front page, and how the models are checked.
pub const FRONT: &str = "index";
pub const CHECKED: &str = "checked";
/// The screen that lists all that a user has made.
pub const MY_WORK: &str = "work";
/// The place of the front page's gallery.
pub const ALL_TOPICS: &str = "topics";
/// The place of the button that keeps the site offline.
pub const OFFLINE: &str = "offline";
pub const TEACHERS: &str = "teachers";
/// These two comments enclose what the build has written into a page.
pub const MARKS: [&str; 2] = ["<!--written-->", "<!--/written-->"];

pub fn article(topic: &str) -> String {
    format!("{topic}.html")
}

/// The name of the page that has a lesson.
pub fn page_of(topic: &str, lesson: &Lesson) -> String {
    match lesson.depth {
        Depth::Main => topic.into(),
        Depth::Deeper => [topic, CHAPTER, lesson.slug].concat(),
    }
}

pub fn topic_of(page: &str) -> &str {
    page.split(CHAPTER).next().unwrap_or(page)
}

/// The lesson of a deeper chapter's page.
pub fn chapter_of(page: &str) -> Option<&str> {
    page.split_once(CHAPTER).map(|(_, lesson)| lesson)
}

/// A place on one of a topic's pages.
pub fn on_page(page: &str, place: &str) -> String {
    format!("{}#{}", article(page), id(topic_of(page), place))
}

/// The place on a page that says what real systems do.
pub fn real_systems(page: &str) -> String {
    chapter_of(page).map_or(REAL_SYSTEMS.into(), |lesson| format!("{lesson}.{REAL_SYSTEMS}"))
}

/// Where a step is read. If the article skips it, that is the head of its chapter.
pub fn near_step(topic: &str, lesson: &Lesson, step: StepName) -> String {
    let is_in_article = lesson.step(step).is_some_and(|step| step.is_in_article());
    let step = if is_in_article { step } else { StepName::DEFAULT };
    on_page(&page_of(topic, lesson), &step_name(lesson.slug, step))
}

pub fn id(topic: &str, place: &str) -> String {
    format!("/{topic}/{place}")
}

pub fn on_front_page(place: &str) -> String {
    on_page(FRONT, place)
}

/// A step's name together with its lesson's: `elect.2`.
pub fn step_name(lesson: &str, step: StepName) -> String {
    format!("{lesson}.{step}")
}

/// The address in an article for an app fragment: `#/raft?lesson=elect.2` becomes
/// `raft.html#/raft/elect.2`. If the step is on another page, the article forwards to it.
pub fn in_article(fragment: &str) -> String {
    let link = link::parse(fragment).0;
    let step = link.lesson.map(|(lesson, number)| {
        format!("#{}", id(&link.slug, &step_name(&lesson, StepName(number))))
    });
    article(&link.slug) + &step.unwrap_or_default()
}

/// The fragment that opens one of the site's addresses within any page, such as the single file.
pub fn as_fragment(address: &str) -> String {
    match address.split_once(".html") {
        Some((FRONT, "")) => "#/".into(),
        Some((page, "")) => match page.split_once(CHAPTER) {
            Some((topic, lesson)) => {
                format!("#{}", id(topic, &step_name(lesson, StepName::DEFAULT)))
            }
            None => format!("#{}", id(page, TOP)),
        },
        Some((_, fragment)) => fragment.into(),
        None => address.into(),
    }
}

pub fn topic_thumbnail(topic: &str) -> String {
    format!("thumbnails/{topic}.svg")
}

pub fn step_thumbnail(topic: &str, lesson: &str, step: StepName) -> String {
    format!("thumbnails/{topic}/{}.svg", step_name(lesson, step))
}
