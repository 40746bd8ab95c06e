//! Runs the steps of a lesson, and finds what they name but the model does not have.

use super::control::{handles, setting_in};
use super::draft::DraftStep;
use super::{
    Attempt, Condition, Control, Fact, FileError, Input, Lesson, Picture, Step, Stops, Task,
    Variation, glossary,
};
use crate::prose::blocks::{Block, blocks};
use crate::prose::{Piece, pieces};
use crate::snapshots::Screen;
use crate::{Entry, Parts, Player, Verdict, View};
use link::Complaint;
use sim::time;

/// The mistakes of one of our lessons that only its runs can show. Each has the line of its step's
/// title.
pub fn verify(entry: &Entry, lesson: &Lesson) -> Vec<FileError> {
    let of_step = |step: &'static Step| {
        let draft = DraftStep::from(step);
        let run = StepRun::new(entry, &draft);
        let faults = [run.faults(&draft), run.unexpected_verdicts(&draft)].concat();
        faults.into_iter().map(|why| FileError { file: lesson.file.into(), line: step.line, why })
    };
    let around =
        faults_without_run(&[lesson.opening, lesson.recap, lesson.in_practice]).into_iter();
    let around = around.map(|why| FileError { file: lesson.file.into(), line: 1, why });
    around.chain(lesson.steps.iter().flat_map(of_step)).collect()
}

/// The faults of a lesson's opening and ending, or of a text slide.
pub fn faults_without_run(texts: &[&str]) -> Vec<String> {
    let error = |piece| match piece {
        Piece::Term(_, name) => unknown_term(name),
        Piece::About(_, name) | Piece::Readout(name, _) => Some(format!(
            "“{}” needs a run, and an opening, a recap or a text slide has none; move it into a \
             step with a run",
            link::shorten(name)
        )),
        _ => None,
    };
    let blocks: Vec<_> = texts.iter().flat_map(|text| blocks(text)).collect();
    blocks.iter().flat_map(Block::spans).flat_map(pieces).filter_map(error).collect()
}

fn unknown_term(name: &str) -> Option<String> {
    let is_unknown = glossary::terms().is_some() && glossary::find(name).is_none();
    is_unknown.then(|| {
        format!("the glossary has no term “{}”; explain it in your own words", link::shorten(name))
    })
}

/// A message if `key` is none of the `known` names.
fn unknown(what: &str, key: &str, known: &[&str]) -> Option<String> {
    let others = if known.is_empty() {
        "it has none".into()
    } else {
        format!("it has {}", known.join(", "))
    };
    (!known.contains(&key))
        .then(|| format!("this step’s run has no {what} “{}”: {others}", link::shorten(key)))
}

fn fault_of_condition(player: &dyn Player, text: &str) -> Option<String> {
    match Condition::read(text) {
        Ok(Condition::Readout { key, .. }) => {
            unknown("readout", key, &player.readouts().iter().map(|it| it.key).collect::<Vec<_>>())
        }
        Ok(Condition::Check { key, .. }) => {
            unknown("check", key, &player.checks().iter().map(|it| it.key).collect::<Vec<_>>())
        }
        Err(why) => Some(why),
    }
}

fn keys_with_values(player: &dyn Player) -> Vec<&'static str> {
    player.readouts().iter().filter(|it| it.value.is_some()).map(|it| it.key).collect()
}

/// What a text names that this run does not have.
fn faults_of_text(player: &dyn Player, text: &str) -> Vec<String> {
    let error = |piece| match piece {
        // Redis writes braces around a part of a key, which it calls the tag.
        Piece::Readout(key, _) if key != "tag" => {
            unknown("readout", key, &keys_with_values(player))
        }
        Piece::Term(_, name) => unknown_term(name),
        Piece::About(_, word)
            if player.parse_subject(word).and_then(|it| player.subject_name(it)).is_none() =>
        {
            let example =
                player.followable().first().map(|first| format!(" such as {}", first.word()));
            Some(format!(
                "“{}” is not in the picture; link to a thing{}, to a run (#/…) or to an http(s) \
                 address",
                link::shorten(word),
                example.unwrap_or_default()
            ))
        }
        _ => None,
    };
    let blocks = blocks(text);
    let mut all: Vec<_> =
        blocks.iter().flat_map(Block::spans).flat_map(pieces).filter_map(error).collect();
    for block in &blocks {
        if let Block::Code(lines) = block {
            all.extend(lines.iter().filter_map(|line| fault_of_condition(player, line.lit_when?)));
        }
    }
    all
}

/// Whether one of the step's controls makes this move in this run.
fn can_move(step: &DraftStep, player: &mut dyn Player, change: &str) -> bool {
    let parts =
        Parts::named(player.parts(), &step.parts.iter().map(String::as_str).collect::<Vec<_>>());
    let scene = player.scene(&View { parts, ..Screen::POST.view() });
    step.controls.iter().filter_map(|control| control.input(player.schema()).ok()).any(|input| {
        match input {
            Input::Button { action } => action == change,
            Input::Text { start } => change.starts_with(start),
            Input::Stops(stops) => stops.position_of(change).is_some(),
            Input::Handles => handles(player, &scene).iter().any(|offer| offer.act == change),
            setting => setting_in(change).is_some_and(|(key, value)| setting.can_set(key, value)),
        }
    })
}

