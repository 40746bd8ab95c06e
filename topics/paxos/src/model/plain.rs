//! Plain votes: the obvious ways to agree, which all fail. Buyers ask servers to vote on who gets
//! the only ticket, and a buyer with the votes of a majority gets it.
//!
//! Buyers take the place of proposers, and servers the place of acceptors. They borrow the messages
//! of Paxos, so that the same simulated network can carry them:
//!
//! | Message | Meaning here |
//! | --- | --- |
//! | `Prepare` | "Have you voted yet?" |
//! | `Promise` | "This is my vote so far." It promises nothing. |
//! | `Accept` | "Vote for this buyer." |
//! | `Accepted`, `Refused` | "Yes", "No" |
//!
//! A message's `ballot` only identifies the buyer: it is the buyer's id plus 1.

use super::{
    AcceptorId, AcceptorSet, Ballot, Body, Config, Message, NO_BALLOT, ProposerId, Slots, Value,
    Vote,
};

pub type BuyerId = ProposerId;
pub type ServerId = AcceptorId;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Voting {
    /// A server keeps its first vote. The votes can split so that nobody ever wins.
    Final,
    /// A server votes as the latest request says. Two buyers can win, one after the other.
    Changing,
    /// Votes can change, but a buyer first asks a majority for their votes so far, and backs the
    /// first buyer that it hears of. A late request can still make a second buyer win.
    Checked,
}

/// A server's answer to a check, if it has voted already.
#[derive(Clone, Copy, Debug, Hash)]
pub struct ReportedVote {
    pub server: ServerId,
    pub buyer: BuyerId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Won,
    Lost,
}

#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Buyer {
    pub has_asked: bool,
    /// The servers that have answered its check for earlier votes.
    pub checked: AcceptorSet,
    /// The first vote that one of them has reported.
    pub reported_vote: Option<ReportedVote>,
    /// The buyer for whom it asks for votes. `None` until it has finished its check.
    pub backs: Option<BuyerId>,
    /// The servers from which it has heard "yes".
    pub yes: AcceptorSet,
    /// The servers from which it has heard "no".
    pub no: AcceptorSet,
    /// The servers that have ever voted for this buyer. Only an outside observer knows this.
    pub voters: AcceptorSet,
}

/// The sale of one ticket. Its methods do nothing for a buyer or a server that does not exist.
#[derive(Clone, Debug, Hash)]
pub struct Sale {
    config: Config,
    pub voting: Voting,
    pub buyers: Vec<Buyer>,
    /// For each server, the buyer that has its vote now.
    pub votes: Vec<Option<BuyerId>>,
    /// The buyers that a majority has voted for, in the order in which that happened.
    pub winners: Vec<BuyerId>,
}

impl Sale {
    pub fn new(config: Config, voting: Voting) -> Sale {
        Sale {
            config,
            voting,
            buyers: vec![Buyer::default(); config.proposers.into()],
            votes: vec![None; config.acceptors.into()],
            winners: Vec::new(),
        }
    }

    pub fn buyer(&self, id: BuyerId) -> Buyer {
        self.buyers.get(usize::from(id)).copied().unwrap_or_default()
    }

    pub fn vote_of(&self, server: ServerId) -> Option<BuyerId> {
        *self.votes.get(usize::from(server))?
    }

    /// What a buyer can conclude from the answers so far, or `None` if it has to wait for more.
    pub fn outcome(&self, id: BuyerId) -> Option<Outcome> {
        let buyer = self.buyer(id);
        let quorum = self.config.vote_quorum();
        if buyer.yes.len() >= quorum {
            let backs_itself = buyer.backs == Some(id);
            return Some(if backs_itself { Outcome::Won } else { Outcome::Lost });
        }
        let is_quorum_out_of_reach = buyer.no.len() + quorum > self.votes.len();
        if is_quorum_out_of_reach { Some(Outcome::Lost) } else { None }
    }

