//! The model in simulated time: the network, the proposers' timers, and the history that the
//! picture shows.

mod network;
mod sale;
mod telling;

pub use network::{DOCKING, Flight};

use crate::model::plain::Sale;
use crate::model::search::{Finding, Step};
use crate::model::{
    Ballot, Body, Config, Group, Message, Phase, Proposer, SLOTS, System, Value, Vote,
};
use crate::names;
use crate::settings::{Action, Network, Retry, Settings};
use explainer::report::{Claim, Violations};
use explainer::words::count;
use explainer::{Event, Simulation, Tone};
use sim::random::{Stream, stream};
use sim::{MS, Micros, SECOND};
use std::collections::VecDeque;

pub const ONE_VALUE: Claim =
    Claim::new("one-value", "Safety: a chosen value never changes", "A chosen value changed");
pub const PROGRESS: Claim = Claim::new(
    "progress",
    "Liveness: no five ballots in a row fail",
    "Five ballots in a row failed",
);
const MOST_FAILED_BALLOTS: u32 = 5;

/// How long a proposer waits for its requests to succeed.
const TIMEOUT: Micros = 7 * SECOND;
const LONGEST_BACKOFF_MS: u32 = 8_000;
/// Proposers stop trying again after this many ballots, so that every run ends.
const MOST_RETRIED_BALLOTS: usize = 24;

/// What has happened in one ballot. The votes are in `System::polls`.
#[derive(Clone, Default, Hash)]
pub struct Round {
    pub ballot: Ballot,
    pub promised: Group,
    /// The promises that have reached the proposer in time.
    pub counted: Group,
    /// The vote in the first slot that each acceptor's promise has reported.
    pub reports: [Option<Vote>; 5],
    pub proposal: Option<Value>,
    /// The reported vote whose value it proposes.
    pub adopted: Option<Vote>,
    pub refused_prepare: Group,
    pub refused_accept: Group,
    /// The acceptors that have voted in it after taking part in a higher ballot.
    pub late: Group,
    /// The acceptors that have lost their disk since they took part.
    pub forgotten: Group,
    /// Those of them that had voted by then.
    pub lost_votes: Group,
}

#[derive(Clone, Copy, Hash)]
pub struct Timer {
    pub set: Micros,
    pub fires: Micros,
}

/// What the world knows about a proposer beyond the model.
#[derive(Clone, Default, Hash)]
pub struct Host {
    pub is_down: bool,
    pub timer: Option<Timer>,
    pub commands: u8,
    /// The round trips that it has begun since it last had nothing to do.
    pub trips: u32,
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    pub system: System,
    /// A plain vote, which runs in place of `system`.
    pub sale: Option<Sale>,
    pub hosts: Vec<Host>,
    pub crashed: [bool; 5],
    pub flights: Vec<Flight>,
    /// In the order of their ballots.
    pub rounds: Vec<Round>,
    pub finding: Option<Finding>,
    pub has_just_searched: bool,
    /// The steps of the found run that are still to play, with their times.
    pub script: VecDeque<(Micros, Step)>,
    /// Messages are numbered through all restarts by a search.
    pub last_message: u32,
    pub sent: u32,
    /// The latest answer of any acceptor.
    pub last_answer: Option<Body>,
    /// The round trips that the latest successful proposer has needed.
    pub trips: Option<u32>,
    pub ballots_since_success: u32,
    pub random: Stream,
    pub events: Vec<Event>,
    pub violations: Violations,
}

/// What happens next.
enum Due {
    Flight(usize),
    Timer(u8),
    Script,
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = ();

    fn new(settings: &Settings, seed: u64, _data: &()) -> World {
        let mut world = World::empty(settings, stream(seed, "network"));
        let quorum = world.config().quorum();
        let text = match world.is_plain() {
            true => format!("A buyer needs {} to get the ticket.", count(quorum, "vote")),
            false => format!(
                "A value needs the votes of {quorum} of the {} acceptors.",
                settings.acceptors
            ),
        };
        world.report(0, Tone::Plain, "Nothing is chosen yet".into(), text, None);
        world
    }

