//! Reading, running, judging and writing schedules.

use explainer::settings::{Choice, Value};
use isolation::model::sql::{Record, record_of};
use isolation::model::{EngineState, Level};
use isolation::presets::Preset;
use isolation::schedule::{Anomaly, Outcome, Product, Run, Schedule, read, reorder_text, script};
use isolation::table::{self, COLUMNS, Cell, ROWS};
use sim::random::{Stream, stream};

const TABLE: &str = "INSERT INTO t VALUES (1, 10), (2, 20);\n";

fn presets() -> impl Iterator<Item = Preset> {
    (0..Preset::OPTIONS.len() as i64).map(Preset::from_integer)
}

/// Reads a schedule that must have no faults.
pub fn understood(text: &str) -> Schedule {
    let schedule = read(text);
    assert_eq!(schedule.faults, [], "{text}");
    schedule
}

/// For each statement that is sent: its session, its outcome, the engine's state and its result.
pub fn effects(run: &Run) -> Vec<(u8, Outcome, EngineState, Vec<Record>)> {
    let sent = run.beats.iter().filter(|beat| beat.statement.is_some()).cloned();
    sent.map(|beat| (beat.session, beat.outcome, beat.state, beat.result)).collect()
}

fn run(text: &str) -> Run {
    Run::new(&understood(text), Product::Postgres, Level::ReadCommitted)
}

/// The schedule with its sessions interleaved at random.
fn shuffled(random: &mut Stream, text: &str) -> Schedule {
    let schedule = understood(text);
    let mut order: Vec<_> = schedule.steps.iter().map(|step| step.session).collect();
    for last in 1..order.len() {
        order.swap(last, random.below(last as u32 + 1) as usize);
    }
    understood(&reorder_text(text, &schedule, &order).expect("each step once"))
}

#[test]
fn spellings_of_the_same_sql_have_the_same_effects() {
    let plain = "A: BEGIN ISOLATION LEVEL REPEATABLE READ\n\
                 A: SELECT * FROM t WHERE id BETWEEN 1 AND 2 FOR SHARE\n\
                 B: UPDATE t SET value = value - 5 WHERE value >= 21\n\
                 B: INSERT INTO t VALUES (3, -30)\nA: COMMIT";
    let others = [
        "begin; set transaction isolation level repeatable read; -- T1\r\n\
         select id, value from t where id >= 1 and id <= 2 order by id for share; \
         -- T1. Shows both\r\n\
         update t set value=value+-5 where (value>20); -- T2, blocks\r\n\
         insert into t (value, id) values(-30,3); -- T2\r\nend; -- T1\r\n",
        "s1> SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ;\n\
         Session 1: START TRANSACTION;\n\
         1: SELECT `value` FROM `T` WHERE `id` BETWEEN 1 AND 2 LOCK IN SHARE MODE; # both\n\n\
         b:\tUPDATE \"t\" SET value = value - 2 - 3 WHERE value >= 21;\n\
         B: INSERT INTO t VALUES (3, -30)\nA: COMMIT WORK;",
    ];
    let effects = |steps: &str| effects(&run(&format!("{TABLE}{steps}")));
    let expected = effects(plain);
    assert_eq!(expected.len(), 5);
    for other in others {
        assert_eq!(effects(other), expected, "{other}");
    }
}

#[test]
fn the_statements_that_make_the_table_may_have_several_lines() {
    let schedule = understood(
        "create table stock (\r\n  id integer,\r\n  n int not null,\r\n  primary key (id)\r\n\
         );\r\n\
         insert into stock\nvalues\n  (1, 10), -- mugs\n  (2, 6) -- bowls\n\
         A: SELECT n FROM stock",
    );
    assert_eq!(
        (&schedule.rows[..], &*schedule.names.row(2)),
        (&[(1, 10), (2, 6)].each_ref().map(record_of)[..], "bowls")
    );
    assert_eq!(schedule.steps[0].line, 9);
}

#[test]
fn the_later_steps_of_a_waiting_session_move_to_when_it_is_free() {
    let steps = "A: BEGIN\n\
                 A: DELETE FROM t WHERE id = 1\n\
                 B: DELETE FROM t WHERE id = 1\n\
                 B: SELECT * FROM t\n";

    // Step 2 appears twice: when it is sent, and when A's commit (step 4) frees it.
    let order = |run: &Run| run.beats.iter().map(|beat| beat.step).collect::<Vec<_>>();
    assert_eq!(
        order(&run(&format!("{TABLE}{steps}A: COMMIT\nA: SELECT * FROM t"))),
        [0, 1, 2, 4, 2, 3, 5]
    );
    assert_eq!(run(&format!("{TABLE}{steps}")).unsent, [3]);
    let timed_out =
        run(&format!("{TABLE}A: BEGIN\nA: DELETE FROM t\nB: DELETE FROM t\nB: TIMEOUT"));
    assert_eq!(
        timed_out.beats.last().and_then(|beat| beat.failure()),
        Some(isolation::model::Failure::LockTimeout)
    );
}

