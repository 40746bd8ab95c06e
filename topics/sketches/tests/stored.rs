//! Replays stored answers that the recorder does not make anew.

use super::runs;
use sketches::model::{Bloom, CountMin, Family, HyperLogLog, Shape, Update};
use testkit::Json;

#[test]
fn long_streams_have_the_counts_of_redis() {
    let mut cases = 0;
    for vector in runs::vectors("hll_redis") {
        // The description of a stream with repeats has its range after the first “mod”, and its
        // start at the end.
        let words: Vec<_> = vector.text("items").split([' ', '>']).collect();
        let range: Option<u64> = words
            .iter()
            .position(|word| *word == "mod")
            .map(|at| words[at + 1].parse().expect("a range"));
        let mut state: u64 = words[words.len() - 1].parse().unwrap_or(0);
        let mut sketch = HyperLogLog::new(HyperLogLog::REDIS_PRECISION);
        let mut added = 0;
        for row in vector.list("counts") {
            for index in added..row.u64(0) {
                state = (state * 1_103_515_245 + 12_345) % (1 << 31);
                let item = range.map_or(index, |range| (state >> 8) % range);
                sketch.add(format!("s{}:{item}", vector["stream"]).as_bytes());
            }
            added = row.u64(0);
            assert_eq!(sketch.count(), row.u64(2), "{} after {added}", vector["items"]);
            cases += 1;
        }
    }

    runs::agrees(
        "counts along long streams: Redis 7.0, on the exact answer of PFCOUNT; only at its own \
         precision",
        cases,
    );
}

#[test]
fn worked_examples_of_pyprobables_agree() {
    let bloom = runs::truth("probabilistic_bloom");
    let count_min = runs::truth("probabilistic_count_min");
    let mut cases = 0;
    for case in bloom.list("sizing") {
        let shape = Shape::for_rate(case.u64("n"), case.f64("p"));
        let formula = &case["formula"];
        assert_eq!(
            [shape.bits(), shape.hashes()].map(u64::from),
            ["m_ceil", "k_round"].map(|key| formula.u64(key))
        );
    }

    for case in bloom.list("false_positive_rate") {
        let shape = Shape::new(case.u32("m"), case.u32("k"));
        assert!(
            (shape.expected_rate(case.u64("inserted")) - case.f64("pyprobables_current_fpr")).abs()
                < 1e-12
        );
        cases += 1;
    }

    let mut filter = Bloom::new(Shape::for_rate(8, 0.1).hashed_by(Family::Fnv1a));
    for step in bloom["exact_tiny"].list("steps") {
        filter.insert(step.text("add").as_bytes());
        assert_eq!(
            filter.bits().map(|bit| b'0' + u8::from(bit)).collect::<Vec<_>>(),
            step.text("bits_lsb_first").as_bytes()
        );
        cases += 1;
    }

    for case in count_min.list("sizing") {
        let (width, depth) = CountMin::size_for(case.f64("epsilon"), case.f64("confidence"));
        assert_eq!(
            [width, depth].map(u64::from),
            ["num_buckets", "num_hashes"].map(|key| case["datasketches"].u64(key))
        );
        cases += 1;
    }

    let mut table = CountMin::new(8, 3, Family::Fnv1a, Update::All);
    for step in count_min["exact_tiny"].list("steps") {
        assert_eq!(
            table.places(step.text("add").as_bytes()).map(|place| place % 8).collect::<Vec<_>>(),
            step.list_of::<u32>("cells")
        );
        assert_eq!(u64::from(table.add(step.text("add").as_bytes())), step.u64("estimate_after"));
        cases += 1;
    }

    runs::agrees(
        "rates, sizes and single inserts: pyprobables 0.7 on expected false positives, bits and \
         estimates, and DataSketches 5.2 on sizes of count-min",
        cases,
    );
}
