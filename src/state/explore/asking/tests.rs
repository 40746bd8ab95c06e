use super::*;
use crate::state::tests::open;
use explainer::player::HistoryDirection::Back;
use questions::Plan;

const BALANCE: &str = "#/hash-ring?explore=balance";

pub fn name(state: &PageState) -> Option<&'static str> {
    state.question().map(|question| question.name)
}

pub fn set(state: &mut PageState, key: &str, text: &str) {
    let index = state.setting_index(key).unwrap();
    demonstration::choose_setting(state, index, state.run().schema()[index].read(text).unwrap());
}

/// The plan for the chart of the question's first setting.
pub fn first_plan(state: &PageState) -> Plan {
    let question = state.charted_question().unwrap();
    let setting = &question.settings[0];
    let scale = Scale::of(question, setting, state.extras().unwrap()).unwrap();
    Plan::new(question, setting, scale, state.extras().unwrap()).unwrap()
}

#[test]
fn every_question_survives_a_reload() {
    let all = crate::explainers::REGISTRY.iter().flat_map(|entry| questions::of(entry));
    for question in testkit::tier::sample(all) {
        let state = open(&format!("#/{}?explore={}", question.run.slug, question.name));
        assert_eq!(state.messages.all(), []);
        assert_eq!(state.messages.earlier_model, None);

        let reloaded = open(&link::write(&state.address()));
        assert_eq!(name(&reloaded), Some(question.name));
        assert_eq!(reloaded.messages.all(), []);
        let entry = state.topic.entry().unwrap();
        let (expected, _) = (entry.open)(&question.opened(question.run.clone(), entry.schema));
        assert_eq!(reloaded.extras().unwrap().digest(), expected.digest(), "{}", question.title);
        assert!(reloaded.parts() == question.parts_in(state.run()), "{}", question.title);
    }
}

#[test]
fn a_link_with_settings_is_the_users_simulation() {
    assert_eq!(name(&open("#/hash-ring?keys=50")), None);
}

#[test]
fn an_unknown_question_is_named_and_the_first_one_opens() {
    let state = open("#/hash-ring?explore=banana");
    assert_eq!((name(&state), &*state.messages.all()[0].part), (Some("moved"), "explore=banana"));
}

#[test]
fn typing_keeps_the_picture_and_back_returns_to_the_question() {
    for topic in ["#/capacity", "#/latency"] {
        let mut state = open(topic);
        let parts = state.parts();
        let before = state.history_entry();
        let text = state.run().annotated_text().text;
        // Only the first keystroke leaves an entry in the browser's history.
        let (_, changes) = state.command(|state| editor::type_text(state, &format!("{text} ")));
        assert_eq!(changes.left, Some(before));
        let (_, changes) = state.command(|state| editor::type_text(state, "a = 1"));
        assert_eq!(changes.left, None);
        state.follow_text();
        assert!(state.parts() == parts);
        let question = name(&state);
        let other = &questions::of(state.topic.entry().unwrap())[1];
        ask(&mut state, other);
        state.revert(Back);
        assert_eq!((name(&state), &*state.run().annotated_text().text), (question, "a = 1"));
    }
}

#[test]
fn a_button_moves_the_dot_or_removes_it_and_a_control_brings_it_back() {
    let dot = |state: &PageState| {
        let scale = first_plan(state).scale;
        scale.dot(state.extras().unwrap()).map(|position| scale.stops[position].value.clone())
    };
    let press = |state: &mut PageState, action| {
        state.act(action);
        state.pause_at(state.runs.now() + state.pace());
        state.finish_work();
    };
    let mut state = open("#/kafka?explore=consumers");
    assert_eq!(dot(&state).as_deref(), Some("2"));
    press(&mut state, "join");
    assert_eq!(dot(&state).as_deref(), Some("3"));

    let mut state = open("#/quorum?explore=quorums");
    let at_rest = state.link().actions;
    press(&mut state, "crash(1)");
    assert_eq!((name(&state), dot(&state)), (Some("quorums"), None));
    let scale = first_plan(&state).scale;
    choose_stop(&mut state, &scale, 4);
    state.finish_work();
    assert_eq!((dot(&state).as_deref(), state.link().actions), (Some("5"), at_rest));
}

