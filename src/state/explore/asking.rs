//! The question that Explore asks about a run. Without one, the run is the user's own simulation.
//!
//! A question has a run, a few settings as its controls, often a chart with a *dot* at the current
//! value, and a *story*: actions that its main button plays. A link to an archived question
//! opens its successor.

use crate::state::editor;
use crate::state::edits::Edit;
use crate::state::explore::demonstration;
use crate::state::explore::story;
use crate::state::history::Series;
use crate::state::{Asked, Changed, Environment, PageState, Question, Side};
use explainer::revision::{names_run, stamped};
use explainer::{Entry, Parts};
use link::{Complaint, Link, QUESTION_KEY};
use questions::{Scale, Target};
use sim::Micros;
use teaching::lesson::archive;

/// Takes the question out of a link. A link without a run of its own gets the run of its question,
/// or of the first question.
pub fn take_question(
    entry: &Entry,
    link: &mut Link,
    complaints: &mut Vec<Complaint>,
    environment: &Environment,
) -> Option<Asked> {
    let value =
        link.parts.extract_if(.., |(key, _)| key == QUESTION_KEY).last().map(|(_, value)| value);
    // `consumers.partitions` is the question `consumers`, with its chart by `partitions`.
    let (name, key) =
        value.as_deref().map(|value| value.split_once('.').unwrap_or((value, ""))).unzip();
    let question = question_of_link(entry, name, link, complaints, environment)?;
    let charted = question.charted_settings().find(|setting| Some(setting.key) == key);
    Some(Asked { question, charted_key: charted.map_or("", |setting| setting.key) })
}

fn question_of_link(
    entry: &Entry,
    name: Option<&str>,
    link: &mut Link,
    complaints: &mut Vec<Complaint>,
    environment: &Environment,
) -> Option<&'static Question> {
    let all = questions::of(entry);
    let find = |name: &str| all.iter().find(|question| question.name == name);
    let named = name.and_then(find);
    let successor = name.and_then(|name| find(&archive::successor_of_question(entry, name)?));
    if let (Some(name), None) = (name, named.or(successor)) {
        let part = format!("{QUESTION_KEY}={}", link::shorten(name));
        complaints.push(Complaint::new(
            part,
            "this topic has no such question; press the title to choose one",
        ));
    }
    if link.lesson.is_some() {
        return None;
    }
    if names_run(link) || link.versus.is_some() || link.follow.is_some() {
        // The link's run may not fit a successor, so it then opens as the user's own simulation.
        return named;
    }
    let question = named.or(successor).or(all.first())?;
    let run = Link {
        // With a moment, even a run at the defaults opens as it is.
        at: question.run.at.or(Some(0)),
        play: link.play || (question.run.play && environment.allows_motion()),
        back: link.back.take(),
        ..question.run.clone()
    };
    *link = stamped(run, entry.meta.corrections.len());
    if let Some(layers) = &question.parts {
        link.parts.push((Parts::LINK_KEY.into(), layers.join(",")));
    }
    Some(question)
}

/// The key of the setting that the user wants the chart to vary. Empty for the first one.
pub fn charted_key(state: &PageState) -> &'static str {
    state.charted_key
}

pub fn chart_by(state: &mut PageState, key: &'static str) {
    if std::mem::replace(&mut state.charted_key, key) != key {
        state.changes.add(&[Changed::Results, Changed::Link]);
    }
}

/// Opens another question. Both Undo and the browser's Back button lead to the run before.
pub fn ask(state: &mut PageState, question: &'static Question) {
    state.leave_address();
    open_question_at_rest(state, question);
}

/// Leads back to the question as it opens. Any other run only loses its actions.
pub fn start_over(state: &mut PageState) {
    match state.question() {
        Some(question) => open_question_at_rest(state, question),
        None => state.remove_actions(),
    }
}

fn open_question_at_rest(state: &mut PageState, question: &'static Question) {
    state.pause();
    state.edit(Edit::Run, None, |state| {
        state.end_comparison();
        state.question = Some(question);
        state.charted_key = "";
        state.messages = Default::default();
        state.is_diagram_offered = false;
        state.chosen_settings.clear();
        state.calculator.has_typed = false;
        state.chosen_parts = question.parts_in(state.run());
        state.open_run(&question.run);
    });
    if state.has_moving_question() {
        state.play();
    }
}

