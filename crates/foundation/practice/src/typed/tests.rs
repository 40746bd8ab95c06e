use super::*;
use sim::random::stream;

fn field(suffix: &str) -> Field<'_> {
    Field { label: "R =", suffix, question: "How many records do the servers keep?", scales: &[] }
}

/// What the reader sees; nothing for an obvious answer.
fn shown(typed: &str, field: &Field) -> String {
    let text = match read(typed, field) {
        Ok(Reading::Obvious(_)) => String::new(),
        Ok(Reading::Interpreted(meaning)) => meaning.words,
        Ok(Reading::Ambiguous(all)) => {
            all.into_iter().map(|meaning| meaning.words).collect::<Vec<_>>().join(" or ")
        }
        Err(why) => format!("error: {why}"),
    };
    text.replace('\u{202f}', " ")
}

/// Each case has the field's unit, what the student types, and how the page reads it back.
fn assert_shown(cases: &[(&str, &str, &str)]) {
    let found =
        cases.iter().map(|(suffix, typed, wanted)| (typed, shown(typed, &field(suffix)), wanted));
    assert_eq!(found.filter(|(_, found, wanted)| found != **wanted).collect::<Vec<_>>(), []);
}

#[test]
fn an_answer_is_converted_to_the_unit_of_its_field() {
    assert_shown(&[
        ("ms", "12.5", ""),
        ("ms", " 12ms", ""),
        ("million users", "3 million users", ""),
        ("", "2,5", "2.5"),
        ("", "1e-3", "0.001"),
        ("", "R = 4", "4"),
        ("", "Three", "3"),
        ("", "35 records", "35"),
        ("", "1.200,5", "1200.5"),
        ("", "ceil(10/3)", "4"),
        ("times", "3x", "3 times"),
        ("keys", "1.2k", "1200 keys"),
        ("keys", "1,234", "1234 keys"),
        ("keys", "2m keys", "2 000 000 keys"),
        ("keys", "25% of 6,000", "1500 keys"),
        ("keys", "2,5 * 4", "10 keys"),
        ("writes a second", "~460", "460 writes a second"),
        ("writes a second", "40M/86400", "462.963 writes a second"),
        ("writes a second", "40M / 86,400 s", "462.963 writes a second"),
        ("a second", "40 million a day", "462.963 a second"),
        ("a second", "460 req/s", "460 a second"),
        ("a second", "4k QPS", "4000 a second"),
        ("Gbit/s", "480 Gbps", "480 Gbit/s"),
        ("Gbit/s", "60 GB/s", "480 Gbit/s"),
        ("TB", "500G", "0.5 TB"),
        ("s", "5 seconds", "5 s"),
        ("s", "1m30s", "90 s"),
        ("ms", "2 s", "2000 ms"),
        ("ms", "1/2 s", "500 ms"),
        ("ms", "100 + 20 ms", "120 ms"),
        ("ms", "1 s + 200 ms", "1200 ms"),
        ("ms", "3 round trips x 70 ms", "210 ms"),
        ("m", "1.2 km", "1200 m"),
        ("dollars", "$1.5k", "1500 dollars"),
        ("%", "25 percent", "25%"),
        ("%", "1 in 4", "25%"),
        ("%", "1 - 25%", "75%"),
        ("%", "100/4 %", "25%"),
        ("%", "99.999", ""),
        ("%", "0.5%", ""),
    ]);
}

#[test]
fn two_plausible_readings_are_offered() {
    assert_shown(&[
        ("keys", "1.700", "1.7 keys or 1700 keys"),
        ("keys", "6.000 / 4", "1.5 keys or 1500 keys"),
        ("ms", "1,125 s", "1 125 000 ms or 1125 ms"),
        ("million", "500k", "500 000 million or 0.5 million"),
        ("%", "0.25", "25% or 0.25%"),
        ("%", "1/4", "25% or 0.25%"),
    ]);
}

