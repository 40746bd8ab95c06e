//! Tests of the answers to “what if” about a pasted group, and of runs that begin with one.

use super::random_groups::described;
use super::*;
use explainer::player::*;
use explainer::settings::Choice;
use explainer::{Actions, ImportAnalysis, OwnData, Readouts, Seconds, Simulation};
use kafka::World;
use kafka::import::answer::Answer;
use kafka::import::whatif::CASES;
use kafka::settings::{Action, AssignorChoice};
use kafka::{ConsumerId, PartitionId};

/// Finishes the computation of a “what if” answer. Returns the answer as text, and the finished
/// computation.
fn answer(imported: Read) -> (String, Answer) {
    assert!(imported.found.inquiry.is_some());
    let set = imported.found.set.clone();
    let mut answer = Answer::of_paste(&group_of(imported), &set).expect("a question");
    let mut steps = 0;
    while answer.step() {
        steps += 1;
        assert!(steps < 1_000_000 && (0.0..=1.0).contains(&answer.progress()));
    }
    assert_eq!(answer.progress(), 1.0);
    assert_eq!(answer.findings().len(), 1);

    let runs: Vec<_> = (0..answer.runs.runs())
        .map(|run| answer.full(run % CASES.len(), run / CASES.len()))
        .collect();
    (runs.join("\n"), answer)
}

/// The durations in seconds that the answer gives for a scenario such as “A rolling deploy”, one
/// per protocol.
fn figures(words: &str, case: &str) -> Vec<f64> {
    let lines = words.lines().filter(|line| line.starts_with(case));
    // A line is such as “A rolling deploy, range: 12.5 partition-seconds without a consumer, …”.
    let seconds_in = |line: &str| {
        let (_, results) = line.split_once(": ")?;
        let (seconds, _) = results.split_once(" partition-seconds")?;
        seconds.replace(',', "").parse().ok()
    };
    let figures: Vec<_> = lines.filter_map(seconds_in).collect();
    assert!(figures.len() >= 3, "{words}");
    figures
}

#[test]
fn the_answers_for_the_example_follow_from_its_timeouts_and_fit_any_width() {
    let (words, inquiry) = answer(read(IMPORTS[0].example));
    assert_eq!(
        words,
        answer(read(IMPORTS[0].example)).0,
        "the same paste must have the same answer"
    );
    assert!(inquiry.runs.plans.iter().map(|plan| plan.name).eq([
        "range",
        "cooperative-sticky",
        "KIP-848, uniform"
    ]));

    // When a consumer dies, its three partitions wait for the session timeout of 45 s, with any
    // protocol. It counts from the last heartbeat, up to 3 s earlier.
    for seconds in figures(&words, "“billing-a” crashes") {
        assert!((3.0 * 42.0..3.0 * 48.0).contains(&seconds), "{words}");
    }

    // New partitions have no consumer until the clients fetch new metadata (300 s), except with
    // KIP-848.
    let double = figures(&words, "Twice the partitions");
    assert!(
        double[0] > 9.0 * 250.0 && double[1] > 9.0 * 250.0 && double[2] < 9.0 * 30.0,
        "{words}"
    );
    assert!(figures(&words, "A rolling deploy").iter().all(|seconds| *seconds > 1.0), "{words}");

    for width in [280.0, 336.0, 720.0, 1_000.0] {
        let scene = inquiry.scene(width);
        for shape in scene.shapes() {
            if let Shape::Text { x, size, weight, face, text, .. } = shape {
                let right = x + text_width(text, *size, *weight, *face);
                assert!(
                    *size >= 12.0 && right <= scene.width && *x >= 0.0,
                    "“{text}” ends at {right} of {width}"
                );
            }
        }
        assert!(
            scene
                .hits()
                .all(|(_, hit)| hit.label.contains(" s") || hit.label.contains("not computed"))
        );
    }
}

