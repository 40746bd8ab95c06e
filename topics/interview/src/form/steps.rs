//! The form's pages for choosing a problem, and for the steps “Ask” and “Estimate”.

use super::{go_on, report, start_anew};
use crate::model::estimates::{Estimate, Guess};
use crate::model::facts::{Facts, is_factor};
use crate::model::problem::Problem;
use crate::model::question::Question;
use crate::model::record::{Record, Step};
use crate::readouts::known;
use crate::world::World;
use explainer::form::{Button, Control, Input, TextStyle};
use explainer::words::count;

pub fn choose(record: &Record) -> Vec<Control> {
    let start = |problem: Problem| {
        let profile = problem.profile();
        Button::new(
            &format!("start/{}", profile.key),
            &format!("{}. {}", profile.title, profile.prompt),
        )
    };
    let hint = "Each number has other answers.".into();
    vec![
        Control::Title("Choose a problem".into()),
        TextStyle::Plain.text(
            "Ask for the requirements, estimate the load, choose an API and keys, build a design, \
             and predict how it breaks. All of it really runs, and a report says how you did.",
        ),
        Control::Menu(Problem::ALL.map(start).into()),
        Control::Ticks(
            "Time".into(),
            vec![Button::new("clock", "Show a clock with 45 minutes").switch(record.shows_clock)],
        ),
        Control::Inputs(vec![Input {
            hint,
            ..Input::field("variant", "Variant", &record.variant.to_string())
        }]),
    ]
}

pub fn ask(record: &Record, facts: &Facts) -> Vec<Control> {
    let profile = facts.problem.profile();
    let max_questions = Question::max_asked(facts.rules);
    let button = |question: Question| {
        let key = format!("ask/{}", question.key());
        let words = question.words(facts.problem);
        if record.has_asked(question) {
            Button::new(&key, &format!("{words} “{}”", question.answer(facts))).switch(true)
        } else {
            Button::new(&key, &words)
        }
    };
    let mut buttons = vec![go_on(Step::Estimate, "Go on to the estimates")];
    buttons.extend(start_anew());
    vec![
        TextStyle::Strong.text(&format!("“{}”", profile.prompt)),
        TextStyle::Plain.text(&format!(
            "That is all you are told. There is time for {max_questions} questions, and not all \
             of these are useful. A requirement holds even if you do not ask for it."
        )),
        Control::Menu(Question::menu(facts).into_iter().map(button).collect()),
        TextStyle::Soft.text(&format!(
            "Questions asked: {} of at most {max_questions}. You can come back and ask more. \
             Going past “Estimate” hands in your estimates, and opening “Report” ends the \
             interview.",
            record.asked.len()
        )),
        Control::Buttons(buttons),
    ]
}

pub fn estimate(world: &World, facts: &Facts) -> Vec<Control> {
    if world.record.has_handed_in() {
        let mut controls = vec![
            TextStyle::Plain.text("Your estimates are handed in. The design gets the true load."),
        ];
        controls.extend(report::estimates(&world.record, &world.estimates, facts));
        let onward = if facts.rules.has_decisions {
            go_on(Step::Decide, "Go on to decide")
        } else {
            go_on(Step::Build, "Go on to build")
        };
        controls.push(Control::Buttons(vec![onward]));
        return controls;
    }
    // Remind the reader of the answers that the estimates need, and say how many they lack.
    let answers = known(world, facts, &is_factor);
    let needed = Question::useful(facts.rules).filter(|question| is_factor(*question)).count();
    let unknown = needed - answers.len();
    let mut controls = vec![TextStyle::Plain.text(
        "Type a number or a calculation with units, such as “3 million * 4/day” or “writes * 7”. \
         Within a factor of 3 is good. The tab “Text” has the whole sheet, with room for more \
         lines.",
    )];
    if !answers.is_empty() {
        controls.push(TextStyle::Strong.text(&(answers.join("; ") + ".")));
    }
    if unknown > 0 {
        let words = format!(
            "You lack {} for these estimates. You can go back and ask.",
            count(unknown, "number")
        );
        controls.push(TextStyle::Doubtful.text(&words));
    }
    controls.extend(world.estimates.iter().flat_map(field));
    controls.push(TextStyle::Soft.text(
        "Going on to a later step also hands the estimates in. After that, they cannot change.",
    ));
    controls.push(Control::Buttons(vec![
        Button::new("hand-in", "Hand in, and see the true values").primary(),
    ]));
    controls
}

/// The field of an estimate, and its result.
fn field(estimate: &Estimate) -> [Control; 2] {
    let quantity = estimate.quantity;
    let label = format!("{} (“{}”)", quantity.field_label(), quantity.key());
    let result = match &estimate.guess {
        Guess::Missing => {
            TextStyle::Soft.text(&format!("The result is {}.", quantity.unit_words()))
        }
        Guess::Unreadable(why) => TextStyle::Doubtful.text(&format!("No result: {why}")),
        Guess::WrongUnit(_) => TextStyle::Doubtful.text(&format!(
            "That gives {}, but the result must be {}.",
            estimate.result(),
            quantity.unit_words()
        )),
        Guess::Value(_) if estimate.has_small_b() => TextStyle::Doubtful.text(&format!(
            "That gives {}. A small b means bits, and a capital B bytes.",
            estimate.result()
        )),
        Guess::Value(_) => TextStyle::Plain.text(&format!("= {}", estimate.result())),
    };
    [
        Control::Inputs(vec![Input::field(
            &format!("estimate/{}", quantity.key()),
            &label,
            &estimate.typed,
        )]),
        result,
    ]
}
