//! Tests of sampling, of its quantiles, and of the reuse of samples after an edit.

use super::quantiles::nth;
use super::*;

fn sampled(text: &str) -> Vec<Option<Spread>> {
    let sheet = Rc::new(Sheet::read(text));
    let mut sampler = Sampler::new(sheet.clone(), 10_000, 7);
    while sampler.step() {}
    (0..sheet.lines.len()).map(|line| sampler.spread(line)).collect()
}

#[test]
fn spreads_are_those_of_the_distributions() {
    let all = sampled("a = 0..100\nx = a + 1000\nc = 1..100\ny = 5\ne = a − a");
    let a = all[0].unwrap();
    assert!(
        (a.low - 5.0).abs() < 1.0 && (a.middle - 50.0).abs() < 2.0 && (a.high - 95.0).abs() < 1.0,
        "{a:?}"
    );
    let b = all[1].unwrap();
    assert!((b.low - a.low - 1000.0).abs() < 1e-9 && (b.high - a.high - 1000.0).abs() < 1e-9);
    // The range of this line is log-uniform, so its median is its geometric mean.
    let c = all[2].unwrap();
    assert!((c.middle / 10.0 - 1.0).abs() < 0.05 && (c.low / 1.2589 - 1.0).abs() < 0.05, "{c:?}");
    assert_eq!(all[3], None);
    // Both uses of `a` get the same sample, so `a − a` is always 0.
    assert_eq!(all[4].unwrap(), Spread { low: 0.0, middle: 0.0, high: 0.0 });
}

#[test]
fn the_sum_of_two_uniform_ranges_is_triangular() {
    // The sum of two uniform ranges from 0 to 1 is triangular: P(sum < s) = s²/2, so 5% are
    // below √0.1.
    let spread = sampled("a = 0..1 + 0..1")[0].unwrap();
    assert!((spread.low - libm::sqrt(0.1)).abs() < 0.02, "{spread:?}");
    assert!((spread.high - (2.0 - libm::sqrt(0.1))).abs() < 0.02, "{spread:?}");
}

#[test]
fn the_widest_swing_is_first() {
    let sheet = Sheet::read("a = 9..11\nx = 50..150\nc = a × x\ny = 1..2");
    let swings = tornado(&sheet, 2);
    let lines: Vec<usize> = swings.iter().map(|swing| sheet.literals[swing.literal].0).collect();
    assert_eq!(lines, [1, 0], "and what does not matter is left out");
    assert_eq!((swings[0].low, swings[0].high), (500.0, 1500.0));
}

#[test]
fn columns_and_single_runs_agree() {
    let text = "a = 1..100 GB\n\
                b2 = 3..5\n\
                c = ceil(a × b2 / 7 GB) − b2^2\n\
                p = parallel(99.9..99.99%; 99%)\n\
                all = series(p; 1 − b2/100)\n\
                n = nines(all) + c";
    let sheet = Rc::new(Sheet::read(text));
    let mut sampler = Sampler::new(sheet.clone(), 600, 3);
    sampler.needed.fill(usize::MAX);
    while sampler.step() {}
    for line in 0..sheet.lines.len() {
        assert_eq!(sampler.columns[line].len(), 600, "{:?}", sheet.lines[line].outcome);
    }
    // The samples of a line without ranges of its own must follow from the samples of the lines
    // that it uses.
    for i in [0, 249, 250, 599] {
        for line in [2, 5] {
            let alone = sheet
                .run(line, &|used| sampler.columns[used][i], &|id| sheet.literals[id].1.at(0.5));
            assert_eq!(sampler.columns[line][i], alone, "line {line}, sample {i}");
        }
    }
    let spread = sampler.spread(4).unwrap();
    assert!(spread.low < spread.middle && spread.middle < spread.high && spread.high < 1.0);
}

