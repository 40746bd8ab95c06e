//! Names and states of the objects that the reader can point at, for tooltips and screen readers.

use crate::{Health, Place, System};
use draw::scene::{Subject, Token};
use explainer::grouped;

pub struct SubjectInfo {
    pub subject: Subject,
    pub name: String,
    /// Its state in a few words.
    pub state: String,
    pub hue: Option<Token>,
}

impl SubjectInfo {
    pub fn new(place: Place, name: &str, state: &str) -> SubjectInfo {
        SubjectInfo { subject: place.subject(), name: name.into(), state: state.into(), hue: None }
    }

    /// A server, with its fault if it has one, or else with `state`; and with the length of its
    /// queue.
    pub fn station(system: &System, index: usize, state: &str) -> SubjectInfo {
        let (state, hue) = match system.fault(index) {
            Some((fault, hue)) => (fault, Some(hue)),
            None => (state.into(), None),
        };
        let state =
            format!("{state}, {} waiting", grouped(system.stations[index].queue.len() as i64));
        SubjectInfo {
            subject: Place::Station(index).subject(),
            name: system.station_name(index),
            state,
            hue,
        }
    }
}

impl System {
    /// “Server A”: a letter alone reads as an article.
    pub fn station_name(&self, index: usize) -> String {
        format!("{} {}", self.station_noun, Place::letter(index))
    }

    /// What is wrong with a server, and the colour in which to say it.
    pub fn fault(&self, index: usize) -> Option<(String, Token)> {
        let station = self.stations.get(index)?;
        match station.health {
            Health::Down => Some(("down".into(), Token::Red)),
            Health::Failing => Some(("fails fast".into(), Token::Red)),
            Health::Up if self.now < self.stalled_until => Some(("stalled".into(), Token::Red)),
            Health::Up if station.slow > 1 => {
                Some((format!("{}× slower", station.slow), Token::Orange))
            }
            Health::Up => None,
        }
    }
}