#[test]
fn a_shared_link_opens_the_same_chart() {
    let mut state = open("#/kafka?explore=consumers");
    chart_by(&mut state, "partitions");
    assert_eq!(charted_key(&open(&link::write(&state.shared_link()))), "partitions");
}

#[test]
fn a_second_press_and_a_control_play_the_story_again() {
    let mut state = open("#/hash-ring?explore=replicas");
    let scale = first_plan(&state).scale;
    let uses: [&dyn Fn(&mut PageState); 3] =
        [&play_story, &play_story, &|state| choose_stop(state, &scale, 0)];
    for use_control in uses {
        use_control(&mut state);
        state.finish_work();
        assert_eq!(
            (state.runs.now(), state.playback.is_playing(), state.link().actions.len()),
            (0, true, 2)
        );
        assert_eq!(name(&state), Some("replicas"));
        state.pause_at(state.run().settled_at());
    }
}

#[test]
fn a_story_that_names_a_control_follows_it() {
    let mut state = open("#/hash-ring?explore=resize");
    let question = state.question().unwrap();
    let target = question.settings.iter().find(|setting| setting.key == "target").unwrap();
    let scale = Scale::of(question, target, state.extras().unwrap()).unwrap();
    play_story(&mut state);
    type_value(&mut state, &scale, "16");
    state.finish_work();
    assert_eq!((name(&state), &*state.link().actions[0].1), (Some("resize"), "resize(16)"));
}

#[test]
fn a_typed_number_has_the_unit_that_its_field_shows_and_nonsense_is_refused() {
    let mut state = open("#/cache?explore=loss");
    let question = state.question().unwrap();
    let memory = question.settings.iter().find(|setting| setting.key == "memory").unwrap();
    let scale = Scale::of(question, memory, state.extras().unwrap()).unwrap();
    let index = state.setting_index("memory").unwrap();
    type_value(&mut state, &scale, "5");
    assert_eq!((name(&state), state.run().setting_value(index)), (Some("loss"), 5_000));
    type_value(&mut state, &scale, "banana");
    assert_eq!(state.run().setting_value(index), 5_000);
    assert!(state.messages.all()[0].part.contains("banana"));
}

#[test]
fn only_another_setting_changes_a_charts_simulations() {
    let mut state = open(BALANCE);
    let before = first_plan(&state).trials();
    set(&mut state, "vnodes", "16");
    state.take_another_sample();
    assert_eq!(first_plan(&state).trials(), before);
    set(&mut state, "servers", "9");
    assert!(first_plan(&state).trials().iter().all(|trial| !before.contains(trial)));
}

#[test]
fn a_value_between_two_stops_gets_a_point_of_its_own() {
    let mut state = open(BALANCE);
    set(&mut state, "vnodes", "3");
    let scale = first_plan(&state).scale;
    assert_eq!(
        (scale.position(state.extras().unwrap()), scale.position_of("4")),
        (Some(2), Some(3))
    );
}

#[test]
fn a_replayed_story_is_at_its_end_until_the_main_button_is_pressed() {
    let answer = |state: &PageState| {
        let conclusion = state.question().unwrap().conclusion_for(state.extras().unwrap());
        (conclusion.unwrap(), state.runs.now() == state.runs.end(), state.playback.is_playing())
    };
    let mut state = open("#/kafka?explore=deploy-cost");
    let (conclusion, is_at_end, is_playing) = answer(&state);
    assert!(conclusion.contains("furthest behind") && is_at_end && !is_playing, "{conclusion}");

    play_story(&mut state);
    state.finish_work();
    assert_eq!(answer(&state), (conclusion, false, true));
    let replay_ms = (state.runs.end() - state.runs.now()) as f64 / state.rate();
    assert!((15_000.0..=20_000.0).contains(&replay_ms), "{replay_ms}");

    let question = state.question().unwrap();
    let consumers = Scale::of(question, &question.settings[1], state.extras().unwrap());
    choose_stop(&mut state, &consumers.unwrap(), 0);
    state.finish_work();
    let (conclusion, is_at_end, is_playing) = answer(&state);
    assert!(conclusion.contains("cannot keep up") && is_at_end && !is_playing, "{conclusion}");
}
