//! Tests that labels in the capacity pictures never overlap or extend outside the picture.

use capacity::presets::Preset;
use draw::legible::{first_crossed_text, first_overlap};
use draw::scene::{Scene, Shape, Token};
use explainer::settings::Choice;
use explainer::{Player, View};
use proptest::prelude::*;
use testkit::tier;

pub fn open(query: &str) -> Box<dyn Player> {
    (capacity::ENTRY.open)(&link::parse(&format!("#/capacity?{query}")).0).0
}

/// The first shape that leaves the picture, or the first text that is too small.
pub fn first_misfit(scene: &Scene, (width, height): (f32, f32)) -> Option<String> {
    scene.shapes().find_map(|shape| {
        let (x0, y0, x1, y1) = shape.bounds();
        let out = x0 < -1.0 || y0 < -1.0 || x1 > width + 1.0 || y1 > height + 1.0;
        let small = matches!(shape, Shape::Text { size, .. } if *size < 13.0);
        (out || small).then(|| format!("{shape:?}"))
    })
}

/// Checks both pictures of a sheet: once for each element that can be highlighted, and once without
/// a highlight.
fn check(
    player: &mut Box<dyn Player>,
    width: f32,
    height: f32,
    text_px: f32,
) -> Result<(), String> {
    for focus in player.followable().into_iter().map(Some).chain([None]) {
        let view = View { focus, text: text_px, ..View::sized(width, height) };
        let in_context = |what: &str, why: String| {
            format!("{what}, {width}×{height}, {text_px} px, {focus:?}: {why}")
        };
        let scenes = [("scene", Some(player.scene(&view))), ("diagram", player.diagram(&view))];
        for (what, scene) in scenes.into_iter().filter_map(|(what, scene)| Some((what, scene?))) {
            if let Some(why) =
                first_overlap(&scene).or_else(|| first_misfit(&scene, (width, height)))
            {
                return Err(in_context(what, why));
            }
        }
    }
    Ok(())
}

#[test]
fn pictures_of_every_preset_can_be_read() {
    for preset in tier::sample(Preset::all()) {
        let mut player = open(&format!("preset={}", preset.word()));
        while player.refine() {}
        for width in [320.0, 360.0, 521.0, 700.0, 1_000.0] {
            for text in [13.0, 19.0] {
                check(&mut player, width, 560.0, text)
                    .unwrap_or_else(|why| panic!("{}: {why}", preset.word()));
            }
        }
    }
}

#[test]
fn a_hit_ratio_above_100_percent_is_named_and_its_results_are_not_drawn() {
    for more in ["", "&order=3-zones"] {
        let mut player = open(&format!("preset=photo-sharing&show=quantities&prices=aws{more}"));
        player.set_text(
            &player.annotated_text().text.replace("CDN_hit_ratio = 90%", "CDN_hit_ratio = 150%"),
        );
        let scene = player.scene(&View::sized(850.0, 470.0));
        let has = |words| {
            scene
                .shapes()
                .any(|shape| matches!(shape, Shape::Text { text, .. } if text.contains(words)))
        };
        assert!(has("above 100%") && !has("139") && !has("$"), "{more}");
        let page = player.annotated_text();
        let line = page.text.lines().position(|line| line.contains("150%")).unwrap();
        assert!(page.notes[line].doubt.as_ref().unwrap().contains("above 100%"));
    }
}

#[test]
fn a_bill_names_its_items_at_the_width_of_a_blog() {
    let scene = open("preset=photo-sharing&show=quantities").scene(&View::sized(600.0, 380.0));
    for item in ["servers $", "traffic $", "disks $", "cache $"] {
        assert!(
            scene
                .shapes()
                .any(|shape| matches!(shape, Shape::Text { text, .. } if text.starts_with(item))),
            "{item}"
        );
    }
}