    /// A buyer asks for the ticket, or repeats its latest request. Returns the messages that it
    /// sends.
    pub fn ask(&mut self, id: BuyerId) -> Vec<Message> {
        let Some(buyer) = self.buyers.get_mut(usize::from(id)) else { return Vec::new() };
        buyer.has_asked = true;
        if self.voting != Voting::Checked {
            buyer.backs = Some(id);
        }

        let request = match buyer.backs {
            Some(backed) => Body::Accept(in_first_slot(Some(Value::input_of(backed)))),
            None => Body::Prepare,
        };
        self.config.to_all_acceptors(Ballot::from(id) + 1, request)
    }

    /// Hands a request to its server, and returns the answer.
    pub fn deliver_to_server(&mut self, request: &Message) -> Option<Message> {
        let body = match named_buyer(&request.body) {
            None => self.on_check(request.acceptor)?,
            Some(candidate) => self.on_vote_request(request.acceptor, candidate)?,
        };
        Some(Message { body, ..*request })
    }

    /// A server reports its vote so far.
    fn on_check(&self, server: ServerId) -> Option<Body> {
        let vote = self.votes.get(usize::from(server))?;
        Some(Body::Promise(in_first_slot(vote.map(vote_for))))
    }

    /// A server votes for `candidate`, unless it has cast a final vote for another buyer.
    fn on_vote_request(&mut self, server: ServerId, candidate: BuyerId) -> Option<Body> {
        let vote = self.votes.get_mut(usize::from(server))?;
        let has_voted_for_another = vote.is_some_and(|buyer| buyer != candidate);
        if self.voting == Voting::Final && has_voted_for_another {
            return Some(Body::Refused(NO_BALLOT));
        }

        let voters = &mut self.buyers.get_mut(usize::from(candidate))?.voters;
        *vote = Some(candidate);
        voters.insert(server);
        if voters.len() >= self.config.vote_quorum() && !self.winners.contains(&candidate) {
            self.winners.push(candidate);
        }
        Some(Body::Accepted(in_first_slot(Some(Value::input_of(candidate)))))
    }

    /// Hands an answer to its buyer, and returns the messages that the buyer then sends.
    pub fn deliver_to_buyer(&mut self, answer: &Message) -> Vec<Message> {
        let id = self.config.owner(answer.ballot);
        let Some(buyer) = self.buyers.get_mut(usize::from(id)) else { return Vec::new() };
        match answer.body {
            Body::Promise(_) => return self.on_check_answer(id, answer),
            Body::Accepted(_) => buyer.yes.insert(answer.acceptor),
            Body::Refused(_) => buyer.no.insert(answer.acceptor),
            Body::Prepare | Body::Accept(_) => debug_assert!(false, "a buyer gets only answers"),
        }
        Vec::new()
    }

    /// A buyer counts an answer to its check. Once a majority has answered, it asks for votes: for
    /// the first buyer that was reported, or else for itself.
    fn on_check_answer(&mut self, id: BuyerId, answer: &Message) -> Vec<Message> {
        let Some(buyer) = self.buyers.get_mut(usize::from(id)) else { return Vec::new() };
        if buyer.backs.is_some() {
            return Vec::new();
        }

        let server = answer.acceptor;
        buyer.checked.insert(server);
        if buyer.reported_vote.is_none()
            && let Some(reported) = named_buyer(&answer.body)
        {
            buyer.reported_vote = Some(ReportedVote { server, buyer: reported });
        }

        if buyer.checked.len() < self.config.vote_quorum() {
            return Vec::new();
        }
        buyer.backs = Some(buyer.reported_vote.map_or(id, |vote| vote.buyer));
        self.ask(id)
    }
}

/// The buyer for whom a message requests, confirms or reports a vote.
pub fn named_buyer(body: &Body) -> Option<BuyerId> {
    let value = match body {
        Body::Accept(values) | Body::Accepted(values) => values[0]?,
        Body::Promise(votes) => votes[0]?.value,
        Body::Prepare | Body::Refused(_) => return None,
    };
    match value {
        Value::Input { proposer, .. } => Some(proposer),
        Value::NoOp => None,
    }
}

/// A vote for a buyer, in the form of a Paxos vote.
pub fn vote_for(buyer: BuyerId) -> Vote {
    Vote { ballot: NO_BALLOT, value: Value::input_of(buyer) }
}

fn in_first_slot<T>(content: Option<T>) -> Slots<T> {
    let mut slots = Slots::default();
    slots[0] = content;
    slots
}
