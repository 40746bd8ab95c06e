//! Invariants for lessons on one screen: the picture shows what the text is about, is large enough
//! to read, and does not give the answer away.

use crate::steps::{LessonStep, is_inside, overlap, steps};
use crate::tier;
use draw::scene::{Scene, Shape};
use explainer::Registration;
use explainer::{Gutters, Parts, Player, SettingSpec, View};
use std::collections::BTreeSet;
use teaching::fact::{evidence, reveals_answer};
use teaching::lesson::{Attempt, Control, Input};
use teaching::prose;
use teaching::snapshots::{self, Screen};

pub(crate) fn assert_none(wrong: Vec<String>) {
    assert!(wrong.is_empty(), "{} faults:\n{}", wrong.len(), wrong.join("\n"));
}

/// Explore with the second picture below the first, with the second picture beside it, and on a
/// phone.
const EXPLORE: [Screen; 3] =
    [Screen::EXPLORE, Screen { width: 500.0, ..Screen::EXPLORE }, Screen::EXPLORE_PHONE];

/// The first fault of a picture: it is too large for its container, or has text that is too small,
/// cut off, or on top of other text.
pub(crate) fn fault(scene: &Scene, Screen { width, height, text, .. }: Screen) -> Option<String> {
    if scene.height > height + 0.5 || (scene.width - width).abs() > 0.5 {
        return Some(format!("{}×{}", scene.width, scene.height));
    }
    let least = if text > 14.0 { text * 0.9 } else { 13.0 };
    let mut earlier_texts: Vec<(&Shape, &str)> = Vec::new();
    for shape in scene.shapes() {
        if !is_inside(shape, scene) {
            return Some(format!("{shape:?} leaves the picture"));
        }
        let Shape::Text { size, text, .. } = shape else { continue };
        if *size < least {
            return Some(format!("“{text}” has {size} px"));
        }
        if let Some((_, other)) = earlier_texts.iter().find(|(other, _)| overlap(shape, other)) {
            return Some(format!("“{text}” lies on “{other}”"));
        }
        earlier_texts.push((shape, text));
    }
    None
}

/// The runs at both ends of a slider, or with each choice.
pub(crate) fn extremes(at: &LessonStep, control: &Control) -> Vec<Attempt> {
    let changed = |change: &dyn Fn(&mut Attempt)| {
        let mut attempt = at.step.attempt();
        change(&mut attempt);
        attempt
    };
    let set =
        |spec: SettingSpec, value| changed(&|attempt| attempt.set(spec.key, &spec.write(value)));
    match control.input(at.begun().schema()) {
        Ok(Input::Slider { spec, .. }) => {
            vec![set(spec, spec.range().0), set(spec, spec.range().1)]
        }
        Ok(Input::Choice { spec, options, .. } | Input::Toggle { spec, options, .. }) => {
            options.iter().map(|(value, _)| set(spec, *value)).collect()
        }
        Ok(Input::SheetNumber { name }) => {
            let run = at.begun();
            let Ok(number) = teaching::lesson::SheetNumber::find(&*run, name) else {
                return Vec::new();
            };
            [0, number.values.len() - 1]
                .map(|end| changed(&|attempt| _ = number.choose(end, &*run, attempt)))
                .into()
        }
        Ok(Input::Stops(stops)) => {
            [0, stops.last()].map(|end| changed(&|attempt| stops.choose(end, attempt))).into()
        }
        _ => Vec::new(),
    }
}

