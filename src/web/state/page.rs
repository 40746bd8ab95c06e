//! The handle through which components read and change a page's state.

use super::layout::{Dialog, Layout};
use super::notify::{self, Timers};
use super::pictures::Painting;
use super::status::Status;
use super::studies::StudyList;
use super::{Host, OpenedLink, PageState, Side, opening, reload};
use crate::state::explore::demonstration;
use explainer::{Entry, Meta};
use leptos::prelude::*;
use link::Link;
use std::cell::RefCell;
use std::rc::Rc;

/// A `PageState` that works like a signal: `with` reads and subscribes, `update` runs a command.
/// Once the page is gone, the first returns a default and the second does nothing, so a late timer
/// is harmless.
///
/// ```ignore
/// let page = use_page();
/// let events = page.memo(|state| state.run().events().len());
/// view! { <button on:click=move |_| page.update(|state| state.pause())>{events}</button> }
/// ```
#[derive(Clone, Copy)]
pub struct PageContext {
    pub host: Host,
    pub layout: Layout,
    store: StoredValue<Rc<Store>, LocalStorage>,
}

pub(super) struct Store {
    pub state: RefCell<PageState>,
    pub devices: RefCell<Devices>,
    pub status: Status,
}

/// The browser's resources that a page uses: canvases, timers and workers. They end with the page.
#[derive(Default)]
pub(super) struct Devices {
    pub painting: Painting,
    pub timers: Timers,
    pub studies: StudyList,
}

impl PageContext {
    /// The page lives as long as the current owner.
    pub fn new(opened: OpenedLink, host: Host) -> PageContext {
        let layout = Layout::default();
        let state = RefCell::new(PageState::new(opened, opening::environment(host)));
        let store = Store { state, devices: RefCell::default(), status: Status::default() };
        let page = PageContext { host, layout, store: StoredValue::new_local(Rc::new(store)) };
        reload::prepare_for_reload(page);
        // An empty command publishes the initial state to `Status`.
        page.update(|_| ());
        page
    }

    /// Reads the state. The caller reruns after every command, and twice a second during playback.
    pub fn with<T: Default>(&self, read: impl FnOnce(&PageState) -> T) -> T {
        self.track();
        self.with_untracked(read)
    }

    pub fn with_untracked<T: Default>(&self, read: impl FnOnce(&PageState) -> T) -> T {
        let Some(store) = self.store() else { return T::default() };
        let Ok(state) = store.state.try_borrow() else {
            report_nested_access();
            return T::default();
        };
        read(&state)
    }

    /// Subscribes like `with`, without reading anything.
    pub fn track(&self) {
        if let Some(store) = self.store() {
            store.status.any.track();
        }
    }

    /// A value derived from the state. Its readers rerun only when it differs.
    pub fn memo<T>(self, read: impl Fn(&PageState) -> T + Send + Sync + 'static) -> Memo<T>
    where
        T: Default + PartialEq + Send + Sync + 'static,
    {
        Memo::new(move |_| self.with(&read))
    }

    /// Like `with`, but the caller does not rerun as time passes. It reruns only when the run's
    /// input (settings, seed, actions or data) changes, or the user edits the other of two compared
    /// runs.
    pub fn with_input<T: Default>(&self, read: impl FnOnce(&PageState) -> T) -> T {
        // These two getters are called to subscribe to them.
        self.input_changes();
        self.edited_side();
        self.with_untracked(read)
    }

    /// A `memo` that reads `with_input`.
    pub fn input_memo<T>(self, read: impl Fn(&PageState) -> T + Send + Sync + 'static) -> Memo<T>
    where
        T: Default + PartialEq + Send + Sync + 'static,
    {
        Memo::new(move |_| self.with_input(&read))
    }

    /// Runs commands, and updates whatever they have changed. `command` must use its argument, not
    /// this handle.
    pub fn update(&self, command: impl FnOnce(&mut PageState)) {
        self.try_update(command);
    }

    /// Changes a setting as one step of Undo.
    pub fn commit_setting(&self, index: usize, value: i64) {
        self.update(|state| {
            demonstration::choose_setting(state, index, value);
            state.end_series();
        });
    }

    /// Like `update`, and returns the command's result.
    pub fn try_update<T>(&self, command: impl FnOnce(&mut PageState) -> T) -> Option<T> {
        // The `Option` lets an `FnMut` call this `FnOnce`.
        let mut command = Some(command);
        let mut result = None;
        self.update_erased(&mut |state| result = command.take().map(|command| command(state)));
        result
    }

    /// Compiled once, instead of once for each command.
    fn update_erased(&self, command: &mut dyn FnMut(&mut PageState)) {
        self.pictures().take_back_from_worker();
        if let Some(((), changes)) = self.borrow_mut(|state, _| state.command(command)) {
            notify::notify(*self, changes);
        }
    }

    /// `None` once the page is gone.
    pub fn meta(&self) -> Option<&'static Meta> {
        self.with_untracked(|state| Some(state.topic.meta()))
    }

    /// The page's topic with its extras. `None` also in a plain figure.
    pub fn entry(&self) -> Option<&'static Entry> {
        self.with_untracked(|state| state.topic.entry())
    }

    pub fn link(&self) -> Link {
        self.with_untracked(PageState::link)
    }

    /// The sides that have a run.
    pub fn sides(&self) -> impl Iterator<Item = Side> + use<> {
        Side::BOTH.into_iter().take(if self.is_comparing() { 2 } else { 1 })
    }

    pub fn open_dialog(&self, dialog: Dialog) {
        self.layout.dialog.set(Some(dialog));
    }

    /// Starts or ends presenting to a class.
    pub fn present(&self, is_presented: bool) {
        self.update(|state| state.lesson.is_presented = is_presented);
    }

    pub(super) fn store(&self) -> Option<Rc<Store>> {
        self.store.try_get_value()
    }

    /// Changes the state or the devices directly, without notifying any component.
    pub(super) fn borrow_mut<T>(
        &self,
        edit: impl FnOnce(&mut PageState, &mut Devices) -> T,
    ) -> Option<T> {
        let store = self.store()?;
        let (Ok(mut state), Ok(mut devices)) =
            (store.state.try_borrow_mut(), store.devices.try_borrow_mut())
        else {
            report_nested_access();
            return None;
        };
        Some(edit(&mut state, &mut devices))
    }

    pub(super) fn borrow<T>(&self, read: impl FnOnce(&PageState, &Devices) -> T) -> Option<T> {
        let store = self.store()?;
        let state = store.state.try_borrow().ok()?;
        let devices = store.devices.try_borrow().ok()?;
        Some(read(&state, &devices))
    }
}

fn report_nested_access() {
    web_sys::console::error_1(
        &"within `with` or `update`, use their argument instead of the page".into(),
    );
}
