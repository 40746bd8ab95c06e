//! The steps of a request as the picture and the buttons see them: which trip each makes, and how
//! often.

use crate::costs::{Copies, copies};
use crate::model::attempts::Attempts;
use crate::model::cities::{self, CITIES, City};
use crate::model::light::mentions;
use crate::model::numbers::NumberSet;
use crate::model::path::{Distribution, Kind, Line, Path};
use crate::model::read::{self, Amount};
use crate::model::script::{self, Entry};
use crate::model::table::{NUMBERS, named};
use crate::trips::{COASTS, OCEAN, Site, Trip};
use draw::scene::Token;
use explainer::words;

/// The city that stands for California.
pub const CALIFORNIA: &str = "San Francisco";

pub struct Leg {
    /// The index of its line in the text.
    pub line: usize,
    pub depth: usize,
    pub label: String,
    /// Its `name` according to the text, whatever an author calls it.
    pub written_name: String,
    /// The latency number that gives its time, as an index into `NUMBERS`.
    pub number: Option<usize>,
    /// The site that today's data file gives for its number.
    measured_site: Option<Site>,
    /// Whether the label is only the name of that number.
    pub is_unnamed: bool,
    /// How often it runs, in series or in parallel.
    pub count: u32,
    pub amount: Amount,
    /// The time of one run, unless that is a sum of several times.
    pub time: Option<Distribution>,
    /// Whether its count can be rewritten: it has no lines under it, and needs no other line.
    pub is_countable: bool,
    /// The cities between which it travels.
    pub route: Option<[&'static City; 2]>,
    pub hit_ratio: Option<f64>,
    pub attempts: Option<Attempts>,
    pub copies: Option<Copies>,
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
        let stands_alone = entry.source.start.is_some()
            && read::step(&entry.source.text, entry.source.numbers).as_ref() == step;
        let (amount, times) =
            step.as_ref().map_or((Amount::Once, 1), |step| (step.many, step.times));
        let number = NUMBERS.iter().position(|number| line.working.contains(number.name));
        let leg = Leg {
            written_name: String::new(),
            line: index,
            depth: line.depth,
            label: line.label.clone(),
            number,
            measured_site: match step
                .and_then(|it| entry.source.numbers.measurement(it.reading.known?))
                .map(|it| it.place)
            {
                Some("ssd") => Some(Site::Ssd),
                Some("datacenter") => Some(Site::Datacenter),
                _ => None,
            },
            is_unnamed: named(&line.label).is_some_and(|named| number == Some(named)),
            count: if let Amount::Fan { of: Some(of), .. } = amount { of } else { times },
            amount,
            time: step
                .as_ref()
                .filter(|step| step.delays.len() == 1)
                .and_then(|step| step.delays.first().cloned()),
            is_countable: step
                .as_ref()
                .is_some_and(|step| !step.head && stands_alone && step.attempts.is_none()),
            attempts: step.and_then(|step| step.attempts.clone()),
            route: route(number, text),
            hit_ratio: step.and_then(|step| step.share),
            copies: copies(path, index),
            is_too_fast: line.too_fast,
            replicas: None,
        };
        Leg { written_name: leg.name(), ..leg }
    }

    pub fn is_renamed(&self) -> bool {
        self.name() != self.written_name
    }

    pub fn has_retries(&self) -> bool {
        self.attempts.as_ref().is_some_and(|it| !it.backoffs.is_empty())
    }

    pub fn is_parallel(&self) -> bool {
        self.amount != Amount::Once
    }

    pub fn site(&self) -> Option<Site> {
        self.route
            .map(|_| Site::Earth)
            .or(self.number.map(|number| Trip::of(number).site))
            .or(self.measured_site)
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
        self.number.filter(|_| self.is_unnamed).map(Trip::of)
    }

    /// Such as “shards × 100”, for its label or a short form of it.
    pub fn counted(&self, label: &str) -> String {
        if self.count > 1 {
            format!("{label} × {}", words::number(self.count))
        } else {
            label.into()
        }
    }

    /// Such as “shards, 100 in parallel” or “shards, 100 × 2 replicas”.
    pub fn arranged(&self, label: &str) -> String {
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
        self.arranged(&self.label)
    }

    pub fn name(&self) -> String {
        self.plain_trip().map_or_else(|| self.label.clone(), Trip::many)
    }
}

pub fn legs(text: &str, path: &Path, numbers: NumberSet) -> Vec<Leg> {
    let steps = script::read(text, numbers)
        .into_iter()
        .zip(&path.lines)
        .enumerate()
        .filter(|(_, (_, line))| line.kind == Kind::Step);
    let mut legs: Vec<_> =
        steps.map(|(index, (entry, line))| Leg::new(path, index, line, &entry)).collect();
    let replicas: Vec<_> = (0..legs.len()).map(|index| replicas(legs.get(index..)?)).collect();
    legs.iter_mut().zip(replicas).for_each(|(leg, replicas)| leg.replicas = replicas);
    legs
}

/// `Leg::replicas` for the first of these steps.
fn replicas(legs: &[Leg]) -> Option<u32> {
    let [outer, inner, later @ ..] = legs else { return None };
    let has_one_step =
        inner.depth > outer.depth && later.first().is_none_or(|next| next.depth <= outer.depth);
    match (outer.amount, inner.amount) {
        (Amount::Fan { of: Some(_), .. }, Amount::Fan { need: Some(1), of }) if has_one_step => {
            of.filter(|of| *of > 1)
        }
        _ => None,
    }
}

/// The two cities of a line, in the order in which it names them last.
fn route(number: Option<usize>, text: &str) -> Option<[&'static City; 2]> {
    let to_california = |from: &str| Some([cities::find(from)?, cities::find(CALIFORNIA)?]);
    let found: Vec<_> = CITIES.iter().filter(|city| mentions(text, city.name)).collect();
    match (number, found.as_slice()) {
        (Some(OCEAN), _) => to_california("Amsterdam"),
        (Some(COASTS), _) => to_california("New York"),
        (_, [from]) if text.contains("to California") => to_california(from.name),
        (_, [one, other]) if text.rfind(one.name) < text.rfind(other.name) => Some([one, other]),
        (_, [one, other]) => Some([other, one]),
        _ => None,
    }
}
