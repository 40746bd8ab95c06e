//! The question that Explore asks about a run. Without one, the run is the user's own simulation.
//!
//! A question has a run, a few settings as its controls, often a chart with a *dot* at the current
//! value, and a *story*: actions that its main button plays. A link to an archived question
//! opens its successor.

use crate::state::editor;
use crate::state::edits::Edit;
use crate::state::explore::own_simulation::OwnSheet;
use crate::state::explore::{demonstration, own_simulation, planning, sizing};
use crate::state::history::Series;
use crate::state::question::{Exploring, FROM_KEY, Handlers, Relation};
use crate::state::{Asked, Changed, Environment, PageState, Question, Side, view};
use explainer::revision::{names_run, stamped};
use explainer::settings::Interpretation;
use explainer::{Entry, Parts};
use link::{Complaint, Link, QUESTION_KEY};
use questions::{Scale, Target};
use sim::Micros;
use teaching::lesson::archive;

/// Takes the parameters for Explore out of a link. A link without a run of its own gets the run of
/// its question, or of the first question.
pub fn take_question(
    entry: &Entry,
    link: &mut Link,
    complaints: &mut Vec<Complaint>,
    environment: &Environment,
) -> Asked {
    let is_taken = |part: &mut (String, String)| {
        (link::is_of_explore(&part.0) && !view::is_switch(part)) || link::is_of_estimate(&part.0)
    };
    let (mut named, mut relation, mut parameters) = (None, Relation::Charted, Vec::new());
    for (key, value) in link.parts.extract_if(.., is_taken) {
        if key == QUESTION_KEY {
            (named, relation) = (Some(value), Relation::Charted);
        } else if key == FROM_KEY {
            (named, relation) = (Some(value), Relation::Left);
        } else if key == own_simulation::CHART_KEY || sizing::is_key(&key) {
            parameters.push((key, value));
        } else {
            let part = link::shorten(&format!("{key}={value}"));
            complaints.push(Complaint::new(part, "Explore has no such option"));
        }
    }

    // `consumers.partitions` is the question `consumers`, with its chart by `partitions`.
    let (name, key) =
        named.as_deref().map(|value| value.split_once('.').unwrap_or((value, ""))).unzip();
    let question = question_of_link(entry, name, &parameters, link, complaints, environment);
    let mut charted = question.into_iter().flat_map(Question::charted_settings);
    let charted_key = charted.find(|it| Some(it.key) == key).map_or("", |setting| setting.key);
    // The question opens as soon as `follow_input` has found that it applies.
    let exploring = Exploring { question, relation, charted_key, parameters };
    Asked { exploring, handlers: handlers() }
}

fn question_of_link(
    entry: &Entry,
    name: Option<&str>,
    parameters: &[(String, String)],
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
            "this topic has no such question; choose one from the row above the picture",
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
        ..sizing::run_of(entry, question, parameters, complaints)
    };
    *link = stamped(question.opened(run, entry.schema), entry.meta.corrections.len());
    if let Some(layers) = &question.parts {
        link.parts.push((Parts::LINK_KEY.into(), layers.join(",")));
    }
    Some(question)
}

/// The key of the setting that the user wants the chart to vary. Empty for the first one.
pub fn charted_key(state: &PageState) -> &'static str {
    state.exploring.charted_key
}

pub fn chart_by(state: &mut PageState, key: &'static str) {
    if std::mem::replace(&mut state.exploring.charted_key, key) != key {
        state.changes.add(&[Changed::Results, Changed::Link]);
    }
}

/// Opens a question. Both Undo and the browser's Back button lead to the run before.
pub fn ask(state: &mut PageState, question: &'static Question) {
    state.leave_address();
    state.question_handlers = Some(handlers());
    let is_other_change = |before: &&Question| {
        *before != question && before.is_about_change() && question.is_about_change()
    };
    match state.question().filter(is_other_change).zip(state.extras()) {
        Some((before, run)) => {
            let run = question.with_sizes_of(before, run);
            open_at_rest(state, question, &run, Vec::new());
        }
        None => {
            let OwnSheet { sheet, picks } = own_simulation::sheet_for(state, question);
            open_at_rest(state, question, &question.run_with(sheet.as_ref()), picks);
        }
    }
}

fn handlers() -> Handlers {
    Handlers {
        after_input: own_simulation::follow_input,
        start_over: |state, question| open_at_rest(state, question, &question.run, Vec::new()),
    }
}

/// `parameters` are those of `Exploring`.
pub(super) fn open_at_rest(
    state: &mut PageState,
    question: &'static Question,
    run: &Link,
    parameters: Vec<(String, String)>,
) {
    state.pause();
    state.edit(Edit::Visit, None, |state| {
        state.end_comparison();
        state.exploring = Exploring { question: Some(question), parameters, ..Default::default() };
        state.messages = Default::default();
        state.is_diagram_offered = false;
        state.chosen_parts = question.parts_in(state.run());
        state.open_run(&question.opened(run.clone(), state.run().schema()));
    });
    if state.has_moving_question() {
        state.play();
    }
}

/// The main button: plays the question's story from its start, at the values of the controls.
pub fn play_story(state: &mut PageState) {
    state.when_ready(|state| {
        let (Some(question), Some(run)) = (state.question(), state.extras()) else { return };
        let Some(story) = question.story_for(run) else { return };
        if question.replay_seconds.is_some() && run.link().actions == story.actions {
            // The run is computed already.
            state.pause_at(story.at.unwrap_or(0));
        } else {
            state.pause();
            state.edit(Edit::Action, None, |state| state.open_run(&story));
        }
        state.when_ready(move |state| match question.replay_seconds {
            Some(seconds) => state.play_within(seconds, state.runs.end()),
            None => state.follow_action(),
        });
    });
}

