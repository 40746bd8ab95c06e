//! What the figure editor proposes for the run on the page: where the author's story begins and
//! ends, and which controls the reader gets. The result should be fit to publish unchanged.

use crate::state::PageState;
use explainer::{Assignment, Player, Tone};
use link::Link;
use questions::{Command, Question, Scale, Setting, Target};
use sim::Micros;
use teaching::figure::{self, Figure};
use teaching::lesson::Control;

// These durations are seconds of playback at the usual speed.

/// The figure plays this long before the author's first action.
const LEAD_IN: u64 = 1;
/// It rests this long after the story's last event.
const AFTERMATH: u64 = 2;
/// A story is over if no important event happens for this long. Timeouts are usually shorter.
const QUIET: u64 = 60;
/// Where the traffic itself never stops causing events, a story gets this long.
const USUAL_LENGTH: u64 = 8;

/// The figure for a run outside any lesson.
pub fn figure(state: &PageState) -> Figure {
    let Some(run) = state.extras() else { return Figure::default() };
    let parts = state.parts();
    let shown = run.parts().iter().filter(|part| parts.has_listed(run.parts(), part));
    let of_question = state.question().map(|question| controls_of(question, run));
    Figure {
        controls: of_question
            .filter(|controls| !controls.is_empty())
            .unwrap_or_else(|| figure::suggested(run)),
        parts: (parts != run.first_parts()).then(|| shown.map(|part| part.key.into()).collect()),
        plays_from: start_of_story(state),
        chart: run.rehearsal().map(|_| questions::change::CHART_NAME.into()),
        ..Figure::default()
    }
}

/// The first of a question's buttons and the first of its settings.
fn controls_of(question: &'static Question, run: &dyn Player) -> Vec<Control> {
    let button = question.actions.iter().find_map(|action| {
        let button = action.button(run)?;
        let Command::Act(target) = button.command? else { return None };
        Some(Control { target, label: button.label })
    });
    let setting = question.settings.iter().find_map(|setting| control_for(question, setting, run));
    button.into_iter().chain(setting).collect()
}

/// A control with the values that a question offers for one of its settings.
pub fn control_for(
    question: &'static Question,
    setting: &Setting,
    run: &dyn Player,
) -> Option<Control> {
    let scale = Scale::of(question, setting, run).filter(|scale| scale.has_effect(run))?;
    let key = setting.key;
    let own_label = |value: &str| {
        let (_, label) = setting.values.iter().find(|(known, _)| known == value)?;
        Some(*label).filter(|label| !label.is_empty())
    };
    let has_labels = scale.stops.iter().any(|stop| own_label(&stop.value).is_some());

    let target = if matches!(scale.target, Target::SheetNumber(_)) {
        key.to_string()
    } else if scale.is_choice() || has_labels {
        let option = |value: &str| match own_label(value) {
            Some(label) => format!("{value}:{label}"),
            None => value.into(),
        };
        let options: Vec<String> = scale.stops.iter().map(|stop| option(&stop.value)).collect();
        format!("{key}={}", options.join(","))
    } else {
        format!("{key}={}..{}", scale.stops.first()?.value, scale.stops.last()?.value)
    };
    // A label such as “Servers before the join” already says that the number will change.
    let mut label = scale.label;
    if !label.contains("before") && is_changed_by_actions(key, run) {
        label += " at the start";
    }
    Some(Control { target, label }).filter(|control| control.error(run).is_none())
}

/// Whether the picture will show another quantity than a setting's control, as it does after a
/// consumer has joined.
fn is_changed_by_actions(key: &str, run: &dyn Player) -> bool {
    let Some(index) = run.schema().iter().position(|spec| spec.key == key) else { return false };
    let (at_end, _) = run.open_beside(&Link { at: Some(run.end()), ..run.link() });
    let is_changed =
        |present: &Assignment| present.key == key && present.value != run.setting_value(index);
    at_end.present_values().iter().any(is_changed)
}

/// The actions of the run, without those that only set up its question.
fn authors_actions(state: &PageState) -> Vec<(Micros, String)> {
    let setup = state.question().map_or(&[][..], |question| &question.run.actions);
    let mut actions = state.link().actions;
    actions.retain(|action| !setup.contains(action));
    actions
}

/// Shortly before the author's first action. Without one, it is the moment at which the question
/// opens.
fn start_of_story(state: &PageState) -> Micros {
    match authors_actions(state).first() {
        Some((first, _)) => first.saturating_sub(LEAD_IN * state.pace()),
        None => state
            .question()
            .and_then(|question| question.run.at)
            .filter(|at| *at < state.runs.now())
            .unwrap_or(0),
    }
}

