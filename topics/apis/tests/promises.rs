//! What each mechanism prevents, and what it does not. A run is given as a link: settings, actions
//! (`do=12s:send`), and the second `t` at which it is examined.

use super::runs;
use apis::cases::Demo;
use apis::import::NothingKept;
use apis::picture::Markers;
use apis::settings::{Setting, Settings};
use explainer::{Drawn, SettingsSchema, Simulation, Strokes, View};
use steps::World;

#[test]
fn each_check_has_a_run_that_breaks_it_and_a_cure() {
    for (check, run, cure) in [
        ("revocation", "stolen=3&revoked=6", "proof=session"),
        ("access", "lifetime=5", "refresh=on"),
        ("once", "show=retry&trouble=slow", "key=before"),
        ("once", "show=retry&method=patch", "key=after"),
        ("once", "show=retry", "method=delete"),
        ("kept", "show=etag", "if-match=on"),
        ("compatible", "show=versions", "change=version"),
        ("privilege", "show=keys&leak=on", "keys=narrow"),
        ("code", "show=oauth&leak=on", "pkce=on"),
        ("private", "show=encryption&rest=on", "transit=on"),
    ] {
        assert_eq!(runs::broken(&format!("apis?{run}&t=12")), [check], "{run}");
        assert_eq!(runs::broken(&format!("apis?{run}&{cure}&t=12")), [""; 0], "{run}&{cure}");
    }
}

#[test]
fn decoding_without_verifying_lets_a_forgery_in() {
    assert_eq!(runs::broken("apis?show=jwt&user=1&verify=off&t=6"), ["genuine"]);
    assert_eq!(runs::value_of("apis?show=jwt&user=1&t=6", "accepted"), 0.0);
}

#[test]
fn a_copy_works_until_it_expires_or_is_listed() {
    for lifetime in 1..=20u32 {
        for sync in [1, 4, 10] {
            let run = format!(
                "apis?proof=deny-list&stolen=3&revoked=6&lifetime={lifetime}&sync={sync}&t=10"
            );

            // The copy stops working at its expiry, or at the first fetch after the logout at
            // minute 6.
            let stopped = lifetime.min(6u32.next_multiple_of(sync));
            assert_eq!(runs::value_of(&run, "late"), f64::from(stopped.saturating_sub(6)), "{run}");
        }
        let run = format!("apis?rotation=overlap&refresh=on&lifetime={lifetime}&t=10");
        assert_eq!(runs::value_of(&run, "refused"), 0.0, "{run}");
    }
}

#[test]
fn a_refused_writer_loses_nothing_by_reading_again() {
    assert_eq!(runs::value_of("apis?show=etag&if-match=on&do=12s:send&t=15", "items"), 3.0);
}

#[test]
fn the_expiry_can_be_dragged() {
    let world = World::<Demo>::new(&Settings::new(), 0, &NothingKept);
    let drag = |from, x| Markers.stroke(&world, 0, &View::sized(760.0, 460.0), from, (x, 410.0));

    // At this size, the ring of minute 15 is at (571, 410), and minute 10 is at x = 414.
    assert_eq!(drag((571.0, 410.0), 414.0), Ok(Drawn::Set(vec![Setting::Lifetime.to(10)])));
    assert_eq!(drag((571.0, 410.0), -900.0), Ok(Drawn::Set(vec![Setting::Lifetime.to(1)])));
    assert_eq!(drag((571.0, 100.0), 414.0), Err(""));
}

#[test]
fn stealing_and_revoking_start_again_when_it_is_too_late() {
    // The thief calls from the logout at 9:01 until the expiry at 9:15.
    for run in
        ["do=11s:steal;11.5s:revoke", "stolen=3&do=11s:revoke", "stolen=3&revoked=6&do=6s:revoke"]
    {
        assert_eq!(runs::value_of(&format!("apis?{run}&t=30"), "late"), 14.0, "{run}");
    }
}

#[test]
fn the_note_names_what_stopped_the_thief() {
    let words =
        |proof| runs::texts(&format!("apis?proof={proof}&stolen=3&revoked=6&t=12")).join(" ");
    assert!(words("token").contains("Only this expiry"));
    assert!(words("deny-list").contains("The deny list stopped"));
}
