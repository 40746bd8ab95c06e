//! The lookup of the one client that the picture follows, message by message.

use super::authority::Server;
use super::{World, clock};
use crate::model::{Answer, Data, Lookup, Name, Question, Reply, Source};
use crate::words::{outcome, span, value, zone_name};
use crate::world::Invariant;
use explainer::Tone;
use explainer::words::count;
use sim::{MS, Micros, SECOND};

/// How long a message travels, slowed down so that it can be watched.
pub const HOP: Micros = 2 * SECOND;
/// Round trips at their real speed, for the figure of the client's wait.
const TO_RESOLVER: Micros = 5 * MS;
const TO_NAME_SERVER: Micros = 30 * MS;

/// One question of the resolver to a zone's name servers.
#[derive(Clone, Hash)]
pub struct Exchange {
    pub question: Question,
    pub sent: Micros,
    /// `None` until the question has arrived.
    pub reply: Option<Reply>,
}

/// The client's lookup, as it walks down the tree of name servers.
#[derive(Clone, Hash)]
pub struct Walk {
    pub name: Name,
    pub began: Micros,
    pub exchanges: Vec<Exchange>,
    /// The answer, and when the resolver sent it.
    pub answer: Option<(Answer, Micros)>,
    pub is_delivered: bool,
    /// When the messages that are now on their way arrive.
    pub due: Option<Micros>,
    lookup: Option<Lookup>,
}

impl Walk {
    pub fn new(name: Name, at: Micros) -> Walk {
        let due = Some(at + HOP);
        Walk {
            name,
            began: at,
            exchanges: Vec::new(),
            answer: None,
            is_delivered: false,
            due,
            lookup: None,
        }
    }

    pub fn delivered(&self) -> Option<&Answer> {
        let (answer, _) = self.answer.as_ref()?;
        self.is_delivered.then_some(answer)
    }

    /// The questions for which the client had to wait.
    pub fn awaited(&self) -> usize {
        match &self.answer {
            Some((_, answered)) => {
                self.exchanges.iter().filter(|exchange| exchange.sent < *answered).count()
            }
            None => self.exchanges.len(),
        }
    }

    pub fn real_wait(&self) -> Micros {
        TO_RESOLVER + self.awaited() as Micros * TO_NAME_SERVER
    }
}

impl World {
    /// Delivers the messages that are due.
    pub(super) fn step_walk(&mut self, at: Micros) {
        let Some(mut walk) = self.walk.take() else { return };
        walk.due = None;
        let is_answer_due = walk.answer.is_some() && !walk.is_delivered;
        match (&mut walk.lookup, walk.exchanges.last_mut()) {
            // The client's question reaches the resolver.
            (None, _) => {
                walk.lookup = Some(self.resolver.begin(&walk.name, clock(at)));
                send(&mut walk, at);
            }
            // The resolver's question reaches a name server.
            (Some(_), Some(exchange)) if exchange.reply.is_none() => {
                exchange.reply =
                    Some(self.authority.reply(&exchange.question, Server::A, &mut self.chance));
                walk.due = Some(at + HOP);
            }
            // The reply reaches the resolver.
            (Some(lookup), Some(Exchange { question, reply: Some(reply), .. }))
                if lookup.question.is_some() =>
            {
                self.resolver.receive(lookup, reply.clone(), clock(at));
                self.report_reply(at, question, reply);
                send(&mut walk, at);
            }
            _ => {}
        }
        if is_answer_due {
            walk.is_delivered = true;
            self.report_answer(at, &walk);
        }
        self.busy_until = self.busy_until.max(walk.due.unwrap_or(at));
        self.walk = Some(walk);
    }

    fn report_reply(&mut self, at: Micros, question: &Question, reply: &Reply) {
        let zone = zone_name(&question.zone);
        let name = &question.name;
        let Some(record) = reply else {
            let text = format!("The resolver has nobody else to ask for {name}.");
            return self.report(at, Tone::Warn, format!("The name servers of {zone} fail"), text);
        };
        let what = value(&record.data);
        let ttl = span(record.ttl);
        let (head, text) = match record.data {
            Data::NameServers => (
                format!("A referral from {zone}"),
                format!("Its NS records name the servers of {}.", record.name),
            ),
            Data::Alias(_) => {
                (format!("An alias from {zone}"), format!("The name {name} stands for {what}."))
            }
            Data::Address(_) => {
                (format!("An address from {zone}"), format!("It is {what}, with a TTL of {ttl}."))
            }
            Data::Missing => (
                format!("NXDOMAIN from {zone}"),
                format!("There is no {name}. This holds for {ttl}."),
            ),
        };
        self.report(at, Tone::Plain, head, text);
    }

    fn report_answer(&mut self, at: Micros, walk: &Walk) {
        let Some(answer) = walk.delivered() else { return };
        let text = match answer.source {
            Source::Cache => "The resolver answered from its cache.".into(),
            Source::Servers => {
                format!("The resolver queried name servers {}.", count(walk.awaited(), "time"))
            }
            Source::Stale => "The resolver answered with an entry whose TTL has run out.".into(),
        };
        let tone = if matches!(answer.outcome(), Some(Data::Address(_))) {
            Tone::Plain
        } else {
            Tone::Warn
        };
        if tone == Tone::Warn && self.authority.exists {
            let why = format!(
                "The client got “{}” for {}, which has an address.",
                outcome(answer),
                walk.name
            );
            self.violations.add_with(Invariant::Resolves, at, || why);
        }
        self.report(at, tone, format!("The client gets {}", outcome(answer)), text);
    }
}

/// Sends what the lookup has to say now: its answer, its next question, or both.
fn send(walk: &mut Walk, at: Micros) {
    let Some(lookup) = &walk.lookup else { return };
    if let (Some(answer), None) = (&lookup.answer, &walk.answer) {
        walk.answer = Some((answer.clone(), at));
        walk.due = Some(at + HOP);
    }
    if let Some(question) = lookup.question.clone() {
        walk.exchanges.push(Exchange { question, sent: at, reply: None });
        walk.due = Some(at + HOP);
    }
}