#[test]
fn the_simulator_agrees_with_the_findings() {
    use crate::operator::value;
    let (_, inquiry) = answer(read(IMPORTS[0].example));
    let mut player = teaching::snapshots::first_view(&kafka::ENTRY);
    let imported = read(IMPORTS[0].example).found.with_real_defaults(&*player, &[]);
    assert!(player.use_imported_data(imported).is_empty());

    player.seek(5 * sim::SECOND);
    assert_eq!(value(&*player, "keyless"), 0.0);
    player.act("crash(1)").expect("a crash");
    player.seek(player.end());

    let found = inquiry.runs.outcome(0, 0).expect("the cost of a crash").longest;
    assert_eq!(value(&*player, "longest"), found as f64 / sim::SECOND as f64);
}

#[test]
fn a_run_begins_with_the_pasted_readers_and_offsets() {
    // In the pasted group, one consumer reads three partitions and the other one reads a single
    // partition. No assignor would do that, but the run must still begin with this assignment.
    let text = offsets(&[
        ("orders", 0, "500", "509", A),
        ("orders", 1, "7", "9", A),
        ("orders", 2, "-", "40", A),
        ("orders", 3, "40", "30", B),
    ]);
    let data = Data { group: Some(group(&text)) };
    for assignor in AssignorChoice::all() {
        let mut world = World::new(&Settings { assignor, ..Settings::new() }, 7, &data);
        let readers: Vec<Holder> = world.partitions().map(|partition| partition.holder()).collect();
        let [a, b] = [ConsumerId(0), ConsumerId(1)].map(Holder::Reads);
        assert_eq!(readers, [a, a, a, b], "{assignor:?}");
        let committed: Vec<Option<u64>> =
            world.partitions().map(|partition| partition.offset.committed).collect();
        assert_eq!(committed, [Some(500), Some(7), None, None]);
        let partition = |world: &World, index| {
            let partition = world.partition(PartitionId(index)).unwrap();
            (partition.lag(), partition.offset.committed)
        };
        assert_eq!([partition(&world, 0), partition(&world, 1)].map(|(lag, _)| lag), [9, 2]);

        // While nothing happens, the consumers keep their partitions and work off the lag.
        world.advance(20_000_000);
        assert_eq!(world.observer.rebalances.len(), 0, "{assignor:?}");
        let (_, committed) = partition(&world, 0);
        assert!(committed >= Some(509), "{committed:?}");

        // When a third consumer joins, the sticky assignors balance the group by moving one
        // partition.
        world.act(20_000_000, &Action::Join).expect("a third one");
        world.advance(60_000_000);
        let after: Vec<Holder> = world.partitions().map(|partition| partition.holder()).collect();
        assert!(
            after.iter().all(|holder| matches!(holder, Holder::Reads(_))),
            "{assignor:?}: {after:?}"
        );
        let moved = readers.iter().zip(&after).filter(|(before, after)| before != after).count();
        let sticky = matches!(assignor, AssignorChoice::Sticky | AssignorChoice::CooperativeSticky);
        assert!(!sticky || moved == 1, "{assignor:?}: {after:?}");
        assert!(
            world.checks().iter().all(|check| check.verdict == Verdict::Holds),
            "{:?}",
            world.checks()
        );
    }
}

#[test]
fn an_empty_group_has_no_consumers_until_one_joins() {
    let data = Data {
        group: Some(group(&offsets(&[("orders", 0, "5", "9", "-"), ("orders", 1, "5", "9", "-")]))),
    };
    for assignor in
        [AssignorChoice::Range, AssignorChoice::CooperativeSticky, AssignorChoice::Uniform]
    {
        let mut world = World::new(&Settings { assignor, ..Settings::new() }, 7, &data);
        assert!(world.consumers().is_empty());
        world.advance(1_000_000);
        world.act(1_000_000, &Action::Join).expect("the first");
        world.advance(20_000_000);
        assert!(
            world.partitions().all(|partition| partition.holder() == Holder::Reads(ConsumerId(0))),
            "{assignor:?}"
        );
    }
}

