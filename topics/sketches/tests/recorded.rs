//! Replays what `recorder/record.py` has recorded, on the models that the explainer runs.

use super::runs;
use serde_json::Value;
use sketches::model::{Bloom, CountMin, CountingBloom, Family, HyperLogLog, Shape, Update};
use testkit::Json;

fn family(case: &Value) -> Family {
    if case["family"] == "fnv1a" { Family::Fnv1a } else { Family::Murmur3 }
}

#[test]
fn hyperloglog_gives_the_recorded_numbers_of_redis() {
    let mut cases = 0;
    for case in runs::vectors("redis") {
        let mut replay = |key: &Value| {
            let mut sketch = HyperLogLog::new(HyperLogLog::REDIS_PRECISION);
            for run in key.list("runs") {
                let [first, end, has_changed, count] = run.to::<Vec<u32>>()[..] else {
                    panic!("{run}")
                };
                let item = |number: u32| {
                    [case.text("prefix").as_bytes(), number.to_string().as_bytes()].concat()
                };
                let changes = (first..end).filter(|number| sketch.add(&item(*number))).count();
                assert_eq!(
                    (changes > 0, sketch.count()),
                    (has_changed == 1, count.into()),
                    "{case}"
                );
                cases += 1;
            }

            let sum: u64 = sketch.registers().iter().map(|rank| u64::from(*rank)).sum();
            assert_eq!(sum, key.u64("registers_sum"), "{case}");
            sketch
        };
        let merged =
            replay(&case["keys"][0]).merged(&replay(&case["keys"][1])).expect("equal sizes");
        assert_eq!(merged.count(), case.u64("merged"), "{case}");
        cases += 1;
    }

    runs::agrees(
        "counts after adding or merging: Redis 7, on the exact answers of PFADD and PFCOUNT; only \
         at its own precision",
        cases,
    );
}

#[test]
fn filters_have_the_recorded_bits_and_counters() {
    let cases = runs::vectors("filters");
    for case in &cases {
        let shape = Shape::for_rate(case.u64("capacity"), case.f64("rate")).hashed_by(family(case));
        let mut plain = Bloom::new(shape);
        let mut counting = CountingBloom::new(shape);
        for item in case.list_of::<&str>("added") {
            plain.insert(item.as_bytes());
            counting.insert(item.as_bytes());
        }

        assert!(
            case.list_of::<&str>("removed").iter().all(|item| counting.remove(item.as_bytes()))
        );
        assert_eq!(
            plain.bits().map(u32::from).collect::<Vec<_>>(),
            case.list_of::<u32>("bits"),
            "{case}"
        );
        let answers = case
            .list_of::<&str>("asked")
            .into_iter()
            .map(|item| plain.may_contain(item.as_bytes()));
        assert_eq!(Value::from_iter(answers), case["answers"], "{case}");
        let counters = (0..shape.bits()).map(|position| u32::from(counting.counter(position)));
        assert_eq!(
            counters.into_iter().collect::<Vec<_>>(),
            case.list_of::<u32>("counters"),
            "{case}"
        );
    }

    runs::agrees(
        "pairs of a plain and a counting Bloom filter: pyprobables 0.7 with the same hashes, on \
         every bit and counter",
        cases.len(),
    );
}

#[test]
fn count_min_gives_the_recorded_estimates() {
    let cases = runs::vectors("count_min");
    for case in &cases {
        let [width, depth] = ["width", "depth"].map(|key| case.u32(key));
        let mut halves = [(); 2].map(|()| CountMin::new(width, depth, family(case), Update::All));
        let stream = case
            .list_of::<u32>("stream")
            .into_iter()
            .map(|index| case["items"].text(index as usize).as_bytes());
        let estimates: Vec<_> =
            stream.enumerate().map(|(position, item)| halves[position % 2].add(item)).collect();
        assert_eq!(estimates, case.list_of::<u32>("estimates"), "{case}");
        let merged = halves[0].merged(&halves[1]).expect("equal sizes");
        let estimates =
            case.list_of::<&str>("items").into_iter().map(|item| merged.estimate(item.as_bytes()));
        assert_eq!(
            estimates.into_iter().collect::<Vec<_>>(),
            case.list_of::<u32>("merged"),
            "{case}"
        );
    }

    runs::agrees(
        "streams: pyprobables 0.7 with the same hashes, on each count-min estimate before and \
         after a merge; without conservative update",
        cases.len(),
    );
}

#[test]
fn sizes_are_the_recorded_ones() {
    let cases = runs::vectors("sizes");
    for case in &cases {
        let error = 1.0 / case.f64("one_in");
        let shape = Shape::for_rate(case.u64("capacity"), error);
        // pyprobables rounds the rate to 32 bits first.
        let rounded = Shape::for_rate(case.u64("capacity"), f64::from(error as f32));
        assert_eq!(
            [rounded.bits(), rounded.hashes()][..],
            case.list_of::<u32>("pyprobables"),
            "{case}"
        );
        // pybloom_live rounds up to equal slices, one for each hash function.
        let spare = case.u64("pybloom_live").checked_sub(shape.bits().into());
        assert!(spare.is_some_and(|spare| spare <= shape.hashes().into()), "{case}");
        let (width, depth) = CountMin::size_for(error, case.f64("confidence"));
        assert_eq!([width, depth][..], case.list_of::<u32>("datasketches"), "{case}");
    }

    let what = "wanted errors: pyprobables 0.7 and pybloom_live 4.0 on the size of a Bloom \
                filter, and DataSketches 5.2 on that of count-min; the first two round \
                differently, which is allowed for";
    runs::agrees(what, cases.len());
}
