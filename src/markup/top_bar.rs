//! The bar at the top of every page, what a topic puts into it, and the topic's neighbours.

use super::{Html, address, div, fragment, handle, icon, link, tag};
use explainer::listing::Category;

// The SVG paths of icons.
const LENS: &str = "M10 3a7 7 0 1 0 .1 0M15 15l6 6";
pub const CHEVRON: &str = "M6 9l6 6 6-6";
const DOTS: &str = "M4 12a1 1 0 1 0 0-.1M11 12a1 1 0 1 0 0-.1M18 12a1 1 0 1 0 0-.1";

/// What a page puts into the bar, from left to right. The bar itself brings the link that skips it,
/// the logo, and “My work”.
#[derive(Default)]
pub struct Slots {
    /// Where the reader is. It follows the logo.
    pub place: Html,
    /// One element, or nothing.
    pub middle: Html,
    pub links: Html,
    pub my_work: MyWork,
    /// Buttons, the search and menus.
    pub commands: Html,
}

/// Where a bar offers “My work”.
#[derive(Clone, Copy, Default)]
pub enum MyWork {
    #[default]
    AfterLinks,
    /// A narrow window has it only in the menu “More”.
    AfterLinksAndInMenu,
    /// The slot `place` has it.
    InPlace,
}

impl Slots {
    /// `page` is the name of the page whose content follows the bar.
    pub fn top_bar(self, page: &str) -> Html {
        let my_work = match self.my_work {
            MyWork::AfterLinks => to_my_work().class("needs-program"),
            MyWork::AfterLinksAndInMenu => to_my_work().class("needs-program in-more"),
            MyWork::InPlace => fragment(),
        };
        let trail = div("trail").children([logo(), self.place]);
        let tools = tag("nav").is(handle::BAR_TOOLS).label("This site");
        let tools = tools.children([self.links, my_work, self.commands]);
        tag("header").is(handle::TOP_BAR).children([skip_link(page), trail, self.middle, tools])
    }
}

#[derive(Clone, Copy)]
pub struct Topic {
    pub slug: &'static str,
    pub title: &'static str,
    pub category: Category,
}

/// Which of a topic's screens is open.
#[derive(Clone, Copy, PartialEq)]
pub enum Depth {
    Read,
    /// A lesson, one step at a time.
    Steps,
    Explore,
}

/// The topics before and after one, in the order of their categories. The first follows the last.
pub fn neighbours(all: &[Topic], here: Topic) -> [Topic; 2] {
    // A stable insertion sort, which keeps the code of `sort` out of the download.
    let mut in_order: Vec<Topic> = Vec::new();
    for topic in all {
        let place = in_order.partition_point(|earlier| earlier.category <= topic.category);
        in_order.insert(place, *topic);
    }

    let Some(place) = in_order.iter().position(|topic| topic.slug == here.slug) else {
        return [here; 2];
    };
    let count = in_order.len();
    [in_order[(place + count - 1) % count], in_order[(place + 1) % count]]
}

/// The first link of a page, which only the keyboard reaches.
fn skip_link(page: &str) -> Html {
    link(&format!("#{}", address::id(page, address::CONTENT)))
        .is(handle::SKIP_LINK)
        .text("Skip to the content")
}

pub fn logo_sign() -> Html {
    let circle = |class, x, y, radius| {
        tag("circle").class(class).attr("cx", x).attr("cy", y).attr("r", radius)
    };
    tag("svg").attr("viewBox", "0 0 24 24").attr("aria-hidden", "true").children([
        circle("ring", "12", "12", "9"),
        circle("fill-orange", "12", "3", "2.6"),
        circle("fill-blue", "19.8", "16.5", "2.6"),
        circle("fill-green", "4.2", "16.5", "2.6"),
    ])
}

pub fn logo() -> Html {
    link("index.html")
        .is(handle::LOGO)
        .label("Moving Parts")
        .child(logo_sign())
        .child(tag("span").text("Moving Parts"))
}

pub fn to_all_topics() -> Html {
    link(&address::on_front_page(address::ALL_TOPICS)).text("All topics")
}

pub fn to_practice() -> Html {
    link(&format!("#/{}", practice::url::PRACTICE)).text("Practice")
}

pub fn to_my_work() -> Html {
    link(&format!("#/{}", address::MY_WORK)).text("My work")
}

/// `widgets::search` makes it work.
pub fn search_field() -> Html {
    let input = handle::SEARCH_INPUT
        .html()
        .class("text")
        .label("Search topics and lessons")
        .attr("type", "search")
        .attr("placeholder", "Search, or ask a question")
        .attr("autocomplete", "off");
    handle::SEARCH.div().attr("role", "search").child(icon(LENS)).child(input)
}

/// A menu whose button shows only an icon.
pub fn menu(label: &str, icon_path: &str, lines: Html) -> Html {
    menu_with(handle::MENU_BUTTON.html().label(label).child(icon(icon_path)), lines)
}

fn menu_with(button: Html, lines: Html) -> Html {
    tag("details").is(handle::MENU).children([button, handle::MENU_LIST.div().child(lines)])
}

/// The app fills this menu and the next.
pub fn search_menu() -> Html {
    menu("Search", LENS, fragment()).is(handle::SEARCH_MENU)
}

pub fn more_menu() -> Html {
    menu("More", DOTS, fragment()).is(handle::MORE_MENU)
}

/// Links between two views of the same subject, for the middle of the bar.
pub fn switch(label: &str, links: [Html; 2]) -> Html {
    tag("nav").class("switch").label(label).children(links)
}

/// Marks a link if it leads to the page that has it.
pub fn marked(link: Html, is_here: bool) -> Html {
    if is_here { link.attr("aria-current", "page") } else { link }
}

/// The bar above a topic's screens. `read` is the address to which “Read” leads.
pub fn topic_bar(all: &[Topic], here: Topic, depth: Depth, read: &str) -> Html {
    let read = link(read).is(handle::TO_ARTICLE).text("Read");
    let explore = link(&format!("#/{}", here.slug)).is(handle::TO_EXPLORE).text("Explore");
    let depths = [marked(read, depth == Depth::Read), marked(explore, depth == Depth::Explore)];
    let links = [to_all_topics().class("hide"), to_practice().class("needs-program in-more")];
    let present =
        (depth == Depth::Steps).then(|| handle::TO_PRESENT.button().class("hide").text("Present"));
    let share = handle::TO_SHARE.button().class("hide").text("Share");
    let slots = Slots {
        place: category_menu(all, here),
        middle: switch("Ways into this topic", depths),
        links: fragment().children(links),
        my_work: MyWork::AfterLinksAndInMenu,
        commands: fragment().children(present).children([share, search_menu(), more_menu()]),
    };
    slots.top_bar(here.slug)
}

/// The topic's title, which opens a list of the topics in its category.
fn category_menu(all: &[Topic], here: Topic) -> Html {
    let title = tag("span").class("topic").text(here.title);
    let to_topic = |topic: &Topic| {
        marked(link(&address::article(topic.slug)).text(topic.title), topic.slug == here.slug)
    };
    let lines = fragment()
        .child(tag("p").class("kicker").text(here.category.title()))
        .children(all.iter().filter(|topic| topic.category == here.category).map(to_topic))
        .child(to_all_topics());
    menu_with(handle::MENU_BUTTON.html().children([title, icon(CHEVRON)]), lines)
}
