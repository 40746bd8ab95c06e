//! Compares the model of probabilistically bounded staleness (PBS) with the numbers that Bailis et
//! al. published (PVLDB 5(8), 2012), and with numbers recomputed from their parameters with their
//! program.
//!
//! In `truth/pbs.json`, `mc` marks recomputed (Monte Carlo) values. Lr and Lw are the 99.9th
//! percentiles of read and write latency, and t is the time after a write from which 99.9% of reads
//! are fresh. `runs::agrees` registers a passed comparison for the documentation.

use super::runs;
use quorum::model::pbs::{Config, Fitted, Legs, Trials, stale};
use serde_json::Value;
use sim::Delay;
use sim::random::stream;
use std::collections::BTreeMap;
use testkit::Json;

fn truth() -> Value {
    serde_json::from_str(include_str!("truth/pbs.json")).expect("pbs")
}

fn run(config: Config, trials: u32) -> Trials {
    let mut all = Trials::new(config, trials, 7);
    assert!(all.step(trials));
    all
}

/// The delay distributions named `model` in `truth/pbs.json`. YMMR uses the α printed in the paper.
fn fitted(model: &str) -> Option<Fitted> {
    Some(match model {
        "LNKD-SSD" => Fitted::LnkdSsd,
        "LNKD-DISK" => Fitted::LnkdDisk,
        "YMMR_code_alpha3.5" => Fitted::Ymmr,
        "YMMR" => Fitted::YmmrPrinted,
        "WAN" => Fitted::Wan,
        _ => return None,
    })
}

fn assert_near(found: f64, expected: f64, tolerance: f64, what: &str) {
    assert!((found / expected - 1.0).abs() < tolerance, "{what}: {found}, expected {expected}");
}

/// Repeats the paper's search for t, the time after a write from which 99.9% of reads are fresh.
/// Each search picks the first multiple of `grid` at which at most 50 of 50,000 reads are stale,
/// sampled at the stale rates in `trials`. Returns the 2.5%, 50% and 97.5% quantiles of t over 400
/// searches.
fn search_as_published(trials: &Trials, r: u8, w: u8, grid: f64) -> [f64; 3] {
    let mut chance = stream(1, "published way");
    // Skip grid points where more than 0.25% of reads are stale: the chance that a search stops
    // there is below 10^-9.
    let first = (0..).find(|i| trials.consistent(r, w, f64::from(*i) * grid) > 0.9975).unwrap_or(0);
    // All searches visit the same points, and each share of stale reads is a sum over a large
    // histogram.
    let mut stale_shares = BTreeMap::new();
    let mut found: Vec<f64> = (0..400)
        .map(|_| {
            let mut step = first;
            loop {
                let share = *stale_shares
                    .entry(step)
                    .or_insert_with(|| 1.0 - trials.consistent(r, w, f64::from(step) * grid));
                // Counts stale reads by drawing the number of reads between them, which has a
                // geometric distribution.
                let mut reads = 0.0;
                let mut stale = 0;
                while stale <= 50 {
                    reads += libm::ceil(libm::log(chance.unit()) / libm::log1p(-share));
                    if reads > 50_000.0 {
                        return f64::from(step) * grid;
                    }
                    stale += 1;
                }
                step += 1;
            }
        })
        .collect();
    found.sort_by(f64::total_cmp);
    [found[9], found[199], found[390]]
}

/// Compares the paper's table for one distribution of delays. Returns the number of its rows.
fn assert_model(model: &str, trials: u32) -> usize {
    let file = truth();
    let trials = run(fitted(model).expect("a model").config(3), trials);
    let rows: Vec<_> = file.list("table").iter().filter(|row| row["model"] == model).collect();
    for row in &rows {
        let case = Case { model, row, r: row.u8("R"), w: row.u8("W"), trials: &trials };
        case.assert_recomputed_values();
        // The α printed in the paper for YMMR is known not to reproduce its results.
        if model != "YMMR" {
            case.assert_published_latencies();
        }
        case.assert_published_search();
    }
    assert_eq!(rows.len(), 6);
    rows.len()
}

/// One row of the paper's table, and our trials for its delays.
struct Case<'a> {
    model: &'a str,
    row: &'a Value,
    r: u8,
    w: u8,
    trials: &'a Trials,
}

