//! The entry point of the web app, and its router.
//!
//! The URL fragment holds a `Link`, such as `#/kafka?t=2`, whose slug names a topic or another
//! screen. Articles and the front page are *prerendered*: the build writes them as HTML files, such
//! as `kafka.html`, and the app only attaches its behaviour to them (see `dom::written`). All other
//! screens are built from components.

mod checking;
#[cfg(feature = "development")]
mod development;
mod hooks;
mod modules;
mod opening;
mod own_lesson;
mod topic_page;
mod unknown_topic;

use crate::markup::handle;
use crate::web::dom::owned::listen;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::{bind, browser, double_click, focus, frame, site, unsent, written};
use crate::web::loading::{Lazy, topics};
use crate::web::screens::article::ArticleScreen;
use crate::web::screens::exam::ExamScreen;
use crate::web::screens::front::{CourseScreen, FrontScreen};
use crate::web::screens::practice::PracticeScreen;
use crate::web::screens::revise::ReviseScreen;
use crate::web::state::provide_page;
use crate::web::state::{arrival, explored};
use crate::web::tools::authoring::dropping;
use crate::web::worker;

use crate::learning::{course, writing};
use crate::markup::address::{self, CHECKED, FRONT};
use crate::web::state::{Host, OpenedLink, PageContext, open_link};
use crate::work;
use leptos::ev;
use leptos::prelude::*;
use link::frame::Kind;
use link::{Complaint, Link};
use modules::RunScreen;
use opening::OpeningScreen;
use practice::url::{EXAM, HOMEWORK, PRACTICE, REVISE};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use teaching::formats;
use teaching::lesson::own;

/// The same program runs in the page and in its web worker.
#[wasm_bindgen::prelude::wasm_bindgen(start)]
pub fn start() {
    let is_worker = worker::serve();
    if is_worker {
        return;
    }
    hooks::on_panic();
    hooks::publish();
    mount_to_body(App);
}

/// The topic that the loaded HTML file belongs to, such as `kafka` for `kafka.html`. For a file
/// without a topic, this is the page's name.
fn topic_of_file() -> Option<String> {
    browser::own_page().map(|page| address::topic_of(&page).into())
}

/// Whether one of a topic's prerendered pages is shown.
fn is_reading(topic: &str) -> bool {
    address::topic_of(&written::shown()) == topic
}

/// Whether the prerendered page that the URL asks for is already shown. `name` is the result of
/// `requested_prerendered_page`.
fn is_already_shown(name: &str) -> bool {
    if topics::find(name).is_none() {
        return is_reading(name);
    }
    // A topic can have several pages, so its name alone does not decide.
    if link::is_empty(&browser::fragment()) {
        browser::own_page() == Some(written::shown())
    } else {
        written::has_target()
    }
}

/// Parses the link in the URL fragment, and lists what is wrong with it.
fn link_in_address() -> (Link, Vec<Complaint>) {
    let mut fragment = browser::fragment();

    // A fragment that is too long for a URL is kept in the history entry (see
    // `HistoryEntry::complete`). Other screens keep state there that is not a fragment.
    if let Some(complete) = browser::history_state().filter(|state| state.starts_with("#/")) {
        fragment = complete;
    }
    // A saved figure has a default link.
    if link::is_empty(&fragment)
        && let Some(default) = browser::of_page("data-link")
    {
        fragment = default;
    }
    // In a topic's own file, such as `kafka.html`, an empty fragment selects that topic.
    if link::is_empty(&fragment)
        && let Some(slug) = topic_of_file()
        && topics::find(&slug).is_some()
    {
        return (Link { slug, ..Link::default() }, Vec::new());
    }
    formats::links::read(&fragment, topics::corrections)
}

