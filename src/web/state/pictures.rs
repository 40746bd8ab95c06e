//! Layout, painting and hit testing of the page's pictures.
//!
//! A page has one run, or two that are compared (`Side`). Each run has a main picture and a diagram
//! (`PaneKind`). `Pictures` is the handle for all of them, and `PaneHandle` for one.
//!
//! Within a picture, a *subject* is a named element such as a server, and a *handle* is a shape
//! that does something when it is clicked.

use super::worker_painting::WorkerPainting;
use super::{Host, PageContext, PageState, PaneKind, Side, frames};
use crate::export::{NamedRun, Shown};
use crate::state::{Changed, Changes, Tick};
use crate::web::dom::{browser, site};
use crate::web::paint::painter::Painter;
use crate::web::paint::panes::{self, Look, Pane, Panes};
use draw::scene::{Hit, Scene, Subject};
use explainer::{Camera, Drag, Gesture, PlainPlayer, View};
use leptos::prelude::{Notify, Track};

/// Once frames take longer than this, every other frame is skipped. At 60 frames a second, 0.8 ms
/// per frame is about 5% of a core, not counting the browser's own work.
const EXPENSIVE_FROM_MS: f64 = 0.8;
/// Skipping ends when frames take no longer than this.
const CHEAP_AGAIN_MS: f64 = 0.5;

#[derive(Default)]
pub(super) struct Painting {
    /// In the order of `Side`.
    pub panes: [Panes; 2],
    pub look: Look,
    /// The highlighted subject.
    pub focus: Option<Subject>,
    /// The moving average of the time that a frame takes.
    frame_ms: f64,
    pub is_expensive: bool,
    pub is_tab_hidden: bool,
    /// Whether no picture is in the viewport.
    pub is_off_screen: bool,
    pub worker: WorkerPainting,
}

impl Painting {
    /// Paints all pictures. While a worker paints, this only renews the scenes, for hit testing.
    fn paint_all(&mut self, state: &mut PageState) {
        panes::paint(
            state.runs.iter_mut().collect(),
            &mut self.panes,
            &self.look,
            self.focus,
            browser::now_ms(),
            true,
        );
    }

    /// Paints one frame of playback, unless the worker does that.
    pub fn paint_frame(
        &mut self,
        state: &mut PageState,
        now_ms: f64,
        tick: Tick,
        changes: &Changes,
    ) {
        if self.worker.is_seen() {
            if changes.has(Changed::Results) {
                self.paint_all(state);
            }
        } else if tick == Tick::Moved && !self.is_off_screen {
            panes::paint(
                state.runs.iter_mut().collect(),
                &mut self.panes,
                &self.look,
                self.focus,
                now_ms,
                false,
            );
            self.record_frame_time(browser::now_ms() - now_ms);
        }
    }

    fn record_frame_time(&mut self, ms: f64) {
        // Each sample is capped, because unrelated work of the browser can cause a single slow
        // frame.
        let sample = ms.min(10.0);
        self.frame_ms += (sample - self.frame_ms) / 16.0;
        let threshold = if self.is_expensive { CHEAP_AGAIN_MS } else { EXPENSIVE_FROM_MS };
        self.is_expensive = self.frame_ms > threshold;
    }
}

/// What is under the pointer.
pub struct Pointed {
    pub subject: Option<Subject>,
    pub click: Option<Click>,
    /// What the handle does, or else the subject's name and state.
    pub label: String,
}

/// What a click on a handle does.
pub enum Click {
    /// Performs an action, which is written as in a link.
    Act(String),
    /// Opens the link to another topic.
    Open(String),
}

/// All pictures of a page.
#[derive(Clone, Copy)]
pub struct Pictures {
    pub(super) page: PageContext,
}

/// One picture of one run.
#[derive(Clone, Copy)]
pub struct PaneHandle {
    pub(super) page: PageContext,
    pub side: Side,
    pub kind: PaneKind,
}

impl PageContext {
    pub fn pictures(self) -> Pictures {
        Pictures { page: self }
    }

    pub fn pane(self, side: Side, kind: PaneKind) -> PaneHandle {
        PaneHandle { page: self, side, kind }
    }
}

impl Pictures {
    /// Repaints after a change of the theme, the window's size or its pixel ratio.
    pub fn refresh(&self) {
        if let Some(store) = self.page.store() {
            store.status.theme.notify();
        }
        self.paint();
    }

