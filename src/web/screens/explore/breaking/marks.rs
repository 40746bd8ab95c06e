//! Numbered badges for the steps of a counterexample that the failure search has found. They appear
//! on the timeline, and in the picture next to the element that each step concerns (its *subject*).

use super::Breaking;
use crate::web::dom::remount::Remount;
use crate::web::state::{PaneKind, Side, use_page};
use draw::scene::{Scene, Shape, Subject};
use leptos::prelude::*;
use sim::Micros;

/// The width and height of a badge with its margin, in pixels.
const BADGE_SIZE: i32 = 24;
/// How far a badge overlaps its subject, in pixels.
const OVERLAP: i32 = 8;

#[derive(Clone, PartialEq)]
pub struct Mark {
    /// A step's number, or a cross for the failure.
    pub sign: String,
    pub label: String,
    pub at: Micros,
    /// Whether this is a fault or the failure, and not an ordinary operation.
    pub is_bad: bool,
    pub subject: Option<Subject>,
}

/// The badges on the timeline. They are laid out as a flex row, with spacers that grow in
/// proportion to the time between them. So badges that are close in time never overlap.
#[component]
pub fn TimelineMarks(breaking: Breaking) -> impl IntoView {
    let marks = use_page().input_memo(move |state| (breaking.marks.get(), state.runs.end()));
    let row = |(marks, end): (Vec<Mark>, Micros)| {
        let rest = end.saturating_sub(marks.last()?.at);
        let mut previous = 0;
        let mark = |Mark { sign, label, at, is_bad, .. }| {
            let gap = at.saturating_sub(previous);
            previous = at;
            view! {
                <span class="step-gap" style:flex-grow=gap.to_string()><small>{label}</small></span>
                <span class="step-number" data-bad=is_bad>{sign}</span>
            }
        };
        Some(view! {
            <div class="timeline-steps" aria-hidden="true">
                {marks.into_iter().map(mark).collect_view()}
                <span style:flex-grow=rest.to_string() />
            </div>
        })
    };
    view! { <Remount on=marks children=row /> }
}

/// The top left corner of a badge, in pixels.
type Corner = (i32, i32);

/// A rectangle in whole pixels.
#[derive(Clone, Copy)]
struct Rect {
    left: i32,
    top: i32,
    right: i32,
    bottom: i32,
}

impl Rect {
    fn around(shape: &Shape) -> Rect {
        let (left, top, right, bottom) = shape.bounds();
        Rect { left: left as i32, top: top as i32, right: right as i32, bottom: bottom as i32 }
    }

    fn of_badge((left, top): Corner) -> Rect {
        Rect { left, top, right: left + BADGE_SIZE, bottom: top + BADGE_SIZE }
    }

    fn area(&self) -> i32 {
        (self.right - self.left).max(0) * (self.bottom - self.top).max(0)
    }

    fn intersection(&self, other: Rect) -> Rect {
        Rect {
            left: self.left.max(other.left),
            top: self.top.max(other.top),
            right: self.right.min(other.right),
            bottom: self.bottom.min(other.bottom),
        }
    }
}

/// Three positions for a badge along one axis of a shape: at its start, its end and its middle.
/// All are within a scene of the length `room`.
fn positions_along(start: i32, end: i32, room: f32) -> [i32; 3] {
    let positions = [start - BADGE_SIZE + OVERLAP, end - OVERLAP, (start + end - BADGE_SIZE) / 2];
    positions.map(|position| position.min(room as i32 - BADGE_SIZE).max(0))
}

/// Chooses the one of nine positions around a subject's largest shape at which a badge covers the
/// least. `taken` has the earlier badges. `None` if the subject is not in the scene.
fn place_beside(scene: &Scene, subject: Subject, taken: &[Corner]) -> Option<Corner> {
    let own_shapes = scene.hits().filter(|(_, hit)| hit.subject == Some(subject));
    let largest = own_shapes.map(|(shape, _)| Rect::around(shape)).max_by_key(Rect::area)?;

    // A badge should hide neither the subject, nor others of its kind, nor texts, nor other badges.
    let of_same_kind = scene
        .hits()
        .filter(|(_, hit)| hit.subject.is_some_and(|other| other.kind == subject.kind))
        .map(|(shape, _)| shape);
    let texts = scene.shapes().filter(|shape| matches!(shape, Shape::Text { .. }));
    let mut obstacles: Vec<_> = of_same_kind.chain(texts).map(Rect::around).collect();
    obstacles.extend(taken.iter().copied().map(Rect::of_badge));
    let covered_area = |corner: &Corner| -> i32 {
        let badge = Rect::of_badge(*corner);
        obstacles.iter().map(|obstacle| obstacle.intersection(badge).area()).sum()
    };

    let xs = positions_along(largest.left, largest.right, scene.width);
    let ys = positions_along(largest.top, largest.bottom, scene.height);
    ys.into_iter().flat_map(|y| xs.map(|x| (x, y))).min_by_key(covered_area)
}

/// The badges in the picture, for the steps that have happened so far.
#[component]
pub fn PictureMarks(breaking: Breaking) -> impl IntoView {
    let pane = use_page().pane(Side::First, PaneKind::Stage);
    let placed = Memo::new(move |_| {
        let mut placed: Vec<(Mark, Corner)> = Vec::new();
        for mark in breaking.marks.get() {
            let taken: Vec<_> = placed.iter().map(|(_, corner)| *corner).collect();
            let corner = pane.with_scene(|run, scene| {
                if mark.at > run.now() {
                    return None;
                }
                place_beside(scene, mark.subject?, &taken)
            });
            if let Some(corner) = corner.flatten() {
                placed.push((mark, corner));
            }
        }
        placed
    });
    let number = |(mark, (left, top)): (Mark, Corner)| {
        view! {
            <span
                class="step-number"
                aria-hidden="true"
                data-bad=mark.is_bad
                style:left=format!("{left}px")
                style:top=format!("{top}px")
            >
                {mark.sign}
            </span>
        }
    };
    view! { <Remount on=placed let:all>{all.into_iter().map(number).collect_view()}</Remount> }
}
