//! The student's page: a name, the questions without their answers, and the file to hand in.

use super::job::{Job, Show, computed};
use super::{alert, head, save, sentence};
use crate::exam::hand_in::{ENDING, HandIn, Reply};
use crate::exam::name::Name;
use crate::exam::{Exam, question_id, seeds};
use crate::web::dom::browser;
use crate::web::dom::signal::State;
use crate::web::dom::ui::{El, body, button, div, el, key, p};
use crate::web::state::homework::{erase, last_name, store, stored};
use crate::web::widgets::exercise::{Question, homework_card};
use crate::web::widgets::typed_answer::UNSETTLED;
use practice::Answer;
use std::rc::Rc;

const ABOUT_NAME: &str = "Your name decides your numbers. Write it as your teacher knows it. If somebody in your \
                          class has the same name, add your student number.";
const NOT_KEPT: &str = "this browser does not keep your answers. Save the file before you leave or reload the page";
const NOT_SAVED: &str = "Not saved yet: an answer is unclear. Choose what you mean, correct it, or delete it.";

type Student = State<Option<Name>>;

pub fn page(exam: Exam) -> Result<Vec<El>, String> {
    exam.check()?;
    let head = head("Homework", exam.heading()).child(p(&sentence(&exam.size())).class("exam-lead"));
    let student = State::new(last_name(&exam.code()));
    let content = move || match student.get_untracked() {
        None => vec![name_form(student)],
        Some(name) => vec![
            byline(&name, student),
            computed(exam.clone(), exam.exercises.len(), move |job| Box::pin(draw(job, name.clone(), student))),
        ],
    };
    Ok(vec![head, el("div").live(move || key(&student.get().is_some()), content)])
}

fn name_form(student: Student) -> El {
    let mistake = State::new(String::new());
    let input = el("input").class("text").attr("name", "name").attr("autocomplete", "name").attr("dir", "auto");
    let form = el("form").class("exam-card exam-name").child([
        el("label").text("Your name").child(input.clone()),
        el("small").text(ABOUT_NAME),
        p("").class("exam-mistake").attr("role", "alert").text(move || sentence(&mistake.get())),
        div("exam-row").child(el("button").class("primary").text("Begin")),
        el("small").text("Nothing is sent anywhere. At the end, you save a small file and hand it in."),
    ]);
    form.on("submit", move |event| {
        event.prevent_default();
        match Name::read(&String::from(js_sys::JsString::from(input.value()).normalize("NFKC"))) {
            Ok(name) => student.set(Some(name)),
            Err(why) => mistake.set(why),
        };
    })
}

fn byline(name: &Name, student: Student) -> El {
    let whose = p("These numbers are for ").focus_target().child(el("bdi").text(name.as_str())).text(".");
    div("exam-row").child([whose, button("Use another name", move || _ = student.set(None)).class("linkish")])
}

async fn draw(job: Job, name: Name, student: Student) -> Result<Show, String> {
    let mut questions = Vec::new();
    for runnable in &job.runnables {
        job.step().await?;
        let (exercise, entry) = (runnable.exercise.clone(), runnable.entry);
        let seed = seeds::of_homework(job.exam.seed, &exercise, &name);
        questions.push(runnable.variant(seed).map(|variant| Rc::new(Question { exercise, entry, seed, variant })));
    }
    Ok(Box::new(move || answering(&job.exam, name, questions, student)))
}

/// A teacher's own exercise may fail with one student's numbers. That student can still answer the others.
type Drawn = Result<Rc<Question>, String>;

/// The stored answers to those questions that are still the same.
fn resumed(exam: &Exam, name: Name, questions: &[Drawn]) -> HandIn {
    let earlier = stored(&exam.code(), &name).unwrap_or_default();
    let reply = |(index, drawn): (usize, &Drawn)| {
        let Ok(Question { exercise, entry, variant, .. }) = drawn.as_deref() else {
            return Reply { question: "failed".into(), answer: None };
        };
        let same = earlier.replies.get(index).filter(|reply| question_id::matches(&reply.question, exercise, variant));
        let answered = same.filter(|reply| reply.answer.is_some()).cloned();
        answered.unwrap_or_else(|| Reply { question: question_id::of(exercise, entry.meta, variant), answer: None })
    };
    let replies = questions.iter().enumerate().map(reply).collect();
    HandIn { name, homework: exam.homework(), saved_s: earlier.saved_s, replies }
}