    /// Paints all pictures now, on the main thread.
    pub fn paint(&self) {
        let page = self.page;
        page.borrow_mut(|state, devices| {
            let painting = &mut devices.painting;
            painting.stop_worker(state);
            painting.look = Look {
                theme: browser::theme(),
                dpr: browser::pixel_ratio(),
                text: match page.host {
                    Host::Window => browser::picture_text(state.lesson.is_presented),
                    Host::Article => page.layout.text.get_untracked(),
                },
                parts: state.parts(),
                gutters: browser::gutters(),
                camera: page.layout.camera.get_untracked(),
                is_printed: browser::printing(),
            };
            painting.paint_all(state);
        });
    }

    /// Highlights the subject under the pointer, in a picture or in a text.
    pub fn set_focus(&self, subject: Option<Subject>) {
        if !self.page.layout.focus.set(subject) {
            return;
        }
        let will_be_painted = self.page.borrow_mut(|state, devices| {
            devices.painting.focus = subject;
            // Typing causes a repaint soon anyway, and a worker repaints by itself.
            state.calculator.is_typing || devices.painting.worker.point_at(subject)
        });
        if will_be_painted == Some(false) {
            self.paint();
        }
    }

    pub fn set_camera(&self, camera: Option<Camera>) {
        if self.page.layout.camera.set(camera) {
            self.paint();
        }
    }

    /// Playback is suspended while the browser's tab is hidden.
    pub fn set_tab_hidden(&self, is_hidden: bool) {
        self.page.borrow_mut(|_, devices| devices.painting.is_tab_hidden = is_hidden);
        self.restart_frames();
    }

    /// Resumes the animation loop, without making up for the time in which it was suspended.
    fn restart_frames(&self) {
        self.page.update(|state| state.playback.last_frame_ms = browser::now_ms());
        if self.page.with_untracked(|state| state.playback.is_playing()) {
            frames::request(self.page);
        }
    }

    /// Draws the first run for another view than the page's.
    pub fn scene_for(&self, view: &View) -> Option<Scene> {
        self.page.borrow_mut(|state, _| state.runs.first_mut().scene(view))
    }

    /// Calls `draw` with the runs as they are now, including everything that was sampled so far.
    pub fn draw_runs<T>(&self, draw: impl FnOnce(&mut [NamedRun]) -> T) -> Option<T> {
        self.page.borrow_mut(|state, _| {
            let titles = state.run_titles();
            draw(&mut NamedRun::all(
                &titles,
                state.runs.iter_mut().filter_map(|run| run.extras_mut()),
            ))
        })
    }

    /// Which pictures the page shows.
    pub fn shown(&self) -> Shown {
        let laid_out = self.page.borrow(|_, devices| {
            devices.painting.panes[Side::First as usize].each_ref().map(Pane::is_laid_out)
        });
        match laid_out {
            Some([true, true]) => Shown::Both,
            Some([false, true]) => Shown::Diagram,
            _ => Shown::Stage,
        }
    }

    /// The width of the pictures on the page and the height of the tallest, in CSS pixels.
    pub fn size(&self) -> (f32, f32) {
        let size = self.page.borrow(|_, devices| {
            let sides = devices.painting.panes.iter();
            let width: f32 =
                sides.clone().map(|[stage, diagram]| stage.width.max(diagram.width)).sum();
            let height = sides.flatten().map(|pane| pane.height).fold(0.0, f32::max);
            (width, height)
        });
        let (width, height) = size.unwrap_or_default();
        (width.max(320.0), height.max(200.0))
    }
}

impl PaneHandle {
    fn edit<T>(&self, edit: impl FnOnce(&mut Pane) -> T) -> Option<T> {
        self.page.borrow_mut(|_, devices| {
            edit(&mut devices.painting.panes[self.side as usize][self.kind as usize])
        })
    }

    fn read<T>(&self, read: impl FnOnce(&dyn PlainPlayer, &Pane, &Look) -> T) -> Option<T> {
        self.page.borrow(|state, devices| {
            let Painting { panes, look, .. } = &devices.painting;
            let run = state.runs.get(self.side)?;
            let pane = &panes[self.side as usize][self.kind as usize];
            Some(read(run, pane, look))
        })?
    }

    pub fn attach(&self, painter: Option<Painter>) {
        self.edit(|pane| *pane = Pane::new(painter));
    }

    pub fn resize(&self, width: f32, height: f32) {
        let has_changed = self.edit(|pane| {
            let has_changed =
                (pane.width - width).abs() >= 1.0 || (pane.height - height).abs() >= 1.0;
            pane.width = width;
            pane.height = height;
            has_changed
        });
        if has_changed == Some(true) {
            self.page.pictures().paint();
            // The description for screen readers lists only what fits in the picture.
            if let Some(store) = self.page.store() {
                store.status.any.notify();
            }
        }
    }

