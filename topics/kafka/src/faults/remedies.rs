//! The changes of settings that may restore each guarantee. `in_product` adds how to make a change
//! in real Kafka, what it costs, and what it risks, in that order.

use super::{USUAL_REPLICAS, recipes};
use crate::client::Client;
use crate::settings::{Acks, Commit, OffsetReset, Setting, Settings};
use explainer::faults::{Instruction, Recipe, Remedy};

const MINIMUM_COMMAND: &str = "# Only for a topic with 3 or more replicas:\n\
                               kafka-configs.sh --bootstrap-server BROKER --alter --topic TOPIC \
                               --add-config min.insync.replicas=2";
const CLEAN_ELECTIONS_COMMAND: &str = "kafka-configs.sh --bootstrap-server BROKER --alter --topic \
                                       TOPIC --add-config unclean.leader.election.enable=false";

pub fn against_loss(settings: &Settings) -> Vec<Remedy> {
    let mut changes: Vec<_> = acks_all(settings).into_iter().collect();
    if settings.unclean_election {
        changes.push(
            Remedy::new("clean elections", vec![Setting::UncleanElection.to(false)]).in_product(
                vec![Instruction::lines(CLEAN_ELECTIONS_COMMAND)],
                "A partition stays offline until a replica returns that was in sync.",
                "If none ever returns, it stays offline until somebody accepts the loss.",
            ),
        );
    }
    changes.extend(spare_replica(settings));
    singly_then_together(changes)
}

/// Two replicas in sync, and one to spare. Without the third, every restart of a broker would stop
/// writes.
fn spare_replica(settings: &Settings) -> Option<Remedy> {
    let minimum = Setting::MinInSync.to(2);
    if settings.replicas() < USUAL_REPLICAS {
        let brokers = Setting::Brokers.to(settings.brokers.max(USUAL_REPLICAS));
        let changes = vec![brokers, Setting::ReplicationFactor.to(USUAL_REPLICAS), minimum];
        let add_replica = Instruction::manual(
            "First give each partition 3 replicas, with kafka-reassign-partitions.sh.",
            "https://kafka.apache.org/43/operations/basic-kafka-operations/#increasing-replication-factor",
        );
        Some(Remedy::new("3 replicas, min.insync=2", changes).in_product(
            vec![add_replica, Instruction::lines(MINIMUM_COMMAND)],
            "Three brokers store every record, and copying the log loads them.",
            "Writes stop while two replicas are down. Set before the third replica is in sync, \
             the minimum stops them at every restart of a broker.",
        ))
    } else if settings.min_in_sync == 1 {
        Some(Remedy::new("min.insync=2", vec![minimum]).in_product(
            vec![Instruction::lines(MINIMUM_COMMAND)],
            "Writes stop while only one replica is in sync.",
            "On a topic with two replicas, every restart of a broker stops writes.",
        ))
    } else {
        None
    }
}

fn acks_all(settings: &Settings) -> Option<Remedy> {
    if settings.acks == Acks::All {
        return None;
    }
    let risk = if settings.min_in_sync >= settings.replicas() && settings.replicas() > 1 {
        "Your min.insync.replicas needs all replicas, so every restart of a broker then stops \
         writes."
    } else {
        "Writes fail while fewer replicas are in sync than min.insync.replicas."
    };
    Some(Remedy::new("acks=all", vec![Setting::Acks.to(Acks::All)]).in_product(
        vec![recipes::acks_all(settings.client)],
        "Each write waits for the slowest replica in sync.",
        risk,
    ))
}

/// It includes acks=all, which idempotence needs.
fn idempotence(settings: &Settings) -> Option<Remedy> {
    if settings.is_idempotent() {
        return None;
    }
    let conflicts = recipes::conflicts_of_idempotence(settings.client);
    let turn_on = Remedy::new("idempotence", vec![Setting::Idempotent.to(true)]).in_product(
        recipes::idempotence(settings.client),
        recipes::cost_of_idempotence(settings.client),
        format!("{conflicts} A record that your code sends again is still stored twice."),
    );

    let mut changes = Vec::new();
    if let Some(acks) = acks_all(settings) {
        // The lines for idempotence set acks, too.
        changes.push(with_instructions(acks, Vec::new()));
    }
    changes.push(turn_on);
    Some(Remedy::together("idempotence", &changes))
}

pub fn against_duplicates(settings: &Settings) -> Vec<Remedy> {
    idempotence(settings).into_iter().collect()
}

pub fn against_skips(settings: &Settings) -> Vec<Remedy> {
    let mut changes = Vec::new();
    if settings.commits_early() {
        let (name, commit) = match settings.client {
            Client::Librdkafka | Client::Sarama | Client::FranzGo | Client::Streams => {
                ("commits of processed records", Commit::Periodic)
            }
            _ => ("commits after each batch", Commit::AfterBatch),
        };
        changes.push(Remedy::new(name, vec![Setting::Commit.to(commit)]).in_product(
            vec![recipes::late_commits(settings.client)],
            "After a crash, the records since the last commit are processed again.",
            recipes::risk_of_late_commits(settings.client),
        ));
    }
    if settings.reset == OffsetReset::Latest {
        changes.push(
            Remedy::new("a reset to earliest", vec![Setting::Reset.to(OffsetReset::Earliest)])
                .in_product(
                    vec![recipes::earliest(settings.client)],
                    "A new group begins with the oldest record.",
                    "A group that is renamed, or whose offsets have expired, processes the whole \
                     log again.",
                ),
        );
    }
    singly_then_together(changes)
}

/// Transactions alone would not do: a record that is stored twice is also processed twice.
pub fn against_repeats(settings: &Settings) -> Vec<Remedy> {
    let idempotence = idempotence(settings);
    if settings.commit == Commit::Transaction {
        return idempotence.into_iter().collect();
    }

    let risk = recipes::risk_of_transactions(settings.client);
    let transactions = Remedy::new("transactions", vec![Setting::Commit.to(Commit::Transaction)])
        .in_product(
            recipes::transactions(settings.client),
            "Results appear only when their transaction commits, and their readers need \
             read_committed.",
            format!(
                "Transactions cover only output to Kafka: a payment or a database write is still \
                 made twice. {risk}"
            ),
        );
    let mut changes = vec![transactions];
    if let Some(idempotence) = idempotence {
        // Its lines are already among the lines for transactions.
        changes.push(with_instructions(idempotence, vec![recipes::idempotent_input()]));
    }
    vec![together(&changes)]
}

fn with_instructions(remedy: Remedy, instructions: Vec<Instruction>) -> Remedy {
    Remedy { recipe: remedy.recipe.map(|recipe| Recipe { instructions, ..recipe }), ..remedy }
}

fn together(changes: &[Remedy]) -> Remedy {
    let names: Vec<_> = changes.iter().map(|change| change.name.as_str()).collect();
    Remedy::together(names.join(", "), changes)
}

/// Each change as a remedy of its own, and then all of them as one.
fn singly_then_together(mut changes: Vec<Remedy>) -> Vec<Remedy> {
    if changes.len() > 1 {
        changes.push(together(&changes));
    }
    changes
}
