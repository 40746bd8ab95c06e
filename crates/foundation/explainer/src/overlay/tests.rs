//! Tests the names and the note that the author of a figure can give to its picture.

use super::*;
use crate::View;
use draw::note::NoteMark;
use draw::scene::{Anchor, Face, Scene, Shape, Token};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::collections::BTreeSet;

/// The overlay of a link with one parameter, in a topic whose only group of objects is `servers`.
fn read(key: &str, value: &str) -> Result<Overlay, String> {
    let mut overlay = Overlay::default();
    overlay.read(key, value, &["servers"])?;
    Ok(overlay)
}

/// The names of the first `count` servers.
fn server_names(overlay: &Overlay, count: usize) -> Vec<String> {
    (0..count).filter_map(|index| overlay.names.get("servers", index)).collect()
}

#[test]
fn servers_beyond_the_typed_names_continue_their_pattern() {
    for (typed, expected) in [
        ("tracker-1..3", "tracker-1 tracker-2 tracker-3 tracker-4"),
        ("fra-08..10", "fra-08 fra-09 fra-10 fra-11"),
        ("web1 .. web2.dc3", "web1.dc3 web2.dc3 web3.dc3 web4.dc3"),
        ("eu-1x..y", "eu-1x eu-1y eu-1z eu-127"),
        ("db-2, db-0,", "db-2 db-0 db-3 db-4"),
        ("fra-1..2, ams-1", "fra-1 fra-2 ams-1 ams-2"),
        ("10.0.0.7:80", "10.0.0.7:80 10.0.0.8:80 10.0.0.9:80 10.0.0.10:80"),
        ("paris, zürich", "paris zürich zürich-2 zürich-3"),
        ("节点1、节点2", "节点1 节点2 节点3 节点4"),
        (" ", ""),
    ] {
        let overlay = read("names.servers", typed).unwrap();
        assert_eq!(server_names(&overlay, 4).join(" "), expected);
    }
}

#[test]
fn a_backslash_keeps_a_comma_inside_a_name() {
    let overlay = read("names.servers", r"Dublin\, IE, Paris").unwrap();
    assert_eq!(server_names(&overlay, 2), ["Dublin, IE", "Paris"]);
}

#[test]
fn the_author_is_told_if_a_comma_makes_an_unused_name() {
    let group =
        NameGroup { key: "cache", label: "", defaults: vec!["Cache".into()], colours: Vec::new() };
    assert!(group.remark("Redis, shared").unwrap().contains("“shared” is not used"));
    assert_eq!(group.remark(r"Redis\, shared"), None);
}

#[test]
fn a_name_that_fits_is_not_cut_for_a_longer_one() {
    let names = ["Virginia", "Virginia-2", "Virginia-3", "Dublin"].map(String::from);
    let short = ShortNames::of(names.into());
    let most_letters = 9;
    assert_eq!(short.within(0, most_letters), "Virginia");
    assert_eq!(short.within(1, most_letters), "Vir-2");
}

#[test]
fn each_limit_has_its_message() {
    for (key, value, message) in [
        ("names.servers", "a-3..1", "not a rising range"),
        ("names.servers", "alpha..gamma", "not a rising range"),
        ("names.servers", "a-1..2-1..2", "not a rising range"),
        ("names.servers", "a-1..4000000000", "at most 100 names"),
        ("names.servers", "a-1..3, a-2", "“a-2” is there twice"),
        ("names.servers", "[x](https://example.org)", "cannot be a name"),
        ("names.servers", &"x".repeat(41), "at most 40 characters"),
        ("names.racks", "a", "only for: servers"),
        (THINGS_KEY, "parcels", "plain or shop"),
        (NOTE_KEY, &"环".repeat(81), "162 characters (wide ones count twice)"),
        (NOTE_KEY, "a\nb\nc\nd", "at most 3 lines"),
    ] {
        let error = read(key, value).unwrap_err();
        assert!(error.contains(message), "{value}: {error}");
    }
}

