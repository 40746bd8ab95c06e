//! Converts the pasted settings of a producer, and decides whether that producer would start.
//!
//! An idempotent producer needs acks=all, retries, and few requests in flight. If another setting
//! rules that out, a client either turns idempotence off silently or refuses to start.

use super::convert::{is_exactly_once, is_set};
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
    /// All statements of the paste.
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
        let wants_exactly_once = self.last("processing.guarantee").is_some_and(is_exactly_once);
        let is_implied = self.defaults.client == Client::FranzGo
            || self.is_transactional()
            || wants_exactly_once;
        self.stated_idempotence().unwrap_or(is_implied)
    }

    fn is_transactional(&self) -> bool {
        self.last(TRANSACTIONAL_ID).is_some_and(is_set)
    }

    /// What the producer lacks for the idempotence that it insists on, such as “acks=all”. `None`
    /// if it would start.
    pub fn conflict(&self) -> Option<&'static str> {
        if !self.insists_on_idempotence() {
            return None;
        }
        let client = self.defaults.client;
        let number = |name| self.last(name).and_then(Statement::count);
        let acks = self.last("acks").map_or(Some(self.defaults.acks), acks_in);
        // sarama's default is more than one.
        let allows_several_requests =
            self.last("Net.MaxOpenRequests").is_none_or(|open| open.count() > Some(1));

        if acks.is_some_and(|acks| acks != Acks::All) {
            Some("acks=all")
        } else if number("retries") == Some(0) && client != Client::FranzGo {
            Some("at least one retry")
        } else if client == Client::Sarama && allows_several_requests {
            Some("Net.MaxOpenRequests = 1")
        } else if number(IN_FLIGHT) > Some(MOST_IN_FLIGHT) {
            Some("at most 5 requests in flight")
        } else {
            None
        }
    }

    /// `None` if the statement is not about the producer.
    pub fn convert(&self, statement: &Statement) -> Option<Conversion> {
        // A conflict is reported at the statement that asks for idempotence. Only franz-go insists
        // on it without being told to, so there it is reported at `acks`.
        let reports_conflict = match statement.name {
            "acks" => self.defaults.client == Client::FranzGo,
            name => [IDEMPOTENCE, TRANSACTIONAL_ID, "processing.guarantee"].contains(&name),
        };
        if reports_conflict && let Some(needed) = self.conflict() {
            let why = format!("the producer refuses to work, because idempotence needs {needed}");
            return Some(Conversion::unmodelled(&[Setting::Acks, Setting::Idempotent], &why));
        }

        let unused = |why: &str| Conversion::Unused(why.into());
        let voids_idempotence = |why| Conversion::unmodelled(&[Setting::Idempotent], why);
        let is_idempotent = self.stated_idempotence().unwrap_or(self.defaults.idempotent);
        let is_unlimited = || {
            statement.choose(&[("max", ()), ("maxint", ()), ("maxsize", ()), ("inf", ())]).is_some()
        };
        Some(match statement.name {
            "acks" => Conversion::of(acks_in(statement).map(|acks| Setting::Acks.to(acks))),
            "DisableIdempotentWrite" => Conversion::of(Some(Setting::Idempotent.to(false))),
            "retries" => match statement.count() {
                Some(0) => voids_idempotence("the simulated producer always retries"),
                Some(_) if is_idempotent && self.defaults.client == Client::KafkaJs => {
                    voids_idempotence("KafkaJS warns that limited retries can defeat idempotence")
                }
                None if !is_unlimited() => {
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
            TRANSACTIONAL_ID if !is_set(statement) => unused("it is empty"),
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
        let is_set_by_user = self
            .all
            .iter()
            .any(|statement| statement.name == IDEMPOTENCE && statement.source == Source::Written);
        if !self.is_java() || is_set_by_user || self.is_transactional() {
            return None;
        }
        self.last(VERSION).filter(|version| VERSIONS_WITHOUT_IDEMPOTENCE.contains(&&*version.value))
    }

    /// Converts the version of the Java client, which matters if its defaults differ from today's.
    fn version(&self, statement: &Statement) -> Conversion {
        if self.version_without_idempotence().is_some() {
            return Conversion::unmodelled(
                &[Setting::Idempotent],
                "this version leaves idempotence off by default",
            );
        }
        let major = statement.value.split('.').next().and_then(|major| major.parse::<u32>().ok());
        if !self.is_java() || major.is_none_or(|major| major >= FIRST_SAFE_VERSION) {
            return Conversion::Unused("the simulator has the defaults of one version".into());
        }

        let changed = [("acks", Setting::Acks), (IDEMPOTENCE, Setting::Idempotent)];
        let unstated: Vec<_> = changed
            .into_iter()
            .filter(|(name, _)| self.last(name).is_none())
            .map(|(_, setting)| setting)
            .collect();
        Conversion::unmodelled(&unstated, "before 3.0, the defaults were acks=1 and no idempotence")
    }
}
