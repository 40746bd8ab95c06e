//! Replays what `recorder/record.py` did to a PostgreSQL cluster, and compares the outcome of every
//! step.

use super::runs;
use crate::settings::{Action, CommitMode, FailoverDecider, Settings};
use crate::{World, record};
use explainer::{Actions, SettingsSchema, Simulation};
use sim::{MS, Micros};
use testkit::{Json, Value};

/// Longer than anything takes in the model, unless it waits for the next step.
const TIME_TO_SETTLE: Micros = 600 * MS;

fn settings(case: &Value) -> Settings {
    let commit_mode = match case.text("level") {
        "off" => CommitMode::Off,
        "local" => CommitMode::Local,
        "remote_write" => CommitMode::RemoteWrite,
        "on" => CommitMode::On,
        "remote_apply" => CommitMode::RemoteApply,
        other => panic!("no level is called {other}"),
    };
    Settings {
        commit_mode,
        servers: case.usize("servers"),
        confirmations: case.usize("confirmations"),
        failover_decider: FailoverDecider::Manual,
        ..Settings::new()
    }
}

fn action(step: &Value) -> Action {
    match step.text("do") {
        "write" => Action::Write(1),
        "level" => Action::WaitFor(step.text("with").replace('_', "-")),
        "confirmations" => Action::Confirm(step.u32("with")),
        "start" => Action::Restart(step.u32("with")),
        "stop" => Action::Crash(step.u32("with")),
        "pause" => Action::PauseReplay(step.u32("with")),
        "resume" => Action::ResumeReplay(step.u32("with")),
        "promote" => Action::Promote(step.u32("with")),
        other => panic!("no step is called {other}"),
    }
}

/// The values of the writes that fit.
fn writes(world: &World, fits: impl Fn(&crate::clients::Write) -> bool) -> Vec<u32> {
    (1..)
        .zip(world.record.writes.iter())
        .filter(|(_, write)| fits(write))
        .map(|(value, _)| value)
        .collect()
}

/// The values that each server can read; `None` if it is down.
fn readable(world: &World) -> Vec<Option<Vec<u32>>> {
    let values = |node: &crate::server::Node| {
        node.replica.readable().iter().map(|entry| entry.value).collect()
    };
    world.nodes().map(|(id, node)| world.is_up(id).then(|| values(node))).collect()
}

/// The values of the writes whose acks wait at a leader.
fn blocked(world: &World) -> Vec<u32> {
    let entries = record::leaders(world).flat_map(|(_, leader)| &leader.log[leader.acknowledged..]);
    entries.map(|entry| entry.value).collect()
}

fn compare(world: &World, step: &Value, place: &str) {
    let returned = step.list_of::<u32>("returned");
    let real = step.list("readable").iter();
    let real: Vec<_> =
        real.map(|values| (!values.is_null()).then(|| values.to::<Vec<u32>>())).collect();
    assert_eq!(
        writes(world, |write| write.acknowledged.is_some()),
        returned,
        "returned commits {place}"
    );
    assert_eq!(blocked(world), step.list_of::<u32>("blocked"), "blocked commits {place}");
    if let Action::Promote(number) = action(step) {
        // The other standbys of PostgreSQL do not follow the new primary by themselves, so they are
        // not compared.
        let index = number as usize - 1;
        assert_eq!(readable(world)[index], real[index], "the promoted standby {place}");
        let kept = real[index].as_ref().expect("a running server");
        let lost: Vec<_> = returned.into_iter().filter(|value| !kept.contains(value)).collect();
        assert_eq!(writes(world, |write| write.is_lost), lost, "lost commits {place}");
    } else {
        assert_eq!(readable(world), real, "what the servers can read {place}");
    }
}

#[test]
fn commits_reads_and_promotions_are_as_recorded_from_postgresql() {
    let cases = runs::vectors("postgresql");
    for (case, seed) in cases.iter().zip(0..) {
        let mut world = World::build(&settings(case), seed);
        for (index, step) in case.list("steps").iter().enumerate() {
            let place = format!("after step {index} of case {seed}: {step}");
            world.advance(world.now + MS);
            world.act(world.now, &action(step)).unwrap_or_else(|why| panic!("{why} {place}"));
            world.advance(world.now + TIME_TO_SETTLE);
            compare(&world, step, &place);
        }
    }
    runs::agrees(
        "runs with writes, crashes and paused replay: PostgreSQL 15, on which commits return or \
         block and what each server can read after every step; timing, network cuts and the other \
         followers after a promotion are left out",
        cases.len(),
    );
}
