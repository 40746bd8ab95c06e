//! The things that the reader can follow, and the picture in words.

use crate::model::plain::Sale;
use crate::model::{Ballot, Phase, SLOTS, Value};
use crate::names;
use crate::world::World;
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

impl Subjects for World {
    const KINDS: &'static [&'static str] =
        &["acceptor", "proposer", "ballot", "slot", "message", "votes"];

    fn followable(&self) -> Vec<Subject> {
        let config = self.config();
        let mut things: Vec<_> = (0..config.proposers).map(names::proposer_subject).collect();
        things.extend((0..config.acceptors).map(names::acceptor_subject));
        match config.is_log {
            _ if self.is_plain() => things.extend((0..config.proposers).map(names::votes_subject)),
            true => things.push(names::slot_subject(0)),
            false => {
                things.extend(self.rounds.last().map(|round| names::ballot_subject(round.ballot)))
            }
        }
        things.extend(
            self.flights
                .iter()
                .filter(|it| it.lost.is_none())
                .map(|it| names::message_subject(it.id)),
        );
        things
    }

    fn name(&self, subject: Subject) -> Option<String> {
        describe(self, subject).map(|(name, _)| name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        describe(self, subject).map(|(_, state)| state)
    }

    fn describe(&self, _at: Micros) -> String {
        let mut said = format!("It takes {} to win.", count(self.config().quorum(), "vote"));
        for subject in self.followable().into_iter().filter(|subject| subject.kind != "message") {
            if let Some((name, state)) = describe(self, subject) {
                said += &format!(" {name}: {state}.");
            }
        }
        said
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        let owner = match subject.kind {
            "proposer" | "votes" => subject.id.saturating_sub(1) as u8,
            "ballot" => self.config().owner(subject.id as Ballot),
            _ => return None,
        };
        Some(names::proposer_colour(owner))
    }
}

/// The name and the state of a thing.
pub fn describe(world: &World, Subject { kind, id }: Subject) -> Option<(String, String)> {
    let config = world.config();
    let index = |of: u8| u8::try_from(id).ok()?.checked_sub(1).filter(|index| *index < of);
    let verdict = |value: Option<Value>| {
        value.map_or("nothing is chosen".into(), |it| names::value(it) + " is chosen")
    };
    Some(match kind {
        "acceptor" => {
            let index = index(config.acceptors)?;
            (acceptor_title(world, index), acceptor_state(world, index))
        }
        "proposer" => {
            let index = index(config.proposers)?;
            match &world.sale {
                Some(sale) => (names::buyer(index).into(), buyer_state(sale, index).into()),
                None => {
                    (format!("Proposer {}", names::proposer(index)), proposer_state(world, index))
                }
            }
        }
        "votes" => {
            let index = index(config.proposers)?;
            let votes = world.sale.as_ref()?.buyer(index).voters.size();
            (format!("Votes for {}", names::buyer(index)), count(votes, "vote"))
        }
        "ballot" => {
            let round = world.round(Ballot::try_from(id).ok()?)?;
            let won = world.system.poll(0, round.ballot).filter(|poll| world.system.is_won(poll));
            let state = format!(
                "{}, {}",
                count(round.promised.size(), "promise"),
                verdict(won.map(|it| it.vote.value))
            );
            (format!("Ballot {id}"), state)
        }
        "slot" if config.is_log => {
            (format!("Slot {id}"), verdict(world.chosen(index(SLOTS as u8)?.into())))
        }
        "message" => {
            let flight = world.flight(id)?;
            let state = if flight.is_waiting() { "waiting" } else { "sent" };
            (
                format!("Message {}", names::addressed(&flight.message, world.is_plain())),
                state.into(),
            )
        }
        _ => return None,
    })
}

pub fn buyer_state(sale: &Sale, index: u8) -> &'static str {
    match sale.outcome(index) {
        Some(true) => "has won",
        Some(false) => "has lost",
        None if sale.buyer(index).has_asked => "waits",
        None => "has not asked",
    }
}

pub fn acceptor_title(world: &World, index: u8) -> String {
    format!("{} {}", if world.is_plain() { "Server" } else { "Acceptor" }, names::acceptor(index))
}

pub fn acceptor_state(world: &World, index: u8) -> String {
    if let Some(sale) = world.sale.as_ref().filter(|_| !world.is_silent(index)) {
        return sale
            .vote_of(index)
            .map_or("no vote".into(), |buyer| format!("for {}", names::buyer(buyer)));
    }
    match world.system.acceptors[usize::from(index)].promised {
        _ if world.system.retired.has(index) => "stays out".into(),
        _ if world.is_silent(index) => "crashed".into(),
        0 => "no promise".into(),
        ballot => format!("promised {ballot}"),
    }
}

pub fn proposer_state(world: &World, index: u8) -> String {
    let proposer = world.proposer(index);
    let is_log = world.config().is_log;
    match (proposer.phase, proposer.learned[0]) {
        _ if world.hosts[usize::from(index)].is_down => "crashed".into(),
        (Phase::Idle, _) if proposer.rival > 0 && (is_log || proposer.learned[0].is_none()) => {
            "refused".into()
        }
        (Phase::Idle, _) if is_log => "stands by".into(),
        _ if is_log => format!("ballot {}", proposer.ballot),
        (_, Some(value)) => format!("knows {}", names::value(value)),
        _ => format!("wants {}", names::value(Value::Wish { proposer: index, number: 0 })),
    }
}
