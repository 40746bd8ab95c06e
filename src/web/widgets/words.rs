//! Shows a lesson's texts and makes them interactive: words that highlight an object in the
//! picture, terms that open a definition, and lines of a rule that are marked while their condition
//! holds.

use super::terms;
use crate::markup::{Html, Words, handle, tag};
use crate::web::dom::bind::Bound;
use crate::web::dom::markup::markup;
use crate::web::dom::{frame, site};
use crate::web::state::{PageContext, use_page};
use explainer::Readout;
use leptos::ev;
use leptos::prelude::*;
use std::rc::Rc;
use teaching::Lesson;
use teaching::lesson::Condition;

/// A text of several blocks.
#[component]
pub fn Prose(text: &'static str, #[prop(optional)] readouts: Rc<Vec<Readout>>) -> impl IntoView {
    about_run(&readouts, &|words| handle::PROSE.div().child(words.blocks(text)), &|_| ())
}

#[component]
pub fn Paragraph(#[prop(into)] text: String, class: &'static str) -> impl IntoView {
    about_run(&[], &|words| tag("p").class(class).child(words.line(&text)), &|_| ())
}

/// Shows markup about the page's run. The values for names such as `{moved}` come from `readouts`.
/// `bind_rest` binds what the markup has besides words.
pub fn about_run(
    readouts: &[Readout],
    write: &dyn Fn(Words) -> Html,
    bind_rest: &dyn Fn(&Bound),
) -> AnyView {
    let page = use_page();
    let html = page
        .run()
        .with_untracked(|run| write(Words { readouts, run: Some(run) }))
        .unwrap_or_default();
    let language = page.with_untracked(|state| language_of(state.lesson.place?.lesson));
    markup(html, |root| {
        root.set_attr("lang", language).set_attr("dir", language.and(Some("auto")));
        terms::bind_terms(root);
        bind_words(root, page);
        bind_rest(root);
    })
}

/// The `lang` of a lesson's texts, if it names one. The page around them stays English.
pub fn language_of(lesson: &Lesson) -> Option<&'static str> {
    Some(lesson.language).filter(|language| !language.is_empty())
}

/// Ties the words within an element to a run.
pub fn bind_words(root: &Bound, page: PageContext) {
    for word in root.find_all(handle::THING) {
        let name = word.data(handle::THING);
        let subject = page.run().with_untracked(|player| player.parse_subject(&name)).flatten();
        word.on_press(move || {
            // A second press stops following.
            page.update(|state| {
                let is_followed = state.run().followed() == subject;
                state.follow(if is_followed { None } else { subject })
            })
        })
        .flag("data-lit", move || subject.is_some() && page.highlighted_subject() == subject)
        .on(ev::pointerenter, move |_| page.pictures().set_focus(subject))
        .on(ev::pointerleave, move |_| page.pictures().set_focus(None))
        .on(ev::focus, move |_| page.pictures().set_focus(subject))
        .on(ev::blur, move |_| page.pictures().set_focus(None));
    }
    for line in root.find_all(handle::WHEN) {
        let condition = line.data(handle::WHEN);
        line.attr("aria-current", move || {
            // Subscribes to the passing of time.
            page.time();
            let condition = Condition::read(&condition).ok()?;
            let is_met = page.extras().with_untracked(|player| condition.is_met(player))?;
            is_met.then(|| "step".into())
        });
    }
    if frame::embedded() {
        for link in root.select_all("a[href^='#']") {
            site::bind_site_link(&link, &link.get_attr("href").unwrap_or_default());
        }
    }
}
