//! All proposers and acceptors, and a record of every vote. The caller is the network.

use super::{
    Acceptor, Ballot, Body, Config, Group, Message, Phase, Proposer, Rule, Value, Vote, filled,
};

/// The acceptors that have ever voted in one ballot for one slot. No participant has this view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Poll {
    pub slot: u8,
    pub vote: Vote,
    pub voters: Group,
}

/// Its methods take the index of an existing proposer or acceptor, and ignore any other.
#[derive(Clone, Debug, Hash)]
pub struct System {
    pub config: Config,
    pub acceptors: Vec<Acceptor>,
    pub proposers: Vec<Proposer>,
    /// The acceptors that have lost their disk, and therefore answer no more.
    pub retired: Group,
    pub polls: Vec<Poll>,
}

impl System {
    pub fn new(config: Config) -> System {
        let proposer = |proposer| {
            let wishes: Vec<_> = (!config.is_log)
                .then_some(Value::Wish { proposer, number: 0 })
                .into_iter()
                .collect();
            Proposer { wishes, ..Proposer::default() }
        };
        System {
            config,
            acceptors: vec![Acceptor::default(); config.acceptors.into()],
            proposers: (0..config.proposers).map(proposer).collect(),
            retired: Group::default(),
            polls: Vec::new(),
        }
    }

    /// Begins a proposer's next ballot. Returns the messages that it sends.
    pub fn begin(&mut self, index: u8) -> Vec<Message> {
        let Some(proposer) = self.proposers.get_mut(usize::from(index)) else { return Vec::new() };
        let ballot = proposer.next_ballot(&self.config, index);
        proposer.begin(ballot);
        self.config.to_all(ballot, Body::Prepare)
    }

    /// Gives a proposer a command for the log. A leader needs no new ballot for it.
    pub fn submit(&mut self, index: u8, command: Value) -> Vec<Message> {
        let Some(proposer) = self.proposers.get_mut(usize::from(index)) else { return Vec::new() };
        proposer.wishes.push(command);
        match proposer.phase {
            Phase::Idle => self.begin(index),
            Phase::Preparing => Vec::new(),
            Phase::Leading => {
                let ballot = proposer.ballot;
                let placed = proposer.place_wishes(&self.config);
                if filled(&placed).count() == 0 {
                    Vec::new()
                } else {
                    self.config.to_all(ballot, Body::Accept(placed))
                }
            }
        }
    }

    /// Hands a message to its receiver. Returns the messages that the receiver sends.
    pub fn deliver(&mut self, message: &Message) -> Vec<Message> {
        if !message.is_request() {
            let proposer = self.proposers.get_mut(usize::from(self.config.owner(message.ballot)));
            let request = proposer.and_then(|proposer| proposer.receive(&self.config, message));
            return request
                .map_or(Vec::new(), |request| self.config.to_all(message.ballot, request));
        }
        let acceptor = self.acceptors.get_mut(usize::from(message.acceptor));
        let Some(acceptor) = acceptor.filter(|_| !self.retired.has(message.acceptor)) else {
            return Vec::new();
        };
        let body = acceptor.answer(&self.config, message.ballot, &message.body);
        if let Body::Accepted(values) = &body {
            for (slot, value) in filled(values) {
                self.record(slot as u8, Vote { ballot: message.ballot, value }, message.acceptor);
            }
        }
        vec![Message { body, ..*message }]
    }

    pub fn lose_disk(&mut self, index: u8) {
        let Some(acceptor) = self.acceptors.get_mut(usize::from(index)) else { return };
        *acceptor = Acceptor::default();
        if self.config.obeys(Rule::Disk) {
            self.retired.add(index);
        }
    }

    /// The polls of a slot in which a quorum has voted. A value is chosen from that moment, whoever
    /// knows of it.
    pub fn chosen(&self, slot: usize) -> impl Iterator<Item = &Poll> {
        self.polls.iter().filter(move |poll| usize::from(poll.slot) == slot && self.is_won(poll))
    }

    pub fn is_won(&self, poll: &Poll) -> bool {
        poll.voters.size() >= self.config.quorum()
    }

    /// Two polls that have chosen different values for one slot.
    pub fn conflict(&self) -> Option<(Poll, Poll)> {
        self.polls.iter().filter(|poll| self.is_won(poll)).find_map(|first| {
            let second = self
                .chosen(first.slot.into())
                .find(|other| other.vote.value != first.vote.value)?;
            Some((*first, *second))
        })
    }

    pub fn poll(&self, slot: usize, ballot: Ballot) -> Option<&Poll> {
        self.polls.iter().find(|poll| usize::from(poll.slot) == slot && poll.vote.ballot == ballot)
    }

    fn record(&mut self, slot: u8, vote: Vote, voter: u8) {
        let place = self
            .polls
            .iter()
            .position(|poll| (poll.slot, poll.vote) == (slot, vote))
            .unwrap_or_else(|| {
                self.polls.push(Poll { slot, vote, voters: Group::default() });
                self.polls.len() - 1
            });
        self.polls[place].voters.add(voter);
    }
}
