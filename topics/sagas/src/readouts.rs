//! The numbers that are shown beside the picture (readouts), and the invariants of each pattern.
//!
//! A readout has a key, a value, and the words that follow the value. An invariant has a key, its
//! wording while it holds, and its wording once it is violated.

use crate::model::books::{PRICE, Service};
use crate::model::event_log::EventLog;
use crate::model::outbox::{Handling, Outbox};
use crate::model::saga::{Saga, Status};
use crate::shop::Shop;
use crate::words::dollars;
use crate::{Settings, World};
use explainer::report::Claim;
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Fresh = ("fresh", "A query shows every earlier write", "A query missed an earlier write"),
        Faithful = (
            "faithful",
            "The read model equals the events it has applied",
            "The read model differs from the events it has applied",
        ),
        Covered = ("covered", "The account is never overdrawn", "The account was overdrawn"),
        Kept = ("kept", "No event is lost", "An event was lost"),
        Real = ("real", "Every event has a committed order", "An event has no committed order"),
        Once = ("once", "No order is shipped twice", "An order was shipped twice"),
        Ends = ("ends", "Every saga ends complete or undone", "A saga was left half done"),
        Books = ("books", "Money and stock add up", "Money and stock do not add up"),
        Isolated = (
            "isolated",
            "No order is refused because of one that is undone",
            "An order was refused because of one that was undone",
        ),
    }
}

const SAGA_CHECKS: &[Claim] =
    &[Invariant::Ends.claim(), Invariant::Books.claim(), Invariant::Isolated.claim()];
const OUTBOX_CHECKS: &[Claim] =
    &[Invariant::Kept.claim(), Invariant::Real.claim(), Invariant::Once.claim()];
const EVENT_LOG_CHECKS: &[Claim] =
    &[Invariant::Fresh.claim(), Invariant::Faithful.claim(), Invariant::Covered.claim()];

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("complete", "complete at the end"),
        Ranked::lower_is_better("wrong", "wrongly booked orders"),
        Ranked::neutral("undone", "undone at the end"),
        Ranked::neutral("messages", "total messages"),
        Ranked::lower_is_better("unfinished", "unfinished orders"),
        Ranked::neutral("taken", "taken at the end"),
        Ranked::neutral("refunds", "refunds"),
        Ranked::neutral("committed", "committed at the end"),
        Ranked::lower_is_better("lost", "lost events"),
        Ranked::neutral("parcels", "total parcels"),
        Ranked::neutral("published", "events published"),
        Ranked::neutral("balance", "final balance"),
        Ranked::lower_is_better("gap", "final read error"),
        Ranked::neutral("events", "total events"),
        Ranked::lower_is_better("missed", "events missed by query"),
        Ranked::neutral("rejected", "withdrawals rejected"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        match self.shown() {
            Shop::Saga(saga) => saga_readouts(saga),
            Shop::Outbox(outbox) => outbox_readouts(outbox),
            Shop::EventLog(log) => event_log_readouts(log),
        }
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(match self.shown() {
            Shop::Saga(_) => SAGA_CHECKS,
            Shop::Outbox(_) => OUTBOX_CHECKS,
            Shop::EventLog(_) => EVENT_LOG_CHECKS,
        })
    }
}

fn saga_readouts(saga: &Saga) -> Vec<Readout> {
    let orders_with = |status| saga.orders.iter().filter(|order| order.status == status).count();
    let complete = orders_with(Status::Complete);
    let undone = orders_with(Status::Undone);
    let unfinished = saga.orders.len() - complete - undone;
    let closed = saga.orders.iter().filter(|order| !order.status.is_open());
    let wrong = closed.filter(|order| !saga.adds_up(order.number, order.status)).count();

    let payment = saga.book(Service::Payment);
    let refunds = payment.lines.iter().filter(|line| line.change() < 0).count();
    let parcels = saga.book(Service::Shipping).total().max(0) as usize;
    vec![
        Readout::count("complete", complete, "orders are complete"),
        Readout::count("undone", undone, "orders are undone"),
        Readout::count("unfinished", unfinished, "orders are unfinished"),
        money("taken", Some(payment.total() * PRICE), "taken by payment"),
        Readout::number("left", Some(f64::from(saga.on_shelf())), 0, "", "left in stock"),
        Readout::count("parcels", parcels, "parcels were sent"),
        Readout::count("lines", payment.lines.len(), "entries in payment’s ledger"),
        Readout::count("refunds", refunds, "refunds were paid"),
        Readout::count("messages", saga.sent as usize, "messages were sent"),
        Readout::count("wrong", wrong, ""),
    ]
}

fn outbox_readouts(outbox: &Outbox) -> Vec<Readout> {
    let shipped = outbox.handled.iter().filter(|(_, handling)| *handling != Handling::Skipped);
    vec![
        Readout::count("committed", outbox.tables.commits.len(), "orders are committed"),
        Readout::count("published", outbox.broker.len(), "events are in the broker"),
        Readout::count("parcels", shipped.count(), "parcels were sent"),
        Readout::count("lost", outbox.lost().len(), "events are lost"),
    ]
}

fn event_log_readouts(log: &EventLog) -> Vec<Readout> {
    let answer = log.query.and_then(|query| query.answer);
    let missed = log.query.map_or(0, |query| query.missed_events() as usize);
    vec![
        money("balance", Some(log.balance()), "according to the log"),
        money("shown", Some(log.shown), "in the read model"),
        Readout::count("lag", log.lag() as usize, "events are not applied yet"),
        Readout::count("events", log.events.len(), "events are in the log"),
        money("gap", Some((log.shown - log.balance()).abs()), "between read model and log"),
        money("answer", answer.map(|answer| answer.balance), "answered to the query"),
        Readout::count("rejected", log.rejected as usize, "withdrawals were rejected"),
        Readout::count("missed", missed, ""),
    ]
}

fn money(key: &'static str, amount: Option<i32>, label: &str) -> Readout {
    Readout::word(key, amount.map(|amount| (f64::from(amount), dollars(amount))), label)
}
