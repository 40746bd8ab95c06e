//! Tests of whole charts: what they show, how they are described, and that they stay legible for
//! any data and size.

use super::*;
use crate::bounds::Bounds;
use crate::scene::{Seg, Shape};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;

fn server(id: u32) -> Option<Subject> {
    Some(Subject { kind: "server", id })
}

fn chart(title: &str, plot: Plot) -> Chart {
    Chart { key: "test", title: title.into(), note: String::new(), plot }
}

/// A chart with one bar for each server, numbered from 1.
fn bars(values: &[f64]) -> Chart {
    let bars = values.iter().enumerate().map(|(index, value)| Bar {
        label: (index + 1).to_string(),
        value: *value,
        ink: Token::HUES[index % 7],
        subject: server(index as u32 + 1),
        name: format!("cache-{}", index + 1),
    });
    let plot = Plot::Bars { bars: bars.collect(), mean: Some(167.0), limit: None, unit: "keys" };
    chart("Keys per server", plot)
}

fn six_servers() -> Chart {
    bars(&[161.0, 171.0, 148.0, 223.0, 129.0, 168.0])
}

/// A line chart with a logarithmic x-axis from 1 to 1,000: a dashed line for 1/√x, a measured line
/// that wobbles around it, and one mark.
fn spread_curve() -> Chart {
    let mut theory = Vec::new();
    let mut measured = Vec::new();
    for step in 0..60 {
        let x = libm::pow(10.0, f64::from(step) / 59.0 * 3.0);
        let y = 1.0 / libm::sqrt(x);
        let wobble = 1.0 + 0.06 * libm::sin(f64::from(step) * 1.7);
        theory.push((x, y));
        measured.push((x, y * wobble));
    }

    let x = Axis {
        label: "points per server".into(),
        log: true,
        min: 1.0,
        max: 1000.0,
        ticks: [1, 10, 100, 1000].map(|v| (f64::from(v), figure(f64::from(v)))).to_vec(),
    };
    let y = Axis {
        label: String::new(),
        log: false,
        min: 0.0,
        max: 1.05,
        ticks: [0, 25, 50, 75, 100].map(|v| (f64::from(v) / 100.0, format!("{v}%"))).to_vec(),
    };
    let series = vec![
        Series::measured("spread", Token::Blue, measured),
        Series::theory("1/√points", theory),
    ];
    let mark = Mark {
        x: 16.0,
        y: 0.25,
        ink: Token::Blue,
        label: "16 points: 25%".into(),
        hollow: false,
        subject: None,
    };
    chart("Spread against points per server", Plot::Lines { x, y, series, marks: vec![mark] })
}

/// [`spread_curve`] with three more lines, and a hollow mark for server 1 at the right edge.
fn several_curves() -> Chart {
    let falling_line = |name: &str, ink, start: f64| {
        let exponents = (0..30).map(|step| f64::from(step) / 29.0 * 3.0);
        let points =
            exponents.map(|exponent| (libm::pow(10.0, exponent), start / (exponent + 1.0)));
        Series::measured(name, ink, points.collect())
    };

    let mut chart = spread_curve();
    let Plot::Lines { series, marks, y, .. } = &mut chart.plot else { panic!("not a line chart") };
    series.push(falling_line("Ring", Token::Orange, 0.9));
    series.push(falling_line("Jump", Token::Green, 0.85));
    series.push(falling_line("Maglev", Token::Pink, 0.3));
    marks.push(Mark {
        x: 1000.0,
        y: 0.9,
        ink: Token::Red,
        label: "broken here".into(),
        hollow: true,
        subject: server(1),
    });
    y.label = "spread".into();
    chart
}

fn texts(scene: &Scene) -> Vec<&str> {
    let texts = scene.shapes().filter_map(|shape| match shape {
        Shape::Text { text, .. } => Some(text.as_str()),
        _ => None,
    });
    texts.collect()
}

/// Whether a shape lies in the scene, apart from `tolerance` pixels.
fn is_inside(shape: &Shape, scene: &Scene, tolerance: f32) -> bool {
    let Bounds { left, top, right, bottom } = Bounds::of(shape);
    left >= -tolerance
        && top >= -tolerance
        && right <= scene.width + tolerance
        && bottom <= scene.height + tolerance
}

/// Checks that all shapes are inside the frame, that no text is too small to read, and that no two
/// texts overlap.
fn check_legible(scene: &Scene) -> Result<(), TestCaseError> {
    let mut earlier_texts = Vec::new();
    for shape in scene.shapes() {
        let size = (scene.width, scene.height);
        prop_assert!(is_inside(shape, scene, 1.0), "{:?} leaves {:?}", shape, size);

        let Shape::Text { size: font_size, .. } = shape else { continue };
        prop_assert!(*font_size >= 13.0);
        for &earlier in &earlier_texts {
            let overlaps = Bounds::of(earlier).overlaps(Bounds::of(shape), -0.5);
            prop_assert!(!overlaps, "{:?} on {:?}", earlier, shape);
        }
        earlier_texts.push(shape);
    }
    Ok(())
}

