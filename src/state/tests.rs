//! Gives commands to a `PageState` as a user would, without a browser.

use super::*;
use crate::state::editor;
use crate::state::explore::asking;
use crate::state::explore::comparing;
use crate::state::explore::demonstration;
use crate::state::steps::figure::Left;
use crate::state::steps::{navigation, order, walkthrough};
use explainer::PlainOpening;
use explainer::player::HistoryDirection::{Back, Forward};
use sim::SECOND;
use std::cell::Cell;
use std::task::{Context, Poll, Waker};

const FRAME_MS: f64 = 50.0;

/// Its clock stands still.
fn environment(host: Host) -> Environment {
    Environment {
        host,
        frame: Default::default(),
        now_ms: || 0.0,
        is_hidden: || false,
        prefers_reduced_motion: || false,
    }
}

/// Brings a figure of an article to life, as the page does.
pub(crate) fn open_figure(place: Place, left: &Left) -> PageState {
    let step = place.get().unwrap();
    let entry = crate::explainers::find(step.topic).unwrap();
    let run = (entry.begin)(&left.link(step)).finish_plain();
    let opened = OpenedLink::of_step(entry, place, run);
    let mut state = PageState::new(opened, environment(Host::Article));
    left.resume(&mut state);
    let events = walkthrough::record(&state, step);
    walkthrough::rest_at_events(&mut state, &events);
    state
}

/// Opens a link as the page does.
pub(crate) fn open(fragment: &str) -> PageState {
    let (mut link, _) = teaching::formats::links::read(fragment, crate::explainers::corrections);
    let entry = crate::explainers::find(&link.slug).unwrap();
    let environment = environment(Host::Window);
    let mut complaints = Vec::new();
    let asked = Some(take_question(entry, &mut link, &mut complaints, &environment));
    // This `compute` never waits, so the future is ready at its first poll.
    let compute = async |opening: Box<dyn PlainOpening>| Some(opening.finish_plain());
    let mut opening = Box::pin(open_link(
        Topic::WithExtras(entry),
        None,
        &link,
        complaints,
        &environment,
        compute,
    ));
    let Poll::Ready(opened) = opening.as_mut().poll(&mut Context::from_waker(Waker::noop())) else {
        panic!()
    };
    let mut state = PageState::new(OpenedLink { asked, ..opened.unwrap() }, environment.clone());
    // Discard the changes of the opening.
    state.command(|_| ());
    state
}

/// Plays frames for this long, or until playback stops.
pub(crate) fn play_for(state: &mut PageState, ms: f64) {
    let end_ms = state.playback.last_frame_ms + ms;
    while state.playback.is_playing() && state.playback.last_frame_ms < end_ms {
        state.advance(state.playback.last_frame_ms + FRAME_MS, None);
    }
}

fn choose(state: &mut PageState, key: &str, value: i64) {
    demonstration::choose_setting(state, state.setting_index(key).unwrap(), value);
}

fn setting(state: &PageState, side: Side, key: &str) -> i64 {
    state.runs.get(side).unwrap().setting_value(state.setting_index(key).unwrap())
}

fn actions(state: &PageState) -> Vec<String> {
    state.link().actions.into_iter().map(|(_, action)| action).collect()
}

#[test]
fn only_a_link_that_the_app_has_written_is_told_of_corrections() {
    assert_eq!(open("#/kafka?consumers=5").messages.earlier_model, None);
    assert!(open("#/kafka?v=1&consumers=5").messages.earlier_model.is_some());
}

#[test]
fn a_handwritten_link_opens_with_the_numbers_of_today() {
    for (slug, query, today) in
        [("latency", "show=path", "numbers=today"), ("capacity", "preset=shop", "prices=aws")]
    {
        let shared = |fragment: String| link::write(&open(&fragment).shared_link());
        assert!(shared(format!("#/{slug}?{query}")).contains(today));
        assert!(!shared(format!("#/{slug}?v=1&{query}")).contains(today));
    }
}

#[test]
fn a_seek_changes_the_moment_and_a_setting_also_the_input() {
    let mut state = open("#/hash-ring?servers=5&do=2s:add");
    let ((), changes) = state.command(|state| state.seek(SECOND));
    assert!(
        changes.has(Changed::Time) && changes.has(Changed::Picture) && !changes.has(Changed::Input)
    );
    let ((), changes) = state.command(|state| choose(state, "servers", 4));
    assert!(changes.has(Changed::Input) && changes.has(Changed::Link));
    let ((), changes) = state.command(|_| ());
    assert!(changes.is_empty());
}

#[test]
fn most_frames_notify_nobody() {
    let mut state = open("#/kafka");
    let mut notifying_frames = 0;
    for frame in 1..=60 {
        let (_, changes) = state.command(|state| state.advance(f64::from(frame) * 16.0, None));
        if !changes.is_empty() {
            notifying_frames += 1;
        }
    }
    assert!((1..=12).contains(&notifying_frames));
}

