//! Tests of reading, writing and editing the text of a design. In one-line designs, `; ` separates
//! lines.

use super::*;
use sim::random::stream;

const SHOP: &str = "design 1
# The shop
users: clients rate=2000/s -> app   # from everywhere
app: service machines=2 -> db
db: database replicas=1
goal p99 <= 100ms # promised
fault at 3s: crash db machine 2 for 2s
";

/// Lists what each wire carries: `a>d:rw` says that reads and writes go from `a` to `d`.
fn ways(text: &str) -> String {
    let design = read(&text.replace("; ", "\n")).design;
    let mode = |wire: &Wire| {
        let reads = if wire.reads { "r" } else { "" };
        let writes = if wire.writes { "w" } else { "" };
        format!("{}>{}:{reads}{writes}", design.parts[wire.from].name, design.parts[wire.to].name)
    };
    let wires: Vec<_> = design.wires.iter().map(mode).collect();
    wires.join(" ")
}

#[test]
fn spellings_of_one_design_read_alike() {
    let plain = write(&design(
        "u: clients rate=10000/s writes=5% timeout=1500ms -> a; a: service; goal p99 <= 1s",
    ));
    for text in [
        "u:clients rate=10k writes=5% timeout=1.5s->a; a:service; goal p99<1000ms",
        "\u{feff}u : Clients  Rate = 10,000 /s, writes 5 %, timeout: 1.5 s → A\r; a service\t# \
         remark; GOAL: P99 ≤ 1 s",
        "u clients rate 10 k rps writes=5.0% timeout=1,500ms --> a; a: service; goal p99 1sec",
    ] {
        assert_eq!(write(&design(text)), plain, "{text}");
    }
}

#[test]
fn each_problem_points_at_its_words_and_says_what_to_do() {
    // A text, the line of its first problem, the words that are underlined, and part of the advice.
    for (text, line, marked, advice) in [
        ("u: clients -> a; a: service machnes=2", 1, "machnes", "Did you mean “machines”?"),
        ("u: clients -> a; a: servce", 1, "servce", "Did you mean “service”?"),
        ("u: clients -> ap; app: service", 0, "ap", "Did you mean “app”?"),
        ("u: clients timeout=5 -> a; a: service", 0, "5", "with its unit"),
        ("u: clients writes=0.1 -> a; a: service", 0, "0.1", "percentage"),
        ("u: clients rate=1,5k -> a; a: service", 0, "1,5k", "whole number"),
        ("u: clients rate=5m -> a; a: service", 0, "5m", "whole number"),
        ("u: clients rate=10 000 -> a; a: service", 0, "000", "no option"),
        (
            "u: clients rate=99999999999999999999 -> a; a: service",
            0,
            "99999999999999999999",
            "whole number",
        ),
        ("u: clients -> a; a: service machines=0", 1, "0", "from 1 to 200"),
        ("u: clients -> a; a: service machines=2 machines=3", 1, "machines", "twice"),
        ("u: clients -> a machines=2; a: service", 0, "machines", "before the first arrow"),
        ("u: clients -> a -> b; a: service; b: service", 0, "->", "do not chain"),
        ("u: clients -> a; a: service -> b; b: service -> a", 2, "a", "circle"),
        ("u: clients -> d; d: database", 0, "d", "Join it to one of"),
        ("u: clients -> a; a: service; A: cache", 2, "A", "own name"),
        ("a: service", 0, "", "Add clients"),
        ("u: clients reads -> a; a: service", 0, "u", "nowhere to send writes"),
        ("u: clients -> a; a: service", 1, "a", "they are lost"),
        ("u: clients writes=0% -> a; a: service; d: database", 2, "d", "No request reaches"),
        ("u: clients -> a; a: service -> c; c: cache", 1, "a", "miss the cache"),
        ("u: clients -> a; a: service -> q; q: queue", 2, "q", "Join it to workers"),
        ("u: clients -> a; a: service reads -> q; q: queue", 1, "q", "Only writes"),
        ("u: clients -> a; a: service; fault at 1s: crash a machine 2", 2, "a", "last machine"),
        ("u: clients -> a; a: service; fault at 1s: crash a 1", 2, "1", "no meaning"),
        ("u: clients -> a; a: service; fault at 1s: empty a", 2, "a", "cannot be emptied"),
        ("design 3; u: clients", 0, "design 3", "newer format"),
    ] {
        let text = text.replace("; ", "\n");
        let problem = read(&text)
            .problems
            .into_iter()
            .next()
            .unwrap_or_else(|| panic!("{text} has no problem"));
        let found = &text.lines().nth(problem.line).unwrap()[problem.range.clone()];
        assert_eq!((problem.line, found), (line, marked), "{text}: {problem:?}");
        assert!(problem.sentence.contains(advice), "{text}: {problem:?}");
    }
    assert!(read(&"#".repeat(MOST_BYTES + 1)).problems[0].sentence.contains("at most"));
}

#[test]
fn an_unfinished_design_has_its_parts() {
    let reading = read("app: service machnes=2 -> db, nothing\ndb: database\n???");
    assert_eq!(
        (reading.can_run(), reading.design.parts.len(), reading.design.wires.len()),
        (false, 2, 1)
    );
}

