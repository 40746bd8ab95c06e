//! The buttons and keys that change the role of the line with the caret.

use super::buttons::WritingButton;
use super::editor::{Editor, use_editor};
use crate::web::dom::remount::Remount;
use explainer::page::Rewrite;
use leptos::ev;
use leptos::prelude::*;

#[derive(Clone, PartialEq)]
struct Roles {
    line: usize,
    current: &'static str,
    all: Vec<Rewrite>,
    /// A question about the line has its own buttons.
    is_asked: bool,
}

impl Roles {
    fn at_caret(editor: Editor) -> Option<Roles> {
        let (line, note) = editor.details_at_caret()?;
        let is_asked = note.clarification.is_some();
        let roles = Roles { line, current: note.role, all: note.roles, is_asked };
        (!roles.all.is_empty()).then_some(roles)
    }
}

#[component]
pub fn RoleButtons() -> impl IntoView {
    let editor = use_editor();
    let roles = Memo::new(move |_| Roles::at_caret(editor).filter(|roles| !roles.is_asked));
    let group = |Roles { line: index, current, all, .. }| {
        let button = move |Rewrite { label, line }| {
            let is_pressed = (label == current).to_string();
            view! {
                <WritingButton
                    write=move |editor| editor.replace_line(index, &line)
                    attr:aria-pressed=is_pressed
                    attr:tabindex="-1"
                >
                    {label}
                </WritingButton>
            }
        };
        view! {
            <div
                class="pad-roles"
                role="group"
                aria-label=format!("Role of line {}", index + 1)
                title="Alt+↑ and Alt+↓ change the role"
                style=("--index", index.to_string())
            >
                {all.into_iter().map(button).collect_view()}
            </div>
        }
    };
    view! {
        <div class="contents">
            <Remount on=roles let:roles>{roles.map(group)}</Remount>
        </div>
    }
}

/// Alt+↓ gives the line its next role, and Alt+↑ the one before.
pub fn handle_key(editor: Editor, event: &ev::KeyboardEvent) {
    let key = event.key();
    if !event.alt_key() || !["ArrowDown", "ArrowUp"].contains(&&*key) {
        return;
    }
    let Some(Roles { line, current, mut all, .. }) = Roles::at_caret(editor) else { return };
    event.prevent_default();
    if key == "ArrowUp" {
        all.reverse();
    }

    // A line with an error shows no role, but its tag tells which one was tried last.
    let text = editor.text();
    let typed = text.split('\n').nth(line);
    let tagged = all.iter().position(|role| Some(&*role.line) == typed);
    let position = tagged.or(all.iter().position(|role| role.label == current));
    let next = position.map_or(0, |position| (position + 1) % all.len());
    editor.replace_line(line, &all[next].line);
}
