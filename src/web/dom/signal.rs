//! Signals that can be read after their page is gone. A timer or a worker's answer may come late,
//! and Leptos' own signals would panic then.

use super::owned::unsubscribe_on_cleanup;
use leptos::prelude::*;
use std::any::Any;
use std::cell::RefCell;
use std::marker::PhantomData;
use std::rc::Rc;

/// A value with subscribers. Setting the same value again notifies nobody. After its owner is
/// disposed, it reads as `T::default()` and ignores writes.
pub struct State<T: 'static> {
    /// A `RefCell<T>`. With `RwSignal<T>`, a figure would download Leptos' code once for each type.
    value: StoredValue<Rc<dyn Any>, LocalStorage>,
    changed: Trigger,
    value_type: PhantomData<T>,
}

impl<T> Clone for State<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> Copy for State<T> {}

impl<T: Clone + Default + PartialEq + Send + Sync + 'static> State<T> {
    pub fn new(value: T) -> State<T> {
        let value: Rc<dyn Any> = Rc::new(RefCell::new(value));
        State {
            value: StoredValue::new_local(value),
            changed: Trigger::new(),
            value_type: PhantomData,
        }
    }

    pub fn get(self) -> T {
        self.changed.track();
        self.get_untracked()
    }

    pub fn get_untracked(self) -> T {
        self.cell().map(|cell| cell.borrow().clone()).unwrap_or_default()
    }

    /// Sets the value. Returns whether the new value differs from the old one.
    pub fn set(self, value: T) -> bool {
        let Some(cell) = self.cell() else { return false };
        if *cell.borrow() == value {
            return false;
        }
        cell.replace(value);
        self.changed.notify();
        true
    }

    fn cell(self) -> Option<Rc<RefCell<T>>> {
        self.value.try_get_value()?.downcast().ok()
    }
}

/// Notifies subscribers of a change in something that is too large, or changes too often, to be a
/// signal itself.
#[derive(Clone, Copy)]
pub struct Trigger(leptos::prelude::Trigger);

impl Trigger {
    pub fn new() -> Trigger {
        Trigger(Default::default())
    }

    pub fn track(self) {
        unsubscribe_on_cleanup();
        self.0.track();
    }

    pub fn notify(self) {
        self.0.notify();
    }
}
