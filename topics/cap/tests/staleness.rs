//! Reads with a bound on staleness.

use super::runs::value_of;
use cap::World;
use cap::settings::{Action, Settings};
use explainer::{Actions, SettingsSchema};

#[test]
fn a_follower_answers_alone_exactly_up_to_the_bound() {
    // At the read, x=1 is 200 ms old, and x=2 is still on its way.
    for (bound, value, latency) in [(200, 1.0, 0.0), (199, 2.0, 140.0)] {
        let actions = format!("20ms:write(1,x);200ms:write(1,x);220ms:read-within(3,x,{bound})");
        let link = format!("cap?design=leader&spread=constant&do={actions}&t=1s");
        assert_eq!(
            (value_of(&link, "last-read"), value_of(&link, "last-latency")),
            (value, latency)
        );
    }
}

#[test]
fn a_follower_that_has_never_heard_from_the_leader_does_not_answer() {
    assert_eq!(
        value_of("cap?design=leader&do=0s:cut(3);10ms:read-within(3,x,900)&t=1s", "unanswered"),
        1.0
    );
}

#[test]
fn a_bound_without_a_leader_is_refused() {
    let result = World::build(&Settings::new(), 1).act(0, &Action::ReadWithin(3, "x".into(), 100));
    assert!(result.is_err_and(|why| why.contains("Single leader")));
}
