//! The readouts and checks of each pattern.

use crate::model::books::{PRICE, Service};
use crate::model::outbox::Handling;
use crate::model::saga::Status;
use crate::shop::Shop;
use crate::words::dollars;
use explainer::report::Claim;
use explainer::{Ranked, Readout};
use steps::{Moment, Readouts};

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

impl Readouts for Shop {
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

    const CHECKS: &'static [Claim] = const {
        &[
            Invariant::Ends.claim(),
            Invariant::Books.claim(),
            Invariant::Isolated.claim(),
            Invariant::Kept.claim(),
            Invariant::Real.claim(),
            Invariant::Once.claim(),
            Invariant::Fresh.claim(),
            Invariant::Faithful.claim(),
            Invariant::Covered.claim(),
        ]
    };

    fn readouts(moment: &Moment<Shop>) -> Vec<Readout> {
        let shop = moment.after;
        match shop {
            Shop::Saga(saga) => {
                let orders =
                    |status| saga.orders.iter().filter(|order| order.status == status).count();
                let refunds = saga
                    .book(Service::Payment)
                    .lines
                    .iter()
                    .filter(|line| line.change() < 0)
                    .count();

                let complete = orders(Status::Complete);
                let undone = orders(Status::Undone);
                let closed = saga.orders.iter().filter(|order| !order.status.is_open());
                let wrong =
                    closed.filter(|order| !saga.adds_up(order.number, order.status)).count();
                vec![
                    Readout::count("complete", complete, "orders are complete"),
                    Readout::count("undone", undone, "orders are undone"),
                    Readout::count(
                        "unfinished",
                        saga.orders.len() - complete - undone,
                        "orders are unfinished",
                    ),
                    money(
                        "taken",
                        Some(saga.book(Service::Payment).total() * PRICE),
                        "taken by payment",
                    ),
                    Readout::number(
                        "left",
                        Some(f64::from(saga.on_shelf())),
                        0,
                        "",
                        "left in stock",
                    ),
                    Readout::count(
                        "parcels",
                        saga.book(Service::Shipping).total().max(0) as usize,
                        "parcels were sent",
                    ),
                    Readout::count(
                        "lines",
                        saga.book(Service::Payment).lines.len(),
                        "entries in payment’s ledger",
                    ),
                    Readout::count("refunds", refunds, "refunds were paid"),
                    Readout::count("messages", saga.sent as usize, "messages were sent"),
                    Readout::count("wrong", wrong, ""),
                ]
            }
            Shop::Outbox(outbox) => {
                let parcels = outbox
                    .handled
                    .iter()
                    .filter(|(_, handling)| *handling != Handling::Skipped)
                    .count();
                vec![
                    Readout::count(
                        "committed",
                        outbox.tables.commits.len(),
                        "orders are committed",
                    ),
                    Readout::count("published", outbox.broker.len(), "events are in the broker"),
                    Readout::count("parcels", parcels, "parcels were sent"),
                    Readout::count("lost", outbox.lost().len(), "events are lost"),
                ]
            }
            Shop::EventLog(log) => vec![
                money("balance", Some(log.balance()), "according to the log"),
                money("shown", Some(log.shown), "in the read model"),
                Readout::count("lag", log.lag() as usize, "events are not applied yet"),
                Readout::count("events", log.events.len(), "events are in the log"),
                money("gap", Some((log.shown - log.balance()).abs()), "between read model and log"),
                money(
                    "answer",
                    log.query.and_then(|query| Some(query.answer?.0)),
                    "answered to the query",
                ),
                Readout::count("rejected", log.rejected as usize, "withdrawals were rejected"),
                Readout::count(
                    "missed",
                    log.query.map_or(0, |query| query.missed_events() as usize),
                    "",
                ),
            ],
        }
    }

    fn checks(&self) -> &'static [Claim] {
        match self {
            Shop::Saga(_) => {
                const {
                    &[
                        Invariant::Ends.claim(),
                        Invariant::Books.claim(),
                        Invariant::Isolated.claim(),
                    ]
                }
            }
            Shop::Outbox(_) => {
                const { &[Invariant::Kept.claim(), Invariant::Real.claim(), Invariant::Once.claim()] }
            }
            Shop::EventLog(_) => {
                const {
                    &[
                        Invariant::Fresh.claim(),
                        Invariant::Faithful.claim(),
                        Invariant::Covered.claim(),
                    ]
                }
            }
        }
    }
}

fn money(key: &'static str, amount: Option<i32>, label: &str) -> Readout {
    Readout::word(key, amount.map(|amount| (f64::from(amount), dollars(amount))), label)
}
