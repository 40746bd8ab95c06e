//! Turns what acceptors and proposers do into captions, and into the history of each ballot.

use super::{ONE_VALUE, Round, World};
use crate::model::{Ballot, Body, Message, Phase, Proposer, Rule, filled};
use crate::names;
use draw::scene::Subject;
use explainer::words::count;
use explainer::{Event, Tone};
use sim::Micros;

impl World {
    pub fn report(
        &mut self,
        at: Micros,
        tone: Tone,
        head: String,
        text: String,
        subject: Option<Subject>,
    ) {
        self.events.push(Event { at, head, text, tone, subject });
    }

    fn note_in_round(&mut self, ballot: Ballot, change: impl FnOnce(&mut Round)) {
        if let Some(round) = self.rounds.iter_mut().find(|round| round.ballot == ballot) {
            change(round);
        }
    }

    fn has_seen_higher_ballot(&self, acceptor: u8, ballot: Ballot) -> bool {
        self.rounds
            .iter()
            .filter(|round| round.ballot > ballot)
            .any(|round| self.has_taken_part(acceptor, round))
    }

    pub fn has_taken_part(&self, acceptor: u8, round: &Round) -> bool {
        round.promised.has(acceptor)
            || self.system.poll(0, round.ballot).is_some_and(|poll| poll.voters.has(acceptor))
    }

    /// `has_chosen`: this vote has completed a quorum.
    pub(super) fn tell_answer(
        &mut self,
        at: Micros,
        request: &Message,
        answer: &Message,
        has_chosen: bool,
    ) {
        let Message { ballot, acceptor, .. } = *answer;
        let name = names::acceptor(acceptor);
        let subject = Some(names::acceptor_subject(acceptor));
        let (tone, head, text) = match &answer.body {
            Body::Promise(votes) => {
                self.note_in_round(ballot, |round| {
                    round.promised.add(acceptor);
                    round.reports[usize::from(acceptor)] = votes[0];
                });
                let text = match filled(votes).next() {
                    None => "It has no vote to report.".into(),
                    Some(_) if self.config().is_log => {
                        format!("It reports its votes in {}.", count(filled(votes).count(), "slot"))
                    }
                    Some((_, vote)) => {
                        format!(
                            "It reports its vote for {} in ballot {}.",
                            names::value(vote.value),
                            vote.ballot
                        )
                    }
                };
                (Tone::Plain, format!("{name} promises ballot {ballot}"), text)
            }
            Body::Accepted(values) => {
                if self.has_seen_higher_ballot(acceptor, ballot) {
                    self.note_in_round(ballot, |round| round.late.add(acceptor));
                }
                let poll =
                    filled(values).last().and_then(|(slot, _)| self.system.poll(slot, ballot));
                let voters = poll.map(|poll| poll.voters).unwrap_or_default();
                let values = names::values(values);
                if has_chosen {
                    let text = format!(
                        "The votes of {} in ballot {ballot} are a {}.",
                        names::group(voters),
                        names::quorum(&self.config())
                    );
                    (Tone::Plain, format!("Chosen: {values}"), text)
                } else {
                    let text = format!(
                        "Ballot {ballot} has {}, and needs {}.",
                        count(voters.size(), "vote"),
                        self.config().quorum()
                    );
                    (Tone::Plain, format!("{name} votes for {values}"), text)
                }
            }
            Body::Refused(promised) => {
                self.note_in_round(ballot, |round| match request.body {
                    Body::Prepare => round.refused_prepare.add(acceptor),
                    _ => round.refused_accept.add(acceptor),
                });
                (
                    Tone::Plain,
                    format!("{name} refuses ballot {ballot}"),
                    format!("It has promised ballot {promised}."),
                )
            }
            Body::Prepare | Body::Accept(_) => return,
        };
        self.report(at, tone, head, text, subject);
        if let Some((first, second)) = self.system.conflict().filter(|_| has_chosen) {
            let [first, second] = [first, second]
                .map(|it| format!("{} in ballot {}", names::value(it.vote.value), it.vote.ballot));
            let why = format!("The acceptors have chosen {first}, and {second}.");
            self.violations.add(ONE_VALUE, at, why.clone());
            self.report(at, Tone::Bad, "Two values are chosen".into(), why, None);
        }
    }

    /// `before` is the proposer as it was before the answer.
    pub(super) fn tell_reaction(
        &mut self,
        at: Micros,
        owner: u8,
        answer: &Message,
        before: &Proposer,
    ) {
        let now = self.proposer(owner).clone();
        let name = names::proposer(owner);
        let ballot = answer.ballot;
        if now.promises != before.promises {
            self.note_in_round(ballot, |round| round.counted = now.promises);
        }
        let (head, text) = if now.phase == Phase::Leading && before.phase == Phase::Preparing {
            let adopted = now.reports[0].filter(|_| self.config().obeys(Rule::Adopt));
            self.note_in_round(ballot, |round| {
                (round.proposal, round.adopted) = (now.proposals[0], adopted)
            });
            let reason = match (adopted, now.reports[0]) {
                _ if self.config().is_log => "They cover every slot.".into(),
                (Some(vote), _) => format!("It adopts the value of ballot {}.", vote.ballot),
                (None, Some(vote)) => {
                    format!("It ignores the reported vote for {}.", names::value(vote.value))
                }
                (None, None) => "No vote is reported, so it may use its own value.".into(),
            };
            let head = match self.config().is_log {
                true => format!("{name} leads with ballot {ballot}"),
                false => format!("{name} proposes {}", names::values(&now.proposals)),
            };
            (head, format!("It has promises from {}. {reason}", names::group(now.promises)))
        } else if now.phase == Phase::Idle && before.phase != Phase::Idle {
            let text =
                format!("{} has promised ballot {}.", names::acceptor(answer.acceptor), now.rival);
            (format!("{name} gives up ballot {ballot}"), text)
        } else if let Body::Accepted(values) = &answer.body
            && now.learned != before.learned
            && self.violations.holds(ONE_VALUE)
        {
            let text = format!(
                "A {} has confirmed its votes in ballot {ballot}.",
                names::quorum(&self.config())
            );
            (format!("{name} learns what is chosen: {}", names::values(values)), text)
        } else {
            return;
        };
        self.report(at, Tone::Plain, head, text, Some(names::proposer_subject(owner)));
    }
}