/// The name of the topic or other prerendered page that the URL asks for, either by its file name
/// or by a fragment such as `#/raft/elect.2`. `None` if it asks for any other screen.
fn requested_prerendered_page() -> Option<&'static str> {
    let fragment = browser::fragment();
    let name: String = if link::is_empty(&fragment) {
        topic_of_file().unwrap_or(FRONT.into())
    } else if fragment.trim_start_matches('#') == "/" {
        FRONT.into()
    } else {
        let (link, _) = link::parse(&fragment);
        let (topic, _section) = link.slug.split_once('/')?;
        topic.into()
    };

    if frame::kind() != Kind::Page {
        return None;
    }
    topics::slugs().into_iter().chain([FRONT, CHECKED]).find(|page| *page == name)
}

/// What has been loaded for a link.
enum Loaded {
    Runs(Box<OpenedLink>),
    /// Builds the page that describes the mistake.
    LessonWithMistake(Box<dyn Fn() -> AnyView>),
}

/// The state of the topic page that is open, if there is one. The router uses it to follow a link
/// without rebuilding that page.
type OpenPage = Rc<Cell<Option<PageContext>>>;

/// The screen for a link. `bad` lists the parts of the URL that could not be read.
fn screen(mut link: Link, bad: Vec<Complaint>, open_page: OpenPage) -> AnyView {
    // The link of a teacher's own lesson need not name a topic, because its steps do.
    let own_text = own::take_text(&mut link);
    let opens_topic =
        topics::find(&link.slug).is_some() || (own_text.is_some() && link.slug.is_empty());

    if let Some(included) = site::included_topics() {
        let is_included = link.slug.is_empty() || included.split(' ').any(|slug| slug == link.slug);
        if !(opens_topic && is_included) {
            let slug = link::shorten(&link.slug);
            let text =
                format!("There is no figure “{slug}” here. These files have only: {included}.");
            return view! { <div class="note inside" role="alert">{text}</div> }.into_any();
        }
    }

    if opens_topic {
        return view! { <TopicScreen link own_text bad open_page /> }.into_any();
    }
    match link.slug.as_str() {
        PRACTICE => view! { <PracticeScreen link bad /> }.into_any(),
        REVISE => view! { <ReviseScreen link bad /> }.into_any(),
        EXAM | HOMEWORK => view! { <ExamScreen link bad /> }.into_any(),
        course::SLUG | writing::SLUG | work::SLUG => view! { <CourseScreen link bad /> }.into_any(),
        "" => view! { <FrontScreen name=FRONT bad /> }.into_any(),
        unknown if frame::embedded() => {
            view! { <unknown_topic::UnknownTopic slug=unknown.into() /> }.into_any()
        }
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
    /// The packed Markdown of a teacher's own lesson, if the link had one.
    own_text: Option<String>,
    bad: Vec<Complaint>,
    open_page: OpenPage,
) -> impl IntoView {
    let percent = State::new(None);
    let topic = topics::find(&link.slug).map_or("", |card| card.slug);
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
                <OpeningScreen topic percent />
            </Show>
        </div>
        <div class="contents">
            <Lazy load children=show />
        </div>
    }
}

/// Fetches all that a link needs and computes its runs, reporting the progress in `percent`. Fails
/// if a file cannot be loaded.
async fn load(
    link: Link,
    own_text: Option<String>,
    mut bad: Vec<Complaint>,
    percent: State<Option<u8>>,
) -> Result<Loaded, ()> {
    let (mut link, own) = match own_text {
        None => (link, None),
        Some(text) => {
            let load_lesson = own_lesson::own_lesson_module().await.map_err(drop)?;
            match load_lesson(link, text).await? {
                own_lesson::Loaded::Lesson(link, own) => (link, Some(own)),
                own_lesson::Loaded::FileError(page) => return Ok(Loaded::LessonWithMistake(page)),
            }
        }
    };

    let card = topics::find(&link.slug).ok_or(())?;
    let topic = modules::load_all(card, &link).await.ok_or(())?;
    let asked = match frame::kind() {
        Kind::Page | Kind::Present => {
            let take_question = modules::question_module().await.map_err(drop)?;
            Some(take_question(topic.entry().ok_or(())?, &mut link, &mut bad))
        }
        Kind::Embed | Kind::Speaker | Kind::Handout => None,
    };
    let opened = open_link(topic, own, &link, bad, percent).await.ok_or(())?;
    Ok(Loaded::Runs(Box::new(OpenedLink { asked, ..opened })))
}

