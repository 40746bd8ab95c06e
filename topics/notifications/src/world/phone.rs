//! Records the notifications that reach user A, the one user whose phone is simulated, and detects
//! what is wrong with them: a late login code, a duplicate, or an offer (a marketing message) after
//! an opt-out.

use super::{Answer, Component, Content, Due, Job, JobId, World};
use crate::model::{Channel, Release};
use crate::readouts::Invariant;
use explainer::Tone;
use explainer::words::count;
use sim::{Micros, SECOND};

pub const CODE_DEADLINE: Micros = 30 * SECOND;

/// A login code that user A has asked for.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Code {
    pub job: JobId,
    pub asked: Micros,
    pub arrived: Option<Micros>,
    /// How many jobs were before it when it joined our queue, and when it joined the provider's
    /// queue.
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
    /// An offer that was sent after A had opted out.
    Unwanted,
}

/// A notification on the phone.
#[derive(Clone, Copy, Debug, Hash)]
pub struct Notification {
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
        let code = self.code?;
        let is_late = code.arrived? > code.asked + CODE_DEADLINE;
        if is_late && channel == self.settings.codes { Some(code) } else { None }
    }

    /// The latest login code, if it has not arrived yet.
    pub fn awaited_code(&self) -> Option<Code> {
        self.code.filter(|code| code.arrived.is_none())
    }

    /// How many notifications the phone of user A shows.
    pub fn shown_notifications(&self) -> usize {
        self.notifications
            .iter()
            .filter(|notification| notification.flaw != Some(Flaw::Hidden))
            .count()
    }

    /// Whether the answer to the call that brought a notification is lost, so that a retry is to be
    /// expected.
    pub fn is_unconfirmed(&self, notification: &Notification) -> bool {
        let mut calls = self.lane(notification.channel).calls.iter().flatten();
        calls.any(|call| call.job == notification.job && call.answer == Some(Answer::ReplyLost))
            || self
                .agenda
                .iter()
                .any(|(_, due)| *due == Due::Retry(notification.channel, notification.job))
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
                Component::Provider(channel),
            );
        }
    }

    pub(super) fn arrive(&mut self, at: Micros, channel: Channel, id: JobId) {
        let job = self.lane(channel).job(id);
        if !job.is_for_a {
            return;
        }

        // `job` is a copy, so it still says whether the message had arrived before.
        self.lane_mut(channel).job_mut(id).has_arrived = true;
        let took = at - job.created;
        let flaw = match job {
            Job { has_arrived: true, .. } if self.hides_duplicates(channel) => Some(Flaw::Hidden),
            Job { has_arrived: true, .. } => Some(Flaw::Duplicate),
            Job { is_unwanted: true, .. } => Some(Flaw::Unwanted),
            Job { content: Content::Code, .. } if took > CODE_DEADLINE => Some(Flaw::Late),
            _ => None,
        };
        self.notifications.push(Notification {
            at,
            channel,
            job: id,
            content: job.content,
            took,
            flaw,
        });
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

        self.report_arrival(at, job.content, flaw);
    }

    fn report_arrival(&mut self, at: Micros, content: Content, flaw: Option<Flaw>) {
        let (tone, head, text) = match (flaw, content) {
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
        self.report(at, tone, head.into(), text, Component::Phone);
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
        self.report(at, Tone::Bad, "The login code is overdue".into(), why, Component::Phone);
    }

    /// Passes new likes, and those that are held for a digest, through the cap.
    pub(super) fn announce_likes(&mut self, at: Micros, likes: u32) {
        self.likes += likes;
        let release = match &mut self.cap {
            Some(cap) => cap.submit(at, likes),
            None => Release::Send(likes),
        };
        match release {
            Release::Send(likes) => {
                let job = Job {
                    content: Content::Likes(likes),
                    created: at,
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
                    Component::Phone,
                );
            }
            Release::Nothing if likes > 0 => {
                self.report(
                    at,
                    Tone::Warn,
                    "The cap is reached".into(),
                    "Further likes are dropped.",
                    Component::Phone,
                );
            }
            Release::Nothing => {}
        }
    }
}
