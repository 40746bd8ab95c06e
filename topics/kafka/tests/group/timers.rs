//! Tests of the coordinator's timers.

use kafka::group::Timer;
use kafka::group::timers::*;

#[test]
fn a_rescheduled_timer_fires_after_others_with_the_same_deadline() {
    let mut timers = Timers::default();
    let session = |id: &str| Timer::Heartbeat(id.into());
    timers.schedule(5, session("a"));
    timers.schedule(5, session("b"));
    timers.schedule(3, Timer::Join);
    timers.schedule_in_epoch(5, session("a"), 7);
    assert_eq!(timers.due(), Some(3));
    assert_eq!(timers.deadline(&session("a")), Some(5));

    timers.cancel(&Timer::Join);
    assert_eq!(timers.pop(4), None);
    assert_eq!(timers.pop(5), Some(Expired { at: 5, timer: session("b"), epoch: 0 }));
    assert_eq!(timers.pop(5), Some(Expired { at: 5, timer: session("a"), epoch: 7 }));
    assert_eq!(timers.pop(5), None);
    assert_eq!(timers.due(), None);
}

#[test]
fn the_next_deadline_follows_every_change() {
    let mut timers = Timers::default();
    timers.schedule(20, Timer::Join);
    timers.schedule(10, Timer::Sync);
    assert_eq!(timers.due(), Some(10));

    timers.schedule(30, Timer::Sync);
    assert_eq!(timers.due(), Some(20));
    timers.rebase(5);
    assert_eq!(timers.due(), Some(15));
    timers.cancel(&Timer::Join);
    assert_eq!(timers.due(), Some(25));
}
