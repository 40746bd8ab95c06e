//! Records frames as one self-contained SVG that plays in an `<img>`, without a script.
//!
//! The file is the last frame, and SMIL animations that lead up to it in steps. So a viewer without
//! animation shows the last frame, and nothing has to be computed while a loop rests there.
//! `element` turns a frame's shapes into SVG elements, `tracks` follows them from frame to frame,
//! and `writer` writes only what changes.

mod element;
#[cfg(test)]
pub mod tests;
mod tracks;
mod writer;

use super::figure::Description;
use super::film::{VideoSegment, shots};
use super::{NamedRun, PictureOptions, xml};
use crate::markup::tag;
use draw::scene::{Face, Token};
use draw::sheet::Sheet;
use draw::svg::font_stack;
use draw::theme::Theme;
use element::Elements;
use explainer::Player;
use sim::{MS, Micros};
use std::rc::Rc;
use tracks::Tracks;
use writer::Writer;

/// Each frame lasts for four refreshes of a usual screen.
pub const FRAMES_PER_SECOND: u64 = 15;

/// Replaces the animation by the last frame. A browser may not tell an image that it is printed, so
/// `#still` at the end of the file's URL does the same.
const STILL_RULES: &str = "@media print,(prefers-reduced-motion:reduce){.in-motion{display:none}\
    .at-rest{display:inline}}:target~.in-motion{display:none}:target~.at-rest{display:inline}";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Plays {
    Once,
    InALoop,
}

#[derive(Default)]
pub struct Recording {
    /// The size in pixels, and the pixels per unit.
    width: u32,
    height: u32,
    scale: f32,
    /// One for each picture of the sheets.
    pictures: Vec<Picture>,
    /// When each frame begins.
    starts_ms: Vec<u64>,
    length_ms: u64,
    elements: Elements,
}

#[derive(Default)]
struct Picture {
    /// The left, top, right and bottom of all its frames. Shapes are cut off there.
    edges: Option<[f32; 4]>,
    tracks: Tracks,
}

/// Records a figure in one piece.
pub fn of_figure(run: &mut dyn Player, figure: Rc<Description>, width: u32) -> Recording {
    let segment = VideoSegment::of_figure(figure.times, 100);
    let options = PictureOptions::of_figure(figure, width);
    let mut recording = Recording::default();
    for shot in shots(&[segment], FRAMES_PER_SECOND) {
        shot.go_to(run);
        recording
            .add(&super::sheet(&mut [NamedRun { name: "", player: run }], &options), shot.hold);
    }
    recording
}

impl Recording {
    /// Adds a frame that is shown for the time `hold`. All sheets have the same width and scale.
    pub fn add(&mut self, sheet: &Sheet, hold: Micros) {
        let frame = self.starts_ms.len();
        self.starts_ms.push(self.length_ms);
        self.length_ms += hold / MS;
        (self.width, self.scale) = (sheet.width, sheet.scale);
        self.height = self.height.max(sheet.height);

        let count = self.pictures.len().max(sheet.parts.len());
        self.pictures.resize_with(count, Picture::default);
        for (index, picture) in self.pictures.iter_mut().enumerate() {
            let Some(part) = sheet.parts.get(index) else {
                picture.tracks.add(frame, Vec::new());
                continue;
            };
            let own = [part.x, part.y, part.x + part.scene.width, part.y + part.scene.height];
            let [left, top, right, bottom] = picture.edges.unwrap_or(own);
            picture.edges =
                Some([left.min(own[0]), top.min(own[1]), right.max(own[2]), bottom.max(own[3])]);
            picture.tracks.add(frame, self.elements.of(part));
        }
    }

    /// The SVG file. It is light, or dark where the reader prefers that. Its ids begin with
    /// `id_prefix`, so that one document can hold several recordings.
    pub fn svg(&self, title: &str, plays: Plays, id_prefix: &str) -> String {
        let mut writer = Writer::new(&self.starts_ms, self.length_ms, plays, id_prefix);
        let mut moving = writer.clock();
        let mut still = String::new();
        for picture in &self.pictures {
            let [left, top, right, bottom] = picture.edges.unwrap_or_default().map(f32::round);
            let (width, height) = (right - left, bottom - top);
            let clip = format!(
                "<svg x=\"{left}\" y=\"{top}\" width=\"{width}\" height=\"{height}\" \
                 viewBox=\"{left} {top} {width} {height}\">"
            );
            moving += &format!("{clip}{}</svg>", writer.in_motion(&picture.tracks));
            still += &format!("{clip}{}</svg>", writer.at_rest(&picture.tracks));
        }

        let Recording { width, height, .. } = self;
        let [view_width, view_height] = [width, height].map(|pixels| *pixels as f32 / self.scale);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" width=\"{width}\" \
             height=\"{height}\" viewBox=\"0 0 {view_width} {view_height}\" font-family=\"{}\" \
             stroke-linejoin=\"round\">{}\
             <style>@media(prefers-color-scheme:dark){{{}}}</style><style>{STILL_RULES}</style>\
             <defs id=\"{id_prefix}still\">{}</defs>\
             <rect width=\"100%\" height=\"100%\" fill=\"{}\"/>\n\
             <g class=\"in-motion\">{moving}</g>\n\
             <g class=\"at-rest\" display=\"none\">{still}</g></svg>\n",
            font_stack(Face::Sans),
            xml::element(tag("title").text(title)),
            self.elements.dark_rules(),
            writer.definitions(),
            Theme::Light.css(Token::Card.into()),
        )
    }
}
