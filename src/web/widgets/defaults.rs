//! Lists the "leftovers": settings that a lesson or a question has changed for its demonstration,
//! and that are unlike a typical real system. A button gives them their real defaults.

use crate::state::explore::demonstration;
use crate::web::dom::remount::Remount;
use crate::web::state::{Leftover, use_page};
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn Leftovers(
    /// Gets the focus when the button goes away with the list.
    next: NodeRef<html::Summary>,
) -> impl IntoView {
    let page = use_page();
    let leftovers = page.input_memo(demonstration::leftovers);
    let title = Memo::new(move |_| {
        let system =
            page.with_input(|state| state.extras().map_or("", |run| run.real_defaults().system));
        title(leftovers.with(Vec::len), system)
    });
    let label = page.input_memo(|state| {
        let defaults = state.extras().map(|run| run.real_defaults());
        let has_real_defaults =
            defaults.is_some_and(|real| !real.system.is_empty() || !real.values.is_empty());
        String::from(if has_real_defaults { "Real defaults" } else { "Defaults" })
    });
    let restore = move |_| {
        if let Some(next) = next.get_untracked() {
            let _ = next.focus();
        }
        page.update(demonstration::use_real_defaults);
    };
    view! {
        <div class="leftovers" hidden=move || leftovers.with(Vec::is_empty)>
            <div>
                <b prop:textContent=move || title.get() />
                <button type="button" prop:textContent=move || label.get() on:click=restore />
            </div>
            <ul class="bare">
                <Remount on=leftovers let:settings>
                    {settings.into_iter().map(|leftover| view! {
                        <LeftoverLine leftover />
                    }).collect_view()}
                </Remount>
            </ul>
        </div>
    }
}

/// A product has no default for its workload, so the title speaks of what is typical.
fn title(count: usize, system: &str) -> String {
    let system = if system.is_empty() { "setup" } else { system };
    match count {
        1 => format!("1 setting is unlike a typical {system}"),
        count => format!("{count} settings are unlike a typical {system}"),
    }
}

#[component]
fn LeftoverLine(leftover: Leftover) -> impl IntoView {
    let Leftover { spec, value, default, .. } = leftover;
    view! {
        <li>
            <span>{format!("{}: ", spec.label)}</span>
            <span>
                {spec.show(value)}
                <span class="soft">{format!(", not {}", spec.show(default))}</span>
            </span>
        </li>
    }
}
