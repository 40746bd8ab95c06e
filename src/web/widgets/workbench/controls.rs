//! Renders the controls of a topic's form (`explainer::form`) as HTML.
//!
//! The topic describes its form as a list of `Control`s. `rows` turns them into rows, each of which
//! is rebuilt only if it changes. The elements have no listeners: they carry the key of their
//! command in `data-key`, and `form` handles their events.

use crate::web::loading::topics::current_fragment;
use explainer::form::{Button, Cell, Command, Control, Input, Style, TextStyle, Words};
use leptos::prelude::*;

/// The keys of the page's own buttons.
pub const PRINT: &str = "page/print";
pub const SHARE: &str = "page/share";

/// The latest command, if it was refused.
#[derive(Clone, PartialEq)]
pub struct Refusal {
    pub command: Command,
    pub why: String,
}

#[derive(Clone, PartialEq)]
pub enum Row {
    /// `refused_key` makes the row differ after a refusal. A refused tick box is then drawn anew,
    /// which takes back the browser's tick.
    Control {
        control: Control,
        refused_key: Option<String>,
    },
    /// Each input is a row of its own, so that it keeps the focus while its neighbours change.
    Input {
        input: Input,
        refused: Option<String>,
    },
    /// Ends a group of inputs.
    Break,
    Clock {
        ends_s: u64,
        now_s: u64,
    },
    Alert(Words),
}

/// The rows of a form. A refusal becomes an alert below the control that caused it.
pub fn rows(controls: Vec<Control>, refusal: Option<Refusal>, now_s: u64) -> Vec<Row> {
    let alert = |refusal: &Refusal| Row::Alert(TextStyle::Bad.words(&as_sentence(&refusal.why)));
    let mut rows = Vec::new();
    for control in controls {
        let has_command = |key: &str| control.commands().iter().any(|command| command.key == key);
        let refused = refusal.as_ref().filter(|refusal| has_command(&refusal.command.key));
        match control {
            Control::Inputs(inputs) => {
                for input in inputs {
                    let refused = refused.filter(|refusal| refusal.command.key == input.key);
                    rows.push(Row::Input {
                        input,
                        refused: refused.map(|refusal| refusal.command.value.clone()),
                    });
                    rows.extend(refused.map(alert));
                }
                rows.push(Row::Break);
            }
            Control::Clock { ends_s } => rows.push(Row::Clock { ends_s, now_s }),
            control => {
                rows.push(Row::Control {
                    control,
                    refused_key: refused.map(|refusal| refusal.command.key.clone()),
                });
                rows.extend(refused.map(alert));
            }
        }
    }
    rows
}

fn as_sentence(why: &str) -> String {
    let mut letters = why.chars();
    let first = letters.next().unwrap_or(' ').to_ascii_uppercase();
    let rest = letters.as_str();
    let full_stop = if why.ends_with(['.', '?', '!']) { "" } else { "." };
    format!("{first}{rest}{full_stop}")
}

#[component]
pub fn FormRow(row: Row) -> impl IntoView {
    match row {
        Row::Control { control, .. } => view! { <FormControl control /> }.into_any(),
        Row::Input { input, refused } => view! { <LabelledInput input refused /> }.into_any(),
        Row::Break => view! { <div class="bench-break" /> }.into_any(),
        Row::Clock { ends_s, now_s } => view! { <Clock ends_s now_s /> }.into_any(),
        Row::Alert(words) => view! { <Paragraph words role="alert" /> }.into_any(),
    }
}

#[component]
fn FormControl(control: Control) -> impl IntoView {
    match control {
        Control::Title(title) => {
            view! { <h2 tabindex="-1" data-landing="">{title}</h2> }.into_any()
        }
        Control::Heading(heading) => view! { <h2 class="bench-heading">{heading}</h2> }.into_any(),
        Control::Text(words) => view! { <Paragraph words /> }.into_any(),
        Control::Buttons(buttons) => view! { <Buttons class="bench-buttons" buttons /> }.into_any(),
        Control::Menu(buttons) => view! { <Buttons class="bench-menu" buttons /> }.into_any(),
        Control::Ticks(legend, boxes) => view! { <TickBoxes legend boxes /> }.into_any(),
        Control::Table { head, rows } => view! { <Table head rows /> }.into_any(),
        Control::Links(links) => view! { <Links links /> }.into_any(),
        Control::Progress { label, percent } => {
            let value = percent.to_string();
            view! {
                <label class="bench-progress">{label} <progress max="100" value=value /></label>
            }
            .into_any()
        }
        Control::PrintAndShare => {
            let buttons = vec![Button::new(PRINT, "Print"), Button::new(SHARE, "Share")];
            view! { <Buttons class="bench-buttons" buttons /> }.into_any()
        }
        // `rows` has turned these into rows of their own.
        Control::Inputs(_) | Control::Clock { .. } => ().into_any(),
    }
}

#[component]
fn Paragraph(words: Words, #[prop(optional)] role: Option<&'static str>) -> impl IntoView {
    let (class, content) = class_and_content(words);
    view! { <p class=class role=role>{content}</p> }
}