/// Changes one of the question's settings. That also changes the run's past, so the story or
/// the user's latest action plays again. If actions have moved or removed the chart's dot, they
/// are removed first, so that the picture agrees with the controls.
fn choose_asked_setting(
    state: &mut PageState,
    question: &'static Question,
    index: usize,
    value: i64,
) {
    let Some(run) = state.extras() else { return };
    let actions_before = question.without_setup(&run.link().actions);
    let has_chart = question.charted_settings().next().is_some();
    // While a change is computed, the run has its new settings but still its old world, which
    // would look as if actions had changed them back.
    let has_left_dot = !state.runs.is_input_pending()
        && (!question.moved_settings(run).is_empty() || (has_chart && !question.keeps_dot(run)));
    // The actions of an author's figure are its point, whatever the chart assumes.
    let may_remove_actions = state.question().is_some() || state.remark_on_setting(index).is_some();
    if may_remove_actions && has_left_dot {
        start_at_rest_with(state, &question.at_rest_with_settings_of(run), index, value);
        story::note_overruled_actions(state, actions_before);
        return;
    }

    let replay_from = start_of_replay(state, question);
    demonstration::choose_setting(state, index, value);
    story::note_overruled_actions(state, actions_before);
    if let Some(moment) = replay_from
        && !state.has_text()
    {
        state.pause_at(moment);
        state.when_ready(PageState::follow_action);
    }
}

/// Opens a run without the user's actions, and gives one of its settings a new value.
fn start_at_rest_with(state: &mut PageState, link: &Link, index: usize, value: i64) {
    state.edit(Edit::Settings, Some(Series::Dragging(index)), |state| {
        state.open_run(link);
        state.note_chosen(index);
        state.set_setting(Side::First, index, value);
    });
}

/// The start of the story if it has been played, or else the moment of the user's latest
/// action.
fn start_of_replay(state: &PageState, question: &Question) -> Option<Micros> {
    let now = state.runs.now();
    let run = state.extras()?;
    let actions = run.link().actions;
    let is_users_past_action = |action: &&(Micros, String)| {
        let (at, _) = action;
        *at <= now && !question.run.actions.contains(action)
    };
    let latest = actions.iter().rfind(is_users_past_action).map(|(at, _)| *at);
    let Some(story) = question.story_for(run) else { return latest };
    let start = story.at.unwrap_or(0);
    // A story without actions of its own only plays the run.
    let has_only_played = story.actions == actions && now > start && !question.run.play;
    match question.delay_of_story(run) {
        Some(delay) => Some(start + delay),
        None if has_only_played => Some(start),
        None => latest,
    }
}

