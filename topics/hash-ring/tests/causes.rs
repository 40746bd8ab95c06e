//! Tests that events, checks and labels state what has happened, also when changes overlap.

use super::cassandra::{at_end, value};
use super::numbers::texts;
use explainer::{Parts, Verdict, View};

fn log(query: &str) -> String {
    let player = at_end(query);
    player.events().iter().map(|event| format!("{} {}\n", event.head, event.text)).collect()
}

#[track_caller]
fn assert_logs(query: &str, sentence: &str) {
    let log = log(query);
    assert!(log.contains(sentence), "{log}");
}

fn reason(query: &str, key: &str) -> String {
    let check = at_end(query).checks().into_iter().find(|check| check.key == key).unwrap();
    let Verdict::Broken(_, reason) = check.verdict else { panic!("{query}: {key} holds") };
    reason
}

#[test]
fn servers_that_fail_or_join_together_are_named_together() {
    assert_eq!(
        reason("capacity=100", "kept"),
        "when cache-1 and 2 more failed, no replica of 767 keys was left"
    );
    let joined = reason("placement=mod-n&do=1s:add-many(3)", "join-only");
    assert!(joined.starts_with("when cache-8 and 2 more joined"), "{joined}");

    let mut player = at_end("capacity=100");
    player.seek(5 * sim::SECOND);
    let picture = texts(&mut *player).join(" ");
    assert!(picture.contains("after 3 servers overload"), "{picture}");
}

#[test]
fn a_lookup_does_not_name_a_server_that_has_crashed_meanwhile() {
    assert_logs("do=0s:lookup(user:8812)", "holds the key");
    let log = log("do=0s:lookup(user:8812);1s:crash(1)");
    assert!(log.lines().last().unwrap().starts_with("cache-1 crashes"), "{log}");
}

#[test]
fn a_lookup_does_not_find_a_lost_key() {
    let lookup = "names=shop&servers=1&do=1s:crash(1);4s:add;7s:lookup(mug:9151)";
    assert_logs(lookup, "Willow owns the key, but its value is lost.");
    assert_logs("placement=mod-n&servers=1&do=1s:crash(1);4s:lookup(a)", "No server is up.");
}

#[test]
fn a_search_looks_at_no_more_points_than_the_ring_had() {
    for key in 0..20 {
        let player = at_end(&format!("servers=2&vnodes=1&do=0s:lookup(k{key});9s:add"));
        let probes = player.readouts().into_iter().find(|readout| readout.key == "probes").unwrap();
        assert!(probes.value.unwrap() <= 2.0 && probes.label.starts_with("of 2 points"), "{key}");
    }
}

#[test]
fn data_is_lost_if_no_server_is_left_to_take_it() {
    let story = "servers=2&do=1s:leave(1);1.1s:crash(2);9s:add";
    assert_eq!(value(&*at_end(story), "lost"), 1_000.0);
    let with_bytes = format!("placement=cassandra&data=900&{story}");
    assert_eq!(value(&*at_end(&with_bytes), "lost-data"), 900.0);
}

#[test]
fn lost_bytes_break_the_check_even_if_no_key_lies_in_them() {
    for server in 1..=5 {
        let query = format!("placement=cassandra&data=900&keys=1&do=1s:crash({server})");
        assert!(reason(&query, "kept").ends_with("GB was left"));
    }
}

#[test]
fn a_join_says_how_many_of_its_keys_are_lost() {
    let story = "servers=2&do=1s:crash(1);4s:add";
    let player = at_end(story);
    let lost = 10.0 * value(&*player, "moved") - value(&*player, "all-keys");
    assert_logs(story, &format!("the values of {lost:.0} are lost"));
}

#[test]
fn a_server_does_not_hand_over_lost_keys() {
    assert_logs("servers=1&do=1s:crash(1);4s:add;7s:add;10s:leave(2)", "It had no value for ");
}

#[test]
fn a_hot_key_is_described_by_its_own_requests() {
    assert_logs("keys=3&do=1s:hot(10)", "It gets 33% of all 3 requests/s.");
    assert_logs("servers=1&do=1s:crash(1);2s:hot(30)", "No server answers them.");
}