/// Handles a click on the link that skips the top bar, by moving the focus. Following its `href`
/// would change the fragment, and so leave the current screen for the article.
fn skip_to_content(event: ev::MouseEvent) {
    if bind::happened_in(&event, handle::SKIP_LINK) {
        event.prevent_default();
        if let Some(main) = bind::body().select("main") {
            main.set_attr("tabindex", Some("-1")).focus();
        }
    }
}

/// Decides what to show when the URL changes.
#[derive(Clone)]
struct Router {
    /// The link whose screen is built next, and what is wrong with it.
    requested: Rc<RefCell<(Link, Vec<Complaint>)>>,
    /// Each increment rebuilds the screen.
    request_count: State<u32>,
    open_page: OpenPage,
}

impl Router {
    /// Requests a new screen, unless the current one can show the new URL.
    fn on_hash_change(&self) {
        let prerendered = requested_prerendered_page();
        if let Some(name) = prerendered {
            // Within a prerendered page, the browser scrolls by itself.
            if is_already_shown(name) {
                return;
            }
            // Behaviour cannot be attached to the same HTML twice, so it is fetched again.
            written::remove();
        }

        let (link, bad) = link_in_address();
        if prerendered.is_none() && is_reading(&link.slug) {
            arrival::leave_article();
        }

        let may_keep_screen = !arrival::take_is_anew() && bad.is_empty() && prerendered.is_none();
        if may_keep_screen && self.follow_in_open_page(&link) {
            return;
        }
        *self.requested.borrow_mut() = (link, bad);
        self.request_count.set(self.request_count.get_untracked() + 1);
    }

    /// Returns `false` if no topic page is open, or if it cannot show this link.
    fn follow_in_open_page(&self, link: &Link) -> bool {
        let Some(page) = self.open_page.get() else { return false };
        page.try_update(|state| state.go(link)).unwrap_or_default()
    }

    fn build_screen(&self) -> AnyView {
        let (mut link, bad) = self.requested.borrow().clone();
        self.open_page.set(None);
        let prerendered = requested_prerendered_page();

        // “Explore” in an article and the search for a setting lead back to the run that the reader
        // has left.
        let resumes = frame::kind() == Kind::Page
            && (arrival::take_sought_setting(&mut link) || is_reading(&link.slug));
        if resumes && let Some(earlier_run) = explored::instead_of(&link) {
            link = earlier_run;
        }

        if !prerendered.is_some_and(is_reading) {
            written::remove();
        }
        let Some(name) = prerendered else { return screen(link, bad, self.open_page.clone()) };
        match topics::find(name) {
            Some(card) => view! { <ArticleScreen card /> }.into_any(),
            None => view! { <FrontScreen name bad /> }.into_any(),
        }
    }
}

/// The root component.
#[component]
fn App() -> impl IntoView {
    let bad_options = frame::begin();
    unsent::restore_after_reload();
    let (link, mut bad) = link_in_address();
    bad.extend(bad_options);

    let request_count = State::new(0);
    let requested = Rc::new(RefCell::new((link, bad)));
    let router = Router { requested, request_count, open_page: OpenPage::default() };
    // The page's own URL updates do not fire `hashchange`, so the event means that the reader
    // followed a link or edited the URL.
    listen(&window(), ev::hashchange, {
        let router = router.clone();
        move |_| router.on_hash_change()
    });
    let request_number = Memo::new(move |_| request_count.get());
    let requested_screen = move |_| router.build_screen();

    bind::body().on(ev::click, skip_to_content);
    focus::repair_after_removals();
    double_click::ignore_second_halves();
    dropping::accept_files();
    view! {
        <div class="app">
            <Remount on=request_number children=requested_screen />
        </div>
    }
}
