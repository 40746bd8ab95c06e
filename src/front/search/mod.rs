//! Finds topics, lessons, Explore's questions, courses, settings and errors for a query in a
//! reader's own words.
//!
//! The index has *pages*, which are the possible results, and each page has *passages*, such as a
//! lesson's steps. `query` turns the typed text into stems, `ranking` scores them with BM25,
//! `results` picks the hits, and `excerpt` finds the sentence to show.

mod excerpt;
mod query;
mod ranking;
mod results;
pub mod words;

use super::records;
use super::setting_names::{asks_for, is_compound, normalised};
use crate::markup::address;
use parsers::known_errors::Message;
use query::Query;
use ranking::Ranker;
use teaching::StepName;

/// How many settings and errors a search gives at most, besides its other results.
const MOST_SETTINGS: usize = 3;
const MOST_ERRORS: usize = 3;
/// The beginning of an exception's name is enough if it has this many letters.
const SHORTEST_ERROR_PREFIX: usize = 12;

/// Separates the titles, search terms and readers' questions of a passage.
pub const PHRASE_SEPARATOR: &str = ",";
/// The first field of the record that lists the front page's topics.
pub const FEATURED_RECORD: &str = "featured";

#[derive(Clone, Copy, PartialEq)]
pub enum Kind {
    Topic,
    Lesson,
    Question,
    /// A course, a calculator, or a page of practice.
    Other,
    /// It has no passages, and is found by its title, which is its real name.
    Setting,
    /// It is found by its `KnownError::phrases`.
    Error,
}

impl Kind {
    const ALL: [Kind; 6] =
        [Kind::Topic, Kind::Lesson, Kind::Question, Kind::Other, Kind::Setting, Kind::Error];

    /// The first field of a page's record.
    pub fn key(self) -> &'static str {
        match self {
            Kind::Topic => "topic",
            Kind::Lesson => "lesson",
            Kind::Question => "question",
            Kind::Other => "other",
            Kind::Setting => "setting",
            Kind::Error => "error",
        }
    }
}

/// The part of a page that a passage is.
#[derive(Clone, Copy, PartialEq)]
pub enum Place {
    /// The title, the search terms and other words that stand for the whole page.
    Names,
    /// A lesson's opening and its recap.
    Summary,
    Step(StepName),
    RealSystems,
    Question,
}

impl Place {
    /// The first field of a passage's record.
    pub fn key(self) -> String {
        match self {
            Place::Names => "names".into(),
            Place::Summary => "summary".into(),
            Place::Step(name) => name.to_string(),
            Place::RealSystems => "real".into(),
            Place::Question => "text".into(),
        }
    }

    fn read(key: &str) -> Option<Place> {
        let mut named =
            [Place::Names, Place::Summary, Place::RealSystems, Place::Question].into_iter();
        StepName::read(key).map(Place::Step).or_else(|| named.find(|place| place.key() == key))
    }
}

pub struct Page<'a> {
    pub kind: Kind,
    pub link: &'a str,
    pub title: &'a str,
    pub about: &'a str,
    /// The topic that it counts for, and whose thumbnail is shown beside it.
    pub topic: &'a str,
    topic_number: usize,
    /// The first has the page's names.
    passages: Vec<Passage<'a>>,
    /// Only an error has any.
    phrases: &'a str,
}

struct Passage<'a> {
    place: Place,
    title: &'a str,
    /// The name of the written page that has it. Empty for a course, and for a step that the
    /// article skips.
    written: &'a str,
    /// The stems of titles and search terms, in their order. `heading` and `text` have each stem
    /// once.
    names: &'a str,
    /// The stems of the readers' questions that a step answers, in their order.
    questions: &'a str,
    heading: &'a str,
    text: &'a str,
}

pub struct Index<'a> {
    pub pages: Vec<Page<'a>>,
    /// For each topic, whether the front page features it.
    is_featured: Vec<bool>,
    ranker: Ranker<'a>,
}

#[derive(Default)]
pub struct Found<'a> {
    /// The best comes first.
    pub hits: Vec<Hit<'a>>,
    /// The words of the query that the first hit's topic does not have. Empty if that hit is an
    /// error or a setting.
    pub missing_words: Vec<String>,
    query: Query<'a>,
}

impl Found<'_> {
    /// The sentence that a hit matched, from the bundle of its topic's lessons.
    pub fn sentence(&self, hit: &Hit, bundle: &str) -> Option<String> {
        excerpt::sentence(hit, &self.query.terms, bundle)
    }
}

pub struct Hit<'a> {
    pub page: &'a Page<'a>,
    /// The passage that answers best. `None`: the page as a whole.
    passage: Option<&'a Passage<'a>>,
}