#[test]
fn a_group_too_large_for_a_link_is_named() {
    let mut text = offsets(&[]);
    let uuid = &A[9..];
    for number in 0..500 {
        let client = format!("c-{}", number % 100);
        text += &format!("shop orders {number} 1 2 1 {client}-{uuid} /10.0.0.1 {client}\n");
    }

    let (mut run, _) = session(&Link { slug: "kafka".into(), ..Link::default() });
    assert!(run.use_imported_data(read(&text).found).is_empty());
    assert_eq!(
        run.data_missing_from_link().as_deref(),
        Some("your group (100 members, 500 partitions)")
    );

    let (_, bad) = session(&link::parse(&link::write(&run.link())).0);
    assert_eq!(bad.iter().map(|bad| &*bad.part).collect::<Vec<_>>(), ["Your data"]);
    assert!(
        run.describe().contains("500 partitions and 100 running consumers"),
        "{}",
        run.describe()
    );

    // If the paste has topics but no group, the setting “consumers” decides how many consumers
    // there are.
    assert!(run.use_imported_data(read("Topic: orders\tPartitionCount: 4\n").found).is_empty());
    assert!(run.describe().contains("4 partitions and 3 running consumers"), "{}", run.describe());
    assert!(run.studies().is_empty());
}

#[test]
fn static_members_come_back_without_a_rebalance() {
    let mut text = IMPORTS[0].example.to_string();
    text += "\nGROUP CONSUMER-ID GROUP-INSTANCE-ID HOST CLIENT-ID #PARTITIONS\n";
    for (letter, uuid) in [
        ("a", "6f1d2c0e-8f0b-4c55-9a35-0d5e7a1b2c3d"),
        ("b", "0b7e9d14-35ac-47d2-8e61-f2a90c4d7b18"),
        ("c", "c94a5f03-7d2e-4b86-a1f0-58e3d6b7029a"),
    ] {
        text += &format!(
            "billing billing-{letter}-{uuid} node-{letter} /10.1.0.1 billing-{letter} 3\n"
        );
    }

    let imported = read(&text);
    assert_eq!(setting_value(&imported, "static"), Some("on"));
    let (words, inquiry) = answer(imported);
    let scene = inquiry.scene(400.0);
    let is_deploy_free = |name: &str| {
        scene.hits().any(|(_, hit)| {
            hit.label.starts_with(&format!("A rolling deploy, {name}"))
                && hit.label.contains("0 partitions changed owners, in 0 rebalances")
        })
    };
    assert!(is_deploy_free("range") && is_deploy_free("cooperative-sticky"), "{words}");

    // During the rolling deploy, each of nine partitions waits for the process that reads it to
    // restart: 4 s, and a little more.
    let range = figures(&words, "A rolling deploy")[0];
    assert!((9.0 * 4.0..9.0 * 10.0).contains(&range), "{words}");
}

fn session(link: &Link) -> (Session<World>, Vec<Complaint>) {
    Session::open(link)
}