#[test]
fn a_few_bars_have_value_labels_tooltips_and_a_dotted_mean() {
    let scene = draw(&six_servers(), 380.0, 170.0, None);

    // The first six texts are the names of the bars.
    assert_eq!(texts(&scene)[6..], ["161", "171", "148", "223", "129", "168"]);
    assert!(scene.hits().any(|(_, hit)| hit.label == "cache-4: 223 keys"));
    let is_dotted = |shape: &&Shape| match shape {
        Shape::Line { stroke, .. } => stroke.dash == Some((2.0, 3.0)),
        _ => false,
    };
    assert_eq!(scene.shapes().filter(is_dotted).count(), 1);
}

#[test]
fn other_bars_fade_only_if_the_focused_subject_has_a_bar() {
    let bar_alphas = |focus| -> Vec<u8> {
        let scene = draw(&six_servers(), 380.0, 170.0, focus);
        let alphas = scene.shapes().filter_map(|shape| match shape {
            Shape::Path { fill: Some(fill), .. } => Some(fill.alpha),
            _ => None,
        });
        alphas.collect()
    };
    assert_eq!(bar_alphas(server(4)), [90, 90, 90, 255, 90, 90]);
    assert_eq!(bar_alphas(server(99)), [255; 6]);
    assert_eq!(bar_alphas(None), [255; 6]);
}

#[test]
fn a_thousand_bars_get_an_axis_and_no_values() {
    let values: Vec<f64> = (0..1000).map(|nth| f64::from(nth % 37)).collect();
    for width in [320.0, 900.0] {
        let scene = draw(&bars(&values), width, 170.0, server(500));
        assert!(scene.shapes().count() < 2100);
        assert!(texts(&scene).contains(&"500"), "the focused one keeps its name");
        assert!(texts(&scene).contains(&"keys"));
    }
}

/// `plotters` places the lines and our own code places the marks, and the two must agree.
#[test]
fn a_line_that_ends_at_a_mark_ends_at_its_dot() {
    let Plot::Lines { x, y, marks, .. } = spread_curve().plot else { panic!("not a line chart") };
    let series = vec![Series::measured("", Token::Red, vec![(1.0, 0.0), (marks[0].x, marks[0].y)])];

    let scene = draw(&chart("", Plot::Lines { x, y, series, marks }), 380.0, 170.0, None);

    let last_seg = scene.shapes().find_map(|shape| match shape {
        Shape::Path { segs, .. } => segs.last().copied(),
        _ => None,
    });
    let dot = scene.shapes().find(|shape| matches!(shape, Shape::Circle { .. }));
    let (Some(Seg::Line(end_x, end_y)), Some(Shape::Circle { x, y, .. })) = (last_seg, dot) else {
        panic!("{last_seg:?} {dot:?}")
    };
    assert!((end_x - x).abs() < 0.2 && (end_y - y).abs() < 0.2, "{end_x} {end_y} {x} {y}");

    let texts = texts(&scene);
    for label in ["0%", "100%", "1", "1,000", "16 points: 25%", "points per server"] {
        assert!(texts.contains(&label), "{label} in {texts:?}");
    }
}

#[test]
fn descriptions_say_what_a_chart_shows() {
    assert_eq!(
        describe(&six_servers()),
        "Keys per server: 6 bars, from 129 keys (cache-5) to 223 keys (cache-4); the mean is 167 \
         keys."
    );
    assert_eq!(
        describe(&spread_curve()),
        "Spread against points per server: spread falls from 100% to 3.12% while points per \
         server goes from 1 to 1,000; a dashed line shows 1/√points. Marked: 16 points: 25%."
    );
    assert_eq!(describe(&bars(&[])), "Keys per server: nothing measured yet.");
}

#[test]
fn every_kind_of_chart_is_legible_at_every_width() {
    let mut with_limit = six_servers();
    if let Plot::Bars { limit, .. } = &mut with_limit.plot {
        *limit = Some((200.0, "the most one can hold: 200".into()));
    }
    let forty: Vec<f64> =
        (0..40).map(|nth| 12_000.0 + 9000.0 * libm::sin(f64::from(nth))).collect();
    let thousand: Vec<f64> =
        (0..1000).map(|nth| 500.0 + 300.0 * libm::sin(f64::from(nth) * 0.9)).collect();
    let charts = [
        ("six bars", six_servers(), None),
        ("a focused bar", six_servers(), server(4)),
        ("a limit", with_limit, None),
        ("forty bars", bars(&forty), None),
        ("a thousand bars", bars(&thousand), server(500)),
        ("negative bars", bars(&[-20.0, 30.0, 160.0, 0.0, 175.0, -90.0]), None),
        ("one curve", spread_curve(), None),
        ("several curves", several_curves(), server(1)),
    ];

    for (name, chart, focus) in &charts {
        for width in [260.0, 360.0, 780.0] {
            let scene = draw(chart, width, 150.0, *focus);
            assert!(!texts(&scene).is_empty(), "{name} has no labels at {width} px");
            check_legible(&scene).unwrap_or_else(|why| panic!("{name} at {width} px: {why}"));
        }
    }
}

