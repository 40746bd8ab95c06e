//! Checks the steps that show an algorithm's rules: the rules, the Rust beside them and the run use
//! the same labels, the picture and the values show the same state, and released steps still open.

use crate::files;
use crate::screen::assert_none;
use crate::steps::{LessonStep, steps};
use explainer::player::Stop;
use explainer::{Player, Registration};
use sim::trace::Recording;
use teaching::algorithm::{Cursor, LineStatus, Rules, Walkthrough, listing};
use teaching::lesson::{StepRun, own};

/// A longer line would wrap beside the picture in a window of 1280 × 720.
const MOST_LETTERS: usize = 60;
/// A teacher's lesson with copies of the topic's steps as they were in that release.
const RELEASED_STEPS: &str = "tests/algorithm-1.4.0.md";

/// With `--nocapture`, this prints every step of each run.
pub fn rules_follow_the_run_and_its_source(topic: &Registration) {
    let mut wrong = Vec::new();
    // An archived step may have labels that the model no longer reports.
    for at in steps(topic).filter(|at| at.is_live) {
        if let Some(rules) = at.step.rules() {
            wrong.extend(faults(&at, &rules).iter().map(|why| format!("{}: {why}", at.place)));
        }
    }
    assert_none(wrong);
}

fn faults(at: &LessonStep, rules: &Rules) -> Vec<String> {
    let mut faults = Vec::new();
    if rules.width() > MOST_LETTERS {
        faults.push(format!("a rule has {} letters, more than {MOST_LETTERS}", rules.width()));
    }
    if !at.step.text.contains("Left out:") {
        faults.push("name what the rules omit, in a paragraph that begins with “Left out:”".into());
    }

    let run = at.ended();
    let walkthrough = Walkthrough::of_step(at.step, &*run, run.now());
    print_steps(at, rules, &walkthrough);
    if walkthrough.steps(None).is_empty() || walkthrough.is_truncated {
        faults.push("the run must have steps, and few enough to record".into());
    }
    for actor in &walkthrough.actors {
        if run.subject_name(actor.subject).is_none() {
            faults.push(format!("{} takes a turn, but is not in the picture", actor.name));
        }
    }
    faults.extend(faults_of_source(rules, &walkthrough));
    faults
}

fn faults_of_source(rules: &Rules, walkthrough: &Walkthrough) -> Vec<String> {
    let mut faults = Vec::new();
    let mut marks = Vec::new();
    for include in &rules.includes {
        match listing::read(include) {
            Ok(lines) => marks.extend(lines.into_iter().flat_map(|line| line.labels)),
            Err(why) => faults.push(why),
        }
    }

    let variables = variables(rules, walkthrough);
    for label in rules.lines().filter_map(|line| line.label) {
        let is_traced = marks.iter().any(|mark| mark.split(':').next() == Some(label));
        if !is_traced && !variables.contains(&label) {
            faults.push(format!("“{label}” is no variable, and the included Rust never traces it"));
        }
    }
    let lights_rust =
        |cursor: Cursor| marks.iter().any(|mark| cursor.status(mark) >= LineStatus::Ran);
    if !each_step(walkthrough).any(|(_, cursor)| lights_rust(cursor)) {
        faults.push("no line of the included Rust runs".into());
    }
    faults
}

fn variables<'a>(rules: &Rules<'a>, walkthrough: &Walkthrough) -> Vec<&'a str> {
    let no_event = Cursor { walkthrough, progress: Default::default() };
    let labels = rules.lines().filter_map(|line| line.label);
    labels.filter(|label| no_event.status(label) == LineStatus::Variable).collect()
}

fn each_step(walkthrough: &Walkthrough) -> impl Iterator<Item = (Stop, Cursor<'_>)> {
    let stops = walkthrough.steps(None).into_iter().filter_map(|step| walkthrough.stop_after(step));
    stops.map(|stop| (stop, walkthrough.at(stop.at, Some(stop), None)))
}

fn print_steps(at: &LessonStep, rules: &Rules, walkthrough: &Walkthrough) {
    println!("{}", at.place);
    let variables = variables(rules, walkthrough);
    for (stop, cursor) in each_step(walkthrough) {
        let time = sim::time::with_unit(stop.at);
        let state: Vec<String> =
            variables.iter().map(|label| format!("{label} = {}", cursor.value(label))).collect();
        println!("  {time}: {} [{}]", cursor.narrate(rules), state.join("; "));
    }
}

