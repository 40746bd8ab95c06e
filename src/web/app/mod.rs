//! Starts the page, and chooses the screen for each address.

mod bench;
mod hooks;
mod modules;
mod own_lesson;
mod topic_page;

use crate::web::dom::owned::listen;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::{bind, browser, focus, frame, site, written};
use crate::web::loading::{Lazy, topics};
use crate::web::screens::article::ArticleScreen;
use crate::web::screens::exam::ExamScreen;
use crate::web::screens::front::{CourseScreen, FrontScreen};
use crate::web::screens::practice::PracticeScreen;
use crate::web::screens::revise::ReviseScreen;
use crate::web::state::provide_page;
use crate::web::state::{arrival, explored};
use crate::web::tools::authoring::dropping;
use crate::web::widgets::computing::ProgressBar;
use crate::web::worker;

use crate::learning::{course, writing};
use crate::markup::address::{self, CHECKED, FRONT};
use crate::web::state::{Host, OpenedLink, PageContext, open_link};
use explainer::lesson::own;
use leptos::ev;
use leptos::prelude::*;
use link::frame::Kind;
use link::{Complaint, Link};
use modules::RunScreen;
use practice::url::{EXAM, HOMEWORK, PRACTICE, REVISE};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

#[wasm_bindgen::prelude::wasm_bindgen(start)]
pub fn start() {
    if worker::serve() {
        return;
    }
    hooks::on_panic();
    hooks::publish();
    mount_to_body(App);
}

/// The topic of the page's own file, or the name of a page that has none.
fn own_topic() -> Option<String> {
    browser::own_page().map(|page| address::topic_of(&page).into())
}

/// Whether one of the written pages of a topic is shown.
fn is_reading(topic: &str) -> bool {
    address::topic_of(&written::shown()) == topic
}

/// Whether the written page that is shown is the one for the address, which asks for one of
/// `topic`'s.
fn is_already_shown(topic: &str) -> bool {
    if topics::find(topic).is_none() {
        return is_reading(topic);
    }
    if link::is_empty(&browser::fragment()) {
        browser::own_page() == Some(written::shown())
    } else {
        written::has_target()
    }
}

/// Parses the link in the URL fragment. On an explainer's own page, such as `kafka.html`, an empty
/// fragment selects that explainer, and on a page that has only figures, its own link.
fn link_in_address() -> (Link, Vec<Complaint>) {
    let fragment = browser::fragment();
    // See `HistoryEntry::complete`. The state that other screens keep there is no fragment.
    let fragment =
        browser::history_state().filter(|state| state.starts_with("#/")).unwrap_or(fragment);
    let fragment =
        browser::of_page("data-link").filter(|_| link::is_empty(&fragment)).unwrap_or(fragment);
    match own_topic().filter(|name| link::is_empty(&fragment) && topics::find(name).is_some()) {
        Some(slug) => (Link { slug, ..Link::default() }, Vec::new()),
        None => link::parse(&fragment),
    }
}

/// The topic or other written page that the address asks for: by a fragment such as
/// `#/raft/elect.2`, or by being that page's file.
fn wanted_page() -> Option<&'static str> {
    let fragment = browser::fragment();
    let name = match link::is_empty(&fragment) {
        true => own_topic().unwrap_or(FRONT.into()),
        false if fragment.trim_start_matches('#') == "/" => FRONT.into(),
        false => link::parse(&fragment).0.slug.split_once('/')?.0.into(),
    };
    let mut all = topics::slugs().into_iter().chain([FRONT, CHECKED]);
    all.find(|known| *known == name).filter(|_| frame::kind() == Kind::Page)
}

/// What has been loaded for a link.
enum Loaded {
    Runs(Box<OpenedLink>),
    LessonWithMistake(Box<dyn Fn() -> AnyView>),
}

/// The page for a link. If it is an explainer's, `open_page` gets its state.
fn screen(
    mut link: Link,
    bad: Vec<Complaint>,
    open_page: Rc<Cell<Option<PageContext>>>,
) -> AnyView {
    let own_text = own::take_text(&mut link);
    // The link of a teacher's own lesson need not name an explainer, because its steps do.
    let has_explainer =
        topics::find(&link.slug).is_some() || (own_text.is_some() && link.slug.is_empty());
    if let Some(slugs) = site::only_figures()
        && !(has_explainer
            && (link.slug.is_empty() || slugs.split(' ').any(|slug| slug == link.slug)))
    {
        let text = [
            "There is no figure “",
            &link::shorten(&link.slug),
            "” here. These files have only: ",
            &slugs,
            ".",
        ];
        return view! { <div class="note inside" role="alert">{text.concat()}</div> }.into_any();
    }
    match link.slug.as_str() {
        _ if has_explainer => view! { <TopicScreen link own_text bad open_page /> }.into_any(),
        PRACTICE => view! { <PracticeScreen link bad /> }.into_any(),
        REVISE => view! { <ReviseScreen link bad /> }.into_any(),
        EXAM | HOMEWORK => view! { <ExamScreen link bad /> }.into_any(),
        course::SLUG | writing::SLUG => view! { <CourseScreen link bad /> }.into_any(),
        "" => view! { <FrontScreen name=FRONT bad /> }.into_any(),
        unknown => {
            let bad = vec![Complaint::new(link::shorten(unknown), link::NO_SUCH_SUBJECT)];
            view! { <FrontScreen name=FRONT bad /> }.into_any()
        }
    }
}

