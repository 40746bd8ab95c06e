//! Runs a plain vote on a ticket (`model::plain`) in simulated time, and logs its events in
//! everyday words. Unlike in Paxos, the network never holds answers, and buyers have no timers.

use super::World;
use crate::model::plain::{BuyerId, named_buyer};
use crate::model::{Body, Message};
use crate::names;
use crate::readouts::Invariant;
use crate::subjects::{acceptor_subject, proposer_subject};
use explainer::Tone;
use sim::Micros;

impl World {
    pub(super) fn ask_for_ticket(&mut self, at: Micros, buyer: BuyerId) {
        let Some(sale) = &mut self.sale else { return };
        let requests = sale.ask(buyer);
        self.send_for_buyer(at, buyer, requests);
    }

    /// Sends a buyer's requests, if there are any. They are copies of one request.
    fn send_for_buyer(&mut self, at: Micros, buyer: BuyerId, requests: Vec<Message>) {
        let Some(first) = requests.first() else { return };
        let head = format!("{} asks", names::buyer(buyer));
        let text = match named_buyer(&first.body) {
            Some(backed) => format!("Each server is asked to vote for {}.", names::buyer(backed)),
            None => "Each server is asked whether it has voted.".into(),
        };
        self.log_event(at, Tone::Plain, head, text, Some(proposer_subject(buyer)));

        for request in requests {
            self.send(at, request);
        }
    }

    pub(super) fn deliver_to_server(&mut self, at: Micros, request: &Message) {
        let server = request.acceptor;
        if self.is_acceptor_down(server) {
            return;
        }
        let Some(sale) = &mut self.sale else { return };
        let winners_before = sale.winners.len();
        let Some(answer) = sale.deliver_to_server(request) else { return };
        let new_winner = sale.winners.get(winners_before).copied();

        let verb = match answer.body {
            Body::Accepted(_) => "votes",
            Body::Refused(_) => "refuses",
            _ => "answers",
        };
        let head = format!("{} {verb}", names::acceptor(server));
        let voted_for = sale.vote_of(server).map_or("nobody", names::buyer);
        let text = format!("It has voted for {voted_for}.");
        self.log_event(at, Tone::Plain, head, text, Some(acceptor_subject(server)));

        match new_winner {
            Some(winner) if winners_before == 0 => self.record_first_sale(at, winner),
            Some(winner) => self.record_repeated_sale(at, winner),
            None => {}
        }
        self.send_without_holding(at, answer);
    }

    fn record_first_sale(&mut self, at: Micros, winner: BuyerId) {
        let text = format!("{} has enough votes.", names::buyer(winner));
        self.log_event(at, Tone::Plain, "The ticket is sold".into(), text, None);
    }

    fn record_repeated_sale(&mut self, at: Micros, winner: BuyerId) {
        let name = names::buyer(winner);
        let why = format!("The ticket was already sold, and now {name} has enough votes too.");
        self.violations.add_with(Invariant::OneValue, at, || why.clone());
        self.log_event(at, Tone::Bad, "The ticket is sold again".into(), why, None);
    }

    pub(super) fn deliver_to_buyer(&mut self, at: Micros, answer: &Message) {
        let buyer = self.config().owner(answer.ballot);
        let Some(sale) = &mut self.sale else { return };
        let requests = sale.deliver_to_buyer(answer);

        let head = format!("{} gets an answer", names::buyer(buyer));
        let text = format!("It is {}.", names::message_with_acceptor(self, answer));
        self.log_event(at, Tone::Plain, head, text, Some(proposer_subject(buyer)));
        self.send_for_buyer(at, buyer, requests);
    }
}
