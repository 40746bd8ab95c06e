//! Tests of how estimates and designs are judged, without the form. Most designs are the reference
//! design of a problem with one change to its text.

use designer::model::Standing;
use interview::model::advice::{for_goal, for_overload, for_problem, for_trial};
use interview::model::estimates::{Grade, Quantity, judge, rounded, with_line};
use interview::model::facts::Facts;
use interview::model::goals::{Finding, Goal, Runs};
use interview::model::problem::Problem;
use interview::model::question::Question;
use interview::model::record::{Record, Seen};
use interview::model::reference;
use interview::model::report::Report;
use interview::model::trial::{self, Trial};
use interview::model::versions;
use std::collections::BTreeSet;

/// The variants to test. `VARIANTS=500 cargo test -p interview reference_design` tries more, and
/// `PROBLEM=video` only those of that problem.
fn variants() -> std::ops::RangeInclusive<u32> {
    1..=std::env::var("VARIANTS").ok().and_then(|text| text.parse().ok()).unwrap_or(2)
}

/// The requirements of a variant, in the latest format.
pub fn latest(problem: Problem, variant: u32) -> Facts {
    Facts::new(problem, variant, versions::TODAY)
}

/// The requirements of the first variant of a problem that satisfies a condition.
fn first_variant(problem: Problem, fits: impl Fn(&Facts) -> bool) -> Facts {
    (1..).map(|variant| latest(problem, variant)).find(fits).unwrap()
}

fn report(facts: &Facts, design: Option<String>) -> Report {
    Report::new(
        &Record {
            rules: facts.rules,
            problem: Some(facts.problem),
            variant: facts.variant,
            design,
            ..Record::default()
        },
        facts,
    )
}

/// The findings for the goals that a design misses. It skips the tenfold load, which is the longest
/// run and has no goal.
fn misses(facts: &Facts, design: &str) -> Vec<Finding> {
    let peak = trial::run(facts, design, None);
    let run = |kind: Trial| {
        if kind == Trial::Tenfold { peak.clone() } else { trial::run(facts, design, Some(kind)) }
    };
    let runs = Runs { trials: Trial::ALL.map(run), peak };
    let findings = Goal::all(facts).into_iter().map(|goal| goal.judge(facts, &runs));
    findings.filter(|finding| finding.standing == Some(Standing::Misses)).collect()
}

/// The goals that the report does not count as met.
fn missed(facts: &Facts, design: &str) -> Vec<Goal> {
    let findings = report(facts, Some(design.into())).findings;
    findings
        .into_iter()
        .filter(|finding| finding.standing.is_none_or(|standing| standing == Standing::Misses))
        .map(|finding| finding.goal)
        .collect()
}

