//! Computes the scenes of a run, or of two compared runs, paints what has changed, and decides when
//! the next frame is due. Both the page and the painting worker use it.
//!
//! A run has two *panes*: the stage, which is the main picture, and a diagram of the run over time.

use super::cover::Cover;
use super::painter::Painter;
use draw::change;
use draw::scene::{Layer, Scene, Subject};
use draw::theme::Theme;
use explainer::{Camera, Drag, Gutters, Parts, PlainPlayer, View};
use sim::Micros;
use std::rc::Rc;

/// Milliseconds between two frames while nothing in the pictures moves.
pub const IDLE_MS: u32 = 100;
/// The minimum and maximum interval between repaints of a diagram. Within these limits, a diagram
/// is repainted once it has grown by a pixel; it does not need the full frame rate.
const DIAGRAM_MIN_MS: f64 = 50.0;
const DIAGRAM_MAX_MS: f64 = 200.0;
/// The duration of two frames on a display with 60 Hz, in milliseconds.
const TWO_FRAMES_MS: f32 = 33.4;
/// The farthest that a shape can move in two frames and still look smooth.
const SMOOTH_PX: f32 = 6.0;
/// With more moving shapes than this (about twenty messages), the reader cannot follow a single
/// one, so every other frame is enough.
const MANY_SHAPES: usize = 100;
/// If a picture is narrower than this, in pixels, the browser has not laid it out yet, so it is not
/// painted.
const MIN_WIDTH: f32 = 10.0;

/// A run's pictures, in the order of `PaneKind`.
pub type Panes = [Pane; 2];

/// The two pictures of a run: the main picture, and the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PaneKind {
    Stage,
    Diagram,
}

#[derive(Default)]
pub struct Pane {
    pub painter: Option<Painter>,
    /// The width and height of the picture's container, in CSS pixels.
    pub width: f32,
    pub height: f32,
    pub scene: Scene,
    /// What the reader is dragging in this picture.
    pub drag: Option<Drag>,
    /// The canvas over this picture, on which a worker paints.
    pub cover: Option<Cover>,
    /// Whether the picture cannot be resized. True in a worker, whose canvas must match the page's
    /// canvas below it.
    pub fixed: bool,
    /// Whether a fixed-size picture needs resizing.
    pub outgrown: bool,
    /// Whether the picture is on the screen. It is assumed to be until the browser reports
    /// otherwise.
    pub on_screen: bool,
    /// When the picture's scene was computed, as a `browser::now_ms` timestamp.
    shown_at: f64,
    /// The speed of the fastest shape in the picture, in pixels per millisecond. `None`: unknown.
    speed: Option<f32>,
    /// Whether the next scene is painted in full, as it must be if the canvases still show an
    /// earlier one.
    needs_full_paint: bool,
}

/// Drawing options, cached so that the browser is not queried on every frame.
#[derive(Clone, Copy)]
pub struct Look {
    pub theme: Theme,
    /// Device pixels per CSS pixel.
    pub dpr: f64,
    /// The size of text, in CSS pixels.
    pub text: f32,
    /// The optional parts of the picture that are drawn.
    pub parts: Parts,
    /// The left and right margins of the play bar's timeline, so that a diagram below it can align
    /// its time axis.
    pub gutters: Option<Gutters>,
    pub camera: Option<Camera>,
    pub is_printed: bool,
}

impl Default for Look {
    fn default() -> Look {
        Look {
            theme: Theme::Light,
            dpr: 1.0,
            text: 14.0,
            parts: Parts::NONE,
            gutters: None,
            camera: None,
            is_printed: false,
        }
    }
}

/// When the next frame is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextFrame {
    /// The next frame comes with the next refresh of the display.
    Frame,
    /// The next frame comes with the first refresh of the display after this many milliseconds.
    After(u32),
    /// The next frame comes after this many milliseconds. Nothing in the pictures moves until then.
    Idle(u32),
}

impl Pane {
    pub fn new(painter: Option<Painter>) -> Pane {
        Pane { on_screen: painter.is_some(), painter, ..Pane::default() }
    }

    /// Whether the browser has laid out the picture, so that its size is known.
    pub fn is_laid_out(&self) -> bool {
        self.width >= MIN_WIDTH
    }

    /// When a diagram has grown by about a pixel, as a `browser::now_ms` timestamp.
    fn diagram_due_at(&self) -> f64 {
        let ms_per_pixel = match self.speed {
            Some(speed) if speed > 0.0 => 1.0 / f64::from(speed),
            _ => 0.0,
        };
        self.shown_at + ms_per_pixel.clamp(DIAGRAM_MIN_MS, DIAGRAM_MAX_MS)
    }

