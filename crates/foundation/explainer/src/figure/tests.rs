use super::*;
use crate::{Kind, SettingSpec};

fn read(query: &str) -> (Figure, Vec<String>) {
    let (figure, bad) = Figure::read(&link::parse(&format!("#/x?{query}")).0);
    (figure, bad.into_iter().map(|it| it.why).collect())
}

fn control(target: &str, label: &str) -> Control {
    Control { target: target.into(), label: label.into() }
}

#[test]
fn a_figure_comes_back_from_its_link() {
    let figure = Figure {
        caption: "18.9% & \"more\" <b>#1</b>; 一致性哈希 {{< x >}}".into(),
        controls: vec![
            control("vnodes=1..64", ""),
            control("lookup(a%20b)", "Find a=b, c"),
            control("sheet:db", "DB"),
        ],
        readouts: vec!["moved".into(), "cost, a month".into()],
        chart: Some("balance.vnodes".into()),
        opens: Opens::Start,
        parts: Some(Vec::new()),
        picture: Picture::Diagram,
    };
    let run =
        link::parse("#/x?servers=4&figure.caption=Old&figure.control=add&lesson=a.2&t=3&play=1").0;
    let written = link::write(&figure.link(&run));
    assert!(!written.contains(['"', '<', '{', ' ']), "{written}");
    let link = link::parse(&written).0;
    assert_eq!(Figure::read(&link), (figure, Vec::new()));
    assert_eq!((&link.parts[0], link.at, link.play), (&run.parts[0], run.at, false));
    assert!(is_in(&link) && !is_in(&run));
}

#[test]
fn a_long_text_is_cut_with_a_message() {
    let longest = "é".repeat(MOST_CAPTION_LETTERS);
    assert_eq!(read(&format!("figure.caption={longest}")).0.caption, longest);
    let (figure, bad) =
        read(&format!("figure.caption={longest}x&figure.control=add&figure.label={longest}"));
    assert_eq!(figure.caption.chars().count(), MOST_CAPTION_LETTERS);
    assert_eq!(figure.controls[0].label.chars().count(), MOST_LABEL_LETTERS);
    assert!(bad[0].contains("at most 300") && bad[1].contains("at most 60"), "{bad:?}");
    assert_eq!(read("figure.caption=%20a%0A%00b").0.caption, "a b");
}

#[test]
fn a_fourth_control_goes_with_its_label() {
    let (figure, bad) =
        read("figure.control=a&figure.control=b&figure.control=c&figure.control=d&figure.label=D");
    assert_eq!(figure.controls, ["a", "b", "c"].map(|target| control(target, "")));
    assert!(bad[0].contains("at most 3 controls"), "{bad:?}");
}

#[test]
fn a_wrong_part_is_named_and_the_others_apply() {
    let (figure, bad) =
        read("figure=end&figure.label=A&figure.title=B&figure.picture=3&figure.caption=C");
    assert_eq!((figure, bad.len()), (Figure { caption: "C".into(), ..Figure::default() }, 4));
}

#[test]
fn a_label_is_no_markup() {
    let label = "[Log in](https://example.org) **now** {moved} `a` \\";
    let markup = as_markup(label);
    assert!(prose::pieces(&markup).iter().all(|piece| matches!(piece, prose::Piece::Plain(_))));
    assert_eq!(prose::plain(&markup, &[]), label);
}

#[test]
fn a_slider_has_room_around_the_value() {
    let spec = SettingSpec { key: "n", label: "", kind: Kind::log(1, 1_000), default: 1 };
    let taught = [(1, 8), (2, 64)];
    let ranges = [4, 64, 1_000].map(|value| offered::range(&spec, value, &taught));
    assert_eq!(ranges, [(2, 64), (16, 256), (250, 1_000)]);
    assert_eq!(offered::range(&spec, 2, &[]), (1, 12));
}
