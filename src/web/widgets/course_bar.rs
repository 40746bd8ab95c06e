//! The bar above the pages of courses and of revision.

use super::top_bar::{SearchMenu, TopBar};
use crate::learning::course::{self, NAME_KEY, TEXT_KEY};
use crate::markup::top_bar::{Slots, marked, switch, to_all_topics, to_practice};
use crate::markup::{fragment, link};
use leptos::prelude::*;
use link::Link;
use practice::url::REVISE;

/// The bar. Its switch leads between the lessons and the revision of the course that `here` names.
#[component]
pub fn CourseBar(here: Link) -> impl IntoView {
    let course: Vec<_> =
        here.parts.into_iter().filter(|(key, _)| key == NAME_KEY || key == TEXT_KEY).collect();
    let to_view = |slug: &str, label| {
        let target = Link { slug: slug.into(), parts: course.clone(), ..Link::default() };
        marked(link(&link::write(&target)).text(label), here.slug == slug)
    };
    let views = [to_view(course::SLUG, "Lessons"), to_view(REVISE, "Revise")];
    let slots = Slots {
        place: link(&format!("#/{}", course::SLUG)).class("to-courses").text("Courses"),
        middle: switch("Ways to learn", views),
        links: fragment().children([to_all_topics().class("hide"), to_practice().class("hide")]),
        ..Slots::default()
    };
    view! { <TopBar slots><SearchMenu /></TopBar> }
}
