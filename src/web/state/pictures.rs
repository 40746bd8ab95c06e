//! Layout, painting and hit testing of the page's pictures.

use super::worker_painting::WorkerPainting;
use super::{Host, PageContext, PageState, PaneKind, Side, frames};
use crate::export::NamedRun;
use crate::state::{Changed, Changes, Tick};
use crate::web::dom::{browser, site};
use crate::web::paint::painter::Painter;
use crate::web::paint::panes::{self, Look, Pane, Panes};
use draw::scene::{Hit, Scene, Subject};
use explainer::{Camera, Drag, Gesture, Player, View};
use leptos::prelude::{Notify, Track};

/// Frame time thresholds: above the first, every other frame is skipped until the time falls below
/// the second. At 60 frames a second, 0.8 ms per frame is about 5% of a core, not counting the
/// browser's own work.
const EXPENSIVE_MS: (f64, f64) = (0.8, 0.5);

#[derive(Default)]
pub(super) struct Painting {
    /// In the order of `Side`.
    pub panes: [Panes; 2],
    pub look: Look,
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
            // Each sample is capped, because unrelated work of the browser can cause a single slow
            // frame.
            self.frame_ms += ((browser::now_ms() - now_ms).min(10.0) - self.frame_ms) / 16.0;
            self.is_expensive =
                self.frame_ms > if self.is_expensive { EXPENSIVE_MS.1 } else { EXPENSIVE_MS.0 };
        }
    }
}

/// What is under the pointer.
pub struct Pointed {
    pub subject: Option<Subject>,
    pub click: Option<Click>,
    /// What the handle does, or else the thing's name and state.
    pub label: String,
}

/// What a click on a handle does.
pub enum Click {
    Act(String),
    /// Opens the link to another topic.
    Open(String),
}

/// All pictures of a page.
#[derive(Clone, Copy)]
pub struct Pictures(pub(super) PageContext);

/// One picture of one run.
#[derive(Clone, Copy)]
pub struct PaneHandle {
    pub(super) page: PageContext,
    pub side: Side,
    pub kind: PaneKind,
}

impl PageContext {
    pub fn pictures(self) -> Pictures {
        Pictures(self)
    }

    pub fn pane(self, side: Side, kind: PaneKind) -> PaneHandle {
        PaneHandle { page: self, side, kind }
    }
}

impl Pictures {
    /// Repaints after a change of the theme, the window's size or its pixel ratio.
    pub fn refresh(&self) {
        self.0.store().inspect(|store| store.status.theme.notify());
        self.paint();
    }

