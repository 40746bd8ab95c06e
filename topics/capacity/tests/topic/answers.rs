//! The picture and the key results say what a change did.

use super::pictures::open;
use capacity::presets::Preset;
use draw::scene::Shape;
use explainer::settings::Choice;
use explainer::summary::Better;
use explainer::{Player, View};

const SERVICE: &str = "preset=photo-sharing&show=quantities&t=11";

/// Whether a text in the picture contains these words.
fn says(player: &mut dyn Player, words: &str) -> bool {
    let scene = player.scene(&View::sized(900.0, 440.0));
    scene.shapes().any(|shape| matches!(shape, Shape::Text { text, .. } if text.contains(words)))
}

#[test]
fn a_tenth_is_drawn_as_a_tenth_beside_its_outline() {
    let mut player = open(SERVICE);
    player.act("set(daily_users,3 M users)").unwrap();
    assert!(says(&mut *player, "(dashed)"));
    let scene = player.scene(&View::sized(900.0, 440.0));
    let bounds: Vec<_> = scene.shapes().map(Shape::bounds).collect();
    let is_bar_in_outline = |pair: &[(f32, f32, f32, f32)]| {
        let (bar_left, bar_top, bar_right, _) = pair[0];
        let (outline_left, outline_top, outline_right, _) = pair[1];
        let ratio = (outline_right - outline_left) / (bar_right - bar_left);
        (bar_top - outline_top).abs() < 1.0 && (9.5..10.5).contains(&ratio)
    };
    assert!(bounds.windows(2).any(is_bar_in_outline));
}

#[test]
fn a_slider_leads_to_the_picture_of_its_link() {
    let mut player = open(SERVICE);
    let text = player.text_with_slider_at(0, "3 M users").unwrap();
    player.set_text(&text);
    assert!(!says(&mut *player, "Dashed"));
    assert_eq!(player.describe(), (capacity::ENTRY.open)(&player.link()).0.describe());
}

#[test]
fn only_the_cost_of_a_service_has_a_better_direction() {
    let mut player = open(SERVICE);
    let first = |player: &dyn Player| player.final_results().remove(0);
    assert_eq!(first(&*player).better, Better::Lower);
    player.set_text("size = 2 TB\ncost = size × 3 in GB");
    assert_eq!((first(&*player).better, first(&*player).value), (Better::Neither, Some(6e12)));
}

#[test]
fn an_order_is_compared_with_the_minimum() {
    let servers = |query| {
        open(query)
            .final_results()
            .into_iter()
            .find(|result| result.name == "servers")
            .unwrap()
            .text
    };
    assert_eq!(["preset=peak-load", "preset=peak-load&order=3-zones"].map(servers), ["40", "87"]);
}

#[test]
fn every_preset_has_buttons_that_work() {
    for preset in Preset::all() {
        let (link, _) = link::parse(&format!("#/capacity?preset={}", preset.word()));
        let (mut player, _) = (capacity::ENTRY.open)(&link);
        for round in 0..6 {
            let buttons = player.action_buttons();
            let button = &buttons[round % buttons.len()];
            player
                .act(&button.act)
                .unwrap_or_else(|why| panic!("{}: {}: {why}", preset.word(), button.act));
            let caption = player.events().last().unwrap();
            assert!(!caption.head.contains("no value"), "{caption:?}");
        }
    }
}
