//! In random runs, the pictures and the readouts show the same pauses (periods in which nobody
//! reads a partition) as the test measures by looking at the partitions every few milliseconds.

use crate::picture::world;
use draw::scene::{Scene, Shape};
use explainer::{
    Actions, Diagram, Drawing, Gutters, Readout, Readouts, Simulation, Subjects, View,
};
use kafka::World;
use kafka::picture::timeline::Timeline;
use kafka::settings::Action;
use sim::random::Stream;
use sim::{MS, Micros, SECOND};

const RUNS: u64 = 30;
/// How often the test looks at the partitions.
const STEP: Micros = 20 * MS;
const CHOICES: &[(&str, &[&str])] = &[
    ("assignor", &["range", "sticky", "cooperative-sticky", "uniform"]),
    ("partitions", &["2", "5", "12"]),
    ("consumers", &["1", "3", "4"]),
    ("keys", &["0", "3", "8"]),
    ("static", &["off", "off", "on"]),
    ("surge", &["off", "on"]),
    ("reset", &["earliest", "latest"]),
    ("second", &["0", "5"]),
    ("begin", &["running", "empty"]),
    ("net", &["20", "250"]),
    ("session", &["6", "45"]),
];
const ACTIONS: [Action; 6] = [
    Action::Deploy,
    Action::Deploy,
    Action::Join,
    Action::Crash(1),
    Action::Leave(2),
    Action::Hang(1, 8),
];

fn pick<'a, T>(random: &mut Stream, all: &'a [T]) -> &'a T {
    &all[random.below(all.len() as u32) as usize]
}

/// All texts in a picture.
pub fn texts(scene: &Scene) -> Vec<String> {
    scene
        .shapes()
        .filter_map(
            |shape| if let Shape::Text { text, .. } = shape { Some(text.clone()) } else { None },
        )
        .collect()
}

fn readout(run: &World, key: &str) -> Readout {
    run.readouts().into_iter().find(|readout| readout.key == key).expect(key)
}

fn assert_pictures_agree(run: &World, what: &str) {
    // The lanes are large enough for the length of every pause.
    let view = View {
        gutters: Some(Gutters { left: 122.0, right: 78.0 }),
        ..View::sized(60_000.0, 400.0)
    };
    let lanes = texts(&Timeline.draw(run, run.now, &view).expect("lanes")).join(" ");
    let description = run.describe(run.now);
    let [longest, unread, rebalances] =
        ["longest", "unread", "rebalances"].map(|key| readout(run, key));

    // A time is written in seconds, or in milliseconds if it is brief.
    let has = |text: &str, time: &Readout| {
        text.contains(&format!(" {} s", time.text))
            || text.contains(&format!(" {:.0} ms", 1e3 * time.value.expect("a time")))
    };
    if longest.value != Some(0.0) {
        assert!(has(&lanes, &longest), "{what}: {lanes}");
        assert!(
            has(&description, &longest)
                && description.contains(&format!(" {} {}", unread.text, unread.unit)),
            "{what}: {description}"
        );
        assert!(
            description.contains(&format!("So far: {} rebalance", rebalances.text)),
            "{what}: {description}"
        );
    }

    let stage = texts(&run.scene(run.now, &View::sized(838.0, 600.0), &mut ()));
    let keyless = stage.iter().filter(|text| text.starts_with("no key")).count();
    assert_eq!(Some(keyless as f64), readout(run, "keyless").value, "{what}: {stage:?}");
}

#[test]
fn pictures_and_readouts_count_what_an_observer_counts() {
    for seed in 0..RUNS {
        let mut random = sim::random::stream(seed, "kafka settings");
        let settings: Vec<_> =
            CHOICES.iter().map(|(key, values)| (*key, *pick(&mut random, values))).collect();
        let what = format!("run {seed}, {settings:?}");
        let mut run = world(&settings, &[], 0.0);

        let mut total = 0;
        let mut longest = 0;
        let mut current_pauses = vec![0; run.cluster().partitions.len()];
        for at in (STEP..=40 * SECOND).step_by(STEP as usize) {
            run.advance(at);
            if [2 * SECOND, 9 * SECOND].contains(&at) {
                // An action that is impossible now is left out.
                run.act(at, pick(&mut random, &ACTIONS)).ok();
            }
            for (partition, pause) in run.partitions().zip(&mut current_pauses) {
                if partition.holder().reader().is_some() {
                    *pause = 0;
                } else {
                    *pause += STEP;
                    total += STEP;
                    longest = longest.max(*pause);
                }
            }
            if at % (8 * SECOND) == 0 {
                assert_pictures_agree(&run, &what);
            }
        }

        // The test's measurement of each pause can be off by one step.
        let pauses: u64 = run
            .partitions()
            .map(|partition| partition.history.each_pause(0, run.now).count() as u64)
            .sum();
        for (key, seen, tolerance) in [("longest", longest, STEP), ("unread", total, pauses * STEP)]
        {
            let shown = (readout(&run, key).value.expect(key) * SECOND as f64).round() as Micros;
            assert!(
                shown.abs_diff(seen) <= tolerance,
                "{what}: {key} is {shown}, but {seen} was seen"
            );
        }

        let empty = run.partitions().filter(|partition| partition.log.is_empty()).count();
        assert!(run.settings().keys == 0 || run.keyless().len() == empty, "{what}");
    }
}

#[test]
fn the_share_of_the_busiest_partition_comes_with_the_total() {
    let run = world(&[], &[], 0.3);
    let records: usize = run.partitions().map(|partition| partition.log.len()).sum();
    assert!(records > 0 && readout(&run, "busiest").text.ends_with(&format!("% of {records}")));
}
