//! Compares the engine's latencies and refusals with the formulas of queueing theory. In the
//! designs, `; ` separates lines.

use super::*;

/// The mean time in an M/M/c queue, in ms.
fn stay(rate: f64, work_ms: f64, slots: usize) -> f64 {
    work_ms * (1.0 + flow::queueing::mean_wait(rate * work_ms / 1e3, slots, 1.0).unwrap())
}

const USERS: &str = "u: clients rate=700 writes=0% timeout=60s";

#[test]
fn one_slot_is_an_m_m_1_queue() {
    let totals = run(&format!("{USERS} -> a; a: service slots=1 work=1ms"), 300).totals();
    // The time in the system is exponential, with the mean 1 / (1,000 − 700) seconds.
    let mean = 1e6 / 300.0;
    assert_near("mean", totals.mean as f64, mean, 0.03);
    assert_near("median", totals.p50 as f64, mean * libm::log(2.0), 0.03);
    assert_near("p99", totals.p99 as f64, mean * libm::log(100.0), 0.06);
}

#[test]
fn several_slots_wait_as_erlang_says() {
    let engine = run(&format!("{USERS} -> a; a: service slots=8 work=10ms"), 300);
    assert_near("mean", mean_ms(&engine), stay(700.0, 10.0, 8), 0.05);
}

#[test]
fn a_short_queue_refuses_as_m_m_1_k() {
    let totals = run(&format!("{USERS} -> a; a: service slots=1 work=2ms queue=3"), 100).totals();
    // At a load of 700/s × 2 ms = 1.4, the chance of n requests inside is proportional to 1.4ⁿ. A
    // request is refused if 4 are inside.
    let states: Vec<f64> = (0..=4).map(|inside| libm::pow(1.4, inside.into())).collect();
    assert_near(
        "refused",
        percent(totals.get(Metric::Errors)),
        100.0 * states[4] / states.iter().sum::<f64>(),
        0.03,
    );
}

#[test]
fn times_in_a_tandem_add_up() {
    let text = "a: service slots=1 work=1ms -> b; b: service slots=4 work=4ms -> d; d: database \
                slots=2 work=2ms";
    let expected = stay(700.0, 1.0, 1) + stay(700.0, 4.0, 4) + stay(700.0, 2.0, 2);
    assert_near("mean", mean_ms(&run(&format!("{USERS} -> a; {text}"), 200)), expected, 0.03);
}

/// Requests split at random over three machines, and merge with a second stream at the database.
#[test]
fn a_jackson_network_has_its_product_form_in_full_and_sampled() {
    let text = "u: clients rate=900 writes=0% -> a; v: clients rate=300 writes=0% -> b; a: \
                service machines=3 slots=2 work=5ms -> d; b: service slots=1 work=2ms -> d; d: \
                database slots=3 work=2ms";
    let expected = 0.75 * stay(300.0, 5.0, 2) + 0.25 * stay(300.0, 2.0, 1) + stay(1_200.0, 2.0, 3);
    for (scale, tolerance) in [(1, 0.03), (10, 0.06)] {
        let mut engine = Engine::with_scale(&design(text), 1, scale);
        engine.advance(150 * SECOND);
        assert_near("mean", mean_ms(&engine), expected, tolerance);
    }
}
