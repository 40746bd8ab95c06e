//! The laws, and this topic's own tests.
#![cfg(test)]

mod published;
mod recorded;

use explainer::{Drag, Drawn, SettingsSchema, Simulation, Strokes, View};
use testkit::facts::RunFacts;
use video::REGISTRATION;
use video::picture::drags::{Drags, preview};
use video::picture::plan::ESTIMATE;
use video::settings::{Setting, Settings};
use video::world::{RIDE, World};

testkit::suite!(walk_steps: 120, must_hold: must_hold, features: [agreement, imports, pastes, recordings, summary]);

/// Whether the model promises a check for a run. The random walk fails if such a check is ever
/// violated.
fn must_hold(facts: &RunFacts, check: &str) -> bool {
    let has_enough_bandwidth =
        !facts.own && !facts.did(&["draw"]) && !facts.is("network", &["dead"]);
    check == "smooth"
        && has_enough_bandwidth
        && facts.is("rule", &["lowest"])
        && facts.is("show", &["film"])
}

#[test]
fn the_estimate_is_up_to_date() {
    let results = ESTIMATE.compute().unwrap();
    testkit::files::assert_approved(
        &video::REGISTRATION,
        "src/estimate.results",
        &results,
        "estimate",
    );
}

#[test]
fn a_slow_network_stalls_for_what_each_download_takes_too_long() {
    // A segment of 4 s has 24 megabits and takes 6 s. Twenty arrive, with a stall before all but
    // the first.
    let link = "video?rule=best&network=steady&bandwidth=4";
    assert_eq!(runs::value_of(link, "start"), 6.0);
    assert_eq!(runs::value_of(link, "stalled"), 19.0 * 2.0);
}

#[test]
fn a_stall_adds_to_the_live_delay_until_the_player_catches_up() {
    let link = "video?show=live&rule=best&network=dead&tunnel=14";
    let usual = 3.0 * 4.0 + 1.0 + 2.0;
    let stalled = runs::value_of(link, "stalled");
    assert!(stalled > 0.0);
    assert_eq!(runs::value_of(link, "delay"), usual + stalled);
    assert_eq!(runs::value_of(&format!("{link}&catch-up=on"), "delay"), usual);
}

#[test]
fn a_drawn_tunnel_is_the_built_in_one_whenever_it_is_drawn() {
    for second in [0, 55, 130] {
        let drawn = format!("video?buffer=8&network=steady&do={second}s:draw(40,80,1000,1000)");
        for key in ["stalled", "mean", "switches"] {
            assert_eq!(runs::value_of(&drawn, key), runs::value_of("video?buffer=8", key));
        }
    }
}

#[test]
fn the_line_and_the_rim_can_be_dragged() {
    let mut world = World::new(&Settings::new(), 1, &Default::default());
    world.advance(RIDE);
    let view = View::sized(800.0, 560.0);
    let drag = Drag { from: (60.0, 480.0), to: (900.0, 900.0) };
    assert!(matches!(Drags.stroke(&world, RIDE, &view, drag.from, drag.to), Ok(Drawn::Act(_))));
    let dragged = preview(&world, &View { drag: Some(drag), ..view.clone() }).unwrap();
    assert!(dragged.playback.stalled() > world.playback.stalled());
    let lowered = (0..560)
        .find_map(|y| Drags.stroke(&world, RIDE, &view, (490.0, y as f32), (490.0, 560.0)).ok());
    assert_eq!(lowered, Some(Drawn::Set(vec![Setting::Buffer.to(8)])));
}

#[test]
fn the_line_follows_a_pull_down_and_sideways() {
    let world = World::new(&Settings::new(), 1, &Default::default());
    let seconds_without_signal = |to| {
        let view =
            View { drag: Some(Drag { from: (100.0, 320.0), to }), ..View::sized(800.0, 560.0) };
        preview(&world, &view).unwrap().line.iter().filter(|kbps| **kbps == 0).count()
    };
    assert_eq!(seconds_without_signal((100.0, 560.0)), 20);
    assert!(seconds_without_signal((300.0, 560.0)) > 50);
}

#[test]
fn a_small_buffer_does_not_trap_the_choice_by_buffer_in_the_lowest_quality() {
    assert!(runs::value_of("video?rule=buffer&buffer=8&network=steady&bandwidth=4", "mean") > 3.0);
}

#[test]
fn buttons_start_now_and_offer_only_another_signal() {
    let (player, _) = testkit::steps::open(&video::REGISTRATION, "bandwidth=8&t=43");
    let actions: Vec<_> = player.action_buttons().into_iter().map(|button| button.act).collect();
    assert_eq!(actions, ["draw(43,63,0,0)", "draw(43,63,8000,8000)"]);
}
