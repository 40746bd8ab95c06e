//! One view of a proposer's latest ballot and of a buyer's plain vote, so that the same code can
//! draw both.

use crate::model::plain::{BuyerId, Sale};
use crate::model::{AcceptorId, AcceptorSet, Ballot, NO_BALLOT, ProposerId, Value};
use crate::world::World;

/// An earlier vote that an acceptor has reported to the proposer.
#[derive(Clone, Copy)]
pub struct Report {
    pub acceptor: AcceptorId,
    pub value: Value,
}

/// The latest attempt of a proposer or a buyer to get a value chosen.
#[derive(Default)]
pub struct Attempt {
    /// `NO_BALLOT` for a buyer, and for a proposer that has not begun.
    pub ballot: Ballot,
    /// `None` until a proposer has picked the value that it proposes.
    pub value: Option<Value>,
    /// The acceptors that have promised, or the servers that have answered a buyer's check.
    pub promised: AcceptorSet,
    pub voters: AcceptorSet,
    /// The acceptors that have refused to vote.
    pub refused: AcceptorSet,
    /// Of several reports, this is the one that counts.
    pub report: Option<Report>,
    /// Whether a quorum has voted for the value.
    pub has_won: bool,
}

impl Attempt {
    pub fn of(world: &World, proposer: ProposerId) -> Attempt {
        match &world.sale {
            Some(sale) => Attempt::of_buyer(sale, proposer),
            None => Attempt::of_proposer(world, proposer),
        }
    }

    fn of_buyer(sale: &Sale, id: BuyerId) -> Attempt {
        let buyer = sale.buyer(id);
        let report = buyer
            .reported_vote
            .map(|vote| Report { acceptor: vote.server, value: Value::input_of(vote.buyer) });
        Attempt {
            ballot: NO_BALLOT,
            value: Some(Value::input_of(id)),
            promised: buyer.checked,
            voters: buyer.voters,
            refused: buyer.no,
            report,
            has_won: sale.winners.contains(&id),
        }
    }

    fn of_proposer(world: &World, id: ProposerId) -> Attempt {
        let proposer = world.proposer(id);
        let Some(history) = world.history_of(proposer.ballot) else { return Attempt::default() };

        // The proposer does not remember who reported the vote, but the history does.
        let report = proposer.reported_votes[0].and_then(|vote| {
            let acceptor = history.counted_promises.iter().find(|acceptor| {
                history.reported_votes.get(usize::from(*acceptor)) == Some(&Some(vote))
            })?;
            Some(Report { acceptor, value: vote.value })
        });

        let voters = world.system.voters(0, history.ballot);
        Attempt {
            ballot: history.ballot,
            value: history.proposal,
            promised: history.promised,
            voters,
            refused: history.refused_accept,
            report,
            has_won: voters.len() >= world.config().vote_quorum(),
        }
    }
}