/// A right solution misses its goal if the step ends before its effect.
fn fault_of_early_end(task: &Task, solved: &dyn Player) -> Option<String> {
    if task.is_solved(solved) {
        return None;
    }
    let (mut later, _) = solved.open_beside(&solved.link());
    later.seek(later.settled_at().max(solved.now()));
    task.is_solved(&*later).then(|| {
        let ends = time::with_unit(solved.now());
        let rests = time::with_unit(later.now());
        format!(
            "the step ends at {ends}, before the solution meets the task’s goal; set Until to \
             {rests}"
        )
    })
}

fn why_unsolved(task: &Task, solved: &dyn Player) -> String {
    let is_missed =
        |text: &&String| !Condition::read(text).is_ok_and(|condition| condition.is_met(solved));
    let missed =
        task.goal.iter().find(is_missed).map(|text| link::shorten(text)).unwrap_or_default();
    format!("the solution does not meet the task’s goal “{missed}”; change one of them")
}

/// A step's run, at the end of the step.
pub struct StepRun {
    pub player: Box<dyn Player>,
    entry: Entry,
    complaints: Vec<Complaint>,
}

impl StepRun {
    pub fn new(entry: &Entry, step: &DraftStep) -> StepRun {
        let (_, mut complaints) = link::parse(&format!("#/?{}", step.state));
        let (mut player, more) = (entry.open)(&step.link());
        complaints.extend(more);
        player.seek(step.until.max(player.now()));
        StepRun { player, entry: *entry, complaints }
    }

    /// What does not fit this run. The step may have other words than the one with which the run
    /// was made.
    pub fn faults(&self, step: &DraftStep) -> Vec<String> {
        let controls = step
            .controls
            .iter()
            .filter_map(|control| self.fault_of_control(step, control))
            .collect();
        let explanation = match &step.task {
            Some(task) => self.faults_of_task(step, task),
            None => faults_of_text(&*self.player, &step.text),
        };
        let guess =
            self.faults_of_guess(step).unwrap_or_else(|why| vec![format!("in the guess, {why}")]);
        [
            self.faults_of_run(step),
            explanation,
            guess,
            self.faults_of_words(step),
            controls,
            self.faults_of_picture(step),
        ]
        .concat()
    }

    fn fault_of_control(&self, step: &DraftStep, control: &Control) -> Option<String> {
        let why = control
            .error(&*self.player)
            .or_else(|| self.fault_of_stops(step, &Stops::read(&control.target)?.ok()?))?;
        Some(format!("in the control {}: {why}", link::shorten(&control.target)))
    }

    fn fault_of_stops(&self, step: &DraftStep, stops: &Stops) -> Option<String> {
        let mut attempt = Attempt::new(step.link(), step.until);
        stops.choose(stops.own, &mut attempt);
        let (marked, _) = (self.entry.open)(&attempt.link_at(attempt.until));
        let values = |run: &dyn Player| {
            run.readouts().into_iter().map(|readout| readout.text).collect::<Vec<_>>()
        };
        let differs = values(&*marked) != values(&*self.player);
        differs.then(|| "the value with * changes the run; mark the one that the run has".into())
    }

    /// A task is unsolved at first, and the step's controls can make a solution that solves it. The
    /// step's explanation is about the solved run.
    fn faults_of_task(&self, step: &DraftStep, task: &Task) -> Vec<String> {
        if task.goal.is_empty() || task.solution.is_empty() {
            // `DraftStep::unfinished` names these.
            return Vec::new();
        }
        let check = |player: &mut dyn Player, change: &str| {
            if can_move(step, player, change) {
                Ok(())
            } else {
                Err("no control of this step does that".to_string())
            }
        };
        let attempt = Attempt::new(step.link(), step.until);
        let solved = match attempt.after_moves(
            &task.solution,
            &self.entry,
            &step.controls,
            step.after_action,
            &check,
        ) {
            Ok(attempt) => (self.entry.open)(&attempt.link_at(attempt.until)).0,
            Err(why) => return vec![format!("in the solution, {why}")],
        };
        // This comes first, because the goal may name a figure that has no value yet.
        if let Some(error) = fault_of_early_end(task, &*solved) {
            return vec![error];
        }
        let mut all: Vec<_> =
            task.goal.iter().filter_map(|text| fault_of_condition(&*solved, text)).collect();
        if all.is_empty() && !task.is_solved(&*solved) {
            all.push(why_unsolved(task, &*solved));
        }
        if task.is_solved(&*self.player) {
            all.push(
                "the task is solved before the reader does anything; change its run or its goal"
                    .into(),
            );
        }
        all.extend(faults_of_text(&*solved, &step.text));
        for (condition, words) in &step.metadata.not_yet {
            if !condition.is_empty() {
                all.extend(fault_of_condition(&*solved, condition));
            }
            all.extend(faults_of_text(&*solved, words));
        }
        all
    }