impl Case<'_> {
    fn label(&self, quantity: &str) -> String {
        format!("{} R={} W={} {quantity}", self.model, self.r, self.w)
    }

    /// Whether the write latency lies far out in the tail, where its error is larger.
    fn has_noisy_writes(&self) -> bool {
        self.w == 3 || (self.model == "WAN" && self.w == 1)
    }

    /// The tolerances are those that `truth/pbs.json` recommends under `how_to_test`.
    fn assert_recomputed_values(&self) {
        let Case { row, r, w, trials, .. } = *self;
        let recomputed = &row["mc"];
        let tolerance = if self.has_noisy_writes() { 0.06 } else { 0.03 };
        assert_near(trials.read_latency(r, 0.999), recomputed.f64("Lr"), 0.03, &self.label("Lr"));
        assert_near(
            trials.write_latency(w, 0.999),
            recomputed.f64("Lw"),
            tolerance,
            &self.label("Lw"),
        );

        let now = trials.consistent(r, w, 0.0);
        let expected = recomputed.f64("p_consistent_at_0");
        assert!(
            (now - expected).abs() < 0.003,
            "{}: {now}, expected {expected}",
            self.label("p at 0")
        );

        let t = trials.visible_after(r, w, 0.999);
        let expected = recomputed.f64("t");
        if expected == 0.0 {
            assert_eq!(t, 0.0, "{}", self.label("t"));
        } else {
            assert_near(t, expected, 0.03, &self.label("t"));
        }
    }

    /// The published numbers come from a million samples, so they have sampling error too.
    fn assert_published_latencies(&self) {
        let published = &self.row["published"];
        let read = self.trials.read_latency(self.r, 0.999);
        let write = self.trials.write_latency(self.w, 0.999);
        let tolerance = if self.has_noisy_writes() { 0.08 } else { 0.05 };
        assert_near(read, published.f64("Lr"), 0.05, &self.label("published Lr"));
        assert_near(write, published.f64("Lw"), tolerance, &self.label("published Lw"));
    }

    /// Compares the range of results that the paper's search for t can give.
    fn assert_published_search(&self) {
        let Case { model, row, r, w, trials } = *self;
        let Some(recorded) = row["paper_estimator_t_2.5_50_97.5"].as_array() else { return };
        let grid = if model.starts_with("YMMR") {
            1.0
        } else if r == 1 && model == "LNKD-SSD" {
            0.01
        } else {
            0.1
        };

        let quantiles = search_as_published(trials, r, w, grid);
        for (ours, theirs) in quantiles.iter().zip(recorded.iter().map(Value::to::<f64>)) {
            // The recorded quantiles have errors of a few per cent.
            let tolerance = (theirs * 0.05).max(2.0 * grid);
            assert!(
                (ours - theirs).abs() <= tolerance,
                "{}: {ours} {theirs}",
                self.label("estimator")
            );
        }

        if row["published_t_inside_estimator_95"] == true {
            // The range from our trials is made 3% wider on both sides, because the tail of our
            // trials has an error of that size.
            let t = row["published"].f64("t");
            let [low, _, high] = quantiles;
            let is_inside = low * 0.97 - grid <= t && t <= high * 1.03 + grid;
            assert!(is_inside, "{}: {t} in {quantiles:?}", self.label("published t"));
        }
    }
}

#[test]
fn lnkd_ssd_matches_the_paper() {
    let rows = assert_model("LNKD-SSD", 1_000_000);
    runs::agrees(
        "pairs of read and write quorums: the simulation by Bailis et al. (2012) for LinkedIn’s \
         SSDs, on the 99.9th percentile of latency, within 8%, and on the time until reads are \
         fresh, within sampling error",
        rows,
    );
}

#[test]
fn lnkd_disk_matches_the_paper() {
    // The tail of the delays “LNKD-DISK” has α = 1.51, so that the 99.9th percentile of a million
    // trials has an error of 2%.
    let rows = assert_model("LNKD-DISK", 2_000_000);
    runs::agrees(
        "pairs of read and write quorums: the simulation by Bailis et al. (2012) for LinkedIn’s \
         disks, on the 99.9th percentile of latency, within 8%, and on the time until reads are \
         fresh, within sampling error",
        rows,
    );
}

#[test]
fn ymmr_matches_the_paper() {
    assert_model("YMMR", 2_000_000);
    let rows = assert_model("YMMR_code_alpha3.5", 2_000_000);
    runs::agrees(
        "pairs of read and write quorums: the simulation by Bailis et al. (2012) for Yammer, on \
         the 99.9th percentile of latency, within 8%, and on the time until reads are fresh, \
         within sampling error; one parameter is taken from their program, because the printed \
         one does not give their results",
        rows,
    );
}

#[test]
fn wan_matches_the_paper() {
    let rows = assert_model("WAN", 2_000_000);
    runs::agrees(
        "pairs of read and write quorums: the simulation by Bailis et al. (2012) for a wide-area \
         network, on the 99.9th percentile of latency, within 8%, and on the time until reads are \
         fresh, within sampling error",
        rows,
    );
}

