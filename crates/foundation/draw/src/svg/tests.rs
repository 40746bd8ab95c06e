//! Tests that the SVG output is compact, and well formed for any input.

use super::*;
use proptest::prelude::*;
use std::rc::Rc;

fn scene_of(shapes: Vec<Shape>) -> Scene {
    let mut scene = Scene { width: 100.0, height: 80.0, ..Scene::default() };
    for shape in shapes {
        scene.live.add(shape);
    }
    scene
}

fn text(text: &str) -> Shape {
    Shape::Text {
        x: 1.0,
        y: 12.0,
        size: 12.0,
        weight: 600,
        face: Face::Mono,
        anchor: Anchor::End,
        fill: Token::Ink.into(),
        text: text.to_string(),
    }
}

#[test]
fn numbers_have_at_most_one_decimal() {
    let mut writer = Writer { text: String::new(), theme: Theme::Light, night_theme: Theme::Light };
    writer.numbers(&[1.0, -0.04, 0.25, 12.34, -3.96, f32::NAN, f32::INFINITY]);
    assert_eq!(writer.text, "1 0 0.3 12.3 -4 0 0");
}

#[test]
fn markup_and_control_characters_in_a_text_are_escaped() {
    let hostile = "</title><script>alert(\"1\")</script>&'\0\u{b}\u{ffff}";

    let file = svg(&scene_of(vec![text(hostile)]), Theme::Dark, hostile);

    let document = roxmltree::Document::parse(&file).expect("well formed");
    let content_of = |tag: &str| {
        let element = document.descendants().find(|node| node.has_tag_name(tag));
        element.and_then(|element| element.text())
    };
    let expected = hostile.replace(['\0', '\u{b}', '\u{ffff}'], "\u{fffd}");
    assert!(!file.contains("<script"));
    assert_eq!(content_of("title"), Some(expected.as_str()));
    assert_eq!(content_of("text"), Some(expected.as_str()));
}

#[test]
fn dots_and_arcs_share_a_path_and_invisible_shapes_are_left_out() {
    let at: Rc<[(f32, f32)]> = Rc::from([(1.0, 2.0), (3.5, 4.0)]);
    let spans: Rc<[(f32, f32)]> = Rc::from([(0.0, 0.25), (0.9, 0.1), (0.0, 1.0)]);
    let fill = Ink::with_alpha(Token::Blue, 128);
    let scene = scene_of(vec![
        Shape::Dots { at, r: 2.0, fill },
        Shape::Arcs { x: 50.0, y: 40.0, inner: 20.0, outer: 30.0, spans, fill },
        Shape::Rect { x: 0.0, y: 0.0, w: 9.0, h: 9.0, r: 0.0, fill: None, stroke: None },
    ]);

    let file = svg(&scene, Theme::Light, "t");

    let dots = "<path d=\"M1 2h0M3.5 4h0\" stroke-linecap=\"round\" stroke=\"#0072b2\" \
                stroke-width=\"4\" opacity=\"50%\"/>";
    let first_quarter = "M50 10A30 30 0 0 1 80 40L70 40A20 20 0 0 0 50 20z";
    assert!(file.contains(dots), "{file}");
    assert!(file.contains(first_quarter), "{file}");
    assert!(file.contains("fill=\"#0072b2\" fill-opacity=\"50%\"/>"), "{file}");
    assert_eq!(file.matches("<rect").count(), 1, "only the background: {file}");
}

#[test]
fn clouds_are_paths_of_squares() {
    // A blue point, a faint red one, and two blue ones that are not in the picture.
    let mut scene = scene_of(vec![]);
    scene.live.cloud = Some(Cloud {
        xy: Rc::new(vec![10.0, 10.0, 20.0, 20.0, 999.0, 5.0, f32::NAN, 1.0]),
        ink: Rc::new(vec![0, 1, 0, 0]),
        inks: vec![Token::Blue.into(), Ink::with_alpha(Token::Red, 90)],
        size: 2.0,
    });
    let out = svg(&scene, Theme::Light, "");
    let red = out.find("M19 19h2v2h-2z").expect("red");
    let blue = out.find("M9 9h2v2h-2z\"").expect("blue, and nothing from outside");
    assert!(red < blue, "the stronger ink is on top");
}

fn any_number() -> impl Strategy<Value = f32> {
    prop_oneof![-1e4f32..1e4, Just(f32::NAN), Just(f32::INFINITY), Just(f32::MAX), Just(-0.0)]
}

fn any_shape() -> impl Strategy<Value = Shape> {
    use proptest::array::{uniform3, uniform4};
    use proptest::option;

    let any_pair = || (any_number(), any_number());
    let any_stroke = || {
        let ink = Ink::with_alpha(Token::Gold, 17);
        (any_number(), option::of(any_pair())).prop_map(move |(width, dash)| Stroke {
            ink,
            width,
            dash,
        })
    };

    let any_text = ".*".prop_map(|content: String| text(&content));
    let any_line = (uniform4(any_number()), any_stroke())
        .prop_map(|([x1, y1, x2, y2], stroke)| Shape::Line { x1, y1, x2, y2, stroke });
    let any_circle = (uniform3(any_number()), option::of(any_stroke()))
        .prop_map(|([x, y, r], stroke)| Shape::Circle { x, y, r, fill: None, stroke });
    let any_arcs = proptest::collection::vec(any_pair(), 0..5).prop_map(|spans| {
        let fill = Token::Sky.into();
        Shape::Arcs { x: 1.0, y: 2.0, inner: 3.0, outer: 4.0, spans: spans.into(), fill }
    });
    let any_path = (uniform3(any_number()), any_stroke()).prop_map(|([a, b, c], stroke)| {
        let segs = Rc::from([Seg::Move(a, b), Seg::Cubic(a, b, c, a, b, c), Seg::Close]);
        Shape::Path { segs, fill: None, stroke: Some(stroke) }
    });
    prop_oneof![any_text, any_line, any_circle, any_arcs, any_path]
}

proptest! {
    #[test]
    fn any_scene_gives_well_formed_and_repeatable_output(
        shapes in proptest::collection::vec(any_shape(), 0..8),
        title in ".*",
        width in any_number(),
    ) {
        let scene = Scene { width, ..scene_of(shapes) };
        let file = svg(&scene, Theme::Dark, &title);
        prop_assert!(roxmltree::Document::parse(&file).is_ok(), "{}", file);
        prop_assert_eq!(file, svg(&scene, Theme::Dark, &title));
    }
}
