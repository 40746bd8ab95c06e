//! Tests of the mechanisms that no recording of a real Redis covers. A run is given as its link:
//! settings, then actions as `do=time:action;…`, and the second `t` at which it is read.

use super::runs;
use redis::model::sorted_set::SortedSet;
use redis::model::table::Table;
use sim::random::stream;

#[test]
fn spans_add_up_to_the_place_in_few_jumps() {
    let mut set = SortedSet::default();
    let mut chance = stream(1, "test");
    for _ in 0..10_000 {
        set.put(&chance.below(10_000).to_be_bytes(), chance.below(500).into(), 128, &mut chance);
        set.remove(&chance.below(40_000).to_be_bytes());
    }
    let mut jumps = 0;
    for (place, node) in (1..).zip(set.list.iter()) {
        let probes = set.search(&node.member);
        assert_eq!(probes.last().unwrap().to, place);
        jumps += probes.iter().filter(|probe| probe.is_taken).count();
    }
    let mean_jumps = jumps / set.list.count();
    assert!((12..25).contains(&mean_jumps));
}

#[test]
fn every_key_is_found_while_the_table_grows() {
    let mut table = Table::default();
    for key in 0..200u8 {
        assert!(table.rehash_step().len() < 8);
        table.insert(&[key], key);
        assert!((0..=key).all(|known| table.get(&[known]) == Some(&known)));
    }
    assert_eq!(table.buckets.len(), 256);
}

#[test]
fn a_stall_queues_what_arrives_meanwhile() {
    // 40 ms at 100 requests a millisecond. SCAN does the same work in calls of 1 ms.
    assert_eq!(runs::value_of("redis?show=thread&job=keys&slow=40&t=5", "queue"), 4_000.0);
    assert_eq!(runs::value_of("redis?show=thread&job=scan&slow=40&t=5", "wait"), 1.0);
}

#[test]
fn a_sample_of_all_keys_is_exact_lru() {
    assert_eq!(
        runs::value_of("redis?show=eviction&samples=30&do=0:add;0:add;0:add&t=2", "missed"),
        0.0
    );
}

#[test]
fn redlock_breaks_when_a_majority_forgets() {
    let start = "redis?show=lock&servers=5&t=1&do=0:lock(1);0:restart(1);0:restart(2)";
    assert!(runs::broken(&format!("{start};0:lock(2)")).is_empty());
    assert_eq!(runs::broken(&format!("{start};0:restart(3);0:lock(2)")), ["exclusive"]);
}

#[test]
fn a_scan_lists_each_key_once_while_the_table_grows() {
    for first_keys in 1..70u32 {
        let mut table = Table::default();
        let mut cursor = 0;
        let mut found = Vec::new();
        for key in 0u32.. {
            table.rehash_step();
            table.insert(&key.to_be_bytes(), key);
            if key >= first_keys {
                let (next, entries) = table.scan(cursor, 1);
                found.extend(
                    entries.into_iter().map(|(_, key)| key).filter(|key| *key < first_keys),
                );
                cursor = next;
                if cursor == 0 {
                    break;
                }
            }
        }
        found.sort();
        assert_eq!(found, (0..first_keys).collect::<Vec<_>>());
    }
}

#[test]
fn only_a_score_that_is_no_number_gets_the_hint_about_zadd() {
    for (line, has_hint) in [("ZADD board ann 5", true), ("ZADD board 5", false)] {
        let mut player = runs::run("redis?show=board");
        player
            .act(&explainer::LinkAction::to_link(&redis::settings::Action::Run(line.into())))
            .unwrap();
        player.seek(player.end());
        let note =
            explainer::overlay::note_of(&player.scene(&explainer::View::sized(900.0, 600.0)));
        assert_eq!(note.unwrap_or_default().contains("ZADD takes"), has_hint, "{line}");
    }
}
