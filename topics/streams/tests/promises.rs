//! Checks claims of the lessons in runs that the lessons themselves do not show.
//!
//! A run is given as a link: its settings, the user's actions (`do=22s:crash(1)`), and the second
//! at which it is inspected (`t=90`). The workers' log has 40 views in all.

use super::runs;
use explainer::{Drawn, View};
use streams::model::dataflow::{Dataflow, LOG_LENGTH, Saves, Sink};
use streams::settings::Setting;

#[test]
fn aligned_checkpoints_survive_crashes_at_any_moment() {
    for second in 1..40 {
        for sink in ["overwrite", "transaction"] {
            let workers = 1 + second % 4;
            let again = second + 4 + second % 7;
            let link = format!(
                "streams?show=workers&workers={workers}&sink={sink}&seed={second}&do={second}s:\
                 crash(1);{again}s:crash(1)&t=200"
            );
            assert_eq!(
                [runs::value_of(&link, "counted"), runs::value_of(&link, "stored")],
                [40.0; 2],
                "{link}"
            );
        }
    }
}

#[test]
fn without_alignment_a_crash_counts_views_twice() {
    assert!(
        runs::value_of("streams?show=workers&saves=no-waiting&do=22s:crash(1)&t=90", "counted")
            > 40.0
    );
}

#[test]
fn a_session_that_closes_early_differs_from_the_batch_without_a_drop() {
    let link = |lag: u32| format!("streams?views=visits&window=session&lag={lag}&t=48");
    assert_eq!((runs::value_of(&link(4), "dropped"), runs::broken(&link(4))), (0.0, vec!["batch"]));
    assert!(runs::broken(&link(6)).is_empty());
}

#[test]
fn a_replay_repairs_nothing_that_is_deleted_before_it_gets_there() {
    let error = |kept: u32| {
        runs::value_of(
            &format!("streams?show=storage&retention={kept}&do=10s:bug;20s:fix;36s:replay&t=60"),
            "error",
        )
    };
    assert!(error(17) > 0.0);
    assert_eq!(error(20), 0.0);
}

#[test]
fn views_and_the_watermark_can_be_dragged() {
    let player = runs::run("streams?t=43");
    let view = View::sized(760.0, 460.0);

    // Try the same drag, to the left and down, from every tenth pixel.
    let points = (0..76).flat_map(|x| (0..46).map(move |y| (x as f32 * 10.0, y as f32 * 10.0)));
    let drawn: Vec<_> = points
        .filter_map(|(x, y)| player.stroke(&view, (x, y), (x - 150.0, y + 47.0)).ok())
        .collect();

    // One drag shortens the delay of the late view 6 to 7 s, and another raises the lag to 9 s.
    assert!(drawn.contains(&Drawn::Act("delay(6,7)".into())));
    assert!(drawn.contains(&Drawn::Set(vec![Setting::Lag.to(9)])));
    assert_eq!(runs::value_of("streams?do=43s:delay(6,7)&t=43", "dropped"), 0.0);
}

#[test]
fn each_counted_view_is_either_in_the_database_or_in_a_transaction() {
    let logs =
        [0, 1].map(|first| (first..).take(LOG_LENGTH as usize).map(|view| view % 4).collect());
    for saves in [Saves::Aligned, Saves::NoWaiting, Saves::Positions, Saves::Nothing] {
        let mut flow = Dataflow::new(logs.clone(), 2, saves, 40, Sink::Transaction);
        while !flow.is_done {
            flow.take_step();
            let written =
                std::array::from_fn(|video| flow.database[video] + flow.uncommitted(video));
            assert_eq!(flow.counts, written, "step {}", flow.step);
        }
    }
}

/// A delay computes the whole run again.
#[test]
fn a_partition_stays_silent_when_a_view_is_delayed() {
    let mut run = runs::run("streams?partitions=2&do=1s:silence;2s:delay(1,11)&t=3");
    assert_eq!(run.act("resume"), Ok(()));
}
