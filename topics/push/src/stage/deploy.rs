//! The scene in which a server is replaced and all its clients reconnect: its action, captions,
//! check and readouts. `model::herd` computes the reconnections.

use super::{Acted, Followable, Stage, caption, duration, in_other_scene, micros, millis, seconds};
use crate::model::Ms;
use crate::model::herd::{Herd, Rules};
use crate::readouts::Invariant;
use crate::settings::{Action, Backoff, Settings};
use crate::subjects::SubjectKind;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::words::number;
use explainer::{ActionButton, Check, Event, Readout, Tone, View};
use sketch::Sketch;
use std::rc::Rc;

/// The time of the deploy with which every run begins.
pub const FIRST: Ms = 1_000;
pub const SERVER: Subject = SubjectKind::Server.subject(1);

pub struct Deploy {
    settings: Settings,
    seed: u64,
    pub rules: Rules,
    pub began: Ms,
    pub herd: Herd,
    /// The first refusal of the run, which may belong to an earlier deploy.
    first_refusal: Option<Ms>,
}

impl Deploy {
    pub fn new(settings: &Settings, seed: u64, began: Ms) -> Deploy {
        let fixed_wait =
            (settings.backoff == Backoff::Fixed).then(|| millis(settings.retry.micros()));
        let drain = millis(settings.drain.micros());
        let rules =
            Rules { clients: settings.clients, capacity: settings.capacity, fixed_wait, drain };
        let herd = Herd::run(rules, &mut sim::random::stream(seed ^ u64::from(began), "waits"));
        let first_refusal = herd.first_refusal().map(|at| began + at);
        Deploy { settings: settings.clone(), seed, rules, began, herd, first_refusal }
    }

    /// The time since the deploy began, or `None` before it.
    pub fn since(&self, now: Ms) -> Option<Ms> {
        now.checked_sub(self.began)
    }

    fn is_under_way(&self, now: Ms) -> bool {
        self.since(now).is_some_and(|since| since < self.herd.all_back())
    }

    fn opening(&self) -> Event {
        let text = match self.rules.drain {
            0 => "The old server closes all its connections at once.".into(),
            drain => format!("The old server closes its connections over {}.", duration(drain)),
        };
        caption(self.began, Tone::Warn, "The deploy begins", text)
    }
}

impl Stage for Deploy {
    fn after(&self, at: Ms, action: Action) -> Acted {
        if action != Action::Deploy {
            return in_other_scene(action);
        }
        if self.is_under_way(at) {
            return Err("a deploy is under way; wait until all clients are back".into());
        }
        let mut next = Deploy::new(&self.settings, self.seed, at);
        next.first_refusal =
            self.first_refusal.filter(|refusal| *refusal <= at).or(next.first_refusal);
        let announcement = next.opening();
        Ok((Rc::new(next), announcement))
    }

    fn captions(&self) -> Vec<Event> {
        let mut captions = vec![
            caption(0, Tone::Plain, "All clients are connected", "Each dot is one client."),
            self.opening(),
        ];
        let why = format!(
            "It accepts at most {} handshakes in a second.",
            number(self.rules.capacity as usize)
        );
        if let Some(at) = self.herd.first_refusal() {
            captions.push(caption(
                self.began + at,
                Tone::Bad,
                "The new server refuses clients",
                why,
            ));
        }

        let took = self.herd.all_back();
        let last_refusal =
            self.herd.clients.iter().filter_map(|client| client.refusals.last()).max();
        if let Some(calm) = last_refusal.map(|at| at + 1_000).filter(|calm| *calm < took) {
            let text = "The server has room, but the refused clients wait for their next attempt.";
            captions.push(caption(self.began + calm, Tone::Plain, "The spike is over", text));
        }

        captions.push(caption(
            self.began + took,
            Tone::Plain,
            "All clients are back",
            format!("It took {}.", seconds(took)),
        ));
        captions
    }

    fn settled(&self) -> Ms {
        self.began + self.herd.all_back() + 1_000
    }

    fn followables(&self, now: Ms) -> Vec<Followable> {
        let (back, away) =
            self.since(now).map_or((0, 0), |since| (self.herd.back(since), self.herd.away(since)));
        let state = format!(
            "has {} of {} clients, and {} are disconnected",
            number(back),
            number(self.herd.clients.len()),
            number(away)
        );
        vec![Followable { subject: SERVER, name: "The new server".into(), state }]
    }

    fn checks(&self, now: Ms) -> Vec<Check> {
        let mut violations = Violations::default();
        if let Some(at) = self.first_refusal.filter(|at| *at <= now) {
            let why = format!(
                "More than {} clients come within one second.",
                number(self.rules.capacity as usize)
            );
            violations.add_with(Invariant::Accepted, micros(at), || why);
        }
        violations.check_each(&[Invariant::Accepted])
    }

    fn readouts(&self, now: Ms) -> Vec<Readout> {
        let since = self.since(now);
        let tries = since.map(|since| self.herd.per_second(since)).unwrap_or_default();
        let peak = tries.iter().map(|second| second.accepted + second.refused).max().unwrap_or(0);
        let took = Some(self.herd.all_back()).filter(|took| since >= Some(*took));
        vec![
            Readout::count(
                "away",
                since.map_or(0, |since| self.herd.away(since)),
                "clients are disconnected",
            ),
            Readout::count("peak", peak as usize, "attempts in the busiest second"),
            Readout::count(
                "refused",
                tries.iter().map(|second| second.refused as usize).sum(),
                "attempts were refused",
            ),
            Readout::seconds("recovery", took.map(micros), "until all clients are back"),
        ]
    }

    fn action_buttons(&self, now: Ms) -> Vec<ActionButton<Action>> {
        if self.is_under_way(now) {
            Vec::new()
        } else {
            vec![ActionButton::new("Deploy", Action::Deploy, 'd')]
        }
    }

    fn draw(&self, sketch: &mut Sketch, view: &View, now: Ms) {
        crate::picture::deploy::draw(sketch, view, self, now);
    }
}
