//! Shows the text that the user has pasted, such as a command's output, with annotations.
//!
//! The text is cut into cells. Cells with the same `Meaning`, such as those of one column, form a
//! field, and pointing at one explains it in a card below. A finding is a result of analysing the
//! paste; the cells that are evidence for the chosen finding are highlighted ("lit").

use crate::web::dom::bind::{Bound, target_of};
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::dom::site::SiteLink;
use explainer::own_data::Meaning;
use explainer::words::count;
use leptos::prelude::*;
use leptos::{ev, html};
use parsers::paste::echo::{Piece, Sense, Shown};
use web_sys::Element;

/// A longer line is no row of a table, so it may wrap.
const MOST_UNWRAPPED_BYTES: usize = 260;
const HINT: &str =
    "Point at any part of your paste to see what it means. What is hatched was not judged.";

/// The field that is explained, as an index into the paste's fields.
#[derive(Clone, Copy, Default, PartialEq)]
enum Pointing {
    #[default]
    Nowhere,
    Over(usize),
    /// Chosen by a click or a key. Hovering does not change it, so that the pointer can travel to
    /// the explanation's link.
    Held(usize),
}

impl Pointing {
    fn field(self) -> Option<usize> {
        match self {
            Pointing::Nowhere => None,
            Pointing::Over(field) | Pointing::Held(field) => Some(field),
        }
    }
}

/// The paste, and the card that explains a part of it.
#[component]
pub fn PasteEcho(
    lines: Vec<Shown>,
    /// The index of the chosen finding. The paste takes its colour, and scrolls to its cells.
    chosen: State<usize>,
    /// The name of each finding's rank.
    ranks: Vec<&'static str>,
) -> impl IntoView {
    let fields = fields_in(&lines);
    let field_count = fields.len();
    let rows = lines.into_iter().map(|shown| line(shown, &fields)).collect_view();
    let paste = NodeRef::new();
    let pointing = State::new(Pointing::Nowhere);
    let meaning = Memo::new(move |_| fields.get(pointing.get().field()?).copied());
    let lit_cells = move || format!("[data-lit-by~='{}']", chosen.get());
    flag_matches(paste, "data-lit", lit_cells);
    flag_matches(paste, "data-quoted", move || format!("[data-quoted-by~='{}']", chosen.get()));
    flag_matches(paste, "data-pointed", move || {
        // No cell has the index `usize::MAX`.
        cells_of(pointing.get().field().unwrap_or(usize::MAX))
    });
    let after_layout = Timer::new();
    effect(move || {
        let cells = lit_cells();
        after_layout.start(0, move || scroll_to(paste, &cells));
    });
    let hover = move |event: ev::MouseEvent| {
        let is_held = matches!(pointing.get_untracked(), Pointing::Held(_));
        if !is_held && let Some(field) = field_at(&event) {
            pointing.set(Pointing::Over(field));
        }
    };
    // A click holds a field. A second click on it, or one outside all fields, releases it.
    let click = move |event: ev::MouseEvent| {
        let held =
            field_at(&event).map(Pointing::Held).filter(|held| *held != pointing.get_untracked());
        pointing.set(held.unwrap_or(Pointing::Nowhere));
    };
    let key_down = move |event: ev::KeyboardEvent| {
        let next = match (event.key().as_str(), pointing.get_untracked().field()) {
            ("ArrowRight" | "ArrowLeft", None) if field_count > 0 => 0,
            ("ArrowRight", Some(field)) => (field + 1) % field_count,
            ("ArrowLeft", Some(field)) => (field + field_count - 1) % field_count,
            _ => return,
        };
        event.prevent_default();
        pointing.set(Pointing::Held(next));
        scroll_to(paste, &cells_of(next));
    };
    view! {
        <div
            class="echo"
            role="group"
            tabindex="0"
            aria-live="off"
            aria-label="Your paste. The left and right arrow keys explain one field after another."
            data-rank=move || ranks.get(chosen.get()).copied()
            node_ref=paste
            on:mousemove=hover
            on:click=click
            on:keydown=key_down
        >
            {rows}
        </div>
        <div class="meaning" aria-live="polite">
            <Remount on=meaning let:meaning>
                <Explanation meaning />
            </Remount>
        </div>
    }
}

/// Each field once, in the order of the paste.
fn fields_in(lines: &[Shown]) -> Vec<Meaning> {
    let mut fields = Vec::new();
    for shown in lines {
        let Shown::Line { pieces, .. } = shown else { continue };
        for meaning in pieces.iter().filter_map(Piece::meaning) {
            if !fields.contains(&meaning) {
                fields.push(meaning);
            }
        }
    }
    fields
}

