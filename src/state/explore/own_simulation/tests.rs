use super::*;
use crate::state::editor;
use crate::state::explore::asking::tests::{first_plan, name, set};
use crate::state::tests::open as open_link;
use explainer::player::HistoryDirection::Back;

const MOVED: &str = "#/hash-ring?explore=moved";

fn value(state: &PageState, key: &str) -> i64 {
    state.run().setting_value(state.setting_index(key).unwrap())
}

fn ask(state: &mut PageState, name: &str) {
    let all = questions::of(state.topic.entry().unwrap());
    asking::ask(state, all.iter().find(|question| question.name == name).unwrap());
}

#[test]
fn any_other_change_leaves_the_question_and_one_press_leads_back() {
    let changes: [fn(&mut PageState); 3] = [
        |state| set(state, "placement", "mod-n"),
        |state| state.act("crash(1)"),
        |state| state.set_seed(99),
    ];
    for (index, change) in changes.into_iter().enumerate() {
        let mut state = open_link(MOVED);
        set(&mut state, "servers", "7");
        assert_eq!(name(&state), Some("moved"));
        let before = state.address();

        change(&mut state);
        assert_eq!(name(&state), None, "change {index}");
        assert!(!link::write(&state.address()).contains("explore="), "change {index}");
        assert_eq!(value(&state, "keys"), 1_000, "change {index}");
        back_to_question(&mut state);
        assert_eq!(state.address(), before, "change {index}");
    }
}

#[test]
fn a_value_beyond_a_control_leads_back_to_the_questions_own_also_after_a_reload() {
    let mut state = open_link(MOVED);
    let opening = state.address();
    set(&mut state, "servers", "40");
    for mut state in [open_link(&state.history_entry().fragment), state] {
        assert_eq!(name(&state), None);
        back_to_question(&mut state);
        assert_eq!(state.address(), opening);
    }
}

#[test]
fn undo_returns_to_the_question() {
    let mut state = open_link(MOVED);
    set(&mut state, "placement", "mod-n");
    state.revert(Back);
    assert_eq!(name(&state), Some("moved"));
}

#[test]
fn the_users_simulation_waits_while_they_look_at_questions() {
    let mut state = open_link(MOVED);
    set(&mut state, "keys", "77");
    ask(&mut state, "balance");
    ask(&mut state, "replicas");
    open(&mut state);
    assert_eq!((name(&state), value(&state, "keys")), (None, 77));

    ask(&mut state, "replicas");
    let of_question = state.link();
    open_with_this_run(&mut state);
    assert_eq!((name(&state), state.link()), (None, of_question));
}

#[test]
fn a_stored_link_with_other_settings_keeps_its_run_and_its_chart_under_computed_labels() {
    let stored = "names=shop&servers=4&placement=mod-n&keys=1000&do=3s:add&t=9&explore=moved";
    let mut state = open_link(&format!("#/hash-ring?{stored}"));
    assert_eq!((name(&state), state.link().actions.len()), (None, 1));
    assert!(link::write(&state.address()).contains("explore=moved"));

    let plan = first_plan(&state);
    let chart = plan.compute(state.topic.entry().unwrap());
    let dot = plan.dot(state.extras().unwrap()).unwrap();
    assert_eq!(chart.heading(), "Results by **Servers at the start**");
    let readouts = state.extras().unwrap().readouts();
    let moved = readouts.iter().find(|readout| readout.key == "moved-keys").unwrap();
    assert_eq!(chart.series[0].mean(dot), moved.value);

    back_to_question(&mut state);
    assert!(name(&state) == Some("moved") && first_plan(&state).is_covered);
}

#[test]
fn a_calculators_question_covers_only_the_numbers_of_its_controls() {
    for (users, is_covered) in [("50M", true), ("40 billion", false)] {
        let mut state = open_link("#/capacity?explore=size");
        let scale = first_plan(&state).scale;
        asking::type_value(&mut state, &scale, users);
        assert_eq!(first_plan(&state).is_covered, is_covered, "{users}");
    }
    let mut state = open_link("#/capacity?explore=kafka");
    let with_another_line = state.run().annotated_text().text + "\nx = 5 GB";
    editor::type_text(&mut state, &with_another_line);
    state.follow_text();
    assert_eq!(name(&state), None);
}

#[test]
fn the_readers_sheet_stays_from_one_question_to_the_next() {
    let mut state = open_link("#/capacity?explore=size");
    let scale = first_plan(&state).scale;
    asking::type_value(&mut state, &scale, "50M");
    for question in ["order", "kafka", "size"] {
        ask(&mut state, question);
        let has_users = state.run().annotated_text().text.contains("50 M users");
        assert_eq!((name(&state), has_users), (Some(question), question != "kafka"));
    }
}

#[test]
fn the_chart_over_time_has_the_runs_numbers_and_leaves_out_its_idle_end() {
    let state = open_link("#/hash-ring?servers=4&lookups=600&do=1s:add");
    let run = state.extras().unwrap();
    let mut chart = questions::OverTime::begin(run).unwrap();
    chart.work(&|| false);
    let moved = &run.final_results()[0];
    assert!(chart.describe(moved).ends_with(&format!("at last {}.", moved.text)));

    let mut layer = draw::scene::Layer::default();
    chart.draw(&mut layer, moved, 0, (0.0, 0.0, 360.0, 120.0));
    let ticks = format!("{:?}", layer.items.iter().map(|item| &item.shape).collect::<Vec<_>>());
    assert!(run.settled_at() >= 600 * sim::SECOND && !ticks.contains("min"), "{ticks}");
}

fn text_of(state: &PageState) -> String {
    state.run().annotated_text().text
}

#[test]
fn a_template_and_its_prices_stay_and_wait_behind_a_question_about_another_sheet() {
    let mut state = open_link("#/capacity?explore=size");
    set(&mut state, "preset", "messenger");
    let messenger = text_of(&state);
    for question in ["bottleneck", "storage", "order"] {
        ask(&mut state, question);
        assert_eq!((name(&state), text_of(&state)), (Some(question), messenger.clone()));
    }
    ask(&mut state, "kafka");
    open(&mut state);
    assert_eq!((name(&state), text_of(&state)), (None, messenger));
}

#[test]
fn a_sheet_that_the_reader_has_only_looked_at_is_not_theirs() {
    let mut state = open_link("#/capacity?explore=kafka");
    open(&mut state);
    for question in ["size", "bottleneck", "storage", "order"] {
        ask(&mut state, question);
        assert!(first_plan(&state).is_covered, "{question}");
    }
}

#[test]
fn a_typed_request_stays_in_the_notepad() {
    let mut state = open_link("#/latency?explore=request");
    editor::type_text(&mut state, "db: 5 ms");
    state.follow_text();
    assert_eq!(name(&state), Some("request"));
    for question in ["numbers", "cache", "request"] {
        ask(&mut state, question);
        let is_typed = text_of(&state) == "db: 5 ms";
        assert_eq!((name(&state), is_typed), (Some(question), question != "cache"));
    }
}

#[test]
fn a_control_stays_in_its_question_after_a_button_has_rewritten_the_sheet() {
    let mut state = open_link("#/latency?explore=parallel");
    state.act("parallel(3)");
    let scale = first_plan(&state).scale;
    asking::type_value(&mut state, &scale, "300");
    assert!(text_of(&state).contains("all of 300"));
    assert_eq!(name(&state), Some("parallel"));
}
