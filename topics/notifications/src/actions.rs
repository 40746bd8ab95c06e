//! Carries out the reader's actions (a campaign, a login code, an outage and so on), and lists the
//! buttons for them.
//!
//! An *offer* is a marketing message, and a *campaign* sends one to each of many users. "A" is the
//! one user whose phone is in the picture.

use crate::model::Channel;
use crate::settings::{Action, Settings};
use crate::world::{CODE_DEADLINE, Campaign, Code, Component, Content, Due, Job, LATEST, World};
use explainer::words::{count, within};
use explainer::{ActionButton, Actions, Simulation, Tone};
use sim::{Micros, SECOND};

const LIKE_INTERVAL: Micros = 2 * SECOND;
const MOST_LIKES: u32 = 30;
const MAX_OUTAGE_SECONDS: u32 = 600;
/// A lane that has had this many jobs takes no further campaign. This bounds the time and memory of
/// a run.
const MOST_JOBS: usize = 6_000;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let channel = self.settings.codes;
        match *action {
            Action::Campaign => self.start_campaign(at)?,
            Action::Code => self.ask_for_code(at),
            Action::Likes(likes) => {
                self.start_likes(at, within(likes, 1..=MOST_LIKES, "likes")?)?
            }
            Action::OptOut => self.opt_out(at)?,
            Action::OptIn => self.opt_in(at)?,
            Action::Outage(seconds) => {
                let seconds = within(seconds, 1..=MAX_OUTAGE_SECONDS, "seconds")?;
                self.start_outage(at, channel, at + Micros::from(seconds) * SECOND);
            }
            Action::LoseAnswer => self.lose_next_answer(at, channel),
        }

        self.latest_action_at = at;
        self.latest_action = Some(*action);
        self.wake_autoscaler(at);
        self.advance(at);
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut buttons = vec![
            ActionButton::new("Ask for a login code", Action::Code, 'c'),
            ActionButton::new("Stop the provider", Action::Outage(60), 'o'),
            ActionButton::new("Lose a response", Action::LoseAnswer, 'a'),
        ];
        if self.settings.uses(Channel::Push) {
            buttons.push(ActionButton::new("Get 12 likes", Action::Likes(12), 'l'));
        }

        if self.settings.has_campaign() {
            buttons.push(if self.has_opted_out {
                ActionButton::new("Opt in", Action::OptIn, 'u')
            } else {
                ActionButton::new("Opt out", Action::OptOut, 'u')
            });
        }

        // This button comes and goes, so it is the last.
        if self.can_start_campaign().is_ok() {
            buttons.push(ActionButton::new("Start a campaign", Action::Campaign, 's'));
        }
        buttons
    }

    fn latest(_settings: &Settings) -> Micros {
        LATEST
    }
}

impl World {
    fn opt_out(&mut self, at: Micros) -> Result<(), String> {
        if self.has_opted_out {
            return Err("A has already opted out; use opt-in first".into());
        }
        self.has_opted_out = true;
        let text = "The change is stored at once.";
        self.report(at, Tone::Plain, "A opts out of offers".into(), text, Component::Phone);
        Ok(())
    }

    fn opt_in(&mut self, at: Micros) -> Result<(), String> {
        if !self.has_opted_out {
            return Err("A has not opted out; use opt-out first".into());
        }
        self.has_opted_out = false;
        let text = "The change is stored at once.";
        self.report(at, Tone::Plain, "A wants offers again".into(), text, Component::Phone);
        Ok(())
    }

    fn lose_next_answer(&mut self, at: Micros, channel: Channel) {
        self.loses_next_answer = true;
        self.has_lost_answers = true;
        let head = "The network will lose a response".into();
        let text = "This happens to the next message for A that a provider accepts.";
        self.report(at, Tone::Warn, head, text, Component::Workers(channel));
    }

    /// The error tells the reader why no campaign can start now.
    pub fn can_start_campaign(&self) -> Result<(), String> {
        if !self.settings.has_campaign() {
            Err("the campaign has no users; set push, sms or mail above 0".into())
        } else if self.settings.is_pacer_too_slow() {
            Err("this throttle would hold the campaign for more than five hours; raise pace, or \
                 use fewer users"
                .into())
        } else if self.is_sending_campaign() {
            Err("a campaign is still being sent; wait until it has ended".into())
        } else if self.lanes().any(|lane| lane.job_count() >= MOST_JOBS) {
            Err("this run has no room for another campaign; start a new run".into())
        } else {
            Ok(())
        }
    }