#[test]
fn a_copied_script_reads_back_as_the_same_run() {
    for (preset, (product, isolation)) in
        presets().flat_map(|preset| COLUMNS.map(|column| (preset, column)))
    {
        let schedule = understood(preset.text());
        let first = Run::new(&schedule, product, isolation.level());
        let again = Run::new(
            &understood(&script(&schedule, &first, product)),
            product,
            Level::ReadUncommitted,
        );
        assert_eq!(effects(&again), effects(&first), "{preset:?}");
    }
}

#[test]
fn the_table_has_the_known_anomalies_under_their_names() {
    // A string for each anomaly, with an `x` for each level at which it occurs: PostgreSQL's three
    // levels, and then MariaDB's four.
    let known =
        ["...x...", "x..xx..", "x..xx..", "x..xx..", "x..xxx.", "xx.xxx.", "xx.xxx.", "xx.xxx."];
    for (index, cell) in table::cells().into_iter().enumerate() {
        let (row, column) = table::place(index);
        let (anomaly, preset) = ROWS[row];
        let (product, isolation) = COLUMNS[column];
        let schedule = understood(preset.text());
        let named = Run::new(&schedule, product, isolation.level())
            .finding(&schedule.names)
            .map(|finding| finding.anomaly);
        let occurs = known[row].as_bytes()[column] == b'x';
        assert_eq!(
            (cell == Cell::Occurs, named),
            (occurs, occurs.then_some(anomaly)),
            "{product:?} {isolation:?}"
        );
    }
}

#[test]
fn every_order_of_a_preset_is_serializable_or_has_a_named_anomaly() {
    let mut random = stream(1, "orders");
    for preset in presets().flat_map(|preset| [preset; 25]) {
        let schedule = shuffled(&mut random, preset.text());
        for (product, isolation) in COLUMNS {
            let run = Run::new(&schedule, product, isolation.level());
            let Some(finding) = run.finding(&schedule.names) else { continue };
            let may_occur =
                isolation.level() != Level::Serializable || finding.anomaly == Anomaly::SkippedRow;
            assert!(
                may_occur && finding.anomaly != Anomaly::Other,
                "{finding:?}\n{}",
                script(&schedule, &run, product)
            );
        }
    }
}

/// The table, and for each of three sessions a transaction of one to three random statements.
fn random_transactions(random: &mut Stream) -> String {
    let mut text = TABLE.to_string();
    for session in ["A", "B", "C"] {
        text += &format!("{session}: BEGIN\n");
        for _ in 0..1 + random.below(3) {
            let id = 1 + random.below(3);
            let value = random.below(40);
            let statement = match random.below(8) {
                0 | 1 => format!("SELECT * FROM t WHERE id = {id}"),
                2 => format!("SELECT * FROM t WHERE value >= {value}"),
                3 => format!("SELECT * FROM t WHERE id BETWEEN {id} AND 3 FOR UPDATE"),
                4 => format!("UPDATE t SET value = {value} WHERE id = {id}"),
                5 => format!("UPDATE t SET value = value + 1 WHERE value >= {value}"),
                6 => format!("INSERT INTO t VALUES ({}, {value})", id + 2),
                _ => format!("DELETE FROM t WHERE id = {id}"),
            };
            text += &format!("{session}: {statement}\n");
        }
        text += &format!("{session}: COMMIT\n");
    }
    text
}

#[test]
fn random_schedules_have_only_the_anomalies_that_their_level_allows() {
    let mut random = stream(1, "schedules");
    let mut found = 0;
    let mut unnamed = 0;
    for _ in 0..600 {
        let text = random_transactions(&mut random);
        let schedule = shuffled(&mut random, &text);
        for (product, isolation) in COLUMNS {
            let level = isolation.level();
            let run = Run::new(&schedule, product, isolation.level());
            let Some(finding) = run.finding(&schedule.names) else { continue };
            let is_forbidden = level == Level::Serializable
                || match finding.anomaly {
                    Anomaly::DirtyRead => level != Level::ReadUncommitted,
                    Anomaly::LostUpdate | Anomaly::NonRepeatableRead => {
                        (product, level) == (Product::Postgres, Level::RepeatableRead)
                    }
                    _ => false,
                };
            assert!(!is_forbidden, "{finding:?}\n{}", script(&schedule, &run, product));
            found += 1;
            if finding.anomaly == Anomaly::Other {
                unnamed += 1;
            }
        }
    }
    assert!(
        found > 100 && unnamed * 4 < found,
        "{unnamed} of {found} anomalies have only the general name"
    );
}
