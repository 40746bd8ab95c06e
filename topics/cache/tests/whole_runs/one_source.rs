//! With random settings, the picture, the words and the readouts give the same numbers, and so does
//! a second count.

use super::*;
use crate::picture::{fault, says};
use draw::scene::{Scene, Shape};
use explainer::words::{count, number};
use explainer::{Drawing, Parts, Readout, Subjects, View};
use sim::random::{Stream, stream};

const CASES: u32 = 30;

/// A link with one of the values of each setting. A line is `key=value,value,…`.
pub(super) fn random_query(random: &mut Stream, choices: &[&str]) -> String {
    let pick = |line: &&str| {
        let (key, values) = line.split_once('=').expect("a key");
        let values: Vec<_> = values.split(',').collect();
        format!("{key}={}", values[random.below(values.len() as u32) as usize])
    };
    choices.iter().map(pick).collect::<Vec<_>>().join("&")
}

fn shown(world: &World, key: &str) -> Readout {
    world
        .readouts()
        .into_iter()
        .find(|readout| readout.key == key)
        .unwrap_or_else(|| panic!("no readout {key}"))
}

fn scene(world: &World, width: f32, height: f32) -> Scene {
    world.scene(
        world.now,
        &View { parts: Parts::named(World::PARTS, &["counters"]), ..View::sized(width, height) },
        &mut (),
    )
}

#[test]
fn a_run_shows_each_share_with_the_base_that_its_requests_give() {
    let mut random = stream(81, "settings");
    let mut stale_reads = 0;
    for _ in 0..CASES {
        let query = random_query(
            &mut random,
            &[
                "read=aside,aside,through,ahead",
                "write=around,delete,set,log,through",
                "rate=100,400,2000",
                "ttl=0,150,60000",
                "ratio=0,0,3,200",
                "lose=0,300000",
                "late=0,30",
                "replica=0,60",
                "flight=each,single,lease",
                "nodes=1,1,3",
                "slots=4,50",
                "do=0.2s:crash(1),0.2s:dbdown,0.2s:flush,0.2s:slowdb(5)",
            ],
        );
        let world = run_until(&query, MS * Micros::from(150 + random.below(1_200)));
        let reads: Vec<_> = world
            .requests
            .iter()
            .filter(|request| request.kind == OpKind::Read && !request.is_open())
            .collect();
        let answered: Vec<_> =
            reads.iter().filter(|read| read.outcome != Some(Outcome::Failed)).collect();
        let hits = reads.iter().filter(|read| read.outcome == Some(Outcome::Hit)).count();
        let age = |read: &&&Request| {
            let replaced =
                world.commits_of(read.key).filter(|commit| commit.version > read.version).last()?;
            Some((read.ended? - replaced.at) as f64 / MS as f64)
        };
        let ages: Vec<_> = answered
            .iter()
            .filter(|read| read.version < world.freshness(read).newest)
            .filter_map(age)
            .collect();
        stale_reads += ages.len();

        let stale = shown(&world, "stale-share");
        assert_eq!(
            stale.value,
            Some(100.0 * (ages.len() as f64 / answered.len() as f64)),
            "{query}"
        );
        assert!(
            stale.label.starts_with(&format!("of {} answered", number(answered.len()))),
            "{query}: {stale:?}"
        );
        assert_eq!(
            stale.label.contains("so far"),
            world.now < world.settings().workload_length(),
            "{query}"
        );
        assert_eq!(
            shown(&world, "stale-longest").value,
            ages.iter().copied().reduce(f64::max),
            "{query}"
        );
        let sum = shown(&world, "stale-age").value.unwrap_or(0.0) * ages.len() as f64;
        assert!((sum - ages.iter().sum::<f64>()).abs() < 1e-3, "{query}");

        let ratio = shown(&world, "hits");
        let picture = scene(&world, 838.0, 460.0);
        let base = number((100.0 * hits as f64 / ratio.value.expect("reads")).round() as u64);
        assert!(ratio.label.starts_with(&format!("of {base} reads")), "{query}: {ratio:?}");
        let counters = [
            format!("{}% hits of {base}", ratio.text),
            format!("{} of {base}", count(hits, "hit")),
        ];
        assert!(counters.iter().any(|words| says(&picture, words)), "{query}: {counters:?}");
        let summary = format!("has answered {} of {base} reads", number(hits));
        assert_eq!(says(&picture, "has answered"), says(&picture, &summary), "{query}");
    }
    assert!(stale_reads > 500, "{stale_reads}");
}

#[test]
fn the_steady_state_says_the_same_everywhere() {
    let mut random = stream(81, "steady settings");
    for _ in 0..CASES {
        let query = random_query(
            &mut random,
            &[
                "steady=on",
                "write=around,around,delete,log,set,through,back,delete-first",
                "entries=0,0,1,1000,10000000",
                "read=aside,aside,through",
                "ttl=0,1,200,60000,300000,86400000",
                "rate=1,1000,1000000",
                "keys=1,24,4000,100000000",
                "ratio=0,1,1000,10000000",
                "writes=0,10,99",
                "skew=0,100,300",
                "written=popular,even",
                "lose=0,1,1000,1000000",
                "late=0,5,1000",
                "replica=0,50,1000",
            ],
        );
        let world = run(&query);
        if let Some(Err(why)) = world.setup.steady_state {
            assert!(
                world.settings().ttl.0 <= 200 && why.contains("Choose a longer time to live"),
                "{query}: {why}"
            );
            continue;
        }
        let [stale, hits] = ["stale-share", "hits"].map(|key| shown(&world, key));
        assert!(
            [&stale, &hits].iter().all(|readout| readout
                .value
                .is_some_and(|percent| (0.0..=100.0).contains(&percent))),
            "{query}"
        );
        let [mean, longest] = ["stale-age", "stale-longest"].map(|key| shown(&world, key).value);
        assert!(
            mean.zip(longest).is_none_or(|(mean, longest)| mean <= longest),
            "{query}: {mean:?}, {longest:?}"
        );
        let claim = if stale.value == Some(0.0) {
            "no read is stale".into()
        } else {
            format!("{}% of the", stale.text)
        };
        assert!(
            world.describe(0).contains(&claim) && world.events()[0].text.contains(&claim),
            "{query}"
        );
        for (width, height) in [(838.0, 460.0), (358.0, 480.0), (390.0, 282.0)] {
            let picture = scene(&world, width, height);
            assert!(says(&picture, &claim), "{query}");
            assert_eq!(fault(&picture), None, "{query}");
            assert_eq!(
                picture.left_out().find(|label| !label.is_optional).map(|label| label.words),
                None,
                "{query}, {width} px"
            );
        }
        let cell = format!("{}%", stale.text);
        let has_cell = scene(&world, 838.0, 460.0)
            .shapes()
            .any(|shape| matches!(shape, Shape::Text { text, .. } if **text == *cell));
        assert!(has_cell || cell.len() > "0.0042%".len(), "{query}: {cell}");
    }
}
