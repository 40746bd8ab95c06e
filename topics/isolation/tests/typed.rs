//! Tests with SQL as people type and paste it: whether it is understood, and the verdict on it.

use super::runs;
use super::schedules::{effects, understood};
use explainer::{Fit, Player, View};
use isolation::model::Level;
use isolation::schedule::{Product, Run, read, reorder_text, script};
use sim::random::stream;

const TABLE: &str = "CREATE TABLE crew (id int PRIMARY KEY, awake boolean, pay int);\n\
                     INSERT INTO crew VALUES (1, true, 5), (2, false, 5);\n";

/// Opens the topic with these settings of a link, and types the text into its editor.
fn typed(settings: &str, text: &str) -> Box<dyn Player> {
    let mut player = runs::run(&format!("isolation?{settings}"));
    player.set_text(text);
    player
}

/// The heading of the run's last event, such as “No anomaly”.
fn verdict(settings: &str, steps: &str) -> String {
    typed(settings, &format!("{TABLE}{steps}")).events().last().expect("an outcome").head.clone()
}

fn pastes() -> Vec<String> {
    let samples = testkit::pastes::samples(&isolation::REGISTRATION, "isolation");
    assert!(!samples.is_empty());
    samples.into_iter().map(|(_, bytes)| String::from_utf8(bytes).expect("text")).collect()
}

#[test]
fn a_statement_that_is_not_understood_leaves_no_verdict() {
    let skew = include_str!("pastes/isolation/doctors-count.txt");
    let unknown = [
        "A: VACUUM;",
        "-- Session 4\nDELETE FROM guards;",
        "DELETE FROM guards;",
        "/* open",
        &"-".repeat(9_000),
    ];
    for (line, level) in
        unknown.iter().flat_map(|line| [(line, "REPEATABLE READ"), (line, "SERIALIZABLE")])
    {
        let mut player = typed("", &(skew.replace("REPEATABLE READ", level) + line));
        assert_eq!(player.checks(), [], "{line}");
        let picture = format!("{:?}", player.scene(&View::sized(800.0, 560.0)));
        assert!(picture.contains("No verdict"), "{line}");
        assert_eq!(player.events().last().map(|event| &*event.head), Some("No verdict"));
        assert!(
            player
                .readouts()
                .iter()
                .all(|readout| !["none", "write skew", "A alone"].contains(&&*readout.text))
        );
    }
}

#[test]
fn only_what_a_query_returns_is_judged() {
    let twice = |what, change| {
        let read = format!("A: SELECT {what} FROM crew WHERE awake\n");
        verdict("", &format!("A: BEGIN\n{read}B: UPDATE crew SET {change}\n{read}A: COMMIT"))
    };
    assert_eq!(twice("count(*)", "pay = 6"), "No anomaly");
    assert_eq!(twice("count(*)", "awake = NOT awake"), "No anomaly");
    assert_eq!(twice("count(*)", "awake = true, pay = 6"), "Phantom");
    assert_eq!(twice("sum(pay)", "pay = 6"), "Non-repeatable read");
}

#[test]
fn a_read_is_judged_at_its_sessions_level_once_it_has_ended() {
    let steps =
        "B: SET SESSION tx_isolation = 'READ-UNCOMMITTED'\nA: BEGIN\nA: UPDATE crew SET pay = 9\n";
    assert_eq!(
        verdict("db=mariadb", &format!("{steps}B: SELECT pay FROM crew\nA: ROLLBACK")),
        "Dirty read"
    );
    assert_eq!(
        verdict("db=mariadb", &format!("{steps}B: BEGIN\nB: SELECT pay FROM crew\nA: ROLLBACK")),
        "No verdict"
    );
}

#[test]
fn a_secondary_index_is_refused_where_it_changes_the_locks() {
    let steps = "CREATE INDEX ON crew (pay);\n\
                 A: BEGIN; DELETE FROM crew WHERE pay = 5; COMMIT\n\
                 B: SELECT * FROM crew";
    let verdicts =
        ["", "level=serializable", "db=mariadb"].map(|settings| verdict(settings, steps));
    assert_eq!(verdicts, ["No anomaly", "No verdict", "No verdict"]);
}