fn field_at(event: &ev::MouseEvent) -> Option<usize> {
    target_of(event, "[data-field]")?.get_attr("data-field")?.parse().ok()
}

fn cells_of(field: usize) -> String {
    format!("[data-field='{field}']")
}

/// Keeps the attribute `flag` on exactly the cells that match `selector`. This takes one effect,
/// where reactive attributes would take one for each of thousands of cells.
fn flag_matches(
    paste: NodeRef<html::Div>,
    flag: &'static str,
    selector: impl Fn() -> String + 'static,
) {
    effect(move || {
        let paste = Bound::from(paste.get().map(Element::from));
        for cell in paste.select_all(&format!("[{flag}]")) {
            cell.set_attr(flag, None);
        }
        for cell in paste.select_all(&selector()) {
            cell.set_attr(flag, Some(""));
        }
    });
}

/// Scrolls the paste, but not the page, until the first cell that matches is in sight.
fn scroll_to(paste: NodeRef<html::Div>, selector: &str) {
    let Some(paste) = paste.get_untracked() else { return };
    let Ok(Some(cell)) = paste.query_selector(selector) else { return };
    let window = paste.get_bounding_client_rect();
    let cell = cell.get_bounding_client_rect();
    // Along one axis: a cell that is out of sight moves to a quarter of the visible `room`.
    let shift = |start: f64, length: f64, room: f64| {
        let is_out_of_sight = start < 0.0 || start + length.min(room / 2.0) > room;
        if is_out_of_sight { start - room / 4.0 } else { 0.0 }
    };
    paste.scroll_by_with_x_and_y(
        shift(cell.left() - window.left(), cell.width(), window.width()),
        shift(cell.top() - window.top(), cell.height(), window.height()),
    );
}

fn line(shown: Shown, fields: &[Meaning]) -> AnyView {
    let cell = |piece: Piece| {
        let field =
            piece.meaning().and_then(|meaning| fields.iter().position(|field| *field == meaning));
        view! { <Cell piece field /> }
    };
    match shown {
        Shown::Gap(lines) => {
            view! { <div class="echo-gap">{count(lines, "line") + " not shown"}</div> }.into_any()
        }
        Shown::Line { number, pieces, remark } => {
            let wraps =
                pieces.iter().map(|piece| piece.text.len()).sum::<usize>() > MOST_UNWRAPPED_BYTES;
            view! {
                <div class="echo-line" data-line=number data-wraps=wraps>
                    {pieces.into_iter().map(cell).collect_view()}
                    {(!remark.is_empty()).then(|| view! { <small>{remark}</small> })}
                </div>
            }
            .into_any()
        }
    }
}

#[component]
fn Cell(piece: Piece, field: Option<usize>) -> impl IntoView {
    // A list of findings for an attribute, which the selector `~=` can search.
    let listed =
        |findings: &[usize]| findings.iter().map(|index| format!("{index} ")).collect::<String>();
    let label =
        |(finding, words): (usize, String)| view! { <b data-lit-by=listed(&[finding])>{words}</b> };
    let is_evidence = !piece.lit_by.is_empty();
    let lit_by = is_evidence.then(|| listed(&piece.lit_by));
    let quoted_by = is_evidence.then(|| listed(&piece.quoted_by));
    let (class, title) = match piece.sense {
        Sense::Heading(_) => (Some("is-heading"), None),
        Sense::NotJudged => (Some("is-unjudged"), Some("Not judged")),
        Sense::Rejected => (Some("is-rejected"), None),
        Sense::Omitted => (Some("soft"), Some("Not shown")),
        Sense::Value(_) | Sense::Plain => (None, None),
    };
    view! {
        <span class=class title=title data-lit-by=lit_by data-quoted-by=quoted_by data-field=field>
            {piece.text}
            {piece.labels.into_iter().map(label).collect_view()}
        </span>
    }
}

#[component]
fn Explanation(meaning: Option<Meaning>) -> impl IntoView {
    let Some(meaning) = meaning else { return view! { <p class="soft">{HINT}</p> }.into_any() };
    view! {
        <p><code>{meaning.name()}</code> " " {meaning.words}</p>
        {(!meaning.step.is_empty()).then(|| view! { <LessonLink step=meaning.step /> })}
    }
    .into_any()
}

/// A link to a lesson step. It opens a new tab, because leaving this page would lose the paste.
#[component]
pub fn LessonLink(step: &'static str) -> impl IntoView {
    view! {
        <SiteLink fragment=format!("#/{step}") attr:target="_blank">
            "See it move, in a new tab ›"
        </SiteLink>
    }
}
