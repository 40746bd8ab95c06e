//! The section of the figure editor in which the author chooses the figure's controls: the sliders
//! and buttons with which a reader changes the simulation.
//!
//! Each chosen control is shown as a chip. “+ Add” lists the others. Pressing a chip opens fields
//! for that control's label, range and options.

use super::inputs::{Heading, Mistake};
use super::named_run::NamedRun;
use super::state::{Editor, use_editor};
use crate::web::dom::browser;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use leptos::prelude::*;
use leptos::{ev, html};
use teaching::figure::{ControlKind, MOST_CONTROLS, Offered};
use teaching::lesson::Control;

/// The state that the components of this section share.
#[derive(Clone, Copy)]
struct Chooser {
    editor: Editor,
    run: NamedRun,
    /// The index of the control that is being edited.
    editing: State<Option<usize>>,
    /// Whether the list of further controls is open.
    is_listing: State<bool>,
    chips: [NodeRef<html::Button>; MOST_CONTROLS],
}

impl Chooser {
    fn focus_chip(self, index: usize) {
        if let Some(&chip) = self.chips.get(index) {
            self.editor.focus_soon(chip);
        }
    }

    fn add(self, control: &Control) {
        self.is_listing.set(false);
        self.focus_chip(self.editor.draft.get_untracked().controls.len());
        self.editor.edit(&|draft| draft.controls.push(control.clone()));
    }

    fn remove(self, index: usize) {
        self.editing.set(None);
        self.editor.edit(&|draft| {
            if index < draft.controls.len() {
                draft.controls.remove(index);
            }
        });
    }
}

#[component]
pub fn Controls(run: NamedRun) -> impl IntoView {
    let editor = use_editor();
    let editing = State::new(None);
    let is_listing = State::new(false);
    let chips = std::array::from_fn(|_| NodeRef::new());
    let chooser = Chooser { editor, run, editing, is_listing, chips };
    let count = Memo::new(move |_| editor.draft.get().controls.len());
    let has_room = move || count.get() < MOST_CONTROLS;
    let add_button = NodeRef::<html::Button>::new();
    let close_list = move |event: ev::KeyboardEvent| {
        if event.key() == "Escape" && is_listing.get_untracked() {
            is_listing.set(false);
            event.prevent_default();
            editor.focus_soon(add_button);
        }
    };
    let fields =
        move |index: Option<usize>| index.map(|index| view! { <ControlFields chooser index /> });
    view! {
        <section on:keydown=close_list>
            <Heading title="What the reader can change" remark="up to three" />
            <div class="editor-chips">
                <For each=move || 0..count.get() key=|index| *index let:index>
                    <Chip chooser index />
                </For>
                <Show when=has_room>
                    <button
                        type="button"
                        class="editor-add"
                        node_ref=add_button
                        aria-expanded=move || is_listing.get().to_string()
                        on:click=move |_| _ = is_listing.set(!is_listing.get())
                    >
                        "+ Add"
                    </button>
                </Show>
            </div>
            <p class="soft" hidden=move || count.get() == 0 || editing.get().is_some()>
                "Press one to change its label, range or options."
            </p>
            <AddableControls chooser />
            <div class="contents">
                <Remount on=Memo::new(move |_| editing.get()) children=fields />
            </div>
            <Mistake text=move || editor.control_mistake.get() />
        </section>
    }
}

#[component]
fn Chip(chooser: Chooser, index: usize) -> impl IntoView {
    let editing = chooser.editing;
    let label = Memo::new(move |_| chooser.run.label(index));
    let toggle =
        move |_| _ = editing.set(if editing.get() == Some(index) { None } else { Some(index) });
    let remove_label = move || format!("Remove “{}”", label.get());
    view! {
        <span class="editor-chip">
            <button
                type="button"
                title="Change this control"
                node_ref=chooser.chips.get(index).copied().unwrap_or_default()
                prop:textContent=move || label.get()
                on:click=toggle
            />
            <button type="button" aria-label=remove_label on:click=move |_| chooser.remove(index)>
                "✕"
            </button>
        </span>
    }
}

/// The fields of the control that is being edited.
#[component]
fn ControlFields(chooser: Chooser, index: usize) -> impl IntoView {
    let node_ref = NodeRef::<html::Input>::new();
    chooser.editor.focus_soon(node_ref);
    let range_field = chooser.run.range(index).map(|(setting, value)| {
        let set = move |control: &mut Control, text: &str| {
            control.target = match text.trim() {
                "" => setting.into(),
                range => format!("{setting}={range}"),
            };
        };
        view! {
            <ControlField
                chooser
                index
                id="control-range"
                label="Range"
                placeholder="such as 1..10"
                value
                set
            />
        }
    });
    let set = |control: &mut Control, text: &str| control.label = text.into();
    view! {
        <ControlField
            chooser
            index
            id="control-label"
            label="Label"
            value=chooser.run.label(index)
            set
            node_ref
        />
        {range_field}
        <Choices chooser index />
    }
}

