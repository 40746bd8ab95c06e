//! The reactive side of a page's state. `PageState` is a plain struct, so after each command the
//! values that many components read are copied out of it into `Status`. Each getter subscribes to
//! its own value only.

use super::{Answer, Leaf, PageContext, PageState, Phase, Place, Side, Tab};
use crate::web::dom::owned::unsubscribe_on_cleanup;
use draw::scene::Subject;
use explainer::Parts;
use leptos::prelude::*;
use link::Complaint;
use sim::Micros;
use std::cell::{Cell, RefCell};
use teaching::lesson::Attempt;

/// Like a memo, but without a copy of Leptos' code for each type, which every figure would
/// download.
#[derive(Default)]
struct Published<T> {
    value: RefCell<T>,
    trigger: ArcTrigger,
}

impl<T: Clone + PartialEq> Published<T> {
    fn get(&self) -> T {
        unsubscribe_on_cleanup();
        self.trigger.track();
        self.value.borrow().clone()
    }

    /// Returns whether the value is new.
    fn set(&self, value: T) -> bool {
        let is_new = *self.value.borrow() != value;
        if is_new {
            self.value.replace(value);
            self.trigger.notify();
        }
        is_new
    }
}

/// Takes entries of the form `name: Type = expression`. Defines the struct `Values` with a field
/// for each, and a method of `PageContext` that reads that field and subscribes to it.
macro_rules! values {
    ($state:ident; $($(#[$doc:meta])* $name:ident: $type:ty = $value:expr,)*) => {
        #[derive(Default)]
        struct Values {
            $($name: Published<$type>,)*
        }

        impl Values {
            /// Returns whether any value is new.
            fn publish(&self, $state: &PageState) -> bool {
                // Unlike `||`, `|` does not stop at the first new value.
                $(self.$name.set($value))|*
            }
        }

        impl PageContext {
            $($(#[$doc])*
            pub fn $name(&self) -> $type {
                self.store().map(|store| store.status.values.$name.get()).unwrap_or_default()
            })*
        }
    };
}

values! {
    state;
    /// The topic's slug.
    topic: &'static str = state.topic.meta().slug,
    /// The simulated microseconds that pass in one real second at the usual speed.
    pace: Micros = state.pace(),
    is_playing: bool = state.playback.is_playing(),
    speed_percent: u64 = state.playback.percent(),
    /// For how long a step waits so that its text can be read.
    wait_ms: Option<u32> = state.playback.wait_ms(),
    is_comparing: bool = state.runs.are_compared(),
    /// The run whose settings and text the user edits.
    edited_side: Side = state.edited_side,
    /// The open tab of the side column.
    tab: Tab = state.tab,
    /// The element of the picture that the user has selected.
    followed: Option<Subject> = state.run().followed(),
    /// The optional parts of the picture that are shown.
    parts: Parts = state.parts(),
    messages: Vec<Complaint> = state.messages.all().to_vec(),
    /// A notice that the link was made with an earlier version of the topic's model.
    earlier_model: Option<String> = state.messages.earlier_model.clone(),
    /// The current step of a lesson.
    place: Option<Place> = state.lesson.place,
    /// The step that the user has left in order to explore its run.
    waiting_place: Option<Place> = state.lesson.waiting,
    /// Which page of the lesson is shown, such as its opening or a step.
    leaf: Leaf = state.lesson.leaf,
    /// How far the step has got, from its question to its explanation.
    phase: Phase = state.phase(),
    given_answer: Option<Answer> = state.lesson.answer,
    /// The step's run with the changes that the user has made through the step's controls.
    attempt: Option<Attempt> = state.lesson.attempt.clone(),
    /// Whether the run is no longer the one that the step's text describes.
    is_altered: bool = state.lesson.is_altered,
    /// Whether the user has solved the step's task.
    is_solved: bool = state.lesson.is_solved,
    /// Whether the run from before a cancelled change is being computed again.
    is_cancelling: bool = state.is_cancelling(),
    is_presented: bool = state.lesson.is_presented,
}

#[derive(Default)]
pub(super) struct Status {
    values: Values,
    percent_computed: Published<Option<u8>>,
    input_changes: Cell<u32>,
    input: ArcTrigger,
    /// For everything that has no trigger of its own.
    pub any: ArcTrigger,
    pub time: ArcTrigger,
    pub text: ArcTrigger,
    pub studies: ArcTrigger,
    pub theme: ArcTrigger,
}

impl Status {
    /// Returns whether anything but the progress of a computation is new.
    pub fn publish(&self, state: &PageState) -> bool {
        self.percent_computed.set(state.runs.percent_computed());
        self.values.publish(state)
    }

    pub fn count_input_change(&self) {
        self.input_changes.update(|count| count.wrapping_add(1));
        self.input.notify();
    }
}

impl PageContext {
    /// The current moment and the end of the run. The caller reruns ten times a second during
    /// playback.
    pub fn time(&self) -> (Micros, Micros) {
        self.store().inspect(|store| store.status.time.track());
        self.with_untracked(|state| (state.runs.now(), state.runs.end()))
    }

    /// How often settings, seed, actions or data have changed. Values that are too costly to
    /// recompute during playback subscribe to this.
    pub fn input_changes(&self) -> u32 {
        unsubscribe_on_cleanup();
        let Some(store) = self.store() else { return 0 };
        store.status.input.track();
        store.status.input_changes.get()
    }

    /// How much of a heavy change has been computed. `None` while there is none.
    pub fn percent_computed(&self) -> Option<u8> {
        self.store()?.status.percent_computed.get()
    }

    /// The subject under the pointer, or else the one that the user follows.
    pub fn highlighted_subject(&self) -> Option<Subject> {
        self.layout.focus.get().or_else(|| self.followed())
    }

    /// Subscribes to changes of the theme and of the window's size.
    pub fn track_theme(&self) {
        unsubscribe_on_cleanup();
        self.store().inspect(|store| store.status.theme.track());
    }
}
