//! Small pictures without words, cropped from real ones. They represent a topic or a step.

use draw::scene::{Layer, Scene, Shape};
use draw::sheet::{Placed, Sheet};
use explainer::listing::Thumbnail;
use explainer::{Entry, Parts, View};
use link::Complaint;
use std::rc::Rc;
use teaching::handout;
use teaching::snapshots::Screen;

const SIZE: (u32, u32) = (300, 200);
const PADDING: f32 = 15.0;
const THINNEST_STROKE: f32 = 0.9;

/// The thumbnail of a topic, and what is wrong in its run.
pub fn of_topic(
    entry: &Entry,
    Thumbnail { run, parts, edges }: Thumbnail,
) -> (Sheet, Vec<Complaint>) {
    let (link, unread) = link::parse(&format!("#/{}?{run}", entry.meta.slug));
    let (mut player, refused) = (entry.open)(&link);
    handout::refine(&mut *player);
    let view = View {
        follow: player.followed(),
        parts: Parts::named(player.parts(), parts),
        ..Screen::ARTICLE.view()
    };
    (wordless(player.scene(&view), edges), [unread, refused].concat())
}

/// Crops a scene, and scales it to fill a thumbnail. `edges` are left, top, right and bottom, in
/// per cent of the scene. Texts are dropped, and so are shapes that lie mostly outside the edges.
pub fn wordless(scene: Scene, edges: [u8; 4]) -> Sheet {
    let mut scene = with_fewer_dots(scene);
    let share = edges.map(|edge| f32::from(edge) / 100.0);
    let left = share[0] * scene.width;
    let top = share[1] * scene.height;
    let right = share[2] * scene.width;
    let bottom = share[3] * scene.height;
    let clipped = |(x0, y0, x1, y1): (f32, f32, f32, f32)| {
        (x0.max(left), y0.max(top), x1.min(right), y1.min(bottom))
    };
    let area = |(x0, y0, x1, y1): (f32, f32, f32, f32)| {
        (x1 - x0 + 1.0).max(0.0) * (y1 - y0 + 1.0).max(0.0)
    };
    sketch::remove_words(&mut scene);
    let is_mostly_inside =
        |shape: &Shape| 2.0 * area(clipped(shape.bounds())) > area(shape.bounds());
    for layer in layers(&mut scene) {
        layer.items.retain(|item| is_visible(&item.shape) && is_mostly_inside(&item.shape));
    }

    // Zoom in on the box around what is left.
    let all = scene.shapes().map(|shape| clipped(shape.bounds()));
    let around = all.reduce(|a, b| (a.0.min(b.0), a.1.min(b.1), a.2.max(b.2), a.3.max(b.3)));
    let (x0, y0, x1, y1) = around.unwrap_or((left, top, right, bottom));
    let (width, height) = SIZE;
    let fit = |room: u32, length: f32| (room as f32 - 2.0 * PADDING) / length.max(1.0);
    let scale = fit(width, x1 - x0).min(fit(height, y1 - y0));
    widen_strokes(&mut scene, THINNEST_STROKE / scale);

    let x = (width as f32 / scale - x0 - x1) / 2.0;
    let y = (height as f32 / scale - y0 - y1) / 2.0;
    Sheet { width, height, scale, parts: vec![Placed { x, y, scene }] }
}

/// Shrinks the SVG by a third with no visible change: snaps dots to whole pixels, removes
/// duplicates, and sorts the dots for better compression.
pub fn with_fewer_dots(mut scene: Scene) -> Scene {
    for item in layers(&mut scene).into_iter().flat_map(|layer| &mut layer.items) {
        if let Shape::Dots { at, .. } = &mut item.shape {
            let mut places: Vec<(i32, i32)> =
                at.iter().map(|(x, y)| (y.round() as i32, x.round() as i32)).collect();
            places.sort_unstable();
            places.dedup();
            *at = places.into_iter().map(|(y, x)| (x as f32, y as f32)).collect();
        }
    }
    scene
}

/// Keeps thin lines visible when the picture is scaled down.
fn widen_strokes(scene: &mut Scene, least_width: f32) {
    for item in layers(scene).into_iter().flat_map(|layer| &mut layer.items) {
        if let Shape::Line { stroke, .. }
        | Shape::Circle { stroke: Some(stroke), .. }
        | Shape::Rect { stroke: Some(stroke), .. }
        | Shape::Path { stroke: Some(stroke), .. } = &mut item.shape
        {
            stroke.width = stroke.width.max(least_width);
        }
    }
}

fn layers(scene: &mut Scene) -> [&mut Layer; 2] {
    [Rc::make_mut(&mut scene.base), &mut scene.live]
}

/// Some shapes are there only to be pointed at.
fn is_visible(shape: &Shape) -> bool {
    match shape {
        Shape::Circle { fill, stroke, .. }
        | Shape::Rect { fill, stroke, .. }
        | Shape::Path { fill, stroke, .. } => fill.is_some() || stroke.is_some(),
        _ => true,
    }
}
