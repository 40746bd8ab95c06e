//! Loads the explainer of one question, and shows the question with the ways on from it.

use super::share;
use crate::front::paths::ARROW;
use crate::learning::round::Reply;
use crate::markup::{address, icon};
use crate::web::dom::ui::{El, built, button, div, el, p};
use crate::web::dom::{browser, frame, site};
use crate::web::loading::{LoadingPart, Missing, When, load, topics};
use crate::web::widgets::exercise::{Practice, Question, practice_card};
use explainer::Entry;
use practice::{Answer, Exercise};
use std::rc::Rc;

pub const ANOTHER: &str = "Another like it";

#[derive(Clone)]
pub struct Asked {
    pub exercise: Exercise,
    pub seed: u64,
    pub earlier: Option<Reply>,
    pub on_answer: Rc<dyn Fn(Reply)>,
    pub another: Option<Rc<dyn Fn()>>,
    pub returns: Rc<dyn Fn() -> bool>,
    pub next_label: Rc<dyn Fn() -> &'static str>,
    pub next: Rc<dyn Fn()>,
}

pub fn question(asked: Asked) -> Vec<El> {
    let title = el("h1").class("heard").text("Practice");
    let Some(topic) = topics::find(&asked.exercise.topic) else {
        return vec![
            title,
            mistake(&asked, &format!("There is no explainer “{}”.", link::shorten(&asked.exercise.topic))),
        ];
    };
    let entry =
        move || -> LoadingPart<_, Missing> { Box::pin(async move { topic.load_whole().await.map_err(|_| Missing) }) };
    vec![title, load(div("contents"), When::Now, entry, move |entry| vec![card(asked.clone(), entry)])]
}

fn card(asked: Asked, entry: &'static Entry) -> El {
    let question = match asked.exercise.variant(entry, asked.seed) {
        Ok(variant) => Rc::new(Question { exercise: asked.exercise.clone(), entry, seed: asked.seed, variant }),
        Err((line, why)) => return mistake(&asked, &format!("Line {line}, with seed {}: {why}.", asked.seed)),
    };
    let (next, judged) = (next_button(&asked), question.clone());
    let another = asked.another.map(|ask| button(ANOTHER, move || ask()).class("exercise-link"));
    let byline =
        asked.exercise.id().is_none().then(|| p("Words by this exercise’s author, not by Moving Parts.").class("soft"));
    let share = (!frame::embedded()).then(|| share::share(&question.exercise, question.seed));
    let ways = div("exercise-ways").child(read_again(&asked.exercise)).child(another).child(share).child(byline);
    let returns =
        p("This one returns at the end of the round.").class("soft").flag("hidden", move || !(asked.returns)());
    let ways = ways.child(returns);
    let on_answer = Rc::new(move |answer: Option<Answer>| {
        (asked.on_answer)(Reply { answer, is_right: answer.is_some_and(|answer| judged.variant.accepts(answer)) })
    });
    let card = practice_card(question, Practice { earlier: asked.earlier.map(|it| it.answer), on_answer, ways, next });
    take_focus(&card);
    card
}

/// On a desk, the reader can type at once. A phone's keyboard would cover the picture, and a figure must not take the
/// focus from its host.
fn take_focus(card: &El) {
    let (question, field) = (card.find(".exercise-question").attr("id", "question"), card.find(".exercise-form input"));
    let target =
        if field.exists() && !browser::is_narrow() { field.attr("aria-describedby", "question") } else { question };
    if !frame::embedded() {
        browser::after_ms(0, move || {
            browser::scroll_to(0.0);
            target.focus();
        });
    }
}

fn next_button(asked: &Asked) -> El {
    let (next, label) = (asked.next.clone(), asked.next_label.clone());
    let words = el("span").text(move || label().to_string());
    button("", move || next()).class("primary").child([words, built(icon(ARROW))])
}

pub fn read_again(exercise: &Exercise) -> Option<El> {
    let (lesson, step) = exercise.taught_in.as_ref()?;
    let fragment = ["#", &address::id(&exercise.topic, &address::step_name(lesson, *step))].concat();
    Some(site::leading_to(el("a").class("exercise-link").text("Read this again"), &fragment))
}

fn mistake(asked: &Asked, why: &str) -> El {
    let title = el("h2").text(&format!("“{}” has a mistake", link::shorten(&asked.exercise.title)));
    div("practice-overview").child([title, p(why).attr("role", "alert"), div("row").child(next_button(asked))])
}
