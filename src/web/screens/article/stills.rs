//! The static SVG images (“stills”) that are placeholders for an article's live figures.
//!
//! On screen, a still is loaded only if its live figure is slow to appear. For printing, missing
//! stills are drawn on demand: in the single-file build, offline, and in a quick build, there are
//! no files to load.

use crate::web::dom::bind::Bound;
use crate::web::dom::observers::on_screen;
use crate::web::dom::owned::{Timer, listen};
use crate::web::dom::{browser, markup, site};
use crate::web::state::Place;
use draw::svg::svg;
use draw::theme::Theme;
use explainer::Entry;
use leptos::ev;
use leptos::prelude::window;
use teaching::snapshots::{self, Screen};
use teaching::{description, handout};

/// How long a figure on the screen may stay empty.
const PATIENCE_MS: u32 = 150;
/// Each attribute that makes the browser load a still, and the inert name that defers the loading.
const SOURCES: [(&str, &str); 2] = [("srcset", "data-srcset"), ("src", "data-src")];

/// `figures` are the article's steps, each with the frame of its picture.
pub fn bind(entry: &'static Entry, figures: Vec<(Place, Bound)>) {
    for (_, frame) in &figures {
        load_only_if_needed(frame.clone());
    }
    listen(&window(), ev::beforeprint, move |_| {
        for (place, frame) in &figures {
            draw_still(entry, *place, frame);
        }
    });
}

/// Defers a still until its frame has been on screen and empty for `PATIENCE_MS`. A loaded SVG
/// takes more than a megabyte of memory, which browsers do not give back.
fn load_only_if_needed(frame: Bound) {
    if site::is_single_file() || is_loaded(&frame) {
        return;
    }
    for (active, deferred) in SOURCES {
        rename_attribute(&frame, active, deferred);
    }
    let timer = Timer::new();
    on_screen(&frame.clone(), move |is_seen| {
        let frame = frame.clone();
        if is_seen {
            timer.start(PATIENCE_MS, move || load_if_empty(&frame))
        } else {
            timer.cancel()
        }
    });
}

fn load_if_empty(frame: &Bound) {
    // A canvas gets its width when it is first painted.
    if frame.select("canvas[width]").is_none() {
        for (active, deferred) in SOURCES {
            rename_attribute(frame, deferred, active);
        }
    }
}

fn rename_attribute(frame: &Bound, from: &str, to: &str) {
    if let Some(element) = frame.select(&format!("[{from}]")) {
        element.set_attr(to, element.get_attr(from).as_deref()).set_attr(from, None);
    }
}

fn is_loaded(frame: &Bound) -> bool {
    let width = frame
        .select("img[src]")
        .and_then(|image| browser::field(image.element()?, "naturalWidth").as_f64());
    width.is_some_and(|width| width > 0.0)
}

/// Draws a still for printing, unless the frame has one. Printing cannot wait for a download.
fn draw_still(entry: &Entry, place: Place, frame: &Bound) {
    let has_still = is_loaded(frame) || frame.select(".on-paper").is_some();
    if has_still {
        return;
    }
    let Some(step) = place.get() else { return };
    let mut run = handout::run(entry, step);
    handout::refine(&mut *run);
    let scene = snapshots::of_step(&mut *run, step, Screen::in_article(step));
    let still = markup::parse(&svg(&scene, Theme::Light, &description::of_scene(&scene, &*run)));
    still.set_attr("class", Some("on-paper"));
    if let (Some(frame), Some(still)) = (frame.element(), still.element()) {
        let _ = frame.append_child(still);
    }
}
