//! Moodle XML, with a category for each exercise.

use super::{Item, Quiz, html, option_html};
use crate::export::xml::document;
use crate::markup::{Html, fragment, tag};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use practice::{Answer, QuestionKind, Variant, formatting};

/// Each question has files of its own.
const PICTURE: &str = "picture.png";

pub fn write(quiz: &Quiz) -> String {
    let mut root = tag("quiz");
    for (group, number) in quiz.groups.iter().zip(1..) {
        root = root.child(category(&quiz.title, &format!("{number:02} {}", group.title)));
        for (item, number) in group.items.iter().zip(1..) {
            root = root.child(question(&format!("{} {number:02}", group.title), item));
        }
    }
    document(root)
}

fn with_text(name: &'static str, text: &str) -> Html {
    tag(name).child(tag("text").text(text))
}

fn with_html(name: &'static str, html: &str) -> Html {
    with_text(name, html).attr("format", "html")
}

fn category(quiz: &str, exercise: &str) -> Html {
    // A slash would begin another category.
    let path = [quiz, exercise].map(|name| name.replace('/', "∕")).join("/");
    tag("question")
        .attr("type", "category")
        .child(with_text("category", &format!("$course$/top/{path}")))
}

fn question(name: &str, item: &Item) -> Html {
    let file = item.picture.iter().map(|picture| {
        let file = tag("file").attr("name", PICTURE).attr("path", "/").attr("encoding", "base64");
        file.text(&STANDARD.encode(&picture.png))
    });
    let (kind, answers) = match item.variant.question_kind {
        QuestionKind::Choice => ("multichoice", options(&item.variant)),
        _ => ("numerical", numbers(&item.variant)),
    };
    tag("question")
        .attr("type", kind)
        .child(with_text("name", name))
        .child(
            with_html("questiontext", &item.question(&format!("@@PLUGINFILE@@/{PICTURE}")))
                .children(file),
        )
        .child(with_html("generalfeedback", &html(&item.variant.explanation)))
        .child(tag("defaultgrade").text("1"))
        .child(answers)
}

/// Adds to an `<answer>` its grade in per cent, and its feedback.
fn graded(element: Html, variant: &Variant, answer: Answer) -> Html {
    let feedback = with_html("feedback", &html(variant.remark(answer).unwrap_or_default()));
    element.attr("fraction", if variant.accepts(answer) { "100" } else { "0" }).child(feedback)
}

fn options(variant: &Variant) -> Html {
    let settings = [("single", "true"), ("shuffleanswers", "false"), ("answernumbering", "abc")];
    let options = variant.candidates.iter().map(|candidate| {
        graded(with_html("answer", &option_html(&candidate.words)), variant, candidate.answer)
    });
    fragment().children(settings.map(|(name, value)| tag(name).text(value))).children(options)
}

/// The right number comes before the usual mistakes, because Moodle takes the first that matches.
fn numbers(variant: &Variant) -> Html {
    let mistakes = variant
        .mistakes
        .iter()
        .map(|(answer, _)| *answer)
        .filter(|answer| !variant.accepts(*answer));
    let mut answers = fragment();
    for answer in std::iter::once(variant.right.answer).chain(mistakes) {
        let Answer::Number(value) = answer else { continue };
        let element = graded(with_text("answer", &formatting::exact(value)), variant, answer);
        let tolerance = tag("tolerance").text(&formatting::exact(variant.tolerance_around(answer)));
        answers = answers.child(element.child(tolerance));
    }
    answers
}