    pub fn paint(&self) {
        let page = self.0;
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
            };
            painting.paint_all(state);
        });
    }

    /// Highlights the subject under the pointer, in a picture or in a text.
    pub fn set_focus(&self, subject: Option<Subject>) {
        if !self.0.layout.focus.set(subject) {
            return;
        }
        let will_be_painted = self.0.borrow_mut(|state, devices| {
            devices.painting.focus = subject;
            state.calculator.is_typing || devices.painting.worker.point_at(subject)
        });
        if will_be_painted == Some(false) {
            self.paint();
        }
    }

    pub fn set_camera(&self, camera: Option<Camera>) {
        if self.0.layout.camera.set(camera) {
            self.paint();
        }
    }

    /// Playback is suspended while the browser's tab is hidden.
    pub fn set_tab_hidden(&self, is_hidden: bool) {
        self.0.borrow_mut(|_, devices| devices.painting.is_tab_hidden = is_hidden);
        self.restart_frames();
    }

    fn restart_frames(&self) {
        self.0.update(|state| state.playback.last_frame_ms = browser::now_ms());
        if self.0.with_untracked(|state| state.playback.is_playing()) {
            frames::request(self.0);
        }
    }

    /// Draws the first run for another view than the page's.
    pub fn scene_for(&self, view: &View) -> Option<Scene> {
        self.0.borrow_mut(|state, _| state.runs.first_mut().scene(view))
    }

    /// Calls `draw` with the runs as they are now, including everything that was sampled so far.
    pub fn draw_runs<T>(&self, draw: impl FnOnce(&mut [NamedRun]) -> T) -> Option<T> {
        self.0.borrow_mut(|state, _| {
            let titles = state.run_titles();
            let runs = titles.iter().zip(state.runs.iter_mut());
            draw(
                &mut runs
                    .map(|(name, run)| NamedRun { name, player: &mut **run })
                    .collect::<Vec<_>>(),
            )
        })
    }

    /// The width of the pictures on the page and the height of the tallest, in CSS pixels.
    pub fn size(&self) -> (f32, f32) {
        let size = self.0.borrow(|_, devices| {
            let sides = devices.painting.panes.iter();
            let width: f32 =
                sides.clone().map(|[stage, diagram]| stage.width.max(diagram.width)).sum();
            (width, sides.flatten().map(|pane| pane.height).fold(0.0, f32::max))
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

    fn read<T>(&self, read: impl FnOnce(&dyn Player, &Pane, &Look) -> T) -> Option<T> {
        self.page.borrow(|state, devices| {
            let Painting { panes, look, .. } = &devices.painting;
            Some(read(
                state.runs.get(self.side)?,
                &panes[self.side as usize][self.kind as usize],
                look,
            ))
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
            self.page.store().inspect(|store| store.status.any.notify());
        }
    }

    /// Frames are painted while at least one picture is in the viewport.
    pub fn set_on_screen(&self, is_on_screen: bool) {
        self.edit(|pane| pane.on_screen = is_on_screen);
        let has_changed = self.page.borrow_mut(|_, devices| {
            let is_off_screen = !devices.painting.panes.iter().flatten().any(|pane| pane.on_screen);
            std::mem::replace(&mut devices.painting.is_off_screen, is_off_screen) != is_off_screen
        });
        if has_changed == Some(true) {
            self.page.pictures().restart_frames();
            if is_on_screen {
                self.page.pictures().paint();
            }
        }
    }

    /// Reads the picture as it was last painted, and subscribes like `PageContext::with`.
    pub fn with_scene<T>(&self, read: impl FnOnce(&dyn Player, &Scene) -> T) -> Option<T> {
        self.page.store()?.status.any.track();
        self.read(|run, pane, _| read(run, &pane.scene))
    }

    /// Asks the run about this picture, as it is laid out now.
    pub fn with_view<T>(&self, ask: impl FnOnce(&dyn Player, &View) -> T) -> Option<T> {
        self.read(|run, pane, &Look { text, parts, camera, .. }| {
            ask(
                run,
                &View {
                    text,
                    parts,
                    camera,
                    follow: run.followed(),
                    ..View::sized(pane.width, pane.height)
                },
            )
        })
    }

    /// What a press at a point begins.
    pub fn gesture(&self, point: (f32, f32)) -> Option<Gesture> {
        let can_act = self.page.with_untracked(PageState::can_act);
        self.with_view(|run, view| run.gesture(view, point))?
            .filter(|gesture| can_act || *gesture == Gesture::Line)
    }

    /// Shows where the user is dragging a thing.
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
            match drawn.and_then(|it| state.apply_gesture(gesture, it, browser::clock_s())) {
                Err(why) if !why.is_empty() => state.messages.refuse(name, &why),
                _ => {}
            }
        });
    }

    /// Finds the handle at a point, or else the thing within `tolerance` pixels of it.
    pub fn at(&self, x: f32, y: f32, tolerance: f32) -> Option<Pointed> {
        let can_act = self.page.borrow_mut(|state, devices| {
            if devices.painting.worker.is_seen() {
                devices.painting.paint_all(state);
            }
            state.can_act()
        })?;
        self.read(|run, Pane { scene, .. }, _| {
            let exact = || {
                scene.hits().filter(|(shape, _)| shape.distance(x, y) <= 0.0).map(|(_, hit)| hit)
            };
            let subject = match exact().find(|hit| hit.act.is_none()) {
                Some(hit) => hit.subject,
                None => scene.pick(x, y, tolerance).or_else(|| scene.hit(x, y, tolerance)?.subject),
            };
            let click = |hit: &Hit| match hit.door() {
                Some(link) => site::whole_site("").map(|_| Click::Open(link.into())),
                None => hit.act.clone().filter(|_| can_act).map(Click::Act),
            };
            if let Some((click, handle)) = exact().find_map(|hit| Some((click(hit)?, hit))) {
                return Some(Pointed { subject, click: Some(click), label: handle.label.clone() });
            }
            let name = run.subject_name(subject?)?;
            let state = run.subject_state(subject?).unwrap_or_default();
            let label = if state.is_empty() { name } else { format!("{name}: {state}") };
            Some(Pointed { subject, click: None, label })
        })?
    }
}
