//! Names and descriptions of the objects in the picture, for tooltips, the event log and screen
//! readers.

use crate::settings::{Handshake, Show};
use crate::world::{State, World};
use draw::scene::{Subject, Token};
use explainer::words::capitalised;
use explainer::{Simulation, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Phone = "phone",
        Server = "server",
        Stranger = "stranger",
        Requests = "requests",
        Handshake = "handshake",
        Segment = "segment",
    }
}

pub const PHONE: Subject = SubjectKind::Phone.subject(1);
pub const SERVER: Subject = SubjectKind::Server.subject(1);
pub const STRANGER: Subject = SubjectKind::Stranger.subject(1);
pub const REQUESTS: Subject = SubjectKind::Requests.subject(1);

/// With more segments, neighbours in the same state are one bar.
pub const MAX_CELLS: usize = 150;

impl World {
    /// The segments that can be pointed at.
    pub fn single_segments(&self) -> impl Iterator<Item = Subject> {
        let segments = self.transfer.segments.len();
        let drawn_as_cells = if (2..=MAX_CELLS).contains(&segments) { segments } else { 0 };
        (1..=drawn_as_cells as u32).map(|id| SubjectKind::Segment.subject(id))
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        match self.settings.show {
            Show::Page | Show::Call => {
                [PHONE, SERVER].into_iter().chain(self.single_segments()).collect()
            }
            Show::Pool => vec![REQUESTS],
            Show::Stranger => vec![PHONE, STRANGER, SERVER],
        }
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.state(subject)?;
        Some(match SubjectKind::of(subject) {
            Some(SubjectKind::Segment | SubjectKind::Handshake) => {
                format!("{} {}", capitalised(subject.kind), subject.id)
            }
            Some(SubjectKind::Stranger) => "The attacker".into(),
            _ => format!("The {}", subject.kind),
        })
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let index = (subject.id as usize).checked_sub(1)?;
        let progress = |is_done| if is_done { "done" } else { "not done yet" };
        let state = match SubjectKind::of(subject) {
            Some(SubjectKind::Segment) => match self.state_of(self.transfer.segments.get(index)?) {
                State::Coming => "not there yet",
                State::Missing => "lost",
                State::Waiting => "has arrived, and waits",
                State::Delivered => "delivered",
                State::Missed => "not played",
            },
            Some(SubjectKind::Handshake)
                if self.settings.show == Show::Page && index < self.settings.handshakes().len() =>
            {
                progress(self.elapsed >= Micros::from(subject.id) * self.settings.rtt.micros())
            }
            _ if self.followable().contains(&subject) => progress(self.is_done()),
            _ => return None,
        };
        Some(state.into())
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        let handshake = self.settings.handshakes().get((subject.id as usize).checked_sub(1)?)?;
        (SubjectKind::Handshake.includes(subject) && *handshake != Handshake::Connect)
            .then_some(Token::Green)
    }

    fn describe(&self, _at: Micros) -> String {
        let picture = match self.settings.show {
            Show::Page | Show::Call => format!(
                "Messages cross between a server and a phone, and time runs to the right. \
                 Delivered: {}. Waiting: {}.",
                self.count(State::Delivered),
                self.count(State::Waiting)
            ),
            Show::Pool => {
                "Each row is a connection, with its handshakes and requests over time.".into()
            }
            Show::Stranger => {
                "A message is shown byte by byte at the phone, an attacker and the server.".into()
            }
        };
        let latest = self.events().last().map(|event| format!(" {}. {}", event.head, event.text));
        picture + &latest.unwrap_or_default()
    }
}
