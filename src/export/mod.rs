//! Exports of a run: pictures in any size, films and tables. The page paints and saves what is laid
//! out here.

pub mod animated;
pub mod chart_choice;
pub mod deck;
pub mod destinations;
pub mod draft;
pub mod figure;
pub mod file_name;
pub mod film;
pub mod hosted;
pub mod pasted_code;
pub mod path_data;
mod pictures;
pub mod placeholder;
pub mod png;
pub mod suggestion;
pub mod tables;
pub mod xml;
pub mod zip;

pub use pictures::Shown;

use crate::state::own_figure::picture_height;
use crate::state::readouts::limits_of;
use draw::scene::{Anchor, Face, Layer, Scene, Shape, Token, text_width};
use draw::sheet::Sheet;
use explainer::{Parts, Player};
use figure::Description;
use pictures::{Pictures, Room};
use std::rc::Rc;

/// The default layout size, in layout units. Higher-resolution exports scale up the same layout.
const DESK: (f32, f32) = (960.0, 540.0);
/// How often the layout is tried at a smaller scale.
const MOST_ATTEMPTS: usize = 4;
/// In a fixed size, the picture of a figure gets at least this height, and all else shrinks with it.
const LEAST_PICTURE_HEIGHT: f32 = 320.0;
/// In a size that is this much wider than high, as on a slide, a chart is beside the picture. It
/// gets this share of the width.
const LANDSCAPE: f32 = 1.4;
const CHART_SHARE: f32 = 0.38;
/// The height of a line of the caption.
const LINE: f32 = 21.0;
const MARGIN: f32 = 14.0;

/// The smallest and largest width or height of an exported image, in pixels.
pub const LEAST: u32 = 160;
pub const MOST: u32 = 4096;

/// A run to draw, with its name if two runs are compared.
pub struct NamedRun<'a> {
    pub name: &'a str,
    pub player: &'a mut dyn Player,
}

impl<'a> NamedRun<'a> {
    pub fn all(
        names: &'a [String],
        runs: impl IntoIterator<Item = &'a mut dyn Player>,
    ) -> Vec<NamedRun<'a>> {
        names.iter().zip(runs).map(|(name, player)| NamedRun { name, player }).collect()
    }
}

/// What an export shows.
#[derive(Clone)]
pub enum Subject {
    /// The pictures of a page or of a lesson's step, with these optional parts. Without a fixed
    /// height, they get at most `room` layout units.
    Pictures {
        shown: Shown,
        parts: Parts,
        room: f32,
    },
    Figure(Rc<Description>),
}

/// The options of an exported picture.
#[derive(Clone)]
pub struct PictureOptions {
    pub subject: Subject,
    /// The width of the picture in pixels.
    pub width: u32,
    /// The height of the picture in pixels. `None`: as high as the content.
    pub height: Option<u32>,
    /// Lines of text below everything else. The first one is bold.
    pub caption: Vec<String>,
    /// Whether the picture has the same scale as the page, where a layout unit is a pixel.
    pub plain: bool,
}

impl PictureOptions {
    /// A figure as it looks in a column of this width.
    pub fn of_figure(figure: Rc<Description>, width: u32) -> PictureOptions {
        let subject = Subject::Figure(figure);
        PictureOptions { subject, width, height: None, caption: Vec::new(), plain: false }
    }
}

/// Draws the runs into a picture of the given size. Content that does not fit is scaled down, not
/// cut off. It is laid out in layout units, and `scale` is the pixels per unit.
pub fn sheet(runs: &mut [NamedRun], options: &PictureOptions) -> Sheet {
    let width = options.width.clamp(LEAST, MOST);
    let height = options.height.map(|height| height.clamp(LEAST, MOST));
    let width_px = width as f32;
    let height_px = height.map(|height| height as f32);
    let mut scale = if options.plain { 1.0 } else { initial_scale(width_px, height_px) };

    // The content may be higher than the room that it was given. Zoom out, and try again.
    let room = |scale: f32| height_px.map(|height_px| height_px / scale);
    let mut all = content(runs, options, width_px / scale, room(scale));
    for _ in 0..MOST_ATTEMPTS {
        let Some(too_little) = room(scale).filter(|room| all.height > room + 0.5) else { break };
        scale *= (too_little / all.height).max(0.3);
        all = content(runs, options, width_px / scale, room(scale));
    }
    let height = height.unwrap_or((all.height * scale).ceil() as u32).clamp(1, MOST);
    Sheet { width, height, scale, parts: all.parts }
}

/// The scale at which the default layout just fits the image, but at least 1.
fn initial_scale(width_px: f32, height_px: Option<f32>) -> f32 {
    let (default_width, default_height) = DESK;
    let by_width = width_px / default_width;
    height_px.map_or(by_width, |height_px| by_width.min(height_px / default_height)).max(1.0)
}