#[test]
fn an_action_plays_until_the_run_settles() {
    let mut state = open("#/hash-ring?servers=5");
    state.act("add");
    assert!(state.playback.is_playing());
    play_for(&mut state, 60_000.0);
    assert!(!state.playback.is_playing() && state.runs.now() > 0);
    assert_eq!(state.runs.now(), state.run().settled_at());
}

#[test]
fn a_refusal_is_no_edit_and_lasts_until_the_next_one() {
    let mut state = open("#/hash-ring?servers=5");
    state.act("crash(99)");
    assert_eq!((state.messages.all().len(), state.can_revert(Back)), (1, false));
    state.act("crash(1)");
    assert_eq!((state.messages.all().len(), state.can_revert(Back)), (0, true));
}

#[test]
fn undo_and_redo_cover_actions_and_whole_drags() {
    let mut state = open("#/hash-ring?servers=5");
    state.act("crash(1)");
    (6..=9).for_each(|servers| choose(&mut state, "servers", servers));
    // The number of servers and of actions after each step.
    let mut after = |direction| {
        state.revert(direction);
        (setting(&state, Side::First, "servers"), actions(&state).len())
    };
    assert_eq!(
        [Back, Back, Back, Forward, Forward].map(&mut after),
        [(5, 1), (5, 0), (5, 0), (5, 1), (9, 1)]
    );
}

#[test]
fn another_sample_reaches_both_runs_of_a_comparison() {
    let mut state = open("#/hash-ring?servers=5&vs.servers=6");
    state.set_side(Side::Second);
    state.take_another_sample();
    state.take_another_sample();
    assert_eq!(Side::BOTH.map(|side| setting(&state, side, "sample")), [2, 2]);
}

#[test]
fn a_setting_for_the_second_run_leaves_the_first_alone() {
    let mut state = open("#/hash-ring?servers=5&vs.servers=6");
    state.set_side(Side::Second);
    choose(&mut state, "servers", 8);
    assert_eq!(Side::BOTH.map(|side| setting(&state, side, "servers")), [5, 8]);
    state.revert(Back);
    assert_eq!(Side::BOTH.map(|side| setting(&state, side, "servers")), [5, 6]);
}

#[test]
fn the_caption_follows_each_typed_line() {
    let mut state = open("#/capacity");
    let captions = ["rate = 50 GB/day", "rate = 50 GB/day\nstored = rate * 30 days"].map(|text| {
        editor::type_text(&mut state, text);
        let (_, changes) = state.command(PageState::follow_text);
        assert!(changes.has(Changed::Results));
        state.captions()
    });
    assert_ne!(captions[0], captions[1]);
}

fn text_after(state: &mut PageState, direction: explainer::player::HistoryDirection) -> String {
    state.revert(direction);
    state.edited_run().annotated_text().text
}

#[test]
fn a_pause_in_typing_and_each_button_begin_a_step() {
    for (fragment, side) in [
        ("#/capacity", Side::First),
        ("#/capacity?lesson=load.1", Side::First),
        ("#/capacity?vs.preset=comments", Side::Second),
    ] {
        let mut state = open(fragment);
        state.set_side(side);
        let first = state.edited_run().annotated_text().text;
        editor::type_text(&mut state, "a = 1");
        editor::type_text(&mut state, "a = 12");
        state.environment.now_ms = || 1_000.0;
        editor::type_text(&mut state, "a = 123");
        editor::set_text(&mut state, "b = 1");
        editor::set_text(&mut state, "b = 2");
        let texts =
            [Back, Back, Back, Back, Forward].map(|direction| text_after(&mut state, direction));
        assert_eq!(texts, ["b = 1", "a = 123", "a = 12", &first, "a = 12"], "{fragment}");
    }
}

#[test]
fn edits_in_a_lesson_leave_the_users_history_alone() {
    let mut state = open("#/capacity");
    editor::set_text(&mut state, "a = 1");
    editor::set_text(&mut state, "a = 2");
    state.enter(Place::start_of(order::lesson_here(&state).unwrap()));
    assert!(!state.can_revert(Back));
    editor::set_text(&mut state, "b = 1");
    navigation::leave_lesson(&mut state);
    assert_eq!(text_after(&mut state, Back), "a = 1");
}

#[test]
fn a_heavy_change_is_computed_in_slices_and_plays_afterwards() {
    thread_local!(static CLOCK_MS: Cell<f64> = const { Cell::new(0.0) });
    let mut state = open("#/kafka?consumers=2");
    // Each look at the clock uses up a whole slice.
    state.environment.now_ms = || CLOCK_MS.replace(CLOCK_MS.get() + SLICE_MS);
    state.act("join");
    assert!(state.runs.is_busy() && !state.playback.is_playing());
    while state.runs.is_busy() {
        state.work();
    }
    assert!(state.playback.is_playing());
}

