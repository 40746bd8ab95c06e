//! The editor of a plan: its conclusion, the choice of a change and of an order, and its steps.

use super::Planning;
use crate::state::Question;
use crate::state::explore::{asking, planning};
use crate::web::dom::browser;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::question_chart::with_bold_spans;
use crate::web::widgets::top_bar::close_when_done;
use explainer::rehearsal::{Offer, Rehearsal, Step};
use leptos::prelude::*;
use leptos::{ev, html};
use questions::change::{self, Edit, Order};

const ADD: &str = ".plan-tools summary";

#[component]
pub fn PlanEditor() -> impl IntoView {
    let page = use_page();
    let Planning { rehearsal, is_shown, .. } = use_context()?;
    // A plan is opened at its end, where its breaches are known.
    page.update(|state| {
        if state.question().is_some_and(Question::is_about_change) {
            state.when_ready(|state| {
                if state.runs.now() >= state.runs.end() {
                    planning::show_outcome(state);
                }
            });
        }
    });

    // The steps are built anew after an edit, and this selector then gets the focus.
    let to_focus = StoredValue::new(String::new());
    let edit = move |edit: Edit, focus: String| {
        to_focus.set_value(focus);
        page.update(|state| planning::edit(state, edit));
    };
    let steps = part(rehearsal, |it| it.steps.clone());
    effect(move || {
        steps.with(|_| ());
        let selector = to_focus.try_update_value(std::mem::take).unwrap_or_default();
        if !selector.is_empty() {
            browser::after_ms(0, move || browser::focus(&selector));
        }
    });
    let list = move |steps: Vec<Step>| {
        let first_broken = steps.iter().position(|step| step.breach.is_some());
        let count = steps.len();
        let row = |(index, step)| {
            view! { <StepRow step index count is_marked={first_broken == Some(index)} edit /> }
        };
        steps.into_iter().enumerate().map(row).collect_view()
    };

    let conclusion = part(rehearsal, |it| it.conclusion.clone());
    let is_busy = page.memo(|state| state.runs.is_busy().to_string());
    let question = page.memo(PageState::latest_question);
    Some(view! {
        <section class="plan" aria-label="The plan" hidden=move || !is_shown.get()>
            <h2 class="conclusion" aria-live="polite" aria-busy=is_busy>
                <Remount on=conclusion children=with_bold_spans />
            </h2>
            <Remount on=question let:question>
                {question.filter(|it| it.is_about_change()).map(|question| view! {
                    <ChangeChoice question />
                    <OrderChoice question rehearsal />
                })}
            </Remount>
            <ol class="plan-steps" aria-label="Steps" aria-busy=is_busy>
                <Remount on=steps children=list />
            </ol>
            <Tools rehearsal edit />
            <OtherActions rehearsal />
        </section>
    })
}

fn part<T>(rehearsal: Memo<Option<Rehearsal>>, read: fn(&Rehearsal) -> T) -> Memo<T>
where
    T: Default + PartialEq + Send + Sync + 'static,
{
    Memo::new(move |_| rehearsal.with(|it| it.as_ref().map(read).unwrap_or_default()))
}

/// The topic's changes, each of which is a question of its own.
#[component]
fn ChangeChoice(question: &'static Question) -> impl IntoView {
    let page = use_page();
    let all = questions::of(page.entry()?);
    let changes = || all.iter().filter(|other| other.is_about_change());
    changes().nth(1)?;
    let option = |other: &'static Question| {
        view! { <option value=other.name selected={other == question}>{other.change}</option> }
    };
    let choose = move |event: ev::Event| {
        let name = event_target_value(&event);
        if let Some(chosen) = all.iter().find(|other| other.name == name) {
            page.update(|state| asking::ask(state, chosen));
            // This list goes with its question.
            browser::after_ms(0, || browser::focus(".plan-change select"));
        }
    };
    Some(view! {
        <label class="plan-change">
            "Change" <select on:change=choose>{changes().map(option).collect_view()}</select>
        </label>
    })
}

#[component]
fn OrderChoice(question: &'static Question, rehearsal: Memo<Option<Rehearsal>>) -> impl IntoView {
    let page = use_page();
    let button = move |order: &'static Order| {
        let is_chosen = move || rehearsal.with(|it| it.iter().any(|it| order.has_steps_of(it)));
        view! {
            <button
                type="button"
                aria-pressed=move || is_chosen().to_string()
                on:click=move |_| page.update(|state| planning::choose_order(state, order))
            >
                {order.label}
            </button>
        }
    };
    view! {
        <div class="seg" role="group" aria-label="Begin with">
            {question.orders.iter().map(button).collect_view()}
        </div>
    }
}

