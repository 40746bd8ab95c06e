//! A plain vote in simulated time, with captions in everyday words. Only requests are ever held,
//! and buyers have no timers.

use super::{ONE_VALUE, World};
use crate::model::plain::named_buyer;
use crate::model::{Body, Message};
use crate::names;
use explainer::Tone;
use sim::Micros;

impl World {
    pub(super) fn ask_for_ticket(&mut self, at: Micros, buyer: u8) {
        let Some(sale) = &mut self.sale else { return };
        let requests = sale.ask(buyer);
        self.send_for_buyer(at, buyer, requests);
    }

    fn send_for_buyer(&mut self, at: Micros, buyer: u8, requests: Vec<Message>) {
        let Some(first) = requests.first() else { return };
        let text = match named_buyer(&first.body) {
            Some(backed) => format!("Each server is asked to vote for {}.", names::buyer(backed)),
            None => "Each server is asked whether it has voted.".into(),
        };
        let head = format!("{} asks", names::buyer(buyer));
        self.report(at, Tone::Plain, head, text, Some(names::proposer_subject(buyer)));
        for request in requests {
            self.send(at, request, self.holds_messages());
        }
    }

    pub(super) fn reach_server(&mut self, at: Micros, request: &Message) {
        let server = request.acceptor;
        let is_silent = self.is_silent(server);
        let Some(sale) = self.sale.as_mut().filter(|_| !is_silent) else { return };
        let sold_before = sale.winners.len();
        let Some(answer) = sale.answer(request) else { return };
        let winner = sale.winners.get(sold_before).copied();

        let text =
            format!("It has voted for {}.", sale.vote_of(server).map_or("nobody", names::buyer));
        let verb = match answer.body {
            Body::Accepted(_) => "votes",
            Body::Refused(_) => "refuses",
            _ => "answers",
        };
        let head = format!("{} {verb}", names::acceptor(server));
        self.report(at, Tone::Plain, head, text, Some(names::acceptor_subject(server)));
        if let Some(winner) = winner {
            self.tell_winner(at, winner, sold_before > 0);
        }
        self.send(at, answer, false);
    }

    fn tell_winner(&mut self, at: Micros, winner: u8, was_sold: bool) {
        let name = names::buyer(winner);
        if was_sold {
            let why = format!("The ticket was already sold, and now {name} has enough votes too.");
            self.violations.add(ONE_VALUE, at, why.clone());
            self.report(at, Tone::Bad, "The ticket is sold again".into(), why, None);
        } else {
            self.report(
                at,
                Tone::Plain,
                "The ticket is sold".into(),
                format!("{name} has enough votes."),
                None,
            );
        }
    }

    pub(super) fn reach_buyer(&mut self, at: Micros, buyer: u8, answer: &Message) {
        let Some(sale) = &mut self.sale else { return };
        let requests = sale.receive(answer);
        let head = format!("{} gets an answer", names::buyer(buyer));
        let text = format!("It is {}.", names::addressed(answer, true));
        self.report(at, Tone::Plain, head, text, Some(names::proposer_subject(buyer)));
        self.send_for_buyer(at, buyer, requests);
    }
}
