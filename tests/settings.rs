//! The settings of all topics take numbers as people write them.

use explainer::Kind;
use moving_parts::explainers::TOPICS;

#[test]
fn a_link_and_a_field_take_a_unit_or_give_a_message() {
    // The expected value is in the setting's own unit. `None` means that the text is refused.
    for (slug, key, text, expected) in [
        ("kafka", "poll", "120s", Some(120)),
        ("kafka", "rate", "30/s", Some(30)),
        ("cache", "writes", "25%", Some(25)),
        ("hash-ring", "data", "500GB", Some(500)),
        ("kafka", "poll", "180000 ms", Some(180)),
        ("kafka", "every", "1s", Some(1_000)),
        ("kafka", "process", "20", Some(20_000)),
        ("kafka", "process", "50us", Some(50)),
        ("kafka", "process", "0.05", Some(50)),
        ("kafka", "process", "2 s", Some(2_000_000)),
        ("kafka", "process", "1.500", None),
        ("cache", "ttl", "5m", Some(300_000)),
        ("cache", "ttl", "60s", Some(60_000)),
        ("quorum", "span", "2 seconds", Some(2_000)),
        ("kafka", "rate", "1k", Some(1_000)),
        ("cache", "keys", "1M", Some(1_000_000)),
        ("cache", "ratio", "100:1", Some(100)),
        ("hash-ring", "keys", "2.5k", Some(2_500)),
        ("scale-out", "requests", "20/day", Some(20)),
        ("monitoring", "traffic", "2/s", Some(120)),
        ("kafka", "session", "45000", None),
        ("quorum", "timeout", "10 MB", None),
    ] {
        let topic = TOPICS.iter().find(|topic| topic.entry.meta.slug == slug).unwrap();
        let (link, _) = link::parse(&format!("#/{slug}?{key}={}", link::encode(text)));
        let (player, complaints) = (topic.entry.open)(&link);
        let index = player.schema().iter().position(|spec| spec.key == key).unwrap();
        let in_link = if complaints.is_empty() { Some(player.setting_value(index)) } else { None };
        assert_eq!(
            (in_link, player.schema()[index].typed(text).value),
            (expected, expected),
            "{key}={text}"
        );
    }
}

#[test]
fn every_setting_reads_what_it_shows() {
    for topic in TOPICS {
        let (player, _) =
            (topic.entry.open)(&link::parse(&format!("#/{}", topic.entry.meta.slug)).0);
        for spec in player.schema() {
            let Kind::Number { min, max, .. } = spec.kind else { continue };
            for value in [min, spec.default, max] {
                assert_eq!(
                    spec.read(&spec.show(value)),
                    Ok(value),
                    "{}: {}",
                    spec.label,
                    spec.show(value)
                );
            }
        }
    }
}
