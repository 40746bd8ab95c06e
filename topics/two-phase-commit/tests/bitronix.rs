//! Replays transfers between PostgreSQL servers under the transaction manager Bitronix, on the
//! explainer's whole cluster.

use super::runs;
use explainer::{Actions, SettingsSchema, Simulation};
use sim::{Micros, SECOND};
use testkit::{Json, Value};
use two_phase_commit::model::{BALANCE, COORDINATOR, Entry, Outcome, State};
use two_phase_commit::settings::{Action, Settings};
use two_phase_commit::{World, record};

/// Several timeouts, after which nothing changes without a restart.
const SETTLING_TIME: Micros = 3 * SECOND;

fn settings(case: &Value) -> Settings {
    let defaults = Settings::new();
    let (crash, ..) =
        defaults.points().find(|(_, word, _)| case["crash"] == *word).expect("a crash point");
    Settings {
        crash,
        participants: case.u32("databases"),
        last_refuses: case.bool("refuse"),
        ..defaults
    }
}

/// Lets the cluster come to rest, and compares it with what the recorder has seen.
fn assert_settles_as(world: &mut World, seen: &Value, case: &Value) {
    world.advance(world.now + SETTLING_TIME);
    let setup = world.settings.setup();
    let row = |id| {
        let state = record::state(world, id);
        let balance =
            if state == State::Ended(Outcome::Commit) { setup.new_balance(id) } else { BALANCE };
        world.is_up(id).then(|| (setup.holds_lock(state), balance, state.is_in_doubt()))
    };
    let recorded_row = |row: &Value| {
        row.is_object().then(|| (row.bool("locked"), row.u32("balance"), row.bool("listed")))
    };
    let recorded: Vec<_> = seen.list("rows").iter().map(recorded_row).collect();
    assert_eq!(setup.participants().map(row).collect::<Vec<_>>(), recorded, "{case}");
    assert_eq!(world.is_up(COORDINATOR), seen.bool("coordinator_is_up"), "{case}");
}

fn forced_entries(case: &Value) -> Vec<Entry> {
    let entry = |status: &str| match status {
        "COMMITTING" => Entry::Decided(Outcome::Commit),
        other => panic!("Bitronix has forced {other} to its log in {case}"),
    };
    case.list_of::<&str>("forced").into_iter().map(entry).collect()
}

#[test]
fn transfers_block_and_end_as_recorded_from_bitronix() {
    let cases = runs::vectors("bitronix");
    for (_, word, _) in Settings::new().points() {
        assert!(cases.iter().any(|case| case["crash"] == word), "no transfer crashes at “{word}”");
    }

    for (seed, case) in (0..).zip(&cases) {
        let mut world = World::build(&settings(case), seed);
        assert_settles_as(&mut world, &case["seen"], case);
        assert_eq!(
            world.node(COORDINATOR).expect("a coordinator").disk(),
            forced_entries(case),
            "{case}"
        );
        if let Some(messages) = case["messages"].as_u64() {
            assert_eq!(u64::from(record::messages(&world)), messages, "{case}");
        }

        for step in case.list("steps") {
            let action = if step["do"] == "crash" { Action::Crash } else { Action::Restart };
            world.act(world.now, &action(step.u32("node"))).expect("a possible step");
            assert_settles_as(&mut world, &step["seen"], case);
        }
    }

    runs::agrees(
        "transfers between several databases: PostgreSQL 15 under the transaction manager \
         Bitronix 2.1, with votes of no and a crash at each point of two-phase commit, on the \
         coordinator’s forced log writes, and on locks, balances and prepared transactions after \
         every crash and restart; times and network partitions are left out",
        cases.len(),
    );
}
