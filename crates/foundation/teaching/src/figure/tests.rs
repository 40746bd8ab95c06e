//! Tests how an author's figure is written to a link and read from one.

use super::*;
use explainer::{Kind, SettingSpec};

/// The figure in a link with this query, and the message of each complaint.
fn read(query: &str) -> (Figure, Vec<String>) {
    let (link, _) = link::parse(&format!("#/x?{query}"));
    let (figure, complaints) = Figure::read(&link);
    (figure, complaints.into_iter().map(|complaint| complaint.why).collect())
}

fn control(target: &str, label: &str) -> Control {
    Control { target: target.into(), label: label.into() }
}

#[test]
fn a_figure_survives_being_written_to_a_link_and_read_again() {
    let figure = Figure {
        caption: "18.9% & \"more\" <b>#1</b>; 一致性哈希 {{< x >}}".into(),
        controls: vec![
            control("vnodes=1..64", ""),
            control("lookup(a%20b)", "Find a=b, c"),
            control("sheet:db", "DB"),
        ],
        readouts: vec!["moved".into(), "cost, a month".into()],
        chart: Some("balance.vnodes".into()),
        results: vec!["spread".into()],
        opens: Opens::Start,
        plays_from: 1_500_000,
        parts: Some(Vec::new()),
        picture: Picture::Diagram,
    };
    // The run has leftovers of an earlier figure and of a lesson, which must be dropped.
    let (run, _) =
        link::parse("#/x?servers=4&figure.caption=Old&figure.control=add&lesson=a.2&t=3&play=1");

    let written = link::write(&figure.link(&run));
    let (link, _) = link::parse(&written);

    assert!(!written.contains(['"', '<', '{', ' ']), "{written}");
    assert_eq!(Figure::read(&link), (figure, Vec::new()));
    assert_eq!(link.parts[0], run.parts[0]);
    assert_eq!(link.at, run.at);
    assert!(!link.play);
    assert!(is_in(&link));
    assert!(!is_in(&run));
}

#[test]
fn a_long_text_is_cut_with_a_message() {
    let longest = "é".repeat(MOST_CAPTION_LETTERS);
    let (figure, _) = read(&format!("figure.caption={longest}"));
    assert_eq!(figure.caption, longest);

    let (figure, complaints) =
        read(&format!("figure.caption={longest}x&figure.control=add&figure.label={longest}"));
    assert_eq!(figure.caption.chars().count(), MOST_CAPTION_LETTERS);
    assert_eq!(figure.controls[0].label.chars().count(), MOST_LABEL_LETTERS);
    assert!(complaints[0].contains("at most 300"), "{complaints:?}");
    assert!(complaints[1].contains("at most 60"), "{complaints:?}");
}

#[test]
fn control_characters_in_a_caption_become_one_space() {
    // A space, “a”, a line break, a null character, and “b”.
    let (figure, _) = read("figure.caption=%20a%0A%00b");
    assert_eq!(figure.caption, "a b");
}

#[test]
fn a_fourth_control_is_dropped_together_with_its_label() {
    let (figure, complaints) =
        read("figure.control=a&figure.control=b&figure.control=c&figure.control=d&figure.label=D");
    assert_eq!(figure.controls, ["a", "b", "c"].map(|target| control(target, "")));
    assert!(complaints[0].contains("at most 3 controls"), "{complaints:?}");
}

#[test]
fn each_wrong_parameter_gets_a_complaint_and_the_others_apply() {
    let (figure, complaints) =
        read("figure=end&figure.label=A&figure.title=B&figure.picture=3&figure.caption=C");
    assert_eq!(figure, Figure { caption: "C".into(), ..Figure::default() });
    assert_eq!(complaints.len(), 4);
}

#[test]
fn markup_in_a_label_is_shown_literally() {
    let label = "[Log in](https://example.org) **now** {moved} `a` \\";
    let markup = as_markup(label);
    assert!(prose::pieces(&markup).iter().all(|piece| matches!(piece, prose::Piece::Plain(_))));
    assert_eq!(prose::plain(&markup, &[]), label);
}

#[test]
fn a_slider_has_room_around_the_value() {
    let spec = SettingSpec { key: "n", label: "", kind: Kind::log(1, 1_000), default: 1 };
    let lesson_ranges = [(1, 8), (2, 64)];

    // The widest range of a lesson, if the value can grow in it.
    assert_eq!(offered::slider_range(&spec, 4, &lesson_ranges), (2, 64));
    // Otherwise from a quarter of the value to four times it, within the setting's range.
    assert_eq!(offered::slider_range(&spec, 64, &lesson_ranges), (16, 256));
    assert_eq!(offered::slider_range(&spec, 1_000, &lesson_ranges), (250, 1_000));
    // A small value still gets twelve positions.
    assert_eq!(offered::slider_range(&spec, 2, &[]), (1, 12));
}
