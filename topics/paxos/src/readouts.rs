//! The readouts and checks.

use crate::model::plain::Sale;
use crate::model::{Body, SLOTS, Value};
use crate::names;
use crate::world::{ONE_VALUE, PROGRESS, World};
use explainer::{Check, Ranked, Readout, Readouts};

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
        let mut readouts = Vec::new();
        if self.config().is_log {
            let chosen = (0..SLOTS).filter_map(|slot| self.chosen(slot));
            readouts.push(Readout::count("slots", chosen.count(), "slots are chosen"));
            readouts.push(Readout::count("ready", self.ready_slots(), "slots can be applied"));
            readouts.push(value_readout("second-slot", self.chosen(1), "is chosen for slot 2"));
            let known = self.proposer(0).learned.iter().flatten();
            readouts.push(Readout::count("known", known.count(), "commands are known to P1"));
        } else {
            let is_chosen = |proposer: &u8| {
                self.system
                    .chosen(0)
                    .any(|it| it.vote.value == Value::Wish { proposer: *proposer, number: 0 })
            };
            let proposal = self.rounds.last().and_then(|round| round.proposal);
            readouts.push(Readout::count(
                "values",
                (0..3).filter(is_chosen).count(),
                "values are chosen",
            ));
            readouts.push(value_readout("chosen", self.chosen(0), "was chosen first"));
            readouts.push(value_readout("proposed", proposal, "is proposed in the highest ballot"));
            let voters =
                self.system.acceptors.iter().filter(|acceptor| acceptor.votes[0].is_some());
            readouts.push(Readout::count("voters", voters.count(), ""));
            readouts.push(Readout::count(
                "proposals",
                self.rounds.iter().filter_map(|it| it.proposal).count(),
                "",
            ));
        }
        readouts.push(Readout::count(
            "quorum",
            self.config().quorum(),
            "votes are needed in one ballot",
        ));
        readouts.push(Readout::count(
            "promise-quorum",
            self.config().promise_quorum(),
            "promises are needed",
        ));
        readouts.push(Readout::count("ballots", self.rounds.len(), "ballots were begun"));
        readouts.push(Readout::count("messages", self.sent as usize, "messages were sent"));
        readouts.push(
            Readout::number("trips", self.trips.map(f64::from), 0, "", "")
                .labelled("round trips until the proposer knew"),
        );
        if let Some(finding) = &self.finding {
            let (number, word) =
                if finding.run.is_none() { (1.0, "no run") } else { (0.0, "a run") };
            readouts.push(Readout::word("safe", Some((number, word.into())), "chooses two values"));
            readouts.push(Readout::count(
                "states",
                finding.states as usize,
                "states were searched",
            ));
            readouts.extend(
                finding
                    .run
                    .as_ref()
                    .map(|run| Readout::count("steps", run.len(), "steps in the shortest run")),
            );
        }
        readouts.extend(rule_readouts(self));
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(if self.is_plain() { &[ONE_VALUE] } else { &[ONE_VALUE, PROGRESS] })
    }
}

fn sale_readouts(sale: &Sale) -> Vec<Readout> {
    let (number, name) =
        sale.winners.first().map_or((0, "nobody"), |buyer| (buyer + 1, names::buyer(*buyer)));
    let waiting = (0..)
        .zip(&sale.buyers)
        .filter(|(index, buyer)| buyer.has_asked && sale.outcome(*index).is_none());
    vec![
        Readout::count("tickets", sale.winners.len(), "tickets are sold"),
        Readout::word("winner", Some((number.into(), name.into())), "got the ticket first"),
        Readout::count("voted", sale.votes.iter().flatten().count(), "servers have voted"),
        Readout::count("waiting", waiting.count(), "buyers wait for a decision"),
    ]
}

/// Readouts without a label, which light the lines of a lesson's rule.
fn rule_readouts(world: &World) -> [Readout; 2] {
    let answer = world.last_answer.map(|answer| match answer {
        Body::Promise(_) => (1.0, "promise".into()),
        Body::Accepted(_) => (2.0, "vote".into()),
        _ => (3.0, "refusal".into()),
    });
    let choice = world.rounds.last().map(|round| match (round.proposal, round.adopted) {
        (None, _) => (0.0, "no value yet".into()),
        (Some(_), None) => (1.0, "own value".into()),
        (Some(_), Some(_)) => (2.0, "reported value".into()),
    });
    [Readout::word("last-answer", answer, ""), Readout::word("last-choice", choice, "")]
}

/// A value, and whose it is. As a number: 0 for none or a no-op, 1 for X, 2 for Y and 3 for Z.
fn value_readout(key: &'static str, value: Option<Value>, label: &str) -> Readout {
    let (number, words) = match value {
        Some(wish @ Value::Wish { proposer, .. }) => {
            (proposer + 1, format!("{}’s {}", names::proposer(proposer), names::value(wish)))
        }
        other => (0, other.map_or("nothing".into(), names::value)),
    };
    Readout::word(key, Some((number.into(), words)), label)
}
