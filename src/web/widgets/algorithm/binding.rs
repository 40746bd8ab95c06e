//! Connects the markup of an algorithm to the run: lines light up as events happen, and the buttons
//! step from event to event.

use crate::markup::algorithm::{self, DECIDED, RAN};
use crate::markup::handle;
use crate::state::steps::{pressing, walkthrough};
use crate::web::dom::bind::Bound;
use crate::web::dom::owned::effect;
use crate::web::dom::signal::State;
use crate::web::state::PageContext;
use draw::scene::Subject;
use leptos::ev;
use leptos::prelude::*;
use std::sync::Arc;
use teaching::Step;
use teaching::algorithm::{Cursor, Progress, Rules, Walkthrough};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

/// The room that scrolling leaves around a line, in pixels.
const SCROLL_MARGIN: f64 = 8.0;
/// The sizes that a slide's rules try until they fit, because a clicker cannot scroll.
const SLIDE_SCALES: [&str; 4] = ["1", "0.9", "0.8", "0.7"];

#[derive(Clone, Copy)]
struct Stepper {
    page: PageContext,
    walkthrough: State<Arc<Walkthrough>>,
    progress: State<Progress>,
    has_reader_stepped: State<bool>,
}

/// Binds the rules and the stepper within `root`.
pub fn bind(root: &Bound, page: PageContext, step: &'static Step) {
    let Some(rules) = step.rules() else { return };
    let stepper = Stepper {
        page,
        walkthrough: State::new(Arc::default()),
        progress: State::new(Progress::default()),
        has_reader_stepped: State::new(false),
    };
    stepper.follow_run(step);
    stepper.bind_lines(&root.find(handle::ALGORITHM));
    stepper.bind_buttons(&root.find(handle::STEPPER), rules);
}

impl Stepper {
    /// Reads the event that is shown, and subscribes to it.
    fn with<T>(self, read: impl FnOnce(Cursor) -> T) -> T {
        read(Cursor { walkthrough: &self.walkthrough.get(), progress: self.progress.get() })
    }

    fn is_on_slide(self) -> bool {
        self.page.with_untracked(|state| state.lesson.is_presented)
    }

    fn follow_run(self, step: &'static Step) {
        let Stepper { page, walkthrough, progress, .. } = self;
        effect(move || {
            page.input_changes();
            // The page may have gone on to another step, whose rules are about to replace these.
            let is_shown = page.with_untracked(|state| {
                state.lesson.step().is_some_and(|shown| std::ptr::eq(shown, step))
            });
            if is_shown {
                let recorded = page.with_untracked(|state| walkthrough::record(state, step));
                untrack(|| page.update(|state| walkthrough::rest_at_events(state, &recorded)));
                walkthrough.set(Arc::new(recorded));
            }
        });
        effect(move || {
            page.time();
            let walkthrough = walkthrough.get();
            progress.set(page.with(|state| walkthrough.beside(state.run()).progress));
        });
    }

    /// One effect updates all lines, so that it can scroll when they are done.
    fn bind_lines(self, panel: &Bound) {
        let lines = panel.find_all(handle::LINE_LABELS);
        let panes = [panel.try_find(handle::RULES), panel.try_find(handle::LISTING)];
        let is_slide = self.is_on_slide();
        let scroll = move || {
            for pane in panes.iter().flatten() {
                if is_slide {
                    shrink_to_fit(pane);
                }
                scroll_to_running_lines(pane);
            }
        };
        panel.on(ev::change, {
            let scroll = scroll.clone();
            move |_| scroll()
        });
        effect(move || {
            self.with(|cursor| lines.iter().for_each(|line| update_line(line, cursor)));
            scroll();
        });
    }

