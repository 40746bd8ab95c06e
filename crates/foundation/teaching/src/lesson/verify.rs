//! Runs the simulation of each step of a lesson, and finds the mistakes that parsing cannot: a text
//! that quotes a metric which the run does not have, a control that does not fit, a task whose
//! solution does not solve it.
//!
//! A *fault* here is the message about one such mistake, for the lesson's author. A *readout* is a
//! metric of a run, and a *check* is one of its invariants.

use super::alternatives::CellName;
use super::control::{handles, setting_in};
use super::draft::DraftStep;
use super::task::MoveCheck;
use super::verify_table::check_table;
use super::{
    Attempt, Condition, Control, Fact, FileError, Input, Lesson, Picture, Step, Stops, Task,
    Variation, glossary,
};
use crate::algorithm::Walkthrough;
use crate::prose::blocks::{Block, blocks};
use crate::prose::{Piece, pieces};
use crate::snapshots::Screen;
use explainer::{Entry, Parts, Player, Verdict, View};
use link::Complaint;
use sim::time;

/// The mistakes in a built-in lesson that only its runs can show. Each has the line of its step's
/// title.
pub fn verify(entry: &Entry, lesson: &Lesson) -> Vec<FileError> {
    let mut errors = Vec::new();
    let mut report =
        |line: usize, why: String| errors.push(FileError { file: lesson.file.into(), line, why });
    for why in faults_without_run(&[lesson.opening, lesson.recap, lesson.in_practice]) {
        report(1, why);
    }
    for step in lesson.steps {
        for why in faults_of_built_in_step(entry, step) {
            report(step.line, why);
        }
    }
    errors
}

fn faults_of_built_in_step(entry: &Entry, step: &Step) -> Vec<String> {
    let draft = DraftStep::from(step);
    let run = StepRun::new(entry, &draft);
    let mut faults = run.faults(&draft);
    faults.extend(run.unexpected_verdicts(&draft));
    faults
}

/// The faults of texts that belong to no run: a lesson's opening and closing sections, and text
/// slides. They have no readouts, so `user:{id}` is plain text there.
pub fn faults_without_run(texts: &[&str]) -> Vec<String> {
    let fault_of_markup = |piece| match piece {
        Piece::Term(_, name) => unknown_term(name),
        Piece::About(_, name) => Some(format!(
            "“{}” needs a run, and an opening, a recap or a text slide has none; move it into a \
             step with a run",
            link::shorten(name)
        )),
        _ => None,
    };
    let blocks: Vec<_> = texts.iter().flat_map(|text| blocks(text)).collect();
    blocks.iter().flat_map(Block::spans).flat_map(pieces).filter_map(fault_of_markup).collect()
}

/// A step's run, simulated to the end of the step.
pub struct StepRun {
    pub player: Box<dyn Player>,
    entry: Entry,
    /// What was wrong with the run's link.
    complaints: Vec<Complaint>,
}

impl StepRun {
    pub fn new(entry: &Entry, step: &DraftStep) -> StepRun {
        let (_, mut complaints) = link::parse(&format!("#/?{}", step.state));
        let (mut player, topic_complaints) = (entry.open)(&step.link());
        complaints.extend(topic_complaints);
        player.seek(step.until.max(player.now()));
        StepRun { player, entry: *entry, complaints }
    }

    /// Everything in the step that does not fit this run. The step's texts may have been edited
    /// since the run was made.
    pub fn faults(&self, step: &DraftStep) -> Vec<String> {
        let mut faults = self.faults_of_run(step);
        match &step.task {
            Some(task) => faults.extend(self.faults_of_task(step, task)),
            None => faults.extend(faults_of_text(&*self.player, &step.text)),
        }
        match self.faults_of_guess(step) {
            Ok(of_guess) => faults.extend(of_guess),
            Err(why) => faults.push(format!("in the guess, {why}")),
        }
        if let Err(why) = check_table(&self.entry, step) {
            faults.push(format!("in the table, {why}"));
        }
        faults.extend(self.faults_of_other_texts(step));
        faults.extend(self.unknown_keys(step));
        for control in &step.controls {
            faults.extend(self.fault_of_control(step, control));
        }
        faults.extend(self.faults_of_picture(step));
        faults
    }

