//! A topic embedded in another site's iframe, which is called a *figure*. The iframe's URL chooses
//! the parts that the figure shows (`Show`). The page around it, the *host*, can control it
//! (`calls`) and follow its state (`events`).

mod calls;
mod events;
pub mod optional;
pub mod own_figure;

use crate::state::own_figure::Times;
use crate::web::dom::frame::{self, shows};
use crate::web::dom::host::{self, send_event};
use crate::web::dom::observers::Target;
use crate::web::dom::remount::Remount;
use crate::web::dom::{browser, site};
use crate::web::state::{PageContext, use_page};
use crate::web::tools::dialogs::LazyDialogs;
use crate::web::tools::export;
use crate::web::widgets::authorship::AuthorshipNotice;
use crate::web::widgets::calculator::CalculatorEditor;
use crate::web::widgets::card::RunCard;
use crate::web::widgets::charts::Charts;
use crate::web::widgets::keys;
use crate::web::widgets::notes::{EarlierModel, Notes, SimulatorLimits};
use leptos::prelude::*;
use leptos::task::spawn_local;
use link::frame::Show;
use optional::{OptionalPart, Part};
use web_sys::Window;

#[component]
pub fn Figure() -> impl IntoView {
    let page = use_page();
    let main = NodeRef::new();
    keys::listen(page, |page| page.update(|state| state.go_next()));
    start(page, main);
    let panel = |show, part| {
        shows(show).then(|| view! { <section class="panel"><OptionalPart part /></section> })
    };
    view! {
        <Notes />
        <main class="figure-page" node_ref=main>
            <AuthorshipNotice />
            <EarlierModel />
            // The settings have them among their caveats.
            {(!shows(Show::SETTINGS)).then(SimulatorLimits)}
            <LessonOrRun />
            {panel(Show::FIGURES, Part::Readouts)}
            {panel(Show::SETTINGS, Part::Settings)}
            {panel(Show::CHECKS, Part::Checks)}
            {shows(Show::CHARTS).then(Charts)}
            {shows(Show::TITLE).then(Credit)}
        </main>
        <LazyDialogs />
    }
}

/// Starts playback if the URL asks for that, and connects the figure to its host. `main` is the
/// element whose height the host is told.
fn start(page: PageContext, main: impl Target) {
    let title = page.meta().map_or("", |meta| meta.title);
    browser::set_title(&format!("{title} · Moving Parts"));
    if frame::autoplay() && !browser::reduced_motion() {
        page.update(|state| state.play());
    }
    if let Some(host) = host::window() {
        send_event(&host, "ready", events::state_detail(page));
        calls::listen(page, &host);
        host::report_input(&host);
        events::report_changes(page, host.clone());
        host::report_height(main, host, move || page.pictures().paint());
    }
}

/// Sends the host the pictures for a poster. With `times`, they play these once.
fn send_pictures(page: PageContext, host: &Window, times: Option<Times>) {
    let host = host.clone();
    spawn_local(async move {
        send_event(&host, "pictures", export::poster_pictures(page, times).await);
    });
}

/// A lesson's step with its text, or the picture with the rows that the host page has asked for.
#[component]
fn LessonOrRun() -> impl IntoView {
    let page = use_page();
    // `None` while a lesson is shown. A change of topic rebuilds the content too.
    let explored_topic = Memo::new(move |_| {
        let teaches = shows(Show::LESSON) && page.place().is_some();
        if teaches { None } else { Some(page.topic().to_string()) }
    });
    let content = |topic| match topic {
        Some(_) => view! { <Run /> }.into_any(),
        None => view! { <OptionalPart part=Part::Lesson /> }.into_any(),
    };
    view! {
        <div class="contents">
            <Remount on=explored_topic children=content />
        </div>
    }
}

#[component]
fn Run() -> impl IntoView {
    view! {
        <RunCard
            actions=|| view! { <OptionalPart part=Part::Actions /> }
            strip=|| view! { <OptionalPart part=Part::Strip /> }
        />
        {shows(Show::TEXT).then(CalculatorEditor)}
        {frame::shows_all().then(|| view! { <OptionalPart part=Part::Lessons /> })}
    }
}

/// The topic's name and a link to its full page.
#[component]
fn Credit() -> impl IntoView {
    let page = use_page();
    let title = Memo::new(move |_| {
        // Subscribes to the topic, which a lesson's next step may change.
        page.topic();
        page.meta().map_or("", |meta| meta.title).to_string()
    });
    let address = Memo::new(move |_| {
        page.track();
        site::whole_site(&link::write(&page.link()))
    });
    let source = if site::whole_site("").is_some() {
        let href = move || address.get();
        view! { <a target="_blank" rel="noopener" href=href>"Open in Moving Parts ↗"</a> }
            .into_any()
    } else {
        view! { <span>"Moving Parts"</span> }.into_any()
    };
    view! {
        <div class="credit">
            <span prop:textContent=move || title.get() />
            {source}
        </div>
    }
}