#[test]
fn plain_arrows_carry_the_requests_that_make_sense() {
    assert_eq!(
        ways("a: service -> c, d, o; c: cache; d: database; o: outside"),
        "a>c:rw a>d:rw a>o:w"
    );
    assert_eq!(ways("a: service -> c, o; c: cache; o: outside"), "a>c:rw a>o:rw");
    let queued = "a: service -> d, q; q: queue -> w; d: database; o: outside; w: workers -> ";
    assert_eq!(ways(&format!("{queued}d")), "a>d:r a>q:w q>w:w w>d:w");
    assert_eq!(ways(&format!("{queued}o")), "a>d:rw a>q:w q>w:w w>o:w");
    assert_eq!(ways("a: service reads -> d writes -> d; d: database"), "a>d:rw");
    assert_eq!(ways("a: service -> c, d; c: cache -> d; d: database"), "a>c:rw a>d: c>d:rw");
}

#[test]
fn edits_keep_comments_and_order() {
    let (text, name) = edit::add_between(SHOP, Kind::Balancer, "users", "app").unwrap();
    let text = edit::rename(&text, &name, "lb").unwrap();
    let text = edit::add_between(&text, Kind::Cache, "app", "db").unwrap().0;
    let text = edit::set(&text, "users", "rate", "5k").unwrap();
    let text = edit::set(&text, "app", "machines", "1").unwrap();
    let text = edit::rename(&text, "db", "orders").unwrap();
    let text = edit::set_goal(&text, Metric::P99, Some(SECOND)).unwrap();
    let expected = "design 1
# The shop
users: clients rate=5000/s -> lb   # from everywhere
lb: balancer -> app
app: service -> orders, cache
cache: cache
orders: database replicas=1
goal p99 <= 1s # promised
fault at 3s: crash orders machine 2 for 2s
";
    assert_eq!(text, expected);
    assert_eq!(
        ways(&edit::remove(&text, "lb").unwrap()),
        "users>app:rw app>orders:rw app>cache:rw"
    );
    assert!(!edit::set(&text, "orders", "replicas", "0").unwrap().contains("fault"));
    assert!(edit::join(&text, "app", "lb", WireMode::Usual).unwrap_err().contains("circle"));
    assert!(
        edit::rename(&text, "lb", "APP").is_err() && edit::rename(&text, "lb", "a -> b").is_err()
    );
    let queued = edit::add_between(SHOP, Kind::Queue, "app", "db").unwrap().0;
    assert_eq!(ways(&queued), "users>app:rw app>db:r app>queue:w queue>workers:w workers>db:w");
}

#[test]
fn every_option_is_written_as_it_is_read() {
    for kind in Kind::ALL {
        for spec in kind.options() {
            assert!(!spec.help.is_empty(), "{}", spec.word);
            for value in [spec.least, spec.default, spec.most] {
                assert_eq!(spec.read(&spec.unit.write(value)), Ok(value), "{}", spec.word);
            }
        }
    }
}

/// Random edits build designs with extreme options. Each is written, read again, broken and run.
#[test]
fn random_designs_survive_writing_and_running() {
    let mut runs = 0;
    for seed in 0..120 {
        let text = randomly_edited(seed);
        let reading = read(&text);
        assert_eq!(write(&read(&write(&reading.design)).design), write(&reading.design), "{text}");
        let mut engine = Engine::new(&reading.design, seed);
        engine.advance(4 * SECOND);
        if engine.totals().requests() > 0 {
            runs += 1;
        }
        for (index, part) in reading.design.parts.iter().enumerate() {
            assert_eq!(engine.machines(index).len() as u64, part.machines());
        }
        for span in engine.traces().iter().flat_map(|trace| &trace.spans) {
            assert!(
                [span.began, span.started, span.worked, span.ended].is_sorted(),
                "{text}: {span:?}"
            );
        }
    }
    assert!(runs > 60, "{runs}");
}

#[test]
fn mangled_texts_give_problems_within_their_lines() {
    let pieces = [
        "->", "→", ":", "=", ",", "#", "\n", " ", "é", "x", "9", ".", "%", "reads", "goal",
        "fault", "\r",
    ];
    let mut random = stream(1, "mangling");
    for _ in 0..3_000 {
        let mut text = SHOP.to_string();
        for _ in 0..4 {
            let at = text.floor_char_boundary(random.below(text.len() as u32) as usize);
            let end = text.floor_char_boundary(at + random.below(6) as usize);
            text.replace_range(at..end, pieces[random.below(pieces.len() as u32) as usize]);
        }
        for problem in read(&text).problems {
            assert!(
                text.lines().nth(problem.line).unwrap().get(problem.range.clone()).is_some(),
                "{text}: {problem:?}"
            );
        }
        // Edits may fail on such a text, but must not panic.
        let _ = (
            edit::rename(&text, "db", "é"),
            edit::remove(&text, "app"),
            edit::set(&text, "app", "machines", "3"),
        );
        let _ = edit::add_between(&text, Kind::Queue, "app", "db");
    }
}

#[test]
fn a_flowchart_has_each_part_and_says_what_its_wires_carry() {
    let chart =
        mermaid(&design("end: clients -> app; app: service machines=2 writes -> db; db: database"));
    let expected = [
        "flowchart LR",
        r#"p0(["end<br>Clients"])"#,
        r#"p1["app<br>Service × 2"]"#,
        r#"p2[("db<br>Database")]"#,
        "p0 --> p1",
        r#"p1 -->|"writes"| p2"#,
    ];
    assert_eq!(chart.lines().map(str::trim).collect::<Vec<_>>(), expected);
}
