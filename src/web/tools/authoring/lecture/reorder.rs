//! Selecting, moving and removing slides, by pointer and by keyboard.

use super::super::commands::focus_selected;
use super::super::desk::Desk;
use super::super::receipt;
use crate::learning::writing::Writing;
use crate::web::dom::owned::listen;
use crate::web::dom::signal::State;
use crate::web::dom::{bind, browser};
use leptos::ev;
use leptos::prelude::*;

/// A pointer that moves less than this many pixels makes a click.
const LEAST_DRAG: i32 = 6;
/// Within this many pixels of the window's top or bottom, a drag scrolls the page.
const SCROLL_MARGIN: f32 = 48.0;
const SCROLL_STEP: f64 = 16.0;

/// A press on a thumbnail that has not been released yet.
#[derive(Clone, Copy, PartialEq)]
struct Drag {
    /// The index of the pressed slide.
    from: usize,
    /// The index at which the slide would land.
    to: usize,
    /// Where on the page the pointer was pressed.
    start: (i32, i32),
    /// How far it has moved since. `None` while this may still be a click.
    offset: Option<(i32, i32)>,
}

#[derive(Clone, Copy)]
pub struct Reorder {
    desk: Desk,
    drag: State<Option<Drag>>,
    /// Whether a drag has just ended. The browser may follow it with a click, which is ignored.
    has_dragged: State<bool>,
}

impl Reorder {
    pub fn start(desk: Desk) -> Reorder {
        let reorder = Reorder { desk, drag: State::new(None), has_dragged: State::new(false) };
        listen(&window(), ev::pointermove, move |event| reorder.follow(&event));
        listen(&window(), ev::pointerup, move |_| reorder.release());
        listen(&window(), ev::pointercancel, move |_| _ = reorder.drag.set(None));
        listen(&window(), ev::keydown, move |_| _ = reorder.drag.set(None));
        reorder
    }

    pub fn grab(self, index: usize, event: &ev::PointerEvent) {
        self.has_dragged.set(false);
        if event.button() == 0 {
            self.drag.set(Some(Drag {
                from: index,
                to: index,
                start: (event.page_x(), event.page_y()),
                offset: None,
            }));
        }
    }

    pub fn click(self, index: usize) {
        let ends_drag = self.has_dragged.get_untracked();
        self.has_dragged.set(false);
        if !ends_drag {
            self.desk.select(index);
            focus_selected();
        }
    }

    fn follow(self, event: &ev::PointerEvent) {
        let Some(drag) = self.drag.get_untracked() else { return };
        let (start_x, start_y) = drag.start;
        let x = event.page_x() - start_x;
        let y = event.page_y() - start_y;
        if drag.offset.is_none() && x.abs().max(y.abs()) < LEAST_DRAG {
            return;
        }
        let to = slide_under(event).unwrap_or(drag.to);
        self.drag.set(Some(Drag { to, offset: Some((x, y)), ..drag }));
        scroll_at_edge(event.client_y() as f32);
    }

    fn release(self) {
        let drag = self.drag.get_untracked();
        self.drag.set(None);
        if let Some(Drag { from, to, offset: Some(_), .. }) = drag {
            self.has_dragged.set(true);
            self.desk.select(from);
            move_selected(self.desk, to);
        }
    }

    /// How far a slide has been dragged, in CSS.
    pub fn offset(self, index: usize) -> Option<String> {
        let (x, y) = self.drag.get().filter(|drag| drag.from == index)?.offset?;
        Some(format!("{x}px {y}px"))
    }

    /// On which side of this slide the dragged one would land.
    pub fn drop_side(self, index: usize) -> Option<&'static str> {
        let drag = self.drag.get().filter(|drag| drag.to == index && drag.from != index)?;
        Some(if drag.to < drag.from { "before" } else { "after" })
    }
}

fn slide_under(event: &ev::PointerEvent) -> Option<usize> {
    let element =
        document().element_from_point(event.client_x() as f32, event.client_y() as f32)?;
    element.closest("[data-slide]").ok()??.get_attribute("data-slide")?.parse().ok()
}

fn scroll_at_edge(y: f32) {
    let (_, height) = browser::window_size();
    if y < SCROLL_MARGIN {
        window().scroll_by_with_x_and_y(0.0, -SCROLL_STEP);
    } else if y > height - SCROLL_MARGIN {
        window().scroll_by_with_x_and_y(0.0, SCROLL_STEP);
    }
}

/// The number of columns of the grid: how many thumbnails have the same top as the first.
fn columns() -> usize {
    let cells = bind::body().select_all("[data-slide]");
    let tops: Vec<_> = cells
        .iter()
        .filter_map(|cell| Some(cell.element()?.get_bounding_client_rect().top()))
        .collect();
    tops.iter().take_while(|top| Some(*top) == tops.first()).count().max(1)
}

/// Arrow keys, Home and End select a slide. With Shift or another modifier, they move it.
pub fn press_key(desk: Desk, index: usize, event: &ev::KeyboardEvent) {
    let last = desk.with_untracked(|writing| writing.steps().len().saturating_sub(1));
    let to = match &*event.key() {
        "ArrowLeft" => index.saturating_sub(1),
        "ArrowRight" => index + 1,
        "ArrowUp" => index.saturating_sub(columns()),
        "ArrowDown" => index + columns(),
        "Home" => 0,
        "End" => last,
        "Delete" | "Backspace" => return remove_selected(desk),
        _ => return,
    };
    event.prevent_default();
    if event.shift_key() || event.ctrl_key() || event.alt_key() || event.meta_key() {
        move_selected(desk, to.min(last));
    } else {
        desk.select(to.min(last));
        focus_selected();
    }
}

fn move_selected(desk: Desk, to: usize) {
    desk.restructure(|writing| writing.move_step(to));
    focus_selected();
}

pub fn remove_selected(desk: Desk) {
    let title = desk.with_untracked(|writing| {
        Some(link::shorten(&writing.steps().get(writing.selected)?.title))
    });
    if let Some(title) = title {
        desk.restructure(Writing::remove_step);
        receipt::show(desk, format!("Removed “{title}”."));
        focus_selected();
    }
}
