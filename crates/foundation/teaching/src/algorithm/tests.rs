//! Walks through the recording of two small counters.

use super::LineStatus::{Decided, NotRun, Ran, Variable};
use super::*;
use draw::scene::Subject;
use explainer::player::Stop;
use sim::{Micros, Queue, trace, trace_state};
use std::ops::RangeInclusive;

const RULES: &str = "```rule\n# State\ncount @ count\n# On a tick\n\
                     if count < 2: @ has-room\n  count += 1 @ add\n  ring @ never-reported\n```";
const SECOND_NODE: Option<Subject> = Some(Subject { kind: "node", id: 2 });

/// The counters start at 0 and 1. Each event has a time, and the counters that tick in it.
fn walk(events: &[(Micros, &[u32])], span: RangeInclusive<Micros>) -> Walkthrough {
    let recording = trace::record(|| {
        let mut counts = [0, 1];
        for (id, count) in (1..).zip(counts) {
            let _turn = trace::turn(0, "node", id);
            trace_state!("count", "{count}");
        }
        let mut queue = Queue::default();
        for (at, ids) in events {
            queue.schedule(*at, *ids);
        }
        while let Some((at, ids)) = queue.pop(Micros::MAX) {
            for id in ids {
                let _turn = trace::turn(at, "node", *id);
                tick(&mut counts[*id as usize - 1]);
            }
        }
    });
    Walkthrough::of_recording(&Rules::in_text(RULES).unwrap(), recording, span, &|_| None)
}

fn tick(count: &mut u32) {
    trace!("has-room", *count < 2);
    if *count < 2 {
        *count += 1;
        trace!("add", "{count}");
        trace_state!("count", "{count}");
    }
    trace!("of-another-algorithm");
}

/// The second counter ticks twice, and the first once in between.
fn walkthrough() -> Walkthrough {
    walk(&[(10, &[2]), (20, &[1]), (30, &[2]), (99, &[1])], 0..=50)
}

#[test]
fn a_step_shows_the_branch_that_it_took() {
    let walkthrough = walkthrough();
    let labels = ["count", "has-room", "add", "never-reported"];
    let statuses = |now| labels.map(|label| walkthrough.at(now, None, None).status(label));
    assert_eq!(statuses(9), [Variable, NotRun, NotRun, NotRun]);
    assert_eq!(statuses(10), [Variable, Ran, Decided, NotRun]);
    assert_eq!(statuses(30), [Variable, Decided, NotRun, NotRun]);
}

#[test]
fn a_line_of_rust_lights_only_for_its_own_call() {
    let walkthrough = walkthrough();
    let cursor = walkthrough.at(10, None, None);
    let site = walkthrough.turns[cursor.progress.step.unwrap()].call_sites[1];
    assert_eq!(cursor.status(&format!("add:{site}")), Decided);
    assert_eq!(cursor.status(&format!("add:{}", site + 1)), NotRun);
}

#[test]
fn variables_are_those_of_the_steps_actor() {
    let walkthrough = walkthrough();
    let count = |now, only| walkthrough.at(now, None, only).value("count");
    assert_eq!([0, 10, 20, 30].map(|now| count(now, None)), ["1", "2", "1", "2"]);
    assert_eq!(count(20, SECOND_NODE), "2");
}

#[test]
fn computed_values_go_when_the_picture_moves_on() {
    let walkthrough = walkthrough();
    let [then, later] = [20, 21].map(|now| walkthrough.at(now, None, None));
    assert_eq!([then.value("add"), later.value("add"), later.value("count")], ["1", "", "1"]);
    assert_eq!(later.position(), "After event 2 of 3, at node-1");
    assert_eq!(later.previous(), then.progress.step);
}

#[test]
fn steps_lie_within_the_span_and_can_be_told() {
    let walkthrough = walk(&[(10, &[1]), (20, &[1]), (99, &[1])], 15..=50);
    assert_eq!(
        walkthrough.at(20, None, None).narrate(&Rules::in_text(RULES).unwrap()),
        "Event 1 of 1. On a tick. if count < 2: yes. count += 1: 2."
    );
}

#[test]
fn events_at_the_same_time_have_stops_of_their_own() {
    let walkthrough = walk(&[(10, &[1]), (10, &[]), (10, &[1])], 0..=10);
    let stops = walkthrough.steps(None).into_iter().map(|step| walkthrough.stop_after(step));
    let shown =
        |stop: Option<Stop>| (stop.unwrap().events, walkthrough.at(10, stop, None).value("count"));
    assert!(stops.map(shown).eq([(2, "1".into()), (u32::MAX, "2".into())]));
}

#[test]
fn an_actors_turns_within_one_event_are_one_step() {
    let walkthrough = walk(&[(10, &[1, 2, 1])], 0..=10);
    let steps = walkthrough.steps(None);
    assert_eq!(steps.len(), 2);
    let first = walkthrough.at(10, walkthrough.stop_after(steps[0]), None);
    assert_eq!([first.value("add"), first.value("count")], ["1, 2", "2"]);
}