#[test]
fn a_run_with_a_pasted_group_travels_in_its_link() {
    let imported = read(IMPORTS[0].example);
    let (mut run, bad) = session(&Link { slug: "kafka".into(), ..Link::default() });
    assert!(bad.is_empty() && run.studies().is_empty() && !run.has_own_data());
    assert!(
        run.use_imported_data(imported.found).is_empty()
            && run.has_own_data()
            && run.data_missing_from_link().is_none()
    );
    assert_eq!(run.studies().len(), 1);

    let text = link::write(&run.link());
    assert!(text.len() < 1_500, "{text}");
    let (mut copy, bad) = session(&link::parse(&text).0);
    assert!(bad.is_empty(), "{bad:?}");
    assert_eq!(copy.digest(), run.digest());

    run.seek(3_000_000);
    copy.seek(3_000_000);
    assert_eq!((run.act("crash(1)"), copy.act("crash(1)")), (Ok(()), Ok(())));
    run.seek(run.end());
    copy.seek(copy.end());
    assert_eq!(copy.digest(), run.digest());

    // A copy of the run can resume the original's study (a long computation for a chart) from its
    // results.
    let mut study = run.studies().remove(0);
    while study.step() {}
    let mut other = copy.studies().remove(0);
    assert_eq!(other.key(), study.key());
    other.resume(&study.found());
    assert_eq!((other.progress(), other.chart()), (1.0, study.chart()));
    assert!(!other.step());
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 24,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_run_can_begin_with_any_group(
        group in described(),
        assignor in prop::sample::select(AssignorChoice::all().collect::<Vec<_>>()),
        act in prop::sample::select(vec!["crash(1)", "join", "deploy", "leave(1)", "fail(1)"]),
    ) {
        let group = Rc::new(group);
        let data = Data { group: Some(group.clone()) };

        // The world begins with the pasted members, offsets and owners.
        let settings = Settings { assignor, production_time: Seconds(5), ..Settings::new() };
        let world = World::new(&settings, 7, &data);
        prop_assert_eq!(world.consumers().len(), group.members.len());
        for ((_, _, pasted), partition) in print::all(&group).zip(world.partitions()) {
            let end = pasted.end.or(pasted.committed).unwrap_or(0);
            prop_assert_eq!(partition.base, end);
            // A run ignores a committed offset beyond the end of the log.
            prop_assert_eq!(partition.offset.committed, pasted.committed.filter(|at| *at <= end));

            let Some(owner) = pasted.owner else { continue };
            let consumer = &world.consumers()[owner];
            if consumer.phase == Phase::Steady && consumer.topics.contains(&partition.tp.topic) {
                prop_assert_eq!(partition.holder(), Holder::Reads(ConsumerId::from_index(owner)));
            }
        }

        // The same run opens from a link, and survives an action.
        let (parts, _) = data.to_link();
        let mut parts: Vec<_> =
            parts.into_iter().map(|(key, value)| (key.to_string(), value)).collect();
        parts.push(("assignor".into(), assignor.word().into()));
        parts.push(("span".into(), "5".into()));
        let (mut run, bad) = session(&Link { slug: "kafka".into(), parts, ..Link::default() });
        prop_assert!(bad.is_empty(), "{bad:?}");
        run.seek(1_000_000);
        let _ = run.act(act);
        run.seek(run.end());
        prop_assert!(!run.describe().is_empty());
        prop_assert!(run.scene(&View::sized(360.0, 640.0)).shapes().count() > 0);
    }
}

/// Groups without members or readers, and groups with one of each, have pictures at every width.
#[test]
fn small_and_empty_groups_have_pictures_at_every_width() {
    // `src/import/link.rs` explains this encoding.
    for group in [
        "shop,,,Empty!!orders,9.4",
        "shop,,,Empty!!orders,:27,9.4,:38,9",
        ",,,Empty!!orders,9.4*40~payments,",
        "shop!a,a!orders,9.4",
        "shop!a,a~b,b!orders,9.4.0",
        "shop,,,PreparingRebalance!!orders,9",
    ] {
        let text = format!("#/kafka?own-group={group}&t=3");
        let (mut run, bad) = session(&link::parse(&text).0);
        assert!(bad.is_empty(), "{text}: {bad:?}");

        run.seek(3_000_000);
        for width in (320..=2_000).step_by(20) {
            for height in [200.0, 384.0, 900.0] {
                let view = View::sized(width as f32, height);
                assert!(run.scene(&view).shapes().count() > 0, "{text} at {width} × {height}");
                run.diagram(&view);
            }
        }

        for mut study in run.studies() {
            while study.step() {}
            assert!((0.0..=1.0).contains(&study.progress()));
            study.chart();
        }

        for act in ["join", "grow(orders,2)", "fail(1)"] {
            let _ = run.act(act);
        }
        run.seek(run.end());
        assert!(
            !run.describe().is_empty()
                && run.scene(&View::sized(815.0, 560.0)).shapes().count() > 0
        );
    }
}
