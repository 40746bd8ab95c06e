//! A *leg* is one step of a request, with all that the picture and the buttons need to know about
//! it: which operation (*trip*) it makes, how often, and where. It is derived from the parsed
//! `Path`.

use crate::model::attempts::Attempts;
use crate::model::cities::{self, CITIES, City};
use crate::model::light::mentions;
use crate::model::numbers::NumberSet;
use crate::model::path::{Distribution, Kind, Line, Path};
use crate::model::read::{self, Concurrency};
use crate::model::reading::Reading;
use crate::model::script::{self, Entry};
use crate::model::table::{NUMBERS, named};
use crate::request_times::{Copies, copies};
use crate::trips::{COASTS, OCEAN, Site, Trip};
use draw::scene::Token;
use estimate::notepad::split_tag;
use explainer::words;

/// The city whose position is used for California.
pub const CALIFORNIA: &str = "San Francisco";

pub struct Leg {
    /// The index of its line in the text.
    pub line: usize,
    /// How many levels deep it is nested. A top-level step has 0.
    pub depth: usize,
    pub label: String,
    /// Its `name` according to the text, before a link renames it.
    pub written_name: String,
    /// The latency number that gives its time, as an index into `NUMBERS`.
    pub number: Option<usize>,
    /// The site that today's data file gives for its number.
    measured_site: Option<Site>,
    /// Whether the label is only the name of that number.
    pub is_unnamed: bool,
    /// How often it runs, in series or in parallel.
    pub count: u32,
    pub concurrency: Concurrency,
    /// The time of one run, unless a run takes the sum of several times.
    pub time: Option<Distribution>,
    /// Whether its count can be rewritten: it has no lines under it, and needs no other line.
    pub is_countable: bool,
    /// The cities between which it travels.
    pub route: Option<[&'static City; 2]>,
    /// For a cache, the share of hits, from 0 to 1.
    pub hit_ratio: Option<f64>,
    pub attempts: Option<Attempts>,
    /// Whether it runs in parallel with the step above it, although no group encloses them.
    pub overlaps_above: bool,
    /// The times of its parallel copies, if it is a fan-out.
    pub copies: Option<Copies>,
    /// Whether it would be faster than light in a fibre.
    pub is_too_fast: bool,
    /// If each of its parallel copies does nothing but take the first answer of several replicas:
    /// how many those are.
    pub replicas: Option<u32>,
}

impl Leg {
    /// Whether it is the trip between the user and the server in California.
    pub fn is_user_trip(&self) -> bool {
        self.route.is_some()
            && (self.number == Some(OCEAN) || self.written_name.ends_with("to California"))
    }

    fn new(path: &Path, index: usize, line: &Line, entry: &Entry) -> Leg {
        let text = &entry.source.typed;
        let step = entry.step();

        // A line stands alone if it means the same without the other lines.
        let stands_alone = entry.source.start.is_some()
            && !entry.source.overlaps_above
            && split_tag(text).1.is_none()
            && read::step(&entry.source.text, entry.source.numbers).as_ref() == step;
        let (concurrency, times) =
            step.as_ref().map_or((Concurrency::Serial, 1), |step| (step.concurrency, step.times));
        let number = NUMBERS.iter().position(|number| line.working.contains(number.name));
        let measurement =
            step.and_then(|step| entry.source.numbers.measurement(step.reading.known?));
        let measured_site = match measurement.map(|measurement| measurement.place) {
            Some("ssd") => Some(Site::Ssd),
            Some("datacenter") => Some(Site::Datacenter),
            _ => None,
        };

        let leg = Leg {
            written_name: String::new(),
            line: index,
            depth: line.depth,
            label: line.label.clone(),
            number,
            measured_site,
            is_unnamed: named(&line.label).is_some_and(|named| number == Some(named)),
            count: if let Concurrency::Parallel { of: Some(of), .. } = concurrency {
                of
            } else {
                times
            },
            concurrency,
            time: step
                .as_ref()
                .filter(|step| step.delays.len() == 1)
                .and_then(|step| step.delays.first().cloned()),
            is_countable: step
                .as_ref()
                .is_some_and(|step| !step.opens_group && stands_alone && step.attempts.is_none()),
            attempts: step.and_then(|step| step.attempts.clone()),
            route: route(number, text),
            hit_ratio: step.and_then(|step| step.hit_ratio),
            overlaps_above: entry.source.overlaps_above,
            copies: if concurrency == Concurrency::Serial { None } else { copies(path, index) },
            is_too_fast: line.too_fast,
            replicas: None,
        };
        Leg { written_name: leg.name(), ..leg }
    }

    /// Whether a link has given it another name than the text does.
    pub fn is_renamed(&self) -> bool {
        self.name() != self.written_name
    }

