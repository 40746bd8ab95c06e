//! A job's way from the queue through a worker to the provider, and what follows from each answer.

use super::{Answer, Call, Content, Due, JobId, Thing, World};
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
            let pacer = lane.pacer.as_mut().filter(|_| job.content != Content::Code);
            if let Some(Err(wait)) = pacer.map(|pacer| pacer.take(at, job.messages)) {
                if !std::mem::replace(&mut lane.is_waking, true) {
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
            Thing::Workers(channel),
        );
        rest
    }

    pub(super) fn reach_provider(&mut self, at: Micros, channel: Channel, worker: u32) {
        let Some(call) = self.lane(channel).calls[worker as usize] else { return };
        // One draw in 200 for each percent loses the request, and another one the answer.
        let draw = u64::from(self.network.below(200));
        let timeouts = self.settings.timeouts.0;
        let mut answer =
            if draw < timeouts { Answer::RequestLost } else { self.admit(at, channel, call.job) };
        let is_chosen = answer == Answer::Accepted
            && self.lane(channel).job(call.job).is_for_a
            && self.loses_next_answer;
        if is_chosen {
            self.loses_next_answer = false;
            let text = "The provider has accepted the message, but the worker cannot know that.";
            self.report(
                at,
                Tone::Warn,
                "The response is lost".into(),
                text,
                Thing::Workers(channel),
            );
        }

        if is_chosen || (timeouts..2 * timeouts).contains(&draw) {
            answer = Answer::ReplyLost;
        }
        let times_out = matches!(answer, Answer::RequestLost | Answer::ReplyLost);
        let ends = call.began + if times_out { TIMEOUT } else { self.settings.call.micros() };
        self.lane_mut(channel).calls[worker as usize] = Some(Call { answer: Some(answer), ..call });
        self.agenda.schedule(ends, Due::Return(channel, worker));
    }

    fn admit(&mut self, at: Micros, channel: Channel, id: JobId) -> Answer {
        let lane = self.lane_mut(channel);
        if lane.is_down(at) {
            return Answer::Unavailable;
        }

        // The last of a minute's quota goes to a part of the batch, so that no scrap of it is left
        // for a login code.
        let messages = lane.job(id).messages;
        let room = lane.provider.room(at);
        let is_split = channel == Channel::Push && (1..messages).contains(&room);
        let refused = is_split.then(|| lane.split_off(id, messages - room));
        let delay = match lane.provider.admit(at, lane.job(id).messages) {
            Admission::Accepted(delay) => delay,
            Admission::Throttled(wait) => return Answer::Throttled(at + wait),
        };
        lane.job_mut(id).is_accepted = true;
        let ahead = lane.at_provider.len() as u32;
        lane.at_provider.push_back(id);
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
        if lane.job(id).content == Content::Offer
            && lane.waiting().len() == 0
            && ahead > 2 * lane.workers
        {
            let head = format!("Our {} queue is empty", channel.noun());
            self.report(
                at,
                Tone::Warn,
                head,
                "The offers now wait at the provider.",
                Thing::Provider(channel),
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

    fn await_quota(&mut self, at: Micros, channel: Channel, id: JobId, until: Micros) {
        let lane = self.lane_mut(channel);
        lane.tally.throttled += u64::from(lane.job(id).messages);
        lane.throttled_until = lane.throttled_until.max(until);
        lane.retrying += 1;
        let is_code = lane.job(id).content == Content::Code;
        let is_first = lane.retrying == 1 && channel == Channel::Push;
        self.agenda.schedule(until.max(at), Due::Retry(channel, id));
        let provider = Thing::Provider(channel);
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

    fn fail(&mut self, at: Micros, channel: Channel, id: JobId) {
        let job = self.lane(channel).job(id);
        if job.failures < self.settings.retries {
            let wait =
                self.settings.backoff().wait(BACKOFF, job.failures as u8, 0, &mut self.jitter);
            let lane = self.lane_mut(channel);
            lane.job_mut(id).failures += 1;
            lane.retrying += 1;
            return self.agenda.schedule(at + wait, Due::Retry(channel, id));
        }

        let lane = self.lane_mut(channel);
        lane.dead_letters.push(id);
        lane.tally.given_up += u64::from(job.messages);
        if job.is_accepted {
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
                Thing::Workers(channel),
            );
        }
    }
}
