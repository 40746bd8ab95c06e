//! Plays recordings with a small interpreter of SMIL, and compares them with their frames.

use super::element::Elements;
use super::*;
use draw::scene::{Anchor, Scene, Seg, Shape};
use draw::sheet::Placed;
use proptest::prelude::*;
use roxmltree::{Document, Node};
use std::collections::BTreeMap;

/// An element as a reader sees it.
#[derive(Debug, PartialEq)]
pub struct Seen {
    attributes: BTreeMap<String, String>,
    pub text: String,
    at: [f64; 2],
}

/// The value of an attribute at a time. Without a time, the viewer has no animation.
fn value(node: Node, name: &str, ms: Option<u64>) -> Option<String> {
    let animated = node.children().find_map(|animation| {
        let time = |name| animation.attribute(name)?.rsplit('+').next()?.strip_suffix("ms");
        let [begin, length] = [time("begin")?, time("dur")?].map(|ms| ms.parse::<u64>().unwrap());
        let elapsed = ms?.checked_sub(begin).filter(|elapsed| *elapsed < length)?;
        let values = animation.attribute("values").or(animation.attribute("to"))?;
        let values: Vec<_> = values.split(';').collect();
        let value = values[(elapsed * values.len() as u64 / length) as usize];
        (animation.attribute("attributeName") == Some(name)).then_some(value)
    });
    animated.or(node.attribute(name)).map(String::from)
}

fn collect(node: Node, ms: Option<u64>, mut at: [f64; 2], seen: &mut Vec<Seen>) {
    let offset = value(node, "transform", ms).unwrap_or_default();
    let numbers = offset.split(['(', ' ', ')']).filter_map(|word| word.parse::<f64>().ok());
    at.iter_mut().zip(numbers).for_each(|(at, by)| *at += by);
    if matches!(node.tag_name().name(), "g" | "svg") {
        let children = node.children().filter(|child| !child.has_attribute("attributeName"));
        for child in children.filter(|child| child.is_element()) {
            if value(child, "display", ms).as_deref() != Some("none") {
                collect(child, ms, at, seen);
            }
        }
        return;
    }
    let names = node.attributes().map(|it| it.name()).filter(|name| *name != "transform");
    let mut attributes: BTreeMap<_, _> =
        names.map(|name| (name.to_string(), value(node, name, ms).unwrap())).collect();
    if let Some(href) = attributes.remove("href") {
        let mut all = node.document().descendants();
        let path = all.find(|path| path.attribute("id") == Some(&href[1..])).unwrap();
        attributes.insert("d".into(), path.attribute("d").unwrap().into());
    }
    seen.push(Seen { attributes, text: node.text().unwrap_or_default().into(), at });
}

/// What one of the groups `in-motion` and `at-rest` shows.
pub fn seen(file: &Document, group: &str, ms: Option<u64>) -> Vec<Seen> {
    let group = file.descendants().find(|node| node.attribute("class") == Some(group)).unwrap();
    let mut seen = Vec::new();
    collect(group, ms, [0.0; 2], &mut seen);
    seen
}

/// The file shows a frame at a time, with each element at most half a unit from its place.
pub fn assert_shows(file: &Document, ms: u64, frame: &Sheet, name: &str) {
    let wanted: Vec<_> = frame.parts.iter().flat_map(|part| Elements::default().of(part)).collect();
    let seen = seen(file, "in-motion", Some(ms));
    assert_eq!(seen.len(), wanted.len(), "{name} at {ms} ms");
    for (seen, wanted) in seen.iter().zip(wanted) {
        let mut attributes: BTreeMap<_, _> =
            xml::attributes(&wanted.fixed).map(|(name, it)| (name.into(), it.into())).collect();
        attributes.extend(wanted.animated.iter().map(|(name, it)| (name.to_string(), it.clone())));
        assert_eq!(seen.attributes, attributes, "{name} at {ms} ms");
        let text = format!("<text>{}</text>", wanted.content);
        let text = Document::parse(&text).unwrap();
        assert_eq!(seen.text, text.root_element().text().unwrap_or_default(), "{name}");
        let error = |axis: usize| (seen.at[axis] - f64::from(wanted.at[axis]) / 10.0).abs();
        assert!(error(0).max(error(1)) < 0.51, "{name} at {ms} ms: {seen:?}, not {wanted:?}");
    }
}