    pub fn has_retries(&self) -> bool {
        self.attempts.as_ref().is_some_and(|attempts| !attempts.backoffs.is_empty())
    }

    pub fn is_parallel(&self) -> bool {
        self.concurrency != Concurrency::Serial
    }

    /// The hardware that it waits for, if the hardware is known.
    pub fn site(&self) -> Option<Site> {
        if self.route.is_some() {
            return Some(Site::Earth);
        }
        self.number.map(|number| Trip::of(number).site).or(self.measured_site)
    }

    pub fn colour(&self) -> Token {
        if self.is_too_fast { Token::Red } else { self.site().map_or(Token::Soft, Site::colour) }
    }

    /// In the worksheet, a step without a site has a colour, too. It ties the line to its bar.
    pub fn row_colour(&self) -> Token {
        const HUES: [Token; 6] =
            [Token::Blue, Token::Pink, Token::Gold, Token::Orange, Token::Green, Token::Sky];
        if self.is_too_fast || self.site().is_some() {
            self.colour()
        } else {
            HUES[self.line % HUES.len()]
        }
    }

    /// Its trip, if the text has no name of its own for it.
    pub fn plain_trip(&self) -> Option<Trip> {
        if self.is_unnamed { self.number.map(Trip::of) } else { None }
    }

    /// Such as “shards × 100”, for its label or a short form of it.
    pub fn label_with_count(&self, label: &str) -> String {
        if self.count > 1 {
            format!("{label} × {}", words::number(self.count))
        } else {
            label.into()
        }
    }

    /// Such as “shards, 100 in parallel” or “shards, 100 × 2 replicas”.
    pub fn label_with_arrangement(&self, label: &str) -> String {
        if let Some(replicas) = self.replicas {
            return format!("{label}, {} × {replicas} replicas", words::number(self.count));
        }
        let how = if self.is_parallel() { " in parallel" } else { " in series" };
        if self.count > 1 {
            format!("{label}, {}{how}", words::number(self.count))
        } else {
            label.into()
        }
    }

    pub fn arranged_label(&self) -> String {
        self.label_with_arrangement(&self.label)
    }

    pub fn name(&self) -> String {
        self.plain_trip().map_or_else(|| self.label.clone(), Trip::many)
    }
}

/// A request's text, after it has been read.
pub struct ReadRequest {
    pub path: Path,
    pub readings: Vec<Reading>,
    pub legs: Vec<Leg>,
    pub entries: Vec<Entry>,
}

impl ReadRequest {
    pub fn new(text: &str, numbers: NumberSet) -> ReadRequest {
        let entries = script::read(text, numbers);
        let (path, readings) = Path::of_entries(&entries);
        ReadRequest { legs: legs(&entries, &path), path, readings, entries }
    }
}

/// One leg for each step of the request, in the order of their lines.
fn legs(entries: &[Entry], path: &Path) -> Vec<Leg> {
    let mut legs = Vec::new();
    for (index, (entry, line)) in entries.iter().zip(&path.lines).enumerate() {
        if line.kind == Kind::Step {
            legs.push(Leg::new(path, index, line, entry));
        }
    }

    let replicas: Vec<_> = (0..legs.len()).map(|index| replicas(legs.get(index..)?)).collect();
    for (leg, replicas) in legs.iter_mut().zip(replicas) {
        leg.replicas = replicas;
    }
    legs
}

/// `Leg::replicas` for the first of these steps.
fn replicas(legs: &[Leg]) -> Option<u32> {
    let [outer, inner, later @ ..] = legs else { return None };
    let has_one_step =
        inner.depth > outer.depth && later.first().is_none_or(|next| next.depth <= outer.depth);
    match (outer.concurrency, inner.concurrency) {
        (
            Concurrency::Parallel { of: Some(_), .. },
            Concurrency::Parallel { need: Some(1), of },
        ) if has_one_step => of.filter(|of| *of > 1),
        _ => None,
    }
}

/// The start and the destination of a step that travels between two cities. Two cities in `text`
/// are ordered by their last mention.
fn route(number: Option<usize>, text: &str) -> Option<[&'static City; 2]> {
    let to_california = |from: &str| Some([cities::find(from)?, cities::find(CALIFORNIA)?]);
    let found: Vec<_> = CITIES.iter().filter(|city| mentions(text, city.name)).collect();
    match (number, found.as_slice()) {
        (Some(OCEAN), _) => to_california("Amsterdam"),
        (Some(COASTS), _) => to_california("New York"),
        (_, [from]) if text.contains("to California") => to_california(from.name),
        (_, [first, second]) if text.rfind(first.name) < text.rfind(second.name) => {
            Some([first, second])
        }
        (_, [first, second]) => Some([second, first]),
        _ => None,
    }
}
