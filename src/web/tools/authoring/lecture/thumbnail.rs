//! The thumbnail of a slide: its title, and either its text or the last picture of its simulation.
//! Pictures are rendered as SVG when they come into view, and cached.

use super::super::desk::use_desk;
use crate::slides::Film;
use crate::thumbnails::with_fewer_dots;
use crate::web::dom::observers::was_seen;
use crate::web::dom::owned::{Tasks, effect};
use crate::web::dom::signal::State;
use crate::web::dom::visit::use_visit;
use crate::web::dom::{browser, site};
use draw::theme::Theme;
use gloo_timers::future::TimeoutFuture;
use leptos::prelude::*;
use std::collections::VecDeque;
use teaching::lesson::StepKind;
use teaching::lesson::draft::DraftStep;
use teaching::prose::{self, blocks};

/// Enough for a full lecture and two topics in the picker.
const MOST_PICTURES: usize = 200;

/// The cache of pictures, newest first: the `picture_key` and the URL of each.
#[derive(Default)]
struct Pictures(VecDeque<(u64, String)>);

/// A hash of everything that a slide's picture depends on.
fn picture_key(step: &DraftStep) -> u64 {
    let run = (&step.topic, &step.reference, &step.state, step.until);
    let solution =
        step.task.as_ref().map(|task| (&task.solution, &step.controls, step.after_action));
    let is_dark = browser::theme() == Theme::Dark;
    sim::digest(&(run, solution, &step.parts, &step.charts, step.picture, is_dark))
}

fn known_picture(key: u64) -> Option<String> {
    let pictures = use_visit::<Pictures>();
    pictures.with_value(|Pictures(cache)| {
        let (_, address) = cache.iter().find(|(cached_key, _)| *cached_key == key)?;
        Some(address.clone())
    })
}

/// Renders and caches the last picture of a step, and returns its URL. `None` if the step's topic
/// cannot be loaded, or has no such step.
async fn draw_picture(step: &DraftStep) -> Option<String> {
    let entry = use_desk().load_for(step).await?;
    // The browser gets a turn between two pictures.
    TimeoutFuture::new(0).await;
    let published = step.resolved(&[entry]).ok()?.publish(&|_| None);
    let mut film = Film::of(entry, &published);
    let scene = with_fewer_dots(film.scene_at(film.seconds()));
    let address = site::svg_address(&draw::svg::svg(&scene, browser::theme(), ""));
    use_visit::<Pictures>().update_value(|Pictures(cache)| {
        cache.push_front((picture_key(step), address.clone()));
        cache.truncate(MOST_PICTURES);
    });
    Some(address)
}

/// The lines of a text without their markup.
fn lines_of(text: &str) -> String {
    let text = blocks::with_hard_breaks(text);
    let blocks = blocks::blocks(&text);
    let lines: Vec<_> =
        blocks.iter().flat_map(blocks::Block::spans).map(|span| prose::plain(span, &[])).collect();
    lines.join("\n").replace(blocks::LINE_BREAK, "\n")
}

/// The picture is drawn when the thumbnail first comes into view.
#[component]
pub fn SlideThumbnail(step: Memo<DraftStep>) -> impl IntoView {
    let frame = NodeRef::<leptos::html::Span>::new();
    let is_seen = was_seen(frame);
    let key = Memo::new(move |_| step.with(|step| step.has_run().then(|| picture_key(step))));
    let picture = State::new(None);
    let tasks = Tasks::new();
    effect(move || {
        let wanted = key.get();
        let known = wanted.and_then(known_picture);
        let is_missing = wanted.is_some() && known.is_none();
        picture.set(known);
        if is_missing && is_seen.get() {
            tasks.spawn(async move {
                let drawn = draw_picture(&step.get_untracked()).await;
                // The step may have changed while its picture was drawn.
                if key.get_untracked() == wanted {
                    picture.set(drawn);
                }
            });
        }
    });
    let title = move || step.with(|step| step.title.clone());
    let text =
        move || step.with(|step| if step.has_run() { String::new() } else { lines_of(&step.text) });
    view! {
        <span
            class="slide-thumbnail"
            data-title-slide=move || step.with(|step| step.kind == StepKind::Title)
            node_ref=frame
        >
            <b title=title prop:textContent=title />
            <span aria-hidden="true" prop:textContent=text />
            <img
                alt=""
                draggable="false"
                hidden=move || picture.get().is_none()
                src=move || picture.get()
            />
        </span>
    }
}