    /// Frames are painted while at least one picture is in the viewport.
    pub fn set_on_screen(&self, is_on_screen: bool) {
        self.edit(|pane| pane.on_screen = is_on_screen);
        let has_changed = self.page.borrow_mut(|_, devices| {
            let is_off_screen = !devices.painting.panes.iter().flatten().any(|pane| pane.on_screen);
            let was_off_screen =
                std::mem::replace(&mut devices.painting.is_off_screen, is_off_screen);
            was_off_screen != is_off_screen
        });
        if has_changed == Some(true) {
            self.page.pictures().restart_frames();
            if is_on_screen {
                self.page.pictures().paint();
            }
        }
    }

    /// Reads the picture as it was last painted, and subscribes like `PageContext::with`.
    pub fn with_scene<T>(&self, read: impl FnOnce(&dyn PlainPlayer, &Scene) -> T) -> Option<T> {
        self.page.store()?.status.any.track();
        self.read(|run, pane, _| read(run, &pane.scene))
    }

    /// Asks the run about this picture, as it is laid out now.
    pub fn with_view<T>(&self, ask: impl FnOnce(&dyn PlainPlayer, &View) -> T) -> Option<T> {
        self.read(|run, pane, &Look { text, parts, camera, .. }| {
            let follow = run.followed();
            let view = View { text, parts, camera, follow, ..View::sized(pane.width, pane.height) };
            ask(run, &view)
        })
    }

    /// The gesture that begins if the user presses at this point. While actions are not allowed,
    /// only drawing a line is possible.
    pub fn gesture(&self, point: (f32, f32)) -> Option<Gesture> {
        let can_act = self.page.with_untracked(PageState::can_act);
        let gesture = self.with_view(|run, view| run.gesture(view, point))??;
        (can_act || gesture == Gesture::Line).then_some(gesture)
    }

    /// Shows the drag that is in progress.
    pub fn set_drag(&self, drag: Option<Drag>) {
        self.edit(|pane| pane.drag = drag);
        self.page.pictures().paint();
    }

    /// Turns a line or a drag into an action or a change of settings.
    pub fn stroke(&self, gesture: Gesture, Drag { from, to }: Drag) {
        let name =
            if gesture == Gesture::Line { "The line that you drew" } else { "What you dragged" };
        let Some(drawn) =
            self.with_view(|run, view| run.stroke(view, from, to).map_err(String::from))
        else {
            return;
        };
        self.page.update(|state| {
            let result =
                drawn.and_then(|stroke| state.apply_gesture(gesture, stroke, browser::clock_s()));
            // An empty reason means that the gesture is ignored without a message.
            if let Err(why) = result
                && !why.is_empty()
            {
                state.messages.refuse(name, &why);
            }
        });
    }

    /// Finds the handle at a point, or else the subject within `tolerance` pixels of it.
    pub fn at(&self, x: f32, y: f32, tolerance: f32) -> Option<Pointed> {
        let can_act = self.page.borrow_mut(|state, devices| {
            // While the worker paints, the page's own scenes are out of date.
            if devices.painting.worker.is_seen() {
                devices.painting.paint_all(state);
            }
            state.can_act()
        })?;

        self.read(|run, Pane { scene, .. }, _| {
            let hits_at_point = || {
                scene.hits().filter(|(shape, _)| shape.distance(x, y) <= 0.0).map(|(_, hit)| hit)
            };
            let subject = match hits_at_point().find(|hit| hit.act.is_none()) {
                Some(hit) => hit.subject,
                None => scene.pick(x, y, tolerance).or_else(|| scene.hit(x, y, tolerance)?.subject),
            };

            for hit in hits_at_point() {
                if let Some(click) = click_on(hit, can_act) {
                    return Some(Pointed { subject, click: Some(click), label: hit.label.clone() });
                }
            }

            let name = run.subject_name(subject?)?;
            let state = run.subject_state(subject?).unwrap_or_default();
            let label = if state.is_empty() { name } else { format!("{name}: {state}") };
            Some(Pointed { subject, click: None, label })
        })?
    }
}

/// What a click on this area of a picture does, if anything.
fn click_on(hit: &Hit, can_act: bool) -> Option<Click> {
    if let Some(link) = hit.door() {
        // A saved figure may not know where the site with the other topics is.
        let is_site_known = site::whole_site("").is_some();
        return is_site_known.then(|| Click::Open(link.into()));
    }
    if can_act { hit.act.clone().map(Click::Act) } else { None }
}