    fn faults_of_guess(&self, step: &DraftStep) -> Result<Vec<String>, String> {
        let Some(guess) = Variation::read(&step.metadata)? else { return Ok(Vec::new()) };
        let attempt = Attempt::new(step.link(), step.until);
        let attempt = attempt.after_moves(
            &guess.moves,
            &self.entry,
            &step.controls,
            step.after_action,
            &|_, _| Ok(()),
        )?;
        let (changed, complaints) = (self.entry.open)(&attempt.link_at(attempt.until));
        if let Some(Complaint { part, why }) = complaints.first() {
            return Err(format!("{part}: {why}"));
        }
        let mut all =
            [faults_of_text(&*self.player, guess.question), faults_of_text(&*changed, guess.reply)]
                .concat();
        all.extend(unknown("readout", guess.readout, &keys_with_values(&*changed)));
        Ok(all)
    }

    /// The faults of all words but the explanation.
    fn faults_of_words(&self, step: &DraftStep) -> Vec<String> {
        let player = &*self.player;
        let mut texts = vec![&step.lead, &step.metadata.slide, &step.metadata.notes];
        texts.extend(step.controls.iter().map(|control| &control.label));
        texts.extend(step.task.iter().flat_map(|task| [&task.text, &task.hint]));
        if let Some(question) = &step.question {
            texts.push(&question.text);
            texts.extend(question.choices.iter().map(|choice| &choice.remark));
        }
        let mut all: Vec<_> =
            texts.into_iter().flat_map(|text| faults_of_text(player, text)).collect();
        let answer =
            step.question.as_ref().map(|question| &question.readout).filter(|key| !key.is_empty());
        all.extend(answer.and_then(|key| unknown("readout", key, &keys_with_values(player))));

        let checks: Vec<_> = player.checks().iter().map(|check| check.key).collect();
        all.extend(match &step.fact {
            Fact::Readout(key) | Fact::Named(key, _) => unknown(
                "readout",
                key,
                &player.readouts().iter().map(|readout| readout.key).collect::<Vec<_>>(),
            ),
            Fact::Check(key) => unknown("check", key, &checks),
            Fact::Auto | Fact::None => None,
        });
        all.extend(step.breaks.iter().filter_map(|key| unknown("check", key, &checks)));
        all
    }

    fn faults_of_run(&self, step: &DraftStep) -> Vec<String> {
        let player = &self.player;
        let link = step.link();
        let mut all: Vec<_> = self
            .complaints
            .iter()
            .map(|it| format!("in the run, {}: {}", it.part, it.why))
            .collect();
        if step.until > player.end() {
            all.push(format!(
                "the run ends at {}; choose an earlier moment for Until",
                time::with_unit(player.end())
            ));
        }
        if let Some(begins) = link.at.filter(|begins| step.until > 0 && step.until < *begins) {
            all.push(format!(
                "the step ends before it begins; set Until to {} or later",
                time::with_unit(begins)
            ));
        }
        if let Some((at, action)) = link.actions.iter().find(|(at, _)| *at > player.now()) {
            let action = link::shorten(action);
            let at = time::with_unit(*at);
            all.push(format!(
                "the step ends before its action {action}; set Until to {at} or later"
            ));
        }
        if link.versus.is_some() {
            all.push(
                "a step shows one run; remove the parts vs. and compare= from its link".into(),
            );
        }
        all
    }

    fn faults_of_picture(&self, step: &DraftStep) -> Vec<String> {
        let player = &self.player;
        let parts = crate::Parts::keys(player.parts());
        let mut all: Vec<_> =
            step.parts.iter().filter_map(|key| unknown("part", key, &parts)).collect();
        if !step.charts.is_empty() {
            let charts = player
                .charts()
                .into_iter()
                .chain(player.studies().into_iter().map(|study| study.chart()));
            let charts: Vec<&str> = charts.map(|chart| chart.key).collect();
            all.extend(step.charts.iter().filter_map(|key| unknown("chart", key, &charts)));
        }
        if step.picture == Picture::Diagram && player.diagram_placeholder().is_empty() {
            all.push("this explainer has no diagram; remove the line Picture".into());
        }
        all
    }

    /// Our own lessons list every check that fails, so that a change of the model cannot break one
    /// unseen.
    fn unexpected_verdicts(&self, step: &DraftStep) -> Vec<String> {
        let unexpected = |check: crate::Check| match (
            check.verdict,
            step.breaks.iter().any(|key| key == check.key),
        ) {
            (Verdict::Holds, true) => {
                Some(format!("the check “{}” holds; remove it from Breaks", check.key))
            }
            (Verdict::Broken(_, why), false) => Some(format!(
                "a check fails: {why} If that is meant, add “- Breaks: `{}`”",
                check.key
            )),
            _ => None,
        };
        self.player.checks().into_iter().filter_map(unexpected).collect()
    }
}
