//! The things that the reader can follow, and the picture in words.

use crate::model::books::Service;
use crate::shop::Shop;
use crate::words::{self, dollars};
use draw::scene::Subject;
use explainer::words::count;
use steps::{Moment, SubjectInfo, Subjects};

explainer::subject_kinds! {
    pub enum SubjectKind {
        Orders = "orders",
        Payment = "payment",
        Stock = "stock",
        Shipping = "shipping",
        Database = "database",
        Relay = "relay",
        Broker = "broker",
        Log = "log",
        Projector = "projector",
        Model = "model",
    }
}

pub const ORDERS: Subject = only(SubjectKind::Orders);
pub const SHIPPING: Subject = only(SubjectKind::Shipping);
pub const DATABASE: Subject = only(SubjectKind::Database);
pub const RELAY: Subject = only(SubjectKind::Relay);
pub const BROKER: Subject = only(SubjectKind::Broker);
pub const LOG: Subject = only(SubjectKind::Log);
pub const PROJECTOR: Subject = only(SubjectKind::Projector);
pub const READ_MODEL: Subject = only(SubjectKind::Model);

impl Subjects for Shop {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        things(self).into_iter().map(|(subject, _)| subject).collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        things(self).into_iter().find(|(known, _)| *known == subject).map(|(_, thing)| thing)
    }

    fn describe(moment: &Moment<Shop>) -> String {
        let things = things(moment.after).into_iter();
        things
            .map(|(_, thing)| format!("{}: {}.", thing.name, thing.state))
            .collect::<Vec<_>>()
            .join(" ")
    }
}

const fn only(kind: SubjectKind) -> Subject {
    kind.subject(1)
}

pub fn subject(service: Service) -> Subject {
    match service {
        Service::Payment => only(SubjectKind::Payment),
        Service::Stock => only(SubjectKind::Stock),
        Service::Shipping => SHIPPING,
    }
}

pub fn things(shop: &Shop) -> Vec<(Subject, SubjectInfo)> {
    let thing =
        |subject, name: &str, state: String| (subject, SubjectInfo { name: name.into(), state });
    let running = |is_down: bool| String::from(if is_down { "down" } else { "running" });
    match shop {
        Shop::Saga(saga) => {
            let open = saga.orders.iter().filter(|order| order.status.is_open()).count();
            let mut things = vec![thing(ORDERS, words::leader(saga), count(open, "open order"))];
            for service in [Service::Payment, Service::Stock, Service::Shipping] {
                things.push(thing(
                    subject(service),
                    words::of(service).name,
                    words::holdings(saga, service),
                ));
            }
            things
        }
        Shop::Outbox(outbox) => {
            let mut things = vec![
                thing(ORDERS, "The order service", running(outbox.service_downtime.is_down())),
                thing(
                    DATABASE,
                    "The database",
                    count(outbox.tables.commits.len(), "committed order"),
                ),
                thing(BROKER, "The broker", count(outbox.broker.len(), "event")),
                thing(SHIPPING, "Shipping", count(outbox.handled.len(), "handled event")),
            ];
            let relay = thing(RELAY, "The relay", running(outbox.relay_downtime.is_down()));
            things.extend(outbox.publish.reader().map(|_| relay));
            things
        }
        Shop::EventLog(log) => vec![
            thing(LOG, "The event log", count(log.events.len(), "event")),
            thing(PROJECTOR, "The projector", running(log.downtime.is_down())),
            thing(
                READ_MODEL,
                "The read model",
                format!("{} after event {}", dollars(log.shown), log.position),
            ),
        ],
    }
}
