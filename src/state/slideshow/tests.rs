//! Presses the keys of a remote through real lessons.

use super::*;
use crate::state::tests::{open, play_for};

const LONG_ENOUGH_MS: f64 = 120_000.0;

fn present(fragment: &str) -> (Slideshow, PageState) {
    let mut state = open(fragment);
    state.lesson.is_presented = true;
    (Slideshow::begin(&mut state).unwrap(), state)
}

/// All that the room sees.
#[derive(Debug, PartialEq)]
struct Seen {
    lesson: &'static str,
    part: Part,
    beat: Beat,
    link: String,
    is_playing: bool,
}

fn seen(slideshow: &Slideshow, state: &PageState) -> Seen {
    let Position { place, part, beat } = slideshow.position;
    let link = link::write(&state.run().link());
    Seen { lesson: place.lesson.slug, part, beat, link, is_playing: state.playback.is_playing() }
}

#[test]
fn back_undoes_exactly_one_forward() {
    for watched_ms in [500.0, LONG_ENOUGH_MS] {
        let (mut slideshow, mut state) = present("#/hash-ring?lesson=clockwise.1");
        let mut way = Vec::new();
        while slideshow.position.place.lesson.slug != "limits" {
            play_for(&mut state, watched_ms);
            way.push(seen(&slideshow, &state));
            slideshow.forward(&mut state);
            assert_ne!(way.last(), Some(&seen(&slideshow, &state)));
        }
        assert!(way.iter().any(|seen| seen.beat == Beat::Solved));
        assert!(way.iter().any(|seen| seen.part == Part::Recap(0)));
        while let Some(before) = way.pop() {
            slideshow.back(&mut state);
            assert_eq!(seen(&slideshow, &state), before);
        }
    }
}

#[test]
fn the_remote_goes_through_an_algorithms_events_and_back() {
    let (mut slideshow, mut state) = present("#/rate-limiting?lesson=algorithm.1");
    let slide = slideshow.position.part;
    let mut way = Vec::new();
    while slideshow.position.part == slide {
        let event = slideshow.event_in_words(&state).unwrap();
        assert!(event.starts_with(&format!("Event {} of", way.len() + 1)), "{event}");
        way.push((event, state.extras().unwrap().digest()));
        slideshow.forward(&mut state);
    }
    assert!(way.len() > 3);
    while let Some(before) = way.pop() {
        slideshow.back(&mut state);
        assert_eq!(
            (slideshow.event_in_words(&state).unwrap(), state.extras().unwrap().digest()),
            before
        );
    }
}

#[test]
fn a_what_if_returns_to_the_event_that_it_has_left() {
    let (mut slideshow, mut state) = present("#/rate-limiting?lesson=algorithm.1");
    slideshow.forward(&mut state);
    let event = slideshow.event_in_words(&state);
    state.act("burst(1)");
    assert_eq!(slideshow.event_in_words(&state), None);
    slideshow.forward(&mut state);
    assert_eq!(slideshow.event_in_words(&state), event);
}

#[test]
fn a_cache_hit_takes_four_seconds_and_twice_that_when_slowed() {
    let (mut slideshow, mut state) = present("#/cache?lesson=shelf.2");
    slideshow.forward(&mut state);
    let has_answer = |state: &PageState| {
        state.extras().unwrap().readouts().iter().any(|readout| readout.key == "took")
    };
    play_for(&mut state, 3_900.0);
    assert!(!has_answer(&state));
    play_for(&mut state, 300.0);
    assert!(has_answer(&state) && !slideshow.is_revealed(&state));
    play_for(&mut state, LONG_ENOUGH_MS);
    assert!(slideshow.is_revealed(&state));
    state.playback.set_speed(state.playback.speed() - 1);
    slideshow.replay(&mut state);
    play_for(&mut state, 7_900.0);
    assert!(!has_answer(&state));
}

#[test]
fn a_what_if_joins_an_open_question_and_either_key_restores_the_slide() {
    for key in [Slideshow::forward, Slideshow::back] {
        let (mut slideshow, mut state) = present("#/quorum?lesson=majority.4");
        let asked = seen(&slideshow, &state);
        let script = state.run().link().actions;
        state.act("crash(1)");
        let changed = state.run().link().actions;
        assert!(
            changed.len() == script.len() + 1 && changed.last() == script.last(),
            "{changed:?}"
        );
        play_for(&mut state, LONG_ENOUGH_MS);
        assert!(slideshow.is_what_if(&state) && !slideshow.is_revealed(&state));
        key(&mut slideshow, &mut state);
        assert_eq!(seen(&slideshow, &state), asked);
    }
}

#[test]
fn replay_gives_no_answer_away() {
    let (mut slideshow, mut state) = present("#/cache?lesson=shelf.2");
    slideshow.replay(&mut state);
    slideshow.toggle_pause(&mut state);
    assert!(!state.playback.is_playing());
}

#[test]
fn a_number_opens_its_slide_and_a_wrong_one_changes_nothing() {
    let (mut slideshow, mut state) = present("#/hash-ring?lesson=clockwise.1");
    let deck = slideshow.position.deck(&state);
    for (part, number) in deck.iter().zip(1..) {
        slideshow.jump_to_number(&mut state, number).unwrap();
        assert_eq!((slideshow.position.part, slideshow.position.number(&state)), (*part, number));
    }
    let before = seen(&slideshow, &state);
    for wrong in [0, deck.len() + 1] {
        let message = slideshow.jump_to_number(&mut state, wrong).unwrap_err();
        assert!(message.ends_with(&deck.len().to_string()));
        assert_eq!(seen(&slideshow, &state), before);
    }
}

#[test]
fn a_what_if_can_promote_a_follower_and_cut_off_a_leader() {
    for (fragment, label) in [
        ("#/replication?failover=manual&do=10ms:crash(1)&t=50ms", "Promote B"),
        ("#/raft?t=1s", "Cut off the leader"),
    ] {
        let mut state = open(fragment);
        state.finish_work();
        let offers = crate::state::explore::action_buttons::current_buttons(state.run());
        let offer = offers
            .iter()
            .take(MOST_WHAT_IF_ACTIONS)
            .find(|offer| offer.button.label == label)
            .expect(label);
        state.act(&offer.button.act);
        assert!(
            state.run().link().actions.iter().any(|(_, action)| *action == offer.button.act),
            "{label}"
        );
    }
}