/// The moment at which the actions up to now, or the story that is playing, have had their whole
/// effect. Before it, as in the middle of a rebalance, the numbers in a picture are not the result.
pub fn settled_moment(state: &PageState) -> Micros {
    let now = state.runs.now();
    let Some(run) = state.extras() else { return now };
    if run.rehearsal().is_some() {
        return run.end();
    }
    let link = state.link();
    if let Some(question) = state.question()
        && question.is_story_in(run)
    {
        return end_at_any_setting(question, run).min(run.end());
    }

    // If more actions follow, a run without them shows whether it settles before the next one.
    if let Some(next_action) = link.actions.iter().map(|(at, _)| *at).find(|at| *at > now) {
        let mut so_far = link.clone();
        so_far.actions.retain(|(at, _)| *at <= now);
        let settled = end_of_story(run, so_far).unwrap_or(now);
        if settled < next_action {
            return settled;
        }
    }
    // Some questions' stories have no actions, and only let a short run play.
    let is_short = state.question().is_some() && run.settled_at() < now + QUIET * state.pace();
    let without_actions = if is_short { run.settled_at() } else { now };
    end_of_story(run, link).unwrap_or(without_actions).min(run.end())
}

/// When a question's story is over, whichever value the reader gives its first setting. A figure
/// shows a changed setting's result at the author's moment, which must not be too early for it.
fn end_at_any_setting(question: &Question, run: &dyn Player) -> Micros {
    let mut links = vec![run.link()];
    if let Some(setting) = question.settings.first() {
        for (value, _) in &setting.values {
            let mut link = run.link();
            link.parts.retain(|(key, _)| key != setting.key);
            link.parts.push((setting.key.into(), value.clone()));
            links.push(link);
        }
    }
    let end = links.into_iter().filter_map(|link| end_of_story(run, link)).max();
    // Half a second lets the picture's last movement end.
    end.unwrap_or(0) + run.meta().pace / 2
}

/// When the effect of a link's last action is over. `None` if it has no actions. `beside` is a run
/// of the same topic.
fn end_of_story(beside: &dyn Player, link: Link) -> Option<Micros> {
    let (acted_at, _) = *link.actions.last()?;
    let (run, _) = beside.open_beside(&Link { at: Some(acted_at), ..link.clone() });
    let pace = run.meta().pace;
    let settled = run.settled_at();

    // If the traffic alone keeps a run going for as long, its end says nothing about the actions.
    let (only_traffic, _) = run.open_beside(&Link { actions: Vec::new(), at: Some(0), ..link });
    let traffic_ends = only_traffic.settled_at();
    let is_ended_by_traffic =
        traffic_ends > acted_at + QUIET * pace && settled < traffic_ends + QUIET * pace;
    if !is_ended_by_traffic {
        return Some(settled);
    }

    let important = run.all_events().iter().filter(|event| event.tone != Tone::Minor);
    let soon = important.map(|event| event.at).rfind(|at| *at < acted_at + 2 * QUIET * pace);
    let last_event = soon.unwrap_or(0).max(acted_at);
    let becomes_quiet = last_event < acted_at + QUIET * pace;
    Some(if becomes_quiet { last_event + AFTERMATH * pace } else { acted_at + USUAL_LENGTH * pace })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::explore::asking;
    use crate::state::tests::open;
    use sim::SECOND;

    /// The figure that an author gets without changing anything, and its run at its moment.
    fn published(state: &PageState) -> (Figure, Box<dyn Player>) {
        let figure = figure(state);
        let moment = settled_moment(state).max(state.runs.now());
        let link = figure.link(&Link { at: Some(moment), ..state.link() });
        let (run, complaints) = (state.topic.entry().unwrap().open)(&link);
        assert_eq!(complaints, []);
        (figure, run)
    }

    #[test]
    fn a_figure_rests_just_after_a_rebalance_and_has_traffic_left() {
        let mut state = open("#/kafka");
        state.act("join");
        state.finish_work();
        let (figure, mut run) = published(&state);
        let rebalanced = run.events().iter().rfind(|event| event.head.contains("rebalance took"));
        assert_eq!(run.now(), rebalanced.unwrap().at + AFTERMATH * SECOND);
        assert_eq!(figure.step(&*run).link().at, Some(12 * SECOND));

        run.act(&figure.controls[0].target).unwrap();
        run.seek(run.now() + USUAL_LENGTH * SECOND);
        assert!(run.events().iter().all(|event| !event.head.contains("Producers")));
    }

    #[test]
    fn every_question_gives_a_figure_that_has_its_story_and_controls_that_work() {
        let all = crate::explainers::REGISTRY.iter().flat_map(|entry| questions::of(entry));
        for question in testkit::tier::sample(all) {
            let mut state = open(&format!("#/{}?explore={}", question.run.slug, question.name));
            asking::play_story(&mut state);
            state.finish_work();
            let (figure, run) = published(&state);
            assert_eq!(figure.mistakes(&*run), [], "{}", question.title);
            if question.is_story_in(state.extras().unwrap()) {
                let played = figure.step(&*run).link().actions;
                assert_eq!(played, state.link().actions, "{}", question.title);
            }
        }
    }
}
