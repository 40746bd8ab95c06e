//! Tests of the challenges and their judge: sound designs pass, and tricks do not.
//!
//! A design is written as changes to the challenge's start: `; ` separates lines, each replaces the
//! line of the part that it names, and `name: gone` removes a part.

use super::*;

fn judge(challenge: &Challenge, design: &Design, seed: u64) -> Verdict {
    let mut judge = Judge::new(design, &challenge.brief(), seed);
    judge.finish();
    judge.verdict().unwrap()
}

/// The challenge's start, in which each of these lines replaces the line of its part, or is added.
fn changed(challenge: &Challenge, lines: &str) -> Design {
    let name = |line: &str| line.split(':').next().unwrap().to_string();
    let kept =
        challenge.start.lines().filter(|line| lines.split("; ").all(|new| name(new) != name(line)));
    let all = kept.chain(lines.split("; "));
    let remaining: Vec<_> = all.filter(|line| !line.ends_with(": gone")).collect();
    design(&remaining.join("\n"))
}

/// Two different solutions for each challenge.
const SOLUTIONS: [(&str, [&str; 2]); 12] = [
    (
        "busy",
        [
            "app: service machines=2 -> db",
            "users: clients -> b; b: balancer -> app; app: service machines=2 -> db",
        ],
    ),
    (
        "reads",
        [
            "app: service machines=5 -> db, c; c: cache machines=2; db: database replicas=1",
            "db: database replicas=3",
        ],
    ),
    (
        "far",
        [
            "users: clients -> cdn; cdn: cdn -> app",
            "users: clients -> cdn; cdn: cdn policy=lfu -> files; app: gone",
        ],
    ),
    (
        "writes",
        [
            "db: database shards=4",
            "app: service machines=3 -> db; sensors: clients -> app; balancer: gone; db: database \
             shards=5",
        ],
    ),
    (
        "partner",
        [
            "app: service -> db, q; q: queue -> w; w: workers machines=4 timeout=5s -> mail",
            "app: service -> db, q; q: queue -> w; w: workers machines=5 -> mail, db",
        ],
    ),
    (
        "crash",
        [
            "users: clients -> b; b: balancer machines=2 -> app; app: service machines=2 -> db; \
             db: database replicas=1",
            "users: clients retries=4 -> app; app: service machines=3 -> db; db: database \
             replicas=1",
        ],
    ),
    (
        "money",
        [
            "db: database replicas=1 commit=sync",
            "db: database shards=2 replicas=1 commit=sync read-from=primary",
        ],
    ),
    (
        "rush",
        [
            "app: service queue=50 -> db; db: database queue=50",
            "fans: clients -> l; l: limiter limit=1400 -> app",
        ],
    ),
    (
        "storm",
        [
            "users: clients -> app; app: service machines=2 timeout=300ms -> db",
            "users: clients -> app; app: service -> db, c; c: cache; db: database queue=200",
        ],
    ),
    (
        "celebrity",
        [
            "db: database shards=4; app: service machines=5 -> db, c; c: cache",
            "db: database replicas=4",
        ],
    ),
    (
        "cold",
        [
            "cache: cache machines=4; db: database replicas=2",
            "cache: cache machines=3; db: database shards=4",
        ],
    ),
    (
        "everything",
        [
            "balancer: balancer machines=4 -> app; app: service machines=72 -> c, db; c: cache \
             machines=14; db: database shards=11 replicas=3 commit=sync",
            "balancer: balancer machines=4 policy=two -> app; app: service machines=70 -> c, db; \
             c: cache machines=20 policy=lfu; db: database shards=10 replicas=3 commit=sync",
        ],
    ),
];

