//! Replays what `recorder/record.py` did to an etcd cluster against the majority design, and
//! compares every answer.

use super::runs;
use cap::World;
use cap::settings::{Action, Settings};
use explainer::{Actions, SettingsSchema, Simulation};
use sim::SECOND;
use testkit::Json;

#[test]
fn the_majority_answers_as_the_recorded_etcd() {
    let mut requests = 0;
    for (number, case) in runs::vectors("etcd").iter().enumerate() {
        let settings = Settings { regions: case.u64("members"), ..Settings::new() };
        let mut world = World::build(&settings, 1);
        for (place, step) in case.list("steps").iter().enumerate() {
            let member = step.u32(1);
            let key = step.text(2).to_string();
            let action = match step.text(0) {
                "write" => Action::Write(member, key),
                "read" => Action::Read(member, key),
                "read-local" => Action::ReadLocal(member, key),
                "cut" => Action::Cut(member.to_string()),
                "heal" => Action::Heal,
                other => panic!("no step is called {other}"),
            };

            let before = world.record.calls.len();
            world.act(world.now, &action).expect("a possible action");
            world.advance(world.now + SECOND);
            if let Some(call) = world.record.calls.get(before) {
                let answer = call.answer().map(|version| u64::from(version.value));
                assert_eq!(answer, step[3].as_u64(), "case {number}, step {place}: {step}");
                requests += 1;
            }
        }
    }

    runs::agrees(
        "reads and writes: etcd 3.4 against the majority design, on the value or timeout of each, \
         before, during and after cuts; overlapping requests, conditional writes, elections and \
         latencies are left out",
        requests,
    );
}