/// Moves one of the question's controls.
pub fn choose_stop(state: &mut PageState, scale: &Scale, position: usize) {
    let Some(stop) = scale.stops.get(position) else { return };
    let outcome = match scale.target {
        Target::Setting(index, spec) => {
            let value = spec.read(&stop.value).map_err(|(_, why)| why);
            value.map(|value| choose_asked_setting(state, scale.question, index, value))
        }
        Target::SheetNumber(nth) => editor::slide(state, nth, &stop.value),
    };
    if let Err(why) = outcome {
        state.messages.refuse(&scale.label, &why);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::editor;
    use crate::state::explore::demonstration;
    use crate::state::explore::story;
    use crate::state::tests::open;
    use explainer::player::HistoryDirection::Back;
    use questions::Plan;

    const BALANCE: &str = "#/hash-ring?explore=balance";

    fn name(state: &PageState) -> Option<&'static str> {
        state.question().map(|question| question.name)
    }

    fn set(state: &mut PageState, key: &str, text: &str) {
        let index = state.setting_index(key).unwrap();
        demonstration::choose_setting(
            state,
            index,
            state.run().schema()[index].read(text).unwrap(),
        );
    }

    /// The plan for the chart of the question's first setting.
    fn first_plan(state: &PageState) -> Plan {
        let question = state.question().unwrap();
        let setting = &question.settings[0];
        let scale = Scale::of(question, setting, state.extras().unwrap(), None).unwrap();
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
            let (expected, _) = (state.topic.entry().unwrap().open)(&question.run);
            assert_eq!(
                reloaded.extras().unwrap().digest(),
                expected.digest(),
                "{}",
                question.title
            );
            assert!(reloaded.parts() == question.parts_in(state.run()), "{}", question.title);
        }
    }

    #[test]
    fn a_link_with_settings_is_the_users_simulation_and_lists_them_first() {
        let state = open("#/hash-ring?keys=50");
        let keys: Vec<_> = demonstration::featured_settings(&state)
            .into_iter()
            .map(|index| state.run().schema()[index].key)
            .collect();
        assert_eq!((name(&state), keys), (None, vec!["keys", "servers", "vnodes"]));
    }

    #[test]
    fn an_unknown_question_is_named_and_the_first_one_opens() {
        let state = open("#/hash-ring?explore=banana");
        assert_eq!(
            (name(&state), &*state.messages.all()[0].part),
            (Some("moved"), "explore=banana")
        );
    }

    #[test]
    fn typing_keeps_the_question_and_its_picture_and_back_returns_to_it() {
        for topic in ["#/capacity", "#/latency"] {
            let mut state = open(topic);
            let question = name(&state);
            let parts = state.parts();
            let before = state.history_entry();
            let text = state.run().annotated_text().text;
            // Only the first keystroke leaves an entry in the browser's history.
            let (_, changes) = state.command(|state| editor::type_text(state, &format!("{text} ")));
            assert_eq!(changes.left, Some(before));
            let (_, changes) = state.command(|state| editor::type_text(state, "a = 1"));
            assert_eq!(changes.left, None);
            assert!(name(&state) == question && state.parts() == parts);
            let other = &questions::of(state.topic.entry().unwrap())[1];
            ask(&mut state, other);
            state.revert(Back);
            assert_eq!((name(&state), &*state.run().annotated_text().text), (question, "a = 1"));
        }
    }

    #[test]
    fn a_button_moves_the_dot_or_removes_it_and_a_control_brings_it_back() {
        let mut state = open("#/kafka?explore=consumers");
        let dot = |state: &PageState| {
            let scale = first_plan(state).scale;
            scale.dot(state.extras().unwrap()).map(|position| scale.stops[position].value.clone())
        };
        let press = |state: &mut PageState, action| {
            state.act(action);
            state.pause_at(state.runs.now() + state.pace());
            state.finish_work();
        };
        assert_eq!(dot(&state).as_deref(), Some("2"));
        press(&mut state, "join");
        assert_eq!(dot(&state).as_deref(), Some("3"));
        press(&mut state, "slow(1,10)");
        assert_eq!(dot(&state), None);
        let scale = first_plan(&state).scale;
        choose_stop(&mut state, &scale, 4);
        state.finish_work();
        assert_eq!((dot(&state).as_deref(), state.link().actions), (Some("5"), Vec::new()));
    }

    #[test]
    fn a_shared_link_opens_the_same_chart() {
        let mut state = open("#/kafka?explore=consumers");
        chart_by(&mut state, "partitions");
        assert_eq!(charted_key(&open(&link::write(&state.shared_link()))), "partitions");
    }

    #[test]
    fn the_chart_follows_each_server_that_the_user_adds() {
        let mut state = open("#/hash-ring?explore=moved");
        for servers_before in ["4", "5", "6"] {
            state.pause_at(state.runs.now() + 3 * sim::SECOND);
            state.act("add");
            let plan = first_plan(&state);
            let dot = plan.scale.dot(state.extras().unwrap()).unwrap();
            assert_eq!(plan.scale.stops[dot].value, servers_before);
        }
    }

    #[test]
    fn a_control_replays_the_story_and_removes_actions_that_have_left_the_chart() {
        let mut state = open("#/hash-ring?explore=replicas");
        story::play_story(&mut state);
        state.pause_at(state.run().settled_at());
        let scale = first_plan(&state).scale;
        choose_stop(&mut state, &scale, 0);
        state.finish_work();
        assert_eq!(
            (state.runs.now(), state.playback.is_playing(), state.link().actions.len()),
            (0, true, 2)
        );

        state.pause_at(state.run().settled_at());
        state.act("add");
        state.finish_work();
        let before = state.link().actions;
        let scale = first_plan(&state).scale;
        choose_stop(&mut state, &scale, 2);
        assert_eq!(state.link().actions, []);
        let notice = story::overruled_notice(&state).unwrap();
        assert_eq!(notice, "To fit this setting, 3 earlier actions were removed.");
        state.revert(Back);
        assert_eq!(state.link().actions, before);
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
    fn a_chart_loses_its_sentence_when_the_curve_no_longer_supports_it() {
        let mut state = open(BALANCE);
        assert!(first_plan(&state).compute(state.topic.entry().unwrap()).sentence().is_some());
        set(&mut state, "servers", "1");
        assert_eq!(first_plan(&state).compute(state.topic.entry().unwrap()).sentence(), None);
    }
}
