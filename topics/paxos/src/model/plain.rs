//! The obvious ways to agree, which all fail: buyers ask servers to vote on who gets one ticket.
//!
//! They borrow the messages of Paxos, so that the same network carries them. `ballot` is only the
//! buyer's number, `Prepare` asks for a server's vote so far, and `Promise` reports it without
//! promising anything.

use super::{Ballot, Body, Config, Group, Message, Slots, Value, Vote};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Voting {
    /// A server keeps its first vote.
    Final,
    /// A server votes as the latest request says.
    Changing,
    /// Votes can change, but a buyer first checks with a majority, and backs the first name that it
    /// hears of.
    Checked,
}

#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Buyer {
    pub has_asked: bool,
    /// The servers that have answered its check.
    pub checked: Group,
    /// The first of them to report a vote, and for which buyer.
    pub report: Option<(u8, u8)>,
    /// The buyer for whom it asks for votes.
    pub backs: Option<u8>,
    pub yes: Group,
    pub no: Group,
    /// The servers that have ever voted for this buyer. No participant has this view.
    pub voters: Group,
}

/// Its methods take the index of an existing buyer or server, and ignore any other.
#[derive(Clone, Debug, Hash)]
pub struct Sale {
    config: Config,
    pub voting: Voting,
    pub buyers: Vec<Buyer>,
    /// For each server, the buyer that has its vote now.
    pub votes: Vec<Option<u8>>,
    /// The buyers that a majority has voted for, in the order in which that happened.
    pub winners: Vec<u8>,
}

impl Sale {
    pub fn new(config: Config, voting: Voting) -> Sale {
        let buyers = vec![Buyer::default(); config.proposers.into()];
        Sale {
            config,
            voting,
            buyers,
            votes: vec![None; config.acceptors.into()],
            winners: Vec::new(),
        }
    }

    pub fn buyer(&self, index: u8) -> Buyer {
        self.buyers.get(usize::from(index)).copied().unwrap_or_default()
    }

    pub fn vote_of(&self, server: u8) -> Option<u8> {
        *self.votes.get(usize::from(server))?
    }

    /// Whether a buyer has heard that it gets the ticket, or that it does not. `None` until then.
    pub fn outcome(&self, index: u8) -> Option<bool> {
        let buyer = self.buyer(index);
        if buyer.yes.size() >= self.config.quorum() {
            return Some(buyer.backs == Some(index));
        }
        (buyer.no.size() + self.config.quorum() > self.votes.len()).then_some(false)
    }

    /// A buyer asks for the ticket, or repeats its latest request. Returns the messages that it
    /// sends.
    pub fn ask(&mut self, index: u8) -> Vec<Message> {
        let Some(buyer) = self.buyers.get_mut(usize::from(index)) else { return Vec::new() };
        buyer.has_asked = true;
        if self.voting != Voting::Checked {
            buyer.backs = Some(index);
        }
        let body = buyer
            .backs
            .map_or(Body::Prepare, |backed| Body::Accept(in_first_slot(Some(wish_of(backed)))));
        self.config.to_all(Ballot::from(index) + 1, body)
    }

    /// Hands a request to its server, and returns the answer.
    pub fn answer(&mut self, request: &Message) -> Option<Message> {
        let vote = self.votes.get_mut(usize::from(request.acceptor))?;
        let body = match named_buyer(&request.body) {
            None => Body::Promise(in_first_slot(
                vote.map(|buyer| Vote { ballot: 0, value: wish_of(buyer) }),
            )),
            Some(wanted) if self.voting == Voting::Final && vote.is_some_and(|it| it != wanted) => {
                Body::Refused(0)
            }
            Some(wanted) => {
                let voters = &mut self.buyers.get_mut(usize::from(wanted))?.voters;
                *vote = Some(wanted);
                voters.add(request.acceptor);
                if voters.size() >= self.config.quorum() && !self.winners.contains(&wanted) {
                    self.winners.push(wanted);
                }
                Body::Accepted(in_first_slot(Some(wish_of(wanted))))
            }
        };
        Some(Message { body, ..*request })
    }

    /// Hands an answer to its buyer. Returns the messages that the buyer then sends.
    pub fn receive(&mut self, answer: &Message) -> Vec<Message> {
        let index = self.config.owner(answer.ballot);
        let Some(buyer) = self.buyers.get_mut(usize::from(index)) else { return Vec::new() };
        match answer.body {
            Body::Promise(_) if buyer.backs.is_none() => {
                buyer.checked.add(answer.acceptor);
                buyer.report = buyer
                    .report
                    .or(named_buyer(&answer.body).map(|named| (answer.acceptor, named)));
                if buyer.checked.size() >= self.config.quorum() {
                    buyer.backs = Some(buyer.report.map_or(index, |(_, named)| named));
                    return self.ask(index);
                }
            }
            Body::Accepted(_) => buyer.yes.add(answer.acceptor),
            Body::Refused(_) => buyer.no.add(answer.acceptor),
            _ => {}
        }
        Vec::new()
    }
}

/// The buyer for whom a message asks for a vote, or tells of one.
pub fn named_buyer(body: &Body) -> Option<u8> {
    let value = match body {
        Body::Accept(values) | Body::Accepted(values) => values[0]?,
        Body::Promise(votes) => votes[0]?.value,
        Body::Prepare | Body::Refused(_) => return None,
    };
    match value {
        Value::Wish { proposer, .. } => Some(proposer),
        Value::NoOp => None,
    }
}

pub fn wish_of(buyer: u8) -> Value {
    Value::Wish { proposer: buyer, number: 0 }
}

fn in_first_slot<T>(content: Option<T>) -> Slots<T> {
    let mut slots = Slots::default();
    slots[0] = content;
    slots
}