/// At both ends of a slider and with each choice, the run keeps its actions and the picture can be
/// read. Not all of these pictures are the same.
pub fn every_control_changes_its_picture(topic: &Registration) {
    let mut wrong = Vec::new();
    for at in tier::sample(steps(topic)) {
        for control in &at.step.controls {
            let attempts = extremes(&at, control);
            if attempts.is_empty() {
                continue;
            }
            let mut pictures = BTreeSet::new();
            for attempt in attempts {
                let (mut player, bad) = (topic.entry.open)(&attempt.link_at(attempt.until));
                let mut faults: Vec<_> = bad.into_iter().map(|complaint| complaint.why).collect();
                let mut drawn = String::new();
                for room in [Screen::ARTICLE, Screen::TASK, Screen::ARTICLE_PHONE] {
                    let scene = snapshots::of_step(&mut *player, at.step, room);
                    faults.extend(fault(&scene, room));
                    drawn += &draw::svg::svg(&scene, Default::default(), "");
                }
                pictures.insert(drawn);
                wrong.extend(
                    faults.iter().map(|why| {
                        format!("{} as {}: {why}", at.place, link::write(&attempt.link))
                    }),
                );
            }
            if pictures.len() < 2 {
                wrong.push(format!("{}: the control {} changes nothing", at.place, control.target));
            }
        }
    }
    assert_none(wrong);
}

pub fn every_explainer_fits_the_place_it_has_in_explore(topic: &Registration) {
    let mut wrong = Vec::new();
    let entry = topic.entry;
    for opening in ["", entry.meta.opening] {
        let (mut player, _) =
            (entry.open)(&link::parse(&format!("#/{}?{opening}", entry.meta.slug)).0);
        let end = player.end();
        for at in [player.now(), end / 2, end] {
            player.seek(at);
            for room in EXPLORE {
                for parts in [Parts::NONE, Parts::ALL.with_buttons(player.parts())] {
                    let view = View { parts, ..room.view() };
                    if let Some(why) = fault(&player.scene(&view), room) {
                        wrong.push(format!(
                            "{}?{opening} at {at}, {room:?}, {parts:?}: {why}",
                            entry.meta.slug
                        ));
                    }
                }
            }
            if let Some(why) = fault_of_diagram(&mut *player) {
                wrong.push(format!("{}?{opening} at {at}, its diagram: {why}", entry.meta.slug));
            }
        }
    }
    assert_none(wrong);
}

/// Checks the second picture, which is either a strip below the play bar or beside the main one.
fn fault_of_diagram(player: &mut dyn Player) -> Option<String> {
    let is_below = player.is_diagram_below();
    let (width, height) = if is_below { (838.0, 134.0) } else { (338.0, 384.0) };
    let gutters = is_below.then_some(Gutters { left: 122.0, right: 78.0 });
    let scene = player.diagram(&View { gutters, ..View::sized(width, height) })?;

    // A diagram below the play bar may be taller than its container, because it scrolls.
    let height = if is_below { scene.height.max(height) } else { height };
    fault(&scene, Screen { width, height, ..Screen::EXPLORE })
}

/// A step is also a slide, so its texts have limits.
pub fn every_steps_words_fit_their_places(topic: &Registration) {
    let mut wrong = Vec::new();
    for at in steps(topic) {
        let player = at.ended();
        let letters = |text: &str| prose::blocks::plain(text, &player.readouts()).chars().count();
        let mut limit = |what: &str, text: &str, most: usize| {
            let n = letters(text);
            if n > most {
                wrong.push(format!("{}: {what} has {n} letters, more than {most}", at.place));
            }
        };
        limit("the title", at.step.title, 44);
        // A slide of an essay shows only its line `Slide`, and one of an algorithm only its rules.
        if !at.is_in_essay() && at.step.rules().is_none() {
            let whole = [at.step.lead, at.step.prompt(), at.step.text].join("\n\n");
            limit("the text", at.step.text, 520);
            limit("the text before the figure", at.step.lead, 520);
            limit("the whole step", &whole, 900);
        }
        limit("the task", at.step.task.as_ref().map_or("", |task| &task.text), 200);
        for player in [&at.begun(), &player] {
            let caption =
                player.events().last().map(|event| format!("{} {}", event.head, event.text));
            limit("the caption", &caption.unwrap_or_default(), 170);
        }
        if let Some(ask) = &at.step.ask {
            let (introduction, question) = ask.parts();
            limit("the text before the question", introduction, 330);
            limit("the question", question, 120);
            for (label, _) in ask.options {
                limit("an option", label, 40);
            }
            if !question.ends_with('?') || ask.options.len() > 4 || ask.options.len() == 1 {
                wrong.push(format!(
                    "{}: “{question}” with {} options",
                    at.place,
                    ask.options.len()
                ));
            }
        }
    }
    assert_none(wrong);
}

