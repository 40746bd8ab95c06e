//! The numbers of a counterexample's steps, on the timeline and in the picture.

use super::Breaking;
use crate::web::dom::remount::Remount;
use crate::web::state::{PaneKind, Side, use_page};
use draw::scene::{Scene, Shape, Subject};
use leptos::prelude::*;
use sim::Micros;

/// The width of a number with its margin, in pixels.
const WIDTH: i32 = 24;
/// How far a number reaches into its thing.
const OVERLAP: i32 = 8;

#[derive(Clone, PartialEq)]
pub struct Mark {
    /// A step's number, or a cross for the failure.
    pub sign: String,
    pub label: String,
    pub at: Micros,
    pub is_bad: bool,
    pub subject: Option<Subject>,
}

/// Each mark follows a spacer as long as the time since the last, so close marks push each other
/// aside.
#[component]
pub fn TimelineMarks(breaking: Breaking) -> impl IntoView {
    let marks = use_page().input_memo(move |state| (breaking.marks.get(), state.runs.end()));
    let row = |(marks, end): (Vec<Mark>, Micros)| {
        let rest = end.saturating_sub(marks.last()?.at);
        let mut previous = 0;
        let mark = |Mark { sign, label, at, is_bad, .. }| {
            let gap = at.saturating_sub(std::mem::replace(&mut previous, at));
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

/// The top left corner of a number.
type Place = (i32, i32);

/// The place around a subject's largest shape that covers least of it, of texts, of neighbours and
/// of `taken`.
fn place_beside(scene: &Scene, subject: Subject, taken: &[Place]) -> Option<Place> {
    let edges = |shape: &Shape| <[f32; 4]>::from(shape.bounds()).map(|edge| edge as i32);
    let area =
        |[left, top, right, bottom]: &[i32; 4]| (right - left).max(0) * (bottom - top).max(0);
    let (own, others): (Vec<_>, Vec<_>) =
        scene.hits().partition(|(_, hit)| hit.subject == Some(subject));
    let [left, top, right, bottom] = own.iter().map(|(shape, _)| edges(shape)).max_by_key(area)?;
    let neighbours =
        others.iter().filter(|(_, hit)| hit.subject.is_some_and(|it| it.kind == subject.kind));
    let texts = scene.shapes().filter(|shape| matches!(shape, Shape::Text { .. }));
    let mut obstacles: Vec<_> =
        neighbours.chain(&own).map(|(shape, _)| *shape).chain(texts).map(edges).collect();
    obstacles.extend(taken.iter().map(|&(x, y)| [x, y, x + WIDTH, y + WIDTH]));
    let covered = |&(x, y): &Place| {
        let shared = |it: &[i32; 4]| {
            area(&[it[0].max(x), it[1].max(y), it[2].min(x + WIDTH), it[3].min(y + WIDTH)])
        };
        obstacles.iter().map(shared).sum::<i32>()
    };
    let around = |from: i32, to: i32, room: f32| {
        [from - WIDTH + OVERLAP, to - OVERLAP, (from + to - WIDTH) / 2]
            .map(|it| it.min(room as i32 - WIDTH).max(0))
    };
    let places =
        around(top, bottom, scene.height).map(|y| around(left, right, scene.width).map(|x| (x, y)));
    places.into_iter().flatten().min_by_key(covered)
}

/// Has the steps that have happened so far.
#[component]
pub fn PictureMarks(breaking: Breaking) -> impl IntoView {
    let pane = use_page().pane(Side::First, PaneKind::Stage);
    let placed = Memo::new(move |_| {
        let mut placed: Vec<(Mark, Place)> = Vec::new();
        for mark in breaking.marks.get() {
            let taken: Vec<_> = placed.iter().map(|(_, place)| *place).collect();
            let place = pane.with_scene(|run, scene| {
                place_beside(scene, mark.subject.filter(|_| mark.at <= run.now())?, &taken)
            });
            placed.extend(place.flatten().map(|place| (mark, place)));
        }
        placed
    });
    let number = |(mark, (left, top)): (Mark, Place)| {
        view! {
            <span class="step-number" aria-hidden="true" data-bad=mark.is_bad style:left=format!("{left}px") style:top=format!("{top}px")>
                {mark.sign}
            </span>
        }
    };
    view! { <Remount on=placed let:all>{all.into_iter().map(number).collect_view()}</Remount> }
}