    /// The faults of the lines `Run` and `Until`.
    fn faults_of_run(&self, step: &DraftStep) -> Vec<String> {
        let link = step.link();
        let mut faults = Vec::new();
        for Complaint { part, why } in &self.complaints {
            faults.push(format!("in the run, {part}: {why}"));
        }

        if step.until > self.player.end() {
            let end = time::with_unit(self.player.end());
            faults.push(format!("the run ends at {end}; choose an earlier moment for Until"));
        }
        let is_animated = step.until > 0;
        if let Some(start) = link.at
            && is_animated
            && step.until < start
        {
            let start = time::with_unit(start);
            faults.push(format!("the step ends before it begins; set Until to {start} or later"));
        }
        if let Some((at, action)) = link.actions.iter().find(|(at, _)| *at > self.player.now()) {
            let action = link::shorten(action);
            let at = time::with_unit(*at);
            faults.push(format!(
                "the step ends before its action {action}; set Until to {at} or later"
            ));
        }

        if link.versus.is_some() {
            let why = "a step shows one run; remove the parts vs. and compare= from its link";
            faults.push(why.into());
        }
        faults
    }

    /// A task must be unsolved at first, and the step's controls must be able to make a solution
    /// that solves it. The step's explanation is checked against the solved run.
    fn faults_of_task(&self, step: &DraftStep, task: &Task) -> Vec<String> {
        if task.goal.is_empty() || task.solution.is_empty() {
            // `DraftStep::unfinished` reports these.
            return Vec::new();
        }

        let check =
            |player: &mut dyn Player, change: &str| check_controls_can_make(step, player, change);
        let solved = match self.attempt_with(step, &task.solution, &check) {
            Ok(attempt) => attempt.open_at_end(&self.entry),
            Err(why) => return vec![format!("in the solution, {why}")],
        };
        // This comes first, because the goal may name a readout that has no value yet.
        if let Some(fault) = fault_of_early_end(task, &*solved) {
            return vec![fault];
        }

        let mut faults: Vec<_> =
            task.goal.iter().filter_map(|text| fault_of_condition(&*solved, text)).collect();
        if faults.is_empty()
            && let Some(missed) = task.goal.iter().find(|text| !Condition::holds_in(text, &*solved))
        {
            let missed = link::shorten(missed);
            faults.push(format!(
                "the solution does not meet the task’s goal “{missed}”; change one of them"
            ));
        }
        if task.is_solved(&*self.player) {
            let why =
                "the task is solved before the reader does anything; change its run or its goal";
            faults.push(why.into());
        }

        faults.extend(faults_of_text(&*solved, &step.text));
        for (condition, feedback) in &step.metadata.not_yet {
            if !condition.is_empty() {
                faults.extend(fault_of_condition(&*solved, condition));
            }
            faults.extend(faults_of_text(&*solved, feedback));
        }
        faults
    }

    /// The faults of the step's [`Variation`]. It is an error if the variation cannot be read or
    /// run at all.
    fn faults_of_guess(&self, step: &DraftStep) -> Result<Vec<String>, String> {
        let Some(guess) = Variation::read(&step.metadata)? else { return Ok(Vec::new()) };
        let attempt = self.attempt_with(step, &guess.moves, &|_, _| Ok(()))?;
        let (changed, complaints) = (self.entry.open)(&attempt.link_at(attempt.until));
        if let Some(Complaint { part, why }) = complaints.first() {
            return Err(format!("{part}: {why}"));
        }

        let mut faults = faults_of_text(&*self.player, guess.question);
        faults.extend(faults_of_text(&*changed, guess.reply));
        faults.extend(unknown_key("readout", guess.readout, &readout_keys_with_values(&*changed)));
        Ok(faults)
    }

    /// The step's run after some settings and actions, each of which `check` may refuse.
    fn attempt_with(
        &self,
        step: &DraftStep,
        moves: &[String],
        check: MoveCheck,
    ) -> Result<Attempt, String> {
        let unchanged = Attempt::new(step.link(), step.until);
        unchanged.after_moves(moves, &self.entry, &step.controls, step.after_action, check)
    }

    /// The faults of all texts but the explanation.
    fn faults_of_other_texts(&self, step: &DraftStep) -> Vec<String> {
        let mut texts = vec![&step.lead, &step.metadata.slide, &step.metadata.notes];
        texts.extend(step.controls.iter().map(|control| &control.label));
        if let Some(task) = &step.task {
            texts.extend([&task.text, &task.hint]);
        }
        if let Some(question) = &step.question {
            texts.push(&question.text);
            texts.extend(question.choices.iter().map(|choice| &choice.remark));
        }
        texts.into_iter().flat_map(|text| faults_of_text(&*self.player, text)).collect()
    }

