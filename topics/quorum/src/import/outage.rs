//! Builds a run that reproduces a pasted error of Cassandra.
//!
//! From “Not enough replicas available for query at consistency QUORUM (2 required but only 1
//! alive)”, it takes the level and the two numbers, and writes the query of a link in which just
//! enough nodes crash. *Factors* are the numbers of replicas in each data centre.

use super::cassandra::stated_factors;
use crate::model::level::Level;
use crate::observer::event_texts::{READ_TIMEOUT, UNAVAILABLE, WRITE_TIMEOUT};
use crate::settings::{MAX_QUORUM, Settings};
use explainer::own_data::{Finding, Text};
use explainer::words::count;
use parsers::configuration::Configuration;
use parsers::diagnosis::Script;
use parsers::known_errors::Occurrence;

const USUAL_REPLICAS: u8 = 3;
const FEWEST_NODES: usize = 3;
const NO_COORDINATOR: &str = "no coordinator can be reached";

/// What an error message says: how many replicas the level required, and how many were there.
struct Shortfall {
    level: Level,
    required: Option<u8>,
    present: Option<u8>,
}

impl Shortfall {
    fn in_message(message: &str) -> Option<Shortfall> {
        /// As in “2 responses were required”.
        const MOST_WORDS_BETWEEN: usize = 3;
        let words: Vec<_> = message
            .split(|c: char| !c.is_alphanumeric() && c != '_')
            .filter(|part| !part.is_empty())
            .collect();

        // The number right after one of these words: “only 1”.
        let after = |signs: &[&str]| {
            words
                .windows(2)
                .filter(|pair| signs.contains(&pair[0]))
                .find_map(|pair| pair[1].parse().ok())
        };

        // The number shortly before one of these words: “2 required”.
        let before = |signs: &[&str]| {
            let end = words.iter().position(|word| signs.contains(word))?;
            words[..end].iter().rev().take(MOST_WORDS_BETWEEN).find_map(|word| word.parse().ok())
        };

        Some(Shortfall {
            level: words.iter().find_map(|word| {
                Level::NAMED.into_iter().find(|level| level.name() == *word && level.reads())
            })?,
            required: after(&["required_replicas", "required_responses", "Requires"])
                .or_else(|| before(&["required"])),
            present: after(&["only", "alive_replicas", "received_responses", "alive"])
                .or_else(|| before(&["responded", "acknowledged"])),
        })
    }

    /// A message about EACH_QUORUM has the numbers of one data centre.
    fn counting_level(&self) -> Level {
        if self.level == Level::EachQuorum { Level::LocalQuorum } else { self.level }
    }

    /// Whether a keyspace with these factors would require as many replicas as the message says.
    fn fits(&self, factors: &[u8]) -> bool {
        self.required.is_none_or(|required| {
            (0..factors.len()).any(|local| self.counting_level().needed(factors, local) == required)
        })
    }
}

/// The replication factors that fit a message, for a paste that states none.
fn likely_factors(shortfall: &Shortfall, default: Vec<u8>) -> Option<Vec<u8>> {
    let usual = [default, vec![USUAL_REPLICAS], vec![USUAL_REPLICAS; 2], vec![USUAL_REPLICAS; 3]];
    let single = (1..=MAX_QUORUM as u8).rev().map(|factor| vec![factor]);
    usual.into_iter().chain(single).find(|factors| shortfall.fits(factors))
}

/// Crashes every node of a cluster that has room for the pasted replicas.
fn total_outage(configuration: &Configuration<Settings>) -> Option<Script> {
    stated_factors(configuration)?;
    let settings = &configuration.settings;
    let nodes =
        settings.replicas.max(settings.replicas_per_dc * settings.data_centres).max(FEWEST_NODES);
    let crashes: String = (1..=nodes).map(|node| format!("0:crash({node});")).collect();
    let query = format!("nodes=!{nodes}&wl=local-one&rl=local-one&do={crashes}10ms:read(1,x)");
    Some(Script { query, findings: Vec::new() })
}

/// The run for an error, or `None` if the error does not describe an outage.
pub fn script(
    found: &Occurrence,
    text: &Text,
    configuration: &Configuration<Settings>,
) -> Option<Script> {
    let (operation, detection_ms) = match found.error.event {
        UNAVAILABLE => ("write", 20),
        WRITE_TIMEOUT => ("write", 0),
        READ_TIMEOUT => ("read", 0),
        NO_COORDINATOR => return total_outage(configuration),
        _ => return None,
    };

    let shortfalls = found.lines.iter().filter_map(|at| Shortfall::in_message(text.at(*at)));
    let settings = &configuration.settings;
    let stated = stated_factors(configuration);

    // Prefer a message that has the number of required replicas.
    let shortfall = match shortfalls.min_by_key(|shortfall| shortfall.required.is_none()) {
        Some(shortfall) => shortfall,
        None if stated.is_some() => {
            Shortfall { level: Level::Quorum, required: None, present: None }
        }
        None => return None,
    };
    if let (Some(present), Some(required)) = (shortfall.present, shortfall.required)
        && present >= required
    {
        // Enough replicas have answered, so this is no outage.
        return None;
    }

    let level = shortfall.counting_level();
    let in_each =
        if settings.replicas_per_dc > 0 { settings.replicas_per_dc } else { settings.replicas };
    let simulated = vec![in_each as u8; settings.data_centres];
    let factors = if stated.is_some() { simulated } else { likely_factors(&shortfall, simulated)? };
    let centres = factors.len();
    let replicas = usize::from(factors[0]) * centres;
    let required = level.needed(&factors, 0);
    let most_present = required.checked_sub(1)?;
    let present = shortfall.present.map_or(most_present, |present| present.min(most_present));

    // The first nodes hold the key, in one data centre after the other. The next node coordinates.
    let counted = (0..replicas).filter(|node| level.counts(node % centres, 0));
    let crashes: String =
        counted.skip(present.into()).map(|node| format!("0:crash({});", node + 1)).collect();
    let placement = match (centres, settings.data_centres) {
        (1, 1) => format!("n=!{replicas}"),
        (1, _) => format!("n=!{replicas}&rf=!0&dcs=!1"),
        _ => format!("rf=!{}&dcs=!{centres}&timeout=2000", factors[0]),
    };
    let word = shortfall.level.name().to_ascii_lowercase().replace('_', "-");
    let query = format!(
        "{placement}&nodes=!{}&wl=!{word}&rl=!{word}&suspect=!{detection_ms}&do=0:via(1,{});\
         {crashes}50ms:{operation}(1,x)",
        replicas + centres,
        replicas + 1
    );
    Some(Script { query, findings: findings(&shortfall, stated, found) })
}

/// Restates the message's numbers, and says if they do not fit the `stated` factors.
fn findings(shortfall: &Shortfall, stated: Option<Vec<u8>>, found: &Occurrence) -> Vec<Finding> {
    let mut findings = Vec::new();
    if let (Some(required), Some(present)) = (shortfall.required, shortfall.present) {
        let mut finding = Finding::note(format!(
            "{} needed {}, and had {present}.",
            shortfall.level.name(),
            count(required, "replica")
        ));
        if stated.is_some_and(|stated| !shortfall.fits(&stated)) {
            finding = finding.because(
                "That does not fit the pasted keyspace. The request used another one, or a node \
                 was joining or leaving.",
            );
        }
        findings.push(finding.on(found.lines.iter().copied()));
    }
    findings
}
