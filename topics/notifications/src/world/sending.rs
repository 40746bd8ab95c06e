//! Moves a job from the queue through a worker to the provider, and handles each kind of answer.
//!
//! The steps are `dispatch`, `reach_provider` (halfway through the call) and `end_call`. A job that
//! was refused or has failed returns to the queue after a wait. *Offers* are marketing messages,
//! and user A is the one user whose phone is simulated.

use super::{Answer, Call, Component, Content, Due, JobId, World};
use crate::model::{Admission, Channel};
use crate::readouts::Invariant;
use crate::settings::Consent;
use explainer::Tone;
use sim::{Micros, SECOND};

/// How long a worker waits for an answer that does not come.
pub const TIMEOUT: Micros = 10 * SECOND;
/// The time from the provider to the phone.
pub const LAST_MILE: Micros = SECOND;
/// The first and the longest wait of exponential backoff.
pub const BACKOFF: (Micros, Micros) = (10 * SECOND, 320 * SECOND);

impl World {
    /// Gives jobs to idle workers, as far as the pacer allows.
    pub fn dispatch(&mut self, at: Micros, channel: Channel) {
        loop {
            let lane = self.lane_mut(channel);
            let idle = lane.calls.iter().take(lane.workers as usize).position(Option::is_none);
            let (Some(worker), Some(id)) = (idle, lane.waiting().next()) else { return };
            let job = lane.job(id);

            // Login codes bypass the pacer.
            if job.content != Content::Code
                && let Some(pacer) = &mut lane.pacer
                && let Err(wait) = pacer.take(at, job.messages)
            {
                if !lane.is_wake_scheduled {
                    lane.is_wake_scheduled = true;
                    self.agenda.schedule(at + wait, Due::Wake(channel));
                }
                return;
            }

            lane.remove_head();
            let id = self.check_consent(at, channel, id);
            let lane = self.lane_mut(channel);
            if lane.job(id).messages > 0 {
                lane.calls[worker] = Some(Call { job: id, began: at, answer: None });
                self.agenda.schedule(
                    at + self.settings.call.micros() / 2,
                    Due::Reach(channel, worker as u32),
                );
            }
        }
    }

    /// Returns the job that is to be sent: after an opt-out, that may be the batch without the
    /// offer for user A.
    fn check_consent(&mut self, at: Micros, channel: Channel, id: JobId) -> JobId {
        let job = self.lane(channel).job(id);
        if !(job.is_for_a && job.content == Content::Offer && self.has_opted_out) {
            return id;
        }

        if self.settings.consent == Consent::Queued {
            self.lane_mut(channel).job_mut(id).is_unwanted = true;
            return id;
        }
        let lane = self.lane_mut(channel);
        let rest = lane.without_a(id);

        // If the provider has a copy already, only the retry is left out.
        if !job.is_accepted {
            lane.tally.withdrawn += 1;
            lane.close(job, 1);
        }

        let text = "It has looked up A’s preferences just before sending.";
        self.report(
            at,
            Tone::Plain,
            "A worker drops the offer for A".into(),
            text,
            Component::Workers(channel),
        );
        rest
    }

    pub(super) fn reach_provider(&mut self, at: Micros, channel: Channel, worker: u32) {
        let Some(call) = self.lane(channel).calls[worker as usize] else { return };
        // One draw in 200 for each percent loses the request, and another one the answer.
        let draw = u64::from(self.network.below(200));
        let timeouts = self.settings.timeouts.0;
        let loses_request = draw < timeouts;
        let loses_reply = (timeouts..2 * timeouts).contains(&draw);
        let mut answer =
            if loses_request { Answer::RequestLost } else { self.admit(at, channel, call.job) };

        let is_lost_by_action = answer == Answer::Accepted
            && self.lane(channel).job(call.job).is_for_a
            && self.loses_next_answer;
        if is_lost_by_action {
            self.loses_next_answer = false;
            let text = "The provider has accepted the message, but the worker cannot know that.";
            self.report(
                at,
                Tone::Warn,
                "The response is lost".into(),
                text,
                Component::Workers(channel),
            );
        }

        if is_lost_by_action || loses_reply {
            answer = Answer::ReplyLost;
        }
        let times_out = matches!(answer, Answer::RequestLost | Answer::ReplyLost);
        let ends = call.began + if times_out { TIMEOUT } else { self.settings.call.micros() };
        self.lane_mut(channel).calls[worker as usize] = Some(Call { answer: Some(answer), ..call });
        self.agenda.schedule(ends, Due::Return(channel, worker));
    }

