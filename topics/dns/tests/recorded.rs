//! Compares the model with the resolver Unbound, whose answers `recorder/record.py` has recorded.
//! A *schedule* has zones and a list of steps, each either a lookup or a change of the zones.

use super::runs;
use dns::model::{Answer, Data, Policy, Record, Resolver, Stale, Zone, Zones};
use serde_json::{Value, json};
use testkit::Json;

fn set_up(schedule: &Value) -> (Resolver, Zones) {
    let stale = match schedule.text("stale") {
        "never" => Stale::Never,
        "at-once" => Stale::AtOnce,
        "on-failure" => Stale::OnFailure,
        other => panic!("no policy {other}"),
    };
    let zone = |row: &Value| Zone {
        name: row.text(0).into(),
        referral_ttl: row.u32(1),
        negative_ttl: row.u32(2),
        is_down: false,
    };
    let zones =
        Zones { zones: schedule.list("zones").iter().map(zone).collect(), records: Vec::new() };
    (Resolver::new(Policy { stale, least_ttl: schedule.u32("least_ttl") }), zones)
}

fn change(zones: &mut Zones, step: &Value) {
    if let Some(name) = step["remove"].as_str() {
        zones.remove(name);
    } else if let Some(name) = step["set"].as_str() {
        let value = step.text("value").into();
        let data = if step["type"] == "A" { Data::Address(value) } else { Data::Alias(value) };
        zones.set(Record { name: name.into(), data, ttl: step.u32("ttl") });
    } else {
        for zone in &mut zones.zones {
            zone.is_down = step.list("down").iter().any(|down| *down == *zone.name);
        }
    }
}

/// The status and the records, as the recorder writes them.
fn written(answer: &Answer) -> Value {
    let status = match answer.outcome() {
        None => "SERVFAIL",
        Some(Data::Missing) => "NXDOMAIN",
        Some(_) => "NOERROR",
    };
    let record = |record: &Record| match &record.data {
        Data::Address(value) | Data::Alias(value) => json!([**value, record.ttl]),
        _ => json!(["", record.ttl]),
    };
    let records: Vec<_> = answer.chain.iter().map(record).collect();
    json!([status, records])
}

#[test]
fn lookups_get_the_recorded_answers_from_the_recorded_servers() {
    let mut cases = 0;
    let mut differences = Vec::new();
    for (number, schedule) in runs::vectors("unbound").iter().enumerate() {
        let (mut resolver, mut zones) = set_up(schedule);
        // After a failure, Unbound asks the parent zones again, which changes when their referrals
        // run out.
        let has_outages = schedule.list("steps").iter().any(|step| step["down"].is_array());
        let compared = |questions: &[Value]| -> Vec<Value> {
            questions
                .iter()
                .filter(|question| !has_outages || question.text(0).contains('.'))
                .cloned()
                .collect()
        };
        for (index, step) in schedule.list("steps").iter().enumerate() {
            let Some(name) = step["ask"].as_str() else {
                change(&mut zones, step);
                continue;
            };
            let mut questions = Vec::new();
            let answer = resolver.resolve(&name.into(), step.u32("at"), |question| {
                questions.push(json!([*question.zone, *question.name]));
                zones.reply(&question.zone, &question.name)
            });
            let model = json!([written(&answer), compared(&questions)]);
            // A SERVFAIL may list the aliases that were followed before the failure, which are of
            // no use to a client.
            let records = if step["status"] == "SERVFAIL" { &json!([]) } else { &step["records"] };
            if model != json!([[step["status"], records], compared(step.list("questions"))]) {
                differences.push(format!(
                    "schedule {number}, step {index}: {step}, but the model has {model}"
                ));
                break;
            }
            cases += 1;
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    runs::agrees(
        "lookups: the resolver Unbound 1.17, on the answer, its TTLs and the name servers asked; \
         timeouts, repeated questions, the records of a SERVFAIL and, in runs with outages, \
         questions to the root and top-level zones are left out",
        cases,
    );
}

/// Unbound 1.17 gave these answers when a second name was denied 30 s and 31 s after the first.
#[test]
fn a_denial_long_after_the_first_is_not_served_stale() {
    for (gap, expected) in [(30, Some(Data::Missing)), (31, None)] {
        let mut resolver = Resolver::new(Policy { stale: Stale::OnFailure, least_ttl: 0 });
        let mut ask = |name: &str, now, is_up: bool| {
            let denial = Record { name: name.into(), data: Data::Missing, ttl: 900 };
            resolver.resolve(&name.into(), now, |_| is_up.then(|| denial.clone()))
        };
        ask("a.example.org", 100, true);
        ask("c.example.org", 100 + gap, true);
        assert_eq!(ask("c.example.org", 4_000, false).outcome(), expected.as_ref());
    }
}