    fn advance(&mut self, to: Micros) {
        while let Some((at, due)) =
            self.agenda().min_by_key(|(at, _)| *at).filter(|(at, _)| *at <= to)
        {
            match due {
                Due::Flight(place) => {
                    let flight = self.flights.remove(place);
                    if flight.lost.is_none() {
                        self.arrive(at, &flight);
                    }
                }
                Due::Timer(proposer) => self.retry(at, proposer),
                Due::Script => self.play_step(at),
            }
        }
    }

    fn settled(&self) -> Micros {
        let docked = self.flights.iter().map(|flight| flight.sent + DOCKING);
        let told = self.events.last().map(|event| event.at);
        let scripted = self.script.back().map(|(at, _)| *at);
        self.agenda().map(|(at, _)| at).chain(docked).chain(told).chain(scripted).max().unwrap_or(0)
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    pub fn empty(settings: &Settings, random: Stream) -> World {
        World {
            settings: settings.clone(),
            system: System::new(settings.config()),
            sale: settings.voting().map(|voting| Sale::new(settings.config(), voting)),
            hosts: vec![Host::default(); settings.proposers],
            crashed: [false; 5],
            flights: Vec::new(),
            rounds: Vec::new(),
            finding: None,
            has_just_searched: false,
            script: VecDeque::new(),
            last_message: 0,
            sent: 0,
            last_answer: None,
            trips: None,
            ballots_since_success: 0,
            random,
            events: Vec::new(),
            violations: Violations::default(),
        }
    }

    pub fn config(&self) -> Config {
        self.system.config
    }

    pub fn is_plain(&self) -> bool {
        self.sale.is_some()
    }

    pub fn proposer(&self, index: u8) -> &Proposer {
        &self.system.proposers[usize::from(index)]
    }

    pub fn is_silent(&self, acceptor: u8) -> bool {
        self.crashed[usize::from(acceptor)] || self.system.retired.has(acceptor)
    }

    pub fn round(&self, ballot: Ballot) -> Option<&Round> {
        self.rounds.iter().find(|round| round.ballot == ballot)
    }

    /// The value that was chosen first for a slot.
    pub fn chosen(&self, slot: usize) -> Option<Value> {
        self.system.chosen(slot).next().map(|poll| poll.vote.value)
    }

    /// The number of chosen slots before the first open one.
    pub fn ready_slots(&self) -> usize {
        (0..SLOTS).take_while(|slot| self.chosen(*slot).is_some()).count()
    }

    /// The running proposer with the highest ballot among those that have a quorum of promises.
    pub fn leader(&self) -> Option<u8> {
        let leads = |index: &u8| {
            self.proposer(*index).phase == Phase::Leading
                && !self.hosts[usize::from(*index)].is_down
        };
        (0..self.config().proposers).filter(leads).max_by_key(|index| self.proposer(*index).ballot)
    }

    /// The search's result, if it has found no bad run and the user has done nothing since.
    pub fn fresh_safe_finding(&self) -> Option<&Finding> {
        self.finding.as_ref().filter(|finding| self.has_just_searched && finding.run.is_none())
    }

    fn holds_messages(&self) -> bool {
        self.settings.network == Network::Hand || !self.script.is_empty()
    }

    fn agenda(&self) -> impl Iterator<Item = (Micros, Due)> {
        let flights = self
            .flights
            .iter()
            .enumerate()
            .filter_map(|(place, it)| Some((it.ends()?, Due::Flight(place))));
        let timers = (0..)
            .zip(&self.hosts)
            .filter_map(|(index, host)| Some((host.timer?.fires, Due::Timer(index))));
        flights.chain(timers).chain(self.script.front().map(|(at, _)| (*at, Due::Script)))
    }

    pub fn begin(&mut self, at: Micros, proposer: u8) {
        if self.is_plain() {
            return self.ask_for_ticket(at, proposer);
        }
        let prepares = self.system.begin(proposer);
        self.open_round(at, proposer);
        self.broadcast(at, proposer, prepares);
    }

    pub fn open_round(&mut self, at: Micros, proposer: u8) {
        let ballot = self.proposer(proposer).ballot;
        let place = self.rounds.partition_point(|round| round.ballot < ballot);
        self.rounds.insert(place, Round { ballot, ..Round::default() });
        let is_decided = !self.config().is_log && self.chosen(0).is_some();
        self.ballots_since_success += u32::from(!is_decided);
        if self.ballots_since_success > MOST_FAILED_BALLOTS {
            self.violations.add(
                PROGRESS,
                at,
                format!("Ballot {ballot} begins after five that have chosen nothing."),
            );
        }
        let head = format!("{} begins ballot {ballot}", names::proposer(proposer));
        let text = "It asks every acceptor for a promise to refuse all lower ballots.";
        self.report(at, Tone::Plain, head, text.into(), Some(names::proposer_subject(proposer)));
    }

    pub fn broadcast(&mut self, at: Micros, proposer: u8, requests: Vec<Message>) {
        if requests.is_empty() {
            return;
        }
        self.hosts[usize::from(proposer)].trips += 1;
        self.set_timer(at, proposer, TIMEOUT);
        for request in requests {
            self.send(at, request, self.holds_messages());
        }
    }

    fn set_timer(&mut self, at: Micros, proposer: u8, wait: Micros) {
        let retries = self.settings.retry != Retry::Never && !self.holds_messages();
        let wait = wait + self.backoff();
        self.hosts[usize::from(proposer)].timer =
            retries.then_some(Timer { set: at, fires: at + wait });
    }

    fn backoff(&mut self) -> Micros {
        if self.settings.retry == Retry::Random {
            Micros::from(self.random.below(LONGEST_BACKOFF_MS)) * MS
        } else {
            0
        }
    }

    fn retry(&mut self, at: Micros, proposer: u8) {
        self.hosts[usize::from(proposer)].timer = None;
        if self.rounds.len() < MOST_RETRIED_BALLOTS {
            return self.begin(at, proposer);
        }
        let text = format!(
            "This simulation stops retries after {MOST_RETRIED_BALLOTS} ballots. A real proposer \
             goes on."
        );
        self.report(
            at,
            Tone::Plain,
            format!("{} stops trying", names::proposer(proposer)),
            text,
            None,
        );
    }

    fn arrive(&mut self, at: Micros, flight: &Flight) {
        let message = &flight.message;
        let owner = self.config().owner(message.ballot);
        if self.is_plain() {
            match message.is_request() {
                true => self.reach_server(at, message),
                false => self.reach_buyer(at, owner, message),
            }
        } else if message.is_request() {
            let won_before = self.won_polls();
            let answer = if self.is_silent(message.acceptor) {
                None
            } else {
                self.system.deliver(message).pop()
            };
            let Some(answer) = answer else { return };
            let has_chosen = self.won_polls() > won_before;
            if has_chosen {
                self.ballots_since_success = 0;
            }
            self.last_answer = Some(answer.body);
            self.tell_answer(at, message, &answer, has_chosen);
            self.send(at, answer, self.holds_messages() && !flight.is_answered_at_once);
        } else if !self.hosts[usize::from(owner)].is_down {
            self.take_answer(at, owner, message);
        }
    }

    fn take_answer(&mut self, at: Micros, owner: u8, answer: &Message) {
        let before = self.proposer(owner).clone();
        let requests = self.system.deliver(answer);
        self.tell_reaction(at, owner, answer, &before);
        self.broadcast(at, owner, requests);
        let config = self.config();
        let proposer = self.proposer(owner);
        let is_refused = proposer.phase == Phase::Idle && before.phase != Phase::Idle;
        if !proposer.has_work(&config) {
            let host = &mut self.hosts[usize::from(owner)];
            host.timer = None;
            if before.has_work(&config) {
                self.trips = Some(std::mem::take(&mut host.trips));
            }
        } else if is_refused {
            self.set_timer(at, owner, 0);
        }
    }

    fn won_polls(&self) -> usize {
        self.system.polls.iter().filter(|poll| self.system.is_won(poll)).count()
    }
}
