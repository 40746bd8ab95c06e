//! Tests of whole simulation runs, each configured by a URL query string.

use explainer::{Actions, Assignment, Readouts, Simulation};
mod agree;
mod answers;
mod invalidation;
mod laws;
mod one_source;
mod own_names;
mod steady_state;
mod strategies;
mod troubles;
mod what_if;

use crate::settings::Action;
use crate::types::*;
use crate::{Settings, World};
use explainer::{SettingsSchema, Verdict};
use link::call;
use sim::{MS, Micros};

pub(super) fn parse_query(query: &str) -> (Settings, Vec<(Micros, Action)>) {
    let (link, bad) = link::parse(&format!("#/cache?{query}"));
    assert!(bad.is_empty(), "{bad:?}");
    let mut settings = Settings::new();
    for (key, value) in &link.parts {
        let place = Settings::SCHEMA
            .iter()
            .position(|knob| knob.key == key)
            .unwrap_or_else(|| panic!("no knob {key}"));
        settings.set(
            place,
            Settings::SCHEMA[place].read(value).unwrap_or_else(|why| panic!("{key}: {why:?}")),
        );
    }
    let act = |text: &str| call::read::<Action>(text).unwrap_or_else(|why| panic!("{text}: {why}"));
    (settings, link.actions.iter().map(|(at, text)| (*at, act(text))).collect())
}

/// The query of a link that makes these assignments.
fn query_of(assignments: &[Assignment]) -> String {
    let parameter = |it: &Assignment| {
        let knob = Settings::SCHEMA.iter().find(|knob| knob.key == it.key).expect(it.key);
        format!("{}={}", it.key, knob.write(it.value))
    };
    assignments.iter().map(parameter).collect::<Vec<_>>().join("&")
}

/// Simulates the run described by `query`, including its actions, up to time `to`.
pub(super) fn at(query: &str, to: Micros) -> World {
    let (settings, actions) = parse_query(query);
    let mut world = World::new(&settings, 7, &Default::default());
    for (when, action) in actions.iter().filter(|(when, _)| *when <= to) {
        world.act(*when, action).unwrap_or_else(|why| panic!("{action:?}: {why}"));
    }
    world.advance(to);
    world
}

/// The state of a run at its end.
pub(super) fn run(query: &str) -> World {
    let (_, actions) = parse_query(query);
    let last = actions.last().map_or(0, |action| action.0);
    let mut world = at(query, last);
    end(&mut world);
    world
}

/// Advances a run until nothing is under way.
pub(super) fn end(world: &mut World) {
    for _ in 0..100_000 {
        let end = world.settled();
        if end <= world.now {
            return;
        }
        world.advance((world.now + 100 * MS).min(end));
    }
    panic!("it never ends: {} now, {} to come", world.now, world.settled());
}

/// The counterexample of an invariant; empty while the invariant holds.
pub(super) fn broken(world: &World, key: &str) -> String {
    let check = world
        .checks()
        .into_iter()
        .find(|check| check.key == key)
        .unwrap_or_else(|| panic!("no check {key}"));
    match check.verdict {
        Verdict::Holds => String::new(),
        Verdict::Broken(_, why) => why,
    }
}

pub(super) fn readout(world: &World, key: &str) -> f64 {
    let all = World::readouts(world);
    let one =
        all.iter().find(|readout| readout.key == key).unwrap_or_else(|| panic!("no readout {key}"));
    one.value.unwrap_or_else(|| panic!("{key} has no value"))
}

/// The results of the user-initiated reads, in order.
pub(super) fn answers(world: &World) -> Vec<(ClientId, KeyId, Version, Outcome)> {
    let own = world.requests.iter().filter(|it| it.own && it.kind == OpKind::Read);
    own.map(|it| (it.client, it.key, it.version, it.outcome.expect("over"))).collect()
}