pub fn no_text_begins_with_a_bare_readout(topic: &Registration) {
    let bare = |text: &str| text.starts_with('{');
    let wrong = steps(topic).filter(|at| {
        bare(at.step.text) || at.step.ask.as_ref().is_some_and(|ask| bare(ask.question))
    });
    assert_none(wrong.map(|at| format!("{}: {}", at.place, at.step.text)).collect());
}

const WORDS: [&str; 11] =
    ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];

/// Neither title nor text, caption or picture may contain the answer before it is given. Small
/// whole numbers are everywhere in a picture (“partition 2”), so they count only in the title.
pub fn no_step_tells_its_answer_before_the_question(topic: &Registration) {
    let mut wrong = Vec::new();
    for at in steps(topic) {
        let Some(ask) = &at.step.ask else { continue };
        let end = at.ended();
        let Some(truth) = ask.correct_answer(&end.readouts()) else { continue };
        let mut begun = at.begun();
        let small = truth.shown.parse::<usize>().ok().filter(|n| *n < 100);
        let mut answers = vec![truth.shown.clone()];
        if let Some((label, _)) = truth.right.and_then(|right| ask.options.get(right)) {
            answers.push(label.to_string());
        }
        let title = at.step.title.to_lowercase();
        let number_word = small.and_then(|number| WORDS.get(number));
        if answers.iter().any(|answer| reveals_answer(&title, &answer.to_lowercase()))
            || number_word.is_some_and(|word| reveals_answer(&title, word))
        {
            wrong.push(format!("{}: its title “{}” tells {answers:?}", at.place, at.step.title));
        }
        if small.is_some() {
            continue;
        }
        let caption = begun
            .events()
            .last()
            .map(|event| format!("{} {}", event.head, event.text))
            .unwrap_or_default();
        let scene = snapshots::of_step(&mut *begun, at.step, Screen::DESK);
        let drawn = scene.shapes().filter_map(|shape| match shape {
            Shape::Text { text, .. } => Some(text.clone()),
            _ => None,
        });
        let (introduction, _) = ask.parts();
        for text in
            [caption, introduction.to_string(), at.step.lead.into()].into_iter().chain(drawn)
        {
            if let Some(answer) = answers.iter().find(|answer| reveals_answer(&text, answer)) {
                wrong.push(format!("{}: “{text}” tells {answer}", at.place));
            }
        }
    }
    assert_none(wrong);
}

/// Beside its caption, a lesson's step can show a number or a check. A step with a question must
/// show one.
pub fn every_question_has_its_readout(topic: &Registration) {
    let without = steps(topic).filter(|at| {
        at.step.ask.is_some() && evidence(&*at.begun(), at.step, &at.ended().readouts()).is_none()
    });
    assert_none(without.map(|at| at.place).collect());
}

/// The first picture of a lesson has few labels.
pub fn every_lesson_begins_with_little_to_see(topic: &Registration) {
    const MOST: usize = 24;
    let mut wrong = Vec::new();
    let first_steps = steps(topic).filter(|at| at.step.name == at.lesson.first_step());
    for at in first_steps.filter(|at| !at.lesson.is_in_short()) {
        let mut player = at.begun();
        let scene = snapshots::of_step(&mut *player, at.step, Screen::DESK);
        let labels = scene.shapes().filter(|shape| matches!(shape, Shape::Text { .. })).count();
        if labels > MOST {
            wrong.push(format!("{}: {labels} labels", at.place));
        }
    }
    assert_none(wrong);
}
