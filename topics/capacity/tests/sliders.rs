//! Sliders and the sheet are two views of the same text.

use explainer::Player;
use testkit::tier;

fn with_sheet(text: &str) -> Box<dyn Player> {
    let (mut player, _) = testkit::steps::open(&capacity::REGISTRATION, "");
    player.set_text(text);
    player
}

#[test]
fn a_typed_value_changes_only_its_number() {
    let sheet = "all = max(size × 20 pictures, 1 GB)\nsize  = 1 MB/picture  # a guess\nhot = 20%\n";
    let player = with_sheet(sheet);
    let labels: Vec<_> = player.sliders().unwrap().into_iter().map(|slider| slider.label).collect();
    assert_eq!(labels, ["size", "hot", "all: count", "all: size"]);

    // (slider, typed value, old text of its number, new text)
    for (nth, typed, old, new) in [
        (0, "3", "1 MB", "3 MB"),
        (0, " 200 kB ", "1 MB", "200 kB"),
        (0, "1..2", "1 MB", "1..2 MB"),
        (0, "500kb", "1 MB", "500kB"),
        (0, "500k", "1 MB", "500kB"),
        (2, "5m", "20 pictures", "5 M pictures"),
        (2, "1B", "20 pictures", "1 billion pictures"),
        (1, "35", "20%", "35%"),
        (2, "12,000", "20 pictures", "12000 pictures"),
    ] {
        assert_eq!(player.text_with_slider_at(nth, typed), Ok(sheet.replace(old, new)), "{typed}");
    }
    for (typed, cause) in [
        ("lots", "such as 1 MB"),
        ("5 s", "seconds"),
        ("1 + 1", "one number"),
        ("-1", "from 0"),
        ("1\ny = 2", "one number"),
    ] {
        let why = player.text_with_slider_at(0, typed).unwrap_err();
        assert!(why.contains(cause), "{typed}: {why}");
    }
}

#[test]
fn a_number_within_a_calculation_says_what_it_is() {
    let (player, _) = testkit::steps::open(&capacity::REGISTRATION, "preset=service");
    let labels: Vec<_> = player.sliders().unwrap().into_iter().map(|slider| slider.label).collect();
    for label in [
        "requests: rate per user",
        "peak: factor",
        "bandwidth: size per request",
        "stored: duration",
    ] {
        assert!(labels.iter().any(|known| known == label), "{label} in {labels:?}");
    }
}

#[test]
fn copies_are_whole_and_a_share_ends_at_all() {
    let player = with_sheet("copies = 3\nhot = 33%\nusers = 30 M users");
    assert_eq!(player.slider_values(0).join(" "), "1 2 3 4 5 6 7 8 9 10");
    assert!(player.text_with_slider_at(0, "2 copies").unwrap().starts_with("copies = 2\n"));
    let shares = player.slider_values(1).join(" ");
    assert!(shares.contains("30% 33% 40%") && shares.ends_with(" 100%"), "{shares}");
    let users = player.slider_values(2).join(";");
    assert!(users.starts_with("300,000 users") && users.ends_with("3 billion users"), "{users}");
}

#[test]
fn every_slider_of_every_preset_shows_the_end_to_which_it_was_moved() {
    let preset = with_sheet("").schema()[0];
    for word in tier::sample((0..=preset.range().1).map(|value| preset.write(value))) {
        let query = format!("preset={word}&order=1-spare");
        let (player, _) = testkit::steps::open(&capacity::REGISTRATION, &query);
        let before = player.sliders().unwrap();
        for nth in 0..before.len() {
            let stops = player.slider_values(nth);
            assert!(stops.len() > 5 && stops.contains(&before[nth].value), "{word}: {stops:?}");
            for end in [&stops[0], &stops[stops.len() - 1]] {
                let mut expected = before.clone();
                expected[nth].value = end.clone();
                let text = player
                    .text_with_slider_at(nth, end)
                    .unwrap_or_else(|why| panic!("{word}, {end}: {why}"));
                let (mut moved, _) = testkit::steps::open(&capacity::REGISTRATION, &query);
                moved.set_text(&text);
                assert_eq!(moved.sliders().unwrap(), expected, "{word}");
            }
        }
    }
}