/// For a setting with named options: toggle buttons for the options that the reader gets.
#[component]
fn Choices(chooser: Chooser, index: usize) -> impl IntoView {
    let buttons = Memo::new(move |_| chooser.run.choices(index));
    let button = move |position: usize| {
        let current = move || buttons.get().into_iter().nth(position).unwrap_or_default();
        let press = move |_| {
            // `target` is what the control becomes if this option is toggled.
            let Some(target) = current().target else {
                chooser.editor.status.set(
                    "Your run uses this option, so it is always offered. Press the others that \
                     you want."
                        .into(),
                );
                return;
            };
            chooser.editor.edit(&|draft| {
                if let Some(control) = draft.controls.get_mut(index) {
                    control.target.clone_from(&target);
                }
            });
        };
        let is_pressed = move || current().is_pressed.to_string();
        view! {
            <button
                type="button"
                aria-pressed=is_pressed
                prop:textContent=move || current().label
                on:click=press
            />
        }
    };
    view! {
        <div class="editor-row" hidden=move || buttons.with(Vec::is_empty)>
            <span class="soft">"Options"</span>
            <div class="editor-parts editor-choices" role="group" aria-label="Options">
                <For
                    each=move || 0..buttons.with(Vec::len)
                    key=|position| *position
                    children=button
                />
            </div>
        </div>
    }
}

/// A text field that applies `set` to the control at `index`. Enter and Escape end the editing.
#[component]
fn ControlField(
    chooser: Chooser,
    index: usize,
    id: &'static str,
    label: &'static str,
    value: String,
    set: impl Fn(&mut Control, &str) + 'static,
    #[prop(optional)] placeholder: Option<&'static str>,
    #[prop(optional)] node_ref: NodeRef<html::Input>,
) -> impl IntoView {
    let edit = move |event| {
        chooser.editor.edit(&|draft| {
            if let Some(control) = draft.controls.get_mut(index) {
                set(control, &event_target_value(&event));
            }
        });
    };
    let finish = move |event: ev::KeyboardEvent| {
        if matches!(&*event.key(), "Enter" | "Escape") && !event.is_composing() {
            event.prevent_default();
            chooser.editing.set(None);
            chooser.focus_chip(index);
        }
    };
    view! {
        <label class="editor-row">
            <span class="soft">{label}</span>
            <input
                node_ref=node_ref
                class="text"
                id=id
                value=value
                placeholder=placeholder
                autocomplete="off"
                on:input=edit
                on:keydown=finish
            />
        </label>
    }
}

/// The list of the controls that can be added.
#[component]
fn AddableControls(chooser: Chooser) -> impl IntoView {
    let node_ref = NodeRef::<html::Div>::new();
    let offers = Memo::new(move |_| chooser.is_listing.get().then(|| chooser.run.offered()));
    let delay = Timer::new();
    effect(move || {
        if offers.with(Option::is_some)
            && let Some(list) = node_ref.get()
        {
            delay.start(0, move || browser::scroll_to_show(&list));
        }
    });
    let groups = move |offers: Option<Vec<Offered>>| {
        offers.map(|offers| view! { <ControlGroups chooser offers /> })
    };
    view! {
        <div class="editor-offers" node_ref=node_ref hidden=move || !chooser.is_listing.get()>
            <Remount on=offers children=groups />
        </div>
    }
}

#[component]
fn ControlGroups(chooser: Chooser, offers: Vec<Offered>) -> impl IntoView {
    let button = |offer: &Offered| {
        let control = offer.control.clone();
        view! {
            <button type="button" on:click=move |_| chooser.add(&control)>
                {offer.control.label.clone()}
            </button>
        }
    };
    let group = |kind: ControlKind| {
        let buttons: Vec<_> =
            offers.iter().filter(|offer| offer.kind == kind).map(button).collect();
        (!buttons.is_empty()).then(|| view! { <div><h4>{kind.heading()}</h4> {buttons}</div> })
    };
    view! {
        {group(ControlKind::SheetInput)}
        {group(ControlKind::Button)}
        {group(ControlKind::Setting)}
        {offers.is_empty().then(|| view! { <h4>"This run has no other controls."</h4> })}
    }
}