/// Mostly ordinary numbers, but also zeros and extremes.
fn any_value() -> impl Strategy<Value = f64> {
    let extremes = vec![
        f64::NAN,
        f64::INFINITY,
        f64::NEG_INFINITY,
        f64::MAX,
        f64::MIN,
        1e-300,
        -0.0,
        1e15,
        3e-9,
    ];
    prop_oneof![
        6 => -1000.0..1e6f64,
        1 => Just(0.0),
        1 => proptest::sample::select(extremes),
    ]
}

fn any_label() -> impl Strategy<Value = String> {
    prop_oneof![Just(String::new()), "[a-z]{1,8}-[0-9]{1,3}", ".{0,60}", "[W]{0,90}"]
}

prop_compose! {
    fn any_axis()(
        label in any_label(),
        log: bool,
        min in any_value(),
        max in any_value(),
        ticks in vec((any_value(), any_label()), 0..12),
    ) -> Axis {
        Axis { label, log, min, max, ticks }
    }
}

fn any_bar() -> impl Strategy<Value = Bar> {
    (any_label(), any_value()).prop_map(|(label, value)| {
        let subject = server(value.abs() as u32 % 5);
        Bar { name: label.clone(), label, value, ink: Token::Sky, subject }
    })
}

fn any_bar_plot() -> impl Strategy<Value = Plot> {
    let bar_count = prop_oneof![0..12usize, 12..80usize, 900..1100usize];
    bar_count.prop_flat_map(|count| {
        let mean = option::of(any_value());
        let limit = option::of((any_value(), any_label()));
        let unit = prop_oneof![Just("keys"), Just("%"), Just("")];
        (vec(any_bar(), count), mean, limit, unit)
            .prop_map(|(bars, mean, limit, unit)| Plot::Bars { bars, mean, limit, unit })
    })
}

fn any_line_plot() -> impl Strategy<Value = Plot> {
    let points = vec((any_value(), any_value()), 0..40);
    let series = (any_label(), any::<bool>(), points).prop_map(|(name, dashed, points)| Series {
        name,
        ink: Token::Green,
        dashed,
        points,
    });
    let mark =
        (any_value(), any_value(), any_label(), any::<bool>()).prop_map(|(x, y, label, hollow)| {
            let subject = if hollow { server(1) } else { server(0) };
            Mark { x, y, ink: Token::Red, label, hollow, subject }
        });
    (any_axis(), any_axis(), vec(series, 0..6), vec(mark, 0..6))
        .prop_map(|(x, y, series, marks)| Plot::Lines { x, y, series, marks })
}

fn any_plot() -> impl Strategy<Value = Plot> {
    prop_oneof![any_bar_plot(), any_line_plot()]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, ..ProptestConfig::default() })]
    #[test]
    fn any_data_give_a_legible_chart_and_a_description(
        plot in any_plot(),
        width in 260.0f32..900.0,
        height in 100.0f32..420.0,
        focus in 0..6u32,
    ) {
        let chart = chart("", plot);
        check_legible(&draw(&chart, width, height, server(focus)))?;
        prop_assert!(!describe(&chart).is_empty());
    }

    #[test]
    fn no_size_causes_a_panic(plot in any_plot(), width: f32, height: f32) {
        let chart = chart("", plot);
        draw(&chart, width, height, None);
        draw(&chart, width.abs() % 300.0, height.abs() % 300.0, None);
    }

    #[test]
    fn ordinary_charts_fit_every_width(width in 260.0f32..900.0, servers in 1usize..60) {
        let mean = 100_000.0 / servers as f64;
        let values: Vec<f64> =
            (0..servers).map(|nth| mean * (1.0 + 0.3 * libm::sin(nth as f64))).collect();
        check_legible(&draw(&bars(&values), width, 170.0, server(2)))?;
        check_legible(&draw(&spread_curve(), width, 170.0, None))?;
        check_legible(&draw(&six_servers(), width, 170.0, None))?;
    }
}

#[test]
fn a_grid_stays_inside_its_chart_and_describes_its_cells() {
    let cell = |index: usize| Cell {
        lines: vec![format!("{index}.5 ms"), "12.3% stale".into(), "100% answered".into()],
        heat: index as f64 / 8.0,
        here: index == 4,
        name: format!("cell {index}"),
    };
    for (side, width) in [(1, 320.0), (3, 300.0), (7, 320.0), (7, 900.0)] {
        let heads = Heads {
            across: (1..=side).map(|w| format!("W = {w}")).collect(),
            down: (1..=side).map(|r| format!("R = {r}")).collect(),
        };
        let cells = (0..side * side).map(cell).collect();
        let chart = chart("Every R and W", Plot::Grid { heads, cells });

        let scene = draw(&chart, width, height(&chart), None);

        for item in &scene.base.items {
            assert!(is_inside(&item.shape, &scene, 0.5), "{:?}", item.shape);
        }
        assert!(describe(&chart).contains("cell 0"));
    }
}
