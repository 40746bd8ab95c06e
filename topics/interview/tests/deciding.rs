//! Every approach to every decision, under both answers.

use super::judging::latest;
use explainer::Simulation;
use interview::model::decisions::{Matter, Pick};
use interview::model::facts::Facts;
use interview::model::problem::Problem;
use interview::model::record::{Format, Record, Step};
use interview::world::World;

#[test]
fn the_run_of_a_choice_ends_with_its_verdict_and_moral() {
    let record = Record {
        format: Format::LATEST,
        problem: Some(Problem::Tickets),
        step: Step::Decide,
        matter: Matter::Dive,
        ..Record::default()
    };
    for (pick, head) in [(Pick::A, "Double bookings"), (Pick::B, "It meets its goals")] {
        let mut record = record.clone();
        record.pick(pick);
        let mut world = World::of(&record, record.facts());
        world.advance(world.played_until().unwrap());
        let last = world.events().last().unwrap();
        assert!(last.head.starts_with(head), "{}", last.head);
        assert_eq!(last.text, Matter::Dive.decision(Problem::Tickets).moral);
    }
}

#[test]
fn each_decision_can_go_right_and_wrong_and_depends_on_its_answer() {
    let mut table = String::new();
    let mut wrong = Vec::new();
    for (problem, matter) in
        Problem::ALL.into_iter().flat_map(|it| Matter::ALL.map(|matter| (it, matter)))
    {
        let title = matter.decision(problem).title;
        table += &format!("# {title}\n");
        let works = [0, 1].map(|case| {
            let facts = Facts { cases: [case; 3], ..latest(problem, 1) };
            table += &format!("{}\n", matter.case(&facts).answer);
            Pick::ALL.map(|pick| {
                let problems = designer::model::read(&matter.design(&facts, pick)).problems;
                wrong
                    .extend(problems.iter().map(|it| format!("{title} {pick:?}: {}", it.sentence)));
                let verdict = matter.judge(&facts, pick);
                table += &format!(
                    "    {} | {}\n",
                    matter.approach(problem, pick).name,
                    verdict.headline()
                );
                verdict.works()
            })
        });
        if works[0] == works[1]
            || works.iter().any(|it| !it.contains(&true) || !it.contains(&false))
        {
            wrong.push(format!("{title} {works:?}"));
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
