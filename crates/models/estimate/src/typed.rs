//! Tests that informal input is either read as it is meant or gets a message, and is never misread
//! in silence. Most cases are in `typed/cases.txt`.

use crate::{Sheet, Variable, evaluate, evaluate_with, plausibility_warnings, shown};
use quantity::{Dimension, Notation, Unit};

/// The result of the last line when the text is read as notes, or else its error or warnings.
fn answer(text: &str) -> Result<(f64, Dimension), String> {
    let (sheet, _) = Sheet::read_notes(text);
    let outcome =
        sheet.lines.last().ok_or("")?.outcome.clone().ok_or("")?.map_err(|fault| fault.why)?;
    let warnings: String = plausibility_warnings(&sheet).into_iter().map(|(_, why)| why).collect();
    if warnings.is_empty() { Ok((outcome.value, outcome.dim.dimension())) } else { Err(warnings) }
}

/// Each input with what is expected: a quantity, or `!` and a part of the message.
fn cases() -> impl Iterator<Item = (String, &'static str)> {
    let rows = include_str!("typed/cases.txt")
        .lines()
        .filter(|row| !row.is_empty() && !row.starts_with('#'));
    rows.map(|row| row.split_once(" ==> ").unwrap())
        .map(|(text, wanted)| (text.replace("\\n", "\n"), wanted))
}

#[test]
fn inputs_are_right_or_get_their_message() {
    let is_right = |text: &str, wanted: &str| match (answer(text), wanted.strip_prefix('!')) {
        (Err(why), Some(part)) => !why.is_empty() && why.contains(part),
        (Ok((value, dimension)), None) => {
            let wanted = Notation::printed(&[]).parse(wanted).unwrap();
            let unit = wanted.unit.unwrap_or(Unit::ONE);
            dimension == unit.dimension
                && (value / (wanted.number.value * unit.factor()) - 1.0).abs() < 1e-3
        }
        _ => false,
    };
    let wrong = cases().filter(|(text, wanted)| !is_right(text, wanted));
    let report: String =
        wrong.map(|(text, _)| format!("{text:?}: {:?}\n", answer(&text))).collect();
    assert!(report.is_empty(), "{report}");
}

/// Choices for random calculations, separated by `|`. Each `N` becomes a number.
const OPERANDS: &str = "N|Nk|N%|N GB|NGB|N users|N MB/s|N/day|Nh|N days|Nx|(N)|(N replicas)|$N|N \
                        GB of logs|N rps|-N|N.5";
const JOINTS: &str = " * |*| x |x| / |/| + | - | ||, |; | at | @ | for | over | in | of | per | \
                      and | or | with | times ";

#[test]
fn changing_an_operand_changes_the_result_or_gives_a_message() {
    let mut calculated = 0;
    let mut dropped = Vec::new();
    for seed in 0..3_000_u32 {
        let pick = |list: &'static str, place: u32| {
            let choices: Vec<_> = list.split('|').collect();
            choices[(sim::digest(&(seed, place)) >> 20) as usize % choices.len()]
        };
        let label = pick("|a = |total size = ", 0);
        let pattern = [
            label,
            pick(OPERANDS, 1),
            pick(JOINTS, 2),
            pick(OPERANDS, 3),
            pick(JOINTS, 4),
            pick(OPERANDS, 5),
        ]
        .concat();
        let with = |numbers: [&str; 3]| {
            numbers.iter().fold(pattern.clone(), |text, number| text.replacen('N', number, 1))
        };
        let Ok(result) = answer(&with(["47", "13", "5"])) else { continue };
        calculated += 1;
        let changed = [["43", "13", "5"], ["47", "17", "5"], ["47", "13", "7"]].map(with);
        dropped.extend(changed.into_iter().find(|text| answer(text) == Ok(result)));
    }
    assert!(dropped.is_empty(), "an operand was silently ignored in {dropped:?}");
    assert!(calculated > 300, "{calculated}");
}

#[test]
fn half_typed_input_never_panics() {
    for (text, _) in cases() {
        for (at, _) in text.char_indices() {
            let _ = answer(&text[..at]);
            let _ = evaluate(&format!("{}é{}", &text[..at], &text[at..]));
        }
    }
}

#[test]
fn bit_rates_give_bit_rates() {
    for (text, wanted) in [
        ("stream = 5 Mbit/s\nstream * 100k viewers", "500 Gbit/s"),
        ("8 Mbps * 1 h", "3.6 GB"),
        ("8 Mbps + 1 MB/s", "2 MB/s"),
        ("8 Mbps * 2 in MB/s", "2 MB/s"),
    ] {
        let sheet = Sheet::read(text);
        assert_eq!(
            shown(&sheet, sheet.lines.len() - 1).unwrap().text().replace('\u{a0}', " "),
            wanted
        );
    }
}

#[test]
fn one_expression_has_names_a_second_reading_and_located_errors() {
    let seek = Variable { name: "disk seek", value: 0.01, dimension: Dimension::TIME };
    let found = evaluate_with("50 × Disk seek", &[seek]).unwrap();
    assert_eq!((found.value, found.dimension, found.alternative), (0.5, Dimension::TIME, None));
    assert_eq!(evaluate("1.700 * 2").unwrap().alternative, Some(3_400.0));
    assert_eq!(evaluate("5 keys").unwrap().nouns().collect::<Vec<_>>(), ["key"]);
    for (text, cause) in [("2 × foo", "foo"), ("5 ms (3 hops)", "(3 hops)")] {
        let fault = evaluate(text).unwrap_err();
        assert_eq!(&text[fault.from..fault.to], cause);
    }
}

#[test]
fn the_noun_of_a_result_follows_from_line_names() {
    for (text, wanted) in [
        ("busy cores = 9000 rps * 14 ms", "126 cores"),
        ("concurrency = 9000 rps * 14 ms", "126 requests"),
        ("pods = 1200 requests / 40", "30"),
        ("ram = sessions * 4 kB/session / 2 servers\nsessions = 10", "20 kB/server"),
    ] {
        assert_eq!(
            shown(&Sheet::read_notes(text).0, 0).unwrap().text().replace('\u{a0}', " "),
            wanted
        );
    }
}

#[test]
fn assumptions_are_not_checked_as_results() {
    for text in [
        "size: 1 KB (after lz4)",
        "load is 150k requests per minute\ncapacity is 180 rps\nload / capacity",
    ] {
        assert!(Sheet::read_notes(text).1.iter().all(Option::is_none), "{text}");
    }
}
