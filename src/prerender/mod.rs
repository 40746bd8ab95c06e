//! Makes the site's generated files from the repository's text files. For a release, the program
//! `native` writes all of them. The development build makes each in the browser when the page asks
//! for it.

pub mod mistakes;

use crate::article::{self, Pictures, listing, svg_in_both_themes};
use crate::explainers::TOPICS;
use crate::front::page::checked;
use crate::front::{self, courses};
use crate::markup::address::{self, CHECKED, FRONT};
use crate::markup::algorithm::listings_file;
use crate::thumbnails;
use explainer::Registration;
use std::io;
use teaching::lesson::{archive, glossary, library};

/// Makes the text of a file. An empty text means that the site has no such file.
pub type Make = Box<dyn Fn() -> io::Result<String>>;

/// The path of each file that is not a page or one of its pictures, and how it is made. Making one
/// fails if its sources cannot be parsed, but runs no lesson.
pub fn files() -> Vec<(String, Make)> {
    let mut files: Vec<(String, Make)> = vec![
        ("lessons/glossary.txt".into(), Box::new(glossary::file)),
        ("lessons/exercises.txt".into(), Box::new(exercises)),
        ("courses.txt".into(), Box::new(courses::write)),
        ("revise.txt".into(), Box::new(|| Ok(front::recaps::write()))),
        ("search.txt".into(), Box::new(front::index::write)),
    ];
    for topic in TOPICS {
        let slug = topic.entry.meta.slug;
        let of_topic: [(String, Make); 4] = [
            (format!("lessons/{slug}.txt"), Box::new(|| live_lessons(topic))),
            (format!("lessons/{}", archive::site_file(slug)), Box::new(|| archived_lessons(topic))),
            (format!("lessons/{}", listings_file(slug)), Box::new(|| listings(topic))),
            (address::topic_thumbnail(slug), Box::new(|| Ok(thumbnail(topic)))),
        ];
        files.extend(of_topic);
    }
    files
}

/// The content of the page `NAME.html`, between its `address::MARKS`. `source_url` is the address
/// of the source code, and may be empty.
pub fn page(name: &str, source_url: &str, pictures: &mut Pictures) -> io::Result<String> {
    match name {
        FRONT => {
            let file = courses::write()?;
            let courses = courses::read(&file)
                .ok_or_else(|| io::Error::other("the courses cannot be read back"))?;
            Ok(front::page::write(&courses.ours, source_url, pictures))
        }
        CHECKED => Ok(checked::write(source_url)),
        _ => article::page(topic(address::topic_of(name))?, name, pictures)
            .map(|page| page.html)
            .ok_or_else(|| io::Error::other(format!("there is no page “{name}”"))),
    }
}

pub fn topic(slug: &str) -> io::Result<&'static Registration> {
    let topic = TOPICS.iter().copied().find(|topic| topic.entry.meta.slug == slug);
    topic.ok_or_else(|| io::Error::other(format!("“{slug}” is not a topic")))
}

fn exercises() -> io::Result<String> {
    let bundles = TOPICS.iter().map(|topic| practice::library::bundle(topic.entry.meta.slug));
    let bundle = bundles.collect::<io::Result<String>>()?;
    practice::library::read(&bundle).map_err(|mistake| io::Error::other(mistake.to_string()))?;
    Ok(bundle)
}

fn live_lessons(topic: &Registration) -> io::Result<String> {
    let bundle = library::bundle(topic.entry.meta.slug)?;
    ensure_readable(topic, bundle, ["lessons/", ""])
}

fn archived_lessons(topic: &Registration) -> io::Result<String> {
    let bundle = library::archive_bundle(topic.entry.meta.slug)?;
    ensure_readable(topic, bundle, ["archive/", "archive/"])
}

/// Returns the bundle, or says which of its files cannot be parsed. The folders of its lessons and
/// of its questions are relative to the topic's.
fn ensure_readable(
    topic: &Registration,
    bundle: String,
    [lessons_folder, questions_folder]: [&str; 2],
) -> io::Result<String> {
    let slug = topic.entry.meta.slug;
    let bundle: &str = bundle.leak();
    let mut mistakes = Vec::new();
    for mistake in library::read_bundle(slug, bundle, (topic.entry.guess)()).filter_map(Result::err)
    {
        mistakes.push(format!("topics/{slug}/{lessons_folder}{mistake}"));
    }
    let file = library::QUESTIONS_FILE;
    if let Some(text) = library::file_in(bundle, file)
        && let Err((line, why)) = questions::parse(text, slug)
    {
        mistakes.push(format!("topics/{slug}/{questions_folder}{file}:{line}: {why}"));
    }
    if mistakes.is_empty() { Ok(bundle.into()) } else { Err(io::Error::other(mistakes.join("\n"))) }
}

/// The source code that a topic's lessons include.
fn listings(topic: &Registration) -> io::Result<String> {
    let folder = library::folder(topic.entry.meta.slug);
    listing::bundle(topic.entry).map_err(|why| io::Error::other(format!("{folder}: {why}")))
}

fn thumbnail(topic: &Registration) -> String {
    let (sheet, _) = thumbnails::of_topic(topic.entry, topic.listing.thumbnail);
    svg_in_both_themes(&sheet)
}