    /// The faults of the lines `Answer`, `Figure`, `Check` and `Breaks`, which name readouts and
    /// checks.
    fn unknown_keys(&self, step: &DraftStep) -> Vec<String> {
        let player = &*self.player;
        let mut faults = Vec::new();
        if let Some(question) = &step.question
            && !question.readout.is_empty()
        {
            faults.extend(unknown_key(
                "readout",
                &question.readout,
                &readout_keys_with_values(player),
            ));
        }

        let checks = check_keys(player);
        match &step.fact {
            Fact::Readout(key) | Fact::Named(key, _) => {
                faults.extend(unknown_key("readout", key, &readout_keys(player)));
            }
            Fact::Check(key) => faults.extend(unknown_key("check", key, &checks)),
            Fact::Auto | Fact::None => {}
        }
        faults.extend(step.breaks.iter().filter_map(|key| unknown_key("check", key, &checks)));
        faults
    }

    fn fault_of_control(&self, step: &DraftStep, control: &Control) -> Option<String> {
        let why = control.error(&*self.player).or_else(|| self.fault_of_stops(step, control))?;
        Some(format!("in the control {}: {why}", link::shorten(&control.target)))
    }

    /// If a control is a slider with [`Stops`], moving it to its marked stop must change no
    /// readout.
    fn fault_of_stops(&self, step: &DraftStep, control: &Control) -> Option<String> {
        let stops = Stops::read(&control.target)?.ok()?;
        let mut attempt = Attempt::new(step.link(), step.until);
        stops.choose(stops.own, &mut attempt);
        let at_marked_stop = attempt.open_at_end(&self.entry);

        let shown_values = |run: &dyn Player| -> Vec<String> {
            run.readouts().into_iter().map(|readout| readout.text).collect()
        };
        if shown_values(&*at_marked_stop) == shown_values(&*self.player) {
            return None;
        }
        Some("the value with * changes the run; mark the one that the run has".into())
    }

    /// The faults of the lines `Parts`, `Charts` and `Picture`.
    fn faults_of_picture(&self, step: &DraftStep) -> Vec<String> {
        let player = &self.player;
        let layers = Parts::keys(player.parts());
        let mut faults: Vec<_> =
            step.parts.iter().filter_map(|key| unknown_key("part", key, &layers)).collect();

        if !step.charts.is_empty() {
            let mut charts: Vec<&str> = player.charts().iter().map(|chart| chart.key).collect();
            charts.extend(player.studies().iter().map(|study| study.chart().key));
            faults.extend(step.charts.iter().filter_map(|key| unknown_key("chart", key, &charts)));
        }

        let topic_has_diagram = !player.diagram_placeholder().is_empty();
        if step.picture == Picture::Diagram && !topic_has_diagram {
            faults.push("this topic has no diagram; remove the line Picture".into());
        }
        faults
    }

    /// A built-in lesson lists every check that fails under `Breaks`, so that a change of the model
    /// cannot change a verdict unnoticed.
    fn unexpected_verdicts(&self, step: &DraftStep) -> Vec<String> {
        let mut faults = Vec::new();
        for check in self.player.checks() {
            let key = check.key;
            let should_fail = step.breaks.iter().any(|listed| listed == key);
            match check.verdict {
                Verdict::Holds if should_fail => {
                    faults.push(format!("the check “{key}” holds; remove it from Breaks"));
                }
                Verdict::Broken(_, why) if !should_fail => {
                    faults.push(format!(
                        "a check fails: {why} If that is meant, add “- Breaks: `{key}`”"
                    ));
                }
                Verdict::Holds | Verdict::Broken(..) => {}
            }
        }
        faults
    }
}

/// Refuses a move of a task's solution, unless one of the step's controls can make it in this run.
fn check_controls_can_make(
    step: &DraftStep,
    player: &mut dyn Player,
    change: &str,
) -> Result<(), String> {
    // What can be clicked depends on the picture that the step draws.
    let layers: Vec<&str> = step.parts.iter().map(String::as_str).collect();
    let parts = Parts::named(player.parts(), &layers);
    let scene = player.scene(&View { parts, ..Screen::POST.view() });

    let mut inputs = step.controls.iter().filter_map(|control| control.input(player.schema()).ok());
    let is_possible = inputs.any(|input| match input {
        Input::Button { action } => action == change,
        Input::Text { start } => change.starts_with(start),
        Input::Stops(stops) => stops.position_of(change).is_some(),
        Input::Handles => handles(player, &scene).iter().any(|button| button.act == change),
        setting => setting_in(change).is_some_and(|(key, value)| setting.can_set(key, value)),
    });
    if is_possible { Ok(()) } else { Err("no control of this step does that".into()) }
}

