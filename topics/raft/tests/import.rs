//! Tests what the page says about pasted output of `etcdctl endpoint status`. The layouts are those
//! of etcd 3.3 to 3.6, and the values are invented.

use super::runs::run;
use parsers::paste::Answer;
use raft::import::IMPORTS;

/// A healthy cluster at 192.0.2.11 to 192.0.2.13. The second member leads.
const TABLE: &str = include_str!("pastes/servers-etcdctl-status.txt");
/// What etcdctl prints about an endpoint that does not answer.
const NO_ANSWER: &str = concat!(
    r#"{"level":"warn","caller":"clientv3/retry_interceptor.go:62","#,
    r#""msg":"retrying of unary invoker failed"}"#,
    "\nFailed to get the status of endpoint c:2379 (context deadline exceeded)\n",
);

fn paste(text: &str) -> Answer {
    parsers::paste::read(&IMPORTS[0], text.as_bytes())
}

/// The whole answer to a paste, which must be accepted.
fn summary(text: &str) -> String {
    let answer = paste(text);
    assert!(answer.result.is_ok() && answer.rejections().is_empty(), "{text}\n{}", answer.words());
    answer.words()
}

#[track_caller]
fn assert_says(text: &str, sentences: &[&str]) {
    let summary = summary(text);
    for sentence in sentences {
        assert!(summary.contains(sentence), "“{sentence}” is not in: {summary}");
    }
}

/// The line of a member as etcd 3.5 prints it. `state` has: is leader, is learner, term, index,
/// applied index, errors.
fn line(name: char, state: &str) -> String {
    format!("{name}:2379, {name}0{name}1, 3.5.17, 25 MB, {state}\n")
}

#[test]
fn a_table_says_who_leads_and_sets_up_the_run() {
    assert_says(
        TABLE,
        &["3 servers", "192.0.2.12:2379 leads in term 7", "No server lags", "so 1 server may fail"],
    );
    let mut player = run("raft?servers=5");
    let complaints = player.use_imported_data(paste(TABLE).result.expect("a cluster"));
    assert!(complaints.is_empty());
    assert_eq!(player.link().parts, run("raft?servers=3&check-quorum=on").link().parts);
}

/// The cluster of `TABLE` as lines with commas. The arguments are the columns before and after IS
/// LEADER, which depend on the version of etcd.
fn cluster_with_commas(version_and_sizes: &str, raft_columns: &str) -> String {
    let lines = [11, 12, 13].map(|host| {
        let is_leader = host == 12;
        format!("192.0.2.{host}:2379, {host}ab, {version_and_sizes}, {is_leader}, {raft_columns}")
    });
    lines.join("\n")
}