#[test]
fn short_forms_drop_what_all_names_share() {
    // The names of a group, and the ever shorter forms of the first one.
    for (names, expected) in [
        ("sessions-fra-01 sessions-fra-02 sessions-ams-01", "fra-01 f01 #1"),
        ("sessions-fra-01 sessions-fra-02", "fra-01 01"),
        ("web11.example.org web12.example.org", "web11 11"),
        ("checkout-service inventory-worker", "checkout che-ser cs"),
        ("redis-euw1-01 redis-euw1-02", "euw1-01 01"),
        ("frankfurt amsterdam", "fra f"),
        ("缓存节点甲 缓存节点乙", "点甲 甲"),
    ] {
        let short = ShortNames::of(names.split(' ').map(String::from).collect());
        let shorter_forms: Vec<&str> = short.forms(0).skip(1).collect();
        assert_eq!(shorter_forms.join(" "), expected);
    }
}

#[test]
fn markup_in_a_note_is_literal_text_in_an_svg() {
    let text = "<b>a</b> & [x](y) *z*";
    let note = read(NOTE_KEY, text).unwrap().note;
    let scene = note.add_to(Scene::default(), &View::sized(600.0, 300.0));
    assert_eq!(note_of(&scene).unwrap(), text);

    let svg = draw::svg::svg(&scene, draw::theme::Theme::Light, "");
    assert!(svg.contains("&lt;b&gt;a&lt;/b&gt; &amp; [x](y) *z*"));
}

/// A pattern for a few short names, with commas or the dots of a range between them.
const TYPED_NAMES: &str = "([abZ019é环:. -]{1,6}(,|,|,|\\.\\.)){1,4}[b9]";
/// A pattern for notes up to the longest: one wide word, Chinese, or words with spaces.
const TYPED_NOTE: &str = "W{1,160}|[环。「]{1,80}|a[a-z Ж]{0,159}";

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(7), ..Default::default() })]

    #[test]
    fn names_are_distinct_at_every_length(typed in TYPED_NAMES) {
        let Ok(overlay) = read("names.servers", &typed) else { return Ok(()) };
        for level in ShortNames::of(server_names(&overlay, 30)).levels() {
            let distinct: BTreeSet<&String> = level.iter().collect();
            prop_assert_eq!(distinct.len(), 30, "{:?}", level);
        }
    }

    #[test]
    fn any_note_is_drawn_whole(text in TYPED_NOTE, width in 280u16..900) {
        let note = read(NOTE_KEY, &text).unwrap().note;
        let view = View::sized(width.into(), 400.0);
        let height = note.view_above(&view).height;
        let empty_picture = Scene { width: view.width, height, ..Scene::default() };

        let scene = note.add_to(empty_picture, &view);

        prop_assert_eq!(scene.height, view.height);
        prop_assert_eq!(draw::legible::first_overlap(&scene), None);
        // Wrapping moves spaces.
        prop_assert_eq!(note_of(&scene).unwrap().replace(' ', ""), text.replace(' ', ""));
    }
}

#[test]
fn a_note_is_recognised_by_its_mark_and_not_by_its_font() {
    let fill = Token::Ink.into();
    let text = |face, text| Shape::Text {
        x: 0.0,
        y: 0.0,
        size: 14.0,
        weight: 400,
        face,
        anchor: Anchor::Start,
        fill,
        text,
    };
    let mut scene = Scene::default();
    scene.live.add(NoteMark { at: (0.0, 0.0) }.shape());
    scene.live.add(text(Face::Mono, "A note".into()));
    scene.live.add(text(Face::Serif, "A label".into()));

    assert_eq!(note_of(&scene).unwrap(), "A note");
    // The mark counts neither as a shape nor as a label that was left out.
    assert_eq!(scene.shapes().count(), 2);
    assert_eq!(scene.left_out().count(), 0);
}
