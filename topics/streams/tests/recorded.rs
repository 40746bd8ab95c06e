//! Compares the model with recorded answers of Apache Flink and Apache Beam. `runs::truth` loads a
//! recording, and `runs::agrees` reports how many cases matched. A pane is a window with its count.

use super::runs;
use serde_json::Value;
use streams::model::Ms;
use streams::model::dataflow::worker_of;
use streams::model::watermark::Watermarks;
use streams::model::windows::{Assigner, Counter};
use testkit::Json;

/// Flink's watermark is the last millisecond that is complete, and ours the first that is not.
fn as_in_flink(watermark: Ms) -> Ms {
    if watermark == Ms::MAX { watermark } else { watermark.saturating_sub(1) }
}

/// The start, end and count of each pane, and the watermark at which it is sent.
fn panes(case: &Value) -> Vec<Vec<Ms>> {
    let assigner = match case.text("kind") {
        "tumbling" => Assigner::tumbling(case.i64("size")),
        "sliding" => Assigner::Sliding { size: case.i64("size"), slide: case.i64("slide") },
        _ => Assigner::Sessions { gap: case.i64("gap") },
    };
    let mut counter = Counter::new(assigner, case.i64("lateness"));
    let mut watermarks = Watermarks::new(1, case.i64("lag"));
    let mut sent = Vec::new();
    let mut sent_at = Vec::new();
    for time in case.list_of::<i64>("times") {
        counter.add(time, &mut sent);
        sent_at.resize(sent.len(), watermarks.combined);
        watermarks.observe(0, time);
        counter.advance(watermarks.combined, &mut sent);
        sent_at.resize(sent.len(), watermarks.combined);
    }

    counter.advance(Ms::MAX, &mut sent);
    sent_at.resize(sent.len(), Ms::MAX);
    sent.iter()
        .zip(sent_at)
        .map(|(pane, at)| {
            vec![pane.window.start, pane.window.end, pane.count.into(), as_in_flink(at)]
        })
        .collect()
}

fn real_panes(case: &Value) -> Vec<Vec<Ms>> {
    serde_json::from_value(case["panes"].clone()).unwrap()
}

#[test]
fn windows_send_what_flink_sends() {
    let truth = runs::truth("flink");
    for case in truth.list("streams") {
        assert_eq!(panes(case), real_panes(case), "{case}");
    }
    let what = "streams: Apache Flink 2.3 sends the same counts and corrections at the same \
                watermarks, for tumbling, sliding and session windows";
    runs::agrees(what, truth.list("streams").len());
}

#[test]
fn windows_have_the_panes_of_beam() {
    let truth = runs::truth("beam");
    let by_window = |mut panes: Vec<Vec<Ms>>| {
        panes.iter_mut().for_each(|pane| pane.truncate(3));
        panes.sort_by_key(|pane| pane[0]);
        panes
    };
    for case in truth.list("streams") {
        assert_eq!(by_window(panes(case)), by_window(real_panes(case)), "{case}");
    }
    let what = "streams: Apache Beam 2.78 gives each window the same panes; without watermarks \
                exactly on an edge, and without sessions that touch or are late";
    runs::agrees(what, truth.list("streams").len());
}

#[test]
fn partitions_combine_as_in_flink() {
    let truth = runs::truth("flink");
    for case in truth.list("partitioned") {
        let mut watermarks = Watermarks::new(case.usize("partitions"), case.i64("lag"));
        for (index, step) in case.list("steps").iter().enumerate() {
            // A step is `[partition, event time]`, where -1 means that the partition goes idle.
            match step.i64(1) {
                -1 => watermarks.mark_idle(step.usize(0)),
                time => watermarks.observe(step.usize(0), time),
            }
            let real = case.list("watermarks")[index].as_i64().unwrap_or(Ms::MIN);
            assert_eq!(as_in_flink(watermarks.combined), real, "step {index} of {case}");
        }
    }

    let what = "scripts: Apache Flink 2.3 makes the same watermark of active and idle partitions; \
                the idle timer is not compared";
    runs::agrees(what, truth.list("partitioned").len());
}

#[test]
fn keys_go_to_the_workers_of_flink() {
    let truth = runs::truth("flink");
    for case in truth.list("keys") {
        assert_eq!(
            worker_of(case.text("key"), case.usize("workers")),
            case.usize("worker"),
            "{case}"
        );
    }
    runs::agrees("keys: Apache Flink 2.3 chooses the same worker", truth.list("keys").len());
}
