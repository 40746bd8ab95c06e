//! Arranges the pictures of one run or two in an export, as the page does.

use super::{NamedRun, text_scene};
use draw::scene::{Layer, Scene, Shape, Token};
use draw::sheet::Placed;
use explainer::{Parts, Player, View};
use teaching::Picture;

/// Below this width in layout units, two pictures are stacked vertically, as on a phone.
const NARROW: f32 = 620.0;
/// The second picture's fraction of the width when two pictures are side by side.
const ASIDE: f32 = 0.42;
/// The shares of the height that the main picture gets, and that a diagram below it gets at least.
const MAIN_SHARE: f32 = 0.55;
const LEAST_DIAGRAM_SHARE: f32 = 0.3;
/// The height of a run's name in a comparison.
const NAME: f32 = 28.0;

/// Which of a run's pictures are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shown {
    Stage,
    Diagram,
    Both,
}

impl From<Picture> for Shown {
    fn from(picture: Picture) -> Shown {
        if picture == Picture::Diagram { Shown::Diagram } else { Shown::Stage }
    }
}

#[derive(Default)]
pub struct Pictures {
    pub parts: Vec<Placed>,
    pub height: f32,
}

impl Pictures {
    pub fn put(&mut self, x: f32, y: f32, scene: Scene) {
        self.height = self.height.max(y + scene.height);
        self.parts.push(Placed { x, y, scene });
    }
}

/// The room for pictures, and what is drawn in it.
#[derive(Clone, Copy)]
pub struct Room {
    pub width: f32,
    pub height: f32,
    /// Whether each of two stacked pictures gets the whole height.
    pub is_height_free: bool,
    pub shown: Shown,
    pub parts: Parts,
}

impl Room {
    /// Draws a run with its second picture beside or below it, or two runs side by side.
    pub fn draw(self, runs: &mut [NamedRun]) -> Pictures {
        let mut all = Pictures::default();
        let is_wide = self.width >= NARROW;
        if let [run] = runs {
            self.draw_run(&mut all, run.player, (0.0, 0.0), is_wide);
            return all;
        }

        // Runs side by side have the full height each. Runs one above the other share it.
        let count = runs.len() as f32;
        let (columns, rows) = if is_wide { (count, 1.0) } else { (1.0, count) };
        let (mut x, mut y) = (0.0, 0.0);
        for run in runs {
            // When two runs are compared, a diagram fits only below the main picture.
            let has_diagram = self.shown == Shown::Both && run.player.is_diagram_below();
            let shown = if has_diagram { Shown::Both } else { Shown::Stage };
            let cell = Room {
                width: self.width / columns,
                height: self.height / rows - NAME,
                shown,
                ..self
            };
            all.put(x, y, text_scene(cell.width, NAME, &[run.name.to_string()]));
            cell.draw_run(&mut all, run.player, (x, y + NAME), false);
            if is_wide {
                x += cell.width;
            } else {
                y = all.height;
            }
        }
        all
    }

    fn draw_run(self, all: &mut Pictures, run: &mut dyn Player, (x, y): (f32, f32), is_wide: bool) {
        let view = |width, height| View {
            follow: run.followed(),
            parts: self.parts,
            is_export: true,
            ..View::sized(width, height)
        };
        let whole = view(self.width, self.height);
        match self.shown {
            Shown::Stage => all.put(x, y, run.scene(&whole)),
            Shown::Diagram => all.put(x, y, run.diagram_alone(&whole).unwrap_or_default()),
            Shown::Both if is_wide && !run.is_diagram_below() => {
                let width = (self.width * ASIDE).floor();
                let main = run.scene(&View { width: self.width - width, ..whole.clone() });
                let (left, height) = (x + self.width - width, main.height);
                all.put(x, y, main);
                all.put(left, y, run.diagram(&View { width, ..whole }).unwrap_or_default());
                all.put(left, y, rule(1.0, height));
            }
            Shown::Both => {
                let share = if self.is_height_free { 1.0 } else { MAIN_SHARE };
                let main = run.scene(&View { height: self.height * share, ..whole.clone() });
                let left_over = (self.height - main.height).max(self.height * LEAST_DIAGRAM_SHARE);
                let height = if self.is_height_free { self.height } else { left_over };
                let top = y + main.height;
                all.put(x, y, main);
                all.put(x, top, run.diagram(&View { height, ..whole }).unwrap_or_default());
                all.put(x, top, rule(self.width, 1.0));
            }
        }
    }
}

/// The line between two pictures.
fn rule(w: f32, h: f32) -> Scene {
    let mut live = Layer::default();
    let fill = Some(Token::Line.into());
    live.add(Shape::Rect { x: 0.0, y: 0.0, w, h, r: 0.0, fill, stroke: None });
    Scene { width: w, height: h, live, ..Scene::default() }
}
