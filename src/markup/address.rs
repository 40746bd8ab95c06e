//! The addresses of pages and of their small pictures. A place in an article has the id `/raft/elect.2`, so its
//! fragment scrolls there without scripts, and names the article where there is only one file.

/// The name of an article's start, in place of a step.
pub const TOP: &str = "read";
/// The place behind the bar at the top of a page.
pub const CONTENT: &str = "content";
/// The place in an article that says what real systems do.
pub const REAL_SYSTEMS: &str = "real-systems";
/// The pages that are no topic's: the front page, and how the models are checked.
pub const FRONT: &str = "index";
pub const CHECKED: &str = "checked";
/// The place of the front page's gallery.
pub const ALL_TOPICS: &str = "topics";
/// The place of the button that keeps the site offline.
pub const OFFLINE: &str = "offline";
/// What the build has written into a page stands between these.
pub const MARKS: [&str; 2] = ["<!--written-->", "<!--/written-->"];

pub fn article(topic: &str) -> String {
    [topic, ".html"].concat()
}

pub fn id(topic: &str, place: &str) -> String {
    ["/", topic, "/", place].concat()
}

pub fn on_front_page(place: &str) -> String {
    [&article(FRONT), "#", &id(FRONT, place)].concat()
}

/// The name of a step, which is counted from 0 here and from 1 in the name.
pub fn step_name(lesson: &str, step: usize) -> String {
    format!("{lesson}.{}", step + 1)
}

/// Where an article has what a fragment such as `#/raft` or `#/raft?lesson=elect.2` opens.
pub fn in_article(fragment: &str) -> String {
    let link = link::parse(fragment).0;
    let step = link.lesson.map(|(lesson, number)| ["#", &id(&link.slug, &step_name(&lesson, number - 1))].concat());
    article(&link.slug) + &step.unwrap_or_default()
}

/// The fragment that opens one of the site's addresses within any page, such as the single file.
pub fn as_fragment(address: &str) -> String {
    match address.split_once(".html") {
        Some((FRONT, "")) => "#/".into(),
        Some((topic, "")) => ["#", &id(topic, TOP)].concat(),
        Some((_, fragment)) => fragment.into(),
        None => address.into(),
    }
}

pub fn topic_thumbnail(topic: &str) -> String {
    ["thumbnails/", topic, ".svg"].concat()
}

pub fn step_thumbnail(topic: &str, lesson: &str, step: usize) -> String {
    ["thumbnails/", topic, "/", &step_name(lesson, step), ".svg"].concat()
}
