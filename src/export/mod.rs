//! Exports of a run: pictures in any size, films and tables. The page paints and saves what is laid
//! out here.

mod caption;
pub mod deck;
pub mod destinations;
pub mod draft;
pub mod film;
pub mod hosted;
pub mod pasted_code;
pub mod placeholder;
pub mod png;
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
pub fn sheet(shows: &mut [NamedRun], wish: &PictureOptions) -> Sheet {
    let width = wish.width.clamp(LEAST, MOST);
    let height = wish.height.map(|height| height.clamp(LEAST, MOST));
    let w = width as f32;
    let h = height.map(|height| height as f32);
    let across = w / DESK.0;
    let mut scale =
        if wish.plain { 1.0 } else { h.map_or(across, |h| across.min(h / DESK.1)).max(1.0) };
    let figure = shows.first().and_then(|show| Figure::of(&show.player.link()));
    let authors_caption =
        |scale: f32| figure.as_ref().map(|figure| caption::scene(&figure.caption, w / scale));
    let lines =
        if wish.caption.is_empty() { 0.0 } else { wish.caption.len() as f32 * LINE + MARGIN };
    let below = |scale: f32| lines + authors_caption(scale).map_or(0.0, |scene| scene.height);
    let mut all = Pictures::default();
    for _ in 0..4 {
        let room = h.map_or(wish.room, |h| (h / scale - below(scale)).max(1.0));
        all = pictures(shows, w / scale, room, wish, figure.as_ref());
        if h.is_none() || all.height <= room + 0.5 {
            break;
        }
        scale *= (room / all.height).max(0.3);
    }
    let units = w / scale;
    let below = below(scale);
    let foot = h.map_or(all.height, |h| h / scale - below);
    // Centres the pictures vertically in the space above the caption.
    let spare = ((foot - all.height) / 2.0).max(0.0);
    for part in &mut all.parts {
        part.y += spare;
    }
    all.parts.extend(authors_caption(scale).map(|scene| Placed { x: 0.0, y: foot, scene }));
    if !wish.caption.is_empty() {
        all.parts.push(Placed {
            x: 0.0,
            y: foot + below - lines,
            scene: text_scene(units, lines, &wish.caption),
        });
    }
    let height = height.unwrap_or(((foot + below) * scale).ceil() as u32).clamp(1, MOST);
    Sheet { width, height, scale, parts: all.parts }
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
    shows: &mut [NamedRun],
    width: f32,
    room: f32,
    wish: &PictureOptions,
    figure: Option<&Figure>,
) -> Pictures {
    let diagram = if figure.is_some() { Some(false) } else { wish.diagram };
    // When exporting at page scale with no fixed height, each picture takes its natural height.
    let free = wish.plain && wish.height.is_none();
    let mut all = Pictures::default();
    let many = shows.len() > 1;
    let wide = width >= NARROW;
    let column = if many && wide { width / shows.len() as f32 } else { width };
    // Pictures side by side have the full height each. Pictures one above the other share it.
    let rows = if many && !wide { shows.len() as f32 } else { 1.0 };
    let name = if many { NAME } else { 0.0 };
    let room = room / rows - name;
    let mut x = 0.0;
    let mut top = 0.0;
    for show in shows {
        let player = &mut *show.player;
        let below = player.is_diagram_below() || !wide;
        let parts = figure
            .map_or(wish.parts, |figure| Parts::named(player.parts(), &figure.parts_in(player)));
        let view = View { follow: player.followed(), parts, ..View::sized(column, room) };
        let aside = if below { column } else { (column * ASIDE).floor() };
        let second = View { width: aside, ..view.clone() };
        // When two runs are compared, a run's second picture fits only if it goes below the main
        // picture.
        let any = diagram != Some(false) && (!many || player.is_diagram_below());
        let found = if any { player.diagram(&second) } else { None };
        let there = any && diagram.unwrap_or(found.is_some());
        let mut y = top;
        if many {
            all.put(x, y, text_scene(column, NAME, &[show.name.to_string()]));
            y += name;
        }
        let first = match (there, below) {
            (false, _) => view,
            (true, false) => View { width: column - aside, ..view },
            (true, true) if free => view,
            (true, true) => View { height: room * 0.55, ..view },
        };
        let is_diagram =
            !many && figure.is_some_and(|figure| figure.picture_in(player) == Picture::Diagram);
        let scene = if is_diagram {
            player.diagram_alone(&first).unwrap_or_default()
        } else {
            player.scene(&first)
        };
        let stage = first.width;
        let used = scene.height;
        all.put(x, y, scene);
        if there {
            let (left, under) = if below { (x, y + used) } else { (x + stage, y) };
            let height = if free { room } else { (room - used).max(room * 0.3) };
            let left_over = View { height, ..second.clone() };
            let scene = if below { player.diagram(&left_over) } else { found };
            if let Some(scene) = scene {
                all.put(left, under, scene);
            }
            all.put(0.0, 0.0, rule(left, under, below, column, used));
        }
        match many && wide {
            true => x += column,
            false => top = all.height,
        }
    }
    all
}

/// The line between two pictures.
fn rule(x: f32, y: f32, below: bool, width: f32, height: f32) -> Scene {
    let (w, h) = if below { (width, 1.0) } else { (1.0, height) };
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

    fn wish(width: u32, height: Option<u32>) -> PictureOptions {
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

    fn drawn(player: &mut dyn Player, wish: &PictureOptions) -> Sheet {
        sheet(&mut [NamedRun { name: "", player }], wish)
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
                    let sheet = drawn(&mut *player, &wish(w, Some(h)));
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
    fn a_slide_is_a_desk_seen_larger() {
        let mut player = player("#/hash-ring");
        let small = drawn(&mut *player, &wish(960, Some(540)));
        let large = drawn(&mut *player, &wish(1920, Some(1080)));
        assert_eq!((small.scale, large.scale), (1.0, 2.0));
        assert_eq!(small.parts.len(), large.parts.len());
        for (a, b) in small.parts.iter().zip(&large.parts) {
            assert_eq!(
                (a.x, a.y, a.scene.width, &a.scene.live.items),
                (b.x, b.y, b.scene.width, &b.scene.live.items)
            );
        }
        let plain = drawn(&mut *player, &PictureOptions { plain: true, ..wish(1920, None) });
        assert_eq!(plain.scale, 1.0);
    }

    #[test]
    fn captions_are_below_and_in_the_file() {
        let mut player = player("#/quorum");
        let caption = vec![
            "Which question?".to_string(),
            "https://example.org/?".to_string() + &"x".repeat(400),
        ];
        let sheet = drawn(&mut *player, &PictureOptions { caption, ..wish(1280, Some(720)) });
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
                let sheet = drawn(&mut *player, &wish(width, height));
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
        let text = svg::sheet(&sheet(&mut shows, &wish(1280, Some(720))), Theme::Light, "");
        assert!(text.contains("A: as set") && text.contains("B: W: 1"));
    }
}
