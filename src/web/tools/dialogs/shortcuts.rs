//! The dialog that lists the keyboard shortcuts.

use crate::web::state::use_page;
use crate::web::widgets::keys;
use explainer::PlainPlayer;
use leptos::prelude::*;

#[component]
pub fn ShortcutsDialog() -> impl IntoView {
    const ABOUT: &str = "Click something in the picture, or choose it under “Follow”. Its actions \
                         then have keys, too.";

    let page = use_page();
    let shortcuts = page.with_untracked(|state| shortcuts(state.run()));
    let rows = shortcuts.into_iter().map(|(key, action)| {
        view! {
            <dt><kbd>{key}</kbd></dt>
            <dd>{action}</dd>
        }
    });
    let hint =
        page.run().with_untracked(|player| player.stroke_hint()).filter(|hint| !hint.is_empty());
    view! {
        <dl class="keys">{rows.collect_view()}</dl>
        <p class="soft">{ABOUT}</p>
        {hint.map(|hint| view! { <p class="soft">{hint}</p> })}
    }
}

/// Each key that works in this run, and what it does.
fn shortcuts(run: &dyn PlainPlayer) -> Vec<(String, String)> {
    // The list begins with the keys for playback, which a run without time does not need.
    let unused = if run.is_playable() { 0 } else { keys::TIME_KEYS };
    let common =
        keys::LIST.iter().skip(unused).map(|(key, action)| (key.to_string(), action.to_string()));
    let offered = run
        .action_buttons()
        .into_iter()
        .filter(|button| button.subject.is_none() || button.subject == run.followed())
        .filter_map(|button| Some((button.key?.to_string(), button.label)));
    common.chain(offered).collect()
}
