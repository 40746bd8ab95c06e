//! Figures with an author's names.

use cache::key_names::KeyNames;
use draw::scene::Shape;
use explainer::{Player, View};
use teaching::snapshots::Screen;

/// At this moment, one entry is passing another on its way to the front.
const FIGURE: &str = "#/cache?v=1&write=around&capacity=5&ttl=200&rate=80&clients=2&span=600&\
                      skew=120&warm=12&bound=200&rev=2&seed=187138&t=0.14982&names.\
                      cache=profile-redis-euw1&names.database=merchants-aurora-primary&names.\
                      clients=checkout-service,merchant-dashboard";
const MIXED_KEYS: &str = "merchant:48213,merchant:90177,fx-rate:EUR-USD";

fn open(keys: &str) -> Box<dyn Player> {
    let (player, bad) = (cache::ENTRY.open)(&link::parse(&format!("{FIGURE}&names.keys={keys}")).0);
    assert!(bad.is_empty(), "{bad:?}");
    player
}

#[test]
fn short_forms_are_literal_and_only_patterns_continue() {
    for (keys, short, fourth) in [
        (MIXED_KEYS, ["48213", "90177", "EUR-USD"], "key:4"),
        ("user:42:profile", ["42", "43", "44"], "user:45:profile"),
        ("user:7,cart:7", ["user", "cart", "key:3"], "key:4"),
        ("prod-fra-01,prod-ams-01..02", ["fra-01", "ams-01", "ams-02"], "prod-ams-03"),
        ("page:a..b", ["a", "b", "c"], "page:d"),
        ("首页", ["首页", "key:2", "key:3"], "key:4"),
        ("key:4,home", ["4", "home", "home-2"], "home-3"),
    ] {
        let names = KeyNames::new(&open(keys).overlay().names).expect("named keys");
        assert_eq!([0, 1, 2].map(|key| names.short_name(key)), short);
        assert_eq!(names.full_name(3), fourth);
    }
}

#[test]
fn a_key_has_the_same_short_form_on_the_shelf_and_in_the_database() {
    let mut player = open(MIXED_KEYS);
    for (width, rate, client) in
        [(690.0, "EUR-USD", "merchant-dashboard"), (356.0, "EUR…", "merchant")]
    {
        let view = View {
            parts: player.first_parts(),
            ..Screen { width, height: 390.0, ..Screen::POST }.view()
        };
        let scene = player.scene(&view);
        let count = |word| {
            scene
                .shapes()
                .filter(|shape| matches!(shape, Shape::Text { text, .. } if text == word))
                .count()
        };
        assert_eq!(["48213", rate, client].map(count), [2, 1, 1], "at {width} px");
        assert_eq!(draw::legible::first_overlap(&scene), None);
    }
}

#[test]
fn a_long_time_to_live_gets_a_warning_only_beside_totals() {
    let mut player = (cache::ENTRY.open)(&link::parse(&FIGURE.replace("ttl=200", "ttl=30000")).0).0;
    for (part, warns) in [("order", false), ("counters", true)] {
        let view =
            View { parts: explainer::Parts::named(player.parts(), &[part]), ..Screen::DESK.view() };
        let is_warning =
            |shape: &Shape| matches!(shape, Shape::Text { text, .. } if text.contains("too short"));
        assert_eq!(player.scene(&view).shapes().any(is_warning), warns, "{part}");
    }
}