fn sheet_of(shapes: impl IntoIterator<Item = Shape>) -> Sheet {
    let mut scene = Scene { width: 100.0, height: 80.0, ..Scene::default() };
    shapes.into_iter().for_each(|shape| scene.live.add(shape));
    Sheet { width: 100, height: 90, scale: 1.0, parts: vec![Placed { x: 0.0, y: 10.0, scene }] }
}

fn words(text: &str, x: f32) -> Shape {
    let (face, anchor, fill) = (Face::Sans, Anchor::Start, Token::Ink.into());
    Shape::Text { x, y: 20.0, size: 14.0, weight: 400, face, anchor, fill, text: text.into() }
}

fn icon(x: f32, size: f32) -> Shape {
    let corners = (1..9).map(|n| Seg::Line(x + size * n as f32, 0.25 * (n * n) as f32));
    let segs = std::iter::once(Seg::Move(x, 0.0)).chain(corners).collect();
    Shape::Path { segs, fill: Some(Token::Blue.into()), stroke: None }
}

fn recorded(frames: &[Sheet], plays: Plays) -> String {
    let mut recording = Recording::default();
    frames.iter().for_each(|frame| recording.add(frame, 50 * MS));
    recording.svg("<b>\u{1}", plays, "")
}

#[test]
fn a_shape_that_moves_is_defined_once_and_has_one_animation() {
    let frames: Vec<_> = (0..40).map(|n| sheet_of([icon(1.37 * n as f32, 1.25)])).collect();
    let svg = recorded(&frames, Plays::InALoop);
    assert_eq!((svg.matches("<path").count(), svg.matches("<animate").count()), (1, 1), "{svg}");
    assert!(svg.contains("[fill=\"#0072b2\"]{fill:#5ab4ee}") && svg.contains("t.end"), "{svg}");
    assert!(!recorded(&frames, Plays::Once).contains("t.begin"));
}

#[test]
fn a_users_words_stay_text() {
    let text = "</text><script>a;b</script> \"&amp; x=\"1\"";
    let svg = recorded(&[sheet_of([words(text, 1.0)]), sheet_of([words(text, 9.0)])], Plays::Once);
    let file = Document::parse(&svg).unwrap();
    assert_eq!(seen(&file, "at-rest", None)[0].text, text);
    assert!(!svg.contains("<script") && svg.contains("<title>&lt;b&gt;</title>"), "{svg}");
}

fn any_shape() -> impl Strategy<Value = Shape> {
    (0..3, 0..4u8, 1..3u8).prop_map(|(kind, place, size)| {
        let (x, size) = (f32::from(place) * 7.3, f32::from(size));
        match kind {
            0 => icon(x, size),
            1 => words(&size.to_string(), x),
            _ => Shape::Circle { x, y: x, r: size, fill: Some(Token::Red.into()), stroke: None },
        }
    })
}

proptest! {
    #[test]
    fn every_frame_is_shown_in_its_time_and_the_last_one_without_animation(
        frames in prop::collection::vec((prop::collection::vec(any_shape(), 0..7), 1..4u64), 1..9),
    ) {
        let frames: Vec<_> =
            frames.into_iter().map(|(shapes, hold)| (sheet_of(shapes), 50 * hold)).collect();
        let mut recording = Recording::default();
        frames.iter().for_each(|(sheet, hold_ms)| recording.add(sheet, hold_ms * MS));
        let svg = recording.svg("", Plays::InALoop, "a");
        let file = Document::parse(&svg).unwrap();

        let mut ms = 0;
        for (sheet, hold_ms) in &frames {
            assert_shows(&file, ms, sheet, &svg);
            ms += hold_ms;
            assert_shows(&file, ms - 1, sheet, &svg);
        }
        let last = seen(&file, "in-motion", Some(ms - 1));
        prop_assert_eq!(&seen(&file, "in-motion", None), &last);
        prop_assert_eq!(&seen(&file, "at-rest", None), &last);
    }
}