/// From top to bottom: the runs' pictures; a figure's numbers and chart; the simulator's limits; a
/// figure's caption; and the caption from the options. The pictures are centred in the height that the rest leaves.
fn content(
    runs: &mut [NamedRun],
    options: &PictureOptions,
    width: f32,
    height: Option<f32>,
) -> Pictures {
    let figure = if let Subject::Figure(figure) = &options.subject { Some(figure) } else { None };
    let is_landscape = height.is_some_and(|height| width >= LANDSCAPE * height);
    let chart_beside = figure.filter(|figure| is_landscape && figure.chart().is_some());
    let mut below = Vec::new();
    if let Some((figure, run)) = figure.zip(runs.first()) {
        below.extend(figure.numbers_scene(run.player, width));
        if chart_beside.is_none() {
            below.extend(figure.chart_scene(run.player, width, None));
        }
    }
    let limits = limits_of(runs.iter().map(|run| &*run.player as _));
    below.extend(figure::limits_scene(&limits, width));
    below.extend(figure.map(|figure| figure.caption_scene(width)));
    if !options.caption.is_empty() {
        let height = options.caption.len() as f32 * LINE + MARGIN;
        below.push(text_scene(width, height, &options.caption));
    }
    let left_over = height.map(|all| below.iter().fold(all, |left, scene| left - scene.height));

    let is_height_free = options.plain && height.is_none();
    let room = match &options.subject {
        &Subject::Pictures { shown, parts, room } => {
            Room { width, height: left_over.unwrap_or(room).max(1.0), is_height_free, shown, parts }
        }
        Subject::Figure(figure) => {
            let column = if chart_beside.is_some() { width * (1.0 - CHART_SHARE) } else { width };
            let width = column - 2.0 * figure::picture_margin(width);
            let height = left_over.unwrap_or(picture_height(width)).max(LEAST_PICTURE_HEIGHT);
            Room { width, height, is_height_free, shown: figure.shown, parts: figure.parts }
        }
    };
    let mut all = room.draw(runs);
    let margin = figure.map_or(0.0, |_| figure::picture_margin(width));
    for part in &mut all.parts {
        part.x += margin;
    }
    if let Some((figure, run)) = chart_beside.zip(runs.first())
        && let Some(chart) = figure.chart_scene(run.player, width * CHART_SHARE, Some(room.height))
    {
        all.put(width - chart.width, 0.0, chart);
    }

    let spare = left_over.map_or(0.0, |left_over| left_over - all.height).max(0.0);
    for part in &mut all.parts {
        part.y += spare / 2.0;
    }
    all.height += spare;
    for scene in below {
        all.put(0.0, all.height, scene);
    }
    all
}

/// Draws lines of text, so that each fits the width.
fn text_scene(width: f32, height: f32, lines: &[String]) -> Scene {
    let mut live = Layer::default();
    for (i, line) in lines.iter().enumerate() {
        let (size, weight, fill) =
            if i == 0 { (14.0, 600, Token::Ink) } else { (13.0, 400, Token::Soft) };
        let room = width - 2.0 * MARGIN;
        // Shrinks an overlong line by up to 20% of the font size, then truncates it if it still
        // does not fit.
        let size = (size * room / text_width(line, size, weight, Face::Sans).max(1.0))
            .clamp(size * 0.8, size);
        let text = fit(line, room, size, weight);
        let y = (i + 1) as f32 * LINE - 4.0;
        let face = Face::Sans;
        let anchor = Anchor::Start;
        live.add(Shape::Text { x: MARGIN, y, size, weight, face, anchor, fill: fill.into(), text });
    }
    Scene { width, height, live, ..Scene::default() }
}

