//! Content that is built anew instead of being updated in place.

use super::owned;
use leptos::either::Either;
use leptos::prelude::*;
use leptos::tachys::reactive_graph::OwnedView;

/// Builds its children anew whenever a memo changes. A plain `move || view! { … }` would reuse the
/// old nodes: canvases, fields with their drafts, and text nodes that the browser's translation has
/// taken out of the page.
#[component]
pub fn Remount<T, V, F>(on: Memo<T>, children: F) -> impl IntoView
where
    T: Clone + Send + Sync + 'static,
    V: IntoView + 'static,
    F: Fn(T) -> V + 'static,
{
    remount(
        Box::new(move || drop(on.try_get())),
        Box::new(move || Some(children(on.try_get()?).into_any())),
    )
}

/// Calls `build` now, and whenever a signal that `track` reads changes.
pub fn remount(track: Box<dyn Fn()>, build: Box<dyn Fn() -> Option<AnyView>>) -> AnyView {
    // One owner serves all builds, because its parent keeps a record of every owner below it.
    let owner = Owner::new();
    let closures = StoredValue::new_local((track, build));
    let mut use_left_branch = false;
    let content = move || {
        owned::unsubscribe_on_cleanup();
        owned::clear(&owner);
        let view = closures.try_with_value(|(track, build)| {
            track();
            owner.with(|| untrack(build))
        });
        let view = view.flatten().unwrap_or_else(|| ().into_any());
        let view = OwnedView::new_with_owner(view, owner.clone());

        // Leptos reuses no nodes when an `Either` changes its branch, so alternate between the two.
        use_left_branch = !use_left_branch;
        if use_left_branch { Either::Left(view) } else { Either::Right(view) }
    };
    content.into_any()
}
