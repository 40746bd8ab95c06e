//! The files that an article shows: a still of each figure, charts, and wordless thumbnails. Each
//! is one SVG for both themes.

use super::svg_in_both_themes;
use crate::markup::{Html, address, fragment, tag};
use crate::thumbnails;
use draw::chart;
use draw::scene::Scene;
use draw::sheet::{Placed, Sheet};
use explainer::listing::WHOLE;
use explainer::{Entry, Player};
use teaching::handout::{self, Plots};
use teaching::lesson::{Depth, archive};
use teaching::snapshots::{self, Screen};
use teaching::{Lesson, Step, StepName, description};

/// The windows in which the style sheets give a figure the size of a phone's.
const PHONES: &str = "screen and (max-width: 560px)";
/// For a desktop and for a phone.
const CHART_WIDTHS: [f32; 2] = [640.0, 350.0];

#[derive(Clone, Copy, PartialEq)]
pub enum Stills {
    Drawn,
    /// For the development build, in which a figure is empty until it runs.
    LeftOut,
}

pub struct Pictures {
    pub stills: Stills,
    /// The path of each file in the site, and its content.
    pub files: Vec<(String, String)>,
}

/// The step whose picture represents a lesson: beside its recap, and on its card.
pub fn emblem(lesson: &Lesson) -> StepName {
    let chosen = lesson.steps.iter().find(|step| step.metadata.thumbnail.is_some());
    chosen.map_or(lesson.first_step(), |step| step.name)
}

impl Pictures {
    /// Draws the emblems of a topic's chapters.
    pub fn add_thumbnails(&mut self, entry: &Entry) {
        for lesson in archive::with_live_lessons(entry) {
            let has_emblem = !lesson.recap.is_empty() || lesson.depth == Depth::Deeper;
            if has_emblem && let Some(step) = lesson.step(emblem(lesson)) {
                let mut run = handout::run(entry, step);
                let scene = snapshots::of_step(&mut *run, step, Screen::ARTICLE);
                let picture = thumbnails::wordless(scene, step.metadata.thumbnail.unwrap_or(WHOLE));
                let path = address::step_thumbnail(step.topic, lesson.slug, step.name);
                self.files.push((path, svg_in_both_themes(&picture)));
            }
        }
    }

    /// Draws the last frame of a step for a desktop and a phone, and returns its element.
    pub fn add_still(
        &mut self,
        run: &mut dyn Player,
        step: &Step,
        name: &str,
        screens: [Screen; 2],
    ) -> Html {
        if self.stills == Stills::LeftOut {
            return fragment();
        }
        handout::refine(run);
        let scenes = screens.map(|screen| snapshots::of_step(run, step, screen));
        let description = description::of_scene(&scenes[0], run);
        self.add(&format!("stills/{}/{name}", step.topic), scenes, &description)
    }

    /// Computes and draws the charts of a step, and returns their elements.
    pub fn add_charts(&mut self, mut plots: Plots, topic: &str, step: &str) -> Vec<Html> {
        while plots.work() {}
        let figure = |chart: &chart::Chart| {
            let scenes =
                CHART_WIDTHS.map(|width| chart::draw(chart, width, chart::height(chart), None));
            let picture = self.add(
                &format!("charts/{topic}/{step}-{}", chart.key),
                scenes,
                &chart::describe(chart),
            );
            let caption =
                tag("figcaption").child(tag("b").text(&chart.title)).text(" ").text(&chart.note);
            tag("figure").class("chart").label(&chart.title).child(caption).child(picture)
        };
        plots.charts().iter().map(figure).collect()
    }

    /// Adds a picture for desktops and one for phones, and returns their element.
    pub fn add(&mut self, stem: &str, [desktop, phone]: [Scene; 2], description: &str) -> Html {
        let source = tag("source").attr("media", PHONES);
        let image = tag("img").attr("loading", "lazy").attr("alt", description);
        tag("picture").children([
            self.add_file(source, "srcset", &format!("{stem}-phone.svg"), phone),
            self.add_file(image, "src", &format!("{stem}.svg"), desktop),
        ])
    }

    /// Adds a scene as a file, and gives `element` its size, and its path in `attribute`.
    fn add_file(
        &mut self,
        element: Html,
        attribute: &'static str,
        path: &str,
        scene: Scene,
    ) -> Html {
        let width = scene.width.round() as u32;
        let height = scene.height.round() as u32;
        let parts = vec![Placed { x: 0.0, y: 0.0, scene: thumbnails::with_fewer_dots(scene) }];
        let svg = svg_in_both_themes(&Sheet { width, height, scale: 1.0, parts });
        self.files.push((path.into(), svg));

        element
            .attr(attribute, path)
            .attr("width", &width.to_string())
            .attr("height", &height.to_string())
    }
}
