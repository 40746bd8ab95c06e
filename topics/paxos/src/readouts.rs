//! The metrics ("readouts") and invariant checks that the page shows beside the picture.
//!
//! A readout has a key, by which lessons refer to it, and a label. One with an empty label exists
//! only for lessons. A readout that shows a word also has a number, which lessons compare.

use crate::model::plain::Sale;
use crate::model::search::SearchResult;
use crate::model::{Body, SLOTS, Value};
use crate::names;
use crate::world::World;
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        OneValue = ("one-value", "Safety: a chosen value never changes", "A chosen value changed"),
        Progress = (
            "progress",
            "Liveness: no five ballots in a row fail",
            "Five ballots in a row failed",
        ),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("values", "values chosen"),
        Ranked::neutral("slots", "slots chosen"),
        Ranked::neutral("ballots", "ballots"),
        Ranked::neutral("messages", "messages"),
        Ranked::neutral("chosen", "first value chosen"),
        Ranked::neutral("ready", "slots ready to apply"),
        Ranked::neutral("quorum", "quorum"),
        Ranked::neutral("tickets", "tickets sold"),
        Ranked::neutral("winner", "first ticket holder"),
        Ranked::neutral("waiting", "buyers still waiting"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        if let Some(sale) = &self.sale {
            return sale_readouts(sale);
        }
        let mut readouts =
            if self.config().is_log { log_readouts(self) } else { single_value_readouts(self) };
        readouts.extend(cost_readouts(self));
        if let Some(result) = &self.search_result {
            readouts.extend(search_readouts(result));
        }
        readouts.extend(rule_readouts(self));
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        // A plain vote has no ballots, by which progress is measured.
        let invariants = if self.is_plain_vote() { &[Invariant::OneValue] } else { Invariant::ALL };
        self.violations.check_each(invariants)
    }
}

fn log_readouts(world: &World) -> Vec<Readout> {
    let chosen_slots = (0..SLOTS).filter_map(|slot| world.chosen_value(slot)).count();
    let known_to_first_proposer = world.proposer(0).learned.iter().flatten().count();
    vec![
        Readout::count("slots", chosen_slots, "slots are chosen"),
        Readout::count("ready", world.ready_slots(), "slots can be applied"),
        value_readout("second-slot", world.chosen_value(1), "is chosen for slot 2"),
        Readout::count("known", known_to_first_proposer, "commands are known to P1"),
    ]
}

fn single_value_readouts(world: &World) -> Vec<Readout> {
    let system = &world.system;
    let inputs = (0..system.config.proposers).map(Value::input_of);
    let chosen_values =
        inputs.filter(|input| system.chosen(0).any(|tally| tally.vote.value == *input)).count();
    let highest_proposal = world.ballots.last().and_then(|history| history.proposal);
    let voters = system.acceptors.iter().filter(|acceptor| acceptor.votes[0].is_some()).count();
    let proposals = world.ballots.iter().filter(|history| history.proposal.is_some()).count();
    vec![
        Readout::count("values", chosen_values, "values are chosen"),
        value_readout("chosen", world.chosen_value(0), "was chosen first"),
        value_readout("proposed", highest_proposal, "is proposed in the highest ballot"),
        Readout::count("voters", voters, ""),
        Readout::count("proposals", proposals, ""),
    ]
}

/// What it takes to choose a value: quorums, ballots, messages and round trips.
fn cost_readouts(world: &World) -> [Readout; 5] {
    let config = world.config();
    let round_trips = world.last_round_trips.map(f64::from);
    [
        Readout::count("quorum", config.vote_quorum(), "votes are needed in one ballot"),
        Readout::count("promise-quorum", config.promise_quorum(), "promises are needed"),
        Readout::count("ballots", world.ballots.len(), "ballots were begun"),
        Readout::count("messages", world.messages_sent as usize, "messages were sent"),
        Readout::number("trips", round_trips, 0, "", "")
            .labelled("round trips until the proposer knew"),
    ]
}

fn search_readouts(result: &SearchResult) -> Vec<Readout> {
    let verdict = match result.counterexample {
        None => (1.0, "no run".into()),
        Some(_) => (0.0, "a run".into()),
    };
    let mut readouts = vec![
        Readout::word("safe", Some(verdict), "chooses two values"),
        Readout::count("states", result.states as usize, "states were searched"),
    ];
    if let Some(steps) = &result.counterexample {
        readouts.push(Readout::count("steps", steps.len(), "steps in the shortest run"));
    }
    readouts
}

fn sale_readouts(sale: &Sale) -> Vec<Readout> {
    let first_winner = match sale.winners.first() {
        Some(&buyer) => (f64::from(buyer + 1), names::buyer(buyer).into()),
        None => (0.0, "nobody".into()),
    };
    let waiting_buyers = (0..)
        .zip(&sale.buyers)
        .filter(|(id, buyer)| buyer.has_asked && sale.outcome(*id).is_none())
        .count();
    vec![
        Readout::count("tickets", sale.winners.len(), "tickets are sold"),
        Readout::word("winner", Some(first_winner), "got the ticket first"),
        Readout::count("voted", sale.votes.iter().flatten().count(), "servers have voted"),
        Readout::count("waiting", waiting_buyers, "buyers wait for a decision"),
    ]
}

/// Which case of the acceptor's rule and of the proposer's rule applied last. A lesson that lists
/// these rules highlights that case.
fn rule_readouts(world: &World) -> [Readout; 2] {
    let answer = world.last_answer.map(|answer| match answer {
        Body::Promise(_) => (1.0, "promise".into()),
        Body::Accepted(_) => (2.0, "vote".into()),
        _ => (3.0, "refusal".into()),
    });
    let choice = world.ballots.last().map(|history| {
        if history.proposal.is_none() {
            (0.0, "no value yet".into())
        } else if history.adopted_vote.is_none() {
            (1.0, "own value".into())
        } else {
            (2.0, "reported value".into())
        }
    });
    [Readout::word("last-answer", answer, ""), Readout::word("last-choice", choice, "")]
}

/// Shows a value with its proposer: “P1’s X”. Its number is 0 for none or a no-op, 1 for X, 2 for Y
/// and 3 for Z.
fn value_readout(key: &'static str, value: Option<Value>, label: &str) -> Readout {
    let shown = match value {
        Some(input @ Value::Input { proposer, .. }) => {
            let text = format!("{}’s {}", names::proposer(proposer), names::value(input));
            (f64::from(proposer + 1), text)
        }
        Some(Value::NoOp) => (0.0, names::value(Value::NoOp)),
        None => (0.0, "nothing".into()),
    };
    Readout::word(key, Some(shown), label)
}
