//! Generates link preview images (1200 × 630 pixels) and app icons as SVG. `cargo xtask pictures`
//! writes the files.

use crate::explainers::TOPICS;
use crate::front::figures::HEADLINES;
use crate::thumbnails;
use draw::pen::{measure_text, wrap};
use draw::scene::{Anchor, Face, Layer, Scene, Shape, Stroke, Token};
use draw::svg::svg;
use draw::theme::Theme;
use explainer::{Entry, Player, Registration, View};
use std::fmt::Write;
use std::rc::Rc;

const SIZE: (f32, f32) = (1200.0, 630.0);
const EDGE: f32 = 60.0;
/// The x coordinate that divides a link preview's text from its picture, in pixels.
const MIDDLE: f32 = 590.0;
const THUMBNAIL_ASPECT: f32 = 1.5;
/// The width of each thumbnail in the README’s picture.
const README_TILE: f32 = 420.0;
const SITE: &str = "moving-parts";
const MASKABLE: &str = "maskable";
const DIGESTS: &str = "tests/pictures.txt";

pub struct Picture {
    /// The path of the picture's file in the repository.
    pub file: String,
    /// The file with the digest of the SVG from which the picture was made.
    pub digests: String,
    /// The width and height of the picture, in pixels.
    pub size: (u32, u32),
    pub svg: String,
}

/// All previews of links, the icons of the app, and the README’s picture. `icon` is the content of
/// `assets/icon.svg`.
pub fn pictures(icon: &str) -> Vec<Picture> {
    let cards = cards().into_iter().map(|(name, svg)| {
        let (file, digests) = match name {
            SITE => (format!("assets/cards/{SITE}.png"), DIGESTS.into()),
            topic => (format!("topics/{topic}/card.png"), format!("topics/{topic}/{DIGESTS}")),
        };
        Picture { file, digests, size: (SIZE.0 as u32, SIZE.1 as u32), svg }
    });
    let icons =
        [app_icon(icon, "192", 192), app_icon(icon, "512", 512), app_icon(icon, MASKABLE, 512)];
    cards.chain(icons).chain([for_readme()]).collect()
}

fn app_icon(logo: &str, name: &str, side: u32) -> Picture {
    // The home screen of a phone may cut a maskable icon down to a circle of four fifths of its
    // width, so the logo is smaller in this icon.
    let (background, scale) = match name {
        MASKABLE => ("<rect width=\"32\" height=\"32\" fill=\"#fbfaf7\"/>", 0.66),
        _ => ("", 1.0),
    };
    let shift = 16.0 * (1.0 - scale);
    let svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 32 32\" \
         width=\"{side}\" height=\"{side}\">{background}\
         <g transform=\"translate({shift:.2} {shift:.2}) scale({scale})\">{}</g></svg>",
        logo.trim()
    );
    Picture {
        file: format!("assets/icons/{name}.png"),
        digests: DIGESTS.into(),
        size: (side, side),
        svg,
    }
}

/// The file stem and SVG source of each link preview.
fn cards() -> Vec<(&'static str, String)> {
    let width = SIZE.0 - MIDDLE - EDGE;
    let each = TOPICS.iter().map(|topic| {
        let meta = topic.entry.meta;
        let corner = (MIDDLE, (SIZE.1 - width / THUMBNAIL_ASPECT) / 2.0);
        (meta.slug, card(meta.title, meta.question, &thumbnail(topic, corner, width)))
    });
    let small = width / 2.0;
    let six = headlines(2, (MIDDLE, (SIZE.1 - 3.0 * small / THUMBNAIL_ASPECT) / 2.0), small);
    let home = card(
        "The real algorithms, in your browser",
        "Distributed systems, running in front of you",
        &six,
    );
    each.chain([(SITE, home)]).collect()
}

/// The thumbnails of the six headline topics in a grid, each with this width.
fn headlines(columns: usize, (left, top): (f32, f32), width: f32) -> String {
    let topics = HEADLINES.iter().filter_map(|headline| {
        TOPICS.iter().find(|topic| topic.entry.meta.slug == headline.figure.topic)
    });
    let corner = |i: usize| {
        (left + (i % columns) as f32 * width, top + (i / columns) as f32 * width / THUMBNAIL_ASPECT)
    };
    topics.enumerate().map(|(i, topic)| thumbnail(topic, corner(i), width)).collect()
}

fn thumbnail(topic: &Registration, (x, y): (f32, f32), width: f32) -> String {
    let (sheet, _) = thumbnails::of_topic(topic.entry, topic.listing.thumbnail);
    let scale = width / sheet.width as f32;
    let picture = draw::svg::sheet(&sheet, Theme::Light, "");
    format!("<g transform=\"translate({x:.1} {y:.1}) scale({scale:.3})\">{picture}</g>\n")
}

fn for_readme() -> Picture {
    let frame = Scene {
        width: 3.0 * README_TILE,
        height: 2.0 * README_TILE / THUMBNAIL_ASPECT,
        ..Scene::default()
    };
    Picture {
        file: "docs/six.png".into(),
        digests: DIGESTS.into(),
        size: (frame.width as u32, frame.height as u32),
        svg: svg_with_overlay(&frame, Theme::Light, "", &headlines(3, (0.0, 0.0), README_TILE)),
    }
}

