//! The options of a question, and a task, as HTML.

use super::run_marks::Described;
use super::words::with_names_kept;
use super::{Html, Words, button, div, fragment, handle, tag};
use teaching::Predict;
use teaching::lesson::Task;

/// If an option has more characters than this, each option gets a line of its own.
const SHORT_OPTION: usize = 15;

/// A button for each option. `names` are the proper names in the picture, such as servers' names,
/// which a browser must not translate.
pub fn options(ask: &Predict, names: &[String]) -> Html {
    let has_rows = ask.options.iter().any(|(label, _)| label.chars().count() > SHORT_OPTION);
    let option = |((label, _), number): (&(&str, f64), u32)| {
        button("")
            .data(handle::CHOICE, &number.to_string())
            .child(tag("span").child(with_names_kept(label, names)))
    };
    div(if has_rows { "answers rows" } else { "answers" })
        .children(ask.options.iter().zip(1..).map(option))
}

pub fn task(task: &Task, words: Words) -> Html {
    fragment()
        .child(tag("p").class("kicker").text("Your turn"))
        .child(tag("p").class("ask").child(words.line(&task.text)))
}

/// A task's status line, its hint, and the button for its solution.
pub fn task_help(task: &Task, words: Words) -> Html {
    let hint = Described::Start
        .by(tag("details"))
        .child(tag("summary").text("A hint"))
        .child(Described::Start.mark())
        .child(tag("p").child(words.line(&task.hint)));
    let state = div("row")
        .child(tag("p").is(handle::TASK_STATE).attr("role", "status"))
        .child(reset_button());
    handle::TASK_HELP
        .div()
        .child(state)
        .child(hint)
        .child(button("linkish").is(handle::SOLVE).text("Skip, and show a solution"))
}

pub fn reset_button() -> Html {
    button("linkish").is(handle::RESET).text("Start again")
}
