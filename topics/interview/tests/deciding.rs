//! Runs every approach to every decision, under both answers that the interviewer may give.

use super::judging::latest;
use explainer::Simulation;
use interview::model::decisions::{DecisionKind, Pick};
use interview::model::facts::Facts;
use interview::model::problem::Problem;
use interview::model::record::{Record, Step};
use interview::model::versions;
use interview::world::World;

#[test]
fn the_run_of_a_choice_ends_with_its_verdict_and_moral() {
    let record = Record {
        rules: versions::TODAY,
        problem: Some(Problem::Tickets),
        step: Step::Decide,
        decision_kind: DecisionKind::Dive,
        ..Record::default()
    };
    for (pick, head) in [(Pick::A, "Double bookings"), (Pick::B, "It meets its goals")] {
        let mut record = record.clone();
        record.pick(pick);
        let mut world = World::of(&record, record.facts());
        world.advance(world.played_until().unwrap());
        let last = world.events().last().unwrap();
        assert!(last.head.starts_with(head), "{}", last.head);
        assert_eq!(last.text, DecisionKind::Dive.decision(Problem::Tickets).moral);
    }
}

/// Whether each approach to a decision works. Adds the verdicts to `table`, and any problem in the
/// text of a design to `wrong`.
fn try_approaches(
    facts: &Facts,
    decision_kind: DecisionKind,
    table: &mut String,
    wrong: &mut Vec<String>,
) -> [bool; 3] {
    let title = decision_kind.decision(facts.problem).title;
    *table += &format!("{}\n", decision_kind.case(facts).answer);
    Pick::ALL.map(|pick| {
        for problem in designer::model::read(&decision_kind.design(facts, pick)).problems {
            wrong.push(format!("{title} {pick:?}: {}", problem.sentence));
        }
        let verdict = decision_kind.judge(facts, pick);
        let name = decision_kind.approach(facts.problem, pick).name;
        *table += &format!("    {name} | {}\n", verdict.headline());
        verdict.works()
    })
}

#[test]
fn each_decision_can_go_right_and_wrong_and_depends_on_its_answer() {
    let mut table = String::new();
    let mut wrong = Vec::new();
    for problem in Problem::ALL {
        for decision_kind in DecisionKind::ALL {
            let title = decision_kind.decision(problem).title;
            table += &format!("# {title}\n");
            let works = [0, 1].map(|case| {
                let facts = Facts { cases: [case; 3], ..latest(problem, 1) };
                try_approaches(&facts, decision_kind, &mut table, &mut wrong)
            });

            let depends_on_answer = works[0] != works[1];
            let has_right_and_wrong =
                works.iter().all(|case| case.contains(&true) && case.contains(&false));
            if !depends_on_answer || !has_right_and_wrong {
                wrong.push(format!("{title} {works:?}"));
            }
        }
    }
    testkit::files::assert_approved(
        &interview::REGISTRATION,
        "tests/decisions.txt",
        &table,
        "deciding",
    );
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
