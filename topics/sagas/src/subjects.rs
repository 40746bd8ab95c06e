//! Names and descriptions of the components in the picture, for tooltips and screen readers.

use crate::model::books::Service;
use crate::shop::Shop;
use crate::words::{self, dollars};
use crate::{Settings, World};
use draw::scene::Subject;
use explainer::words::count;
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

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

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        components(self.shown()).into_iter().map(|(subject, _)| subject).collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let (_, info) =
            components(self.shown()).into_iter().find(|(listed, _)| *listed == subject)?;
        Some(info)
    }

    fn describe(&self, _at: Micros) -> String {
        let sentences: Vec<_> = components(self.shown())
            .into_iter()
            .map(|(_, info)| format!("{}: {}.", info.name, info.state))
            .collect();
        sentences.join(" ")
    }
}

/// The subject of a kind of which there is only one.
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

/// Every component of the pattern that runs, with its name and its state.
fn components(shop: &Shop) -> Vec<(Subject, SubjectInfo)> {
    let component =
        |subject, name: &str, state: String| (subject, SubjectInfo { name: name.into(), state });
    let running = |is_down: bool| String::from(if is_down { "down" } else { "running" });
    match shop {
        Shop::Saga(saga) => {
            let open = saga.orders.iter().filter(|order| order.status.is_open()).count();
            let mut list = vec![component(ORDERS, words::leader(saga), count(open, "open order"))];
            for service in [Service::Payment, Service::Stock, Service::Shipping] {
                list.push(component(
                    subject(service),
                    words::of(service).name,
                    words::holdings(saga, service),
                ));
            }
            list
        }
        Shop::Outbox(outbox) => {
            let mut list = vec![
                component(ORDERS, "The order service", running(outbox.service_downtime.is_down())),
                component(
                    DATABASE,
                    "The database",
                    count(outbox.tables.commits.len(), "committed order"),
                ),
                component(BROKER, "The broker", count(outbox.broker.len(), "event")),
                component(SHIPPING, "Shipping", count(outbox.handled.len(), "handled event")),
            ];
            if outbox.publish.has_relay() {
                list.push(component(RELAY, "The relay", running(outbox.relay_downtime.is_down())));
            }
            list
        }
        Shop::EventLog(log) => vec![
            component(LOG, "The event log", count(log.events.len(), "event")),
            component(PROJECTOR, "The projector", running(log.downtime.is_down())),
            component(
                READ_MODEL,
                "The read model",
                format!("{} after event {}", dollars(log.shown), log.position),
            ),
        ],
    }
}
