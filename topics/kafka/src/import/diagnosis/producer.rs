//! What a paste says about its producer, and whether that producer would start.

use crate::client::Client;
use crate::settings::{Acks, Setting, Settings};
use parsers::configuration::{Conversion, Source, Statement, switch};

const IDEMPOTENCE: &str = "enable.idempotence";
const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
const TRANSACTIONAL_ID: &str = "transactional.id";
/// The most requests on their way that a leader can deduplicate.
const MOST_IN_FLIGHT: i64 = 5;
/// The first version of the Java client whose defaults are acks=all and idempotence.
const FIRST_SAFE_VERSION: u32 = 3;
/// The versions in which a bug left idempotence off by default (KAFKA-13598).
const VERSIONS_WITHOUT_IDEMPOTENCE: [&str; 2] = ["3.0.0", "3.1.0"];
pub const VERSION: &str = "kafka-clients";

pub struct Producer<'a> {
    pub all: &'a [Statement],
    /// The client with its defaults.
    pub defaults: &'a Settings,
}

fn acks_in(statement: &Statement) -> Option<Acks> {
    let named = [
        ("all", Acks::All),
        ("local", Acks::Leader),
        ("leader", Acks::Leader),
        ("requireone", Acks::Leader),
        ("none", Acks::None),
        ("noresponse", Acks::None),
        ("noack", Acks::None),
    ];
    match &*statement.value {
        "-1" => Some(Acks::All),
        "1" => Some(Acks::Leader),
        "0" => Some(Acks::None),
        _ => statement.choose(&named),
    }
}

impl Producer<'_> {
    fn last(&self, name: &str) -> Option<&Statement> {
        Statement::last(self.all, name)
    }

    fn stated_idempotence(&self) -> Option<bool> {
        if self.last("DisableIdempotentWrite").is_some() {
            Some(false)
        } else {
            switch(&self.last(IDEMPOTENCE)?.value)
        }
    }

    /// Whether the client refuses settings that rule idempotence out. Otherwise it turns
    /// idempotence off.
    fn insists_on_idempotence(&self) -> bool {
        let is_exactly_once =
            self.last("processing.guarantee").is_some_and(super::convert::is_exactly_once);
        let is_transactional = self.last(TRANSACTIONAL_ID).is_some_and(super::convert::is_set);
        self.stated_idempotence().unwrap_or(
            self.defaults.client == Client::FranzGo || is_transactional || is_exactly_once,
        )
    }

    /// The setting beside which an idempotent producer refuses to work, as a sentence's subject.
    pub fn conflict(&self) -> Option<&'static str> {
        let client = self.defaults.client;
        let number = |name| self.last(name).map(Statement::count);
        let acks = self.last("acks").map_or(Some(self.defaults.acks), acks_in);
        if !self.insists_on_idempotence() {
            None
        } else if acks.is_some_and(|acks| acks != Acks::All) {
            Some("acks=all")
        } else if number("retries") == Some(Some(0)) && client != Client::FranzGo {
            Some("at least one retry")
        } else if client == Client::Sarama
            && number("Net.MaxOpenRequests").is_none_or(|open| open > Some(1))
        {
            Some("Net.MaxOpenRequests = 1")
        } else if number(IN_FLIGHT).flatten() > Some(MOST_IN_FLIGHT) {
            Some("at most 5 requests in flight")
        } else {
            None
        }
    }

    /// `None` if the statement is not about the producer.
    pub fn convert(&self, statement: &Statement) -> Option<Conversion> {
        let unused = |why: &str| Conversion::Unused(why.into());
        let voids_idempotence = |why| Conversion::unmodelled(&[Setting::Idempotent], why);
        let is_idempotent = self.stated_idempotence().unwrap_or(self.defaults.idempotent);
        // Only franz-go insists without being told to.
        let insists = match statement.name {
            "acks" => self.defaults.client == Client::FranzGo,
            name => [IDEMPOTENCE, TRANSACTIONAL_ID, "processing.guarantee"].contains(&name),
        };
        if let Some(needed) = self.conflict().filter(|_| insists) {
            let why = format!("the producer refuses to work, because idempotence needs {needed}");
            return Some(Conversion::unmodelled(&[Setting::Acks, Setting::Idempotent], &why));
        }
        Some(match statement.name {
            "acks" => Conversion::of(acks_in(statement).map(|acks| Setting::Acks.to(acks))),
            "DisableIdempotentWrite" => Conversion::of(Some(Setting::Idempotent.to(false))),
            "retries" => match statement.count() {
                Some(0) => voids_idempotence("the simulated producer always retries"),
                Some(_) if is_idempotent && self.defaults.client == Client::KafkaJs => {
                    voids_idempotence("KafkaJS warns that limited retries can defeat idempotence")
                }
                None if statement
                    .choose(&[("max", ()), ("maxint", ()), ("maxsize", ()), ("inf", ())])
                    .is_none() =>
                {
                    voids_idempotence("the value is not known, and 0 would turn idempotence off")
                }
                _ => unused("the simulated producer retries for two minutes"),
            },
            IN_FLIGHT
                if is_idempotent
                    && statement.count().is_none_or(|count| count > MOST_IN_FLIGHT) =>
            {
                voids_idempotence(match self.defaults.client {
                    Client::KafkaJs => {
                        "KafkaJS sends that many, but a broker recognises only the last 5 as \
                         duplicates"
                    }
                    _ => "above 5, the client turns idempotence off or refuses to start",
                })
            }
            IN_FLIGHT | "Net.MaxOpenRequests" => {
                unused("it decides the order of retries, which is not judged")
            }
            TRANSACTIONAL_ID if !super::convert::is_set(statement) => unused("it is empty"),
            TRANSACTIONAL_ID => Conversion::unmodelled(
                if is_idempotent {
                    &[Setting::Commit][..]
                } else {
                    &[Setting::Commit, Setting::Idempotent]
                },
                "only your code shows whether the transactions include the consumer’s offsets",
            ),
            VERSION => self.version(statement),
            _ => return None,
        })
    }

    fn is_java(&self) -> bool {
        matches!(self.defaults.client, Client::Java | Client::Spring | Client::Streams)
    }

    /// The pasted version, if it leaves idempotence off although its manual and its log say that it
    /// is on.
    pub fn version_without_idempotence(&self) -> Option<&Statement> {
        let is_set =
            self.all.iter().any(|it| it.name == IDEMPOTENCE && it.source == Source::Written);
        if !self.is_java()
            || is_set
            || self.last(TRANSACTIONAL_ID).is_some_and(super::convert::is_set)
        {
            return None;
        }
        self.last(VERSION).filter(|it| VERSIONS_WITHOUT_IDEMPOTENCE.contains(&&*it.value))
    }

    fn version(&self, statement: &Statement) -> Conversion {
        if self.version_without_idempotence().is_some() {
            return Conversion::unmodelled(
                &[Setting::Idempotent],
                "this version leaves idempotence off by default",
            );
        }
        let major = statement.value.split('.').next().and_then(|it| it.parse::<u32>().ok());
        if !self.is_java() || major.is_none_or(|major| major >= FIRST_SAFE_VERSION) {
            return Conversion::Unused("the simulator has the defaults of one version".into());
        }
        let changed = [("acks", Setting::Acks), (IDEMPOTENCE, Setting::Idempotent)];
        let unstated = changed
            .into_iter()
            .filter(|(name, _)| self.last(name).is_none())
            .map(|(_, setting)| setting);
        Conversion::unmodelled(
            &unstated.into_iter().collect::<Vec<_>>(),
            "before 3.0, the defaults were acks=1 and no idempotence",
        )
    }
}