/// The cluster of `TABLE` as JSON. Its ids are so large that a float would confuse them.
fn cluster_as_json() -> String {
    let members = [11, 12, 13].map(|host| {
        let header = format!(
            r#"{{"cluster_id":18446744073709551615,"member_id":184467440737095516{host}}}"#
        );
        let status = r#""leader":18446744073709551612,"raftIndex":90412,"raftTerm":7"#;
        format!(r#"{{"Endpoint":"192.0.2.{host}:2379","Status":{{"header":{header},{status}}}}}"#)
    });
    format!("[{}]", members.join(","))
}

#[test]
fn every_format_and_version_gives_the_same_summary() {
    let etcd_3_3 = cluster_with_commas("3.3.25, 25 MB", "7, 90412");
    let etcd_3_5 = cluster_with_commas("3.5.17, 25 MB", "false, 7, 90412, 90412, ");
    let etcd_3_6 = cluster_with_commas(
        "3.6.4, 3.6.0, 25 MB, 20 MB, 20%, 2.1 GB",
        "false, 7, 90412, 90412, , , false",
    );
    let json = cluster_as_json();
    let parsed: serde_json::Value = serde_json::from_str(&json).expect("JSON");
    let indented_json = format!("{parsed:#}");
    let extra_column =
        TABLE.replace("| DB SIZE |", "| IN USE | DB SIZE |").replace("25 MB |", "20 MB | 25 MB |");
    let box_drawing = TABLE.replace('|', "│").replace('-', "─").replace('+', "┼");
    let markdown_with_crlf =
        format!("```\n$ etcdctl endpoint status --cluster -w table\n{TABLE}```\n")
            .replace('\n', "\r\n");

    for text in [
        etcd_3_3,
        etcd_3_5,
        etcd_3_6,
        indented_json,
        json,
        extra_column,
        box_drawing,
        markdown_with_crlf,
    ] {
        assert_eq!(summary(&text), summary(TABLE), "{text}");
    }
}

#[test]
fn a_table_that_is_pasted_twice_is_two_runs_of_one_cluster() {
    assert_says(
        &TABLE.repeat(2),
        &["3 servers", "several runs", "No server lags", "so 1 server may fail"],
    );
}

#[test]
fn lagging_members_and_old_leaders_are_named() {
    let text = line('a', "true, false, 6, 100, 100,")
        + &line('b', "true, false, 7, 2600, 2600,")
        + &line('c', "false, false, 7, 2600, 2599,");
    let old_leader = "a:2379 still acts as the leader of term 6";
    assert_says(&text, &["a:2379 lags by 2,500 entries"]);
    assert_says(&text, &["b:2379 leads in term 7", old_leader]);
    assert!(!summary(&text).contains("c:2379"), "one entry does not make a member stale");
    // A small lag is named only if no member is far behind.
    let caught_up = text.replace("100, 100", "2600, 2600");
    assert_says(&caught_up, &["c:2379 has not yet applied 1 entry"]);
}

#[test]
fn a_silent_endpoint_counts_towards_the_majority_and_a_learner_does_not() {
    let text = String::from(NO_ANSWER)
        + &line('a', "true, false, 3, 12, 12,")
        + &line('b', "false, false, 3, 12, 12,")
        + &line('d', "false, true, 3, 12, 12,");
    assert_says(
        &text,
        &[
            "3 servers",
            "d:2379 is a learner",
            "c:2379 did not answer",
            "no further server may fail",
        ],
    );
}

#[test]
fn a_cluster_without_a_majority_is_recognised() {
    let text =
        String::from(NO_ANSWER) + &line('a', "false, false, 3, 12, 12, etcdserver: no leader");
    assert_says(
        &text,
        &[
            "2 servers",
            "None that answered leads",
            "No leader is known to a:2379",
            "too few to commit",
        ],
    );
}

#[test]
fn members_are_told_apart_by_their_ids() {
    let leader = line('a', "true, false, 3, 12, 12,");
    let same_address = line('b', "false, false, 3, 12, 12,").replace("b:", "a:");
    assert_says(&(leader.clone() + &same_address), &["2 servers", "member a0a1 leads"]);
    let same_id = leader.replace("a:", "b:");
    assert_says(&(same_id + &leader), &["1 server.", "a:2379 is the same member as b:2379"]);
}

#[test]
fn an_error_that_fills_several_rows_is_one_member() {
    // The ERRORS cell of the last member continues in a row whose other cells are empty.
    let without_error = "90412 |        |\n+";
    let with_error = "90412 | memberID:1 |\n| | | | | | | | | | alarm:NOSPACE |\n+";
    let text = TABLE.replace(without_error, with_error);
    assert_says(&text, &["3 servers", "NOSPACE makes the whole cluster refuse writes"]);
}

#[test]
fn lines_that_the_terminal_has_wrapped_are_never_misread() {
    let commas =
        line('a', "true, false, 7, 90412, 90412, ") + &line('b', "false, false, 7, 90412, 90412, ");
    // Either the paste is refused, or the answer is the same as without wrapping.
    for (text, width) in (20..130).flat_map(|width| [(TABLE, width), (&commas, width)]) {
        let pieces = text.lines().flat_map(|row| row.as_bytes().chunks(width));
        let wrapped_lines: Vec<_> = pieces.map(String::from_utf8_lossy).collect();
        let answer = paste(&wrapped_lines.join("\n"));
        let said = answer.words();
        assert!(answer.result.is_err() || said == summary(text), "{width}: {said}");
    }
}
