//! The `<Lazy>` component, for content whose code or data must be fetched before it can be shown.

use super::LoadingPart;
use crate::web::dom::owned::Tasks;
use crate::web::dom::remount::remount;
use crate::web::dom::signal::Trigger;
use crate::web::dom::{browser, frame, hosting, site};
use leptos::prelude::*;
use std::cell::Cell;
use std::rc::Rc;

/// Calls `load`, and builds its children from the result. If loading fails because the site has a
/// new version, the page reloads. After any other failure it shows an error and offers a retry.
#[component]
pub fn Lazy<T, E, Loading, L, V, F>(load: L, children: F) -> impl IntoView
where
    T: 'static,
    E: 'static,
    Loading: Future<Output = Result<T, E>> + 'static,
    L: Fn() -> Loading + 'static,
    V: IntoView + 'static,
    F: Fn(T) -> V + 'static,
{
    show(erase(load, move |loaded| children(loaded).into_any()))
}

/// Builds the content from what has been loaded.
type Build = Box<dyn FnOnce() -> AnyView>;
/// Starts one attempt to load.
type Load = Rc<dyn Fn() -> LoadingPart<Build, ()>>;

/// Hides the types, so that `show` is compiled once.
fn erase<T: 'static, E, Loading: Future<Output = Result<T, E>> + 'static>(
    load: impl Fn() -> Loading + 'static,
    children: impl Fn(T) -> AnyView + 'static,
) -> Load {
    let children: Rc<dyn Fn(T) -> AnyView> = Rc::new(children);
    Rc::new(move || {
        let loading = load();
        let children = children.clone();
        Box::pin(async move {
            let loaded = loading.await.map_err(drop)?;
            Ok(Box::new(move || children(loaded)) as Build)
        })
    })
}

fn show(load: Load) -> AnyView {
    let tasks = Tasks::new();
    let arrived = Trigger::new();
    // The result of the latest attempt, until `content` takes it.
    let outcome = Rc::new(Cell::new(None));
    let inbox = outcome.clone();
    let request = move || {
        let loading = load();
        let inbox = inbox.clone();
        tasks.spawn(async move {
            let result = match loading.await {
                Ok(build) => Ok(build),
                Err(()) => Err(hosting::recover().await),
            };
            inbox.set(Some(result));
            arrived.notify();
        });
    };
    request();
    let content = move || match outcome.take()? {
        Ok(build) => Some(build()),
        Err(why) => Some(view! { <Failure why on_retry=request.clone() /> }.into_any()),
    };
    remount(Box::new(move || arrived.track()), Box::new(content))
}

#[component]
fn Failure(why: &'static str, on_retry: impl Fn() + 'static) -> impl IntoView {
    let has_other_screens = !frame::embedded() && site::included_topics().is_none();
    let needs_navigation = has_other_screens && !browser::exists("header, main, .ways-back");
    view! {
        {needs_navigation.then(FallbackNavigation)}
        <div class="note inside">
            <p>{why}</p>
            <button type="button" on:click=move |_| on_retry()>"Try again"</button>
        </div>
    }
}

/// Navigation for a page whose whole screen, and so its top bar, could not be loaded.
#[component]
fn FallbackNavigation() -> impl IntoView {
    let go_back = |_| _ = window().history().and_then(|history| history.back());
    view! {
        <nav class="ways-back">
            <button type="button" on:click=go_back>"← Back"</button>
            <a href="#/">"Moving Parts: all topics"</a>
        </nav>
    }
}
