//! What a link asks to revise.

use crate::front::courses::Courses;
use crate::learning::course::{Course, NAME_KEY, TEXT_KEY};
use crate::learning::progress::Progress;
use crate::learning::revision::{Library, SECTIONS_KEY, Sheet};
use link::Link;
use practice::url::{REVISE, TOPICS};

pub const ALL_TOPICS: &str = "All topics";

pub struct Subject<'a> {
    pub kicker: String,
    pub title: String,
    pub byline: Option<String>,
    /// It names the course, if there is one.
    pub link: Link,
    pub sheet: Sheet<'a>,
}

impl<'a> Subject<'a> {
    /// A link that names nothing that exists gets the reader's course, or else the topics with
    /// exercises.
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
        let readers = || {
            let link = link::parse(&progress.course.as_ref()?.1).0;
            Some(Subject::of_course(&courses.in_link(&link)?.ok()?, &link, library))
        };
        let default = || Subject::of_topics(&library.topics_with_exercises(), library, progress);
        let mut subject = named.or_else(readers).unwrap_or_else(default);
        subject.sheet.problems.extend(problems.into_iter().chain(unused_parts(link)));
        subject
    }

    fn of_course(course: &Course, link: &Link, library: Library<'a>) -> Subject<'a> {
        let all = &course.sections[..];
        let wanted = values(link, SECTIONS_KEY).last();
        let first =
            wanted.and_then(|number| all.get(..number.parse().ok().filter(|number| *number > 0)?));
        let mut sheet = library.of_sections(first.unwrap_or(all));
        if wanted.is_some() && first.is_none() {
            sheet.problems.push(format!(
                "“{SECTIONS_KEY}” must be from 1 to {}. This is the whole course.",
                all.len()
            ));
        }
        let last = first.and_then(<[_]>::last);
        Subject {
            kicker: last.map_or("Revise a course".into(), |section| {
                format!("Revise up to {}", section.title)
            }),
            title: course.title.clone(),
            byline: values(link, TEXT_KEY).next().map(|_| course.byline()),
            link: Link { slug: REVISE.into(), ..link.clone() },
            sheet,
        }
    }

    fn of_topics(slugs: &[&str], library: Library<'a>, progress: &Progress) -> Subject<'a> {
        let sheet = library.of_topics(slugs, progress);
        let title = match &sheet.groups[..] {
            [only] => &only.title,
            _ if slugs == library.topics_with_exercises() => ALL_TOPICS,
            _ => "What to remember",
        };
        let link = Link { slug: REVISE.into(), ..Link::default() };
        Subject { kicker: "Revise".into(), title: title.into(), byline: None, link, sheet }
    }
}

fn values<'a>(link: &'a Link, key: &'a str) -> impl Iterator<Item = &'a str> {
    link.parts.iter().filter(move |(known, _)| known == key).map(|(_, value)| value.as_str())
}

fn topics_in(link: &Link) -> Vec<&str> {
    values(link, TOPICS)
        .flat_map(|list| list.split(','))
        .map(str::trim)
        .filter(|slug| !slug.is_empty())
        .collect()
}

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
