//! Tests of the benchmarks that measure the reader's machine.

use latency::model::kernels::*;

#[test]
fn a_chase_goes_through_every_line_before_it_comes_back() {
    for bytes in [4 << 10, 100 << 10] {
        let mut chase = Chase::new(bytes);
        let n = (bytes / LINE) as u32;
        let steps = (1..=n).find(|_| chase.run(1) == 0);
        assert_eq!(steps, Some(n), "a single cycle");
    }
    assert!(Chase::new(0).run(3) < 2);
}

#[test]
fn compressed_bytes_can_be_decompressed() {
    let mut kernel = Compress::new(1_000);
    kernel.run(3);
    let mut restored: Vec<u8> = Vec::new();
    let mut at = 0;
    while at < kernel.out.len() {
        let tag = usize::from(kernel.out[at]);
        if tag < 128 {
            restored.extend(&kernel.out[at + 1..at + 1 + tag]);
            at += 1 + tag;
        } else {
            let distance =
                usize::from(u16::from_le_bytes([kernel.out[at + 1], kernel.out[at + 2]]));
            for _ in 0..tag - 124 {
                restored.push(restored[restored.len() - distance]);
            }
            at += 3;
        }
    }
    assert_eq!(restored, kernel.bytes);
    assert!(kernel.out.len() < 800, "{} of 1,000", kernel.out.len());
}

#[test]
fn sorting_sorts_and_json_survives_a_round_trip() {
    let mut kernel = Sort::new();
    kernel.run(5);
    assert!(kernel.numbers.is_sorted());
    for n in 0..40u32 {
        let mut few: Vec<u32> = (0..n).map(|i| i * 7 % 5).collect();
        sort(&mut few);
        assert!(few.is_sorted() && few.len() == n as usize);
    }

    let mut json = Json::new();
    let before = json.values.clone();
    let bytes = json.text().len();
    assert!((950..1_050).contains(&bytes), "{bytes}");
    json.read();
    assert_eq!(json.values, before);
    let value: serde_json::Value = serde_json::from_str(json.text()).expect("it is JSON");
    assert_eq!(value.as_array().map(Vec::len), Some(24));
}

#[test]
fn branches_are_the_same_in_another_order() {
    let mut sorted = Branches::new(false);
    let mut shuffled = Branches::new(true);
    assert!(sorted.bytes.is_sorted() && !shuffled.bytes.is_sorted());
    let n = Branches::BYTES as u32;
    assert_eq!(sorted.run(n), shuffled.run(n), "the same sums");
    assert_ne!(Hashing::new(64).run(1), Hashing::new(64).run(2));
    assert_ne!(Sweep::new().run(1), Sweep::new().run(2));
}