/// The class and the content of an element with these words.
fn class_and_content(Words { text, text_style }: Words) -> (&'static str, impl IntoView) {
    let (class, sign) = match text_style {
        TextStyle::Plain => ("", ""),
        TextStyle::Soft => ("soft", ""),
        TextStyle::Strong => ("strong", ""),
        TextStyle::Code => ("mono", ""),
        TextStyle::Good => ("good", "✓"),
        TextStyle::Doubtful => ("doubtful", "!"),
        TextStyle::Bad => ("bad", "✕"),
    };
    let sign = (!sign.is_empty()).then(|| view! { <b>{sign} "\u{a0}"</b> });
    (class, view! { {sign} {text} })
}

#[component]
fn Buttons(class: &'static str, buttons: Vec<Button>) -> impl IntoView {
    view! {
        <div class=class>
            {buttons.into_iter().map(|button| view! { <FormButton button /> }).collect_view()}
        </div>
    }
}

#[component]
fn FormButton(button: Button) -> impl IntoView {
    let Button { key, label, style } = button;
    let is_primary = style == Style::Primary;
    let pressed = match style {
        Style::Plain | Style::Primary => None,
        Style::Pressed => Some("true"),
        Style::Released => Some("false"),
    };
    view! {
        <button type="button" data-key=key class:primary=is_primary aria-pressed=pressed>
            {label}
        </button>
    }
}

#[component]
fn TickBoxes(legend: String, boxes: Vec<Button>) -> impl IntoView {
    let tick_box = |Button { key, label, style }| {
        let id = id_of(&key);
        let is_ticked = style == Style::Pressed;
        view! {
            <label class="tick">
                <input type="checkbox" data-key=key id=id checked=is_ticked /> {label}
            </label>
        }
    };
    view! {
        <fieldset>
            <legend>{legend}</legend>
            {boxes.into_iter().map(tick_box).collect_view()}
        </fieldset>
    }
}

/// A stable id, by which the focus is restored after a control has been rebuilt.
fn id_of(control_key: &str) -> String {
    format!("bench-{:x}", sim::digest(&control_key))
}

#[component]
fn LabelledInput(
    input: Input,
    /// What the reader has typed or chosen, if it was refused.
    refused: Option<String>,
) -> impl IntoView {
    let Input { key, label, value, options, hint } = input;
    let id = id_of(&key);
    let invalid = refused.as_ref().map(|_| "true");
    let field = if options.is_empty() {
        view! {
            <input
                class="text"
                value=refused.unwrap_or(value)
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                data-key=key
                id=id
                aria-invalid=invalid
            />
        }
        .into_any()
    } else {
        let option = |(choice, label): (String, String)| {
            let is_chosen = choice == value;
            view! { <option value=choice selected=is_chosen>{label}</option> }
        };
        let options = options.into_iter().map(option).collect_view();
        view! { <select data-key=key id=id aria-invalid=invalid>{options}</select> }.into_any()
    };
    view! {
        <label class="bench-input">
            <span>{label}</span>
            {field}
            {(!hint.is_empty()).then(|| view! { <small>{hint}</small> })}
        </label>
    }
}

#[component]
fn Table(head: Vec<String>, rows: Vec<Vec<Cell>>) -> impl IntoView {
    let name = |name: String| {
        if name.is_empty() {
            view! { <td /> }.into_any()
        } else {
            view! { <th>{name}</th> }.into_any()
        }
    };
    let cell = |cell| match cell {
        Cell::Words(words) => {
            let (class, content) = class_and_content(words);
            view! { <td class=class>{content}</td> }.into_any()
        }
        Cell::Button(button) => view! { <td><FormButton button /></td> }.into_any(),
        Cell::Links(links) => view! { <td><Links links /></td> }.into_any(),
    };
    let row = |cells: Vec<Cell>| view! { <tr>{cells.into_iter().map(cell).collect_view()}</tr> };
    view! {
        <table>
            {(!head.is_empty()).then(|| view! {
                <thead><tr>{head.into_iter().map(name).collect_view()}</tr></thead>
            })}
            <tbody>{rows.into_iter().map(row).collect_view()}</tbody>
        </table>
    }
}

#[component]
fn Links(links: Vec<(String, String)>) -> impl IntoView {
    let link = |(text, to): (String, String)| {
        let (target, _complaints) = link::parse(&to);
        view! { <a href=current_fragment(target)>{text}</a> }
    };
    view! { <div class="bench-links">{links.into_iter().map(link).collect_view()}</div> }
}

/// A countdown. Both times are in seconds since 1970.
#[component]
fn Clock(ends_s: u64, now_s: u64) -> impl IntoView {
    let seconds = ends_s.abs_diff(now_s);
    let is_over = now_s > ends_s;
    let text =
        format!("{}:{:02} {}", seconds / 60, seconds % 60, if is_over { "over" } else { "left" });
    view! { <p class="bench-clock" class:over=is_over role="timer">{text}</p> }
}