#[test]
fn a_guess_at_a_magnitude_needs_a_unit() {
    let field = Field { scales: &["ns", "µs", "ms"], ..field("ns") };
    assert_eq!(shown("20", &field), "20 ns or 20 µs or 20 ms");
    assert_eq!(read("2,5 us", &field).unwrap().value(), Some(2_500.0));
    assert!(read("0 ms", &field).is_err());
}

#[test]
fn an_error_names_its_cause() {
    let cases = [
        ("ms", "", "type a number"),
        ("ms", "NaN", "not a number"),
        ("ms", "5 MB", "a size, but the question asks for a time"),
        ("ms", "5 servers", "a count"),
        ("ms", "5 secnds", "“secnds”"),
        ("ms", "10-20 ms", "range"),
        ("s", "1:30", "ratio or a time"),
        ("Gbit/s", "60 GB", "a bandwidth"),
        ("keys", "25%", "a percentage"),
        ("keys", "5 grand", "“grand”"),
        ("keys", "10-20", "range"),
        ("dollars", "€5", "currency"),
        ("", "5 (or 6)", "“"),
        ("", "1,2,3", "comma"),
        ("", "1/0", "zero"),
        ("", "1e999", "too large"),
    ];
    let found = cases.map(|(suffix, typed, cause)| (typed, shown(typed, &field(suffix)), cause));
    let wrong = found
        .into_iter()
        .filter(|(_, found, cause)| !found.starts_with("error") || !found.contains(cause));
    assert_eq!(wrong.into_iter().collect::<Vec<_>>(), []);
}

#[test]
fn the_words_of_all_our_fields_can_be_typed() {
    let topics_folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../topics");
    let mut lines = Vec::new();
    for topic in std::fs::read_dir(topics_folder).unwrap() {
        for exercise in crate::library::of(topic.unwrap().file_name().to_str().unwrap()).unwrap() {
            lines.extend(exercise.get(crate::exercise::Key::Field).map(|line| line.text.clone()));
        }
    }
    assert!(lines.len() > 100);
    for line in lines {
        let (label, suffix) = line.split_once('_').unwrap();
        let field = Field { label: label.trim(), suffix: suffix.trim(), ..Field::default() };
        for typed in
            ["12".into(), line.replace('_', "12"), format!("24/2{suffix}"), format!("~12{suffix}")]
        {
            assert_eq!(
                read(&typed, &field).map(|reading| reading.value()),
                Ok(Some(12.0)),
                "{typed}"
            );
        }
        assert_eq!(
            read(&field.in_words(1.0), &field).map(|reading| reading.value()),
            Ok(Some(1.0)),
            "{line}"
        );
    }
}

/// Joins numbers with random units and signs. If the text is accepted, changing any one number must
/// change its reading.
#[test]
fn no_operand_is_dropped() {
    const UNITS: [&str; 12] = ["", "", "", "", "k", " ms", " s", "%", " keys", " MB", "/s", ")"];
    const JOINTS: [&str; 16] = [
        " + ", " - ", "*", "/", " x ", " ", ", ", " of ", " in ", " or ", " (", " (or ", " # ",
        " = ", " to ", " ± ",
    ];
    let mut random = stream(1, "answers");
    let mut pick = |all: &[&'static str]| all[random.below(all.len() as u32) as usize];
    let mut understood = 0;
    for case in 0..3_000 {
        let field = field(pick(&["", "ms", "keys", "%", "a second", "MB", "dollars"]));
        let operands = &["71", "13", "29"][..2 + case % 2];
        let mut parts: Vec<_> =
            operands.iter().flat_map(|operand| [*operand, pick(&UNITS), pick(&JOINTS)]).collect();
        parts.pop();
        let typed = parts.concat();
        let Ok(reading) = read(&typed, &field) else { continue };
        understood += 1;
        for operand in operands {
            assert_ne!(
                read(&typed.replace(operand, "47"), &field).as_ref(),
                Ok(&reading),
                "{operand} in {typed}"
            );
        }
    }
    assert!(understood > 150, "{understood}");
}
