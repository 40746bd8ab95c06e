//! The pages before and after a round of practice: the start page and the results. Both end with
//! links to more practice.
//!
//! Exercises are repeated at growing intervals. One whose interval is over is *due*.

use super::bar_slots;
use super::turn::ReadAgain;
use crate::learning::progress::{DAY, Progress};
use crate::learning::round::{Round, worth_asking};
use crate::markup::address::topic_thumbnail;
use crate::web::dom::site::Thumbnail;
use crate::web::dom::{browser, frame};
use crate::web::loading::topics::{CARDS, Card};
use crate::web::state::arrival::open_anew;
use crate::web::state::progress::{is_progress_kept, now, read_progress};
use crate::web::widgets::top_bar::TopBar;
use crate::web::widgets::work::SaveProgress;
use explainer::words::count;
use leptos::ev;
use leptos::prelude::*;
use practice::Exercise;
use practice::url::{EXAM, PRACTICE, REVISE, with_topics};

const HOW_IT_WORKS: &str =
    "Each question has new numbers every time, and the real algorithm works out the answer.";

#[component]
pub fn StartPage(
    built_in: &'static [Exercise],
    /// What is wrong with the link.
    #[prop(optional)]
    refusal: Option<String>,
) -> impl IntoView {
    let progress = read_progress();
    let next_review = when_due(built_in, &progress);
    let title = match (&refusal, &next_review) {
        (Some(_), _) => "This link cannot be opened",
        (None, Some(_)) => "Nothing is due",
        (None, None) => "Test yourself",
    };
    let lead = match refusal {
        Some(why) => view! { <p role="alert">{format!("In the link, {why}.")}</p> }.into_any(),
        None => view! { <Lead next_review /> }.into_any(),
    };
    view! {
        <TopBar slots=bar_slots()>
            <a class="way-out" href=format!("#/{REVISE}")>"Revise"</a>
        </TopBar>
        <main>
            <div class="practice-overview">
                <h1 tabindex="-1" data-landing="">{title}</h1>
                {lead}
                <MorePractice built_in progress />
            </div>
        </main>
    }
}

#[component]
pub fn Results(round: Round, built_in: &'static [Exercise]) -> impl IntoView {
    browser::scroll_to(0.0);
    let progress = read_progress();
    let results = round.first_tries();
    let title = if results.is_empty() {
        "Test yourself".into()
    } else {
        let right = results.iter().filter(|(_, is_right)| *is_right).count();
        format!("{right} of {} right at the first try", results.len())
    };
    let next_review = if frame::embedded() { None } else { when_due(built_in, &progress) };
    let was_asked = |slug: &&str| round.turns.iter().any(|turn| turn.exercise.topic == *slug);
    let practised: Vec<_> = CARDS.iter().map(|card| card.slug).filter(was_asked).collect();
    let rows = results
        .into_iter()
        .map(|(exercise, is_right)| view! { <ResultRow exercise=exercise.clone() is_right /> });
    view! {
        <div class="practice-overview">
            <h1 tabindex="-1" data-landing="">{title}</h1>
            <Lead next_review />
            <ul class="bare round-results">{rows.collect_view()}</ul>
            <MorePractice built_in progress practised />
        </div>
    }
}

#[component]
fn ResultRow(exercise: Exercise, is_right: bool) -> impl IntoView {
    let (class, sign, spoken) =
        if is_right { ("is-right", "✓", "Right") } else { ("is-wrong", "✕", "Missed") };
    view! {
        <li>
            <b class=class role="img" aria-label=spoken>{sign}</b>
            <span>{exercise.title.clone()}</span>
            {(!is_right).then(|| view! { <ReadAgain exercise /> })}
        </li>
    }
}

/// The paragraph below the title: when to come back, or for a newcomer, how practice works.
#[component]
fn Lead(next_review: Option<String>) -> impl IntoView {
    let Some(when) = next_review else { return view! { <p>{HOW_IT_WORKS}</p> }.into_any() };
    view! {
        <div class="contents">
            <p>{when}</p>
            <SaveProgress />
        </div>
    }
    .into_any()
}

