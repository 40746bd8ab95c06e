//! The worksheet: its notes, its total, and the rows of its picture.

use super::open;
use draw::scene::{Scene, Shape};
use explainer::page::Worksheet;
use explainer::player::*;
use explainer::{Session, View};
use latency::World;
use latency::model::table::NUMBERS;
use latency::suggestions::EXAMPLES;

const TYPED: &str =
    "3 round trips x 70 ms\ndb 20ms x 3\ncache 20\n30 disk seeks\n\nsend 5 MB over 100 Mbps";

fn typed(text: &str) -> Session<World> {
    let mut session = open("show=sheet");
    session.set_text(text);
    session
}

/// The picture at the height of the editor, where each row is level with its line.
fn beside_editor(text: &str) -> Scene {
    let height = Worksheet::HEAD_PX
        + Worksheet::row_count(text) as u16 * Worksheet::ROW_PX
        + Worksheet::TOTAL_PX;
    typed(text).scene(&View::sized(810.0, height.into()))
}

/// Each text with its y.
fn texts(scene: &Scene) -> Vec<(String, f32)> {
    let text = |shape: &Shape| match shape {
        Shape::Text { text, y, .. } => Some((text.to_string(), *y)),
        _ => None,
    };
    scene.shapes().filter_map(text).collect()
}

#[test]
fn the_total_leaves_an_ambiguous_line_out_until_it_is_answered() {
    let page = typed(TYPED).annotated_text();
    let total = page.total.unwrap();
    assert_eq!((&*total.value, &*total.left_out), ("970 ms", "without “cache 20”"));
    let choices = &page.notes[2].clarification.as_ref().unwrap().choices;
    let choice = choices.iter().find(|choice| choice.label == "20 ms").unwrap();
    let total = typed(&TYPED.replace("cache 20", &choice.line)).annotated_text().total.unwrap();
    assert_eq!((&*total.value, &*total.left_out), ("990 ms", ""));
}

#[test]
fn a_calculated_time_has_four_digits() {
    let page = typed("23 MB / 64 KB * 33 ms").annotated_text();
    assert_eq!([&page.notes[0].result, &page.total.unwrap().value], ["11.86 s"; 2]);
}

#[test]
fn the_journey_and_the_notepad_give_one_total() {
    let mut session = open("numbers=today&request=trips&show=journey");
    let total = session.annotated_text().total.unwrap().value;
    let texts = texts(&session.scene(&View::sized(810.0, 500.0)));
    assert!(
        texts.iter().any(|(text, _)| text.ends_with(&format!("takes {total}"))),
        "{total}: {texts:?}"
    );
}

#[test]
fn segments_are_level_with_their_lines() {
    let texts = texts(&beside_editor(TYPED));
    let rows_of = |words: &str| {
        let found = texts.iter().filter(|(text, _)| text == words);
        found.map(|(_, y)| (*y as u16 - Worksheet::HEAD_PX) / Worksheet::ROW_PX).collect::<Vec<_>>()
    };
    assert_eq!(rows_of("70 ms"), [0; 3]);
    assert_eq!(rows_of("?"), [2]);
    assert_eq!(rows_of("1\u{a0}MB"), [5; 5]);
}

#[test]
fn the_note_predicts_the_total_of_the_changed_sheet() {
    for (line, faster) in [
        ("send 5 MB over 100 Mbps", "send 5 MB over 1 Gbps"),
        ("db: 8 x 20 ms", "db: all of 8 x 20 ms"),
        ("db 90 ms", "db 45 ms"),
    ] {
        let total = typed(&format!("dns 7 ms\n{faster}")).annotated_text().total.unwrap().value;
        let texts = texts(&beside_editor(&format!("dns 7 ms\n{line}")));
        assert!(
            texts.iter().any(|(text, _)| text.ends_with(&format!("request {total}."))),
            "{line}: {texts:?}"
        );
    }
}

#[test]
fn every_button_adds_a_line_that_counts() {
    for example in EXAMPLES {
        assert_eq!(typed(example.text).annotated_text().total.unwrap().left_out, "");
    }
    let known = typed("").known_numbers();
    assert_eq!(known.len(), 5);
    for number in known {
        assert_eq!(typed(number.line).annotated_text().total.unwrap().value, number.value);
    }
}

#[test]
fn every_row_of_the_table_has_its_year() {
    for width in [390.0, 800.0] {
        let texts = texts(&open("show=table").scene(&View::sized(width, 640.0)));
        let years =
            texts.iter().filter(|(text, _)| text.parse().is_ok_and(|year: u16| year > 1990));
        assert_eq!(years.count(), NUMBERS.len());
    }
}

#[test]
fn each_line_shows_its_role() {
    let notes = typed(
        "SLO 300 ms\n\
         rtt = 50 ms\n\
         tls: 2 * rtt\n\
         db 20 ms\n\
         timeout 1 s\n\
         log 5 ms (async)\n\
         Total: 90 ms",
    )
    .annotated_text()
    .notes;
    let roles: Vec<_> = notes.iter().map(|note| note.reading.as_str()).collect();
    assert_eq!(
        roles,
        [
            "",
            "value, used in line 3",
            "2 × 50 ms, one after another",
            "capped by a timeout of 1 s",
            "limit for line 4",
            "",
            "sum of lines 3, 4, 6"
        ]
    );
    let roles: Vec<_> = notes.iter().map(|note| note.role).collect();
    assert_eq!(roles, ["budget", "variable", "step", "step", "variable", "step", "total"]);
    assert!(notes[5].doubt.as_ref().unwrap().contains("critical path"));
    assert_eq!(notes[6].doubt.as_deref(), Some("The steps add up to 125 ms, not 90 ms."));
}

#[test]
fn retries_are_drawn_attempt_by_attempt() {
    let text = "timeout 1.5 s, 3 retries after 1, 2 and 4 s";
    let waterfall = open(&format!("show=path&path={text}")).scene(&View::sized(1_200.0, 700.0));
    for scene in [beside_editor(text), waterfall] {
        assert_eq!(texts(&scene).iter().filter(|(text, _)| text == "1.5 s").count(), 4);
    }
}

#[test]
fn a_retry_has_the_same_chance_as_the_first_attempt() {
    // Half of all attempts time out, and a quarter take at most 10 ms.
    let path = std::rc::Rc::new(latency::model::path::Path::read(
        "db 1..10000 ms, timeout 100 ms, 1 retry after 50 ms",
    ));
    for (share, ms) in [(0.25, 10.0), (0.625, 160.0), (0.8, 250.0)] {
        assert!((path.at(share).unwrap() / 1e6 - ms).abs() < 1e-6, "{share}");
    }
    let mut requests = latency::model::sample::Requests::new(path, 1);
    let failed_twice = (0..4_000).filter(|_| requests.next_ns() > 249.9e6).count();
    assert!((900..1_100).contains(&failed_twice), "{failed_twice}");
}
