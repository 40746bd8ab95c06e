//! Chooses the one sentence that explains the current state of a plain vote, or of Paxos for one
//! value. Each function tries its cases from the most important to the least.
//!
//! `\u{a0}` is a space at which a line does not break.

use super::attempt::Attempt;
use super::ballots::BrokenPromise;
use crate::model::plain::{Sale, Voting};
use crate::model::{AcceptorId, Rule};
use crate::names;
use crate::settings::Network;
use crate::world::World;
use explainer::words::count;

/// From this many ballots on, the sentence says why they do not succeed.
const MANY_BALLOTS: usize = 4;

pub struct Remark {
    pub text: String,
    /// The acceptor to which a line leads from the text.
    pub acceptor: Option<AcceptorId>,
}

pub fn remark(world: &World) -> Option<Remark> {
    match &world.sale {
        Some(sale) => about_sale(world, sale),
        None => about_conflict(world)
            .or_else(|| about_lack_of_progress(world))
            .or_else(|| about_highest_ballot(world)),
    }
}

fn about_sale(world: &World, sale: &Sale) -> Option<Remark> {
    let config = world.config();
    if let [.., first, second] = sale.winners[..] {
        // Two majorities always share a server.
        let server = sale.buyer(first).voters.intersection(sale.buyer(second).voters).first()?;
        let text =
            format!("{} voted for both, so one seat is sold twice.", names::acceptor(server));
        return Some(Remark { text, acceptor: Some(server) });
    }

    if (0..config.acceptors).all(|server| world.is_acceptor_down(server)) {
        let text = "No running server knows if the ticket is sold.".into();
        return Some(Remark { text, acceptor: Some(0) });
    }

    if let Some(vote) = sale.buyers.iter().find_map(|buyer| buyer.reported_vote) {
        let server = names::acceptor(vote.server);
        let text = format!("{server} reports its vote for {}.", names::buyer(vote.buyer));
        return Some(Remark { text, acceptor: Some(vote.server) });
    }

    if let Some(&winner) = sale.winners.first() {
        let voters = sale.buyer(winner).voters;
        let servers = names::acceptors(voters);
        let text = format!("{servers} voted for {}, and that is enough.", names::buyer(winner));
        return Some(Remark { text, acceptor: voters.first() });
    }

    let votes_still_possible = (0..config.acceptors)
        .filter(|server| sale.vote_of(*server).is_none() && !world.is_acceptor_down(*server))
        .count();
    let most_votes = sale.buyers.iter().map(|buyer| buyer.voters.len()).max()?;
    let quorum = config.vote_quorum();
    if sale.voting == Voting::Final && most_votes + votes_still_possible < quorum {
        let text = format!("The vote is split: nobody can reach {quorum}.");
        return Some(Remark { text, acceptor: None });
    }
    None
}

/// Says why two values are chosen, if they are.
fn about_conflict(world: &World) -> Option<Remark> {
    let (first, second) = world.system.conflict()?;
    if let Some(BrokenPromise { acceptor, promised, voted }) = BrokenPromise::first(world) {
        let name = names::acceptor(acceptor);
        let text = format!(
            "{name} promised ballot {promised}, then voted in {voted}: two values are chosen."
        );
        return Some(Remark { text, acceptor: Some(acceptor) });
    }

    let cause = match world.config().without? {
        Rule::MajorityQuorums => "The quorums did not meet",
        Rule::KeepPromises => "A promise was broken",
        Rule::AdoptReportedValue => "A report was ignored",
        Rule::PreferHighestBallot => "The older report counted",
        Rule::VoteIsPromise => "A newer vote was replaced",
        Rule::RetireAfterDiskLoss => "A disk was lost",
    };
    let text = format!("{cause}: two values are chosen.");
    Some(Remark { text, acceptor: first.voters.intersection(second.voters).first() })
}

