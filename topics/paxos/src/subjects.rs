//! The objects in the picture that the user can point at and follow ("subjects"), with their names
//! and states for tooltips and screen readers.

use crate::model::plain::{BuyerId, Outcome, Sale};
use crate::model::{AcceptorId, Ballot, NO_BALLOT, Phase, ProposerId, SLOTS, Value};
use crate::names;
use crate::world::World;
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        /// In a plain vote, a server.
        Acceptor = "acceptor",
        /// In a plain vote, a buyer.
        Proposer = "proposer",
        Ballot = "ballot",
        Slot = "slot",
        Message = "message",
        /// The votes for one buyer in a plain vote.
        Votes = "votes",
    }
}

// Subjects are numbered from 1, and the model's ids from 0.

pub fn acceptor_subject(id: AcceptorId) -> Subject {
    SubjectKind::Acceptor.subject(u32::from(id) + 1)
}

pub fn proposer_subject(id: ProposerId) -> Subject {
    SubjectKind::Proposer.subject(u32::from(id) + 1)
}

pub fn votes_subject(buyer: BuyerId) -> Subject {
    SubjectKind::Votes.subject(u32::from(buyer) + 1)
}

pub fn slot_subject(slot: usize) -> Subject {
    SubjectKind::Slot.subject(slot as u32 + 1)
}

pub fn ballot_subject(ballot: Ballot) -> Subject {
    SubjectKind::Ballot.subject(ballot.into())
}

/// The model's id for a subject, if it is one of the `count` that exist.
fn id_of(subject: Subject, count: u8) -> Option<u8> {
    let id = u8::try_from(subject.id).ok()?.checked_sub(1)?;
    if id < count { Some(id) } else { None }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let config = self.config();
        let mut subjects: Vec<_> = (0..config.proposers).map(proposer_subject).collect();
        subjects.extend((0..config.acceptors).map(acceptor_subject));

        if self.is_plain_vote() {
            subjects.extend((0..config.proposers).map(votes_subject));
        } else if config.is_log {
            subjects.push(slot_subject(0));
        } else if let Some(highest) = self.ballots.last() {
            subjects.push(ballot_subject(highest.ballot));
        }

        for flight in self.flights.iter().filter(|flight| flight.lost_at.is_none()) {
            subjects.push(SubjectKind::Message.subject(flight.id));
        }
        subjects
    }

    fn name(&self, subject: Subject) -> Option<String> {
        name_and_state(self, subject).map(|(name, _)| name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        name_and_state(self, subject).map(|(_, state)| state)
    }

    fn describe(&self, _at: Micros) -> String {
        let votes = count(self.config().vote_quorum(), "vote");
        let mut description = format!("It takes {votes} to win.");
        for subject in self.followable() {
            if !SubjectKind::Message.includes(subject)
                && let Some((name, state)) = name_and_state(self, subject)
            {
                description += &format!(" {name}: {state}.");
            }
        }
        description
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        match SubjectKind::of(subject)? {
            SubjectKind::Proposer | SubjectKind::Votes => {
                Some(names::proposer_colour(subject.id.saturating_sub(1) as ProposerId))
            }
            SubjectKind::Ballot => Some(names::ballot_colour(&self.config(), subject.id as Ballot)),
            SubjectKind::Acceptor | SubjectKind::Slot | SubjectKind::Message => None,
        }
    }
}

/// `None` if the subject does not exist in this world.
fn name_and_state(world: &World, subject: Subject) -> Option<(String, String)> {
    let config = world.config();
    match SubjectKind::of(subject)? {
        SubjectKind::Acceptor => {
            let id = id_of(subject, config.acceptors)?;
            Some((acceptor_title(world, id), acceptor_state(world, id)))
        }
        SubjectKind::Proposer => {
            let id = id_of(subject, config.proposers)?;
            if let Some(sale) = &world.sale {
                return Some((names::buyer(id).into(), buyer_state(sale, id).into()));
            }
            Some((format!("Proposer {}", names::proposer(id)), proposer_state(world, id)))
        }
        SubjectKind::Votes => {
            let buyer = id_of(subject, config.proposers)?;
            let votes = world.sale.as_ref()?.buyer(buyer).voters.len();
            Some((format!("Votes for {}", names::buyer(buyer)), count(votes, "vote")))
        }
        SubjectKind::Ballot => {
            let ballot = Ballot::try_from(subject.id).ok()?;
            let promises = count(world.history_of(ballot)?.promised.len(), "promise");
            let tally = world.system.tally(0, ballot);
            let successful = tally.filter(|tally| world.system.has_quorum(tally));
            let chosen = what_is_chosen(successful.map(|tally| tally.vote.value));
            Some((format!("Ballot {}", subject.id), format!("{promises}, {chosen}")))
        }
        SubjectKind::Slot if config.is_log => {
            let slot = id_of(subject, SLOTS as u8)?.into();
            Some((format!("Slot {}", subject.id), what_is_chosen(world.chosen_value(slot))))
        }
        SubjectKind::Slot => None,
        SubjectKind::Message => {
            let flight = world.flight(subject.id)?;
            let name = format!("Message {}", names::message_with_acceptor(world, &flight.message));
            let state = if flight.is_waiting() { "waiting" } else { "sent" };
            Some((name, state.into()))
        }
    }
}

fn what_is_chosen(value: Option<Value>) -> String {
    match value {
        Some(value) => format!("{} is chosen", names::value(value)),
        None => "nothing is chosen".into(),
    }
}

fn buyer_state(sale: &Sale, id: BuyerId) -> &'static str {
    match sale.outcome(id) {
        Some(Outcome::Won) => "has won",
        Some(Outcome::Lost) => "has lost",
        None if sale.buyer(id).has_asked => "waits",
        None => "has not asked",
    }
}

pub fn acceptor_title(world: &World, id: AcceptorId) -> String {
    let role = if world.is_plain_vote() { "Server" } else { "Acceptor" };
    format!("{role} {}", names::acceptor(id))
}

pub fn acceptor_state(world: &World, id: AcceptorId) -> String {
    if world.system.retired.contains(id) {
        return "stays out".into();
    }
    if world.is_acceptor_down(id) {
        return "crashed".into();
    }
    if let Some(sale) = &world.sale {
        return match sale.vote_of(id) {
            Some(buyer) => format!("for {}", names::buyer(buyer)),
            None => "no vote".into(),
        };
    }
    match world.system.acceptors[usize::from(id)].promised {
        NO_BALLOT => "no promise".into(),
        ballot => format!("promised {ballot}"),
    }
}

fn proposer_state(world: &World, id: ProposerId) -> String {
    if world.is_proposer_down(id) {
        return "crashed".into();
    }
    let proposer = world.proposer(id);
    let is_idle = proposer.phase == Phase::Idle;
    let is_refused = is_idle && proposer.preempted_by != NO_BALLOT;

    if !world.config().is_log {
        match proposer.learned[0] {
            Some(value) => format!("knows {}", names::value(value)),
            None if is_refused => "refused".into(),
            None => format!("wants {}", names::value(Value::input_of(id))),
        }
    } else if is_refused {
        "refused".into()
    } else if is_idle {
        "stands by".into()
    } else {
        format!("ballot {}", proposer.ballot)
    }
}
