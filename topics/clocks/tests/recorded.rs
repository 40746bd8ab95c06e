//! Replays the answers of real libraries, which `recorder/record.py` has recorded.

use super::runs;
use clocks::model::{Hybrid, HybridError, Kind, Plan, Relation, Run, Sample, WallClock};

use serde_json::{Value, json};
use testkit::Json;

fn run_of(case: &Value) -> Run {
    let mut plan = Plan::new(case.list("offsets").len());
    let mut add = |mark: &Value, kind| plan.add(mark.u8("machine"), mark.i64("at"), kind).unwrap();
    for event in case.list("events") {
        add(
            event,
            event["sender"].as_u64().map_or(Kind::Local, |index| Kind::Receive(index as u32 + 1)),
        );
    }
    for jump in case.list("jumps") {
        add(jump, Kind::Jump(jump.i64("by")));
    }
    let clocks =
        case.list("offsets").iter().map(|ahead| WallClock::new(ahead.to::<i64>(), 0)).collect();
    Run::of(&plan, super::rules(clocks))
}

#[test]
fn diagrams_get_the_recorded_timestamps() {
    let mut events = 0;
    let mut pairs = 0;
    for case in runs::vectors("diagrams") {
        let run = run_of(&case);
        assert_eq!(run.events.len(), case.list("events").len());
        for (index, event) in run.events.iter().enumerate() {
            assert_eq!(
                json!([event.hybrid.time, event.hybrid.counter]),
                case["hybrids"][index],
                "{case}"
            );
            let vector: Vec<_> = (0..run.rules.clocks.len() as u8)
                .map(|machine| event.vector.get(machine))
                .collect();
            assert_eq!(json!(vector), case["vectors"][index], "{case}");
            let signs = run.events[..index].iter().map(|earlier| {
                match event.vector.relation(&earlier.vector) {
                    Relation::Before => '<',
                    Relation::After => '>',
                    Relation::Concurrent => '|',
                    Relation::Equal => '=',
                }
            });
            assert_eq!(signs.into_iter().collect::<String>(), case["relations"][index], "{case}");
            events += 1;
            pairs += index;
        }
    }

    runs::agrees(
        "events in random diagrams: the npm packages @actual-app/crdt 3.1 and vectorclock, on the \
         hybrid and the vector timestamp; Lamport clocks and commit wait are not compared",
        events,
    );
    runs::agrees(
        "pairs of events in random diagrams: the npm package vectorclock, on whether they are \
         ordered or concurrent",
        pairs,
    );
}

#[test]
fn a_hybrid_clock_refuses_what_was_recorded_as_refused() {
    let mut steps = 0;
    for case in runs::vectors("hybrid") {
        let mut clock = Hybrid::START;
        for (step, answer) in case.list("steps").iter().zip(case.list("answers")) {
            let received =
                step.get("received").map(|pair| Hybrid { time: pair.i64(0), counter: pair.u16(1) });
            let next = clock.next(step.i64("wall"), received);
            let ours = match next {
                Ok(Hybrid { time, counter }) => json!([time, counter]),
                Err(HybridError::TooFarAhead) => json!("ClockDriftError"),
                Err(HybridError::CounterOverflow) => json!("OverflowError"),
            };
            assert_eq!(&ours, answer, "{step} in {case}");
            clock = next.unwrap_or(clock);
            steps += 1;
        }
    }

    runs::agrees(
        "steps of a hybrid clock near its limits: the npm package @actual-app/crdt 3.1, on the \
         next timestamp, or the error if the time is too far ahead or the counter is full",
        steps,
    );
}

#[test]
fn ntp_measures_the_recorded_offset_and_delay() {
    /// ntplib computes with seconds since 1900 as floats, which are 0.5 µs apart.
    const TOLERANCE_MICROS: i64 = 3;
    let cases = runs::vectors("ntp");
    for case in &cases {
        let [t1, t2, t3, t4] = [0, 1, 2, 3].map(|index| case["times"].i64(index));
        let sample = Sample { t1, t2, t3, t4 };
        assert!(
            (sample.offset_micros() - case.i64("offset_us")).abs() <= TOLERANCE_MICROS,
            "{case}"
        );
        assert!(
            (sample.delay() * 1_000 - case.i64("delay_us")).abs() <= TOLERANCE_MICROS,
            "{case}"
        );
    }

    runs::agrees(
        "exchanges with a time server: Python’s ntplib 0.4, on offset and delay, to within 3 µs; \
         correcting the clock is not compared",
        cases.len(),
    );
}