    fn start_campaign(&mut self, at: Micros) -> Result<(), String> {
        self.can_start_campaign()?;
        self.record_sample(at);
        self.campaign = Some(Campaign { began: at, ended: None });
        let text = "It puts an offer for each of its users into the queue.";
        self.report(
            at,
            Tone::Plain,
            "A campaign starts".into(),
            text,
            Component::Queue(self.settings.codes),
        );

        for channel in Channel::EACH {
            self.queue_offers(at, channel);
        }
        self.schedule_once(at, Due::Sample);
        self.notice_end_of_campaign(at);
        Ok(())
    }

    /// How many users the next campaign has on a channel, and how many of their push tokens are
    /// dead because the app has been uninstalled.
    pub fn recipients(&self, channel: Channel) -> (u64, u64) {
        let users = u64::from(self.settings.audience(channel));
        let dead = if channel == Channel::Push { users * self.settings.dead.0 / 100 } else { 0 };
        let deleted =
            if self.settings.prunes { self.lane(channel).tally.dead.min(dead) } else { 0 };
        (users - deleted, dead - deleted)
    }

    /// Queues the campaign's offers for one channel, in batches. User A is in the middle of the
    /// list.
    fn queue_offers(&mut self, at: Micros, channel: Channel) {
        let (users, dead) = self.recipients(channel);
        let includes_a = !self.has_opted_out;
        let users = if includes_a { users } else { users.saturating_sub(1) };

        let lane = self.lane_mut(channel);
        lane.offers_sent = 0;
        for first in (0..users).step_by(lane.batch_size as usize) {
            let end = (first + u64::from(lane.batch_size)).min(users);
            // Dead tokens are spread evenly over the list.
            let dead_before = |position: u64| dead * position / users;
            let dead = (dead_before(end) - dead_before(first)).min(end - first) as u32;
            let is_for_a = includes_a && (first..end).contains(&(users / 2));
            lane.enqueue(Job {
                created: at,
                messages: (end - first) as u32,
                dead,
                is_for_a,
                ..Job::default()
            });
        }
        self.dispatch(at, channel);
    }

    fn ask_for_code(&mut self, at: Micros) {
        let channel = self.settings.codes;
        let is_urgent = self.settings.has_priority;
        let code = Job {
            content: Content::Code,
            created: at,
            messages: 1,
            is_for_a: true,
            is_urgent,
            ..Job::default()
        };

        let job = self.lane_mut(channel).enqueue(code);
        let behind_in_queue =
            self.lane(channel).waiting().take_while(|id| *id != job).count() as u32;
        self.code = Some(Code {
            job,
            asked: at,
            arrived: None,
            behind_in_queue,
            behind_at_provider: 0,
            was_refused: false,
        });
        self.agenda.schedule(at + CODE_DEADLINE + 1, Due::CodeDeadline(job));
        let text = if is_urgent {
            "It has priority in the queue."
        } else {
            "It joins the end of the queue."
        };
        self.report(at, Tone::Plain, "A asks for a login code".into(), text, Component::Phone);
        self.dispatch(at, channel);
    }

    fn start_likes(&mut self, at: Micros, likes: u32) -> Result<(), String> {
        if !self.settings.uses(Channel::Push) {
            return Err(
                "likes go by push, which is not in use; set push above 0, or codes=push".into()
            );
        }

        for like in 0..likes {
            self.agenda.schedule(at + Micros::from(like) * LIKE_INTERVAL, Due::Like);
        }
        let text = format!("It gets {}, one every two seconds.", count(likes as usize, "like"));
        self.report(
            at,
            Tone::Plain,
            "A has written a popular post".into(),
            &text,
            Component::Phone,
        );
        Ok(())
    }

    fn start_outage(&mut self, at: Micros, channel: Channel, until: Micros) {
        // An outage that is still going on keeps its start, and gets the new end.
        let ongoing = self.outages.pop_if(|(_, end)| *end > at);
        let began = ongoing.map_or(at, |(began, _)| began);
        self.outages.push((began, until));
        self.lane_mut(channel).down_until = until;
        self.agenda.retain(|_, due| *due != Due::Recover(channel));
        self.agenda.schedule(until, Due::Recover(channel));

        let provider = Component::Provider(channel);
        self.report(
            at,
            Tone::Bad,
            provider.name() + " goes down",
            "It answers every call with 503.",
            provider,
        );
    }
}