#[derive(Clone, Copy)]
struct Work {
    hand_in: State<HandIn>,
    is_kept: State<bool>,
    /// What has become of the file; empty until it is saved.
    status: State<String>,
}

impl Work {
    fn answer(self, index: usize, answer: Option<Answer>) {
        let mut hand_in = HandIn { saved_s: browser::clock_s(), ..self.hand_in.get_untracked() };
        let Some(reply) = hand_in.replies.get_mut(index).filter(|reply| reply.answer != answer) else { return };
        reply.answer = answer;
        self.is_kept.set(store(&with_answers_of_other_tabs(&hand_in, index)));
        self.hand_in.set(hand_in);
        if !self.status.get_untracked().is_empty() {
            self.status.set("You have changed an answer. Save the file again.".into());
        }
    }

    fn save(self, title: &str) {
        let unsettled = body().find(UNSETTLED);
        if unsettled.exists() {
            self.status.set(NOT_SAVED.into());
            if let Some(field) = unsettled.node() {
                field.scroll_into_view();
            }
            return unsettled.focus();
        }
        let hand_in = HandIn { saved_s: browser::clock_s(), ..self.hand_in.get_untracked() };
        let title = [hand_in.name.as_str(), " ", title].concat();
        self.status.set(save(&title, ENDING, "text/plain", hand_in.write().as_bytes()));
    }
}

/// What to store after one answer has changed.
fn with_answers_of_other_tabs(hand_in: &HandIn, changed: usize) -> HandIn {
    let (mut merged, kept) = (hand_in.clone(), stored(&hand_in.code(), &hand_in.name).unwrap_or_default());
    for (index, (reply, kept)) in merged.replies.iter_mut().zip(kept.replies).enumerate() {
        if index != changed && kept.answer.is_some() {
            *reply = kept;
        }
    }
    merged
}

fn answering(exam: &Exam, name: Name, questions: Vec<Drawn>, student: Student) -> Vec<El> {
    let (first, count) = (resumed(exam, name, &questions), questions.len());
    let (is_kept, status) = (State::new(store(&first)), State::new(String::new()));
    let work = Work { hand_in: State::new(first.clone()), is_kept, status };
    let mut all = vec![alert(NOT_KEPT).flag("hidden", move || is_kept.get())];
    for (index, (drawn, reply)) in questions.into_iter().zip(first.replies).enumerate() {
        let card = match drawn {
            Ok(question) => homework_card(question, reply.answer, Rc::new(move |answer| work.answer(index, answer))),
            Err(why) => alert(&format!("this question has a mistake, and does not count. Tell your teacher: {why}")),
        };
        let title = el("h2").class("kicker exam-rule").text(&format!("Question {} of {count}", index + 1));
        all.push(el("section").class("exam-task").child([title, card]));
    }
    all.push(ending(exam.heading().into(), work, student));
    all
}

fn ending(title: String, work: Work, student: Student) -> El {
    let count = move || format!("{} of {} answered", work.hand_in.get().answered(), work.hand_in.get().replies.len());
    let open = move || {
        let numbered = work.hand_in.get().replies.into_iter().zip(1..);
        let open = Vec::from_iter(numbered.filter(|(reply, _)| reply.answer.is_none()).map(|(_, it)| format!("{it}")));
        if open.is_empty() { String::new() } else { format!("No answer yet to question {}.", open.join(", ")) }
    };
    let forget = button("Erase my answers from this browser", move || {
        erase(&work.hand_in.get_untracked());
        student.set(None);
    });
    div("exam-card exam-hand-in").child([
        el("h2").text(count),
        p("").text(open),
        div("exam-row").child(button("Save the file to hand in", move || work.save(&title)).class("primary")),
        p("").attr("role", "status").text(move || work.status.get()),
        el("small")
            .text("Send that file to your teacher as it is. To go on at another computer, drop it on this page."),
        el("details").child([el("summary").text("Is this a shared computer?"), forget]),
    ])
}