/// Goes to every event of each step, also after each of its buttons.
pub fn picture_and_rules_show_the_same_state(topic: &Registration) {
    let mut wrong = Vec::new();
    for at in steps(topic) {
        let Some(rules) = at.step.rules() else { continue };
        let mut check = |name: &str, run: &mut dyn Player| {
            let walkthrough = Walkthrough::of_step(at.step, run, run.now());
            let found = contradictions(&rules, &walkthrough, &mut |stop| run.seek_stop(stop));
            wrong.extend(found.iter().map(|why| format!("{}, {name}: {why}", at.place)));
        };
        check("as written", &mut *at.ended());
        for control in at.step.controls.iter() {
            let moves = [control.target.to_string()];
            if let Some(attempt) = at.step.with_moves(topic.entry, &moves) {
                let (mut run, _) = (topic.entry.open)(&attempt.link_at(attempt.until));
                check(&format!("after {}", control.target), &mut *run);
            }
        }
    }
    assert_none(wrong);
}

/// Compares what the rules show at each step with the history of the world that is drawn for it.
/// `go_to` makes that world, and returns the turns that it has taken.
fn contradictions(
    rules: &Rules,
    walkthrough: &Walkthrough,
    go_to: &mut dyn FnMut(Stop) -> Recording,
) -> Vec<String> {
    let variables = variables(rules, walkthrough);
    let mut found = Vec::new();
    for (stop, shown) in each_step(walkthrough) {
        let actor = walkthrough.actor_of(stop.step).map(|actor| actor.subject);
        let history = Walkthrough::of_recording(rules, go_to(stop), 0..=stop.at, &|_| None);
        let drawn = history.at(stop.at, None, actor);
        if drawn.progress.step != Some(stop.step) {
            found.push(format!("{}: the picture shows another event", shown.position()));
        }
        for label in &variables {
            let (in_rules, in_picture) = (shown.variable(label), drawn.variable(label));
            if in_rules != in_picture {
                let event = shown.position();
                found
                    .push(format!("{event}: {label} is {in_rules:?}, but drawn as {in_picture:?}"));
            }
        }
    }
    found
}

/// A copy has its own rules and includes, so today's lessons are no help to it.
pub fn copies_of_released_rules_open_whole(topic: &Registration) {
    let text = files::read(topic, RELEASED_STEPS);
    if text.is_empty() {
        return;
    }
    let slug = topic.entry.meta.slug;
    let draft = own::read(&text, slug, &[slug]).expect(RELEASED_STEPS);
    let offered = listing::offered(topic.entry);

    let mut wrong = Vec::new();
    for step in &draft.steps {
        let mut faults = StepRun::new(topic.entry, step).faults(step);
        for include in Rules::in_text(&step.text).expect("rules").includes {
            match offered.get(include) {
                Some(pieces) => {
                    faults.extend(pieces.iter().filter_map(|it| listing::read(it).err()))
                }
                None => faults.push(format!("add {include} to {}", listing::RELEASED_INCLUDES)),
            }
        }
        wrong.extend(faults.iter().map(|why| format!("{RELEASED_STEPS}:{}: {why}", step.line)));
    }
    assert_none(wrong);
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::{Micros, Queue, trace, trace_state};

    /// Counts two events at the time 10, and claims that the picture shows them at `shown_at`.
    fn count(until: Micros, shown_at: Micros) {
        let mut queue = Queue::default();
        queue.schedule(10, 1);
        queue.schedule(10, 2);
        while let Some((_, count)) = queue.pop(until) {
            let _turn = trace::turn(shown_at, "node", 1);
            trace!("add");
            trace_state!("count", "{count}");
        }
    }

    fn check(shown_at: Micros, go_to: &mut dyn FnMut(Stop) -> Recording) -> Vec<String> {
        let rules = Rules::in_text("```rule\ncount @ count\nadd 1 @ add\n```").unwrap();
        let recording = trace::record(|| count(20, shown_at));
        contradictions(
            &rules,
            &Walkthrough::of_recording(&rules, recording, 0..=20, &|_| None),
            go_to,
        )
    }

    #[test]
    fn a_picture_that_is_ahead_of_the_rules_or_behind_them_is_found() {
        let stopping = |shown_at| {
            move |stop: Stop| trace::record_part(stop.at, stop.events, || count(stop.at, shown_at))
        };
        assert_eq!(check(10, &mut stopping(10)), [""; 0]);

        let ahead = check(10, &mut |stop| trace::record(|| count(stop.at, 10)));
        assert_eq!(ahead[1], r#"Event 1 of 2: count is Some("1"), but drawn as Some("2")"#);

        let behind = check(9, &mut stopping(9));
        assert_eq!(behind[0], "Event 1 of 1: the picture shows another event");
    }
}
