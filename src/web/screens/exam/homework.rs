//! The page on which a student does homework. It always asks who is there first, because the name
//! determines the numbers, and the computer may be shared. Then it shows the questions without
//! solutions, and a button that saves the file to hand in.

use super::answers::{Drawn, Student, Work};
use super::job::{Computed, Job};
use super::{Alert, Head, sentence};
use crate::exam::hand_in::HandIn;
use crate::exam::name::Name;
use crate::exam::{Exam, seeds};
use crate::web::dom::notice;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::work::{change_work, with_work};
use crate::web::widgets::exercise::{HomeworkCard, Question};
use crate::web::widgets::work::{date_of, delete};
use crate::work::{Item, homework};
use leptos::prelude::*;
use leptos::{ev, html};
use std::sync::Arc;

const ABOUT_NAME: &str = "Your name decides your numbers. Write it as your teacher knows it. If \
                          somebody in your class has the same name, add your student number.";

const BEFORE_LEAVING: &str = "Do others use this computer? Check that you have the file, and then \
                              remove your answers. Otherwise the next person can read them.";

/// `None` until the student has said who they are.
type Present = State<Option<Student>>;

/// Also takes away any notice, which is about the last student.
fn begin_as(student: Student, present: Present) {
    notice::dismiss();
    present.set(Some(student));
}

#[component]
pub fn HomeworkPage(exam: Exam) -> impl IntoView {
    change_work(|store| store.unlock(&exam.homework()));
    let title = exam.heading().to_string();
    let size = sentence(&exam.size());
    let present: Present = State::new(None);
    let student = Memo::new(move |_| present.get());
    let content = move |student| match student {
        None => view! {
            <KnownStudents code=exam.code() present />
            <NameForm code=exam.code() present />
        }
        .into_any(),
        Some(student) => view! { <Assignment exam=exam.clone() student present /> }.into_any(),
    };
    view! {
        <Head kicker="Homework" title>
            <p class="exam-lead">{size}</p>
        </Head>
        <div>
            <Remount on=student children=content />
        </div>
    }
}

/// A button for each student who has begun this homework in this browser.
#[component]
fn KnownStudents(code: String, present: Present) -> impl IntoView {
    let students = Memo::new(move |_| with_work(|store| store.students(&code)));
    let row = move |(name, item): (Name, Item)| {
        let id = item.id;
        let label = format!("Remove the answers of {}", name.as_str());
        let mut facts = Vec::new();
        if !item.name.is_empty() {
            facts.push(item.name.clone());
        }
        if item.is_other_version {
            facts.push("other version".into());
        }
        facts.extend(date_of(&item));
        let student = Student { name: name.clone(), id };
        view! {
            <li class="exam-row">
                <button type="button" on:click=move |_| begin_as(student.clone(), present)>
                    <span>"Continue as " <bdi>{name.as_str().to_string()}</bdi></span>
                </button>
                <small>{facts.join(" · ")}</small>
                <button
                    type="button"
                    class="linkish"
                    aria-label=label
                    on:click=move |_| delete(id)
                >
                    "Remove"
                </button>
            </li>
        }
    };
    let rows = move |students: Vec<(Name, Item)>| students.into_iter().map(row).collect_view();
    view! {
        <div class="exam-card exam-students" hidden=move || students.with(Vec::is_empty)>
            <h2>"Who is there?"</h2>
            <ul class="bare">
                <Remount on=students children=rows />
            </ul>
            <small>"If you are somebody else, write your name below."</small>
        </div>
    }
}