#[test]
fn orders_of_every_preset_can_be_read() {
    for (preset, order) in
        Preset::all().zip(["3-zones-1-spare", "1-spare", "2-zones"].iter().cycle())
    {
        let mut player = open(&format!("preset={}&order={order}", preset.word()));
        for (width, height, text) in
            [(320.0, 300.0, 14.0), (358.0, 480.0, 19.0), (838.0, 384.0, 14.0)]
        {
            let scene = player.scene(&View { text, ..View::sized(width, height) });
            let left_out = scene
                .left_out()
                .find(|label| !label.is_optional)
                .map(|label| label.words.to_string());
            let fault =
                first_overlap(&scene).or(first_misfit(&scene, (width, height))).or(left_out);
            assert_eq!(fault, None, "{}, {width}×{height}", preset.word());
        }
    }
}

#[test]
fn no_meter_of_an_order_touches_a_text() {
    let storage = "0s:set(storage_servers,ceil(stored / (200 TB/server)))";
    for actions in
        [storage.into(), format!("{storage};0s:set(copies,1)"), "0s:set(copies,3)".into()]
    {
        let mut player = open(&format!("preset=photo-sharing&order=3-zones&do={actions}"));
        for height in (300..700).step_by(20) {
            let scene = player.scene(&View::sized(358.0, height as f32));
            let is_meter = |shape: &&Shape| match shape {
                Shape::Rect { fill, .. } => *fill == Some(Token::Line.into()),
                _ => false,
            };
            assert!(scene.shapes().any(|shape| is_meter(&shape)) || height < 480);
            for text in scene.shapes().filter(|shape| matches!(shape, Shape::Text { .. })) {
                let (left, top, right, bottom) = text.bounds();
                let touches = |(x0, y0, x1, y1): (f32, f32, f32, f32)| {
                    x0 < right && left < x1 && y0 < bottom && top < y1
                };
                assert!(
                    !scene.shapes().filter(is_meter).map(Shape::bounds).any(touches),
                    "{height}: {text:?}"
                );
            }
        }
    }
}

/// Checks the pictures of all lesson steps, in the sizes that the page has for them and in some
/// others.
#[test]
fn pictures_of_every_lesson_step_can_be_read() {
    let steps = teaching::lessons_of(&capacity::ENTRY).iter().flat_map(|lesson| lesson.steps);
    for step in tier::sample(steps) {
        let mut player = open(step.state);
        for moment in [player.now(), step.end().max(player.now())] {
            player.seek(moment);
            while player.refine() {}
            for (width, height) in
                [(320.0, 640.0), (390.0, 282.0), (500.0, 384.0), (802.0, 586.0), (1_240.0, 800.0)]
            {
                for text in [14.0, 20.0] {
                    check(&mut player, width, height, text)
                        .unwrap_or_else(|why| panic!("{}: {why}", step.title));
                }
            }
        }
    }
}

/// Random names of lines. The final `q` keeps them from being units.
fn names() -> impl Strategy<Value = String> {
    prop_oneof!["[a-z]{1,3}q", "[a-z]{4,9}q", "[a-z]{5,9}_[a-z]{5,12}_of_[a-z]{3,9}q"]
}