impl<'a> Hit<'a> {
    fn whole(page: &'a Page<'a>) -> Hit<'a> {
        Hit { page, passage: None }
    }

    /// Whether `Found::sentence` has a text to look in.
    pub fn has_text(&self) -> bool {
        self.passage.is_some()
    }

    fn place(&self) -> Place {
        self.passage.map_or(Place::Names, |passage| passage.place)
    }

    /// For a lesson, the link opens a step.
    pub fn link(&self) -> String {
        match (self.page.kind, self.place()) {
            (Kind::Lesson, Place::Step(name)) => format!("{}.{name}", self.page.link),
            (Kind::Lesson, _) => format!("{}.1", self.page.link),
            _ => self.page.link.into(),
        }
    }

    /// The place of the answer: in an article, if the article has the answer.
    pub fn address(&self) -> String {
        let page =
            self.passage.or(self.page.passages.first()).map_or("", |passage| passage.written);
        if self.place() == Place::RealSystems {
            return address::on_page(page, &address::real_systems(page));
        }
        match (page, link::parse(&self.link()).0.lesson) {
            ("", _) => self.link(),
            (page, Some((lesson, number))) => {
                address::on_page(page, &address::step_name(&lesson, StepName(number)))
            }
            (page, None) => address::article(page),
        }
    }

    /// The line under the title.
    pub fn about(&self) -> String {
        let heading = self.passage.map(|passage| passage.title).filter(|title| !title.is_empty());
        match heading {
            Some(heading) => format!("{}, at “{heading}”", self.page.about),
            None => self.page.about.into(),
        }
    }
}

/// Reads the file that `index::write` makes. `None`: the text is something else.
pub fn read(file: &str) -> Option<Index<'_>> {
    let mut pages: Vec<Page> = Vec::new();
    let mut topics = Vec::new();
    let mut featured = Vec::new();
    for fields in records(file) {
        let kind = Kind::ALL.into_iter().find(|kind| fields.first() == Some(&kind.key()));
        match (kind, &fields[..]) {
            (Some(kind), &[_, link, title, about, topic, phrases]) => {
                if !topics.contains(&topic) {
                    topics.push(topic);
                }
                let topic_number = topics.iter().position(|known| *known == topic)?;
                pages.push(Page {
                    kind,
                    link,
                    title,
                    about,
                    topic,
                    topic_number,
                    passages: Vec::new(),
                    phrases,
                });
            }
            (None, [FEATURED_RECORD, slugs @ ..]) => featured = slugs.to_vec(),
            (None, &[place, title, written, names, questions, heading, text]) => {
                let passage = Passage {
                    place: Place::read(place)?,
                    title,
                    written,
                    names,
                    questions,
                    heading,
                    text,
                };
                pages.last_mut()?.passages.push(passage);
            }
            _ => return None,
        }
    }
    let is_featured = topics.iter().map(|topic| featured.contains(topic)).collect();
    let ranker = Ranker::new(&pages, topics.len());
    Some(Index { pages, is_featured, ranker })
}

/// The errors that a query quotes come first. Settings come next if the query is spelt as in a
/// configuration, and last if it has plain words.
pub fn search<'a>(index: &'a Index<'a>, text: &str) -> Found<'a> {
    let query = Query::read(text, &index.ranker);
    let mut hits = errors(index, text);
    let mut settings = settings(index, text);
    let is_spelt_like_setting = is_compound(text) || words::split_camel_case(text) != text;
    if is_spelt_like_setting {
        hits.append(&mut settings);
    }
    hits.extend(results::ranked(index, &query).into_iter().chain(settings));
    results::offer_topic(index, &mut hits);
    let first = hits
        .first()
        .map(|hit| hit.page)
        .filter(|page| !matches!(page.kind, Kind::Error | Kind::Setting));
    let missing_words =
        first.map(|page| query.missing_in(page.topic_number, &index.ranker)).unwrap_or_default();
    Found { hits, missing_words, query }
}

fn errors<'a>(index: &'a Index<'a>, query: &str) -> Vec<Hit<'a>> {
    let message = Message::new(query);
    let typed = normalised(query);
    let is_quoted = |phrase| message.has(phrase) || is_name(&typed, phrase);
    let errors = index.pages.iter().filter(|page| page.kind == Kind::Error);
    errors
        .filter(|error| error.phrases.split(" | ").any(is_quoted))
        .take(MOST_ERRORS)
        .map(Hit::whole)
        .collect()
}

/// Whether a normalised query is a whole phrase, or the beginning of an exception's name.
fn is_name(typed: &str, phrase: &str) -> bool {
    let name = normalised(phrase);
    let is_exception = !phrase.contains(' ');
    let is_prefix = typed.len() >= SHORTEST_ERROR_PREFIX && name.starts_with(typed);
    typed == name || (is_exception && is_prefix)
}

fn settings<'a>(index: &'a Index<'a>, query: &str) -> Vec<Hit<'a>> {
    let named =
        index.pages.iter().filter(|page| page.kind == Kind::Setting && asks_for(query, page.title));
    let (whole, partial): (Vec<_>, Vec<_>) =
        named.partition(|setting| setting.title == query.trim());
    whole.into_iter().chain(partial).take(MOST_SETTINGS).map(Hit::whole).collect()
}
