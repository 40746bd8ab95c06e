//! One step in an article: its text, its figure, and a guess or a task. Everything has its final
//! size, so that nothing moves when the WebAssembly has loaded.

use super::{Pictures, listing, outline};
use crate::markup::algorithm;
use crate::markup::alternatives;
use crate::markup::controls::controls;
use crate::markup::run_marks::{self, Described};
use crate::markup::{
    Html, Words, address, button, div, fragment, handle, icon, link, prompts, tag,
};
use explainer::player::Timeline;
use explainer::{Entry, Player, Readout, revision};
use teaching::algorithm::{Cursor, Rules, Walkthrough};
use teaching::handout::{self, Plots};
use teaching::lesson::{ArticleMode, Depth, Variation};
use teaching::snapshots::Screen;
use teaching::{Lesson, Step, StepName};

/// The SVG path of the play icon.
const PLAY: &str = "M7 5l12 7-12 7z";

pub fn section(
    entry: &Entry,
    lesson: &'static Lesson,
    step: &'static Step,
    pictures: &mut Pictures,
) -> Html {
    let name = address::step_name(lesson.slug, step.name);
    let mut run = handout::run(entry, step);
    let readouts = if step.task.is_some() {
        handout::quoted(entry, step, &*handout::explained(entry, step))
    } else {
        handout::quoted(entry, step, &*run)
    };
    let screens = [Screen::in_article(step), Screen::ARTICLE_PHONE];
    let mut with_rules = step.rules().map(|_| pictured_run(entry, step));
    let pictured = with_rules.as_mut().map_or(&mut run, |(run, _)| run);
    let picture = frame(pictures.add_still(&mut **pictured, step, &name, screens));

    // The text before and after the figure.
    let words = Words { readouts: &readouts, run: Some(&*run) };
    let (before, after) = step.texts();
    let mut before = handle::PROSE.div().child(words.blocks(before));
    if step.ask.is_some() && !step.article_prompt().is_empty() {
        before = before.child(tag("p").child(words.line(step.article_prompt())));
    }
    let after = Described::by_explanation(step)
        .by(div("after"))
        .child(mark_under_figure(step))
        .children(pictures.add_charts(Plots::of(entry, step), step.topic, &name))
        .child(handle::PROSE.div().children(answer(step, &readouts)).child(words.blocks(after)));

    let section = tag("section").is(handle::PASSAGE).attr("data-step", &name);
    // The id of step 1 is on its chapter.
    let section = if step.name == StepName::DEFAULT {
        section
    } else {
        section.attr("id", &address::id(step.topic, &name))
    };
    let before = [run_marks::mark_with_reset(), heading(entry, lesson, step), before];
    let section = section.child(Described::Start.by(div("before")).children(before));
    let bar = div("figure-bar")
        .children(play_button(step, &*run, &step.metadata.replay))
        .child(controls(step, &*run));
    let foot = foot(entry, lesson, step);
    if let Some((rules, (run, walkthrough))) = step.rules().zip(with_rules) {
        let cursor = walkthrough.beside(&*run);
        return section.child(algorithm_figure(step, &rules, cursor, words, [picture, bar, foot]));
    }
    let table = step.alternatives().map(|table| {
        alternatives::table(&table, &step.link(), Some(&table.all_cells(entry, &step.attempt())))
    });
    let figure = handle::FIGURE.html().label(step.title).child(picture).children(table);
    let live_values = run_marks::live_values(step, &*run, &readouts);
    if let Some(task) = &step.task {
        let words_of_task = div("task-words").child(prompts::task(task, words));
        let figure = figure.child(foot).children(live_values);
        let parts = [words_of_task, figure, bar, prompts::task_help(task, words), after];
        return section.child(handle::TASK.div().children(parts));
    }
    let figure = figure.child(div("under").children([bar, foot])).children(live_values);
    section.child(figure).child(after).children(guess(entry, step, words))
}

/// In an essay, only chapters have headings.
fn heading(entry: &Entry, lesson: &Lesson, step: &Step) -> Html {
    match lesson.depth {
        Depth::Deeper => tag("h2").text(step.title),
        Depth::Main if outline(entry).is_essay() => fragment(),
        Depth::Main => tag("h3").text(step.title),
    }
}

/// On a phone, the mark above a step's heading is out of sight of its controls. So there is one
/// under the figure, even if no text follows.
fn mark_under_figure(step: &Step) -> Html {
    if step.task.is_some() { Described::Solution.mark() } else { run_marks::mark_with_reset() }
}

/// The run of a step as its figure opens: at the first event of its rules, or else at its end. Also
/// returns all those events.
pub fn pictured_run(entry: &Entry, step: &Step) -> (Box<dyn Player>, Walkthrough) {
    let mut run = handout::run(entry, step);
    let walkthrough = Walkthrough::of_step(step, &*run, run.now());
    let first = walkthrough.beside(&*run).first();
    if step.is_stepped()
        && let Some(stop) = first.and_then(|first| walkthrough.stop_after(first))
    {
        run.seek_stop(stop);
    }
    (run, walkthrough)
}