/// Changes one of the question's settings. That also changes the run's past, so the story or
/// the user's latest action plays again. If actions have moved or removed the chart's dot, they
/// are removed first, so that the picture agrees with the controls. A story that is only replayed
/// goes to its end at once.
fn choose_asked_setting(
    state: &mut PageState,
    question: &'static Question,
    index: usize,
    value: i64,
) {
    let series = Some(Series::Dragging(index));
    if question.is_about_change() {
        state.pause();
        demonstration::choose_setting(state, index, value);
        return state.when_ready(planning::show_outcome);
    }
    if question.replay_seconds.is_some() && state.question().is_some() {
        state.pause();
        return state.edit(Edit::Settings, series, |state| {
            state.runs.begin_setting(index, value);
            let Some(run) = state.extras() else { return };
            state.open_run(&question.opened(question.at_rest_with_settings_of(run), run.schema()));
        });
    }

    let Some(run) = state.extras() else { return };
    // The actions of an author's figure are its point, whatever the chart assumes.
    let may_remove_actions = state.question().is_some() || state.remark_on_setting(index).is_some();
    if may_remove_actions && has_left_dot(state, question) {
        let at_rest = question.at_rest_with_settings_of(run);
        return state.edit(Edit::Settings, series, |state| {
            state.open_run(&at_rest);
            state.set_setting(Side::First, index, value);
        });
    }

    let replay_from = start_of_replay(state, question);
    if question.is_story_in(run) && question.does_story_name(run.schema()[index].key) {
        state.edit(Edit::Settings, series, |state| {
            state.runs.begin_setting(index, value);
            if let Some(story) = state.extras().and_then(|run| question.story_for(run)) {
                state.open_run(&story);
            }
        });
    } else {
        demonstration::choose_setting(state, index, value);
    }
    if let Some(moment) = replay_from
        && !state.has_text()
    {
        state.pause_at(moment);
        state.when_ready(PageState::follow_action);
    }
}

/// Whether actions have moved or removed the chart's dot.
fn has_left_dot(state: &PageState, question: &Question) -> bool {
    let has_chart = question.charted_settings().next().is_some();
    // While a change is computed, the run has its new settings but still its old world, which
    // would look as if actions had changed them back.
    let run = state.extras().filter(|_| !state.runs.is_input_pending());
    run.is_some_and(|run| {
        !question.moved_settings(run).is_empty() || (has_chart && !question.keeps_dot(run))
    })
}

/// The start of the story if it has been played, or else the moment of the user's latest
/// action.
fn start_of_replay(state: &PageState, question: &Question) -> Option<Micros> {
    let now = state.runs.now();
    let run = state.extras()?;
    let actions = run.link().actions;
    let latest = question.without_setup(&actions).iter().map(|(at, _)| *at).rfind(|at| *at <= now);
    let Some(story) = question.story_for(run) else { return latest };
    let start = story.at.unwrap_or(0);
    // A story without actions of its own only plays the run.
    let has_only_played = story.actions == actions && now > start && !question.run.play;
    if question.is_story_in(run) || has_only_played { Some(start) } else { latest }
}

/// Changes one of a calculator's numbers. That writes the effects of all actions into its text, so
/// those that the chart does not follow are removed first.
fn choose_number(
    state: &mut PageState,
    scale: &Scale,
    nth: usize,
    value: &str,
) -> Result<(), String> {
    if state.question().is_some() && has_left_dot(state, scale.question) {
        state.remove_actions();
        state.finish_work();
    }
    editor::slide(state, nth, value)
}

/// Moves one of the question's controls.
pub fn choose_stop(state: &mut PageState, scale: &Scale, position: usize) {
    let Some(stop) = scale.stops.get(position) else { return };
    match scale.target {
        Target::Setting(index, _) => {
            choose_asked_setting(state, scale.question, index, stop.amount as i64)
        }
        Target::SheetNumber(nth) => {
            if let Err(why) = choose_number(state, scale, nth, &stop.value) {
                state.messages.refuse(&scale.label, &why);
            }
        }
    }
}

/// Takes what the user has typed into a control's field. A value beyond the control's range goes on
/// in their own simulation.
pub fn type_value(state: &mut PageState, scale: &Scale, typed: &str) {
    // It is a step of Undo by itself, even after a drag of the same control.
    state.end_series();
    let typed = typed.trim();
    let text = match (scale.target, state.extras().and_then(|run| scale.position(run))) {
        (Target::Setting(..), Some(position)) => scale.completed(typed, position),
        _ => typed.into(),
    };
    if let Some(listed) = scale.stops.iter().position(|it| it.label.eq_ignore_ascii_case(&text)) {
        choose_stop(state, scale, listed);
        return state.end_series();
    }
    let remark = match scale.target {
        Target::Setting(index, spec) => {
            let Interpretation { value, message, .. } = spec.typed(&text);
            if let Some(value) = value {
                choose_asked_setting(state, scale.question, index, value);
            }
            // A number that was too large or too small has become the nearest possible one.
            let (min, max) = spec.range();
            let is_as_typed = value.is_some_and(|value| min < value && value < max);
            Some(message).filter(|message| !is_as_typed && !message.is_empty())
        }
        Target::SheetNumber(nth) => choose_number(state, scale, nth, &text).err(),
    };
    state.end_series();
    if let Some(why) = remark {
        state.messages.refuse(&link::typed(&scale.label, typed), &why);
    }
}

#[cfg(test)]
pub(super) mod tests;