    fn bind_buttons(self, buttons: &Bound, rules: Rules<'static>) {
        let page = self.page;
        buttons.find(handle::EVENT_NUMBER).text(move || self.with(|cursor| cursor.position()));
        buttons
            .find(handle::UNDO_PRESS)
            .flag("hidden", move || !page.with(pressing::can_undo_press))
            .on(ev::click, move |_| page.update(pressing::undo_press));
        // A disabled button would lose the keyboard's focus.
        buttons
            .find(handle::EARLIER)
            .attr("aria-disabled", move || {
                Some(self.with(|cursor| cursor.previous()).is_none().to_string())
            })
            .on(ev::click, move |_| self.go_to(self.with(|cursor| cursor.previous())));
        buttons
            .find(handle::LATER)
            .text(move || self.with(algorithm::forward_label).into())
            .on(ev::click, move |_| {
                self.go_to(self.with(|cursor| cursor.next().or(cursor.first())))
            });
        self.bind_actors(buttons.find(handle::ACTORS));

        // A screen reader hears an event that the reader has caused, once the picture rests.
        let is_slide = self.is_on_slide();
        buttons.find(handle::NARRATION).text(move || {
            let is_caused = self.has_reader_stepped.get() || is_slide || page.attempt().is_some();
            if !is_caused || page.is_playing() {
                return String::new();
            }
            self.with(|cursor| cursor.narrate(&rules))
        });
    }

    /// Choosing an actor follows it in the picture, too, and shows its latest event or else its first.
    fn bind_actors(self, list: Bound) {
        let page = self.page;
        list.on(ev::change, move |event| {
            let word = event_target_value(&event);
            let walkthrough = self.walkthrough.get_untracked();
            page.update(|state| walkthrough::follow_actor(state, &walkthrough, &word));
        });
        list.flag("hidden", move || !self.with(|cursor| cursor.has_several_actors()));
        let options =
            Memo::new(move |_| self.with(|cursor| algorithm::actor_options(cursor).written()));
        let only_actor = Memo::new(move |_| self.progress.get().only);
        effect(move || {
            let Some(element) = list.element() else { return };
            let options = options.get();
            if element.inner_html() != options {
                element.set_inner_html(&options);
            }
            let word = only_actor.get().map(Subject::word).unwrap_or_default();
            let _ = js_sys::Reflect::set(element, &"value".into(), &word.into());
        });
    }

    fn go_to(self, event: Option<usize>) {
        let Some(event) = event else { return };
        let walkthrough = self.walkthrough.get_untracked();
        self.has_reader_stepped.set(true);
        self.page.update(|state| walkthrough::show_event(state, &walkthrough, event));
    }
}

fn update_line(line: &Bound, cursor: Cursor) {
    let labels = line.data(handle::LINE_LABELS);
    line.set_attr(handle::LINE_STATUS.name(), Some(algorithm::status(cursor, &labels)));
    if let Some(value) = line.try_find(handle::LINE_VALUE) {
        value.set_text(&algorithm::value(cursor, &labels));
    }
}

fn shrink_to_fit(pane: &Bound) {
    let Some(pane) = pane.element().and_then(|pane| pane.dyn_ref::<HtmlElement>()) else { return };
    for scale in SLIDE_SCALES {
        let _ = HtmlElement::style(pane).set_property("--scale", scale);
        if pane.scroll_height() <= pane.client_height() {
            break;
        }
    }
}

/// Scrolls a pane, but never the page, until the lines that ran are in view. If they do not all
/// fit, the one that decided wins.
fn scroll_to_running_lines(pane: &Bound) {
    let Some(scroller) = pane.element() else { return };
    let mut lines = pane.find_all(handle::LINE_STATUS.with_value(RAN));
    lines.reverse();
    lines.extend(pane.find_all(handle::LINE_STATUS.with_value(DECIDED)));
    // Starting from the top keeps as much as possible of the variables and the heading in view.
    if !lines.is_empty() {
        scroller.set_scroll_top(0);
    }
    for line in lines.iter().filter_map(Bound::element) {
        let room = scroller.get_bounding_client_rect();
        let line = line.get_bounding_client_rect();
        let above = (room.top() + SCROLL_MARGIN - line.top()).max(0.0);
        let below = (line.bottom() + SCROLL_MARGIN - room.bottom()).max(0.0);
        scroller.set_scroll_top(scroller.scroll_top() + (below - above) as i32);
    }
}