#[test]
fn each_start_fails_and_two_designs_pass() {
    assert_eq!(CHALLENGES.len(), SOLUTIONS.len());
    for (slug, solutions) in SOLUTIONS {
        let challenge = Challenge::find(slug).unwrap();
        let start = judge(challenge, &design(challenge.start), 1);
        assert!(!start.passes && start.objections.is_empty(), "{slug}");
        for (seed, lines) in (1..).zip(solutions) {
            let verdict = judge(challenge, &changed(challenge, lines), seed);
            assert!(
                verdict.passes,
                "{slug}: {lines}: {:?} {:?}",
                verdict.objections, verdict.goals
            );
        }
    }
}

fn verdict_on(slug: &str, lines: &str) -> Verdict {
    let challenge = Challenge::find(slug).unwrap();
    judge(challenge, &changed(challenge, lines), 1)
}

/// The start of a solution to “partner”, which sends the mail from a queue.
const MAIL_LATER: &str = "app: service -> db, q; q: queue -> w; w: workers machines=4";

#[test]
fn textbook_designs_pass() {
    let spares =
        "users: clients -> b; b: balancer machines=2 -> app; app: service machines=2 -> db";
    for (slug, lines) in [
        ("busy", "app: service machines=2 grow-to=3 -> db"),
        ("partner", &format!("{MAIL_LATER} -> mail")),
        ("crash", &format!("{spares}; db: database replicas=1 read-from=primary")),
        ("money", "db: database replicas=2 commit=sync read-from=primary"),
        ("cold", "cache: cache machines=3; db: database replicas=3"),
    ] {
        let verdict = verdict_on(slug, lines);
        assert!(verdict.passes, "{slug}: {:?} {:?}", verdict.objections, verdict.goals);
    }
}

#[test]
fn a_design_that_moves_the_harm_elsewhere_misses_a_goal() {
    for (slug, lines, metric) in [
        (
            "money",
            "app: service timeout=65ms retries=3 -> db; db: database replicas=2 commit=sync",
            Metric::Duplicates,
        ),
        ("partner", &format!("{MAIL_LATER} timeout=400ms -> mail"), Metric::Duplicates),
        (
            "partner",
            &format!("buyers: clients -> c; c: cdn -> app; {MAIL_LATER} -> mail"),
            Metric::Stale,
        ),
        (
            "partner",
            &format!("{MAIL_LATER} timeout=9s -> l; l: limiter limit=90 -> mail"),
            Metric::Growth,
        ),
        (
            "rush",
            "fans: clients -> l; l: limiter limit=1050 -> app; app: service grow-to=2 -> db",
            Metric::Errors,
        ),
    ] {
        let goals = verdict_on(slug, lines).goals;
        let missed = goals.iter().filter(|result| !result.is_met);
        let mut causes: Vec<_> = missed.map(GoalResult::deciding_metric).collect();
        causes.dedup();
        assert_eq!(causes, [metric], "{lines}: {goals:?}");
    }
}

#[test]
fn a_design_that_meets_the_goals_by_a_trick_does_not_pass() {
    for (slug, lines, objection) in [
        ("busy", "app: service machines=2 grow-to=50 -> db", "up to 52 machines"),
        (
            "storm",
            "users: clients -> l; l: limiter limit=1000 -> app; app: service -> db",
            "still fail at the end",
        ),
        (
            "partner",
            "app: service -> db, q; q: queue -> w; w: workers machines=5 calls=parallel \
             timeout=9s -> mail, m; m: outside",
            "Remove “m”",
        ),
        ("money", "db: database shards=4", "still fail at the end"),
        (
            "crash",
            "users: clients retries=1 -> app; app: service machines=5 -> db; db: database \
             replicas=1",
            "go on failing",
        ),
        (
            "partner",
            "app: service -> db, q; q: queue durable=off -> w; w: workers machines=4 -> mail",
            "Make it durable",
        ),
    ] {
        let verdict = verdict_on(slug, lines);
        assert!(
            !verdict.passes && verdict.objections.concat().contains(objection),
            "{lines}: {:?}",
            verdict.goals
        );
    }
}

