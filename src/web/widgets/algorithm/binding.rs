//! Connects the markup of an algorithm to the run: lines light up as events happen, and the buttons
//! step from event to event.

use crate::markup::algorithm::{Cursor, DECIDED, RAN};
use crate::markup::handle;
use crate::web::dom::bind::Bound;
use crate::web::dom::owned::effect;
use crate::web::dom::signal::State;
use crate::web::state::{PageContext, PageState};
use draw::scene::Subject;
use explainer::Step;
use explainer::algorithm::{Rules, Walkthrough};
use leptos::ev;
use leptos::prelude::*;
use link::Link;
use sim::Micros;
use std::sync::Arc;

/// The room that scrolling leaves around a line, in pixels.
const SCROLL_MARGIN: f64 = 8.0;

#[derive(Clone, Copy)]
struct Stepper {
    page: PageContext,
    walkthrough: State<Arc<Walkthrough>>,
    /// The index of the event that the reader has stepped to. The run's time alone cannot tell,
    /// because several events may happen at once.
    chosen: State<Option<usize>>,
    shown: State<Shown>,
}

/// What the stepper shows.
#[derive(Clone, Copy, Default, PartialEq)]
struct Shown {
    /// `None` before the first event.
    event_index: Option<usize>,
    /// If the reader has chosen an actor, the stepper skips the events of all others.
    only_actor: Option<Subject>,
}

/// Binds the rules and the stepper within `root`.
pub fn bind(root: &Bound, page: PageContext, step: &'static Step) {
    let Some(rules) = step.rules() else { return };
    let stepper = Stepper {
        page,
        walkthrough: State::new(Arc::default()),
        chosen: State::new(None),
        shown: State::new(Shown::default()),
    };
    stepper.follow_run(rules.clone());
    stepper.bind_lines(&root.find(handle::ALGORITHM));
    stepper.bind_buttons(&root.find(handle::STEPPER), rules);
}

/// What a recording depends on: the run's link without its moment, and the time up to which the
/// reader can go.
fn recorded_run(state: &PageState) -> (Link, Micros) {
    let link = Link { at: None, follow: None, ..state.run().link() };
    (link, state.timeline_end().unwrap_or(state.runs.end()))
}

impl Stepper {
    /// Reads the event that is shown, and subscribes to it.
    fn with<T>(self, read: impl FnOnce(Cursor) -> T) -> T {
        let Shown { event_index, only_actor } = self.shown.get();
        read(Cursor { walkthrough: &self.walkthrough.get(), step: event_index, only: only_actor })
    }

    fn follow_run(self, rules: Rules<'static>) {
        let Stepper { page, walkthrough, chosen, shown } = self;
        let run = page.memo(recorded_run);
        effect(move || {
            let (_, until) = run.get();
            let recorded = page.run().with_untracked(|run| Walkthrough::new(&rules, run, until));
            walkthrough.set(Arc::new(recorded.unwrap_or_default()));
            chosen.set(None);
        });
        effect(move || {
            let walkthrough = walkthrough.get();
            let (now, _) = page.time();
            let is_actor = |subject: &Subject| walkthrough.has_actor(*subject);
            let only_actor = page.followed().filter(is_actor);
            let event_index = walkthrough.step_at(now, chosen.get(), only_actor);
            shown.set(Shown { event_index, only_actor });
        });
    }

    /// One effect updates all lines, so that it can scroll when they are done.
    fn bind_lines(self, panel: &Bound) {
        let lines = panel.find_all(handle::LINE_LABELS);
        let panes = [panel.try_find(handle::RULES), panel.try_find(handle::LISTING)];
        let scroll = move || panes.iter().flatten().for_each(scroll_to_running_lines);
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
        // A disabled button would lose the keyboard's focus.
        buttons
            .find(handle::EARLIER)
            .attr("aria-disabled", move || {
                Some(self.with(|cursor| cursor.previous()).is_none().to_string())
            })
            .on(ev::click, move |_| self.go_to(self.with(|cursor| cursor.previous())));
        buttons
            .find(handle::LATER)
            .text(move || self.with(|cursor| cursor.forward_label()).into())
            .on(ev::click, move |_| self.go_to(self.with(|cursor| cursor.next())));
        self.bind_actors(buttons.find(handle::ACTORS));

        // A screen reader hears an event that the reader has caused, once the picture rests.
        buttons.find(handle::NARRATION).text(move || {
            let is_caused = self.chosen.get().is_some() || page.attempt().is_some();
            if !is_caused || page.is_playing() {
                return String::new();
            }
            self.with(|cursor| {
                let story = cursor.step.map(|step| cursor.walkthrough.narrate(&rules, step));
                format!("{}. {}", cursor.position(), story.unwrap_or_default())
            })
        });
    }

    /// Choosing an actor follows it in the picture, too.
    fn bind_actors(self, list: Bound) {
        let page = self.page;
        list.on(ev::change, move |event| {
            let word = event_target_value(&event);
            page.update(|state| state.follow(state.run().parse_subject(&word)));
        });
        list.flag("hidden", move || !self.with(|cursor| cursor.has_sides()));
        let options = Memo::new(move |_| self.with(|cursor| cursor.actor_options().written()));
        let only_actor = Memo::new(move |_| self.shown.get().only_actor);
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

    fn go_to(self, event_index: Option<usize>) {
        let Some(index) = event_index else { return };
        let Some(at) = self.walkthrough.get_untracked().time_of(index) else { return };
        self.chosen.set(event_index);
        self.page.update(|state| state.pause_at(at));
    }
}

fn update_line(line: &Bound, cursor: Cursor) {
    let labels = line.data(handle::LINE_LABELS);
    line.set_attr(handle::LINE_STATUS.name(), Some(cursor.status(&labels)));
    if let Some(value) = line.try_find(handle::LINE_VALUE) {
        value.set_text(&cursor.value(&labels));
    }
}

/// Scrolls a pane, but never the page, until the lines that ran are in view. If they do not all
/// fit, the one that decided wins.
fn scroll_to_running_lines(pane: &Bound) {
    let Some(scroller) = pane.element() else { return };
    let mut lines = pane.find_all(handle::LINE_STATUS.with_value(RAN));
    lines.reverse();
    lines.extend(pane.find_all(handle::LINE_STATUS.with_value(DECIDED)));
    for line in lines.iter().filter_map(Bound::element) {
        let room = scroller.get_bounding_client_rect();
        let line = line.get_bounding_client_rect();
        let above = (room.top() + SCROLL_MARGIN - line.top()).max(0.0);
        let below = (line.bottom() + SCROLL_MARGIN - room.bottom()).max(0.0);
        scroller.set_scroll_top(scroller.scroll_top() + (below - above) as i32);
    }
}
