//! A large sheet is calculated by other methods than a small one. Its results must be the same.

use capacity::World;
use explainer::Session;
use explainer::page::Note;
use explainer::player::*;

/// The notes beside the lines of a sheet, once its ranges are sampled.
fn notes(text: &str) -> Vec<Note> {
    let (mut session, _) = Session::<World>::open(&link::parse("#/capacity?").0);
    session.set_text(text);
    while session.refine() {}
    session.annotated_text().notes
}

#[test]
fn a_long_sheet_is_read_like_a_short_one() {
    let remark = format!("\n# {}", "x".repeat(997));
    for kilobytes in [0, 199, 201, 399] {
        let text = format!("row size 2 KB\n* 500{}", remark.repeat(kilobytes));
        assert_eq!(notes(&text)[1].result, "1\u{a0}MB", "{kilobytes} kB");
    }
}

#[test]
fn a_sum_in_groups_has_all_its_terms() {
    for terms in [200, 201, 401] {
        let text = format!("{}total", "1 GB\n".repeat(terms));
        assert_eq!(notes(&text)[terms].result, format!("{terms}\u{a0}GB"));
    }
}

#[test]
fn a_range_is_the_same_whether_or_not_samples_are_kept() {
    let [kept, dropped] = [298, 299].map(|others| {
        let others: String = (0..others).map(|index| format!("\nx{index} = 1..2")).collect();
        notes(&format!("size = 2..8 GB\nstored = size × 3{others}")).swap_remove(1)
    });
    assert!(kept.range.contains(" to "));
    assert_eq!((kept.result, kept.range), (dropped.result, dropped.range));
}

#[test]
fn a_range_says_when_its_midpoint_is_geometric() {
    let [narrow, wide] = ["size = 1..9 GB", "size = 1..16 GB"].map(|text| notes(text).remove(0));
    assert_eq!(narrow.reading, "");
    assert!(wide.reading.ends_with("geometric mean, 4\u{a0}GB"), "{}", wide.reading);
}
