//! Draws a question as a visitor meets it: at rest, during and after each button, and at both ends
//! of each setting. Each picture comes with the numbers that the chart shows beside it.

use crate::visit::{DESK, Visit};
use crate::{Command, Plan, Question, Scale, Setting};
use draw::svg::svg;
use draw::theme::Theme;
use explainer::Entry;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// `cargo xtask sheet` sets this variable to a folder.
const DRAW_INTO: &str = "DRAW_PICTURES_INTO";

/// The folder for a topic's strips, if they are asked for.
pub fn folder_for(entry: &Entry) -> Option<PathBuf> {
    Some(Path::new(&std::env::var_os(DRAW_INTO)?).join(format!("{}-questions", entry.meta.slug)))
}

/// Writes each picture as `NAME-N.svg`, and `NAME.html`, which shows them with their captions.
pub fn write(folder: &Path, entry: &'static Entry, question: &'static Question) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let mut page = format!("<h2>{}: {}</h2>\n", question.name, escape(question.title));
    for (index, (caption, picture)) in Strip::of(entry, question).frames.iter().enumerate() {
        let file = format!("{}-{index}.svg", question.name);
        fs::write(folder.join(&file), picture)?;
        page += &format!("<section><img src=\"{file}\"><p>{}</p></section>\n", escape(caption));
    }
    fs::write(folder.join(format!("{}.html", question.name)), page)
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}

#[derive(Default)]
struct Strip {
    /// Each picture's caption and SVG.
    frames: Vec<(String, String)>,
    /// The charts that have been computed, by their plans.
    charts: Vec<(Plan, crate::Chart)>,
}

impl Strip {
    fn of(entry: &'static Entry, question: &'static Question) -> Strip {
        let mut strip = Strip::default();
        let at_rest = Visit::open(entry, question, &question.run);
        let first_chart = question.charted_settings().next();
        strip.add("At rest", &mut at_rest.duplicate(), first_chart);

        if let Some((story, playing)) = question.story.as_ref().zip(at_rest.with_story()) {
            strip.add_play(&story.label(&*at_rest.run), playing, &[1, 2, 4], first_chart);
        }
        for (index, button) in
            question.actions.iter().filter_map(|action| action.button(&*at_rest.run)).enumerate()
        {
            let is_main = index == 0 && question.story.is_none();
            if let Some(Command::Act(action)) = button.command
                && let Ok(playing) = at_rest.with_action(&action)
            {
                let seconds: &[u64] = if is_main { &[1, 2, 4] } else { &[1] };
                strip.add_play(&button.label, playing, seconds, first_chart);
            }
        }
        for setting in &question.settings {
            strip.add_ends(&at_rest, setting);
        }
        strip
    }

    /// The pictures these many seconds after a press, and when all is over.
    fn add_play(
        &mut self,
        label: &str,
        mut visit: Visit,
        seconds: &[u64],
        chart: Option<&'static Setting>,
    ) {
        let pressed_at = visit.run.now();
        let over_at = visit.over_at();
        let pace = visit.run.meta().pace;
        for second in seconds.iter().filter(|second| pressed_at + *second * pace < over_at) {
            visit.run.seek(pressed_at + second * pace);
            self.add(&format!("“{label}” after {second} s"), &mut visit, chart);
        }
        visit.run.seek(over_at);
        let tenths = 10 * over_at.saturating_sub(pressed_at) / pace;
        self.add(
            &format!("“{label}” over, after {}.{} s", tenths / 10, tenths % 10),
            &mut visit,
            chart,
        );
    }

    /// Both ends of a setting, after the story if there is one.
    fn add_ends(&mut self, at_rest: &Visit, setting: &'static Setting) {
        let Visit { question, run, .. } = at_rest;
        let Some(scale) = Scale::of(question, setting, &**run) else { return };
        for stop in scale.stops.first().into_iter().chain(scale.stops.last()) {
            let mut visit = at_rest.with_stop(&scale, stop).played(Visit::over_at);
            let chart = if setting.is_charted() {
                Some(setting)
            } else {
                question.charted_settings().next()
            };
            self.add(&format!("{}: {}", scale.label, stop.label), &mut visit, chart);
        }
    }

    fn add(&mut self, when: &str, visit: &mut Visit, chart: Option<&'static Setting>) {
        let numbers = chart.map(|setting| self.numbers(visit, setting)).unwrap_or_default();
        self.frames
            .push((format!("{when}. {numbers}"), svg(&visit.scene(DESK), Theme::Light, when)));
    }

    fn numbers(&mut self, visit: &Visit, setting: &'static Setting) -> String {
        let Some(plan) = visit.plan(setting) else { return "The chart does not apply.".into() };
        let Some(dot) = plan.scale.dot(&*visit.run) else { return "The chart has no dot.".into() };
        let known = self.charts.iter().position(|(known, _)| known.trials() == plan.trials());
        let index = known.unwrap_or_else(|| {
            self.charts.push((plan.clone(), plan.compute(visit.entry)));
            self.charts.len() - 1
        });
        let chart = &self.charts[index].1;
        format!(
            "Chart at {} = {}: {}",
            plan.scale.label,
            plan.scale.stops[dot].label,
            chart.values_at(dot)
        )
    }
}
