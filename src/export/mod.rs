//! Exports of a run: pictures in any size, films and tables. The page paints and saves what is laid
//! out here.

mod caption;
pub mod chart_choice;
pub mod deck;
pub mod destinations;
pub mod draft;
pub mod film;
pub mod hosted;
pub mod pasted_code;
pub mod placeholder;
pub mod png;
pub mod suggestion;
pub mod tables;
pub mod xml;
pub mod zip;

use draw::scene::{Anchor, Face, Layer, Scene, Shape, Token, text_width};
use draw::sheet::{Placed, Sheet};
use explainer::figure::Figure;
use explainer::{Parts, Picture, Player, View};

/// The default layout size, in layout units. Higher-resolution exports scale up the same layout.
const DESK: (f32, f32) = (960.0, 540.0);
/// Below this width in layout units, two pictures are stacked vertically, as on a phone.
const NARROW: f32 = 620.0;
/// The second picture's fraction of the width when two pictures are side by side.
const ASIDE: f32 = 0.42;
/// The shares of the height that the main picture gets, and that a diagram below it gets at least.
const MAIN_SHARE: f32 = 0.55;
const LEAST_DIAGRAM_SHARE: f32 = 0.3;
/// How often the layout is tried at a smaller scale.
const MOST_ATTEMPTS: usize = 4;
/// Line heights for a run's name in a comparison, and for the caption.
const NAME: f32 = 28.0;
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

/// The options of an exported picture.
#[derive(Clone, Debug, PartialEq)]
pub struct PictureOptions {
    /// The width of the picture in pixels.
    pub width: u32,
    /// The height of the picture in pixels. `None`: as high as the content, up to a limit.
    pub height: Option<u32>,
    /// That limit, in layout units.
    pub room: f32,
    /// The optional parts of the picture.
    pub parts: Parts,
    /// Whether to include the second picture. `None`: it is included if it has any content.
    pub diagram: Option<bool>,
    /// The caption's lines. The first one is bold.
    pub caption: Vec<String>,
    /// Whether the picture has the same scale as the page, where a layout unit is a pixel.
    pub plain: bool,
}

/// Draws the runs into a picture of the given size. Content that does not fit is scaled down, not
/// cut off.
///
/// From top to bottom there are the runs' pictures, the caption of an author's figure, and the
/// caption from the options. They are laid out in layout units, and `scale` is the pixels per unit.
pub fn sheet(runs: &mut [NamedRun], options: &PictureOptions) -> Sheet {
    let width = options.width.clamp(LEAST, MOST);
    let height = options.height.map(|height| height.clamp(LEAST, MOST));
    let width_px = width as f32;
    let height_px = height.map(|height| height as f32);
    let mut scale = if options.plain { 1.0 } else { initial_scale(width_px, height_px) };

    let figure = runs.first().and_then(|run| Figure::of(&run.player.link()));
    let authors_caption = |scale: f32| {
        figure.as_ref().map(|figure| caption::scene(&figure.caption, width_px / scale))
    };
    let caption_height =
        if options.caption.is_empty() { 0.0 } else { options.caption.len() as f32 * LINE + MARGIN };
    let height_of_captions =
        |scale: f32| caption_height + authors_caption(scale).map_or(0.0, |scene| scene.height);

    // A picture may be higher than the room that it was given. Zoom out, and try again.
    let mut all = Pictures::default();
    for _ in 0..MOST_ATTEMPTS {
        let room = match height_px {
            Some(height_px) => (height_px / scale - height_of_captions(scale)).max(1.0),
            None => options.room,
        };
        all = pictures(runs, width_px / scale, room, options, figure.as_ref());
        if height_px.is_none() || all.height <= room + 0.5 {
            break;
        }
        scale *= (room / all.height).max(0.3);
    }

    // Centre the pictures vertically in the space above the captions.
    let below = height_of_captions(scale);
    let captions_top = height_px.map_or(all.height, |height_px| height_px / scale - below);
    let spare = ((captions_top - all.height) / 2.0).max(0.0);
    for part in &mut all.parts {
        part.y += spare;
    }

    if let Some(scene) = authors_caption(scale) {
        all.parts.push(Placed { x: 0.0, y: captions_top, scene });
    }
    if !options.caption.is_empty() {
        let scene = text_scene(width_px / scale, caption_height, &options.caption);
        all.parts.push(Placed { x: 0.0, y: captions_top + below - caption_height, scene });
    }
    let height = height.unwrap_or(((captions_top + below) * scale).ceil() as u32).clamp(1, MOST);
    Sheet { width, height, scale, parts: all.parts }
}

/// The scale at which the default layout just fits the image, but at least 1.
fn initial_scale(width_px: f32, height_px: Option<f32>) -> f32 {
    let (default_width, default_height) = DESK;
    let by_width = width_px / default_width;
    height_px.map_or(by_width, |height_px| by_width.min(height_px / default_height)).max(1.0)
}

#[derive(Default)]
struct Pictures {
    parts: Vec<Placed>,
    height: f32,
}