    /// Hands a job to the provider, and returns the provider's answer.
    fn admit(&mut self, at: Micros, channel: Channel, id: JobId) -> Answer {
        let lane = self.lane_mut(channel);
        if lane.is_down(at) {
            return Answer::Unavailable;
        }

        // If only a part of a push batch fits into the minute's quota, that part is accepted and
        // the rest is refused. Otherwise a login code could slip through on the unused remainder.
        let messages = lane.job(id).messages;
        let room = lane.provider.room(at);
        let fits_partly = channel == Channel::Push && (1..messages).contains(&room);
        let refused = if fits_partly { Some(lane.split_off(id, messages - room)) } else { None };

        let delay = match lane.provider.admit(at, lane.job(id).messages) {
            Admission::Accepted(delay) => delay,
            Admission::Throttled(wait) => return Answer::Throttled(at + wait),
        };
        lane.job_mut(id).is_accepted = true;
        let ahead = lane.at_provider.len() as u32;
        lane.at_provider.push_back(id);
        // The quota is now used up, so asking for one more message tells when it is renewed.
        let refusal = refused.map(|part| (part, lane.provider.admit(at, 1)));
        self.agenda.schedule(at + delay, Due::Leave(channel, id));
        if let Some(code) =
            self.code.as_mut().filter(|code| code.job == id && channel == self.settings.codes)
        {
            code.behind_at_provider = ahead;
        }

        if let Some((part, Admission::Throttled(wait))) = refusal {
            self.await_quota(at, channel, part, at + wait);
        }

        let lane = self.lane(channel);
        let has_backlog_moved = lane.waiting().len() == 0 && ahead > 2 * lane.workers;
        if lane.job(id).content == Content::Offer && has_backlog_moved {
            let head = format!("Our {} queue is empty", channel.noun());
            self.report(
                at,
                Tone::Warn,
                head,
                "The offers now wait at the provider.",
                Component::Provider(channel),
            );
        }
        Answer::Accepted
    }

    pub(super) fn leave_provider(&mut self, at: Micros, channel: Channel, id: JobId) {
        let lane = self.lane_mut(channel);
        lane.at_provider.pop_front();
        let job = lane.job(id);
        if job.has_left {
            lane.tally.duplicates += u64::from(job.messages - job.dead);
            self.notice_duplicate(at, channel);
        } else {
            lane.count_as_sent(id);
        }
        self.agenda.schedule(at + LAST_MILE, Due::Arrive(channel, id));
    }

    pub(super) fn end_call(&mut self, at: Micros, channel: Channel, worker: u32) {
        let Some(call) = self.lane_mut(channel).calls[worker as usize].take() else { return };
        match call.answer {
            Some(Answer::Accepted) | None => {}
            Some(Answer::Throttled(until)) => self.await_quota(at, channel, call.job, until),
            Some(Answer::Unavailable | Answer::RequestLost | Answer::ReplyLost) => {
                self.fail(at, channel, call.job)
            }
        }
        self.dispatch(at, channel);
    }

    /// Sets a refused job aside until the provider has room again. This uses up no retry.
    fn await_quota(&mut self, at: Micros, channel: Channel, id: JobId, until: Micros) {
        let lane = self.lane_mut(channel);
        lane.tally.throttled += u64::from(lane.job(id).messages);
        lane.throttled_until = lane.throttled_until.max(until);
        lane.retrying += 1;
        let is_code = lane.job(id).content == Content::Code;
        let is_first = lane.retrying == 1 && channel == Channel::Push;
        self.agenda.schedule(until.max(at), Due::Retry(channel, id));

        let provider = Component::Provider(channel);
        if is_code {
            if let Some(code) = self.code.as_mut().filter(|code| code.job == id) {
                code.was_refused = true;
            }
            let text = "The campaign has used up the quota. Priority counts only in our own queue.";
            self.report(
                at,
                Tone::Bad,
                "The provider refuses the login code".into(),
                text,
                provider,
            );
        } else if is_first {
            let text = "It answers 429 whenever the quota of a minute is used up.";
            self.report(at, Tone::Warn, provider.name() + " refuses calls", text, provider);
        }
    }

    /// After an error or a timeout: schedules a retry, or gives the job up if none is left.
    fn fail(&mut self, at: Micros, channel: Channel, id: JobId) {
        let job = self.lane(channel).job(id);
        if job.failures < self.settings.retries {
            let wait =
                self.settings.backoff().wait(BACKOFF, job.failures as u8, 0, &mut self.jitter);
            let lane = self.lane_mut(channel);
            lane.job_mut(id).failures += 1;
            lane.retrying += 1;
            self.agenda.schedule(at + wait, Due::Retry(channel, id));
            return;
        }

        let lane = self.lane_mut(channel);
        lane.dead_letters.push(id);
        lane.tally.given_up += u64::from(job.messages);
        if job.is_accepted {
            // Only answers were lost: the messages themselves go out.
            return;
        }

        lane.tally.lost += u64::from(job.messages);
        lane.close(job, job.messages);
        if !self.violations.contains(Invariant::Kept) {
            let why = "A worker has used up its retries, and the provider has never accepted the \
                       messages.";
            self.violations.add_with(Invariant::Kept, at, || why.into());
            self.report(
                at,
                Tone::Bad,
                "The workers begin to give up messages".into(),
                "No retry is left for them.",
                Component::Workers(channel),
            );
        }
    }
}