/// Loads a topic, computes the link's runs and shows them.
#[component]
fn TopicScreen(
    link: Link,
    own_text: Option<String>,
    bad: Vec<Complaint>,
    open_page: Rc<Cell<Option<PageContext>>>,
) -> impl IntoView {
    let percent = State::new(None);
    let load = move || load(link.clone(), own_text.clone(), bad.clone(), percent);
    let show = move |loaded| {
        percent.set(None);
        let opened = match loaded {
            Loaded::Runs(opened) => *opened,
            Loaded::LessonWithMistake(page) => return page(),
        };
        let link = opened.link.clone();
        let page = PageContext::new(opened, Host::Window);
        open_page.set(Some(page));
        page.update(|state| state.begin(&link));
        provide_page(page);
        view! { <RunScreen is_own_figure=link::figure::is_in(&link) /> }.into_any()
    };
    view! {
        <div class="contents">
            <Show when=move || percent.get().is_some()>
                <main class="opening">
                    <label>"Computing this run…" <ProgressBar percent=move || percent.get() /></label>
                </main>
            </Show>
        </div>
        <div class="contents">
            <Lazy load children=show />
        </div>
    }
}

async fn load(
    link: Link,
    own_text: Option<String>,
    mut bad: Vec<Complaint>,
    percent: State<Option<u8>>,
) -> Result<Loaded, ()> {
    let (mut link, own) = match own_text {
        None => (link, None),
        Some(text) => match own_lesson::own_lesson_module().await.map_err(drop)?(link, text).await?
        {
            own_lesson::Loaded::Lesson(link, own) => (link, Some(own)),
            own_lesson::Loaded::FileError(page) => return Ok(Loaded::LessonWithMistake(page)),
        },
    };
    let entry = modules::load_all(topics::find(&link.slug).ok_or(())?, &link).await.ok_or(())?;
    let question = match frame::kind() {
        Kind::Page | Kind::Present => {
            modules::question_module().await.map_err(drop)?(entry, &mut link, &mut bad)
        }
        Kind::Embed | Kind::Speaker | Kind::Handout => None,
    };
    let opened = open_link(entry, own, &link, bad, percent).await.ok_or(())?;
    Ok(Loaded::Runs(Box::new(OpenedLink { question, ..opened })))
}

/// The link that skips the bar at the top. Its own address would leave a lesson or Explore for the
/// article.
fn skip_to_content(event: ev::MouseEvent) {
    if bind::target_of(&event, ".to-content").is_some() {
        event.prevent_default();
        bind::body().find("main").set_attr("tabindex", Some("-1")).focus();
    }
}

/// The whole page.
#[component]
fn App() -> impl IntoView {
    let bad_options = frame::begin();
    let mut first = link_in_address();
    first.1.extend(bad_options);
    let requested = Rc::new(RefCell::new(first));
    let requests = State::new(0u32);
    let open_page = Rc::new(Cell::new(None::<PageContext>));
    // The page's own URL updates do not fire `hashchange`, so the event means that the reader
    // followed a link or edited the URL.
    listen(&window(), ev::hashchange, {
        let requested = requested.clone();
        let open_page = open_page.clone();
        move |_| {
            let wanted = wanted_page();
            // Within a written page, the browser scrolls by itself.
            if wanted.is_some_and(is_already_shown) {
                return;
            }
            // A page that has been brought to life cannot be bound a second time.
            if wanted.is_some() {
                written::remove();
            }
            let (link, bad) = link_in_address();
            if wanted.is_none() && is_reading(&link.slug) {
                arrival::leave_article();
            }
            let can_stay = !arrival::take_is_anew() && bad.is_empty() && wanted.is_none();
            if can_stay
                && open_page.get().is_some_and(|page| {
                    page.try_update(|state| state.go(&link)).unwrap_or_default()
                })
            {
                return;
            }
            *requested.borrow_mut() = (link, bad);
            requests.set(requests.get_untracked() + 1);
        }
    });
    let request_number = Memo::new(move |_| requests.get());
    let requested_screen = move |_| {
        let (mut link, bad) = requested.borrow().clone();
        open_page.set(None);
        let wanted = wanted_page();
        // “Explore” in an article and the search for a setting lead back to the run that the reader
        // has left.
        let resumes = frame::kind() == Kind::Page
            && (arrival::take_sought_setting(&mut link) || is_reading(&link.slug));
        let link = resumes.then(|| explored::instead_of(&link)).flatten().unwrap_or(link);
        if !wanted.is_some_and(is_reading) {
            written::remove();
        }
        let Some(name) = wanted else { return screen(link, bad, open_page.clone()) };
        match topics::find(name) {
            Some(card) => view! { <ArticleScreen card /> }.into_any(),
            None => view! { <FrontScreen name bad /> }.into_any(),
        }
    };
    bind::body().on(ev::click, skip_to_content);
    focus::repair_after_removals();
    dropping::accept_files();
    view! {
        <div class="app">
            <Remount on=request_number children=requested_screen />
        </div>
    }
}