#[test]
fn replicas_are_not_called_keys() {
    let player = at_end("names=shop&copies=3&do=1s:add");
    let readouts = player.readouts().into_iter().map(|readout| readout.label);
    let results = player.key_results().into_iter().map(|result| result.name);
    let labels: Vec<String> = readouts.chain(results).collect();
    let of_keys: Vec<&String> = labels.iter().filter(|label| label.contains("keys")).collect();
    assert_eq!(of_keys, ["keys lost"]);
}

#[test]
fn a_setting_is_not_shown_as_a_change_that_moves_nothing() {
    let mut player = at_end("placement=cassandra&servers=12&copies=5&data=6000");
    let parts = Parts::named(player.parts(), &["before-after"]);
    let scene = player.scene(&View { parts, ..View::sized(1_100.0, 800.0) });
    let shapes = format!("{:?}", scene.shapes().collect::<Vec<_>>());
    assert!(shapes.contains("A setting applies") && !shapes.contains("net change"), "{shapes}");
}

const SIX_NODES: &str = "placement=cassandra&servers=6&copies=3&data=600";

/// An amount of data as the log writes it.
fn gb(amount: f64) -> String {
    format!("{amount:.0}\u{a0}GB")
}

#[test]
fn a_crash_is_not_credited_with_the_bytes_of_an_unfinished_join() {
    let join = value(&*at_end(&format!("{SIX_NODES}&do=1s:add")), "streamed");
    let story = format!("{SIX_NODES}&do=1s:add;2s:crash(3)");
    let player = at_end(&story);
    let all = value(&*player, "streamed");
    assert!((value(&*player, "moved") * 18.0 - (all - join)).abs() < 0.01);

    assert_logs(&story, &format!("removenode”, {} of 1,800", gb(all - join)));
    assert_logs(&story, &format!("starts again, with {}.", gb(join)));
    assert_logs(&story, &format!("{} have arrived. The handover was for the last 2", gb(all)));
}

#[test]
fn a_handover_ends_even_if_its_last_change_streams_nothing() {
    let leave = "servers=3&vnodes=1&placement=cassandra&data=500&do=1s:leave(2)";
    let left = gb(value(&*at_end(leave), "streamed"));
    for keys in [1, 1_000] {
        let log = log(&format!("keys={keys}&{leave};1806ms:crash(3);2535ms:restart(3)"));
        assert!(!log.contains("removenode"), "{log}");
        assert!(log.contains(&format!("The handover is complete. {left} have arrived.")), "{log}");
    }
}

#[test]
fn the_end_of_a_handover_counts_the_bytes_of_all_its_changes() {
    let story = format!("{SIX_NODES}&do=1s:add;1.1s:add");
    let all = gb(value(&*at_end(&story), "all-data"));
    assert_logs(&story, &format!("{all} have arrived. The handover was for the last 2 changes"));
}

#[test]
fn a_hot_key_that_moves_nothing_leaves_a_handover_alone() {
    for settings in ["placement=ring", SIX_NODES] {
        let [alone, with_hot_key] = ["", ";2s:hot(20);2.5s:cool"].map(|more| {
            let player = at_end(&format!("{settings}&do=1s:leave(4){more}"));
            let end = player.events().last().unwrap().clone();
            (end.at, end.text, value(&*player, "moved"))
        });
        assert_eq!(with_hot_key, alone);
    }
}

#[test]
fn a_crash_says_how_much_of_its_loss_was_on_the_way_to_another_server() {
    let lost = |query: &str, key| value(&*at_end(query), key);
    let during = "do=1s:add;2s:crash(3)";
    let after = "do=1s:add;9s:crash(3)";
    let keys = lost(during, "lost") - lost(after, "lost");
    assert_logs(during, &format!("That includes {keys} keys still on the way"));
    assert!(!log(after).contains("on the way"));

    let [during, after] =
        [during, after].map(|story| format!("placement=cassandra&data=900&{story}"));
    let bytes = gb(lost(&during, "lost-data") - lost(&after, "lost-data"));
    assert_logs(&during, &format!("That includes {bytes} still on the way"));
}