/// A sentence on when the next exercise is due. `None` if the reader has practised none.
fn when_due(built_in: &[Exercise], progress: &Progress) -> Option<String> {
    let next = built_in
        .iter()
        .filter_map(|exercise| progress.memory(exercise.id()?))
        .map(|memory| memory.due())
        .min()?;
    Some(match next.saturating_sub(now()).div_ceil(DAY) {
        0 => "Some questions are still due.".into(),
        1 => "The next questions are due within a day.".into(),
        days => format!("The next questions are due in {days} days."),
    })
}

/// A link that begins a new round, even if it is the page's own address.
#[component]
fn RoundLink(
    fragment: String,
    #[prop(optional)] class: Option<&'static str>,
    children: Children,
) -> impl IntoView {
    let href = fragment.clone();
    let begin = move |event: ev::MouseEvent| {
        if browser::fragment() == fragment {
            event.prevent_default();
            open_anew(&fragment, None);
        }
    };
    view! { <a class=class href=href on:click=begin>{children()}</a> }
}

#[component]
fn MorePractice(
    built_in: &'static [Exercise],
    progress: Progress,
    /// The topics of the round that has just ended.
    #[prop(optional)]
    practised: Vec<&'static str>,
) -> impl IntoView {
    if frame::embedded() {
        return view! {
            <div class="row">
                <RoundLink class="read-on" fragment=browser::fragment()>"Once more"</RoundLink>
            </div>
        }
        .into_any();
    }
    let topics: Vec<_> = CARDS
        .iter()
        .filter(|card| built_in.iter().any(|exercise| exercise.topic == card.slug))
        .collect();
    let (fragment, label) = if worth_asking(built_in, &progress, now()).is_empty() {
        let slugs: Vec<_> = topics.iter().map(|topic| topic.slug).collect();
        (with_topics(PRACTICE, &slugs), "A mixed round")
    } else {
        (format!("#/{PRACTICE}"), "Keep practising")
    };
    let revision =
        if practised.is_empty() { format!("#/{REVISE}") } else { with_topics(REVISE, &practised) };
    let kept = if is_progress_kept() {
        "Your answers are kept in this browser only."
    } else {
        "This browser stores nothing, so your answers end with this tab."
    };
    let links = topics
        .into_iter()
        .map(|card| view! { <TopicLink card about=about_topic(card, built_in, &progress) /> });
    view! {
        <div class="exercise-ways">
            <RoundLink class="read-on" fragment>{label}</RoundLink>
            <a class="exercise-link" href=revision>"What to remember"</a>
            <a class="exercise-link" href=format!("#/{EXAM}")>"For teachers: make an exam"</a>
        </div>
        <h2 class="kicker">"Or practise one topic"</h2>
        <div class="practice-topics">{links.collect_view()}</div>
        <small class="soft">{kept}</small>
    }
    .into_any()
}

#[component]
fn TopicLink(card: &'static Card, about: String) -> impl IntoView {
    view! {
        <RoundLink fragment=with_topics(PRACTICE, &[card.slug])>
            <Thumbnail file=topic_thumbnail(card.slug) />
            <b>{card.label().title}</b>
            <small>{about}</small>
        </RoundLink>
    }
}

/// “5 questions, 2 due”.
fn about_topic(card: &Card, built_in: &[Exercise], progress: &Progress) -> String {
    let exercises: Vec<_> =
        built_in.iter().filter(|exercise| exercise.topic == card.slug).collect();
    let due = exercises
        .iter()
        .filter_map(|exercise| progress.memory(exercise.id()?))
        .filter(|memory| memory.is_due(now()))
        .count();
    let questions = count(exercises.len(), "question");
    if due > 0 { format!("{questions}, {due} due") } else { questions }
}