/// A link preview: the logo, a small title and a large question on the left, and `picture`, which
/// is SVG markup, on the right.
fn card(title: &str, question: &str, picture: &str) -> String {
    const QUESTION_WEIGHT: u16 = 500;
    const LINE_HEIGHT: f32 = 1.24;
    let mut layer = Layer::default();
    let mut write = |y: f32, size: f32, weight: u16, token: Token, x: f32, text: &str| {
        let face = if weight == QUESTION_WEIGHT { Face::Serif } else { Face::Sans };
        let anchor = Anchor::Start;
        layer.add(Shape::Text {
            x,
            y,
            size,
            weight,
            face,
            anchor,
            fill: token.into(),
            text: text.into(),
        });
    };
    write(EDGE + 28.0, 27.0, 650, Token::Ink, EDGE + 50.0, "Moving Parts");
    // The question gets the largest size at which it fits.
    let room = MIDDLE - EDGE - 44.0;
    let size = [50.0, 46.0, 42.0, 38.0, 35.0, 32.0, 29.0].into_iter().find(|size| {
        let lines = wrap(question, room, *size, QUESTION_WEIGHT);
        lines.len() as f32 * size * LINE_HEIGHT <= 330.0
            && lines.iter().all(|line| measure_text(line, *size, QUESTION_WEIGHT) <= room)
    });
    let size = size.unwrap_or(27.0);
    let lines = wrap(question, room, size, QUESTION_WEIGHT);

    let first_baseline = (SIZE.1 - lines.len() as f32 * size * LINE_HEIGHT) / 2.0 + size + 20.0;
    write(first_baseline - size - 22.0, 25.0, 400, Token::Soft, EDGE, title);
    for (i, line) in lines.iter().enumerate() {
        let baseline = first_baseline + i as f32 * size * LINE_HEIGHT;
        write(baseline, size, QUESTION_WEIGHT, Token::Ink, EDGE, line);
    }

    mark(&mut layer, (EDGE + 18.0, EDGE + 18.0));
    let scene = Scene { width: SIZE.0, height: SIZE.1, base: Rc::new(layer), ..Scene::default() };
    svg_with_overlay(&scene, Theme::Light, question, picture)
}

/// Renders `scene` as SVG and overlays the SVG markup `more`.
fn svg_with_overlay(scene: &Scene, theme: Theme, title: &str, more: &str) -> String {
    let frame = svg(scene, theme, title);
    format!("{}{more}</svg>\n", frame.trim_end().trim_end_matches("</svg>"))
}

/// Creates a player for the run and timestamp shown on the explainer's poster.
pub fn opening(entry: &Entry) -> Box<dyn Player> {
    let meta = entry.meta;
    let (link, _) = link::parse(&format!("#/{}?{}", meta.slug, meta.opening));
    let (player, _) = (entry.open)(&link);
    player
}

/// An explainer's poster, which an embed shows while it loads, in a given size.
pub fn poster(
    entry: &Entry,
    theme: Theme,
    (width, height): (f32, f32),
    prepare: impl Fn(Scene) -> Scene,
) -> String {
    let mut player = opening(entry);
    // Some pictures need more room to show everything. They are laid out for a larger area and then
    // scaled down.
    let parts = player.first_parts();
    let mut drawn =
        |room: f32| player.scene(&View { parts, ..View::sized(width * room, height * room) });
    let scene = [1.0, 1.1, 1.2]
        .map(&mut drawn)
        .into_iter()
        .find(|scene| scene.height * width <= scene.width * height);
    let scene = prepare(scene.unwrap_or_else(|| drawn(1.3)));
    let frame = Scene { width, height, ..Scene::default() };
    svg_with_overlay(
        &frame,
        theme,
        &player.describe(),
        &fit_scene(&scene, theme, (0.0, 0.0), (width, height)),
    )
}

/// The project's logo: a ring with three points.
fn mark(layer: &mut Layer, (x, y): (f32, f32)) {
    layer.add(Shape::Circle {
        x,
        y,
        r: 13.5,
        fill: None,
        stroke: Some(Stroke::new(Token::Ink, 3.6)),
    });
    for (dx, dy, token) in
        [(0.0, -13.5, Token::Orange), (11.7, 6.8, Token::Blue), (-11.7, 6.8, Token::Green)]
    {
        layer.add(Shape::Circle {
            x: x + dx,
            y: y + dy,
            r: 5.2,
            fill: Some(token.into()),
            stroke: None,
        });
    }
}

/// Scales a scene into an area and centres it.
fn fit_scene(scene: &Scene, theme: Theme, (x, y): (f32, f32), (w, h): (f32, f32)) -> String {
    let scale = (w / scene.width).min(h / scene.height);
    let left = x + (w - scene.width * scale) / 2.0;
    let top = y + (h - scene.height * scale) / 2.0;
    let mut out = String::new();
    let _ = write!(out, "<g transform=\"translate({left:.1} {top:.1}) scale({scale:.3})\">");
    out + &svg(scene, theme, "") + "</g>\n"
}
