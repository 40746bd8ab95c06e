//! The page on which a student does homework. It asks for their name, which determines their
//! numbers. Then it shows the questions without solutions, and a button that saves the file to hand
//! in.

use super::answers::{Drawn, Work};
use super::job::{Computed, Job};
use super::{Alert, Head, sentence};
use crate::exam::hand_in::HandIn;
use crate::exam::name::Name;
use crate::exam::{Exam, seeds};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::homework::{erase, last_name};
use crate::web::widgets::exercise::{HomeworkCard, Question};
use leptos::prelude::*;
use leptos::{ev, html};
use std::sync::Arc;

const ABOUT_NAME: &str = "Your name decides your numbers. Write it as your teacher knows it. If \
                          somebody in your class has the same name, add your student number.";
const NOT_KEPT: &str =
    "this browser does not keep your answers. Save the file before you leave or reload the page";

/// The student's name. `None` until they have entered it.
type Student = State<Option<Name>>;

#[component]
pub fn HomeworkPage(exam: Exam) -> impl IntoView {
    let title = exam.heading().to_string();
    let size = sentence(&exam.size());
    let student = State::new(last_name(&exam.code()));
    let name = Memo::new(move |_| student.get());
    let content = move |name| match name {
        None => view! { <NameForm student /> }.into_any(),
        Some(name) => view! { <Assignment exam=exam.clone() name student /> }.into_any(),
    };
    view! {
        <Head kicker="Homework" title>
            <p class="exam-lead">{size}</p>
        </Head>
        <div>
            <Remount on=name children=content />
        </div>
    }
}

#[component]
fn NameForm(student: Student) -> impl IntoView {
    let mistake = State::new(String::new());
    let input = NodeRef::<html::Input>::new();
    let begin = move |event: ev::SubmitEvent| {
        event.prevent_default();
        let Some(input) = input.get_untracked() else { return };
        // The same name must give the same numbers, however a keyboard encodes its accents.
        let typed = String::from(js_sys::JsString::from(input.value()).normalize("NFKC"));
        match Name::read(&typed) {
            Ok(name) => student.set(Some(name)),
            Err(why) => mistake.set(why),
        };
    };
    view! {
        <form class="exam-card exam-name" on:submit=begin>
            <label>
                "Your name"
                <input node_ref=input class="text" name="name" autocomplete="name" dir="auto" />
            </label>
            <small>{ABOUT_NAME}</small>
            <p
                class="exam-mistake"
                role="alert"
                prop:textContent=move || sentence(&mistake.get())
            />
            <div class="exam-row">
                <button class="primary">"Begin"</button>
            </div>
            <small>
                "Nothing is sent anywhere. At the end, you save a small file and hand it in."
            </small>
        </form>
    }
}

/// The homework with one student's numbers.
#[component]
fn Assignment(exam: Exam, name: Name, student: Student) -> impl IntoView {
    let work = {
        let name = name.clone();
        move |job| draw(job, name.clone())
    };
    view! {
        <div class="exam-row">
            <p tabindex="-1" data-landing="">
                "These numbers are for " <bdi>{name.as_str().to_string()}</bdi> "."
            </p>
            <button type="button" class="linkish" on:click=move |_| _ = student.set(None)>
                "Use another name"
            </button>
        </div>
        <Computed exam=exam.clone() total=exam.exercises.len() work let:questions>
            <Questions exam=exam.clone() name=name.clone() questions student />
        </Computed>
    }
}

/// Generates the student's variant of each exercise, from a seed that depends on their name.
async fn draw(job: Job, name: Name) -> Result<Vec<Drawn>, String> {
    let mut questions = Vec::new();
    for runnable in &job.runnables {
        job.step().await;
        let exercise = runnable.exercise.clone();
        let seed = seeds::of_homework(job.exam.seed, &exercise, &name);
        let question = |variant| Arc::new(Question { exercise, entry: runnable.entry, variant });
        questions.push(runnable.variant(seed).map(question));
    }
    Ok(questions)
}

#[component]
fn Questions(exam: Exam, name: Name, questions: Vec<Drawn>, student: Student) -> impl IntoView {
    let work = Work::resume(&exam, name, &questions);
    let tasks =
        questions.into_iter().enumerate().map(|(index, drawn)| view! { <Task index drawn work /> });
    view! {
        <Alert why=NOT_KEPT attr:hidden=move || work.is_kept.get() />
        {tasks.collect_view()}
        <HandInCard title=exam.heading() work student />
    }
}

/// One question, with the answer that the student has given earlier, if any.
#[component]
fn Task(index: usize, drawn: Drawn, work: Work) -> impl IntoView {
    let replies = work.hand_in.get_untracked().replies;
    let given = replies.get(index).and_then(|reply| reply.answer);
    let on_answer = Callback::new(move |answer| work.answer(index, answer));
    let card = match drawn {
        Ok(question) => view! { <HomeworkCard question given on_answer /> }.into_any(),
        Err(why) => {
            let why = format!(
                "this question has a mistake, and does not count. Tell your teacher: {why}"
            );
            view! { <Alert why /> }.into_any()
        }
    };
    view! {
        <section class="exam-task">
            <h2 class="kicker exam-rule">
                {format!("Question {} of {}", index + 1, replies.len())}
            </h2>
            {card}
        </section>
    }
}

#[component]
fn HandInCard(#[prop(into)] title: String, work: Work, student: Student) -> impl IntoView {
    let progress = Memo::new(move |_| {
        let hand_in = work.hand_in.get();
        format!("{} of {} answered", hand_in.answered(), hand_in.replies.len())
    });
    let reminder = Memo::new(move |_| about_unanswered(&work.hand_in.get()));
    let forget = move |_| {
        erase(&work.hand_in.get_untracked());
        student.set(None);
    };
    view! {
        <div class="exam-card exam-hand-in">
            <h2 prop:textContent=progress />
            <p prop:textContent=reminder />
            <div class="exam-row">
                <button type="button" class="primary" on:click=move |_| work.save(&title)>
                    "Save the file to hand in"
                </button>
            </div>
            <p role="status" prop:textContent=move || work.status.get() />
            <small>
                "Send that file to your teacher as it is. To go on at another computer, drop it \
                 on this page."
            </small>
            <details>
                <summary>"Is this a shared computer?"</summary>
                <button type="button" on:click=forget>"Erase my answers from this browser"</button>
            </details>
        </div>
    }
}

fn about_unanswered(hand_in: &HandIn) -> String {
    let unanswered = hand_in.replies.iter().zip(1..).filter(|(reply, _)| reply.answer.is_none());
    let numbers: Vec<_> = unanswered.map(|(_, number)| number.to_string()).collect();
    if numbers.is_empty() {
        String::new()
    } else {
        format!("No answer yet to question {}.", numbers.join(", "))
    }
}
