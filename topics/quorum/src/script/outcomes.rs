//! What the model did, in the same short notation in which the recorder reports what Cassandra did.
//! The tests compare the two as text. Nodes are letters, and values are `v1`, `v2` and so on.

use crate::types::*;
use crate::world::World;

/// What a query's coordinator answered.
pub fn outcome(op: &Op) -> String {
    match (op.outcome, op.kind) {
        (Some(Outcome::Ok), OpKind::Write) => "ok".into(),
        (Some(Outcome::Ok), OpKind::Read) => match op.versions.first() {
            Some(entry) if !entry.is_tombstone => format!("v{}", entry.value),
            _ => "nothing".into(),
        },
        (Some(Outcome::Unavailable), _) => "unavailable".into(),
        _ => "timeout".into(),
    }
}

/// The receivers of a read's requests, such as “data AAB, digest B, repair A”.
pub fn requests(op: &Op) -> String {
    let kinds = [
        ("data", MessageKind::Read),
        ("digest", MessageKind::DigestRead),
        ("repair", MessageKind::Repair),
    ];

    let mut parts = Vec::new();
    for (name, kind) in kinds {
        let of_kind = op.messages.iter().filter(|message| message.kind == kind);
        let mut receivers: Vec<_> = of_kind.filter_map(Message::replica).collect();
        receivers.sort_unstable();
        if !receivers.is_empty() {
            let letters: String = receivers.into_iter().map(letter).collect();
            parts.push(format!("{name} {letters}"));
        }
    }
    parts.join(", ")
}

/// What each key's replicas store, then the hints, such as “A:v2 B:tombstone C:-, A hints C”.
pub fn state(world: &World) -> String {
    let mut parts = Vec::new();
    for key in world.keys() {
        let ascending = members(set_of(world.replicas(key)));
        let replicas: Vec<_> =
            ascending.map(|node| describe_stored_value(world, node, key)).collect();
        parts.push(replicas.join(" "));
    }

    for (node, id) in world.nodes.iter().zip(0..) {
        let owners = collect_set(node.hints.iter().map(|hint| hint.owner));
        if owners != 0 {
            let owners: String = members(owners).map(letter).collect();
            parts.push(format!("{} hints {owners}", letter(id)));
        }
    }
    parts.join(", ")
}

fn describe_stored_value(world: &World, node: NodeId, key: KeyId) -> String {
    let content = match world.stored_versions(node, key).first() {
        Some(entry) if !entry.is_tombstone => format!("v{}", entry.value),
        // Cassandra is asked what a crashed node would answer if it came back now, and by then it
        // would have purged an expired tombstone.
        Some(entry) if world.is_up(node) || !world.has_expired(entry) => "tombstone".into(),
        _ => "-".into(),
    };
    format!("{}:{content}", letter(node))
}