/// A right solution misses its goal if the step ends before the solution takes effect.
fn fault_of_early_end(task: &Task, solved: &dyn Player) -> Option<String> {
    if task.is_solved(solved) {
        return None;
    }
    let (mut later, _) = solved.open_beside(&solved.link());
    later.seek(later.settled_at().max(solved.now()));
    if !task.is_solved(&*later) {
        return None;
    }

    let end = time::with_unit(solved.now());
    let settled = time::with_unit(later.now());
    Some(format!(
        "the step ends at {end}, before the solution meets the task’s goal; set Until to {settled}"
    ))
}

/// What a text names that this run does not have.
fn faults_of_text(player: &dyn Player, text: &str) -> Vec<String> {
    let blocks = blocks(text);
    let mut faults = Vec::new();
    for piece in blocks.iter().flat_map(Block::spans).flat_map(pieces) {
        faults.extend(fault_of_markup(player, piece));
    }
    for block in &blocks {
        if let Block::Code(lines) = block {
            let conditions = lines.iter().filter_map(|line| line.lit_when);
            faults.extend(conditions.filter_map(|text| fault_of_condition(player, text)));
        }
        if let Block::Rules(rules) = block
            && Walkthrough::new(rules, player, 0..=player.end()).steps(None).is_empty()
        {
            let why = "no line of the rules ever runs; after “@”, write a condition such as \
                       “refused > 0”, or a label from the topic’s chapter “The algorithm”";
            faults.push(why.into());
        }
    }
    faults
}

fn fault_of_markup(player: &dyn Player, piece: Piece) -> Option<String> {
    match piece {
        // This may be meant literally: Redis writes braces around a part of a key, its tag.
        Piece::Readout("tag", _) => None,
        // `check_table` looks at these.
        Piece::Readout(key, _) if CellName::read(key).is_some() => None,
        Piece::Readout(key, _) => unknown_key("readout", key, &readout_keys_with_values(player)),
        Piece::Term(_, name) => unknown_term(name),
        Piece::About(_, id) => unknown_object(player, id),
        _ => None,
    }
}

fn fault_of_condition(player: &dyn Player, text: &str) -> Option<String> {
    match Condition::read(text) {
        Ok(Condition::Readout { key, .. }) => unknown_key("readout", key, &readout_keys(player)),
        Ok(Condition::Check { key, .. }) => unknown_key("check", key, &check_keys(player)),
        Err(why) => Some(why),
    }
}

/// A message if the picture has no object with this id, such as `server-3`.
fn unknown_object(player: &dyn Player, id: &str) -> Option<String> {
    let exists =
        player.parse_subject(id).and_then(|subject| player.subject_name(subject)).is_some();
    if exists {
        return None;
    }
    let id = link::shorten(id);
    let example = match player.followable().first() {
        Some(first) => format!(" such as {}", first.word()),
        None => String::new(),
    };
    Some(format!(
        "“{id}” is not in the picture; link to a thing{example}, to a run (#/…) or to an http(s) \
         address"
    ))
}

/// A message if the glossary has been loaded, and lacks this term.
fn unknown_term(name: &str) -> Option<String> {
    if glossary::terms().is_none() || glossary::find(name).is_some() {
        return None;
    }
    let name = link::shorten(name);
    Some(format!("the glossary has no term “{name}”; explain it in your own words"))
}

/// A message if `key` is not one of the `valid` ones. `what` is their kind, such as “chart”.
fn unknown_key(what: &str, key: &str, valid: &[&str]) -> Option<String> {
    if valid.contains(&key) {
        return None;
    }
    let key = link::shorten(key);
    let list = if valid.is_empty() { "none".into() } else { valid.join(", ") };
    Some(format!("this step’s run has no {what} “{key}”: it has {list}"))
}

fn readout_keys(player: &dyn Player) -> Vec<&'static str> {
    player.readouts().iter().map(|readout| readout.key).collect()
}

fn readout_keys_with_values(player: &dyn Player) -> Vec<&'static str> {
    let readouts = player.readouts();
    readouts.iter().filter(|readout| readout.value.is_some()).map(|readout| readout.key).collect()
}

fn check_keys(player: &dyn Player) -> Vec<&'static str> {
    player.checks().iter().map(|check| check.key).collect()
}
