//! Checks that labels never overlap or extend outside the picture, for arbitrary requests.

use draw::legible::first_overlap;
use explainer::player::*;
use explainer::settings::Choice;
use explainer::{Session, SettingsSchema, View};
use latency::Settings;
use latency::World;
use latency::presets::Preset;
use link::Link;
use proptest::prelude::*;

fn open(text: &str) -> Session<World> {
    let (mut session, _) =
        Session::<World>::open(&Link { slug: "latency".into(), ..Link::default() });
    session.set_text(text);
    session
}

/// Checks that no texts overlap in the main picture and in the diagram, with and without something
/// highlighted.
fn check(
    session: &mut Session<World>,
    (width, height): (f32, f32),
    text_px: f32,
) -> Result<(), String> {
    for focus in session.followable().into_iter().step_by(4).map(Some).chain([None]) {
        let view = View { focus, text: text_px, ..View::sized(width, height) };
        let in_context = |what: &str, why: String| {
            format!("{what}, {width}×{height}, {text_px} px, {focus:?}: {why}")
        };
        if let Some(why) = first_overlap(&session.scene(&view)) {
            return Err(in_context("scene", why));
        }
        if let Some(why) = session.diagram(&view).and_then(|scene| first_overlap(&scene)) {
            return Err(in_context("diagram", why));
        }
    }
    Ok(())
}

#[test]
fn pictures_of_every_example_can_be_read() {
    for preset in Preset::all() {
        let mut session = open(&Settings { preset, ..Settings::new() }.example());
        for width in [320.0, 360.0, 540.0, 585.0, 815.0, 1_200.0] {
            for (height, text_px) in [(300.0, 13.0), (560.0, 13.0), (900.0, 13.0), (560.0, 19.0)] {
                check(&mut session, (width, height), text_px)
                    .unwrap_or_else(|why| panic!("{preset:?}: {why}"));
            }
        }
    }
}

/// Descriptions of random requests, whose steps have short and long names and times. Some steps are
/// nested.
fn paths() -> impl Strategy<Value = String> {
    let name = prop_oneof![
        "[a-z]{1,4}",
        "[a-z]{3,9} [a-z]{3,9}",
        "[a-z]{5,9} [a-z]{5,12} to the [a-z]{5,9} [a-z]{6,9}"
    ];
    let unit = prop::sample::select(vec!["ns", "µs", "ms", "s"]);
    let time = (1..900u32, unit, 0..3u8).prop_map(|(n, unit, delay)| match delay {
        0 => format!("{n} {unit}"),
        1 => format!("{n}..{} {unit}", n * 7),
        _ => format!("{n} {unit} p99 {} {unit}", n * 9),
    });
    let line = (name, time, 0..4usize, 0..5u8).prop_map(|(name, time, depth, kind)| {
        let text = match kind {
            0 => format!("{name}: all of 30 × {time}"),
            1 => format!("{name} {time}, hit 80%, else:"),
            2 => format!("{name}: first of:"),
            _ => format!("{name} {time}"),
        };
        ["    ".repeat(depth), text].concat()
    });
    let budget = (1..900u32).prop_map(|ms| format!("budget {ms} ms\n"));
    (prop::option::of(budget), prop::collection::vec(line, 1..12))
        .prop_map(|(budget, lines)| [budget.unwrap_or_default(), lines.join("\n")].concat())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 12, ..ProptestConfig::default() })]

    #[test]
    fn pictures_of_any_path_can_be_read(
        path in paths(),
        width in 320.0f32..1_300.0,
        height in 300.0f32..900.0,
        text_px in 13.0f32..20.0,
    ) {
        let found = check(&mut open(&path), (width, height), text_px);
        prop_assert!(found.is_ok(), "{}\n{}", path, found.unwrap_err());
        let mut sheet = super::open("show=sheet");
        sheet.set_text(&path);
        prop_assert_eq!(check(&mut sheet, (width, height), text_px), Ok(()));
    }
}