/// Cuts a text to this width, and ends it with “…”.
fn fit(text: &str, width: f32, size: f32, weight: u16) -> String {
    if text_width(text, size, weight, Face::Sans) <= width {
        return text.to_string();
    }
    let mut short = String::new();
    for c in text.chars() {
        if text_width(&short, size, weight, Face::Sans) > width - 2.0 * size {
            break;
        }
        short.push(c);
    }
    short + "…"
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explainers::REGISTRY;
    use draw::svg;
    use draw::theme::Theme;

    fn options(width: u32, height: Option<u32>) -> PictureOptions {
        let subject = Subject::Pictures { shown: Shown::Stage, parts: Parts::NONE, room: 560.0 };
        PictureOptions { subject, width, height, caption: Vec::new(), plain: false }
    }

    fn player(fragment: &str) -> Box<dyn Player> {
        let (link, _) = link::parse(fragment);
        (crate::explainers::find(&link.slug).expect("an explainer").open)(&link).0
    }

    fn drawn(player: &mut dyn Player, options: &PictureOptions) -> Sheet {
        sheet(&mut [NamedRun { name: "", player }], options)
    }

    #[test]
    fn every_explainer_fits_every_size() {
        for entry in REGISTRY {
            for fragment in [
                format!("#/{}?t=6.2", entry.meta.slug),
                "#/quorum?w=1&r=1&do=1ms:write(1,x);12ms:read(2,x)&t=30ms&follow=op-1".to_string(),
            ] {
                let mut player = player(&fragment);
                for (w, h) in
                    [(1280, 720), (1920, 1080), (1080, 1080), (400, 300), (600, 1200), (4096, 4096)]
                {
                    let shown = if player.has_diagram() { Shown::Both } else { Shown::Stage };
                    let subject = Subject::Pictures { shown, parts: Parts::NONE, room: 560.0 };
                    let options = PictureOptions { subject, ..options(w, Some(h)) };
                    let sheet = drawn(&mut *player, &options);
                    assert_eq!((sheet.width, sheet.height), (w, h), "{fragment}");
                    let right = w as f32 / sheet.scale;
                    let bottom = h as f32 / sheet.scale;
                    for part in &sheet.parts {
                        let x = part.x + part.scene.width;
                        let y = part.y + part.scene.height;
                        assert!(
                            x <= right + 1.0 && y <= bottom + 1.0,
                            "{fragment} {w}×{h}: {x}, {y} of {right}, {bottom}"
                        );
                    }
                    // Only files that are less than 1000 pixels wide may have very small text,
                    // because dense pictures need it there.
                    let least = if w >= 1000 { 0.7 } else { 0.25 };
                    assert!(
                        sheet.scale > least,
                        "{fragment} {w}×{h}: too small to read at {}",
                        sheet.scale
                    );
                }
            }
        }
    }

    #[test]
    fn a_larger_image_has_the_same_layout_scaled_up() {
        let mut player = player("#/hash-ring");
        let small = drawn(&mut *player, &options(960, Some(540)));
        let large = drawn(&mut *player, &options(1920, Some(1080)));
        assert_eq!((small.scale, large.scale), (1.0, 2.0));
        assert_eq!(small.parts.len(), large.parts.len());
        for (a, b) in small.parts.iter().zip(&large.parts) {
            assert_eq!(
                (a.x, a.y, a.scene.width, &a.scene.live.items),
                (b.x, b.y, b.scene.width, &b.scene.live.items)
            );
        }
        let plain = drawn(&mut *player, &PictureOptions { plain: true, ..options(1920, None) });
        assert_eq!(plain.scale, 1.0);
    }

    #[test]
    fn captions_are_below_and_in_the_file() {
        let mut player = player("#/quorum");
        let caption = vec![
            "Which question?".to_string(),
            "https://example.org/?".to_string() + &"x".repeat(400),
        ];
        let sheet = drawn(&mut *player, &PictureOptions { caption, ..options(1280, Some(720)) });
        let text = svg::sheet(&sheet, Theme::Dark, "t");
        assert!(text.contains("Which question?") && text.contains("…"), "{text}");
        assert!(roxmltree::Document::parse(&text).is_ok());
        assert!(text.starts_with(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" width=\"1280\" height=\"720\""
        ));
        let below = sheet.parts.last().map(|part| part.y * sheet.scale).unwrap_or_default();
        assert!(below > 600.0 && below < 700.0, "{below}");
    }

    #[test]
    fn an_authors_caption_is_whole_at_every_size() {
        for caption in ["Monday’s <deploy> & more ".repeat(11), "一致性哈希的代价".repeat(30)]
        {
            let mut player = player(&format!("#/quorum?figure.caption={}", link::encode(&caption)));
            for (width, height) in [(360, None), (640, Some(480)), (1920, Some(1080))] {
                let figure = Rc::new(figure::Describing::begin(&*player).finish());
                let options = PictureOptions { height, ..PictureOptions::of_figure(figure, width) };
                let sheet = drawn(&mut *player, &options);
                let [picture, below] = &sheet.parts[..] else {
                    panic!("{} parts", sheet.parts.len())
                };
                assert!(picture.y + picture.scene.height <= below.y + 1.0);
                assert!((below.y + below.scene.height) * sheet.scale <= sheet.height as f32 + 1.0);
                for shape in below.scene.shapes() {
                    if let Shape::Text { text, size, weight, face, .. } = shape {
                        assert!(
                            text_width(text, *size, *weight, *face) < below.scene.width,
                            "{text}"
                        );
                    }
                }
                let file = svg::sheet(&sheet, Theme::Light, "");
                let document = roxmltree::Document::parse(&file).unwrap();
                let texts = document
                    .descendants()
                    .filter(|it| it.has_tag_name("text"))
                    .filter_map(|it| it.text());
                assert!(
                    texts
                        .into_iter()
                        .collect::<String>()
                        .replace(' ', "")
                        .contains(&caption.replace(' ', ""))
                );
            }
        }
    }

    #[test]
    fn two_runs_side_by_side_have_names() {
        let mut a = player("#/quorum");
        let mut b = player("#/quorum?w=1");
        let mut shows = [
            NamedRun { name: "A: as set", player: &mut *a },
            NamedRun { name: "B: W: 1", player: &mut *b },
        ];
        let text = svg::sheet(&sheet(&mut shows, &options(1280, Some(720))), Theme::Light, "");
        assert!(text.contains("A: as set") && text.contains("B: W: 1"));
    }
}
