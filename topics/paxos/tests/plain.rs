//! The plain votes fail where Paxos does not.

use super::runs;

#[test]
fn a_split_of_final_votes_outlasts_all_retries() {
    let split = "0:propose(1);0:propose(2);0:propose(3);1s:only(1,1);1s:only(2,2);1s:only(3,3)";
    let retries = "4s:propose(1);4s:propose(2);4s:propose(3);5s:deliver-all";
    let link = format!("paxos?method=final-votes&proposers=3&network=hand&do={split};{retries}");
    assert_eq!(runs::value_of(&link, "tickets"), 0.0);
    assert_eq!(runs::value_of(&link, "waiting"), 0.0);
}

#[test]
fn of_buyers_who_come_in_turn_only_unchecked_changes_let_both_win() {
    for (method, tickets) in
        [("one-server", 1.0), ("final-votes", 1.0), ("changing-votes", 2.0), ("check-first", 1.0)]
    {
        let link = format!("paxos?method={method}&do=0:propose(1);6s:propose(2)");
        assert_eq!(runs::value_of(&link, "tickets"), tickets, "{link}");
    }
}

#[test]
fn a_late_request_defeats_a_check_but_not_a_promise() {
    let run = "network=hand&do=0:propose(1);1s:only(1,12);3s:propose(2);4s:only(2,23);6s:only(1,\
               12);8s:only(2,23)";
    assert_eq!(runs::value_of(&format!("paxos?method=check-first&{run}"), "tickets"), 2.0);
    assert_eq!(runs::value_of(&format!("paxos?{run}"), "values"), 1.0);
}
