//! What the reader does.

use crate::model::Channel;
use crate::settings::{Action, Settings};
use crate::world::{CODE_DEADLINE, Campaign, Code, Content, Due, Job, LATEST, Thing, World};
use explainer::words::{count, within};
use explainer::{ActionButton, Actions, Simulation, Tone};
use sim::{Micros, SECOND};

const LIKE_INTERVAL: Micros = 2 * SECOND;
const MOST_LIKES: u32 = 30;
const LONGEST_OUTAGE_SECONDS: u32 = 600;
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
            Action::OptOut if self.has_opted_out => {
                return Err("A has already opted out; use opt-in first".into());
            }
            Action::OptIn if !self.has_opted_out => {
                return Err("A has not opted out; use opt-out first".into());
            }
            Action::OptOut => {
                self.has_opted_out = true;
                self.report(
                    at,
                    Tone::Plain,
                    "A opts out of offers".into(),
                    "The change is stored at once.",
                    Thing::Phone,
                );
            }
            Action::OptIn => {
                self.has_opted_out = false;
                self.report(
                    at,
                    Tone::Plain,
                    "A wants offers again".into(),
                    "The change is stored at once.",
                    Thing::Phone,
                );
            }
            Action::Outage(seconds) => {
                let until = at
                    + Micros::from(within(seconds, 1..=LONGEST_OUTAGE_SECONDS, "seconds")?)
                        * SECOND;
                self.start_outage(at, channel, until);
            }
            Action::LoseAnswer => {
                self.loses_next_answer = true;
                self.has_lost_answers = true;
                let text = "This happens to the next message for A that a provider accepts.";
                self.report(
                    at,
                    Tone::Warn,
                    "The network will lose a response".into(),
                    text,
                    Thing::Workers(channel),
                );
            }
        }

        self.last_action = at;
        self.latest_action = Some(*action);
        self.wake_autoscaler(at);
        self.advance(at);
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut offers = vec![
            ActionButton::new("Ask for a login code", Action::Code, 'c'),
            ActionButton::new("Stop the provider", Action::Outage(60), 'o'),
            ActionButton::new("Lose a response", Action::LoseAnswer, 'a'),
        ];
        if self.settings.uses(Channel::Push) {
            offers.push(ActionButton::new("Get 12 likes", Action::Likes(12), 'l'));
        }

        if self.settings.has_campaign() {
            offers.push(if self.has_opted_out {
                ActionButton::new("Opt in", Action::OptIn, 'u')
            } else {
                ActionButton::new("Opt out", Action::OptOut, 'u')
            });
        }

        // This button comes and goes, so it is the last.
        if self.can_start_campaign().is_ok() {
            offers.push(ActionButton::new("Start a campaign", Action::Campaign, 's'));
        }
        offers
    }

    fn latest(_settings: &Settings) -> Micros {
        LATEST
    }
}

impl World {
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
            Thing::Queue(self.settings.codes),
        );
        Channel::EACH.into_iter().for_each(|channel| self.queue_offers(at, channel));
        self.schedule_once(at, Due::Sample);
        self.notice_end_of_campaign(at);
        Ok(())
    }

    /// How many users the next campaign has on a channel, and how many of their tokens are dead.
    pub fn list(&self, channel: Channel) -> (u64, u64) {
        let users = u64::from(self.settings.audience(channel));
        let dead = if channel == Channel::Push { users * self.settings.dead.0 / 100 } else { 0 };
        let deleted =
            if self.settings.prunes { self.lane(channel).tally.dead.min(dead) } else { 0 };
        (users - deleted, dead - deleted)
    }

    fn queue_offers(&mut self, at: Micros, channel: Channel) {
        let (users, dead) = self.list(channel);
        let has_a = !self.has_opted_out;
        let users = if has_a { users } else { users.saturating_sub(1) };
        let lane = self.lane_mut(channel);
        lane.offers_sent = 0;
        for first in (0..users).step_by(lane.batch_size as usize) {
            let end = (first + u64::from(lane.batch_size)).min(users);
            // Dead tokens are spread evenly over the list.
            let dead = (dead * end / users - dead * first / users).min(end - first) as u32;
            let is_for_a = has_a && (first..end).contains(&(users / 2));
            lane.enqueue(Job {
                born: at,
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
            born: at,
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
        self.report(at, Tone::Plain, "A asks for a login code".into(), text, Thing::Phone);
        self.dispatch(at, channel);
    }

    fn start_likes(&mut self, at: Micros, likes: u32) -> Result<(), String> {
        if !self.settings.uses(Channel::Push) {
            return Err(
                "likes go by push, which is not in use; set push above 0, or codes=push".into()
            );
        }
        (0..likes).for_each(|like| {
            self.agenda.schedule(at + Micros::from(like) * LIKE_INTERVAL, Due::Like)
        });
        let text = format!("It gets {}, one every two seconds.", count(likes as usize, "like"));
        self.report(at, Tone::Plain, "A has written a popular post".into(), &text, Thing::Phone);
        Ok(())
    }

    fn start_outage(&mut self, at: Micros, channel: Channel, until: Micros) {
        let began = self.outages.pop_if(|(_, end)| *end > at).map_or(at, |(began, _)| began);
        self.outages.push((began, until));
        self.lane_mut(channel).down_until = until;
        self.agenda.retain(|_, due| *due != Due::Recover(channel));
        self.agenda.schedule(until, Due::Recover(channel));
        let provider = Thing::Provider(channel);
        self.report(
            at,
            Tone::Bad,
            provider.name() + " goes down",
            "It answers every call with 503.",
            provider,
        );
    }
}
