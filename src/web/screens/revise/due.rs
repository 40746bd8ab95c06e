//! The card on the revision sheet that leads to the next round of practice. It prefers exercises
//! that are due for repetition, and then those that the reader has never been asked.

use super::href_of;
use crate::learning::progress::{DAY, Minutes, Progress};
use crate::learning::revision::standing::{Standing, minutes};
use crate::learning::revision::{Group, Sheet};
use crate::learning::round::QUESTIONS;
use crate::markup::ARROW;
use crate::web::state::progress::now;
use crate::web::widgets::icon::Icon;
use crate::web::widgets::work::SaveProgress;
use explainer::words::{count, listed};
use leptos::prelude::*;
use practice::Exercise;
use practice::url::PRACTICE;

const HOUR: Minutes = 60;

#[component]
pub fn DueCard<'a>(sheet: &'a Sheet<'a>, progress: &'a Progress) -> impl IntoView + use<> {
    let all = sheet.exercises();
    let Standing { due, not_asked, next_due, .. } = Standing::of(&all, progress, now());
    let content = if !due.is_empty() {
        let title =
            count(due.len(), "question") + if due.len() == 1 { " is due" } else { " are due" };
        view! { <NextRound title sheet waiting=due /> }.into_any()
    } else if !not_asked.is_empty() {
        let title = if next_due.is_some() {
            count(not_asked.len(), "new question")
        } else {
            "Test yourself".into()
        };
        view! { <NextRound title sheet waiting=not_asked /> }.into_any()
    } else if let Some(next) = next_due {
        view! {
            <h2>"Nothing is due"</h2>
            <p>{format!("The next question comes back {}.", waiting_time(next))}</p>
            <a href=href_of(PRACTICE, &all)>"Practise anyway ›"</a>
            <SaveProgress />
        }
        .into_any()
    } else {
        view! {
            <h2>"No exercises here yet"</h2>
            <p>
                "To test yourself on these lessons, get the Anki cards. They hide the bold words."
            </p>
        }
        .into_any()
    };
    view! { <div class="revise-card card">{content}</div> }
}

/// Offers a round with the first of the `waiting` exercises.
#[component]
fn NextRound<'a>(
    title: String,
    sheet: &'a Sheet<'a>,
    waiting: Vec<&'a Exercise>,
) -> impl IntoView + use<> {
    let round = &waiting[..waiting.len().min(QUESTIONS)];
    let is_asked = |group: &&Group| round.iter().any(|exercise| group.exercises.contains(exercise));
    let topics: Vec<_> =
        sheet.groups.iter().filter(is_asked).map(|group| format!("“{}”", group.title)).collect();
    let topics = if topics.len() > 2 { count(topics.len(), "topic") } else { listed(&topics) };
    let label = match waiting.len() {
        1 => "Practise it".into(),
        ..=QUESTIONS => format!("Practise these {}", round.len()),
        _ => format!("Practise the first {QUESTIONS}"),
    };
    view! {
        <h2>{title}</h2>
        <p>{format!("The next round asks about {topics}, with fresh numbers.")}</p>
        <a href=href_of(PRACTICE, round) class="go-on">{label} <Icon path=ARROW /></a>
        <small>"about " {count(minutes(round), "minute")}</small>
    }
}

/// “in 5 hours”, “in 12 days”.
pub fn waiting_time(due: Minutes) -> String {
    let minutes = due.saturating_sub(now());
    let hours = minutes.div_ceil(HOUR);
    if hours < DAY / HOUR {
        format!("in {}", count(hours, "hour"))
    } else {
        let rounded_days = minutes.saturating_add(DAY / 2) / DAY;
        format!("in {}", count(rounded_days, "day"))
    }
}