/// The picture and its controls beside the rules, and the explanation under both.
fn algorithm_figure(
    step: &Step,
    rules: &Rules,
    cursor: Cursor,
    words: Words,
    [picture, bar, foot]: [Html; 3],
) -> Html {
    // A missing anchor has already failed the build, when it wrote the topic's listings.
    let source = listing::of(&rules.includes, cursor).unwrap_or_default();
    let (before, after) = step.blocks_around_rules();
    let notes =
        handle::PROSE.div().children(before.iter().chain(&after).map(|block| words.block(block)));

    let under = div("under").children([bar, algorithm::stepper(cursor), foot]);
    handle::FIGURE
        .html()
        .class("algorithm-figure")
        .label(step.title)
        .child(div("picture-side").children([picture, under]))
        .child(algorithm::panel(step, rules, cursor, source))
        .child(div("after").child(notes))
}

/// The still, and the place of the live picture over it.
pub fn frame(still: Html) -> Html {
    handle::FRAME.div().children([still, handle::LIVE_PLACE.div(), handle::FRAME_MIDDLE.div()])
}

/// `None` if nothing moves in the step.
pub fn play_button(step: &Step, run: &dyn Timeline, label: &str) -> Option<Html> {
    let has_motion = run.is_playable() && step.end() > step.link().at.unwrap_or(0);
    if !has_motion {
        return None;
    }
    let play = handle::PLAY.button().child(icon(PLAY));
    Some(match label {
        "" => play.label("Play"),
        label => play.class("pill").data(handle::PLAY_LABEL, label).text(label),
    })
}

/// The line of links under a figure.
fn foot(entry: &Entry, lesson: &Lesson, step: &Step) -> Html {
    let run = link::Link { back: lesson.link(step.name).lesson, ..step.link() };
    let explore = link(&link::write(&revision::stamped(run, entry.meta.corrections.len())))
        .is(handle::TO_RUN);
    // Other figures have their Reset button beside a verdict, or in the mark under them.
    let reset = step.rules().is_some().then(prompts::reset_button);
    let explore = explore.text("Open in Explore ›");
    div("figure-foot").child(handle::FACT_PLACE.div()).children(reset).child(explore)
}

/// The answer to a question in the prose, unless the explanation has that number.
fn answer(step: &Step, readouts: &[Readout]) -> Option<Html> {
    let ask = step.ask.as_ref()?;
    let placeholder = format!("{{{}}}", ask.readout);
    if step.metadata.article_mode != ArticleMode::Whole || step.text.contains(&placeholder) {
        return None;
    }

    let truth = ask.correct_answer(readouts)?;
    let right_option = truth.right.and_then(|index| ask.options.get(index));
    let right = right_option.map_or(&*truth.shown, |(label, _)| label);
    let in_bold = tag("b").class("figure").text(right.trim_end_matches('.'));
    Some(tag("p").text("The answer: ").child(in_bold).text("."))
}

/// An optional multiple-choice guess about a variation of the step. It follows the explanation,
/// which would otherwise read as its answer. The reply is hidden until the reader chooses.
fn guess(entry: &Entry, step: &Step, words: Words) -> Option<Html> {
    let guess = Variation::read(&step.metadata).ok()??;
    let attempt = step.with_moves(entry, &guess.moves)?;
    let (varied_run, _) = (entry.open)(&attempt.link_at(attempt.until));
    let readouts = varied_run.readouts();
    let right = guess.right(&readouts)?;
    let options = guess.options.iter().enumerate().map(|(index, (label, _))| {
        handle::GUESS_OPTION.button().flag(handle::RIGHT_OPTION.name(), index == right).text(label)
    });
    let reply = tag("p")
        .child(tag("b").is(handle::GUESS_VERDICT))
        .text(" ")
        .child(Words { readouts: &readouts, ..words }.line(guess.reply));
    let reply = reply.text(" ").child(button("linkish").is(handle::WATCH).text("Watch it ↑"));
    Some(Described::Guess.by(handle::GUESS.div()).children([
        Described::Guess.mark(),
        tag("p").child(tag("small").text("Guess, if you like ")).child(words.line(guess.question)),
        div("options").children(options),
        div("reply").attr("role", "status").child(reply),
    ]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::article::Stills;

    #[test]
    fn a_figure_has_a_name_and_its_still_begins_with_the_note() {
        let entry = crate::explainers::find("hash-ring").unwrap();
        let lesson = teaching::lessons_of(entry).last().unwrap();
        let html = section(
            entry,
            lesson,
            &lesson.steps[0],
            &mut Pictures { stills: Stills::Drawn, files: Vec::new() },
        )
        .written();
        let name = format!("<figure aria-label=\"{}\"", lesson.steps[0].title);
        for expected in [&name, "alt=\"Hazel joins, and takes only", "translate=\"no\">Hazel<"] {
            assert!(html.contains(expected), "no {expected} in {html}");
        }
    }
}
