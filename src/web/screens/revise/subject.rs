//! Works out from a link what the revision sheet covers: a course, the first sections of a course,
//! or a list of topics.

use crate::front::courses::Courses;
use crate::learning::course::{Course, NAME_KEY, TEXT_KEY};
use crate::learning::progress::Progress;
use crate::learning::revision::{Library, SECTIONS_KEY, Sheet};
use link::Link;
use practice::url::{REVISE, TOPICS};

pub const ALL_TOPICS: &str = "All topics";

/// What is being revised: the sheet, and the texts of its heading.
pub struct Subject<'a> {
    /// The small label above the title.
    pub kicker: String,
    pub title: String,
    pub byline: Option<String>,
    /// The link to this page. It names the course, if there is one.
    pub link: Link,
    pub sheet: Sheet<'a>,
}

impl<'a> Subject<'a> {
    /// The course or topics that the link names. If it names none that exist, this falls back to
    /// the reader's current course, or else to all topics that have exercises.
    pub fn of(
        link: &Link,
        library: Library<'a>,
        courses: &Courses,
        progress: &Progress,
    ) -> Subject<'a> {
        let mut problems = Vec::new();
        let named = match courses.in_link(link) {
            Some(Ok(course)) => Some(Subject::of_course(&course, link, library)),
            Some(Err(why)) => {
                problems.push(format!("The course cannot be opened: {why}."));
                None
            }
            None => {
                let mut subject = Subject::of_topics(&topics_in(link), library, progress);
                problems.append(&mut subject.sheet.problems);
                Some(subject).filter(|subject| !subject.sheet.groups.is_empty())
            }
        };
        let readers_course = || {
            let (_title, fragment) = progress.course.as_ref()?;
            let (link, _) = link::parse(fragment);
            let course = courses.in_link(&link)?.ok()?;
            Some(Subject::of_course(&course, &link, library))
        };
        let all_topics = || Subject::of_topics(&library.topics_with_exercises(), library, progress);
        let mut subject = named.or_else(readers_course).unwrap_or_else(all_topics);
        subject.sheet.problems.extend(problems.into_iter().chain(unused_parts(link)));
        subject
    }

    /// The link may limit the sheet to a number of sections from the course's start.
    fn of_course(course: &Course, link: &Link, library: Library<'a>) -> Subject<'a> {
        let sections = &course.sections[..];
        let limit = values(link, SECTIONS_KEY).last();
        let first_sections = limit.and_then(|text| {
            let count: usize = text.parse().ok()?;
            if count == 0 { None } else { sections.get(..count) }
        });

        let mut sheet = library.of_sections(first_sections.unwrap_or(sections));
        if limit.is_some() && first_sections.is_none() {
            sheet.problems.push(format!(
                "“{SECTIONS_KEY}” must be from 1 to {}. This is the whole course.",
                sections.len()
            ));
        }

        let kicker = match first_sections {
            Some([.., last]) => format!("Revise up to {}", last.title),
            _ => "Revise a course".into(),
        };
        let is_teachers_own = values(link, TEXT_KEY).next().is_some();
        Subject {
            kicker,
            title: course.title.clone(),
            byline: is_teachers_own.then(|| course.byline()),
            link: Link { slug: REVISE.into(), ..link.clone() },
            sheet,
        }
    }

    fn of_topics(slugs: &[&str], library: Library<'a>, progress: &Progress) -> Subject<'a> {
        let sheet = library.of_topics(slugs, progress);
        let title = if let [only] = &sheet.groups[..] {
            &only.title
        } else if slugs == library.topics_with_exercises() {
            ALL_TOPICS
        } else {
            "What to remember"
        };
        let link = Link { slug: REVISE.into(), ..Link::default() };
        Subject { kicker: "Revise".into(), title: title.into(), byline: None, link, sheet }
    }
}

/// All values of one of the link's parameters.
fn values<'a>(link: &'a Link, key: &'a str) -> impl Iterator<Item = &'a str> {
    link.parts.iter().filter(move |(name, _)| name == key).map(|(_, value)| value.as_str())
}

fn topics_in(link: &Link) -> Vec<&str> {
    values(link, TOPICS)
        .flat_map(|list| list.split(','))
        .map(str::trim)
        .filter(|slug| !slug.is_empty())
        .collect()
}

/// A complaint for each parameter of the link that has no effect.
fn unused_parts(link: &Link) -> impl Iterator<Item = String> {
    let keys = || link.parts.iter().map(|(key, _)| key.as_str());
    let is_course = keys().any(|key| key == NAME_KEY || key == TEXT_KEY);
    let used: &[&str] = if is_course { &[NAME_KEY, TEXT_KEY, SECTIONS_KEY] } else { &[TOPICS] };
    keys().filter(|key| !used.contains(key)).map(|key| {
        format!(
            "“{}” in the address is ignored. Name either “{TOPICS}” or a “{NAME_KEY}”.",
            link::shorten(key)
        )
    })
}
