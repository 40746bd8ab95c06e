//! The sentence about a plain vote, or about the ballots for one value.

use super::ballots::Breach;
use super::proposers::Bid;
use crate::model::plain::{Sale, Voting};
use crate::model::{Group, Rule};
use crate::names;
use crate::settings::Network;
use crate::world::World;
use explainer::words::count;

/// The words, and the acceptor that they are about.
type Remark = (String, Option<u8>);

/// From this many ballots without a vote on, the proposers are duelling.
const BALLOTS_OF_A_DUEL: usize = 4;

pub fn about(world: &World) -> Option<Remark> {
    let (words, acceptor) = match &world.sale {
        Some(sale) => about_sale(world, sale)?,
        None => about_conflict(world).or_else(|| about_ballots(world))?,
    };
    Some((words.replace('@', &names::acceptor(acceptor.unwrap_or(0))), acceptor))
}

fn shared(one: Group, other: Group) -> Option<u8> {
    one.members().find(|member| other.has(*member))
}

fn about_sale(world: &World, sale: &Sale) -> Option<Remark> {
    let config = world.config();
    if let [.., first, second] = sale.winners[..] {
        return Some((
            "@ voted for both, so one seat is sold twice.".into(),
            shared(sale.buyer(first).voters, sale.buyer(second).voters),
        ));
    }
    if (0..config.acceptors).all(|server| world.is_silent(server)) {
        return Some(("No running server knows if the ticket is sold.".into(), Some(0)));
    }
    if let Some((server, named)) = sale.buyers.iter().find_map(|buyer| buyer.report) {
        return Some((format!("@ reports its vote for {}.", names::buyer(named)), Some(server)));
    }
    if let Some(&winner) = sale.winners.first() {
        let voters = sale.buyer(winner).voters;
        return Some((
            format!(
                "{} voted for {}, and that is enough.",
                names::group(voters),
                names::buyer(winner)
            ),
            voters.members().next(),
        ));
    }
    let free = (0..config.acceptors)
        .filter(|server| sale.vote_of(*server).is_none() && !world.is_silent(*server));
    let most_votes = sale.buyers.iter().map(|buyer| buyer.voters.size()).max()?;
    let is_stuck = sale.voting == Voting::Final && most_votes + free.count() < config.quorum();
    is_stuck.then(|| (format!("The vote is split: nobody can reach {}.", config.quorum()), None))
}

fn about_conflict(world: &World) -> Option<Remark> {
    let (first, second) = world.system.conflict()?;
    if let Some(Breach { acceptor, promised, voted }) = Breach::first(world) {
        let words =
            format!("@ promised ballot {promised}, then voted in {voted}: two values are chosen.");
        return Some((words, Some(acceptor)));
    }
    let cause = match world.config().without? {
        Rule::Majority => "The quorums did not meet",
        Rule::Promise => "A promise was broken",
        Rule::Adopt => "A report was ignored",
        Rule::Highest => "The older report counted",
        Rule::Raise => "A newer vote was replaced",
        Rule::Disk => "A disk was lost",
    };
    Some((format!("{cause}: two values are chosen."), shared(first.voters, second.voters)))
}

fn about_ballots(world: &World) -> Option<Remark> {
    let config = world.config();
    let running = (0..config.acceptors).filter(|acceptor| !world.is_silent(*acceptor)).count();
    if world.rounds.len() >= BALLOTS_OF_A_DUEL && running < config.promise_quorum() {
        let words = format!(
            "A new ballot needs {} acceptors, but can reach {running}.",
            config.promise_quorum()
        );
        return Some((words, (0..config.acceptors).find(|acceptor| world.is_silent(*acceptor))));
    }
    if world.rounds.len() >= BALLOTS_OF_A_DUEL && world.system.polls.is_empty() {
        return Some((
            format!("{} ballots, and no vote: each cancels the last.", world.rounds.len()),
            Some(0),
        ));
    }
    let bid = Bid::of(world, config.owner(world.rounds.last()?.ballot));
    let ballot = bid.ballot;
    if let Some((source, value)) = bid.report.filter(|(_, value)| bid.value == Some(*value)) {
        let is_shared =
            world.system.chosen(0).any(|poll| poll.vote.ballot < ballot && poll.voters.has(source));
        let cause = if is_shared && names::quorum(&config) == "majority" {
            "@ is in both majorities, and"
        } else {
            "@’s report"
        };
        return Some((
            format!("{cause} carries {} into ballot\u{a0}{ballot}.", names::value(value)),
            Some(source),
        ));
    }
    if let Some(round) =
        world.rounds.iter().rev().take(2).find(|round| round.refused_accept.size() > 0)
    {
        return Some((
            format!("@ keeps its promise, and refuses ballot {}.", round.ballot),
            round.refused_accept.members().next(),
        ));
    }
    if let Some(value) = bid.value.filter(|_| bid.voters.size() > 0).map(names::value) {
        let verdict = if bid.is_won { "it\u{a0}is\u{a0}chosen" } else { "too few" };
        return Some((
            format!(
                "{value} has {} in ballot\u{a0}{ballot}: {verdict}.",
                count(bid.voters.size(), "vote")
            ),
            bid.voters.members().next(),
        ));
    }
    if bid.promised.size() == 0 && world.settings.network == Network::Auto {
        return Some((
            format!(
                "Ballot {ballot} has begun, and needs {}.",
                count(config.promise_quorum(), "promise")
            ),
            None,
        ));
    }
    let words = match (bid.promised.size(), config.promise_quorum()) {
        (has, needs) if has < needs => {
            format!("Ballot {ballot} has {}, and needs\u{a0}{needs}.", count(has, "promise"))
        }
        _ => format!("{} promise to refuse lower ballots.", names::group(bid.promised)),
    };
    Some((words, Some(bid.promised.members().next()?)))
}