#[test]
fn reused_samples_equal_fresh_ones_after_every_edit() {
    let texts = [
        "a = 1..100 GB\n\
         c = 3..5\n\
         day = a × c\n\
         e = day + a\n\
         f = c × 2\n\
         p = parallel(99..99.9%; 99%)\n\
         q = series(p; p)",
        "a = 1..100 GB\n\
         c = 3..6\n\
         day = a × c\n\
         e = day + a\n\
         f = c × 2\n\
         p = parallel(99..99.9%; 99%)\n\
         q = series(p; p)",
        "# moved\n\
         a = 1..100 GB\n\n\
         c = 3..6\n\
         day = a × c\n\
         e = day + a + a\n\
         f = c × 2\n\
         p = parallel(99..99.9%; 99%)\n\
         q = p",
        "a = 1..100 GB\nday = a × 2\ne = day + 3..4 GB\n5..7\n5..7",
        "a = 2 GB\nday = a × 2\ne = day + 3..4 GB\n5..7\n\n5..7",
        "a = 3 GB\nday = a × 2\ne = day + 3..4 GB",
        "",
    ];
    for keeps in [true, false] {
        let mut before: Option<Sampler> = None;
        let mut reused_lines = 0;
        for text in texts.iter().chain(texts.iter().rev()) {
            let sheet = Rc::new(Sheet::read(text));
            let mut fresh = Sampler::new(sheet.clone(), 700, 7);
            while fresh.step() {}
            let mut sampler = Sampler::after(sheet.clone(), 700, 7, before.take());
            sampler.keeps = keeps;
            let has_range = (0..sheet.lines.len())
                .filter(|i| sheet.outcome(*i).is_some_and(|o| o.has_range))
                .count();
            reused_lines += has_range - sampler.lines.len();
            // Sample only a few lines between edits, like a user who keeps typing before
            // sampling has finished.
            let few = text.len() % 3;
            for _ in 0..few {
                sampler.step();
            }
            let mut sampler = Sampler::after(sheet.clone(), 700, 7, Some(sampler));
            sampler.keeps = keeps;
            while sampler.step() {}
            for line in 0..sheet.lines.len() {
                assert_eq!(sampler.spread(line), fresh.spread(line), "{text}: {line}");
            }
            before = Some(sampler);
        }
        assert!(reused_lines > 15, "{reused_lines}");
    }
}

#[test]
fn the_tables_of_a_log_uniform_range_agree_with_pow() {
    let sheet = Sheet::read("a = 3..70,000 kB");
    let range = RangeSampler::new(&sheet.literals[0].1);
    for draw in [0, 1, 4_095, 4_096, 1 << 22, 123_456_789, 4_000_000_000, u32::MAX] {
        let wanted = 3e3 * libm::pow(7e4 / 3.0, share(draw));
        assert!(
            (range.at(draw) / wanted - 1.0).abs() < 1e-10,
            "{draw}: {} {wanted}",
            range.at(draw)
        );
    }
}

#[test]
fn spreads_are_those_of_sorted_samples() {
    let mut chance = random::stream(2, "test");
    for n in [1usize, 2, 3, 19, 20, 21, 1_000] {
        for kind in 0..4 {
            let values: Vec<f64> = (0..n)
                .map(|_| match kind {
                    0 => chance.unit() * 1e9 - 5e8,
                    1 => f64::from(chance.below(4)),
                    2 => libm::exp(chance.unit() * 60.0),
                    _ => 7.0,
                })
                .collect();
            let mut sorted = values.clone();
            sorted.sort_by(f64::total_cmp);
            let at = |share: f64| sorted[((n as f64 * share) as usize).min(n - 1)];
            let wanted = Spread { low: at(0.05), middle: at(0.5), high: at(0.95) };
            assert_eq!(spread(&values, |v| v), Some(wanted), "{n} {kind}");
        }
    }
    assert_eq!(spread(&[], |v| v), None);
    assert_eq!(spread(&[f64::NAN, 1.0], |v| v), None);
}

#[test]
fn quickselect_finds_every_rank_and_partitions_around_it() {
    let mut chance = random::stream(1, "test");
    for n in 1..60usize {
        let keys: Vec<u64> = (0..n).map(|_| u64::from(chance.below(20))).collect();
        let mut sorted = keys.clone();
        sorted.sort_unstable();
        for place in 0..n {
            let mut keys = keys.clone();
            assert_eq!(nth(&mut keys, place), Some(sorted[place]));
            assert!(keys[..place].iter().all(|key| *key <= sorted[place]), "{n} {place}");
            assert!(keys[place..].iter().all(|key| *key >= sorted[place]), "{n} {place}");
        }
    }
}
