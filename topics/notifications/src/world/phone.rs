//! What user A sees, and the promises that are made to users.

use super::{Answer, Content, Due, Job, JobId, Thing, World};
use crate::model::{Channel, Release};
use crate::readouts::Invariant;
use explainer::Tone;
use explainer::words::count;
use sim::{Micros, SECOND};

pub const CODE_DEADLINE: Micros = 30 * SECOND;

#[derive(Clone, Copy, Debug, Hash)]
pub struct Code {
    pub job: JobId,
    pub asked: Micros,
    pub arrived: Option<Micros>,
    /// How many jobs were before it when it joined our queue, and when it joined that of the
    /// provider.
    pub behind_in_queue: u32,
    pub behind_at_provider: u32,
    /// Whether the provider has refused it because of its limit.
    pub was_refused: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Flaw {
    Late,
    Duplicate,
    /// A duplicate that the app has recognised, and does not show.
    Hidden,
    Unwanted,
}

/// A notification on the phone.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Card {
    pub at: Micros,
    pub channel: Channel,
    pub job: JobId,
    pub content: Content,
    pub took: Micros,
    pub flaw: Option<Flaw>,
}

impl Content {
    pub fn name(self) -> String {
        match self {
            Content::Offer => "Offer".into(),
            Content::Code => "Login code".into(),
            Content::Likes(likes) => count(likes as usize, "like"),
        }
    }
}

impl World {
    pub fn hides_duplicates(&self, channel: Channel) -> bool {
        self.settings.drops_duplicates && channel == Channel::Push
    }

    /// The latest login code, if it has arrived too late on this channel.
    pub fn late_code(&self, channel: Channel) -> Option<Code> {
        let is_late =
            |code: &Code| code.arrived.is_some_and(|arrived| arrived > code.asked + CODE_DEADLINE);
        self.code.filter(is_late).filter(|_| channel == self.settings.codes)
    }

    /// How many notifications the phone of user A shows.
    pub fn shown(&self) -> usize {
        self.cards.iter().filter(|card| card.flaw != Some(Flaw::Hidden)).count()
    }

    /// Whether the answer to the call that brought a notification is lost, so that a retry is to be
    /// expected.
    pub fn is_unconfirmed(&self, card: &Card) -> bool {
        let mut calls = self.lane(card.channel).calls.iter().flatten();
        calls.any(|call| call.job == card.job && call.answer == Some(Answer::ReplyLost))
            || self.agenda.iter().any(|(_, due)| *due == Due::Retry(card.channel, card.job))
    }

    pub(super) fn notice_duplicate(&mut self, at: Micros, channel: Channel) {
        if !self.hides_duplicates(channel) && !self.violations.contains(Invariant::Once) {
            let why = "A worker has retried a call that the provider had accepted, because the \
                       response was lost.";
            self.violations.add_with(Invariant::Once, at, || why.into());
            let text = "To the provider, a retry is a new message.";
            self.report(
                at,
                Tone::Bad,
                "The provider sends a duplicate".into(),
                text,
                Thing::Provider(channel),
            );
        }
    }

    pub(super) fn arrive(&mut self, at: Micros, channel: Channel, id: JobId) {
        let job = self.lane(channel).job(id);
        if !job.is_for_a {
            return;
        }

        self.lane_mut(channel).job_mut(id).has_arrived = true;
        let took = at - job.born;
        let flaw = match job {
            Job { has_arrived: true, .. } if self.hides_duplicates(channel) => Some(Flaw::Hidden),
            Job { has_arrived: true, .. } => Some(Flaw::Duplicate),
            Job { is_unwanted: true, .. } => Some(Flaw::Unwanted),
            Job { content: Content::Code, .. } if took > CODE_DEADLINE => Some(Flaw::Late),
            _ => None,
        };
        self.cards.push(Card { at, channel, job: id, content: job.content, took, flaw });
        if job.content == Content::Code {
            self.agenda.retain(|_, due| *due != Due::CodeDeadline(id));
            if let Some(code) = self.code.as_mut().filter(|code| code.job == id) {
                code.arrived.get_or_insert(at);
            }
        }

        if job.is_unwanted {
            self.violations.add_with(Invariant::Wanted, at, || {
                "A had opted out before a worker took the offer from the queue.".into()
            });
        }

        let (tone, head, text) = match (flaw, job.content) {
            (Some(Flaw::Hidden), _) => {
                (Tone::Plain, "The app drops a duplicate", "It has seen this id before.")
            }
            (Some(Flaw::Duplicate), _) => (
                Tone::Bad,
                "A gets the same message again",
                "The worker had not heard that it was sent.",
            ),
            (Some(Flaw::Unwanted), _) => {
                (Tone::Bad, "A gets an offer after opting out", "It was already in the queue.")
            }
            (Some(Flaw::Late), _) => {
                (Tone::Bad, "The login code arrives", "It is too late to be of use.")
            }
            (None, Content::Code) => (Tone::Plain, "The login code arrives", "A can log in."),
            (None, Content::Offer) => {
                (Tone::Plain, "A gets the offer", "A is in the middle of the campaign’s list.")
            }
            (None, Content::Likes(1)) => {
                (Tone::Plain, "A hears of a like", "The phone buzzes for it.")
            }
            (None, Content::Likes(_)) => (
                Tone::Plain,
                "A gets a digest",
                "It tells of all likes that the cap has held back.",
            ),
        };
        self.report(at, tone, head.into(), text, Thing::Phone);
    }

    pub(super) fn miss_deadline(&mut self, at: Micros, id: JobId) {
        let lane = self.lane(self.settings.codes);
        let why = if lane.waiting().any(|job| job == id) {
            "After 30 s, it was still in our queue."
        } else if lane.at_provider.contains(&id) {
            "After 30 s, it was still in the provider’s queue."
        } else {
            "The provider did not accept it in time."
        };
        self.violations.add_with(Invariant::Prompt, at, || format!("A login code is late. {why}"));
        self.report(at, Tone::Bad, "The login code is overdue".into(), why, Thing::Phone);
    }

    /// Passes new likes, and those that are held for a digest, through the cap.
    pub(super) fn announce_likes(&mut self, at: Micros, likes: u32) {
        self.likes += likes;
        match self.cap.as_mut().map_or(Release::Send(likes), |cap| cap.offer(at, likes)) {
            Release::Send(likes) => {
                let job = Job {
                    content: Content::Likes(likes),
                    born: at,
                    messages: 1,
                    is_for_a: true,
                    ..Job::default()
                };
                self.lane_mut(Channel::Push).enqueue(job);
                self.dispatch(at, Channel::Push);
            }
            Release::Hold(wait) => {
                self.schedule_once(at + wait, Due::Digest);
                self.report(
                    at,
                    Tone::Plain,
                    "The cap is reached".into(),
                    "Further likes are held for a digest.",
                    Thing::Phone,
                );
            }
            Release::Nothing if likes > 0 => {
                self.report(
                    at,
                    Tone::Warn,
                    "The cap is reached".into(),
                    "Further likes are dropped.",
                    Thing::Phone,
                );
            }
            Release::Nothing => {}
        }
    }
}
