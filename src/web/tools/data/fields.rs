//! Shows which fields of a log or table were read, or which client a configuration is for, and lets
//! the user choose.

use explainer::words::capitalised;
use explainer::{Choice, Interpretation, Pick};
use leptos::prelude::*;

#[component]
pub fn Fields(read: Interpretation, on_choose: impl Fn(Choice) + Copy + 'static) -> impl IntoView {
    let (doubtful, sure): (Vec<Pick>, Vec<Pick>) =
        read.picks.into_iter().partition(|pick| pick.question.is_some());
    let list = |pick| view! { <PickList pick on_choose /> };
    view! {
        <p class="soft" hidden=read.format.is_empty()>
            {format!("Read as {}, with these fields:", read.format)}
        </p>
        <div class="picks">{sure.into_iter().chain(doubtful).map(list).collect_view()}</div>
    }
}

/// The drop-down list that assigns a role, such as the time of a log line, to a field. If the
/// parser was unsure, its question is shown above.
#[component]
fn PickList(pick: Pick, on_choose: impl Fn(Choice) + 'static) -> impl IntoView {
    let Pick { role, options, chosen, question } = pick;
    let class = if question.is_some() { "pick asks" } else { "pick" };
    let option = |(index, option): (usize, &String)| {
        view! {
            <option value=option.clone() prop:selected=index == chosen>{option.clone()}</option>
        }
    };
    let choose =
        move |event| on_choose(Choice { role: role.into(), option: event_target_value(&event) });
    view! {
        <div class=class>
            {question.map(|question| view! { <p role="status">{question}</p> })}
            <label>
                <span>{capitalised(role)}</span>
                <select name=role aria-label=capitalised(role) on:change=choose>
                    {options.iter().enumerate().map(option).collect_view()}
                </select>
            </label>
        </div>
    }
}