#[test]
fn a_lesson_has_its_own_run_and_gives_back_the_users() {
    let mut state = open("#/hash-ring?servers=7&do=1s:add");
    let own = state.link();
    let place = Place::start_of(order::lesson_here(&state).unwrap());
    let ((), changes) = state.command(|state| state.enter(place));
    assert_eq!(changes.left.unwrap().fragment, link::write(&own));
    state.answer(Answer::default());
    state.attempt_setting("servers", "9");
    assert_eq!(setting(&state, Side::First, "servers"), 9);
    state.restart_step(None);
    assert_ne!(setting(&state, Side::First, "servers"), 9);
    navigation::leave_lesson(&mut state);
    assert_eq!(state.link(), own);
}

#[test]
fn a_drag_is_compared_with_its_beginning() {
    let mut state = open("#/quorum?n=5&w=3");
    [4, 1, 2].into_iter().for_each(|w| choose(&mut state, "w", w));
    comparing::toggle_side_by_side(&mut state);
    assert_eq!(Side::BOTH.map(|side| setting(&state, side, "w")), [3, 2]);
    comparing::toggle_side_by_side(&mut state);
    assert_eq!(setting(&state, Side::First, "w"), 2);
}

#[test]
fn undo_and_start_over_bring_back_the_question_at_rest() {
    let mut state = open("#/hash-ring");
    let first = state.link();
    state.act("crash(1)");
    play_for(&mut state, 1_000.0);
    state.revert(Back);
    assert_eq!(state.link(), first);
    choose(&mut state, "servers", 7);
    comparing::toggle_compare(&mut state);
    let own = state.link();
    asking::ask(&mut state, &questions::of(&hash_ring::ENTRY)[0]);
    assert_eq!(state.link(), first);
    state.revert(Back);
    assert_eq!(state.link(), own);
}

#[test]
fn playback_hurries_to_the_result_of_an_action_but_not_through_a_link() {
    let mut state = open("#/kafka?consumers=2&session=45&span=120&t=10");
    state.act("crash(1)");
    let mut shared = open(&link::write(&state.link()));
    shared.play();
    play_for(&mut state, 7_000.0);
    play_for(&mut shared, 7_000.0);
    assert!(
        state.runs.now() > 50 * SECOND && shared.runs.now() < 30 * SECOND,
        "{}",
        state.runs.now()
    );
}

#[test]
fn a_shared_link_keeps_the_chosen_layers() {
    let mut state = open("#/hash-ring");
    let all = state.run().parts();
    state.set_parts(state.parts().toggled(all, all.iter().find(|part| part.has_button()).unwrap()));
    let shared = open(&link::write(&state.shared_link()));
    assert!(shared.parts() == state.parts() && shared.messages.all().is_empty());
    assert_eq!(open("#/hash-ring?picture.layers=banana").messages.all().len(), 1);
}

#[test]
fn a_calculators_new_example_has_none_of_the_old_ones_edits() {
    for (fragment, example) in [("#/latency", "request"), ("#/capacity", "preset")] {
        let mut state = open(fragment);
        state.act(&state.run().action_buttons()[0].act);
        let other = if setting(&state, Side::First, example) == 0 { 1 } else { 0 };
        choose(&mut state, example, other);
        assert_eq!(actions(&state).len(), 0, "{fragment}");
        state.revert(Back);
        assert_eq!(actions(&state).len(), 1, "{fragment}");
    }
}

#[test]
fn a_click_in_the_picture_only_offers_the_diagram() {
    let mut state = open("#/quorum");
    let node = state.run().parse_subject("node-2");
    state.select(node);
    assert!(state.run().followed().is_some() && !state.has_diagram());
    state.follow(node);
    assert!(state.has_diagram());
}

#[test]
fn a_setting_tells_when_an_action_has_changed_it() {
    let mut state = open("#/hash-ring?servers=5");
    let index = state.setting_index("servers").unwrap();
    choose(&mut state, "servers", 4);
    assert_eq!(state.remark_on_setting(index), None);
    state.act("add");
    assert_eq!(state.remark_on_setting(index).as_deref(), Some("now 5"));
}

#[test]
fn moving_a_setting_removes_the_action_that_replaced_it() {
    let mut state = open("#/cache?do=1ms:resize(3);2ms:flush");
    choose(&mut state, "capacity", 7);
    assert_eq!(actions(&state), ["flush"]);
    state.revert(Back);
    assert_eq!(actions(&state), ["resize(3)", "flush"]);
}