/// Generates random sheets of availability formulas, each combining new components with earlier
/// lines.
fn composed() -> impl Strategy<Value = String> {
    let leaf = prop_oneof![
        (0..4u8, 1..99u8).prop_map(|(nines, last)| format!(
            "{}.{}{last:02}%",
            99,
            "9".repeat(nines.into())
        )),
        (1..9_000u32, 1..40u32).prop_map(|(up, downtime)| format!("up({up} h; {downtime} h)")),
    ];
    let call = prop::sample::select(vec!["series", "parallel", "of"]);

    // (name, function, parts, how many are needed, perhaps a large number of equal parts)
    let line = (
        names(),
        call,
        prop::collection::vec((any::<prop::sample::Index>(), leaf), 1..6),
        1..5usize,
        prop::option::weighted(0.1, 12..20usize),
    );
    prop::collection::vec(line, 2..9).prop_map(|lines| {
        let mut known: Vec<String> = Vec::new();
        let mut text = String::new();
        for (n, (name, call, mut parts, needed, many)) in lines.into_iter().enumerate() {
            let name = format!("{name}{n}");
            // Some availabilities have up to twenty equal parts.
            let different_parts = parts.len();
            parts.extend(vec![parts[0].clone(); many.map_or(0, |many| many - different_parts)]);
            let needed = many.map_or(needed, |many| many - needed);
            let mut parts: Vec<String> = parts
                .into_iter()
                .map(|(which, leaf)| {
                    let is_new = known.is_empty() || which.index(4) == 0;
                    if is_new { leaf } else { known[which.index(known.len())].clone() }
                })
                .collect();
            // Some parts are left out if the line would become too long.
            if parts.concat().len() > 300 {
                parts.truncate(different_parts.max(needed).min(6));
            }
            let first =
                if call == "of" { format!("{}; ", needed.min(parts.len())) } else { String::new() };
            text += &format!("{name} = {call}({first}{})\n", parts.join("; "));
            known.push(name);
        }
        text
    })
}

/// Makes random sheets of quantities, from very small to very large ones. Some are calculated from
/// the quantities above them.
fn quantities() -> impl Strategy<Value = String> {
    let unit = prop::sample::select(vec![
        "users",
        "MB/s",
        "GB",
        "posts/user/day",
        "$/month",
        "",
        "s",
        "requests/server",
    ]);

    // (digits, power of ten, unit, whether it is a range)
    let given = (1..99_999u32, -6..13i32, unit, any::<bool>());
    let line = (
        names(),
        given,
        prop::option::of((any::<prop::sample::Index>(), any::<prop::sample::Index>())),
    );
    prop::collection::vec(line, 1..16).prop_map(|lines| {
        let mut known: Vec<String> = Vec::new();
        let mut text = String::new();
        for (n, (name, (number, power, unit, has_range), of)) in lines.into_iter().enumerate() {
            let name = format!("{name}{n}");
            let range = if has_range {
                format!("..{}e{power}", number + number / 3 + 1)
            } else {
                String::new()
            };
            let literal = format!("{number}e{power}{range} {unit}");
            let factors = if known.is_empty() { None } else { of };
            text += &match factors {
                None => format!("{name} = {literal}\n"),
                Some((a, b)) => {
                    format!(
                        "{name} = {} × {} × 1..3\n",
                        known[a.index(known.len())],
                        known[b.index(known.len())]
                    )
                }
            };
            known.push(name);
        }
        text
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 32, ..ProptestConfig::default() })]

    #[test]
    fn pictures_of_availabilities_can_be_read(
        sheet in composed(),
        width in 320.0f32..1_300.0,
        text in 13.0f32..26.0,
    ) {
        let mut player = open("");
        player.set_text(&sheet);
        let notes = player.annotated_text().notes;
        prop_assert!(notes.iter().all(|note| note.error.is_none()), "{}", sheet);

        let found = check(&mut player, width, 560.0, text);
        prop_assert!(found.is_ok(), "{}\n{}", sheet, found.unwrap_err());
        for focus in player.followable() {
            let view = View { focus: Some(focus), text, ..View::sized(width, 560.0) };
            let found = player.diagram(&view).and_then(|scene| first_crossed_text(&scene));
            prop_assert_eq!(found, None, "{}\n{}, {}", sheet, width, text);
        }
    }

    #[test]
    fn pictures_of_quantities_can_be_read(
        sheet in quantities(),
        width in 320.0f32..1_300.0,
        height in 300.0f32..900.0,
        text in 13.0f32..20.0,
    ) {
        let mut player = open("");
        player.set_text(&sheet);
        while player.refine() {}
        let found = check(&mut player, width, height, text);
        prop_assert!(found.is_ok(), "{}\n{}", sheet, found.unwrap_err());
    }
}