#[test]
fn the_reference_design_meets_every_goal_and_the_empty_one_none() {
    let mut wrong = Vec::new();
    let is_wanted = |problem: &Problem| {
        std::env::var("PROBLEM").ok().is_none_or(|key| key == problem.profile().key)
    };
    let usual = Problem::ALL
        .into_iter()
        .filter(is_wanted)
        .flat_map(|problem| variants().map(move |variant| (problem, variant)));
    let bytes = |variant: &u32| Quantity::Bandwidth.truth(&latest(Problem::Video, *variant)) as u64;
    let heaviest_video = (1..200).max_by_key(bytes).unwrap();
    // Many writes on few shards, a hot key without a cache, and full networks.
    let tight = [
        (Problem::Chat, 12),
        (Problem::Chat, 67),
        (Problem::Tickets, 30),
        (Problem::Video, heaviest_video),
    ];
    let in_each_format = |(problem, variant): (Problem, u32)| {
        let earlier = versions::UNSTATED.for_problem(problem.profile().key);
        let mut all_rules = vec![earlier, versions::TODAY];
        all_rules.dedup();
        all_rules.into_iter().map(move |rules| Facts::new(problem, variant, rules))
    };
    for facts in testkit::tier::sample(usual.chain(tight).flat_map(in_each_format)) {
        let text = reference::text(&facts);
        assert!(trial::objections(&facts, &text).is_empty(), "{text}");
        for finding in misses(&facts, &text) {
            wrong.push(format!("{:?} {}: {finding:?}\n{text}", facts.problem, facts.variant));
        }
        assert_eq!(report(&facts, None).goals_met(), 0);
    }
    assert!(wrong.is_empty(), "{} goals are missed:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn each_goal_can_be_missed_by_itself() {
    let is_strict = |facts: &Facts| !facts.may_be_stale && facts.peak_reads() < 1_500;
    let chat = first_variant(Problem::Chat, is_strict);
    let changed = |facts: &Facts, from: &str, to: &str| {
        missed(facts, &reference::text(facts).replace(from, to))
    };
    assert_eq!(
        changed(&chat, "-> db", "-> cache, db\ncache: cache on-write=keep"),
        [Goal::Freshness]
    );
    assert_eq!(changed(&chat, " commit=sync", " read-from=primary"), [Goal::Durability]);
    assert_eq!(changed(&chat, "balancer machines=2", "balancer machines=200"), [Goal::Budget]);
    assert!(changed(&chat, "replicas=2", "replicas=0").contains(&Goal::Failures));

    let notifications = latest(Problem::Notifications, 1);
    let direct = "users: clients -> lb\nlb: balancer -> app\n\
                  app: service machines=4 -> db, provider\n\
                  db: database replicas=2 shards=2 commit=sync\nprovider: outside";
    assert!(missed(&notifications, direct).contains(&Goal::Latency));
    let without_provider = direct.replace(", provider", "");
    assert!(missed(&notifications, &without_provider).contains(&Goal::Job));
}

#[test]
fn few_writes_do_not_make_asynchronous_replication_durable() {
    for facts in (1..=4).map(|variant| latest(Problem::Tickets, variant)) {
        let design = reference::text(&facts).replace(" commit=sync", "");
        assert!(missed(&facts, &design).contains(&Goal::Durability), "variant {}", facts.variant);
    }
}

#[test]
fn a_text_cannot_lower_its_load() {
    let facts = first_variant(Problem::Shortener, |facts| facts.peak_reads() > 5_000);
    let cheat = "users: clients rate=1/s -> app\n\
                 app: service slots=9999 -> db\n\
                 db: database\n\
                 goal errors <= 100%";
    assert!(missed(&facts, cheat).contains(&Goal::Peak));
}

#[test]
fn variants_differ_in_every_answer_that_has_a_choice() {
    for problem in Problem::ALL {
        for question in Question::useful(versions::TODAY) {
            let answers: BTreeSet<_> =
                (1..60).map(|variant| question.answer(&latest(problem, variant))).collect();
            // Different skews can have the same answer in words.
            let least = if question == Question::Popularity {
                1
            } else {
                question.options(problem.profile()).len()
            };
            assert!(answers.len() >= least, "{problem:?} {question:?}: {answers:?}");
        }
    }
}

/// The shown calculation goes through the engine of sheets, and the true value does not.
#[test]
fn the_shown_calculations_give_the_true_values() {
    for facts in Problem::ALL
        .into_iter()
        .flat_map(|problem| (1..=50).map(move |variant| latest(problem, variant)))
    {
        let sheet = Quantity::ALL.iter().fold(String::new(), |sheet, quantity| {
            with_line(&sheet, *quantity, &quantity.working(&facts))
        });
        for estimate in judge(&sheet, &facts) {
            assert!(
                estimate.grade() == Grade::Good && estimate.factor().unwrap() < 1.000_001,
                "{estimate:?}"
            );
        }
    }
}

#[test]
fn estimates_are_judged_by_magnitude_and_unit() {
    // 100 writes a second, 3,000 reads at the peak, 15.8 TB and 3 MB/s.
    let facts = Facts {
        daily_users: 8_640_000,
        daily_writes_per_100_users: 100,
        daily_reads_per_user: 10,
        peak_factor: 3,
        item_bytes: 1_000,
        years_kept: 5,
        ..latest(Problem::Shortener, 1)
    };
    for (quantity, typed, grade, verdict) in [
        (Quantity::Writes, "100/s", Grade::Good, "within 5%"),
        (Quantity::Writes, "8.64 M users * 2 links/user/day", Grade::Good, "2 × too high"),
        (Quantity::Writes, "6000 per minute", Grade::Good, "within 5%"),
        (Quantity::Writes, "100", Grade::Good, "within 5%"),
        (Quantity::Writes, "~100 links", Grade::Good, "within 5%"),
        (Quantity::Writes, "310", Grade::Good, "3.1 × too high"),
        (Quantity::Writes, "330", Grade::Rough, "3.3 × too high"),
        (Quantity::Bandwidth, "3 MB", Grade::Good, "within 5%"),
        (Quantity::Writes, "8.64 million * 1 link/user/day", Grade::Good, "within 5%"),
        (Quantity::Writes, "100/user/s", Grade::Wrong, "wrong unit"),
        (Quantity::Writes, "8.64M*1/86400", Grade::Good, "within 5%"),
        (Quantity::Writes, "8.64M / 24 / 3,600", Grade::Good, "within 5%"),
        (Quantity::Writes, "8.64 million links a day", Grade::Good, "within 5%"),
        (Quantity::Writes, "~100 tps", Grade::Good, "within 5%"),
        (Quantity::Writes, "8640000/86400", Grade::Good, "within 5%"),
        (Quantity::Reads, "3600", Grade::Good, "1.2 × too high"),
        (Quantity::Storage, "100 * 86400 * 365 * 5 * 1KB", Grade::Good, "within 5%"),
        (Quantity::Bandwidth, "8.64M * 30 * 1kB / 86400", Grade::Good, "within 5%"),
        (Quantity::Reads, "3k qps", Grade::Good, "within 5%"),
        (Quantity::Reads, "500/s", Grade::Rough, "6 × too low"),
        (Quantity::Reads, "3000/day", Grade::Wrong, "86,400 × too low"),
        (Quantity::Reads, "0/s", Grade::Wrong, "no result"),
        (Quantity::Reads, "3 +", Grade::Wrong, "no result"),
        (Quantity::Storage, "100/s * 1000 B * 5 years", Grade::Good, "within 5%"),
        (Quantity::Storage, "16", Grade::Wrong, "wrong unit"),
        (Quantity::Storage, "16 TB/year", Grade::Wrong, "wrong unit"),
        (Quantity::Bandwidth, "24 Mbit/s", Grade::Good, "within 5%"),
        (Quantity::Bandwidth, "", Grade::Missing, "not estimated"),
    ] {
        let estimate = &judge(&with_line("# notes", quantity, typed), &facts)[quantity as usize];
        assert_eq!(
            (estimate.grade(), &*estimate.verdict().replace('\u{a0}', " ")),
            (grade, verdict),
            "{estimate:?}"
        );
    }
    let bare = "writes = 100\n\
                reads = writes * 30\n\
                storage = writes * 1 kB * 5 years\n\
                bandwidth = reads * 1 kB";
    assert_eq!(judge(bare, &facts).map(|estimate| estimate.verdict()), ["within 5%"; 4]);
    assert_eq!(
        [0.5787, 11_574.0, 999.7, 2.5e9].map(rounded),
        ["0.579", "11,600", "1,000", "2.5\u{a0}billion"]
    );
}

#[test]
fn every_suggested_lesson_exists_under_its_title() {
    let strict = Facts { may_be_stale: false, may_lose_writes: false, ..latest(Problem::Chat, 1) };
    let mut lessons: Vec<_> =
        Goal::all(&strict).into_iter().map(|goal| for_goal(goal, None)).collect();
    lessons.extend(Goal::UNDER_FAULTS.map(|goal| for_goal(goal, None)));
    lessons.extend(designer::model::Kind::ALL.map(for_overload));
    for problem in Problem::ALL {
        lessons.extend(Trial::ALL.map(|trial| for_trial(trial, problem, None)));
        lessons.push(for_problem(problem));
    }
    let asked: Vec<_> =
        Question::useful(versions::TODAY).map(|question| (question, Seen::Nothing)).collect();
    for (sheet, asked) in [("", Vec::new()), ("storage = 1 kB", asked)] {
        let report =
            Report::new(&Record { sheet: sheet.into(), asked, ..Record::default() }, &strict);
        lessons.extend(
            interview::model::advice::advice(&report, Problem::Chat)
                .into_iter()
                .map(|advice| advice.lesson),
        );
    }
    for (title, link) in lessons {
        let link = link::parse(link).0;
        let ending = format!("-{}.md", link.lesson.unwrap().0);
        let files =
            std::fs::read_dir(format!("{}/../{}/lessons", env!("CARGO_MANIFEST_DIR"), link.slug))
                .unwrap();
        let mut texts = files
            .map(|file| file.unwrap().path())
            .filter(|path| path.to_string_lossy().ends_with(&ending));
        let has_title =
            |path| std::fs::read_to_string(path).unwrap().starts_with(&format!("# {title}\n"));
        assert!(texts.any(has_title), "{title}");
    }
}

/// How the reference design does under its problem's own fault, after a change of its text.
fn under_special(facts: &Facts, goal: Goal, from: &str, to: &str) -> (Standing, String) {
    goal.judge_under_fault(
        facts,
        &trial::run(facts, &reference::text(facts).replace(from, to), Some(Trial::Special)),
    )
}

#[test]
fn no_seat_is_sold_twice_and_no_card_charged_twice() {
    for (problem, goal, cure) in [
        (Problem::Tickets, Goal::SoldOnce, " guard=lock"),
        (Problem::Payments, Goal::ChargedOnce, " idempotent=on"),
    ] {
        let busy = first_variant(problem, |facts| facts.peak_writes() > 50);
        let (standing, measured) = under_special(&busy, goal, cure, "");
        assert!(standing == Standing::Misses && measured.ends_with("twice"), "{measured}");
        let quiet = first_variant(problem, |facts| facts.peak_reads() < 200);
        assert_eq!(
            missed(&quiet, &reference::text(&quiet).replace(cure, "").replace(" retries=1", "")),
            [goal]
        );
    }
}

#[test]
fn a_growing_backlog_never_passes() {
    let facts = first_variant(Problem::Video, |facts| facts.peak_writes() == 7);
    let (standing, measured) =
        under_special(&facts, Goal::Failures, "workers machines=5", "workers machines=2");
    assert!(standing == Standing::Misses && measured.starts_with("none; backlog of"), "{measured}");
    let mut peak = trial::run(&facts, &reference::text(&facts), None);
    for (growth, standing) in [(0, Standing::Meets), (1, Standing::Misses)] {
        peak.figures.growth = growth;
        assert_eq!(Goal::Peak.judge_at_peak(&facts, &peak).unwrap().0, standing);
        assert_eq!(Goal::Failures.judge_under_fault(&facts, &peak).0, standing);
    }
}

#[test]
fn a_result_near_its_limit_is_too_close_to_call() {
    let sampled = first_variant(Problem::Shortener, |facts| facts.peak_reads() > 5_000);
    let run = |facts: &Facts| trial::run(facts, &reference::text(facts), None);
    let mut outcome = run(&sampled);
    for (percent, standing) in
        [(70, Standing::Misses), (95, Standing::TooClose), (130, Standing::Meets)]
    {
        let facts =
            Facts { p99_ms: outcome.figures.p99 / sim::MS * percent / 100, ..sampled.clone() };
        assert_eq!(Goal::Latency.judge_at_peak(&facts, &run(&facts)).unwrap().0, standing);
    }
    let facts = Facts { failed_percent: 10, ..sampled };
    for (errors, standing) in
        [(100, Standing::Meets), (110, Standing::TooClose), (111, Standing::Misses)]
    {
        outcome.figures =
            designer::model::Figures { errors, reads: 1_000 - errors, ..Default::default() };
        assert_eq!(Goal::Failures.judge_under_fault(&facts, &outcome).0, standing);
    }
}
