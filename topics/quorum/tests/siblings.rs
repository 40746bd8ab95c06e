//! Tests that dotted version vectors order writes exactly as their causal histories do. Writes of
//! which neither knew the other are *siblings*, and are both kept.
//!
//! `run` takes the settings, the actions with their times in ms, and the time at which to stop.
//! `via(2,1)` makes client 2 use node 1 as its coordinator. The nth write has the value n, shown as
//! the price $(n + 7).

use super::quorum_cases::{answer, broken, run};
use quorum::{Op, OpKind, Outcome};
use sim::random::stream;
use std::collections::BTreeSet;

#[test]
fn two_writes_through_one_coordinator_are_siblings() {
    let actions = [
        (0, "via(2,1)"),
        (1, "write(1,x)"),
        (2, "write(2,x)"),
        (60, "read(1,x)"),
        (120, "write(1,x)"),
    ];
    let world = run("resolve=vector", &[actions.as_slice(), &[(180, "read(2,x)")]].concat(), 300);
    assert_eq!((answer(&world, 3), answer(&world, 5)), ("$8 and $9".into(), "$10".into()));
    assert!(!broken(&world, "durable"));
}

#[test]
fn a_write_replaces_exactly_the_writes_that_its_client_knew_of() {
    let mut random = stream(81, "siblings");
    let mut ordered = 0;
    let mut siblings_by_one_node = 0;
    for _ in 0..60 {
        let mut actions = vec![(0, "via(2,1)".to_string())];
        for step in 1..40 {
            let verb = ["read", "write"][random.below(2) as usize];
            actions.push((step * 6, format!("{verb}({},x)", 1 + random.below(4))));
        }
        actions.insert(20, (115, "via(3,1)".into()));
        let actions: Vec<_> = actions.iter().map(|(at, action)| (*at, action.as_str())).collect();
        let world = run("resolve=vector&clients=4&w=1&r=1&loss=20", &actions, 600);

        // For each write in turn, the values of all writes before it in causal order.
        let writes: Vec<&Op> =
            world.ops.iter().map(|op| &**op).filter(|op| op.kind == OpKind::Write).collect();
        let mut pasts: Vec<BTreeSet<u32>> = Vec::new();
        for write in &writes {
            // A client knows what it has read, and its own earlier writes through the same
            // coordinator.
            let is_known = |op: &Op| match op.kind {
                OpKind::Read => op.outcome == Some(Outcome::Ok) && op.completed < write.received,
                OpKind::Write => op.id < write.id && op.coordinator == write.coordinator,
            };
            let known = world.ops.iter().filter(|op| op.client == write.client && is_known(op));
            let known = known.flat_map(|op| op.versions.iter().map(|entry| entry.value));
            let past = known
                .flat_map(|value| pasts[value as usize - 1].iter().copied().chain([value]))
                .collect();
            pasts.push(past);
        }

        for (later, past) in writes.iter().zip(&pasts) {
            for earlier in writes.iter().filter(|write| write.id < later.id) {
                let replaces = later.versions[0].covers(&earlier.versions[0]);
                assert_eq!(
                    replaces,
                    past.contains(&earlier.value),
                    "{actions:?}: {} and {}",
                    earlier.id,
                    later.id
                );
                assert!(!earlier.versions[0].covers(&later.versions[0]));
                ordered += u32::from(replaces);
                siblings_by_one_node +=
                    u32::from(!replaces && earlier.coordinator == later.coordinator);
            }
        }
    }

    // The random runs have covered both cases.
    assert!(ordered > 1_000 && siblings_by_one_node > 500, "{ordered} and {siblings_by_one_node}");
}
