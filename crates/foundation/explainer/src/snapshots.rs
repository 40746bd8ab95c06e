//! The pictures of a topic that its tests approve. The page can draw the same ones, so that a
//! browser test notices when the release build draws something else than native code.

use crate::{Entry, Parts, Player, Step, View, handout};
use draw::scene::Scene;
use draw::svg::svg;
use draw::theme::Theme;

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
    /// A figure of an article on a desk, and on a phone. `assets/article.css` has the same sizes.
    pub const ARTICLE: Screen = Screen { name: "article", width: 760.0, height: 460.0, text: 14.0 };
    pub const ARTICLE_PHONE: Screen =
        Screen { name: "article-phone", width: 390.0, height: 360.0, text: 14.0 };
    /// The picture of an article's first screen, on a desk and on a phone.
    pub const OPENING: [Screen; 2] =
        [Screen::ARTICLE, Screen { name: "opening-phone", height: 320.0, ..Screen::ARTICLE_PHONE }];
    /// The picture on a task's card in an article.
    pub const TASK: Screen = Screen { name: "task", width: 560.0, height: 420.0, text: 14.0 };
    /// A picture with the large text of a projector. It stands for slides, whose size depends on
    /// the screen.
    pub const PROJECTOR: Screen =
        Screen { name: "projector", width: 830.0, height: 540.0, text: 20.0 };
    /// Explore in a window of 1280 × 800 px, with a second picture under the first.
    pub const EXPLORE: Screen = Screen { name: "desk", width: 838.0, height: 384.0, text: 14.0 };
    /// Explore in a window of 390 × 844 px.
    pub const EXPLORE_PHONE: Screen =
        Screen { name: "phone", width: 390.0, height: 300.0, text: 14.0 };

    pub fn in_article(step: &Step) -> Screen {
        if step.task.is_some() { Screen::TASK } else { Screen::ARTICLE }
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

/// The run of `Meta::first`.
pub fn first_view(entry: &Entry) -> Box<dyn Player> {
    (entry.open)(&entry.meta.first_link()).0
}

/// Explore halfway through its run; each step halfway in a post, and at its end on a desk and a
/// phone; and the end of each lesson on a projector.
pub fn all(entry: &Entry) -> Vec<Snapshot> {
    let mut all = Vec::new();
    let mut explore = first_view(entry);
    explore.seek(explore.now().max(explore.end() / 2));
    for screen in [Screen::EXPLORE, Screen::EXPLORE_PHONE] {
        let scene = explore.scene(&View { parts: explore.first_parts(), ..screen.view() });
        all.push(Snapshot { name: format!("explore-{}", screen.name), scene });
    }
    for lesson in (entry.lessons)() {
        for (number, step) in (1..).zip(lesson.steps) {
            let mut player = handout::opened(entry, step);
            let end = step.end().max(player.now());
            let mut moments = vec![
                (player.now().midpoint(end), Screen::POST),
                (end, Screen::DESK),
                (end, Screen::PHONE),
            ];
            if number == lesson.steps.len() {
                moments.push((end, Screen::PROJECTOR));
            }
            for (at, screen) in moments {
                player.seek(at);
                let name = format!("{}.{number}-{}", lesson.slug, screen.name);
                all.push(Snapshot { name, scene: of_step(&mut *player, step, screen) });
            }
        }
    }
    all
}
