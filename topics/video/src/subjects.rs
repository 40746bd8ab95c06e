//! The things that the reader can follow, and the picture in words.

use crate::model::LADDER;
use crate::settings::Show;
use crate::world::World;
use crate::world::playback::State;
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::count;
use sim::decimal::trimmed;
use sim::{Micros, SECOND};

explainer::subject_kinds! {
    pub enum SubjectKind {
        Player = "player",
        Buffer = "buffer",
        Bandwidth = "bandwidth",
        Cdn = "cdn",
        Origin = "origin",
        Worker = "worker",
    }
}

pub const PLAYER: Subject = SubjectKind::Player.subject(1);
pub const BUFFER: Subject = SubjectKind::Buffer.subject(1);
pub const BANDWIDTH: Subject = SubjectKind::Bandwidth.subject(1);
pub const CDN: Subject = SubjectKind::Cdn.subject(1);
pub const ORIGIN: Subject = SubjectKind::Origin.subject(1);
const QUALITIES: [(&str, Token); 4] = [
    ("blurry", Token::Orange),
    ("fair", Token::Pink),
    ("good", Token::Sky),
    ("sharp", Token::Blue),
];

pub fn worker(index: usize) -> Subject {
    SubjectKind::Worker.subject(index as u32 + 1)
}

/// “2 s”, “12.5 s”.
pub fn span(time: Micros) -> String {
    seconds_number(time) + " s"
}

/// Halves are rounded up, as on the play bar.
pub fn seconds_number(time: Micros) -> String {
    const TENTH: Micros = SECOND / 10;
    trimmed(((time + TENTH / 2) / TENTH) as f64 / 10.0, 1)
}

/// “0.75”, “6”.
pub fn megabits(bits: impl Into<u64>) -> String {
    trimmed(bits.into() as f64 / 1e6, 2)
}

impl World {
    /// Only the built-in qualities have a word.
    pub fn quality_word(&self, rung: usize) -> Option<&'static str> {
        if self.playback.ladder != LADDER {
            return None;
        }
        QUALITIES.get(rung).map(|(word, _)| *word)
    }

    pub fn quality_name(&self, rung: usize) -> String {
        self.quality_word(rung)
            .map_or_else(|| megabits(self.playback.bitrate(rung)) + " Mbit/s", String::from)
    }

    /// The built-in rung whose look a rung of any ladder gets.
    pub fn grade(&self, rung: usize) -> usize {
        let best = QUALITIES.len() - 1;
        (rung * best).checked_div(self.playback.best()).map_or(best, |grade| grade.min(best))
    }

    pub fn colour(&self, rung: usize) -> Token {
        let (_, colour) = QUALITIES[self.grade(rung)];
        colour
    }

    pub fn screen_state(&self) -> String {
        match (self.playback.state, self.playback.shown()) {
            (State::Playing, Some(rung)) => self.quality_name(rung),
            (State::Stalled, _) => "stalled".into(),
            _ => "waiting".into(),
        }
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        match self.settings.show {
            Show::Film | Show::Live => vec![PLAYER, BUFFER, BANDWIDTH],
            Show::Upload => (0..self.settings.workers).map(worker).collect(),
            Show::Catalogue => vec![CDN, ORIGIN],
        }
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.followable().contains(&subject).then(|| match subject {
            CDN => "The CDN".into(),
            Subject { id, .. } if SubjectKind::Worker.includes(subject) => format!("Worker {id}"),
            _ => format!("The {}", subject.kind),
        })
    }

    fn state(&self, subject: Subject) -> Option<String> {
        self.followable().contains(&subject).then(|| match subject {
            PLAYER => self.screen_state(),
            BUFFER => format!("holds {}", span(self.playback.buffer())),
            BANDWIDTH => megabits(self.bandwidth_kbps() * 1_000) + " Mbit/s",
            CDN => format!("keeps {}", count(self.settings.kept, "video")),
            ORIGIN => "keeps all videos".into(),
            _ => {
                let done = self
                    .jobs
                    .iter()
                    .filter(|job| worker(job.worker) == subject && job.ends <= self.now);
                format!("has done {}", count(done.count(), "job"))
            }
        })
    }

    fn describe(&self, _at: Micros) -> String {
        let picture = match self.settings.show {
            Show::Film | Show::Live => {
                "Segments flow through a pipe into a tank, the buffer, which the player drains. "
            }
            Show::Upload => {
                "The chunks of a video in four renditions, above each worker’s jobs over time. "
            }
            Show::Catalogue => "All videos by their views: a few popular ones, and a long tail. ",
        };
        format!("{picture}{}", self.summary())
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        match subject {
            BANDWIDTH => Some(Token::Green),
            CDN => Some(Token::Blue),
            ORIGIN => Some(Token::Orange),
            _ => None,
        }
    }
}
