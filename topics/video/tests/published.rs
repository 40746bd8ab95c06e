//! The choice by buffer against its paper: Huang and others, SIGCOMM 2014.

use super::runs;
use explainer::SettingsSchema;
use explainer::settings::Value;
use sim::{Micros, SECOND};
use video::model::by_buffer::{choose, marks};
use video::settings::{Rule, Settings, Show};
use video::world::playback::Playback;

/// The bitrates of Figure 4.
const LADDER: [u32; 8] =
    [235_000, 375_000, 560_000, 750_000, 1_050_000, 1_750_000, 2_350_000, 3_000_000];
const SEGMENT: Micros = 4 * SECOND;
const BUFFER: Micros = 240 * SECOND;

/// Plays a line with the paper's buffer, and room for the segment that is on its way. A broadcast
/// that is far behind stands for an endless film.
fn play(line: &[u32]) -> Playback {
    let buffer = Value::from_integer(((BUFFER + SEGMENT) / SECOND) as i64);
    let settings =
        Settings { show: Show::Live, rule: Rule::Buffer, behind: 1_000, buffer, ..Settings::new() };
    let mut playback = Playback::new(&settings, &LADDER);
    while playback.now < line.len() as Micros * SECOND {
        playback.tick(line);
    }
    playback
}

#[test]
fn the_marks_and_their_edges_are_those_of_section_4() {
    let marks = marks(&[100, 200, 300], BUFFER);
    assert_eq!(marks, [90, 153, 216].map(|seconds| seconds * SECOND));
    let choices =
        |seconds: u64| [0, 1, 2].map(|previous| choose(&marks, seconds * SECOND, previous));
    assert_eq!(
        [90, 152, 153, 154, 216].map(choices),
        [[0, 0, 0], [0, 1, 1], [0, 1, 2], [1, 1, 2], [2, 2, 2]]
    );
}

#[test]
fn the_drop_of_figure_4_causes_no_stall() {
    let playback = play(&[vec![5_000; 25], vec![350; 275]].concat());
    assert_eq!(playback.stalled(), 0);
    // Section 4.2 names the price: the first 90 seconds have the lowest quality.
    let first_better = playback.loaded.iter().position(|rung| *rung > 0).expect("a better segment");
    assert!(first_better as Micros * SEGMENT >= 90 * SECOND);
}

#[test]
fn the_two_results_of_section_3_hold() {
    const NETWORKS: usize = 40;
    const SECONDS: usize = 1_800;
    let lowest = LADDER[0] / 1_000 + 5;
    let best = LADDER[7] / 1_000 - 5;
    let mut chance = sim::random::stream(1, "networks");
    for _ in 0..NETWORKS {
        let mut line = vec![0; SECONDS];
        for spell in line.chunks_mut(1 + chance.below(400) as usize) {
            spell.fill(
                [lowest, best, lowest + chance.below(best - lowest)][chance.below(3) as usize],
            );
        }
        let playback = play(&line);
        assert_eq!(playback.stalled(), 0);
        let offered: u64 = line.iter().map(|kbps| u64::from(*kbps) * 1_000).sum();
        let used: u64 =
            playback.loaded.iter().map(|rung| playback.segment_bits(usize::from(*rung))).sum();
        assert!(used > offered * 98 / 100, "{used} of {offered} bits");
    }

    runs::agrees(
        "networks: the theory of choosing by buffer (Huang and others, 2014), by which a \
         bandwidth between the lowest and the best bitrate gives no stall and is fully used; with \
         four minutes of buffer, and no real player",
        NETWORKS,
    );
}
