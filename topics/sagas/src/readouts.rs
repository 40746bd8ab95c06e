//! The readouts and checks of each pattern.

use crate::model::books::{PRICE, Service};
use crate::model::event_log::{COVERED, FAITHFUL, FRESH};
use crate::model::outbox::{Handling, KEPT, ONCE, REAL};
use crate::model::saga::{BOOKS, ENDS, ISOLATED, Status};
use crate::shop::Shop;
use crate::words::dollars;
use explainer::report::Claim;
use explainer::{Ranked, Readout};
use steps::{Moment, Readouts};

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

    const CHECKS: &'static [Claim] =
        &[ENDS, BOOKS, ISOLATED, KEPT, REAL, ONCE, FRESH, FAITHFUL, COVERED];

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
            Shop::Saga(_) => &[ENDS, BOOKS, ISOLATED],
            Shop::Outbox(_) => &[KEPT, REAL, ONCE],
            Shop::EventLog(_) => &[FRESH, FAITHFUL, COVERED],
        }
    }
}

fn money(key: &'static str, amount: Option<i32>, label: &str) -> Readout {
    Readout::word(key, amount.map(|amount| (f64::from(amount), dollars(amount))), label)
}