#[component]
fn NameForm(code: String, present: Present) -> impl IntoView {
    let mistake = State::new(String::new());
    let input = NodeRef::<html::Input>::new();
    let begin = move |event: ev::SubmitEvent| {
        event.prevent_default();
        let Some(input) = input.get_untracked() else { return };
        // The same name must give the same numbers, however a keyboard encodes its accents.
        let typed = String::from(js_sys::JsString::from(input.value()).normalize("NFKC"));
        match Name::read(&typed) {
            Ok(name) => begin_as(Student { id: homework::id_of(&code, &name), name }, present),
            Err(why) => _ = mistake.set(why),
        }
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
fn Assignment(exam: Exam, student: Student, present: Present) -> impl IntoView {
    let name = student.name.clone();
    let work = {
        let name = name.clone();
        move |job| draw(job, name.clone())
    };
    view! {
        <div class="exam-row">
            <p tabindex="-1" data-landing="">
                "These numbers are for " <bdi>{name.as_str().to_string()}</bdi> "."
            </p>
            <button type="button" class="linkish" on:click=move |_| _ = present.set(None)>
                "Use another name"
            </button>
        </div>
        <Computed exam=exam.clone() total=exam.exercises.len() work let:questions>
            <Questions exam=exam.clone() student=student.clone() questions present />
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
fn Questions(
    exam: Exam,
    student: Student,
    questions: Vec<Drawn>,
    present: Present,
) -> impl IntoView {
    let work = Work::resume(&exam, student, questions.clone());
    // Removing the answers takes them off the screen in every tab.
    effect(move || {
        if with_work(|store| store.get(work.id).is_none()) {
            present.set(None);
        }
    });
    let tasks =
        questions.into_iter().enumerate().map(|(index, drawn)| view! { <Task index drawn work /> });
    view! {
        {tasks.collect_view()}
        <HandInCard title=exam.heading() work />
    }
}

/// One question, with the answer that the student has given earlier, if any.
#[component]
fn Task(index: usize, drawn: Drawn, work: Work) -> impl IntoView {
    let total = work.hand_in.get_untracked().replies.len();
    let card = match drawn {
        Ok(question) => view! { <AnsweredCard index question work /> }.into_any(),
        Err(why) => {
            let why = format!(
                "this question has a mistake, and does not count. Tell your teacher: {why}"
            );
            view! { <Alert why /> }.into_any()
        }
    };
    view! {
        <section class="exam-task" data-no-draft="">
            <h2 class="kicker exam-rule">
                {format!("Question {} of {}", index + 1, total)}
            </h2>
            {card}
        </section>
    }
}

/// A question's card, which is built anew when another tab changes its answer.
#[component]
fn AnsweredCard(index: usize, question: Arc<Question>, work: Work) -> impl IntoView {
    let shown = State::new(untrack(|| work.given(index)));
    let changes_elsewhere = State::new(0_u32);
    effect(move || {
        if shown.set(work.given(index)) {
            changes_elsewhere.set(changes_elsewhere.get_untracked() + 1);
        }
    });
    let on_answer = Callback::new(move |answer| {
        shown.set(answer);
        work.answer(index, answer);
    });
    let version = Memo::new(move |_| changes_elsewhere.get());
    let card = move |_| {
        view! { <HomeworkCard question=question.clone() given=shown.get_untracked() on_answer /> }
    };
    view! {
        <div class="contents">
            <Remount on=version children=card />
        </div>
    }
}

#[component]
fn HandInCard(#[prop(into)] title: String, work: Work) -> impl IntoView {
    let progress = Memo::new(move |_| {
        let hand_in = work.hand_in.get();
        format!("{} of {} answered", hand_in.answered(), hand_in.replies.len())
    });
    let reminder = Memo::new(move |_| about_unanswered(&work.hand_in.get()));
    view! {
        <div class="exam-card exam-hand-in">
            <h2 prop:textContent=progress />
            <p prop:textContent=reminder />
            <div class="exam-row">
                <button
                    type="button"
                    class:primary=move || !work.is_handed_in()
                    on:click=move |_| work.save(&title)
                >
                    "Save the file to hand in"
                </button>
            </div>
            <p role="status" prop:textContent=move || work.status() />
            <small>
                "Send that file to your teacher as it is. To go on at another computer, drop it \
                 on this page."
            </small>
            <p class="exam-leaving" hidden=move || !work.is_handed_in()>{BEFORE_LEAVING}</p>
            <div class="exam-row">
                <button
                    type="button"
                    class:primary=move || work.is_handed_in()
                    on:click=move |_| delete(work.id)
                >
                    "Remove my answers from this computer"
                </button>
            </div>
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
