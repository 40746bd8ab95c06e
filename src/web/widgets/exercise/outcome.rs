//! The simulation that plays after an exercise's question is answered.
//!
//! A `Candidate` is a possible answer with its run. If the exercise can run the reader's own
//! answer, that plays first, and a button switches to the right one. Otherwise the right one plays.

use super::answering::Answering;
use crate::markup::icon;
use crate::state::Topic;
use crate::web::dom::markup::markup;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::loading::topics::current_fragment;
use crate::web::loading::{Lazy, Missing};
use crate::web::paint::canvas::Fit;
use crate::web::state::{Host, PageContext, Side, open_link, provide_page};
use crate::web::widgets::keys;
use crate::web::widgets::stage::{Diagram, Stage};
use explainer::Entry;
use leptos::prelude::*;
use practice::{Answer, Candidate, QuestionKind, Run, Variant};
use sim::Micros;
use teaching::Picture;

const REPLAY_ICON: &str = "M5 12a7 7 0 1 0 2.5-5.4M7 3v4h4";

#[component]
pub fn Outcome(
    answering: Answering,
    /// The answer that is run. One that cannot be run shows the right one.
    playing: State<Option<Answer>>,
) -> impl IntoView {
    let question = answering.question();
    let candidate = Memo::new(move |_| candidate_to_play(&question.variant, playing.get()).clone());
    view! {
        <div class="contents">
            <Remount on=candidate let:candidate>
                <CandidateRun answering candidate playing />
            </Remount>
        </div>
    }
}

#[component]
fn CandidateRun(
    answering: Answering,
    candidate: Candidate,
    playing: State<Option<Answer>>,
) -> impl IntoView {
    let question = answering.question();
    let variant = &question.variant;
    let given = answering.given.get_untracked();
    let (subject, result) = headline(variant, &candidate, given);
    let other_answer = [variant.right.answer, candidate_to_play(variant, given).answer]
        .into_iter()
        .find(|answer| *answer != candidate.answer);
    let switch = |answer| {
        let play = move |_| _ = playing.set(Some(answer));
        view! {
            <button type="button" class="pill" on:click=play>
                {switch_label(variant, answer)}
            </button>
        }
    };
    let page = RwSignal::new(None);
    let (start, end) = time_span(&candidate.run);
    view! {
        <p class="exercise-head"><b>{subject}</b> {result}</p>
        <LiveRun
            entry=question.entry
            run=candidate.run
            on_open=move |opened| page.set(Some(opened))
        />
        {other_answer.map(switch)}
        <p class="exercise-caption" inner_html=answering.html_of(&candidate.caption) />
        <ReplayButton page start end />
    }
}

/// The candidate whose run is shown for an answer: the answer's own candidate if it can be run, or
/// else the right one.
fn candidate_to_play(variant: &Variant, answer: Option<Answer>) -> &Candidate {
    match answer.and_then(|answer| variant.candidate(answer)) {
        Some(candidate) if variant.runs_the_answer() => candidate,
        _ => &variant.right,
    }
}

/// The bold beginning of the line above the picture, and its rest.
fn headline(variant: &Variant, candidate: &Candidate, given: Option<Answer>) -> (String, String) {
    if !variant.runs_the_answer() {
        let said = given
            .map(|answer| format!("You said: {}", variant.in_words(answer)))
            .unwrap_or_default();
        return ("What really happens. ".into(), said);
    }
    let whose = if given == Some(candidate.answer) {
        "Your answer: "
    } else if variant.accepts(candidate.answer) {
        "The right answer: "
    } else {
        "Another try: "
    };
    if variant.question_kind == QuestionKind::Choice {
        let option = variant.in_words(candidate.answer);
        return (format!("{whose}“{option}”"), ", put to the test".into());
    }

    let value = if variant.label.ends_with(':') {
        variant.in_words(candidate.answer)
    } else {
        candidate.words.clone()
    };
    (format!("{whose}{value}"), result_of_value(variant, candidate).into())
}

/// How a value does against the goal. The right answer is the most or the least that meets it.
fn result_of_value(variant: &Variant, candidate: &Candidate) -> &'static str {
    let position_of =
        |wanted: &Candidate| variant.candidates.iter().position(|each| each == wanted);
    if variant.accepts(candidate.answer) {
        " meets the goal"
    } else if !candidate.meets_goal {
        " misses the goal"
    } else if position_of(candidate) < position_of(&variant.right) {
        " works, but so does more"
    } else {
        " works, but so does less"
    }
}

fn switch_label(variant: &Variant, answer: Answer) -> String {
    match variant.question_kind {
        QuestionKind::Choice if variant.accepts(answer) => "Run the right answer".into(),
        QuestionKind::Choice => "Run your answer".into(),
        QuestionKind::Number | QuestionKind::Slider => {
            format!("Run it with {}", variant.in_words(answer))
        }
    }
}

fn time_span(run: &Run) -> (Micros, Micros) {
    (run.attempt.link.at.unwrap_or(0), run.attempt.until)
}

/// Computes a run and plays it. `on_open` gets the state of its page.
#[component]
fn LiveRun(
    entry: &'static Entry,
    run: Run,
    on_open: impl Fn(PageContext) + 'static,
) -> impl IntoView {
    let (start, end) = time_span(&run);
    let (link, _) = link::parse(&current_fragment(run.attempt.link_at(start)));
    let percent = State::new(None);
    let load = move || {
        let link = link.clone();
        async move {
            open_link(Topic::WithExtras(entry), None, &link, Vec::new(), percent)
                .await
                .ok_or(Missing)
        }
    };
    let picture = move |opened| {
        let page = PageContext::new(opened, Host::Article);
        provide_page(page);
        keys::follow_window(page);
        page.update(|state| {
            state.set_parts(run.parts(state.run()));
            state.play_step(end);
        });
        on_open(page);
        match run.picture {
            Picture::Stage => view! { <Stage side=Side::First fit=Fit::Place /> }.into_any(),
            Picture::Diagram => {
                view! { <Diagram side=Side::First class="stage-side" fit=Fit::Place /> }.into_any()
            }
        }
    };
    view! {
        <div class="exercise-frame">
            <Lazy load children=picture />
        </div>
    }
}

#[component]
fn ReplayButton(
    /// `None` until the run has opened.
    page: RwSignal<Option<PageContext>>,
    start: Micros,
    end: Micros,
) -> impl IntoView {
    let is_still = move || {
        page.get().is_some_and(|page| {
            start == end || !page.with_untracked(|state| state.run().is_playable())
        })
    };
    let replay = move |_| {
        if let Some(page) = page.get_untracked() {
            page.update(|state| {
                state.seek(start);
                state.play_step(end);
            });
        }
    };
    view! {
        <button
            type="button"
            class="exercise-replay"
            aria-label="Play it again"
            hidden=is_still
            on:click=replay
        >
            {markup(icon(REPLAY_ICON), |_| ())}
        </button>
    }
}
