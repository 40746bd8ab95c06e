//! The pictures of a topic that its snapshot tests compare with approved ones, and the screen sizes
//! at which they are drawn.
//!
//! The page can draw the same pictures, so that a browser test notices when the release build draws
//! something other than native code does.

use crate::{Lesson, Step, handout, lesson::archive};
use draw::scene::Scene;
use draw::svg::svg;
use draw::theme::Theme;
use explainer::{Entry, Parts, Player, View};

/// A place in which readers see a picture: its size, and the size of its text, in pixels.
#[derive(Clone, Copy, Debug)]
pub struct Screen {
    pub name: &'static str,
    pub width: f32,
    pub height: f32,
    pub text: f32,
}

impl Screen {
    /// A lesson in a window of 390 × 844 px.
    pub const PHONE: Screen = Screen { name: "phone", width: 390.0, height: 282.0, text: 14.0 };
    /// A figure in a column of text.
    pub const POST: Screen = Screen { name: "post", width: 640.0, height: 420.0, text: 14.0 };
    /// A lesson in a window of 1280 × 800 px.
    pub const DESK: Screen = Screen { name: "desk", width: 802.0, height: 586.0, text: 14.0 };
    /// The same, for a step that has a chart under its picture.
    pub const OVER_CHART: Screen = Screen { name: "over-chart", height: 293.0, ..Screen::DESK };
    /// A figure of an article on a desktop, and on a phone. `assets/article.css` has the same
    /// sizes.
    pub const ARTICLE: Screen = Screen { name: "article", width: 760.0, height: 460.0, text: 14.0 };
    pub const ARTICLE_PHONE: Screen =
        Screen { name: "article-phone", width: 390.0, height: 360.0, text: 14.0 };
    /// The picture of an article's first screen, on a desktop and on a phone.
    pub const OPENING: [Screen; 2] =
        [Screen::ARTICLE, Screen { name: "opening-phone", height: 320.0, ..Screen::ARTICLE_PHONE }];
    /// The picture on a task's card in an article.
    pub const TASK: Screen = Screen { name: "task", width: 560.0, height: 420.0, text: 14.0 };
    /// The picture beside an algorithm's rules in an article. `assets/algorithm.css` has the same
    /// size.
    pub const ALGORITHM: Screen =
        Screen { name: "algorithm", width: 620.0, height: 460.0, text: 14.0 };
    /// A picture with the large text of a projector. It represents slides, whose real size depends
    /// on the screen.
    pub const PROJECTOR: Screen =
        Screen { name: "projector", width: 830.0, height: 540.0, text: 20.0 };
    /// The Explore screen, on which users experiment freely, in a window of 1280 × 800 px, with a
    /// second picture under the first.
    pub const EXPLORE: Screen = Screen { name: "desk", width: 838.0, height: 384.0, text: 14.0 };
    /// Explore in a window of 390 × 844 px.
    pub const EXPLORE_PHONE: Screen =
        Screen { name: "phone", width: 390.0, height: 300.0, text: 14.0 };

    /// The size of a step's picture in its topic's article.
    pub fn in_article(step: &Step) -> Screen {
        if step.task.is_some() {
            Screen::TASK
        } else if step.rules().is_some() {
            Screen::ALGORITHM
        } else {
            Screen::ARTICLE
        }
    }

    pub fn view(self) -> View {
        View { text: self.text, ..View::sized(self.width, self.height) }
    }
}

pub struct Snapshot {
    /// Such as `elect.2-phone`: the lesson with its step, or `explore`, and the screen.
    pub name: String,
    pub scene: Scene,
}

impl Snapshot {
    pub fn svg(&self) -> String {
        svg(&self.scene, Theme::Light, &self.name)
    }

    /// The name, and a digest of everything that is drawn.
    pub fn heading(&self) -> String {
        format!("{} {:016x}", self.name, sim::digest(&self.svg()))
    }
}

/// A step's picture at the current moment of its run.
pub fn of_step(player: &mut dyn Player, step: &Step, screen: Screen) -> Scene {
    let view = View {
        follow: player.followed(),
        parts: Parts::named(player.parts(), step.parts),
        ..screen.view()
    };
    handout::picture(player, step, &view)
}

/// The topic's demonstration run, `Meta::first`.
pub fn first_view(entry: &Entry) -> Box<dyn Player> {
    let (player, _complaints) = (entry.open)(&entry.meta.first_link());
    player
}

/// All snapshots of a topic: first for Explore, and then for each lesson.
pub fn all(entry: &Entry) -> Vec<Snapshot> {
    let mut snapshots = of_explore(entry);
    for lesson in archive::with_live_lessons(entry) {
        snapshots.extend(of_lesson(entry, lesson));
    }
    snapshots
}

/// The demonstration, at least halfway through its run, on a desktop and on a phone.
fn of_explore(entry: &Entry) -> Vec<Snapshot> {
    let mut player = first_view(entry);
    player.seek(player.now().max(player.end() / 2));

    let mut snapshots = Vec::new();
    for screen in [Screen::EXPLORE, Screen::EXPLORE_PHONE] {
        let scene = player.scene(&View { parts: player.first_parts(), ..screen.view() });
        snapshots.push(Snapshot { name: format!("explore-{}", screen.name), scene });
    }
    snapshots
}

/// Each step halfway through in a blog post, and at its end on a desktop and on a phone. The end of
/// the step with the highest name is also drawn for a projector.
fn of_lesson(entry: &Entry, lesson: &Lesson) -> Vec<Snapshot> {
    let mut snapshots = Vec::new();
    let highest_name = lesson.highest_name();
    for step in lesson.steps_by_name() {
        let mut player = handout::opened(entry, step);
        let end = step.end().max(player.now());
        let halfway = player.now().midpoint(end);
        let mut frames = vec![(halfway, Screen::POST), (end, Screen::DESK), (end, Screen::PHONE)];
        if step.name == highest_name {
            frames.push((end, Screen::PROJECTOR));
        }

        for (at, screen) in frames {
            player.seek(at);
            let name = format!("{}.{}-{}", lesson.slug, step.name, screen.name);
            snapshots.push(Snapshot { name, scene: of_step(&mut *player, step, screen) });
        }
    }
    snapshots
}