    /// Removes all shapes, but keeps the size.
    fn clear(&mut self, look: &Look, time: f64) {
        let Scene { width, height, .. } = self.scene;
        let has_shapes = !self.scene.live.items.is_empty() || !self.scene.base.items.is_empty();
        if has_shapes {
            self.show(Scene { width, height, ..Scene::default() }, look, time);
        }
    }

    /// Replaces the scene, and paints what differs from the previous one.
    fn show(&mut self, mut scene: Scene, look: &Look, time: f64) {
        if look.is_printed {
            // Chromium prints a cleared canvas as white, which would hide the canvas below it.
            let mut base = Rc::unwrap_or_clone(std::mem::take(&mut scene.base));
            base.items.append(&mut scene.live.items);
            scene.live = Layer { revision: 0, cloud: base.cloud.or(scene.live.cloud), ..base };
        }
        let resized = (self.scene.width, self.scene.height) != (scene.width, scene.height);
        if self.fixed && self.scene.width > 0.0 && resized {
            self.outgrown = true;
            return;
        }
        let passed_ms = (time - self.shown_at) as f32;
        let change = change::between(&self.scene.live, &scene.live);
        self.speed = if passed_ms > 0.0 { change.moved.map(|px| px / passed_ms) } else { None };
        self.scene = scene;
        self.shown_at = time;

        // While a worker's canvas hides this picture, painting it would be wasted.
        if self.cover.as_ref().is_some_and(Cover::hides) {
            self.needs_full_paint = true;
            return;
        }
        let in_full = std::mem::take(&mut self.needs_full_paint);
        let areas = if in_full { None } else { change.areas.as_deref() };
        if let Some(painter) = &mut self.painter {
            painter.paint_in(&self.scene, look.theme, look.dpr, areas);
        }
    }
}

/// Paints the pictures that are due. With `all`, it also paints diagrams that are not due yet.
/// `focus` is the highlighted element of the pictures, and `time` a `browser::now_ms` timestamp.
pub fn paint(
    runs: Vec<&mut Box<dyn PlainPlayer>>,
    panes: &mut [Panes],
    look: &Look,
    focus: Option<Subject>,
    time: f64,
    all: bool,
) {
    // Compared runs share one timeline, so it ends with the longer run.
    let end = runs.iter().map(|run| run.end()).max().unwrap_or(0);
    for (player, [stage, diagram]) in runs.into_iter().zip(panes) {
        let follow = player.followed();
        let view = |pane: &Pane| View {
            focus,
            follow,
            drag: pane.drag,
            camera: look.camera,
            text: look.text,
            parts: look.parts,
            is_export: look.is_printed,
            end,
            ..View::sized(pane.width, pane.height)
        };
        // Partial painting leaves slightly different shades at the edges of its areas. A worker's
        // last frame stays on the screen, so it is painted in full.
        for pane in [&mut *stage, &mut *diagram] {
            if all && pane.fixed {
                pane.needs_full_paint = true;
            }
        }

        if stage.is_laid_out() {
            let view = view(stage);
            stage.show(player.scene(&view), look, time);
        }
        let is_diagram_due = all || time >= diagram.diagram_due_at();
        if !diagram.is_laid_out() || !is_diagram_due {
            continue;
        }
        let view = View { gutters: look.gutters, ..view(diagram) };
        let scene =
            if stage.is_laid_out() { player.diagram(&view) } else { player.diagram_alone(&view) };
        match scene {
            Some(scene) => diagram.show(scene, look, time),
            // The run no longer has a diagram, so clear the old one.
            None => diagram.clear(look, time),
        }
    }
}

/// When the next frame is due, at `rate` virtual microseconds per millisecond. With `skip_frames`,
/// only every other frame is painted.
pub fn next(runs: &[&dyn PlainPlayer], panes: &[Panes], rate: f64, skip_frames: bool) -> NextFrame {
    // The pictures count as still only if nothing moves for twice the time until the next update,
    // so that no movement is missed.
    let look_ahead = (f64::from(IDLE_MS) * 2.0 * rate) as Micros;
    if runs.iter().all(|run| run.still_until() > run.now().saturating_add(look_ahead)) {
        return NextFrame::Idle(IDLE_MS);
    }
    let half_rate_is_enough = |[stage, _]: &Panes| {
        stage.scene.live.items.len() > MANY_SHAPES
            || stage.speed.is_some_and(|speed| speed * TWO_FRAMES_MS <= SMOOTH_PX)
    };
    if skip_frames || panes.iter().take(runs.len()).all(half_rate_is_enough) {
        // To skip exactly one frame, this waits for a little less than two frames, and then for the
        // next refresh.
        NextFrame::After((TWO_FRAMES_MS * 0.7) as u32)
    } else {
        NextFrame::Frame
    }
}