#[test]
fn sessions_are_named_in_many_ways() {
    // The session (0 is A) that gets a statement at the place of `…`, below a heading for session
    // 1.
    let session = |form: &str| {
        let schedule = read(&format!(
            "{TABLE}-- Session 1\nBEGIN;\n{}",
            form.replace('…', "DELETE FROM crew;")
        ));
        if !schedule.faults.is_empty() {
            return None;
        }
        schedule.steps.get(1).map(|step| step.session)
    };
    let headings = [
        "-- T2",
        "# Session B",
        "## Session #2",
        "**Terminal 2:**",
        "/* tx2 */",
        "=== second session ===",
        "-- Step 3: in connection 2",
        "--- Session 2 ---",
        "[Session 2]",
        "B:",
        "Session 2\n---------",
        "connection con2;",
        "-- Session 2: update the row",
        "Transaction 2 (T2)",
    ];
    for heading in headings {
        assert_eq!(session(&format!("{heading}\n…")), Some(1), "{heading}");
    }
    for form in [
        "[T2] …",
        "tx2=*# …",
        "mysql2> …",
        "B: mysql> …",
        "… -- session 2",
        "… /* B */",
        "Bob: …",
        "Session B > …",
    ] {
        assert_eq!(session(form), Some(1), "{form}");
    }
    for remark in
        ["… -- 2", "-- waits until T2 commits\n…", "-- 2. a cleanup\n…", "-- b is gone\n…"]
    {
        assert_eq!(session(remark), Some(0), "{remark}");
    }
    for unclear in
        ["-- in another terminal\n…", "-- now T2 cleans up\n…", "Session 2 DELETE FROM crew\n…"]
    {
        assert_eq!(session(unclear), None, "{unclear}");
    }
}

#[test]
fn every_paste_can_be_reordered_and_copied() {
    for text in pastes().iter().filter(|text| read(text).faults.is_empty()) {
        let schedule = read(text);
        let product = Product::Postgres;
        let run = |schedule: &_| Run::new(schedule, product, Level::ReadCommitted);
        let order: Vec<_> = schedule.serial().steps.iter().map(|step| step.session).collect();
        let moved = understood(&reorder_text(text, &schedule, &order).expect("each step once"));
        assert_eq!(effects(&run(&moved)), effects(&run(&schedule.serial())), "{text}");
        let copied = understood(&script(&schedule, &run(&schedule), product));
        let answers = |run: Run| {
            run.beats
                .iter()
                .map(|beat| {
                    let lines: Vec<_> =
                        beat.result.iter().map(|(_, cells)| cells.clone()).collect();
                    (beat.session, beat.failure(), beat.matched(), lines)
                })
                .collect::<Vec<_>>()
        };
        assert_eq!(answers(run(&copied)), answers(run(&schedule)), "{text}");
    }
}

#[test]
fn damaged_pastes_cause_no_panic() {
    let mut random = stream(1, "damage");
    let parts = [
        "'",
        "(",
        ")",
        "é",
        "\n",
        ";",
        "|",
        "/*",
        "-",
        " NOT ",
        "999999999999999999",
        ":",
        "\"",
        " * 9999999999",
    ];
    for text in pastes() {
        for part in parts {
            let mut letters: Vec<_> = text.chars().collect();
            let place = random.below(letters.len() as u32) as usize;
            // One character is replaced by the part, or in a third of the cases by 200 copies.
            let copies = if place % 3 == 2 { 200 } else { 1 };
            letters.splice(place..=place, part.repeat(copies).chars());
            let page = typed("", &letters.into_iter().collect::<String>()).annotated_text();
            for (line, note) in page.text.split('\n').zip(&page.notes) {
                assert!(
                    note.error
                        .as_ref()
                        .is_none_or(|fault| line.get(fault.from..fault.to).is_some()),
                    "{line}"
                );
            }
        }
    }
}

#[test]
fn only_sql_of_several_sessions_fits_for_certain() {
    for text in pastes() {
        assert_eq!(isolation::fit(&text), Fit::Certain, "{text}");
    }
    assert_eq!(isolation::fit("BEGIN;\nDELETE FROM t;\nCOMMIT;"), Fit::Likely);
    let numbered = "1: SELECT a FROM t\n2: SELECT b FROM t";
    for other in
        [TABLE, "A: hello\nB: hello", "DEBUG: SELECT a FROM t\nINFO: SELECT b FROM t", numbered, ""]
    {
        assert_eq!(isolation::fit(other), Fit::No, "{other}");
    }
}