impl Pictures {
    fn put(&mut self, x: f32, y: f32, scene: Scene) {
        self.height = self.height.max(y + scene.height);
        self.parts.push(Placed { x, y, scene });
    }
}

/// Arranges pictures as the page does: a run with its second picture beside or below it, or two
/// runs side by side. An author's figure has the one picture that they have chosen.
fn pictures(
    runs: &mut [NamedRun],
    width: f32,
    room: f32,
    options: &PictureOptions,
    figure: Option<&Figure>,
) -> Pictures {
    let is_comparison = runs.len() > 1;
    let is_wide = width >= NARROW;
    let are_side_by_side = is_comparison && is_wide;

    // Runs side by side have the full height each. Runs one above the other share it.
    let rows = if is_comparison && !is_wide { runs.len() as f32 } else { 1.0 };
    let name_height = if is_comparison { NAME } else { 0.0 };
    let cell = Cell {
        width: if are_side_by_side { width / runs.len() as f32 } else { width },
        height: room / rows - name_height,
        is_comparison,
        is_wide,
        options,
        figure,
    };

    let mut all = Pictures::default();
    let mut x = 0.0;
    let mut top = 0.0;
    for run in runs {
        if is_comparison {
            all.put(x, top, text_scene(cell.width, NAME, &[run.name.to_string()]));
        }
        cell.draw(&mut all, &mut *run.player, x, top + name_height);
        if are_side_by_side {
            x += cell.width;
        } else {
            top = all.height;
        }
    }
    all
}

/// The room for one run: its main picture, and perhaps its second picture, the diagram.
struct Cell<'a> {
    width: f32,
    height: f32,
    is_comparison: bool,
    /// Whether the whole image is wide enough for two pictures side by side.
    is_wide: bool,
    options: &'a PictureOptions,
    figure: Option<&'a Figure>,
}

impl Cell<'_> {
    fn draw(&self, all: &mut Pictures, player: &mut dyn Player, x: f32, y: f32) {
        let parts = match self.figure {
            Some(figure) => Parts::named(player.parts(), &figure.parts_in(player)),
            None => self.options.parts,
        };
        let view =
            View { follow: player.followed(), parts, ..View::sized(self.width, self.height) };

        let is_diagram_below = player.is_diagram_below() || !self.is_wide;
        let diagram_width =
            if is_diagram_below { self.width } else { (self.width * ASIDE).floor() };
        let diagram_view = View { width: diagram_width, ..view.clone() };
        // When two runs are compared, a diagram fits only if it goes below the main picture.
        let may_have_diagram = self.figure.is_none()
            && self.options.diagram != Some(false)
            && (!self.is_comparison || player.is_diagram_below());
        let diagram = if may_have_diagram { player.diagram(&diagram_view) } else { None };
        let has_diagram = may_have_diagram && self.options.diagram.unwrap_or(diagram.is_some());

        // At the page's scale and without a fixed height, each picture takes its natural height.
        let is_height_free = self.options.plain && self.options.height.is_none();
        let mut main_view = view;
        if has_diagram && !is_diagram_below {
            main_view.width = self.width - diagram_width;
        } else if has_diagram && !is_height_free {
            main_view.height = self.height * MAIN_SHARE;
        }
        let main = self.main_scene(player, &main_view);
        let main_height = main.height;
        all.put(x, y, main);
        if !has_diagram {
            return;
        }

        let (left, top) =
            if is_diagram_below { (x, y + main_height) } else { (x + main_view.width, y) };
        let diagram = if is_diagram_below {
            // Draw it again, now that the height that is left is known.
            let left_over = (self.height - main_height).max(self.height * LEAST_DIAGRAM_SHARE);
            let height = if is_height_free { self.height } else { left_over };
            player.diagram(&View { height, ..diagram_view })
        } else {
            diagram
        };
        if let Some(scene) = diagram {
            all.put(left, top, scene);
        }
        let (rule_width, rule_height) =
            if is_diagram_below { (self.width, 1.0) } else { (1.0, main_height) };
        all.put(0.0, 0.0, rule(left, top, rule_width, rule_height));
    }

    /// An author's figure may show the diagram in place of the main picture.
    fn main_scene(&self, player: &mut dyn Player, view: &View) -> Scene {
        let shows_diagram = !self.is_comparison
            && self.figure.is_some_and(|figure| figure.picture_in(player) == Picture::Diagram);
        if shows_diagram {
            player.diagram_alone(view).unwrap_or_default()
        } else {
            player.scene(view)
        }
    }
}

/// The line between two pictures.
fn rule(x: f32, y: f32, w: f32, h: f32) -> Scene {
    let mut live = Layer::default();
    live.add(Shape::Rect { x, y, w, h, r: 0.0, fill: Some(Token::Line.into()), stroke: None });
    Scene { width: x + w, height: y + h, live, ..Scene::default() }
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
        PictureOptions {
            width,
            height,
            room: 560.0,
            parts: Parts::NONE,
            diagram: None,
            caption: Vec::new(),
            plain: false,
        }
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
                    let sheet = drawn(&mut *player, &options(w, Some(h)));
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
                let sheet = drawn(&mut *player, &options(width, height));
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