#[test]
fn a_failover_that_loses_nothing_by_luck_does_not_pass() {
    let text = "u: clients rate=10 -> a; a: service -> d; d: database replicas=1; goal lost <= 0; \
                fault at 3s: crash d machine 1";
    let mut judge = Judge::new(&design(text), &Brief::read(&text.replace("; ", "\n")), 1);
    judge.finish();
    assert!(judge.verdict().unwrap().objections.concat().contains("sync replication"));
}

#[test]
fn a_cdn_does_not_replace_a_second_server() {
    let busy = Challenge::find("busy").unwrap();
    assert!(
        !judge(busy, &changed(busy, "users: clients -> cdn; cdn: cdn ttl=500ms -> app"), 1).passes
    );
}

#[test]
fn a_cdn_does_not_pass_where_reads_must_be_fresh() {
    for slug in ["reads", "celebrity", "cold"] {
        let challenge = Challenge::find(slug).unwrap();
        let verdict = judge(
            challenge,
            &changed(challenge, "users: clients -> cdn; cdn: cdn -> app; balancer: gone"),
            1,
        );
        assert!(
            verdict
                .goals
                .iter()
                .any(|result| result.goal.metric == Metric::Stale && !result.is_met),
            "{slug}: {:?}",
            verdict.goals
        );
    }
}

#[test]
fn editing_the_load_the_goals_or_the_hardware_changes_nothing() {
    for challenge in CHALLENGES {
        let start = design(challenge.start);
        let mut cheat = Design { goals: Vec::new(), faults: Vec::new(), ..start.clone() };
        for part in &mut cheat.parts {
            for spec in part.kind.options().iter().filter(|spec| spec.is_given) {
                part.set(
                    spec.key,
                    if matches!(spec.key, Key::Slots | Key::Size | Key::Timeout) {
                        spec.most
                    } else {
                        spec.least
                    },
                );
            }
        }
        assert_eq!(
            challenge.brief().impose(&cheat),
            challenge.brief().impose(&start),
            "{}",
            challenge.slug
        );
    }
}

#[test]
fn a_design_that_skips_the_work_is_not_run() {
    for (slug, lines, objection) in [
        ("reads", "app: service machines=5; db: gone", "need a way to the database"),
        ("reads", "app: service machines=5 writes -> db", "All reads"),
        ("reads", "balancer: balancer -> app, idle; idle: service machines=3", "need a way"),
        (
            "reads",
            "app: service machines=5 reads -> other writes -> db; other: database",
            "Read from where you write",
        ),
        (
            "busy",
            "users: clients -> l; l: limiter limit=9000 -> db; app: gone",
            "need a way to the service",
        ),
        ("reads", "more: clients rate=1 -> app", "exactly these clients"),
        ("partner", "app: service -> db; mail: gone", "outside service"),
    ] {
        let challenge = Challenge::find(slug).unwrap();
        let verdict = judge(challenge, &changed(challenge, lines), 1);
        assert!(
            !verdict.passes && verdict.objections[0].contains(objection),
            "{lines}: {:?}",
            verdict.objections
        );
    }
}

#[test]
fn meeting_the_goals_by_giving_up_does_not_pass() {
    let front =
        "balancer: balancer machines=4 -> app; c: cache machines=14; app: service machines=70";
    for (lines, objection) in [
        (
            format!(
                "users: clients retries=1 -> balancer; {front} -> c reads -> db writes -> l; l: \
                 limiter limit=1000 -> db; db: database shards=10 replicas=3 commit=sync"
            ),
            "of the writes succeed",
        ),
        (format!("{front} -> c, db; db: database shards=46"), "go on failing"),
    ] {
        let challenge = Challenge::find("everything").unwrap();
        let verdict = judge(challenge, &changed(challenge, &lines), 1);
        assert!(verdict.goals.iter().all(|goal| goal.is_met), "{lines}: {:?}", verdict.goals);
        assert!(
            !verdict.passes && verdict.objections[0].contains(objection),
            "{lines}: {:?}",
            verdict.objections
        );
    }
}
