//! The still picture beside an exercise's unanswered question, in which the reader may be able to
//! click on the answer. It is a plain SVG, because the tooltips and handles of a live run would
//! give the answer away.

use super::answering::Answering;
use crate::markup::drawing;
use crate::web::dom::markup::markup;
use crate::web::dom::observers::on_resize;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::widgets::stage::NoteText;
use draw::scene::{Scene, Shape};
use explainer::Player;
use explainer::overlay::note_of;
use leptos::prelude::*;
use leptos::{ev, html};
use practice::{Answer, Candidate, Run, Variant};
use std::cell::RefCell;
use std::rc::Rc;
use teaching::description;
use teaching::snapshots::Screen;

/// A press may miss an object by this many pixels.
const POINTER_REACH: f32 = 12.0;

#[component]
pub fn Still(answering: Answering) -> impl IntoView {
    let question = answering.question();
    if let Some(run) = question.variant.before.clone()
        && let Ok(player) = run.open(question.entry)
    {
        view! { <FittedStill answering run player /> }.into_any()
    } else {
        view! { <p class="no-still">"The run appears here when you have answered."</p> }.into_any()
    }
}

/// Draws the run anew for each size of its frame.
#[component]
fn FittedStill(answering: Answering, run: Run, player: Box<dyn Player>) -> impl IntoView {
    let frame = NodeRef::<html::Div>::new();
    let size = State::new((0, 0));
    on_resize(frame, move |width, height| _ = size.set((width, height)));
    let note = State::new(String::new());
    let names = description::proper_names(&*player);
    let player = RefCell::new(player);
    let draw = move |(width, height): (i32, i32)| {
        if width == 0 || height == 0 {
            return None;
        }
        let mut player = player.borrow_mut();
        let screen = Screen { width: width as f32, height: height as f32, ..Screen::ARTICLE };
        let scene = run.scene(&mut **player, screen);
        note.set(note_of(&scene).unwrap_or_default());
        let description = description::of_scene(&scene, &**player);
        Some(view! { <Drawing answering scene description /> })
    };
    let hint = if answering.question().variant.is_pointed_at() {
        "Point at your answer in the picture."
    } else {
        ""
    };
    view! {
        <div class="contents">
            <p class="exercise-head">{hint}</p>
            <div node_ref=frame class="exercise-frame">
                <Remount on=Memo::new(move |_| size.get()) children=draw />
            </div>
            <div class="picture-note">
                <Remount on=Memo::new(move |_| note.get()) let:note>
                    <NoteText note names=names.clone() />
                </Remount>
            </div>
        </div>
    }
}

/// A scene in which the reader can point at an answer.
#[component]
fn Drawing(answering: Answering, scene: Scene, description: String) -> impl IntoView {
    let question = answering.question();
    let is_pointing = State::new(false);
    markup(drawing(&scene, &description), |svg| {
        let element = svg.element().cloned();
        let pointed = Rc::new(move |event: &ev::MouseEvent| {
            let edges = element.as_ref()?.get_bounding_client_rect();
            let x = f64::from(event.client_x()) - edges.left();
            let y = f64::from(event.client_y()) - edges.top();
            answer_at(&question.variant, &scene, x as f32, y as f32)
        });
        let hovered = pointed.clone();
        svg.flag("data-points", move || is_pointing.get());
        svg.on(ev::pointermove, move |event| _ = is_pointing.set(hovered(&event).is_some()));
        svg.on(ev::click, move |event| {
            if let Some(answer) = pointed(&event) {
                answering.give(Some(answer));
            }
        });
    })
}

/// The answer whose object or label is nearest to a point, within `POINTER_REACH`. Other objects
/// are ignored, even if they lie on top.
fn answer_at(variant: &Variant, scene: &Scene, x: f32, y: f32) -> Option<Answer> {
    let within_reach = |candidate: &Candidate| {
        let distance = distance_to(candidate, scene, x, y)?;
        (distance <= POINTER_REACH).then_some((distance, candidate.answer))
    };
    let reachable = variant.candidates.iter().filter_map(within_reach);
    let (_, answer) = reachable.min_by(|(left, _), (right, _)| left.total_cmp(right))?;
    Some(answer)
}

/// The distance from a point to the nearest shape that draws or names a candidate's object.
fn distance_to(candidate: &Candidate, scene: &Scene, x: f32, y: f32) -> Option<f32> {
    let (name, subject_word) = candidate.thing()?;
    let parts = scene
        .hits()
        .filter(|(_, hit)| hit.subject.is_some_and(|subject| subject.word() == subject_word))
        .map(|(shape, _)| shape);
    let labels =
        scene.shapes().filter(|shape| matches!(shape, Shape::Text { text, .. } if text == name));
    parts.chain(labels).map(|shape| shape.distance(x, y)).reduce(f32::min)
}
