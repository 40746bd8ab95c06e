//! The body of the revision sheet. Each topic is a `Group` of facts to remember, and each fact is a
//! `Line`.
//!
//! A symbol before each fact shows its `Firmness`: how well the reader has done in the exercises
//! about it. A meter beside each topic sums that up. A `Standing` has the firmness of some
//! exercises, and says which of them are due.

use super::due::waiting_time;
use super::href_of;
use crate::learning::LessonRef;
use crate::learning::progress::Progress;
use crate::learning::revision::standing::{Firmness, Standing};
use crate::learning::revision::{Group, Line, Sheet};
use crate::markup::{Words, tag};
use crate::web::dom::markup::markup;
use crate::web::state::progress::now;
use crate::web::widgets::courses::{LessonThumbnail, lesson_href};
use leptos::prelude::*;
use practice::url::PRACTICE;
use teaching::StepName;

const IN_ORDER: [Firmness; 5] =
    [Firmness::Firm, Firmness::Begun, Firmness::Due, Firmness::NotAsked, Firmness::NoExercise];

fn name(firmness: Firmness) -> &'static str {
    match firmness {
        Firmness::Firm => "firm",
        Firmness::Begun => "begun",
        Firmness::Due => "due",
        Firmness::NotAsked => "not asked yet",
        Firmness::NoExercise => "without an exercise",
    }
}

fn firmness(line: &Line, progress: &Progress) -> Firmness {
    Standing::of(&line.exercises, progress, now()).firmness
}

fn topic_of(lesson: &LessonRef) -> Option<&str> {
    match lesson {
        LessonRef::Ours { topic, .. } => Some(topic),
        LessonRef::Own(_) => None,
    }
}

#[component]
pub fn Groups<'a>(sheet: &'a Sheet<'a>, progress: &'a Progress) -> impl IntoView + use<> {
    // The legend explains each symbol that occurs, with its number of facts.
    let legend_entry = |kind| {
        let lines = sheet.lines().filter(|line| firmness(line, progress) == kind).count();
        if lines == 0 {
            return None;
        }
        let name = name(kind);
        Some(view! { <li><i data-firmness=name /> {format!("{lines} {name}")}</li> })
    };
    view! {
        <div class="revise-groups">
            <div class="revise-key">
                <p class="kicker">"What to remember"</p>
                <ul class="bare">{IN_ORDER.into_iter().filter_map(legend_entry).collect_view()}</ul>
                <p class="kicker">"How firmly"</p>
            </div>
            {sheet.groups.iter().map(|group| view! { <GroupRow group progress /> }).collect_view()}
        </div>
    }
}

#[component]
fn GroupRow<'a>(group: &'a Group<'a>, progress: &'a Progress) -> impl IntoView + use<> {
    let line = |line: &Line| {
        let name = name(firmness(line, progress));
        view! {
            <li>
                <i data-firmness=name role="img" aria-label=name title=name />
                {markup(tag("span").child(Words::default().line(&line.text)), |_| ())}
            </li>
        }
    };
    view! {
        <section class="revise-group">
            <LessonThumbnail lesson=group.first_lesson.clone() />
            <h2><a href=lesson_href(&group.first_lesson, StepName::DEFAULT)>{group.title.clone()}</a></h2>
            <ul class="bare">{group.lines.iter().map(line).collect_view()}</ul>
            <div class="revise-meter">
                <Meter group progress />
            </div>
        </section>
    }
}

/// A verdict on a topic, a bar with one coloured piece for each of its exercises, and a link to the
/// next step.
#[component]
fn Meter<'a>(group: &'a Group<'a>, progress: &'a Progress) -> impl IntoView + use<> {
    let standing = Standing::of(&group.exercises, progress, now());
    let firm_lines =
        group.lines.iter().filter(|line| firmness(line, progress) == Firmness::Firm).count();
    let is_mostly_firm = 2 * firm_lines > group.lines.len();
    let verdict = match standing.firmness {
        Firmness::NoExercise => return view! { <p>"No exercises yet"</p> }.into_any(),
        Firmness::NotAsked => "Not asked yet",
        Firmness::Firm => "Firm",
        Firmness::Begun | Firmness::Due if is_mostly_firm => "Mostly firm",
        Firmness::Begun => "Begun",
        Firmness::Due => "Needs practice",
    };

    let of_exercises: Vec<Firmness> = group
        .exercises
        .iter()
        .map(|exercise| Standing::of(&[exercise], progress, now()).firmness)
        .collect();
    let pieces = IN_ORDER
        .into_iter()
        .flat_map(|kind| of_exercises.iter().filter(move |firmness| **firmness == kind))
        .map(|kind| view! { <i data-firmness=name(*kind) /> });
    view! {
        <b>{verdict}</b>
        <div class="revise-bar">{pieces.collect_view()}</div>
        <NextStep group standing progress />
    }
    .into_any()
}

#[component]
fn NextStep<'a>(
    group: &'a Group<'a>,
    standing: Standing<'a>,
    progress: &'a Progress,
) -> impl IntoView + use<> {
    let Standing { due, not_asked, next_due, .. } = &standing;
    let label = format!("Practise {}", group.title);
    let practise = |exercises| {
        view! { <a href=href_of(PRACTICE, exercises) aria-label=label>"Practise ›"</a> }
    };
    let is_opened = progress
        .lessons
        .iter()
        .any(|visit| topic_of(&visit.lesson) == topic_of(&group.first_lesson));
    // `next_due` is `None` if the reader has never practised this topic.
    match next_due {
        Some(_) if !due.is_empty() => {
            view! { <p>{format!("{} due · ", due.len())} {practise(due)}</p> }.into_any()
        }
        Some(next) if not_asked.is_empty() => {
            view! { <p>"Comes back " {waiting_time(*next)}</p> }.into_any()
        }
        None if !is_opened => {
            let href = lesson_href(&group.first_lesson, StepName::DEFAULT);
            view! { <p><a href=href>"Read it first"</a> " · " {practise(not_asked)}</p> }.into_any()
        }
        _ => view! { <p>{format!("{} new · ", not_asked.len())} {practise(not_asked)}</p> }
            .into_any(),
    }
}