/// `is_marked`: this is the first step that breaks the guarantee.
#[component]
fn StepRow(
    step: Step,
    index: usize,
    count: usize,
    is_marked: bool,
    edit: impl Fn(Edit, String) + Copy + 'static,
) -> impl IntoView {
    let page = use_page();
    let number = index + 1;
    // A step that has been moved keeps the focus: on the same button, if that can be pressed again.
    let moved_to = move |number: usize, direction: &str| {
        let is_at_end = number == 1 || number == count;
        let button = if is_at_end { "button" } else { direction };
        format!(".plan-steps li:nth-of-type({number}) {button}")
    };
    let move_up = move |_| edit(Edit::MoveDown(index.saturating_sub(1)), moved_to(index, ".up"));
    let move_down = move |_| edit(Edit::MoveDown(index), moved_to(number + 1, ".down"));
    let remove = move |_| edit(Edit::Remove(index), ADD.into());
    let label = |verb: &str, rest: &str| format!("{verb} step {number}{rest}");
    let command = step.command.lines().next().map(|line| view! { <code>{line.to_string()}</code> });
    let breach = step.breach.filter(|_| is_marked);
    view! {
        <li data-broken=is_marked>
            <button
                type="button"
                class="plan-step"
                title=step.command.clone()
                on:click=move |_| page.update(|state| planning::show_step(state, index))
            >
                <i>{number}</i>
                <span>{step.title}</span>
                {command}
                {breach.map(|breach| view! { <b>{format!("✕ {}", breach.why)}</b> })}
            </button>
            <button type="button" class="up" aria-label=label("Move", " up") disabled={index == 0} on:click=move_up>"↑"</button>
            <button type="button" class="down" aria-label=label("Move", " down") disabled={number == count} on:click=move_down>"↓"</button>
            <button type="button" class="remove" aria-label=label("Remove", "") on:click=remove>"✕"</button>
        </li>
    }
}

/// “Add a step”, and the button that rolls the plan back from the moment in the picture.
#[component]
fn Tools(
    rehearsal: Memo<Option<Rehearsal>>,
    edit: impl Fn(Edit, String) + Copy + 'static,
) -> impl IntoView {
    let page = use_page();
    let offers = part(rehearsal, |it| it.offers.clone());
    let buttons = move |offers: Vec<Offer>| {
        let button = |Offer { action, label }| {
            let add = move |_| edit(Edit::Add(action.clone()), String::new());
            view! { <button type="button" on:click=add>{label}</button> }
        };
        offers.into_iter().map(button).collect_view()
    };
    let menu = NodeRef::<html::Details>::new();
    close_when_done(menu);

    // The number of the latest step at this moment, if there is anything to take back.
    let rolled_back_from = Memo::new(move |_| {
        rehearsal.with(|rehearsal| {
            let rehearsal = rehearsal.as_ref()?;
            let begun = change::steps_begun(rehearsal, page.time().0);
            rehearsal.steps[..begun].iter().any(|step| !step.way_back.is_empty()).then_some(begun)
        })
    });
    let roll_back = move |_| {
        if rolled_back_from.get_untracked().is_some() {
            edit(Edit::RollBack(page.with_untracked(|state| state.runs.now())), String::new());
        }
    };
    let label = move || match rolled_back_from.get() {
        Some(number) => format!("Roll back from step {number}"),
        None => "Roll back".into(),
    };
    view! {
        <div class="plan-tools">
            <details class="menu" node_ref=menu>
                <summary>"+ Add a step"</summary>
                <div class="menu-list"><Remount on=offers children=buttons /></div>
            </details>
            <button
                type="button"
                aria-disabled=move || rolled_back_from.with(Option::is_none).to_string()
                prop:textContent=label
                on:click=roll_back
            />
        </div>
    }
}

/// Says that the run has more than the plan, such as a fault that the search has found.
#[component]
fn OtherActions(rehearsal: Memo<Option<Rehearsal>>) -> impl IntoView {
    let page = use_page();
    let others = page.input_memo(move |state| {
        let of =
            |it: &Rehearsal| change::describe_other_actions(&state.run().link(), it).join("; ");
        rehearsal.with(|it| it.as_ref().map(of).unwrap_or_default())
    });
    let remove = move |_| {
        page.update(planning::remove_other_actions);
        browser::focus(ADD);
    };
    let words = move || format!("Also in this run: {}.", others.get());
    view! {
        <p class="plan-others" hidden=move || others.with(String::is_empty)>
            <span prop:textContent=words /> " "
            <button type="button" class="linkish" on:click=remove>"Keep only the plan"</button>
        </p>
    }
}