/// Compares the parameters of the delays with the published ones.
#[test]
fn parameters_match_the_paper() {
    let file = truth();
    let published = &file["parameters_published"];
    let delay = |of: &Value| {
        let pareto = &of["pareto"];
        let exponential = &of["exponential"];
        assert!((pareto.f64("weight") + exponential.f64("weight") - 1.0).abs() < 1e-9);
        let [weight, xm, alpha] = ["weight", "xm", "alpha"].map(|key| pareto.f64(key));
        Delay::pareto_and_exponential(weight, xm, alpha, exponential.f64("lambda"))
    };
    let ssd = delay(&published["LNKD-SSD"]["W=A=R=S"]);
    assert_eq!(Fitted::LnkdSsd.legs(), Legs::new(ssd.clone(), ssd.clone()));
    assert_eq!(Fitted::LnkdDisk.legs(), Legs::new(delay(&published["LNKD-DISK"]["W"]), ssd));
    assert_eq!(Fitted::Wan.legs(), Fitted::LnkdDisk.legs());
    let ymmr = &published["YMMR"];
    assert_eq!(Fitted::YmmrPrinted.legs(), Legs::new(delay(&ymmr["W"]), delay(&ymmr["A=R=S"])));
}

#[test]
fn values_in_the_text_match_the_paper() {
    let file = truth();
    let exponential = |lambda| Delay::Exponential { mean: 1.0 / lambda };
    let mut seen = 0;
    for row in file.list("text_values") {
        let model = row.text("model");
        let what = row.to_string();
        let n = row.get("N").map_or(3, Value::to::<u8>);
        let config = match (fitted(model), model) {
            (Some(fitted), _) => fitted.config(n),
            (_, "LNKD-DISK writes") => Fitted::LnkdDisk.config(n),
            (_, "exponential W lambda=4, A=R=S lambda=1") => {
                Config { n, legs: Legs::new(exponential(4.0), exponential(1.0)), far: 0.0 }
            }
            (_, "exponential W lambda=0.1, A=R=S lambda=1") => {
                Config { n, legs: Legs::new(exponential(0.1), exponential(1.0)), far: 0.0 }
            }
            (_, other) => panic!("{other}"),
        };
        // Estimating the stale-read rate to within 0.001 needs far fewer trials than estimating a
        // tail percentile.
        let trials = run(config, if row.get("t_ms").is_some() { 250_000 } else { 1_000_000 });
        let mut compare = |key: &str, found: f64| {
            if let Some(expected) = row.get(key) {
                seen += 1;
                assert_near(found, expected.to::<f64>(), 0.03, &what);
            }
        };
        compare("mc_t999", trials.visible_after(1, 1, 0.999));
        compare("mc_read_median", trials.read_latency(1, 0.5));
        compare("mc_write_median", trials.write_latency(1, 0.5));
        compare("mc_p999", trials.write_latency(1, 0.999));
        compare("published_median_ms", trials.write_latency(1, 0.5));
        if row.get("published_t999_ms").is_some() && row.get("mc").is_some() {
            compare("mc", trials.visible_after(1, 1, 0.999));
        }
        let mut compare_fresh_share = |key: &str, t: f64| {
            if let Some(expected) = row.get(key) {
                seen += 1;
                let found = trials.consistent(1, 1, t);
                assert!((found - expected.to::<f64>()).abs() < 0.003, "{what}: {found}");
            }
        };
        if let Some(t) = row.get("t_ms") {
            compare_fresh_share("mc", t.to::<f64>());
        }
        compare_fresh_share("mc_p_at_0", 0.0);
    }
    assert_eq!(seen, 22);
    runs::agrees(
        "figures for the examples in a paper: Bailis et al. (2012), mostly recomputed from their \
         parameters, on times, within 3%, and on the chance of a fresh read, within 0.3 \
         percentage points",
        seen,
    );
}

/// The chance that a read misses all of the last k writes.
#[test]
fn k_staleness_matches_the_paper() {
    let file = truth();
    let cases = file["k_staleness"].list("cases");
    assert_eq!(cases.len(), 14);
    for case in cases {
        let [n, r, w, k] = ["N", "R", "W", "k"].map(|key| case.u32(key));
        let found = stale(n, r, w, k);
        let expected = case.f64("p_stale");
        assert!((found - expected).abs() <= 1e-12 * expected, "{case}: {found}");
        assert!((1.0 - found - case.f64("p_fresh_within_k")).abs() < 1e-12, "{case}");
    }
}