/// Says why there are many ballots: too many acceptors are down, or the proposers are duelling.
fn about_lack_of_progress(world: &World) -> Option<Remark> {
    let ballots = world.ballots.len();
    if ballots < MANY_BALLOTS {
        return None;
    }

    let config = world.config();
    let needed = config.promise_quorum();
    let running = (0..config.acceptors).filter(|id| !world.is_acceptor_down(*id)).count();
    if running < needed {
        let text = format!("A new ballot needs {needed} acceptors, but can reach {running}.");
        let first_down = (0..config.acceptors).find(|id| world.is_acceptor_down(*id));
        return Some(Remark { text, acceptor: first_down });
    }

    if world.system.tallies.is_empty() {
        let text = format!("{ballots} ballots, and no vote: each cancels the last.");
        return Some(Remark { text, acceptor: Some(0) });
    }
    None
}

fn about_highest_ballot(world: &World) -> Option<Remark> {
    let proposer = world.config().owner(world.ballots.last()?.ballot);
    let attempt = Attempt::of(world, proposer);
    about_adopted_value(world, &attempt)
        .or_else(|| about_refusal(world))
        .or_else(|| about_votes(&attempt))
        .or_else(|| about_promises(world, &attempt))
}

fn about_adopted_value(world: &World, attempt: &Attempt) -> Option<Remark> {
    let report = attempt.report?;
    if attempt.value != Some(report.value) {
        return None;
    }

    let ballot = attempt.ballot;
    let name = names::acceptor(report.acceptor);
    let has_helped_choose_earlier = world
        .system
        .chosen(0)
        .any(|tally| tally.vote.ballot < ballot && tally.voters.contains(report.acceptor));
    let carrier = if has_helped_choose_earlier && names::is_quorum_a_majority(&world.config()) {
        format!("{name} is in both majorities, and")
    } else {
        format!("{name}’s report")
    };
    let value = names::value(report.value);
    let text = format!("{carrier} carries {value} into ballot\u{a0}{ballot}.");
    Some(Remark { text, acceptor: Some(report.acceptor) })
}

/// Names an acceptor that has refused to vote in one of the two highest ballots.
fn about_refusal(world: &World) -> Option<Remark> {
    world.ballots.iter().rev().take(2).find_map(|history| {
        let acceptor = history.refused_accept.first()?;
        let name = names::acceptor(acceptor);
        let text = format!("{name} keeps its promise, and refuses ballot {}.", history.ballot);
        Some(Remark { text, acceptor: Some(acceptor) })
    })
}

fn about_votes(attempt: &Attempt) -> Option<Remark> {
    let first_voter = attempt.voters.first()?;
    let value = names::value(attempt.value?);
    let votes = count(attempt.voters.len(), "vote");
    let ballot = attempt.ballot;
    let verdict = if attempt.has_won { "it\u{a0}is\u{a0}chosen" } else { "too few" };
    let text = format!("{value} has {votes} in ballot\u{a0}{ballot}: {verdict}.");
    Some(Remark { text, acceptor: Some(first_voter) })
}

fn about_promises(world: &World, attempt: &Attempt) -> Option<Remark> {
    let ballot = attempt.ballot;
    let needed = world.config().promise_quorum();
    if attempt.promised.is_empty() {
        // If messages wait for the user, the picture shows a hint on how to deliver them instead.
        if world.settings.network == Network::Hand {
            return None;
        }
        let text = format!("Ballot {ballot} has begun, and needs {}.", count(needed, "promise"));
        return Some(Remark { text, acceptor: None });
    }

    let text = if attempt.promised.len() < needed {
        let promises = count(attempt.promised.len(), "promise");
        format!("Ballot {ballot} has {promises}, and needs\u{a0}{needed}.")
    } else {
        format!("{} promise to refuse lower ballots.", names::acceptors(attempt.promised))
    };
    Some(Remark { text, acceptor: attempt.promised.first() })
}
